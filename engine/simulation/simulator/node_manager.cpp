#include "engine/simulation/simulator/node_manager.h"

#include <stdexcept>

#include "engine/analysis/leadership.h"
#include "engine/base/containers.h"
#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/simulation/simulator/client_network.h"
#include "engine/simulation/simulator/given_state.h"
#include "engine/simulation/simulator/peer_connections.h"
#include "engine/zookeeper/tree/placeholder_txn.h"

namespace qs::simulator {

namespace {

/// Returns the digest of the tree after `txn`, or nullopt if the tables do not have it. A failed transaction has none
/// of its own.
std::optional<std::uint64_t> digestAfter(trace::TxnRef txn, const trace::Tables& tables) {
    for (; tables.txn(txn); txn = tables.previous(txn)) {
        if (const trace::TreePtr& tree = tables.treeAfter(txn)) return tree->digest();
        if (tables.txn(txn)->treeDigest != 0) return tables.txn(txn)->treeDigest;
    }
    return std::nullopt;
}

}  // namespace

NodeManager::NodeManager(const SimulatorConfig& config)
    : m_config(config),
      m_membership(config.membership(), InitialConfigurationVersion),
      m_chosenValueDetector(config),
      m_rng(config.seed ^ 0x5eedULL),
      m_diskRng(config.seed ^ 0xd15cULL) {
    m_nodes.reserve(static_cast<std::size_t>(membership().allMembers().size()));
    for (const NodeId id : membership().allMembers().nodes())
        m_nodes.emplace_back(id, SimNode(config.protocol));
}

void NodeManager::attach(Journal& journal, Scheduler& scheduler, Network& network, PeerConnections& peers,
                         ClientNetwork& clientNetwork) {
    std::tie(m_journal, m_scheduler, m_network, m_peers, m_clientNetwork) =
        std::tuple(&journal, &scheduler, &network, &peers, &clientNetwork);
}

const SimNode& NodeManager::operator[](NodeId id) const {
    for (const auto& [each, node] : m_nodes)
        if (each == id) return node;
    throw std::out_of_range("no such node");
}

NodeId NodeManager::leader() const {
    analysis::NewestLeader newest;
    for (const auto& [id, node] : m_nodes) {
        if (!node.process) continue;
        const ProcessStatus status = node.process->status();
        if (analysis::isServingLeader(status.role, status.serving)) newest.add(id, status.term);
    }
    return newest.node();
}

command::NodeRoles NodeManager::nodeRoles() const {
    command::NodeRoles out{membership(), leader(), {}, {}};
    out.sites = m_network->sites();
    if (traitsOf(m_config.protocol).hasRoles) out.paxos = m_config.paxosSettings.rules;
    for (const auto& [id, node] : m_nodes) {
        if (node.process && node.process->status().role == trace::Role::Following) out.followers.insert(id);
        if (!node.process || node.isFrozen) out.stopped.insert(id);
    }
    if (!traitsOf(m_config.protocol).isLeaderless() || out.followers.empty()) return out;
    // This protocol has no leader, so "leader" selects the live node with the highest ID.
    out.leader = out.followers.nodes().back();
    out.followers.erase(out.leader);
    return out;
}

// --- Processes -----------------------------------------------------------------------------------------------------

void NodeManager::startFromGivenState() {
    m_journal->write({}, trace::Notice{m_journal->internText(makeText<Phrase::StartsFromGivenState>())});
    const GivenDisks disks = std::get<GivenDisks>(resolveGivenState(m_config, GivenRules::Legacy));
    for (const auto& [id, disk] : disks) {
        mutableNode(id).disk.prepare(stepsToWrite(disk, m_config));
        if (!disk.sent.empty()) m_journal->write(id, trace::ValueSubmitted{m_journal->internText(disk.sent)});
        start(id, disk.isDown);
    }

    for (const auto& [id, disk] : disks) {
        EffectList inFlight = EffectList::sentBeforeStart(id, disks, m_config);
        apply(id, mutableNode(id), inFlight);
    }
}

void NodeManager::start(NodeId id, bool crashesAtOnce) {
    SimNode& node = mutableNode(id);
    QS_CHECK(!node.process);
    ++node.incarnation;
    node.poweredOff = false;
    node.busyUntil = {};
    node.isDeferredWorkScheduled = false;
    m_journal->setCause(m_journal->write(id, trace::NodeStarted{node.incarnation}));
    const std::size_t before = m_journal->pendingRecords().size();
    const auto durable = node.disk.start(id, tree::Tree(m_config.initialSequenceNumber), *m_journal);
    m_chosenValueDetector.observe(before, *m_journal);
    if (!durable) return onDiskFailure(id);
    node.process.emplace(m_config, id, node.wallClockOffset, *durable, node.configuration,
                         node.monotonicTime(m_journal->now()));
    node.process->holdRequests(m_heldRequests);
    if (m_hasMembershipChanged) m_journal->write(id, node.process->configuration().toEvent());
    if (node.incarnation > 1) m_peers->onNodeRestarted(id);
    EffectList effects;
    node.process->start(effects);
    if (!crashesAtOnce) return apply(id, node, effects);

    const auto report = [&](protocols::Emit& e) { writeEvent(id, node, e.event); };
    effects.forEach(overload{report, [](auto&) {}});
    kill(id);
}

void NodeManager::kill(NodeId id, trace::ExitKind how) {
    const bool powerFailure = how == trace::ExitKind::PowerFailure;
    SimNode& node = mutableNode(id);
    m_journal->setCause(m_journal->write(id, trace::NodeKilled{node.incarnation, how}));
    node.process.reset();
    node.isFrozen = false;
    m_faults.apply({FaultKind::Frozen, false, id});
    node.poweredOff = powerFailure;
    node.timers.clear();
    node.outbox = {};
    node.hasHeldSync = false;
    node.disk.crash();
    m_peers->onNodeDown(id, powerFailure);
    m_clientNetwork->onNodeDown(id, powerFailure, std::exchange(node.backlog, {}));
    if (powerFailure) node.disk.losePower(m_diskRng);
}

void NodeManager::setFault(const Fault& fault) {
    const NodeId id = fault.from;
    SimNode& node = mutableNode(id);
    m_faults.apply(fault);
    if (fault.type().partOf == FaultKind::Clock) return updateClock(id);
    const std::uint64_t seq = m_journal->write(id, trace::toEvent(fault));
    if (fault.kind == FaultKind::Frozen) {
        node.isFrozen = fault.on;
        if (fault.on) {
            m_journal->setCause(seq);
        } else {
            thaw(id, seq);
        }
    } else if (fault.kind == FaultKind::Slow) {
        node.processingTimePerEvent = fault.asTime();
        node.busyUntil = std::min(node.busyUntil, m_journal->now() + fault.asTime());
        if (!node.isFrozen && !node.backlog.empty()) scheduleReady(id);
    } else if (fault.kind == FaultKind::Timers) {
        node.timersHeld = fault.on;
        for (const auto& [kind, timer] : node.timers)
            if (timer.overdue && !fault.on)
                m_scheduler->scheduleAt(m_journal->now(), TimerDue{id, kind, timer.generation});
    } else if (fault.type().group() == FaultKind::Disk) {
        node.disk.applyFault(fault);
        if (node.hasHeldSync && !node.disk.areFsyncsHeld()) finishSync(id);
    }
}

void NodeManager::thaw(NodeId id, std::uint64_t cause) {
    SimNode& node = mutableNode(id);
    if (node.processingTimePerEvent.us > 0) return scheduleReady(id);
    while (!node.backlog.empty() && node.isRunning()) {
        const ScheduledEvent event = std::move(node.backlog.front());
        node.backlog.pop_front();
        m_journal->setCause(cause);
        m_scheduler->dispatch(event);
    }
}

void NodeManager::receive(NodeId id, const ScheduledEvent& event) {
    SimNode& node = mutableNode(id);
    if (node.mustQueueEvents(m_journal->now())) {
        if (const auto* flight = std::get_if<MessageArrival>(&event)) m_network->queueAtReceiver(*flight);
        node.backlog.push_back(event);
        if (!node.isFrozen) scheduleReady(id);
        return;
    }
    m_scheduler->dispatch(event);
    if (node.processingTimePerEvent.us > 0) chargeEvent(id);
}

/// Keeps the node busy for the cost of one event, and schedules the next event in its backlog.
void NodeManager::chargeEvent(NodeId id) {
    SimNode& node = mutableNode(id);
    node.busyUntil = m_journal->now() + node.processingTimePerEvent;
    if (!node.backlog.empty()) scheduleReady(id);
}

void NodeManager::scheduleReady(NodeId id) {
    SimNode& node = mutableNode(id);
    if (std::exchange(node.isReadyEventScheduled, true)) return;
    m_scheduler->scheduleAt(std::max(m_journal->now(), node.busyUntil), NodeReady{id});
}

void NodeManager::handle(const NodeReady& ready) {
    SimNode& node = mutableNode(ready.node);
    node.isReadyEventScheduled = false;
    if (node.isFrozen || node.backlog.empty()) return;
    const ScheduledEvent event = std::move(node.backlog.front());
    node.backlog.pop_front();
    m_scheduler->dispatch(event);
    chargeEvent(ready.node);
}

void NodeManager::writeEvent(NodeId id, SimNode& node, const trace::EmittedEvent& emitted) {
    const bool isZxidAmbiguous =
        emitted.txn && traitsOf(m_config.protocol).hasRequestLog && m_config.variant.isUnsafe();
    if (isZxidAmbiguous) return writeOwnHistory(id, node, emitted);

    m_journal->write(id, emitted, node.disk.predecessorOf(emitted.txn, m_journal->tables()));
}

/// Without a safety rule, the replicas of a request log can execute different entries in one slot. A zxid then
/// identifies neither the predecessor of a transaction, nor the last transaction of a snapshot.
void NodeManager::writeOwnHistory(NodeId id, SimNode& node, trace::EmittedEvent emitted) {
    const trace::Interner& tables = m_journal->tables();
    const Zxid zxid = emitted.txn->zxid;
    const bool followsLastApplied = tables.zxid(node.lastAppliedTxn).value + 1 == zxid.value;
    const trace::TxnRef previous =
        followsLastApplied ? node.lastAppliedTxn : node.disk.predecessorOf(emitted.txn, tables);

    if (auto* reset = std::get_if<trace::TreeReset>(&emitted.event)) {
        const tree::Tree& loadedTree = *node.process->tree();
        if (tree::isPlaceholder(*emitted.txn)) {
            reset->txn = findLastTxnOfSnapshot(node, zxid);
        } else if (loadedTree.lastZxid() == zxid) {
            // Recovery can execute entries that no record shows. A transaction that is new to the trace needs its tree.
            reset->txn = m_journal->internTxn(emitted.txn, {}, std::make_shared<const tree::Tree>(loadedTree));
        }
        if (reset->txn) emitted.txn = nullptr;
    }
    m_journal->write(id, emitted, previous);

    const trace::Record& written = m_journal->pendingRecords().back();
    if (const auto* applied = trace::as<trace::Applied>(written)) node.lastAppliedTxn = applied->txn;
    if (const auto* loaded = trace::as<trace::TreeReset>(written)) node.lastAppliedTxn = loaded->txn;
}

/// Returns the transaction with this zxid that has led to the node's tree, or 0 if there is none. The snapshot is
/// usually the node's own, but can also be that of a peer.
trace::TxnRef NodeManager::findLastTxnOfSnapshot(const SimNode& node, Zxid zxid) const {
    const trace::Interner& tables = m_journal->tables();
    const auto findInHistoryOf = [&](const SimNode& owner) {
        trace::TxnRef found = owner.lastAppliedTxn;
        while (tables.zxid(found) > zxid)
            found = tables.previous(found);

        const bool hasSameDigest = digestAfter(found, tables) == node.process->tree()->digest();
        return tables.zxid(found) == zxid && hasSameDigest ? found : trace::TxnRef{};
    };

    if (const trace::TxnRef own = findInHistoryOf(node)) return own;
    for (const auto& [id, peer] : m_nodes)
        if (const trace::TxnRef found = findInHistoryOf(peer)) return found;
    return {};
}

void NodeManager::scheduleSlices(NodeId id, SimNode& node) {
    constexpr VirtualTime SliceDuration = VirtualTime::ofMs(1);
    const auto schedule = [&](ConnectionId connection) {
        m_scheduler->scheduleAt(m_journal->now() + SliceDuration,
                                SliceDue{id, node.incarnation, connection, m_journal->cause()});
    };
    for (const ConnectionId connection : node.process->yieldedConnections())
        schedule(connection);
    if (node.process->hasDeferredWork() && !std::exchange(node.isDeferredWorkScheduled, true)) schedule({});
}

void NodeManager::handle(const SliceDue& due) {
    SimNode& node = mutableNode(due.node);
    if (!node.process || node.incarnation != due.incarnation) return;
    if (!due.connection) node.isDeferredWorkScheduled = false;
    m_journal->setCause(due.causeSeq);
    feed(due.node, ClientSlice{due.connection});
}

void NodeManager::holdRequests(const RequestPattern& pattern) {
    m_heldRequests = pattern;
    for (auto& [id, node] : m_nodes)
        if (node.process) node.process->holdRequests(pattern);
}

void NodeManager::reportGate(NodeId id, ConnectionId connection) {
    // A server process also continues with other inputs until its supervisor has responded.
    constexpr VirtualTime SupervisorRoundTrip = VirtualTime::ofMs(1);
    m_scheduler->scheduleAt(m_journal->now() + SupervisorRoundTrip,
                            GateReached{id, (*this)[id].incarnation, connection, m_journal->cause()});
}

void NodeManager::apply(NodeId id, SimNode& node, EffectList& effects) {
    effects.forEach(overload{
        [&](Send& e) { node.outbox.send(std::move(e), [&](Send& send) { m_peers->send(id, send); }); },
        [&]<class Op>(protocols::Persist<Op>& e) { node.disk.enqueue(id, e, *m_journal); },
        [&](protocols::SetTimer& e) { armTimer(id, e); },
        [&](protocols::CancelTimer& e) { node.timers.erase(e.timer); },
        [&](protocols::Dial& e) { m_peers->dial(id, e.peer); },
        [&](protocols::CloseConnection& e) { m_peers->close(id, e); },
        [&](protocols::Emit& e) {
            m_clientNetwork->trackSessions(e.event);
            writeEvent(id, node, e.event);
        },
        [&](protocols::ClientSend& e) {
            m_clientNetwork->sendToClient(e.connection, ToClientEventKind::Bytes, e.bytes);
        },
        [&](protocols::ClientClose& e) { m_clientNetwork->closeAtNode(e.connection); },
        [&](ConfigurationChange& e) {
            node.configuration = e.activeEnsemble;
            m_journal->write(id, e.toEvent());
            m_membership.observe(id, e.toEvent());
        },
        [&](EnvironmentRequest& e) {
            const std::string text = node.process->describe(e, node.disk.sizeBytes());
            if (!text.empty()) m_clientNetwork->sendToClient(e.connection, ToClientEventKind::Bytes, text);
        },
    });
    advanceDisk(id, node);
}

// --- Membership ----------------------------------------------------------------------------------------------------

void NodeManager::add(NodeId id, bool isObserver) {
    m_hasMembershipChanged = true;
    m_nodes.emplace_back(id, SimNode(m_config.protocol));
    mutableNode(id).configuration = configurationForJoining(m_membership.tracker().committed(), id);
    m_membership.add(id, isObserver);
    m_journal->setCause(m_journal->write(id, trace::ServerAdded{isObserver}));
    start(id);
}

void NodeManager::advanceMembership() {
    if (!m_membership.isBusy()) return;
    m_hasMembershipChanged = true;
    for (const NodeId id : m_membership.takeRemovedServers()) {
        if ((*this)[id].process) kill(id, trace::ExitKind::Shutdown);
        mutableNode(id).poweredOff = false;
        m_journal->write(id, trace::ServerRemoved{});
    }
    NodeSet running;
    for (const auto& [id, node] : m_nodes)
        if (node.isRunning()) running.insert(id);
    const NodeId id = leader();
    const auto next = m_membership.nextConfiguration(running);
    if (next && id && running.contains(id)) feed(id, reconfigureTo(*next, m_membership.tracker().committedVersion()));
}

// --- Clocks and timers ---------------------------------------------------------------------------------------------

void NodeManager::updateClock(NodeId id) {
    SimNode& node = mutableNode(id);
    node.clockReadingAtRebase = node.monotonicTime(m_journal->now());
    node.clockRebasedAt = m_journal->now();
    node.clockRatePerMille = m_faults.amountOf(FaultKind::Drift, id);
    node.wallClockOffset = VirtualTime{m_faults.amountOf(FaultKind::Skew, id)};
    if (node.process) node.process->setClock(m_config, node.wallClockOffset);
    const bool isWrong = m_faults.has(FaultKind::Clock, id);
    m_journal->write(
        id, trace::FaultChanged{FaultKind::Clock, isWrong, id, {}, node.wallClockOffset.us, node.clockRatePerMille});
}

void NodeManager::armTimer(NodeId id, const protocols::SetTimer& timer) {
    SimNode& node = mutableNode(id);
    // Round up, so that the timer does not expire early according to the node's clock.
    const VirtualTime due =
        m_journal->now() + VirtualTime{(timer.delay.us * 1000 + node.clockRatePerMille - 1) / node.clockRatePerMille};
    const auto [it, isNew] = node.timers.try_emplace(timer.timer);
    it->second.generation = ++m_timerGeneration;
    it->second.overdue = false;
    if (isNew) it->second.timerSetSeq = m_journal->write(id, trace::TimerSet{timer.timer, due});
    m_scheduler->scheduleAt(due, TimerDue{id, timer.timer, it->second.generation});
}

void NodeManager::handle(const TimerDue& due) {
    SimNode& node = mutableNode(due.node);
    auto* found = findValue(node.timers, due.timer);
    if (!node.process || !found || found->generation != due.generation) return;
    found->overdue = node.timersHeld;
    if (node.timersHeld) return;
    m_journal->setCause(found->timerSetSeq);
    m_network->setRetransmitting(typeOf(due.timer).retransmits);
    fireTimer(due.node, due.timer);
    m_network->setRetransmitting(false);
}

void NodeManager::fireTimer(NodeId id, trace::TimerKind timer) {
    QS_CHECK(mutableNode(id).timers.erase(timer) == 1);
    m_journal->setCause(m_journal->write(id, trace::TimerFired{timer}));
    feed(id, protocols::TimerFired{timer});
}

// --- Disks ---------------------------------------------------------------------------------------------------------

void NodeManager::advanceDisk(NodeId id, SimNode& node) {
    if (!node.process) return;
    const SimulatedDisk::WorkStatus work = node.disk.advance(*m_journal);
    if (work == SimulatedDisk::WorkStatus::None) return;
    if (work == SimulatedDisk::WorkStatus::Failed) return onDiskFailure(id);
    node.hasHeldSync = node.disk.areFsyncsHeld();
    if (node.hasHeldSync) return;

    const VirtualTime mean = m_config.fsyncTime + node.disk.syncDelay();
    const std::int64_t duration = mean.us * m_rng.uniformBetween(80, 120) / 100;
    m_scheduler->scheduleAt(m_journal->now() + VirtualTime{duration}, DiskSyncCompleted{id, node.incarnation});
}

void NodeManager::handle(const DiskSyncCompleted& done) {
    SimNode& node = mutableNode(done.node);
    if (!node.process || node.incarnation != done.incarnation) return;
    m_journal->setCause(node.disk.currentWorkCauseSeq());
    std::uint64_t durable = 0;
    const std::size_t before = m_journal->pendingRecords().size();
    if (!node.disk.finishFsync(done.node, *m_journal, durable)) return onDiskFailure(done.node);
    m_chosenValueDetector.observe(before, *m_journal);
    if (durable != 0) onPersisted(done.node, durable);
    if (node.process) node.disk.snapshotIfDue(done.node, *node.process, m_config.snapCount, *m_journal);
    advanceDisk(done.node, node);
}

/// Sends the messages that were waiting for the writes up to `persist`, and then notifies the process.
void NodeManager::onPersisted(NodeId id, std::uint64_t persist) {
    mutableNode(id).outbox.onPersisted(persist, [&](Send& send) { m_peers->send(id, send); });
    feed(id, protocols::Persisted{persist});
}

/// Kills the process, because a replica must not continue after a disk failure. Two deliberately faulty variants
/// (mutants) keep running: LivesOnWithoutLog stops logging, and RejoinsFromMemory treats the lost writes as durable.
void NodeManager::onDiskFailure(NodeId id) {
    SimNode& node = mutableNode(id);
    const SimulatedDisk::Failure failure = node.disk.failure();
    const bool forgets = QS_MUTANT(RejoinsFromMemory);
    if (node.process && failure.isDiskError && (forgets || QS_MUTANT(LivesOnWithoutLog))) {
        const std::uint64_t lost = node.disk.dropQueuedPersists(forgets);
        if (forgets && lost > node.outbox.lastDurableId()) onPersisted(id, lost);
        return;
    }
    const trace::DiskFailed failed{m_journal->internText(failure.text), failure.isUnreadable};
    m_journal->setCause(m_journal->write(id, failed));
    kill(id, failure.isPowerFailure ? trace::ExitKind::PowerFailure : trace::ExitKind::Crash);
}

void NodeManager::finishSync(NodeId id) {
    SimNode& node = mutableNode(id);
    QS_CHECK(node.hasHeldSync);
    node.hasHeldSync = false;
    m_scheduler->scheduleAt(m_journal->now(), DiskSyncCompleted{id, node.incarnation});
}

void NodeManager::crashAfterDiskOperations(NodeId id, std::uint32_t operations, bool powerFailure) {
    const Text note =
        powerFailure ? makeText<Phrase::WillLosePowerAfter>(operations) : makeText<Phrase::WillCrashAfter>(operations);
    m_journal->write(id, trace::Notice{m_journal->internText(note)});
    mutableNode(id).disk.crashAfter(operations, powerFailure);
}

void NodeManager::damageDisk(NodeId id, const command::DiskFault& damage) {
    recordDamage(id, mutableNode(id).disk.applyDamage(damage, m_diskRng));
}

void NodeManager::swapDisks(NodeId a, NodeId b) {
    mutableNode(a).disk.swapWith(mutableNode(b).disk);
    recordDamage(a, makeText<Phrase::DiskSwappedWith>(b));
    recordDamage(b, makeText<Phrase::DiskSwappedWith>(a));
}

void NodeManager::recordDamage(NodeId id, const Text& what) {
    m_journal->write(id, trace::DiskDamaged{m_journal->internText(what), mutableNode(id).disk.startupError().empty()});
}

}  // namespace qs::simulator
