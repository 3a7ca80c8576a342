// Reads consecutive segments of a Recording as one trace that starts with a checkpoint. Records keep their sequence
// numbers. Texts and transactions are renumbered from 1, so that the consumer can store them in ordinary Tables.
#pragma once

#include <map>

#include "engine/trace/recording/recording.h"

namespace qs::trace {

/// The next part of a window.
struct WindowPart {
    /// Set for the first part. The batch contains the table entries of the checkpoint.
    std::optional<Checkpoint> checkpoint;
    Batch batch;  ///< Has no violations and no checker statuses, which belong to the whole recording.
};

class TraceWindow {
public:
    /// Starts at the beginning of segment `first`. Requires: `recording` outlives the window.
    TraceWindow(Recording& recording, std::size_t first);

    /// Returns up to `limit` more records, and none from a segment after `lastSegment`. If a segment cannot be read,
    /// returns what precedes it and sets error().
    WindowPart read(std::size_t limit, std::size_t lastSegment = SIZE_MAX);
    /// Returns true if read() would return nothing new.
    bool isAtEnd() const;
    /// Returns true if the recording has dropped the segment that the window needs next.
    bool isOvertaken() const;
    const std::optional<Error>& error() const { return m_error; }

    std::size_t firstSegment() const { return m_firstSegment; }
    std::size_t currentSegment() const { return m_number; }
    std::uint64_t lastSeq() const { return m_lastSeq; }
    VirtualTime endTime() const { return m_endTime; }
    /// Returns an estimate of the memory that the application's views need for everything read so far, in bytes.
    std::size_t estimatedBytes() const { return m_estimatedBytes; }

private:
    bool load(std::size_t number);
    bool hasUnread() const;
    void readTables(Batch& out);
    void readRecords(Batch& out, std::size_t limit);
    Checkpoint renumbered(const Checkpoint& checkpoint);
    Record renumbered(Record record);
    TxnRef renumbered(TxnRef ref) const { return ref ? m_txns.at(ref.index) : ref; }
    bool isMessage(std::uint64_t seq) const;

    Recording& m_recording;
    const std::size_t m_firstSegment;
    std::size_t m_number;
    SegmentPtr m_segment;    ///< Null before the first read().
    SegmentPosition m_read;  ///< The part of m_segment that has been read.
    std::uint64_t m_firstSeq;
    std::uint64_t m_lastSeq;
    VirtualTime m_endTime;
    std::map<std::uint32_t, TextRef> m_texts;  ///< The new references, by their index in the recording.
    std::map<std::uint32_t, TxnRef> m_txns;
    std::map<std::uint64_t, bool> m_retained;  ///< Whether each record of the checkpoint is a MessageSent.
    std::vector<bool> m_isMessage;             ///< The same for the records from m_firstSeq on.
    std::size_t m_znodeCount = 1;              ///< The size of the latest tree in the recording.
    std::size_t m_estimatedBytes = 0;
    std::optional<Error> m_error;
};

}  // namespace qs::trace
