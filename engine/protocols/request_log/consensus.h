// The interface between the request log and a consensus module, which decides only the order of the entries. The driver
// executes the effects that are defined in engine/protocols/common, and the replica handles the upcalls.
#pragma once

#include <algorithm>

#include "engine/base/membership.h"
#include "engine/base/protocol.h"
#include "engine/protocols/common/step.h"
#include "engine/protocols/request_log/replicated_state.h"

namespace qs::request_log {

struct Config {
    NodeId self;
    Membership membership;
    VirtualTime tickTime;
    /// How long a candidate waits for a quorum.
    VirtualTime initTimeout;
    /// How long a leader continues without a quorum, and a replica serves clients without a leader.
    VirtualTime syncTimeout;
    /// At most this many executed entries stay in memory for replicas that have fallen behind.
    std::size_t retainedEntryCount = 0;
    tree::ValidationOptions rules;  ///< The settings for the entries that this peer creates.
    ProtocolVariant variant = {};
    /// A leader stops proposing while its unchosen entries have this size, and a replica stops forwarding while its
    /// unexecuted requests have it. This bounds the data that a heartbeat or a response can be queued behind.
    std::size_t windowBytes = 1UZ << 20U;
    std::uint64_t randomSeed = 0;  ///< Differs between servers, and between the starts of one server.
    /// Whether to use the shortcuts of a server process that are not in the protocol's paper.
    bool isProduction = false;

    /// How long a replica waits for a silent leader before it looks for another. This is shorter than `syncTimeout`, so
    /// that clients stay connected while the leader is replaced.
    VirtualTime electionTimeout() const { return VirtualTime{syncTimeout.us / 2}; }
    /// At least four heartbeats fit into an election timeout, so one lost heartbeat starts no election.
    VirtualTime heartbeatInterval() const { return VirtualTime{std::min(tickTime.us / 2, syncTimeout.us / 8)}; }
    /// How much later a heartbeat must have been sent for a message that it has overtaken to count as lost.
    VirtualTime reorderingMargin() const { return VirtualTime{heartbeatInterval().us / 2}; }
    bool isVoter() const { return membership.voters.contains(self); }
    /// The voters and observers, without this peer.
    NodeSet otherMembers() const { return membership.allMembers().without(NodeSet::of(self)); }
    NodeSet otherVoters() const { return membership.voters.without(NodeSet::of(self)); }
};

/// What distinguishes the connections and the files of one protocol from those of the others.
struct Formats {
    Protocol protocol;
    std::string_view wireMagic;  ///< The first 8 bytes of a connection.
    /// Increase this whenever the wire format or the result of executing an entry changes. Replicas that execute
    /// entries differently would diverge, so they refuse to connect.
    std::int32_t rulesVersion = 0;
    const char* logFile;
    const char* snapshotFile;
    std::string_view snapshotMagic;  ///< The last character is the version of the format.
};

// --- The messages that every consensus module has ------------------------------------------------------------------

/// Passes a client's request to the leader.
struct Forward {
    RequestPtr request;
};
/// Lists the sessions that have been active since the sender's last report. It is not part of a heartbeat reply, which
/// waits for the sender's disk. For the same reason, it does not count as contact with the sender. (S-20)
struct SessionReport {
    std::vector<protocols::SessionTouch> touchedSessions;
};
/// Replaces the state of a replica that lacks entries which the sender no longer has.
struct Snapshot {
    std::shared_ptr<const ReplicatedState> state;
    Term term = {};  ///< The sender's term, if the receiver needs it.
};

// --- Inputs and effects --------------------------------------------------------------------------------------------

/// ConnectionDown reports that a peer is probably down, until the next ConnectionUp. Both only speed up recovery.
template <class Message>
using InputOf = std::variant<protocols::Received<Message>, protocols::TimerFired, protocols::Persisted,
                             protocols::ConnectionUp, protocols::ConnectionDown>;

/// Reports an executed slot while the peer is serving. One step can execute several slots, so the replica must respond
/// to clients from `tree`, which is the state right after this one.
struct Executed {
    EntryPtr entry;
    Execution execution;
    tree::Tree tree;
};
/// The replica may now accept clients, or must close their connections.
struct ServingChanged {
    bool isServing = false;
};
/// This peer has executed its Leads entry and accepts requests, or it has stepped down.
struct LeadershipChanged {
    bool isLeader = false;
};

/// A disk operation that replaces both the snapshot and the log. A module's DurableOp may include it.
template <class DurableState>
struct ReplaceState {
    std::shared_ptr<const DurableState> state;
};

template <class Message, class DurableOp>
using EffectOf = std::variant<protocols::Send<Message>, protocols::Persist<DurableOp>, protocols::SetTimer,
                              protocols::CancelTimer, protocols::Emit, Executed, ServingChanged, LeadershipChanged>;

/// The time of one step, and the list that receives its effects.
template <class Message, class DurableOp>
struct StepOf {
    VirtualTime now;
    std::int64_t wallMs = 0;  ///< The wall clock, in ms since 1970.
    std::vector<EffectOf<Message, DurableOp>>& out;
    bool reportsRules = true;  ///< A server that nobody traces saves that work.

