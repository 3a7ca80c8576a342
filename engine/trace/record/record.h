// A trace record is a small, trivially copyable value that describes one event in an ensemble and its cause. The GUI
// and the checkers derive the ensemble's state from these records. Texts and transactions are stored as table indices
// (tables.h).
//
// Replica state machines emit events, and their driver (the simulator or a server process) adds the seq, time, node and
// cause. A message is identified by the seq of its MessageSent record. See control/channel.h for how the trace of a
// single server process differs.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <type_traits>
#include <variant>

#include "engine/base/ballot.h"
#include "engine/base/command_enums.h"
#include "engine/base/fault.h"
#include "engine/base/ids.h"
#include "engine/base/message_kind.h"
#include "engine/base/overload.h"
#include "engine/base/phase.h"
#include "engine/base/protocol.h"
#include "engine/base/text.h"
#include "engine/base/timer_kind.h"
#include "engine/base/virtual_time.h"
#include "engine/trace/record/field_list.h"
#include "engine/trace/record/recipe_events.h"
#include "engine/trace/record/rule_events.h"
#include "engine/trace/record/slot_events.h"
#include "engine/trace/record/store_events.h"
#include "engine/zookeeper/tree/txn.h"
#include "engine/zookeeper/tree/watch_table.h"

namespace qs::trace {

/// The transport of a message, which determines the faults that can affect it.
enum class Channel : std::uint8_t {
    Quorum,    ///< A FIFO connection. Messages are lost only if the connection breaks.
    Election,  ///< Votes and other periodic messages are ordered, but may be lost or duplicated.
    Datagram,  ///< Messages may be lost, duplicated or reordered.
};
enum class Role : std::uint8_t { Down, Looking, Following, Leading, Observing };
using qs::MessageKind;
using qs::Phase;
using qs::TimerKind;
enum class PersistedKind : std::uint8_t { Txn, Truncation, Snapshot, AcceptedEpoch, CurrentEpoch };
enum class SyncMode : std::uint8_t { Diff, Trunc, Snap };
enum class CommandSource : std::uint8_t { User, Scenario, ExternalClient, Campaign };
enum class DropReason : std::uint8_t {
    ConnectionBroken,
    ReceiverDown,
    Superseded,
    DroppedByCommand,
    Unrecorded,  ///< The message may have arrived, but the trace has a gap there. See TraceGap.
};
using command::LatencyDistribution;
/// Why a replica rejected a message.
enum class RejectReason : std::uint8_t {
    /// The message's connection is closed, or the receiver no longer has the role that the message was meant for.
    Stale,
    OutOfOrder,    ///< The protocol does not allow this packet in the current state.
    Inconsistent,  ///< The message conflicts with the receiver's history, configuration or ensemble.
    /// The epoch in a LEADERINFO is lower than the receiver's acceptedEpoch or, for an observer, its currentEpoch.
    LowEpoch,
    NonVoter,    ///< The sender or the candidate of an election notification is not a voter.
    NotLooking,  ///< Neither the sender nor the receiver of an election notification is LOOKING.
};
/// Why a built-in client abandoned a request. Every value except OutcomeUnknown means that the request was never sent
/// and cannot take effect. Those values indicate why the node was unavailable.
enum class AbandonReason : std::uint8_t {
    OutcomeUnknown,      ///< The connection was lost after the request was sent, so the outcome is unknown.
    ServerUnresponsive,  ///< The node is down or frozen.
    NoQuorum,            ///< The node cannot reach a quorum.
    NoLeader,            ///< The node can reach a quorum but has no leader yet.
};

// --- Events written by the driver ----------------------------------------------------------------------------------

/// The trace stores a command as text, which is only for display. commandOf() in tables.h returns the command itself.
struct CommandIssued {
    CommandSource source;
    TextRef text;
};
QS_FIELDS(CommandIssued, source, text);
struct NodeStarted {
    std::uint32_t incarnation;
};
QS_FIELDS(NodeStarted, incarnation);
enum class ExitKind : std::uint8_t {
    Crash,
    PowerFailure,  ///< The machine lost power, so peers and clients do not see their connections close.
    Shutdown,      ///< The process was stopped gracefully.
};
struct NodeKilled {
    std::uint32_t incarnation;
    ExitKind how = ExitKind::Crash;
};
QS_FIELDS(NodeKilled, incarnation, how);
/// The node is a new server with an empty disk. It is not a member until a reconfiguration makes it a voter or, if
/// `isObserver` is set, an observer. A trace never reuses a node ID.
struct ServerAdded {
    bool isObserver;
};
QS_FIELDS(ServerAdded, isObserver);
/// The node, which is down and not a member, was deleted together with its disk.
struct ServerRemoved {};
QS_FIELDS(ServerRemoved);
/// A fault started or ended. The fields are those of Fault. The record has a node if the fault applies to one.
struct FaultChanged {
    FaultKind kind;
    bool on = true;
    NodeId from = {};
    NodeId to = {};
    std::int64_t amount = 0;
    std::int64_t detail = 0;
    TextRef text = {};

