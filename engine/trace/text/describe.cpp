#include "engine/trace/text/describe.h"

#include "engine/trace/record/active_faults.h"
#include "engine/trace/record/multi_operations.h"
#include "engine/zookeeper/tree/content_hash.h"

namespace qs::trace {

namespace {

/// Describes each kind of transaction, and each kind of operation in a multi.
struct TxnDescriber {
    static Description size(const tree::Data& data) { return data ? trPlural("%n byte(s)", data.size()) : tr("null"); }

    Description operator()(const tree::CreateTxn& txn) const {
        switch (txn.kind) {
            case tree::ZnodeKind::Persistent:
                break;
            case tree::ZnodeKind::Ephemeral:
                return tr("create %1 (%2, ephemeral)", txn.path, size(txn.data));
            case tree::ZnodeKind::Container:
                return tr("create %1 (%2, container)", txn.path, size(txn.data));
            case tree::ZnodeKind::Ttl:
                return tr("create %1 (%2, TTL)", txn.path, size(txn.data));
        }
        return tr("create %1 (%2)", txn.path, size(txn.data));
    }
    Description operator()(const tree::DeleteTxn& txn) const {
        return txn.isAutomaticCleanup ? tr("clean up %1", txn.path) : tr("delete %1", txn.path);
    }
    Description operator()(const tree::SetDataTxn& txn) const {
        return tr("set %1 (%2, version %3)", txn.path, size(txn.data), txn.version);
    }
    Description operator()(const tree::SetAclTxn& txn) const {
        return tr("set ACL on %1 (version %2)", txn.path, txn.version);
    }
    Description operator()(const tree::CheckTxn& txn) const { return tr("check %1", txn.path); }
    Description operator()(const tree::MultiTxn& txn) const {
        if (txn.parts.empty()) return tr("no change");
        Description list;
        for (const tree::TxnPart& part : txn.parts) {
            if (!list.arguments.empty()) list.arguments.push_back(tr("; "));
            list.arguments.push_back(std::visit(*this, part));
        }
        if (txn.hasFailed()) return tr("failed multi, none applied [%1]", std::move(list));
        return tr("multi [%1]", std::move(list));
    }
    Description operator()(const tree::CreateSessionTxn& txn) const {
        return tr("create session (%1 ms)", txn.timeoutMs);
    }
    Description operator()(const tree::CloseSessionTxn& txn) const {
        return txn.paths.empty() ? tr("close session")
                                 : trPlural("close session (%n ephemeral znode(s))", txn.paths.size());
    }
    Description operator()(const tree::ErrorTxn& txn) const { return tr("error: %1", txn.code); }
    Description operator()(const tree::ReconfigTxn& txn) const {
        return tr("reconfigure the ensemble (%1)", size(txn.configText));
    }
};

/// Describes each kind of event. There is no catch-all, so an event without a description does not compile.
class EventDescriber {
public:
    EventDescriber(const Tables& tables, const DescriptionContext& presentation)
        : m_tables(tables), m_presentation(presentation) {}

    // --- Commands, processes and clocks ----------------------------------------------------------------------------

    Description operator()(const CommandIssued& e) const {
        const std::string command = m_presentation.commandDisplayText(e, m_tables);
        switch (e.source) {
            case CommandSource::User:
                return tr("command (user): %1", command);
            case CommandSource::Scenario:
                return tr("command (scenario): %1", command);
            case CommandSource::ExternalClient:
                return tr("command (external client): %1", command);
            case CommandSource::Campaign:
                return tr("command (fuzzer): %1", command);
        }
        return {};
    }
    Description operator()(const NodeStarted& e) const {
        return e.incarnation == 1 ? tr("started") : tr("restarted from disk");
    }
    Description operator()(const NodeKilled& e) const {
        if (e.how == ExitKind::Shutdown) return tr("was shut down");
        return e.how == ExitKind::PowerFailure ? tr("lost power") : tr("crashed");
    }
    Description operator()(const ServerAdded& e) const {
        return e.isObserver ? tr("was created to join as an observer") : tr("was created to join as a voter");
    }
    Description operator()(const ServerRemoved&) const { return tr("was removed"); }
    Description operator()(const TimerSet& e) const { return tr("timer %1 set", e.timer); }
    Description operator()(const TimerFired& e) const { return tr("timer %1 fired", e.timer); }
    Description operator()(const Notice& e) const { return phrase(e.text); }
    Description operator()(const WallClockChanged&) const {
        return tr("the clock was set, or the computer was suspended");
    }
    Description operator()(const SitesChanged&) const { return tr("the sites changed"); }
    Description operator()(const ClusterStopping&) const { return tr("the cluster is stopping"); }
    Description operator()(const SessionInherited& e) const {
        return tr("%1 of %2 was open before the restart", session(e.session), text(e.name));
    }
    Description operator()(const TraceGap& e) const {
        return e.on ? tr("stopped tracing its messages and transactions, because the recorder had stalled")
                    : tr("resumed tracing");
    }

