#include "app/model/index/caption.h"

#include <limits>

#include "app/model/state/interval_index.h"
#include "engine/base/overload.h"
#include "engine/trace/command/command.h"
#include "engine/trace/record/multi_operations.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::model {

using trace::Role;

namespace {

StepDownReason reasonForTimeout(trace::TimerKind timer, Role previousRole) {
    const TimerType& type = typeOf(timer);
    if (!type.detectsSilence) return StepDownReason::Unknown;

    switch (type.purpose) {
        case TimerPurpose::LeaderTimeout:
        case TimerPurpose::ElectionTimeout:
            return StepDownReason::LeaderTimeout;
        case TimerPurpose::Sync:
            return previousRole == Role::Leading ? StepDownReason::NoFollowers : StepDownReason::SyncTimeout;
        case TimerPurpose::Heartbeat:
            return StepDownReason::QuorumLost;
        default:
            return StepDownReason::Unknown;
    }
}

/// Returns whether the node activated a configuration in the step that produced the record.
bool followsReconfiguration(const trace::Record& r, const RecordStore& records) {
    for (std::uint64_t seq = r.seq - 1; records.contains(seq) && records.at(seq).at == r.at; --seq)
        if (records.at(seq).node == r.node && trace::as<trace::ConfigurationChanged>(records.at(seq))) return true;
    return false;
}

/// Returns why a replica entered LOOKING. `r` is the RoleChanged record, and `before` is the replica's state before it.
StepDownReason stepDownReason(const trace::Record& r, const NodeState& before, const RecordStore& records) {
    const trace::Record* cause = records.contains(r.cause) ? &records.at(r.cause) : nullptr;
    const auto closesLeaderConnection = [&](const trace::Record& earlier) {
        const auto* closed = trace::as<trace::ConnectionClosed>(earlier);
        return closed && earlier.node == r.node && closed->channel == trace::Channel::Quorum &&
               closed->peer == before.leader;
    };
    if (before.isServing && followsReconfiguration(r, records)) return StepDownReason::Reconfigured;
    if (cause && closesLeaderConnection(*cause)) return StepDownReason::ConnectionLost;
    // The simulator has no connections between Multi-Paxos nodes, and reports the crash instead.
    if (cause && trace::as<trace::NodeKilled>(*cause) && cause->node == before.leader)
        return StepDownReason::ConnectionLost;
    // A Multi-Paxos leader leaves its ballot without a successor only if it is rejected or has lost its quorum.
    if (before.role == Role::Leading && ballotOf(before)) return StepDownReason::QuorumLost;
    // The only command that acts directly on a Multi-Paxos follower is a connection reset.
    if (before.isServing && ballotOf(before) && cause && trace::as<trace::CommandIssued>(*cause))
        return StepDownReason::ConnectionLost;
    // Check whether the role change happened at the same time as its cause. A refused connection leaves no record, so
    // its recorded cause is the event that triggered the connection attempt one round trip earlier.
    const bool isImmediate = cause && cause->at == r.at;
    const auto* fired = isImmediate ? trace::as<trace::TimerFired>(*cause) : nullptr;
    if (fired) return reasonForTimeout(fired->timer, before.role);
    if (before.role == Role::Leading) {
        // A leader steps down before using the last counter value, because the next zxid would overflow into the epoch.
        const bool isExhausted = before.lastLoggedZxid.counter() + 1 == std::numeric_limits<std::uint32_t>::max();
        return isExhausted ? StepDownReason::ZxidRollover : StepDownReason::Unknown;
    }
    if (isImmediate && !trace::as<trace::CommandIssued>(*cause)) return StepDownReason::Unknown;
    // Search backward for a command that reset the node's connections. Such a command is followed by ConnectionClosed
    // records and then by the role change `r`.
    for (std::uint64_t seq = r.seq - 1; records.contains(seq); --seq) {
        const trace::Record& earlier = records.at(seq);
        if (earlier.at != r.at || earlier.cause != r.cause) break;
        if (closesLeaderConnection(earlier)) return StepDownReason::ConnectionLost;
    }
    return isImmediate || before.isServing ? StepDownReason::Unknown : StepDownReason::ConnectionRefused;
}

/// Returns the details of a Paxos step. For ValueChosen, sets `rival` to a proposer whose client requested a different
/// value, if there is one.
PaxosStepInfo paxosStepInfo(const trace::Record& r, const ClusterState& before, NodeId& rival) {
    const PaxosState& paxos = before.paxos();
    const PaxosNodeState& node = paxos.node(r.node);
    PaxosStepInfo out;
    out.hasLostAcceptorState = paxos.hasLostAcceptorState();
    out.hasLearnedChosenValue = node.learnedValue.index != 0;
    const auto missing = [&](Ballot ballot, NodeSet BallotState::*role) {
        const auto known = paxos.ballots().find(ballot);
        NodeSet nodes = known == paxos.ballots().end() ? NodeSet() : known->second.*role;
        nodes.insert(r.node);
        for (const NodeId each : nodes.nodes())
            if (role == &BallotState::promisedBy && paxos.node(each).isAcceptedValueUnreadable) nodes.erase(each);
        return paxos.acceptorsNeededForQuorum(nodes);
    };
    if (const auto* promised = trace::as<trace::BallotPromised>(r)) {
        out.value = node.acceptedValue;
        out.acceptedBallot = node.acceptedBallot;
        out.isAcceptedValueUnreadable = node.isAcceptedValueUnreadable;
        out.acceptorsNeeded = missing(promised->ballot, &BallotState::promisedBy);
    } else if (const auto* accepted = trace::as<trace::ValueAccepted>(r)) {
        out.acceptorsNeeded = missing(accepted->ballot, &BallotState::acceptedBy);
    } else if (const auto* proposed = trace::as<trace::ValueProposed>(r)) {
        out.value = node.requestedValue;
        out.isReportedByQuorum = paxos.isReportedByQuorum(r.node, proposed->from);
    } else if (trace::as<trace::BallotAbandoned>(r)) {
        out.value = node.requestedValue;
        out.abandonedBallotCount = paxos.failedBallotCount() + 1;
    } else if (const auto* chosen = trace::as<trace::ValueChosen>(r)) {
        if (!paxos.chosenValues().empty()) out.previouslyChosenValue = paxos.chosenValues().back().value;
        for (const NodeId proposer : paxos.rules().proposers.nodes()) {
            const trace::TextRef wants = paxos.node(proposer).requestedValue;
            if (wants.index == 0 || wants == chosen->value || !before.node(proposer).isAlive) continue;
            out.value = wants;
            rival = proposer;
        }
    }
    return out;
}

/// The events that never get a caption.
using UncaptionedEvents = trace::EventFamily<
    trace::CommandIssued, trace::MessageSent, trace::MessageHeld, trace::MessageReleased, trace::ConnectionOpened,
    trace::ConnectionClosed, trace::TimerSet, trace::TimerFired, trace::TxnLogged, trace::Persisted,
    trace::EpochProposed, trace::ProposalAcked, trace::Applied, trace::TreeReset, trace::ServingStopped,
    trace::ClientCall, trace::UnsupportedOpcode, trace::WatchSet, trace::WatchRemoved, trace::ResponseReceived,
    trace::SessionNamed, trace::RecipeChanged, trace::Notice, trace::DiskRead, trace::SnapshotStarted,
    trace::PacketRejected, trace::Authenticated, trace::WatchRestored, trace::WallClockChanged, trace::SitesChanged>;

class CaptionBuilder {
public:
    CaptionBuilder(const trace::Record& r, const CaptionContext& context)
        : m_r(r), m_before(context.stateBefore), m_context(context) {}

