#include "app/model/index/caption.h"

#include "app/model/state/interval_index.h"
#include "engine/base/containers.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/trace/command/command.h"
#include "engine/trace/record/multi_operations.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::model {

using trace::Role;

namespace {

/// Returns the reason that a node has recorded for leaving its role. `r` is the RoleChanged record, and `before` is the
/// node's state before it. ZAB records a notice. For other servers, the reason is the input that ended the role.
Phrase reasonForElection(const trace::Record& r, const NodeState& before, const RecordStore& records) {
    constexpr std::uint64_t MaxDistance = 4096;  // A node waits for its disk between the notice and its new role.
    for (std::uint64_t seq = r.seq - 1; records.contains(seq) && r.seq - seq < MaxDistance; --seq) {
        const trace::Record& earlier = records.at(seq);
        if (earlier.node != r.node) continue;
        if (isOneOf<trace::RoleChanged, trace::NodeStarted>(earlier.event)) break;

        const auto* notice = trace::as<trace::Notice>(earlier);
        if (notice && earlier.cause == r.cause && !ballotOf(before))
            return records.tables().translatableText(notice->text).phrase;
    }

    // A Multi-Paxos leader leaves its ballot without a successor only if it is rejected or has lost its quorum.
    if (before.role == Role::Leading) return ballotOf(before) ? Phrase::NoQuorumWithinSyncLimit : Phrase::None;

    const trace::Record& input = records.at(r.cause);
    const auto* fired = trace::as<trace::TimerFired>(input);
    if (fired && typeOf(fired->timer).detectsSilence) return Phrase::LeaderTimedOut;

    // The simulator has no connections between Multi-Paxos nodes, and reports a crash or a reset instead.
    const auto* closed = trace::as<trace::ConnectionClosed>(input);
    const bool hasLeaderExited = trace::as<trace::NodeKilled>(input) && input.node == before.leader;
    const bool isReset = before.isServing && trace::as<trace::CommandIssued>(input);
    return (closed && closed->peer == before.leader) || hasLeaderExited || isReset ? Phrase::LeaderConnectionLost
                                                                                   : Phrase::None;
}

/// Returns whether neither direction of the link between two nodes is cut.
bool isLinkIntact(NodeId one, NodeId other, const ClusterState& state) {
    return !state.cutLinks().contains({one, other}) && !state.cutLinks().contains({other, one});
}

/// The events that never get a caption.
using UncaptionedEvents =
    trace::EventFamily<trace::CommandIssued, trace::MessageSent, trace::MessageHeld, trace::MessageReleased,
                       trace::ConnectionOpened, trace::ConnectionClosed, trace::TimerSet, trace::TimerFired,
                       trace::TxnLogged, trace::Persisted, trace::EpochProposed, trace::ProposalAcked, trace::Applied,
                       trace::TreeReset, trace::ServingStopped, trace::ClientCall, trace::UnsupportedOpcode,
                       trace::WatchSet, trace::WatchRemoved, trace::ResponseReceived, trace::SessionNamed,
                       trace::Notice, trace::DiskRead, trace::SnapshotStarted, trace::PacketRejected,
                       trace::Authenticated, trace::WatchRestored, trace::WallClockChanged, trace::SitesChanged,
                       trace::RuleApplied, trace::ClusterStopping, trace::SessionInherited>;

/// Collects the details for the caption of one record. Each function returns nullopt if the record gets no caption.
class CaptionBuilder {
public:
    using MaybeDetails = std::optional<caption::Details>;

    CaptionBuilder(const trace::Record& r, const CaptionContext& context) : m_record(r), m_context(context) {}

    MaybeDetails build() const { return m_before.slotLog() ? buildForSlots() : buildForAnyProtocol(); }

private:
    static MaybeDetails captionIf(bool isNotable, const MaybeDetails& details) {
        return isNotable ? details : std::nullopt;
    }

