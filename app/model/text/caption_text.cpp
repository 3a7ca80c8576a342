#include "app/model/text/caption_text.h"

#include <QCoreApplication>

#include "app/common/plain_text.h"
#include "app/model/clients/client_info.h"
#include "app/model/store/text.h"
#include "app/model/store/txn_text.h"
#include "app/model/store/znode_text.h"
#include "app/model/text/caption_fault_text.h"
#include "app/model/text/caption_recipe_text.h"
#include "app/model/text/protocol_presenter.h"
#include "app/model/text/write_availability_text.h"

namespace qs::app {

namespace {

using trace::Role;

QString plainSeconds(VirtualTime time) {
    return QString::number(static_cast<double>(time.us) / 1e6);
}

QString upperFirst(QString reason) {
    reason[0] = reason.at(0).toUpper();
    return reason;
}

class CaptionFormatter {
    Q_DECLARE_TR_FUNCTIONS(CaptionFormatter)
public:
    CaptionFormatter(const Caption& caption, const TraceIndex& index, const RequestTracker& requests)
        : m_c(caption),
          m_index(index),
          m_membership(index.membership()),
          m_tables(index.tables()),
          m_requests(requests) {}

    CaptionText format() const {
        switch (m_c.kind) {
            case CaptionKind::ElectionStarted:
                return m_c.previousRole == Role::Leading ? stepsDown() : electionStarted();
            case CaptionKind::VotesChanged:
                return votesChanged();
            case CaptionKind::LeaderElected:
                return elected();
            case CaptionKind::LeaderFound:
                return {tr("Node %1 found a leader").arg(node()), tr("It connects to node %1.").arg(otherNode()),
                        status()};
            case CaptionKind::EpochEstablished:
                return established();
            case CaptionKind::SyncChosen:
                return sync();
            case CaptionKind::LearnersJoined:
                return joined();
            case CaptionKind::FirstProposal:
                return proposal();
            case CaptionKind::ProposalWithoutQuorum:
                return proposalWithoutQuorum();
            case CaptionKind::Committed:
                return committed();
            case CaptionKind::SessionClosed:
                return sessionClosed();
            case CaptionKind::SessionExpired:
                return expired();
            case CaptionKind::SessionMoved:
                return moved();
            case CaptionKind::ClientAdded:
                return clientAdded();
            case CaptionKind::ClientReset:
                return {tr("%1 was disconnected from node %2", "a client").arg(client(*m_c.sessions.begin()), node()),
                        tr("Its session is still valid, and it reconnects automatically."), sessionSurvivalNote()};
            case CaptionKind::ReadServed:
                return readServed();
            case CaptionKind::WriteAcknowledged:
                return {tr("Acknowledged"),
                        tr("Node %1 accepted a write to %2.").arg(node(), TxnText::elidedPath(m_tables.text(m_c.text))),
                        status()};
            case CaptionKind::WriteLost:
                return writeLost();
            case CaptionKind::RequestAbandoned:
                return abandoned();
            case CaptionKind::WatchFired:
                return watchFired();
            case CaptionKind::ResponsesLost:
                return responsesLost();
            case CaptionKind::RecipeStep:
                return recipeCaptionText(m_c, m_index, m_requests);
            case CaptionKind::Killed:
            case CaptionKind::Restarted:
            case CaptionKind::Frozen:
            case CaptionKind::Thawed:
            case CaptionKind::LinksCut:
            case CaptionKind::LinksHealed:
            case CaptionKind::HoldStarted:
            case CaptionKind::HoldEnded:
            case CaptionKind::MessageLost:
            case CaptionKind::MessageDuplicated:
            case CaptionKind::FaultInjected:
            case CaptionKind::FaultCleared:
            case CaptionKind::DiskCrash:
            case CaptionKind::DiskAltered:
            case CaptionKind::ReadOnly:
            case CaptionKind::TraceGap:
            case CaptionKind::MembershipStep:
            case CaptionKind::PaxosStep:  // handled by paxosCaptionText()
            case CaptionKind::SlotStep:   // handled by slotCaptionText()
                return faultCaptionText(m_c, m_index);
        }
        return {};
    }

private:
    QString node() const { return toQString(m_c.node); }
    QString otherNode() const { return toQString(m_c.otherNode); }
    bool single() const { return m_c.nodes.size() == 1; }
    QString nodes() const { return nodeListPhrase(m_c.nodes); }
    QString voters() const { return allVotersText(m_membership); }
    QString status() const { return presenterOf(m_index).statusText(m_index); }