    /// Returns the state that a FaultKind::ClientLink reports.
    ClientFault clientFault() const { return {NodeSet{static_cast<std::uint64_t>(amount)}, VirtualTime{detail}}; }
};
QS_FIELDS(FaultChanged, kind, on, from, to, amount, detail, text);

/// The content of an election notification.
struct SentVote {
    Zxid zxid;            ///< last logged zxid of the candidate
    Epoch epoch;          ///< peerEpoch of the vote
    std::uint32_t round;  ///< election round
    Role senderRole;
    NodeId voteFor;  ///< The candidate, or None if the sender is an observer that is only querying votes.
};
QS_FIELDS(SentVote, zxid, epoch, round, senderRole, voteFor);
/// The content of a packet on a ZAB quorum connection.
struct SentPacket {
    Zxid zxid;
    /// The packet's epoch. It is 0 for DIFF, TRUNC, SNAP, SNAPDATA, PING and packets without a zxid. For ACKEPOCH, it
    /// is the sender's currentEpoch, or 0 if absent.
    Epoch epoch;
    std::uint32_t touches;  ///< For PING, the number of client sessions that the learner reports as active.
    TxnRef txn;             ///< For PROPOSAL and INFORM, the transaction that the packet carries.
};
QS_FIELDS(SentPacket, zxid, epoch, touches, txn);
/// The content of a Paxos message.
struct SentBallot {
    Ballot ballot;  ///< Unset for ASK, and for ACCEPTED from an acceptor that has accepted nothing.
    /// For PROMISE, the ballot of the previously accepted proposal, if any. For REJECT, the ballot that the acceptor
    /// has promised.
    Ballot other;
    TextRef value;  ///< The proposed value, or for PROMISE the previously accepted value. 0 if there is none.
    /// For PROMISE, true if the acceptor cannot read its accepted value from disk. Such a promise does not count toward
    /// a quorum.
    bool isFaulty;
    /// For ASK, true if the learner asks a proposer to start a ballot, and false if the learner queries an acceptor.
    bool requestsBallot;
};
QS_FIELDS(SentBallot, ballot, other, value, isFaulty, requestsBallot);
struct MessageSent {
    NodeId to;
    Channel channel;
    MessageKind kind;
    /// True if the message requests, proposes, acknowledges or commits the creation of a session.
    bool opensSession;
    std::uint32_t connection;  ///< The quorum connection number, or 0 for a Notification.
    /// The expected arrival time, which a later MessageHeld or MessageReleased record can change. It is never() while a
    /// cut link or a `hold` command blocks the message, and for a vote that is waiting for a connection.
    VirtualTime expectedAt;
    /// The message payload. `kind` determines the alternative (see ensureContentMatchesKind()).
    std::variant<SentVote, SentPacket, SentBallot, SentVersion, SentSlot> content;