    MaybeDetails buildForAnyProtocol() const {
        const overload detailsOf{
            [&](const trace::RoleChanged& e) { return roleChanged(e); },
            [&](const trace::VoteChanged& e) { return voteChanged(e); },
            [&](const trace::EpochEstablished& e) { return established(e); },
            [](const trace::SyncChosen& e) { return caption::SyncChosen{NodeSet::of(e.learner)}; },
            [&](const trace::ServingStarted&) { return servingStarted(); },

            [&](const trace::Proposed& e) { return proposed(e); },
            [&](const trace::Committed& e) { return committed(e); },
            [&](const trace::ClientReturn& e) { return responded(e); },
            [&](const trace::RequestAbandoned&) { return caption::RequestAbandoned{reachable()}; },
            [&](const trace::VersionStored& e) {
                const trace::TxnRef lost = m_before.writeLostBy(m_node, e);
                return captionIf(bool(lost), caption::WriteLost{lost});
            },

            [&](const trace::ClientConnected&) { return clientAdded(); },
            [&](const trace::ClientDisconnected& e) { return disconnected(e); },
            [&](const trace::SessionOpened& e) { return sessionOpened(e); },
            [&](const trace::SessionExpired& e) {
                return caption::SessionExpired{expiry(e.session, m_record.cause), isQuorum(reachable())};
            },
            [](const trace::WatchFired& e) { return caption::WatchFired{{e.session}}; },

            [](const trace::NodeStarted& e) { return captionIf(e.incarnation > 1, caption::Restarted()); },
            [&](const trace::NodeKilled&) { return killed(); },
            [&](const trace::FaultChanged& e) { return faultChanged(e); },
            [&](const trace::MessageDropped& e) {
                return e.reason == trace::DropReason::DroppedByCommand ? messageFault(e.sent) : std::nullopt;
            },
            [&](const trace::MessageDuplicated& e) { return messageFault(e.sent); },
            [](const trace::DiskFailed&) { return caption::DiskCrash(); },
            [](const OneOf<trace::DiskLost, trace::DiskDamaged> auto&) { return caption::DiskAltered(); },
            [](const trace::TraceGap&) { return caption::TraceGap(); },
            [](const trace::ReadOnlyChanged& e) { return captionIf(e.on, caption::ReadOnly()); },
            [&](const trace::ConfigurationChanged& e) { return configurationChanged(e); },
            [](const trace::InFamily<trace::MembershipEvents> auto&) { return caption::MembershipStep(); },

            // An idle proposer starts a new ballot for a submitted value, and that ballot gets its own caption.
            [&](const trace::ValueSubmitted&) {
                return captionIf(paxosNode().isBallotInProgress, caption::ValueSubmitted());
            },
            [](const trace::BallotStarted&) { return caption::BallotStarted(); },
            [&](const trace::BallotPromised& e) { return ballotPromised(e); },
            [&](const trace::ValueProposed& e) { return valueProposed(e); },
            [&](const trace::BallotAbandoned&) { return ballotAbandoned(); },
            [&](const trace::ValueAccepted& e) {
                return caption::ValueAccepted{
                    m_paxos.acceptorsNeededForQuorum(acceptors(e.ballot, &BallotState::acceptedBy))};
            },
            [&](const trace::MessageReceived& e) { return captionIf(rejectsValue(e), caption::ValueRejected()); },
            [&](const trace::ValueChosen& e) { return valueChosen(e); },
            [](const trace::ValueLearned&) { return caption::ValueLearned(); },
            [](const trace::VotesRead& e) { return captionIf(e.isFaulty, caption::VoteUnreadable()); },

            [](const OneOf<trace::ClientLearned, trace::ClientChanged> auto&) { return caption::RecipeStep(); },
            [](const trace::ClientLockChanged& e) { return captionIf(e.token != Zxid{}, caption::RecipeStep()); },
            [&](const trace::ResourceWritten& e) { return captionIf(hasLostLock(e), caption::RecipeStep()); },
            [&](const trace::RecipeChanged& e) { return captionIf(togglesFencing(e), caption::RecipeStep()); },

            [](const trace::InFamily<UncaptionedEvents> auto&) { return std::nullopt; },
            [](const trace::InFamily<trace::SlotEvents> auto&) { return std::nullopt; },
            [](const trace::InFamily<trace::StoreEvents> auto&) { return std::nullopt; },
        };
        return std::visit<MaybeDetails>(detailsOf, m_record.event);
    }

