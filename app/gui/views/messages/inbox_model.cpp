#include "app/gui/views/messages/inbox_model.h"

#include <QApplication>

#include "app/gui/ui/style/value_mark.h"
#include "app/model/run/manual_delivery.h"

namespace qs::views {

using namespace Qt::StringLiterals;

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