    const SentVote* vote() const { return std::get_if<SentVote>(&content); }
    const SentPacket* packet() const { return std::get_if<SentPacket>(&content); }
    const SentBallot* ballot() const { return std::get_if<SentBallot>(&content); }
    const SentVersion* version() const { return std::get_if<SentVersion>(&content); }
    const SentSlot* slot() const { return std::get_if<SentSlot>(&content); }
    /// Returns the zxid of the vote, packet, version or slot, or 0 if there is none.
    Zxid zxid() const {
        if (slot()) return Zxid{slot()->slot};
        return vote() ? vote()->zxid : packet() ? packet()->zxid : version() ? version()->zxid : Zxid{};
    }
    /// Returns the transaction in the message, or 0 if there is none.
    TxnRef txn() const { return packet() ? packet()->txn : version() ? version()->txn : TxnRef{}; }
};
QS_FIELDS(MessageSent, to, channel, kind, opensSession, connection, expectedAt, content);
/// Resets the content to an empty value of the type that matches the message's kind, unless it already has that type.
/// A Paxos message keeps a SentSlot, because Multi-Paxos sends the same kinds.
void ensureContentMatchesKind(MessageSent& message);
/// A cut link or a `hold` command blocked an in-flight message. The message stays blocked until a MessageReleased or
/// MessageDropped record refers to it.
struct MessageHeld {
    std::uint64_t sent;
};
QS_FIELDS(MessageHeld, sent);
/// A blocked message was unblocked, or the arrival time of an in-flight message changed.
struct MessageReleased {
    std::uint64_t sent;
    VirtualTime expectedAt;
};
QS_FIELDS(MessageReleased, sent, expectedAt);
/// The node received a message. `sent` is the sequence number of the message's MessageSent record, which is also this
/// record's cause.
struct MessageReceived {
    std::uint64_t sent;
    NodeId from;
    MessageKind kind;
    Channel channel;
};
QS_FIELDS(MessageReceived, sent, from, kind, channel);
struct MessageDropped {
    std::uint64_t sent;
    DropReason reason;
    Channel channel = Channel::Quorum;
};
QS_FIELDS(MessageDropped, sent, reason, channel);

struct ConnectionOpened {
    NodeId peer;
    Channel channel;
    std::uint32_t connection;
};
QS_FIELDS(ConnectionOpened, peer, channel, connection);
struct ConnectionClosed {
    NodeId peer;
    Channel channel;
    std::uint32_t connection;
};
QS_FIELDS(ConnectionClosed, peer, channel, connection);

struct TimerSet {
    TimerKind timer;
    VirtualTime due;
};
QS_FIELDS(TimerSet, timer, due);
struct TimerFired {
    TimerKind timer;
};
QS_FIELDS(TimerFired, timer);

/// The node appended a transaction to its log. The transaction is not durable yet.
struct TxnLogged {
    TxnRef txn;
    Zxid zxid;
};
QS_FIELDS(TxnLogged, txn, zxid);
/// Data became durable. In all cases, `txn` is the last durable transaction. `what` specifies the data:
/// - Txn: `txn` and all earlier transactions.
/// - Truncation: the log, truncated to `txn`.
/// - Snapshot: the state after `txn`.
/// - AcceptedEpoch, CurrentEpoch: `epoch`.
struct Persisted {
    PersistedKind what;
    Epoch epoch;
    TxnRef txn;
    Zxid zxid;
};
QS_FIELDS(Persisted, what, epoch, txn, zxid);

// --- Events emitted by the replicas --------------------------------------------------------------------------------

/// In Multi-Paxos, `leader` and `epoch` are the proposer and the round of the replica's current ballot.
struct RoleChanged {
    Role role;
    Phase phase;
    NodeId leader;
    Epoch epoch;
    Zxid lastZxid;
};
QS_FIELDS(RoleChanged, role, phase, leader, epoch, lastZxid);
struct VoteChanged {
    NodeId voteFor;
    Zxid zxid;
    Epoch peerEpoch;
    std::uint32_t round;
};
QS_FIELDS(VoteChanged, voteFor, zxid, peerEpoch, round);
/// The leader received FOLLOWERINFO from a quorum and proposed `epoch`.
struct EpochProposed {
    Epoch epoch;
};
QS_FIELDS(EpochProposed, epoch);
/// A quorum acknowledged the leader's NEWLEADER. `txn` is the last transaction of the epoch's initial history, and
/// `acks` holds the acknowledging nodes as NodeSet bits.
struct EpochEstablished {
    Epoch epoch;
    TxnRef txn;
    std::uint64_t acks;
};
QS_FIELDS(EpochEstablished, epoch, txn, acks);
struct SyncChosen {
    NodeId learner;
    SyncMode mode;
    Zxid zxid;
    std::uint32_t replayed;
};
QS_FIELDS(SyncChosen, learner, mode, zxid, replayed);
struct Proposed {
    TxnRef txn;
    Zxid zxid;
};
QS_FIELDS(Proposed, txn, zxid);
/// The leader received an ack from node `by`. The leader acknowledges its own proposal once the transaction is durable
/// in its log.
struct ProposalAcked {
    NodeId by;
    Zxid zxid;
};
QS_FIELDS(ProposalAcked, by, zxid);
/// The leader committed `txn`. `acks` holds the acknowledging nodes as NodeSet bits.
struct Committed {
    TxnRef txn;
    Zxid zxid;
    std::uint64_t acks;
};
QS_FIELDS(Committed, txn, zxid, acks);
/// The replica applied `txn` to its tree.
struct Applied {
    TxnRef txn;
    Zxid zxid;
    std::uint64_t digest = 0;  ///< digest of the tree after `txn`
};
QS_FIELDS(Applied, txn, zxid, digest);
/// A restart, TRUNC or SNAP reset the replica's tree to the state after `txn`, or to the empty tree if `txn` is 0.
struct TreeReset {
    TxnRef txn;
    Zxid zxid;
};
QS_FIELDS(TreeReset, txn, zxid);
/// The replica started serving clients, with its tree in the state after `txn`.
struct ServingStarted {
    Epoch epoch;
    TxnRef txn;
    Zxid zxid;
    std::uint64_t digest = 0;  ///< digest of the tree in memory
};
QS_FIELDS(ServingStarted, epoch, txn, zxid, digest);
struct ServingStopped {};
QS_FIELDS(ServingStopped);

struct ClientConnected {
    ConnectionId connection;
    bool external;
    /// The name of a built-in client, or the IP address of an external one. The simulator has no addresses.
    TextRef peer = {};
};
QS_FIELDS(ClientConnected, connection, external, peer);
struct ClientDisconnected {
    ConnectionId connection;
    /// Null if the connection had no session. If the reason is Phrase::SessionExpired, the session that the client has
    /// tried to resume.
    SessionId session;
    TextRef reason;
    SessionId unresumedSession = {};  ///< The session that the client has failed to resume on this connection, or null.
    std::uint32_t silenceMs = 0;      ///< The time since the server last received anything on the connection.
};
QS_FIELDS(ClientDisconnected, connection, session, reason, unresumedSession, silenceMs);
struct ClientCall {
    ConnectionId connection;
    SessionId session;
    std::int32_t xid;
    std::int32_t opcode;
    TextRef path;  ///< For a multi or multiRead, its operations. See multi_operations.h.
};
QS_FIELDS(ClientCall, connection, session, xid, opcode, path);
struct ClientReturn {
    ConnectionId connection;
    SessionId session;
    std::int32_t xid;
    std::int32_t opcode;
    tree::ErrorCode error;
    Zxid zxid;
    /// The tree::ContentHash of a successful response. It is 0 for an error, and may be 0 for an oversized response.
    std::uint64_t content = 0;
    /// The size of a response that a Java client rejects by default (see codec::MaxRequestFrameBytes), or else 0.
    std::uint32_t oversizedBytes = 0;
};
QS_FIELDS(ClientReturn, connection, session, xid, opcode, error, zxid, content, oversizedBytes);
/// A client sent an opcode that the server does not implement. The server returns error -6 (UNIMPLEMENTED).
struct UnsupportedOpcode {
    ConnectionId connection;
    SessionId session;
    std::int32_t opcode;
};
QS_FIELDS(UnsupportedOpcode, connection, session, opcode);
struct WatchSet {
    ConnectionId connection;
    SessionId session;
    tree::WatchKind kind;
    TextRef path;
};
QS_FIELDS(WatchSet, connection, session, kind, path);
struct WatchFired {
    ConnectionId connection;
    SessionId session;
    tree::WatchEventType type;
    TextRef path;
};
QS_FIELDS(WatchFired, connection, session, type, path);
/// removeWatches removed the connection's watches on `path`.
struct WatchRemoved {
    ConnectionId connection;
    SessionId session;
    tree::WatcherType type;
    TextRef path;
};
QS_FIELDS(WatchRemoved, connection, session, type, path);
/// The node started serving the session on `connection`. `resumed` is true for an existing session.
struct SessionOpened {
    ConnectionId connection;
    SessionId session;
    std::int32_t timeoutMs;
    bool resumed;
    Zxid lastZxidSeen = {};  ///< The last zxid that the client has seen, as reported in its connect request.
    std::int32_t requestedTimeoutMs = 0;  ///< The timeout in the connect request. The server may have limited it.
};
QS_FIELDS(SessionOpened, connection, session, timeoutMs, resumed, lastZxidSeen, requestedTimeoutMs);
/// The leader detected that the session timed out. A closeSession transaction follows.
struct SessionExpired {
    SessionId session;
};
QS_FIELDS(SessionExpired, session);

// --- Other driver and replica events -------------------------------------------------------------------------------

/// A built-in client received a response. External clients do not produce this record.
struct ResponseReceived {
    SessionId session;
    tree::ErrorCode error;
    Zxid zxid;  ///< The zxid in the reply header. Replies with zxid 0 are not recorded.
};
QS_FIELDS(ResponseReceived, session, error, zxid);
/// A built-in client abandoned a request because it lost the connection or its send timeout (client::ClientConfig)
/// expired.
struct RequestAbandoned {
    TextRef client;         ///< The client's name.
    std::uint64_t request;  ///< The 1-based request number, in the order of the client's commands.
    AbandonReason outcome;
};
QS_FIELDS(RequestAbandoned, client, request, outcome);
/// A process finished reading its disk at startup.
struct DiskRead {
    Zxid snapshot;       ///< The zxid of the loaded snapshot, or 0 if there is none.
    Zxid last;           ///< The last zxid in the history.
    std::uint32_t logs;  ///< The number of log files read.
    bool torn;           ///< The last log record was incomplete and was discarded.
    bool unfinished;     ///< Startup completed a truncation or snapshot installation that a crash had interrupted.
};
QS_FIELDS(DiskRead, snapshot, last, logs, torn, unfinished);
/// The process is exiting because a file operation failed, or because an injected fault crashed it between two file
/// operations. A server process also writes this record if it cannot open its quorum port.
struct DiskFailed {
    TextRef reason;
    bool unreadable = false;  ///< Startup failed because the disk could not be read.
};
QS_FIELDS(DiskFailed, reason, unreadable);
/// The disk lost durable data. This is outside the fault model (verification.md 3).
struct DiskLost {
    TextRef reason;
};
QS_FIELDS(DiskLost, reason);
/// The replica started saving a snapshot of its state at `zxid`.
struct SnapshotStarted {
    Zxid zxid;
};
QS_FIELDS(SnapshotStarted, zxid);
/// The replica rejected a message. The cause is that message's MessageReceived record.
struct PacketRejected {
    NodeId from;
    MessageKind kind;
    RejectReason reason;
};
QS_FIELDS(PacketRejected, from, kind, reason);
/// The client authenticated with an additional identity, given as its tree::identityHash. If skipACL is enabled, every
/// client is treated as the superuser as soon as it connects.
struct Authenticated {
    ConnectionId connection;
    SessionId session;
    std::uint64_t identity;
};
QS_FIELDS(Authenticated, connection, session, identity);
/// A setWatches request restored a watch after a reconnect. A WatchSet or WatchFired record for `path` normally
/// follows. Neither follows if the watch should fire but the client lacks READ permission.
struct WatchRestored {
    ConnectionId connection;
    SessionId session;
    tree::WatchKind kind;
    Zxid zxid;  ///< last zxid that the client has seen
    TextRef path;
};
QS_FIELDS(WatchRestored, connection, session, kind, zxid, path);
/// A replica without a leader entered (`on`) or left read-only mode. It serves reads from its history up to `zxid`,
/// including uncommitted transactions, so the usual read guarantees do not apply.
struct ReadOnlyChanged {
    bool on;
    Zxid zxid;
};
QS_FIELDS(ReadOnlyChanged, on, zxid);
/// The configurations that a replica uses, after a change or at startup. The sets are NodeSet bits, and a version is
/// the zxid that introduced the configuration. The first three fields describe the active configuration, which is
/// committed. While `proposedVersion` is not 0, the replica also needs a quorum of the proposed configuration. A record
/// without a node gives the version of the initial configuration.
struct ConfigurationChanged {
    std::uint64_t voters;
    std::uint64_t observers;
    Zxid version;
    std::uint64_t proposedVoters = 0;
    std::uint64_t proposedObservers = 0;
    Zxid proposedVersion = {};
};
QS_FIELDS(ConfigurationChanged, voters, observers, version, proposedVoters, proposedObservers, proposedVersion);
/// A command corrupted the files of a stopped node. `readable` is true if the node can still start from them.
struct DiskDamaged {
    TextRef what;
    bool readable;
};
QS_FIELDS(DiskDamaged, what, readable);
/// The network duplicated message `sent`. `copy` is the seq of the duplicate's MessageSent record.
struct MessageDuplicated {
    std::uint64_t sent;
    std::uint64_t copy;
    Channel channel = Channel::Quorum;
};
QS_FIELDS(MessageDuplicated, sent, copy, channel);
/// A free-form message for an event that has no dedicated type.
struct Notice {
    TextRef text;
};
QS_FIELDS(Notice, text);
/// A gap in the node's trace begins (`on`) or ends, because the recorder had stalled. A gap lacks the node's messages,
/// timers, transactions and requests. It still has the node's roles, connections, sessions and watches.
struct TraceGap {
    bool on;
};
QS_FIELDS(TraceGap, on);
/// The machine's wall clock has jumped, because somebody has set it or the machine was suspended. From now on, time 0
/// of the trace corresponds to `startUnixMs`, in milliseconds since 1970. The record has no node.
struct WallClockChanged {
    std::int64_t startUnixMs;
};
QS_FIELDS(WallClockChanged, startUnixMs);
/// The sites have been replaced. The record has no node.
struct SitesChanged {
    TextRef command;  ///< The `sites` command that defines them.
};
QS_FIELDS(SitesChanged, command);

/// The supervisor begins to shut down all servers, which ends the trace. The record has no node.
struct ClusterStopping {};
QS_FIELDS(ClusterStopping);

/// The session was open at the end of the cluster's previous run, and belonged to this client. The record has no node.
struct SessionInherited {
    SessionId session;
    std::int32_t timeoutMs;
    std::int64_t processId;  ///< This field and the following ones are those of command::NameClient.
    TextRef name;
    TextRef program;
    std::uint32_t processNumber = 0;
};
QS_FIELDS(SessionInherited, session, timeoutMs, processId, name, program, processNumber);

// --- Paxos events --------------------------------------------------------------------------------------------------

/// A proposer received a value from a client.
struct ValueSubmitted {
    TextRef value;
};
QS_FIELDS(ValueSubmitted, value);
/// A proposer started a ballot and is about to send PREPARE.
struct BallotStarted {
    Ballot ballot;
};
QS_FIELDS(BallotStarted, ballot);
/// A proposer received promises from a quorum and proposed `value`. If an acceptor had already accepted this value in
/// an earlier ballot, `reporter` is that acceptor and `from` is that ballot. `reporter` is None if no promise reported
/// an accepted value.
struct ValueProposed {
    Ballot ballot;
    TextRef value;
    Ballot from;
    NodeId reporter;
};
QS_FIELDS(ValueProposed, ballot, value, from, reporter);
/// A proposer abandoned a ballot because acceptor `by` promised a higher one.
struct BallotAbandoned {
    Ballot ballot;
    Ballot promised;
    NodeId by;
};
QS_FIELDS(BallotAbandoned, ballot, promised, by);
/// An acceptor persisted its promise not to accept ballots lower than `ballot`.
struct BallotPromised {
    Ballot ballot;
};
QS_FIELDS(BallotPromised, ballot);
/// An acceptor persisted an accepted proposal.
struct ValueAccepted {
    Ballot ballot;
    TextRef value;
};
QS_FIELDS(ValueAccepted, ballot, value);
/// A quorum of acceptors has persisted the proposal, although no node may know this yet. The event is recorded once per
/// value, at the acceptor that completes the quorum. `acceptors` is the NodeSet bit mask of the nodes that accepted
/// this ballot.
struct ValueChosen {
    Ballot ballot;
    TextRef value;
    std::uint64_t acceptors;
};
QS_FIELDS(ValueChosen, ballot, value, acceptors);
/// The node learned that the value is chosen. This knowledge is lost when the process exits.
struct ValueLearned {
    Ballot ballot;
    TextRef value;
};
QS_FIELDS(ValueLearned, ballot, value);
/// The state that an acceptor read from disk at startup. An unset ballot means that nothing was promised or accepted.
struct VotesRead {
    Ballot promised;
    Ballot accepted;
    TextRef value;
    bool isFaulty;  ///< the accepted proposal cannot be read
};
QS_FIELDS(VotesRead, promised, accepted, value, isFaulty);
// --- Event families ------------------------------------------------------------------------------------------------

/// A family of events, as a list of types.
template <class... Events>
struct EventFamily {
    template <class E>
    static constexpr bool Contains = (std::is_same_v<E, Events> || ...);
};

/// Commands, processes, faults, messages and timers.
using DriverEvents = EventFamily<CommandIssued, NodeStarted, NodeKilled, FaultChanged, MessageSent, MessageHeld,
                                 MessageReleased, MessageReceived, MessageDropped, MessageDuplicated, ConnectionOpened,
                                 ConnectionClosed, TimerSet, TimerFired, DiskRead, DiskFailed, DiskLost, DiskDamaged,
                                 Notice, TraceGap, WallClockChanged, SitesChanged, ClusterStopping, SessionInherited>;
/// The replicated log, its persistence and the resulting tree. Any protocol that replicates a transaction log emits
/// these events.
using LogEvents = EventFamily<TxnLogged, Persisted, SnapshotStarted, Proposed, Committed, Applied, TreeReset,
                              ServingStarted, ServingStopped>;
/// Clients, sessions and watches.
using ClientEvents = EventFamily<ClientConnected, ClientDisconnected, ClientCall, ClientReturn, UnsupportedOpcode,
                                 Authenticated, WatchSet, WatchFired, WatchRemoved, WatchRestored, SessionOpened,
                                 SessionExpired, ResponseReceived, RequestAbandoned>;
/// ZAB leader election, discovery and synchronization.
using ZabEvents = EventFamily<RoleChanged, VoteChanged, EpochProposed, EpochEstablished, SyncChosen, ProposalAcked,
                              PacketRejected, ReadOnlyChanged>;
using PaxosEvents = EventFamily<ValueSubmitted, BallotStarted, ValueProposed, BallotAbandoned, BallotPromised,
                                ValueAccepted, ValueChosen, ValueLearned, VotesRead>;
/// Multi-Paxos and Raft also emit RoleChanged. Multi-Paxos emits the Paxos events for ballots.
using SlotEvents = EventFamily<SlotProposed, SlotAccepted, SlotExecuted, RequestExecuted, VoteSaved, EntriesAppended,
                               FollowerProgressed, SnapshotInstalled>;
using RecipeEvents =
    EventFamily<SessionNamed, RecipeChanged, ClientLockChanged, ClientLearned, ResourceWritten, ClientChanged>;
using StoreEvents = EventFamily<VersionStored, TombstonePurged, VersionsRead, HandoffChanged, RequestDeclined>;
/// Dynamic reconfiguration. See MembershipTracker.
using MembershipEvents = EventFamily<ServerAdded, ServerRemoved, ConfigurationChanged>;

using RuleEvents = EventFamily<RuleApplied>;

template <class... A, class... B>
EventFamily<A..., B...> operator+(EventFamily<A...>, EventFamily<B...>);
template <class... E>
std::variant<E...> variantOf(EventFamily<E...>);
/// Any event. To add one, also give it a number in engine/trace/stream/event_numbers.def.
using Event = decltype(variantOf(DriverEvents() + LogEvents() + ClientEvents() + ZabEvents() + PaxosEvents() +
                                 RecipeEvents() + StoreEvents() + SlotEvents() + MembershipEvents() + RuleEvents()));

/// Matches any event type in the family F. A visitor overload that takes `const InFamily<F> auto&` serves as the
/// default for that family. An event that matches no overload is still a compile error.
template <class E, class F>
concept InFamily = F::template Contains<E>;

struct Record {
    std::uint64_t seq = 0;    ///< The sequence number. Starts at 1 and has no gaps.
    VirtualTime at;           ///< The event time. Never decreases as seq increases.
    std::uint64_t cause = 0;  ///< The seq of the record that caused this one, or 0 if there is none.
    /// The node on which the event occurred. None for commands, link and client faults, ResponseReceived and
    /// RecipeEvents.
    NodeId node;
    Event event;
};
static_assert(std::is_trivially_copyable_v<Record>);
static_assert(sizeof(Record) <= 96);

/// Returns the record's event if it has type E, or null otherwise.
template <class E>
const E* as(const Record& r) {
    return std::get_if<E>(&r.event);
}
/// Returns the record's event if it starts or ends a fault of this kind, or null otherwise.
inline const FaultChanged* asFault(const Record& r, FaultKind kind) {
    const auto* event = as<FaultChanged>(r);
    return event && event->kind == kind ? event : nullptr;
}

std::string_view toString(Channel v);
std::string_view toString(Role v);  ///< Returns the uppercase name, such as "LOOKING" or "DOWN".
std::string_view toString(ExitKind v);
using qs::toString;  // Keeps the overloads for IDs, MessageKind, Phase and TimerKind visible in this namespace.
std::string_view toString(EntryKind v);
std::string_view toString(PersistedKind v);
std::string_view toString(SyncMode v);
std::string_view toString(CommandSource v);
std::string_view toString(DropReason v);
std::string_view toString(RejectReason v);
Phrase phraseOf(RejectReason v);  ///< Returns Phrase{} for an invalid value.
std::string_view toString(AbandonReason v);
std::string_view toString(ClientProcessState v);  ///< Returns "running", "frozen" or "dead".
/// A replica's place in a protocol that has a leader.
struct NodeProgress {
    Role role = Role::Down;
    std::uint32_t term = 0;  ///< The epoch, or the round of a ballot.
    NodeId leader = {};      ///< Required only if ProtocolTraits::hasBallots.
    Zxid position = {};      ///< The last logged transaction, or the last executed slot of a request log.
};
/// Formats a replica's state for the `status` command: "2 following epoch 1 zxid 1:5 serving frozen",
/// "2 following ballot 1.3 slot 5 serving" or "2 down".
std::string formatNodeStatus(Protocol protocol, NodeId node, const NodeProgress& progress, bool serving, bool frozen);
/// Returns the name of the event's type, such as "MessageSent".
std::string_view eventName(const Event& event);

/// Whether the fault model allows messages on this channel to be lost or duplicated (verification.md 3).
constexpr bool isLossy(Channel channel) {
    return channel != Channel::Quorum;
}

/// Whether the message is a heartbeat (PING, DIGEST or HEARTBEAT). The GUI does not show heartbeats individually or
/// slow down playback for them.
bool isHeartbeat(MessageKind kind);

/// Whether the record shows that a leader has completed its recovery.
bool establishesLeader(const Record& record);

/// Returns the name of a client opcode, such as "getData", or "opcode 77" if it is unknown.
std::string opcodeName(std::int32_t opcode);

}  // namespace qs::trace
