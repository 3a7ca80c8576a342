#include "app/model/text/caption_request_text.h"

#include <QCoreApplication>

#include "app/common/strings/formatting.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/clients/client_info.h"
#include "app/model/store/txn_text.h"
#include "app/model/store/znode_text.h"
#include "app/model/text/protocol_presenter.h"
#include "app/model/text/rule_text.h"
#include "app/model/text/write_availability_text.h"

namespace qs::model {

namespace {

QString upperFirst(QString reason) {
    reason[0] = reason.at(0).toUpper();
    return reason;
}

class RequestCaptions {
    Q_DECLARE_TR_FUNCTIONS(CaptionFormatter)
public:
    RequestCaptions(const Caption& caption, const TraceIndex& index)
        : m_c(caption), m_index(index), m_membership(index.membership()), m_tables(index.tables()) {}

    CaptionText format() const {
        switch (m_c.kind) {
            case CaptionKind::FirstProposal:
                return proposal();
            case CaptionKind::ProposalWithoutQuorum:
                return commitsAlone() ? proposal() : proposalWithoutQuorum();
            case CaptionKind::Committed:
                return committed();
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
            case CaptionKind::ResponsesLost:
                return responsesLost();
            default:
                return {};
        }
    }

private:
    QString node() const { return toQString(m_c.node); }
    QString voters() const { return allVotersText(m_membership); }
    QString status() const { return presenterOf(m_index).statusText(m_index); }

    const ProtocolVariant& variant() const { return m_index.settings().variant; }
    bool commitsAlone() const { return variant().isOff(Rule::ZabCommitQuorum); }

    CaptionText proposal() const {
        const auto& e = m_c.event<trace::Proposed>();
        return {tr("Node %1 proposes a write").arg(node()),
                tr("%1, with zxid %2.").arg(TxnText::describeBriefly(m_tables.txn(e.txn)->body), toQString(e.zxid)),
                commitCondition()};
    }

    QString commitCondition() const {
        if (commitsAlone()) return ruleOffText(Rule::ZabCommitQuorum, variant());
        if (!m_membership.weights.empty() || !m_membership.groups.empty())
            return tr("The leader commits the write once a quorum has acknowledged it.");
        return tr("The leader commits the write once %1 of %2 have acknowledged it.")
            .arg(m_membership.voters.size() / 2 + 1)
            .arg(voters());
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
            analysis::isUnrequestedClose(txn)
                ? tr("An expiry has no effect unless it is committed.")
                : tr("The client gets no response, but the write may still be committed later.")};
    }

    CaptionText committed() const {
        const auto& e = m_c.event<trace::Committed>();
        const tree::TxnBody& body = m_tables.txn(e.txn)->body;
        if (!m_c.hasQuorum && commitsAlone()) return committedEarly(e);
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

    CaptionText committedEarly(const trace::Committed& e) const {
        const bool isAlone = m_c.nodes == NodeSet::of(m_c.node);
        const QString title = isAlone ? tr("Node %1 commits %2 alone") : tr("Node %1 commits %2 without a quorum");
        return {title.arg(node(), toQString(e.zxid)),
                tr("Rule %1 would have made it wait for ACKs from a quorum.")
                    .arg(numberOf(Rule::ZabCommitQuorum, variant())),
                tr("A future leader may lack this write, which violates an invariant.")};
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

    QString durabilityNote() const {
        return unlessUnsafe(tr("Every future leader will have the write unless these disks lose data."), variant());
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

    const Caption& m_c;
    const TraceIndex& m_index;
    const Membership& m_membership;
    const trace::Tables& m_tables;
};

}  // namespace

CaptionText requestCaptionText(const Caption& caption, const TraceIndex& index) {
    return RequestCaptions(caption, index).format();
}

}  // namespace qs::model
