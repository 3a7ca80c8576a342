// Helpers for tests of recordings.
#pragma once

#include "engine/trace/recording/recorder.h"

namespace qs::test {

/// Records batches to files in memory.
struct MemoryRecorder {
    MemoryRecorder(const trace::EnsembleSettings& settings, std::size_t segmentRecords,
                   std::uint64_t maxDiskBytes = UINT64_MAX)
        : recording(
              {settings}, [] { return trace::makeMemoryFile(); }, maxDiskBytes),
          recorder(recording, segmentRecords) {}

    /// Returns the contents of the saved recording.
    std::string bytes() const {
        std::string out;
        for (const auto ranges = recording.contents(); const trace::FileRange& range : *ranges)
            out += *range.file->read(range.offset, range.size);
        return out;
    }

    trace::Recording recording;
    trace::Recorder recorder;
};

}  // namespace qs::test
