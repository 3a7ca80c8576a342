// Reads a trace stream in batches. trace-formats.md specifies the format.
//
// The stream is untrusted input. The reader checks every length before allocating, and validates node IDs, table
// indices and all enumerators except error codes. It also verifies that seq increases by 1, that causes precede their
// effects and that time never decreases. It does not validate other numeric fields, such as MessageReceived::sent.
#pragma once

#include <string_view>
#include <utility>

#include "engine/base/result.h"
#include "engine/trace/record/batch.h"
#include "engine/trace/record/ensemble_settings.h"

namespace qs::trace {

class StreamReader {
public:
    /// Fails if `bytes` is not a trace stream, has an unsupported version or has a corrupt header. Requires: `bytes`
    /// outlives the reader.
    static Result<StreamReader> open(std::string_view bytes);

    const EnsembleSettings& settings() const { return m_settings; }
    /// Returns up to `limit` records and the table entries that precede them. A batch without records marks the end of
    /// the stream. All records before any corruption are returned first. Errors have the form "byte N: message", where
    /// N is the offset of the invalid value or, for a checksum mismatch, of its section.
    Result<Batch> next(std::size_t limit);
    /// Continues the stream with `bytes`, which must start at a section boundary. Error offsets are then relative to
    /// `bytes`. Requires: next() has consumed all earlier bytes.
    void continueWith(std::string_view bytes);
    /// Accepts records about any node. The trace of a single server does not introduce the servers that join.
    void allowAnyNode() { m_nodes = NodeSet{~std::uint64_t{1}}; }

private:
    StreamReader(std::string_view bytes, EnsembleSettings settings, std::size_t at)
        : m_bytes(bytes), m_settings(std::move(settings)), m_nodes(m_settings.membership.allMembers()), m_at(at) {}

    std::string_view m_bytes;
    EnsembleSettings m_settings;
    NodeSet m_nodes;   ///< the nodes that records may refer to
    std::size_t m_at;  ///< offset of the next section in m_bytes
    std::uint32_t m_texts = 1;
    std::uint32_t m_txns = 1;
    Record m_last;
};

}  // namespace qs::trace
