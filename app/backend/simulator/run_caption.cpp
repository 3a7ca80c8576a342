#include "app/backend/simulator/run_caption.h"

#include <QThread>
#include <algorithm>

#include "app/backend/simulator/command_log.h"

namespace qs::backend {

namespace {

/// The commands, captions and calls to Simulator::settle() of a run.
struct RunActions {
    std::vector<scenario::ExecutedCommand> list;
    scenario::ExecutedCommand end;  ///< Only its position is used.
};

Result<RunActions> actionsOf(const scenario::Scenario& run) {
    scenario::ScenarioRunner runner(run, scenario::ScenarioRunner::TranscriptMode::Narration);
    runner.setCancelPredicate([] { return QThread::currentThread()->isInterruptionRequested(); });

    while (!runner.finished() && runner.step()) {
        runner.takeBatch();
        runner.takeResponses();
    }
    if (runner.failure()) return *runner.failure();

    return RunActions{.list = runner.takeCommands(),
                      .end = scenario::makeExecutedCommand(runner.simulator(), command::HealAll{}, {})};
}

class RunReplay {
public:
    /// `actions` must outlive this object.
    RunReplay(const simulator::SimulatorConfig& config, const RunActions& actions)
        : m_actions(actions), m_simulator(config) {
        collectTrace();
    }

    /// Stops after the captions that are already at `moment`.
    void advanceTo(const Cursor& moment) {
        while (precedes(moment) && !QThread::currentThread()->isInterruptionRequested()) {
            if (isEventNext()) {
                m_simulator.step();
            } else if (m_next < m_actions.list.size()) {
                performAction();
            } else {
                break;
            }
            collectTrace();
        }
        waitUntil(std::min(moment.time, nextAction().executionTime));
    }

    std::size_t performedActionCount() const { return m_next; }
    const simulator::Simulator& simulator() const { return m_simulator; }

private:
    const scenario::ExecutedCommand& nextAction() const {
        return m_next < m_actions.list.size() ? m_actions.list[m_next] : m_actions.end;
    }

    bool isEventNext() const { return m_simulator.handledEventCount() < nextAction().handledEventCount; }

    /// Returns true if the next event or action happens before `moment`.
    bool precedes(const Cursor& moment) const {
        if (m_lastSeq < moment.recordSeq) return true;

        if (isEventNext()) {
            const bool isAtRecord = moment.recordSeq != 0 && m_lastRecordTime >= moment.time;
            return !isAtRecord && m_simulator.nextEventAt().value_or(VirtualTime::never()) <= moment.time;
        }

        // A user who has paused the run adds a caption first, and then acts at the same virtual time.
        const scenario::ExecutedCommand& action = nextAction();
        const bool isCaption = !action.narration.text.empty();
        return action.executionTime < moment.time || (isCaption && action.executionTime == moment.time);
    }

    void performAction() {
        const scenario::ExecutedCommand& action = nextAction();
        waitUntil(action.executionTime);

        if (action.isSettle) {
            m_simulator.settle();
        } else if (action.narration.text.empty()) {
            QS_CHECK(m_simulator.execute(action.command, action.source).ok());
        }
        ++m_next;
    }

    void waitUntil(VirtualTime time) {
        if (time > m_simulator.now()) m_simulator.runUntil(time);
    }

    void collectTrace() {
        m_simulator.takeClientResponses();
        m_simulator.takeClientOutput();

        const trace::Batch batch = m_simulator.takeBatch();
        if (batch.records.empty()) return;

        m_lastSeq = batch.records.back().seq;
        m_lastRecordTime = batch.records.back().at;
    }

    const RunActions& m_actions;
    simulator::Simulator m_simulator;
    std::size_t m_next = 0;  ///< The index of the next action.
    std::uint64_t m_lastSeq = 0;
    VirtualTime m_lastRecordTime;
};

}  // namespace

Result<scenario::Scenario> withCaption(const scenario::Scenario& run, const Cursor& moment,
                                       const std::string& caption) {
    const Result<RunActions> actions = actionsOf(run);
    QS_TRY(actions);

    RunReplay replay(run.config, *actions);
    replay.advanceTo(moment);
    scenario::ExecutedCommand added = scenario::makeExecutedCommand(replay.simulator(), command::HealAll{}, {});
    added.narration = {caption};

    std::vector<scenario::ExecutedCommand> list = actions->list;
    list.insert(list.begin() + static_cast<std::ptrdiff_t>(replay.performedActionCount()), added);

    CommandLog log(run.config, run.question);
    for (const scenario::ExecutedCommand& each : list)
        log.add(each);
    return scenario::parse(log.toScenarioText(run.name, actions->end), {});
}

}  // namespace qs::backend
