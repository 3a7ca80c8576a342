// The trace record: one small, trivially copyable value for each thing that happens in an ensemble, with its cause. The
// window and the checks derive the state of the ensemble from its records. Texts and transactions are indices into
// tables (tables.h). The state machines of the replicas emit events; their driver (sim/ or host/) adds seq, time, node
// and cause. The id of a message is the seq of its MessageSent record. The trace of a single server process differs in
// some points, see control/channel.h.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <type_traits>
#include <variant>

#include "engine/base/ballot.h"
#include "engine/base/command_enums.h"
#include "engine/base/ids.h"
#include "engine/base/message_kind.h"
#include "engine/base/overload.h"
#include "engine/base/text.h"
#include "engine/base/timer_kind.h"
#include "engine/base/virtual_time.h"
#include "engine/trace/record/field_list.h"
#include "engine/trace/record/recipe_events.h"
#include "engine/trace/record/store_events.h"
#include "engine/zookeeper/tree/txn.h"
#include "engine/zookeeper/tree/watch_table.h"

namespace qs::trace {

/// The way that a message travels. What can happen to a single message is decided by its channel.
enum class Channel : std::uint8_t {
    Quorum,    ///< a connection: first in, first out; messages are lost only with the whole connection
    Election,  ///< votes, in order; some may be lost or come twice
    Datagram,  ///< single messages, which may be lost, come twice and overtake each other
};
enum class Role : std::uint8_t { Down, Looking, Following, Leading, Observing };
enum class Phase : std::uint8_t { None, Election, Discovery, Synchronization, Broadcast };
using qs::MessageKind;
using qs::TimerKind;
enum class DurableKind : std::uint8_t { Txn, Truncation, Snapshot, AcceptedEpoch, CurrentEpoch };
/// A fault of a disk, or Ok: none. Full: no space (ENOSPC). Failing: a sync fails (EIO). Lying: syncs do nothing. Slow:
/// a sync takes a multiple of its time. Held: a sync ends on command. NoFiles: no file can be created (EMFILE). Short:
/// write(2) takes a part of the bytes.
enum class DiskState : std::uint8_t { Ok, Full, Failing, Lying, Slow, Held, NoFiles, Short };
enum class SyncMode : std::uint8_t { Diff, Trunc, Snap };
enum class CommandSource : std::uint8_t { User, Scenario, ExternalClient, Campaign };
enum class DropReason : std::uint8_t { ConnectionBroken, ReceiverDown, Superseded, Lost };
using command::LatencyDistribution;
enum class LinkState : std::uint8_t { Up, Cut };
/// Reason why a replica refused a message.
enum class RejectReason : std::uint8_t {
    Stale,         ///< the connection is closed, or the receiver has left the role that the message is for
    OutOfOrder,    ///< the protocol does not allow the packet at this point
    Inconsistent,  ///< the message does not fit the receiver's own history, configuration or ensemble
    LowEpoch,      ///< LEADERINFO: the epoch is below the receiver's acceptedEpoch, or an observer's currentEpoch
    NonVoter,      ///< Notification: the sender is not a voter, or its vote names no voter
    NotLooking,    ///< Notification: neither sender nor receiver is LOOKING
};
/// Outcome of a request that a client of this program gave up. All but Unknown: the client had never sent it, so it was
/// not and will not be carried out. The enumerator says why the node gave no service then.
enum class AbandonReason : std::uint8_t {
    Unknown,   ///< the connection was lost after the request was sent: it may or may not be carried out
    NoServer,  ///< the node is dead or frozen
    NoQuorum,  ///< the node reaches no quorum
    NoLeader,  ///< the node reaches a quorum, and has no leader yet
};

// --- Events written by the driver ----------------------------------------------------------------------------------

struct CommandIssued {
    CommandSource source;
    TextRef text;
};
QS_FIELDS(CommandIssued, source, text);
struct NodeStarted {
    std::uint32_t incarnation;
};
QS_FIELDS(NodeStarted, incarnation);
struct NodeKilled {
    std::uint32_t incarnation;
    bool powerFailure = false;  ///< power failure of the whole computer: peers and clients see no connection closed
};
QS_FIELDS(NodeKilled, incarnation, powerFailure);
struct NodeFrozen {};
QS_FIELDS(NodeFrozen);
struct NodeThawed {};
QS_FIELDS(NodeThawed);
/// The direction `from` -> `to` of a link was cut or healed. A cut direction holds its bytes until it is healed.
struct LinkChanged {
    NodeId from;
    NodeId to;
    LinkState state;
};
QS_FIELDS(LinkChanged, from, to, state);

/// Content of a Notification.
struct SentVote {
    Zxid zxid;            ///< last logged zxid of the candidate
    Epoch epoch;          ///< peerEpoch of the vote
    std::uint32_t round;  ///< election round
    Role senderRole;
    NodeId voteFor;  ///< leader voted for; no node: the sender is an observer and only asks for votes
};
QS_FIELDS(SentVote, zxid, epoch, round, senderRole, voteFor);
/// Content of a packet on a ZAB quorum connection.
struct SentPacket {
    Zxid zxid;
    /// Epoch of the packet; 0 for DIFF, TRUNC, SNAP, SNAPDATA, PING and packets without a zxid. ACKEPOCH: currentEpoch
    /// in the packet; 0: none.
    Epoch epoch;
    std::uint32_t touches;  ///< PING: number of sessions touched
    TxnRef txn;             ///< PROPOSAL, INFORM: transaction in the packet
};
QS_FIELDS(SentPacket, zxid, epoch, touches, txn);
/// Content of a message of Paxos.
struct SentBallot {
    Ballot ballot;  ///< no ballot: ASK, or ACCEPTED from an acceptor that has accepted nothing
    /// PROMISE: ballot of the accepted proposal that it reports; no ballot: it reports none. REJECT: the promised
    /// ballot.
    Ballot other;
    TextRef value;        ///< value of the proposal in the message, for PROMISE of the reported one; 0: none
    bool isFaulty;        ///< PROMISE: the acceptor cannot read what it has accepted, so the promise does not count
    bool requestsBallot;  ///< ASK: the learner asks a proposer for a ballot, not an acceptor for its vote
};
QS_FIELDS(SentBallot, ballot, other, value, isFaulty, requestsBallot);
struct MessageSent {
    NodeId to;
    Channel channel;
    MessageKind kind;
    bool opensSession;  ///< the message asks to open a session, or carries, acknowledges or commits its transaction
    std::uint32_t connection;  ///< number of the quorum connection; 0 for a Notification
    /// Time of arrival, unless a later MessageHeld or MessageReleased changes it. It is never() if a cut or a hold
    /// stops the message, or if a vote waits for a connection.
    VirtualTime expectedAt;
    /// Invariant: the alternative that setContentFor() chooses for `kind`.
    std::variant<SentVote, SentPacket, SentBallot, SentVersion> content;