    std::optional<Caption> build() const { return m_before.slotLog() ? buildForSlots() : buildForAnyProtocol(); }

private:
    static std::optional<Caption> none() { return std::nullopt; }

    std::optional<Caption> buildForAnyProtocol() const {
        return std::visit(
            overload{
                [&](const trace::RoleChanged& e) { return role(e); },
                [&](const trace::VoteChanged& e) { return vote(e); },
                [&](const trace::EpochEstablished& e) { return established(e); },
                [&](const trace::SyncChosen& e) { return sync(e); },
                [&](const trace::Proposed& e) { return proposed(e); },
                [&](const trace::Committed& e) { return committed(e); },
                [&](const trace::SessionOpened& e) { return opened(e); },
                [&](const trace::SessionExpired& e) {
                    return expired(CaptionKind::SessionExpired, e.session, m_r.cause);
                },
                [&](const trace::WatchFired& e) { return forSession(CaptionKind::WatchFired, e.session); },
                [&](const trace::NodeStarted& e) { return e.incarnation > 1 ? make(CaptionKind::Restarted) : none(); },
                [&](const trace::NodeKilled&) { return stopped(CaptionKind::Killed); },
                [&](const trace::FaultChanged& e) { return fault(e); },
                [&](const trace::DiskFailed&) { return stopped(CaptionKind::DiskCrash); },
                [&](const trace::DiskLost&) { return make(CaptionKind::DiskAltered); },
                [&](const trace::DiskDamaged&) { return make(CaptionKind::DiskAltered); },
                [&](const trace::TraceGap&) { return make(CaptionKind::TraceGap); },
                [&](const trace::ReadOnlyChanged& e) { return e.on ? make(CaptionKind::ReadOnly) : none(); },
                [&](const trace::ConfigurationChanged& e) { return configuration(e); },
                [&](const trace::InFamily<trace::MembershipEvents> auto&) { return make(CaptionKind::MembershipStep); },
                [&](const trace::MessageReceived& e) { return rejected(e); },
                [&](const trace::MessageDropped& e) {
                    return e.reason == trace::DropReason::DroppedByCommand ? message(CaptionKind::MessageLost, e.sent)
                                                                           : none();
                },
                [&](const trace::ServingStarted&) { return serving(); },
                [&](const trace::ClientConnected&) { return clientAdded(); },
                [&](const trace::ClientDisconnected& e) { return disconnected(e); },
                [&](const trace::ClientReturn& e) { return responded(e); },
                [&](const trace::RequestAbandoned&) { return abandoned(); },
                [&](const trace::ValueSubmitted&) {
                    // Caption the request only if a ballot is in progress. An idle proposer starts a new ballot, which
                    // gets its own caption.
                    return m_before.paxos().node(m_r.node).isBallotInProgress ? paxosStep() : none();
                },
                [&](const trace::VotesRead& e) { return e.isFaulty ? paxosStep() : none(); },
                [&](const trace::InFamily<trace::PaxosEvents> auto&) { return paxosStep(); },
                [&](const trace::ClientLearned&) { return make(CaptionKind::RecipeStep); },
                [&](const trace::ClientLockChanged& e) {
                    return e.token != Zxid{} ? make(CaptionKind::RecipeStep) : none();
                },
                [&](const trace::ResourceWritten& e) { return isLate(e) ? make(CaptionKind::RecipeStep) : none(); },
                [&](const trace::ClientChanged&) { return make(CaptionKind::RecipeStep); },
                [](const trace::InFamily<trace::SlotEvents> auto&) { return none(); },
                [](const trace::RuleApplied&) { return none(); },
                [&](const trace::VersionStored& e) { return stored(e); },
                [](const trace::InFamily<trace::StoreEvents> auto&) { return none(); },
                [](const trace::InFamily<UncaptionedEvents> auto&) { return none(); },
                [&](const trace::MessageDuplicated& e) { return message(CaptionKind::MessageDuplicated, e.sent); },
            },
            m_r.event);
    }

