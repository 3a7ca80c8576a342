#include "engine/simulation/model_check/zab/model_node.h"

#include "engine/base/containers.h"
#include "engine/base/overload.h"

namespace qs::model_check {

ModelNode::ModelNode(const zab::Config& config, HistoryGraph& histories)
    : m_config(config), m_histories(&histories), m_disk(histories) {}

NodeSet ModelNode::connectedPeers() const {
    NodeSet out;
    for (const auto& [peer, end] : m_ends)
        out.insert(peer);
    return out;
}

void ModelNode::reportViolation(InvariantViolation violation) {
    if (!m_violation) m_violation = std::move(violation);
}

// --- Inputs --------------------------------------------------------------------------------------------------------

/// Processes one input. A failed assertion of the engine counts as a violation.
void ModelNode::step(const NodeInput& input, NodeOutputs& out) {
    m_deliveredMore = false;
    try {
        handle(input, out);
    } catch (const CheckFailed& failed) {
        reportViolation({"assertion", failed.what()});
    }
    if (m_serving && m_deliveredMore) out.push_back(TxnsDelivered{m_applied});
    for (const TxnHash txn : m_disk.takeRemovedTxns())
        out.push_back(TxnRemovedFromDisk{txn});
    if (auto violation = m_disk.takeViolation()) reportViolation(std::move(*violation));
}

void ModelNode::handle(const NodeInput& input, NodeOutputs& out) {
    std::visit(overload{
                   [&](const StartProcess&) { startProcess(out); },
                   [&](const KillProcess&) { killProcess(out); },
                   [&](const ReceiveMessage& i) {
                       const bool vote = std::holds_alternative<zab::Notification>(i.message);
                       feed(zab::Received{i.from, vote ? 0 : m_ends.at(i.from).number, i.message}, out);
                   },
                   [&](const ReceiveClose& i) {
                       const std::uint32_t number = m_ends.at(i.from).number;
                       close(i.from, false, out);
                       feed(zab::ConnectionDown{i.from, number}, out);
                   },
                   [&](const BreakConnection& i) {
                       auto* end = findValue(m_ends, i.peer);
                       if (!end) return;
                       const std::uint32_t number = end->number;
                       close(i.peer, true, out);
                       feed(zab::ConnectionDown{i.peer, number}, out);
                   },
                   [&](const ConnectionOpened& i) {
                       // The state machine may still refer to the previous connection to this peer, so give the new
                       // connection a different number.
                       ConnectionEnd& end = m_ends[i.peer];
                       end = {end.number == 1 ? 2U : 1U, {}};
                       feed(zab::ConnectionUp{i.peer, end.number}, out);
                   },
                   [&](const ConnectionRefused& i) {
                       feed(zab::ConnectionDown{i.peer, 0}, out);
                   },
                   [&](const FireTimer& i) {
                       m_timers &= ~bit(i.timer);
                       feed(zab::TimerFired{i.timer}, out);
                   },
                   [&](const FinishSync&) {
                       if (const std::uint64_t durable = m_disk.finishSync()) {
                           m_persisted = durable;
                           flush(out);
                           feed(zab::Persisted{durable}, out);
                       }
                       m_disk.runUntilSync();
                   },
                   [&](const ProposeTxn& i) {
                       const zab::Peer& leader = *m_peer;
                       feed(zab::Propose{m_histories->createTxn(i.number, leader.asLeader()->nextZxid(),
                                                                leader.core().history().lastTxn())},
                            out);
                   },
               },
               input);
}

void ModelNode::startProcess(NodeOutputs& out) {
    m_persisted = 0;
    const auto durable = m_disk.start();
    if (!durable) {
        m_disk.crash();
        return;
    }
    m_peer.emplace(m_config, *durable);
    zab::Effects effects;
    m_peer->start(effects);
    execute(effects, out);
    m_disk.runUntilSync();
}

void ModelNode::killProcess(NodeOutputs& out) {
    m_peer.reset();
    m_timers = 0;
    m_serving = false;
    m_applied.clear();
    m_disk.crash();
    while (!m_ends.empty())
        close(m_ends.begin()->first, false, out);
}

// --- Effects -------------------------------------------------------------------------------------------------------

void ModelNode::feed(const zab::Input& input, NodeOutputs& out) {
    zab::Effects effects;
    m_peer->step(input, {}, effects);
    execute(effects, out);
    m_disk.runUntilSync();
}

void ModelNode::execute(zab::Effects& effects, NodeOutputs& out) {
    for (zab::Effect& effect : effects) {
        std::visit(overload{
                       [&](zab::Send& e) { send(e, out); },
                       [&](zab::Persist& e) { m_disk.enqueuePersist(e); },
                       [&](zab::SetTimer& e) { m_timers |= bit(e.timer); },
                       [&](zab::CancelTimer& e) { m_timers &= ~bit(e.timer); },
                       [&](zab::Dial& e) { out.push_back(DialedPeer{e.peer}); },
                       [&](zab::CloseConnection& e) {
                           auto* end = findValue(m_ends, e.peer);
                           if (end && end->number == e.connection) close(e.peer, false, out);
                       },
                       [&](zab::Emit& e) { observe(e.event, out); },
                       [](zab::Delivered&) {},
                       [](zab::ServiceUp&) {},
                       [](zab::ServiceDown&) {},
                       [](zab::RestartReplica&) {},
                       [](zab::EnsembleChanged&) {},
                       [&](zab::PacketForReplica& e) {
                           const auto* ping = std::get_if<zab::Ping>(&e.packet);
                           if (!ping || m_peer->leading()) return;
                           zab::Effects response;
                           m_peer->step(zab::SendPacket{e.from, zab::Ping{ping->zxid, {}}}, {}, response);
                           execute(response, out);
                       },
                   },
                   effect);
    }
}

void ModelNode::send(zab::Send& send, NodeOutputs& out) {
    if (send.connection == 0) {
        out.push_back(SentMessage{send.to, std::move(send.message)});
        return;
    }
    auto* end = findValue(m_ends, send.to);
    if (!end || end->number != send.connection) return;
    if (send.afterPersistId == 0) return transmit(send, out);

    auto& waiting = end->waiting;
    waiting.push_back(std::move(send));
    if (waiting.size() == 1) flush(out);
}

/// Sends the messages that were waiting for a write that is now durable, preserving the order on each connection.
void ModelNode::flush(NodeOutputs& out) {
    for (auto& [peer, end] : m_ends) {
        std::size_t ready = 0;
        while (ready < end.waiting.size() && end.waiting[ready].afterPersistId <= m_persisted)
            transmit(end.waiting[ready++], out);
        end.waiting.erase(end.waiting.begin(), end.waiting.begin() + static_cast<std::ptrdiff_t>(ready));
    }
}

void ModelNode::transmit(const zab::Send& send, NodeOutputs& out) {
    const auto* packet = std::get_if<zab::QuorumPacket>(&send.message);
    if (const auto* ack = packet ? std::get_if<zab::Ack>(packet) : nullptr) checkAck(ack->zxid);
    out.push_back(SentMessage{send.to, send.message});
    if (packet && isOneOf<zab::Trunc, zab::Snap>(*packet)) out.push_back(TruncationSent{send.to});
}

void ModelNode::close(NodeId peer, bool silently, NodeOutputs& out) {
    if (m_ends.erase(peer) > 0) out.push_back(ClosedConnection{peer, silently});
}

// --- Invariants ----------------------------------------------------------------------------------------------------

void ModelNode::checkAck(Zxid zxid) {
    if (m_config.membership.observers.contains(m_config.self)) return;
    const bool isDurable = zxid.counter() == 0 ? m_disk.durableLog().currentEpoch >= zxid.epoch()
                                               : m_disk.durableLog().find(zxid, *m_histories) != 0;
    if (!isDurable) reportViolation({"Z-12", "a voter acknowledged " + toString(zxid) + " before persisting it"});
}

void ModelNode::observe(const trace::EmittedEvent& emitted, NodeOutputs& out) {
    const TxnHash txn = HistoryGraph::hashOf(emitted.txn);
    if (const auto* began = std::get_if<trace::EpochEstablished>(&emitted.event)) {
        out.push_back(EpochStarted{began->epoch, txn});
    } else if (std::holds_alternative<trace::Committed>(emitted.event)) {
        out.push_back(TxnCommitted{txn});
    } else if (const auto* serving = std::get_if<trace::ServingStarted>(&emitted.event)) {
        m_serving = true;
        m_deliveredMore = true;
        out.push_back(StartedServing{serving->epoch, txn});
    } else if (std::holds_alternative<trace::ServingStopped>(emitted.event)) {
        m_serving = false;
    } else if (std::holds_alternative<trace::Applied>(emitted.event)) {
        m_applied.push_back(txn);
        m_deliveredMore = true;
    } else if (std::holds_alternative<trace::TreeReset>(emitted.event)) {
        m_applied = m_histories->historyUpTo(txn);
    } else if (const auto* acked = std::get_if<trace::ProposalAcked>(&emitted.event)) {
        if (acked->by == m_config.self) checkAck(acked->zxid);
    }
}

void ModelNode::encodeState(StateEncoding& out) const {
    out.add(m_config.self);
    out.add(isAlive());
    if (m_peer) m_peer->appendState(out);
    m_disk.encodeState(m_persisted, out);
    out.add(m_timers);
    out.add(m_ends.size());
    for (const auto& [peer, end] : m_ends) {
        out.add(peer);
        out.add(end.waiting.size());
        for (const zab::Send& send : end.waiting) {
            out.add(send.afterPersistId > m_persisted ? send.afterPersistId - m_persisted : 0);
            zab::appendState(send.message, out);
        }
    }
    out.add(m_applied.size());
    for (const TxnHash txn : m_applied)
        out.add(txn);
    out.add(m_serving);
    out.add(m_violation.has_value());
}

}  // namespace qs::model_check
