#include "app/gui/views/txn_log/grid_painter.h"

#include <QStaticText>
#include <algorithm>
#include <array>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/paint_cache.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/views/common/message_style.h"
#include "app/model/text/role_text.h"

namespace qs::views {

namespace {

constexpr int CellPadding = 5;
constexpr int MinLabeledCellWidth = 24;  ///< Narrower cells are plain bars.

QStaticText plainStaticText(const QString& text, const QFont& font) {
    QStaticText out(text);
    out.setTextFormat(Qt::PlainText);
    out.prepare({}, font);
    return out;
}

/// Consecutive terms get hues that are far apart, and none is red like an error. Returns an invalid color for term 0.
QColor termColor(std::uint32_t term, const Theme& theme) {
    constexpr std::array Hues{55, 212, 140, 280, 28, 182, 325};
    const int hue = Hues[term % Hues.size()];
    const int lightness = theme.surface.lightness() < 128 ? 175 : 80;
    return term == 0 ? QColor() : QColor::fromHsl(hue, 200, lightness);
}

QColor cellBarColor(CellState state, const Theme& theme) {
    if (state == CellState::Committed) return theme.commit;
    if (state == CellState::Truncated) return theme.statusError;
    return theme.proposal;
}

QColor cellFrameColor(CellState state, const Theme& theme) {
    if (state == CellState::Gap) return theme.mutedText;
    if (state == CellState::Committed) return theme.statusOk;
    if (state == CellState::Truncated) return theme.statusError;
    return theme.proposal;
}

int cellFillAlpha(CellState state) {
    if (state == CellState::Committed) return 58;
    if (state == CellState::Unsynced) return 44;
    return 0;
}

QColor rowBadgeColor(const model::NodeState& node, const Theme& theme) {
    if (node.isFrozen) return theme.frozenNode;
    if (node.isAlive) return colorOf(node.role, theme);
    return node.exitKind == trace::ExitKind::Shutdown ? theme.downNode : theme.statusError;
}

/// In a narrow cell, the height of the bar tells the states apart.
void paintCellBar(QPainter& p, CellState state, QRectF box, const Theme& theme, const QColor& hue) {
    if (state == CellState::Gap) return;
    if (state == CellState::Truncated) box.adjust(0, box.height() * 0.4, 0, -box.height() * 0.4);
    if (state < CellState::Committed) box.setTop(box.bottom() - box.height() * static_cast<int>(state) / 4);
    p.fillRect(box, hue.isValid() ? hue : cellBarColor(state, theme));
}

/// A path that cannot be elided between words keeps only its last name.
QString shortenedContent(const QString& content, const QFont& font, int width) {
    QString elided = ui::elideWords(content, font, width, Qt::ElideMiddle);
    if (!elided.isEmpty() || content.lastIndexOf(u'/') <= 0) return elided;

    const QString lastName = u'…' + content.sliced(content.lastIndexOf(u'/'));
    return QFontMetrics(font).horizontalAdvance(lastName) <= width ? lastName : QString();
}

/// Without its note, a log that ends before the visible columns would look empty.
bool showsEndNote(const LogFrame::Row& row) {
    const auto isAbsent = [](const LogFrame::Cell& cell) { return cell.state == CellState::Absent; };
    return !row.endNote.isEmpty() && std::ranges::all_of(row.cells, isAbsent);
}

}  // namespace

QColor paintCellFrame(QPainter& p, CellState state, const QRectF& box, const Theme& theme, const QColor& hue) {
    const QColor color = hue.isValid() ? hue : cellFrameColor(state, theme);
    ui::paintCached(p, box, qHashMulti(0, static_cast<int>(state), color.rgba()),
                    [&](QPainter& cache, const QRectF& at) {
                        QPen outline(color, state == CellState::Truncated ? 1 : 1.3);
                        if (state == CellState::InFlight || state == CellState::Unsynced)
                            outline.setDashPattern({3, 2});
                        if (state == CellState::Gap) outline.setDashPattern({1, 3});
                        cache.setPen(state == CellState::Committed ? QPen(Qt::NoPen) : outline);
                        QColor fill = color;
                        fill.setAlpha(cellFillAlpha(state));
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

QString mergedRowLabel(NodeSet nodes) {
    const std::vector<NodeId> ids = nodes.nodes();
    QStringList ranges;
    for (std::size_t first = 0, last = 0; first < ids.size(); first = ++last) {
        while (last + 1 < ids.size() && ids[last + 1].value == ids[last].value + 1)
            ++last;
        if (last == first + 1) last = first;
        ranges << toQString(ids[first]) + (last == first ? QString() : u'–' + toQString(ids[last]));
    }
    return (ids.size() == 1 ? GridPainter::tr("Node %1") : GridPainter::tr("Nodes %1")).arg(ranges.join(u", "));
}

GridPainter::GridPainter(const model::TraceIndex& index, const LogContent& content, const GridRows& rows,
                         const GridGeometry& grid, const Theme& theme)
    : m_index(index),
      m_content(content),
      m_rows(rows),
      m_grid(grid),
      m_frame(content.frame(grid.visibleColumns().first, grid.visibleColumns().second,
                            grid.metrics.cellWidth >= MinLabeledCellWidth)),
      m_theme(theme),
      m_font(ui::uiFont(ui::FontSize::Small)),
      m_boldFont(ui::uiFont(ui::FontSize::Small, true)) {}

std::vector<ColumnHeader> GridPainter::headers() const {
    const QFontMetrics metrics(m_font);
    std::vector<ColumnHeader> out;
    for (const auto& [begin, end, labels] : m_frame.headings) {
        ColumnHeader head{m_grid.headerRect(begin, end), {}};
        int available = head.rect.width();
        if (end >= m_content.shownColumnCount()) {
            // The last label may extend to the heading of the status column.
            const int statusWidth = metrics.horizontalAdvance(m_frame.shortStatusHeading);
            const int untilEdge = m_grid.viewport.width() - head.rect.x();
            available = std::max(std::min(available, untilEdge), untilEdge - statusWidth);
        }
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
    for (const ColumnHeader& head : headers()) {
        p.drawText(head.rect.adjusted(3, 0, 0, -1), Qt::AlignVCenter | Qt::TextDontClip, head.label);
        p.fillRect(QRect(head.rect.x() + 3, head.rect.bottom() - 1, std::max(0, head.rect.width() - 6), 1),
                   m_theme.controlBorder);
    }
    p.setClipRect(m_grid.bodyRect().adjusted(0, 0, CellPadding, 0));
    p.setRenderHint(QPainter::Antialiasing);
    const auto [first, last] = m_grid.visibleColumns();
    for (std::size_t column = first; column < last; ++column)
        paintColumn(p, column);
    p.setClipRect(m_grid.bodyRect().adjusted(0, 0, 3 * CellPadding, 0));
    for (std::size_t row = 0; row < m_grid.rowCount; ++row) {
        const LogFrame::Row& marks = m_frame.rows[m_rows[row].front()];
        if (showsEndNote(marks)) continue;

        const auto cellAt = [&](std::size_t column) { return QRectF(m_grid.cellRect({row, column})); };
        const qreal size = ui::scaled(7);
        if (marks.commitColumn) paintCommitMark(p, cellAt(*marks.commitColumn), m_theme);
        // The marks stay clear of the term and of the commit mark. The column after the last one is not fully visible.
        const auto markAt = [&](std::size_t column) {
            const QRectF cell = cellAt(column);
            const bool isPastEnd = column >= m_content.shownColumnCount();
            return QRectF(isPastEnd ? cell.left() + 4 : std::max(cell.left(), cell.right() - size - 6),
                          cell.center().y() - size / 2, size, size);
        };
        if (marks.matchColumn) ui::drawEllipse(p, Qt::NoPen, m_theme.text, markAt(*marks.matchColumn));
        if (marks.nextColumn) paintArrowhead(p, markAt(*marks.nextColumn).center(), -M_PI_2, size, m_theme.text);
    }
}

/// The cells of a column usually have the same text, which is then laid out only once.
void GridPainter::paintColumn(QPainter& p, std::size_t column) const {
    const bool isLabeled = m_grid.metrics.cellWidth >= MinLabeledCellWidth;
    const std::size_t offset = column - m_grid.visibleColumns().first;
    const int columnWidth = m_grid.cellRect({0, column}).width();
    const bool isNarrow = columnWidth < m_grid.metrics.cellWidth;
    const LogFrame::Cell* laidOut = nullptr;
    QStaticText heading;
    QStaticText content;
    int contentX = 0;
    const auto layOut = [&](const LogFrame::Cell& cell) {
        const int width = columnWidth - 2 * CellPadding - 5;
        const QFontMetrics bold(m_boldFont);
        heading = plainStaticText(bold.elidedText(cell.heading, Qt::ElideLeft, width), m_boldFont);
        contentX = bold.horizontalAdvance(heading.text()) + CellPadding;
        const bool fits = width - contentX > 2 * MinLabeledCellWidth;
        content =
            fits ? plainStaticText(shortenedContent(cell.content, m_font, width - contentX), m_font) : QStaticText();
        laidOut = &cell;
    };
    for (std::size_t row = 0; row < m_grid.rowCount; ++row) {
        const LogFrame::Cell& entry = m_frame.rows[m_rows[row].front()].cells[offset];
        const CellState state = entry.state;
        if (state == CellState::Absent) continue;
        const QRectF cell = m_grid.cellRect({row, column});
        if (!isLabeled) {
            paintCellBar(p, state, cell.adjusted(0, 2, -1, -2), m_theme, termColor(entry.term, m_theme));
            continue;
        }
        if (!laidOut || laidOut->heading != entry.heading || laidOut->content != entry.content) layOut(entry);
        const QRectF box = cell.adjusted(3.5, 1.5, -3.5, -1.5);
        p.setPen(paintCellFrame(p, state, box, m_theme, termColor(entry.term, m_theme)));
        p.setFont(m_boldFont);
        const QPointF start(box.left() + CellPadding, box.center().y());
        p.drawStaticText(start - QPointF(0, heading.size().height() / 2), heading);
        p.setFont(m_font);
        p.drawStaticText(start + QPointF(contentX, -content.size().height() / 2), content);
        const QRectF icon(start + QPointF(contentX, -ui::scaled(6)), QSizeF(ui::scaled(12), ui::scaled(12)));
        if (isNarrow && content.text().isEmpty() && icon.right() < box.right())
            ui::paintIcon(p, ui::Icon::Client, icon, m_theme.mutedText);
    }
}

void GridPainter::paintSubject(QPainter& p, std::size_t column) const {
    const QRect cells = m_grid.cellRect({0, column}) | m_grid.cellRect({m_grid.rowCount - 1, column});
    const QRectF visible = cells & m_grid.bodyRect();
    if (visible.isEmpty()) return;

    p.save();
    p.setClipping(false);
    QColor tint = m_theme.accent;
    tint.setAlpha(48);
    ui::drawRoundedRect(p, Qt::NoPen, tint, QRectF(visible.left(), 1, visible.width() - 1, visible.top()), 4);
    ui::drawRoundedRect(p, QPen(m_theme.accent, 2), Qt::NoBrush, visible.adjusted(1, -1, -2, 0), 4);
    p.restore();

    // The frame must not cover the commit marks on its edges.
    for (std::size_t row = 0; row < m_grid.rowCount; ++row)
        if (const auto commit = m_frame.rows[m_rows[row].front()].commitColumn)
            paintCommitMark(p, m_grid.cellRect({row, *commit}), m_theme);
}

void GridPainter::paintCurrentCell(QPainter& p, GridCell current, bool hasFocus) const {
    ui::drawRoundedRect(p, QPen(m_theme.accent, hasFocus ? 2 : 1), Qt::NoBrush,
                        QRectF(m_grid.cellRect(current)).adjusted(1.5, 0.5, -1.5, -0.5), 4);
}

void GridPainter::paintRowLabels(QPainter& p, NodeId selected) const {
    const QRect body = m_grid.bodyRect();
    // An SVG file is not clipped, so cover the cells that have scrolled out of view.
    p.fillRect(QRect(0, body.y(), body.x(), body.height()), m_theme.surface);
    p.setClipRect(QRect(0, body.y(), m_grid.viewport.width(), body.height()));
    const int statusX = body.x() +
                        std::min(body.width(), m_grid.offsetOf(m_content.shownColumnCount()) - m_grid.scrollX) +
                        3 * CellPadding;
    const int statusWidth = m_grid.viewport.width() - statusX;
    const auto fits = [&](const QString& text) { return QFontMetrics(m_font).horizontalAdvance(text) < statusWidth; };
    bool showsShortStatus = false;
    for (std::size_t row = 0; row < m_grid.rowCount; ++row) {
        const model::NodeState& node = m_index.node(m_content.replicas()[m_rows[row].front()]);
        const LogFrame::Row& content = m_frame.rows[m_rows[row].front()];
        NodeSet nodes;
        bool hasOneStatus = true;
        for (const std::size_t replica : m_rows[row]) {
            nodes.insert(m_content.replicas()[replica]);
            hasOneStatus = hasOneStatus && m_frame.rows[replica].status == content.status;
        }
        const QRect cell = m_grid.cellRect({row, 0});
        const QRect box(0, cell.y(), body.x(), cell.height());
        if (selected && nodes.contains(selected)) p.fillRect(box, m_theme.selectionBackground);
        const QColor color = rowBadgeColor(node, m_theme);
        const QRect badge(ui::scaled(16), box.y() + 1, box.height() - 2, box.height() - 2);
        p.setFont(m_boldFont);
        p.setPen(color);
        if (nodes.size() > 1) {
            ui::drawTextLine(p, box.adjusted(badge.left(), 0, 0, 0), mergedRowLabel(nodes), Qt::ElideRight);
        } else {
            paintNodeBadge(p, badge, QString::number(node.id.value), color, m_theme);
            if (box.width() > ui::scaled(BadgeOnlyHeaderWidth))
                ui::drawTextLine(p, box.adjusted(badge.right() + CellPadding + 2, 0, 0, 0), model::roleText(node),
                                 Qt::ElideNone);
        }
        const QRect status(statusX, cell.y(), statusWidth, cell.height());
        p.setFont(m_font);
        p.setPen(m_theme.mutedText);
        if (showsEndNote(content))
            p.drawText(QRect(body.x() + CellPadding, cell.y(), body.width(), cell.height()), Qt::AlignVCenter,
                       content.endNote);
        const QString& text = fits(content.status) ? content.status : content.shortStatus;
        if (!hasOneStatus || !fits(text)) continue;

        ui::drawTextLine(p, status, text, Qt::ElideNone);
        showsShortStatus = showsShortStatus || (text != content.status && content.nextColumn);
    }
    p.setClipping(false);

    if (showsShortStatus) {
        // The heading is wider than the values, so it may start above the free end of the last column.
        const int width = p.fontMetrics().horizontalAdvance(m_frame.shortStatusHeading) + 1;
        const int left = std::min(statusX, m_grid.viewport.width() - width - CellPadding);
        const QRect heading(left, 0, width, body.y() - 1);
        p.fillRect(heading, m_theme.surface);
        ui::drawTextLine(p, heading, m_frame.shortStatusHeading, Qt::ElideNone);
    }
    if (const int hidden = static_cast<int>(m_rows.size()) - body.height() / m_grid.metrics.rowHeight; hidden > 0)
        ui::drawTextLine(p, QRect(ui::scaled(16), 0, body.x(), body.y()), tr("%n more row(s)", nullptr, hidden),
                         Qt::ElideNone);
}

}  // namespace qs::views
