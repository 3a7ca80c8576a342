#include "engine/simulation/simulator/simulation.h"

#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"

namespace qs::sim {

using trace::Channel;

Simulation::Simulation(const LabConfig& labConfig)
    : config(labConfig),
      membership(labConfig.membership()),
      network(Rng(labConfig.seed), Rng(labConfig.seed ^ 0xfa17ULL), labConfig.latency),
      agreement(labConfig),
      m_rng(labConfig.seed ^ 0x5eedULL),
      m_diskRng(labConfig.seed ^ 0xd15cULL) {
    computers.reserve(static_cast<std::size_t>(membership.all().size()));
    for (const NodeId id : membership.all().nodes())
        computers.emplace_back(id, Computer(config.protocol));
    if (config.protocol == Protocol::Paxos) journal.setRoles(config.paxos.rules);
}

// --- Process life --------------------------------------------------------------------------------------------------

command::Standing Simulation::standing(NodeId leader) const {
    command::Standing out{membership, leader, {}, {}};
    if (config.protocol == Protocol::Paxos) out.paxos = config.paxos.rules;
    for (const auto& [id, node] : computers) {
        if (node.process && node.process->status().role == trace::Role::Following) out.following.insert(id);
    }
    if (config.protocol != Protocol::Eventual) return out;
    for (const NodeId running : out.following.nodes())
        out.leader = running;  // nobody leads, so the word means the one with the highest number
    if (out.leader) out.following.erase(out.leader);
    return out;
}

void Simulation::startNode(NodeId id) {
    Computer& node = computer(id);
    QS_CHECK(!node.process);
    ++node.incarnation;
    node.poweredOff = false;
    node.busyUntil = {};
    journal.setCause(journal.write(id, trace::Event{trace::NodeStarted{node.incarnation}}));
    const std::size_t before = journal.fresh().size();
    const auto durable = node.disk.start(id, tree::Tree(config.firstSequence), journal);
    agreement.observe(before, journal);
    if (!durable) {
        diskFailed(id);
        return;
    }
    node.process.emplace(config, id, node.wallAhead, *durable, node.clock(journal.now()));
    Effects effects;
    node.process->start(effects);
    carryOut(id, node, effects);
}

void Simulation::killNode(NodeId id) {
    endProcess(id, false);
}

void Simulation::powerOffNode(NodeId id) {
    endProcess(id, true);
    computer(id).disk.losePower(m_diskRng);
}

void Simulation::endProcess(NodeId id, bool power) {
    Computer& node = computer(id);
    journal.setCause(journal.write(id, trace::Event{trace::NodeKilled{node.incarnation, power}}));
    node.process.reset();
    node.frozen = false;
    node.poweredOff = power;
    node.timers.clear();
    node.outbox = {};
    const std::list<Planned> unheard = std::exchange(node.backlog, {});
    node.syncWaits = false;
    node.disk.crash();
    network.abandonDials(id);
    for (const std::uint32_t c : network.connectionsOf(id))
        closeEnd(id, c, power);
    for (auto& [connection, link] : links) {
        if (link.node != id || link.incarnation != node.incarnation) continue;
        if (link.nodeOpen && !power) toClient(connection, NodeReachesClient::What::Closed, {});
        link.silent = link.nodeOpen && power;
        link.nodeOpen = false;
    }
    for (const Planned& event : unheard) {
        const auto* client = std::get_if<ClientReachesNode>(&event);
        if (!client) continue;
        if (client->what == ClientReachesNode::What::Opened) leaveUnopened(client->connection, power);
        if (client->what == ClientReachesNode::What::Closed) forgetClosed(client->connection);
    }
}

/// The process died before it heard of this connection, which the system had accepted for it.
void Simulation::leaveUnopened(ConnectionId connection, bool power) {
    const auto link = links.find(connection);
    if (link == links.end()) return;
    link->second.silent = power;
    if (!power) toClient(connection, NodeReachesClient::What::Refused, {});
}

void Simulation::freezeNode(NodeId id) {
    computer(id).frozen = true;
    journal.setCause(journal.write(id, trace::Event{trace::NodeFrozen{}}));
}

void Simulation::thawNode(NodeId id) {
    Computer& node = computer(id);
    node.frozen = false;
    const std::uint64_t thawed = journal.write(id, trace::Event{trace::NodeThawed{}});
    if (node.cost.us > 0) return planReady(id);
    while (!node.backlog.empty() && !node.frozen && node.process) {
        const Planned event = std::move(node.backlog.front());
        node.backlog.pop_front();
        journal.setCause(thawed);
        process(event);
    }
}

/// Makes the node busy for the cost of one event, and plans the next event of its backlog.
void Simulation::spend(NodeId id) {
    Computer& node = computer(id);
    node.busyUntil = journal.now() + node.cost;
    if (!node.backlog.empty()) planReady(id);
}

void Simulation::planReady(NodeId id) {
    Computer& node = computer(id);
    if (node.readyPlanned) return;
    node.readyPlanned = true;
    schedule.at(std::max(journal.now(), node.busyUntil), NodeReady{id});
}

void Simulation::onNodeReady(const NodeReady& ready) {
    Computer& node = computer(ready.node);
    node.readyPlanned = false;
    if (node.frozen || node.backlog.empty()) return;
    const Planned event = std::move(node.backlog.front());
    node.backlog.pop_front();
    process(event);
    spend(ready.node);
}

void Simulation::slowNode(NodeId id, VirtualTime cost) {
    Computer& node = computer(id);
    node.cost = cost;
    node.busyUntil = std::min(node.busyUntil, journal.now() + cost);
    journal.write(id, trace::Event{trace::NodeSlowed{cost}});
    if (!node.frozen && !node.backlog.empty()) planReady(id);
}

/// Sets the wall clock and the speed of the node's clocks. Timers already armed keep their due time.
void Simulation::setClock(NodeId id, VirtualTime wallAhead, std::int64_t perMille) {
    Computer& node = computer(id);
    node.clockBase = node.clock(journal.now());
    node.clockSince = journal.now();
    node.clockPerMille = perMille;
    node.wallAhead = wallAhead;
    if (node.process) node.process->setClock(config, wallAhead);
    journal.write(id, trace::Event{trace::ClockChanged{wallAhead, static_cast<std::uint32_t>(perMille)}});
}

// --- Events --------------------------------------------------------------------------------------------------------

/// The node whose process handles this event; no node if none does, or if the event is a NodeReady, which must not wait
/// in a backlog.
NodeId Simulation::receiverOf(const Planned& event) const {
    return std::visit(overload{
                          [&](const FlightArrives& e) { return network.receiver(e); },
                          [&](const DialArrives& e) { return network.dialTarget(e.dial); },
                          [](const TimerDue& e) { return e.node; },
                          [](const DiskDone& e) { return e.node; },
                          [&](const ClientReachesNode& e) {
                              const auto it = links.find(e.connection);
                              return it == links.end() ? NodeId{} : it->second.node;
                          },
                          [](const NodeReachesClient&) { return NodeId{}; },
                          [](const ClientTimerDue&) { return NodeId{}; },
                          [](const WorkDue&) { return NodeId{}; },
                          [](const NodeReady&) { return NodeId{}; },
                      },
                      event);
}

void Simulation::handle(const Planned& event) {
    journal.setCause(0);
    const auto* asks = std::get_if<ClientReachesNode>(&event);
    const auto* answers = std::get_if<NodeReachesClient>(&event);
    if ((asks && asks->counted) || (answers && answers->counted)) --m_clientTraffic;
    if ((asks || answers) && park(event)) return;
    const NodeId receiver = receiverOf(event);
    Computer* const node = receiver ? &computer(receiver) : nullptr;
    if (node && node->mustQueue(journal.now())) {
        if (const auto* flight = std::get_if<FlightArrives>(&event)) network.waitAtReceiver(*flight);
        node->backlog.push_back(event);
        if (!node->frozen) planReady(receiver);
        return;
    }
    process(event);
    if (node && node->cost.us > 0) spend(receiver);
}

void Simulation::process(const Planned& event) {
    std::visit(overload{[&](const FlightArrives& e) { onFlight(e); }, [&](const DialArrives& e) { onDial(e); },
                        [&](const TimerDue& e) { onTimer(e); }, [&](const DiskDone& e) { onDisk(e); },
                        [&](const ClientReachesNode& e) { onClientReachesNode(e); },
                        [&](const NodeReachesClient& e) { onNodeReachesClient(e); },
                        [&](const ClientTimerDue& e) { onClientTimer(e); }, [&](const WorkDue& e) { onWork(e); },
                        [&](const NodeReady& e) { onNodeReady(e); }},
               event);
}

void Simulation::onFlight(const FlightArrives& due) {
    const Network::Arrived arrived = network.arrive(due);
    if (!arrived) return;
    Flight* const flight = &arrived.mapped();
    std::visit(overload{
                   [&](Message& message) { onMessage(*flight, message); },
                   [&](const Accepted&) {
                       QuorumConnection* c = network.connection(flight->connection);
                       if (!c || !c->open(flight->to)) return;
                       journal.setCause(flight->cause);
                       journal.setCause(journal.write(
                           flight->to,
                           trace::Event{trace::ConnectionOpened{flight->from, Channel::Quorum, flight->connection}}));
                       feed(flight->to, machine::ConnectionUp{flight->from, flight->connection});
                   },
                   [&](const Refused&) {
                       if (computer(flight->to).incarnation != flight->receiverIncarnation) return;
                       journal.setCause(flight->cause);
                       feed(flight->to, machine::ConnectionDown{flight->from, 0});
                   },
                   [&](const Fin&) {
                       QuorumConnection* c = network.connection(flight->connection);
                       if (!c || !c->open(flight->to)) return;
                       journal.setCause(flight->cause);
                       journal.setCause(closeEnd(flight->to, flight->connection));
                       feed(flight->to, machine::ConnectionDown{flight->from, flight->connection});
                   },
               },
               flight->payload);
}

void Simulation::onMessage(Flight& flight, Message& message) {
    journal.setCause(flight.sent);
    const Computer& node = computer(flight.to);
    QuorumConnection* c = network.connection(flight.connection);
    // A datagram is for the node, whichever process runs there.
    const bool isForAnother = flight.channel != Channel::Datagram && node.incarnation != flight.receiverIncarnation;
    if (!node.process || isForAnother) {
        journal.write(flight.to, trace::Event{trace::MessageDropped{flight.sent, trace::DropReason::ReceiverDown,
                                                                    flight.channel}});
        answerForDead(flight);
    } else if (flight.channel == Channel::Quorum && (!c || !c->open(flight.to))) {
        journal.write(flight.to, trace::Event{trace::MessageDropped{flight.sent, trace::DropReason::ConnectionBroken,
                                                                    flight.channel}});
        answerForDead(flight);
    } else {
        const trace::MessageReceived received{flight.sent, flight.from, flight.kind, flight.channel};
        journal.setCause(journal.write(flight.to, trace::Event{received}));
        if (!flight.routine) ++m_delivered;
        feed(flight.to, machine::Received<Message>{flight.from, flight.connection, std::move(message)});
        countDown(flight);
    }
}

/// Counts an arrived message towards Network::breakAfter(). At zero the connection breaks, and the messages behind this
/// one are lost.
void Simulation::countDown(const Flight& flight) {
    QuorumConnection* c = network.connection(flight.connection);
    if (!c) return;
    const auto left = c->left.find(flight.from);
    if (left == c->left.end() || --left->second > 0) return;
    c->left.clear();
    resetConnections(flight.from, flight.to);
}

/// Resets a connection from before a power failure, as soon as a message arrives on it: the restarted computer does
/// not know the connection.
void Simulation::answerForDead(const Flight& flight) {
    QuorumConnection* c = network.connection(flight.connection);
    if (!c || !c->silent || computer(flight.to).poweredOff) return;
    c->silent = false;
    Flight reset;
    reset.from = flight.to;
    reset.to = flight.from;
    reset.connection = flight.connection;
    reset.receiverIncarnation = computer(flight.from).incarnation;
    reset.cause = journal.cause();
    reset.payload = Fin{};
    network.sendControl(std::move(reset), journal, schedule);
}

bool Simulation::resetConnections(NodeId a, NodeId b) {
    bool any = false;
    for (const std::uint32_t id : network.connectionsOf(a)) {
        QuorumConnection* c = network.connection(id);
        if (!c || c->other(a) != b) continue;
        any = true;
        for (const NodeId end : {a, b}) {
            c = network.connection(id);
            if (!c || !c->open(end)) continue;
            closeEnd(end, id, true);  // the second call deletes the connection
            feed(end, machine::ConnectionDown{end == a ? b : a, id});
        }
    }
    return any;
}

void Simulation::onDial(const DialArrives& due) {
    const std::optional<PendingDial> dial = network.arriveDial(due.dial);
    if (!dial || computer(dial->from).incarnation != dial->incarnation) return;
    Flight answer;
    answer.from = dial->to;
    answer.to = dial->from;
    answer.receiverIncarnation = dial->incarnation;
    const Computer& target = computer(dial->to);
    if (target.poweredOff) return;
    journal.setCause(dial->cause);
    if (!target.process || !target.process->listens()) {
        answer.cause = dial->cause;
        answer.payload = Refused{};
        network.sendControl(std::move(answer), journal, schedule);
        return;
    }
    const std::uint32_t connection = network.connect(dial->from, dial->to);
    answer.connection = connection;
    answer.payload = Accepted{};
    answer.cause =
        journal.write(dial->to, trace::Event{trace::ConnectionOpened{dial->from, Channel::Quorum, connection}});
    journal.setCause(answer.cause);
    network.sendControl(std::move(answer), journal, schedule);
    feed(dial->to, machine::ConnectionUp{dial->from, connection});
}

void Simulation::onTimer(const TimerDue& due) {
    Computer& node = computer(due.node);
    const auto it = node.timers.find(due.timer);
    if (!node.process || it == node.timers.end() || it->second.generation != due.generation) return;
    it->second.overdue = node.timersHeld;
    if (node.timersHeld) return;
    journal.setCause(it->second.setBy);
    node.timers.erase(it);
    journal.setCause(journal.write(due.node, trace::Event{trace::TimerFired{due.timer}}));
    network.setRepeating(onlyRepeats(due.timer));
    feed(due.node, machine::TimerFired{due.timer});
    network.setRepeating(false);
}

void Simulation::fireTimer(NodeId id, trace::TimerKind timer) {
    QS_CHECK(computer(id).timers.erase(timer) == 1);
    journal.setCause(journal.write(id, trace::Event{trace::TimerFired{timer}}));
    feed(id, machine::TimerFired{timer});
}

void Simulation::holdTimers(NodeId id, bool on) {
    Computer& node = computer(id);
    node.timersHeld = on;
    journal.write(id, trace::Event{trace::TimersHeld{on}});
    if (on) return;
    for (const auto& [kind, timer] : node.timers) {
        if (timer.overdue) schedule.at(journal.now(), TimerDue{id, kind, timer.generation});
    }
}

void Simulation::onDisk(const DiskDone& done) {
    Computer& node = computer(done.node);
    if (!node.process || node.incarnation != done.incarnation) return;
    journal.setCause(node.disk.workCause());
    std::uint64_t durable = 0;
    const std::size_t before = journal.fresh().size();
    if (!node.disk.finish(done.node, journal, durable)) {
        diskFailed(done.node);
        return;
    }
    agreement.observe(before, journal);
    if (durable != 0) onPersisted(done.node, durable);
    if (node.process) node.disk.tidy(done.node, *node.process, config.snapCount, journal);
    workDisk(done.node, node);
}

// --- Effects -------------------------------------------------------------------------------------------------------

void Simulation::carryOut(NodeId id, Computer& node, Effects& effects) {
    effects.forEach(overload{
        [&](Send& e) { node.outbox.send(std::move(e), [&](Send& send) { transmit(id, send); }); },
        [&]<class Op>(machine::Persist<Op>& e) { node.disk.order(id, e, journal); },
        [&](machine::SetTimer& e) { armTimer(id, e); },
        [&](machine::CancelTimer& e) { node.timers.erase(e.timer); },
        [&](machine::Dial& e) {
            network.dial({id, e.peer, node.incarnation, journal.cause(), false}, journal, schedule);
        },
        [&](machine::CloseConnection& e) {
            if (e.connection == 0) {
                network.abandonDials(id, e.peer);
            } else {
                closeEnd(id, e.connection);
            }
        },
        [&](machine::Emit& e) {
            if (const auto* opened = std::get_if<trace::SessionOpened>(&e.what.event)) onSessionOpened(*opened);
            if (std::holds_alternative<trace::Committed>(e.what.event)) forgetSession(*e.what.txn);
            journal.write(id, e.what, node.disk.ordered());
        },
        [&](machine::ClientSend& e) { toClient(e.connection, NodeReachesClient::What::Bytes, e.bytes); },
        [&](machine::ClientClose& e) {
            toClient(e.connection, NodeReachesClient::What::Closed, {});
            links.at(e.connection).nodeOpen = false;
        },
        [&](AskSurroundings& e) {
            const std::string text = node.process->describe(e, node.disk.bytes());
            if (!text.empty()) toClient(e.connection, NodeReachesClient::What::Bytes, text);
        },
    });
    workDisk(id, node);
}

void Simulation::transmit(NodeId id, Send& send) {
    if (send.connection != 0) {
        QuorumConnection* c = network.connection(send.connection);
        if (!c || !c->open(id)) return;
    }
    const std::uint32_t receiver = computer(send.to).incarnation;
    network.send(id, std::move(send), receiver, journal, schedule);
}

/// Tells the process that its persists up to `persist` are durable. The messages that have waited for that leave first.
void Simulation::onPersisted(NodeId id, std::uint64_t persist) {
    computer(id).outbox.onPersisted(persist, [&](Send& send) { transmit(id, send); });
    feed(id, machine::Persisted{persist});
}

void Simulation::armTimer(NodeId id, const machine::SetTimer& timer) {
    Computer& node = computer(id);
    // Rounded up, so that the timer does not run out before its time by the node's clock.
    const VirtualTime due =
        journal.now() + VirtualTime{(timer.delay.us * 1000 + node.clockPerMille - 1) / node.clockPerMille};
    const auto [it, isNew] = node.timers.try_emplace(timer.timer);
    it->second.generation = ++m_timerGeneration;
    it->second.overdue = false;
    if (isNew) it->second.setBy = journal.write(id, trace::Event{trace::TimerSet{timer.timer, due}});
    schedule.at(due, TimerDue{id, timer.timer, it->second.generation});
}

void Simulation::workDisk(NodeId id, Computer& node) {
    if (!node.process) return;
    switch (node.disk.advance(journal)) {
        case Disk::Work::None:
            return;
        case Disk::Work::Started: {
            node.syncWaits = node.disk.held();
            if (node.syncWaits) return;
            const std::int64_t percent = m_rng.between(80, 120) * node.disk.slow();
            // fsync * percent / 100, without the product, which can be too large for 64 bits.
            const std::int64_t duration = config.fsync.us / 100 * percent + config.fsync.us % 100 * percent / 100;
            schedule.at(journal.now() + VirtualTime{duration}, DiskDone{id, node.incarnation});
            return;
        }
        case Disk::Work::Failed:
            diskFailed(id);
            return;
    }
}

void Simulation::changeDisk(NodeId id, trace::DiskChanged what) {
    computer(id).disk.change(what);
    journal.write(id, trace::Event{what});
    if (computer(id).syncWaits && !computer(id).disk.held()) finishSync(id);
}

void Simulation::finishSync(NodeId id) {
    Computer& node = computer(id);
    QS_CHECK(node.syncWaits);
    node.syncWaits = false;
    schedule.at(journal.now(), DiskDone{id, node.incarnation});
}

void Simulation::noteDamage(NodeId id, const Text& what) {
    const trace::DiskDamaged damaged{journal.text(what), computer(id).disk.problem().empty()};
    journal.write(id, trace::Event{damaged});
}

void Simulation::harmDisk(NodeId id, const Disk::Damage& damage) {
    noteDamage(id, computer(id).disk.harm(damage, m_diskRng));
}

void Simulation::swapDisks(NodeId a, NodeId b) {
    computer(a).disk.swapWith(computer(b).disk);
    noteDamage(a, say<Phrase::DiskOfNode>(b));
    noteDamage(b, say<Phrase::DiskOfNode>(a));
}

/// Ends the process: a replica does not go on with a disk that has failed. The next start reads what the disk holds.
void Simulation::diskFailed(NodeId id) {
    const Disk::Failure failure = computer(id).disk.failure();
    if (livesOn(id, failure)) return;
    journal.setCause(
        journal.write(id, trace::Event{trace::DiskFailed{journal.text(failure.text), failure.unreadable}}));
    if (failure.power) {
        powerOffNode(id);
    } else {
        killNode(id);
    }
}

/// Keeps the process alive after a disk failure if a mutant (base/mutant.h) asks for it, and returns true then. With
/// LivesOnWithoutLog the process logs nothing any more; with RejoinsFromMemory it treats the lost writes as durable.
bool Simulation::livesOn(NodeId id, const Disk::Failure& failure) {
    Computer& node = computer(id);
    const bool forgets = QS_MUTANT(RejoinsFromMemory);
    if (!node.process || !failure.ofDisk || !(forgets || QS_MUTANT(LivesOnWithoutLog))) return false;
    const std::uint64_t lost = node.disk.giveUp(forgets);
    if (forgets && lost > node.outbox.persisted()) onPersisted(id, lost);
    return true;
}

/// Closes one end of a connection. Unless `silently`, the other end learns of this once it has received all messages
/// that were sent to it on the connection.
std::uint64_t Simulation::closeEnd(NodeId id, std::uint32_t connection, bool silently) {
    QuorumConnection* c = network.connection(connection);
    if (!c || !c->open(id)) return 0;
    const NodeId other = c->other(id);
    c->open(id) = false;
    computer(id).outbox.onClosed(other, connection);
    const std::uint64_t closed =
        journal.write(id, trace::Event{trace::ConnectionClosed{other, Channel::Quorum, connection}});
    if (!c->open(other)) {
        network.forget(connection);
        return closed;
    }
    c->silent = silently;
    if (silently) return closed;
    Flight fin;
    fin.from = id;
    fin.to = other;
    fin.connection = connection;
    fin.receiverIncarnation = computer(other).incarnation;
    fin.cause = closed;
    fin.payload = Fin{};
    network.sendControl(std::move(fin), journal, schedule);
    return closed;
}

bool Simulation::diskBusy() const {
    for (const auto& [id, node] : computers) {
        if (node.process && !node.frozen && node.disk.busyWithMoreThanSessions()) return true;
    }
    return false;
}

}  // namespace qs::sim
