// A recording is a sequence of segments. A segment holds a span of the trace, a checkpoint for everything before it,
// and every text and transaction that they refer to. It can therefore be shown without reading any other segment.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "engine/trace/record/batch.h"
#include "engine/trace/record/checkpoint.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::trace {

/// What is known about a segment without reading it.
struct SegmentSummary {
    std::uint64_t firstSeq = 1;
    std::uint64_t lastSeq = 0;  ///< firstSeq - 1 if the segment has no records.
    VirtualTime startTime;
    VirtualTime endTime;
    std::uint32_t commitCount = 0;    ///< Committed transactions, chosen values and stored versions.
    std::uint32_t electionCount = 0;  ///< Established epochs.
    std::uint32_t faultCount = 0;     ///< Crashed or frozen nodes, and cut links.
    /// The times of the first MaxTimes elections and faults.
    std::vector<VirtualTime> electionTimes = {};
    std::vector<VirtualTime> faultTimes = {};
    static constexpr std::size_t MaxTimes = 32;

    /// Returns true if `earlier` describes the beginning of the same segment.
    bool extends(const SegmentSummary& earlier) const {
        return firstSeq == earlier.firstSeq && startTime == earlier.startTime && lastSeq >= earlier.lastSeq;
    }
    /// Returns true if `previous` describes the whole segment before this one.
    bool follows(const SegmentSummary& previous) const {
        return firstSeq == previous.lastSeq + 1 && startTime == previous.endTime;
    }
};

struct TextDefinition {
    TextRef ref;
    TextEntry entry;
};

struct TxnDefinition {
    TxnRef ref;
    /// If the segment does not define the predecessor, the entry has the tree after the transaction.
    TxnEntry entry;
    std::uint64_t position = 0;  ///< The number of transactions in the history up to and including this one.
};

/// The texts and transactions of a segment. They keep the indices that they have in the whole trace.
class SegmentTables {
public:
    void add(TextDefinition text);
    /// Requires: the transaction has no predecessor, has a tree, or its predecessor has been added.
    void add(TxnDefinition txn);
    /// Requires: the text has been added, and has not been parsed as a command.
    void replace(TextRef ref, std::string text);
    /// Parses the record's command, if it has one. Call it for each record of the segment and of its checkpoint.
    void parseCommand(const Record& record);

    /// The following functions return the definitions in the order in which they were added.
    const std::vector<TextDefinition>& texts() const { return m_texts; }
    const std::vector<TxnDefinition>& txns() const { return m_txns; }
    /// The following functions return null if the segment does not define the entry.
    const TextDefinition* find(TextRef ref) const;
    const TxnDefinition* find(TxnRef ref) const;

    /// The following functions return an empty value if the segment does not define the entry.
    const Text& translatableText(TextRef ref) const;
    const std::string& text(TextRef ref) const { return translatableText(ref).english; }
    const command::Command* command(const CommandIssued& issued) const;
    Sites sites(const SitesChanged& changed) const;
    tree::TxnPtr txn(TxnRef ref) const;
    Zxid zxid(TxnRef ref) const;
    TxnRef previous(TxnRef ref) const;
    /// Returns the tree after the transaction, or `initial` if there is none.
    tree::Tree treeAfter(TxnRef ref, const tree::Tree& initial) const;

private:
    std::vector<TextDefinition> m_texts;
    std::vector<TxnDefinition> m_txns;
    std::map<std::uint32_t, std::size_t> m_textPositions;  ///< Indices into m_texts, by TextRef::index.
    std::map<std::uint32_t, std::size_t> m_txnPositions;   ///< Indices into m_txns, by TxnRef::index.
};

/// A point in a segment that is still growing, given by the lengths of its lists.
struct SegmentPosition {
    std::size_t texts = 0;
    std::size_t txns = 0;
    std::size_t records = 0;
    std::size_t narrations = 0;
    std::size_t violations = 0;
    std::size_t symptomBytes = 0;
    VirtualTime time;
    bool operator==(const SegmentPosition&) const = default;
};

struct Segment {
    SegmentSummary summary;
    Checkpoint checkpoint;
    SegmentTables tables;
    std::vector<Record> records;  ///< Consecutive, starting at SegmentSummary::firstSeq.
    std::vector<Narration> narrations;
    std::vector<Violation> violations;
    std::vector<CheckerStatus> checkerStatuses;  ///< The totals from the start of the run to the end of the segment.
    std::optional<std::string> symptoms;         ///< See Batch::symptoms.
    NodeSet servers;  ///< The nodes that later records may refer to. Only decodeBlock() sets and needs them.

    SegmentPosition end() const;
    /// Returns the record from `records` or from the checkpoint, or null.
    const Record* findRecord(std::uint64_t seq) const;
};

/// Returns the approximate memory that the paths and data of a transaction occupy, in bytes.
std::size_t contentSize(const tree::Txn& txn);

}  // namespace qs::trace