    const SentVote* vote() const { return std::get_if<SentVote>(&content); }
    const SentPacket* packet() const { return std::get_if<SentPacket>(&content); }
    const SentBallot* ballot() const { return std::get_if<SentBallot>(&content); }
    const SentVersion* version() const { return std::get_if<SentVersion>(&content); }
    /// Zxid of the vote, of the packet or of the version; 0: it names none.
    Zxid zxid() const {
        return vote() ? vote()->zxid : packet() ? packet()->zxid : version() ? version()->zxid : Zxid{};
    }
    /// Transaction in the message; 0: none.
    TxnRef txn() const { return packet() ? packet()->txn : version() ? version()->txn : TxnRef{}; }
};
QS_FIELDS(MessageSent, to, channel, kind, opensSession, connection, expectedAt, content);
/// Gives the message empty content of the type that messages of its kind have, unless it has content of that type.
void setContentFor(MessageSent& message);
/// A cut or a hold stopped a message in flight. The message waits for a MessageReleased or a MessageDropped.
struct MessageHeld {
    std::uint64_t sent;
};
QS_FIELDS(MessageHeld, sent);
/// A held or waiting message travels on, or a message in flight gets another time of arrival.
struct MessageReleased {
    std::uint64_t sent;
    VirtualTime expectedAt;
};
QS_FIELDS(MessageReleased, sent, expectedAt);
/// The node received the message whose MessageSent record is `sent`; that record is also the cause.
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

/// The node appends a transaction to its log; the transaction is not durable yet.
struct TxnLogged {
    TxnRef txn;
    Zxid zxid;
};
QS_FIELDS(TxnLogged, txn, zxid);
/// Something became durable. Txn: `txn` and everything before it. Truncation: the log, cut back to `txn`. Snapshot: the
/// state after `txn`. AcceptedEpoch, CurrentEpoch: `epoch`. In each case the durable history ends with `txn`.
struct Persisted {
    DurableKind what;
    Epoch epoch;
    TxnRef txn;
    Zxid zxid;
};
QS_FIELDS(Persisted, what, epoch, txn, zxid);

// --- Events emitted by the replicas --------------------------------------------------------------------------------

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
/// Leader: a quorum of FOLLOWERINFO arrived; `epoch` is the new epoch.
struct EpochProposed {
    Epoch epoch;
};
QS_FIELDS(EpochProposed, epoch);
/// Leader: a quorum acknowledged NEWLEADER. `txn`: end of the epoch's initial history. `acks`: NodeSet bits of the
/// nodes that acknowledged.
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
/// Leader: `by` acknowledged the proposal. If `by` is the leader itself, the transaction has become durable in the
/// leader's own log.
struct ProposalAcked {
    NodeId by;
    Zxid zxid;
};
QS_FIELDS(ProposalAcked, by, zxid);
/// The leader decided to commit `txn`. `acks`: NodeSet bits of the nodes that acknowledged it.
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
/// A restart, TRUNC or SNAP replaced the replica's tree by the state after `txn` (0: the empty tree).
struct TreeReset {
    TxnRef txn;
    Zxid zxid;
};
QS_FIELDS(TreeReset, txn, zxid);
/// The replica begins to serve clients; its tree is the state after `txn`.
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
};
QS_FIELDS(ClientConnected, connection, external);
struct ClientDisconnected {
    ConnectionId connection;
    SessionId session;
    TextRef reason;
};
QS_FIELDS(ClientDisconnected, connection, session, reason);
struct ClientCall {
    ConnectionId connection;
    SessionId session;
    std::int32_t xid;
    std::int32_t opcode;
    TextRef path;
};
QS_FIELDS(ClientCall, connection, session, xid, opcode, path);
struct ClientReturn {
    ConnectionId connection;
    SessionId session;
    std::int32_t xid;
    std::int32_t opcode;
    tree::ErrorCode error;
    Zxid zxid;
    std::uint64_t content = 0;  ///< tree::ContentHash of an answer without error; 0: an error
};
QS_FIELDS(ClientReturn, connection, session, xid, opcode, error, zxid, content);
/// A client request with an opcode that the server does not implement; answered with error -6 (UNIMPLEMENTED).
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
/// The node serves the session on `connection` from here on. `resumed`: the session existed before.
struct SessionOpened {
    ConnectionId connection;
    SessionId session;
    std::int32_t timeoutMs;
    bool resumed;
    Zxid lastZxidSeen = {};  ///< last zxid that the client has seen, as it says when it connects
};
QS_FIELDS(SessionOpened, connection, session, timeoutMs, resumed, lastZxidSeen);
/// Leader: the session was silent for longer than its timeout; a closeSession transaction follows.
struct SessionExpired {
    SessionId session;
};
QS_FIELDS(SessionExpired, session);