    std::optional<Caption> buildForSlots() const {
        const NodeState& node = m_r.node ? m_before.node(m_r.node) : m_before.nodes().begin()->second;
        const auto stepIf = [this](bool isNotable) { return isNotable ? make(CaptionKind::SlotStep) : none(); };
        // A new leader chooses again the slots that its predecessor may have executed already.
        const auto isExecutedBefore = [this](std::uint64_t slot) {
            const std::uint64_t first = m_before.slotLog()->slot(slot).firstExecutedSeq;
            return first != 0 && m_context.records.at(first).cause != m_r.cause;
        };
        const overload caption{
            [&](const trace::RoleChanged& e) {
                if (traitsOf(e.phase).hasPassiveFollowers) return roleInTerm(e);
                if (e.role == Role::Leading) return stepIf(true);
                const bool entersBallot = typeOf(e.phase).purpose == PhasePurpose::Election;
                return entersBallot || hasAbandonedBallot() ? none() : role(e);
            },
            [&](const trace::BallotStarted&) { return stepIf(true); },
            [&](const trace::BallotAbandoned&) { return stepIf(true); },
            [&](const trace::BallotPromised& e) {
                return stepIf(e.ballot.proposer() != m_r.node && e.ballot == ballotOf(node));
            },
            [&](const trace::SlotProposed& e) {
                return typeOf(node.phase).purpose == PhasePurpose::Replication ? slotProposed(e) : none();
            },
            [&](const trace::VoteSaved& e) {
                return stepIf(e.voteFor && e.voteFor != m_r.node && node.role == Role::Looking);
            },
            [&](const trace::EntriesAppended& e) { return stepIf(e.removed > 0); },
            [&](const trace::SlotExecuted& e) { return stepIf(!e.hasEffect && !isExecutedBefore(e.slot)); },
            [&](const trace::Committed& e) {
                const auto* multi = std::get_if<tree::MultiTxn>(&m_context.records.tables().txn(e.txn)->body);
                const bool changesNothing = multi && multi->parts.empty();
                return changesNothing || isExecutedBefore(e.zxid.value) ? none() : committed(e);
            },
            [&](const trace::MessageSent& e) {
                // A refused ballot gets its caption when the proposer abandons it.
                const MessageType& type = typeOf(e.kind);
                const bool isNotableRefusal = type.isRefusal && type.subject != MessageSubject::Ballot;
                return stepIf(type.purpose == MessagePurpose::Sync || isNotableRefusal);
            },
            [&](const trace::ClientDisconnected& e) {
                const Phrase reason = m_context.records.tables().translatableText(e.reason).phrase;
                return reason == Phrase::RedirectedToLeader ? stepIf(true) : disconnected(e);
            },
            [](const trace::MessageReceived&) { return none(); },
            [&]<class E>(const E&) { return trace::InFamily<E, trace::PaxosEvents> ? none() : buildForAnyProtocol(); },
        };
        return std::visit(caption, m_r.event);
    }

