// Data that the sequence diagram derives from a run's records: the lanes, and the record that ended each message. Node
// states and faults come from IntervalIndex.
#pragma once

#include <algorithm>
#include <array>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "app/model/state/interval_index.h"
#include "app/model/store/record_store.h"
#include "engine/base/membership.h"

namespace qs::app {

/// A lane of the diagram: the whole ensemble (for commands), a replica, or a client.
struct TimelineLane {
    enum class Kind { Ensemble, Node, Client };
    Kind kind = Kind::Ensemble;
    NodeId node;
    /// The client's latest session. Unset for the shared lane that holds all clients beyond the lane limit.
    SessionId session;
};

using StateSpan = NodeSpan;

/// The categories in which the diagram counts records when there are too many to draw individually. `Count` is the
/// number of categories, and also denotes an uncategorized record.
enum class RecordCategory : std::uint8_t { Message, Transaction, Client, Fault, Count };
using CategoryCounts = std::array<std::uint32_t, static_cast<std::size_t>(RecordCategory::Count)>;

class TimelineIndex final : private Projection {
public:
    /// Returns the name of the program that owns a session, or an empty string if it is not known yet.
    using ProgramLookup = std::function<std::string(SessionId)>;

    TimelineIndex(const RecordStore& records, const IntervalIndex& intervals, const Membership& membership);

    /// Starting with the next readNewRecords(), all sessions of a program share one lane.
    void setProgramLookup(ProgramLookup programOf) { m_programOf = std::move(programOf); }

    /// Reads the records appended since the last call. Returns the lowest sequence number that needs repainting, which
    /// belongs to the first new record or to an earlier message or fault that has now ended.
    std::uint64_t readNewRecords();

    const RecordStore& records() const { return m_records; }
    /// Returns the ensemble lane, the replica lanes, and the client lanes in order of arrival. Clients beyond the lane
    /// limit share the last lane.
    const std::vector<TimelineLane>& lanes() const { return m_lanes; }
    std::size_t laneOf(NodeId node) const { return m_laneOfNode.at(node); }
    /// Returns the lane of the record's client session, or 0 if there is none or it is not known yet.
    std::size_t laneOf(const trace::Record& r) const;
    const std::vector<StateSpan>& stateSpans(NodeId node) const { return m_intervals.spans(node); }
    /// Returns all faults, sorted by start time.
    const std::vector<FaultSpan>& faults() const { return m_intervals.faults(); }
    /// Returns the sequence number of the record that received or dropped the message. Returns 0 if the message is in
    /// flight or `sent` is not a message.
    std::uint64_t messageEndSeq(std::uint64_t sent) const { return sent < m_end.size() ? m_end[sent] : 0; }
    /// Returns the sorted sequence numbers of the MessageSent records of all messages now in flight.
    const std::vector<std::uint32_t>& inFlightMessages() const { return m_inFlight; }
    /// Returns the sorted sequence numbers of the messages that were in flight at the start of the chunk of records
    /// that contains `seq`. Any other message in flight at `seq` was sent later in that chunk. If the chunk has not
    /// been read yet, uses the latest chunk.
    const std::vector<std::uint32_t>& inFlightAtChunkOf(std::uint64_t seq) const {
        return m_inFlightAtChunk[std::min<std::uint64_t>(seq / RecordsPerChunk, m_inFlightAtChunk.size() - 1)];
    }
    /// Returns the lane's record count per category before `seq`, which is rounded down to a block boundary.
    CategoryCounts categoryCountsBefore(std::size_t lane, std::uint64_t seq) const;

    static constexpr std::uint64_t RecordsPerChunk = 4096;  ///< Records per chunk in inFlightAtChunkOf().
    static constexpr std::uint64_t RecordsPerBlock = 64;    ///< Records per block in categoryCountsBefore().

private:
    /// A lane's cumulative record counts per category, with a snapshot at the end of each block of records.
    struct Totals {
        CategoryCounts now{};
        std::size_t firstBlock = 0;  ///< The block in which the lane was created, which corresponds to atBlock[0].
        std::vector<CategoryCounts> atBlock;
    };

    void apply(const trace::Record& r) override;
    void trackClient(const trace::Record& r);
    /// Returns the first lane of the session's program, or lanes().size() if there is none.
    std::size_t laneOfProgram(SessionId session) const;
    void mergeLanes(std::size_t lane, std::size_t earlier);
    void countRecord(const trace::Record& r);
    std::size_t addLane(const TimelineLane& lane);

    const RecordStore& m_records;
    const IntervalIndex& m_intervals;
    ProgramLookup m_programOf = [](SessionId) { return std::string(); };
    std::uint64_t m_read = 0;
    std::uint64_t m_changedFrom = 1;
    std::vector<TimelineLane> m_lanes;
    std::map<NodeId, std::size_t> m_laneOfNode;
    std::map<SessionId, std::size_t> m_laneOfSession;
    std::map<ConnectionId, SessionId> m_sessions;
    std::deque<std::uint32_t>
        /// The sequence number of the record that received or dropped each message, indexed by the sequence number of
        /// its MessageSent record.
        m_end;
    std::vector<std::uint32_t> m_inFlight;
    std::vector<std::vector<std::uint32_t>> m_inFlightAtChunk;
    std::vector<Totals> m_totals;  ///< The cumulative record counts of each lane.
};

}  // namespace qs::app
