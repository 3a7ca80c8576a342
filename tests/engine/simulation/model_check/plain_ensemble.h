// A slow, simple reference implementation of model_check::ZabModel for its tests. A state holds complete replicas and
// message queues instead of table indices. States are compared by their full encoding, not by fingerprint.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <set>

#include "engine/simulation/model_check/zab/ghost_state.h"
#include "engine/simulation/model_check/zab/model_event.h"

namespace qs::model_check {

class PlainEnsemble {
public:
    using Encoding = std::vector<std::uint64_t>;

    PlainEnsemble(int voters, HistoryGraph& histories)
        : m_histories(&histories), m_membership(Membership::ofSize(voters, 0)) {
        for (const NodeId id : m_membership.voters.nodes()) {
            zab::Config config;
            config.self = id;
            config.membership = m_membership;
            m_nodes.emplace(id, ModelNode(config, histories));
        }
        for (const NodeId id : m_membership.voters.nodes())
            feed(id, StartProcess{});
    }

    void perform(const ModelEvent& e) {
        using enum ModelEvent::Kind;
        if (e.kind == DeliverVote) {
            const zab::Notification vote = m_votes.at({e.node, e.peer});
            m_votes.erase({e.node, e.peer});
            feed(e.peer, ReceiveMessage{e.node, vote});
        } else if (e.kind == DeliverPacket) {
            auto& queue = m_queues.at({e.node, e.peer});
            const std::optional<zab::PeerMessage> first = queue.front();
            queue.pop_front();
            first ? feed(e.peer, ReceiveMessage{e.node, *first}) : feed(e.peer, ReceiveClose{e.node});
        } else if (e.kind == Sync) {
            feed(e.node, FinishSync{});
        } else if (e.kind == Fire) {
            if (e.timer == TimerKind::Notification) ++m_used.resendCount;
            if (isTimeout(e.timer)) ++m_used.timeoutCount;
            feed(e.node, FireTimer{e.timer});
        } else if (e.kind == Propose) {
            feed(e.node, ProposeTxn{++m_used.txnCount});
        } else if (e.kind == Reset) {
            ++m_used.resetCount;
            feed(e.node, BreakConnection{e.peer});
            feed(e.peer, BreakConnection{e.node});
        } else if (e.kind == Kill) {
            ++m_used.crashCount;
            std::erase_if(m_votes, [&](const auto& v) { return v.first.second == e.node; });
            feed(e.node, KillProcess{});
        } else {
            feed(e.node, StartProcess{});
        }
    }

    /// Returns the events that are enabled within `bounds`, in no particular order.
    std::vector<ModelEvent> events(const ModelBounds& bounds) const {
        using enum ModelEvent::Kind;
        std::vector<ModelEvent> out;
        for (const auto& [link, vote] : m_votes)
            out.push_back({DeliverVote, link.first, link.second});
        for (const auto& [link, queue] : m_queues)
            if (!queue.empty()) out.push_back({DeliverPacket, link.first, link.second});
        for (const auto& [id, node] : m_nodes) {
            if (!node.isAlive()) out.push_back({Restart, id, {}});
            if (!node.isAlive()) continue;
            if (node.isSyncing()) out.push_back({Sync, id, {}});
            if (m_used.crashCount < bounds.crashCount) out.push_back({Kill, id, {}});
            if (node.canPropose() && m_used.txnCount < bounds.txnCount) out.push_back({Propose, id, {}});
            for (int t = 0; t <= static_cast<int>(TimerKind::ContainerTick); ++t) {
                const auto timer = static_cast<TimerKind>(t);
                const bool allowed = timer == TimerKind::Notification
                                         ? m_used.resendCount < bounds.resendCount
                                         : !isTimeout(timer) || m_used.timeoutCount < bounds.timeoutCount;
                if (node.hasTimer(timer) && allowed) out.push_back({Fire, id, {}, timer});
            }
        }
        if (m_used.resetCount >= bounds.resetCount) return out;
        for (const auto& [a, first] : m_nodes)
            for (const auto& [b, second] : m_nodes)
                if (a < b && first.isAlive() &&
                    (first.connectedPeers().contains(b) || second.connectedPeers().contains(a)))
                    out.push_back({Reset, a, b});
        return out;
    }

    /// Encodes the complete state. This includes the consumed part of the bounds, which limits the events that may
    /// follow.
    Encoding encode() const {
        StateEncoding out;
        for (const auto& [id, node] : m_nodes)
            node.encodeState(out);
        for (const auto& [link, vote] : m_votes) {
            addLink(link, out);
            zab::appendState(zab::PeerMessage{vote}, out);
        }
        for (const auto& [link, queue] : m_queues) {
            if (queue.empty()) continue;
            addLink(link, out);
            out.add(queue.size());
            for (const auto& message : queue) {
                out.add(message.has_value());
                if (message) zab::appendState(*message, out);
            }
        }
        m_ghost.encodeState(out);
        for (const std::uint8_t n :
             {m_used.crashCount, m_used.resetCount, m_used.txnCount, m_used.timeoutCount, m_used.resendCount})
            out.add(n);
        return out.words();
    }