    /// Captions a role change in a protocol whose followers stay followers when they lose their leader.
    std::optional<Caption> roleInTerm(const trace::RoleChanged& e) const {
        const NodeState& node = m_before.node(m_r.node);
        const bool hasNewTerm = node.role != Role::Down && e.epoch.value > node.term;
        const bool isFollower = typeOf(e.phase).purpose == PhasePurpose::Waiting || (e.leader && e.leader != m_r.node);
        // A follower that adopts a term gets a caption for its vote.
        if (isFollower && node.role != Role::Leading) return hasNewTerm ? none() : role(e);
        if (isFollower && !hasNewTerm) return role(e);
        std::optional<Caption> out = make(CaptionKind::SlotStep);
        if (typeOf(node.phase).purpose != PhasePurpose::PreVote) out->reason = StepDownReason::LeaderTimeout;
        return out;
    }

    /// Returns whether the node abandoned a ballot in the step that produced the record. That has its own caption.
    bool hasAbandonedBallot() const {
        for (std::uint64_t seq = m_r.seq - 1; m_context.records.contains(seq); --seq) {
            const trace::Record& earlier = m_context.records.at(seq);
            if (earlier.cause != m_r.cause || earlier.at != m_r.at) break;
            if (trace::as<trace::BallotAbandoned>(earlier)) return true;
        }
        return false;
    }

    /// The record does not name the client, so a proposal is attributed to the clients that are waiting for a write.
    std::optional<Caption> slotProposed(const trace::SlotProposed& e) const {
        const std::string& label = m_context.records.tables().text(e.label);
        if (label == "createSession" || label == "resumeSession" || label == "sync") return none();
        const NodeSet linked = reachableVoters(m_r.node, m_before);
        const bool hasQuorum = m_before.membership().isQuorum(linked);
        std::optional<Caption> out = make(hasQuorum ? CaptionKind::FirstProposal : CaptionKind::ProposalWithoutQuorum);
        out->nodes = linked;
        constexpr int MaxExamined = 8;
        int examined = 0;
        for (const auto& [key, request] : m_context.clients.pendingRequests().all()) {
            if (++examined > MaxExamined) break;
            const auto client = m_before.clients().find(key.first);
            if (request.isWrite && client != m_before.clients().end() && !client->second.isExternal &&
                !m_before.recipes().clientOf(client->second.session))
                out->isBuiltInWrite = true;
        }
        return hasQuorum && !out->isBuiltInWrite && !m_before.recipes().clients().empty() ? none() : out;
    }

    std::optional<Caption> make(CaptionKind kind) const {
        Caption out;
        out.kind = kind;
        out.record = m_r;
        out.firstSeq = m_r.seq;
        out.firstRecordTime = m_r.at;
        out.lastSeq = m_r.seq;
        out.node = m_r.node;
        if (m_r.node) out.nodes.insert(m_r.node);
        return out;
    }

    /// Returns whether the client is writing after it lost the lock.
    bool isLate(const trace::ResourceWritten& e) const {
        const auto client = m_before.recipes().clients().find(m_context.records.tables().text(e.client));
        return e.token < e.highest ||
               (client != m_before.recipes().clients().end() && client->second.hasSessionExpired);
    }