    // --- Elections -------------------------------------------------------------------------------------------------

    CaptionText electionStarted() const {
        if (m_c.previousRole == Role::Down)
            return {(single() ? tr("Node %1 started") : tr("Nodes %1 started")).arg(nodes()),
                    single() ? tr("It is looking for a leader.") : tr("They are looking for a leader."), status()};
        const QString title =
            single() ? tr("Node %1 is looking for a leader") : tr("Nodes %1 are looking for a leader");
        return {title.arg(nodes()), electionReason(), status()};
    }

    QString electionReason() const {
        const TimeLimits& limits = m_index.settings().timeLimits;
        switch (m_c.reason) {
            case StepDownReason::LeaderTimeout:
                return (single() ? tr("It received nothing from node %1 for %2 s.")
                                 : tr("They received nothing from node %1 for %2 s."))
                    .arg(otherNode(),
                         plainSeconds(leaderPresenterOf(m_index.settings().protocol).leaderTimeout(limits)));
            case StepDownReason::ConnectionLost:
                return tr("The connection to the leader, node %1, was closed.").arg(otherNode());
            case StepDownReason::SyncTimeout:
                return tr("Syncing with node %1 timed out after %2 s.")
                    .arg(otherNode(), plainSeconds(limits.initTimeout()));
            case StepDownReason::ConnectionRefused:
                return tr("Node %1 was elected but is not accepting connections.").arg(otherNode());
            case StepDownReason::Reconfigured:
                return tr("The new configuration changes the leader or a role.");
            case StepDownReason::QuorumLost:
            case StepDownReason::NoFollowers:
            case StepDownReason::ZxidRollover:
            case StepDownReason::Unknown:
                break;
        }
        return m_c.otherNode ? (single() ? tr("It no longer follows node %1.") : tr("They no longer follow node %1."))
                                   .arg(otherNode())
                             : tr("There was no previous leader.", "leader");
    }

    CaptionText stepsDown() const {
        const TimeLimits& limits = m_index.settings().timeLimits;
        QString what = tr("It is now looking for a leader.");
        if (m_c.reason == StepDownReason::QuorumLost) what = tr("It lost contact with a quorum.");
        if (m_c.reason == StepDownReason::NoFollowers)
            what = tr("It failed to sync with a quorum within %1 s.").arg(plainSeconds(limits.initTimeout()));
        if (m_c.reason == StepDownReason::Reconfigured) what = tr("The new configuration does not include it.");
        if (m_c.reason == StepDownReason::ZxidRollover) what = tr("It ran out of zxids for its epoch.");
        return {tr("Node %1 stepped down").arg(node()), what,
                m_c.uncommittedProposalCount == 0 ? status()
                                                  : leaderPresenterOf(m_index.settings().protocol)
                                                        .uncommittedProposalsText(m_c.uncommittedProposalCount)};
    }

    /// Names the field that decided the caption's comparison. Requires: the comparison has a loser.
    QString comparisonText() const {
        const auto& [winner, loser] = m_c.comparison;
        const QString a = toQString(winner.leader);
        const QString b = toQString(loser.leader);
        switch (m_c.comparison.decidingField()) {
            case VoteComparison::ByEpoch:
                return tr("Node %1 beats node %2 by epoch: %3 > %4.")
                    .arg(a, b, toQString(winner.epoch), toQString(loser.epoch));
            case VoteComparison::ByZxid:
                return tr("Node %1 beats node %2 by last zxid: %3 > %4.")
                    .arg(a, b, toQString(winner.zxid), toQString(loser.zxid));
            case VoteComparison::ById:
                break;
        }
        return tr("Node %1 beats node %2 by ID, as epoch and zxid are equal.").arg(a, b);
    }

