#include "app/testing/fault_test/baseline.h"

#include <algorithm>

#include "app/testing/test_run/value_pattern.h"
#include "engine/base/containers.h"
#include "engine/trace/command/command.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::testing {

namespace {

std::vector<std::string> pathsIn(const ProgramHistory& run) {
    std::set<std::string> out;
    for (const ProgramEvent& event : run.events)
        out.insert(event.request.path);
    for (const auto& [path, znode] : run.data)
        out.insert(path);
    return {out.begin(), out.end()};
}

/// Returns true if several sessions have raced to create the znode, and the winner's data is still there.
bool isContested(const std::string& path, const ProgramHistory& run) {
    const RequestPattern create{"create", path};
    std::set<std::string_view> clients;
    for (const ProgramEvent& event : run.events)
        if (event.request == create) clients.insert(event.client);
    return clients.size() > 1 && run.data.at(path).version == 0;
}

/// Returns true if several instances create such znodes. Their data may name the instance, and a fault changes which
/// one does what.
bool areCreatedBySeveralInstances(const std::string& role, const std::vector<ProgramHistory>& runs) {
    const ValuePattern pattern(role, ValuePattern::Subject::Path);
    std::set<std::size_t> instances;
    for (const ProgramHistory& run : runs) {
        for (const ProgramEvent& event : run.events) {
            if (!event.write) continue;
            for (const std::string_view path : tree::pathsOf(event.write->body)) {
                auto* znode = findValue(run.data, std::string(path));
                const bool isUnchanged = znode && znode->version == 0;
                if (isUnchanged && pattern.matches(path)) instances.insert(command::instanceOf(event.client));
            }
        }
    }
    return instances.size() > 1;
}

}  // namespace

Baseline::Baseline(std::vector<ProgramHistory> runs, Options options)
    : m_runs(std::move(runs)),
      m_options(std::move(options)),
      m_pathWords(m_runs, pathsIn, {.hostNameVaries = true, .sequenceNumbersVary = m_options.sequenceNumbersVary}),
      m_output(m_runs, m_options.ignoredLines, m_options.sequenceNumbersVary) {
    for (const ProgramHistory& run : m_runs)
        for (const auto& [path, znode] : run.data)
            if (!isIgnored(path)) m_examples.emplace(roleOf(path), znode);
    for (const auto& [role, znode] : m_examples)
        learn(role);
}

Baseline Baseline::withVariableSequenceNumbers() const {
    Options options = m_options;
    options.sequenceNumbersVary = true;
    return {m_runs, options};
}

// --- Learning

void Baseline::learn(const std::string& role) {
    const bool hasRandomName = tree::baseName(role).contains('*');
    if (!learnCount(role, role, std::nullopt)) {
        m_variablePaths.insert(role);

        // The next random name can have a shape that no run has shown yet.
        const std::string siblings = role.substr(0, role.rfind('/')) + "/*";
        if (hasRandomName)
            m_options.ignoredZnodes.push_back(ValuePattern(siblings, ValuePattern::Subject::Path).toGlob());
        return;
    }

    if (hasRandomName) {
        const std::string& path = findZnodes(m_runs.front().data, role).front()->first;
        learnCount(role, m_pathWords.patternOf(path, Precision::Types), std::nullopt);
    }
    learnValues(role);
    learnAcls(role);
}

void Baseline::learnAcls(const std::string& role) {
    std::map<std::string, std::size_t> counts;
    for (const auto& znode : findZnodes(m_runs.front().data, role)) {
        if (isContested(znode->first, m_runs.front())) return;
        ++counts[znode->second.acl];
    }
    if (counts.size() > 1 && areCreatedBySeveralInstances(role, m_runs)) return;

    for (const auto& [acl, count] : counts) {
        const ZnodeCount expected{.path = role, .data = std::nullopt, .count = count, .acl = acl};
        if (expects(expected)) {
            m_expectations[role].push_back(expected);
        } else {
            m_variablePaths.insert(role);
        }
    }
}

