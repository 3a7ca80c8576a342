// Client connections of the simulation. Outside clients exchange bytes with the caller of the Lab; simulated
// clients are part of the simulation.
#include <algorithm>
#include <utility>

#include "engine/base/overload.h"
#include "engine/simulation/simulator/simulation.h"

namespace qs::sim {

namespace {

/// The connection on which the event travels between a client and a node; none: it is another event.
ConnectionId connectionOf(const Planned& event) {
    if (const auto* asks = std::get_if<ClientReachesNode>(&event)) return asks->connection;
    const auto* answers = std::get_if<NodeReachesClient>(&event);
    return answers ? answers->connection : ConnectionId{};
}

}  // namespace

// --- Outside clients -----------------------------------------------------------------------------------------------

/// Forgets the connections that are over, too. Those that have ended at this instant stay: their clients may have sent
/// more before they heard of the end.
void Simulation::openOutside(ConnectionId connection, NodeId node) {
    std::erase_if(links, [this](const auto& l) { return l.second.endedAt < journal.now() && !l.second.nodeOpen; });
    links[connection] = ClientLink{node, 0, {}, false, false, {}, false};
    sendOutside(connection, ClientReachesNode::What::Opened, {});
}

void Simulation::outsideBytes(ConnectionId connection, const std::string& bytes) {
    ClientLink& link = links.at(connection);
    if (!link.session) recognize(link, bytes);
    sendOutside(connection, ClientReachesNode::What::Bytes, bytes);
}

void Simulation::closeOutside(ConnectionId connection) {
    links.at(connection).left = true;
    sendOutside(connection, ClientReachesNode::What::Closed, {});
}

void Simulation::breakOutside(ConnectionId connection) {
    links.at(connection).broken = true;
    links.at(connection).parked.clear();
    clientOutput.push_back({connection, {}, true});
    closeOutside(connection);
}

/// An outside client has no latency of its own, so that without a fault the node hears of it at once.
void Simulation::sendOutside(ConnectionId connection, ClientReachesNode::What what, const std::string& bytes) {
    ClientLink& link = links.at(connection);
    ClientReachesNode arrival{connection, what, bytes, journal.cause()};
    const VirtualTime after = passage(link, {}, link.lastToNode);
    if (after.us == 0) return handle(arrival);
    schedule.at(journal.now() + after, std::move(arrival));
}

/// Gives the connection the name of the session that its connect request resumes, so that a client that is cut off is
/// so on its next connection, too.
void Simulation::recognize(ClientLink& link, const std::string& handshake) const {
    codec::FrameReader frames;
    frames.feed(handshake);
    const auto frame = frames.next();
    const auto request = frame ? codec::decodeConnectRequest(*frame) : Result<codec::ConnectRequest>(Error{});
    if (!request) return;
    if (std::string name = nameOf(request->session); !name.empty()) link.name = std::move(name);
}

std::string Simulation::nameOf(SessionId session) const {
    for (const auto* names : {&outsideNames, &earlierNames})
        if (const auto known = names->find(session); known != names->end()) return known->second;
    return {};
}

void Simulation::nameOutside(ConnectionId connection, const std::string& name) {
    ClientLink& link = links.at(connection);
    const std::string before = std::exchange(link.name, name);
    if (before.empty()) {
        if (link.session) outsideNames[link.session] = name;
        return;
    }
    const auto rename = [&](std::string& each) {
        if (each == before) each = name;
    };
    for (auto& [id, other] : links)
        rename(other.name);
    for (auto* names : {&outsideNames, &earlierNames})
        for (auto& [session, its] : *names)
            rename(its);
    const command::ClientFault fault = faultOf(before);
    if (!fault.any() || name == before) return;
    changeClientFault(name, fault);
    changeClientFault(before, {});
}

ConnectionId Simulation::outsideClient(const std::string& name) const {
    // Of a client that has come back before its node noticed, the newest connection counts.
    const auto it = std::find_if(links.rbegin(), links.rend(), [&](const auto& l) {
        return l.second.nodeOpen && l.second.name == name && !l.second.isOver();
    });
    return it == links.rend() ? ConnectionId{} : it->first;
}

/// An outside client that comes back has the name of its session, not that of its new connection. A new session takes
/// the name of its connection from an older session.
void Simulation::onSessionOpened(const trace::SessionOpened& opened) {
    const auto it = links.find(opened.connection);
    if (it == links.end() || !it->second.simClient.empty()) return;
    ClientLink& link = it->second;
    link.session = opened.session;
    if (const auto known = outsideNames.find(opened.session); known != outsideNames.end()) {
        link.name = known->second;
    } else if (!link.name.empty() && !link.isOver()) {
        retire(sessionOf(link.name));
        earlierNames.erase(opened.session);
        outsideNames.emplace(opened.session, link.name);
    }
}

/// Forgets the name of the session if the transaction closes it.
void Simulation::forgetSession(const tree::Txn& committed) {
    if (std::holds_alternative<tree::CloseSessionTxn>(committed.body)) retire(committed.session);
}

/// Takes the name from the session, if it has one. A fault of its client lies on the session until that fault ends.
void Simulation::retire(SessionId session) {
    auto named = outsideNames.extract(session);
    if (!named) return;
    const std::string client = named.mapped();
    earlierNames.insert(std::move(named));
    if (!clientFaults.contains(client)) forgetEarlierSessions(client);
}

void Simulation::forgetEarlierSessions(const std::string& client) {
    for (auto& [connection, link] : links)
        if (link.name == client && earlierNames.contains(link.session)) link.name.clear();
    std::erase_if(earlierNames, [&](const auto& earlier) { return earlier.second == client; });
}

// --- Faults between clients and nodes ------------------------------------------------------------------------------

bool Simulation::knowsClient(const std::string& name) const {
    return clients.contains(name) || isOutside(name);
}

SessionId Simulation::sessionOf(const std::string& client) const {
    if (const auto own = clients.find(client); own != clients.end()) return own->second.machine.session();
    const auto it = std::ranges::find_if(outsideNames, [&](const auto& named) { return named.second == client; });
    return it == outsideNames.end() ? SessionId{} : it->first;
}

/// The trees are asked, too: not every end of a session is announced, and the AP store keeps no sessions.
bool Simulation::isOutside(const std::string& name) const {
    if (name.empty() || clients.contains(name)) return false;
    const auto isIts = [&](const auto& l) { return l.second.name == name && !l.second.isOver(); };
    const auto hasSession = [session = sessionOf(name)](const auto& each) {
        const tree::Tree* tree = each.second.process ? each.second.process->tree() : nullptr;
        return session && tree && tree->sessions().find(session);
    };
    return std::ranges::any_of(links, isIts) || std::ranges::any_of(computers, hasSession);
}

bool Simulation::isOutside(ConnectionId connection) const {
    const auto it = links.find(connection);
    return it != links.end() && it->second.simClient.empty();
}

void Simulation::healClients() {
    const std::uint64_t cause = journal.cause();
    for (const auto& [client, fault] : std::map(clientFaults)) {
        journal.setCause(cause);
        changeClientFault(client, {});
    }
}

const command::ClientFault& Simulation::faultOf(const std::string& client) const {
    static const command::ClientFault none;
    const auto it = clientFaults.find(client);
    return it == clientFaults.end() ? none : it->second;
}

bool Simulation::isCutOff(ConnectionId connection) const {
    if (clientFaults.empty()) return false;
    const auto link = links.find(connection);
    return link != links.end() && isCut(link->second);
}

/// Time until something that is sent now arrives. `usual`: the same without a fault. `last`: latest arrival in the same
/// direction, which nothing overtakes when a delay ends.
VirtualTime Simulation::passage(const ClientLink& link, VirtualTime usual, VirtualTime& last) const {
    last = std::max(last, journal.now() + usual + faultOf(link).delay);
    return last - journal.now();
}

void Simulation::changeClientFault(const std::string& client, const command::ClientFault& fault) {
    const bool isSooner = fault.delay < faultOf(client).delay;
    if (fault.any()) {
        clientFaults.insert_or_assign(client, fault);
    } else {
        clientFaults.erase(client);
    }
    journal.write({}, trace::Event{trace::ClientLinkChanged{journal.text(client), fault.cutFrom.bits(), fault.delay}});
    if (isSooner) hurry(client);
    if (!fault.any()) forgetEarlierSessions(client);
    freeParked();
}

/// Plans anew what is under way between the client and its nodes, so that nothing arrives later than what is sent now.
/// Shortens the way of the client's bytes to its present delay. Those that are due are parked; the caller frees them.
void Simulation::hurry(const std::string& client) {
    const VirtualTime now = journal.now();
    const VirtualTime delay = faultOf(client).delay;
    const auto latest = [&](const ClientLink& link, bool toNode) {
        const VirtualTime usual = link.simClient.empty() ? VirtualTime{} : toNode ? ClientLatency : link.latency;
        return now + usual + delay;
    };
    for (auto& [connection, link] : links) {
        if (link.client() != client) continue;
        link.lastToNode = std::min(link.lastToNode, latest(link, true));
        link.lastToClient = std::min(link.lastToClient, latest(link, false));
    }
    const auto isIts = [&](const Planned& event) {
        const auto link = links.find(connectionOf(event));
        return link != links.end() && link->second.client() == client;
    };
    for (auto& [at, event] : schedule.popAll(isIts)) {
        ClientLink& link = links.at(connectionOf(event));
        const VirtualTime bound = latest(link, std::holds_alternative<ClientReachesNode>(event));
        if (bound == now) {
            link.parked.push_back(std::move(event));
        } else {
            schedule.at(std::min(at, bound), std::move(event));
        }
    }
}

bool Simulation::park(const Planned& event) {
    if (!isCutOff(connectionOf(event))) return false;
    Planned& parked = links.at(connectionOf(event)).parked.emplace_back(event);
    if (auto* asks = std::get_if<ClientReachesNode>(&parked)) asks->counted = false;
    if (auto* answers = std::get_if<NodeReachesClient>(&parked)) answers->counted = false;
    return true;
}

/// Lets arrive what waits on connections that are not cut. The answers come first: a request of an outside client may
/// be answered at once, and that answer must not overtake older ones.
void Simulation::freeParked() {
    std::vector<Planned> freed;
    for (auto& [connection, link] : links) {
        if (link.parked.empty() || isCut(link)) continue;
        std::ranges::move(std::exchange(link.parked, {}), std::back_inserter(freed));
    }
    std::stable_partition(freed.begin(), freed.end(),
                          [](const Planned& e) { return std::holds_alternative<NodeReachesClient>(e); });
    for (const Planned& event : freed)
        handle(event);
}

// --- Between replicas and clients ----------------------------------------------------------------------------------

void Simulation::onClientReachesNode(const ClientReachesNode& event) {
    const auto it = links.find(event.connection);
    if (it == links.end()) return;
    ClientLink& link = it->second;
    journal.setCause(event.cause);
    const Computer& node = computer(link.node);
    const bool alive = node.process && node.incarnation == link.incarnation;
    using What = ClientReachesNode::What;
    if (event.what == What::Opened) {
        link.incarnation = node.incarnation;
        link.nodeOpen = node.process.has_value();
        if (node.poweredOff) return;
        toClient(event.connection, link.nodeOpen ? NodeReachesClient::What::Opened : NodeReachesClient::What::Refused,
                 {});
        if (link.nodeOpen) feed(link.node, machine::ClientOpened{event.connection, link.simClient.empty()});
    } else if (alive && link.nodeOpen && event.what == What::Bytes) {
        feed(link.node, machine::ClientReceived{event.connection, event.bytes});
    } else if (alive && link.nodeOpen) {
        link.nodeOpen = false;
        feed(link.node, machine::ClientClosed{event.connection});
    } else if (link.silent && !node.poweredOff) {
        link.silent = false;
        toClient(event.connection, NodeReachesClient::What::Closed, {});
    }
    if (event.what == What::Closed) forgetClosed(event.connection);
}

/// Erases the connection after its client's end of it was closed. A simulated client that has not closed it itself
/// still has to hear of that.
void Simulation::forgetClosed(ConnectionId connection) {
    const auto it = links.find(connection);
    if (it == links.end()) return;
    const std::string& name = it->second.simClient;
    if (name.empty() || clients.at(name).connection != connection) links.erase(it);
}

/// The number of a request stands behind the length of its frame. It is positive, but for pings and the like, and 0 at
/// that place in a connect request.
bool Simulation::isRequest(const std::string& bytes) {
    constexpr std::size_t LengthBytes = 4;
    constexpr std::size_t NumberBytes = 4;
    if (bytes.size() < LengthBytes + NumberBytes) return false;
    const std::string_view number = std::string_view(bytes).substr(LengthBytes, NumberBytes);
    return static_cast<signed char>(number.front()) >= 0 && number != std::string_view("\0\0\0\0", NumberBytes);
}

/// Returns true if a response of `size` bytes must break its connection, because the simulated network already holds
/// too much data. Small responses always pass, because the limit on pending requests bounds them.
static bool exceedsTransitLimit(const std::map<ConnectionId, ClientLink>& links, std::size_t size) {
    constexpr std::size_t SmallResponseBytes = 4096;
    constexpr std::size_t MaxBytesInTransit = std::size_t{320} << 20U;
    if (size <= SmallResponseBytes) return false;
    for (const auto& [connection, link] : links)
        size += link.bytesInTransit;
    return size > MaxBytesInTransit;
}

/// Tells a client what the replica did with its connection (NodeReachesClient::What). A simulated client hears of it
/// after ClientLatency, an outside client at once. An outside client is not told that the connection was opened.
void Simulation::toClient(ConnectionId connection, NodeReachesClient::What what, const std::string& bytes) {
    ClientLink& link = links.at(connection);
    if (!link.simClient.empty()) {
        const bool isBytes = what == NodeReachesClient::What::Bytes;
        if (exceedsTransitLimit(links, bytes.size())) link.bytesLeft = 0;
        const std::string through = isBytes ? passing(connection, bytes) : bytes;
        link.bytesInTransit += through.size();
        NodeReachesClient arrival{connection, what, through, journal.cause()};
        const VirtualTime after = passage(link, link.latency, link.lastToClient);
        if (!isBytes) {
            schedule.at(journal.now() + after, std::move(arrival));
        } else if (!through.empty()) {
            carry(after, std::move(arrival));
        }
        if (link.broken) breakClient(connection);
        return;
    }
    if (what == NodeReachesClient::What::Opened) return;
    Planned arrival = NodeReachesClient{connection, what, bytes, journal.cause()};
    const VirtualTime after = passage(link, {}, link.lastToClient);
    if (after.us > 0) return schedule.at(journal.now() + after, std::move(arrival));
    if (!park(arrival)) process(arrival);
}

void Simulation::onNodeReachesClient(const NodeReachesClient& event) {
    const auto link = links.find(event.connection);
    if (link == links.end()) return;
    const std::string name = link->second.simClient;
    if (name.empty()) {
        const bool isBytes = event.what == NodeReachesClient::What::Bytes;
        clientOutput.push_back({event.connection, event.bytes, !isBytes});
        if (!isBytes) link->second.endedAt = journal.now();
        return;
    }
    SimClient& c = clients.at(name);
    if (c.state == trace::ClientState::Frozen) {
        c.backlog.emplace_back(event);
        return;
    }
    link->second.bytesInTransit -= event.bytes.size();
    if (c.connection != event.connection) {  // the client has left this connection
        if (c.start.rude && !link->second.nodeOpen) links.erase(link);
        return;
    }
    journal.setCause(event.cause);
    client::Effects effects;
    switch (event.what) {
        case NodeReachesClient::What::Opened:
            c.machine.step(client::Connected{}, journal.now(), effects);
            break;
        case NodeReachesClient::What::Bytes:
            c.machine.step(client::BytesReceived{event.bytes}, journal.now(), effects);
            break;
        case NodeReachesClient::What::Refused:
        case NodeReachesClient::What::Closed:
            c.connection = {};
            if (!link->second.nodeOpen) links.erase(event.connection);
            c.machine.step(client::Disconnected{}, journal.now(), effects);
            break;
    }
    carryOutClient(name, effects);
}

std::string Simulation::passing(ConnectionId connection, const std::string& bytes) {
    ClientLink& link = links.at(connection);
    if (!link.bytesLeft) return bytes;
    const auto through = std::min<std::size_t>(*link.bytesLeft, bytes.size());
    *link.bytesLeft -= static_cast<std::uint32_t>(through);
    link.broken = *link.bytesLeft == 0;
    return bytes.substr(0, through);
}

/// Closes both ends of the connection once everything sent on it so far has arrived. The replica does not hear that a
/// rude client is gone.
void Simulation::breakClient(ConnectionId connection) {
    ClientLink& link = links.at(connection);
    link.parked.clear();
    if (!clients.at(link.simClient).start.rude)
        schedule.at(journal.now() + passage(link, ClientLatency, link.lastToNode),
                    ClientReachesNode{connection, ClientReachesNode::What::Closed, {}, journal.cause()});
    schedule.at(journal.now() + passage(link, link.latency, link.lastToClient),
                NodeReachesClient{connection, NodeReachesClient::What::Closed, {}, journal.cause()});
}

void Simulation::resetClient(const std::string& name, std::uint32_t afterBytes) {
    const ConnectionId connection = clients.at(name).connection;
    ClientLink& link = links.at(connection);
    link.bytesLeft = afterBytes;
    link.broken = afterBytes == 0;
    if (link.broken) breakClient(connection);
}

// --- Simulated clients ---------------------------------------------------------------------------------------------

void Simulation::startClient(const command::ClientStart& start, std::vector<NodeId> nodes) {
    auto clientConfig = client::configOf(start, nodes, static_cast<std::int32_t>(config.tick.ms() * 8));
    if (start.rude) clientConfig.backoff = RudeBackoff;
    SimClient fresh{client::Client(clientConfig), {}, 0, start, std::move(nodes)};
    const auto [it, isNew] = clients.emplace(start.name, std::move(fresh));
    QS_CHECK(isNew);
    client::Effects effects;
    it->second.machine.start(journal.now(), effects);
    carryOutClient(start.name, effects);
}

void Simulation::noteGivenUp(const client::NamedAnswer& answer) {
    NodeSet running;
    for (const auto& [id, node] : computers)
        if (node.process && !node.frozen) running.insert(id);
    // A server of the AP store needs no other one, so a request that was never sent found none.
    if (config.protocol == Protocol::Eventual) running.clear();
    const trace::GivenUp outcome = client::outcomeOf(answer, membership, running, network.cuts());
    journal.write(answer.server,
                  trace::Event{trace::RequestGivenUp{journal.text(answer.client), answer.request, outcome}});
}

void Simulation::clientRequest(const command::ClientRequest& request) {
    client::Effects effects;
    SimClient& c = clients.at(request.client);
    ++c.requests;
    if (request.verb == command::ClientVerb::Close && c.closing == 0) c.closing = c.requests;
    c.machine.step(client::Submit{client::requestOf(request)}, journal.now(), effects);
    carryOutClient(request.client, effects);
}

void Simulation::onClientTimer(const ClientTimerDue& due) {
    SimClient& c = clients.at(due.client);
    if (c.timerGeneration != due.generation) return;
    if (c.state == trace::ClientState::Frozen) {
        c.backlog.emplace_back(due);
        return;
    }
    journal.setCause(due.cause);
    client::Effects effects;
    c.machine.step(client::TimerFired{}, journal.now(), effects);
    carryOutClient(due.client, effects);
}

ConnectionId Simulation::dialFor(const std::string& name, NodeId server) {
    // Simulated clients get even numbers, because app/backend/simulator/gateway.h gives odd ones to outside clients. A
    // `conn` command may use any number.
    do
        m_lastConnection += 2;
    while (links.contains(ConnectionId{m_lastConnection}));
    const ConnectionId connection{m_lastConnection};
    SimClient& c = clients.at(name);
    const bool late = c.start.rude && ++c.dials % 3 == 0;
    links[connection] = ClientLink{server, 0, name, false, false, {}, false, late ? LateReading : ClientLatency};
    ClientLink& link = links.at(connection);
    schedule.at(journal.now() + passage(link, ClientLatency, link.lastToNode),
                ClientReachesNode{connection, ClientReachesNode::What::Opened, {}, journal.cause()});
    return connection;
}

/// Lets the session of a rude client come back on two connections at once: now and then to the same server, or to
/// another one.
void Simulation::dialTwice(const std::string& name, NodeId server) {
    SimClient& c = clients.at(name);
    c.twin = {};
    if (!c.start.rude || !c.machine.session() || c.dials % 4 < 2) return;
    const NodeId other = c.servers[c.dials % c.servers.size()];
    c.twin = dialFor(name, c.dials % 4 == 2 ? server : other);
}

/// Sends the connect request on the earlier connection, too, with a write behind it. Then the client forgets that
/// connection.
void Simulation::sendTwice(const std::string& name, const std::string& handshake) {
    const ConnectionId twin = std::exchange(clients.at(name).twin, {});
    if (!twin) return;
    const tree::CreateRequest write{"/" + name + "-twin", tree::Data("x"), *tree::openAcl()};
    schedule.at(journal.now() + ClientLatency,
                ClientReachesNode{twin, ClientReachesNode::What::Bytes, handshake + codec::encodeRequest(1, write),
                                  journal.cause()});
}

void Simulation::onAnswer(const std::string& name, const client::Answer& answer) {
    SimClient& c = clients.at(name);
    if (answer.withdrawn && answer.request == c.closing) c.closing = 0;
    if (answer.zxid != Zxid{})
        journal.write({}, trace::Event{trace::AnswerArrived{c.machine.session(), answer.error, answer.zxid}});
    if (crew.has(name)) return;  // no command has asked for it
    clientAnswers.push_back(client::named(name, answer));
    if (answer.connectionLoss || answer.withdrawn) noteGivenUp(clientAnswers.back());
}

void Simulation::carryOutClient(const std::string& name, const client::Effects& effects) {
    SimClient& c = clients.at(name);
    recipe::Crew::Effects ofRecipe;
    const auto toNode = [&](ClientReachesNode::What what, const std::string& bytes) {
        ClientReachesNode arrival{c.connection, what, bytes, journal.cause()};
        ClientLink& link = links.at(c.connection);
        const VirtualTime after = passage(link, ClientLatency, link.lastToNode);
        if (what == ClientReachesNode::What::Bytes) return carry(after, std::move(arrival));
        schedule.at(journal.now() + after, std::move(arrival));
    };
    for (const client::Effect& effect : effects) {
        std::visit(overload{
                       [&](const client::Dial& e) {
                           dialTwice(name, e.server);
                           c.connection = dialFor(name, e.server);
                       },
                       [&](const client::SendBytes& e) {
                           sendTwice(name, e.bytes);
                           const std::string through = passing(c.connection, e.bytes);
                           if (!through.empty()) toNode(ClientReachesNode::What::Bytes, through);
                           if (links.at(c.connection).broken) breakClient(c.connection);
                       },
                       [&](const client::Close&) {
                           if (!c.start.rude) toNode(ClientReachesNode::What::Closed, {});
                           c.connection = {};
                       },
                       [&](const client::SetTimer& e) {
                           schedule.at(e.due, ClientTimerDue{name, ++c.timerGeneration, journal.cause()});
                       },
                       [&](const client::Answer& e) { onAnswer(name, e); },
                       [](const client::WatchEvent&) {},
                       [](const client::SessionEstablished&) {},
                       [](const client::SessionExpired&) {},
                   },
                   effect);
        crew.step(name, effect, ofRecipe);
    }
    carryOutCrew(ofRecipe);
    if (!c.machine.closed()) return;
    ofRecipe.clear();
    crew.end(name, ofRecipe);
    carryOutCrew(ofRecipe);
}

}  // namespace qs::sim
