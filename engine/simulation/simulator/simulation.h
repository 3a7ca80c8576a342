// The state behind a Lab, and the driver of its processes. The state machines of the processes return effects; the
// simulation applies these to the simulated network, disks and clocks, and writes the trace.
#pragma once

#include <list>
#include <map>
#include <optional>
#include <stdexcept>

#include "engine/client/recipes/crew.h"
#include "engine/protocols/common/outbox.h"
#include "engine/simulation/simulator/disk.h"
#include "engine/simulation/simulator/lab.h"
#include "engine/simulation/simulator/network.h"
#include "engine/simulation/simulator/process.h"
#include "engine/simulation/simulator/sim_client.h"
#include "engine/trace/command/client_fault.h"

namespace qs::sim {

/// One simulated computer: a process with its timers, a disk, and clocks.
struct Computer {
    explicit Computer(Protocol protocol) : disk(protocol) {}

    std::optional<Process> process;  ///< none: the process is dead
    std::uint32_t incarnation = 0;   ///< number of the current or last process, from 1
    bool frozen = false;
    Disk disk;
    bool syncWaits = false;  ///< a sync on a held disk waits for finishSync()
    struct Timer {
        std::uint64_t generation = 0;
        std::uint64_t setBy = 0;  ///< seq of the TimerSet record
        bool overdue = false;     ///< the timer ran out while the timers were held
    };
    std::map<trace::TimerKind, Timer> timers;
    bool timersHeld = false;  ///< timers that run out wait for fireTimer() or for the end of the hold
    machine::Outbox<Message> outbox;
    std::list<Planned> backlog;  ///< events that arrived while the process was frozen or busy
    bool poweredOff = false;     ///< the computer is off, so nothing answers for the dead process

    VirtualTime cost;       ///< virtual time that each event takes; 0: none
    VirtualTime busyUntil;  ///< time at which the node is done with its latest event
    bool readyPlanned = false;
    bool mustQueue(VirtualTime now) const { return frozen || !backlog.empty() || now < busyUntil; }

    VirtualTime wallAhead;
    /// The monotonic clock showed clockBase at virtual time clockSince, and runs at clockPerMille thousandths of true
    /// speed.
    std::int64_t clockPerMille = 1000;
    VirtualTime clockBase;
    VirtualTime clockSince;
    VirtualTime clock(VirtualTime now) const {
        return clockBase + VirtualTime{(now - clockSince).us * clockPerMille / 1000};
    }
};

struct ClientLink {
    NodeId node;
    std::uint32_t incarnation = 0;
    std::string simClient;                   ///< name of the simulated client; empty: an outside client
    bool nodeOpen = false;                   ///< the replica has accepted the connection and not closed it
    bool silent = false;                     ///< the replica's computer lost power without closing the connection
    std::optional<std::uint32_t> bytesLeft;  ///< bytes until the connection breaks; none: it does not break
    bool broken = false;                     ///< the byte budget is used up
    VirtualTime latency = ClientLatency;     ///< time until the client reads what the replica has sent
    std::string name = {};                   ///< name of an outside client; empty: it has none
    SessionId session = {};                  ///< session of an outside client; none: the handshake has not ended yet
    std::vector<Planned> parked = {};        ///< what arrived at either end while the client was cut off, in order
    VirtualTime lastToNode = {};             ///< latest time at which something sent so far reaches the node
    VirtualTime lastToClient = {};           ///< latest time at which something sent so far reaches the client
    std::size_t bytesInTransit = 0;          ///< response bytes that a simulated client has not read yet
    /// Time at which an outside client was told that the connection is over; never(): it was not.
    VirtualTime endedAt = VirtualTime::never();
    bool left = false;  ///< an outside client has closed its end; the node may not have heard of that yet

    /// Whether an outside client knows that the connection is over.
    bool isOver() const { return left || !endedAt.isNever(); }
    const std::string& client() const { return simClient.empty() ? name : simClient; }
};

class Simulation {
public:
    explicit Simulation(const LabConfig& labConfig);

    LabConfig config;
    Membership membership;
    Journal journal;
    Schedule schedule;
    Network network;
    std::vector<std::pair<NodeId, Computer>> computers;  ///< sorted by id
    std::map<ConnectionId, ClientLink> links;
    std::map<std::string, SimClient> clients;
    recipe::Crew crew;                              ///< those of `clients` that run recipes
    std::map<SessionId, std::string> outsideNames;  ///< by open session. Invariant: no name stands twice
    /// Sessions that have ended, or lost their name to a newer one, while their client had a fault. The client may try
    /// to resume them. Invariant: each name is in `clientFaults`.
    std::map<SessionId, std::string> earlierNames;
    std::map<std::string, command::ClientFault> clientFaults;  ///< faults in force, by the client's name
    std::vector<ClientOutput> clientOutput;
    std::vector<client::NamedAnswer> clientAnswers;
    Agreement agreement;
    std::uint64_t handled = 0;  ///< number of planned events handled so far

