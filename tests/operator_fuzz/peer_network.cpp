#include "tests/operator_fuzz/peer_network.h"

#include <algorithm>

#include "engine/zookeeper/codec/txn_record.h"

namespace qs::fuzz {

namespace {

/// Returns true if a ZooKeeper learner would reject the packet. Only multi and closeSession transactions can be larger
/// than their request.
bool isTooLong(const zab::PeerMessage& message) {
    const auto* packet = std::get_if<zab::QuorumPacket>(&message);
    const auto* proposal = std::get_if<zab::Proposal>(packet);
    const auto* inform = std::get_if<zab::Inform>(packet);
    const tree::TxnPtr txn = proposal ? proposal->txn : inform ? inform->txn : nullptr;
    const bool grows = txn && (std::holds_alternative<tree::MultiTxn>(txn->body) ||
                               std::holds_alternative<tree::CloseSessionTxn>(txn->body));
    return grows && codec::encodeTxn(*txn).size() > PeerNetwork::MaxTxnBytes;
}

}  // namespace

PeerNetwork::PeerNetwork(Scheduler& scheduler, ServerCallbacks servers)
    : m_scheduler(scheduler),
      m_servers(std::move(servers)),
      m_votes(scheduler, [this](NodeId a, NodeId b) { return isCut(a, b); }) {}

bool PeerNetwork::isOpen(std::uint32_t connection, NodeId end) const {
    return m_connections.contains(connection) && m_connections.at(connection).open.contains(end);
}

void PeerNetwork::connect(NodeId from, NodeId to) {
    if (!m_servers.acceptsLearners(to) || isCut(from, to)) return m_servers.deliver(from, zab::ConnectionDown{to, 0});
    const std::uint32_t connection = ++m_lastConnection;
    Connection& c = m_connections[connection] = {from, to};
    c.open.insert(from);
    c.open.insert(to);
    m_servers.deliver(to, zab::ConnectionUp{from, connection});
    m_servers.deliver(from, zab::ConnectionUp{to, connection});
}

void PeerNetwork::send(NodeId from, const zab::Send& send) {
    if (!isOpen(send.connection, from)) return;
    VirtualTime& arrival = m_connections.at(send.connection).lastArrival[send.to];
    arrival = std::max(arrival, m_scheduler.now() + m_scheduler.networkLatency());
    m_scheduler.scheduleAfter(arrival - m_scheduler.now(), [this, from, send] {
        if (!isOpen(send.connection, send.to)) return;
        if (isTooLong(send.message)) return reset(send.connection);
        m_servers.deliver(send.to, zab::Received{from, send.connection, send.message});
    });
}

void PeerNetwork::close(std::uint32_t connection, NodeId by) {
    if (!isOpen(connection, by)) return;
    Connection& c = m_connections.at(connection);
    c.open.erase(by);
    if (c.open.empty()) return reset(connection);
    const VirtualTime arrival = std::max(c.lastArrival[c.peerOf(by)], m_scheduler.now() + m_scheduler.networkLatency());
    m_scheduler.scheduleAfter(arrival - m_scheduler.now(), [this, connection] { reset(connection); });
}

void PeerNetwork::reset(std::uint32_t connection) {
    const auto entry = m_connections.extract(connection);
    if (!entry) return;
    for (const NodeId end : entry.mapped().open.nodes())
        m_servers.deliver(end, zab::ConnectionDown{entry.mapped().peerOf(end), connection});
}

void PeerNetwork::disconnect(NodeId server) {
    m_votes.closeAll(server);
    // Iterate over a copy, because close() erases connections.
    for (const auto& [connection, c] : std::map(m_connections))
        close(connection, server);
}

void PeerNetwork::cutLink(NodeId a, NodeId b) {
    if (a == b) return;
    m_cuts.insert(std::minmax(a, b));
    m_votes.breakLinks(a, b);
    // Iterate over a copy, because reset() erases connections.
    for (const auto& [connection, c] : std::map(m_connections))
        if (std::minmax(c.dialer, c.acceptor) == std::minmax(a, b)) reset(connection);
}

}  // namespace qs::fuzz
