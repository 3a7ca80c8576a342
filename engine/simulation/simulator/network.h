// The simulated network between replicas. Connections and votes use FIFO channels with latency, while datagrams can be
// reordered. As in TCP, a connection breaks as a whole, and a held message blocks the messages behind it. If
// the bandwidth is limited, each direction of a link transmits one message at a time, in the order of sending.
//
// Cutting a link silently blocks the traffic in one direction. That traffic arrives after the link heals, unless either
// end has closed the connection. As in ZooKeeper's election queues, a new vote replaces any held vote between the same
// sender and receiver.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <vector>

#include "engine/base/rng.h"
#include "engine/simulation/simulator/process.h"
#include "engine/simulation/simulator/scheduler.h"
#include "engine/trace/command/command.h"
#include "engine/trace/record/active_faults.h"

namespace qs::simulator {

/// Notifies the dialer that its connection was accepted.
struct DialAccepted {};
struct DialRefused {};
/// Notifies one end of a connection that the other end has closed it or crashed.
struct FinPacket {};
/// Notifies the sender of a vote that no process is listening.
struct VoteRefused {};
using NetworkPayload = std::variant<Message, DialAccepted, DialRefused, FinPacket, VoteRefused>;

/// A peer message or a control packet (any other NetworkPayload) in flight between two nodes.
struct InFlightMessage {
    NodeId from;
    NodeId to;
    std::uint32_t connection = 0;  ///< The quorum connection, or 0 for other channels and for DialRefused.
    std::uint64_t datagramId = 0;  ///< A unique ID for a datagram, or 0 for other channels.
    std::uint32_t receiverIncarnation = 0;
    NetworkPayload payload;
    std::uint64_t sentSeq = 0;   ///< The sequence number of the MessageSent record, or 0 for a control packet.
    std::uint64_t causeSeq = 0;  ///< For a control packet, the sequence number of the record that caused it.
    trace::MessageKind kind = trace::MessageKind::End;  ///< The message kind, or End for a control packet.
    trace::Channel channel{};
    Zxid zxid;            ///< The zxid in the packet.
    bool isHeld = false;  ///< True if a link cut, a `hold` command or an earlier held message blocks this message.
    bool isDeliveryForced = false;     ///< True if a `deliver` command overrides any `hold` on this message.
    bool isQueuedAtReceiver = false;   ///< True if the message has reached a frozen or busy process.
    bool isRetransmission = false;     ///< A vote that was resent by a timer.
    bool isBackgroundTraffic = false;  ///< A heartbeat, or a message for session creation.
    bool countsAsTraffic = false;      ///< True if Network::traffic() counts this message.
    /// Incremented when a scheduled arrival is canceled. An arrival event that carries an older value is ignored.
    std::uint32_t arrivalGeneration = 0;
};

/// Selects messages from one node to another. An unset field matches every message.
struct MessagePattern {
    NodeId from;
    NodeId to;
    std::optional<trace::MessageKind> kind;
    std::optional<Zxid> zxid;
    std::string path;
    /// The sequence number of one message's MessageSent record, or 0 to match any message.
    std::uint64_t sentSeq = 0;
    bool operator==(const MessagePattern&) const = default;
};
/// Counts of in-flight messages between replicas, excluding heartbeats and session creation.
struct TrafficCounts {
    int electionMessages = 0;     ///< Election, discovery and synchronization messages.
    int replicationMessages = 0;  ///< All other messages.
    /// Incremented whenever a message is added to or removed from these counts.
    std::uint64_t changeCount = 0;
};

class Network {
public:
    /// See SimulatorConfig for `latency` and `bandwidth`.
    Network(Rng rng, Rng faultRng, VirtualTime latency, std::uint32_t bandwidth)
        : m_rng(rng), m_faultRng(faultRng), m_latency(latency), m_bandwidth(bandwidth) {}
    void attach(Journal& journal, Scheduler& scheduler) {
        std::tie(m_journal, m_scheduler) = std::tuple(&journal, &scheduler);
    }

    /// Returns the active faults of the links.
    const trace::ActiveFaults& faults();
    /// Injects or clears a fault of a link, and writes it to the trace.
    void setFault(Fault fault);
    const Sites& sites() const { return m_sites; }
    /// Replaces the sites, and writes them to the trace. The messages in flight keep their arrival times.
    void setSites(const Sites& sites);
    bool isCut(NodeId from, NodeId to) const { return cutLinks().contains({from, to}); }
    const std::set<std::pair<NodeId, NodeId>>& cutLinks() const { return m_faults.cutLinks(); }

