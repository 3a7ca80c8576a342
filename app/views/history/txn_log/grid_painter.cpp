#include "app/views/history/txn_log/grid_painter.h"

#include <algorithm>

#include "app/model/store/text.h"
#include "app/model/text/role_text.h"
#include "app/views/common/message_style.h"
#include "app/views/history/txn_log/log_grid_text.h"

namespace qs::app {

namespace {

constexpr int BandHeight = 3;  ///< Height of the band below the zxids that marks committed transactions.
constexpr int EpochGap = 4;    ///< Padding on both sides of an epoch heading.
/// Opacity of the transactions that create sessions. These transactions are dimmed because the user did not explicitly
/// request them.
constexpr qreal DimmedOpacity = 0.3;

}  // namespace

void GridPainter::paintColumns(QPainter& p, CellGlyphs& glyphs) const {
    p.fillRect(QRect({}, m_grid.viewport), m_theme.surface);
    p.setClipRect(QRect(m_grid.bodyRect().x(), 0, m_grid.bodyRect().width(), m_grid.viewport.height()));
    paintRows(p);
    paintColumnHeaders(p);
    p.setClipRect(m_grid.bodyRect());
    paintCells(p, glyphs);
}

/// Shades alternate epochs and draws the row separators.
void GridPainter::paintRows(QPainter& p) const {
    const QRect body = m_grid.bodyRect();
    const auto [first, last] = m_grid.visibleColumns();
    for (std::size_t column = first; column < last; ++column) {
        if (m_index.tables().zxid(txnAt(column)).epoch().value % 2 != 0) continue;
        const QRect cell = m_grid.cellRect({0, column});
        p.fillRect(QRect(cell.x(), 0, cell.width(), body.y() + body.height()), m_theme.raisedSurface);
    }
    p.setPen(m_theme.gridLine);
    for (std::size_t row = 0; row <= m_grid.rowCount; ++row) {
        const int y = m_grid.cellRect({row, 0}).y();
        if (y >= body.y()) p.drawLine(body.x(), y, m_grid.viewport.width(), y);
    }
}

std::vector<EpochHeader> GridPainter::epochHeaders() const {
    const QFontMetrics metrics(m_font);
    const auto epochAt = [this](std::size_t column) { return m_index.tables().zxid(txnAt(column)).epoch(); };
    std::vector<EpochHeader> out;
    const auto [first, last] = m_grid.visibleColumns();
    for (std::size_t begin = first, end = first; begin < last; begin = end) {
        while (end < last && epochAt(end) == epochAt(begin))
            ++end;
        EpochHeader head{epochAt(begin),
                         m_grid.headerRect(begin, end),
                         {},
                         m_logIndex.isKnownAt(txnAt(begin), m_index.shownState().seq())};
        for (const QString& label : {tr("epoch %1").arg(head.epoch.value), QString::number(head.epoch.value)}) {
            const int available =
                end == m_logIndex.columns().size() ? m_grid.viewport.width() - head.rect.x() : head.rect.width();
            if (metrics.horizontalAdvance(label) + 2 * EpochGap > available) continue;
            head.label = label;
            break;
        }
        out.push_back(head);
    }
    return out;
}

/// Draws a separator at the start of each epoch, so that it is clear which columns a heading belongs to.
void GridPainter::paintEpochs(QPainter& p) const {
    const QFontMetrics metrics(m_font);
    for (const EpochHeader& head : epochHeaders()) {
        p.setPen(m_theme.border);
        if (head.rect.x() > m_grid.bodyRect().x())
            p.drawLine(head.rect.x(), 0, head.rect.x(), m_grid.bodyRect().y() + m_grid.bodyRect().height());
        p.setPen(head.existsAtCursor ? m_theme.text : m_theme.downNode);
        p.drawText(head.rect.x() + EpochGap, metrics.ascent() + 3, head.label);
    }
}

/// Paints the header: a row of epochs, a row with as many zxid counters as fit, and a band that marks committed
/// transactions.
void GridPainter::paintColumnHeaders(QPainter& p) const {
    paintEpochs(p);
    const QFontMetrics metrics(m_font);
    const std::uint64_t seq = m_index.shownState().seq();
    const int lineHeight = metrics.height() + 2;
    const auto [first, last] = m_grid.visibleColumns();
    int counterFree = m_grid.bodyRect().x();
    for (std::size_t column = first; column < last; ++column) {
        const trace::TxnRef txn = txnAt(column);
        const Zxid zxid = m_index.tables().zxid(txn);
        const QRect cell = m_grid.cellRect({0, column});
        const bool known = m_logIndex.isKnownAt(txn, seq);
        // Text is measured only where it may fit, because measuring is slow.
        if (cell.center().x() >= counterFree) {
            const QString counter = QString::number(zxid.counter());
            const int width = metrics.horizontalAdvance(counter);
            const int left = std::max(cell.center().x() - width / 2, m_grid.bodyRect().x());
            if (left >= counterFree) {
                p.setPen(!known ? m_theme.downNode : isDimmed(txn) ? m_theme.mutedText : m_theme.text);
                p.drawText(left, lineHeight + metrics.ascent() + 2, counter);
                counterFree = left + width + 8;
            }
        }
        if (!known) continue;
        const QRect band(cell.x() + (cell.width() > 8 ? 1 : 0), m_grid.metrics.headerHeight - BandHeight - 1,
                         cell.width() - (cell.width() > 8 ? 2 : 0), BandHeight);
        const bool committed = m_logIndex.commitRecordSeqOf(txn, seq) != 0;
        p.fillRect(band, committed ? QBrush(m_theme.commit) : QBrush(m_theme.proposal, Qt::Dense5Pattern));
    }
}

void GridPainter::paintCells(QPainter& p, CellGlyphs& glyphs) const {
    const TxnLogIndex::CursorState cursorState = m_logIndex.stateAt(m_index.shownState().seq());
    const auto [first, last] = m_grid.visibleColumns();
    for (std::size_t row = 0; row < m_grid.rowCount; ++row) {
        for (std::size_t column = first; column < last; ++column) {
            const EntryStatus mark = m_logIndex.entryStatus(cursorState, row, txnAt(column));
            if (mark.stage == EntryStage::Absent) continue;
            p.setOpacity(isDimmed(txnAt(column)) ? DimmedOpacity : 1);
            p.drawPixmap(m_grid.cellRect({row, column}).topLeft(), glyphs.glyph(mark));
        }
    }
    p.setOpacity(1);
}

void GridPainter::paintCurrentCell(QPainter& p, GridCell current, bool hasFocus) const {
    QColor shade = m_theme.accent;
    shade.setAlpha(26);
    const QRect cell = m_grid.cellRect(current);
    p.fillRect(QRect(cell.x(), m_grid.bodyRect().y(), cell.width(), m_grid.contentHeight()), shade);
    p.setRenderHint(QPainter::Antialiasing);
    p.setPen(QPen(m_theme.accent, hasFocus ? 2 : 1));
    p.setBrush(Qt::NoBrush);
    p.drawRoundedRect(QRectF(cell).adjusted(1, 1.5, -1, -1.5), 4, 4);
    p.setRenderHint(QPainter::Antialiasing, false);
}

void GridPainter::paintRowHeaders(QPainter& p, NodeId selected) const {
    const QRect body = m_grid.bodyRect();
    p.setClipRect(QRect(0, body.y(), body.x(), body.height()));
    QFont bold = m_font;
    bold.setBold(true);
    for (std::size_t row = 0; row < m_grid.rowCount; ++row) {
        const NodeState& node = m_index.node(m_logIndex.replicas()[row]);
        const QRect cell = m_grid.cellRect({row, 0});
        const QRect box(0, cell.y(), body.x(), cell.height());
        if (node.id == selected) p.fillRect(box, m_theme.selectionBackground);
        p.setFont(bold);
        p.setPen(m_theme.text);
        p.drawText(box.adjusted(10, 0, 0, 0), Qt::AlignVCenter, QString::number(node.id.value));
        p.setFont(m_font);
        const trace::Role role = node.isAlive ? node.zab.role : trace::Role::Down;
        p.setPen(node.isFrozen ? m_theme.frozenNode : colorOf(role, m_theme));
        p.drawText(box.adjusted(10 + p.fontMetrics().horizontalAdvance(QStringLiteral("63 ")), 0, 0, 0),
                   Qt::AlignVCenter | Qt::TextDontClip, roleText(node));
    }
    p.setClipping(false);
    paintCorner(p);
    p.setPen(m_theme.border);
    p.drawLine(body.x() - 1, 0, body.x() - 1, body.y() + body.height());
}

/// Labels the two header rows. The epoch row needs a label only if a heading has been shortened to a number.
void GridPainter::paintCorner(QPainter& p) const {
    const QFontMetrics metrics = p.fontMetrics();
    const auto draw = [&](const QString& label, int baseline) {
        p.drawText(m_grid.bodyRect().x() - 2 * EpochGap - metrics.horizontalAdvance(label), baseline, label);
    };
    const std::vector<EpochHeader> heads = epochHeaders();
    const bool isBare = std::ranges::any_of(
        heads, [](const EpochHeader& head) { return head.label == QString::number(head.epoch.value); });
    p.setPen(m_theme.mutedText);
    if (isBare) draw(tr("epoch"), metrics.ascent() + 3);
    if (!heads.empty()) draw(tr("write"), metrics.height() + metrics.ascent() + 4);
}

void GridPainter::paintLegend(QPainter& p, const std::vector<QRect>& items) const {
    const QRect foot(0, m_grid.viewport.height() - m_grid.metrics.footerHeight, m_grid.viewport.width(),
                     m_grid.metrics.footerHeight);
    p.fillRect(foot, m_theme.surface);
    p.setPen(m_theme.gridLine);
    p.drawLine(foot.topLeft(), foot.topRight());
    p.setRenderHint(QPainter::Antialiasing);
    for (std::size_t i = 0; i < items.size(); ++i) {
        const auto step = static_cast<EntryStage>(i + static_cast<std::size_t>(EntryStage::Logged));
        const QRect item = items[i].translated(foot.topLeft());
        const EntryStatus mark{step, step != EntryStage::Logged && step != EntryStage::Removed};
        CellGlyphs::paintShape(p, mark, QRectF(item.x(), item.center().y() - 6, 13, 13), m_theme);
        p.setPen(m_theme.mutedText);
        p.drawText(item.adjusted(LegendShapeWidth, 0, 0, 0), Qt::AlignVCenter | Qt::TextDontClip,
                   LogGridText::stageName(step));
    }
}

}  // namespace qs::app
