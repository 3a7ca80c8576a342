// The process of one simulated node. It wraps a protocol's state machine in protocol-independent types. Within
// engine/simulation/simulator, only process.* and storage.* refer to specific protocols (tests/tidy/layers.py).
#pragma once

#include <span>
#include <variant>

#include "engine/base/overload.h"
#include "engine/protocols/common/step.h"
#include "engine/protocols/eventual/store.h"
#include "engine/protocols/paxos/node.h"
#include "engine/server/replica/replica.h"
#include "engine/simulation/simulator/completions.h"
#include "engine/simulation/simulator/simulator.h"
#include "engine/trace/record/tables.h"

namespace qs::simulator {

using paxos::MaxValueBytes;

template <class... Consensus>
using MessageWith = std::variant<zab::PeerMessage, paxos::Message, eventual::Message, typename Consensus::Message...>;
template <class... Consensus>
using StateWith =
    std::variant<zab::DurableState, paxos::PaxosDurableState, eventual::Durable, typename Consensus::DurableState...>;
/// A message of any protocol.
using MessageContent = registry::WithConsensusModules<MessageWith>;
/// The state that a process starts with, as recovered by the protocol's storage (storage.h).
using StartupState = registry::WithConsensusModules<StateWith>;

/// A message between replicas. `content` is opaque to the network and the trace.
struct Message {
    trace::MessageSent sentEvent;  ///< The network fills in the receiver, connection and arrival time.
    tree::TxnPtr txn;              ///< The transaction that the message carries, or null.
    std::optional<Text> text;      ///< A text payload for the trace, such as a Paxos value.
    MessageContent content;
};
using Send = protocols::Send<Message>;
using paxos::Propose;
using replica::AdmitRequest;
using replica::ClientSlice;
using replica::DropResponse;
using replica::EnvironmentRequest;
using replica::ExpireSession;
using zab::PeerUnreachable;

/// The version of the configuration with which a simulated ensemble starts. It is not 0, because ZAB would replace such
/// a configuration in the first epoch.
inline constexpr Zxid InitialConfigurationVersion{1};
/// The configuration in a node's files. Null means the initial one.
using SavedConfiguration = zab::EnsemblePtr;
using ConfigurationChange = zab::EnsembleChanged;
/// Returns the configuration file of a server that is about to join `members`.
SavedConfiguration configurationForJoining(Membership members, NodeId server);
/// Returns the input that makes a leader replace the configuration `fromVersion`.
replica::Reconfigure reconfigureTo(const Membership& members, Zxid fromVersion);

/// The effects produced by one step of a protocol state machine, in order.
class EffectList {
public:
    /// Returns the messages of `sender` that a given state has in flight.
    static EffectList sentBeforeStart(NodeId sender, const GivenDisks& disks, const SimulatorConfig& config);

    /// Calls `handler` with each effect. The handler may move from the effect. An effect is a Send, an
    /// EnvironmentRequest, a ConfigurationChange, or a type from engine/protocols/common/step.h. A Persist carries the
    /// protocol's own operation type.
    template <class Handler>
    void forEach(const Handler& handler) {
        const overload pass{
            [&]<class Content>(protocols::Send<Content>& e) {
                trace::EmittedEvent sent = describe(e.message);
                Send packet{e.to, e.connection, e.afterPersistId,
                            Message{std::get<trace::MessageSent>(sent.event), std::move(sent.txn), std::move(sent.text),
                                    std::move(e.message)}};
                handler(packet);
            },
            // This effect never occurs, because a simulated replica always starts with its full history.
            [](zab::RestartReplica&) {},
            [&](auto& e) { handler(e); },
        };
        for (replica::Effect& effect : m_replicaEffects)
            std::visit(pass, effect);
        for (paxos::Effect& effect : m_paxosEffects)
            std::visit(pass, effect);
        for (eventual::Effect& effect : m_storeEffects)
            std::visit(pass, effect);
    }
    void clear() {
        m_replicaEffects.clear();
        m_paxosEffects.clear();
        m_storeEffects.clear();
    }

private:
    friend class SimulatedProcess;
    replica::Effects m_replicaEffects;
    paxos::Effects m_paxosEffects;
    eventual::Effects m_storeEffects;
};

/// The state of a process, as reported to commands and expectations.
struct ProcessStatus {
    trace::Role role = trace::Role::Down;
    std::uint64_t term = 0;  ///< Of two leaders, the newer one has the higher value.
    bool serving = false;
};

/// A fingerprint of the data that a process serves. Equal fingerprints mean equal data.
struct DataFingerprint {
    std::uint64_t digest = 0;
    Zxid zxid;  ///< The last applied transaction, or 0 if the protocol has no total order.
    bool operator==(const DataFingerprint&) const = default;
};

using ProtocolStateMachine = std::variant<replica::Replica, paxos::Node, eventual::Store>;

/// The process of one node, for any protocol. Copying it creates a checkpoint.
class SimulatedProcess {
public:
    /// `wallClockOffset` is how far the node's wall clock is ahead of true time. `now` is measured on the node's own
    /// clock.
    SimulatedProcess(const SimulatorConfig& config, NodeId self, VirtualTime wallClockOffset,
                     const StartupState& durable, const SavedConfiguration& saved, VirtualTime now);

