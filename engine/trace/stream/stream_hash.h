// The hash of a whole trace. Equal runs have equal hashes on every computer and in every build, if their batches were
// taken at the same points.
#pragma once

#include <string>

#include "engine/trace/stream/stream_writer.h"

namespace qs::trace {

class StreamHash {
public:
    explicit StreamHash(const EnsembleSettings& settings);
    StreamHash(const StreamHash&) = delete;
    StreamHash& operator=(const StreamHash&) = delete;

    /// Adds the next batch. Requires: the caller adds every batch of the run, in order.
    void add(const Batch& batch);
    /// Hash of the bytes of the stream so far (FNV-1a, 64 bits).
    std::uint64_t value() const { return m_value; }

private:
    void hashPendingBytes();

    std::string m_bytes;
    StreamWriter m_writer;
    std::uint64_t m_value = 0xcbf29ce484222325ULL;
};

}  // namespace qs::trace
