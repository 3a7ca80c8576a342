#include "app/gui/views/rules/rule_step.h"

#include <algorithm>

#include "app/common/slow_motion.h"

namespace qs::views {

namespace {

/// Requires: `last` is a RuleApplied record, and the records from `first` to `last` are in memory.
std::vector<RuleUse> ruleUsesBetween(const model::RecordStore& records, std::uint64_t first, std::uint64_t last) {
    std::vector<RuleUse> out;
    for (std::uint64_t seq = last; seq >= first; --seq) {
        const auto* applied = trace::as<trace::RuleApplied>(records.at(seq));
        if (!applied) continue;

        const auto known = std::ranges::find(out, applied->rule(), &RuleUse::rule);
        if (known == out.end()) {
            out.insert(out.begin(), RuleUse{.rule = applied->rule(), .seq = seq});
        } else {
            ++known->count;
        }
    }
    return out;
}

}  // namespace

RuleStep latestRuleStep(const model::RecordStore& records, std::uint64_t seq) {
    const std::uint64_t oldest = std::max(records.firstSeq(), seq - std::min(seq, MaxRuleLookback));
    std::uint64_t lastNotableSeq = 0;

    for (std::uint64_t at = std::min(seq, records.lastSeq()); at >= oldest; --at) {
        const trace::Record& record = records.at(at);
        if (lastNotableSeq == 0 && !slow_motion::isHeartbeatOrTimerRecord(record)) lastNotableSeq = at;
        if (!trace::as<trace::RuleApplied>(record)) continue;

        return {.uses = ruleUsesBetween(records, std::max(oldest, records.startOfStep(at)), at),
                .isLatest = lastNotableSeq <= records.endOfStep(at)};
    }
    return {};
}

}  // namespace qs::views
