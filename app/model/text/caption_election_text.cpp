#include "app/model/text/caption_election_text.h"

#include <QCoreApplication>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/text/protocol_presenter.h"
#include "app/model/text/rule_text.h"
#include "app/model/text/write_availability_text.h"

namespace qs::model {

namespace {

using trace::Role;

class ElectionCaptions {
    Q_DECLARE_TR_FUNCTIONS(CaptionFormatter)
public:
    ElectionCaptions(const Caption& caption, const TraceIndex& index)
        : m_c(caption), m_index(index), m_membership(index.membership()) {}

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
            default:
                return {};
        }
    }

private:
    QString node() const { return toQString(m_c.node); }
    QString otherNode() const { return toQString(m_c.otherNode); }
    bool single() const { return m_c.nodes.size() == 1; }
    QString nodes() const { return nodeListPhrase(m_c.nodes); }
    QString voters() const { return allVotersText(m_membership); }
    QString status() const { return presenterOf(m_index).statusText(m_index); }
    const ProtocolVariant& variant() const { return m_index.settings().variant; }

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
                return (single() ? tr("It received nothing from node %1 for %2.")
                                 : tr("They received nothing from node %1 for %2."))
                    .arg(otherNode(),
                         durationText(leaderPresenterOf(m_index.settings().protocol).leaderTimeout(limits)));
            case StepDownReason::ConnectionLost:
                return tr("The connection to the leader, node %1, was closed.").arg(otherNode());
            case StepDownReason::SyncTimeout:
                return tr("Syncing with node %1 timed out after %2.")
                    .arg(otherNode(), durationText(limits.initTimeout()));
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
        if (!m_c.otherNode) return tr("There was no previous leader.", "leader");
        return (single() ? tr("It no longer follows node %1.") : tr("They no longer follow node %1.")).arg(otherNode());
    }

    CaptionText stepsDown() const {
        const TimeLimits& limits = m_index.settings().timeLimits;
        QString what = tr("It is now looking for a leader.");
        if (m_c.reason == StepDownReason::QuorumLost) what = tr("It lost contact with a quorum.");
        if (m_c.reason == StepDownReason::NoFollowers)
            what = tr("It failed to sync with a quorum within %1.").arg(durationText(limits.initTimeout()));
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
        if (variant().isOff(Rule::ZabNewestHistory))
            return {title, ruleOffText(Rule::ZabNewestHistory, variant()), status()};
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
        if (!m_c.comparison.loser.leader || variant().isOff(Rule::ZabNewestHistory)) return {title, votes, next};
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
        if (m_c.droppedProposalCount > 0 && variant().isOff(Rule::ZabTruncate))
            return ruleOffText(Rule::ZabTruncate, variant());

        QString kept =
            tr("This commits %n pending write(s) in the leader's log.", nullptr, m_c.uncommittedProposalCount);
        QString dropped =
            tr("%n pending write(s) not in the leader's log will be discarded.", nullptr, m_c.droppedProposalCount);
        if (m_c.uncommittedProposalCount > 0 && m_c.droppedProposalCount > 0)
            return tr("%1 %2", "two sentences").arg(kept, dropped);
        if (m_c.uncommittedProposalCount > 0) return kept;
        if (m_c.droppedProposalCount > 0) return dropped;
        return unlessUnsafe(tr("Earlier leaders can no longer commit anything."), variant());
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
                if (variant().isOff(Rule::ZabTruncate))
                    return {tr("Node %1 is asked to truncate its log to %2").arg(nodes(), zxid),
                            tr("The leader, node %1, does not have the later writes (TRUNC).").arg(node()),
                            ruleOffText(Rule::ZabTruncate, variant())};
                return {tr("Node %1 truncates its log to %2").arg(nodes(), zxid),
                        tr("The leader, node %1, does not have the later writes (TRUNC).").arg(node()),
                        unlessUnsafe(tr("Those writes were never committed, unless a majority of disks lost data."),
                                     variant())};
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
            if (e.mode == trace::SyncMode::Trunc && variant().isOff(Rule::ZabTruncate))
                return ruleOffText(Rule::ZabTruncate, variant());
            if (e.mode == trace::SyncMode::Trunc)
                return tr("Node %1 truncated its log to %2, which discarded the later writes.")
                    .arg(toQString(e.learner), toQString(e.zxid));
            if (e.mode == trace::SyncMode::Snap)
                return tr("Node %1 replaced its data with the leader's snapshot.").arg(toQString(e.learner));
            break;
        }
        return tr("A read from a follower can be stale.");
    }

    const Caption& m_c;
    const TraceIndex& m_index;
    const Membership& m_membership;
};

}  // namespace

CaptionText electionCaptionText(const Caption& caption, const TraceIndex& index) {
    return ElectionCaptions(caption, index).format();
}

}  // namespace qs::model
