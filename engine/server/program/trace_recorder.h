// Writes one server process's trace for its supervisor, including the driver's records and the replica's events. The
// output format is described in engine/server/control/channel.h.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "engine/protocols/zab/persist_tracer.h"
#include "engine/server/control/link_name.h"
#include "engine/server/control/trigger_filter.h"
#include "engine/server/program/gap_filter.h"
#include "engine/server/replica/replica.h"
#include "engine/server/storage/recover.h"
#include "engine/trace/stream/stream_writer.h"

namespace qs::server {

/// Folds all but the end of a long log into the snapshot in memory. The trace has every transaction after that
/// snapshot, and a log can be far larger than the tree.
void shortenLogForTracing(zab::DurableState& state);

class TraceRecorder {
public:
    /// Records the start of the process. The recorder starts a new trace stream once the current stream exceeds
    /// `maxStreamBytes` and no disk write or vote is pending. This allows the old stream's transactions to be freed.
    TraceRecorder(NodeId self, const trace::EnsembleSettings& setting, std::size_t maxStreamBytes = 32UZ << 20U);

    /// Records what the process found on disk, using one timestamp for all records. Until the next updateClock(), all
    /// records have the process start as their cause.
    void onRecovered(const storage::RecoveryResult& found);
    /// The same for a request log. The caller then records the durable operations with onEventEmitted().
    void onRecovered(const request_log::ReplicatedState& snapshot, request_log::Slot lastSlot, bool hadTornWrite);
    /// Sets the time of subsequent records to now and clears their cause.
    void updateClock();

    /// Identifies a record, so that it can become the cause of later ones. The default value means no cause.
    struct Cause {
        std::uint32_t stream = 0;
        std::uint64_t seq = 0;
    };
    /// Returns the record that was written last. Requires: it was written after the last takeSections().
    Cause lastRecord() const { return {m_stream, m_journal.pendingRecords().back().seq}; }
    /// Sets the cause of subsequent records. A record of an earlier stream counts as no cause.
    void setCause(Cause cause) { m_journal.setCause(cause.stream == m_stream ? cause.seq : 0); }

    // The following functions record replica inputs. Each input becomes the cause of the records that follow it. The
    // exception is onPersistsDurable(), after which records inherit the cause of the operation that became durable.
    //
    // For onReceived(), `connection` is 0 if the message is a ZAB vote.
    void onReceived(NodeId from, std::uint32_t connection, MessageKind kind);
    void onTimerFired(TimerKind timer);
    /// Records that a quorum connection to `peer` was opened by either side.
    void onConnectionOpened(NodeId peer, std::uint32_t connection, control::LinkName link);
    /// Records that a quorum connection was closed by either side. Keeps the current cause if one is set.
    void onConnectionClosed(NodeId peer, std::uint32_t connection);
    void onPersistsDurable(std::uint64_t id);

    // The following functions record replica effects, snapshots and fatal errors.
    void onPacketSent(NodeId to, std::uint32_t connection, const zab::QuorumPacket& packet);
    void onMessageSent(NodeId to, std::uint32_t connection, trace::EmittedEvent described);
    void onPersistSubmitted(const zab::Persist& persist);
    /// `whenDurable` is recorded once the disk write `id` is durable.
    void onPersistSubmitted(std::uint64_t id, std::optional<trace::EmittedEvent> whenDurable);
    void onTimerSet(const zab::SetTimer& set);
    void onTimerCanceled(TimerKind timer);
    /// Records a trace event from the replica. If the event is a client request and no cause is set, the event becomes
    /// the cause of subsequent records.
    void onEventEmitted(const trace::EmittedEvent& what);
    void onSnapshotStarted(Zxid zxid);
    void onFailed(const Text& reason);

    // Election traffic. onVoteSent() returns an ID to pass to onVoteReleased() or onVoteDropped().
    void onElectionConnected(NodeId peer, control::LinkName link);
    std::uint64_t onVoteSent(NodeId to, const zab::Notification& vote, bool queued);
    void onVoteReleased(std::uint64_t vote);
    void onVoteDropped(std::uint64_t vote, trace::DropReason reason);

