#include "app/gui/views/messages/inbox_model.h"

#include <QApplication>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/value_mark.h"
#include "app/model/run/manual_delivery.h"
#include "app/model/store/txn_text.h"
#include "app/model/text/paxos_text.h"
#include "app/model/text/slot_text.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

/// Describes the item, such as "PROPOSAL 1:5 create /a", "vote for 3, round 2" or "timer syncLimit".
QString inboxItemText(const InboxItem& item, const model::TraceIndex& index) {
    if (item.isTimer()) {
        if (typeOf(item.timerKind).purpose == TimerPurpose::Retransmission) return InboxModel::tr("timer: resend");
        return InboxModel::tr("timer %1").arg(toQString(item.timerKind));
    }

    const trace::MessageSent& message = item.message;
    if (const auto* vote = message.vote()) {
        if (vote->senderRole != trace::Role::Looking)
            return InboxModel::tr("node %1 already leads").arg(vote->voteFor.value);
        return vote->voteFor ? InboxModel::tr("vote for %1, round %2").arg(toQString(vote->voteFor)).arg(vote->round)
                             : InboxModel::tr("leader query");
    }
    if (const auto* ballot = message.ballot()) return model::ballotMessageText(message.kind, *ballot, index.tables());

    QString out = toQString(message.kind);
    if (message.slot())
        return (out + u' ' + model::slotMessageDetail(message.kind, *message.slot(), index.tables())).trimmed();
    if (message.zxid() != Zxid{}) out += u' ' + toQString(formatPosition(index.settings().protocol, message.zxid()));
    if (message.txn()) out += u' ' + model::TxnText::describe(index.tables().txn(message.txn())->body);
    return out;
}

/// Returns the sender and receiver of a message, such as "P2→A2", or the node of a timer.
QString inboxRouteText(const InboxItem& item, const model::TraceIndex& index) {
    const QString node = index.nameOf(item.node);
    return item.isTimer() ? node : index.nameOf(item.sender) + u'→' + node;
}

/// Describes the item's state, such as "0.006 s left".
QString inboxStateText(const InboxItem& item, VirtualTime now) {
    using enum InboxItem::State;
    const VirtualTime left{std::max<std::int64_t>(item.dueTime.us - now.us, 0)};
    switch (item.state) {
        case InFlight:
        case QueuedInFlight:
            return InboxModel::tr("%1 left").arg(toQString(left));
        case ArrivedAtFrozenNode:
            return InboxModel::tr("unread: frozen");
        case Held:
            return InboxModel::tr("held");
        case QueuedBehindHeld:
            return InboxModel::tr("queued");
        case OnCutLink:
            return InboxModel::tr("link is cut");
        case TimerRunning:
            return left.us > 0 ? InboxModel::tr("%1 left").arg(toQString(left)) : InboxModel::tr("reset");
        case TimerHeld:
            return left.us > 0 ? InboxModel::tr("held, %1 left").arg(toQString(left)) : InboxModel::tr("held");
    }
    return {};
}

}  // namespace

InboxModel::InboxModel(const model::TraceIndex& index, const model::ViewState& view, QObject* parent)
    : RowModel({tr("Node"), tr("Pending"), tr("State")}, parent), m_index(index), m_view(view) {}

void InboxModel::refresh(bool isManual) {
    const model::InFlightMessage* next = model::nextToDeliver(m_index.shownState(), m_view.selectedRecord());
    m_nextSent = isManual && next ? next->sentSeq : 0;
    setRows(inboxOf(m_index, m_view));
}

QModelIndex InboxModel::indexOf(std::uint64_t sent) const {
    if (sent == 0) return {};
    return index(static_cast<int>(std::ranges::find(rows(), sent, &InboxItem::sentSeq) - rows().begin()), 0);
}

int InboxModel::messageRowCount() const {
    return static_cast<int>(std::ranges::find_if(rows(), &InboxItem::isTimer) - rows().begin());
}

QVariant InboxModel::valueMarkerOf(const InboxItem& item) const {
    const trace::SentBallot* ballot = item.message.ballot();
    if (!ballot || ballot->value.index == 0) return {};

    constexpr int Side = 64;  // The view scales the icon down.
    QPixmap marker(Side, Side);
    marker.fill(Qt::transparent);

    const int number = m_index.shownState().paxos().indexOf(ballot->value);
    QPainter painter(&marker);
    painter.setRenderHint(QPainter::Antialiasing);
    ui::paintValueMarker(painter, number, QRectF(marker.rect()).center(), Side / 3.0,
                         ui::valueColor(number, ui::themeOf(QApplication::palette())));
    painter.end();
    return QIcon(marker);
}

QVariant InboxModel::data(const QModelIndex& index, int role) const {
    const InboxItem* item = rowAt(index);
    if (!item) return {};

    if (role == Qt::DecorationRole && index.column() == ItemColumn) return valueMarkerOf(*item);
    if (role == Qt::FontRole && !item->isTimer() && item->sentSeq == m_nextSent) {
        QFont bold;
        bold.setBold(true);
        return bold;
    }
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole) return {};

    if (index.column() == RouteColumn) return inboxRouteText(*item, m_index);
    if (index.column() == StateColumn) return inboxStateText(*item, m_index.now());
    const QString text = inboxItemText(*item, m_index);
    return item->repeatCount > 1 ? u"%1 ×%2"_s.arg(text, QString::number(item->repeatCount)) : text;
}

}  // namespace qs::views