    Description operator()(const FaultChanged& e) const {
        const Fault fault = toFault(e, m_tables);
        if (fault.kind == FaultKind::Clock) return clock(fault);
        if (fault.kind == FaultKind::ClientLink) return clientLink(fault);
        const bool isCryptic = fault.kind == FaultKind::DiskNoFiles || fault.kind == FaultKind::DiskShort;
        if (isCryptic && !m_presentation.explainsDiskFaultKeywords())
            return concat("disk fault: ", fault.type().syntax.word);
        Description out = concat(name(fault.from), name(fault.to), faultArgument(fault));
        out.pattern = fault.on ? fault.type().texts.record : fault.type().texts.clearedRecord;
        return out;
    }
    Description faultArgument(const Fault& fault) const {
        using enum FaultParameter::Type;
        const FaultParameter::Type type = fault.type().parameter.type;
        if (type == Messages) {
            Description out = fault.messageKind() ? concat(*fault.messageKind()) : tr("messages");
            if (fault.zxid()) out = concat(out, " ", m_presentation.txnId(*fault.zxid()));
            //: %1 is a message type, and %2 is a znode path.
            return fault.text.empty() ? out : tr("%1 for %2", out, fault.text);
        }
        if (type == Period) return concat(fault.asTime());
        if (type == Latency && fault.distribution() != LatencyDistribution::None)
            return tr("%1 on average (%2)", formatDuration(fault.asTime()), fault.distribution());
        return type == Latency || type == Duration || type == Offset ? concat(formatDuration(fault.asTime()))
                                                                     : concat(fault.amount);
    }
    static Description clock(const Fault& fault) {
        Description out = tr("wall clock is correct");
        if (fault.amount < 0) out = tr("wall clock is %1 behind", formatDuration(VirtualTime{-fault.amount}));
        if (fault.amount > 0) out = tr("wall clock is %1 ahead", formatDuration(fault.asTime()));
        return fault.detail == 1000 ? out : tr("%1, clock rate is %2/1000", out, fault.detail);
    }
    Description clientLink(const Fault& fault) const {
        const std::string clientName = m_presentation.currentClientName(fault.text);
        const auto [unreachableNodes, delay] = fault.clientFault();
        const std::string nodes = names(unreachableNodes.bits(), ", ");
        if (nodes.empty() && delay.us == 0) return tr("client %1 is no longer cut off or delayed", clientName);
        if (nodes.empty()) return tr("client %1 is delayed by %2", clientName, formatDuration(delay));
        if (delay.us == 0) return tr("client %1 is cut off from %2", clientName, nodes);
        return tr("client %1 is cut off from %2 and delayed by %3", clientName, nodes, formatDuration(delay));
    }

    // --- Links and messages ----------------------------------------------------------------------------------------

    Description operator()(const ConnectionOpened& e) const { return tr("connected to %1", e.peer); }
    Description operator()(const ConnectionClosed& e) const { return tr("connection to %1 closed", e.peer); }

