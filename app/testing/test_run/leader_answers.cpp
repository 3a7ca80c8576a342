#include "app/testing/test_run/leader_answers.h"

#include "engine/base/containers.h"

namespace qs::testing {

void LeaderAnswers::add(std::size_t instance, Answer answer, const Period& period) {
    constexpr std::size_t MaxEntries = 50;
    std::deque<Entry>& entries = m_entries[instance];
    entries.push_back({answer, period});
    if (entries.size() > MaxEntries) entries.pop_front();
}

std::optional<LeaderAnswers::Answer> LeaderAnswers::latest(std::size_t instance, VirtualTime since) const {
    auto* found = findValue(m_entries, instance);
    if (!found || found->back().period.from < since) return std::nullopt;
    return found->back().answer;
}

std::optional<Period> LeaderAnswers::leadershipAround(std::size_t instance, const Period& inner) const {
    std::optional<VirtualTime> from;
    for (const Entry& entry : m_entries.at(instance)) {
        if (entry.answer == Answer::No) from.reset();
        if (entry.answer != Answer::Yes) continue;

        if (entry.period.to <= inner.from) from = entry.period.from;
        if (entry.period.from < inner.to) continue;
        return from ? std::optional(Period{*from, entry.period.to}) : std::nullopt;
    }
    return std::nullopt;
}

std::optional<LeaderAnswers::TwoLeaders> LeaderAnswers::findTwoLeaders(const InstanceTracker& instances,
                                                                       VirtualTime traceEnd) const {
    // A client can learn of a write shortly before the trace shows it.
    constexpr VirtualTime TraceTolerance = VirtualTime::ofMs(100);
    const auto hasLedThroughout = [&](std::size_t instance, const Period& inner) {
        const std::optional<Period> around = leadershipAround(instance, inner);
        if (!around) return false;

        const Period widened{around->from, around->to + TraceTolerance};
        if (widened.to > traceEnd) return false;
        return !instances.isExcused(instance, widened) && !instances.mayHaveRegained(instance, widened);
    };

    for (const auto& [second, entries] : m_entries) {
        for (const Entry& entry : entries) {
            if (entry.answer != Answer::Yes || instances.isExcused(second, entry.period)) continue;

            for (const auto& [first, others] : m_entries)
                if (first != second && hasLedThroughout(first, entry.period))
                    return TwoLeaders{.first = first, .second = second, .time = entry.period.from};
        }
    }
    return std::nullopt;
}

}  // namespace qs::testing
