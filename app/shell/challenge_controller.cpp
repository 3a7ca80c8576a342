#include "app/shell/challenge_controller.h"

#include <algorithm>
#include <utility>

#include "app/backend/simulator/scenario_file.h"
#include "app/shell/main_window.h"

namespace qs::shell {

ChallengeController::ChallengeController(backend::BackendHandle& handle, model::LiveStatus& live, Challenge current,
                                         std::function<void(const OpenRequest&)> reopen)
    : m_handle(handle), m_live(live), m_current(std::move(current)), m_reopen(std::move(reopen)) {
    connect(&handle.backend().runSignals, &backend::RunSignals::runScenarioReady, this, [this](const QString& text) {
        if (m_nextAttempt) return startNextAttempt(text);
        if (m_isUndoPending) undoLastMove(text);
    });
    connect(&m_live, &model::LiveStatus::undoMoveRequested, this, [this] {
        if (!std::exchange(m_isUndoPending, true)) m_handle.call(&backend::RunRecorder::requestRunScenario, {});
    });
}

void ChallengeController::startAttempt(const Challenge& next) {
    if (!std::exchange(m_nextAttempt, next)) m_handle.call(&backend::RunRecorder::requestRunScenario, {});
}

void ChallengeController::startNextAttempt(const QString& run) {
    const scenario::Scenario moves = scenario::parse(run.toStdString(), {}).value();
    const bool isPlayed = !m_current.showsSolution && backend::withoutLastMove(moves);
    m_nextAttempt->previousAttempt = isPlayed
                                         ? std::make_shared<const ChallengeReplay>(ChallengeReplay{m_current, moves})
                                         : m_current.previousAttempt;
    m_reopen(*m_nextAttempt);
}

void ChallengeController::undoLastMove(const QString& run) {
    const auto moves = m_current.showsSolution
                           ? std::nullopt
                           : backend::withoutLastMove(scenario::parse(run.toStdString(), {}).value());
    if (!moves && m_current.previousAttempt) return m_reopen(*m_current.previousAttempt);
    if (!moves) {
        m_isUndoPending = false;
        return emit m_live.noticePosted(MainWindow::tr("There is no move to undo."));
    }
    const auto isBy = [](const scenario::ScenarioStep& step) {
        return std::holds_alternative<scenario::SetCommandSource>(step.action);
    };
    if (std::ranges::all_of(moves->steps, isBy)) return m_reopen(m_current);
    m_reopen(ChallengeReplay{m_current, *moves});
}

}  // namespace qs::shell

#include "moc_challenge_controller.cpp"