    /// Sends a message once the disk write with the ID `afterPersistId` is durable. With the default of 0, the message
    /// is sent at once, and overtakes the messages that wait for the disk.
    void send(NodeId to, Message message, std::uint64_t afterPersistId = 0) const {
        out.push_back(
            protocols::Send<Message>{.to = to, .afterPersistId = afterPersistId, .message = std::move(message)});
    }

    /// Adds an event to the trace. The driver stores `txn` and `text`, and fills in the event's references to them.
    void emitEvent(trace::Event event, tree::TxnPtr txn = nullptr, std::optional<Text> text = {}) const {
        out.push_back(protocols::Emit{{event, std::move(txn), std::move(text)}});
    }

    /// Traces that the peer has applied a rule of engine/base/rules.def. See trace::applied().
    template <class... Values>
    void reportRule(RuleCase ruleCase, Values... values) const {
        if (reportsRules) emitEvent(trace::applied(ruleCase, values...));
    }

    /// Traces that the peer continues from `state`, which it has loaded or received instead of executing its entries.
    void emitTreeReset(const ReplicatedState& state) const {
        emitEvent(trace::TreeReset{.txn = {}, .zxid = state.tree.lastZxid()}, state.lastTxn);
    }

    /// Traces the execution of `entry`, which has led to `state`. `quorum` is the nodes that this peer has counted as
    /// the leader, or empty if it has learned the entry from another peer.
    void emitExecuted(const Entry& entry, const Execution& result, const ReplicatedState& state, NodeSet quorum) const {
        const Zxid zxid = result.txn->zxid;
        const Slot slot = zxid.value;
        emitEvent(trace::SlotExecuted{.slot = slot,
                                      .entry = entry.fingerprint(),
                                      .origin = entry.origin,
                                      .kind = entry.kind(),
                                      .hasEffect = result.hasEffect});

        const ClientRequest* request = entry.request();
        if (request && result.hasEffect && !request->id.isDirect()) {
            const RequestId& id = request->id;
            emitEvent(trace::RequestExecuted{.slot = slot, .server = id.server, .boot = id.boot, .number = id.number});
        }

        if (!quorum.empty()) emitEvent(trace::Committed{.txn = {}, .zxid = zxid, .acks = quorum.bits()}, result.txn);
        emitEvent(trace::Applied{.txn = {}, .zxid = zxid, .digest = state.tree.digest()}, result.txn);
    }
};

// --- The consensus module ------------------------------------------------------------------------------------------

/// The base of the class that describes a consensus module to the replica, the server and the simulator. That class
/// adds the following static members. multipaxos/consensus.h is an example, and documents the functions.
///
///   FileAndWireFormats   the Formats of the protocol
///   termOf(), firstRecoverableSlot(), DecodeMessage() and DecodeLog()
///
/// The functions describe(), entryOf() and encodeFrame() for a Message, describeDurable() and entryOf() for a
/// DurableOp, encodeRecords() and encodeLog() are found in the namespace of their argument. The Peer must keep the
/// timer TimerKind::Heartbeat running in every role, because the replica sends its SessionReport on that timer.
template <class PeerType, class MessageType, class DurableOpType, class DurableStateType>
struct ConsensusModule {
    using Peer = PeerType;
    using Message = MessageType;  ///< A variant that includes Forward, SessionReport and Snapshot.
    using DurableOp = DurableOpType;
    using DurableState = DurableStateType;
    using Received = protocols::Received<Message>;
    using Input = InputOf<Message>;
    using Send = protocols::Send<Message>;
    using Persist = protocols::Persist<DurableOp>;
    using Effect = EffectOf<Message, DurableOp>;
    using Step = StepOf<Message, DurableOp>;

    /// Returns the new state if the operation is a ReplaceState, or null otherwise.
    static const DurableState* replacementIn(const DurableOp& op) {
        constexpr bool CanReplaceState = std::is_constructible_v<DurableOp, ReplaceState<DurableState>>;
        if constexpr (CanReplaceState) {
            if (const auto* replace = std::get_if<ReplaceState<DurableState>>(&op)) return replace->state.get();
        }
        return nullptr;
    }
};

/// The content of a log file.
template <class DurableState>
struct DecodedLog {
    DurableState state;
    std::size_t validBytes = 0;  ///< The length of the file without its torn write, if any.
};

}  // namespace qs::request_log
