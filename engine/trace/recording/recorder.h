// Splits the batches of a trace into the segments of a Recording.
#pragma once

#include <deque>

#include "engine/trace/recording/recording.h"

namespace qs::trace {

class Recorder {
public:
    static constexpr std::size_t DefaultSegmentRecords = 8'192;
    /// For recordings that no window follows. Longer segments take less time and space, but make seeking slower.
    static constexpr std::size_t LongSegmentRecords = 32'768;

    /// How often a large tree is stored again. Frequent checkpoints make seeking fast. Rare ones keep the cost of
    /// recording real servers close to the amount that their clients write.
    enum class Checkpoints : std::uint8_t { Frequent, Rare };

    /// The number of texts and transactions that the trace has defined up to some point.
    struct TableSizes {
        std::uint32_t texts = 0;
        std::uint32_t txns = 0;
    };
    /// The state of the recorder between two batches.
    struct Mark {
        std::size_t segment = 0;
        SegmentSummary summary;
        std::vector<CheckerStatus> checkerStatuses;
        SegmentPosition position;
        // The values of the recorder's members.
        TableSizes defined;
        std::size_t bytes = 0;
        std::size_t checkpointBytes = 0;
    };

    /// A segment ends after about `segmentRecords` records. It ends earlier if its transactions are large, and later if
    /// its checkpoint is large, so that the cost of checkpoints stays proportional to the length of the trace.
    /// Requires: `recording` is new and outlives the recorder.
    explicit Recorder(Recording& recording, std::size_t segmentRecords = DefaultSegmentRecords,
                      Checkpoints checkpoints = Checkpoints::Frequent);

    /// Requires: the caller appends every batch of the trace, in order.
    void append(const Batch& batch);

    Mark mark() const;
    /// Discards everything after `mark`, so that the trace can continue from there. Returns false and changes nothing
    /// if the mark's segment has been dropped or cannot be read. Invalidates later marks and all TraceWindows.
    bool truncate(const Mark& mark);

private:
    bool isSegmentFull() const;
    /// Returns how much the current segment must hold besides its checkpoint before the next checkpoint is worthwhile.
    std::size_t minContentBytes() const;
    void appendRecord(const Record& record);
    void startSegment();
    /// Adds the next new entry of the batch to the current segment.
    void defineNextText(const Batch& batch);
    void defineNextTxn(const Batch& batch);
    /// Copies an entry from an earlier segment to `to`, unless it is there already.
    void import(TextRef ref, Segment& to);
    void import(TxnRef ref, Segment& to);
    /// Returns an earlier segment that defines the entry, or null if all such segments have been dropped.
    template <class Ref>
    SegmentPtr findSource(Ref ref, std::uint32_t TableSizes::*size);
    void addTxn(TxnDefinition txn, Segment& to);

    Recording& m_recording;
    const std::size_t m_segmentRecords;
    const Checkpoints m_checkpoints;
    const tree::Tree m_initialTree;
    TableSizes m_defined;
    TableSizes m_beforeBatch;  ///< The value of m_defined when append() was called.
    SegmentPtr m_previous;     ///< The segment before the current one, or null.
    /// m_defined at the end of each finished segment that the recording still has, oldest first.
    std::deque<TableSizes> m_sizes;
    /// The texts that the producer can still refer to without defining them again, oldest first.
    std::deque<Text> m_recentTexts;
    std::size_t m_recentTextBytes = 0;
    std::size_t m_bytes = 0;            ///< The approximate size of the current segment.
    std::size_t m_checkpointBytes = 0;  ///< The part of m_bytes that the checkpoint and its table entries account for.
};

/// Returns the bytes of a recording file with one whole trace in virtual time.
Result<std::string> encodeRecording(const EnsembleSettings& settings, const Batch& trace);

}  // namespace qs::trace
