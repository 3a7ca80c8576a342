#include "app/model/text/caption_words.h"

#include <QCoreApplication>

#include "app/model/clients/client_facts.h"
#include "app/model/store/text.h"
#include "app/model/store/txn_words.h"
#include "app/model/store/znode_text.h"
#include "app/model/text/caption_fault_words.h"
#include "app/model/text/caption_paxos_words.h"
#include "app/model/text/caption_recipe_words.h"
#include "app/model/text/paxos_words.h"
#include "app/model/text/status_sentence.h"

namespace qs::app {

namespace {

using trace::Role;

class Captions {
    Q_DECLARE_TR_FUNCTIONS(Captions)
public:
    Captions(const Caption& caption, const TraceIndex& index, const RequestLedger& requests)
        : m_c(caption),
          m_index(index),
          m_membership(index.membership()),
          m_tables(index.tables()),
          m_requests(requests) {}

    CaptionText say() const {
        switch (m_c.kind) {
            case CaptionKind::ElectionBegun:
                return m_c.was == Role::Leading ? stepsDown() : electionBegun();
            case CaptionKind::VotesChanged:
                return votesChanged();
            case CaptionKind::LeaderElected:
                return elected();
            case CaptionKind::EpochEstablished:
                return established();
            case CaptionKind::SyncChosen:
                return sync();
            case CaptionKind::Joined:
                return joined();
            case CaptionKind::FirstProposal:
                return proposal();
            case CaptionKind::Stranded:
                return stranded();
            case CaptionKind::Committed:
                return committed();
            case CaptionKind::SessionClosed:
                return sessionClosed();
            case CaptionKind::SessionExpired:
                return expired();
            case CaptionKind::SessionMoved:
                return moved();
            case CaptionKind::ClientPlaced:
                return placed();
            case CaptionKind::ClientReset:
                return {tr("%1 was disconnected from node %2", "a client").arg(client(*m_c.clients.begin()), node()),
                        tr("Its session goes on, and it connects again by itself."), outlives()};
            case CaptionKind::Answered:
                return answered();
            case CaptionKind::GivenUp:
                return givenUp();
            case CaptionKind::WatchFired:
                return watchFired();
            case CaptionKind::AnswersLost:
                return answersLost();
            case CaptionKind::RecipeStep:
                return recipeWordsOf(m_c, m_index, m_requests);
            case CaptionKind::Killed:
            case CaptionKind::Restarted:
            case CaptionKind::Frozen:
            case CaptionKind::Thawed:
            case CaptionKind::LinksCut:
            case CaptionKind::LinksHealed:
            case CaptionKind::Held:
            case CaptionKind::HoldEnded:
            case CaptionKind::MessageLost:
            case CaptionKind::MessageRepeated:
            case CaptionKind::Slowed:
            case CaptionKind::Mended:
            case CaptionKind::DiskFault:
            case CaptionKind::DiskEnded:
            case CaptionKind::DiskChangedHands:
            case CaptionKind::ReadOnly:
            case CaptionKind::PaxosStep:  // paxosWordsOf() has it
                return faultWordsOf(m_c, m_index);
        }
        return {};
    }

private:
    QString node() const { return spelt(m_c.node); }
    QString about() const { return spelt(m_c.about); }
    bool single() const { return m_c.nodes.size() == 1; }
    QString nodes() const { return spoken(m_c.nodes); }
    int voters() const { return m_membership.voters.size(); }
    QString standing() const { return standingSentence(m_index); }

    // --- Elections -------------------------------------------------------------------------------------------------

    CaptionText electionBegun() const {
        if (m_c.was == Role::Down)
            return {(single() ? tr("Node %1 has started") : tr("Nodes %1 have started")).arg(nodes()),
                    single() ? tr("It looks for a leader.") : tr("They look for a leader."), standing()};
        const QString title = single() ? tr("Node %1 looks for a new leader") : tr("Nodes %1 look for a new leader");
        return {title.arg(nodes()), whyTheyLook(), standing()};
    }

