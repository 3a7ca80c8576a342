// Looks for the shortest way to two chosen values on a thread of its own: from some states it takes a second to find.
// The window asks for the result from time to time.
#pragma once

#include <condition_variable>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

#include "engine/simulation/model_check/paxos_coach.h"

namespace qs::app {

class Solver {
public:
    using Solution = std::vector<explorer::PaxosMove>;

    Solver();
    /// Waits until the thread has given up, which takes milliseconds.
    ~Solver();
    Solver(const Solver&) = delete;
    Solver& operator=(const Solver&) = delete;

    /// Searches from the state to which the coach has followed the run. An earlier search is given up.
    void solve(const explorer::PaxosCoach& coach);
    void cancel();
    /// The result of the last search, as of PaxosCoach::way(). Nullopt: it goes on, or was cancelled.
    std::optional<Solution> result() const;

private:
    void runLoop(const std::stop_token& shutdown);

    mutable std::mutex m_mutex;                   ///< guards the three members that follow
    std::optional<explorer::PaxosCoach> m_coach;  ///< that of the search to begin next
    std::stop_source m_stop;                      ///< gives up the last search
    std::optional<Solution> m_result;
    std::condition_variable_any m_wakeUp;
    std::jthread m_thread;
};

}  // namespace qs::app