void Baseline::learnValues(const std::string& role) {
    constexpr std::size_t MaxPatternsPerRole = 1000;  // Each takes a pass over the znodes.
    const auto valuesIn = [&role](const ProgramHistory& run) {
        std::vector<std::string> out;
        for (const auto& znode : findZnodes(run.data, role))
            out.push_back(znode->second.data);
        return out;
    };
    const Vocabulary words(m_runs, valuesIn, {.sequenceNumbersVary = m_options.sequenceNumbersVary});

    const std::vector<std::string> values = valuesIn(m_runs.front());
    const bool haveSameData = std::set(values.begin(), values.end()).size() <= 1;
    if (!haveSameData && areCreatedBySeveralInstances(role, m_runs)) {
        m_variablePaths.insert(role);
        return;
    }

    std::set<std::string> patterns;
    for (const auto& entry : findZnodes(m_runs.front().data, role)) {
        const FinalZnode& znode = entry->second;
        if (!znode.data.empty() && isContested(entry->first, m_runs.front())) {
            // The same session may have won every time so far.
            m_variablePaths.insert(role);
            learnCount(role, role, words.patternOf(znode.data, Precision::Text));
            return;
        }

        if (!patterns.insert(words.patternOf(znode.data, Precision::Types)).second) continue;
        if (patterns.size() > MaxPatternsPerRole) {
            m_variablePaths.insert(role);
            return;
        }

        const std::string exact = escapePattern(znode.data);
        const bool isConstant = words.patternOf(znode.data, Precision::Types) == exact;
        if (isConstant && learnCount(role, role, exact)) continue;

        m_variablePaths.insert(role);
        for (const Precision precision : AllPrecisions)
            if (learnCount(role, role, words.patternOf(znode.data, precision))) break;

        // A lost write leaves the previous data, which may have the same shape.
        const auto hasSamePreviousData = [&](const ProgramHistory& run) {
            return std::ranges::any_of(findZnodes(run.data, role), [&znode](const auto& each) {
                return each->second.previousData == znode.previousData;
            });
        };
        if (znode.previousData && std::ranges::all_of(m_runs, hasSamePreviousData))
            learnCount(role, role, escapePattern(*znode.previousData));
    }
}

bool Baseline::learnCount(const std::string& role, const std::string& path, const std::optional<std::string>& data) {
    const ZnodeCount expected{.path = path, .data = data, .count = findZnodes(m_runs.front().data, path, data).size()};
    if (!expects(expected)) return false;

    m_expectations[role].push_back(expected);
    return true;
}

bool Baseline::expects(const ZnodeCount& expected) const {
    const auto agrees = [&expected](const ProgramHistory& run) {
        return findZnodes(run.data, expected).size() == expected.count;
    };
    return std::ranges::all_of(m_runs, agrees);
}

bool Baseline::isIgnored(std::string_view path) const {
    return std::ranges::any_of(m_options.ignoredZnodes, [path](const std::string& pattern) {
        const std::size_t depth = tree::pathDepth(pattern);
        if (depth == 0) return true;
        return depth <= tree::pathDepth(path) && matchesPathGlob(tree::ancestorAtDepth(path, depth), pattern);
    });
}

// --- Comparing

Differences Baseline::compare(const ProgramHistory& run) const {
    Differences out{.output = m_output.compare(run)};
    for (const auto& [role, expectations] : m_expectations)
        out.data.append_range(findDifferences(role, run.data));
    std::ranges::move(findUnknownZnodes(run.data), std::back_inserter(out.data));

    // A lost update is reported only if nothing else differs.
    if (const auto lost = findLostUpdate(run); lost && out.data.empty()) out.data.push_back(*lost);
    return out;
}

std::vector<DataDifference> Baseline::findDifferences(const std::string& role, const FinalData& znodes) const {
    const std::vector<ZnodeCount>& expectations = m_expectations.at(role);
    const std::optional<DataDifference> first = findUnmetExpectation(role, expectations, znodes);
    if (!first) return {};
    if (!first->expected.data) return {*first};

    // learn() adds the ACLs last.
    const auto acls = std::ranges::find_if(expectations, [](const ZnodeCount& each) { return each.acl.has_value(); });
    const std::optional<DataDifference> second = findUnmetExpectation(role, {acls, expectations.end()}, znodes);
    if (!second) return {*first};
    return {*first, *second};
}