    void start(EffectList& out);
    void step(protocols::Received<Message>&& received, VirtualTime now, EffectList& out);
    /// Passes an input to the state machine. The input is a command or a type from engine/protocols/common/step.h. A
    /// protocol ignores the inputs that it does not define.
    template <class Input>
    void step(Input&& input, VirtualTime now, EffectList& out) {
        if (auto* server = std::get_if<replica::Replica>(&m_machine)) {
            const auto feed = [&]<class Replication>(const Replication&) {
                using Own = typename Replication::Input;
                if constexpr (std::is_constructible_v<Own, Input>)
                    server->step(replica::Input(std::in_place_type<Own>, std::forward<Input>(input)), now,
                                 out.m_replicaEffects);
                else if constexpr (std::is_constructible_v<replica::Input, Input>)
                    server->step(std::forward<Input>(input), now, out.m_replicaEffects);
            };
            std::visit(feed, server->anyReplication());
        } else if (auto* paxosNode = std::get_if<paxos::Node>(&m_machine)) {
            if constexpr (std::is_constructible_v<paxos::Input, Input>)
                paxosNode->step(std::forward<Input>(input), out.m_paxosEffects);
        } else if constexpr (std::is_constructible_v<eventual::Input, Input>) {
            std::get<eventual::Store>(m_machine).step(std::forward<Input>(input), now, out.m_storeEffects);
        }
    }
    /// Returns the connections that the last step has paused, and that each need a ClientSlice.
    std::span<const ConnectionId> yieldedConnections() const {
        return replica() ? replica()->yieldedConnections() : std::span<const ConnectionId>();
    }
    /// See replica::Replica::gatedConnections().
    std::span<const ConnectionId> gatedConnections() const {
        return replica() ? replica()->gatedConnections() : std::span<const ConnectionId>();
    }
    /// See replica::Replica::holdRequests(). Does nothing unless the protocol has a leader.
    void holdRequests(const RequestPattern& pattern) {
        if (auto* server = std::get_if<replica::Replica>(&m_machine)) server->holdRequests(pattern);
    }
    /// Whether the process needs a ClientSlice that names no connection.
    bool hasDeferredWork() const { return replica() && replica()->hasDeferredWork(); }
    /// Sets how far the node's wall clock is ahead of true time.
    void setClock(const SimulatorConfig& config, VirtualTime wallClockOffset);

    ProcessStatus status() const;
    /// Describes the process for the `status` command.
    std::string describe(bool frozen) const;
    bool serving() const { return !replica() || replica()->serving(); }
    /// Whether other nodes can open connections to this one.
    bool isListening() const { return replica() && replica()->acceptsLearners(); }
    /// Returns the in-memory znode tree, or null if the protocol has none.
    const tree::Tree* tree() const;
    DataFingerprint dataFingerprint() const;
    /// Returns the response to a ZooKeeper four-letter command such as `stat`. `diskBytes` is the total size of the
    /// node's files.
    std::string describe(const EnvironmentRequest& request, std::uint64_t diskBytes) const;
    /// Returns a snapshot of the applied transactions, or null if the process is not serving or has applied a
    /// transaction after `zxid`. Requires ZAB.
    zab::SnapshotPtr snapshotUpTo(Zxid zxid) const;
    /// Returns the configurations that the process uses. Requires ZAB without weights or groups.
    ConfigurationChange configuration() const {
        return {replica()->peer().core().ensemble(), replica()->peer().core().proposedEnsemble()};
    }
    /// Returns null unless the protocol has a leader.
    const replica::Replica* replica() const { return std::get_if<replica::Replica>(&m_machine); }

private:
    const eventual::Store* store() const { return std::get_if<eventual::Store>(&m_machine); }

    ProtocolStateMachine m_machine;
    Protocol m_protocol;
    bool m_isRestart;
};

/// Returns the settings of a replica that starts at `now` on its own clock.
replica::ReplicaConfig replicaConfigOf(const SimulatorConfig& config, NodeId self, VirtualTime wallClockOffset,
                                       const SavedConfiguration& saved, VirtualTime now);

/// The share of a link that a message takes.
struct WireSize {
    std::size_t bytes = 0;  ///< The size of a server's encoding. 0 for a protocol that has no server.
    /// False if the message does not delay later ones, because a server sends it on another connection or in pieces.
    bool blocksLink = false;
};
WireSize wireSizeOf(const Message& message);
/// Returns true if the message carries a transaction or a proposed request that changes a znode matching `pattern`.
bool affectsPath(const Message& message, std::string_view pattern);
/// Returns true if the message is part of creating a session. `known` must contain the ensemble's transactions.
bool opensSession(const Message& message, const trace::Interner& known);
/// Returns the election and sync time limits for an ensemble with this configuration.
TimeLimits timeLimitsOf(const SimulatorConfig& config);
/// Compares the histories of two given disks as the elections of ZAB and Raft do.
bool wouldVoteFor(NodeId voter, NodeId candidate, const Standings& standings, Protocol protocol);

}  // namespace qs::simulator