    Description operator()(const MessageSent& e) const { return concat(message(e), " -> ", name(e.to)); }
    Description message(const MessageSent& e) const {
        return std::visit([&](const auto& content) { return message(e.kind, content); }, e.content);
    }
    Description message(MessageKind, const SentVote& v) const {
        const bool looking = v.senderRole == Role::Looking;
        if (!v.voteFor && looking) return tr("leader query");
        if (!v.voteFor) return tr("leader query (sender is %1)", v.senderRole);
        if (looking) return tr("vote for %1 (zxid %2, epoch %3, round %4)", v.voteFor, v.zxid, v.epoch, v.round);
        return tr("vote for %1 (zxid %2, epoch %3, round %4, sender is %5)", v.voteFor, v.zxid, v.epoch, v.round,
                  v.senderRole);
    }
    Description message(MessageKind kind, const SentPacket& packet) const {
        if (packet.txn) return concat(kind, " ", txn(packet.txn));
        return packet.zxid == Zxid{} ? concat(kind) : concat(kind, " ", packet.zxid);
    }
    Description message(MessageKind kind, const SentVersion& version) const {
        if (version.txn) return concat(kind, " ", txn(version.txn));
        const std::string path = version.path.index == 0 ? "" : " " + text(version.path);
        return concat(kind, path, version.zxid == Zxid{} ? "" : " " + toString(version.zxid));
    }
    Description message(MessageKind kind, const SentSlot& s) const {
        using enum MessageKind;
        if (m_tables.translatableText(s.label).phrase != Phrase{}) return concat(kind, " [", phrase(s.label), "]");
        const Description head = s.ballot && kind != PreVote ? concat(kind, " ", s.ballot) : concat(kind);
        if (kind == Forward) return concat(head, " ", text(s.label));
        if (kind == Accept) return tr("%1 for slot %2: %3", head, s.slot, text(s.label));
        if (kind == Accepted) return tr("%1 for slot %2", head, s.slot);
        if (kind == Promise) return trPlural("%1 with %n vote(s) from slot %2 on", s.count, head, s.slot);
        if (kind == Entries) return trPlural("%1 for %n slot(s) from slot %2 on", s.count, head, s.slot);
        if (kind == Prepare || kind == Ask) return tr("%1 from slot %2 on", head, s.slot);
        return s.slot == 0 || kind == PreVote ? head : tr("%1 up to slot %2", head, s.slot);
    }
    Description message(MessageKind kind, const SentBallot& b) const {
        if (b.requestsBallot) return tr("%1 for a new ballot", kind);
        if (!b.ballot) return concat(kind);
        const Description head = concat(kind, " ", b.ballot);
        if (b.isFaulty) return tr("%1, accepted value unreadable", head);
        if (b.other && b.value.index == 0) return tr("%1, already promised %2", head, b.other);
        if (b.other) return tr("%1, previously accepted \"%2\" in ballot %3", head, text(b.value), b.other);
        return b.value.index == 0 ? head : concat(head, " \"", text(b.value), "\"");
    }

    Description operator()(const MessageHeld& e) const { return tr("message #%1 held", e.sent); }
    Description operator()(const MessageReleased& e) const { return tr("message #%1 released", e.sent); }
    Description operator()(const MessageReceived& e) const { return tr("received %1 from %2", e.kind, name(e.from)); }
    Description operator()(const MessageDropped& e) const {
        switch (e.reason) {
            case DropReason::ConnectionBroken:
                return tr("message #%1 lost: connection broken", e.sent);
            case DropReason::ReceiverDown:
                return tr("message #%1 lost: receiver down", e.sent);
            case DropReason::Superseded:
                return tr("message #%1 lost: superseded", e.sent);
            case DropReason::DroppedByCommand:
                return tr("message #%1 lost: dropped by a command", e.sent);
            case DropReason::Unrecorded:
                return tr("the arrival of message #%1 was not recorded", e.sent);
        }
        return {};
    }
    Description operator()(const MessageDuplicated& e) const {
        return tr("message #%1 is a duplicate of message #%2", e.copy, e.sent);
    }

    // --- Logs and disks --------------------------------------------------------------------------------------------

    Description operator()(const TxnLogged& e) const { return tr("logged %1", txn(e.txn)); }
    Description operator()(const Persisted& e) const {
        switch (e.what) {
            case PersistedKind::Txn:
                return tr("persisted %1", txn(e.txn));
            case PersistedKind::Truncation:
                return tr("truncated its log to %1", m_presentation.txnPhrase(e.zxid));
            case PersistedKind::Snapshot:
                return tr("persisted a snapshot at %1", m_presentation.txnPhrase(e.zxid));
            case PersistedKind::AcceptedEpoch:
                return tr("persisted acceptedEpoch %1", e.epoch);
            case PersistedKind::CurrentEpoch:
                return tr("persisted currentEpoch %1", e.epoch);
        }
        return {};
    }
    Description operator()(const SnapshotStarted& e) const {
        return tr("started a snapshot at %1", m_presentation.txnPhrase(e.zxid));
    }
    Description operator()(const DiskRead& e) const {
        if (e.last == Zxid{} && !e.torn && !e.unfinished) return tr("found an empty disk");
        Description out = tr("recovered its log up to %1", m_presentation.txnId(e.last));
        // The zxids of Multi-Paxos have no epoch. Its recovery also executes votes, so the state may be in no snapshot.
        if (e.snapshot.epoch() != Epoch{}) {
            out = tr("%1, starting from the snapshot at %2", out, m_presentation.txnId(e.snapshot));
        } else if (e.snapshot != Zxid{}) {
            out = tr("%1, starting from its state at %2", out, m_presentation.txnId(e.snapshot));
        }
        if (e.torn) out = tr("%1, discarded a torn record", out);
        return e.unfinished ? tr("%1, completed an operation interrupted by a crash", out) : out;
    }
    Description operator()(const DiskFailed& e) const { return phrase(e.reason); }
    Description operator()(const DiskLost& e) const { return phrase(e.reason); }
    Description operator()(const DiskDamaged& e) const {
        if (e.readable) return tr("disk fault: %1", phrase(e.what));
        return tr("disk fault: %1; the node cannot restart", phrase(e.what));
    }

