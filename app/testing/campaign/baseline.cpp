#include "app/testing/campaign/baseline.h"

#include <QRegularExpression>
#include <algorithm>

#include "engine/zookeeper/tree/tree.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

/// A version, an address or a date is one word, so that none of its parts can agree by chance.
const QRegularExpression& wordExpression() {
    static const QRegularExpression word(uR"([A-Za-z\d]+(?:(?<=\d)[-.:](?=\d)[A-Za-z\d]+)*)"_s);
    return word;
}

/// Replaces what is always variable. Latin-1 preserves arbitrary bytes.
QString masked(const std::string& bytes) {
    static const QRegularExpression opaque(
        uR"((?i)[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}|(?<=_c_)[\da-f]{32}|[\da-f]{32}(?=__)|0x[\da-f]{9,}|\d\d:\d\d:\d\d)"_s);
    static const QRegularExpression longNumber(uR"(\d{10,})"_s);
    return QString::fromLatin1(bytes).replace(opaque, u"*"_s).replace(longNumber, u"#"_s);
}

/// Returns the words that occur in every run. `textsOf` returns the texts of one run.
template <class Texts>
QSet<QString> commonWords(const std::vector<ProgramHistory>& runs, Texts textsOf) {
    QSet<QString> out;
    for (const ProgramHistory& run : runs) {
        QSet<QString> words;
        for (const std::string& text : textsOf(run))
            for (const QRegularExpressionMatch& word : wordExpression().globalMatch(masked(text)))
                words.insert(word.captured());
        const bool isFirst = &run == &runs.front();
        out = isFirst ? words : out & words;
    }
    return out;
}

std::string generalized(const std::string& bytes, const QSet<QString>& constantWords) {
    static const QRegularExpression adjacentWildcards(uR"(#*\*(?:[-_+#]*\*)*#*)"_s);
    const QString text = masked(bytes);
    QString out;
    qsizetype copied = 0;
    for (const QRegularExpressionMatch& word : wordExpression().globalMatch(text)) {
        if (constantWords.contains(word.captured())) continue;
        out += text.mid(copied, word.capturedStart() - copied) + u'*';
        copied = word.capturedEnd();
    }
    return out.append(text.mid(copied)).replace(adjacentWildcards, u"*"_s).toLatin1().toStdString();
}

std::set<std::string> pathsIn(const ProgramHistory& run) {
    std::set<std::string> out;
    for (const ProgramEvent& event : run.events)
        out.insert(event.request.path);
    for (const auto& [path, znode] : run.data)
        out.insert(path);
    return out;
}

}  // namespace

Baseline::Baseline(const std::vector<ProgramHistory>& runs, std::vector<std::string> ignoredPaths)
    : m_ignoredPaths(std::move(ignoredPaths)), m_pathWords(commonWords(runs, pathsIn)) {
    for (const ProgramHistory& run : runs)
        for (const auto& [path, znode] : run.data)
            if (!isIgnored(path)) m_examples.emplace(patternOf(path), znode);
    for (const auto& [pattern, znode] : m_examples)
        learn(pattern, runs);
}

void Baseline::learn(const std::string& pattern, const std::vector<ProgramHistory>& runs) {
    constexpr std::size_t MaxValuesPerPattern = 1000;  // Each value takes a pass over the matching znodes.
    const auto expect = [&](const std::optional<std::string>& data) {
        const std::size_t count = findZnodes(runs.front().data, pattern, data).size();
        const bool isConstant = std::ranges::all_of(
            runs, [&](const ProgramHistory& run) { return findZnodes(run.data, pattern, data).size() == count; });
        if (isConstant) {
            m_expectations.push_back({.path = pattern, .data = data, .count = count});
        } else {
            m_variablePaths.insert(pattern);
        }
        return isConstant;
    };

    if (!expect(std::nullopt)) {
        // The next random name can have a shape that no run has shown yet.
        const bool hasRandomName = tree::baseName(pattern).find('*') != std::string_view::npos;
        if (hasRandomName) m_ignoredPaths.push_back(pattern.substr(0, pattern.rfind('/')) + "/*");
        return;
    }

    const auto valuesIn = [&pattern](const ProgramHistory& run) {
        std::set<std::string> out;
        for (const auto& znode : findZnodes(run.data, pattern))
            out.insert(znode->second.data);
        return out;
    };
    const QSet<QString> constantWords = commonWords(runs, valuesIn);
    std::set<std::string> values;
    for (const std::string& value : valuesIn(runs.front()))
        values.insert(generalized(value, constantWords));

    if (values.size() > MaxValuesPerPattern) {
        m_variablePaths.insert(pattern);
    } else {
        std::ranges::for_each(values, expect);
    }
}

std::string Baseline::patternOf(const std::string& path) const {
    return generalized(path, m_pathWords);
}

bool Baseline::isIgnored(std::string_view path) const {
    return std::ranges::any_of(m_ignoredPaths, [path](const std::string& pattern) {
        const std::size_t depth = tree::pathDepth(pattern);
        if (depth == 0) return true;
        return depth <= tree::pathDepth(path) && matchesPathGlob(tree::ancestorAtDepth(path, depth), pattern);
    });
}

std::vector<DataDifference> Baseline::compare(const FinalData& znodes) const {
    std::vector<DataDifference> out = findUnmetExpectations(znodes);
    std::ranges::move(findUnknownZnodes(znodes), std::back_inserter(out));
    return out;
}

std::vector<DataDifference> Baseline::findUnmetExpectations(const FinalData& znodes) const {
    std::vector<DataDifference> out;
    std::set<std::string_view> hasKnownData;
    for (const ZnodeCount& expected : m_expectations) {
        if (expected.data) {
            for (const auto& znode : findZnodes(znodes, expected.path, expected.data))
                hasKnownData.insert(znode->first);
        }

        const std::size_t count = countZnodes(znodes, expected);
        const bool isListed = !out.empty() && out.back().expected.path == expected.path;
        if (count != expected.count && !isListed)
            out.push_back({.expected = expected, .count = count, .example = m_examples.at(expected.path)});
    }

    for (DataDifference& difference : out) {
        for (const auto& znode : findZnodes(znodes, difference.expected.path)) {
            if (hasKnownData.contains(znode->first)) continue;
            difference.example = znode->second;
            difference.hasUnexpectedData = true;
        }
    }
    return out;
}

std::vector<DataDifference> Baseline::findUnknownZnodes(const FinalData& znodes) const {
    std::set<std::string_view> knownPaths;
    const auto markKnown = [&](const std::string& pattern) {
        const auto found = findZnodes(znodes, pattern);
        for (const auto& znode : found)
            knownPaths.insert(znode->first);
        return found.size();
    };
    for (const auto& [pattern, example] : m_examples)
        markKnown(pattern);

    std::vector<DataDifference> out;
    for (const auto& [path, znode] : znodes) {
        if (znode.isOptional || knownPaths.contains(path) || isIgnored(path)) continue;

        // The general pattern also matches the next run's name, but it must not match an expected znode.
        std::string pattern = patternOf(path);
        if (!findZnodes(m_examples, pattern).empty()) pattern = masked(path).toLatin1().toStdString();
        const ZnodeCount none{.path = pattern, .data = std::nullopt, .count = 0};
        out.push_back({.expected = none, .count = markKnown(pattern), .example = znode});
    }
    return out;
}

}  // namespace qs::testing