    const NodeState& node() const { return m_before.node(m_node); }
    NodeSet reachable() const { return reachableVoters(m_node, m_before); }
    bool isQuorum(NodeSet nodes) const { return m_before.membership().isQuorum(nodes); }

    // --- Multi-Paxos and Raft --------------------------------------------------------------------------------------

    MaybeDetails buildForSlots() const {
        const overload detailsOf{
            [&](const trace::RoleChanged& e) {
                return traitsOf(e.phase).hasPassiveFollowers ? roleChangedInTerm(e) : roleChangedInBallot(e);
            },
            [&](const OneOf<trace::BallotStarted, trace::BallotAbandoned> auto&) { return slotStepIf(true); },
            [&](const trace::BallotPromised& e) {
                return slotStepIf(e.ballot.proposer() != m_node && e.ballot == ballotOf(node()));
            },
            [&](const trace::SlotProposed& e) { return slotProposed(e); },
            [&](const trace::VoteSaved& e) {
                // A node that starts saves its old vote again.
                const bool isOld = trace::as<trace::NodeStarted>(m_records.at(m_record.cause)) != nullptr;
                return slotStepIf(e.voteFor && e.voteFor != m_node && node().role == Role::Looking && !isOld);
            },
            [&](const trace::EntriesAppended& e) { return slotStepIf(e.removed > 0); },
            [&](const trace::SlotExecuted& e) { return slotStepIf(!e.hasEffect && !wasExecutedBefore(e.slot)); },
            [&](const trace::Committed& e) {
                const auto* multi = std::get_if<tree::MultiTxn>(&m_tables.txn(e.txn)->body);
                const bool changesNothing = multi && multi->parts.empty();
                return changesNothing || wasExecutedBefore(e.zxid.value) ? std::nullopt : committed(e);
            },
            [&](const trace::MessageSent& e) {
                // A refused ballot gets its caption when the proposer abandons it.
                const MessageType& type = typeOf(e.kind);
                const bool isNotableRefusal = type.isRefusal && type.subject != MessageSubject::Ballot;
                return slotStepIf(type.purpose == MessagePurpose::Sync || isNotableRefusal);
            },
            [&](const trace::ClientDisconnected& e) {
                const Phrase reason = m_tables.translatableText(e.reason).phrase;
                return reason == Phrase::RedirectedToLeader ? slotStepIf(true) : disconnected(e);
            },
            [](const trace::MessageReceived&) { return MaybeDetails(); },
            [&]<class E>(const E&) {
                return trace::InFamily<E, trace::PaxosEvents> ? std::nullopt : buildForAnyProtocol();
            },
        };
        return std::visit(detailsOf, m_record.event);
    }

    MaybeDetails slotStepIf(bool isNotable) const {
        if (!isNotable) return {};
        return caption::SlotStep{.wasInPreVote = typeOf(node().phase).purpose == PhasePurpose::PreVote};
    }

    /// A new leader chooses again the slots that its predecessor may have executed already.
    bool wasExecutedBefore(std::uint64_t slot) const {
        const std::uint64_t first = m_before.slotLog()->slot(slot).firstExecutedSeq;
        return first != 0 && m_records.at(first).cause != m_record.cause;
    }

    /// Captions a role change in a protocol whose followers stay followers when they lose their leader.
    MaybeDetails roleChangedInTerm(const trace::RoleChanged& e) const {
        const bool hasNewTerm = node().role != Role::Down && e.epoch.value > node().term;
        const bool isFollower = typeOf(e.phase).purpose == PhasePurpose::Waiting || (e.leader && e.leader != m_node);
        if (isFollower && !hasNewTerm) return roleChanged(e);

        // A follower that adopts a term gets a caption for its vote instead.
        return slotStepIf(!isFollower || node().role == Role::Leading);
    }

