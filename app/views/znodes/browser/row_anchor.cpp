#include "app/views/znodes/browser/row_anchor.h"

#include <QScrollBar>
#include <QTreeView>
#include <utility>

namespace qs::app {

namespace {

class RowAnchor : public QObject {
public:
    explicit RowAnchor(QTreeView& view) : QObject(&view), m_view(view) {}

    /// Notes the chosen row if it is in sight, else the first one that is, once for all changes of this turn of the
    /// event loop.
    void capture() {
        if (m_scrolled > 0) return;
        m_scrolled = m_view.verticalScrollBar()->value();
        if (m_scrolled == 0) return;
        const QModelIndex current = m_view.currentIndex();
        m_row = m_view.visualRect(current).intersects(m_view.viewport()->rect()) ? current : m_view.indexAt({0, 0});
        m_top = m_view.visualRect(m_row).top();
        QMetaObject::invokeMethod(this, &RowAnchor::restore, Qt::QueuedConnection);  // comes before the paint
    }

private:
    void restore() {
        QScrollBar& bar = *m_view.verticalScrollBar();
        const QModelIndex row = std::exchange(m_row, {});
        if (std::exchange(m_scrolled, 0) != bar.value()) return;  // something has scrolled since, on purpose
        const QRect now = m_view.visualRect(row);
        if (now.height() <= 0) return;
        const int step = m_view.verticalScrollMode() == QAbstractItemView::ScrollPerItem ? now.height() : 1;
        bar.setValue(bar.value() + (now.top() - m_top) / step);
    }

    QTreeView& m_view;
    QPersistentModelIndex m_row;
    int m_top = 0;       ///< of m_row, in pixels of the viewport
    int m_scrolled = 0;  ///< value of the scroll bar when m_row was noted; 0: nothing is noted
};

}  // namespace

void setModelWithRowAnchor(QTreeView& view, QAbstractItemModel& model) {
    auto* anchor = new RowAnchor(view);
    QObject::connect(&model, &QAbstractItemModel::rowsAboutToBeInserted, anchor, &RowAnchor::capture);
    QObject::connect(&model, &QAbstractItemModel::rowsAboutToBeRemoved, anchor, &RowAnchor::capture);
    view.setModel(&model);  // last: the view forgets the places of its rows when it hears of a change
}

}  // namespace qs::app