    // --- ZAB -------------------------------------------------------------------------------------------------------

    Description operator()(const RoleChanged& e) const {
        switch (typeOf(e.phase).protocol.value_or(DefaultProtocol)) {
            case Protocol::Raft:
                return raftRole(e);
            case Protocol::MultiPaxos:
                return multiPaxosRole(e);
            case Protocol::Zab:
            case Protocol::Paxos:  // These two have no phases.
            case Protocol::Eventual:
                break;
        }
        return zabRole(e);
    }
    Description zabRole(const RoleChanged& e) const {
        switch (e.role) {
            case Role::Down:
                return tr("is down");
            case Role::Looking:
                return tr("is LOOKING (epoch %1, %2)", e.epoch, m_presentation.txnPhrase(e.lastZxid));
            case Role::Leading:
                if (e.phase == Phase::Broadcast) return tr("is leading epoch %1", e.epoch);
                if (e.phase == Phase::Synchronization) return tr("is synchronizing followers for epoch %1", e.epoch);
                return tr("won the election, waiting for followers");
            case Role::Following:
                if (e.phase == Phase::Broadcast) return tr("is following node %1 in epoch %2", e.leader, e.epoch);
                break;
            case Role::Observing:
                if (e.phase == Phase::Broadcast) return tr("is observing node %1 in epoch %2", e.leader, e.epoch);
                break;
        }
        return e.phase == Phase::Synchronization ? tr("is synchronizing with node %1", e.leader)
                                                 : tr("is connecting to leader %1", e.leader);
    }
    Description operator()(const VoteChanged& e) const {
        if (!e.voteFor) return tr("asked for the current leader");
        return tr("voted for %1 (zxid %2, epoch %3)", e.voteFor, e.zxid, e.peerEpoch);
    }
    Description operator()(const EpochProposed& e) const { return tr("proposed epoch %1", e.epoch); }
    Description operator()(const EpochEstablished& e) const {
        return tr("established epoch %1 with acks from %2", e.epoch, names(e.acks, ","));
    }
    Description operator()(const SyncChosen& e) const {
        if (e.mode == SyncMode::Diff && e.replayed == 0) return tr("sent an empty DIFF to %1", e.learner);
        Description out = tr("sent DIFF to %1", e.learner);
        if (e.mode == SyncMode::Trunc) out = tr("sent TRUNC to %1 at %2", e.learner, e.zxid);
        if (e.mode == SyncMode::Snap) out = tr("sent SNAP to %1 at %2", e.learner, e.zxid);
        return e.replayed == 0 ? out : trPlural("%1, then %n transaction(s)", e.replayed, out);
    }
    Description operator()(const PacketRejected& e) const {
        return tr("rejected %1 from %2: %3", e.kind, e.from, Text(phraseOf(e.reason), {}));
    }
    Description operator()(const Proposed& e) const { return tr("proposed %1", txnWithClient(e.txn)); }
    Description operator()(const ProposalAcked& e) const { return tr("received ack for %1 from %2", e.zxid, e.by); }
    Description operator()(const Committed& e) const {
        // A ZAB leader commits in an epoch from 1 on. A Multi-Paxos zxid has no epoch.
        if (const tree::TxnPtr& content = m_tables.txn(e.txn); content && e.zxid.epoch() == Epoch{0})
            return tr("committed entry %1, which nodes %2 have stored: %3", e.zxid.value, names(e.acks, ","),
                      describeTxn(content->body));
        return tr("committed %1 with acks from %2", txnWithClient(e.txn), names(e.acks, ","));
    }
    Description operator()(const Applied& e) const { return tr("applied %1", txn(e.txn)); }
    Description operator()(const TreeReset& e) const {
        return tr("reset its tree to %1", m_presentation.txnPhrase(e.zxid));
    }
    Description operator()(const ServingStarted& e) const {
        return tr("started serving clients at %1", m_presentation.txnPhrase(e.zxid));
    }
    Description operator()(const ServingStopped&) const { return tr("stopped serving clients"); }
    Description operator()(const ConfigurationChanged& e) const {
        const auto members = [this](std::uint64_t voters, std::uint64_t observers) {
            return observers == 0 ? tr("voters %1", names(voters, ","))
                                  : tr("voters %1; observers %2", names(voters, ","), names(observers, ","));
        };
        if (e.proposedVersion == Zxid{})
            return tr("uses configuration %1 (%2)", e.version, members(e.voters, e.observers));
        return tr("needs quorums of configuration %1 (%2) and the proposed %3 (%4)", e.version,
                  members(e.voters, e.observers), e.proposedVersion, members(e.proposedVoters, e.proposedObservers));
    }
    Description operator()(const ReadOnlyChanged& e) const {
        return e.on ? tr("has no leader and entered read-only mode at %1", e.zxid) : tr("left read-only mode");
    }