    CaptionText votesChanged() const {
        const QString title = (single() ? tr("Node %1 now votes for node %2") : tr("Nodes %1 now vote for node %2"))
                                  .arg(nodes(), otherNode());
        if (!m_c.comparison.loser.leader) return {title, tr("The previous vote no longer counts."), status()};
        const bool canElect = m_membership.isQuorum(reachableVoters(m_c.node, m_index.shownState()));
        return {title, comparisonText(),
                canElect ? tr("Votes compare the epoch first, then the last zxid, and then the ID.") : status()};
    }

    CaptionText elected() const {
        if (!m_c.hasQuorum)
            return {tr("Node %1 believes it was elected").arg(node()),
                    tr("It has votes from %1.").arg(minorityVotersText(m_c.nodes, m_membership)), status()};
        const QString title = tr("Node %1 is elected").arg(node());
        const QString votes = tr("It has votes from %1 of %2.").arg(m_c.nodes.size()).arg(voters());
        const QString next = tr("It cannot accept writes until a quorum syncs with its history.");
        if (!m_c.comparison.loser.leader) return {title, votes, next};
        return {title, comparisonText(), tr("%1 %2", "two sentences").arg(votes, next)};
    }

    CaptionText established() const {
        const QString epoch = toQString(m_c.event<trace::EpochEstablished>().epoch);
        if (!m_c.hasQuorum)
            return {tr("Epoch %1 started without a quorum").arg(epoch),
                    tr("Node %1 synced with only %2.").arg(node(), minorityVotersText(m_c.nodes, m_membership)),
                    tr("Two leaders can now commit conflicting writes, which violates an invariant.")};
        return {tr("Node %1 leads epoch %2").arg(node(), epoch),
                tr("%1 of %2 have synced with its history.").arg(m_c.nodes.size()).arg(voters()),
                earlierProposalsOutcome()};
    }

    /// Describes the outcome of the proposals that were undecided when the epoch started.
    QString earlierProposalsOutcome() const {
        QString kept =
            tr("This commits %n pending write(s) in the leader's log.", nullptr, m_c.uncommittedProposalCount);
        QString dropped =
            tr("%n pending write(s) not in the leader's log will be discarded.", nullptr, m_c.droppedProposalCount);
        if (m_c.uncommittedProposalCount > 0 && m_c.droppedProposalCount > 0)
            return tr("%1 %2", "two sentences").arg(kept, dropped);
        if (m_c.uncommittedProposalCount > 0) return kept;
        if (m_c.droppedProposalCount > 0) return dropped;
        return tr("Earlier leaders can no longer commit anything.");
    }

    CaptionText sync() const {
        const auto& e = m_c.event<trace::SyncChosen>();
        const QString zxid = toQString(e.zxid);
        const int missing = static_cast<int>(e.replayed);
        switch (e.mode) {
            case trace::SyncMode::Diff:
                if (missing == 0)
                    return {(single() ? tr("Node %1 is synchronizing") : tr("Nodes %1 are synchronizing")).arg(nodes()),
                            tr("No commit is missing, so the leader, node %1, sends an empty DIFF.").arg(node()),
                            status()};
                return {tr("Node %1 catches up").arg(nodes()),
                        tr("The leader, node %1, sends it %n write(s) (DIFF).", nullptr, missing).arg(node()),
                        tr("Nothing is removed from its log.")};
            case trace::SyncMode::Trunc:
                return {tr("Node %1 truncates its log to %2").arg(nodes(), zxid),
                        tr("The leader, node %1, does not have the later writes (TRUNC).").arg(node()),
                        tr("Those writes were never committed, unless a majority of disks lost data.")};
            case trace::SyncMode::Snap:
                break;
        }
        return {tr("Node %1 receives a snapshot").arg(nodes()),
                tr("The leader, node %1, sends it the full state as of %2 (SNAP).").arg(node(), zxid),
                tr("Its log is empty, or does not end in the leader's recent log.")};
    }

