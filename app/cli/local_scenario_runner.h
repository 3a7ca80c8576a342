// Plays a scenario with server processes, in real time. What has happened is read from their trace, so that a step
// follows an event as soon as this process hears of it, and not at the same instant as in a Lab.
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
    using FinishedCallback = std::function<void(const scenario::Report&)>;
    /// `ended` is called once, when the last step is done or one has failed. Requires: validate(scenario) is empty,
    /// and `desk` outlives this object.
    LocalScenarioRunner(scenario::Scenario scenario, const trace::EnsembleSettings& setting,
                        CommandDispatcher& dispatcher, FinishedCallback onFinished);

    /// Why server processes cannot play the scenario, as "FILE:LINE: reason"; empty: they can.
    static std::string validate(const scenario::Scenario& scenario);
    /// Begins with the first step. To be called once, when a leader serves.
    void startSteps();
    /// To be called for every batch of the run.
    void observe(const trace::Batch& batch);
    /// An answer to a client of this program.
    void observe(const client::NamedResponse& response);

private:
    class ClusterProbe;
    enum class Progress { Done, Waiting };

    bool isReady() const;
    void proceed();
    void runSteps();
    Progress attempt(const scenario::Action& action);
    Progress execute(const scenario::Do& step);
    void checkCommandIssued(const trace::Record& record);
    bool hasTimedOut(VirtualTime timeout) const { return m_now >= m_stepStart + timeout; }
    const scenario::On* nextOn() const;
    void fail(const std::string& reason);
    void finish();

    const scenario::Scenario m_scenario;
    const trace::EnsembleSettings m_setting;
    CommandDispatcher& m_dispatcher;
    const FinishedCallback m_onFinished;
    scenario::StepEvaluator m_evaluator;
    trace::Tables m_tables;
    TreeHistories m_histories;
    ClusterState m_state;
    ClientIndex m_clients{m_tables, ClientIndex::History::Discard};
    RequestTracker m_requests{m_clients, m_tables};
    std::vector<trace::CheckerStatus> m_checks;
    std::deque<trace::Record> m_queued;   ///< records that are not in m_state yet
    std::vector<trace::Record> m_unseen;  ///< records that are there, and that no step has seen yet
    VirtualTime m_receivedUpTo;           ///< time up to which the trace is known
    VirtualTime m_now;                    ///< time up to which the steps have seen it
    std::size_t m_next = 0;
    VirtualTime m_stepStart;  ///< time at which the current step was first tried
    bool m_started = false;   ///< the current step was tried at least once
    int m_timesDone = 0;      ///< number of times that the command of the current step was carried out
    trace::CommandSource m_source = trace::CommandSource::Scenario;
    bool m_awaitingResponse = false;
    std::optional<std::string> m_executed;  ///< command that was given, and of which the trace has not told yet
    VirtualTime m_effectsUpTo;              ///< time by which servers have told of the effects of the last command
    bool m_running = false;
    bool m_finished = false;
};

}  // namespace qs::app
