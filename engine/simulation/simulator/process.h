// The process of one simulated node: the state machine of a protocol behind types that know none. In
// engine/simulation/simulator only process.* and storage.* name a protocol (tests/tidy/layers.py).
#pragma once

#include <variant>
#include <vector>

#include "engine/base/overload.h"
#include "engine/protocols/common/step.h"
#include "engine/protocols/eventual/store.h"
#include "engine/protocols/paxos/node.h"
#include "engine/server/replica/replica.h"
#include "engine/simulation/simulator/lab.h"
#include "engine/trace/record/tables.h"

namespace qs::sim {

/// Content: a message as its protocol has it. Durable: the state with which a process starts, as the storage of its
/// protocol has read it (storage.h).
using Content = std::variant<zab::PeerMessage, paxos::Message, eventual::Message>;
using Durable = std::variant<zab::DurableState, paxos::Durable, eventual::Durable>;

/// A message between replicas. The network and the trace read only what it says.
struct Message {
    trace::MessageSent said;   ///< without receiver, connection and time of arrival, which the network adds
    tree::TxnPtr txn;          ///< the transaction in the message; null: none
    std::optional<Text> text;  ///< the text in the message, such as a value of Paxos
    Content content;
};
using Send = machine::Send<Message>;
using node::AskSurroundings;
using node::ExpireSession;
using paxos::Propose;

/// The effects of one step, in order.
class Effects {
public:
    /// Calls `carryOut` with each effect, which it may move from: Send, AskSurroundings, or one of
    /// engine/protocols/common/step.h, with the protocol's own type in a Persist.
    template <class CarryOut>
    void forEach(const CarryOut& carryOut) {
        const auto pass = [&](auto& e) { carryOut(e); };
        const auto send = [&](auto& e) {
            Send packet = packed(e);
            carryOut(packet);
        };
        for (node::Effect& effect : m_ofReplica) {
            std::visit(overload{
                           [&](zab::Send& e) { send(e); },
                           [](zab::EnsembleChanged&) {},  // simulated ensembles are never reconfigured
                           [](zab::StartAgain&) {},  // never sent: a simulated replica starts with its whole history
                           pass,
                       },
                       effect);
        }
        for (paxos::Effect& effect : m_ofPaxos)
            std::visit(overload{[&](paxos::Send& e) { send(e); }, pass}, effect);
        for (eventual::Effect& effect : m_ofStore)
            std::visit(overload{[&](eventual::Send& e) { send(e); }, pass}, effect);
    }
    void clear() {
        m_ofReplica.clear();
        m_ofPaxos.clear();
        m_ofStore.clear();
    }

private:
    friend class ReplicaProcess;
    friend class PaxosProcess;
    friend class StoreProcess;
    static Send packed(zab::Send& send);
    static Send packed(paxos::Send& send);
    static Send packed(eventual::Send& send);
    node::Effects m_ofReplica;
    paxos::Effects m_ofPaxos;
    eventual::Effects m_ofStore;
};

/// State of a process, as commands, expectations and the command `status` ask for it.
struct Status {
    trace::Role role = trace::Role::Down;
    Epoch epoch;
    Zxid lastZxid;  ///< zxid of the last logged transaction
    bool serving = false;
};

/// The data that a process serves: equal for two processes exactly if the data are.
struct Held {
    std::uint64_t digest = 0;
    Zxid zxid;  ///< last transaction in the data; 0: the data have no order
    bool operator==(const Held&) const = default;
};

/// Runs node::Replica: ZAB, with sessions and watches around it. The functions are those of Process.
class ReplicaProcess {
public:
    ReplicaProcess(const LabConfig& config, NodeId self, VirtualTime wallAhead, const zab::DurableState& durable,
                   VirtualTime now);

    void start(Effects& out) { m_replica.start(out.m_ofReplica); }
    template <class Input>
    void step(Input&& input, VirtualTime now, Effects& out) {
        m_replica.step(unpacked(std::forward<Input>(input)), now, out.m_ofReplica);
    }
    void step(Propose&&, VirtualTime, Effects&) {}
    void setClock(const LabConfig& config, VirtualTime wallAhead);

    Status status() const;
    std::string describe(bool frozen) const;
    bool serving() const { return m_replica.serving(); }
    bool listens() const { return m_replica.acceptsLearners(); }
    const tree::Tree* tree() const { return &m_replica.tree(); }
    Held held() const { return {tree()->digest(), tree()->lastZxid()}; }
    std::string describe(const AskSurroundings& asked, std::uint64_t diskBytes) const;
    /// A snapshot of the applied transactions; null: the process does not serve, or has applied one after `zxid`.
    zab::SnapshotPtr snapshotUpTo(Zxid zxid) const;

private:
    static node::Input unpacked(machine::Received<Message>&& e) {
        return node::Input(
            std::in_place_type<zab::Input>,
            zab::Received{e.from, e.connection, std::get<zab::PeerMessage>(std::move(e.message.content))});
    }
    template <class Other>
    static node::Input unpacked(Other&& e) {
        if constexpr (std::is_constructible_v<zab::Input, Other>)
            return node::Input(std::in_place_type<zab::Input>, std::forward<Other>(e));
        else
            return node::Input(std::forward<Other>(e));
    }

    node::Replica m_replica;
};

/// Runs paxos::Node.
class PaxosProcess {
public:
    PaxosProcess(const LabConfig& config, NodeId self, const paxos::Durable& disk, VirtualTime now);

