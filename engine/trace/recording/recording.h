// The segments of a trace, in files and in memory. A Recording reads saved files, or stores the trace of a running
// ensemble. A Recorder produces that trace, or another process sends it as blocks. Use it from one thread at a time.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <span>

#include "engine/trace/recording/recording_format.h"

namespace qs::trace {

/// A file that holds blocks. It must be safe to call from several threads.
class RecordingFile {
public:
    virtual ~RecordingFile() = default;

    virtual std::uint64_t size() const = 0;
    /// Returns up to `count` bytes. Fewer are returned only at the end of the file.
    virtual Result<std::string> read(std::uint64_t offset, std::size_t count) const = 0;
    virtual Result<void> append(std::string_view bytes) = 0;
    /// Called when the recording drops the file. A file that would outlive the process deletes itself.
    virtual void discard() {}
};
using RecordingFilePtr = std::shared_ptr<RecordingFile>;

/// Returns a file in memory. Unlike other files, it must not be read while another thread appends to it.
RecordingFilePtr makeMemoryFile(std::string bytes = {});

/// Returns the header of a saved recording. Fails if the file is not a recording.
Result<RecordingHeader> readRecordingHeader(const RecordingFile& file);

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

    /// Creates a recording with one empty segment. `createFile` returns a new, empty file. Each file becomes a valid
    /// recording of some consecutive segments. The oldest files are dropped, so that all stay within `maxDiskBytes`.
    /// `checkers` provides the names of the invariants for the blocks that are decoded.
    Recording(RecordingHeader header, FileFactory createFile, std::uint64_t maxDiskBytes,
              std::vector<CheckerStatus> checkers = {});
    /// Reads the index of the saved files of one run, oldest first, and never modifies them. A file that does not
    /// continue the earlier ones replaces them. Fails if there is no valid block. Otherwise, the recording ends at the
    /// last valid block and problem() describes what follows it.
    static Result<Recording> open(const std::vector<RecordingFilePtr>& files, std::vector<CheckerStatus> checkers);

    RecordingHeader& header() { return m_header; }
    /// Segments are numbered consecutively. There is always at least one.
    std::size_t firstSegment() const { return m_firstSegment; }
    std::size_t lastSegment() const { return m_firstSegment + m_entries.size() - 1; }
    const SegmentSummary& summary(std::size_t number) const;
    /// Returns Segment::symptoms without reading the segment.
    const std::optional<std::string>& symptoms(std::size_t number) const;
    /// Returns the segment that contains the record or the time, or else the nearest segment.
    std::size_t segmentOf(std::uint64_t seq) const;
    std::size_t segmentAt(VirtualTime time) const;
    /// Returns the segment, reading it from its file if necessary. The last segment of a running ensemble still grows.
    Result<SegmentPtr> segment(std::size_t number);
    /// Returns the violations that open() and appendBlock() have found.
    const std::vector<Violation>& violations() const { return m_violations; }
    /// Returns a batch that has only the end time, the checker statuses and violations() from `firstViolation` on.
    Batch progress(std::size_t firstViolation = 0);
    /// Returns why a saved recording is incomplete, or why segments are no longer written to disk.
    const std::optional<Error>& problem() const { return m_problem; }
    /// Returns true if the only problem is that the last file lacks its end marker. Its writer is still running, or was
    /// killed.
    bool isUnfinished() const;
    /// Returns why the recorded test run failed, or nullopt if this is not the recording of a failed run.
    const std::optional<Verdict>& verdict() const { return m_verdict; }
    void setVerdict(Verdict verdict) { m_verdict = std::move(verdict); }
    /// Returns the bytes that follow the last block of a saved file.
    std::string trailer() const;

    /// Returns the segment that is being recorded. Requires: the recording was not created by open().
    Segment& currentSegment() { return *m_recent.back(); }
    /// Writes the current segment to disk, and makes `next` the current one.
    void startSegment(std::shared_ptr<Segment> next);
    /// Adds the next block of a BlockReader. Its first block replaces the saved segments that it overlaps. If segments
    /// have been skipped, all earlier ones are dropped. Returns progress(), with only the new violations.
    Result<Batch> appendBlock(std::string_view block);
    /// Replaces the segment `number` and all later ones with `current`. Their blocks keep their space in the files.
    void replaceFrom(std::size_t number, std::shared_ptr<Segment> current);

