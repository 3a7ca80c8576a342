// The answers of --is-leader, and what they prove. An answer is true for some moment while its command was running, so
// two positive answers in a row may only show a handover. A proof needs three: A leads, then B leads, and then A still
// leads, although A cannot have regained the leadership in between. This class does no I/O.
#pragma once

#include "app/testing/test_run/instance_tracker.h"

namespace qs::testing {

class LeaderAnswers {
public:
    enum class Answer : std::uint8_t { Yes, No, Unknown };
    struct TwoLeaders {
        std::size_t first = 0;  ///< The instance that has led before and after the other.
        std::size_t second = 0;
        VirtualTime time;
    };

    /// `period` is the time for which the command has run. The periods of one instance must not overlap.
    void add(std::size_t instance, Answer answer, const Period& period);
    /// Returns the latest answer if its command has started at `since` or later, or else nullopt.
    std::optional<Answer> latest(std::size_t instance, VirtualTime since = {}) const;
    /// Returns a proof, or nullopt if there is none. `instances` must have seen the trace up to `traceEnd`.
    std::optional<TwoLeaders> findTwoLeaders(const InstanceTracker& instances, VirtualTime traceEnd) const;

private:
    struct Entry {
        Answer answer = Answer::Unknown;
        Period period;
    };

    /// Returns the shortest period around `inner` that begins and ends with a Yes of the instance, and contains no No.
    std::optional<Period> leadershipAround(std::size_t instance, const Period& inner) const;

    std::map<std::size_t, std::deque<Entry>> m_entries;  ///< The latest ones of each instance, oldest first.
};

}  // namespace qs::testing
