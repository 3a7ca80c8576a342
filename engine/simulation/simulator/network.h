// The simulated network between replicas. Connections and votes use FIFO channels with latency, while datagrams can be
// reordered. As in TCP, a connection breaks as a whole, and a held message blocks the messages behind it. A cut
// silently holds the traffic in one direction. That traffic arrives after the link heals, unless either end has closed
// the connection. As in ZooKeeper's election queues, a new vote replaces any held vote between the same sender and
// receiver.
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

namespace qs::sim {

/// Notifies the dialer that its connection was accepted.
struct DialAccepted {};
struct DialRefused {};
/// Notifies one end of a connection that the other end has closed it or crashed.
struct Fin {};
using Payload = std::variant<Message, DialAccepted, DialRefused, Fin>;

/// A peer message or a control packet (DialAccepted, DialRefused or Fin) in flight between two nodes.
struct InFlightMessage {
    NodeId from;
    NodeId to;
    std::uint32_t connection = 0;  ///< The quorum connection, or 0 for other channels and for DialRefused.
    std::uint64_t datagramId = 0;  ///< A unique lane number for Channel::Datagram, otherwise 0.
    std::uint32_t receiverIncarnation = 0;
    Payload payload;
    std::uint64_t sentSeq = 0;   ///< The sequence number of the MessageSent record, or 0 for a control packet.
    std::uint64_t causeSeq = 0;  ///< For a control packet, the sequence number of the record that caused it.
    trace::MessageKind kind = trace::MessageKind::End;  ///< The message kind, or End for a control packet.
    trace::Channel channel{};
    Zxid zxid;                         ///< The zxid in the packet.
    bool held = false;                 ///< Blocked by a cut, a hold or an earlier held message.
    bool isDeliveryForced = false;     ///< True if a command forced delivery, so that holds do not apply.
    bool arrived = false;              ///< Queued at a frozen or busy process.
    bool isRetransmission = false;     ///< A vote that was resent by a timer.
    bool isBackgroundTraffic = false;  ///< A heartbeat, or a message for session creation.
    bool countsAsTraffic = false;      ///< Included in traffic().
    /// Incremented when a scheduled arrival is canceled. An arrival event with a different value is stale.
    std::uint32_t attempt = 0;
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
/// Counts of in-flight messages between replicas, excluding routine ones.
struct TrafficCounts {
    int electionMessages = 0;     ///< Election, discovery and synchronization messages.
    int replicationMessages = 0;  ///< All other messages.
    /// Incremented whenever a message is added to or removed from these counts.
    std::uint64_t changeCount = 0;
};
/// Latency that a command adds to one direction.
struct ExtraLatency {
    VirtualTime mean;
    command::LatencyDistribution distribution = command::LatencyDistribution::None;
};

class Network {
public:
    Network(Rng rng, Rng faultRng, VirtualTime latency) : m_rng(rng), m_faultRng(faultRng), m_latency(latency) {}
    void attach(Journal& journal, Scheduler& scheduler) {
        std::tie(m_journal, m_scheduler) = std::tuple(&journal, &scheduler);
    }

    bool isCut(NodeId from, NodeId to) const { return m_cuts.contains({from, to}); }
    /// Cuts or heals the direction from `from` to `to`, which must be in the opposite state.
    void setCut(NodeId from, NodeId to, bool cut);
    const std::set<std::pair<NodeId, NodeId>>& cuts() const { return m_cuts; }