    /// Writes what is new in the current segment to disk. After a write error, all files are dropped, because the
    /// servers may need the space. Only the newest segments are kept from then on, in memory.
    void flush();
    /// Flushes, and marks the last file as complete.
    void close();
    /// Changes where the next segments are written, and forgets a problem().
    void setFileFactory(FileFactory createFile);
    std::uint64_t maxDiskBytes() const { return m_maxDiskBytes; }
    void setMaxDiskBytes(std::uint64_t bytes);
    /// Counts a file of an earlier run towards the limit. It is dropped before all other files.
    void addOlderFile(RecordingFilePtr file) { m_files.push_front(std::move(file)); }
    std::uint64_t diskBytes() const;
    /// Returns true if the last flush() has left the current segment on disk.
    bool isStored() const { return m_entries.back().blocks.file != nullptr; }

    /// Returns the bytes of a file that contains the recording as it is now. Another thread may read them. A recording
    /// in an earlier format keeps that format.
    Result<std::vector<FileRange>> contents() const;

private:
    struct Entry {
        SegmentSummary summary;                    ///< Not updated while the segment is the current one.
        FileRange blocks;                          ///< Has no file if the segment is only in memory.
        std::size_t earlierViolations = 0;         ///< The size of m_violations before the segment.
        std::optional<std::string> symptoms = {};  ///< Not updated while the segment is the current one.
    };

    Result<void> indexFile(const RecordingFilePtr& file);
    /// Adds the block at `offset` to the index and returns its size.
    Result<std::uint64_t> indexBlock(const RecordingFilePtr& file, std::uint64_t offset);
    void addViolations(std::span<const Violation> violations);
    /// Returns the segment if it is in m_recent, or null.
    std::shared_ptr<Segment> recentSegment(std::size_t number) const;
    Result<void> store();
    Result<void> closeFile();
    /// Drops the oldest files until `neededBytes` more fit, and the segments that are then nowhere.
    void makeRoom(std::uint64_t neededBytes = 0);

    RecordingHeader m_header;
    Migration m_migration;    ///< For the blocks of the files that open() has read.
    FileRange m_savedHeader;  ///< The header of the last of those files.
    FileFactory m_createFile;
    std::uint64_t m_maxDiskBytes;
    std::vector<CheckerStatus> m_checkers;
    std::deque<Entry> m_entries;
    std::size_t m_firstSegment = 0;
    std::deque<RecordingFilePtr> m_files;  ///< Oldest first.
    RecordingFilePtr m_openFile;           ///< The last of m_files if blocks can be appended to it, or null.
    SegmentPosition m_stored;              ///< The part of the current segment that is on disk, if any is.
    std::uint64_t m_rejectedBytes = 0;     ///< The size of the current segment when it last exceeded the limit, or 0.
    /// The newest segments of a running ensemble, so that following the run never reads a file.
    std::deque<std::shared_ptr<Segment>> m_recent;
    SegmentPtr m_lastRead;
    std::vector<Violation> m_violations;
    std::optional<Error> m_problem;
    std::optional<Verdict> m_verdict;
};

/// Follows a growing recording, and returns its content as blocks.
class BlockReader {
public:
    /// Starts at the beginning of segment `first`. Requires: `recording` outlives the reader.
    BlockReader(Recording& recording, std::size_t first, Compression compression)
        : m_recording(recording), m_number(first), m_compression(compression) {}

    /// Returns the next block, or an empty string if nothing is new. If the reader is overtaken, it skips to the last
    /// segment.
    Result<std::string> next();
    /// Returns true if the recording has dropped the segment that the reader needs next.
    bool isOvertaken() const { return m_number < m_recording.firstSegment(); }
    /// Makes the reader start after everything that the recording has now.
    void skipToEnd();

private:
    Recording& m_recording;
    std::size_t m_number;
    std::optional<SegmentPosition> m_position;  ///< Unset before the first block of the segment.
    const Compression m_compression;
};

}  // namespace qs::trace