    // --- Raft ------------------------------------------------------------------------------------------------------

    static Description raftRole(const RoleChanged& e) {
        if (e.phase == Phase::Waiting) return tr("has no leader in term %1", e.epoch);
        if (e.phase == Phase::PreCandidate) return tr("asks for pre-votes in term %1", e.epoch);
        if (e.phase == Phase::Candidate) return tr("is a candidate in term %1", e.epoch);
        if (e.phase == Phase::Elected) return tr("was elected in term %1", e.epoch);
        if (e.role == Role::Leading) return tr("is leading term %1", e.epoch);
        return e.role == Role::Observing ? tr("is observing node %1 in term %2", e.leader, e.epoch)
                                         : tr("is following node %1 in term %2", e.leader, e.epoch);
    }
    Description operator()(const VoteSaved& e) const {
        return e.voteFor ? tr("persisted its vote for %1 in term %2", e.voteFor, e.term)
                         : tr("persisted term %1", e.term);
    }
    Description operator()(const EntriesAppended& e) const {
        if (e.removed == 0) return tr("appended the leader's entries up to index %1", e.last);
        return tr("removed its conflicting entries from index %1 on", e.first);
    }
    Description operator()(const FollowerProgressed& e) const {
        return tr("node %1 has nextIndex %2 and matchIndex %3", e.follower, e.nextIndex, e.matchIndex);
    }
    Description operator()(const SnapshotInstalled& e) const {
        return tr("replaced its log with a snapshot up to index %1", e.lastIndex);
    }

    // --- Paxos and Multi-Paxos -------------------------------------------------------------------------------------

    static Description multiPaxosRole(const RoleChanged& e) {
        const Ballot ballot = Ballot::of(e.epoch.value, e.leader);
        if (e.phase == Phase::PreVote) return tr("has no leader");
        if (e.phase == Phase::Prepare) return tr("is in phase 1 of ballot %1", ballot);
        if (e.phase == Phase::Recovery)
            return tr("has completed phase 1 of ballot %1, and has proposed the open slots", ballot);
        if (e.role == Role::Leading) return tr("is leading ballot %1", ballot);
        return e.role == Role::Observing ? tr("is observing node %1 in ballot %2", e.leader, ballot)
                                         : tr("is following node %1 in ballot %2", e.leader, ballot);
    }
    Description operator()(const SlotProposed& e) const {
        if (!e.ballot.proposer()) return tr("appended entry %1 in term %2: %3", e.slot, e.ballot, text(e.label));
        if (e.from)
            return tr("proposed slot %1 again in ballot %2, as accepted in ballot %3: %4", e.slot, e.ballot, e.from,
                      text(e.label));
        return tr("proposed slot %1 in ballot %2: %3", e.slot, e.ballot, text(e.label));
    }
    Description operator()(const SlotAccepted& e) const {
        if (!e.ballot.proposer()) return tr("persisted entry %1 of term %2: %3", e.slot, e.ballot, text(e.label));
        return tr("accepted slot %1 in ballot %2: %3", e.slot, e.ballot, text(e.label));
    }
    Description operator()(const SlotExecuted& e) const {
        if (!e.origin.proposer())
            return e.hasEffect ? tr("executed entry %1", e.slot) : tr("skipped entry %1, which is out of date", e.slot);
        if (e.hasEffect) return tr("executed slot %1", e.slot);
        if (e.kind == EntryKind::Request)
            return tr("skipped slot %1, whose request is a duplicate or out of order", e.slot);
        return tr("skipped slot %1, whose entry from ballot %2 is out of date", e.slot, e.origin);
    }
    Description operator()(const RequestExecuted& e) const {
        return tr("entry %1 holds request %2 of node %3 (boot %4)", e.slot, e.number, e.server, e.boot);
    }
    Description operator()(const ValueSubmitted& e) const { return tr("was asked to propose \"%1\"", text(e.value)); }
    Description operator()(const BallotStarted& e) const { return tr("started ballot %1", e.ballot); }
    Description operator()(const ValueProposed& e) const {
        if (!e.reporter)
            return tr("proposed \"%1\" in ballot %2; no promise reported an accepted value", text(e.value), e.ballot);
        return tr("proposed \"%1\" in ballot %2 because %3 accepted that value in ballot %4", text(e.value), e.ballot,
                  name(e.reporter), e.from);
    }
    Description operator()(const BallotAbandoned& e) const {
        return tr("abandoned ballot %1 because %2 promised ballot %3", e.ballot, name(e.by), e.promised);
    }
    Description operator()(const BallotPromised& e) const { return tr("promised ballot %1", e.ballot); }
    Description operator()(const ValueAccepted& e) const {
        return tr("accepted \"%1\" in ballot %2", text(e.value), e.ballot);
    }
    Description operator()(const ValueChosen& e) const {
        return tr("completed a quorum: \"%1\" is chosen (accepted in ballot %2 by %3)", text(e.value), e.ballot,
                  names(e.acceptors, ", "));
    }
    Description operator()(const ValueLearned& e) const { return tr("learned that \"%1\" is chosen", text(e.value)); }
    Description operator()(const VotesRead& e) const {
        if (e.isFaulty) return tr("has promised ballot %1, but its accepted value is unreadable", e.promised);
        if (!e.promised) return tr("has not promised or accepted anything");
        if (!e.accepted) return tr("has promised ballot %1 but has not accepted a value", e.promised);
        return tr("has promised ballot %1 and accepted \"%2\" in ballot %3", e.promised, text(e.value), e.accepted);
    }

