// Presents the AP store, whose servers have versions with timestamps instead of a log.
#include <QCoreApplication>

#include "app/model/store/txn_text.h"
#include "app/model/text/protocol_presenter.h"
#include "app/model/text/write_availability_text.h"

namespace qs::model {

namespace {

class EventualPresenter final : public ProtocolPresenter {
    Q_DECLARE_TR_FUNCTIONS(EventualPresenter)
public:
    QStringList describeNode(const NodeState& node, const TraceIndex&) const override {
        if (!node.isRunning()) return {};
        return {tr("Node %1 serves clients without a leader.").arg(node.id.value)};
    }

    /// Shows the timestamp of the newest version, because timestamps decide conflicts under last-writer-wins.
    NodeCardData cardOf(const NodeState& node, const std::string& path, const TraceIndex& index) const override {
        NodeCardData out = cardAbout(path);
        const std::vector<StoredVersion>* versions = node.versions.find(path);
        if (!versions) return out;

        const tree::Txn* newest = nullptr;
        QStringList values;
        for (const StoredVersion& version : *versions) {
            const tree::Txn& txn = *index.tables().txn(version.txn);
            if (!newest || txn.timeMs >= newest->timeMs) newest = &txn;
            if (!std::holds_alternative<tree::DeleteTxn>(txn.body))
                values << TxnText::describeData(tree::dataOf(txn.body));
        }

        // The epoch field of a version's zxid holds the server that accepted the write.
        out.remark = {tr("via", "a node"), QString::number(newest->zxid.epoch().value)};
        out.position = {tr("written at"), TxnText::timestampText(*newest)};
        out.value = values.join(u" | ");
        out.isValueNew = index.now() - versions->back().storedAt < NewValueDuration;
        return out;
    }

    bool hasOrderedLinks() const override { return true; }
    TxnNotation txnNotation() const override { return TxnNotation::Version; }
    QString statusText(const TraceIndex& index) const override { return writeAvailabilityText(index); }
    QString termLabel(NodeId, std::uint32_t) const override { return tr("leaderless"); }
    SequencePhases sequencePhases() const override {
        return {SequencePhase::None, SequencePhase::None, SequencePhase::None};
    }
};

}  // namespace

const ProtocolPresenter& eventualPresenter() {
    static const EventualPresenter presenter;
    return presenter;
}

}  // namespace qs::model
