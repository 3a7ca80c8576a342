// The part of LogGrid that paints.
#include <QPainter>
#include <algorithm>

#include "app/model/store/text.h"
#include "app/model/text/role_words.h"
#include "app/views/common/look.h"
#include "app/views/history/txn_log/grid_words.h"
#include "app/views/history/txn_log/log_grid.h"

namespace qs::app {

namespace {

constexpr int BandHeight = 3;  ///< height of the band below the zxids that shows which transactions are committed
constexpr int EpochGap = 4;    ///< room at both sides of the heading of an epoch
constexpr qreal Quiet = 0.3;   ///< opacity of the openings of sessions, which nobody asked for by themselves

}  // namespace

void LogGrid::paintEvent(QPaintEvent*) {
    const GridGeometry grid = geometryNow();
    QPainter p(viewport());
    p.fillRect(viewport()->rect(), m_theme.surface);
    p.setClipRect(QRect(grid.body().x(), 0, grid.body().width(), viewport()->height()));
    paintRows(p, grid);
    paintHead(p, grid);
    p.setClipRect(grid.body());
    paintCells(p, grid);
    paintMarks(p, grid);
    p.setClipping(false);
    paintGutter(p, grid);
    paintLegend(p, grid);
    if (grid.columns != 0) return;
    p.setPen(m_theme.muted);
    constexpr int Margin = 8;
    p.drawText(grid.body().adjusted(Margin, 0, -Margin, 0), Qt::AlignCenter | Qt::TextWordWrap,
               tr("No transaction yet. Each one will be a column here."));
}

/// Shades every second epoch, and draws the lines between the rows.
void LogGrid::paintRows(QPainter& p, const GridGeometry& grid) const {
    const QRect body = grid.body();
    const auto [first, last] = grid.visibleColumns();
    for (std::size_t column = first; column < last; ++column) {
        if (m_index.tables().zxid(txnAt(column)).epoch().value % 2 != 0) continue;
        const QRect cell = grid.cellRect({0, column});
        p.fillRect(QRect(cell.x(), 0, cell.width(), body.y() + body.height()), m_theme.raised);
    }
    p.setPen(m_theme.grid);
    for (std::size_t row = 0; row <= grid.rows; ++row) {
        const int y = grid.cellRect({row, 0}).y();
        if (y >= body.y()) p.drawLine(body.x(), y, viewport()->width(), y);
    }
}

std::vector<LogGrid::EpochHead> LogGrid::epochHeads() const {
    const GridGeometry grid = geometryNow();
    const QFontMetrics metrics(font());
    const auto epochAt = [this](std::size_t column) { return m_index.tables().zxid(txnAt(column)).epoch(); };
    std::vector<EpochHead> out;
    const auto [first, last] = grid.visibleColumns();
    for (std::size_t begin = first, end = first; begin < last; begin = end) {
        while (end < last && epochAt(end) == epochAt(begin))
            ++end;
        EpochHead head{epochAt(begin), grid.headOver(begin, end), {}, m_ledger.knownAt(txnAt(begin), shownSeq())};
        for (const QString& words : {tr("epoch %1").arg(head.epoch.value), QString::number(head.epoch.value)}) {
            const int room =
                end == m_ledger.columns().size() ? viewport()->width() - head.place.x() : head.place.width();
            if (metrics.horizontalAdvance(words) + 2 * EpochGap > room) continue;
            head.words = words;
            break;
        }
        out.push_back(head);
    }
    return out;
}

/// Each epoch begins with a line, so that its heading is not taken for that of its neighbour.
void LogGrid::paintEpochs(QPainter& p, const GridGeometry& grid) const {
    const QFontMetrics metrics(font());
    for (const EpochHead& head : epochHeads()) {
        p.setPen(m_theme.border);
        if (head.place.x() > grid.body().x())
            p.drawLine(head.place.x(), 0, head.place.x(), grid.body().y() + grid.body().height());
        p.setPen(head.known ? m_theme.text : m_theme.down);
        p.drawText(head.place.x() + EpochGap, metrics.ascent() + 3, head.words);
    }
}

/// Paints the head in two lines and a band: the epochs, as many zxid counters as fit, and whether each transaction is
/// committed.
void LogGrid::paintHead(QPainter& p, const GridGeometry& grid) const {
    paintEpochs(p, grid);
    const QFontMetrics metrics(font());
    const std::uint64_t seq = shownSeq();
    const int lineHeight = metrics.height() + 2;
    const auto [first, last] = grid.visibleColumns();
    int counterFree = grid.body().x();
    for (std::size_t column = first; column < last; ++column) {
        const trace::TxnRef txn = txnAt(column);
        const Zxid zxid = m_index.tables().zxid(txn);
        const QRect cell = grid.cellRect({0, column});
        const bool known = m_ledger.knownAt(txn, seq);
        // Text is measured only where it may fit, because measuring is slow.
        if (cell.center().x() >= counterFree) {
            const QString counter = QString::number(zxid.counter());
            const int width = metrics.horizontalAdvance(counter);
            const int left = std::max(cell.center().x() - width / 2, grid.body().x());
            if (left >= counterFree) {
                p.setPen(!known ? m_theme.down : isQuiet(txn) ? m_theme.muted : m_theme.text);
                p.drawText(left, lineHeight + metrics.ascent() + 2, counter);
                counterFree = left + width + 8;
            }
        }
        if (!known) continue;
        const QRect band(cell.x() + (cell.width() > 8 ? 1 : 0), grid.metrics.head - BandHeight - 1,
                         cell.width() - (cell.width() > 8 ? 2 : 0), BandHeight);
        const bool committed = m_ledger.committedAt(txn, seq) != 0;
        p.fillRect(band, committed ? QBrush(m_theme.commit) : QBrush(m_theme.proposal, Qt::Dense5Pattern));
    }
}

void LogGrid::paintCells(QPainter& p, const GridGeometry& grid) {
    const LogLedger::Moment moment = m_ledger.momentAt(shownSeq());
    const auto [first, last] = grid.visibleColumns();
    for (std::size_t row = 0; row < grid.rows; ++row) {
        for (std::size_t column = first; column < last; ++column) {
            const EntryMark mark = m_ledger.mark(moment, row, txnAt(column));
            if (mark.step == EntryStep::Absent) continue;
            p.setOpacity(isQuiet(txnAt(column)) ? Quiet : 1);
            p.drawPixmap(grid.cellRect({row, column}).topLeft(), m_glyphs.glyph(mark));
        }
    }
    p.setOpacity(1);
}

/// Frames the current cell and shades its column.
void LogGrid::paintMarks(QPainter& p, const GridGeometry& grid) const {
    const auto current = currentCell();
    if (!current) return;
    QColor shade = m_theme.accent;
    shade.setAlpha(26);
    const QRect cell = grid.cellRect(*current);
    p.fillRect(QRect(cell.x(), grid.body().y(), cell.width(), grid.contentHeight()), shade);
    p.setRenderHint(QPainter::Antialiasing);
    p.setPen(QPen(m_theme.accent, hasFocus() ? 2 : 1));
    p.setBrush(Qt::NoBrush);
    p.drawRoundedRect(QRectF(cell).adjusted(1, 1.5, -1, -1.5), 4, 4);
    p.setRenderHint(QPainter::Antialiasing, false);
}

void LogGrid::paintGutter(QPainter& p, const GridGeometry& grid) const {
    const QRect body = grid.body();
    p.setClipRect(QRect(0, body.y(), body.x(), body.height()));
    QFont bold = font();
    bold.setBold(true);
    for (std::size_t row = 0; row < grid.rows; ++row) {
        const NodeView& node = m_index.node(m_ledger.replicas()[row]);
        const QRect cell = grid.cellRect({row, 0});
        const QRect box(0, cell.y(), body.x(), cell.height());
        if (node.id == m_state.selectedNode()) p.fillRect(box, m_theme.soft);
        p.setFont(bold);
        p.setPen(m_theme.text);
        p.drawText(box.adjusted(10, 0, 0, 0), Qt::AlignVCenter, QString::number(node.id.value));
        p.setFont(font());
        const trace::Role role = node.alive ? node.zab.role : trace::Role::Down;
        p.setPen(node.frozen ? m_theme.frozen : colourOf(role, m_theme));
        p.drawText(box.adjusted(10 + p.fontMetrics().horizontalAdvance(QStringLiteral("63 ")), 0, 0, 0),
                   Qt::AlignVCenter | Qt::TextDontClip, roleWords(node));
    }
    p.setClipping(false);
    paintCorner(p, grid);
    p.setPen(m_theme.border);
    p.drawLine(body.x() - 1, 0, body.x() - 1, body.y() + body.height());
}

/// Names the two lines of the head. The upper one needs it only where a heading is a mere number.
void LogGrid::paintCorner(QPainter& p, const GridGeometry& grid) const {
    const QFontMetrics metrics = p.fontMetrics();
    const auto draw = [&](const QString& words, int baseline) {
        p.drawText(grid.body().x() - 2 * EpochGap - metrics.horizontalAdvance(words), baseline, words);
    };
    const std::vector<EpochHead> heads = epochHeads();
    const bool isBare = std::ranges::any_of(
        heads, [](const EpochHead& head) { return head.words == QString::number(head.epoch.value); });
    p.setPen(m_theme.muted);
    if (isBare) draw(tr("epoch"), metrics.ascent() + 3);
    if (!heads.empty()) draw(tr("write"), metrics.height() + metrics.ascent() + 4);
}

void LogGrid::paintLegend(QPainter& p, const GridGeometry& grid) const {
    const QRect foot(0, viewport()->height() - grid.metrics.foot, viewport()->width(), grid.metrics.foot);
    p.fillRect(foot, m_theme.surface);
    p.setPen(m_theme.grid);
    p.drawLine(foot.topLeft(), foot.topRight());
    p.setRenderHint(QPainter::Antialiasing);
    for (std::size_t i = 0; i < m_legend.size(); ++i) {
        const auto step = static_cast<EntryStep>(i + static_cast<std::size_t>(EntryStep::Written));
        const QRect item = m_legend[i].translated(foot.topLeft());
        const EntryMark mark{step, step != EntryStep::Written && step != EntryStep::Removed};
        CellGlyphs::paintShape(p, mark, QRectF(item.x(), item.center().y() - 6, 13, 13), m_theme);
        p.setPen(m_theme.muted);
        p.drawText(item.adjusted(LegendShapeWidth, 0, 0, 0), Qt::AlignVCenter | Qt::TextDontClip,
                   GridWords::step(step));
    }
}

}  // namespace qs::app
