// Writes the trace of one server process for its supervisor: records of the driver, and the events that the replica
// emits. The output consists of the sections described in engine/server/control/channel.h.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "engine/protocols/zab/persist_trace.h"
#include "engine/server/control/link_name.h"
#include "engine/server/replica/replica.h"
#include "engine/server/storage/recover.h"
#include "engine/trace/stream/stream_writer.h"

namespace qs::host {

class Recorder {
public:
    /// Records the start of the process. `longest`: size in bytes above which a stream ends as soon as no persist and
    /// no vote is pending. Another stream then begins, so that the transactions of the old one need not be kept.
    Recorder(NodeId self, const trace::EnsembleSettings& setting, std::size_t maxStreamBytes = std::size_t{32} << 20U);

    /// Records what the process has found on its disk. All these records have the same time. The cause of these and the
    /// following records, up to the next updateClock(), is the start of the process.
    void recovered(const storage::Recovered& found);
    /// Sets the time of the following records to the present, and clears their cause.
    void updateClock();

    // Inputs of the replica. Each one is the cause of the records after it. After durable(), however, the records have
    // the same cause as the operation that became durable.
    /// `connection`: 0 for votes.
    void received(NodeId from, std::uint32_t connection, const zab::PeerMessage& message);
    void timerFired(TimerKind timer);
    /// A quorum connection between this server and `peer` has opened; either of them may have dialled.
    void opened(NodeId peer, std::uint32_t connection, control::LinkName link);
    /// A quorum connection has ended, or the replica closes it. A cause that is set already stays.
    void closed(NodeId peer, std::uint32_t connection);
    void durable(std::uint64_t id);

    // Effects of the replica, snapshots, and the failure that ends the process.
    void sent(NodeId to, std::uint32_t connection, const zab::QuorumPacket& packet);
    void submitted(const zab::Persist& persist);
    void timerSet(const zab::SetTimer& set);
    void timerCancelled(TimerKind timer);
    /// A client's request is an input, and so the cause of the records after it, unless there is a cause already.
    void emitted(const trace::EmittedEvent& what);
    void snapshotStarted(Zxid zxid);
    void failed(const std::string& reason);

    // Votes: the connection that they use, and whether they leave or are lost. voteSent() returns the id of a vote,
    // which voteReleased() and voteDropped() take.
    void electionConnected(NodeId peer, control::LinkName link);
    std::uint64_t voteSent(NodeId to, const zab::Notification& vote, bool queued);
    void voteReleased(std::uint64_t vote);
    void voteDropped(std::uint64_t vote, trace::DropReason reason);

    /// Notes that no leader truncates the history below `zxid`. A new stream then repeats less of it.
    void committed(Zxid zxid) { m_committed = zxid; }
    /// Returns the sections written since the last call; may be empty.
    std::string take();

private:
    struct Link {
        control::LinkName name;
        std::uint32_t received = 0;  ///< number of messages received on the connection
    };

    void startNewStream();

    NodeId m_self;
    trace::EnsembleSettings m_setting;
    std::size_t m_maxStreamBytes;
    std::size_t m_streamBytes = 0;  ///< size of the current stream in bytes
    /// Bytes at the beginning of the current stream that repeat the stream before; m_maxStreamBytes does not count
    /// them.
    std::size_t m_repeated = 0;
    /// Zxid below which no leader truncates the history, see committed().
    Zxid m_committed;
    std::size_t m_votesWaiting = 0;
    std::uint64_t m_lastCall = 0;  ///< seq of the last ClientCall record that is the cause of others; 0: there is none
    std::uint64_t m_started = 0;   ///< seq of the NodeStarted record; 0: the record is in an earlier stream
    trace::Journal m_journal;
    std::string m_out;
    std::optional<trace::StreamWriter> m_writer;
    zab::PersistTrace m_persists;
    /// Running timers, each with the seq of its TimerSet record; 0: the record is in an earlier stream.
    std::map<TimerKind, std::uint64_t> m_timers;
    std::map<std::uint32_t, Link> m_links;
    std::map<NodeId, Link> m_voteLinks;
};

}  // namespace qs::host