    std::optional<Caption> forSession(CaptionKind kind, SessionId session) const {
        std::optional<Caption> out = make(kind);
        out->sessions = {session};
        return out;
    }

    /// Returns the caption for an expired session. `cause` is the sequence number of the record that caused the expiry.
    std::optional<Caption> expired(CaptionKind kind, SessionId session, std::uint64_t cause) const {
        std::optional<Caption> out = forSession(kind, session);
        out->isSessionExpired = true;
        out->hasQuorum = m_before.membership().isQuorum(reachableVoters(m_r.node, m_before));
        const bool isForced = trace::as<trace::CommandIssued>(m_context.records.at(cause)) != nullptr;
        if (isForced) out->expiryCause = ExpiryCause::Forced;
        const analysis::SessionState* sessionState = m_context.clients.session(session);
        if (!sessionState) return out;
        out->otherNode = sessionState->node;
        if (isForced) return out;
        const NodeState& node = m_before.node(sessionState->node);
        const auto cut = [&](NodeId from, NodeId to) { return m_before.cutLinks().contains({from, to}); };
        if (!node.isAlive) {
            out->expiryCause = ExpiryCause::NodeDown;
        } else if (node.isFrozen) {
            out->expiryCause = ExpiryCause::NodeFrozen;
        } else if (cut(m_r.node, sessionState->node) || cut(sessionState->node, m_r.node)) {
            out->expiryCause = ExpiryCause::NodePartitioned;
        }
        return out;
    }

    /// Returns a caption if a leader proposes other members, or for the first server that activates them.
    std::optional<Caption> configuration(const trace::ConfigurationChanged& e) const {
        const trace::MembershipTracker& before = m_before.membershipTracker();
        const std::uint64_t changed = (e.voters | e.observers) ^ before.committed().allMembers().bits();
        const bool isActivated = e.version > before.committedVersion() && changed != 0;
        const bool isProposed = e.proposedVersion != Zxid{} && m_before.node(m_r.node).role == Role::Leading &&
                                (e.proposedVoters != e.voters || e.proposedObservers != e.observers);
        std::optional<Caption> out = isActivated || isProposed ? make(CaptionKind::MembershipStep) : none();
        if (out) out->nodes = NodeSet{isActivated ? changed : 0};
        return out;
    }

    /// A reconfiguration is captioned by its ConfigurationChanged records.
    bool isReconfig(trace::TxnRef txn) const {
        return std::holds_alternative<tree::ReconfigTxn>(m_context.records.tables().txn(txn)->body);
    }

    std::optional<Caption> paxosStep() const {
        std::optional<Caption> out = make(CaptionKind::PaxosStep);
        out->paxos = paxosStepInfo(m_r, m_before, out->otherNode);
        return out;
    }

    /// Returns a caption if a Paxos acceptor rejects the message's value because it has promised a higher ballot.
    std::optional<Caption> rejected(const trace::MessageReceived& e) const {
        const MessageType& type = typeOf(e.kind);
        const bool proposesValue = type.purpose == MessagePurpose::Proposal && type.payload == MessagePayload::Ballot;
        if (!proposesValue || !m_context.records.contains(e.sent)) return none();
        if (m_before.paxos().rules().variant.isOff(Rule::PaxosKeepPromise)) return none();

        const auto& sent = std::get<trace::MessageSent>(m_context.records.at(e.sent).event);
        const bool isLate = sent.ballot()->ballot < m_before.paxos().node(m_r.node).minAcceptableBallot();
        return isLate ? paxosStep() : none();
    }

    /// Returns the caption for a node that stops running.
    std::optional<Caption> stopped(CaptionKind kind) const {
        std::optional<Caption> out = make(kind);
        out->previousRole = m_before.node(m_r.node).role;
        out->uncommittedProposalCount = m_before.uncommittedProposalCount(m_r.node);
        out->pendingWriteCount = m_context.clients.pendingRequests().writeCountAt(m_r.node);
        return out;
    }

    std::optional<Caption> opened(const trace::SessionOpened& e) const {
        if (!e.resumed) return none();
        const analysis::SessionState* sessionState = m_context.clients.session(e.session);
        const bool stayed = sessionState && sessionState->node == m_r.node;
        if (stayed && sessionState->pendingWriteCount == 0) return none();
        std::optional<Caption> out = forSession(CaptionKind::SessionMoved, e.session);
        if (sessionState) out->otherNode = sessionState->node;
        if (sessionState) out->pendingWriteCount = sessionState->pendingWriteCount;
        return out;
    }

