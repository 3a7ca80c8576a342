// The simulated network between replicas. Connections and votes are FIFO channels with latency; datagrams overtake each
// other. A connection breaks as a whole, as in TCP; a held message also holds those behind it in its connection. A cut
// holds the bytes of one direction silently; after the heal they arrive, unless an end has closed. A new vote replaces
// the held votes of the same sender to the same receiver, as in ZooKeeper's election queues.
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

/// The acceptor's positive answer to a dial, on its way back to the dialer.
struct Accepted {};
struct Refused {};
/// Tells one end of a connection that the process at the other end has closed the connection or died.
struct Fin {};
using Payload = std::variant<Message, Accepted, Refused, Fin>;

/// A message on its way from one node to another, or an Accepted, Refused or Fin.
struct InFlightMessage {
    NodeId from;
    NodeId to;
    std::uint32_t connection = 0;  ///< quorum connection; 0: another channel, or Refused
    std::uint64_t datagram = 0;    ///< Channel::Datagram: number of the message, for its lane; 0: another channel
    std::uint32_t receiverIncarnation = 0;
    Payload payload;
    std::uint64_t sent = 0;   ///< seq of the MessageSent record; 0 for Accepted, Refused and Fin
    std::uint64_t cause = 0;  ///< Accepted, Refused, Fin: seq of the record that caused the flight
    trace::MessageKind kind = trace::MessageKind::End;  ///< kind of the message; End for Accepted, Refused and Fin
    trace::Channel channel{};
    Zxid zxid;                      ///< zxid in the packet
    bool held = false;              ///< a cut or a hold stops the flight, or the flight waits behind a held one
    bool forced = false;            ///< a command delivers the flight, so holds do not stop it
    bool arrived = false;           ///< the flight waits at a frozen or busy process
    bool isRetransmission = false;  ///< a vote that repeats an earlier one, because a timer ran out
    bool routine = false;           ///< a heartbeat, or a message by which the ensemble opens a session
    bool counted = false;           ///< traffic() includes the flight
    /// Number of planned arrivals that became invalid. A MessageArrives event with another number is stale.
    std::uint32_t attempt = 0;
};

/// Selects messages from one node to another. A field without a value matches every message.
struct MessagePattern {
    NodeId from;
    NodeId to;
    std::optional<trace::MessageKind> kind;
    std::optional<Zxid> zxid;
    std::string path;
    std::uint64_t sent = 0;  ///< seq of the MessageSent record of a single message; 0: any
    bool operator==(const MessagePattern&) const = default;
};
/// Counts of messages under way between replicas, without routine ones (InFlightMessage::routine).
struct Traffic {
    int electing = 0;  ///< messages of elections, discovery and synchronization
    int writing = 0;   ///< all others
    /// Number of times since the start that a message began to count or ceased to.
    std::uint64_t changes = 0;
};
/// Latency that a command adds to one direction.
struct ExtraLatency {
    VirtualTime mean;
    command::LatencyDistribution spread = command::LatencyDistribution::None;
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

    /// Holds matching messages, present and future. Returns false if the same hold exists already.
    bool hold(const MessagePattern& messages);
    /// Ends the hold with exactly this pattern. Returns false if there is none.
    bool release(const MessagePattern& messages);
    const std::vector<MessagePattern>& holds() const { return m_holds; }
    /// Delivers messages now: on each connection, the first message from `messages.from` to `messages.to`, if it is
    /// held or named by `messages.sent`, and matches. Delivers none while this direction is cut. Returns the number of
    /// messages delivered.
    int deliver(const MessagePattern& messages);
    /// Whether deliver() would find a message.
    bool deliverable(const MessagePattern& messages) const;
    /// Whether drop() and duplicate() would find a message.
    bool hasMatchingMessage(const MessagePattern& messages) const;
    /// Loses the matching messages and returns their number. The loss of a message on a quorum connection is outside
    /// the fault model (trace::isLossy).
    int drop(const MessagePattern& messages);
    /// Sends each matching message a second time, behind everything sent on the same connection. Returns the number of
    /// copies. A copy on a quorum connection is outside the fault model (trace::isLossy).
    int duplicate(const MessagePattern& messages);
    /// Returns an error message if too many messages are in flight for duplicate(), or an empty text otherwise.
    Text duplicateRefusal() const;
    /// Adds `extra` to the latency of messages sent from `from` to `to` from now on. A mean of 0 ends the delay.
    void delay(NodeId from, NodeId to, ExtraLatency extra);
    const std::map<std::pair<NodeId, NodeId>, ExtraLatency>& delays() const { return m_delays; }
    /// Delays all messages from `from` to `to`, also those under way, until `time` has passed.
    void clog(NodeId from, NodeId to, VirtualTime time);
    /// Ends the clog from `from` to `to`, if there is one. Messages under way arrive as if they were sent now.
    void unclog(NodeId from, NodeId to);
    /// The directions that are clogged at `now`.
    std::vector<std::pair<NodeId, NodeId>> clogs(VirtualTime now) const;