    // --- The eventually consistent store ---------------------------------------------------------------------------

    Description operator()(const VersionStored& e) const {
        if (e.replaced == Zxid{}) return tr("stored %1", txn(e.txn));
        return tr("stored %1, replacing %2", txn(e.txn), e.replaced);
    }
    Description operator()(const TombstonePurged& e) const { return tr("purged the tombstone for %1", txn(e.txn)); }
    Description operator()(const VersionsRead& e) const {
        return e.count == 0 ? tr("found no znodes on disk") : trPlural("loaded %n znode(s) from disk", e.count);
    }
    Description operator()(const HandoffChanged& e) const {
        if (e.unreachable) return tr("cannot reach node %1", e.peer);
        return trPlural("can reach node %1 again; hinted handoff for %n znode(s)", e.pending, e.peer);
    }
    Description operator()(const RequestDeclined& e) const { return tr("rejected a request: %1", phrase(e.reason)); }

    // --- Clients, sessions and watches -----------------------------------------------------------------------------

    Description operator()(const ClientConnected& e) const {
        return e.external ? tr("%1 connected (external)", client(e.connection))
                          : tr("%1 connected", client(e.connection));
    }
    Description operator()(const ClientDisconnected& e) const {
        const std::string known = m_presentation.clientNameOf(e.session);
        if (known.empty()) return tr("client connection %1 closed: %2", e.connection.value, phrase(e.reason));
        return tr("%1 disconnected: %2", known, phrase(e.reason));
    }
    Description operator()(const ClientCall& e) const {
        if (e.path.index == 0) return tr("%1 requested %2", client(e.connection), opcodeName(e.opcode));
        return tr("%1 requested %2 %3", client(e.connection), opcodeName(e.opcode),
                  hasOperations(e.opcode) ? summarizeOperations(text(e.path)) : text(e.path));
    }
    Description operator()(const ClientReturn& e) const {
        // The header of the response to a multi says Ok even if an operation has failed.
        if (hasOperations(e.opcode) && e.error == tree::ErrorCode::Ok)
            return tr("%1 completed %2 (%3)", client(e.connection), opcodeName(e.opcode),
                      m_presentation.txnPhrase(e.zxid));
        return tr("%1 completed %2: %3 (%4)", client(e.connection), opcodeName(e.opcode), e.error,
                  m_presentation.txnPhrase(e.zxid));
    }
    Description operator()(const UnsupportedOpcode& e) const {
        return tr("%1 requested %2, which is not implemented (error -6)", client(e.connection), opcodeName(e.opcode));
    }
    Description operator()(const Authenticated& e) const {
        if (e.identity == tree::superuserHash()) return tr("%1 has superuser access", client(e.connection));
        return tr("%1 authenticated", client(e.connection));
    }
    Description operator()(const ResponseReceived& e) const {
        return tr("%1 received a response: %2 (%3)", session(e.session), e.error, m_presentation.txnPhrase(e.zxid));
    }
    Description operator()(const RequestAbandoned& e) const {
        const std::string& clientName = text(e.client);
        const auto withdrawn = [&](const Description& reason) {
            return tr("client %1 canceled unsent request %2: %3", clientName, e.request, reason);
        };
        switch (e.outcome) {
            case AbandonReason::OutcomeUnknown:
                return tr("client %1 got no response to request %2; the outcome is unknown", clientName, e.request);
            case AbandonReason::ServerUnresponsive:
                return withdrawn(tr("the node is not responding"));
            case AbandonReason::NoQuorum:
                return withdrawn(tr("the node has no quorum"));
            case AbandonReason::NoLeader:
                return withdrawn(tr("the node has no leader yet"));
        }
        return {};
    }
    Description operator()(const SessionOpened& e) const {
        if (!m_presentation.hasSessions()) return tr("accepts requests from %1", session(e.session));
        if (e.resumed) return tr("%1 resumed (timeout %2 ms)", session(e.session), e.timeoutMs);
        return tr("%1 opened (timeout %2 ms)", session(e.session), e.timeoutMs);
    }
    Description operator()(const SessionExpired& e) const { return tr("proposes to expire %1", session(e.session)); }
    Description operator()(const WatchSet& e) const {
        return tr("watch set on %1 for %2", text(e.path), session(e.session));
    }
    Description operator()(const WatchFired& e) const {
        return tr("watch fired: %1 %2 for %3", e.type, text(e.path), session(e.session));
    }
    Description operator()(const WatchRemoved& e) const {
        return tr("watches on %1 removed for %2", text(e.path), session(e.session));
    }
    Description operator()(const WatchRestored& e) const {
        return tr("%1 restored its watch on %2 (last seen %3)", session(e.session), text(e.path),
                  m_presentation.txnPhrase(e.zxid));
    }