std::optional<DataDifference> Baseline::findUnmetExpectation(const std::string& role,
                                                             std::span<const ZnodeCount> expectations,
                                                             const FinalData& znodes) const {
    std::optional<DataDifference> out;
    std::set<std::string_view> hasKnownData;
    for (const ZnodeCount& expected : expectations) {
        if (expected.data && expected.count > 0) {
            for (const auto& znode : findZnodes(znodes, expected.path, expected.data))
                hasKnownData.insert(znode->first);
        }

        const std::size_t count = countZnodes(znodes, expected);
        if (!out && count != expected.count)
            out = {.expected = expected, .count = count, .example = m_examples.at(role)};
    }
    if (!out) return std::nullopt;

    for (const auto& znode : findZnodes(znodes, role)) {
        const std::optional<std::string>& acl = out->expected.acl;
        if (acl ? znode->second.acl == *acl : hasKnownData.contains(znode->first)) continue;
        out->example = znode->second;
        out->hasUnexpectedData = !acl;
    }
    return out;
}

/// Only the version shows that one variable value has not replaced another. In any other case, a correct program may
/// need fewer versions, for example because it has created an ephemeral znode again with its latest data.
std::optional<DataDifference> Baseline::findLostUpdate(const ProgramHistory& run) const {
    if (!run.hasDroppedFaultedRequest() || run.committedFaultedRequest()) return std::nullopt;

    const RequestPattern& request = run.events[*run.faultedRequest].request;
    const std::string role = roleOf(request.path);
    auto* znode = findValue(run.data, request.path);
    const bool isUpdate = request.operation == "setData" || request.operation == "multi";
    if (!isUpdate || !znode || !m_variablePaths.contains(role)) return std::nullopt;

    const auto writesZnode = [&request](const ProgramEvent& each) {
        return each.write && std::ranges::contains(tree::pathsOf(each.write->body), request.path);
    };
    if (std::ranges::any_of(run.eventsAfterFault(), writesZnode)) return std::nullopt;

    ZnodeCount expected{.path = role, .data = std::nullopt, .minVersion = znode->version + 1};
    expected.count = findZnodes(m_runs.front().data, expected).size();
    const std::size_t count = countZnodes(run.data, expected);
    if (count >= expected.count || !expects(expected)) return std::nullopt;
    return DataDifference{.expected = expected, .count = count};
}

std::vector<DataDifference> Baseline::findUnknownZnodes(const FinalData& znodes) const {
    std::set<std::string_view> knownPaths;
    const auto markKnown = [&](const std::string& pattern) {
        const auto found = findZnodes(znodes, pattern);
        for (const auto& znode : found)
            knownPaths.insert(znode->first);
        return found.size();
    };
    for (const auto& [role, example] : m_examples)
        markKnown(role);

    std::vector<DataDifference> out;
    for (const auto& [path, znode] : znodes) {
        if (znode.isOptional || knownPaths.contains(path) || isIgnored(path)) continue;

        // A general pattern also matches the next run's name, but it must not match an expected znode.
        ZnodeCount none{.path = roleOf(path), .data = std::nullopt, .count = 0};
        if (!expects(none)) none.path = guessPattern(path);
        if (!expects(none)) none.path = escapePattern(path);
        out.push_back({.expected = none, .count = markKnown(none.path), .example = znode});
    }
    return out;
}

std::size_t Baseline::countValid(const Differences& differences) const {
    std::size_t out = 0;
    for (const DataDifference& each : differences.data)
        if (expects(each.expected) && !isIgnored(each.expected.path)) ++out;
    for (const OutputDifference& each : differences.output)
        if (m_output.expects(each.expected)) ++out;
    return out;
}

std::vector<std::string> Baseline::findMissingZnodes(const FinalData& znodes) const {
    std::vector<std::string> out;
    for (const auto& [role, expectations] : m_expectations)
        if (findZnodes(znodes, role).empty()) out.push_back(role);
    return out;
}

}  // namespace qs::testing
