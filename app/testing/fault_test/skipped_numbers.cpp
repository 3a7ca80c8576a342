#include "app/testing/fault_test/skipped_numbers.h"

#include <QRegularExpression>
#include <algorithm>

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

/// Returns null unless the request has created a persistent sequential znode.
const tree::CreateTxn* sequentialCreateOf(const ProgramEvent& request) {
    const auto* create = request.write ? std::get_if<tree::CreateTxn>(&request.write->body) : nullptr;
    if (!create || create->path == request.request.path || create->kind == tree::ZnodeKind::Ephemeral) return nullptr;
    return create;
}

/// Returns true if the program has printed the sequence number of `path`, or has stored it in another znode.
bool usesNumberOf(const std::string& path, const ProgramHistory& run) {
    const QRegularExpression number(uR"((?<!\d)0*%1(?!\d))"_s.arg(sequenceSuffixOf(path).value_or(0)));
    const auto hasNumber = [&number](const std::string& text) { return QString::fromLatin1(text).contains(number); };

    for (const auto& [line, count] : run.printedLines.value_or(PrintedLines()))
        if (hasNumber(line)) return true;
    return std::ranges::any_of(run.data, [&](const auto& each) {
        const bool isSibling = tree::parentPath(each.first) == tree::parentPath(path) && sequenceSuffixOf(each.first);
        return hasNumber(each.second.data) || (!isSibling && hasNumber(each.first));
    });
}

/// Returns true if the retry of the request has shown that the program wants only a number. It has then used that
/// number, or has deleted the znode at once.
bool drawsNumber(const ProgramEvent& request, const ProgramHistory& run) {
    const std::span<const ProgramEvent> later = run.eventsAfterFault();
    const auto retry = std::ranges::find_if(later, [&request](const ProgramEvent& each) {
        return each.request == request.request && each.response && sequentialCreateOf(each);
    });
    if (retry == later.end()) return false;

    const std::string& path = sequentialCreateOf(*retry)->path;
    return !run.data.contains(path) || usesNumberOf(path, run);
}

/// A long number is probably a variable value, such as a process ID.
std::set<std::int64_t> shortNumbersIn(const std::string& text) {
    static const QRegularExpression number(uR"((?:(?<![A-Za-z\d])-)?(?<!\d)\d{1,3}(?!\d))"_s);
    std::set<std::int64_t> out;
    for (const QRegularExpressionMatch& match : number.globalMatch(QString::fromLatin1(text)))
        out.insert(match.captured().toLongLong());
    return out;
}

/// An ordinary number can equal a sequence number by chance. It is unlikely to change into another one.
bool hasOnlyNewSequenceNumbers(const Differences& differences, const ProgramHistory& run) {
    const auto isExplained = [&run](const std::string& expected, const std::string& actual) {
        const std::set<std::int64_t> usual = shortNumbersIn(expected);
        return std::ranges::all_of(shortNumbersIn(actual), [&](std::int64_t each) {
            return usual.contains(each) || run.sequenceNumbers.contains(each);
        });
    };

    for (const DataDifference& each : differences.data)
        if (each.expected.data && each.hasUnexpectedData && !isExplained(*each.expected.data, each.example.data))
            return false;
    return std::ranges::all_of(differences.output, [&](const OutputDifference& each) {
        return isExplained(each.expected.pattern, each.replacement);
    });
}

}  // namespace

bool isEnqueue(const ProgramEvent& request) {
    const tree::CreateTxn* create = sequentialCreateOf(request);
    return create && create->data && !std::string_view(*create->data).empty();
}

std::optional<Differences> compareWithSkippedNumbers(const ProgramHistory& run, const Baseline& baseline) {
    const auto hasFewerNumbers = [&run](const ProgramHistory& other) {
        return other.sequenceNumbers.size() < run.sequenceNumbers.size();
    };
    if (!std::ranges::all_of(baseline.runs(), hasFewerNumbers)) return std::nullopt;

    const ProgramEvent* request = run.committedFaultedRequest();
    if (request && isEnqueue(*request)) return std::nullopt;

    ProgramHistory excused = run;
    if (const tree::CreateTxn* create = request ? sequentialCreateOf(*request) : nullptr) {
        // Whoever lists these znodes treats them as items, even if they are empty.
        const RequestPattern listing{"getChildren", std::string(tree::parentPath(create->path))};
        if (std::ranges::contains(run.events, listing, &ProgramEvent::request)) return std::nullopt;
        if (drawsNumber(*request, run)) excused.data.erase(create->path);
    }

    Differences exact = baseline.compare(excused);
    if (!hasOnlyNewSequenceNumbers(exact, run)) return exact;
    return baseline.withVariableSequenceNumbers().compare(excused);
}

}  // namespace qs::testing
