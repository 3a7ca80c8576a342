#include "engine/simulation/simulator/process.h"

namespace qs::sim {

// --- ZAB -----------------------------------------------------------------------------------------------------------

namespace {

std::int64_t clockOrigin(const LabConfig& config, VirtualTime wallAhead) {
    return config.clockOriginMs + wallAhead.ms();
}

node::ReplicaConfig configOf(const LabConfig& config, NodeId self, VirtualTime wallAhead) {
    node::ReplicaConfig out;
    out.zab.self = self;
    out.zab.membership = config.membership();
    out.zab.tick = config.tick;
    out.zab.initLimit = config.initLimit;
    out.zab.syncLimit = config.syncLimit;
    out.zab.finalizeWait = config.finalizeWait;
    out.zab.committedWindow = config.committedWindow;
    out.zab.startCounter = config.startCounter;
    if (config.variant == ProtocolVariant::EarlyAck) out.zab.acksEarly = true;
    out.readOnlyMode = config.readOnly;
    out.takesHashes = true;
    out.clockOriginMs = clockOrigin(config, wallAhead);
    return out;
}

}  // namespace

ReplicaProcess::ReplicaProcess(const LabConfig& config, NodeId self, VirtualTime wallAhead,
                               const zab::DurableState& durable, VirtualTime now)
    : m_replica(configOf(config, self, wallAhead), durable, now) {}

Send Effects::packed(zab::Send& send) {
    trace::Emitted said = zab::describe(send.message);
    return {send.to, send.connection, send.afterPersist,
            Message{std::get<trace::MessageSent>(said.event), std::move(said.txn), {}, std::move(send.message)}};
}

void ReplicaProcess::setClock(const LabConfig& config, VirtualTime wallAhead) {
    m_replica.setClockOrigin(clockOrigin(config, wallAhead));
}

Status ReplicaProcess::status() const {
    const zab::Peer& peer = m_replica.peer();
    return {peer.role(), peer.epoch(), peer.core().history().lastZxid(), m_replica.serving()};
}

std::string ReplicaProcess::describe(bool frozen) const {
    const Status s = status();
    return trace::standingWords(m_replica.peer().core().config.self, s.role, s.epoch, s.lastZxid, s.serving, frozen);
}

std::string ReplicaProcess::describe(const AskSurroundings& asked, std::uint64_t diskBytes) const {
    node::Surroundings around;
    around.dataBytes = around.logBytes = diskBytes;
    return m_replica.describe(asked.word, around);
}

/// The snapshot holds only applied transactions. These are committed, so no leader will order a truncation that removes
/// one of them.
zab::SnapshotPtr ReplicaProcess::snapshotUpTo(Zxid zxid) const {
    const zab::Core& core = m_replica.peer().core();
    return m_replica.serving() && core.appliedZxid() <= zxid ? core.snapshotNow() : nullptr;
}

// --- Paxos ---------------------------------------------------------------------------------------------------------

namespace {

paxos::Config paxosConfigOf(const LabConfig& config, NodeId self) {
    return {self, config.paxos.rules, config.paxos.backoff, config.paxos.retry, config.seed};
}

}  // namespace

PaxosProcess::PaxosProcess(const LabConfig& config, NodeId self, const paxos::Durable& disk, VirtualTime now)
    : m_node(paxosConfigOf(config, self), disk), m_again(now.us > 0) {}

Send Effects::packed(paxos::Send& send) {
    trace::Emitted said = paxos::describe(send.message);
    return {send.to, send.connection, send.afterPersist,
            Message{std::get<trace::MessageSent>(said.event), nullptr, std::move(said.text), std::move(send.message)}};
}

std::string PaxosProcess::describe(bool frozen) const {
    const auto words = [](const std::optional<paxos::Proposal>& p) { return p ? "\"" + p->value + "\"" : "nothing"; };
    std::string out = m_node.config().rules.nameOf(m_node.config().self);
    if (const auto& proposer = m_node.proposer()) out += " ballot " + toString(proposer->ballot());
    if (const auto& acceptor = m_node.acceptor()) {
        out += " promised " + toString(acceptor->promised()) + " accepted " + words(acceptor->accepted());
        if (acceptor->accepted()) out += " in " + toString(acceptor->accepted()->ballot);
    }
    if (const auto& learner = m_node.learner()) out += " learned " + words(learner->learned());
    return out + (frozen ? " frozen" : "");
}

// --- The AP store --------------------------------------------------------------------------------------------------

namespace {

eventual::Config storeConfigOf(const LabConfig& config, NodeId self, VirtualTime wallAhead) {
    eventual::Config out;
    out.self = self;
    out.servers = config.membership().all();
    out.clockOriginMs = clockOrigin(config, wallAhead);
    out.entropy = config.eventual.entropy;
    out.grace = config.eventual.grace;
    out.handoff = config.eventual.handoff;
    out.rules = config.eventual.rules;
    out.tick = config.tick;
    return out;
}

}  // namespace

StoreProcess::StoreProcess(const LabConfig& config, NodeId self, VirtualTime wallAhead, const eventual::Durable& disk,
                           VirtualTime now)
    : m_store(storeConfigOf(config, self, wallAhead), disk, now) {}

Send Effects::packed(eventual::Send& send) {
    trace::Emitted said = eventual::describe(send.message);
    return {send.to, send.connection, send.afterPersist,
            Message{std::get<trace::MessageSent>(said.event), std::move(said.txn), std::move(said.text),
                    std::move(send.message)}};
}

void StoreProcess::setClock(const LabConfig& config, VirtualTime wallAhead) {
    m_store.setClockOrigin(clockOrigin(config, wallAhead));
}

std::string StoreProcess::describe(bool frozen) const {
    return toString(m_store.config().self) + " serving " + std::to_string(m_store.versions().size()) + " versions" +
           (frozen ? " frozen" : "");
}

Held StoreProcess::held() const {
    return {m_store.versions().digestWithoutDeletions(eventual::Stamp::last()), {}};
}

// --- All protocols -------------------------------------------------------------------------------------------------

namespace {

AnyProcess made(const LabConfig& config, NodeId self, VirtualTime wallAhead, const Durable& durable, VirtualTime now) {
    if (config.protocol == Protocol::Paxos) return PaxosProcess(config, self, std::get<paxos::Durable>(durable), now);
    if (config.protocol == Protocol::Eventual)
        return StoreProcess(config, self, wallAhead, std::get<eventual::Durable>(durable), now);
    QS_CHECK(config.protocol == Protocol::Zab);
    return ReplicaProcess(config, self, wallAhead, std::get<zab::DurableState>(durable), now);
}

}  // namespace

Process::Process(const LabConfig& config, NodeId self, VirtualTime wallAhead, const Durable& durable, VirtualTime now)
    : m_process(made(config, self, wallAhead, durable, now)) {}

// --- Facts about the protocol --------------------------------------------------------------------------------------

bool opensSession(const Message& message, const trace::Interner& known) {
    const auto* peer = std::get_if<zab::PeerMessage>(&message.content);
    const auto* packet = peer ? std::get_if<zab::QuorumPacket>(peer) : nullptr;
    return packet && zab::opensSession(*packet, known);
}

TimeLimits timeLimitsOf(const LabConfig& config) {
    TimeLimits out;
    if (config.protocol == Protocol::Paxos || config.protocol == Protocol::Eventual) {
        out.tick = config.protocol == Protocol::Paxos ? config.paxos.retry : config.eventual.entropy;
        // There and back, each within 120 % of the latency, and up to 8 syncs between.
        out.connectTimeout = VirtualTime{(config.latency.us * 240 + config.fsync.us * 960) / 100};
        return out;
    }
    out.tick = config.tick;
    out.initLimit = config.initLimit;
    out.syncLimit = config.syncLimit;
    out.finalizeWait = config.finalizeWait;
    out.maxNotificationInterval = zab::Config{}.maxNotificationInterval;
    // A dial and its answer take up to 120 % of the latency each.
    const VirtualTime dial = zab::Learner::RedialDelay + VirtualTime{config.latency.us * 240 / 100};
    constexpr std::int64_t Syncs = 10;  // more than a leader and its followers need one after the other
    out.connectTimeout = VirtualTime{std::max(zab::Learner::MaxDials * dial.us, Syncs * config.fsync.us * 120 / 100)};
    return out;
}

bool isOfElection(trace::MessageKind kind) {
    using enum trace::MessageKind;
    switch (kind) {
        case Notification:
        case FollowerInfo:
        case ObserverInfo:
        case LeaderInfo:
        case AckEpoch:
        case Diff:
        case Trunc:
        case Snap:
        case SnapData:
        case NewLeader:
        case UpToDate:
            return true;
        case Ack:
        case Proposal:
        case Commit:
        case Inform:
        case Request:
        case Ping:
        case Revalidate:
        case Sync:
        case Prepare:
        case Promise:
        case Reject:
        case Accept:
        case Accepted:
        case Chosen:
        case Ask:
        case End:
        case Write:
        case Kept:
        case Read:
        case Digest:
        case List:
            break;
    }
    return false;
}

bool onlyRepeats(TimerKind timer) {
    return timer == TimerKind::Notification || timer == TimerKind::Repeat;
}

}  // namespace qs::sim