    /// Returns the user command that directly caused the record, or nullptr.
    const trace::CommandIssued* userCommand() const {
        const auto* issued = trace::as<trace::CommandIssued>(m_context.records.at(m_r.cause));
        return issued && issued->source == trace::CommandSource::User ? issued : nullptr;
    }

    /// Returns a caption if the user added a client at this node. A client that sends a request immediately gets no
    /// caption, because the request has its own. A retry after a refused connection also gets no caption.
    std::optional<Caption> clientAdded() const {
        const trace::Tables& tables = m_context.records.tables();
        const trace::CommandIssued* userCommand = this->userCommand();
        const auto* start = userCommand ? std::get_if<command::StartClient>(tables.command(*userCommand)) : nullptr;
        if (!start) return none();
        for (std::uint64_t seq = m_r.seq - 1; seq > m_r.cause && m_context.records.contains(seq); --seq) {
            const trace::Record& earlier = m_context.records.at(seq);
            const auto* request = trace::commandAs<command::ClientRequest>(earlier, tables);
            const bool hasRequest = request && request->client == start->name;
            if (hasRequest || (earlier.cause == m_r.cause && trace::as<trace::ClientConnected>(earlier))) return none();
        }
        std::optional<Caption> out = make(CaptionKind::ClientAdded);
        out->text = userCommand->text;
        return out;
    }

    /// Returns a caption for a response to a built-in client: a read, or a write in an AP store. ZAB writes have
    /// their own captions.
    std::optional<Caption> responded(const trace::ClientReturn& e) const {
        using enum codec::Opcode;
        const auto opcode = static_cast<codec::Opcode>(e.opcode);
        const bool isWritten = e.error == tree::ErrorCode::Ok &&
                               (opcode == Create || opcode == Create2 || opcode == SetData || opcode == Delete);
        if ((opcode != GetData && !(isWritten && m_before.isLeaderless())) || m_before.recipes().clientOf(e.session))
            return none();
        const auto client = m_before.clients().find(e.connection);
        if (client == m_before.clients().end() || client->second.isExternal) return none();

        constexpr std::uint64_t MaxRecordsSinceCall = 256;
        const analysis::ReceivedRequest* request = m_context.clients.pendingRequests().find(e);
        if (!request || m_r.seq - request->callSeq >= MaxRecordsSinceCall) return none();
        const auto* call = trace::as<trace::ClientCall>(m_context.records.at(request->callSeq));
        if (!call) return none();

        std::optional<Caption> out = make(isWritten ? CaptionKind::WriteAcknowledged : CaptionKind::ReadServed);
        if (!trace::hasOperations(call->opcode)) out->text = call->path;
        const auto* znode = m_before.node(m_r.node).tree.find(m_context.records.tables().text(call->path));
        if (znode) out->data = znode->data;
        return out;
    }

    std::optional<Caption> stored(const trace::VersionStored& e) const {
        std::optional<Caption> out = make(CaptionKind::WriteLost);
        out->lostWrite = m_before.writeLostBy(m_r.node, e);
        return out->lostWrite ? out : none();
    }

    std::optional<Caption> abandoned() const {
        std::optional<Caption> out = make(CaptionKind::RequestAbandoned);
        out->nodes = reachableVoters(m_r.node, m_before);
        return out;
    }

    std::optional<Caption> disconnected(const trace::ClientDisconnected& e) const {
        std::optional<Caption> out = make(CaptionKind::ResponsesLost);
        out->pendingWriteCount = m_context.clients.pendingRequests().writeCountOf(e.connection);
        if (out->pendingWriteCount > 0) return out;
        const trace::CommandIssued* userCommand = this->userCommand();
        const command::Command* command = userCommand ? m_context.records.tables().command(*userCommand) : nullptr;
        const bool isReset = command && isOneOf<command::ResetClient, command::OpenClientConnection,
                                                command::SendClientBytes, command::CloseClientConnection>(*command);
        const Phrase reason = m_context.records.tables().translatableText(e.reason).phrase;
        const bool hadSession = e.session && reason != Phrase::SessionExpired;
        return isReset && hadSession ? forSession(CaptionKind::ClientReset, e.session) : none();
    }

    std::optional<Caption> onLink(CaptionKind kind, const Link& link) const {
        std::optional<Caption> out = make(kind);
        out->links = {link};
        return out;
    }

