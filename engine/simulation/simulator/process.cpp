#include "engine/simulation/simulator/process.h"

#include <algorithm>

#include "engine/base/format.h"
#include "engine/base/rng.h"
#include "engine/protocols/raft/log.h"
#include "engine/protocols/zab/election.h"
#include "engine/server/wire/peer_packets.h"

namespace qs::simulator {

namespace {

std::int64_t clockOrigin(const SimulatorConfig& config, VirtualTime wallClockOffset) {
    return config.clockOriginMs + wallClockOffset.ms();
}

/// The addresses are placeholders. There are no client addresses, which some client libraries would connect to.
config::ServerList serverListOf(const Membership& members, Zxid version) {
    config::ServerList out;
    out.version = version.value;
    for (const NodeId id : members.allMembers().nodes()) {
        const std::string host = "node" + toString(id);
        out.servers[id] = {id, {host, 2888}, {host, 3888}, members.observers.contains(id), {}};
    }
    return out;
}

eventual::Config storeConfigOf(const SimulatorConfig& config, NodeId self, VirtualTime wallClockOffset) {
    eventual::Config out;
    out.self = self;
    out.servers = config.membership().allMembers();
    out.clockOriginMs = clockOrigin(config, wallClockOffset);
    out.antiEntropyInterval = config.eventualSettings.antiEntropyInterval;
    out.tombstoneGrace = config.eventualSettings.tombstoneGracePeriod;
    out.hintedHandoff = config.eventualSettings.hintedHandoff;
    out.rules = config.eventualSettings.rules;
    out.tickTime = config.tickTime;
    return out;
}

ProtocolStateMachine makeMachine(const SimulatorConfig& config, NodeId self, VirtualTime wallClockOffset,
                                 const StartupState& durable, const SavedConfiguration& saved, VirtualTime now) {
    if (const auto* state = std::get_if<paxos::PaxosDurableState>(&durable)) {
        const paxos::Config own{self, config.paxosSettings.rules, config.paxosSettings.backoff,
                                config.paxosSettings.retryInterval, config.seed};
        return paxos::Node(own, *state);
    }
    if (const auto* state = std::get_if<eventual::Durable>(&durable))
        return eventual::Store(storeConfigOf(config, self, wallClockOffset), *state, now);
    const replica::ReplicaConfig own = replicaConfigOf(config, self, wallClockOffset, saved, now);
    if (const auto* state = std::get_if<zab::DurableState>(&durable)) return replica::Replica(own, *state, now);
    const auto withRequestLog = [&]<class Consensus>(Consensus) {
        const auto& state = std::get<typename Consensus::DurableState>(durable);
        return replica::Replica(own, replica::RequestLogReplication<Consensus>(own, state), now);
    };
    return std::visit(withRequestLog, registry::consensusModuleOf(config.protocol));
}

template <class Content>
concept RequestLogMessage = std::is_constructible_v<Content, request_log::Forward>;

std::string describePaxos(const paxos::Node& node) {
    const auto quotedValue = [](const std::optional<paxos::Proposal>& p) {
        return p ? "\"" + p->value + "\"" : "nothing";
    };
    std::string out = node.config().rules.nameOf(node.config().self);
    if (const auto& proposer = node.proposer()) out += " ballot " + toString(proposer->ballot());
    if (const auto& acceptor = node.acceptor()) {
        out += " promised " + toString(acceptor->promisedBallot()) + " accepted " +
               quotedValue(acceptor->acceptedProposal());
        if (acceptor->acceptedProposal()) out += " in " + toString(acceptor->acceptedProposal()->ballot);
    }
    if (const auto& learner = node.learner()) out += " learned " + quotedValue(learner->learnedProposal());
    return out;
}

}  // namespace

replica::ReplicaConfig replicaConfigOf(const SimulatorConfig& config, NodeId self, VirtualTime wallClockOffset,
                                       const SavedConfiguration& saved, VirtualTime now) {
    replica::ReplicaConfig out;
    out.peer.self = self;
    out.peer.membership = config.membership();
    if ((traitsOf(config.protocol).hasReconfiguration || config.isProduction) && config.weights.empty() &&
        config.groups.empty()) {
        out.peer.ensemble =
            saved
                ? saved
                : std::make_shared<const zab::Ensemble>(serverListOf(config.membership(), InitialConfigurationVersion));
        out.peer.membership = out.peer.ensemble->membership;
        out.peer.reconfigEnabled = config.isReconfigEnabled;
    }
    out.isProduction = out.peer.publishesEnsemble = out.peer.electionBackoffEnabled = config.isProduction;
    out.randomSeed = Rng(config.seed + (static_cast<std::uint64_t>(now.us) << 8U) + self.value).next();
    if (config.isProduction) out.peer.newEnsembleId = out.randomSeed | 1U;
    out.sliceBudget = config.sliceBudget;
    out.acceptsClientReconfig = false;
    out.peer.tickTime = config.tickTime;
    out.peer.initLimit = config.initLimit;
    out.peer.syncLimit = config.syncLimit;
    out.peer.finalizeWait = config.finalizeWait;
    out.peer.commitLogCount = config.commitLogCount;
    out.peer.zxidCounterAtEpochStart = config.zxidCounterAtEpochStart;
    out.peer.variant = config.variant;
    out.readOnlyMode = config.isReadOnlyModeEnabled;
    out.acceptsHashedAuth = true;
    out.clockOriginMs = clockOrigin(config, wallClockOffset);
    return out;
}

/// The new server is listed as an observer, so that it cannot help to form a quorum by mistake.
SavedConfiguration configurationForJoining(Membership members, NodeId server) {
    members.observers.insert(server);
    return std::make_shared<const zab::Ensemble>(serverListOf(members, {}));
}

replica::Reconfigure reconfigureTo(const Membership& members, Zxid fromVersion) {
    std::string text = serverListOf(members, {}).text();
    std::ranges::replace(text, '\n', ',');
    return {text, fromVersion.value};
}

EffectList EffectList::sentBeforeStart(NodeId sender, const GivenDisks& disks, const SimulatorConfig& config) {
    const paxos::Proposal proposal{Ballot::of(disks.at(sender).round, sender), disks.at(sender).sent};
    EffectList out;
    if (proposal.value.empty()) return out;

    for (const NodeId acceptor : config.paxosSettings.rules.acceptors.nodes())
        if (acceptor != sender && disks.at(acceptor).accepted != proposal.ballot)
            out.m_paxosEffects.emplace_back(paxos::Send{.to = acceptor, .message = paxos::Accept{proposal}});
    return out;
}

SimulatedProcess::SimulatedProcess(const SimulatorConfig& config, NodeId self, VirtualTime wallClockOffset,
                                   const StartupState& durable, const SavedConfiguration& saved, VirtualTime now)
    : m_machine(makeMachine(config, self, wallClockOffset, durable, saved, now)),
      m_protocol(config.protocol),
      m_isRestart(now.us > 0) {}

void SimulatedProcess::start(EffectList& out) {
    std::visit(overload{
                   [&](replica::Replica& m) { m.start(out.m_replicaEffects); },
                   [&](paxos::Node& m) { m.start(m_isRestart, out.m_paxosEffects); },
                   [&](eventual::Store& m) { m.start(out.m_storeEffects); },
               },
               m_machine);
}

void SimulatedProcess::step(protocols::Received<Message>&& received, VirtualTime now, EffectList& out) {
    const auto feed = [&]<class Content>(Content& content) {
        step(protocols::Received<Content>{received.from, received.connection, std::move(content)}, now, out);
    };
    std::visit(feed, received.message.content);
}

void SimulatedProcess::setClock(const SimulatorConfig& config, VirtualTime wallClockOffset) {
    if (auto* m = std::get_if<replica::Replica>(&m_machine)) m->setClockOrigin(clockOrigin(config, wallClockOffset));
    if (auto* m = std::get_if<eventual::Store>(&m_machine)) m->setClockOrigin(clockOrigin(config, wallClockOffset));
}

/// Only a replica has a role. Every server of the AP store counts as a follower. A Paxos node counts as an
/// observer, so that neither `leader` nor `followers` selects it.
ProcessStatus SimulatedProcess::status() const {
    if (!replica()) return {store() ? trace::Role::Following : trace::Role::Observing, {}, true};
    const trace::NodeProgress progress = replica()->replication().progress();
    return {progress.role, Ballot::of(progress.term, progress.leader).value, serving()};
}

std::string SimulatedProcess::describe(bool frozen) const {
    const char* suffix = frozen ? " frozen" : "";
    if (store())
        return fmt::format("{} serving {} versions{}", store()->config().self, store()->versions().size(), suffix);
    if (!replica()) return describePaxos(std::get<paxos::Node>(m_machine)) + suffix;
    return trace::formatNodeStatus(m_protocol, replica()->id(), replica()->replication().progress(), serving(), frozen);
}

const tree::Tree* SimulatedProcess::tree() const {
    return replica() ? &replica()->tree() : store() ? &store()->versions().tree() : nullptr;
}

DataFingerprint SimulatedProcess::dataFingerprint() const {
    if (store()) return {store()->versions().digestWithoutTombstones(eventual::Timestamp::farFuture()), {}};
    return replica() ? DataFingerprint{tree()->digest(), tree()->lastZxid()} : DataFingerprint{};
}

std::string SimulatedProcess::describe(const EnvironmentRequest& request, std::uint64_t diskBytes) const {
    replica::ProcessEnvironment environment;
    environment.dataDirBytes = environment.logDirBytes = diskBytes;
    return replica() ? replica()->formatAdminResponse(request.adminCommand, environment) : std::string();
}

/// The snapshot contains only applied transactions. They are committed, so no leader will ask to truncate them.
zab::SnapshotPtr SimulatedProcess::snapshotUpTo(Zxid zxid) const {
    const zab::Core& core = replica()->peer().core();
    return serving() && core.appliedZxid() <= zxid ? core.takeSnapshot() : nullptr;
}

// --- Protocol properties -------------------------------------------------------------------------------------------

WireSize wireSizeOf(const Message& message) {
    const overload sizeOf{
        [](const zab::PeerMessage& content) {
            const auto* packet = std::get_if<zab::QuorumPacket>(&content);
            return packet ? WireSize{wire::encodeQuorumPacket(*packet, true, {}).size(), true} : WireSize{};
        },
        [](const RequestLogMessage auto& content) {
            const auto* snapshot = std::get_if<request_log::Snapshot>(&content);
            if (!snapshot) return WireSize{encodeFrame(content).size(), true};
            WireSize out;
            for (request_log::SnapshotEncoder encoder(*snapshot); !encoder.isDone();)
                out.bytes += encoder.nextFrame().size();
            return out;
        },
        [](const OneOf<paxos::Message, eventual::Message> auto&) { return WireSize{}; },
    };
    return std::visit(sizeOf, message.content);
}

bool affectsPath(const Message& message, std::string_view pattern) {
    const auto proposedEntry = []<class Content>(const Content& content) -> const request_log::Entry* {
        if constexpr (RequestLogMessage<Content>) return entryOf(content);
        return nullptr;
    };
    const request_log::Entry* entry = std::visit(proposedEntry, message.content);
    if (const request_log::ClientRequest* request = entry ? entry->request() : nullptr)
        return !request->path().empty() && tree::affectsPath(tree::DeleteTxn{std::string(request->path())}, pattern);
    return message.txn && tree::affectsPath(message.txn->body, pattern);
}

bool opensSession(const Message& message, const trace::Interner& known) {
    const auto* peer = std::get_if<zab::PeerMessage>(&message.content);
    const auto* packet = peer ? std::get_if<zab::QuorumPacket>(peer) : nullptr;
    return packet && zab::opensSession(*packet, known);
}

TimeLimits timeLimitsOf(const SimulatorConfig& config) {
    TimeLimits out;
    const ProtocolTraits& traits = traitsOf(config.protocol);
    if (!traits.hasLeader) {
        out.tick = traits.hasRoles ? config.paxosSettings.retryInterval : config.eventualSettings.antiEntropyInterval;
        // One round trip at up to 120% of the latency each way, plus up to 8 fsyncs.
        out.connectTimeout = VirtualTime{(config.latency.us * 240 + config.fsyncTime.us * 960) / 100};
        return out;
    }
    out.tick = config.tickTime;
    out.initLimit = config.initLimit;
    out.syncLimit = config.syncLimit;
    out.finalizeWait = config.finalizeWait;
    // Only ZAB backs off when it repeats its votes.
    out.maxNotificationInterval = traits.hasRequestLog ? config.tickTime : zab::Config{}.maxNotificationInterval;
    // A connection attempt and its reply each take up to 120% of the latency.
    const VirtualTime dial = zab::Learner::RedialDelay + VirtualTime{config.latency.us * 240 / 100};
    // An upper bound on the consecutive fsyncs that a leader and its followers need.
    constexpr std::int64_t Syncs = 10;
    out.connectTimeout =
        VirtualTime{std::max(zab::Learner::MaxDialAttempts * dial.us, Syncs * config.fsyncTime.us * 120 / 100)};
    return out;
}

bool wouldVoteFor(NodeId voter, NodeId candidate, const Standings& standings, Protocol protocol) {
    const auto lastOf = [&standings](NodeId node) { return standings.at(node).last; };
    const auto voteOf = [&](NodeId node) {
        return zab::Vote{node, lastOf(node), Epoch{standings.at(node).votedEpoch()}};
    };
    if (traitsOf(protocol).hasZooKeeperFormats) return !zab::isBetterVote(voteOf(voter), voteOf(candidate));

    const auto endOf = [&](NodeId node) { return raft::LogEnd{lastOf(node).epoch().value, lastOf(node).counter()}; };
    return endOf(candidate) >= endOf(voter);
}

}  // namespace qs::simulator