// --- Other driver and replica events -------------------------------------------------------------------------------

/// A client run by this program received a reply. Clients of other programs leave no such record.
struct ResponseReceived {
    SessionId session;
    tree::ErrorCode error;
    Zxid zxid;  ///< zxid in the reply header; a reply with zxid 0 leaves no record
};
QS_FIELDS(ResponseReceived, session, error, zxid);
/// A client run by this program has ended a request to the node without a reply: it lost the connection, or its
/// patience (client::ClientConfig) was over.
struct RequestAbandoned {
    TextRef client;         ///< name of the client
    std::uint64_t request;  ///< number of the request: 1, 2 ... in the order of the client's commands
    AbandonReason outcome;
};
QS_FIELDS(RequestAbandoned, client, request, outcome);
/// A starting process has read its disk.
struct DiskRead {
    Zxid snapshot;       ///< zxid of the snapshot that was loaded; 0: none
    Zxid last;           ///< last zxid of the history
    std::uint32_t logs;  ///< number of log files read
    bool torn;           ///< the last log record was incomplete and is dropped
    bool unfinished;     ///< a crash had interrupted a truncation or a snapshot installation; the start completed it
};
QS_FIELDS(DiskRead, snapshot, last, logs, torn, unfinished);
/// The process ends because a file operation failed, or because a fault ended it between two file operations. A server
/// process also writes this record if it cannot open its quorum port.
struct DiskFailed {
    TextRef reason;
    bool unreadable = false;  ///< a start failed because it could not read the disk
};
QS_FIELDS(DiskFailed, reason, unreadable);
/// A command gave the disk one more fault, or ended all: Ok. `factor`: for Slow, how many times as long a sync takes.
struct DiskChanged {
    DiskState state;
    std::uint32_t factor;
};
QS_FIELDS(DiskChanged, state, factor);
/// The disk lost data that had been durable: a fault outside the model (verification.md 3).
struct DiskLost {
    TextRef reason;
};
QS_FIELDS(DiskLost, reason);
/// The replica begins to save a snapshot of its state at `zxid`.
struct SnapshotStarted {
    Zxid zxid;
};
QS_FIELDS(SnapshotStarted, zxid);
/// A hold on messages from `from` to `to` begins (`on`) or ends. It covers the messages of `kind`, or of every kind but
/// END if `anyKind`; only those with `zxid`, unless that is 0; only those about `path`, unless that is empty.
struct HoldChanged {
    NodeId from;
    NodeId to;
    bool on;
    bool anyKind;
    MessageKind kind;
    Zxid zxid;
    TextRef path;
};
QS_FIELDS(HoldChanged, from, to, on, anyKind, kind, zxid, path);
/// Each message from `from` to `to` takes `by` longer; with a `spread`, `by` is the mean. 0 ends the delay.
struct LinkDelayed {
    NodeId from;
    NodeId to;
    VirtualTime by;
    LatencyDistribution distribution;
};
QS_FIELDS(LinkDelayed, from, to, by, distribution);
/// No message from `from` to `to` arrives before `until`.
struct LinkClogged {
    NodeId from;
    NodeId to;
    VirtualTime until;
};
QS_FIELDS(LinkClogged, from, to, until);
/// The node spends `cost` on each event that it handles from here on; 0 is the normal speed.
struct NodeSlowed {
    VirtualTime cost;
};
QS_FIELDS(NodeSlowed, cost);
/// The node's wall clock is `ahead` of the true time (negative: behind it), and its clocks run at `perMille`
/// thousandths of the true speed.
struct ClockChanged {
    VirtualTime offset;
    std::uint32_t perMille;
};
QS_FIELDS(ClockChanged, offset, perMille);
/// The replica refused the message whose MessageReceived record is the cause.
struct PacketRejected {
    NodeId from;
    MessageKind kind;
    RejectReason reason;
};
QS_FIELDS(PacketRejected, from, kind, reason);
/// The client of the connection proved one more identity. `identity`: its tree::identityHash. A server with skipACL
/// counts every client as the superuser, from the start of the connection.
struct Authenticated {
    ConnectionId connection;
    SessionId session;
    std::uint64_t identity;
};
QS_FIELDS(Authenticated, connection, session, identity);
/// A setWatches request names a watch that the client held before it reconnected. A WatchSet or a WatchFired for `path`
/// follows, or neither if an event is due and the client lacks READ permission.
struct WatchRestored {
    ConnectionId connection;
    SessionId session;
    tree::WatchKind kind;
    Zxid zxid;  ///< last zxid that the client has seen
    TextRef path;
};
QS_FIELDS(WatchRestored, connection, session, kind, zxid, path);
/// A replica without a leader begins (`on`) or ends read-only mode. It answers reads from its history up to `zxid`,
/// committed or not; the guarantees for reads do not hold for these answers.
struct ReadOnlyChanged {
    bool on;
    Zxid zxid;
};
QS_FIELDS(ReadOnlyChanged, on, zxid);
/// A command damaged the files of a stopped node. `readable`: the next start will accept them.
struct DiskDamaged {
    TextRef what;
    bool readable;
};
QS_FIELDS(DiskDamaged, what, readable);
/// With `on`, an expired timer of the node waits until a command fires it; otherwise timers fire by themselves again.
struct TimersHeld {
    bool on;
};
QS_FIELDS(TimersHeld, on);
/// The network carries the message `sent` a second time; `copy` is the MessageSent record of the second copy.
struct MessageDuplicated {
    std::uint64_t sent;
    std::uint64_t copy;
    Channel channel = Channel::Quorum;
};
QS_FIELDS(MessageDuplicated, sent, copy, channel);
/// A remark in words, for an event without a type of its own.
struct Notice {
    TextRef text;
};
QS_FIELDS(Notice, text);

