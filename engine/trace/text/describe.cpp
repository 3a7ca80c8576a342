#include "engine/trace/text/describe.h"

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
        return txn.container ? tr("clean up %1", txn.path) : tr("delete %1", txn.path);
    }
    Description operator()(const tree::SetDataTxn& txn) const {
        return tr("set %1 (%2, version %3)", txn.path, size(txn.data), txn.version);
    }
    Description operator()(const tree::SetAclTxn& txn) const {
        return tr("set ACL of %1 (version %2)", txn.path, txn.version);
    }
    Description operator()(const tree::CheckTxn& txn) const { return tr("check %1", txn.path); }
    Description operator()(const tree::MultiTxn& txn) const {
        Description list;
        for (const tree::TxnPart& part : txn.parts) {
            if (!list.arguments.empty()) list.arguments.push_back(tr("; "));
            list.arguments.push_back(std::visit(*this, part));
        }
        return tr("multi [%1]", std::move(list));
    }
    Description operator()(const tree::CreateSessionTxn& txn) const {
        return tr("open session (%1 ms)", txn.timeoutMs);
    }
    Description operator()(const tree::CloseSessionTxn& txn) const {
        return txn.paths.empty() ? tr("close session") : trPlural("close session (%n ephemeral(s))", txn.paths.size());
    }
    Description operator()(const tree::ErrorTxn& txn) const { return tr("refused: %1", txn.code); }
    Description operator()(const tree::ReconfigTxn& txn) const {
        return tr("reconfigure the ensemble (%1)", size(txn.text));
    }
};

/// Describes each kind of event. There is no catch-all, so an event without a description does not compile.
class EventDescriber {
public:
    EventDescriber(const Tables& tables, const Presentation& presentation)
        : m_tables(tables), m_presentation(presentation) {}

    // --- Commands, processes and clocks ----------------------------------------------------------------------------

    Description operator()(const CommandIssued& e) const {
        const std::string command = m_presentation.command(text(e.text));
        switch (e.source) {
            case CommandSource::User:
                return tr("command (user): %1", command);
            case CommandSource::Scenario:
                return tr("command (scenario): %1", command);
            case CommandSource::OutsideClient:
                return tr("command (outside client): %1", command);
            case CommandSource::Campaign:
                return tr("command (campaign): %1", command);
        }
        return {};
    }
    Description operator()(const NodeStarted& e) const {
        return e.incarnation == 1 ? tr("starts") : tr("starts again from its disk");
    }
    Description operator()(const NodeKilled& e) const { return e.power ? tr("loses its power") : tr("is killed"); }
    Description operator()(const NodeFrozen&) const { return tr("is frozen"); }
    Description operator()(const NodeThawed&) const { return tr("runs again"); }
    Description operator()(const NodeSlowed& e) const {
        return e.cost.us == 0 ? tr("is as fast as usual") : tr("takes %1 for each event", formatDuration(e.cost));
    }
    Description operator()(const ClockChanged& e) const {
        Description out = tr("its wall clock is right");
        if (e.ahead.us < 0) out = tr("its wall clock is %1 behind", formatDuration(VirtualTime{-e.ahead.us}));
        if (e.ahead.us > 0) out = tr("its wall clock is %1 ahead", formatDuration(e.ahead));
        return e.perMille == 1000 ? out : tr("%1, its clocks run at %2 thousandths", out, e.perMille);
    }
    Description operator()(const TimerSet& e) const { return tr("timer %1 set", e.timer); }
    Description operator()(const TimerFired& e) const { return tr("timer %1 fires", e.timer); }
    Description operator()(const TimersHeld& e) const {
        return e.on ? tr("its timers wait until they are fired") : tr("its timers run out as ever");
    }
    Description operator()(const Noted& e) const { return phrase(e.text); }

    // --- Links and messages ----------------------------------------------------------------------------------------