    MaybeDetails roleChangedInBallot(const trace::RoleChanged& e) const {
        if (e.role == Role::Leading) return slotStepIf(true);

        const bool entersBallot = typeOf(e.phase).purpose == PhasePurpose::Election;
        return entersBallot || hasAbandonedBallot() ? std::nullopt : roleChanged(e);
    }

    /// Returns whether the node abandoned a ballot in the step that produced the record. That has its own caption.
    bool hasAbandonedBallot() const {
        for (std::uint64_t seq = m_record.seq - 1; m_records.contains(seq); --seq) {
            const trace::Record& earlier = m_records.at(seq);
            if (earlier.cause != m_record.cause || earlier.at != m_record.at) break;
            if (trace::as<trace::BallotAbandoned>(earlier)) return true;
        }
        return false;
    }

    MaybeDetails slotProposed(const trace::SlotProposed& e) const {
        if (typeOf(node().phase).purpose != PhasePurpose::Replication) return {};

        const std::string& label = m_tables.text(e.label);
        if (label == "createSession" || label == "resumeSession" || label == "sync") return {};

        // The record does not name the client, so the proposal is attributed to the clients that wait for a write.
        const bool isFromBuiltInClient = isBuiltInWritePending();
        const bool mayBeFromRecipe = !isFromBuiltInClient && !m_before.recipes().clients().empty();
        return proposal(isFromBuiltInClient, mayBeFromRecipe);
    }

    /// Returns whether a built-in client that runs no recipe waits for a write.
    bool isBuiltInWritePending() const {
        constexpr int MaxExamined = 8;
        int examined = 0;
        for (const auto& [key, request] : m_clients.pendingRequests().all()) {
            if (++examined > MaxExamined) break;

            const ClientConnectionState* client = builtInClientOf(key.first);
            if (request.isWrite && client && !m_before.recipes().clientOf(client->session)) return true;
        }
        return false;
    }

    // --- Elections -------------------------------------------------------------------------------------------------

    MaybeDetails roleChanged(const trace::RoleChanged& e) const {
        if (node().role != Role::Looking) return e.role == Role::Looking ? electionStarted() : std::nullopt;

        if (e.role == Role::Leading && typeOf(e.phase).purpose == PhasePurpose::Discovery) return elected();
        return captionIf(e.role == Role::Following || e.role == Role::Observing, caption::LeaderFound{e.leader});
    }

    MaybeDetails electionStarted() const {
        return caption::ElectionStarted{.previousRole = node().role,
                                        .previousLeader = node().leader,
                                        .reason = reasonForElection(m_record, node(), m_records),
                                        .uncommittedProposalCount = m_before.uncommittedProposalCount(m_node)};
    }

    /// A replica's first vote gets no caption.
    MaybeDetails voteChanged(const trace::VoteChanged& e) const {
        const VoteState& vote = node().zab.vote;
        if (!e.voteFor || !vote.leader || vote.leader == e.voteFor) return {};
        // A replica joins an established leader without comparing their logs.
        if (m_before.leader() == e.voteFor) return {};

        // In a new round, a replica forgets its vote and compares the candidate with itself.
        const VoteState& rival = e.round == vote.round ? vote : node().zab.candidacy;
        const VoteState winner{e.voteFor, e.zxid, e.round, e.peerEpoch};
        const bool beatsRival = rival.leader != e.voteFor && rival.rank() < winner.rank();
        return caption::VotesChanged{e.voteFor, {winner, beatsRival ? rival : VoteState()}};
    }

