// Fuzzes the recording reader. A file must be rejected with a byte offset, or yield windows that refer only to texts
// and transactions that they define.
//
// Mutating compressed data rarely gives a valid stream, so a fuzzing build writes its corpus without compression.
#include "engine/invariants/checker.h"
#include "engine/trace/record/fields.h"
#include "engine/trace/recording/trace_window.h"
#include "tests/fuzz/target.h"

using namespace qs;

namespace {

void checkError(const std::optional<Error>& error) {
    QS_CHECK(!error || error->location.english.starts_with("byte "));
}

void readWindow(trace::Recording& recording, std::size_t first) {
    trace::TraceWindow window(recording, first);
    trace::WindowPart part = window.read(SIZE_MAX);
    checkError(window.error());
    if (!part.checkpoint) return;
    std::uint64_t seq = part.checkpoint->lastSeq;
    for (const trace::Record& record : part.batch.records)
        QS_CHECK(record.seq == ++seq && record.cause < record.seq && record.at <= part.batch.endTime);
    for (std::size_t i = 0; i < part.batch.txns.size(); ++i)
        QS_CHECK(part.batch.txns[i].txn && part.batch.txns[i].previous.index <= i);
    for (auto* records : {&part.checkpoint->retained, &part.batch.records}) {
        for (trace::Record& record : *records) {
            trace::visitFields(record.event, [&]<class Field>(const char*, const Field& field) {
                if constexpr (std::is_same_v<Field, trace::TextRef>) QS_CHECK(field.index <= part.batch.texts.size());
                if constexpr (std::is_same_v<Field, trace::TxnRef>) QS_CHECK(field.index <= part.batch.txns.size());
            });
        }
    }
}

}  // namespace

void fuzz::run(std::string_view bytes) {
    static const auto checkers = invariants::initialStatuses(Protocol::Zab);
    auto opened = trace::Recording::open({trace::makeMemoryFile(std::string(bytes))}, checkers);
    if (!opened) return checkError(opened.error());
    trace::Recording recording = std::move(opened).value();
    checkError(recording.problem());
    readWindow(recording, recording.firstSegment());
    readWindow(recording, recording.lastSegment());
}
