// Fuzzes the trace file reader. A file must either be rejected with a byte offset or round-trip. A valid file must also
// be printable and checkable.
#include <sstream>

#include "engine/simulation/cli/trace_file.h"
#include "engine/trace/stream/stream_reader.h"
#include "engine/trace/stream/stream_writer.h"
#include "engine/trace_reader/trace_reader.h"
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

}  // namespace

void fuzz::run(std::string_view stream) {
    // Any other file is read as a recording, which fuzz_recording covers.
    if (!trace_reader::isTraceStream(stream)) return;
    std::string once;
    const auto error = copy(stream, once).failure();
    std::ostringstream words;
    const auto sameError = cli::printTrace(stream, false, words).failure();
    QS_CHECK(error.has_value() == sameError.has_value());
    if (error) {
        QS_CHECK(error->location.english.starts_with("byte ") && error->message() == sameError->message());
        return;
    }
    std::string twice;
    QS_CHECK(copy(once, twice).ok() && once == twice);
    QS_CHECK(cli::printTrace(stream, true, words).ok());
    QS_CHECK(cli::checkTrace(stream).ok());
}