    Description operator()(const LinkChanged& e) const {
        if (e.state == LinkState::Cut) return tr("link %1->%2 cut", name(e.from), name(e.to));
        return tr("link %1->%2 healed", name(e.from), name(e.to));
    }
    Description operator()(const HoldChanged& e) const {
        Description what = e.anyKind ? tr("messages") : concat(e.kind);
        if (e.zxid != Zxid{}) what = concat(what, " ", e.zxid);
        //: %1 is a kind of message, and %2 is a path.
        if (!text(e.path).empty()) what = tr("%1 of %2", what, text(e.path));
        if (e.on) return tr("%1 %2->%3 wait from here on", what, name(e.from), name(e.to));
        return tr("%1 %2->%3 wait no longer", what, name(e.from), name(e.to));
    }
    Description operator()(const LinkDelayed& e) const {
        if (e.by.us == 0) return tr("link %1->%2 takes no longer than usual", name(e.from), name(e.to));
        const std::string delay = formatDuration(e.by);
        if (e.spread == Spread::None) return tr("link %1->%2 takes %3 longer", name(e.from), name(e.to), delay);
        return tr("link %1->%2 takes %3 longer, on average (%4)", name(e.from), name(e.to), delay, e.spread);
    }
    Description operator()(const LinkClogged& e) const {
        return tr("link %1->%2 clogged until %3", name(e.from), name(e.to), e.until);
    }
    Description operator()(const ConnectionOpened& e) const { return tr("connected with %1", e.peer); }
    Description operator()(const ConnectionClosed& e) const { return tr("connection with %1 closed", e.peer); }

    Description operator()(const MessageSent& e) const {
        return std::visit([&](const auto& content) { return sent(e.kind, content, name(e.to)); }, e.content);
    }
    Description sent(MessageKind, const SentVote& v, const std::string& to) const {
        const bool looking = v.senderRole == Role::Looking;
        if (!v.voteFor && looking) return tr("asks who leads -> %1", to);
        if (!v.voteFor) return tr("asks who leads from one that is %1 -> %2", v.senderRole, to);
        if (looking)
            return tr("vote for %1 (zxid %2, epoch %3, round %4) -> %5", v.voteFor, v.zxid, v.epoch, v.round, to);
        return tr("vote for %1 (zxid %2, epoch %3, round %4) from one that is %5 -> %6", v.voteFor, v.zxid, v.epoch,
                  v.round, v.senderRole, to);
    }
    Description sent(MessageKind kind, const SentPacket& packet, const std::string& to) const {
        if (packet.txn) return concat(kind, " ", txn(packet.txn), " -> ", to);
        return packet.zxid == Zxid{} ? concat(kind, " -> ", to) : concat(kind, " ", packet.zxid, " -> ", to);
    }
    Description sent(MessageKind kind, const SentVersion& version, const std::string& to) const {
        if (version.txn) return concat(kind, " ", txn(version.txn), " -> ", to);
        const std::string path = version.path.index == 0 ? "" : " " + text(version.path);
        return concat(kind, path, version.zxid == Zxid{} ? "" : " " + toString(version.zxid), " -> ", to);
    }
    Description sent(MessageKind kind, const SentBallot& b, const std::string& to) const {
        return concat(ballotMessage(kind, b), " -> ", to);
    }
    Description ballotMessage(MessageKind kind, const SentBallot& b) const {
        if (b.asksBallot) return tr("%1 for a ballot", kind);
        if (!b.ballot) return concat(kind);
        const Description head = concat(kind, " ", b.ballot);
        if (b.isFaulty) return tr("%1, cannot read what it has accepted", head);
        if (b.other && b.value.index == 0) return tr("%1, has promised %2", head, b.other);
        if (b.other) return tr("%1, has accepted \"%2\" in %3", head, text(b.value), b.other);
        return b.value.index == 0 ? head : concat(head, " \"", text(b.value), "\"");
    }

    Description operator()(const MessageHeld& e) const { return tr("message #%1 waits", e.sent); }
    Description operator()(const MessageReleased& e) const { return tr("message #%1 goes on", e.sent); }
    Description operator()(const MessageReceived& e) const { return tr("%1 received from %2", e.kind, name(e.from)); }
    Description operator()(const MessageDropped& e) const {
        switch (e.reason) {
            case DropReason::ConnectionBroken:
                return tr("message #%1 is lost: connection broken", e.sent);
            case DropReason::ReceiverDown:
                return tr("message #%1 is lost: receiver down", e.sent);
            case DropReason::Superseded:
                return tr("message #%1 is lost: superseded", e.sent);
            case DropReason::Lost:
                return tr("message #%1 is lost: dropped by a command", e.sent);
        }
        return {};
    }
    Description operator()(const MessageRepeated& e) const {
        return tr("record %1 is the message of record %2 a second time", e.copy, e.sent);
    }