// --- Paxos events --------------------------------------------------------------------------------------------------

/// Proposer: a client has handed it a value.
struct ValueSubmitted {
    TextRef value;
};
QS_FIELDS(ValueSubmitted, value);
/// Proposer: begins a ballot, and will ask the acceptors for promises.
struct BallotStarted {
    Ballot ballot;
};
QS_FIELDS(BallotStarted, ballot);
/// Proposer: a quorum has promised, and `value` goes out in the ballot. `reporter`: the acceptor whose promise
/// prescribes the value, because it has accepted it in the ballot `from`; no node: the proposer was free to choose.
struct ValueProposed {
    Ballot ballot;
    TextRef value;
    Ballot from;
    NodeId reporter;
};
QS_FIELDS(ValueProposed, ballot, value, from, reporter);
/// Proposer: gives up a ballot, because the acceptor `by` has promised a higher one.
struct BallotAbandoned {
    Ballot ballot;
    Ballot promised;
    NodeId by;
};
QS_FIELDS(BallotAbandoned, ballot, promised, by);
/// Acceptor: its promise to accept nothing below `ballot` holds from here on, and is on disk.
struct BallotPromised {
    Ballot ballot;
};
QS_FIELDS(BallotPromised, ballot);
/// Acceptor: the accepted proposal is on disk.
struct ValueAccepted {
    Ballot ballot;
    TextRef value;
};
QS_FIELDS(ValueAccepted, ballot, value);
/// A quorum has the proposal on disk, whether or not anybody knows. Written once for each value, at the acceptor that
/// completes the quorum. `acceptors`: NodeSet bits of those that have accepted in this ballot.
struct ValueChosen {
    Ballot ballot;
    TextRef value;
    std::uint64_t acceptors;
};
QS_FIELDS(ValueChosen, ballot, value, acceptors);
/// The node knows from here on that the value is chosen, until its process ends.
struct ValueLearned {
    Ballot ballot;
    TextRef value;
};
QS_FIELDS(ValueLearned, ballot, value);
/// Acceptor: what a starting process has found on its disk. No ballot: it has promised or accepted nothing.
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
struct Family {
    template <class E>
    static constexpr bool Has = (std::is_same_v<E, Events> || ...);
};

