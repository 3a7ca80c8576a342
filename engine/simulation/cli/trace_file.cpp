#include "engine/simulation/cli/trace_file.h"

#include <fmt/chrono.h>

#include <ctime>
#include <functional>

#include "engine/base/format.h"
#include "engine/base/printable.h"
#include "engine/invariants/checker.h"
#include "engine/simulation/cli/trace_json.h"
#include "engine/trace/recording/trace_window.h"
#include "engine/trace/text/transcript.h"

namespace qs::cli {

namespace {

constexpr std::size_t RecordsPerBatch = 10000;

/// A file whose bytes belong to the caller.
class ViewedFile final : public trace::RecordingFile {
public:
    explicit ViewedFile(std::string_view bytes) : m_bytes(bytes) {}

    std::uint64_t size() const override { return m_bytes.size(); }
    Result<std::string> read(std::uint64_t offset, std::size_t count) const override {
        return std::string(m_bytes.substr(std::min(offset, size()), count));
    }
    Result<void> append(std::string_view) override { return Error{{}, "the file is read-only"}; }

private:
    std::string_view m_bytes;
};

Result<trace::Recording> open(std::string_view bytes) {
    const auto file = std::make_shared<ViewedFile>(bytes);
    const auto header = trace::readRecordingHeader(*file);
    if (!header) return header.error();

    return trace::Recording::open({file}, invariants::CheckerSuite(header->settings).statuses());
}

/// Uses the format of the servers' logs. It is not thread-safe, because localtime_r() is not portable.
std::string localTime(std::int64_t unixMs) {
    const auto seconds = static_cast<std::time_t>(unixMs / 1000);
    const std::tm* local = std::localtime(&seconds);
    return local ? fmt::format("{:%Y-%m-%d %H:%M:%S},{:03}", *local, unixMs % 1000) : "?";
}

using BatchHandler = std::function<void(trace::Batch&, const trace::Tables&)>;

Result<void> readAll(trace::Recording& recording, const BatchHandler& handle) {
    trace::Tables tables;
    tables.setPaxosRoles(recording.header().settings.paxosRules);
    trace::TraceWindow window(recording, recording.firstSegment());
    while (!window.isAtEnd() && !window.error()) {
        trace::Batch batch = window.read(RecordsPerBatch).batch;
        tables.append(batch.texts, batch.txns);
        handle(batch, tables);
    }
    return window.error() || recording.isUnfinished() ? window.error() : recording.problem();
}

}  // namespace

Result<void> printTrace(std::string_view bytes, bool json, std::ostream& out) {
    auto opened = open(bytes);
    if (!opened) return opened.error();
    trace::Recording recording = std::move(opened).value();
    const std::int64_t startUnixMs = recording.header().startUnixMs;
    Result<void> read = readAll(recording, [&](const trace::Batch& batch, const trace::Tables& tables) {
        if (json) {
            out << toJsonLines(batch, tables, startUnixMs);
            return;
        }
        for (const trace::Record& r : batch.records)
            out << r.seq << "  " << (startUnixMs == 0 ? "" : localTime(startUnixMs + r.at.ms()) + "  ")
                << trace::transcriptLine(r, tables) << "\n";
    });
    if (const auto& verdict = recording.verdict(); verdict && !json)
        out << fmt::format("failed at {}: {}\n", verdict->time, toPrintable(verdict->message));
    return read;
}

Result<TraceCheckResult> checkTrace(std::string_view bytes) {
    auto opened = open(bytes);
    if (!opened) return opened.error();
    trace::Recording recording = std::move(opened).value();
    const auto last = recording.problem() && !recording.isUnfinished() ? *recording.problem()
                                                                       : recording.segment(recording.lastSegment());
    if (!last) return last.error();
    const std::uint64_t firstSeq = recording.summary(recording.firstSegment()).firstSeq;
    const trace::SegmentSummary& end = (*last)->summary;
    TraceCheckResult out{end.lastSeq + 1 - firstSeq, end.endTime,  (*last)->checkerStatuses,
                         recording.violations(),     firstSeq > 1, recording.isUnfinished()};
    if (out.isFromRecording) return out;
    invariants::CheckerSuite suite(recording.header().settings);
    out.violations.clear();
    const Result<void> read = readAll(recording, [&](trace::Batch& batch, const trace::Tables& tables) {
        suite.observe(batch, tables);
        out.violations.insert(out.violations.end(), batch.violations.begin(), batch.violations.end());
    });
    QS_TRY(read);
    out.checkerStatuses = suite.statuses();
    return out;
}

}  // namespace qs::cli