    // --- Logs and disks --------------------------------------------------------------------------------------------

    Description operator()(const TxnLogged& e) const { return tr("writes to its log: %1", txn(e.txn)); }
    Description operator()(const Persisted& e) const {
        switch (e.what) {
            case DurableKind::Txn:
                return tr("on disk: %1", txn(e.txn));
            case DurableKind::Truncation:
                return tr("log cut back on disk to %1", e.zxid);
            case DurableKind::Snapshot:
                return tr("snapshot on disk at %1", e.zxid);
            case DurableKind::AcceptedEpoch:
                return tr("on disk: acceptedEpoch %1", e.epoch);
            case DurableKind::CurrentEpoch:
                return tr("on disk: currentEpoch %1", e.epoch);
        }
        return {};
    }
    Description operator()(const SnapshotBegun& e) const { return tr("saves a snapshot at %1", e.zxid); }
    Description operator()(const DiskRead& e) const {
        if (e.last == Zxid{} && !e.torn && !e.unfinished) return tr("finds an empty disk");
        Description out = tr("finds its log up to %1", e.last);
        if (e.snapshot != Zxid{}) out = tr("%1, from the snapshot at %2", out, e.snapshot);
        if (e.torn) out = tr("%1, drops a record cut short", out);
        return e.unfinished ? tr("%1, finishes what a crash cut short", out) : out;
    }
    Description operator()(const DiskFailed& e) const { return phrase(e.reason); }
    Description operator()(const DiskLost& e) const { return phrase(e.reason); }
    Description operator()(const DiskChanged& e) const {
        const bool explain = m_presentation.explainsKeywords();
        switch (e.state) {
            case DiskState::Ok:
                return tr("its disk is ok");
            case DiskState::Full:
                return tr("its disk is full");
            case DiskState::Failing:
                return tr("its disk is failing");
            case DiskState::Lying:
                return tr("its disk is lying");
            case DiskState::Slow:
                return tr("its disk takes %1 times as long", e.factor);
            case DiskState::Held:
                return tr("its disk is held");
            case DiskState::NoFiles:
                return explain ? tr("its disk opens no more files") : concat("its disk is nofiles");
            case DiskState::Short:
                return explain ? tr("its disk writes in pieces") : concat("its disk is short");
        }
        return {};
    }
    Description operator()(const DiskDamaged& e) const {
        if (e.readable) return tr("its disk: %1", phrase(e.what));
        return tr("its disk: %1; it will not start from it", phrase(e.what));
    }

    // --- ZAB -------------------------------------------------------------------------------------------------------

    Description operator()(const RoleChanged& e) const {
        switch (e.role) {
            case Role::Down:
                return tr("is down");
            case Role::Looking:
                return tr("looks for a leader (epoch %1, zxid %2)", e.epoch, e.lastZxid);
            case Role::Leading:
                if (e.phase == Phase::Broadcast) return tr("leads epoch %1", e.epoch);
                if (e.phase == Phase::Synchronization) return tr("brings followers to epoch %1", e.epoch);
                return tr("won the election, gathers followers");
            case Role::Following:
                if (e.phase == Phase::Broadcast) return tr("follows %1 in epoch %2", e.leader, e.epoch);
                break;
            case Role::Observing:
                if (e.phase == Phase::Broadcast) return tr("observes %1 in epoch %2", e.leader, e.epoch);
                break;
        }
        return e.phase == Phase::Synchronization ? tr("synchronises with %1", e.leader) : tr("turns to %1", e.leader);
    }
    Description operator()(const VoteChanged& e) const {
        if (!e.voteFor) return tr("asks who leads");
        return tr("votes for %1 (zxid %2, epoch %3)", e.voteFor, e.zxid, e.peerEpoch);
    }
    Description operator()(const EpochProposed& e) const { return tr("proposes epoch %1", e.epoch); }
    Description operator()(const EpochEstablished& e) const {
        return tr("establishes epoch %1 with the acks of %2", e.epoch, names(e.acks, ","));
    }
    Description operator()(const SyncChosen& e) const {
        if (e.mode == SyncMode::Diff && e.replayed == 0) return tr("sends DIFF to %1: nothing is missing", e.learner);
        Description out = tr("sends DIFF to %1", e.learner);
        if (e.mode == SyncMode::Trunc) out = tr("sends TRUNC to %1, back to %2", e.learner, e.zxid);
        if (e.mode == SyncMode::Snap) out = tr("sends SNAP to %1 at %2", e.learner, e.zxid);
        return e.replayed == 0 ? out : trPlural("%1, then %n transaction(s)", e.replayed, out);
    }
    Description operator()(const PacketRefused& e) const {
        return tr("refuses %1 of %2: %3", e.kind, e.from, Text(phraseOf(e.reason), {}));
    }
    Description operator()(const Proposed& e) const { return tr("proposes %1", txnWithClient(e.txn)); }
    Description operator()(const ProposalAcked& e) const { return tr("ack of %1 by %2", e.zxid, e.by); }
    Description operator()(const Committed& e) const {
        return tr("commits %1 with the acks of %2", txnWithClient(e.txn), names(e.acks, ","));
    }
    Description operator()(const Applied& e) const { return tr("applies %1", txn(e.txn)); }
    Description operator()(const TreeReset& e) const { return tr("its tree stands at %1", e.zxid); }
    Description operator()(const ServingStarted& e) const { return tr("serves clients at %1", e.zxid); }
    Description operator()(const ServingStopped&) const { return tr("stops serving clients"); }
    Description operator()(const ReadOnlyChanged& e) const {
        return e.on ? tr("serves reads only, without a leader, from %1", e.zxid) : tr("no longer serves reads only");
    }