    /// Sends a message: writes it to the trace and schedules its arrival. `receiverIncarnation` is the incarnation of
    /// the process that the message is meant for.
    void send(NodeId from, Send&& send, std::uint32_t receiverIncarnation);
    /// Schedules an Accepted, Refused or Fin; these have no MessageSent record.
    void sendControl(InFlightMessage flight);
    /// Receiver of a flight that is due now; no node if the flight was held, rescheduled or dropped meanwhile.
    NodeId receiver(const MessageArrives& due) const;
    /// Keeps a due flight at its receiver, whose process is frozen or busy. Cuts and holds no longer affect the flight.
    void waitAtReceiver(const MessageArrives& due);
    /// Removes and returns a flight that is due now; empty if it was held, rescheduled or dropped meanwhile.
    using Arrived = std::map<std::uint64_t, InFlightMessage>::node_type;
    Arrived arrive(const MessageArrives& due);
    /// Discards the ordering state of a closed quorum connection.
    void forget(std::uint32_t connection);
    /// Returns a random one-way latency, without the delays that commands add.
    VirtualTime drawLatency();

    /// The number of messages in the network, including held ones.
    std::size_t inFlight() const { return m_flights.size(); }
    /// Messages under way, without held messages and repeated votes.
    const Traffic& traffic() const { return m_traffic; }
    /// `on`: the votes sent from now on only repeat earlier ones, because a timer ran out.
    void setRetransmitting(bool on) { m_retransmitting = on; }
    /// Whether the flight is a routine message, an Accepted, a Refused or a Fin, the first on its lane, and on a link
    /// that is not clogged at `now`.
    bool isRoutine(const MessageArrives& due, VirtualTime now) const;

private:
    /// Sender, receiver, channel, and connection or datagram. Messages on one lane arrive in order of sending.
    using Lane = std::tuple<NodeId, NodeId, trace::Channel, std::uint64_t>;

    static Lane laneOf(const InFlightMessage& flight) {
        return {flight.from, flight.to, flight.channel, flight.datagram != 0 ? flight.datagram : flight.connection};
    }
    bool mustWait(const InFlightMessage& flight) const;
    void updateHolds(NodeId from, NodeId to);
    void reschedule(NodeId from, NodeId to);
    VirtualTime extra(NodeId from, NodeId to);
    VirtualTime arrivalOf(const InFlightMessage& flight);
    VirtualTime schedule(InFlightMessage& flight);
    InFlightMessage& add(InFlightMessage&& flight);
    std::uint64_t dispatch(InFlightMessage& flight);
    void supersedeHeldVote(NodeId from, NodeId to);
    void count(InFlightMessage& flight);
    void count(InFlightMessage& flight, bool busy);

    Journal* m_journal = nullptr;
    Scheduler* m_scheduler = nullptr;
    Rng m_rng;
    Rng m_faultRng;  ///< draws extra latencies; separate, so that a delay does not change the latencies of other links
    VirtualTime m_latency;
    std::set<std::pair<NodeId, NodeId>> m_cuts;
    std::vector<MessagePattern> m_holds;
    /// The paths in m_holds. A release names its path by the same reference as the hold, however old that is.
    std::map<std::string, trace::TextRef> m_heldPaths;
    std::map<std::pair<NodeId, NodeId>, ExtraLatency> m_delays;
    std::map<std::pair<NodeId, NodeId>, VirtualTime> m_clogs;  ///< end of each clog
    std::map<std::uint64_t, InFlightMessage> m_flights;
    std::uint64_t m_lastFlight = 0;
    std::map<Lane, VirtualTime> m_lastArrival;
    Traffic m_traffic;
    bool m_retransmitting = false;
};

}  // namespace qs::sim