    /// Holds all current and future messages that match. Returns false if the same hold already exists.
    bool hold(const MessagePattern& messages);
    /// Removes the hold with exactly this pattern. Returns false if there is none.
    bool release(const MessagePattern& messages);
    const std::vector<MessagePattern>& holds() const { return m_holds; }
    /// Immediately delivers the first message on each connection from `messages.from` to `messages.to`. The message
    /// must match the pattern, and must be either held or identified by `messages.sentSeq`. Delivers nothing while the
    /// direction is cut. Returns the number of messages delivered.
    int deliver(const MessagePattern& messages);
    /// Whether deliver() would find a message.
    bool canDeliver(const MessagePattern& messages) const;
    /// Whether drop() and duplicate() would find a message.
    bool hasMatchingMessage(const MessagePattern& messages) const;
    /// Drops the matching messages and returns their count. Dropping a message on a quorum connection is outside the
    /// fault model (trace::isLossy).
    int drop(const MessagePattern& messages);
    /// Queues a copy of each matching message at the end of its connection and returns the number of copies.
    /// Duplicating a message on a quorum connection is outside the fault model (trace::isLossy).
    int duplicate(const MessagePattern& messages);
    /// Returns an error message if too many messages are in flight for duplicate(), or an empty text otherwise.
    Text duplicateRejectionReason() const;
    /// Adds `extra` to the latency of messages sent from `from` to `to`. A mean of 0 removes the delay.
    void setDelay(NodeId from, NodeId to, ExtraLatency extra);
    const std::map<std::pair<NodeId, NodeId>, ExtraLatency>& delays() const { return m_delays; }
    /// Blocks all messages from `from` to `to`, including those in flight, for the duration `time`.
    void clog(NodeId from, NodeId to, VirtualTime time);
    /// Ends any stall on the link from `from` to `to`. Messages in flight arrive as if they had just been sent.
    void unclog(NodeId from, NodeId to);
    /// Returns the directed links that are stalled at `now`.
    std::vector<std::pair<NodeId, NodeId>> cloggedLinks(VirtualTime now) const;

    /// Sends a message: writes it to the trace and schedules its arrival. `receiverIncarnation` is the incarnation of
    /// the process that the message is meant for.
    void send(NodeId from, Send&& send, std::uint32_t receiverIncarnation);
    /// Schedules a control packet (DialAccepted, DialRefused or Fin). Control packets have no MessageSent record.
    void sendControl(InFlightMessage flight);
    /// Returns the receiver of a due message, or an invalid ID if the message has since been held, rescheduled or
    /// dropped.
    NodeId receiver(const MessageArrival& due) const;
    /// Queues a due message at its frozen or busy receiver. Cuts and holds no longer affect the message.
    void queueAtReceiver(const MessageArrival& due);
    /// Removes and returns a due message. The result is empty if the message has since been held, rescheduled or
    /// dropped.
    using ArrivedMessage = std::map<std::uint64_t, InFlightMessage>::node_type;
    ArrivedMessage takeArrivedMessage(const MessageArrival& due);
    /// Discards the ordering state of a closed quorum connection.
    void forgetConnection(std::uint32_t connection);
    /// Returns a random one-way latency, without the delays that commands add.
    VirtualTime drawLatency();

    /// The number of messages in the network, including held ones.
    std::size_t inFlightCount() const { return m_flights.size(); }
    /// Returns the counts of in-flight messages, excluding held messages and resent votes.
    const TrafficCounts& traffic() const { return m_traffic; }
    /// While `on` is set, outgoing votes are marked as retransmissions.
    void setRetransmitting(bool on) { m_retransmitting = on; }
    /// Returns true if the message is a routine message or a control packet, is first in its lane, and is on a link
    /// that is not stalled at `now`.
    bool isDeliverableBackgroundTraffic(const MessageArrival& due, VirtualTime now) const;

private:
    /// Sender, receiver, channel, and connection or datagram number. Each lane is FIFO.
    using Lane = std::tuple<NodeId, NodeId, trace::Channel, std::uint64_t>;

    static Lane laneOf(const InFlightMessage& flight) {
        return {flight.from, flight.to, flight.channel, flight.datagramId != 0 ? flight.datagramId : flight.connection};
    }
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
    Rng m_faultRng;  ///< Separate, so that a delay on one link does not change the latencies of others.
    VirtualTime m_latency;
    std::set<std::pair<NodeId, NodeId>> m_cuts;
    std::vector<MessagePattern> m_holds;
    /// The paths in m_holds. A release must use the same TextRef as the matching hold, no matter how old the hold is.
    std::map<std::string, trace::TextRef> m_heldPaths;
    std::map<std::pair<NodeId, NodeId>, ExtraLatency> m_delays;
    std::map<std::pair<NodeId, NodeId>, VirtualTime> m_clogs;  ///< The time at which each stall ends.
    std::map<std::uint64_t, InFlightMessage> m_flights;
    std::uint64_t m_lastFlight = 0;
    std::map<Lane, VirtualTime> m_lastArrival;
    TrafficCounts m_traffic;
    bool m_retransmitting = false;
};

}  // namespace qs::sim
