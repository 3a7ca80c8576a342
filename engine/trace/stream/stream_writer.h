// Writes a trace as a versioned little-endian stream, which stream_reader.h reads. Given the same batch boundaries, the
// same seed and commands produce identical bytes on every machine, compiler and build type.
// trace-formats.md specifies the format.
#pragma once

#include <string>
#include <string_view>

#include "engine/trace/record/batch.h"
#include "engine/trace/record/ensemble_settings.h"

namespace qs::trace {

/// The first bytes of a stream. One digit with the format version follows them.
inline constexpr std::string_view StreamMagic = "QSTRACE";

class StreamWriter {
public:
    /// Appends the header to `out`, which also receives all later batches. Requires: `out` outlives the writer.
    StreamWriter(std::string& out, const EnsembleSettings& settings);
    /// Appends the texts and transactions of the batch, then its records.
    void write(const Batch& batch);

private:
    std::string& m_out;
};

}  // namespace qs::trace
