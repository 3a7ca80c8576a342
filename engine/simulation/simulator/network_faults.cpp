// Faults of the links between replicas: cuts, holds, losses, copies, delays and clogs, and the delivery of held
// messages.
#include <algorithm>

#include "engine/simulation/simulator/latency_tables.h"
#include "engine/simulation/simulator/network.h"

namespace qs::sim {

namespace {

/// Whether the flight carries a transaction that changes a znode which the pattern names.
bool carriesTxnAbout(const Payload& payload, std::string_view pattern) {
    const auto* message = std::get_if<Message>(&payload);
    return message && message->txn && tree::isAbout(message->txn->body, pattern);
}

trace::HoldChanged described(const MessagePattern& p, bool on, trace::TextRef path) {
    return {p.from, p.to, on, !p.kind.has_value(), p.kind.value_or(trace::MessageKind{}), p.zxid.value_or(Zxid{}),
            path};
}

}  // namespace

bool Network::matches(const MessagePattern& p, const Flight& f) {
    const bool concerns = std::holds_alternative<Message>(f.payload) ||
                          (p.kind == trace::MessageKind::End && std::holds_alternative<Fin>(f.payload));
    return concerns && f.from == p.from && f.to == p.to && (!p.kind || *p.kind == f.kind) &&
           (!p.zxid || *p.zxid == f.zxid) && (p.path.empty() || carriesTxnAbout(f.payload, p.path)) &&
           (p.sent == 0 || p.sent == f.sent);
}

/// Whether a new flight must wait: a cut or a hold applies to it, or an earlier flight on its lane is held.
bool Network::mustWait(const Flight& flight) const {
    if (isCut(flight.from, flight.to)) return true;
    if (m_holds.empty()) return false;
    const auto concerns = [&](const MessagePattern& p) { return matches(p, flight); };
    if (!flight.freed && std::any_of(m_holds.begin(), m_holds.end(), concerns)) return true;
    const Lane lane = laneOf(flight);
    return std::any_of(m_flights.begin(), m_flights.end(),
                       [&](const auto& f) { return f.second.held && laneOf(f.second) == lane; });
}

/// Decides anew which flights from `from` to `to` are held, in order of sending. Must be called after a change of the
/// cuts or holds of this direction, and after a message was delivered or dropped.
void Network::reconsider(NodeId from, NodeId to, Journal& journal, Schedule& schedule) {
    std::set<Lane> blocked;
    for (auto& [id, flight] : m_flights) {
        if (flight.from != from || flight.to != to || flight.arrived) continue;
        const auto concerns = [&f = flight](const MessagePattern& p) { return matches(p, f); };
        const bool hold = isCut(from, to) || blocked.contains(laneOf(flight)) ||
                          (!flight.freed && std::any_of(m_holds.begin(), m_holds.end(), concerns));
        if (hold) blocked.insert(laneOf(flight));
        if (hold == flight.held) continue;
        flight.held = hold;
        if (hold) {
            count(flight);
            ++flight.attempt;
            if (flight.sent != 0) journal.write(from, trace::Event{trace::MessageHeld{flight.sent}});
            continue;
        }
        const VirtualTime due = arrivalOf(flight, journal);
        count(flight);
        schedule.at(due, FlightArrives{id, flight.attempt});
        if (flight.sent != 0) journal.write(from, trace::Event{trace::MessageReleased{flight.sent, due}});
    }
}

// --- Cuts ----------------------------------------------------------------------------------------------------------

bool Network::cut(NodeId from, NodeId to, Journal& journal, Schedule& schedule) {
    if (!m_cuts.insert({from, to}).second) return false;
    journal.write({}, trace::Event{trace::LinkChanged{from, to, trace::LinkState::Cut}});
    reconsider(from, to, journal, schedule);
    return true;
}

bool Network::heal(NodeId from, NodeId to, Journal& journal, Schedule& schedule) {
    if (m_cuts.erase({from, to}) == 0) return false;
    journal.write({}, trace::Event{trace::LinkChanged{from, to, trace::LinkState::Up}});
    reconsider(from, to, journal, schedule);
    for (auto& [id, dial] : m_dials) {
        const bool same = (dial.from == from && dial.to == to) || (dial.from == to && dial.to == from);
        if (!same || !dial.parked || isCut(dial.from, dial.to) || isCut(dial.to, dial.from)) continue;
        dial.parked = false;
        schedule.at(journal.now() + draw(), DialArrives{id});
    }
    return true;
}

// --- Single messages -----------------------------------------------------------------------------------------------

bool Network::hold(const MessagePattern& messages, Journal& journal, Schedule& schedule) {
    if (std::find(m_holds.begin(), m_holds.end(), messages) != m_holds.end()) return false;
    m_holds.push_back(messages);
    const trace::TextRef path = m_heldPaths.try_emplace(messages.path, journal.text(messages.path)).first->second;
    journal.write({}, trace::Event{described(messages, true, path)});
    reconsider(messages.from, messages.to, journal, schedule);
    return true;
}

bool Network::release(const MessagePattern& messages, Journal& journal, Schedule& schedule) {
    if (std::erase(m_holds, messages) == 0) return false;
    const auto path = m_heldPaths.find(messages.path);
    journal.write({}, trace::Event{described(messages, false, path->second)});
    const auto isOfPath = [&](const MessagePattern& hold) { return hold.path == messages.path; };
    if (std::ranges::none_of(m_holds, isOfPath)) m_heldPaths.erase(path);
    reconsider(messages.from, messages.to, journal, schedule);
    return true;
}

/// A message that nothing holds is delivered only if the pattern names it.
bool Network::mayDeliver(const MessagePattern& messages, const Flight& flight) {
    return (flight.held || messages.sent != 0) && matches(messages, flight);
}

int Network::deliver(const MessagePattern& messages, Journal& journal, Schedule& schedule) {
    if (isCut(messages.from, messages.to)) return 0;
    std::set<Lane> seen;
    int delivered = 0;
    for (auto& [id, flight] : m_flights) {
        if (flight.from != messages.from || flight.to != messages.to || flight.arrived) continue;
        const bool head = seen.insert(laneOf(flight)).second;
        if (!head || !mayDeliver(messages, flight)) continue;
        if (!flight.held) ++flight.attempt;  // the planned arrival no longer counts
        flight.held = false;
        flight.freed = true;
        count(flight);
        if (flight.datagram == 0) m_lastArrival[laneOf(flight)] = journal.now();
        schedule.at(journal.now(), FlightArrives{id, flight.attempt});
        if (flight.sent != 0)
            journal.write(flight.from, trace::Event{trace::MessageReleased{flight.sent, journal.now()}});
        ++delivered;
    }
    if (delivered > 0) reconsider(messages.from, messages.to, journal, schedule);
    return delivered;
}

bool Network::deliverable(const MessagePattern& messages) const {
    if (isCut(messages.from, messages.to)) return false;
    std::set<Lane> seen;
    for (const auto& [id, flight] : m_flights) {
        if (flight.from != messages.from || flight.to != messages.to || flight.arrived) continue;
        if (seen.insert(laneOf(flight)).second && mayDeliver(messages, flight)) return true;
    }
    return false;
}

bool Network::underWay(const MessagePattern& messages) const {
    return std::any_of(m_flights.begin(), m_flights.end(),
                       [&](const auto& f) { return !f.second.arrived && matches(messages, f.second); });
}

bool Network::connected(NodeId a, NodeId b) const {
    return std::any_of(m_connections.begin(), m_connections.end(), [&](const auto& c) {
        const QuorumConnection& q = c.second;
        return (q.dialer == a && q.acceptor == b) || (q.dialer == b && q.acceptor == a);
    });
}

void Network::breakAfter(NodeId from, NodeId to, std::uint32_t messages) {
    for (auto& [id, c] : m_connections) {
        if ((c.dialer != from || c.acceptor != to) && (c.dialer != to || c.acceptor != from)) continue;
        c.left[from] = messages;
    }
}

int Network::drop(const MessagePattern& messages, Journal& journal, Schedule& schedule) {
    int lost = 0;
    for (auto it = m_flights.begin(); it != m_flights.end();) {
        Flight& flight = it->second;
        if (flight.arrived || !matches(messages, flight)) {
            ++it;
            continue;
        }
        journal.write(flight.from,
                      trace::Event{trace::MessageDropped{flight.sent, trace::DropReason::Lost, flight.channel}});
        count(flight, false);
        it = m_flights.erase(it);
        ++lost;
    }
    if (lost > 0) reconsider(messages.from, messages.to, journal, schedule);
    return lost;
}

Text Network::duplicateRefusal() const {
    constexpr std::size_t MaxInFlight = 10'000;  // Each call of duplicate() can double the number.
    if (inFlight() <= MaxInFlight) return {};
    return "cannot duplicate while more than " + std::to_string(MaxInFlight) + " messages are in flight";
}

int Network::duplicate(const MessagePattern& messages, Journal& journal, Schedule& schedule) {
    std::vector<Flight> copies;
    for (const auto& [id, flight] : m_flights) {
        if (!flight.arrived && matches(messages, flight)) copies.push_back(flight);
    }
    for (Flight& copy : copies) {
        copy.held = false;
        copy.freed = false;
        copy.counted = false;
        copy.attempt = 0;
        const NodeId from = copy.from;
        const trace::Channel channel = copy.channel;
        const std::uint64_t original = copy.sent;
        const std::uint64_t repeated = dispatch(add(std::move(copy)), journal, schedule);
        journal.write(from, trace::Event{trace::MessageRepeated{original, repeated, channel}});
    }
    return static_cast<int>(copies.size());
}

// --- Latency -------------------------------------------------------------------------------------------------------

VirtualTime Network::extra(NodeId from, NodeId to) {
    const auto it = m_delays.find({from, to});
    if (it == m_delays.end()) return {};
    const ExtraLatency& e = it->second;
    switch (e.spread) {
        case command::Spread::None:
            return e.mean;
        case command::Spread::Exponential:
            return scaled(e.mean, Exponential[m_faultRng.below(Exponential.size())]);
        case command::Spread::Pareto:
            return scaled(e.mean, Pareto[m_faultRng.below(Pareto.size())]);
    }
    return {};
}

void Network::delay(NodeId from, NodeId to, ExtraLatency added, Journal& journal, Schedule& schedule) {
    const auto before = m_delays.find({from, to});
    const bool isShorter = before != m_delays.end() && added.mean < before->second.mean;
    if (added.mean.us == 0) {
        m_delays.erase({from, to});
    } else {
        m_delays.insert_or_assign({from, to}, added);
    }
    journal.write({}, trace::Event{trace::LinkDelayed{from, to, added.mean, added.spread}});
    if (isShorter) replan(from, to, journal, schedule);
}

/// Draws a new time of arrival for each flight from `from` to `to` that is not held. The earlier times do not count.
void Network::replan(NodeId from, NodeId to, Journal& journal, Schedule& schedule) {
    for (auto& [lane, last] : m_lastArrival) {
        if (std::get<0>(lane) == from && std::get<1>(lane) == to) last = journal.now();
    }
    for (auto& [id, flight] : m_flights) {
        if (flight.from != from || flight.to != to || flight.arrived || flight.held) continue;
        const VirtualTime due = arrivalOf(flight, journal);
        schedule.at(due, FlightArrives{id, ++flight.attempt});
        if (flight.sent != 0) journal.write(from, trace::Event{trace::MessageReleased{flight.sent, due}});
    }
}

void Network::clog(NodeId from, NodeId to, VirtualTime time, Journal& journal, Schedule& schedule) {
    m_clogs.insert_or_assign({from, to}, journal.now() + time);
    journal.write({}, trace::Event{trace::LinkClogged{from, to, journal.now() + time}});
    replan(from, to, journal, schedule);
}

void Network::unclog(NodeId from, NodeId to, Journal& journal, Schedule& schedule) {
    if (m_clogs.erase({from, to}) == 0) return;
    journal.write({}, trace::Event{trace::LinkClogged{from, to, journal.now()}});
    replan(from, to, journal, schedule);
}

std::vector<std::pair<NodeId, NodeId>> Network::clogs(VirtualTime now) const {
    std::vector<std::pair<NodeId, NodeId>> out;
    for (const auto& [link, until] : m_clogs) {
        if (until > now) out.push_back(link);
    }
    return out;
}

}  // namespace qs::sim