    MaybeDetails elected() const {
        NodeSet voters = NodeSet::of(m_node);
        for (const auto& [peer, vote] : node().zab.peerVotes)
            if (vote.leader == m_node && m_before.membership().voters.contains(peer)) voters.insert(peer);

        const VoteState& winner = node().zab.vote;
        VoteState runnerUp;
        for (const NodeId voter : voters.nodes()) {
            const VoteState& rival = m_before.node(voter).zab.candidacy;
            const bool hasLost = voter != m_node && rival.leader && rival.rank() < winner.rank();
            const bool isBestSoFar = !runnerUp.leader || runnerUp.rank() < rival.rank();
            if (hasLost && isBestSoFar) runnerUp = rival;
        }
        return caption::LeaderElected{voters, isQuorum(voters), {winner, runnerUp}};
    }

    MaybeDetails established(const trace::EpochEstablished& e) const {
        const NodeSet ackedBy{e.acks};
        return caption::EpochEstablished{ackedBy, isQuorum(ackedBy),
                                         m_context.undecidedProposals.outcomeInEpoch(e.epoch, e.txn, m_tables)};
    }

    MaybeDetails servingStarted() const {
        const bool isObserver = node().role == Role::Observing;
        return captionIf(isObserver || node().role == Role::Following,
                         caption::LearnersJoined{node().leader, isObserver});
    }

    // --- Requests --------------------------------------------------------------------------------------------------

    MaybeDetails proposed(const trace::Proposed& e) const {
        if (opensSession(e.txn, m_tables) || isErrorTxn(e.txn, m_tables) || isReconfig(e.txn)) return {};

        const SessionId session = m_tables.txn(e.txn)->session;
        return proposal(isBuiltIn(session), m_before.recipes().clientOf(session));
    }

    /// The steps of a recipe have their own captions, so its proposals are notable only if they cannot commit.
    MaybeDetails proposal(bool isFromBuiltInClient, bool isFromRecipe) const {
        const NodeSet voters = reachable();
        const bool reachesQuorum = isQuorum(voters);
        return captionIf(!isFromRecipe || !reachesQuorum,
                         caption::Proposed{voters, reachesQuorum, isFromBuiltInClient});
    }

    MaybeDetails committed(const trace::Committed& e) const {
        if (opensSession(e.txn, m_tables) || isReconfig(e.txn)) return {};

        const tree::Txn& txn = *m_tables.txn(e.txn);
        if (std::holds_alternative<tree::CloseSessionTxn>(txn.body)) return sessionClosed(txn);
        if (m_before.recipes().clientOf(txn.session)) return {};

        const NodeSet ackedBy{e.acks};
        return caption::Committed{ackedBy, isQuorum(ackedBy), isBuiltIn(txn.session),
                                  isErrorTxn(e.txn, m_tables) ? 1 : 0};
    }

    /// A reconfiguration is captioned by its ConfigurationChanged records.
    bool isReconfig(trace::TxnRef txn) const {
        return std::holds_alternative<tree::ReconfigTxn>(m_tables.txn(txn)->body);
    }

    bool isBuiltIn(SessionId session) const {
        const analysis::TracedSession& known = m_clients.session(session);
        return known.isBuiltIn && known.end == analysis::SessionEnd::None;
    }

    /// Returns the connection on which the open session was last served, or null.
    const analysis::ConnectionSpan* lastConnectionOf(SessionId session) const {
        const analysis::TracedSession& known = m_clients.session(session);
        return known.connections.empty() || known.end != analysis::SessionEnd::None ? nullptr
                                                                                    : &known.connections.back();
    }

    /// Returns null if the connection is unknown or belongs to an external client.
    const ClientConnectionState* builtInClientOf(ConnectionId connection) const {
        auto* client = findValue(m_before.clients(), connection);
        return !client || client->isExternal ? nullptr : client;
    }

