// What a program leaves behind without faults. Of whatever varies between its fault-free runs, only the shape is
// compared. vocabulary.h decides what varies.
#pragma once

#include <set>
#include <span>

#include "app/testing/fault_test/output_baseline.h"
#include "app/testing/fault_test/vocabulary.h"

namespace qs::testing {

struct DataDifference {
    ZnodeCount expected;
    std::size_t count = 0;
    FinalZnode example = {};  ///< A znode with a matching path, preferably one with unexpected data.
    bool hasUnexpectedData = false;
};

struct Differences {
    std::vector<DataDifference> data = {};
    std::vector<OutputDifference> output = {};

    bool isEmpty() const { return data.empty() && output.empty(); }
};

class Baseline {
public:
    struct Options {
        std::vector<std::string> ignoredZnodes = {};  ///< These are not compared, and neither are their descendants.
        std::vector<std::string> ignoredLines = {};
        bool sequenceNumbersVary = false;  ///< See Vocabulary::Rules.
    };

    /// Requires: there is at least one run.
    Baseline(std::vector<ProgramHistory> runs, Options options);

    const std::vector<ProgramHistory>& runs() const { return m_runs; }
    const OutputBaseline& output() const { return m_output; }
    Baseline withVariableSequenceNumbers() const;

    /// See Vocabulary::roleOf().
    std::string roleOf(const std::string& path) const { return m_pathWords.roleOf(path); }
    bool isIgnored(std::string_view path) const;
    /// Returns true if the program leaves no znode and prints no line that could be compared.
    bool isEmpty() const { return m_expectations.empty() && m_output.isEmpty(); }
    /// Returns at most one difference for each role of a path, and for each line.
    Differences compare(const ProgramHistory& run) const;
    /// Returns the roles of the znodes that every fault-free run has left, but that are not in `znodes`.
    std::vector<std::string> findMissingZnodes(const FinalData& znodes) const;
    /// Returns how many of the differences from an earlier baseline are also differences from this one.
    std::size_t countValid(const Differences& differences) const;
    /// Returns the roles of the znodes whose number or data is compared only in part, or not at all.
    const std::set<std::string>& variablePaths() const { return m_variablePaths; }

private:
    void learn(const std::string& role);
    void learnValues(const std::string& role);
    void learnAcls(const std::string& role);
    /// Adds an expectation for the role, unless the runs disagree about it. Returns false in that case.
    bool learnCount(const std::string& role, const std::string& path, const std::optional<std::string>& data);
    /// Returns true if this holds after every fault-free run.
    bool expects(const ZnodeCount& expected) const;
    /// Returns the first difference of the role's znodes. If that is one of their data, also returns one of their ACLs.
    std::vector<DataDifference> findDifferences(const std::string& role, const FinalData& znodes) const;
    std::optional<DataDifference> findUnmetExpectation(const std::string& role,
                                                       std::span<const ZnodeCount> expectations,
                                                       const FinalData& znodes) const;
    std::optional<DataDifference> findLostUpdate(const ProgramHistory& run) const;
    /// Returns the znodes whose paths no run without faults has had.
    std::vector<DataDifference> findUnknownZnodes(const FinalData& znodes) const;

    std::vector<ProgramHistory> m_runs;
    Options m_options;
    Vocabulary m_pathWords;
    OutputBaseline m_output;
    std::map<std::string, FinalZnode> m_examples;                   ///< A znode for each role of any run.
    std::map<std::string, std::vector<ZnodeCount>> m_expectations;  ///< By role, from the general to the specific.
    std::set<std::string> m_variablePaths;
};

}  // namespace qs::testing
