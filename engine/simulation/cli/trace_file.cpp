#include "engine/simulation/cli/trace_file.h"

#include <functional>
#include <iterator>

#include "engine/invariants/checker.h"
#include "engine/simulation/cli/trace_json.h"
#include "engine/trace/stream/stream_reader.h"
#include "engine/trace/text/transcript.h"

namespace qs::campaign {

namespace {

constexpr std::size_t RecordsPerBatch = 10000;

using BatchHandler = std::function<void(trace::Batch&, const trace::Tables&)>;

std::optional<Error> readAll(trace::StreamReader& reader, const BatchHandler& handle) {
    trace::Tables tables;
    tables.setPaxosRoles(reader.settings().paxosRules);
    for (;;) {
        auto next = reader.next(RecordsPerBatch);
        if (!next) return next.error();
        trace::Batch batch = std::move(next).value();
        if (batch.records.empty()) return std::nullopt;
        tables.append(batch.texts, batch.txns);
        handle(batch, tables);
    }
}

}  // namespace

std::optional<Error> printTrace(std::string_view stream, bool json, std::ostream& out) {
    auto reader = trace::StreamReader::open(stream);
    if (!reader) return reader.error();
    trace::StreamReader opened = std::move(reader).value();
    return readAll(opened, [&](const trace::Batch& batch, const trace::Tables& tables) {
        if (json) {
            out << toJsonLines(batch, tables);
            return;
        }
        for (const trace::Record& r : batch.records)
            out << r.seq << "  " << trace::transcriptLine(r, tables) << "\n";
    });
}

Result<TraceCheckResult> checkTrace(std::string_view stream) {
    auto reader = trace::StreamReader::open(stream);
    if (!reader) return reader.error();
    trace::StreamReader opened = std::move(reader).value();
    check::CheckerSuite suite(opened.settings());
    TraceCheckResult out;
    const auto error = readAll(opened, [&](trace::Batch& batch, const trace::Tables& tables) {
        suite.observe(batch, tables);
        out.recordCount += batch.records.size();
        out.endTime = batch.endTime;
        out.violations.insert(out.violations.end(), std::make_move_iterator(batch.violations.begin()),
                              std::make_move_iterator(batch.violations.end()));
    });
    if (error) return *error;
    out.checkerStatuses = suite.statuses();
    out.isPartial = suite.isTracePartial();
    return out;
}

}  // namespace qs::campaign
