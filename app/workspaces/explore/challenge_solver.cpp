#include "app/workspaces/explore/challenge_solver.h"

#include <utility>

namespace qs::workspaces {

ChallengeSolver::ChallengeSolver() : m_thread([this](const std::stop_token& shutdown) { runLoop(shutdown); }) {}

ChallengeSolver::~ChallengeSolver() {
    cancel();
}

void ChallengeSolver::solve(const model_check::PaxosCoach& coach) {
    cancel();
    {
        const std::lock_guard lock(m_mutex);
        m_stop = {};
        m_coach = coach;
    }
    m_wakeUp.notify_one();
}

void ChallengeSolver::cancel() {
    const std::lock_guard lock(m_mutex);
    m_stop.request_stop();
    m_coach.reset();
    m_result.reset();
}

std::optional<ChallengeSolver::Solution> ChallengeSolver::result() const {
    const std::lock_guard lock(m_mutex);
    return m_result;
}

bool ChallengeSolver::isSearching() const {
    const std::lock_guard lock(m_mutex);
    return m_isSearching;
}

void ChallengeSolver::runLoop(const std::stop_token& shutdown) {
    std::unique_lock lock(m_mutex);
    while (m_wakeUp.wait(lock, shutdown, [this] { return m_coach.has_value(); })) {
        const model_check::PaxosCoach coach = *std::exchange(m_coach, {});
        const std::stop_token stop = m_stop.get_token();
        m_isSearching = true;
        lock.unlock();
        Solution solution = coach.solve(stop);
        lock.lock();
        m_isSearching = false;
        if (!stop.stop_requested()) m_result = std::move(solution);
    }
}

}  // namespace qs::workspaces
