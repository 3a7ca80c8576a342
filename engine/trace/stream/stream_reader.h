// Reads a trace stream (format: stream_writer.h) in batches. A stream is untrusted input: the reader compares every
// length with the remaining bytes before it allocates, and checks every node, every table index and every enumerator
// but error codes. It also checks the invariants of a run: seq grows by 1, a cause comes before its effect, time never
// decreases. It does not check numbers in the fields of an event, such as the seq in MessageReceived::sent.
#pragma once

#include <string_view>
#include <utility>

#include "engine/base/result.h"
#include "engine/trace/record/batch.h"
#include "engine/trace/record/ensemble_settings.h"

namespace qs::trace {

class StreamReader {
public:
    /// Requires: `bytes` outlive the reader. Errors: not a trace stream, another version, or a damaged header.
    static Result<StreamReader> open(std::string_view bytes);

    const EnsembleSettings& settings() const { return m_settings; }
    /// The next records, at most `limit`, with the table entries that precede them. A batch without records marks the
    /// end of the stream.
    /// Errors: "byte N: WHAT". N is the offset of the invalid value, or of its section if only the checksum is wrong.
    /// All records before the damage are returned first.
    Result<Batch> next(std::size_t limit);
    /// Continues the stream with `bytes`, which begin with a section. Requires: next() has read all earlier bytes.
    /// Offsets in the errors of next() then count from the start of `bytes`.
    void continueWith(std::string_view bytes);

private:
    StreamReader(std::string_view bytes, EnsembleSettings settings, std::size_t at)
        : m_bytes(bytes), m_settings(std::move(settings)), m_at(at) {}

    std::string_view m_bytes;
    EnsembleSettings m_settings;
    std::size_t m_at;  ///< offset of the next section in m_bytes
    std::uint32_t m_texts = 1;
    std::uint32_t m_txns = 1;
    Record m_last;
};

}  // namespace qs::trace
