#include "engine/simulation/simulator/network.h"

#include <algorithm>

#include "engine/base/containers.h"
#include "engine/base/mutant.h"
#include "engine/simulation/simulator/latency_tables.h"

namespace qs::simulator {

namespace {

bool matches(const MessagePattern& p, const InFlightMessage& f) {
    const auto* message = std::get_if<Message>(&f.payload);
    const bool concerns =
        message || (p.kind == trace::MessageKind::End && std::holds_alternative<FinPacket>(f.payload));
    if (!concerns || f.from != p.from || f.to != p.to) return false;

    if (p.kind && *p.kind != f.kind) return false;
    if (p.zxid && *p.zxid != f.zxid) return false;
    const bool pathFits = p.path.empty() || (message && affectsPath(*message, p.path));
    return pathFits && (p.sentSeq == 0 || p.sentSeq == f.sentSeq);
}

/// Returns true if a `deliver` command may deliver the message. A message that is not held qualifies only if the
/// pattern identifies it by sequence number.
bool mayDeliver(const MessagePattern& messages, const InFlightMessage& flight) {
    return (flight.isHeld || messages.sentSeq != 0) && matches(messages, flight);
}

/// Queues the payload on a link that is busy until `busyUntil`, and returns the time at which its last byte is sent.
VirtualTime transmit(const NetworkPayload& payload, std::uint32_t bandwidth, VirtualTime& busyUntil, VirtualTime now) {
    const auto* message = std::get_if<Message>(&payload);
    const WireSize size = message ? wireSizeOf(*message) : WireSize{};
    if (size.bytes == 0) return now;
    const VirtualTime duration{static_cast<std::int64_t>(size.bytes) * 1'000'000 / bandwidth};
    const VirtualTime end = std::max(busyUntil, now) + duration;
    if (size.blocksLink) busyUntil = end;
    return end;
}

}  // namespace

VirtualTime Network::drawLatency(NodeId from, NodeId to) {
    const std::int64_t percent = m_rng.uniformBetween(80, 120);
    const VirtualTime jitter = VirtualTime{m_latency.us * percent / 100} - m_latency;
    return std::max(m_latency, m_sites.oneWayTime(from, to)) + jitter;
}

/// Draws an arrival time that is not before that of any earlier message in the same lane. A lane is one direction of a
/// quorum connection or election channel. Each datagram has its own lane.
VirtualTime Network::arrivalOf(const InFlightMessage& flight) {
    VirtualTime alone;
    VirtualTime& last = flight.datagramId != 0 ? alone : m_lastArrival[laneOf(flight)];
    VirtualTime sentAt = m_journal->now();
    if (m_bandwidth != 0) sentAt = transmit(flight.payload, m_bandwidth, m_busyUntil[{flight.from, flight.to}], sentAt);
    const VirtualTime due = sentAt + drawLatency(flight.from, flight.to) + drawExtraLatency(flight.from, flight.to);
    last = QS_MUTANT(OvertakesInConnection) ? due : std::max(due, last);
    if (const Fault* clog = m_faults.find(FaultKind::Clog, flight.from, flight.to))
        last = std::max(last, clog->asTime());
    return last;
}

/// Updates traffic() after the message's state has changed.
void Network::updateTrafficCount(InFlightMessage& flight) {
    const bool idle = flight.sentSeq == 0 || flight.isHeld || flight.isQueuedAtReceiver || flight.isRetransmission;
    updateTrafficCount(flight, !idle && !flight.isBackgroundTraffic);
}

void Network::updateTrafficCount(InFlightMessage& flight, bool busy) {
    if (busy == flight.countsAsTraffic) return;
    auto& count = typeOf(flight.kind).isElectionTraffic ? m_traffic.electionMessages : m_traffic.replicationMessages;
    count += busy ? 1 : -1;
    ++m_traffic.changeCount;
    flight.countsAsTraffic = busy;
}

/// Schedules the arrival of the most recently added message. Returns the arrival time, or never() if the message is
/// held.
VirtualTime Network::schedule(InFlightMessage& flight) {
    if (flight.channel == trace::Channel::Datagram) flight.datagramId = m_lastFlight;
    flight.isHeld = mustWait(flight);
    if (flight.isHeld) return VirtualTime::never();
    const VirtualTime due = arrivalOf(flight);
    m_scheduler->scheduleAt(due, MessageArrival{m_lastFlight, flight.arrivalGeneration});
    return due;
}

/// Adds a message without scheduling its arrival. The message is never moved afterward, because moving a message is
/// expensive.
InFlightMessage& Network::add(InFlightMessage&& flight) {
    return m_flights.emplace_hint(m_flights.end(), ++m_lastFlight, std::move(flight))->second;
}

void Network::send(NodeId from, Send&& send, std::uint32_t receiverIncarnation) {
    trace::MessageSent& record = send.message.sentEvent;
    record.to = send.to;
    record.connection = send.connection;
    if (record.channel == trace::Channel::Election) supersedeHeldVote(from, send.to);

    InFlightMessage& flight = add({});
    flight.from = from;
    flight.to = send.to;
    flight.connection = send.connection;
    flight.receiverIncarnation = receiverIncarnation;
    flight.kind = record.kind;
    flight.channel = record.channel;
    flight.zxid = record.zxid();
    flight.isRetransmission = m_retransmitting;
    record.opensSession = opensSession(send.message, m_journal->tables());
    flight.isBackgroundTraffic = trace::isHeartbeat(record.kind) || record.opensSession;
    flight.payload.emplace<Message>(std::move(send.message));
    dispatch(flight);
}

/// Schedules and traces the most recently added message. Returns the seq of its MessageSent record.
std::uint64_t Network::dispatch(InFlightMessage& flight) {
    const VirtualTime due = schedule(flight);
    auto& message = std::get<Message>(flight.payload);
    message.sentEvent.expectedAt = due;
    flight.sentSeq = m_journal->write(flight.from, trace::EmittedEvent{message.sentEvent, message.txn, message.text});
    updateTrafficCount(flight);
    return flight.sentSeq;
}

void Network::sendControl(InFlightMessage flight) {
    flight.channel = trace::Channel::Quorum;
    InFlightMessage& added = add(std::move(flight));
    schedule(added);
    updateTrafficCount(added);
}

void Network::supersedeHeldVote(NodeId from, NodeId to) {
    for (auto it = m_flights.begin(); it != m_flights.end();) {
        const InFlightMessage& f = it->second;
        if (f.isHeld && f.from == from && f.to == to && f.channel == trace::Channel::Election) {
            m_journal->write(from, trace::MessageDropped{f.sentSeq, trace::DropReason::Superseded, f.channel});
            it = m_flights.erase(it);
        } else {
            ++it;
        }
    }
}

NodeId Network::receiver(const MessageArrival& due) const {
    auto* found = findValue(m_flights, due.messageId);
    if (!found || found->isHeld || found->arrivalGeneration != due.arrivalGeneration) return {};
    return found->to;
}

bool Network::isDeliverableBackgroundTraffic(const MessageArrival& due, VirtualTime now) const {
    if (!receiver(due)) return false;
    const auto it = m_flights.find(due.messageId);
    if (it->second.sentSeq != 0 && !it->second.isBackgroundTraffic) return false;
    const Fault* clog = m_faults.find(FaultKind::Clog, it->second.from, it->second.to);
    if (clog && clog->asTime() > now) return false;
    const Lane lane = laneOf(it->second);
    return std::none_of(m_flights.begin(), it, [&](const auto& f) { return laneOf(f.second) == lane; });
}

void Network::queueAtReceiver(const MessageArrival& due) {
    InFlightMessage& flight = m_flights.at(due.messageId);
    flight.isQueuedAtReceiver = true;
    updateTrafficCount(flight);
}

Network::ArrivedMessage Network::takeArrivedMessage(const MessageArrival& due) {
    const auto it = m_flights.find(due.messageId);
    if (it == m_flights.end() || it->second.isHeld || it->second.arrivalGeneration != due.arrivalGeneration) return {};
    it->second.isQueuedAtReceiver = true;
    updateTrafficCount(it->second);
    return m_flights.extract(it);
}

void Network::forgetConnection(std::uint32_t connection) {
    std::erase_if(m_lastArrival, [&](const auto& lane) {
        return std::get<2>(lane.first) == trace::Channel::Quorum && std::get<3>(lane.first) == connection;
    });
}

bool Network::isHeldByRule(const InFlightMessage& flight) const {
    return !flight.isDeliveryForced && std::ranges::any_of(m_faults.of(FaultKind::Hold), [&](const Fault& hold) {
        return hold.from == flight.from && hold.to == flight.to &&
               matches({hold.from, hold.to, hold.messageKind(), hold.zxid(), hold.text}, flight);
    });
}

/// Returns true if a new message must be held: its link is cut, a hold rule matches it, or an earlier message in its
/// FIFO channel is held.
bool Network::mustWait(const InFlightMessage& flight) const {
    if (isCut(flight.from, flight.to)) return true;
    if (m_faults.of(FaultKind::Hold).empty()) return false;
    if (isHeldByRule(flight)) return true;
    const Lane lane = laneOf(flight);
    return std::any_of(m_flights.begin(), m_flights.end(),
                       [&](const auto& f) { return f.second.isHeld && laneOf(f.second) == lane; });
}

/// Recomputes which messages from `from` to `to` are held, in send order. Call this after the direction's cuts or holds
/// change, and after a message is delivered or dropped.
void Network::updateHolds(NodeId from, NodeId to) {
    std::set<Lane> blocked;
    for (auto& [id, flight] : m_flights) {
        if (flight.from != from || flight.to != to || flight.isQueuedAtReceiver) continue;
        const bool hold = isCut(from, to) || blocked.contains(laneOf(flight)) || isHeldByRule(flight);
        if (hold) blocked.insert(laneOf(flight));
        if (hold == flight.isHeld) continue;
        flight.isHeld = hold;
        if (hold) {
            updateTrafficCount(flight);
            ++flight.arrivalGeneration;
            if (flight.sentSeq != 0) m_journal->write(from, trace::MessageHeld{flight.sentSeq});
            continue;
        }
        const VirtualTime due = arrivalOf(flight);
        updateTrafficCount(flight);
        m_scheduler->scheduleAt(due, MessageArrival{id, flight.arrivalGeneration});
        if (flight.sentSeq != 0) m_journal->write(from, trace::MessageReleased{flight.sentSeq, due});
    }
}

// --- Faults --------------------------------------------------------------------------------------------------------

const trace::ActiveFaults& Network::faults() {
    m_faults.advance(m_journal->now());
    return m_faults;
}

void Network::setFault(Fault fault) {
    const Fault* before = faults().find(fault);
    const bool isShorterDelay = fault.kind == FaultKind::Delay && before && fault.amount < before->amount;
    if (fault.type().parameter.type == FaultParameter::Type::Period) {
        if (!fault.on && !before) return;
        fault.amount += m_journal->now().us;
    }
    m_faults.apply(fault);
    m_journal->write({}, trace::toEvent(fault));
    // The messages that are already in flight are affected too.
    if (fault.kind == FaultKind::Cut || fault.kind == FaultKind::Hold) updateHolds(fault.from, fault.to);
    if (fault.kind == FaultKind::Clog || isShorterDelay) reschedule(fault.from, fault.to);
}

// --- Single messages -----------------------------------------------------------------------------------------------

int Network::deliver(const MessagePattern& messages) {
    if (isCut(messages.from, messages.to)) return 0;
    std::set<Lane> seen;
    int delivered = 0;
    for (auto& [id, flight] : m_flights) {
        if (flight.from != messages.from || flight.to != messages.to || flight.isQueuedAtReceiver) continue;
        const bool head = seen.insert(laneOf(flight)).second;
        if (!head || !mayDeliver(messages, flight)) continue;
        if (!flight.isHeld) ++flight.arrivalGeneration;  // Cancel the scheduled arrival.
        flight.isHeld = false;
        flight.isDeliveryForced = true;
        updateTrafficCount(flight);
        if (flight.datagramId == 0) m_lastArrival[laneOf(flight)] = m_journal->now();
        m_scheduler->scheduleAt(m_journal->now(), MessageArrival{id, flight.arrivalGeneration});
        if (flight.sentSeq != 0)
            m_journal->write(flight.from, trace::MessageReleased{flight.sentSeq, m_journal->now()});
        ++delivered;
    }
    if (delivered > 0) updateHolds(messages.from, messages.to);
    return delivered;
}

bool Network::canDeliver(const MessagePattern& messages) const {
    if (isCut(messages.from, messages.to)) return false;
    std::set<Lane> seen;
    for (const auto& [id, flight] : m_flights) {
        if (flight.from != messages.from || flight.to != messages.to || flight.isQueuedAtReceiver) continue;
        if (seen.insert(laneOf(flight)).second && mayDeliver(messages, flight)) return true;
    }
    return false;
}

bool Network::hasMatchingMessage(const MessagePattern& messages) const {
    return std::any_of(m_flights.begin(), m_flights.end(),
                       [&](const auto& f) { return !f.second.isQueuedAtReceiver && matches(messages, f.second); });
}

int Network::discard(const MessagePattern& messages, trace::DropReason reason) {
    int lost = 0;
    for (auto it = m_flights.begin(); it != m_flights.end();) {
        InFlightMessage& flight = it->second;
        if (flight.isQueuedAtReceiver || !matches(messages, flight)) {
            ++it;
            continue;
        }
        m_journal->write(flight.from, trace::MessageDropped{flight.sentSeq, reason, flight.channel});
        updateTrafficCount(flight, false);
        it = m_flights.erase(it);
        ++lost;
    }
    if (lost > 0) updateHolds(messages.from, messages.to);
    return lost;
}

int Network::duplicate(const MessagePattern& messages) {
    std::vector<InFlightMessage> copies;
    for (const auto& [id, flight] : m_flights) {
        if (!flight.isQueuedAtReceiver && matches(messages, flight)) copies.push_back(flight);
    }
    for (InFlightMessage& copy : copies) {
        copy.isHeld = false;
        copy.isDeliveryForced = false;
        copy.countsAsTraffic = false;
        copy.arrivalGeneration = 0;
        const NodeId from = copy.from;
        const trace::Channel channel = copy.channel;
        const std::uint64_t original = copy.sentSeq;
        const std::uint64_t repeated = dispatch(add(std::move(copy)));
        m_journal->write(from, trace::MessageDuplicated{original, repeated, channel});
    }
    return static_cast<int>(copies.size());
}

// --- Latency -------------------------------------------------------------------------------------------------------

void Network::setSites(const Sites& sites) {
    m_sites = sites;
    m_journal->write({}, trace::SitesChanged{m_journal->internText(command::format(command::SetSites{sites}))});
}

VirtualTime Network::drawExtraLatency(NodeId from, NodeId to) {
    const Fault* delay = m_faults.find(FaultKind::Delay, from, to);
    if (!delay) return {};
    if (delay->distribution() == command::LatencyDistribution::None) return delay->asTime();
    const auto& quantiles =
        delay->distribution() == command::LatencyDistribution::Pareto ? ParetoQuantiles : ExponentialQuantiles;
    return scaleQuantile(delay->asTime(), quantiles[m_faultRng.uniformBelow(quantiles.size())]);
}

/// Draws a new arrival time for each message from `from` to `to` that is not held.
void Network::reschedule(NodeId from, NodeId to) {
    m_busyUntil.erase({from, to});
    for (auto& [lane, last] : m_lastArrival) {
        if (std::get<0>(lane) == from && std::get<1>(lane) == to) last = m_journal->now();
    }
    for (auto& [id, flight] : m_flights) {
        if (flight.from != from || flight.to != to || flight.isQueuedAtReceiver || flight.isHeld) continue;
        const VirtualTime due = arrivalOf(flight);
        m_scheduler->scheduleAt(due, MessageArrival{id, ++flight.arrivalGeneration});
        if (flight.sentSeq != 0) m_journal->write(from, trace::MessageReleased{flight.sentSeq, due});
    }
}

}  // namespace qs::simulator
