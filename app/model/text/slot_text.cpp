#include "app/model/text/slot_text.h"

#include <QCoreApplication>

#include "app/common/strings/formatting.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/model/store/txn_text.h"
#include "app/model/text/caption_formatter.h"
#include "app/model/text/write_availability_text.h"

namespace qs::model {

namespace {

class SlotText : CaptionFormatter {
    Q_DECLARE_TR_FUNCTIONS(SlotText)
public:
    using CaptionFormatter::CaptionFormatter;

    std::optional<CaptionText> format() const {
        if (m_caption.is<caption::SlotStep>()) return step();
        if (const auto* proposed = m_caption.as<caption::Proposed>()) return proposal(*proposed);
        if (const auto* committed = m_caption.as<caption::Committed>()) return chosen(committed->ackedBy);

        if (const auto* found = m_caption.as<caption::LeaderFound>())
            return {{tr("Node %1 found a leader").arg(node()),
                     tr("It has heard from node %1.").arg(toQString(found->leader)), status()}};
        if (m_caption.is<caption::Restarted>() && isSingleNode())
            return {{tr("Node %1 restarted").arg(node()),
                     tr("It does not know which of its stored votes were chosen, so it must ask first."), status()}};
        return std::nullopt;
    }

private:
    CaptionText step() const {
        if (const auto* started = trace::as<trace::BallotStarted>(m_record))
            return {tr("Node %1 starts ballot %2").arg(node(), toQString(started->ballot)),
                    tr("A quorum has no leader. This node runs phase 1 once for all open slots."),
                    tr("Any node may become the leader, even one that lacks some entries.")};

        if (const auto* promised = trace::as<trace::BallotPromised>(m_record))
            return {(isSingleNode() ? tr("Node %1 promises ballot %2") : tr("Nodes %1 promise ballot %2"))
                        .arg(nodes(), toQString(promised->ballot)),
                    tr("A promise reports the node's vote in every open slot."),
                    tr("Once a quorum has promised, no lower ballot can choose anything new.")};

        if (const auto* abandoned = trace::as<trace::BallotAbandoned>(m_record))
            return {tr("Node %1 abandons ballot %2").arg(node(), toQString(abandoned->ballot)),
                    tr("Node %1 has seen the higher ballot %2.")
                        .arg(toQString(abandoned->by), toQString(abandoned->promised)),
                    status()};

        if (const auto* executed = trace::as<trace::SlotExecuted>(m_record))
            return {tr("Slot %1 is skipped").arg(executed->slot),
                    executed->kind == trace::EntryKind::Request
                        ? tr("Its request is a duplicate or is out of order, so it has no effect.")
                        : tr("The leader's decision in this slot is out of date, so it has no effect."),
                    guarantee(tr("Every node skips the same slots, so their data stays identical."))};

        if (const auto* sent = trace::as<trace::MessageSent>(m_record)) return catchUp(*sent);
        return leadership(event<trace::RoleChanged>());
    }

    CaptionText leadership(const trace::RoleChanged& e) const {
        const QString ballot = toQString(Ballot::of(e.epoch.value, e.leader));
        if (e.phase == trace::Phase::Accept)
            return {tr("Node %1 leads ballot %2").arg(node(), ballot),
                    tr("Its \"leads\" entry is chosen, and so is every slot before it."),
                    tr("From now on, each request needs only phase 2.")};

        const SlotNodeState& leader = m_log.node(m_node);
        QString what = tr("The promises report no open slots, so it proposes only a \"leads\" entry.");
        if (leader.adoptedCount > 0) what = tr("It proposes %n reported entry(s) again.", nullptr, leader.adoptedCount);
        if (leader.gapCount > 0)
            what = tr("%1 %2", "two sentences")
                       .arg(what, tr("It fills %n gap(s) with a no-op.", nullptr, leader.gapCount));

        return {tr("Node %1 has a quorum of promises").arg(node()), what,
                leader.adoptedCount > 0
                    ? tr("A reported entry may already be chosen, so the leader must keep it.")
                    : unlessSuperseded(tr("It accepts requests once that entry is chosen."), m_node, m_state)};
    }

    CaptionText catchUp(const trace::MessageSent& sent) const {
        const trace::SentSlot& content = *sent.slot();
        return {tr("Node %1 catches up").arg(toQString(sent.to)),
                sent.kind == MessageKind::Snapshot
                    ? tr("Node %1 sends it a snapshot of the state after slot %2.").arg(node()).arg(content.slot)
                    : tr("Node %1 sends it %n chosen entry(s), starting at slot %2.", nullptr,
                         static_cast<int>(content.count))
                          .arg(node())
                          .arg(content.slot),
                guarantee(tr("A node executes only entries that it knows to be chosen."))};
    }