    // --- Paxos -----------------------------------------------------------------------------------------------------

    Description operator()(const ValueOffered& e) const { return tr("is to propose \"%1\"", text(e.value)); }
    Description operator()(const BallotBegun& e) const { return tr("begins ballot %1", e.ballot); }
    Description operator()(const ValueProposed& e) const {
        if (!e.reporter)
            return tr("proposes \"%1\" in ballot %2: no promise tells of another value", text(e.value), e.ballot);
        return tr("proposes \"%1\" in ballot %2, because %3 has accepted it in ballot %4", text(e.value), e.ballot,
                  name(e.reporter), e.from);
    }
    Description operator()(const BallotAbandoned& e) const {
        return tr("gives up ballot %1: %2 has promised ballot %3", e.ballot, name(e.by), e.promised);
    }
    Description operator()(const BallotPromised& e) const { return tr("promises ballot %1", e.ballot); }
    Description operator()(const ValueAccepted& e) const {
        return tr("accepts \"%1\" in ballot %2", text(e.value), e.ballot);
    }
    Description operator()(const ValueChosen& e) const {
        return tr("completes a quorum: \"%1\" is chosen, accepted in ballot %2 by %3", text(e.value), e.ballot,
                  names(e.acceptors, ", "));
    }
    Description operator()(const ValueLearned& e) const { return tr("knows that \"%1\" is chosen", text(e.value)); }
    Description operator()(const VotesRead& e) const {
        if (e.isFaulty) return tr("has promised ballot %1, and cannot read what it has accepted", e.promised);
        if (!e.promised) return tr("has promised and accepted nothing");
        if (!e.accepted) return tr("has promised ballot %1, and accepted nothing", e.promised);
        return tr("has promised ballot %1, and accepted \"%2\" in ballot %3", e.promised, text(e.value), e.accepted);
    }

    // --- The eventually consistent store ---------------------------------------------------------------------------

    Description operator()(const VersionKept& e) const {
        if (e.replaced == Zxid{}) return tr("has %1 on disk", txn(e.txn));
        return tr("has %1 on disk, in place of %2", txn(e.txn), e.replaced);
    }
    Description operator()(const DeletionForgotten& e) const { return tr("forgets %1", txn(e.txn)); }
    Description operator()(const VersionsRead& e) const {
        return e.count == 0 ? tr("finds no znode on its disk") : trPlural("finds %n znode(s) on its disk", e.count);
    }
    Description operator()(const HandoffChanged& e) const {
        if (e.away) return tr("keeps what it writes for node %1, which does not answer", e.peer);
        return trPlural("hears node %1 again, and hands over %n znode(s)", e.kept, e.peer);
    }
    Description operator()(const RequestDeclined& e) const { return tr("refuses: %1", phrase(e.reason)); }

    // --- Clients, sessions and watches -----------------------------------------------------------------------------