    /// Computes, from the complete state, the fingerprint that ZabModel::fingerprint() returns for the same state.
    Fingerprint fingerprint() const {
        StateEncoding out;
        const auto add = [&out](const StateEncoding& part) {
            const Fingerprint f = fingerprintOf(part);
            out.add(f.high);
            out.add(f.low);
        };
        for (const auto& [id, node] : m_nodes) {
            StateEncoding part;
            node.encodeState(part);
            add(part);
        }
        for (const auto& [from, sender] : m_nodes) {
            for (const auto& [to, receiver] : m_nodes) {
                if (from == to) continue;
                StateEncoding vote;
                const auto v = m_votes.find({from, to});
                if (v == m_votes.end()) {
                    vote.add(0);
                } else {
                    zab::appendState(zab::PeerMessage{v->second}, vote);
                }
                add(vote);
                add(encodeQueue({from, to}));
            }
        }
        StateEncoding ghost;
        m_ghost.encodeState(ghost);
        add(ghost);
        out.add(std::uint64_t{m_used.crashCount} | std::uint64_t{m_used.resetCount} << 8U |
                std::uint64_t{m_used.txnCount} << 16U | std::uint64_t{m_used.timeoutCount} << 24U |
                std::uint64_t{m_used.resendCount} << 32U);
        out.add(m_broken);
        return fingerprintOf(out);
    }

private:
    using Link = std::pair<NodeId, NodeId>;

    static void addLink(const Link& link, StateEncoding& out) {
        out.add(link.first);
        out.add(link.second);
    }
    StateEncoding encodeQueue(const Link& link) const {
        StateEncoding out;
        const auto queue = m_queues.find(link);
        if (queue == m_queues.end()) return out;
        for (const auto& message : queue->second) {
            StateEncoding part;
            if (message) {
                zab::appendState(*message, part);
            } else {
                part.add(1);
            }
            const Fingerprint f = fingerprintOf(part);
            out.add(f.high);
            out.add(f.low);
        }
        return out;
    }

    void feed(NodeId id, const NodeInput& input) {
        NodeOutputs outputs;
        m_nodes.at(id).step(input, outputs);
        NodeId dialed;
        std::vector<const DurableLog*> disks;
        for (const auto& [other, node] : m_nodes)
            disks.push_back(&node.durableLog());
        for (const NodeOutput& output : outputs) {
            if (const auto* sent = std::get_if<SentMessage>(&output)) {
                take(id, *sent);
            } else if (const auto* closed = std::get_if<ClosedConnection>(&output)) {
                m_queues.erase({closed->peer, id});
                if (closed->isSilentClose) m_queues.erase({id, closed->peer});
                if (!closed->isSilentClose && m_nodes.at(closed->peer).connectedPeers().contains(id))
                    m_queues[{id, closed->peer}].push_back(std::nullopt);
            } else if (const auto* dial = std::get_if<DialedPeer>(&output)) {
                dialed = dial->peer;
            } else {
                m_ghost.observe(id, output, disks, m_membership, *m_histories);
            }
        }
        m_broken = m_broken || m_ghost.violation() || m_nodes.at(id).violation();
        if (!dialed) return;
        if (!m_nodes.at(dialed).acceptsLearners()) return feed(id, ConnectionRefused{dialed});
        m_queues.erase({id, dialed});
        m_queues.erase({dialed, id});
        feed(dialed, ConnectionOpened{id});
        feed(id, ConnectionOpened{dialed});
    }
    void take(NodeId from, const SentMessage& sent) {
        const ModelNode& receiver = m_nodes.at(sent.to);
        if (const auto* vote = std::get_if<zab::Notification>(&sent.message)) {
            if (receiver.isAlive()) m_votes[{from, sent.to}] = *vote;
        } else if (receiver.connectedPeers().contains(from)) {
            m_queues[{from, sent.to}].push_back(sent.message);
        }
    }

    HistoryGraph* m_histories;
    Membership m_membership;
    std::map<NodeId, ModelNode> m_nodes;
    /// Votes in flight, by sender and receiver. A newer vote replaces an older one.
    std::map<Link, zab::Notification> m_votes;
    /// Messages in flight on quorum connections. A nullopt entry marks the connection close.
    std::map<Link, std::deque<std::optional<zab::PeerMessage>>> m_queues;
    GhostState m_ghost;
    ModelBounds m_used;
    bool m_broken = false;
};

}  // namespace qs::model_check