    CaptionText proposal(const caption::Proposed& proposed) const {
        const auto& e = event<trace::SlotProposed>();
        const QString entry = slotEntrySummary(e.label, m_tables);
        if (!proposed.reachesQuorum)
            return {tr("Node %1 cannot get slot %2 chosen").arg(node()).arg(e.slot),
                    tr("It proposes %1 but can reach only %2.")
                        .arg(entry, minorityVotersText(proposed.reachableVoters, m_membership)),
                    e.kind == trace::EntryKind::Request
                        ? tr("The client gets no response, but the write may still be chosen later.")
                        : tr("The entry has no effect unless it is chosen.")};

        return {tr("Node %1 proposes slot %2").arg(node()).arg(e.slot),
                tr("%1, in ballot %2.").arg(entry, toQString(e.ballot)),
                unlessSuperseded(tr("The entry is chosen once a quorum has accepted it."), m_node, m_state)};
    }

    /// Returns nullopt for a failed write, which is described as for ZAB.
    std::optional<CaptionText> chosen(NodeSet acceptors) const {
        const auto& e = event<trace::Committed>();
        const tree::TxnBody& body = m_tables.txn(e.txn)->body;
        if (m_caption.as<caption::Committed>()->failedCount > 0) return std::nullopt;

        // The votes that arrived after the decision are included, as in the tally.
        const SlotProposal* vote = m_log.voteOf(m_node, e.zxid.value);
        if (vote && vote->ballot.proposer() == m_node) acceptors = acceptors.unite(vote->acknowledgedBy());

        const QString who = tr("%1 of %2 accepted it (%3)")
                                .arg(acceptors.size())
                                .arg(allVotersText(m_membership))
                                .arg(nodeListPhrase(acceptors));
        const QString why = guarantee(tr("Any two quorums overlap, so every future leader will find this entry."));
        if (m_caption.recordCount > 1)
            return {{tr("%n write(s) chosen", nullptr, m_caption.recordCount),
                     tr("The latest is in slot %1; %2.").arg(e.zxid.value).arg(who), why}};
        return {
            {tr("Slot %1 is chosen").arg(e.zxid.value), tr("%1: %2.").arg(TxnText::describeOutcome(body), who), why}};
    }

    const SlotState& m_log = *m_state.slotLog();
};

}  // namespace

std::optional<CaptionText> slotCaptionText(const Caption& caption, const TraceIndex& index) {
    return SlotText(caption, index).format();
}

QString slotEntrySummary(trace::TextRef label, const trace::Tables& tables) {
    constexpr qsizetype MaxLength = 80;
    const QString text = abbreviated(toQString(tables.text(label)), MaxLength);
    if (text == u"createSession") return TxnText::summarize(tree::CreateSessionTxn{});
    if (text == u"closeSession") return TxnText::summarize(tree::CloseSessionTxn{});
    if (text == u"resumeSession") return SlotText::tr("resume session");
    if (text == u"expireSession") return SlotText::tr("expire session");
    return text.startsWith(u"create /") || text.startsWith(u"setData /") ? text.section(u' ', 1) : text;
}

QString slotMessageDetail(MessageKind kind, const trace::SentSlot& content, const trace::Tables& tables) {
    if (const Text& fields = tables.translatableText(content.label); fields.phrase != Phrase{})
        return translated(fields);

    using enum MessageKind;
    const QString ballot = toQString(content.ballot);
    const QString slot = QString::number(content.slot);
    const int count = static_cast<int>(content.count);

    if (kind == Forward) return slotEntrySummary(content.label, tables);
    if (kind == Prepare) return SlotText::tr("%1, from slot %2").arg(ballot, slot);
    if (kind == Promise) return SlotText::tr("%1, reports %n vote(s)", nullptr, count).arg(ballot);
    if (kind == Reject) return SlotText::tr("has seen ballot %1").arg(ballot);
    if (kind == Accept)
        return SlotText::tr("slot %1 in %2: %3").arg(slot, ballot, slotEntrySummary(content.label, tables));
    if (kind == Accepted) return SlotText::tr("slot %1 in %2").arg(slot, ballot);
    if (kind == Chosen || kind == Snapshot) return SlotText::tr("up to slot %1").arg(slot);
    if (kind == Ask) return SlotText::tr("from slot %1").arg(slot);
    if (kind == Entries) return SlotText::tr("%n slot(s), from %1", nullptr, count).arg(slot);
    return {};
}

}  // namespace qs::model
