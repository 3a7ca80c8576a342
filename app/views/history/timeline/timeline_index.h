// The data that the space-time diagram derives from the records of a run: its lanes, and the record that ended each
// message. Node states and faults come from the IntervalIndex.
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

/// A lane of the diagram: the ensemble as a whole (commands), a replica, or a client.
struct Lane {
    enum class Kind { Ensemble, Node, Client };
    Kind kind = Kind::Ensemble;
    NodeId node;
    SessionId session;  ///< the newest session of the client; none: the lane of all further clients
};

using StateSpan = NodeSpan;

/// Category of a record. Where there are more records than pixels, the diagram shows only their number in each
/// category. Count: number of categories; also marks a record without a category.
enum class RecordCategory : std::uint8_t { Message, Transaction, Client, Fault, Count };
using CategoryCounts = std::array<std::uint32_t, static_cast<std::size_t>(RecordCategory::Count)>;

class TimelineIndex final : private Projection {
public:
    /// Gives the name of the program that has a session; empty: not known, or not yet.
    using ProgramLookup = std::function<std::string(SessionId)>;

    TimelineIndex(const RecordStore& records, const IntervalIndex& intervals, const Membership& membership);

    /// The sessions of one program share a lane from the next readNewRecords() on.
    void setProgramLookup(ProgramLookup programOf) { m_programOf = std::move(programOf); }

    /// Reads the records appended to the store since the last call. Returns the seq from which on the diagram has
    /// changed: that of the first new record, or of an earlier message or fault that has ended.
    std::uint64_t readNewRecords();

    const RecordStore& records() const { return m_records; }
    /// The ensemble, then the replicas, then the clients in the order in which they came. The number of client
    /// lanes is limited; the last of them holds all further clients.
    const std::vector<Lane>& lanes() const { return m_lanes; }
    std::size_t laneOf(NodeId node) const { return m_laneOfNode.at(node); }
    /// Lane of the client session that the record is about; 0: none, or not known yet.
    std::size_t laneOf(const trace::Record& r) const;
    const std::vector<StateSpan>& stateSpans(NodeId node) const { return m_intervals.spans(node); }
    /// All faults, in the order in which they began.
    const std::vector<FaultSpan>& faults() const { return m_intervals.faults(); }
    /// Seq of the record that received or dropped the message; 0: none yet, or `sent` is no message.
    std::uint64_t endOf(std::uint64_t sent) const { return sent < m_end.size() ? m_end[sent] : 0; }
    /// Messages in flight at the newest moment, by the seq of their MessageSent record, ascending.
    const std::vector<std::uint32_t>& inFlight() const { return m_inFlight; }
    /// Messages in flight when the chunk of `seq` began, ascending. A message in flight at `seq` is one of these or was
    /// sent later in the same chunk. If the chunk is not read yet: the messages of the newest chunk.
    const std::vector<std::uint32_t>& inFlightAtChunkOf(std::uint64_t seq) const {
        return m_inFlightAtChunk[std::min<std::uint64_t>(seq / ChunkSize, m_inFlightAtChunk.size() - 1)];
    }
    /// Number of records of each Mark that the lane has before `seq`, which is rounded down to a whole block.
    CategoryCounts countBefore(std::size_t lane, std::uint64_t seq) const;

    static constexpr std::uint64_t ChunkSize = 4096;  ///< number of records in a chunk of inFlightAtChunkOf()
    static constexpr std::uint64_t BlockSize = 64;    ///< number of records in a block of countBefore()

private:
    /// Running totals of a lane, and their values at the end of each block.
    struct Totals {
        CategoryCounts now{};
        std::size_t firstBlock = 0;  ///< block in which the lane began; atBlock begins with it
        std::vector<CategoryCounts> atBlock;
    };

    void apply(const trace::Record& r) override;
    void trackClient(const trace::Record& r);
    /// The first lane of the session's program; lanes().size(): it has none.
    std::size_t laneOfProgram(SessionId session) const;
    void mergeLanes(std::size_t lane, std::size_t earlier);
    void countRecord(const trace::Record& r);
    std::size_t addLane(const Lane& lane);

    const RecordStore& m_records;
    const IntervalIndex& m_intervals;
    ProgramLookup m_programOf = [](SessionId) { return std::string(); };
    std::uint64_t m_read = 0;
    std::uint64_t m_changedFrom = 1;
    std::vector<Lane> m_lanes;
    std::map<NodeId, std::size_t> m_laneOfNode;
    std::map<SessionId, std::size_t> m_laneOfSession;
    std::map<ConnectionId, SessionId> m_sessions;
    std::deque<std::uint32_t> m_end;  ///< results of endOf(), by the seq of the MessageSent record
    std::vector<std::uint32_t> m_inFlight;
    std::vector<std::vector<std::uint32_t>> m_inFlightAtChunk;
    std::vector<Totals> m_totals;  ///< running totals, by lane
};

}  // namespace qs::app
