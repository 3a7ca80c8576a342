#include "engine/simulation/simulator/client_network.h"

#include <algorithm>
#include <utility>

#include "engine/base/containers.h"
#include "engine/simulation/simulator/node_manager.h"
#include "engine/simulation/simulator/sim_clients.h"

namespace qs::simulator {

namespace {

/// Returns the client connection that carries the event, if any.
ConnectionId connectionOf(const ScheduledEvent& event) {
    if (const auto* request = std::get_if<ClientToNodeDelivery>(&event)) return request->connection;
    const auto* response = std::get_if<NodeToClientDelivery>(&event);
    return response ? response->connection : ConnectionId{};
}

/// Returns true if the bytes start with an ordinary request or response. The xid, which follows the frame length, is
/// negative for pings and other special packets. A connect request has zero in that position.
bool isRequest(const std::string& bytes) {
    constexpr std::size_t LengthBytes = 4;
    constexpr std::size_t XidBytes = 4;
    if (bytes.size() < LengthBytes + XidBytes) return false;
    const std::string_view xid = std::string_view(bytes).substr(LengthBytes, XidBytes);
    return static_cast<signed char>(xid.front()) >= 0 && xid != std::string_view("\0\0\0\0", XidBytes);
}

/// Returns true if a response of `size` bytes must break its connection because the simulated network already holds too
/// much data. Small responses are always allowed, because the limit on pending requests bounds their total size.
bool exceedsTransitLimit(const std::map<ConnectionId, ClientLink>& links, std::size_t size) {
    constexpr std::size_t SmallResponseBytes = 4096;
    constexpr std::size_t MaxBytesInTransit = 320UZ << 20U;
    if (size <= SmallResponseBytes) return false;
    for (const auto& [connection, link] : links)
        size += link.bytesInTransit;
    return size > MaxBytesInTransit;
}

/// Returns the prefix of `bytes` that can be sent before a scheduled reset (bytesUntilReset). Breaks the link once that
/// limit is reached.
std::string spendBudget(ClientLink& link, const std::string& bytes) {
    if (!link.bytesUntilReset) return bytes;
    const auto passing = std::min<std::size_t>(*link.bytesUntilReset, bytes.size());
    *link.bytesUntilReset -= static_cast<std::uint32_t>(passing);
    link.isBroken = *link.bytesUntilReset == 0;
    return bytes.substr(0, passing);
}

/// If the bytes start with a connect request, returns the session that the request resumes.
SessionId resumedSession(const std::string& bytes) {
    codec::FrameReader frames;
    frames.feed(bytes);
    const auto frame = frames.next();
    const auto request = frame ? codec::decodeConnectRequest(*frame) : Result<codec::ConnectRequest>(Error{});
    return request ? request->session : SessionId{};
}

}  // namespace

void ClientNetwork::attach(Journal& journal, Scheduler& scheduler, NodeManager& nodes, SimClients& clients) {
    std::tie(m_journal, m_scheduler, m_nodes, m_clients) = std::tuple(&journal, &scheduler, &nodes, &clients);
}

const ClientLink* ClientNetwork::find(ConnectionId connection) const {
    return findValue(m_links, connection);
}

// --- Sending -------------------------------------------------------------------------------------------------------

/// Opens the connection, and removes the records of connections that have ended. A connection that ended at the current
/// instant is kept, because its client may have sent more bytes before noticing the close.
void ClientNetwork::open(ConnectionId connection, NodeId node) {
    std::erase_if(m_links,
                  [this](const auto& l) { return l.second.endedAt < m_journal->now() && !l.second.isOpenAtNode; });
    m_links[connection] = ClientLink{node};
    sendToNode(connection, ToNodeEventKind::Opened);
}

ConnectionId ClientNetwork::dial(const std::string& client, NodeId node, VirtualTime responseLatency,
                                 bool misbehaving) {
    // Built-in clients get even numbers, because the application's gateway gives odd numbers to external clients. A
    // `conn` command may use any number.
    do
        m_lastConnection += 2;
    while (m_links.contains(ConnectionId{m_lastConnection}));
    const ConnectionId connection{m_lastConnection};
    m_links[connection] = ClientLink{node, false, client, responseLatency, misbehaving};
    sendToNode(connection, ToNodeEventKind::Opened);
    return connection;
}

/// Returns the time at which data sent now would arrive on an idle connection.
VirtualTime ClientNetwork::earliestArrival(const ClientLink& link, bool atNode) const {
    const VirtualTime latency = atNode && !link.isExternal ? ClientLatency : link.responseLatency;
    return m_journal->now() + latency + faultOf(link.clientName).delay;
}

/// Returns the arrival time of data sent now. The data never overtakes earlier data, even after a delay has been
/// removed.
VirtualTime ClientNetwork::nextArrival(ClientLink& link, bool atNode) const {
    VirtualTime& last = atNode ? link.lastArrivalAtNode : link.lastArrivalAtClient;
    return last = std::max(last, earliestArrival(link, atNode));
}

void ClientNetwork::sendToNode(ConnectionId connection, ToNodeEventKind what, const std::string& bytes) {
    ClientLink& link = m_links.at(connection);
    const bool isBytes = what == ToNodeEventKind::Bytes;
    if (link.isExternal) {
        if (what == ToNodeEventKind::Closed) link.closedByClient = true;
        // The new connection inherits the name of the resumed session, so that the client's fault still applies.
        if (isBytes && !link.session)
            if (std::string name = nameOf(resumedSession(bytes)); !name.empty()) link.clientName = std::move(name);
        ScheduledEvent arrival = ClientToNodeDelivery{connection, what, bytes, m_journal->cause()};
        const VirtualTime due = nextArrival(link, true);
        return due == m_journal->now() ? m_scheduler->deliver(arrival)
                                       : m_scheduler->scheduleAt(due, std::move(arrival));
    }
    ClientToNodeDelivery arrival{connection, what, isBytes ? spendBudget(link, bytes) : bytes, m_journal->cause()};
    arrival.countsAsTraffic = isRequest(arrival.bytes);
    if (arrival.countsAsTraffic) ++m_traffic;
    if (!isBytes || !arrival.bytes.empty()) m_scheduler->scheduleAt(nextArrival(link, true), std::move(arrival));
    if (isBytes && link.isBroken) breakLink(connection);
}

void ClientNetwork::sendToClient(ConnectionId connection, ToClientEventKind what, const std::string& bytes) {
    ClientLink& link = m_links.at(connection);
    if (link.isExternal) {
        if (what == ToClientEventKind::Opened) return;
        ScheduledEvent arrival = NodeToClientDelivery{connection, what, bytes, m_journal->cause()};
        const VirtualTime due = nextArrival(link, false);
        if (due > m_journal->now()) return m_scheduler->scheduleAt(due, std::move(arrival));
        if (!deferIfPartitioned(arrival)) m_scheduler->dispatch(arrival);
        return;
    }
    const bool isBytes = what == ToClientEventKind::Bytes;
    if (exceedsTransitLimit(m_links, bytes.size())) link.bytesUntilReset = 0;
    NodeToClientDelivery arrival{connection, what, isBytes ? spendBudget(link, bytes) : bytes, m_journal->cause()};
    link.bytesInTransit += arrival.bytes.size();
    arrival.countsAsTraffic = isRequest(arrival.bytes);
    if (arrival.countsAsTraffic) ++m_traffic;
    const VirtualTime due = nextArrival(link, false);
    if (!isBytes || !arrival.bytes.empty()) m_scheduler->scheduleAt(due, std::move(arrival));
    if (link.isBroken) breakLink(connection);
}

// --- Receiving -----------------------------------------------------------------------------------------------------

bool ClientNetwork::deferIfPartitioned(const ScheduledEvent& event) {
    const auto* request = std::get_if<ClientToNodeDelivery>(&event);
    const auto* response = std::get_if<NodeToClientDelivery>(&event);
    if (!request && !response) return false;
    if (request ? request->countsAsTraffic : response->countsAsTraffic) --m_traffic;
    if (!isCutOff(connectionOf(event))) return false;
    ScheduledEvent& parked = m_links.at(connectionOf(event)).deferredEvents.emplace_back(event);
    (request ? std::get<ClientToNodeDelivery>(parked).countsAsTraffic
             : std::get<NodeToClientDelivery>(parked).countsAsTraffic) = false;
    return true;
}

void ClientNetwork::handle(const ClientToNodeDelivery& event) {
    auto* found = findValue(m_links, event.connection);
    if (!found) return;
    ClientLink& link = *found;
    m_journal->setCause(event.causeSeq);
    const SimNode& node = (*m_nodes)[link.node];
    const bool isOpen = link.isOpenAtNode && node.process && node.incarnation == link.nodeIncarnation;
    if (event.kind == ToNodeEventKind::Opened) {
        link.nodeIncarnation = node.incarnation;
        link.isOpenAtNode = node.process.has_value();
        if (node.poweredOff) return;
        sendToClient(event.connection, link.isOpenAtNode ? ToClientEventKind::Opened : ToClientEventKind::Refused);
        const protocols::ClientOpened opened{.connection = event.connection,
                                             .isExternal = link.isExternal,
                                             .name = link.isExternal ? std::string() : link.clientName};
        if (link.isOpenAtNode) m_nodes->feed(link.node, opened);
    } else if (isOpen && event.kind == ToNodeEventKind::Bytes) {
        m_nodes->feed(link.node, protocols::ClientReceived{event.connection, event.bytes});
    } else if (isOpen) {
        link.isOpenAtNode = false;
        m_nodes->feed(link.node, protocols::ClientClosed{event.connection});
    } else if (link.closedSilently && !node.poweredOff) {
        link.closedSilently = false;
        sendToClient(event.connection, ToClientEventKind::Closed);
    }
    if (event.kind == ToNodeEventKind::Closed) forgetClosed(event.connection);
}

void ClientNetwork::handle(const NodeToClientDelivery& event) {
    auto* found = findValue(m_links, event.connection);
    if (!found) return;
    if (!found->isExternal) return m_clients->receive(found->clientName, event);
    const bool isClosed = event.kind != ToClientEventKind::Bytes;
    m_output.push_back({event.connection, event.bytes, isClosed});
    if (isClosed) found->endedAt = m_journal->now();
}

void ClientNetwork::markReadByClient(const NodeToClientDelivery& event, bool done) {
    ClientLink& link = m_links.at(event.connection);
    link.bytesInTransit -= event.bytes.size();
    if (done && !link.isOpenAtNode) m_links.erase(event.connection);
}

// --- Closing -------------------------------------------------------------------------------------------------------

void ClientNetwork::closeAtNode(ConnectionId connection) {
    sendToClient(connection, ToClientEventKind::Closed);
    m_links.at(connection).isOpenAtNode = false;
}

void ClientNetwork::reset(ConnectionId connection, std::uint32_t afterBytes) {
    ClientLink& link = m_links.at(connection);
    link.bytesUntilReset = afterBytes;
    link.isBroken = link.isExternal || afterBytes == 0;
    if (link.isBroken) breakLink(connection);
}

/// Discards the connection's deferred events and closes both ends. Each end is notified after the data in flight has
/// arrived, except that an external client is notified immediately.
void ClientNetwork::breakLink(ConnectionId connection) {
    ClientLink& link = m_links.at(connection);
    link.deferredEvents.clear();
    if (link.isExternal) {
        m_output.push_back({connection, {}, true});
        return sendToNode(connection, ToNodeEventKind::Closed);
    }
    if (!link.isMisbehaving) sendToNode(connection, ToNodeEventKind::Closed);
    m_scheduler->scheduleAt(nextArrival(link, false),
                            NodeToClientDelivery{connection, ToClientEventKind::Closed, {}, m_journal->cause()});
}

/// Erases a connection whose client end has closed, unless a built-in client still has to be notified of the close.
void ClientNetwork::forgetClosed(ConnectionId connection) {
    const ClientLink* link = find(connection);
    if (link && (link->isExternal || m_clients->find(link->clientName)->connection != connection))
        m_links.erase(connection);
}

void ClientNetwork::onNodeDown(NodeId id, bool powerFailure, const std::list<ScheduledEvent>& backlog) {
    for (auto& [connection, link] : m_links) {
        if (link.node != id || link.nodeIncarnation != (*m_nodes)[id].incarnation) continue;
        if (link.isOpenAtNode && !powerFailure) sendToClient(connection, ToClientEventKind::Closed);
        link.closedSilently = link.isOpenAtNode && powerFailure;
        link.isOpenAtNode = false;
    }
    for (const ScheduledEvent& event : backlog) {
        const auto* unread = std::get_if<ClientToNodeDelivery>(&event);
        if (!unread || !find(unread->connection)) continue;
        if (unread->kind == ToNodeEventKind::Closed) forgetClosed(unread->connection);
        if (unread->kind != ToNodeEventKind::Opened) continue;
        // The operating system accepted this connection, although the process never handled it.
        m_links.at(unread->connection).closedSilently = powerFailure;
        if (!powerFailure) sendToClient(unread->connection, ToClientEventKind::Refused);
    }
}

// --- Names of external clients -------------------------------------------------------------------------------------

void ClientNetwork::setName(ConnectionId connection, const std::string& name) {
    ClientLink& link = m_links.at(connection);
    const std::string before = std::exchange(link.clientName, name);
    if (before.empty()) {
        if (link.session) m_names[link.session] = name;
        return;
    }
    for (auto& [id, other] : m_links)
        if (other.isExternal && other.clientName == before) other.clientName = name;
    for (auto* bySession : {&m_names, &m_formerNames})
        for (auto& [session, each] : *bySession)
            if (each == before) each = name;
    const ClientFault fault = faultOf(before);
    if (!fault.isActive() || name == before) return;
    setFault(name, fault);
    setFault(before, {});
}

/// A client that reconnects keeps the name of its session. A new session takes the client name of its connection, even
/// if an older session has the same name.
void ClientNetwork::trackSessions(const trace::EmittedEvent& emitted) {
    if (std::holds_alternative<trace::Committed>(emitted.event) &&
        std::holds_alternative<tree::CloseSessionTxn>(emitted.txn->body))
        return retire(emitted.txn->session);
    const auto* opened = std::get_if<trace::SessionOpened>(&emitted.event);
    const auto it = opened ? m_links.find(opened->connection) : m_links.end();
    if (it == m_links.end()) return;
    ClientLink& link = it->second;
    link.sessionTimeout = VirtualTime::ofMs(opened->timeoutMs);
    if (!link.isExternal) return;
    link.session = opened->session;
    if (auto* known = findValue(m_names, link.session)) {
        link.clientName = *known;
    } else if (!link.clientName.empty() && link.isOpenExternally()) {
        retire(sessionOf(link.clientName));
        m_formerNames.erase(link.session);
        m_names.emplace(link.session, link.clientName);
    }
}

/// Removes the session's name. An active fault of the client continues to apply to the session.
void ClientNetwork::retire(SessionId session) {
    auto named = m_names.extract(session);
    if (!named) return;
    const std::string client = named.mapped();
    m_formerNames.insert(std::move(named));
    if (!m_faults.contains(client)) forgetFormerSessions(client);
}

void ClientNetwork::forgetFormerSessions(const std::string& client) {
    for (auto& [connection, link] : m_links)
        if (link.isExternal && link.clientName == client && m_formerNames.contains(link.session))
            link.clientName.clear();
    std::erase_if(m_formerNames, [&](const auto& former) { return former.second == client; });
}

/// Checks the session tables in the znode trees, because not every session end is reported. The AP store has no
/// sessions.
bool ClientNetwork::hasOpenConnection(const std::string& name) const {
    return std::ranges::any_of(
        m_links, [&](const auto& l) { return l.second.clientName == name && l.second.isOpenExternally(); });
}

bool ClientNetwork::isExternal(const std::string& name) const {
    if (name.empty() || m_clients->find(name)) return false;
    const auto hasSession = [session = sessionOf(name)](const auto& each) {
        const tree::Tree* tree = each.second.process ? each.second.process->tree() : nullptr;
        return session && tree && tree->sessions().find(session);
    };
    return hasOpenConnection(name) || std::ranges::any_of(m_nodes->all(), hasSession);
}

ConnectionId ClientNetwork::externalConnection(const std::string& name) const {
    const auto it = std::find_if(m_links.rbegin(), m_links.rend(), [&](const auto& l) {
        return l.second.isOpenExternally() && l.second.isOpenAtNode && l.second.clientName == name;
    });
    return it == m_links.rend() ? ConnectionId{} : it->first;
}

SessionId ClientNetwork::sessionOf(const std::string& name) const {
    if (const SimClient* builtIn = m_clients->find(name)) return builtIn->stateMachine.session();
    const auto it = std::ranges::find_if(m_names, [&](const auto& named) { return named.second == name; });
    return it == m_names.end() ? SessionId{} : it->first;
}

std::string ClientNetwork::nameOf(SessionId session) const {
    for (const auto* bySession : {&m_names, &m_formerNames})
        if (const auto known = bySession->find(session); known != bySession->end()) return known->second;
    return {};
}

// --- Faults --------------------------------------------------------------------------------------------------------

const ClientFault& ClientNetwork::faultOf(const std::string& client) const {
    static const ClientFault none;
    auto* found = findValue(m_faults, client);
    return found ? *found : none;
}

bool ClientNetwork::isCutOff(ConnectionId connection) const {
    const ClientLink* link = m_faults.empty() ? nullptr : find(connection);
    return link && isCutOff(*link);
}

void ClientNetwork::setFault(const std::string& client, const ClientFault& fault) {
    const bool isShorter = fault.delay < faultOf(client).delay;
    m_faults.insert_or_assign(client, fault);
    if (!fault.isActive()) m_faults.erase(client);
    m_journal->write({}, trace::toEvent(Fault::ofClient(client, fault)));
    if (isShorter) shortenDelay(client);
    if (!fault.isActive()) forgetFormerSessions(client);
    releaseParked();
}

void ClientNetwork::healAll() {
    const std::uint64_t cause = m_journal->cause();
    for (const auto& [client, fault] : std::map(m_faults)) {
        m_journal->setCause(cause);
        setFault(client, {});
    }
}

/// Reschedules the client's in-flight events so that none arrives later than data that is sent now. Events that become
/// due immediately are deferred, and the caller must call releaseParked().
void ClientNetwork::shortenDelay(const std::string& client) {
    for (auto& [connection, link] : m_links) {
        if (link.clientName != client) continue;
        link.lastArrivalAtNode = std::min(link.lastArrivalAtNode, earliestArrival(link, true));
        link.lastArrivalAtClient = std::min(link.lastArrivalAtClient, earliestArrival(link, false));
    }
    const auto isOfClient = [&](const ScheduledEvent& event) {
        const ClientLink* link = find(connectionOf(event));
        return link && link->clientName == client;
    };
    for (auto& [at, event] : m_scheduler->cancel(isOfClient)) {
        ClientLink& link = m_links.at(connectionOf(event));
        const VirtualTime bound = earliestArrival(link, std::holds_alternative<ClientToNodeDelivery>(event));
        if (bound == m_journal->now()) {
            link.deferredEvents.push_back(std::move(event));
        } else {
            m_scheduler->scheduleAt(std::min(at, bound), std::move(event));
        }
    }
}

/// Delivers the deferred events of connections that are no longer cut. Responses are delivered first, because a node
/// may respond to an external client immediately, and that response must not overtake older ones.
void ClientNetwork::releaseParked() {
    std::vector<ScheduledEvent> released;
    for (auto& [connection, link] : m_links) {
        if (link.deferredEvents.empty() || isCutOff(link)) continue;
        std::ranges::move(std::exchange(link.deferredEvents, {}), std::back_inserter(released));
    }
    std::stable_partition(released.begin(), released.end(),
                          [](const ScheduledEvent& e) { return std::holds_alternative<NodeToClientDelivery>(e); });
    for (const ScheduledEvent& event : released)
        m_scheduler->deliver(event);
}

}  // namespace qs::simulator