    QString whyTheyLook() const {
        const TimeLimits& limits = m_index.setting().limits;
        switch (m_c.why) {
            case GiveUp::LeaderSilent:
                return (single() ? tr("It has heard nothing from node %1 for %2 s.")
                                 : tr("They have heard nothing from node %1 for %2 s."))
                    .arg(about(), seconds(limits.syncTimeout()));
            case GiveUp::ConnectionLost:
                return tr("The connection to node %1, which led, has ended.").arg(about());
            case GiveUp::NotSynchronised:
                return tr("To join node %1 took longer than %2 s.").arg(about(), seconds(limits.initTimeout()));
            case GiveUp::NoConnection:
                return tr("Node %1 was elected, but accepts no connection.").arg(about());
            case GiveUp::NoQuorumHeard:
            case GiveUp::NoFollowers:
            case GiveUp::CounterUsedUp:
            case GiveUp::Unknown:
                break;
        }
        return m_c.about ? (single() ? tr("It no longer follows node %1.") : tr("They no longer follow node %1."))
                               .arg(about())
                         : tr("There was none before.", "leader");
    }

    static QString seconds(VirtualTime time) { return QString::number(static_cast<double>(time.us) / 1e6); }

    CaptionText stepsDown() const {
        const TimeLimits& limits = m_index.setting().limits;
        QString what = tr("It looks for a leader, too.");
        if (m_c.why == GiveUp::NoQuorumHeard) what = tr("It no longer hears from a quorum.");
        if (m_c.why == GiveUp::NoFollowers)
            what = tr("No quorum followed it within %1 s.").arg(seconds(limits.initTimeout()));
        if (m_c.why == GiveUp::CounterUsedUp) what = tr("It has used up the numbers for the writes of its epoch.");
        return {tr("Node %1 leads no longer").arg(node()), what,
                m_c.open == 0
                    ? standing()
                    : tr("%n write(s) of it are not decided: each may survive or be dropped.", nullptr, m_c.open)};
    }

    CaptionText votesChanged() const {
        const QString title = single() ? tr("Node %1 now votes for node %2") : tr("Nodes %1 now vote for node %2");
        return {title.arg(nodes(), about()), tr("The newest data win; if they are equal, the higher node number."),
                standing()};
    }

    CaptionText elected() const {
        if (!m_c.quorum)
            return {tr("Node %1 takes itself for elected").arg(node()),
                    tr("It has the votes of %1.").arg(shortOfQuorum(m_c.nodes, m_membership)), standing()};
        return {tr("Node %1 is elected").arg(node()),
                tr("It has the votes of %1 of %2 nodes.").arg(m_c.nodes.size()).arg(voters()),
                tr("Nobody can write yet: first a quorum must take over its history.")};
    }

    CaptionText established() const {
        const QString epoch = spelt(m_c.event<trace::EpochEstablished>().epoch);
        if (!m_c.quorum)
            return {tr("Epoch %1 begins without a quorum").arg(epoch),
                    tr("Node %1 has only %2.").arg(node(), shortOfQuorum(m_c.nodes, m_membership)),
                    tr("Two leaders may now decide different things: a promise is broken.")};
        return {tr("Node %1 leads epoch %2").arg(node(), epoch),
                tr("%1 of %2 nodes have taken over its history.").arg(m_c.nodes.size()).arg(voters()),
                fateOfOlderProposals()};
    }

    /// The sentence on the proposals that no leader had decided when the epoch began.
    QString fateOfOlderProposals() const {
        QString kept = tr("%n undecided write(s) came with it and are committed now.", nullptr, m_c.open);
        QString dropped = tr("%n undecided write(s) are not in it and will be dropped.", nullptr, m_c.dropped);
        if (m_c.open > 0 && m_c.dropped > 0) return tr("%1 %2", "two sentences").arg(kept, dropped);
        if (m_c.open > 0) return kept;
        if (m_c.dropped > 0) return dropped;
        return tr("An older leader can commit nothing any more.");
    }

    CaptionText sync() const {
        const auto& e = m_c.event<trace::SyncChosen>();
        const QString zxid = spelt(e.zxid);
        const int missing = static_cast<int>(e.replayed);
        switch (e.mode) {
            case trace::SyncMode::Diff:
                if (missing == 0)
                    return {(single() ? tr("Node %1 is up to date") : tr("Nodes %1 are up to date")).arg(nodes()),
                            tr("Nothing that node %1 has is missing there.").arg(node()), standing()};
                return {tr("Node %1 gets what it missed").arg(nodes()),
                        tr("Node %1, its leader, sends it %n write(s) (DIFF).", nullptr, missing).arg(node()),
                        tr("Nothing of its own log is taken away.")};
            case trace::SyncMode::Trunc:
                return {tr("Node %1 goes back to write %2").arg(nodes(), zxid),
                        tr("Node %1, its leader, lacks what came after it (TRUNC).").arg(node()),
                        tr("What goes was never committed, unless most disks were lost.")};
            case trace::SyncMode::Snap:
                break;
        }
        return {tr("Node %1 gets everything anew").arg(nodes()),
                tr("Node %1, its leader, sends it the whole state as of %2 (SNAP).").arg(node(), zxid),
                tr("Its log does not end at a recent write of the leader, so all that it had is replaced.")};
    }