    /// Captions the response to a built-in client's read, or to its write in an AP store. Other writes have the
    /// captions of their commits.
    MaybeDetails responded(const trace::ClientReturn& e) const {
        using enum codec::Opcode;
        const auto opcode = static_cast<codec::Opcode>(e.opcode);
        const bool isWrite = opcode == Create || opcode == Create2 || opcode == SetData || opcode == Delete;
        const bool isStoredWrite = isWrite && e.error == tree::ErrorCode::Ok && m_before.isLeaderless();
        if (opcode != GetData && !isStoredWrite) return {};
        if (!builtInClientOf(e.connection) || m_before.recipes().clientOf(e.session)) return {};

        constexpr std::uint64_t MaxRecordsSinceCall = 256;
        const analysis::ReceivedRequest* request = m_clients.pendingRequests().find(e);
        if (!request || m_record.seq - request->callSeq >= MaxRecordsSinceCall) return {};
        const auto* call = trace::as<trace::ClientCall>(m_records.at(request->callSeq));
        if (!call) return {};

        const trace::TextRef path = trace::hasOperations(call->opcode) ? trace::TextRef() : call->path;
        if (isStoredWrite) return caption::WriteAcknowledged{path};

        const tree::Znode* znode = node().tree.find(m_tables.text(call->path));
        return caption::ReadServed{path, znode ? znode->data : tree::Data()};
    }

    // --- Clients and sessions --------------------------------------------------------------------------------------

    /// Returns the user command that directly caused the record, or nullptr.
    const trace::CommandIssued* userCommand() const {
        const auto* issued = trace::as<trace::CommandIssued>(m_records.at(m_record.cause));
        return issued && issued->source == trace::CommandSource::User ? issued : nullptr;
    }

    /// Returns a caption if the user added a client at this node. A client that sends a request immediately gets no
    /// caption, because the request has its own. A retry after a refused connection also gets no caption.
    MaybeDetails clientAdded() const {
        const trace::CommandIssued* userCommand = this->userCommand();
        const auto* start = userCommand ? std::get_if<command::StartClient>(m_tables.command(*userCommand)) : nullptr;
        if (!start) return {};

        for (std::uint64_t seq = m_record.seq - 1; seq > m_record.cause && m_records.contains(seq); --seq) {
            const trace::Record& earlier = m_records.at(seq);
            const auto* request = trace::commandAs<command::ClientRequest>(earlier, m_tables);
            const bool hasRequest = request && request->client == start->name;
            const bool isRetry = earlier.cause == m_record.cause && trace::as<trace::ClientConnected>(earlier);
            if (hasRequest || isRetry) return {};
        }
        return caption::ClientAdded{start->name};
    }

    MaybeDetails disconnected(const trace::ClientDisconnected& e) const {
        const int pendingWriteCount = m_clients.pendingRequests().writeCountOf(e.connection);
        if (pendingWriteCount > 0) return caption::ResponsesLost{pendingWriteCount};

        const trace::CommandIssued* userCommand = this->userCommand();
        const command::Command* command = userCommand ? m_tables.command(*userCommand) : nullptr;
        const bool isReset = command && isOneOf<command::ResetClient, command::OpenClientConnection,
                                                command::SendClientBytes, command::CloseClientConnection>(*command);
        const bool hadSession = e.session && m_tables.translatableText(e.reason).phrase != Phrase::SessionExpired;
        return captionIf(isReset && hadSession, caption::ClientReset{e.session});
    }

    MaybeDetails sessionOpened(const trace::SessionOpened& e) const {
        if (!e.resumed) return {};

        const analysis::ConnectionSpan* last = lastConnectionOf(e.session);
        if (!last) return caption::SessionMoved{{e.session}, NodeId(), 0};

        const int pendingWriteCount = last->isExternal ? 0 : last->abortedWriteCount;
        const bool isNotable = last->node != m_node || pendingWriteCount != 0;
        return captionIf(isNotable, caption::SessionMoved{{e.session}, last->node, pendingWriteCount});
    }

    MaybeDetails sessionClosed(const tree::Txn& txn) const {
        const bool hasExpired =
            analysis::isUnrequestedClose(txn) && m_clients.commits().proposedExpiries().contains(txn.session);
        if (!hasExpired) return caption::SessionClosed();

        return caption::SessionClosed{expiry(txn.session, m_clients.session(txn.session).expiryCauseSeq)};
    }

