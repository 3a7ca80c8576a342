#include "engine/trace_reader/trace_reader.h"

#include <stdexcept>

#include "engine/invariants/checker.h"
#include "engine/trace/recording/recorder.h"
#include "engine/trace/stream/stream_reader.h"
#include "engine/trace/stream/stream_writer.h"

namespace qs::trace_reader {

using namespace trace;

bool isTraceStream(std::string_view start) {
    return start.starts_with(StreamMagic);
}

bool isTrace(std::string_view start) {
    return start.starts_with(RecordingMagic) || isTraceStream(start);
}

Result<RecordingHeader> decodeTraceHeader(std::string_view start) {
    std::size_t size = 0;
    if (!isTraceStream(start)) return decodeRecordingHeader(start, size);
    const auto reader = StreamReader::open(start);
    if (!reader) return reader.error();
    return RecordingHeader{reader->settings()};
}

Result<Recording> openRecording(const std::vector<RecordingFilePtr>& files) {
    const auto start = files.back()->read(0, MaxRecordingHeaderBytes);
    const auto header = start ? decodeTraceHeader(*start) : start.error();
    if (!header) return header.error();
    return Recording::open(files, invariants::CheckerSuite(header->settings).statuses());
}

Result<Recording> convertTraceStream(std::string_view stream, const std::function<bool()>& isCanceled) {
    constexpr std::size_t RecordsPerBatch = 4096;
    auto opened = StreamReader::open(stream);
    if (!opened) return opened.error();
    StreamReader reader = std::move(opened).value();
    std::vector<RecordingFilePtr> files;
    Recording converted(
        {reader.settings()}, [&files] { return files.emplace_back(makeMemoryFile()); }, UINT64_MAX);
    Recorder recorder(converted);
    invariants::CheckerSuite suite(reader.settings());
    Tables tables;
    tables.setPaxosRoles(reader.settings().paxosRules);
    std::optional<Error> problem;
    for (bool isAtEnd = false; !isAtEnd && !(isCanceled && isCanceled());) {
        auto next = reader.next(RecordsPerBatch);
        if (!next) problem = next.error();
        Batch batch = next ? std::move(next).value() : Batch();
        isAtEnd = batch.records.empty();
        tables.append(batch.texts, batch.txns);
        try {
            suite.observe(batch, tables);
        } catch (const std::logic_error& error) {  // The records are well-formed, but contradict each other.
            problem = Error{{}, error.what()};
            break;
        }
        tables.evictOlderThan(lastCommitIn(batch.records));
        recorder.append(batch);
    }
    converted.close();
    if (converted.problem()) return *converted.problem();
    auto reopened = openRecording(files);
    if (!reopened || !problem) return reopened;
    Recording out = std::move(reopened).value();
    out.setProblem(*problem);
    return out;
}

}  // namespace qs::trace_reader