    /// Immediately delivers the first message on each connection from `messages.from` to `messages.to`. The message
    /// must match the pattern, and must be either held or identified by `messages.sentSeq`. Delivers nothing while the
    /// direction is cut. Returns the number of messages delivered.
    int deliver(const MessagePattern& messages);
    /// Returns true if deliver() would deliver at least one message.
    bool canDeliver(const MessagePattern& messages) const;
    /// Returns true if an in-flight message matches the pattern, so that drop() or duplicate() would have an effect.
    bool hasMatchingMessage(const MessagePattern& messages) const;
    /// Drops the matching messages and returns their count. Dropping a message on a quorum connection is outside the
    /// fault model (trace::isLossy).
    int drop(const MessagePattern& messages) { return discard(messages, trace::DropReason::DroppedByCommand); }
    /// Like drop(), for any reason.
    int discard(const MessagePattern& messages, trace::DropReason reason);
    /// Queues a copy of each matching message at the end of its connection and returns the number of copies.
    /// Duplicating a message on a quorum connection is outside the fault model (trace::isLossy).
    int duplicate(const MessagePattern& messages);

    /// Sends a message: writes it to the trace and schedules its arrival. `receiverIncarnation` is the incarnation of
    /// the process that the message is meant for.
    void send(NodeId from, Send&& send, std::uint32_t receiverIncarnation);
    /// Schedules a control packet. Control packets have no MessageSent record.
    void sendControl(InFlightMessage flight);
    /// Returns the receiver of a due message, or an invalid ID if the message has since been held, rescheduled or
    /// dropped.
    NodeId receiver(const MessageArrival& due) const;
    /// Marks a message as queued at its frozen or busy receiver. Link cuts and hold rules no longer affect the message.
    void queueAtReceiver(const MessageArrival& due);
    /// Removes and returns a due message. The result is empty if the message has since been held, rescheduled or
    /// dropped.
    using ArrivedMessage = std::map<std::uint64_t, InFlightMessage>::node_type;
    ArrivedMessage takeArrivedMessage(const MessageArrival& due);
    /// Discards the ordering state of a closed quorum connection.
    void forgetConnection(std::uint32_t connection);
    /// Returns a random one-way latency, without the delays that faults add. Its mean is the configured latency, or
    /// the time between the nodes' sites if that is longer.
    VirtualTime drawLatency(NodeId from, NodeId to);

    /// The number of messages in the network, including held ones.
    std::size_t inFlightCount() const { return m_flights.size(); }
    /// Returns the counts of in-flight messages, excluding held messages and resent votes.
    const TrafficCounts& traffic() const { return m_traffic; }
    /// While `on` is set, outgoing votes are marked as retransmissions.
    void setRetransmitting(bool on) { m_retransmitting = on; }
    /// Returns true if the message is background traffic or a control packet that can be delivered now. It must be
    /// first in its FIFO channel, and its link must not be stalled at `now`.
    bool isDeliverableBackgroundTraffic(const MessageArrival& due, VirtualTime now) const;

private:
    /// Sender, receiver, channel, and connection or datagram number. Each lane is FIFO.
    using Lane = std::tuple<NodeId, NodeId, trace::Channel, std::uint64_t>;

    static Lane laneOf(const InFlightMessage& flight) {
        return {flight.from, flight.to, flight.channel, flight.datagramId != 0 ? flight.datagramId : flight.connection};
    }
    bool isHeldByRule(const InFlightMessage& flight) const;
    bool mustWait(const InFlightMessage& flight) const;
    void updateHolds(NodeId from, NodeId to);
    void reschedule(NodeId from, NodeId to);
    VirtualTime drawExtraLatency(NodeId from, NodeId to);
    VirtualTime arrivalOf(const InFlightMessage& flight);
    VirtualTime schedule(InFlightMessage& flight);
    InFlightMessage& add(InFlightMessage&& flight);
    std::uint64_t dispatch(InFlightMessage& flight);
    void supersedeHeldVote(NodeId from, NodeId to);
    void updateTrafficCount(InFlightMessage& flight);
    void updateTrafficCount(InFlightMessage& flight, bool busy);

    Journal* m_journal = nullptr;
    Scheduler* m_scheduler = nullptr;
    Rng m_rng;
    /// A separate generator for injected delays, so that delaying one link does not change the latencies of other
    /// links.
    Rng m_faultRng;
    VirtualTime m_latency;
    std::uint32_t m_bandwidth;
    Sites m_sites;
    std::map<std::pair<NodeId, NodeId>, VirtualTime> m_busyUntil;  ///< When each link will have sent its backlog.
    trace::ActiveFaults m_faults;                                  ///< May include stalls that have ended.
    std::map<std::uint64_t, InFlightMessage> m_flights;
    std::uint64_t m_lastFlight = 0;
    std::map<Lane, VirtualTime> m_lastArrival;
    TrafficCounts m_traffic;
    bool m_retransmitting = false;
};

}  // namespace qs::simulator
