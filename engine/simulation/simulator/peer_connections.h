// The transport layer between nodes, on top of Network. Opens and closes quorum connections as TCP does, and delivers
// arriving messages to the processes. A connection cannot be opened while either direction of the link is cut.
#pragma once

#include "engine/simulation/simulator/network.h"

namespace qs::simulator {

class PeerConnections {
public:
    void attach(Journal& journal, Scheduler& scheduler, Network& network, NodeManager& nodes);

    /// Sends the message, unless the sender has closed the connection.
    void send(NodeId from, Send& send);
    void dial(NodeId from, NodeId to);
    void close(NodeId id, const protocols::CloseConnection& effect);
    /// Closes the node's connections. After a `powerFailure`, its peers are not notified.
    void onNodeDown(NodeId id, bool powerFailure);
    void onNodeRestarted(NodeId id);
    /// Retries pending connection attempts between the two nodes if the link is no longer cut in either direction.
    void resumeDials(NodeId a, NodeId b);
    /// Breaks the connections between the two nodes after `afterMessages` more messages from `from` have arrived.
    void reset(NodeId from, NodeId to, std::uint32_t afterMessages = 0);
    bool areConnected(NodeId a, NodeId b) const;

    /// Returns the target of a connection attempt, or an invalid ID if the attempt was abandoned.
    NodeId receiver(const DialArrival& due) const;
    void handle(const DialArrival& due);
    void handle(const MessageArrival& due);
    /// Returns the number of messages that nodes have received, excluding heartbeats and session creation.
    std::uint64_t deliveredMessageCount() const { return m_delivered; }

private:
    /// The number of messages in each direction that may arrive before a connection breaks.
    using MessageCounts = std::map<std::pair<NodeId, NodeId>, std::uint32_t>;

    struct Dial {
        NodeId from;
        NodeId to;
        std::uint32_t incarnation = 0;  ///< The incarnation of the dialing process.
        std::uint64_t cause = 0;        ///< The seq of the record that caused the dial.
        bool parked = false;            ///< The connection attempt is waiting for a cut link to heal.
    };
    /// A quorum connection. Each end stays open until its node closes the connection or learns that the peer has closed
    /// it.
    struct Connection {
        NodeId dialer;
        NodeId acceptor;
        bool dialerOpen = true;
        bool acceptorOpen = true;
        bool silent = false;  ///< One end closed without notifying the other end.
        MessageCounts messagesLeft = {};
        bool& isOpenAt(NodeId end) { return end == dialer ? dialerOpen : acceptorOpen; }
        NodeId otherEnd(NodeId end) const { return end == dialer ? acceptor : dialer; }
        bool connects(NodeId a, NodeId b) const { return (dialer == a || acceptor == a) && otherEnd(a) == b; }
    };

    Connection* find(std::uint32_t connection);
    bool isOpen(std::uint32_t connection, NodeId end);
    std::vector<std::uint32_t> openAt(NodeId id);
    bool isBlocked(const Dial& dial) const;
    void receive(InFlightMessage& flight, Message& message);
    bool isMesh() const;
    void notifyMeshPeers(NodeId id, const NetworkPayload& notice);
    void resetMeshConnection(NodeId a, NodeId b);
    void sendControl(NodeId from, NodeId to, std::uint32_t connection, std::uint64_t cause, NetworkPayload&& payload);
    std::uint64_t closeEnd(NodeId id, std::uint32_t connection, bool silently = false);

    Journal* m_journal = nullptr;
    Scheduler* m_scheduler = nullptr;
    Network* m_network = nullptr;
    NodeManager* m_nodes = nullptr;
    std::map<std::uint64_t, Dial> m_dials;
    std::uint64_t m_lastDial = 0;
    std::map<std::uint32_t, Connection> m_connections;  ///< Connections with at least one open end.
    std::uint32_t m_lastConnection = 0;
    MessageCounts m_meshMessagesLeft;
    std::uint64_t m_delivered = 0;
};

}  // namespace qs::simulator