    // --- Recipes ---------------------------------------------------------------------------------------------------

    Description operator()(const SessionNamed& e) const {
        if (!m_presentation.hasSessions()) return tr("client %2 has the ID %1", e.session, text(e.client));
        return tr("session %1 belongs to client %2", e.session, text(e.client));
    }
    Description operator()(const RecipeChanged& e) const {
        const std::string& path = text(e.path);
        switch (e.recipe) {
            case command::Recipe::Registry:
                return tr("service registry at %1 (clients: %2)", path, e.clients);
            case command::Recipe::Config:
                return tr("configuration at %1 (clients: %2)", path, e.clients);
            case command::Recipe::Names:
                return tr("naming service at %1 (clients: %2, names per client: %3)", path, e.clients,
                          e.namesPerClient);
            case command::Recipe::Election:
                if (e.wakesAll)
                    return tr("election at %1 (candidates: %2); resigning wakes all candidates", path, e.clients);
                return tr("election at %1 (candidates: %2); resigning wakes the next candidate", path, e.clients);
            case command::Recipe::Lock:
                break;
        }
        const Description lock = e.wakesAll
                                     ? tr("lock at %1 (clients: %2); releasing wakes all waiters", path, e.clients)
                                     : tr("lock at %1 (clients: %2); releasing wakes the next waiter", path, e.clients);
        return e.usesFencing ? lock : tr("%1, fencing disabled", lock);
    }
    Description operator()(const ClientLockChanged& e) const {
        const std::string& clientName = text(e.client);
        const bool lost = e.token == Zxid{};
        if (e.recipe == command::Recipe::Election)
            return lost ? tr("client %1 is no longer the leader", clientName)
                        : tr("client %1 became the leader with token %2", clientName, m_presentation.txnId(e.token));
        if (lost) return tr("client %1 no longer holds the lock", clientName);
        return tr("client %1 acquired the lock with token %2", clientName, m_presentation.txnId(e.token));
    }
    Description operator()(const ClientLearned& e) const {
        const std::string& clientName = text(e.client);
        const std::string& what = text(e.cachedValue);
        if (e.recipe == command::Recipe::Names) return tr("client %1 was assigned the name %2", clientName, what);
        if (e.recipe == command::Recipe::Registry) {
            if (what.empty()) return tr("client %1 discovered no services", clientName);
            return tr("client %1 discovered these services: %2", clientName, what);
        }
        return what.empty() ? tr("client %1 has no configuration value", clientName)
                            : tr("client %1 has the configuration value %2", clientName, what);
    }
    Description operator()(const ResourceWritten& e) const {
        const std::string& clientName = text(e.client);
        if (e.refused)
            return tr("client %1 was fenced off: token %2 is older than %3", clientName, m_presentation.txnId(e.token),
                      m_presentation.txnId(e.highest));
        if (e.token >= e.highest)
            return tr("client %1 wrote to the shared resource with token %2", clientName,
                      m_presentation.txnId(e.token));
        return tr("client %1 wrote to the shared resource with stale token %2, overwriting data written with token %3",
                  clientName, m_presentation.txnId(e.token), m_presentation.txnId(e.highest));
    }
    Description operator()(const ClientChanged& e) const {
        switch (e.state) {
            case ClientProcessState::Running:
                return tr("client %1 was thawed", text(e.client));
            case ClientProcessState::Frozen:
                return tr("client %1 was frozen", text(e.client));
            case ClientProcessState::Dead:
                return tr("client %1 crashed", text(e.client));
        }
        return {};
    }