    /// `causeSeq` is the record that caused the expiry.
    caption::Expiry expiry(SessionId session, std::uint64_t causeSeq) const {
        const analysis::ConnectionSpan* last = lastConnectionOf(session);
        const bool isForced = trace::as<trace::CommandIssued>(m_records.at(causeSeq)) != nullptr;
        return {session, isForced, last ? last->node : NodeId()};
    }

    bool togglesFencing(const trace::RecipeChanged& e) const {
        const trace::RecipeChanged* before = m_before.recipes().recipeConfig(e.recipe);
        return before && before->usesFencing != e.usesFencing;
    }

    bool hasLostLock(const trace::ResourceWritten& e) const {
        const auto& clients = m_before.recipes().clients();
        auto* client = findValue(clients, m_tables.text(e.client));
        return e.token < e.highest || (client && client->hasSessionExpired);
    }

    // --- Faults and membership -------------------------------------------------------------------------------------

    MaybeDetails killed() const {
        return caption::Killed{.wasLeader = node().role == Role::Leading,
                               .uncommittedProposalCount = m_before.uncommittedProposalCount(m_node),
                               .pendingWriteCount = m_clients.pendingRequests().writeCountAt(m_node)};
    }

    MaybeDetails faultChanged(const trace::FaultChanged& e) const {
        const Link link{e.from, e.to};
        switch (e.kind) {
            case FaultKind::Frozen:
                if (e.on) return caption::Frozen();
                return caption::Thawed();
            case FaultKind::Cut:
                if (e.on) return caption::LinksCut{{link}};
                return caption::LinksHealed{{link}, m_before.cutLinks().size() == m_before.cutLinks().count(link)};
            case FaultKind::Hold:
                if (e.on) return caption::HoldStarted{{link}};
                // If the receiver is down, the held messages were lost in its crash.
                return captionIf(m_before.node(e.to).isAlive, caption::HoldEnded{{link}});
            case FaultKind::ClientLink:
                return captionIf(!isCausedByRename(m_record, m_records), caption::RecipeStep());
            default:
                const Links links = e.to ? Links{link} : Links();
                if (e.on) return caption::FaultInjected{links};
                return caption::FaultCleared{links};
        }
    }

    MaybeDetails messageFault(std::uint64_t sentSeq) const {
        const trace::Record& sent = m_records.at(sentSeq);
        const auto& message = std::get<trace::MessageSent>(sent.event);
        const bool isDuplicate = trace::as<trace::MessageDuplicated>(m_record);
        return caption::MessageFault{{Link(sent.node, message.to)}, message.kind, isDuplicate};
    }

    /// Returns a caption if a leader proposes other members, or for the first server that activates them.
    MaybeDetails configurationChanged(const trace::ConfigurationChanged& e) const {
        const trace::MembershipTracker& before = m_before.membershipTracker();
        const NodeSet changed{(e.voters | e.observers) ^ before.committed().allMembers().bits()};
        if (e.version > before.committedVersion() && !changed.empty()) return caption::MembershipStep{changed};

        const bool hasOtherMembers = e.proposedVoters != e.voters || e.proposedObservers != e.observers;
        const bool isProposal = e.proposedVersion != Zxid{} && node().role == Role::Leading;
        return captionIf(isProposal && hasOtherMembers, caption::MembershipStep());
    }

    // --- Single-decree Paxos ---------------------------------------------------------------------------------------

    const PaxosNodeState& paxosNode() const { return m_paxos.node(m_node); }

    /// Returns the acceptors that have promised or accepted the ballot, including the record's node.
    NodeSet acceptors(Ballot ballot, NodeSet BallotState::*step) const {
        NodeSet out = valueOr(m_paxos.ballots(), ballot).*step;
        out.insert(m_node);
        return out;
    }

    MaybeDetails ballotPromised(const trace::BallotPromised& e) const {
        NodeSet counted = acceptors(e.ballot, &BallotState::promisedBy);
        for (const NodeId each : counted.nodes())
            if (m_paxos.node(each).isAcceptedValueUnreadable) counted.erase(each);

        const PaxosNodeState& acceptor = paxosNode();
        return caption::BallotPromised{
            {acceptor.acceptedValue, acceptor.acceptedBallot, acceptor.isAcceptedValueUnreadable},
            m_paxos.acceptorsNeededForQuorum(counted)};
    }