    CaptionText joined() const {
        if (m_c.previousRole == Role::Observing)
            return {
                (single() ? tr("Node %1 observes node %2") : tr("Nodes %1 observe node %2")).arg(nodes(), otherNode()),
                tr("Observers receive committed writes but do not vote."), status()};
        return {(single() ? tr("Node %1 follows node %2") : tr("Nodes %1 follow node %2")).arg(nodes(), otherNode()),
                status(), synchronizationNote()};
    }

    /// Explains how the new follower's history was replaced, if it was.
    QString synchronizationNote() const {
        constexpr int MaxLookback = 16;
        const Caption* earlier = &m_c;
        for (int i = 0; i < MaxLookback && (earlier = m_index.captions().captionAt(earlier->record.seq - 1)); ++i) {
            if (earlier->kind != CaptionKind::SyncChosen || earlier->nodes.intersect(m_c.nodes).empty()) continue;
            const auto& e = earlier->event<trace::SyncChosen>();
            if (e.mode == trace::SyncMode::Trunc)
                return tr("Node %1 truncated its log to %2, which discarded the later writes.")
                    .arg(toQString(e.learner), toQString(e.zxid));
            if (e.mode == trace::SyncMode::Snap)
                return tr("Node %1 replaced its data with the leader's snapshot.").arg(toQString(e.learner));
            break;
        }
        return tr("A read from a follower can be stale.");
    }

    // --- Writes ----------------------------------------------------------------------------------------------------

    CaptionText proposal() const {
        const auto& e = m_c.event<trace::Proposed>();
        const bool plain = m_membership.weights.empty() && m_membership.groups.empty();
        return {tr("Node %1 proposes a write").arg(node()),
                tr("%1, with zxid %2.").arg(TxnText::describeBriefly(m_tables.txn(e.txn)->body), toQString(e.zxid)),
                plain ? tr("The leader commits the write once %1 of %2 have acknowledged it.")
                            .arg(m_membership.voters.size() / 2 + 1)
                            .arg(voters())
                      : tr("The leader commits the write once a quorum has acknowledged it.")};
    }

    /// Returns whether the caption's node could not reach any other voter.
    bool isIsolated() const {
        if (!m_membership.observers.empty()) return false;  // Only the reachable voters are known.
        NodeSet others = m_c.nodes;
        others.erase(m_c.node);
        return others.empty();
    }

    CaptionText proposalWithoutQuorum() const {
        const tree::Txn& txn = *m_tables.txn(m_c.event<trace::Proposed>().txn);
        const QString write = TxnText::describeBriefly(txn.body);
        return {
            tr("Node %1 cannot commit").arg(node()),
            isIsolated()
                ? tr("It proposes %1 but cannot reach any other node.").arg(write)
                : tr("It proposes %1 but can reach only %2.").arg(write, minorityVotersText(m_c.nodes, m_membership)),
            isUnrequestedClose(txn) ? tr("An expiry has no effect unless it is committed.")
                                    : tr("The client gets no response, but the write may still be committed later.")};
    }

