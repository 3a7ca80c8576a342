// Plays scenario steps against a local cluster in real time, by following the cluster's trace.
//
// The trace arrives some milliseconds late. Commands that follow an `on` step are nevertheless exact: the servers get a
// trigger in advance, pause at each record that may be the event, and stay paused until the runner has caught up and
// executed those commands.
//
// After each command, the steps wait at a barrier (RunControl::awaitServers()). The next step therefore sees the
// command's immediate effects, however slow the machine is.
#pragma once

#include <QDeadlineTimer>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>

#include "app/backend/api/command_dispatcher.h"
#include "app/model/state/cluster_state.h"
#include "app/testing/test_run/log_search.h"
#include "engine/analysis/request_tracker.h"
#include "engine/simulation/scenario/report.h"
#include "engine/simulation/scenario/step_evaluator.h"
#include "engine/trace/recording/trace_window.h"

namespace qs::testing {

class LocalScenarioRunner {
public:
    using FinishedCallback = std::function<void(const scenario::ScenarioReport&)>;
    /// What the run knows about its program.
    struct ProgramAccess {
        /// Evaluates a condition at a time of the trace. See scenario::EnsembleProbe::holds().
        std::function<Result<bool>(const scenario::ExpectProgram&, VirtualTime)> holds;
        /// Returns the client that a name such as command::LeadingInstance stands for, or else the name itself.
        std::function<Result<std::string>(const std::string&)> resolveName;
    };
    /// `onFinished` is called once for each play(), when the last step completes or a step fails. `backend` and
    /// `dispatcher` must outlive this object.
    LocalScenarioRunner(const trace::EnsembleSettings& settings, backend::BackendHandle& backend,
                        backend::CommandDispatcher& dispatcher, ProgramAccess program, FinishedCallback onFinished);

    /// Fails if a local cluster cannot play the scenario.
    static Result<void> validate(const scenario::Scenario& scenario, const trace::Coverage& coverage);
    const trace::Coverage& coverage() const { return m_settings.coverage; }
    /// Sets the start of the run, for a cluster that was already running. The steps do not see the earlier events and
    /// external clients. If the run has a program, they see no other external client.
    void ignoreEarlierHistory(VirtualTime start, bool hasProgram);
    /// Returns the names of the connected external clients that are not under test.
    std::set<std::string> otherPrograms() const;
    /// Lets `expect log` steps see what these servers log from now on.
    void watchLogs(const backend::ServerSet& servers) { m_logs.emplace(servers); }
    /// Plays steps that validate() accepts. Calls `onStarted` just before the first step, once the runner has caught up
    /// with the cluster and armed the first trigger. A leading `inject` command counts as such a trigger.
    void play(scenario::Scenario steps, std::function<void()> onStarted);
    /// Stops playing, without a call of `onFinished`.
    void cancel();
    /// Call this for each client request that is not one of the steps.
    void onRequestSent(const std::string& client) { m_evaluator.onRequestSent(client); }
    void onServerPaused(NodeId server, VirtualTime time);
    /// Reads what is new in the run's recording, which must be the same in every call.
    void follow(trace::Recording& recording, const std::vector<trace::CheckerStatus>& checks);
    /// Call this for every response to a built-in client.
    void observe(const client::ResponseWithClientName& response);

private:
    class ClusterProbe;
    enum class Progress { Done, Waiting };
    /// What the steps know about the cluster. It is rebuilt from a checkpoint whenever it has grown large.
    struct Model {
        Model(const trace::EnsembleSettings& settings, trace::Recording& recording, std::size_t segment)
            : window(recording, segment), treeCache(settings.firstSequenceNumber), state(settings, tables, treeCache) {}

        trace::TraceWindow window;
        trace::Tables tables;
        model::DataTreeCache treeCache;
        model::ClusterState state;
        analysis::ClientDirectory directory;
        analysis::ProjectionOf<analysis::ClientDirectory> clients{directory, tables};
        analysis::RequestTracker requests{directory, tables};
    };