    CaptionText joined() const {
        if (m_c.was == Role::Observing)
            return {(single() ? tr("Node %1 observes node %2") : tr("Nodes %1 observe node %2")).arg(nodes(), about()),
                    tr("Observers hear what was committed, and have no vote."), standing()};
        return {(single() ? tr("Node %1 follows node %2") : tr("Nodes %1 follow node %2")).arg(nodes(), about()),
                standing(), tr("A read at a follower may miss the newest write.")};
    }

    // --- Writes ----------------------------------------------------------------------------------------------------

    CaptionText proposal() const {
        const auto& e = m_c.event<trace::Proposed>();
        const bool plain = m_membership.weights.empty() && m_membership.groups.empty();
        return {tr("Node %1 proposes a write").arg(node()),
                tr("%1, as write %2.").arg(TxnWords::brief(m_tables.txn(e.txn)->body), spelt(e.zxid)),
                plain ? tr("It is committed as soon as its leader knows that %1 of %2 nodes have it on disk.")
                            .arg(voters() / 2 + 1)
                            .arg(voters())
                      : tr("It is committed as soon as its leader knows that a quorum has it on disk.")};
    }

    /// Whether the caption's node reached no other voter.
    bool isAlone() const {
        NodeSet others = m_c.nodes;
        others.erase(m_c.node);
        return others.empty();
    }

    CaptionText stranded() const {
        const QString write = TxnWords::brief(m_tables.txn(m_c.event<trace::Proposed>().txn)->body);
        return {tr("Node %1 cannot commit").arg(node()),
                isAlone()
                    ? tr("It proposes %1, but reaches no other node.").arg(write)
                    : tr("It proposes %1, but reaches only %2.").arg(write, shortOfQuorum(m_c.nodes, m_membership)),
                tr("The client gets no answer, which is not a failure: the write may yet survive.")};
    }

    CaptionText committed() const {
        const auto& e = m_c.event<trace::Committed>();
        const tree::TxnBody& body = m_tables.txn(e.txn)->body;
        if (!m_c.quorum)
            return {
                tr("Committed without a quorum"),
                tr("Write %1 is on the disks of only %2.").arg(spelt(e.zxid), shortOfQuorum(m_c.nodes, m_membership)),
                tr("A later leader may lack it: a promise is broken.")};
        const QString where = whoHas(e);
        if (m_c.count > 1)
            return {tr("%n write(s) committed", nullptr, m_c.count),
                    tr("The newest is %1: %2.").arg(spelt(e.zxid), where), safe()};
        const QString inOrder = tr("The write changes nothing, but takes its place in the order of all writes.");
        if (const auto* error = std::get_if<tree::ErrorTxn>(&body))
            return {tr("Not written"), tr("%1 (%2).").arg(asClause(reasonInWords(error->code)), spelt(error->code)),
                    inOrder};
        if (const auto* multi = std::get_if<tree::MultiTxn>(&body); multi && multi->failed())
            return {tr("Not written"), tr("One part of a multi cannot be done, so none is."), inOrder};
        return {std::holds_alternative<tree::DeleteTxn>(body) ? tr("Deleted") : tr("Written"),
                tr("%1: %2.").arg(TxnWords::outcome(body), where), safe()};
    }

    /// The voters whose acks the leader has at the moment shown; of an older write, those whose acks committed it.
    QString whoHas(const trace::Committed& e) const {
        NodeSet have = m_c.nodes;
        for (const ProposalView& p : m_index.proposals())
            if (p.txn == e.txn) have = p.confirmed().intersect(m_membership.voters);
        if (have.size() > 1 && have == m_membership.all()) return tr("all %1 nodes have confirmed it").arg(have.size());
        if (have.size() == 1) return tr("only node %1 has it").arg(spoken(have));
        return tr("%1 of %2 nodes have confirmed it (%3)").arg(have.size()).arg(voters()).arg(spoken(have));
    }

