#include "app/znodes/steady_rows.h"

#include <QScrollBar>
#include <QTreeView>
#include <utility>

namespace qs::app {

namespace {

class RowAnchor : public QObject {
public:
    explicit RowAnchor(QTreeView& view) : QObject(&view), m_view(view) {}

    /// Notes the first row in sight, once for all changes of this turn of the event loop.
    void drop() {
        if (m_scrolled > 0) return;
        m_scrolled = m_view.verticalScrollBar()->value();
        if (m_scrolled == 0) return;
        m_first = m_view.indexAt({0, 0});
        QMetaObject::invokeMethod(this, &RowAnchor::restore, Qt::QueuedConnection);  // comes before the paint
    }

private:
    void restore() {
        const QModelIndex first = std::exchange(m_first, {});
        const bool isScrolledSince = std::exchange(m_scrolled, 0) != m_view.verticalScrollBar()->value();
        if (!first.isValid() || isScrolledSince) return;
        const int left = m_view.horizontalScrollBar()->value();
        m_view.scrollTo(first, QAbstractItemView::PositionAtTop);
        m_view.horizontalScrollBar()->setValue(left);
    }

    QTreeView& m_view;
    QPersistentModelIndex m_first;
    int m_scrolled = 0;  ///< value of the scroll bar when m_first was noted; 0: nothing is noted
};

}  // namespace

void setModelWithSteadyRows(QTreeView& view, QAbstractItemModel& model) {
    auto* anchor = new RowAnchor(view);
    QObject::connect(&model, &QAbstractItemModel::rowsAboutToBeInserted, anchor, &RowAnchor::drop);
    QObject::connect(&model, &QAbstractItemModel::rowsAboutToBeRemoved, anchor, &RowAnchor::drop);
    view.setModel(&model);  // last: the view forgets the places of its rows when it hears of a change
}

}  // namespace qs::app