    void handle(const Planned& event);
    /// Requires: the node is dead.
    void startNode(NodeId id);
    void killNode(NodeId id);
    /// Ends the process and turns the computer off: peers and clients are not told, and unsynced writes may be lost.
    void powerOffNode(NodeId id);
    void slowNode(NodeId id, VirtualTime cost);
    void setClock(NodeId id, VirtualTime wallAhead, std::int64_t perMille);
    /// Breaks the quorum connections between the two nodes. Returns false if there is none.
    bool resetConnections(NodeId a, NodeId b);
    /// Requires: the client is connected.
    void resetClient(const std::string& name, std::uint32_t afterBytes);
    /// See Disk::change().
    void changeDisk(NodeId id, trace::DiskChanged what);
    /// Requires: the node is dead, and Disk::refusal() of this damage is empty.
    void harmDisk(NodeId id, const Disk::Damage& damage);
    /// Requires: both nodes are dead.
    void swapDisks(NodeId a, NodeId b);
    /// Requires: a sync on a held disk waits.
    void finishSync(NodeId id);
    /// Requires: the process runs, and this timer is armed.
    void fireTimer(NodeId id, trace::TimerKind timer);
    void holdTimers(NodeId id, bool on);
    /// A client hands a value to the node. Requires: the node runs, and is a proposer of Paxos.
    void propose(NodeId id, const std::string& value) { feed(id, Propose{value}); }
    /// Requires: the node runs.
    void expireSession(NodeId leader, SessionId session) { feed(leader, ExpireSession{session}); }
    void freezeNode(NodeId id);
    void thawNode(NodeId id);
    /// Requires: the node exists.
    const Computer& computer(NodeId id) const {
        for (const auto& [each, node] : computers)
            if (each == id) return node;
        throw std::out_of_range("no such node");
    }
    Computer& computer(NodeId id) { return const_cast<Computer&>(std::as_const(*this).computer(id)); }
    /// The roles by which commands select nodes. `leader` is the node that the word "leader" means.
    command::Standing standing(NodeId leader) const;

    void openOutside(ConnectionId connection, NodeId node);
    void outsideBytes(ConnectionId connection, const std::string& bytes);
    void closeOutside(ConnectionId connection);
    /// Closes both ends of the connection.
    void breakOutside(ConnectionId connection);
    /// Requires: an outside client has this connection.
    void nameOutside(ConnectionId connection, const std::string& name);
    /// The connection of the outside client with that name; none: there is no such client, or it is not connected.
    ConnectionId outsideClient(const std::string& name) const;
    /// Whether a client has this name: one of the simulation, or an outside client that has a session or a connection.
    bool knowsClient(const std::string& name) const;
    /// No session: there is no such client, or it has none.
    SessionId sessionOf(const std::string& client) const;
    /// The name of the outside client that has or had the session; empty: none is known.
    std::string nameOf(SessionId session) const;
    bool isOutside(ConnectionId connection) const;
    /// Whether an outside client has a session or a connection by this name.
    bool isOutside(const std::string& name) const;
    const command::ClientFault& faultOf(const std::string& client) const;
    /// Ends the faults of all clients.
    void healClients();
    /// Replaces the fault of the client. What waited behind a cut that ends arrives now, and what is under way
    /// takes no longer than the new delay.
    void changeClientFault(const std::string& client, const command::ClientFault& fault);
    /// Whether bytes on the connection wait because its client is cut off.
    bool isCutOff(ConnectionId connection) const;
    void startClient(const command::ClientStart& start, std::vector<NodeId> nodes);
    /// Requires: the client exists.
    void clientRequest(const command::ClientRequest& request);
    /// See recipe::Crew::run().
    Text runRecipe(const command::RunRecipe& wanted);
    /// Requires: recipe::Crew refuses nothing.
    void actOnClient(command::ClientAct::What act, const std::string& client);
    /// See recipe::Crew::release().
    void releaseLock(const std::string& client);
    /// Ends the process of the client. Its session lives on until its timeout. Requires: the client is not dead.
    void killClient(const std::string& name);
    /// Requires: the client runs.
    void freezeClient(const std::string& name);
    /// Requires: the client is frozen.
    void thawClient(const std::string& name);
    /// Whether a running replica syncs its disk, and not for the opening of a session alone.
    bool diskBusy() const;
    /// Handles now everything that is planned, but for timers and for messages between replicas that are not routine
    /// (Flight::routine).
    /// Returns false if there is nothing of that kind.
    bool settle();
    /// Number of requests and answers on their way between replicas and simulated clients. Pings do not count, nor does
    /// what opens a session: a client without a server says that again and again.
    int clientTraffic() const { return m_clientTraffic; }
    /// Number of messages that replicas have received since the start, without routine ones.
    std::uint64_t delivered() const { return m_delivered; }

private:
    NodeId receiverOf(const Planned& event) const;
    bool needsNoTime(const Planned& event) const;
    /// Plans that the bytes arrive `after` this much time, and counts them in clientTraffic().
    template <class Arrives>
    void carry(VirtualTime after, Arrives bytes) {
        bytes.counted = isRequest(bytes.bytes);
        if (bytes.counted) ++m_clientTraffic;
        schedule.at(journal.now() + after, std::move(bytes));
    }
    /// Whether the bytes begin with a request or its answer.
    static bool isRequest(const std::string& bytes);
    void process(const Planned& event);
    void onFlight(const FlightArrives& due);
    void onMessage(Flight& flight, Message& message);
    void countDown(const Flight& flight);
    void onDial(const DialArrives& due);
    void onTimer(const TimerDue& due);
    void onDisk(const DiskDone& done);
    void onClientReachesNode(const ClientReachesNode& event);
    void forgetClosed(ConnectionId connection);
    void onNodeReachesClient(const NodeReachesClient& event);
    void onSessionOpened(const trace::SessionOpened& opened);
    void forgetSession(const tree::Txn& committed);
    void onClientTimer(const ClientTimerDue& due);
    void onWork(const WorkDue& due);
    void onNodeReady(const NodeReady& ready);

