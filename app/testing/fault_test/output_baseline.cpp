#include "app/testing/fault_test/output_baseline.h"

#include <algorithm>

#include "app/common/strings/to_qstring.h"
#include "app/testing/fault_test/foreign_output.h"
#include "app/testing/fault_test/vocabulary.h"
#include "app/testing/test_run/value_pattern.h"

namespace qs::testing {

namespace {

constexpr std::size_t MaxVariableLines = 1000;  ///< Each takes a pass over the output.

ValuePattern linePattern(const std::string& text) {
    return {text, ValuePattern::Subject::Data};
}

/// Returns the words that consist of letters, except for wildcards.
QSet<QString> plainWordsOf(const std::string& text) {
    static const QRegularExpression word(QStringLiteral(R"((?<![<\w])[A-Za-z_]+\b)"));
    QSet<QString> out;
    for (const QRegularExpressionMatch& match : word.globalMatch(QString::fromLatin1(text)))
        out.insert(match.captured());
    return out;
}

/// Returns the line that shares the most words with the pattern, or an empty string if none shares half of them.
std::string findMostSimilar(const PrintedLines& lines, const std::string& pattern) {
    const QSet<QString> expected = plainWordsOf(pattern);
    std::string out;
    qsizetype most = -1;
    for (const auto& [line, count] : lines) {
        const QSet<QString> words = plainWordsOf(line);
        const qsizetype shared = (words & expected).size();
        const bool isSimilar = expected.isEmpty() ? words.isEmpty() : 2 * shared >= expected.size();
        if (!isSimilar || shared <= most) continue;

        most = shared;
        out = line;
    }
    return out;
}

}  // namespace

OutputBaseline::OutputBaseline(const std::vector<ProgramHistory>& runs, std::vector<std::string> ignoredLines,
                               bool sequenceNumbersVary)
    : m_ignoredLines(std::move(ignoredLines)),
      m_isTooLong(std::ranges::any_of(runs, [](const ProgramHistory& run) { return !run.printedLines; })) {
    if (m_isTooLong) return;

    for (const auto& [line, count] : *runs.front().printedLines)
        if (!isIgnored(line) && isLogLine(toQString(line))) m_logLines.push_back(line);

    for (const ProgramHistory& run : runs)
        m_outputs.push_back(comparedLinesOf(run));

    const auto linesOf = [this](const ProgramHistory& run) {
        std::vector<std::string> out;
        for (const auto& [line, count] : comparedLinesOf(run))
            out.push_back(line);
        return out;
    };
    const Vocabulary vocabulary(runs, linesOf, {.durationsVary = true, .sequenceNumbersVary = sequenceNumbersVary});

    const auto learn = [&](const std::string& pattern) {
        if (m_counts.contains(pattern)) return true;
        const std::size_t count = countLines(m_outputs.front(), pattern);
        if (!expects({pattern, count})) return false;
        m_counts[pattern] = count;
        return true;
    };

    for (const std::string& line : linesOf(runs.front())) {
        const std::string typed = vocabulary.patternOf(line, Precision::Types);
        if (m_variableLines.contains(typed)) continue;

        const bool isVariable = linePattern(typed).hasWildcards();
        const bool hasRoom = !isVariable || m_variableLines.size() < MaxVariableLines;
        // Precision::Text would also match the new lines.
        const bool isLearned = hasRoom && (learn(typed) || learn(vocabulary.patternOf(line, Precision::Words)) ||
                                           learn(vocabulary.patternOf(line, Precision::Values)));
        if (isVariable || !isLearned) m_variableLines.insert(typed);
    }
}

bool OutputBaseline::isIgnored(const std::string& line) const {
    return std::ranges::any_of(m_ignoredLines, [&](const std::string& pattern) { return matchesGlob(line, pattern); });
}

PrintedLines OutputBaseline::comparedLinesOf(const ProgramHistory& run) const {
    PrintedLines out = *run.printedLines;
    std::erase_if(out, [this](const auto& each) { return isIgnored(each.first) || isLogLine(toQString(each.first)); });
    return out;
}

bool OutputBaseline::expects(const LineCount& expected) const {
    const auto agrees = [&expected](const PrintedLines& lines) {
        return countLines(lines, expected.pattern) == expected.count;
    };
    return !m_isTooLong && std::ranges::all_of(m_outputs, agrees);
}

std::vector<OutputDifference> OutputBaseline::compare(const ProgramHistory& run) const {
    if (!run.printedLines) return {};

    const PrintedLines lines = comparedLinesOf(run);
    std::vector<OutputDifference> out;
    PrintedLines newLines = lines;
    for (const auto& [pattern, expectedCount] : m_counts) {
        std::size_t count = 0;
        for (const auto& line : linePattern(pattern).findIn(lines)) {
            count += line->second;
            newLines.erase(line->first);
        }

        // Any new line of one word would pass for a repetition of a line that consists of one variable word.
        const bool matchesNewLines = pattern == toString(Wildcard::Word) || pattern == toString(Wildcard::Value);
        const bool isRepeated = count > expectedCount && !matchesNewLines;
        if (count < expectedCount || isRepeated) out.push_back({.expected = {pattern, expectedCount}, .count = count});
    }

    constexpr std::size_t MaxPairedLines = 20;  // Each takes a pass over the new lines.
    for (OutputDifference& difference : std::span(out).first(std::min(out.size(), MaxPairedLines))) {
        if (difference.count > difference.expected.count || newLines.empty()) continue;
        difference.replacement = findMostSimilar(newLines, difference.expected.pattern);
        newLines.erase(difference.replacement);
    }
    return out;
}

}  // namespace qs::testing
