// Decides whether a waiting step (`on`, `expect`, `verify` or `wait client`) is complete. It observes the trace and the
// client responses, and queries the ensemble through an EnsembleProbe.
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
    /// Processes the records of the last event or command. An `on` step looks for its event among them.
    void observe(const std::vector<trace::Record>& records, const trace::Tables& tables);
    void onClientKilled(const std::string& client) { m_observed.onClientKilled(client); }
    const RunObserver& observed() const { return m_observed; }
    void observe(std::vector<client::NamedResponse> responses) { m_observed.observe(std::move(responses)); }
    /// Records that the scenario sent a request from this client.
    void onRequestSent(const std::string& client) { m_observed.onRequestSent(client); }
    /// Marks this client's last request as the student's, so that no step examines its response.
    void ignoreLastRequest(const std::string& client) { m_observed.ignoreLastRequest(client); }
    /// Call this before each event and command, so that selectors such as `leader` resolve to the state before it. `on`
    /// is the first `on` step that the event could complete, or null if there is none.
    void resolveNodesBefore(const On* on, const EnsembleProbe& probe);

    /// Returns whether the step is complete, or an error if it failed. Requires canEvaluate(action).
    Result<bool> isDone(const Action& action, const EnsembleProbe& probe,
                        const std::vector<trace::CheckerStatus>& checks);
    static bool canEvaluate(const Action& action);
    /// Describes a step that timed out: what it was waiting for, and the state of all nodes.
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
    std::vector<trace::Record> m_latestRecords;  ///< records of the last event or command, for On steps
    std::vector<NodeId> m_nodesBefore;  ///< The nodes that the next On step selected before that event or command.
    std::set<std::string, std::less<>> m_expected;  ///< Checks whose violation the scenario expected.
};

/// Returns a step's timeout: zero if it does not wait, or never() if it waits indefinitely.
VirtualTime timeoutOf(const Action& action);

}  // namespace qs::scenario
