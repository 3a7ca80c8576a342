// Presents single-decree Paxos. A card shows what its node has proposed, accepted or learned.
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
    QStringList describeNode(const NodeState& node, const TraceIndex& index) const override {
        const PaxosRules& rules = index.settings().paxosRules;
        const PaxosNodeState& state = index.shownState().paxos().node(node.id);

        QStringList out;
        if (rules.proposers.contains(node.id) && node.isAlive) {
            out << (state.requestedValue.index != 0
                        ? tr("A client requested the value %1.").arg(index.textOf(state.requestedValue))
                        : tr("No client has requested a value."));
            if (state.proposedValue.index != 0) {
                out << tr("Proposing %1 in ballot %2.").arg(index.textOf(state.proposedValue), toQString(state.ballot));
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
                out << tr("Accepted %1 in ballot %2.")
                           .arg(index.textOf(state.acceptedValue), toQString(state.acceptedBallot));
            } else {
                out << tr("No value accepted.");
            }
        }

        if (state.learnedValue.index != 0)
            return out << tr("Learned that %1 was chosen.").arg(index.textOf(state.learnedValue));
        if (node.isAlive && rules.learners.contains(node.id)) out << tr("Has not learned the chosen value yet.");
        return out;
    }

    /// The value of a node with all three roles is the one that it has accepted.
    NodeCardData cardOf(const NodeState& node, const std::string&, const TraceIndex& index) const override {
        const PaxosRules& rules = index.settings().paxosRules;
        const PaxosState& paxos = index.shownState().paxos();
        const PaxosNodeState& state = paxos.node(node.id);

        NodeCardData out;
        const auto show = [&](const QString& subject, trace::TextRef value, const QString& placeholder) {
            out.subject = subject;
            out.placeholder = placeholder;
            if (value.index == 0) return;

            out.value = index.textOf(value);
            out.paxosValueIndex = paxos.indexOf(value);
        };

        const QString ballot = state.ballot ? tr("ballot %1").arg(toQString(state.ballot)) : QString();
        if (!rules.acceptors.contains(node.id)) {
            out.position.label = ballot;
            if (rules.proposers.contains(node.id)) {
                show(tr("proposes"), state.proposedValue, tr("no value yet"));
            } else {
                show(tr("learned"), state.learnedValue, tr("nothing learned"));
            }
            return out;
        }

        if (state.isAcceptedValueUnreadable) {
            out.placeholder = tr("value unreadable");
        } else {
            show(tr("accepted %1:").arg(toQString(state.acceptedBallot)), state.acceptedValue, tr("nothing accepted"));
        }
        out.position =
            promiseField(effectivePromise(index.shownState(), node.id), node.isAlive, bool(state.pendingPromise));
        out.term = state.proposedValue.index == 0 ? ballot : tr("proposes %1").arg(index.textOf(state.proposedValue));
        if (state.learnedValue.index != 0) out.term = tr("learned %1").arg(index.textOf(state.learnedValue));
        return out;
    }

    TxnNotation txnNotation() const override { return TxnNotation::Slot; }
    std::optional<CaptionText> captionOf(const Caption& caption, const TraceIndex& index) const override {
        return paxosCaptionText(caption, index);
    }
    QString statusText(const TraceIndex& index) const override {
        return asSentence(paxosStatus(index.shownState(), index.tables()).text);
    }
    QString termLabel(NodeId proposer, std::uint32_t round) const override {
        return proposer ? tr("ballot %1").arg(toQString(Ballot::of(round, proposer))) : tr("no active proposer");
    }
    SequencePhases sequencePhases() const override {
        return {SequencePhase::None, SequencePhase::None, SequencePhase::Learn};
    }

private:
    using Field = NodeCardData::Field;

    static Field promiseField(Ballot promise, bool isAlive, bool isWriting) {
        if (!promise) return {isAlive ? tr("no promise yet") : tr("no promise on disk")};
        if (!isAlive) return {tr("promise on disk"), toQString(promise)};
        return {isWriting ? tr("writing promise") : tr("promised"), toQString(promise)};
    }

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