    static QString asClause(QString reason) {
        reason[0] = reason.at(0).toUpper();
        return reason;
    }

    static QString safe() { return tr("Every later leader will know it, as long as these disks keep it."); }

    CaptionText answered() const {
        const auto& e = m_c.event<trace::ClientReturn>();
        const QString path = TxnWords::shortened(m_tables.text(m_c.text));
        const QString why = tr("A read asks one node alone, which may miss the newest write.");
        if (e.error == tree::ErrorCode::NoNode) return {tr("Read"), tr("Node %1 knows no %2.").arg(node(), path), why};
        if (e.error != tree::ErrorCode::Ok)
            return {tr("Not done"), tr("%1 (%2).").arg(asClause(reasonInWords(e.error)), spelt(e.error)), {}};
        return {tr("Read"), tr("At node %1, %2.").arg(node(), TxnWords::value(path, m_c.data)), why};
    }

    /// In the past tense: the sentence may stand while the node finds a leader.
    CaptionText givenUp() const {
        const auto refused = [&](const QString& what) {
            return CaptionText{tr("Refused"), what, tr("Nothing was done.") + u' ' + standing()};
        };
        switch (m_c.event<trace::RequestGivenUp>().outcome) {
            case trace::GivenUp::NoServer:
                return refused(tr("Node %1 did not answer.").arg(node()));
            case trace::GivenUp::NoQuorum:
                if (isAlone()) return refused(tr("Node %1 reached no other node.").arg(node()));
                return refused(tr("Node %1 reached only %2.").arg(node(), shortOfQuorum(m_c.nodes, m_membership)));
            case trace::GivenUp::NoLeader:
                return refused(tr("Node %1 had no leader.").arg(node()));
            case trace::GivenUp::Unknown:
                break;
        }
        return {tr("No answer: unknown"), tr("What was asked of node %1 may or may not be done.").arg(node()),
                tr("That is not a failure: only a look tells.")};
    }

    CaptionText answersLost() const {
        return {tr("No answer: unknown"), tr("%n write(s) may or may not be done.", nullptr, m_c.unanswered),
                tr("Node %1 ended the connection before it answered. That is not a failure: only a look tells.")
                    .arg(node())};
    }

    // --- Sessions and watches --------------------------------------------------------------------------------------

    /// The client of the session, at the begin of a sentence.
    QString client(SessionId session) const {
        QString name = clientName(session, m_requests);
        if (name.isEmpty()) return tr("Client %1").arg(toText(session));
        if (name.startsWith(QLatin1String("client "))) name[0] = QLatin1Char('C');
        return name;
    }

    int clients() const { return static_cast<int>(m_c.clients.size()); }

    CaptionText sessionClosed() const {
        if (m_c.count > 1)
            return {m_c.expired ? tr("%n client(s) have lost their sessions", nullptr, m_c.count)
                                : tr("%n client(s) have left", nullptr, m_c.count),
                    tr("Their ephemeral znodes went with them."), m_c.expired ? whySilent() : goTogether()};
        const tree::Txn& txn = *m_tables.txn(m_c.event<trace::Committed>().txn);
        const auto& gone = std::get<tree::CloseSessionTxn>(txn.body).paths;
        const QString title = (m_c.expired ? tr("%1 has lost its session", "a client") : tr("%1 has left", "a client"))
                                  .arg(client(txn.session));
        const QString why = m_c.expired ? whySilent() : goTogether();
        if (gone.empty() && m_c.expired) return {title, tr("It had no ephemeral znodes."), why};
        if (gone.empty()) return {title, tr("Its session has ended."), tr("It had no ephemeral znodes.")};
        return {
            title,
            tr("%n ephemeral znode(s) went with it: %1.", nullptr, static_cast<int>(gone.size())).arg(pathsText(gone)),
            why};
    }

    static QString goTogether() { return tr("All ephemeral znodes of a session go in one write, on every node."); }

    static QString pathsText(const std::vector<std::string>& paths) {
        constexpr std::size_t Most = 3;
        QStringList out;
        for (std::size_t i = 0; i < paths.size() && i < Most; ++i)
            out << TxnWords::shortened(paths[i]);
        if (paths.size() > Most) out << QStringLiteral("...");
        return out.join(tr(", "));
    }