    std::optional<Caption> message(CaptionKind kind, std::uint64_t sent) const {
        const trace::Record& send = m_context.records.at(sent);
        const auto& message = std::get<trace::MessageSent>(send.event);
        std::optional<Caption> out = onLink(kind, {send.node, message.to});
        out->messageKind = message.kind;
        return out;
    }

    std::optional<Caption> fault(const trace::FaultChanged& e) const {
        switch (e.kind) {
            case FaultKind::Frozen:
                return e.on ? stopped(CaptionKind::Frozen) : make(CaptionKind::Thawed);
            case FaultKind::Cut:
                return link(e);
            case FaultKind::Hold:
                if (!e.on && !m_before.node(e.to).isAlive) return none();  // The held messages were lost in the crash.
                return onLink(e.on ? CaptionKind::HoldStarted : CaptionKind::HoldEnded, {e.from, e.to});
            case FaultKind::ClientLink:
                return isCausedByRename(m_r, m_context.records) ? none() : make(CaptionKind::RecipeStep);
            default:
                const CaptionKind kind = e.on ? CaptionKind::FaultInjected : CaptionKind::FaultCleared;
                return e.to ? onLink(kind, {e.from, e.to}) : make(kind);
        }
    }

    std::optional<Caption> link(const trace::FaultChanged& e) const {
        const bool cut = e.on;
        std::set<Link> cuts = m_before.cutLinks();
        if (cut) {
            cuts.insert({e.from, e.to});
        } else {
            cuts.erase({e.from, e.to});
        }
        std::optional<Caption> out = onLink(cut ? CaptionKind::LinksCut : CaptionKind::LinksHealed, {e.from, e.to});
        // For LinksHealed, `hasQuorum` means that all links are healed.
        out->hasQuorum = cuts.empty();
        return out;
    }

    std::optional<Caption> role(const trace::RoleChanged& e) const {
        const NodeState& node = m_before.node(m_r.node);
        if (e.role == Role::Looking) {
            if (node.role == Role::Looking) return none();
            std::optional<Caption> out = make(CaptionKind::ElectionStarted);
            out->previousRole = node.role;
            out->otherNode = node.leader;
            out->reason = stepDownReason(m_r, node, m_context.records);
            out->uncommittedProposalCount = m_before.uncommittedProposalCount(m_r.node);
            return out;
        }
        const bool startsDiscovery = typeOf(e.phase).purpose == PhasePurpose::Discovery;
        if (e.role == Role::Leading && startsDiscovery && node.role == Role::Looking) return elected();
        if (node.role != Role::Looking || (e.role != Role::Following && e.role != Role::Observing)) return none();
        std::optional<Caption> out = make(CaptionKind::LeaderFound);
        out->otherNode = e.leader;
        return out;
    }

    std::optional<Caption> serving() const {
        const NodeState& node = m_before.node(m_r.node);
        if (node.role != Role::Following && node.role != Role::Observing) return none();
        std::optional<Caption> out = make(CaptionKind::LearnersJoined);
        out->previousRole = node.role;
        out->otherNode = node.leader;
        return out;
    }

    std::optional<Caption> elected() const {
        std::optional<Caption> out = make(CaptionKind::LeaderElected);
        for (const auto& [peer, peerVote] : m_before.node(m_r.node).zab.peerVotes) {
            if (peerVote.leader == m_r.node && m_before.membership().voters.contains(peer)) out->nodes.insert(peer);
        }
        auto& [winner, runnerUp] = out->comparison;
        winner = m_before.node(m_r.node).zab.vote;
        for (const NodeId voter : out->nodes.nodes()) {
            const VoteState& rival = m_before.node(voter).zab.candidacy;
            if (voter != m_r.node && rival.leader && rival.rank() < winner.rank() &&
                (!runnerUp.leader || runnerUp.rank() < rival.rank()))
                runnerUp = rival;
        }
        out->hasQuorum = m_before.membership().isQuorum(out->nodes);
        return out;
    }

