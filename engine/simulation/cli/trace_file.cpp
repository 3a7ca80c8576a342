#include "engine/simulation/cli/trace_file.h"

#include <fmt/chrono.h>

#include <ctime>
#include <functional>
#include <nlohmann/json.hpp>

#include "engine/base/format.h"
#include "engine/base/io/standard_streams.h"
#include "engine/base/printable.h"
#include "engine/invariants/checker.h"
#include "engine/simulation/cli/subcommand.h"
#include "engine/simulation/cli/trace_json.h"
#include "engine/simulation/scenario/report.h"
#include "engine/trace/recording/trace_window.h"
#include "engine/trace/text/transcript.h"

namespace qs::cli {

namespace {

constexpr std::size_t RecordsPerBatch = 10000;

/// Uses the format of the servers' logs.
std::string localTime(std::int64_t unixMs) {
    const auto seconds = static_cast<std::time_t>(unixMs / 1000);
    std::tm local{};
    if (!::localtime_r(&seconds, &local)) return "?";
    return fmt::format("{:%Y-%m-%d %H:%M:%S},{:03}", local, unixMs % 1000);
}

/// Returns false to stop reading.
using BatchHandler = std::function<bool(trace::Batch&, const trace::Tables&)>;

Result<void> readAll(trace::Recording& recording, const BatchHandler& handle) {
    trace::Tables tables;
    tables.setPaxosRoles(recording.header().settings.paxosRules);
    trace::TraceWindow window(recording, recording.firstSegment());
    while (!window.isAtEnd() && !window.error()) {
        trace::Batch batch = window.read(RecordsPerBatch).batch;
        tables.append(batch);
        if (!handle(batch, tables)) return {};
    }
    return window.error() || recording.isUnfinished() ? window.error() : recording.problem();
}

struct TraceCheckResult {
    std::uint64_t recordCount = 0;
    VirtualTime endTime;
    std::vector<trace::CheckerStatus> checkerStatuses;
    std::vector<trace::Violation> violations;  ///< In record order.
    bool hasBeginning = true;                  ///< If not, the results are those that were found while recording.
    bool isUnfinished = false;                 ///< See trace::Recording::isUnfinished().
    Text uncheckedReason = {};                 ///< See invariants::CheckerSuite::uncheckedReason().

    int exitCode() const {
        if (std::ranges::any_of(checkerStatuses, &trace::CheckerStatus::violationCount)) return ExitViolation;
        return std::ranges::any_of(checkerStatuses, &trace::CheckerStatus::isObservable) ? 0 : ExitFailed;
    }

    const char* verdict() const {
        if (exitCode() == ExitViolation) return "violated";
        if (exitCode() == ExitFailed) return "not checked";
        return "ok";
    }
};

Result<TraceCheckResult> runCheckers(trace::Recording& recording) {
    if (recording.problem() && !recording.isUnfinished()) return *recording.problem();
    const auto last = recording.segment(recording.lastSegment());
    QS_TRY(last);

    const std::uint64_t firstSeq = recording.summary(recording.firstSegment()).firstSeq;
    const trace::SegmentSummary& end = (*last)->summary;
    TraceCheckResult out{.recordCount = end.lastSeq + 1 - firstSeq,
                         .endTime = end.endTime,
                         .checkerStatuses = (*last)->checkerStatuses,
                         .violations = recording.violations(),
                         .hasBeginning = firstSeq <= 1,
                         .isUnfinished = recording.isUnfinished()};
    if (!out.hasBeginning) return out;

    invariants::CheckerSuite suite(recording.header().settings);
    out.violations.clear();
    const Result<void> read = readAll(recording, [&](trace::Batch& batch, const trace::Tables& tables) {
        suite.observe(batch, tables);
        out.violations.append_range(batch.violations);
        return true;
    });
    QS_TRY(read);
    out.checkerStatuses = suite.statuses();
    out.uncheckedReason = suite.uncheckedReason();
    return out;
}

void printCheckText(const TraceCheckResult& result, std::ostream& out) {
    for (const trace::CheckerStatus& check : result.checkerStatuses)
        out << scenario::formatCheckStatus(check) << "\n";
    for (const trace::Violation& each : result.violations)
        out << fmt::format("record {} {}: {}\n", each.recordSeq, each.checkerId, each.text.english);

    if (!result.uncheckedReason.empty()) out << result.uncheckedReason.english << "\n";
    if (!result.hasBeginning)
        out << "the file lacks the beginning of the run, so these results are those of the run itself\n";
    if (result.isUnfinished) out << "the file ends before the run, which is still running or was killed\n";
    out << fmt::format("{}: {} records in {}\n", result.verdict(), result.recordCount,
                       describeDuration(result.endTime));
}

void printCheckJson(const TraceCheckResult& result, std::ostream& out) {
    nlohmann::ordered_json json{{"verdict", result.verdict()},
                                {"recordCount", result.recordCount},
                                {"hasBeginning", result.hasBeginning},
                                {"unfinished", result.isUnfinished},
                                {"violations", nlohmann::ordered_json::array()}};
    for (const trace::CheckerStatus& check : result.checkerStatuses)
        json["checks"][std::string(check.id)] = scenario::statusText(check);
    for (const trace::Violation& each : result.violations)
        json["violations"].push_back(
            {{"check", each.checkerId}, {"seq", each.recordSeq}, {"message", each.text.english}});

    out << toPrintableJson(json) << "\n";
}

}  // namespace

Result<int> printTrace(trace::Recording& recording, bool asJson, std::ostream& out) {
    const std::int64_t startUnixMs = recording.header().startUnixMs;
    const Result<void> read = readAll(recording, [&](const trace::Batch& batch, const trace::Tables& tables) {
        if (asJson) {
            out << toJsonLines(batch, tables, startUnixMs);
        } else {
            for (const trace::Record& r : batch.records)
                out << r.seq << "  " << (startUnixMs == 0 ? "" : localTime(startUnixMs + r.at.ms()) + "  ")
                    << trace::transcriptLine(r, tables) << "\n";
        }
        return !io::isOutputClosed();
    });

    if (const auto& verdict = recording.verdict(); verdict && !asJson)
        out << fmt::format("failed at {}: {}\n", verdict->time, toPrintable(verdict->message));
    out.flush();  // The records precede the error.
    QS_TRY(read);
    return 0;
}

Result<int> checkTrace(trace::Recording& recording, bool asJson, std::ostream& out) {
    const auto result = runCheckers(recording);
    QS_TRY(result);

    if (asJson) {
        printCheckJson(*result, out);
    } else {
        printCheckText(*result, out);
    }
    return result->exitCode();
}

Result<trace::Recording> parseRecording(std::string bytes) {
    const trace::RecordingFilePtr file = trace::makeMemoryFile(std::move(bytes));
    const auto header = trace::readRecordingHeader(*file);
    QS_TRY(header);

    return trace::Recording::open({file}, invariants::CheckerSuite(header->settings).statuses());
}

}  // namespace qs::cli
