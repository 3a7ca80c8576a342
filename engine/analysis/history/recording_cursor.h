// Passes the records of a recording to an account, one segment at a time. Only that segment is in memory, so the
// recording can have any length.
#pragma once

#include "engine/analysis/table_view.h"
#include "engine/trace/recording/recording.h"

namespace qs::analysis {

/// An account whose memory does not grow with the trace. Unlike a Projection, it gets the tables with each record.
class RecordConsumer {
public:
    virtual ~RecordConsumer() = default;

    /// Called before the first record. The checkpoint is empty at the start of a trace.
    virtual void restore(const trace::Checkpoint& checkpoint, TableView tables) = 0;
    virtual void apply(const trace::Record& record, TableView tables) = 0;
    /// Reports that all records before `time` have been applied.
    virtual void advance(VirtualTime /*time*/, TableView /*tables*/) {}
};

class RecordingCursor {
public:
    /// Starts at the beginning of the segment that contains the time.
    explicit RecordingCursor(VirtualTime from = {}) : m_time(from) {}

    /// Passes the unread records of one segment to `consumer`. Returns false if the recording has nothing new. To
    /// follow a run, call it again with the same recording or with a later copy. Fails if the segment is damaged, or if
    /// the recording has dropped the records that come next.
    Result<bool> readSegment(trace::Recording& recording, RecordConsumer& consumer);
    /// Calls readSegment() until the recording ends or readUpTo() has passed `until`.
    Result<void> read(trace::Recording& recording, RecordConsumer& consumer, VirtualTime until = VirtualTime::never());

    /// Returns true if the recording does not have the records that come next.
    bool isOvertaken(const trace::Recording& recording) const;
    /// Returns the time up to which the recording has been read.
    VirtualTime readUpTo() const { return m_time; }

private:
    std::optional<std::uint64_t> m_lastSeq;  ///< Unset before the first segment.
    VirtualTime m_time;
};

}  // namespace qs::analysis