    /// In the past tense: the sentence may stand while the fault is healed.
    QString whySilent() const {
        switch (m_c.silence) {
            case Silence::Client:
                break;
            case Silence::Ordered:
                return tr("A command ended the session, not silence.");
            case Silence::NodeDown:
                return tr("It was at node %1, which had crashed, and came to no other in time.").arg(about());
            case Silence::NodeFrozen:
                return tr("It was at node %1, which was frozen, and came to no other in time.").arg(about());
            case Silence::NodeCut:
                return tr("It was at node %1, from which node %2, the leader, heard nothing.").arg(about(), node());
        }
        return tr("Node %1, the leader, heard nothing from it until its time was over.").arg(node());
    }

    CaptionText expired() const {
        if (m_c.silence == Silence::Ordered)
            return {tr("A command took the session from %1", "a client")
                        .arg(shortSessionName(m_c.event<trace::SessionExpired>().session, m_requests)),
                    tr("Node %1, the leader, ended it as if the client had been silent for too long.").arg(node()),
                    tr("The program may still be running, and may not know.")};
        return {tr("%1 was silent for too long", "a client").arg(client(m_c.event<trace::SessionExpired>().session)),
                whySilent(), tr("Clocks decided this. The program may not know. Open requests are unknown.")};
    }

    CaptionText moved() const {
        const QString who = client(m_c.event<trace::SessionOpened>().session);
        QString title = tr("%1 is now at node %2", "a client").arg(who, node());
        if (m_c.about == m_c.node) title = tr("%1 is back at node %2", "a client").arg(who, node());
        if (m_c.clients.size() > 1) title = tr("%n client(s) are now at other nodes", nullptr, clients());
        if (m_c.unanswered > 0)
            return {title, tr("%n write(s) have no answer: unknown, not failed.", nullptr, m_c.unanswered), standing()};
        return {title, standing(), outlives()};
    }

    /// A session of an AP store owns nothing.
    QString outlives() const {
        if (m_index.shown().isLeaderless()) return {};
        return tr("A session outlives its connection, with its watches and ephemeral znodes.");
    }

    CaptionText placed() const {
        const QString who = tr("Client %1").arg(spelt(m_tables.text(m_c.text)).section(u' ', 1, 1));
        return {tr("%1 is now at node %2", "a client").arg(who, node()), serviceThere(), standing()};
    }

    /// The service that the caption's node gives its clients at the moment shown.
    QString serviceThere() const {
        const NodeView& view = m_index.node(m_c.node);
        if (!view.alive || view.frozen) return tr("Node %1 does not answer.").arg(node());
        if (view.zab.readOnly) return tr("Node %1 has no leader, and answers reads only.").arg(node());
        if (!view.serving) return tr("Node %1 has no leader, and serves no client.").arg(node());
        if (m_index.shown().isLeaderless())
            return (m_index.shown().store().isAlone() ? tr("Node %1 answers it, and asks nobody.")
                                                      : tr("Node %1 answers it once other nodes have taken part."))
                .arg(node());
        if (view.zab.leader == m_c.node) return tr("Node %1 leads: it puts all writes in order.").arg(node());
        return tr("Node %1 answers its reads, and passes its writes on to node %2, the leader.")
            .arg(node(), spelt(view.zab.leader));
    }

    CaptionText watchFired() const {
        const auto& e = m_c.event<trace::WatchFired>();
        const QString path = TxnWords::shortened(m_tables.text(e.path));
        const QString type = spelt(e.type);
        return {tr("A watch fires at %1").arg(path),
                m_c.clients.size() == 1
                    ? tr("%1 is told by node %2 (%3).", "a client").arg(client(e.session), node(), type)
                    : tr("%n client(s) are told (%1).", nullptr, clients()).arg(type),
                tr("It says that something changed, not what: the client must read, and may miss steps.")};
    }

    const Caption& m_c;
    const TraceIndex& m_index;
    const Membership& m_membership;
    const trace::Tables& m_tables;
    const RequestLedger& m_requests;
};

}  // namespace

CaptionText wordsOf(const Caption& caption, const TraceIndex& index, const RequestLedger& requests) {
    if (index.setting().protocol == Protocol::Paxos)
        if (const auto text = paxosWordsOf(caption, index)) return *text;
    return Captions(caption, index, requests).say();
}

}  // namespace qs::app