    CaptionText committed() const {
        const auto& e = m_c.event<trace::Committed>();
        const tree::TxnBody& body = m_tables.txn(e.txn)->body;
        if (!m_c.hasQuorum)
            return {tr("Committed without a quorum"),
                    tr("Write %1 was persisted by only %2.")
                        .arg(toQString(e.zxid), minorityVotersText(m_c.nodes, m_membership)),
                    tr("A future leader may lack this write, which violates an invariant.")};
        const QString where = ackSummary(e);
        if (m_c.recordCount > 1)
            return {tr("%n write(s) committed", nullptr, m_c.recordCount),
                    tr("Latest write: %1; %2.").arg(toQString(e.zxid), where), durabilityNote()};
        const QString inOrder = tr("A failed write changes nothing, but is still ordered with all other writes.");
        if (const auto* error = std::get_if<tree::ErrorTxn>(&body))
            return {tr("Write failed"),
                    tr("%1 (%2).").arg(upperFirst(errorReasonText(error->code)), toQString(error->code)), inOrder};
        if (const auto* multi = std::get_if<tree::MultiTxn>(&body); multi && multi->hasFailed())
            return {tr("Write failed"), tr("One operation in the multi failed, so none was applied."), inOrder};
        return {std::holds_alternative<tree::DeleteTxn>(body) ? tr("Deleted") : tr("Committed"),
                tr("%1: %2.").arg(TxnText::describeOutcome(body), where), durabilityNote()};
    }

    /// Describes which voters have acknowledged the write as of the displayed time. If the write is no longer tracked,
    /// describes the voters whose ACKs formed the commit quorum.
    QString ackSummary(const trace::Committed& e) const {
        NodeSet acked = m_c.nodes;
        for (const ProposalState& p : m_index.shownState().zab().proposals())
            if (p.txn == e.txn) acked = p.durablyAckedBy().intersect(m_membership.voters);
        if (acked.size() > 1 && acked == m_membership.allMembers())
            return tr("all %1 nodes acknowledged it").arg(acked.size());
        if (acked.size() == 1) return tr("only node %1 has it on disk").arg(nodeListPhrase(acked));
        return tr("%1 of %2 acknowledged it (%3)").arg(acked.size()).arg(voters()).arg(nodeListPhrase(acked));
    }

    static QString durabilityNote() {
        return tr("Every future leader will have the write unless these disks lose data.");
    }

    CaptionText readServed() const {
        const auto& e = m_c.event<trace::ClientReturn>();
        const QString path = TxnText::elidedPath(m_tables.text(m_c.text));
        const QString why = tr("Reads are served locally by one node, so they can be stale.");
        if (e.error == tree::ErrorCode::NoNode)
            return {tr("Read"), tr("Node %1 does not have %2.").arg(node(), path), why};
        if (e.error != tree::ErrorCode::Ok)
            return {tr("Failed"), tr("%1 (%2).").arg(upperFirst(errorReasonText(e.error)), toQString(e.error)), {}};
        // ClusterState does not know which version an AP store returned.
        if (m_index.shownState().isLeaderless())
            return {tr("Read"), tr("Node %1 responded to a read of %2.").arg(node(), path), status()};
        return {tr("Read"), tr("On node %1, %2.").arg(node(), TxnText::describeValue(path, m_c.data)), why};
    }

    CaptionText writeLost() const {
        const auto describe = [this](trace::TxnRef txn) { return TxnText::describeBriefly(m_tables.txn(txn)->body); };
        // With a larger write quorum, a stored write may never have been acknowledged.
        return {m_index.settings().storeRules.writeQuorum == 1 ? tr("An acknowledged write is lost")
                                                               : tr("A write is lost"),
                tr("Node %1 replaces %2 with %3.")
                    .arg(node(), describe(m_c.lostWrite), describe(m_c.event<trace::VersionStored>().txn)),
                tr("The writes were concurrent, and the later timestamp wins (last-writer-wins).")};
    }

    /// Describes a request that the client abandoned. The text uses the past tense because it may still be shown after
    /// the node finds a leader.
    CaptionText abandoned() const {
        const auto refused = [&](const QString& what) {
            return CaptionText{tr("Refused"), what, joinSentences({tr("It had no effect."), status()})};
        };
        switch (m_c.event<trace::RequestAbandoned>().outcome) {
            case trace::AbandonReason::ServerUnresponsive:
                return refused(tr("Node %1 did not respond.").arg(node()));
            case trace::AbandonReason::NoQuorum:
                if (isIsolated()) return refused(tr("Node %1 could not reach any other node.").arg(node()));
                return refused(
                    tr("Node %1 could reach only %2.").arg(node(), minorityVotersText(m_c.nodes, m_membership)));
            case trace::AbandonReason::NoLeader:
                return refused(tr("Node %1 had no leader.").arg(node()));
            case trace::AbandonReason::OutcomeUnknown:
                break;
        }
        return {tr("Connection loss"), tr("The request to node %1 may or may not have been applied.").arg(node()),
                tr("Outcome unknown. A blind retry could apply a write twice.")};
    }