    Description operator()(const ClientConnected& e) const {
        return e.outside ? tr("%1 arrives from outside", client(e.connection)) : tr("%1 arrives", client(e.connection));
    }
    Description operator()(const ClientDisconnected& e) const {
        const std::string known = m_presentation.clientOf(e.session);
        if (known.empty()) return tr("client connection %1 ends: %2", e.connection.value, phrase(e.reason));
        return tr("the connection of %1 ends: %2", known, phrase(e.reason));
    }
    Description operator()(const ClientCall& e) const {
        if (e.path.index == 0) return tr("%1 asks %2", client(e.connection), opcodeName(e.opcode));
        return tr("%1 asks %2 %3", client(e.connection), opcodeName(e.opcode), text(e.path));
    }
    Description operator()(const ClientReturn& e) const {
        return tr("%1 gets %2 for %3 at %4", client(e.connection), e.error, opcodeName(e.opcode), e.zxid);
    }
    Description operator()(const UnsupportedOpcode& e) const {
        return tr("%1 asks %2, which is not served here: error -6", client(e.connection), opcodeName(e.opcode));
    }
    Description operator()(const Authenticated& e) const {
        if (e.identity == tree::superuserHash()) return tr("%1 is bound by no ACL", client(e.connection));
        return tr("%1 has proved an identity", client(e.connection));
    }
    Description operator()(const AnswerArrived& e) const {
        return tr("%1 has its answer: %2 at %3", session(e.session), e.error, e.zxid);
    }
    Description operator()(const RequestGivenUp& e) const {
        const std::string& who = text(e.client);
        const auto withdrawn = [&](const Description& reason) {
            return tr("client %1 withdraws its request %2, which was never sent: %3", who, e.request, reason);
        };
        switch (e.outcome) {
            case GivenUp::Unknown:
                return tr("client %1 has no answer to its request %2: it may or may not be done", who, e.request);
            case GivenUp::NoServer:
                return withdrawn(tr("this node does not answer"));
            case GivenUp::NoQuorum:
                return withdrawn(tr("this node reaches no quorum"));
            case GivenUp::NoLeader:
                return withdrawn(tr("this node has no leader yet"));
        }
        return {};
    }
    Description operator()(const SessionOpened& e) const {
        if (e.resumed) return tr("%1 moves here (%2 ms)", session(e.session), e.timeoutMs);
        return tr("%1 opens (%2 ms)", session(e.session), e.timeoutMs);
    }
    Description operator()(const SessionExpired& e) const { return tr("%1 expires", session(e.session)); }
    Description operator()(const WatchSet& e) const {
        return tr("watch on %1 for %2", text(e.path), session(e.session));
    }
    Description operator()(const WatchFired& e) const {
        return tr("watch fires: %1 %2 for %3", e.type, text(e.path), session(e.session));
    }
    Description operator()(const WatchRemoved& e) const {
        return tr("watches on %1 are removed for %2", text(e.path), session(e.session));
    }
    Description operator()(const WatchRestored& e) const {
        return tr("%1 still watches %2, seen up to %3", session(e.session), text(e.path), e.zxid);
    }
    Description operator()(const ClientLinkChanged& e) const {
        const std::string who = m_presentation.currentName(text(e.client));
        const std::string nodes = names(e.cutFrom, ", ");
        if (nodes.empty() && e.delay.us == 0) return tr("client %1 is no longer cut off or delayed", who);
        if (nodes.empty()) return tr("client %1 takes %2 longer", who, formatDuration(e.delay));
        if (e.delay.us == 0) return tr("client %1 is cut off from %2", who, nodes);
        return tr("client %1 is cut off from %2, and takes %3 longer", who, nodes, formatDuration(e.delay));
    }

    // --- Recipes ---------------------------------------------------------------------------------------------------

