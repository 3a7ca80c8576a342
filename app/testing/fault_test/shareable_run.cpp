#include "app/testing/fault_test/shareable_run.h"

#include <QFileInfo>
#include <QRegularExpression>
#include <algorithm>
#include <ranges>

#include "app/testing/fault_test/foreign_output.h"
#include "app/testing/test_run/value_pattern.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

QString shareableOutput(const QString& output, const ProtectedData& secrets) {
    const QString error = errorLineOf(output);
    return shareableLine(error.isEmpty() ? lastMessageOf(output) : error, secrets);
}

/// Tells kinds of damage apart without revealing the value, so that accepting one does not accept the others.
std::string hiddenDamage(const std::string& expectedPattern, const std::string& actual) {
    const ValuePattern expected(expectedPattern, ValuePattern::Subject::Data);
    if (actual.empty()) return "<hidden, empty>";
    if (expected.hasWildcards() || actual.size() == expected.prefix().size()) return HiddenValue;
    return actual.size() > expected.prefix().size() ? "<hidden, longer>" : "<hidden, shorter>";
}

}  // namespace

QString shareableLine(const QString& line, const ProtectedData& secrets) {
    static const QRegularExpression exceptionType(uR"(^[A-Za-z.]*(?:Error|Exception)(?=:|$))"_s);
    if (secrets.isEmpty() || line.isEmpty()) return line;

    const QString type = exceptionType.match(line).captured();
    const QString hidden = QString::fromLatin1(HiddenValue);
    return type.isEmpty() ? hidden : type + u": "_s + hidden;
}

DataDifference shareableDifference(DataDifference difference, const ProtectedData& secrets) {
    if (!difference.expected.data || !secrets.covers(difference.expected.path)) return difference;

    difference.example.data = hiddenDamage(*difference.expected.data, difference.example.data);
    difference.expected.data = HiddenValue;
    difference.example.previousData.reset();
    return difference;
}

Differences shareableDifferences(Differences differences, const ProtectedData& secrets) {
    if (secrets.isEmpty()) return differences;

    for (DataDifference& each : differences.data)
        each = shareableDifference(each, secrets);
    for (OutputDifference& each : differences.output) {
        each.expected.pattern = HiddenValue;
        if (!each.replacement.empty()) each.replacement = HiddenValue;
    }
    return differences;
}

RunResult shareableRun(RunResult run, const Baseline& baseline, const ProtectedData& secrets) {
    if (secrets.isEmpty()) return run;

    run.standardError = shareableOutput(run.errorOutput(), secrets);
    run.standardOutput.clear();
    run.history.printedLines.reset();
    for (auto& [probe, output] : run.failedProbes)
        output = shareableOutput(output, secrets);

    // The role also matches the znode of another run, which had another random name.
    std::map<std::string, bool> isCovered;
    for (ProgramEvent& event : run.history.events) {
        const auto* update = event.write ? std::get_if<tree::SetDataTxn>(&event.write->body) : nullptr;
        if (!update) continue;

        const auto [known, isNew] = isCovered.try_emplace(update->path);
        if (isNew) known->second = secrets.covers(baseline.roleOf(update->path));
        if (!known->second) continue;

        const auto hidden = std::make_shared<tree::Txn>(*event.write);
        std::get<tree::SetDataTxn>(hidden->body).data = tree::Data(HiddenValue);
        event.write = hidden;
    }
    return run;
}

FaultTestOptions shareableOptions(FaultTestOptions options, const ProtectedData& secrets) {
    if (secrets.isEmpty()) return options;

    for (auto& [probe, command] : options.probes)
        command = optionOf(probe);
    return options;
}

bool hasShareableArguments(const FaultTestOptions& options, const ProtectedData& secrets) {
    const auto isFile = [](const QString& argument) { return QFileInfo::exists(argument); };
    return secrets.isEmpty() || std::ranges::all_of(options.program | std::views::drop(1), isFile);
}

}  // namespace qs::testing
