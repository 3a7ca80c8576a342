#include "app/backend/simulator/simulator_reporter.h"

#include <QFileInfo>
#include <QThread>
#include <utility>

#include "app/common/built_in_scenarios.h"

namespace qs::backend {

SimulatorReporter::CollectedTrace SimulatorReporter::collect() {
    const std::size_t recordsBefore = m_pending.records.size();
    const std::size_t violationsBefore = m_pending.violations.size();
    trace::append(m_pending, m_run.takeBatch());

    if (!m_backend.thread()->isInterruptionRequested()) {  // A canceled scenario has no result.
        const bool hasEndedEarly = m_run.failure() || m_run.isInterrupted();
        if (hasEndedEarly && !std::exchange(m_earlyEndReported, true)) reportEarlyEnd();
        if (const auto report = m_run.takeReport()) emit m_backend.scenarioSignals.scenarioEnded(*report);
    }

    m_rateRecords += m_pending.records.size() - recordsBefore;
    return {std::span(m_pending.records).subspan(recordsBefore),
            std::span(m_pending.violations).subspan(violationsBefore)};
}

/// Logs why the scenario ended early, and removes that message from the captions. The failure of a built-in lesson is
/// not logged, because the lesson already displays it. The failure of a custom lesson is logged to help its author.
void SimulatorReporter::reportEarlyEnd() {
    const std::string message = m_run.failure().value_or(Error()).message();
    std::erase_if(m_pending.narrations, [&](const trace::Narration& each) { return each.message.text == message; });
    if (m_run.isInterrupted()) return emit m_backend.scenarioSignals.scenarioInterrupted();

    const LessonPosition::Stage stage = m_run.lessonPosition().stage;
    if (stage == LessonPosition::Stage::Finished || !m_logsFailedStep) return;
    const bool isBuiltIn = QFileInfo(m_scenarioFile).path() == builtInScenarioDirectory();
    if (stage != LessonPosition::Stage::Failed || !isBuiltIn) emit m_backend.messageLogged(message);
}

void SimulatorReporter::addCaption(const std::string& caption) {
    m_pending.narrations.push_back({m_run.simulator().now(), m_run.lastSeq(), {caption}});
}

void SimulatorReporter::publish() {
    if (m_pending.records.empty() && m_pending.narrations.empty() && m_publishedUpTo == m_pending.endTime) return;
    m_publishedUpTo = m_pending.endTime;
    m_send(std::make_shared<const trace::Batch>(std::exchange(m_pending, {})));
}

void SimulatorReporter::reportChanges() {
    for (const client::ResponseWithClientName& response : m_run.takeResponses())
        emit m_backend.messageLogged(client::formatResponse(response));
    reportLessonProgress();
    if (const auto previous = m_run.takeLeftRun()) emit m_backend.scenarioSignals.lessonLeft(*previous);
    const NodeId leader = m_run.simulator().leader();
    if (std::exchange(m_leader, leader) != leader) emit m_backend.leaderChanged(leader);
}

void SimulatorReporter::reportLessonProgress() {
    if (m_run.lessonPosition() == m_lesson) return;
    m_lesson = m_run.lessonPosition();
    emit m_backend.scenarioSignals.lessonAdvanced(m_lesson);
}

void SimulatorReporter::reportSpeed(const SimulatorClock::SpeedReport& speed) {
    if (m_speed == speed) return;
    m_speed = speed;
    emit m_backend.timeSignals.speedChanged(speed.speed, speed.reason);
}

void SimulatorReporter::reportRate(qint64 nowUs) {
    constexpr qint64 IntervalUs = 500'000;
    if (nowUs - m_rateSinceUs < IntervalUs) return;
    const double seconds = static_cast<double>(nowUs - std::exchange(m_rateSinceUs, nowUs)) / 1e6;
    emit m_backend.rateMeasured(static_cast<double>(std::exchange(m_rateRecords, 0)) / seconds);
}

}  // namespace qs::backend
