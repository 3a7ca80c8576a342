// Decides whether a step that waits is done: an `on`, an `expect`, a `verify` or a `wait client`. It sees the trace and
// the answers to clients, and asks the ensemble through a Witness.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/simulation/scenario/ensemble_probe.h"
#include "engine/simulation/scenario/run_observer.h"
#include "engine/simulation/scenario/scenario.h"

namespace qs::scenario {

class StepEvaluator {
public:
    /// Takes the records of the last event or command. An `on` looks for its event among them.
    void observe(const std::vector<trace::Record>& records, const trace::Tables& tables);
    void onClientKilled(const std::string& client) { m_observed.onClientKilled(client); }
    const RunObserver& observed() const { return m_observed; }
    void observe(std::vector<client::NamedResponse> responses) { m_observed.observe(std::move(responses)); }
    /// The scenario has told this client to ask something.
    void onRequestSent(const std::string& client) { m_observed.onRequestSent(client); }
    /// The last request of this client is the pupil's own, and no step examines its answer.
    void ignoreLastRequest(const std::string& client) { m_observed.ignoreLastRequest(client); }
    /// To be called before each event and each command. A leader that dies was the leader before. `on`: the first `on`
    /// step that can be completed by what comes; null: there is none.
    void resolveNodesBefore(const On* on, const EnsembleProbe& probe);

    /// Whether the step is done. Errors: it has failed. Requires: decides(action).
    Result<bool> isDone(const Action& action, const EnsembleProbe& probe,
                        const std::vector<trace::CheckerStatus>& checks);
    static bool canEvaluate(const Action& action);
    /// Text for a step whose time limit is over: what it waited for, and the state of all nodes.
    std::string timeoutMessage(const Action& action, const EnsembleProbe& probe) const;

    /// Nodes that the scenario has bound to names.
    const command::Bindings& names() const { return m_names; }
    /// Number of violations that the scenario did not expect.
    std::uint64_t violations(const std::vector<trace::CheckerStatus>& checks) const;

private:
    class Evaluation;
    std::vector<NodeId> nodesOf(const std::string& selector, const EnsembleProbe& probe) const;

    RunObserver m_observed;
    command::Bindings m_names;
    std::vector<trace::Record> m_latestRecords;     ///< records of the last event or command, for On steps
    std::vector<NodeId> m_nodesBefore;              ///< nodes that the next On step meant before that event or command
    std::set<std::string, std::less<>> m_expected;  ///< checks with a violation that the scenario expected
};

/// Time limit of a step that waits: zero for one that does not, never() for one without a limit.
VirtualTime timeoutOf(const Action& action);

}  // namespace qs::scenario