    void restore(const trace::Checkpoint& checkpoint);
    /// Reads the trace up to the end of `segment`.
    void readUpTo(std::size_t segment);
    /// Returns the current time in the trace's clock.
    VirtualTime present() const;
    bool isReady() const;
    /// Holds the steps until the trace contains everything that the servers have done so far.
    void awaitEffects();
    void requestBarrier(QDeadlineTimer deadline);
    VirtualTime dueTime(const scenario::DelayStep& delay, VirtualTime start) const;
    Progress awaitPause();
    control::SetTrigger nextTrigger() const;
    /// The following two functions return true if the steps must wait until the servers have armed a new trigger.
    bool updateTrigger(const control::SetTrigger& trigger);
    bool armNextTrigger();
    void resumeServers();
    void forgetHistory();
    void proceed();
    void showUnseenRecords();
    void applyNextRecord();
    /// Passes the oldest `count` records of m_unseen to the evaluator.
    void observeUnseen(std::size_t count);
    Progress start();
    void runSteps();
    Progress attempt(const scenario::StepAction& action);
    Progress evaluate(const scenario::StepAction& action);
    Progress execute(const scenario::RunCommand& step);
    Result<command::Command> parseCommand(const std::string& text) const;
    void checkCommandIssued(const trace::Record& record);
    bool hasTimedOut(VirtualTime timeout) const { return m_now >= m_stepStart + timeout; }
    const scenario::WaitForEvent* nextOn() const;
    void fail(const std::string& reason);
    void finish(std::optional<Error> failure);

    scenario::Scenario m_scenario;
    const trace::EnsembleSettings m_settings;
    backend::BackendHandle& m_backend;
    backend::CommandDispatcher& m_dispatcher;
    const ProgramAccess m_program;
    const FinishedCallback m_onFinished;
    scenario::StepEvaluator m_evaluator;
    mutable std::optional<LogSearch> m_logs;
    std::optional<Model> m_model;  ///< Unset before the first follow().
    std::vector<trace::CheckerStatus> m_checks;
    std::deque<trace::Record> m_queued;  ///< records that have not been applied to Model::state
    std::deque<trace::Record> m_unseen;  ///< applied records that no step has examined yet
    VirtualTime m_receivedUpTo;          ///< the trace is complete up to this time
    VirtualTime m_now;                   ///< the steps have processed the trace up to this time
    std::size_t m_next = 0;
    std::vector<VirtualTime> m_stepEndTimes;
    VirtualTime m_stepStart;  ///< when the current step was first attempted
    bool m_started = false;   ///< the current step has been attempted at least once
    int m_timesDone = 0;      ///< number of times the current step's command has been executed
    trace::CommandSource m_source = trace::CommandSource::Scenario;
    bool m_awaitingResponse = false;
    std::optional<command::Command> m_executed;  ///< a command that was sent but has not appeared in the trace yet
    int m_pendingBarriers = 0;                   ///< a canceled play() can leave one behind
    VirtualTime m_effectsUpTo;                   ///< when the last barrier was complete
    VirtualTime m_runStart;                      ///< the time from which `at` steps are measured
    bool m_forgetsHistory = false;               ///< events before m_runStart have yet to be forgotten
    std::set<SessionId> m_earlierSessions;       ///< the sessions that were open at m_runStart
    bool m_seesOnlyProgram = false;
    bool m_isPlaying = false;
    std::function<void()> m_onStarted;       ///< set until the first step starts
    control::SetTrigger m_trigger;           ///< the trigger that the servers have
    std::map<NodeId, VirtualTime> m_paused;  ///< the paused servers, and when they reported the pause
    std::optional<VirtualTime> m_matchedAt;  ///< set while an `on` step has matched but no server has reported a pause
};

}  // namespace qs::testing
