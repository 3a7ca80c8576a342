#include "app/views/history/txn_log/grid_painter.h"

#include <QPainter>
#include <QStaticText>
#include <algorithm>

#include "app/model/store/text.h"
#include "app/model/store/txn_text.h"
#include "app/model/text/role_text.h"
#include "app/ui/style/fonts.h"
#include "app/ui/style/paint_cache.h"
#include "app/views/common/message_style.h"

namespace qs::app {

namespace {

constexpr int CellPadding = 5;
constexpr int MinLabeledCellWidth = 24;  ///< Narrower cells are plain bars.

QStaticText plainStaticText(const QString& text, const QFont& font) {
    QStaticText out(text);
    out.setTextFormat(Qt::PlainText);
    out.prepare({}, font);
    return out;
}

/// In a narrow cell, the height of the bar tells the states apart.
void paintCellBar(QPainter& p, CellState state, QRectF box, const Theme& theme) {
    if (state == CellState::Truncated) box.adjust(0, box.height() * 0.4, 0, -box.height() * 0.4);
    if (state < CellState::Committed) box.setTop(box.bottom() - box.height() * static_cast<int>(state) / 4);
    p.fillRect(box, state == CellState::Committed   ? theme.commit
                    : state == CellState::Truncated ? theme.statusError
                                                    : theme.proposal);
}

}  // namespace

QColor paintCellFrame(QPainter& p, CellState state, const QRectF& box, const Theme& theme) {
    const bool isPending = state != CellState::Committed && state != CellState::Truncated;
    const QColor color = isPending                       ? theme.proposal
                         : state == CellState::Committed ? theme.statusOk
                                                         : theme.statusError;
    paintCached(p, box, qHashMulti(0, static_cast<int>(state), color.rgba()), [&](QPainter& cache, const QRectF& at) {
        QPen outline(color, state == CellState::Truncated ? 1 : 1.3);
        if (state == CellState::InFlight || state == CellState::Unsynced) outline.setDashPattern({3, 2});
        cache.setPen(state == CellState::Committed ? QPen(Qt::NoPen) : outline);
        QColor fill = color;
        fill.setAlpha(state == CellState::Committed ? 58 : state == CellState::Unsynced ? 44 : 0);
        cache.setBrush(fill.alpha() == 0 ? QBrush() : QBrush(fill));
        cache.drawRoundedRect(at, 3, 3);
        if (state == CellState::Truncated)
            cache.drawLine(QLineF(at.left(), at.center().y(), at.right(), at.center().y()));
    });
    return state == CellState::Committed ? theme.text : color;
}

void paintCommitMark(QPainter& p, const QRectF& cell, const Theme& theme) {
    const QPointF top(cell.right(), cell.top() + 1);
    p.fillRect(QRectF(top.x() - 1, top.y(), 2, cell.height() - 2), theme.text);
    paintArrowhead(p, top + QPointF(0, 2.5), M_PI_2, 5, theme.text);
}

GridPainter::GridPainter(const TraceIndex& index, const TxnLogIndex& logIndex, const GridGeometry& grid,
                         const Theme& theme)
    : m_index(index),
      m_logIndex(logIndex),
      m_snapshot(index, logIndex),
      m_grid(grid),
      m_theme(theme),
      m_font(uiFont(FontSize::Small)),
      m_boldFont(uiFont(FontSize::Small, true)) {}

std::vector<EpochHeader> GridPainter::epochHeaders() const {
    const QFontMetrics metrics(m_font);
    const auto epochAt = [this](std::size_t column) { return m_index.tables().zxid(txnAt(column)).epoch(); };
    std::vector<EpochHeader> out;
    const auto [first, last] = m_grid.visibleColumns();
    for (std::size_t begin = first, end = first; begin < last; begin = end) {
        while (end < last && epochAt(end) == epochAt(begin))
            ++end;
        if (!m_logIndex.isKnownAt(txnAt(begin), m_index.shownState().seq())) continue;
        EpochHeader head{epochAt(begin), m_grid.headerRect(begin, end), {}};
        QStringList labels{tr("Epoch %1").arg(head.epoch.value), QString::number(head.epoch.value)};
        if (const std::uint64_t proposed = m_index.records().proposalSeqOf(txnAt(begin)))
            labels.prepend(
                tr("Epoch %1, led by node %2").arg(head.epoch.value).arg(m_index.records().at(proposed).node.value));
        const int available =
            end == m_logIndex.columns().size() ? m_grid.viewport.width() - head.rect.x() : head.rect.width();
        const auto label = std::ranges::find_if(labels, [&](const QString& each) {
            return metrics.horizontalAdvance(each) + 2 * CellPadding <= available;
        });
        if (label != labels.end()) head.label = *label;
        out.push_back(head);
    }
    return out;
}

void GridPainter::paintColumns(QPainter& p) const {
    p.fillRect(QRect({}, m_grid.viewport), m_theme.surface);
    p.setFont(m_font);
    p.setPen(m_theme.mutedText);
    for (const EpochHeader& head : epochHeaders()) {
        p.drawText(head.rect.adjusted(3, 0, 0, -1), Qt::AlignVCenter | Qt::TextDontClip, head.label);
        p.fillRect(QRect(head.rect.x() + 3, head.rect.bottom() - 1, std::max(0, head.rect.width() - 6), 1),
                   m_theme.controlBorder);
    }
    p.setClipRect(m_grid.bodyRect().adjusted(0, 0, CellPadding, 0));
    p.setRenderHint(QPainter::Antialiasing);
    const auto [first, last] = m_grid.visibleColumns();
    for (std::size_t column = first; column < last; ++column)
        paintColumn(p, column);
    for (std::size_t row = 0; row < m_grid.rowCount; ++row)
        if (const auto column = m_logIndex.columnOf(m_snapshot.node(row).lastCommittedTxn))
            paintCommitMark(p, m_grid.cellRect({row, *column}), m_theme);
}

/// All cells of a column have the same text, so the text is laid out once.
void GridPainter::paintColumn(QPainter& p, std::size_t column) const {
    const trace::TxnRef txn = txnAt(column);
    const bool isLabeled = m_grid.metrics.cellWidth >= MinLabeledCellWidth;
    QStaticText zxid;
    QStaticText content;
    int contentX = 0;
    if (isLabeled) {
        const int width = m_grid.metrics.cellWidth - 2 * CellPadding - 5;
        const QFontMetrics bold(m_boldFont);
        zxid =
            plainStaticText(bold.elidedText(toQString(m_index.tables().zxid(txn)), Qt::ElideLeft, width), m_boldFont);
        contentX = bold.horizontalAdvance(zxid.text()) + CellPadding;
        if (width - contentX > MinLabeledCellWidth)
            content =
                plainStaticText(QFontMetrics(m_font).elidedText(TxnText::summarize(m_index.tables().txn(txn)->body),
                                                                Qt::ElideMiddle, width - contentX),
                                m_font);
    }
    for (std::size_t row = 0; row < m_grid.rowCount; ++row) {
        const CellState state = m_snapshot.cellState(row, txn);
        if (state == CellState::Absent) continue;
        const QRectF cell = m_grid.cellRect({row, column});
        if (!isLabeled) {
            paintCellBar(p, state, cell.adjusted(0, 2, -1, -2), m_theme);
            continue;
        }
        const QRectF box = cell.adjusted(3.5, 1.5, -3.5, -1.5);
        p.setPen(paintCellFrame(p, state, box, m_theme));
        p.setFont(m_boldFont);
        const QPointF start(box.left() + CellPadding, box.center().y());
        p.drawStaticText(start - QPointF(0, zxid.size().height() / 2), zxid);
        p.setFont(m_font);
        p.drawStaticText(start + QPointF(contentX, -content.size().height() / 2), content);
    }
}

void GridPainter::paintCurrentCell(QPainter& p, GridCell current, bool hasFocus) const {
    p.setPen(QPen(m_theme.accent, hasFocus ? 2 : 1));
    p.setBrush(Qt::NoBrush);
    p.drawRoundedRect(QRectF(m_grid.cellRect(current)).adjusted(1.5, 0.5, -1.5, -0.5), 4, 4);
}

void GridPainter::paintRowLabels(QPainter& p, NodeId selected) const {
    const QRect body = m_grid.bodyRect();
    p.setClipRect(QRect(0, body.y(), m_grid.viewport.width(), body.height()));
    const bool hasColumns = m_logIndex.columnCountAt(m_index.shownState().seq()) > 0;
    const int statusX = body.x() + std::min(body.width(), m_grid.contentWidth() - m_grid.scrollX) + 3 * CellPadding;
    for (std::size_t row = 0; row < m_grid.rowCount; ++row) {
        const NodeState& node = m_snapshot.node(row);
        const QRect cell = m_grid.cellRect({row, 0});
        const QRect box(0, cell.y(), body.x(), cell.height());
        if (node.id == selected) p.fillRect(box, m_theme.selectionBackground);
        const QColor color =
            node.isFrozen ? m_theme.frozenNode : colorOf(node.isAlive ? node.zab.role : trace::Role::Down, m_theme);
        const QRect badge(scaled(16), box.y() + 1, box.height() - 2, box.height() - 2);
        paintNodeBadge(p, badge, QString::number(node.id.value), color, m_theme);
        p.setFont(m_boldFont);
        p.setPen(color);
        drawTextLine(p, box.adjusted(badge.right() + CellPadding + 2, 0, 0, 0), roleText(node), Qt::ElideNone);
        const QRect status(statusX, cell.y(), m_grid.viewport.width() - statusX, cell.height());
        const QString text = hasColumns ? m_snapshot.statusText(row) : QString();
        p.setFont(m_font);
        p.setPen(m_theme.mutedText);
        // Without this note, a log that ends before the visible columns would look empty.
        const auto lastColumn = m_logIndex.columnOf(node.lastLoggedTxn);
        if (lastColumn && *lastColumn < m_grid.visibleColumns().first)
            p.drawText(QRect(body.x() + CellPadding, cell.y(), body.width(), cell.height()), Qt::AlignVCenter,
                       tr("\u2190 Log ends at %1").arg(toQString(m_index.tables().zxid(node.lastLoggedTxn))));
        if (status.width() > scaled(100)) drawTextLine(p, status, text, Qt::ElideRight);
    }
    p.setClipping(false);
}

}  // namespace qs::app
