// Plays a scenario against a local cluster in real time. Events are read from the cluster's trace, so a step runs
// shortly after the event that triggers it. In the simulator, the step and the event occur at the same instant.
#pragma once

#include <deque>
#include <functional>
#include <optional>

#include "app/backend/api/command_dispatcher.h"
#include "app/model/clients/request_tracker.h"
#include "app/model/state/cluster_state.h"
#include "engine/simulation/scenario/report.h"
#include "engine/simulation/scenario/step_evaluator.h"

namespace qs::app {

class LocalScenarioRunner {
public:
    using FinishedCallback = std::function<void(const scenario::ScenarioReport&)>;
    /// `onFinished` is called once, when the last step completes or a step fails. validate() must accept the scenario,
    /// and `dispatcher` must outlive this object.
    LocalScenarioRunner(scenario::Scenario scenario, const trace::EnsembleSettings& settings,
                        CommandDispatcher& dispatcher, FinishedCallback onFinished);

    /// Returns "FILE:LINE: reason" if a local cluster cannot play the scenario, or an empty string if it can.
    static std::string validate(const scenario::Scenario& scenario);
    /// Starts the first step. Call this once, when a leader is serving.
    void startSteps();
    /// Call this for every batch of the run.
    void observe(const trace::Batch& batch);
    /// Call this for every response to a built-in client.
    void observe(const client::ResponseWithClientName& response);

private:
    class ClusterProbe;
    enum class Progress { Done, Waiting };

    bool isReady() const;
    void proceed();
    void runSteps();
    Progress attempt(const scenario::StepAction& action);
    Progress execute(const scenario::RunCommand& step);
    void checkCommandIssued(const trace::Record& record);
    bool hasTimedOut(VirtualTime timeout) const { return m_now >= m_stepStart + timeout; }
    const scenario::WaitForEvent* nextOn() const;
    void fail(const std::string& reason);
    void finish();

    const scenario::Scenario m_scenario;
    const trace::EnsembleSettings m_settings;
    CommandDispatcher& m_dispatcher;
    const FinishedCallback m_onFinished;
    scenario::StepEvaluator m_evaluator;
    trace::Tables m_tables;
    DataTreeCache m_histories;
    ClusterState m_state;
    ClientIndex m_clients{m_tables, ClientIndex::HistoryPolicy::Discard};
    RequestTracker m_requests{m_clients, m_tables};
    std::vector<trace::CheckerStatus> m_checks;
    std::deque<trace::Record> m_queued;   ///< records that have not been applied to m_state
    std::vector<trace::Record> m_unseen;  ///< applied records that no step has examined yet
    VirtualTime m_receivedUpTo;           ///< the trace is complete up to this time
    VirtualTime m_now;                    ///< the steps have processed the trace up to this time
    std::size_t m_next = 0;
    VirtualTime m_stepStart;  ///< when the current step was first attempted
    bool m_started = false;   ///< the current step has been attempted at least once
    int m_timesDone = 0;      ///< number of times the current step's command has been executed
    trace::CommandSource m_source = trace::CommandSource::Scenario;
    bool m_awaitingResponse = false;
    std::optional<std::string> m_executed;  ///< a command that was sent but has not appeared in the trace yet
    VirtualTime m_effectsUpTo;              ///< time by which the servers will have reported the last command's effects
    bool m_running = false;
    bool m_finished = false;
};

}  // namespace qs::app