    void start(Effects& out) { m_node.start(m_again, out.m_ofPaxos); }
    void step(machine::Received<Message>&& e, VirtualTime, Effects& out) {
        m_node.step(paxos::Received{e.from, 0, std::get<paxos::Message>(std::move(e.message.content))}, out.m_ofPaxos);
    }
    void step(machine::TimerFired e, VirtualTime, Effects& out) { m_node.step(e, out.m_ofPaxos); }
    void step(machine::Persisted e, VirtualTime, Effects& out) { m_node.step(e, out.m_ofPaxos); }
    void step(Propose&& e, VirtualTime, Effects& out) { m_node.step(std::move(e), out.m_ofPaxos); }
    /// Other inputs, which clients and connections cause, have no effect.
    template <class Other>
    void step(Other&&, VirtualTime, Effects&) {}
    void setClock(const LabConfig&, VirtualTime) {}

    /// The roles of ZAB mean nothing here; a Paxos node counts as one that no ensemble word selects.
    Status status() const { return {trace::Role::Observing, {}, {}, true}; }
    std::string describe(bool frozen) const;
    bool serving() const { return true; }
    bool listens() const { return false; }
    const tree::Tree* tree() const { return nullptr; }
    Held held() const { return {}; }
    std::string describe(const AskSurroundings&, std::uint64_t) const { return {}; }

private:
    paxos::Node m_node;
    bool m_again;  ///< the node ran before
};

/// Runs eventual::Store.
class StoreProcess {
public:
    StoreProcess(const LabConfig& config, NodeId self, VirtualTime wallAhead, const eventual::Durable& disk,
                 VirtualTime now);

    void start(Effects& out) { m_store.start(out.m_ofStore); }
    void step(machine::Received<Message>&& e, VirtualTime now, Effects& out) {
        auto message = std::get<eventual::Message>(std::move(e.message.content));
        m_store.step(eventual::Received{e.from, 0, std::move(message)}, now, out.m_ofStore);
    }
    /// Inputs other than those of the store, which connections between nodes cause, have no effect.
    template <class Other>
    void step(Other&& e, VirtualTime now, Effects& out) {
        if constexpr (std::is_constructible_v<eventual::Input, Other>)
            m_store.step(eventual::Input(std::forward<Other>(e)), now, out.m_ofStore);
    }
    void setClock(const LabConfig& config, VirtualTime wallAhead);

    /// Nobody leads here, and nobody looks for a leader.
    Status status() const { return {trace::Role::Following, {}, {}, true}; }
    std::string describe(bool frozen) const;
    bool serving() const { return true; }
    bool listens() const { return false; }
    const tree::Tree* tree() const { return &m_store.versions().tree(); }
    Held held() const;
    std::string describe(const AskSurroundings&, std::uint64_t) const { return {}; }

private:
    eventual::Store m_store;
};

using AnyProcess = std::variant<ReplicaProcess, PaxosProcess, StoreProcess>;

/// The process of one node, whatever its protocol. A copy is a checkpoint.
class Process {
public:
    /// `wallAhead`: how far the node's wall clock is ahead of true time. `now`: by the node's own clock.
    Process(const LabConfig& config, NodeId self, VirtualTime wallAhead, const Durable& durable, VirtualTime now);

    void start(Effects& out) {
        std::visit([&](auto& p) { p.start(out); }, m_process);
    }
    /// `input`: a message, or one of the inputs in engine/protocols/common/step.h.
    template <class Input>
    void step(Input&& input, VirtualTime now, Effects& out) {
        std::visit([&](auto& p) { p.step(std::forward<Input>(input), now, out); }, m_process);
    }
    /// Sets the wall clock, see the constructor.
    void setClock(const LabConfig& config, VirtualTime wallAhead) {
        std::visit([&](auto& p) { p.setClock(config, wallAhead); }, m_process);
    }

    Status status() const {
        return std::visit([](const auto& p) { return p.status(); }, m_process);
    }
    /// The state in words, as the command `status` prints it.
    std::string describe(bool frozen) const {
        return std::visit([&](const auto& p) { return p.describe(frozen); }, m_process);
    }
    bool serving() const {
        return std::visit([](const auto& p) { return p.serving(); }, m_process);
    }
    /// Whether other nodes can open connections to this one.
    bool listens() const {
        return std::visit([](const auto& p) { return p.listens(); }, m_process);
    }
    /// The znode tree in memory; null: the protocol has none.
    const tree::Tree* tree() const {
        return std::visit([](const auto& p) { return p.tree(); }, m_process);
    }
    Held held() const {
        return std::visit([](const auto& p) { return p.held(); }, m_process);
    }
    /// The answer to a four-letter word. `diskBytes`: size of the node's files.
    std::string describe(const AskSurroundings& asked, std::uint64_t diskBytes) const {
        return std::visit([&](const auto& p) { return p.describe(asked, diskBytes); }, m_process);
    }
    /// The process as that of its protocol, for the storage of the same protocol.
    template <class P>
    const P& as() const {
        return std::get<P>(m_process);
    }

private:
    AnyProcess m_process;
};

/// Whether the message belongs to the opening of a session. `known`: tables that hold the transactions of the ensemble.
bool opensSession(const Message& message, const trace::Interner& known);
/// Time limits of the protocol in an ensemble with this configuration.
TimeLimits timeLimitsOf(const LabConfig& config);
/// Whether messages of the kind belong to an election, to discovery or to synchronization.
bool isOfElection(trace::MessageKind kind);
/// Whether the node only repeats earlier messages when this timer runs out.
bool onlyRepeats(TimerKind timer);

}  // namespace qs::sim