    /// Returns a caption if the replica switches its vote to another replica. Its first vote and votes for itself have
    /// no caption.
    std::optional<Caption> vote(const trace::VoteChanged& e) const {
        const VoteState& vote = m_before.node(m_r.node).zab.vote;
        if (!e.voteFor || !vote.leader || vote.leader == e.voteFor) return none();
        // A replica joins an established leader without comparing their logs.
        if (m_before.leader() == e.voteFor) return none();
        std::optional<Caption> out = make(CaptionKind::VotesChanged);
        out->otherNode = e.voteFor;
        // In a new round, a replica forgets its vote and compares the candidate with itself.
        const VoteState& rival = e.round == vote.round ? vote : m_before.node(m_r.node).zab.candidacy;
        out->comparison.winner = {e.voteFor, e.zxid, e.round, e.peerEpoch};
        if (rival.leader != e.voteFor && rival.rank() < out->comparison.winner.rank()) out->comparison.loser = rival;
        return out;
    }

    std::optional<Caption> established(const trace::EpochEstablished& e) const {
        std::optional<Caption> out = make(CaptionKind::EpochEstablished);
        out->nodes = NodeSet{e.acks};
        out->hasQuorum = m_before.membership().isQuorum(out->nodes);
        const auto fate = m_context.undecidedProposals.outcomeInEpoch(e.epoch, e.txn, m_context.records.tables());
        out->uncommittedProposalCount = fate.keptCount;
        out->droppedProposalCount = fate.droppedCount;
        return out;
    }

    std::optional<Caption> sync(const trace::SyncChosen& e) const {
        std::optional<Caption> out = make(CaptionKind::SyncChosen);
        out->nodes = NodeSet::of(e.learner);
        return out;
    }

    std::optional<Caption> proposed(const trace::Proposed& e) const {
        const trace::Tables& tables = m_context.records.tables();
        if (opensSession(e.txn, tables) || isErrorTxn(e.txn, tables) || isReconfig(e.txn)) return none();
        const NodeSet linked = reachableVoters(m_r.node, m_before);
        const bool hasQuorum = m_before.membership().isQuorum(linked);
        if (hasQuorum && isFromRecipe(e.txn)) return none();
        std::optional<Caption> out = make(hasQuorum ? CaptionKind::FirstProposal : CaptionKind::ProposalWithoutQuorum);
        out->nodes = linked;
        out->uncommittedProposalCount = m_before.uncommittedProposalCount(m_r.node) + 1;
        out->isBuiltInWrite = isFromBuiltInClient(e.txn);
        return out;
    }

    std::optional<Caption> committed(const trace::Committed& e) const {
        if (opensSession(e.txn, m_context.records.tables()) || isReconfig(e.txn)) return none();
        const tree::Txn& txn = *m_context.records.tables().txn(e.txn);
        const bool closed = std::holds_alternative<tree::CloseSessionTxn>(txn.body);
        if (!closed && isFromRecipe(e.txn)) return none();
        const analysis::SessionState* sessionState = m_context.clients.session(txn.session);
        const bool hasExpired =
            analysis::isUnrequestedClose(txn) && m_context.clients.commits().proposedExpiries().contains(txn.session);
        const std::uint64_t expiryCause = sessionState ? sessionState->expiryCauseSeq : 0;
        const CaptionKind kind = closed ? CaptionKind::SessionClosed : CaptionKind::Committed;

        std::optional<Caption> out =
            hasExpired ? expired(CaptionKind::SessionClosed, txn.session, expiryCause) : make(kind);
        out->nodes = NodeSet{e.acks};
        out->hasQuorum = m_before.membership().isQuorum(out->nodes);
        out->isBuiltInWrite = isFromBuiltInClient(e.txn);
        return out;
    }

    /// Returns whether a recipe client requested the transaction. Recipe steps have their own captions.
    bool isFromRecipe(trace::TxnRef txn) const {
        return m_before.recipes().clientOf(m_context.records.tables().txn(txn)->session) != nullptr;
    }

    /// Returns whether a built-in client requested the transaction.
    bool isFromBuiltInClient(trace::TxnRef txn) const {
        const analysis::SessionState* sessionState =
            m_context.clients.session(m_context.records.tables().txn(txn)->session);
        return sessionState && sessionState->isBuiltIn;
    }

    const trace::Record& m_r;
    const ClusterState& m_before;
    const CaptionContext& m_context;
};

}  // namespace

NodeSet reachableVoters(NodeId node, const ClusterState& state) {
    const std::set<Link>& cuts = state.cutLinks();
    NodeSet out;
    for (const NodeId id : state.runningVoters().nodes())
        if (id == node || (!cuts.contains({node, id}) && !cuts.contains({id, node}))) out.insert(id);
    return out;
}

std::optional<Caption> captionOf(const trace::Record& r, const CaptionContext& context) {
    return CaptionBuilder(r, context).build();
}

}  // namespace qs::model
