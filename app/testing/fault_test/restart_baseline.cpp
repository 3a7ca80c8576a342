#include "app/testing/fault_test/restart_baseline.h"

#include <algorithm>

#include "app/testing/fault_test/skipped_numbers.h"
#include "app/testing/test_run/value_pattern.h"

namespace qs::testing {

namespace {

struct ChangeCounts {
    std::size_t creates = 0;
    std::size_t updates = 0;
    std::size_t deletes = 0;
};

/// The interrupted run has used up some sequence numbers.
Baseline::Options withVariableSequenceNumbers(Baseline::Options options) {
    options.sequenceNumbersVary = true;
    return options;
}

/// Returns how often the run has changed the persistent znodes of each role.
std::map<std::string, ChangeCounts> countChanges(const ProgramHistory& run, const Baseline& baseline) {
    std::map<std::string, ChangeCounts> out;
    std::set<std::string> ephemeralRoles;
    const auto count = [&](const auto& change) {
        if (const auto* create = std::get_if<tree::CreateTxn>(&change)) {
            ++out[baseline.roleOf(create->path)].creates;
            if (create->kind == tree::ZnodeKind::Ephemeral) ephemeralRoles.insert(baseline.roleOf(create->path));
        }
        if (const auto* update = std::get_if<tree::SetDataTxn>(&change)) ++out[baseline.roleOf(update->path)].updates;
        if (const auto* deletion = std::get_if<tree::DeleteTxn>(&change))
            ++out[baseline.roleOf(deletion->path)].deletes;
    };

    for (const ProgramEvent& event : run.events) {
        if (!event.write) continue;
        count(event.write->body);
        if (const auto* multi = std::get_if<tree::MultiTxn>(&event.write->body))
            std::ranges::for_each(multi->parts, count);
    }
    std::erase_if(out, [&ephemeralRoles](const auto& each) { return ephemeralRoles.contains(each.first); });
    return out;
}

}  // namespace

RestartBaseline::RestartBaseline(std::vector<ProgramHistory> once, std::vector<ProgramHistory> twice,
                                 Baseline::Options options)
    : m_once(std::move(once), withVariableSequenceNumbers(options)),
      m_twice(std::move(twice), withVariableSequenceNumbers(std::move(options))) {
    // If a second run changes nothing, the restart must complete every loop.
    const bool isIdempotent = compareWith(m_once, m_twice.runs().front()).empty();
    for (const auto& [role, counts] : countChanges(m_once.runs().front(), m_once)) {
        const bool isLoop = counts.creates > 1 || counts.updates > 1;
        if (counts.deletes > 0 || (isLoop && !isIdempotent)) m_unfinishedPaths.insert(role);
    }
}

std::vector<DataDifference> RestartBaseline::compareWith(const Baseline& baseline, const ProgramHistory& run) const {
    std::vector<DataDifference> out = baseline.compare(run).data;
    if (const auto excused = run.fault ? compareWithSkippedNumbers(run, baseline) : std::nullopt) out = excused->data;

    std::erase_if(out, [&](const DataDifference& each) {
        const bool isEphemeral = !each.example.owner.empty();
        if (isEphemeral) return true;

        const auto isAffected = [&](const std::string& role) {
            if (role == each.expected.path) return true;
            const auto hasRole = [&](const auto& znode) { return m_once.roleOf(znode->first) == role; };
            return std::ranges::any_of(findZnodes(run.data, each.expected.path), hasRole);
        };
        return std::ranges::any_of(m_unfinishedPaths, isAffected);
    });
    return out;
}

}  // namespace qs::testing
