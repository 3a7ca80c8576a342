#include "app/gui/views/txn_log/grid_painter.h"

#include <QRegularExpression>
#include <QStaticText>
#include <QtMath>
#include <algorithm>
#include <array>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/distinct_text.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/paint_cache.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/views/common/message_style.h"

namespace qs::views {

namespace {

constexpr int CellPadding = 5;
constexpr int MinLabeledCellWidth = 24;  ///< Narrower cells are plain bars.
constexpr int MinRoomyRowHeight = 16;    ///< Thinner rows are one pixel apart instead of two.
// The following lengths are in pixels at a font scale of 1.
constexpr int RowBadgeSize = 16;
constexpr int RowNumberSize = 10;  ///< The size of the numbers beside rows that are too thin for a badge.
constexpr int RoleMarkWidth = 8;
constexpr int ProgressMarkSize = 7;

/// A row without text still has a number.
QFont rowFont(const GridMetrics& metrics, bool isBold) {
    QFont out = ui::uiFont(ui::FontSize::Small, isBold);
    out.setPixelSize(std::max(metrics.textSize, ui::scaled(RowNumberSize)));
    return out;
}

QStaticText plainStaticText(const QString& text, const QFont& font) {
    QStaticText out(text);
    out.setTextFormat(Qt::PlainText);
    out.prepare({}, font);
    return out;
}

/// Consecutive terms get hues that are far apart, and none is red like an error or green like a commit.
QColor termColor(std::uint32_t term, const Theme& theme) {
    constexpr std::array Hues{55, 212, 300, 186, 28, 255, 330};
    return QColor::fromHsl(Hues[term % Hues.size()], 200, theme.isDark() ? 175 : 70);
}

QColor cellFrameColor(CellState state, const Theme& theme) {
    if (state == CellState::Gap || state == CellState::Overwritten) return theme.mutedText;
    if (state == CellState::Committed) return theme.statusOk;
    if (state == CellState::Truncated) return theme.statusError;
    return theme.proposal;
}

int cellFillAlpha(CellState state) {
    if (state == CellState::Committed) return 58;
    if (state == CellState::Unsynced) return 44;
    if (state == CellState::Overwritten) return 20;
    return 0;
}

QColor rowBadgeColor(const model::NodeState& node, const Theme& theme) {
    if (node.isFrozen) return theme.frozenNode;
    if (node.isAlive) return colorOf(node.role, theme);
    return node.exitKind == trace::ExitKind::Shutdown ? theme.downNode : theme.statusError;
}

/// In a narrow cell, the height of the bar tells the states apart.
void paintCellBar(QPainter& p, CellState state, QRectF box, const Theme& theme) {
    if (state == CellState::Gap) return;
    if (state > CellState::Committed) box.adjust(0, box.height() * 0.4, 0, -box.height() * 0.4);
    if (state < CellState::Committed) box.setTop(box.bottom() - box.height() * static_cast<int>(state) / 4);
    p.fillRect(box, cellFrameColor(state, theme));
}

/// Without its note, a log that ends before the visible columns would look empty.
bool showsEndNote(const LogFrame::Row& row) {
    const auto isAbsent = [](const LogFrame::Cell& cell) { return cell.state == CellState::Absent; };
    return !row.endNote.isEmpty() && std::ranges::all_of(row.cells, isAbsent);
}

}  // namespace

QColor paintCellFrame(QPainter& p, CellState state, const QRectF& box, const Theme& theme) {
    const QColor color = cellFrameColor(state, theme);
    const auto paint = [&](QPainter& cache, const QRectF& at) {
        const qreal radius = std::min(3.0, at.height() / 4);
        QColor fill = color;
        fill.setAlpha(cellFillAlpha(state));
        const bool hasOutline = state != CellState::Committed && state != CellState::Overwritten;
        if (!hasOutline) return ui::drawRoundedRect(cache, Qt::NoPen, fill, at, radius);

        QPen outline(color, 1);
        if (state == CellState::InFlight || state == CellState::Unsynced) outline.setDashPattern({4, 3});
        if (state == CellState::Gap) outline.setDashPattern({1, 3});
        ui::drawRoundedRect(cache, outline, fill, at.adjusted(0.5, 0.5, -0.5, -0.5), radius);
        if (state == CellState::Truncated)
            cache.drawLine(QLineF(at.left() + 1, at.center().y(), at.right() - 1, at.center().y()));
    };

    ui::paintCached(p, box, qHashMulti(0, static_cast<int>(state), color.rgba()), paint);
    return state == CellState::Committed ? theme.text : color;
}

QString shortenedContent(const QString& content, const QFont& font, int width) {
    const auto fits = [&](const QString& text) { return QFontMetrics(font).horizontalAdvance(text) <= width; };
    if (fits(content)) return content;

    // A write such as "/x=b", which a version such as " v2" may follow.
    static const QRegularExpression shortWrite(QStringLiteral(R"(^(/[^/=]+=(\S{1,3}))(?: v\d+)?$)"));
    const QRegularExpressionMatch match = shortWrite.match(content);
    for (const QString& text : {match.captured(1), match.captured(2)})
        if (match.hasMatch() && fits(text)) return text;

    if (width <= 2 * MinLabeledCellWidth) return {};
    if (!content.startsWith(u'/')) return ui::elideWords(content, font, width);

    const QString path = content.section(u'=', 0, 0);
    if (QString text = ui::elideCell(content, font, width, Qt::ElideRight); text.startsWith(path)) return text;
    if (QString text = ui::elideWords(path, font, width, Qt::ElideMiddle); !text.isEmpty()) return text;

    const qsizetype lastSlash = path.lastIndexOf(u'/');
    return ui::elideCell(lastSlash > 0 ? u'…' + path.sliced(lastSlash) : path, font, width, Qt::ElideRight);
}

bool hasLabeledCells(const GridGeometry& grid) {
    return grid.metrics.cellWidth >= MinLabeledCellWidth;
}

LogFrame visibleFrame(const model::TraceIndex& index, const LogContent& content, const GridGeometry& grid) {
    const auto [first, last] = grid.visibleColumns();
    LogFrame out = content.frame(first, last, hasLabeledCells(grid));

    // The trace reports the lost entries only when the node has restarted.
    for (std::size_t row = 0; row < out.rows.size(); ++row)
        if (index.node(content.replicas()[row]).isDiskWiped)
            out.rows[row] = {.cells = std::vector<LogFrame::Cell>(last - first)};
    return out;
}

GridPainter::GridPainter(const model::TraceIndex& index, const LogContent& content, const LogFrame& frame,
                         const GridGeometry& grid, const Theme& theme)
    : m_index(index),
      m_content(content),
      m_frame(frame),
      m_grid(grid),
      m_theme(theme),
      m_hasText(grid.metrics.textSize > 0),
      m_font(rowFont(grid.metrics, false)),
      m_boldFont(rowFont(grid.metrics, true)) {}

QRectF GridPainter::boxOf(GridCell cell) const {
    const int bottomMargin = m_grid.metrics.rowHeight >= MinRoomyRowHeight ? 1 : 0;
    if (!hasLabeledCells(m_grid)) return m_grid.cellRect(cell).adjusted(0, 1, -1, -bottomMargin);
    return m_grid.cellRect(cell).adjusted(CellMargin, 1, -CellMargin, -bottomMargin);
}

void GridPainter::paintColumns(QPainter& p) const {
    p.fillRect(QRect({}, m_grid.viewport), m_theme.surface);
    p.setRenderHint(QPainter::Antialiasing);

    p.setClipRect(m_grid.bodyRect().adjusted(0, 0, CellPadding, 0));
    const auto [first, last] = m_grid.visibleColumns();
    for (std::size_t column = first; column < last; ++column)
        paintColumn(p, column);

    p.setClipRect(m_grid.bodyRect().adjusted(0, 0, 3 * CellPadding, 0));
    for (std::size_t row = 0; row < m_grid.rowCount; ++row)
        if (!showsEndNote(m_frame.rows[row])) paintProgressMarks(p, row);
}

QString GridPainter::distinctContent(const QString& content, int width) const {
    QString out = shortenedContent(content, m_font, width);
    if (!content.startsWith(u'/') || !out.contains(u'…')) return out;

    const QString path = content.section(u'=', 0, 0);
    QStringList lookalikes;
    for (const LogFrame::Row& row : m_frame.rows) {
        for (const LogFrame::Cell& cell : row.cells) {
            const QString other = cell.content.section(u'=', 0, 0);
            if (other != path && ui::canStandFor(out, other)) lookalikes << other;
        }
    }
    return lookalikes.isEmpty() ? out : ui::elideAmong(path, lookalikes, m_font, width, Qt::ElideMiddle);
}

/// The cells of a column usually have the same text, which is then laid out only once.
void GridPainter::paintColumn(QPainter& p, std::size_t column) const {
    const std::size_t offset = column - m_grid.visibleColumns().first;
    const int columnWidth = m_grid.cellRect({0, column}).width();
    const bool isNarrow = columnWidth < m_grid.metrics.cellWidth;
    const QFontMetrics bold(m_boldFont);

    const LogFrame::Cell* laidOut = nullptr;
    QStaticText heading;
    QStaticText content;
    int headingEnd = 0;
    int contentX = 0;
    const auto layOut = [&](const LogFrame::Cell& cell) {
        // A cell with a term has a patch behind its heading, and leaves room for a progress mark.
        const bool hasTerm = cell.term != 0;
        const int width = columnWidth - 2 * (CellMargin + CellPadding);
        heading = plainStaticText(bold.elidedText(cell.heading, Qt::ElideLeft, width), m_boldFont);
        headingEnd = bold.horizontalAdvance(heading.text()) + 2 * CellPadding;
        contentX = headingEnd + (hasTerm ? CellPadding : 0);

        const int contentWidth = CellPadding + width - contentX - (hasTerm ? ui::scaled(ProgressMarkSize) : 0);
        content = plainStaticText(distinctContent(cell.content, contentWidth), m_font);
        laidOut = &cell;
    };

    for (std::size_t row = 0; row < m_grid.rowCount; ++row) {
        const LogFrame::Cell& cell = m_frame.rows[row].cells[offset];
        if (cell.state == CellState::Absent) continue;

        const QRectF box = boxOf({row, column});
        if (!hasLabeledCells(m_grid)) {
            paintCellBar(p, cell.state, box, m_theme);
            continue;
        }

        if (!laidOut || laidOut->heading != cell.heading || laidOut->content != cell.content) layOut(cell);
        const QColor ink = paintCellFrame(p, cell.state, box, m_theme);
        const bool hasTermPatch = cell.term != 0 && cell.state != CellState::InFlight;
        if (hasTermPatch) {
            const QRectF patch(box.topLeft(), QSizeF(headingEnd, box.height()));
            ui::drawRoundedRect(p, Qt::NoPen, termColor(cell.term, m_theme), patch, 3);
        }
        if (!m_hasText) continue;

        const auto write = [&](const QStaticText& text, const QFont& font, const QColor& color, int x) {
            p.setFont(font);
            p.setPen(color);
            p.drawStaticText(QPointF(box.left() + x, box.center().y() - text.size().height() / 2), text);
        };
        write(heading, m_boldFont, hasTermPatch ? m_theme.surface : ink, CellPadding);
        write(content, m_font, ink, contentX);

        const qreal side = m_grid.metrics.textSize;
        const QRectF icon(box.left() + contentX, box.center().y() - side / 2, side, side);
        if (isNarrow && content.text().isEmpty() && icon.right() < box.right())
            ui::paintIcon(p, ui::Icon::Client, icon, m_theme.mutedText);
    }
}

void GridPainter::paintProgressMarks(QPainter& p, std::size_t row) const {
    const qreal size = std::min(ui::scaled(ProgressMarkSize), m_grid.metrics.rowHeight - 2);
    // The marks stay clear of the term. The column after the last one is not fully visible.
    const auto centerIn = [&](std::size_t column) {
        const QRectF box = boxOf({row, column});
        const bool isPastEnd = column >= m_content.shownColumnCount();
        const qreal left = isPastEnd ? box.left() + CellMargin : std::max(box.left(), box.right() - size - CellPadding);
        return QPointF(left + size / 2, box.center().y());
    };

    const LogFrame::Row& marks = m_frame.rows[row];
    if (marks.matchColumn) ui::drawCircle(p, Qt::NoPen, m_theme.text, centerIn(*marks.matchColumn), size / 2);
    if (marks.nextColumn) paintArrowhead(p, centerIn(*marks.nextColumn), -M_PI_2, size, m_theme.text);
}

void GridPainter::paintSubject(QPainter& p, std::size_t column) const {
    const QRectF cells = m_grid.cellRect({0, column}) | m_grid.cellRect({m_grid.rowCount - 1, column});
    ui::drawRoundedRect(p, QPen(m_theme.accent, 1), Qt::NoBrush, cells.adjusted(0.5, 0.5, -0.5, -0.5), 4);
}

void GridPainter::paintCurrentCell(QPainter& p, GridCell current, bool hasFocus) const {
    const qreal width = hasFocus ? 2 : 1;
    const QRectF box = boxOf(current).adjusted(width / 2, width / 2, -width / 2, -width / 2);
    ui::drawRoundedRect(p, QPen(m_theme.accent, width), Qt::NoBrush, box, 3);
}

void GridPainter::paintRowLabels(QPainter& p, NodeId selected) const {
    // An SVG file is not clipped, so cover the cells that have scrolled out of view.
    p.setClipping(false);
    const int headerWidth = m_grid.metrics.rowHeaderWidth;
    p.fillRect(0, 0, headerWidth, m_grid.viewport.height(), m_theme.surface);

    // The number of a thin row extends into other rows, so all badges come last.
    for (std::size_t row = 0; row < m_grid.rowCount; ++row) {
        const QRect header(0, m_grid.cellRect({row, 0}).y(), headerWidth, m_grid.metrics.rowHeight);
        if (m_content.replicas()[row] == selected) p.fillRect(header, m_theme.selectionBackground);
        paintNotes(p, row);
    }
    for (std::size_t row = 0; row < m_grid.rowCount; ++row)
        paintBadge(p, row);
}

void GridPainter::paintBadge(QPainter& p, std::size_t row) const {
    const model::NodeState& node = m_index.node(m_content.replicas()[row]);
    const QColor color = rowBadgeColor(node, m_theme);
    const QRectF cell = boxOf({row, 0});
    const qreal width = ui::scaled(RowBadgeSize);
    const qreal height = m_hasText ? std::min(width, cell.height()) : ui::scaled(RowNumberSize);
    const qreal left = (m_grid.metrics.rowHeaderWidth - width) / 2 - CellMargin;
    const qreal top = std::max(0.0, std::min(cell.center().y() - height / 2, m_grid.contentHeight() - height));
    const QRectF badge(left, top, width, height);

    // A thin row has a mark in the color of its role, and a plain number. As on an axis, numbers that would overlap are
    // left out.
    if (!m_hasText) {
        p.fillRect(QRectF(badge.right() + CellMargin, cell.top(), ui::scaled(RoleMarkWidth), cell.height()), color);
        const int rowsPerNumber = qCeil((height - 1) / m_grid.metrics.rowHeight);  // Digits have no descent.
        if (static_cast<int>(row) % rowsPerNumber != 0) return;
    }

    const QString name = toQString(node.id);
    const auto paint = [&](QPainter& cache, const QRectF& at) {
        if (m_hasText) ui::drawRoundedRect(cache, Qt::NoPen, color, at, height / 2);
        const QColor ink = m_hasText ? m_theme.surface : color;
        ui::drawText(cache, m_boldFont, ink, at, Qt::AlignCenter | Qt::TextDontClip, name);
    };
    ui::paintCached(p, badge, qHashMulti(0, name, m_hasText, m_boldFont, color.rgba(), m_theme.surface.rgba()), paint);
}

void GridPainter::paintNotes(QPainter& p, std::size_t row) const {
    const LogFrame::Row& notes = m_frame.rows[row];
    const QRect body = m_grid.bodyRect();
    QRectF line = boxOf({row, 0});
    line.moveLeft(body.x() + CellPadding);

    if (!m_hasText) {
        const QPointF start(line.left() + CellPadding, line.center().y());
        if (showsEndNote(notes)) paintArrowhead(p, start, M_PI, line.height(), m_theme.mutedText);
        return;
    }

    p.setFont(m_font);
    p.setPen(m_theme.mutedText);
    if (showsEndNote(notes)) ui::drawTextLine(p, line, notes.endNote, Qt::ElideNone);

    const int columnsWidth = std::min(body.width(), m_grid.offsetOf(m_content.shownColumnCount()) - m_grid.scrollX);
    line.moveLeft(body.x() + columnsWidth + 3 * CellPadding);
    const auto fits = [&](const QString& text) {
        return line.left() + p.fontMetrics().horizontalAdvance(text) < m_grid.viewport.width();
    };
    const QString& status = fits(notes.status) ? notes.status : notes.shortStatus;
    if (fits(status)) ui::drawTextLine(p, line, status, Qt::ElideNone);
}

}  // namespace qs::views