    /// Passes an input to the process (Process::step), if it runs, and carries out the effects.
    template <class Input>
    void feed(NodeId id, Input&& input) {
        Computer& node = computer(id);
        if (!node.process) return;
        Effects ofInner;  // a step can lead to another one before its effects are done
        const bool isInner = std::exchange(m_isStepping, true);
        Effects& effects = isInner ? ofInner : m_effects;
        node.process->step(std::forward<Input>(input), node.clock(journal.now()), effects);
        carryOut(id, node, effects);
        effects.clear();
        m_isStepping = isInner;
    }
    void carryOut(NodeId id, Computer& node, Effects& effects);
    void transmit(NodeId id, Send& send);
    void onPersisted(NodeId id, std::uint64_t persist);
    void armTimer(NodeId id, const machine::SetTimer& timer);
    void workDisk(NodeId id, Computer& node);
    void diskFailed(NodeId id);
    bool livesOn(NodeId id, const Disk::Failure& failure);
    void endProcess(NodeId id, bool power);
    void leaveUnopened(ConnectionId connection, bool power);
    /// Closes `id`'s end of the connection. `silently`: the other end is not told. Returns the seq of the
    /// ConnectionClosed record; 0 if the end was closed already.
    std::uint64_t closeEnd(NodeId id, std::uint32_t connection, bool silently = false);
    void answerForDead(const Flight& flight);
    void noteDamage(NodeId id, const Text& what);
    void spend(NodeId id);
    void planReady(NodeId id);
    /// Returns the part of `bytes` that still goes through. Marks the link as broken once its byte budget is used up.
    std::string passing(ConnectionId connection, const std::string& bytes);
    void breakClient(ConnectionId connection);
    const command::ClientFault& faultOf(const ClientLink& link) const { return faultOf(link.client()); }
    bool isCut(const ClientLink& link) const { return !link.broken && faultOf(link).cutFrom.contains(link.node); }
    /// Lets the event wait if its client is cut off, and returns true then.
    bool park(const Planned& event);
    void freeParked();
    void hurry(const std::string& client);
    void retire(SessionId session);
    void forgetEarlierSessions(const std::string& client);
    VirtualTime passage(const ClientLink& link, VirtualTime usual, VirtualTime& last) const;
    void sendOutside(ConnectionId connection, ClientReachesNode::What what, const std::string& bytes);
    void recognize(ClientLink& link, const std::string& handshake) const;
    void toClient(ConnectionId connection, NodeReachesClient::What what, const std::string& bytes);
    void carryOutClient(const std::string& name, const client::Effects& effects);
    void noteGivenUp(const client::NamedAnswer& answer);
    void onAnswer(const std::string& name, const client::Answer& answer);
    void changeClient(const std::string& name, trace::ClientState state);
    void carryOutCrew(const recipe::Crew::Effects& effects);
    ConnectionId dialFor(const std::string& name, NodeId server);
    void dialTwice(const std::string& name, NodeId server);
    void sendTwice(const std::string& name, const std::string& handshake);

    Effects m_effects;          ///< reused buffer of feed(), empty between calls
    bool m_isStepping = false;  ///< feed() uses m_effects
    Rng m_rng;
    Rng m_diskRng;
    std::uint64_t m_timerGeneration = 0;
    std::uint32_t m_lastConnection = 0;
    int m_clientTraffic = 0;
    std::uint64_t m_delivered = 0;
};

}  // namespace qs::sim
