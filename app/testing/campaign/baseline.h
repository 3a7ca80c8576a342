// What a program does without faults. Whatever differs between its fault-free runs is variable, and is not compared.
// UUIDs, times of day, and numbers of ten or more digits are always variable. The last include sequence numbers, zxids
// and session IDs, which a fault changes in a correct program too.
#pragma once

#include <QSet>
#include <QString>
#include <set>

#include "app/testing/run/program_history.h"

namespace qs::testing {

struct DataDifference {
    ZnodeCount expected;
    std::size_t count = 0;
    FinalZnode example = {};  ///< A znode with a matching path, preferably one with unexpected data.
    bool hasUnexpectedData = false;
};

class Baseline {
public:
    /// `ignoredPaths` are patterns for znodes that are not compared, together with their descendants.
    /// Requires: there is at least one run.
    explicit Baseline(const std::vector<ProgramHistory>& runs, std::vector<std::string> ignoredPaths = {});

    /// Replaces the variable parts of a path from a fault-free run with wildcards.
    std::string patternOf(const std::string& path) const;
    /// Returns at most one difference for each path pattern.
    std::vector<DataDifference> compare(const FinalData& znodes) const;
    /// Returns what holds after every fault-free run.
    const std::vector<ZnodeCount>& expectations() const { return m_expectations; }
    /// Returns the patterns of the znodes whose number or data varies too much to be compared.
    const std::set<std::string>& variablePaths() const { return m_variablePaths; }

private:
    void learn(const std::string& pattern, const std::vector<ProgramHistory>& runs);
    bool isIgnored(std::string_view path) const;
    std::vector<DataDifference> findUnmetExpectations(const FinalData& znodes) const;
    /// Returns the znodes whose paths no run without faults has had.
    std::vector<DataDifference> findUnknownZnodes(const FinalData& znodes) const;

    std::vector<std::string> m_ignoredPaths;
    QSet<QString> m_pathWords;                     ///< The words that occur in the paths of every run.
    std::map<std::string, FinalZnode> m_examples;  ///< A znode for each path pattern of any run.
    std::vector<ZnodeCount> m_expectations;
    std::set<std::string> m_variablePaths;
};

}  // namespace qs::testing
