#include "app/gui/views/znodes/browser/row_anchor.h"

#include <QScrollBar>
#include <QTreeView>
#include <utility>

namespace qs::views {

namespace {

class RowAnchor : public QObject {
public:
    explicit RowAnchor(QTreeView& view) : QObject(&view), m_view(view) {}

    /// Records the position of the current row if that row is visible, or else of the first visible row. Runs at most
    /// once per event loop iteration.
    void capture() {
        if (m_scrolled > 0) return;
        m_scrolled = m_view.verticalScrollBar()->value();
        if (m_scrolled == 0) return;

        const QModelIndex current = m_view.currentIndex();
        m_row = m_view.visualRect(current).intersects(m_view.viewport()->rect()) ? current : m_view.indexAt({0, 0});
        m_top = m_view.visualRect(m_row).top();
        QMetaObject::invokeMethod(this, &RowAnchor::restore, Qt::QueuedConnection);  // Runs before the next paint.
    }

private:
    void restore() {
        QScrollBar& bar = *m_view.verticalScrollBar();
        const QModelIndex row = std::exchange(m_row, {});
        // Do not restore the position if the view has been scrolled since the anchor was captured.
        if (std::exchange(m_scrolled, 0) != bar.value()) return;

        const QRect now = m_view.visualRect(row);
        if (now.height() <= 0) return;
        const int step = m_view.verticalScrollMode() == QAbstractItemView::ScrollPerItem ? now.height() : 1;
        bar.setValue(bar.value() + (now.top() - m_top) / step);
    }

    QTreeView& m_view;
    QPersistentModelIndex m_row;
    int m_top = 0;       ///< The top of m_row in viewport coordinates.
    int m_scrolled = 0;  ///< The scroll position when m_row was captured, or 0 if there is no anchor.
};

}  // namespace

void setModelWithRowAnchor(QTreeView& view, QAbstractItemModel& model) {
    auto* anchor = new RowAnchor(view);
    QObject::connect(&model, &QAbstractItemModel::rowsAboutToBeInserted, anchor, &RowAnchor::capture);
    QObject::connect(&model, &QAbstractItemModel::rowsAboutToBeRemoved, anchor, &RowAnchor::capture);
    // Set the model after connecting the anchor, so that the anchor is notified of changes first. The view discards its
    // row positions when it is notified.
    view.setModel(&model);
}

}  // namespace qs::views