    CaptionText responsesLost() const {
        return {tr("Connection loss"),
                tr("%n write(s) may or may not have been applied.", nullptr, m_c.pendingWriteCount),
                tr("Node %1 disconnected without responding. Read the znode to check the outcome.").arg(node())};
    }

    // --- Sessions and watches --------------------------------------------------------------------------------------

    /// Returns the name of the session's client for the start of a sentence.
    QString client(SessionId session) const {
        QString name = clientName(session, m_requests);
        if (name.isEmpty()) return tr("Client %1").arg(toQString(session));
        if (name.startsWith(QLatin1String("client "))) name[0] = QLatin1Char('C');
        return name;
    }

    int clients() const { return static_cast<int>(m_c.sessions.size()); }

    CaptionText sessionClosed() const {
        if (m_c.recordCount > 1)
            return {m_c.isSessionExpired ? tr("%n session(s) expired", nullptr, m_c.recordCount)
                                         : tr("%n session(s) closed", nullptr, m_c.recordCount),
                    tr("Their ephemeral znodes were deleted."),
                    m_c.isSessionExpired ? expiryReason() : ephemeralsNote()};
        const tree::Txn& txn = *m_tables.txn(m_c.event<trace::Committed>().txn);
        const auto& deleted = std::get<tree::CloseSessionTxn>(txn.body).paths;
        const QString title =
            (m_c.isSessionExpired ? tr("%1 lost its session", "a client") : tr("%1 closed its session", "a client"))
                .arg(client(txn.session));
        const QString why = m_c.isSessionExpired ? expiryReason() : ephemeralsNote();
        if (deleted.empty() && m_c.isSessionExpired) return {title, tr("It had no ephemeral znodes."), why};
        if (deleted.empty()) return {title, tr("The session ended normally."), tr("It had no ephemeral znodes.")};
        return {title,
                tr("This deleted %n ephemeral znode(s): %1.", nullptr, static_cast<int>(deleted.size()))
                    .arg(pathsText(deleted)),
                why};
    }

    static QString ephemeralsNote() {
        return tr("Every node deletes a session's ephemeral znodes in a single transaction.");
    }

    static QString pathsText(const std::vector<std::string>& paths) {
        constexpr std::size_t MaxPaths = 3;
        QStringList out;
        for (std::size_t i = 0; i < paths.size() && i < MaxPaths; ++i)
            out << TxnText::elidedPath(paths[i]);
        if (paths.size() > MaxPaths) out << QStringLiteral("...");
        return out.join(tr(", "));
    }

    /// Explains why the session expired. The text uses the past tense because it may still be shown after the fault is
    /// healed.
    QString expiryReason() const {
        switch (m_c.expiryCause) {
            case ExpiryCause::ClientSilent:
                break;
            case ExpiryCause::Forced:
                return tr("A command forced the session to expire.");
            case ExpiryCause::NodeDown:
                return tr("The client did not reconnect in time after node %1 crashed.").arg(otherNode());
            case ExpiryCause::NodeFrozen:
                return tr("The client did not reconnect in time after node %1 froze.").arg(otherNode());
            case ExpiryCause::NodePartitioned:
                return tr("Its server, node %1, was partitioned from the leader, node %2.").arg(otherNode(), node());
        }
        return tr("The leader, node %1, got no heartbeat within the session timeout.").arg(node());
    }