/// Commands, processes, computers, links, messages and timers.
using DriverEvents =
    Family<CommandIssued, NodeStarted, NodeKilled, NodeFrozen, NodeThawed, NodeSlowed, ClockChanged, LinkChanged,
           HoldChanged, LinkDelayed, LinkClogged, MessageSent, MessageHeld, MessageReleased, MessageReceived,
           MessageDropped, MessageDuplicated, ConnectionOpened, ConnectionClosed, TimerSet, TimerFired, TimersHeld,
           DiskRead, DiskFailed, DiskLost, DiskChanged, DiskDamaged, Notice>;
/// The replicated log, its way to the disk, and the tree that follows from it. Any protocol that replicates a log of
/// transactions emits these.
using LogEvents = Family<TxnLogged, Persisted, SnapshotStarted, Proposed, Committed, Applied, TreeReset, ServingStarted,
                         ServingStopped>;
/// Clients, sessions and watches.
using ClientEvents =
    Family<ClientConnected, ClientDisconnected, ClientCall, ClientReturn, UnsupportedOpcode, Authenticated, WatchSet,
           WatchFired, WatchRemoved, WatchRestored, SessionOpened, SessionExpired, ResponseReceived, RequestAbandoned>;
/// Elections, discovery and synchronization of ZAB.
using ZabEvents = Family<RoleChanged, VoteChanged, EpochProposed, EpochEstablished, SyncChosen, ProposalAcked,
                         PacketRejected, ReadOnlyChanged>;