    MaybeDetails valueProposed(const trace::ValueProposed& e) const {
        return caption::ValueProposed{.requestedValue = paxosNode().requestedValue,
                                      .isReportedByQuorum = m_paxos.isReportedByQuorum(m_node, e.from),
                                      .hasLearnedChosenValue = paxosNode().learnedValue.index != 0};
    }

    MaybeDetails ballotAbandoned() const {
        const bool willRetry = paxosNode().requestedValue.index != 0 && paxosNode().learnedValue.index == 0;
        return caption::BallotAbandoned{willRetry, m_paxos.failedBallotCount() + 1};
    }

    /// Returns whether an acceptor rejects the message's value because it has promised a higher ballot.
    bool rejectsValue(const trace::MessageReceived& e) const {
        const MessageType& type = typeOf(e.kind);
        const bool proposesValue = type.purpose == MessagePurpose::Proposal && type.payload == MessagePayload::Ballot;
        if (!proposesValue || !m_records.contains(e.sent)) return false;
        if (m_paxos.rules().variant.isOff(Rule::PaxosKeepPromise)) return false;

        const auto& sent = std::get<trace::MessageSent>(m_records.at(e.sent).event);
        return sent.ballot()->ballot < paxosNode().minAcceptableBallot();
    }

    MaybeDetails valueChosen(const trace::ValueChosen& e) const {
        caption::ValueChosen out{};
        out.hasLostAcceptorState = m_paxos.hasLostAcceptorState();
        if (!m_paxos.chosenValues().empty()) out.previouslyChosenValue = m_paxos.chosenValues().back().value;

        for (const NodeId proposer : m_paxos.rules().proposers.nodes()) {
            const trace::TextRef wanted = m_paxos.node(proposer).requestedValue;
            if (wanted.index == 0 || wanted == e.value || !m_before.node(proposer).isAlive) continue;

            out.rival = proposer;
            out.rivalValue = wanted;
        }
        return out;
    }

    const trace::Record& m_record;
    const CaptionContext& m_context;
    const NodeId m_node = m_record.node;
    const ClusterState& m_before = m_context.stateBefore;
    const PaxosState& m_paxos = m_before.paxos();
    const RecordStore& m_records = m_context.records;
    const trace::Tables& m_tables = m_records.tables();
    const analysis::ClientDirectory& m_clients = m_context.clients;
};

}  // namespace

const caption::Expiry* expiryOf(const Caption& caption) {
    if (const auto* expired = caption.as<caption::SessionExpired>()) return &expired->expiry;

    const auto* closed = caption.as<caption::SessionClosed>();
    return closed && closed->expiry ? &*closed->expiry : nullptr;
}

SessionId sessionOf(const Caption& caption) {
    if (const caption::Expiry* expiry = expiryOf(caption)) return expiry->session;
    if (const auto* reset = caption.as<caption::ClientReset>()) return reset->session;
    if (const auto* moved = caption.as<caption::SessionMoved>()) return *moved->sessions.begin();
    if (const auto* fired = caption.as<caption::WatchFired>()) return *fired->sessions.begin();
    return {};
}

std::optional<Caption> captionOf(const trace::Record& r, const CaptionContext& context) {
    std::optional<caption::Details> details = CaptionBuilder(r, context).build();
    if (!details) return std::nullopt;
    return Caption{.details = std::move(*details), .record = r, .nodes = r.node ? NodeSet::of(r.node) : NodeSet()};
}

NodeSet reachableVoters(NodeId node, const ClusterState& state) {
    NodeSet out;
    for (const NodeId id : state.runningVoters().nodes())
        if (id == node || isLinkIntact(node, id, state)) out.insert(id);
    return out;
}

}  // namespace qs::model
