// Fuzzes the reader of the trace stream. A stream must either be rejected with a byte offset or round-trip. The
// recording of a valid stream must be printable and checkable.
#include <sstream>

#include "engine/simulation/cli/trace_file.h"
#include "engine/trace/recording/recorder.h"
#include "engine/trace/stream/stream_reader.h"
#include "engine/trace/stream/stream_writer.h"
#include "tests/fuzz/target.h"

using namespace qs;

namespace {

Result<void> copy(std::string_view stream, std::string& out) {
    auto opened = trace::StreamReader::open(stream);
    if (!opened) return opened.error();
    trace::StreamReader reader = std::move(opened).value();
    trace::StreamWriter writer(out, reader.settings());
    for (;;) {
        const auto batch = reader.next(100);
        if (!batch) return batch.error();
        if (batch->records.empty()) return {};
        writer.write(*batch);
    }
}

/// Requires: `stream` is valid.
std::string recordingOf(std::string_view stream) {
    trace::StreamReader reader = trace::StreamReader::open(stream).value();
    return trace::encodeRecording(reader.settings(), reader.next(SIZE_MAX).value()).value();
}

}  // namespace

void fuzz::run(std::string_view stream) {
    std::string once;
    const auto error = copy(stream, once).failure();
    if (error) {
        QS_CHECK(error->location.english.starts_with("byte "));
        return;
    }
    std::string twice;
    QS_CHECK(copy(once, twice).ok() && once == twice);

    trace::Recording recording = cli::parseRecording(recordingOf(stream)).value();
    std::ostringstream printed;
    QS_CHECK(cli::printTrace(recording, false, printed).ok());
    QS_CHECK(cli::printTrace(recording, true, printed).ok());
    QS_CHECK(cli::checkTrace(recording, false, printed).ok());
}
