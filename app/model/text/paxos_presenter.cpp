// Presents single-decree Paxos. Its topology has boxes and ballot tallies of its own instead of cards
// (app/gui/views/topology/paxos_scene.h).
#include <QCoreApplication>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/text/caption_paxos_text.h"
#include "app/model/text/paxos_text.h"
#include "app/model/text/protocol_presenter.h"

namespace qs::model {

namespace {

class PaxosPresenter final : public ProtocolPresenter {
    Q_DECLARE_TR_FUNCTIONS(PaxosPresenter)
public:
    QString nodeDetail(const NodeState&, bool) const override { return {}; }

    QStringList describeNode(const NodeState& node, const TraceIndex& index) const override {
        const PaxosRules& rules = index.settings().paxosRules;
        const PaxosNodeState& state = index.shownState().paxos().node(node.id);
        const auto text = [&index](trace::TextRef value) { return toQString(index.tables().text(value)); };

        QStringList out;
        if (rules.proposers.contains(node.id) && node.isAlive) {
            out << (state.requestedValue.index != 0
                        ? tr("A client requested the value %1.").arg(text(state.requestedValue))
                        : tr("No client has requested a value."));
            if (state.proposedValue.index != 0) {
                out << tr("Proposing %1 in ballot %2.").arg(text(state.proposedValue), toQString(state.ballot));
            } else if (state.ballot) {
                out << tr("Collecting promises for ballot %1.").arg(toQString(state.ballot));
            }
        }

        if (rules.acceptors.contains(node.id)) {
            out << describePromise(effectivePromise(index.shownState(), node.id), node.isAlive,
                                   bool(state.pendingPromise));
            if (state.isAcceptedValueUnreadable) {
                out << tr("The accepted value is unreadable.");
            } else if (state.acceptedValue.index != 0) {
                out << tr("Accepted %1 in ballot %2.").arg(text(state.acceptedValue), toQString(state.acceptedBallot));
            } else {
                out << tr("No value accepted.");
            }
        }

        if (state.learnedValue.index != 0)
            return out << tr("Learned that %1 was chosen.").arg(text(state.learnedValue));
        if (node.isAlive && rules.learners.contains(node.id)) out << tr("Has not learned the chosen value yet.");
        return out;
    }

    NodeCardData cardOf(const NodeState&, const std::string&, const TraceIndex&) const override { return {}; }
    std::optional<ProposalItem> tallyOf(NodeSet, bool, Zxid, const TraceIndex&) const override { return std::nullopt; }
    std::optional<Candidacy> candidacyOf(const NodeState&, const TraceIndex&) const override { return std::nullopt; }
    bool hasLostWrite(Zxid, const TraceIndex&) const override { return false; }
    bool hasOrderedLinks() const override { return false; }
    TxnNotation txnNotation() const override { return TxnNotation::Slot; }
    std::optional<CaptionText> captionOf(const Caption& caption, const TraceIndex& index) const override {
        return paxosCaptionText(caption, index);
    }
    QString statusText(const TraceIndex& index) const override {
        return asSentence(paxosStatus(index.shownState(), index.tables()).text);
    }
    QString termLabel(NodeId proposer, std::uint32_t round) const override {
        return proposer ? tr("ballot %1").arg(toQString(Ballot::of(round, proposer))) : tr("no ballot yet");
    }
    SequencePhases sequencePhases() const override {
        return {SequencePhase::None, SequencePhase::None, SequencePhase::Learn};
    }

private:
    static QString describePromise(Ballot promise, bool isAlive, bool isPersisting) {
        if (!promise) return isAlive ? tr("No promise made yet.") : tr("No promise is stored on disk.");

        const QString ballot = toQString(promise);
        if (!isAlive) return tr("The promise to reject ballots below %1 is stored on disk.").arg(ballot);
        if (!isPersisting) return tr("Promised to reject ballots below %1.").arg(ballot);
        return tr("Promising to reject ballots below %1. The reply is sent once the promise is on disk.").arg(ballot);
    }
};

}  // namespace

const ProtocolPresenter& paxosPresenter() {
    static const PaxosPresenter presenter;
    return presenter;
}

}  // namespace qs::model