    /// The expiry is only proposed. Its commit has a caption of its own.
    CaptionText expired() const {
        const SessionId session = m_c.event<trace::SessionExpired>().session;
        const QString owner = shortSessionName(session, m_requests);
        if (!m_c.hasQuorum)
            return {tr("Node %1 cannot expire a session").arg(node()),
                    tr("It proposes to close the session of %1, but cannot reach a quorum.").arg(owner),
                    tr("An expiry has no effect unless it is committed.")};
        if (m_c.expiryCause == ExpiryCause::Forced)
            return {tr("A command is expiring %1's session", "a client").arg(owner),
                    tr("The leader, node %1, proposes to close it as if it had timed out.").arg(node()),
                    tr("The client may still be running, unaware of the expiry.")};
        return {tr("%1 timed out", "a client").arg(client(session)), expiryReason(),
                tr("The session ends once its expiry is committed. Pending requests have unknown outcomes.")};
    }

    CaptionText moved() const {
        const QString clientLabel = client(m_c.event<trace::SessionOpened>().session);
        QString title = tr("%1 connected to node %2", "a client").arg(clientLabel, node());
        if (m_c.otherNode == m_c.node) title = tr("%1 reconnected to node %2", "a client").arg(clientLabel, node());
        if (m_c.sessions.size() > 1) title = tr("%n client(s) moved to other nodes", nullptr, clients());
        if (m_c.pendingWriteCount > 0)
            return {title,
                    tr("%n write(s) got no response, so the outcome is unknown.", nullptr, m_c.pendingWriteCount),
                    status()};
        return {title, status(), sessionSurvivalNote()};
    }

    /// Returns a note on what survives a reconnect. The note is empty for an AP store, which has neither watches nor
    /// ephemeral znodes.
    QString sessionSurvivalNote() const {
        if (m_index.shownState().isLeaderless()) return {};
        return tr("A session and its ephemeral znodes survive a reconnect. Most clients restore watches.");
    }

    CaptionText clientAdded() const {
        const QString clientLabel =
            capitalizedClientName(toQString(m_tables.text(m_c.text)).section(u' ', 1, 1).toStdString());
        return {tr("%1 connected to node %2", "a client").arg(clientLabel, node()), nodeService(), status()};
    }

    /// Describes how the node serves its clients at the displayed time.
    QString nodeService() const {
        const NodeState& view = m_index.node(m_c.node);
        if (!view.isAlive || view.isFrozen) return tr("Node %1 is not responding.").arg(node());
        if (view.isReadOnly) return tr("Node %1 has no leader and serves only reads.").arg(node());
        if (!view.isServing) return tr("Node %1 has no leader and is not serving clients.").arg(node());
        if (m_index.shownState().isLeaderless())
            return (m_index.shownState().storeRules().isAlwaysAvailable()
                        ? tr("Node %1 responds without contacting other nodes.")
                        : tr("Node %1 responds after contacting other replicas."))
                .arg(node());
        if (view.leader == m_c.node) return tr("Node %1 is the leader and orders all writes.").arg(node());
        return tr("Node %1 serves reads and forwards writes to the leader, node %2.")
            .arg(node(), toQString(view.leader));
    }

    CaptionText watchFired() const {
        const auto& e = m_c.event<trace::WatchFired>();
        const QString path = TxnText::elidedPath(m_tables.text(e.path));
        const QString type = toQString(e.type);
        return {tr("Watch fired on %1").arg(path),
                m_c.sessions.size() == 1
                    ? tr("%1 was notified by node %2 (%3).", "a client").arg(client(e.session), node(), type)
                    : tr("Notified %n client(s) (%1).", nullptr, clients()).arg(type),
                tr("The event carries no data. The client must read again and may miss some changes.")};
    }

    const Caption& m_c;
    const TraceIndex& m_index;
    const Membership& m_membership;
    const trace::Tables& m_tables;
    const RequestTracker& m_requests;
};

}  // namespace

CaptionText captionText(const Caption& caption, const TraceIndex& index, const RequestTracker& requests) {
    if (const auto text = presenterOf(index).captionOf(caption, index)) return *text;
    return CaptionFormatter(caption, index, requests).format();
}

}  // namespace qs::app
