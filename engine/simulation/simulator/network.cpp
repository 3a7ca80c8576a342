#include "engine/simulation/simulator/network.h"

#include <algorithm>

#include "engine/base/mutant.h"

namespace qs::sim {

VirtualTime Network::draw() {
    const std::int64_t percent = m_rng.between(80, 120);
    return VirtualTime{m_latency.us * percent / 100};
}

/// Draws the flight's time of arrival. It is never before that of an earlier flight on the same lane: one direction of
/// a quorum connection, or of the election channel between two nodes. A datagram is a lane of its own.
VirtualTime Network::arrivalOf(const Flight& flight, const Journal& journal) {
    VirtualTime alone;
    VirtualTime& last = flight.datagram != 0 ? alone : m_lastArrival[laneOf(flight)];
    const VirtualTime due = journal.now() + draw() + extra(flight.from, flight.to);
    last = QS_MUTANT(OvertakesInConnection) ? due : std::max(due, last);
    const auto clogged = m_clogs.find({flight.from, flight.to});
    if (clogged != m_clogs.end()) last = std::max(last, clogged->second);
    return last;
}

/// Updates traffic() after a change of the flight's state.
void Network::count(Flight& flight) {
    const bool idle = flight.sent == 0 || flight.held || flight.arrived || flight.repeats;
    count(flight, !idle && !flight.routine);
}

void Network::count(Flight& flight, bool busy) {
    if (busy == flight.counted) return;
    (isOfElection(flight.kind) ? m_traffic.electing : m_traffic.writing) += busy ? 1 : -1;
    ++m_traffic.changes;
    flight.counted = busy;
}

/// Schedules the arrival of the flight that was added last, and returns its time; never() if the flight must wait.
VirtualTime Network::plan(Flight& flight, const Journal& journal, Schedule& schedule) {
    if (flight.channel == trace::Channel::Datagram) flight.datagram = m_lastFlight;
    flight.held = mustWait(flight);
    if (flight.held) return VirtualTime::never();
    const VirtualTime due = arrivalOf(flight, journal);
    schedule.at(due, FlightArrives{m_lastFlight, flight.attempt});
    return due;
}

/// Adds a flight that is not planned yet. It stays where it is until it arrives, because a message is expensive to
/// move.
Flight& Network::add(Flight&& flight) {
    return m_flights.emplace_hint(m_flights.end(), ++m_lastFlight, std::move(flight))->second;
}

void Network::send(NodeId from, Send&& send, std::uint32_t receiverIncarnation, Journal& journal, Schedule& schedule) {
    trace::MessageSent& said = send.message.said;
    said.to = send.to;
    said.connection = send.connection;
    if (said.channel == trace::Channel::Election) supersedeHeldVote(from, send.to, journal);

    Flight& flight = add({});
    flight.from = from;
    flight.to = send.to;
    flight.connection = send.connection;
    flight.receiverIncarnation = receiverIncarnation;
    flight.kind = said.kind;
    flight.channel = said.channel;
    flight.zxid = said.zxid();
    flight.repeats = m_repeating;
    said.opensSession = opensSession(send.message, journal.tables());
    flight.routine = trace::isHeartbeat(said.kind) || said.opensSession;
    flight.payload.emplace<Message>(std::move(send.message));
    dispatch(flight, journal, schedule);
}

/// Plans the arrival of a message that was added last, and writes the message to the trace. Returns the seq of its
/// MessageSent record.
std::uint64_t Network::dispatch(Flight& flight, Journal& journal, Schedule& schedule) {
    const VirtualTime due = plan(flight, journal, schedule);
    auto& message = std::get<Message>(flight.payload);
    message.said.expectedAt = due;
    flight.sent = journal.write(flight.from, trace::Emitted{message.said, message.txn, message.text});
    count(flight);
    return flight.sent;
}

void Network::sendControl(Flight flight, Journal& journal, Schedule& schedule) {
    flight.channel = trace::Channel::Quorum;
    Flight& added = add(std::move(flight));
    plan(added, journal, schedule);
    count(added);
}

void Network::supersedeHeldVote(NodeId from, NodeId to, Journal& journal) {
    for (auto it = m_flights.begin(); it != m_flights.end();) {
        const Flight& f = it->second;
        if (f.held && f.from == from && f.to == to && f.channel == trace::Channel::Election) {
            journal.write(from, trace::Event{trace::MessageDropped{f.sent, trace::DropReason::Superseded, f.channel}});
            it = m_flights.erase(it);
        } else {
            ++it;
        }
    }
}

NodeId Network::receiver(const FlightArrives& due) const {
    const auto it = m_flights.find(due.flight);
    if (it == m_flights.end() || it->second.held || it->second.attempt != due.attempt) return {};
    return it->second.to;
}

bool Network::isRoutine(const FlightArrives& due, VirtualTime now) const {
    if (!receiver(due)) return false;
    const auto it = m_flights.find(due.flight);
    if (it->second.sent != 0 && !it->second.routine) return false;
    const auto clog = m_clogs.find({it->second.from, it->second.to});
    if (clog != m_clogs.end() && clog->second > now) return false;
    const Lane lane = laneOf(it->second);
    return std::none_of(m_flights.begin(), it, [&](const auto& f) { return laneOf(f.second) == lane; });
}

void Network::waitAtReceiver(const FlightArrives& due) {
    Flight& flight = m_flights.at(due.flight);
    flight.arrived = true;
    count(flight);
}

Network::Arrived Network::arrive(const FlightArrives& due) {
    const auto it = m_flights.find(due.flight);
    if (it == m_flights.end() || it->second.held || it->second.attempt != due.attempt) return {};
    it->second.arrived = true;
    count(it->second);
    return m_flights.extract(it);
}

void Network::dial(const PendingDial& dial, const Journal& journal, Schedule& schedule) {
    const std::uint64_t id = ++m_lastDial;
    m_dials.emplace(id, dial);
    schedule.at(journal.now() + draw(), DialArrives{id});
}

NodeId Network::dialTarget(std::uint64_t id) const {
    const auto it = m_dials.find(id);
    return it == m_dials.end() ? NodeId{} : it->second.to;
}

std::optional<PendingDial> Network::arriveDial(std::uint64_t id) {
    const auto it = m_dials.find(id);
    if (it == m_dials.end()) return std::nullopt;
    PendingDial& dial = it->second;
    if (isCut(dial.from, dial.to) || isCut(dial.to, dial.from)) {
        dial.parked = true;
        return std::nullopt;
    }
    const PendingDial out = dial;
    m_dials.erase(it);
    return out;
}

void Network::abandonDials(NodeId from, NodeId to) {
    std::erase_if(m_dials, [&](const auto& d) { return d.second.from == from && d.second.to == to; });
}

void Network::abandonDials(NodeId from) {
    std::erase_if(m_dials, [&](const auto& d) { return d.second.from == from; });
}

std::uint32_t Network::connect(NodeId dialer, NodeId acceptor) {
    m_connections.emplace(++m_lastConnection, QuorumConnection{dialer, acceptor});
    return m_lastConnection;
}

QuorumConnection* Network::connection(std::uint32_t id) {
    const auto it = m_connections.find(id);
    return it == m_connections.end() ? nullptr : &it->second;
}

void Network::forget(std::uint32_t id) {
    m_connections.erase(id);
    std::erase_if(m_lastArrival, [&](const auto& lane) {
        return std::get<2>(lane.first) == trace::Channel::Quorum && std::get<3>(lane.first) == id;
    });
}

std::vector<std::uint32_t> Network::connectionsOf(NodeId node) const {
    std::vector<std::uint32_t> out;
    for (const auto& [id, c] : m_connections) {
        if ((c.dialer == node && c.dialerOpen) || (c.acceptor == node && c.acceptorOpen)) out.push_back(id);
    }
    return out;
}

}  // namespace qs::sim
