// Hashes an entire trace. Identical runs have the same hash on every machine and in every build, provided that their
// batch boundaries are the same.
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
    /// Returns the 64-bit FNV-1a hash of the stream so far.
    std::uint64_t value() const { return m_value; }

private:
    void hashPendingBytes();

    std::string m_bytes;
    StreamWriter m_writer;
    std::uint64_t m_value = 0xcbf29ce484222325ULL;
};

}  // namespace qs::trace
