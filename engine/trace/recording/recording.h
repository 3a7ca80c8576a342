// The segments of a trace, in files and in memory. A Recording either reads a saved file, or stores the trace of a
// running ensemble in temporary files. Use it from one thread at a time.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <optional>

#include "engine/trace/recording/recording_format.h"

namespace qs::trace {

/// A file that holds blocks. It must be safe to call from several threads.
class RecordingFile {
public:
    virtual ~RecordingFile() = default;

    virtual std::uint64_t size() const = 0;
    /// Returns up to `count` bytes. Fewer are returned only at the end of the file.
    virtual Result<std::string> read(std::uint64_t offset, std::size_t count) const = 0;
    virtual std::optional<Error> append(std::string_view bytes) = 0;
};
using RecordingFilePtr = std::shared_ptr<RecordingFile>;

/// Returns a file in memory. Unlike other files, it must not be read while another thread appends to it.
RecordingFilePtr makeMemoryFile(std::string bytes = {});

/// A range of bytes in a file.
struct FileRange {
    RecordingFilePtr file;
    std::uint64_t offset = 0;
    std::uint64_t size = 0;
};

using SegmentPtr = std::shared_ptr<const Segment>;

class Recording {
public:
    using FileFactory = std::function<Result<RecordingFilePtr>()>;
    /// The limit for the violations of one segment, and for those that open() collects.
    static constexpr std::size_t MaxViolations = 1000;

    /// Creates a recording with one empty segment. `createFile` returns a new temporary file. If the files exceed
    /// `maxDiskBytes`, the oldest segments are dropped.
    Recording(RecordingHeader header, FileFactory createFile, std::uint64_t maxDiskBytes);
    /// Reads the index of a saved recording, and never modifies the file. Fails if it has no valid block. Otherwise,
    /// the recording ends at the last valid block and problem() describes what follows it. `checkers` provides the
    /// names of the invariants.
    static Result<Recording> open(const RecordingFilePtr& file, std::vector<CheckerStatus> checkers);

    RecordingHeader& header() { return m_header; }
    /// Segments are numbered consecutively. There is always at least one.
    std::size_t firstSegment() const { return m_firstSegment; }
    std::size_t lastSegment() const { return m_firstSegment + m_entries.size() - 1; }
    const SegmentSummary& summary(std::size_t number) const;
    /// Returns the segment that contains the record or the time, or else the nearest segment.
    std::size_t segmentOf(std::uint64_t seq) const;
    std::size_t segmentAt(VirtualTime time) const;
    /// Returns the segment, reading it from its file if necessary. The last segment of a running ensemble still grows.
    Result<SegmentPtr> segment(std::size_t number);
    /// Returns the violations in a saved recording.
    const std::vector<Violation>& violations() const { return m_violations; }
    /// Returns why a saved recording is incomplete, or why segments are no longer written to disk.
    const std::optional<Error>& problem() const { return m_problem; }

    /// Returns the segment that is being recorded. Requires: the recording was not created by open().
    Segment& currentSegment() { return *m_recent.back(); }
    /// Writes the current segment to disk, and makes `next` the current one. After a write error, all files are
    /// released, because the servers may need the space. Only the newest segments are kept from then on.
    void startSegment(std::shared_ptr<Segment> next);
    /// Replaces the segment `number` and all later ones with `current`. Their blocks keep their space in the files.
    void replaceFrom(std::size_t number, std::shared_ptr<Segment> current);
    void setMaxDiskBytes(std::uint64_t bytes);

    /// Returns the bytes of a file that contains the recording as it is now. Another thread may read them.
    Result<std::vector<FileRange>> contents() const;

private:
    struct Entry {
        SegmentSummary summary;  ///< Not updated while the segment is the current one.
        FileRange block;         ///< Has no file if the segment is only in memory.
    };

    /// Adds the block at `offset` to the index and returns its size.
    Result<std::uint64_t> indexBlock(const RecordingFilePtr& file, std::uint64_t offset);
    /// Returns the segment if it is in m_recent, or null.
    std::shared_ptr<Segment> recentSegment(std::size_t number) const;
    std::optional<Error> store(const Segment& segment, FileRange& block);
    void dropOldSegments();

    RecordingHeader m_header;
    FileFactory m_createFile;
    std::uint64_t m_maxDiskBytes;
    std::vector<CheckerStatus> m_checkers;
    std::deque<Entry> m_entries;
    std::size_t m_firstSegment = 0;
    std::deque<RecordingFilePtr> m_files;  ///< The temporary files, oldest first.
    /// The newest segments of a running ensemble, so that following the run never reads a file.
    std::deque<std::shared_ptr<Segment>> m_recent;
    SegmentPtr m_lastRead;
    std::vector<Violation> m_violations;
    std::optional<Error> m_problem;
};

}  // namespace qs::trace
