// Decides whether a waiting step (`on`, `expect`, `verify` or `wait client`) is complete. It observes the trace and the
// client responses, and queries the ensemble through an EnsembleProbe.
#pragma once

#include <map>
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
    /// Records what later steps need to know about an executed command.
    void onCommand(const command::Command& done);
    void forgetPastEvents() { m_observer.forgetPastEvents(); }
    /// See RunObserver::restore().
    void restore(const trace::Checkpoint& checkpoint, const trace::Tables& tables) {
        m_latestRecords.clear();
        m_observer.restore(checkpoint, tables);
    }
    const RunObserver& observer() const { return m_observer; }
    void observe(std::vector<client::ResponseWithClientName> responses) { m_observer.observe(std::move(responses)); }
    /// Records that the scenario sent a request from this client.
    void onRequestSent(const std::string& client) { m_observer.onRequestSent(client); }
    /// Hides the response to the client's last request from `expect` steps. Used for requests that a student sends
    /// during a lesson.
    void ignoreLastRequest(const std::string& client) { m_observer.ignoreLastRequest(client); }
    /// Call this before each event and command, so that selectors such as `leader` resolve against the preceding state.
    /// `on` is the first `on` step that the event could complete, or null if there is none.
    void resolveNodesBeforeEvent(const WaitForEvent* on, const EnsembleProbe& probe);

    /// Returns whether the step is complete, or an error if it failed. Requires canEvaluate(action).
    Result<bool> isDone(const StepAction& action, const EnsembleProbe& probe,
                        const std::vector<trace::CheckerStatus>& checks);
    static bool canEvaluate(const StepAction& action);
    /// Describes a step that timed out: what it was waiting for, and the state of all nodes.
    std::string timeoutMessage(const StepAction& action, const EnsembleProbe& probe) const;

    /// Returns the node names that the scenario has bound so far.
    const command::NodeBindings& bindings() const { return m_names; }
    /// Returns the number of violations that the scenario did not expect.
    std::uint64_t unexpectedViolationCount(const std::vector<trace::CheckerStatus>& checks) const;

private:
    class Evaluation;
    std::vector<NodeId> nodesOf(const std::string& selector, const EnsembleProbe& probe) const;
    /// Returns true if the step must wait, because a session of the program under test is still being expired.
    bool awaitsExpiry(const StepAction& action, const EnsembleProbe& probe) const;

    RunObserver m_observer;
    command::NodeBindings m_names;
    std::vector<trace::Record> m_latestRecords;  ///< The records of the last event or command, for `on` steps.
    /// The nodes that the next `on` step's selector matched just before the last event or command.
    std::vector<NodeId> m_nodesBefore;
    std::set<std::string, std::less<>> m_expected;  ///< Checks whose violation the scenario expected.
};

/// Returns the znodes that a step with this path pattern refers to. See matchesPathGlob().
std::vector<const tree::Znode*> znodesMatching(const tree::Tree& tree, const std::string& pattern);
/// Returns a step's timeout: zero if it does not wait, or never() if it waits indefinitely.
VirtualTime timeoutOf(const StepAction& action);

}  // namespace qs::scenario