using PaxosEvents = Family<ValueSubmitted, BallotStarted, ValueProposed, BallotAbandoned, BallotPromised, ValueAccepted,
                           ValueChosen, ValueLearned, VotesRead>;
using RecipeEvents =
    Family<SessionNamed, RecipeChanged, ClientLockChanged, ClientLearned, ResourceWritten, ClientChanged>;
using StoreEvents = Family<VersionStored, TombstonePurged, VersionsRead, HandoffChanged, RequestDeclined>;
/// Faults between clients and nodes. They stand last, so that files with earlier events can still be read.
using ClientFaultEvents = Family<ClientLinkChanged>;

template <class... A, class... B>
Family<A..., B...> operator+(Family<A...>, Family<B...>);
template <class... E>
std::variant<E...> anyOf(Family<E...>);
/// Any event. A further protocol adds its family to the sum.
using Event = decltype(anyOf(DriverEvents() + LogEvents() + ClientEvents() + ZabEvents() + PaxosEvents() +
                             RecipeEvents() + StoreEvents() + ClientFaultEvents()));

/// An event of the family F. In an overload set for std::visit, a function that takes `const Of<F> auto&` answers every
/// event of the family that has no function of its own; an event of a family without an answer does not compile.
template <class E, class F>
concept InFamily = F::template Has<E>;

struct Record {
    std::uint64_t seq = 0;    ///< number of the record: 1, 2, 3 ... without a hole
    VirtualTime at;           ///< time of the event; never decreases with seq
    std::uint64_t cause = 0;  ///< seq of the record that led to this one; 0: none
    NodeId node;  ///< node of the event; none for commands, faults of links and clients, ResponseReceived, RecipeEvents
    Event event;
};
static_assert(std::is_trivially_copyable_v<Record>);
static_assert(sizeof(Record) <= 96);

/// The event of type E, or null.
template <class E>
const E* as(const Record& r) {
    return std::get_if<E>(&r.event);
}

std::string_view toString(Channel v);
std::string_view toString(Role v);  ///< "LOOKING", "FOLLOWING", "LEADING", "OBSERVING", "DOWN"
std::string_view toString(Phase v);
using qs::toString;  // toString() of ids, MessageKind and TimerKind
std::string_view toString(DurableKind v);
std::string_view toString(DiskState v);  ///< "ok", "full", "failing", "lying", "slow", "held", "nofiles", "short"
std::string_view toString(SyncMode v);
std::string_view toString(CommandSource v);
std::string_view toString(DropReason v);
std::string_view toString(LinkState v);
std::string_view toString(RejectReason v);
Phrase phraseOf(RejectReason v);  ///< the reason in words; Phrase{}: the value is none of the enum
std::string_view toString(AbandonReason v);
std::string_view toString(ClientProcessState v);  ///< "running", "frozen", "dead"
/// State of one replica as the command `status` prints it: "2 following epoch 1 zxid 1:5 serving frozen"; "2 down".
std::string formatNodeStatus(NodeId node, Role role, Epoch epoch, Zxid lastZxid, bool serving, bool frozen);
/// Name of the event's type, such as "MessageSent".
std::string_view eventName(const Event& event);

/// Whether the fault model allows that single messages of the channel are lost or come twice (verification.md 3).
constexpr bool isLossy(Channel channel) {
    return channel != Channel::Quorum;
}

/// True for PING and DIGEST. Views hide heartbeats or only count them, and the automatic slow motion ignores them.
bool isHeartbeat(MessageKind kind);

/// Name of a client opcode ("getData", "opcode 77").
std::string opcodeName(std::int32_t opcode);

}  // namespace qs::trace