    /// Records that no leader will truncate the history below `zxid`, so a new stream need not repeat the earlier
    /// transactions.
    void setCommittedZxid(Zxid zxid) { m_committed = zxid; }
    /// Returns the sections written since the last call, which may be empty. The result is valid until the next call.
    const std::string& takeSections();

    /// Makes takeSections() return only what a GapFilter keeps. Requires: takeSections() has just been called.
    void beginGap();
    /// Returns the first batch of the stream that follows the gap, which the next sections continue. If the server has
    /// applied a transaction, the batch begins with the last one, and the caller must add the tree after it. Requires:
    /// isInGap(), and takeSections() has just been called.
    trace::Batch endGap();
    bool isInGap() const { return m_gap.has_value(); }
    /// Returns the zxid of the last applied transaction, or 0 if there is none.
    Zxid appliedZxid() const { return m_lastApplied ? m_lastApplied->zxid : Zxid{}; }
    const trace::EnsembleSettings& settings() const { return m_setting; }

    void setTrigger(const control::SetTrigger& trigger) { m_filter = control::TriggerFilter(trigger); }
    const control::SetTrigger& trigger() const { return m_filter.trigger(); }
    /// Returns true if takeSections() has returned a record that matches the trigger since the last call.
    bool takeTriggerMatch() { return std::exchange(m_hasMatch, false); }

private:
    struct Link {
        control::LinkName name;
        NodeId peer;
        std::uint32_t sent = 0;      ///< number of messages sent on the connection
        std::uint32_t received = 0;  ///< number of messages received on the connection
    };

    struct WaitingVote {
        NodeId to;
        std::uint64_t sentSeq = 0;  ///< The MessageSent record, or 0 if it precedes the end of a gap.
    };

    struct PendingWrite {
        std::uint64_t id = 0;
        std::optional<trace::EmittedEvent> whenDurable;
        std::uint64_t cause = 0;
    };

    void writeSent(trace::EmittedEvent described, NodeId to, Link& link);
    void writeUnrecordedMessages(trace::Channel channel, const Link& link);
    void startNewStream();
    /// Switches to a journal that begins with the server's position in the history.
    void restartJournal();
    void switchJournal(trace::Journal next);

    NodeId m_self;
    trace::EnsembleSettings m_setting;
    std::size_t m_maxStreamBytes;
    std::size_t m_streamBytes = 0;
    std::uint32_t m_stream = 0;  ///< number of earlier streams
    /// Number of bytes at the start of the current trace stream that repeat data from the previous stream. These bytes
    /// do not count toward m_maxStreamBytes.
    std::size_t m_repeated = 0;
    /// Zxid below which no leader will truncate the history.
    Zxid m_committed;
    tree::TxnPtr m_lastApplied;
    std::map<std::uint64_t, WaitingVote> m_waitingVotes;  ///< by the ID that onVoteSent() has returned
    std::uint64_t m_lastVote = 0;
    std::uint64_t m_lastCall = 0;  ///< sequence number of the last ClientCall used as a cause, or 0
    std::uint64_t m_started = 0;   ///< sequence number of NodeStarted, or 0 if it is in an earlier stream
    trace::Journal m_journal;
    std::string m_out;
    std::string m_taken;  ///< The last result of takeSections(). Its memory is reused.
    std::optional<trace::StreamWriter> m_writer;
    zab::PersistTracer m_persists;
    std::deque<PendingWrite> m_pendingWrites;  ///< the disk writes of a request log that are not durable yet
    trace::TxnRef m_lastExecuted;              ///< the transaction of the last executed slot of a request log
    /// Maps each running timer to the sequence number of its TimerSet record, or to 0 if that record is in an earlier
    /// stream.
    std::map<TimerKind, std::uint64_t> m_timers;
    std::map<std::uint32_t, Link> m_links;
    std::map<NodeId, Link> m_voteLinks;
    std::optional<GapFilter> m_gap;
    control::TriggerFilter m_filter;
    bool m_hasMatch = false;
};

}  // namespace qs::server
