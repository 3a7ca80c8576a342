// What a program that exits may leave behind after a crash and a restart: the data of one complete run, or that of two.
// Anything in between shows that the crash has separated writes that belong together.
#pragma once

#include "app/testing/fault_test/baseline.h"

namespace qs::testing {

class RestartBaseline {
public:
    /// In each of the runs in `twice`, one instance has run a second time. Requires: neither list is empty.
    RestartBaseline(std::vector<ProgramHistory> once, std::vector<ProgramHistory> twice, Baseline::Options options);

    struct Comparison {
        std::vector<DataDifference> fromOneRun;
        std::vector<DataDifference> fromTwoRuns;

        bool matches() const { return fromOneRun.empty() || fromTwoRuns.empty(); }
    };
    /// The output is not compared.
    Comparison compare(const ProgramHistory& run) const {
        return {compareWith(m_once, run), compareWith(m_twice, run)};
    }
    /// Returns the roles of the znodes that are not compared, because a crash may interrupt a correct program between
    /// their changes. An example is a counter that a loop increments.
    const std::set<std::string>& unfinishedPaths() const { return m_unfinishedPaths; }

private:
    std::vector<DataDifference> compareWith(const Baseline& baseline, const ProgramHistory& run) const;

    Baseline m_once;
    Baseline m_twice;
    std::set<std::string> m_unfinishedPaths;
};

/// By the number of the instance that is restarted.
using RestartBaselines = std::map<std::size_t, RestartBaseline>;

}  // namespace qs::testing
