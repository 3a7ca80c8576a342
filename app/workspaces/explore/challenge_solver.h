// Searches for the shortest sequence of moves that gets two values chosen. It runs on a worker thread because a search
// can take a second. The GUI thread polls for the result.
#pragma once

#include <condition_variable>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

#include "engine/simulation/model_check/paxos_coach.h"

namespace qs::workspaces {

class ChallengeSolver {
public:
    using Solution = std::vector<model_check::PaxosMove>;

    ChallengeSolver();
    /// Cancels the search and waits for the thread, which takes a few milliseconds.
    ~ChallengeSolver();
    ChallengeSolver(const ChallengeSolver&) = delete;
    ChallengeSolver& operator=(const ChallengeSolver&) = delete;

    /// Starts a search from the current state of `coach`, canceling any earlier search.
    void solve(const model_check::PaxosCoach& coach);
    void cancel();
    /// Returns the result of the last search (see PaxosCoach::solve()), or nullopt if the search is still running or
    /// was canceled.
    std::optional<Solution> result() const;
    /// Returns true while the thread is working on a search, even a canceled one.
    bool isSearching() const;

private:
    void runLoop(const std::stop_token& shutdown);

    mutable std::mutex m_mutex;                      ///< Guards the next four members.
    std::optional<model_check::PaxosCoach> m_coach;  ///< The starting state of the next search.
    std::stop_source m_stop;                         ///< Cancels the current search.
    std::optional<Solution> m_result;
    bool m_isSearching = false;
    std::condition_variable_any m_wakeUp;
    std::jthread m_thread;
};

}  // namespace qs::workspaces
