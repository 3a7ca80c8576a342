#include "engine/simulation/simulator/peer_connections.h"

#include "engine/base/containers.h"
#include "engine/base/overload.h"
#include "engine/simulation/simulator/node_manager.h"

namespace qs::simulator {

using trace::Channel;

void PeerConnections::attach(Journal& journal, Scheduler& scheduler, Network& network, NodeManager& nodes) {
    std::tie(m_journal, m_scheduler, m_network, m_nodes) = std::tuple(&journal, &scheduler, &network, &nodes);
}

PeerConnections::Connection* PeerConnections::find(std::uint32_t connection) {
    return findValue(m_connections, connection);
}

bool PeerConnections::isOpen(std::uint32_t connection, NodeId end) {
    Connection* c = find(connection);
    return c && c->isOpenAt(end);
}

std::vector<std::uint32_t> PeerConnections::openAt(NodeId id) {
    std::vector<std::uint32_t> out;
    for (auto& [connection, c] : m_connections)
        if ((c.dialer == id || c.acceptor == id) && c.isOpenAt(id)) out.push_back(connection);
    return out;
}

/// Each pair of servers with a request log is connected. Their messages are simulated as datagrams, which allows
/// every order that connections do, and the processes are notified when a connection opens or closes.
bool PeerConnections::isMesh() const {
    return traitsOf(m_nodes->config().protocol).hasRequestLog;
}

bool PeerConnections::areConnected(NodeId a, NodeId b) const {
    if (isMesh()) return (*m_nodes)[a].process && (*m_nodes)[b].process;
    return std::ranges::any_of(m_connections, [&](const auto& c) { return c.second.connects(a, b); });
}

// --- Opening -------------------------------------------------------------------------------------------------------

void PeerConnections::dial(NodeId from, NodeId to) {
    m_dials.emplace(++m_lastDial, Dial{from, to, (*m_nodes)[from].incarnation, m_journal->cause()});
    m_scheduler->scheduleAt(m_journal->now() + m_network->drawLatency(from, to), DialArrival{m_lastDial});
}

bool PeerConnections::isBlocked(const Dial& dial) const {
    return m_network->isCut(dial.from, dial.to) || m_network->isCut(dial.to, dial.from);
}

void PeerConnections::resumeDials(NodeId a, NodeId b) {
    for (auto& [id, dial] : m_dials) {
        if (!dial.parked || std::minmax(dial.from, dial.to) != std::minmax(a, b) || isBlocked(dial)) continue;
        dial.parked = false;
        m_scheduler->scheduleAt(m_journal->now() + m_network->drawLatency(dial.from, dial.to), DialArrival{id});
    }
}

NodeId PeerConnections::receiver(const DialArrival& due) const {
    auto* found = findValue(m_dials, due.dialId);
    return found ? found->to : NodeId{};
}

void PeerConnections::handle(const DialArrival& due) {
    const auto it = m_dials.find(due.dialId);
    if (it == m_dials.end()) return;
    if (isBlocked(it->second)) {
        it->second.parked = true;
        return;
    }
    const Dial dial = it->second;
    m_dials.erase(it);
    const SimNode& target = (*m_nodes)[dial.to];
    if ((*m_nodes)[dial.from].incarnation != dial.incarnation || target.poweredOff) return;
    m_journal->setCause(dial.cause);
    if (!target.process || !target.process->isListening())
        return sendControl(dial.to, dial.from, 0, dial.cause, DialRefused{});
    const std::uint32_t connection = ++m_lastConnection;
    m_connections.emplace(connection, Connection{dial.from, dial.to});
    const trace::ConnectionOpened opened{dial.from, Channel::Quorum, connection};
    m_journal->setCause(m_journal->write(dial.to, opened));
    sendControl(dial.to, dial.from, connection, m_journal->cause(), DialAccepted{});
    m_nodes->feed(dial.to, protocols::ConnectionUp{dial.from, connection});
}

// --- Messages ------------------------------------------------------------------------------------------------------

void PeerConnections::send(NodeId from, Send& send) {
    if (send.connection != 0 && !isOpen(send.connection, from)) return;
    const std::uint32_t incarnation = (*m_nodes)[send.to].incarnation;
    m_network->send(from, std::move(send), incarnation);
}

void PeerConnections::sendControl(NodeId from, NodeId to, std::uint32_t connection, std::uint64_t cause,
                                  NetworkPayload&& payload) {
    InFlightMessage flight;
    flight.from = from;
    flight.to = to;
    flight.connection = connection;
    flight.receiverIncarnation = (*m_nodes)[to].incarnation;
    flight.causeSeq = cause;
    flight.payload = std::move(payload);
    m_network->sendControl(std::move(flight));
}

void PeerConnections::handle(const MessageArrival& due) {
    const Network::ArrivedMessage arrived = m_network->takeArrivedMessage(due);
    if (!arrived) return;
    InFlightMessage& flight = arrived.mapped();
    std::visit(overload{
                   [&](Message& message) { receive(flight, message); },
                   [&](const DialAccepted&) {
                       if (flight.connection != 0 && !isOpen(flight.connection, flight.to)) return;
                       const trace::ConnectionOpened opened{flight.from, Channel::Quorum, flight.connection};
                       m_journal->setCause(flight.causeSeq);
                       if (flight.connection != 0) m_journal->setCause(m_journal->write(flight.to, opened));
                       m_nodes->feed(flight.to, protocols::ConnectionUp{flight.from, flight.connection});
                   },
                   [&](const DialRefused&) {
                       if ((*m_nodes)[flight.to].incarnation != flight.receiverIncarnation) return;
                       m_journal->setCause(flight.causeSeq);
                       m_nodes->feed(flight.to, protocols::ConnectionDown{flight.from, 0});
                   },
                   [&](const FinPacket&) {
                       if (!isOpen(flight.connection, flight.to)) return;
                       m_journal->setCause(flight.causeSeq);
                       m_journal->setCause(closeEnd(flight.to, flight.connection));
                       m_nodes->feed(flight.to, protocols::ConnectionDown{flight.from, flight.connection});
                   },
                   [&](const VoteRefused&) {
                       if ((*m_nodes)[flight.to].incarnation != flight.receiverIncarnation) return;
                       m_journal->setCause(flight.causeSeq);
                       m_nodes->feed(flight.to, PeerUnreachable{flight.from});
                   },
               },
               flight.payload);
}

void PeerConnections::receive(InFlightMessage& flight, Message& message) {
    m_journal->setCause(flight.sentSeq);
    const SimNode& node = (*m_nodes)[flight.to];
    // A datagram is addressed to the node rather than to a process incarnation, so it survives a restart of the
    // receiver.
    const bool isDown =
        !node.process || (flight.channel != Channel::Datagram && node.incarnation != flight.receiverIncarnation);
    if (isDown || (flight.channel == Channel::Quorum && !isOpen(flight.connection, flight.to))) {
        const auto reason = isDown ? trace::DropReason::ReceiverDown : trace::DropReason::ConnectionBroken;
        m_journal->write(flight.to, trace::MessageDropped{flight.sentSeq, reason, flight.channel});
        const bool isNotification = typeOf(flight.kind).payload == MessagePayload::Vote;
        if (isNotification && m_nodes->config().isProduction && !node.process && !node.poweredOff)
            sendControl(flight.to, flight.from, 0, m_journal->cause(), VoteRefused{});
        // A machine that has restarted after a power failure resets the connections that it no longer knows.
        Connection* c = find(flight.connection);
        if (c && !node.poweredOff && std::exchange(c->silent, false))
            sendControl(flight.to, flight.from, flight.connection, m_journal->cause(), FinPacket{});
        return;
    }
    const trace::MessageReceived received{flight.sentSeq, flight.from, flight.kind, flight.channel};
    m_journal->setCause(m_journal->write(flight.to, received));
    if (!flight.isBackgroundTraffic) ++m_delivered;
    m_nodes->feed(flight.to, protocols::Received<Message>{flight.from, flight.connection, std::move(message)});
    Connection* c = find(flight.connection);
    if (!c && !isMesh()) return;
    MessageCounts& messagesLeft = c ? c->messagesLeft : m_meshMessagesLeft;
    const auto left = messagesLeft.find({flight.from, flight.to});
    if (left == messagesLeft.end() || --left->second > 0) return;
    messagesLeft.erase(left);
    messagesLeft.erase({flight.to, flight.from});
    reset(flight.from, flight.to);
}

// --- Closing -------------------------------------------------------------------------------------------------------

void PeerConnections::close(NodeId id, const protocols::CloseConnection& effect) {
    if (effect.connection != 0) {
        closeEnd(id, effect.connection);
    } else {
        std::erase_if(m_dials, [&](const auto& d) { return d.second.from == id && d.second.to == effect.peer; });
    }
}

void PeerConnections::onNodeDown(NodeId id, bool powerFailure) {
    std::erase_if(m_dials, [&](const auto& d) { return d.second.from == id; });
    for (const std::uint32_t connection : openAt(id))
        closeEnd(id, connection, powerFailure);
    if (!powerFailure) notifyMeshPeers(id, DialRefused{});
}

void PeerConnections::onNodeRestarted(NodeId id) {
    notifyMeshPeers(id, DialAccepted{});
}

void PeerConnections::notifyMeshPeers(NodeId id, const NetworkPayload& notice) {
    if (!isMesh()) return;
    for (const NodeId peer : m_nodes->config().membership().allMembers().nodes())
        if (peer != id) sendControl(id, peer, 0, m_journal->cause(), NetworkPayload(notice));
}

void PeerConnections::reset(NodeId from, NodeId to, std::uint32_t afterMessages) {
    if (afterMessages > 0) {
        if (isMesh()) m_meshMessagesLeft[{from, to}] = afterMessages;
        for (auto& [connection, c] : m_connections)
            if (c.connects(from, to)) c.messagesLeft[{from, to}] = afterMessages;
        return;
    }
    if (isMesh()) return resetMeshConnection(from, to);
    for (const std::uint32_t connection : openAt(from)) {
        if (const Connection* c = find(connection); !c || c->otherEnd(from) != to) continue;
        for (const NodeId end : {from, to}) {
            if (!isOpen(connection, end)) continue;
            closeEnd(end, connection, true);
            m_nodes->feed(end, protocols::ConnectionDown{end == from ? to : from, connection});
        }
    }
}

/// The servers reconnect at once. A frozen one notices both events when it resumes.
void PeerConnections::resetMeshConnection(NodeId a, NodeId b) {
    if (!areConnected(a, b)) return;
    for (const auto& [from, to] : {std::pair(a, b), std::pair(b, a)}) {
        m_network->discard({from, to, {}, {}, {}}, trace::DropReason::ConnectionBroken);
        sendControl(from, to, 0, m_journal->cause(), DialRefused{});
        sendControl(from, to, 0, m_journal->cause(), DialAccepted{});
    }
}

/// Closes the end at node `id`. Unless `silently` is set, the other end is notified after it has received all earlier
/// messages. Returns the seq of the ConnectionClosed record, or 0 if this end was already closed.
std::uint64_t PeerConnections::closeEnd(NodeId id, std::uint32_t connection, bool silently) {
    Connection* c = find(connection);
    if (!c || !std::exchange(c->isOpenAt(id), false)) return 0;
    const NodeId other = c->otherEnd(id);
    m_nodes->discardOutbox(id, other, connection);
    const std::uint64_t closed = m_journal->write(id, trace::ConnectionClosed{other, Channel::Quorum, connection});
    if (c->isOpenAt(other)) {
        c->silent = silently;
        if (!silently) sendControl(id, other, connection, closed, FinPacket{});
    } else {
        m_connections.erase(connection);
        m_network->forgetConnection(connection);
    }
    return closed;
}

}  // namespace qs::simulator