    // --- Rules -----------------------------------------------------------------------------------------------------

    Description operator()(const RuleApplied& e) const {
        const RuleCaseType& type = typeOf(e.ruleCase);
        const std::array values{e.first, e.second, e.third, e.fourth};
        Description out;
        out.pattern = type.text;
        for (std::size_t i = 0; i < values.size(); ++i) {
            const bool isUsed = std::string_view(type.text).contains("%" + std::to_string(i + 1));
            if (isUsed) out.arguments.emplace_back(ruleValue(type.formats[i], values[i]));
        }
        return out;
    }

private:
    std::string ruleValue(RuleCaseType::Format format, std::uint64_t value) const {
        switch (format) {
            case RuleCaseType::Format::Number:
                break;
            case RuleCaseType::Format::Zxid:
                return m_presentation.txnId(Zxid{value});
            case RuleCaseType::Format::Ballot:
                return toString(Ballot{value});
            case RuleCaseType::Format::Node:
                return name(NodeId::fromByte(static_cast<std::uint8_t>(value)));
        }
        return std::to_string(value);
    }
    /// Returns the referenced text verbatim. Use this for text that must not be translated, such as a path.
    const std::string& text(TextRef ref) const { return m_tables.text(ref); }
    /// Returns the referenced text as a description that the GUI can translate.
    Description phrase(TextRef ref) const { return Description(m_tables.translatableText(ref)); }
    std::string name(NodeId node) const { return m_tables.nameOf(node); }
    std::string names(std::uint64_t nodeBits, const char* separator) const {
        std::string out;
        for (const NodeId node : NodeSet{nodeBits}.nodes())
            out += (out.empty() ? "" : separator) + name(node);
        return out;
    }
    /// Describes a transaction by its zxid and content. The content is omitted if it has been evicted from the table.
    Description txn(TxnRef ref) const {
        if (!ref) return tr("the empty history");
        const tree::TxnPtr& content = m_tables.txn(ref);
        return content ? concat(m_presentation.txnId(m_tables.zxid(ref)), " ", describeTxn(content->body))
                       : concat(m_presentation.txnId(m_tables.zxid(ref)));
    }
    Description txnWithClient(TxnRef ref) const {
        const tree::TxnPtr& content = m_tables.txn(ref);
        const std::string known = content ? m_presentation.clientNameOf(content->session) : "";
        //: %1 is a transaction, and %2 is a client.
        return known.empty() ? txn(ref) : tr("%1, for %2", txn(ref), known);
    }
    Description client(ConnectionId connection) const {
        const std::string known = m_presentation.clientNameOf(m_presentation.sessionOf(connection));
        return known.empty() ? tr("client connection %1", connection.value) : Description(known);
    }
    Description session(SessionId id) const {
        const std::string known = m_presentation.clientNameOf(id);
        if (!m_presentation.hasSessions()) return known.empty() ? tr("client %1", id) : Description(known);
        return known.empty() ? tr("session %1", id) : tr("session of %1", known);
    }

    const Tables& m_tables;
    const DescriptionContext& m_presentation;
};

}  // namespace

Description describe(const Record& record, const Tables& tables, const DescriptionContext& presentation) {
    return std::visit(EventDescriber(tables, presentation), record.event);
}

Description describeMessage(const MessageSent& message, const Tables& tables, const DescriptionContext& presentation) {
    return EventDescriber(tables, presentation).message(message);
}

Description describeLine(const Record& record, const Tables& tables, const DescriptionContext& presentation) {
    Description event = describe(record, tables, presentation);
    const std::string node = record.node ? tables.nameOf(record.node) : "-";
    const bool isNumber = record.node && node == toString(record.node);  // Paxos nodes have names such as "A2"
    if (isNumber) return tr("%1  node %2  %3", record.at, node, std::move(event));
    return concat(record.at, "  ", node, "  ", std::move(event));
}

Description describeTxn(const tree::TxnBody& body) {
    return std::visit(TxnDescriber(), body);
}

}  // namespace qs::trace
