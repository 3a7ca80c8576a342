// Finds the rules that the nodes have reported last. A rule is never inferred from other records.
#pragma once

#include <vector>

#include "app/model/store/record_store.h"

namespace qs::views {

/// The number of records that latestRuleStep() examines. An idle ensemble records heartbeats without end.
inline constexpr std::uint64_t MaxRuleLookback = 20'000;

struct RuleUse {
    Rule rule = {};
    std::uint64_t seq = 0;  ///< The last RuleApplied record of this rule in the step.
    int count = 1;          ///< How often the step has applied the rule.
    bool operator==(const RuleUse&) const = default;
};

struct RuleStep {
    std::vector<RuleUse> uses;  ///< One for each rule, ordered by `seq`. Empty if no step was found.
    bool isLatest = false;      ///< Only heartbeats and timers have followed the step.
    bool operator==(const RuleStep&) const = default;
};

/// Returns the last step up to record `seq` that has applied a rule.
RuleStep latestRuleStep(const model::RecordStore& records, std::uint64_t seq);

}  // namespace qs::views