    Description operator()(const SessionNamed& e) const {
        return tr("session %1 is that of client %2", e.session, text(e.client));
    }
    Description operator()(const RecipeChanged& e) const {
        const std::string& path = text(e.path);
        switch (e.recipe) {
            case command::Recipe::Registry:
                return tr("clients that use the registry %1: %2", path, e.clients);
            case command::Recipe::Config:
                return tr("clients that use the configuration %1: %2", path, e.clients);
            case command::Recipe::Names:
                return tr("clients that take names below %1: %2, each %3", path, e.clients, e.each);
            case command::Recipe::Election:
                if (e.wakesAll) return tr("candidates at %1: %2, a resignation wakes all", path, e.clients);
                return tr("candidates at %1: %2, a resignation wakes the next", path, e.clients);
            case command::Recipe::Lock:
                break;
        }
        const Description lock = e.wakesAll
                                     ? tr("the lock %1 is shared by %2: a release wakes all", path, e.clients)
                                     : tr("the lock %1 is shared by %2: a release wakes the next", path, e.clients);
        return e.hasFence ? lock : tr("%1, without a fence", lock);
    }
    Description operator()(const LockBelieved& e) const {
        const std::string& who = text(e.client);
        const bool lost = e.token == Zxid{};
        if (e.recipe == command::Recipe::Election)
            return lost ? tr("client %1 leads no longer", who) : tr("client %1 leads, with token %2", who, e.token);
        if (lost) return tr("client %1 holds the lock no longer", who);
        return tr("client %1 holds the lock, with token %2", who, e.token);
    }
    Description operator()(const ClientLearned& e) const {
        const std::string& who = text(e.client);
        const std::string& what = text(e.what);
        if (e.recipe == command::Recipe::Names) return tr("client %1 has the name %2", who, what);
        if (e.recipe == command::Recipe::Registry) {
            if (what.empty()) return tr("client %1 knows of no service", who);
            return tr("client %1 knows of the services %2", who, what);
        }
        return what.empty() ? tr("client %1 knows of no value", who) : tr("client %1 has the value %2", who, what);
    }
    Description operator()(const FileWritten& e) const {
        const std::string& who = text(e.client);
        if (e.refused)
            return tr("the fence refuses client %1 with token %2: the file has seen %3", who, e.token, e.highest);
        if (e.token >= e.highest) return tr("client %1 writes to the shared file with token %2", who, e.token);
        return tr("client %1 writes to the shared file with token %2, over what came with %3", who, e.token, e.highest);
    }
    Description operator()(const ClientChanged& e) const {
        switch (e.state) {
            case ClientState::Running:
                return tr("client %1 runs again", text(e.client));
            case ClientState::Frozen:
                return tr("client %1 is frozen", text(e.client));
            case ClientState::Dead:
                return tr("client %1 is killed", text(e.client));
        }
        return {};
    }

private:
    /// Returns a text that is never translated, such as a path.
    const std::string& text(TextRef ref) const { return m_tables.text(ref); }
    /// Returns a text that may consist of phrases, which the GUI translates.
    Description phrase(TextRef ref) const { return Description(m_tables.said(ref)); }
    std::string name(NodeId node) const { return m_tables.nameOf(node); }
    std::string names(std::uint64_t nodeBits, const char* separator) const {
        std::string out;
        for (const NodeId node : NodeSet{nodeBits}.nodes())
            out += (out.empty() ? "" : separator) + name(node);
        return out;
    }
    /// Returns the zxid, followed by the transaction unless the tables have dropped it.
    Description txn(TxnRef ref) const {
        if (!ref) return tr("the empty history");
        const tree::TxnPtr& content = m_tables.txn(ref);
        return content ? concat(m_tables.zxid(ref), " ", describeTxn(content->body)) : concat(m_tables.zxid(ref));
    }
    Description txnWithClient(TxnRef ref) const {
        const tree::TxnPtr& content = m_tables.txn(ref);
        const std::string known = content ? m_presentation.clientOf(content->session) : "";
        //: %1 is a transaction, and %2 is a client.
        return known.empty() ? txn(ref) : tr("%1, for %2", txn(ref), known);
    }
    Description client(ConnectionId connection) const {
        const std::string known = m_presentation.clientOf(m_presentation.sessionOf(connection));
        return known.empty() ? tr("client connection %1", connection.value) : Description(known);
    }
    Description session(SessionId id) const {
        const std::string known = m_presentation.clientOf(id);
        return known.empty() ? tr("session %1", id) : tr("session of %1", known);
    }

    const Tables& m_tables;
    const Presentation& m_presentation;
};

}  // namespace

Description describe(const Record& record, const Tables& tables, const Presentation& presentation) {
    return std::visit(EventDescriber(tables, presentation), record.event);
}

Description describeLine(const Record& record, const Tables& tables, const Presentation& presentation) {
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
