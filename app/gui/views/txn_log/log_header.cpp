#include "app/gui/views/txn_log/log_header.h"

#include <QFontMetrics>
#include <QPainter>
#include <QStringList>
#include <algorithm>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/views/txn_log/grid_painter.h"

namespace qs::views {

namespace {

/// Returns a heading for each column in which a node has an entry, with the text of its cells.
std::vector<LogFrame::Heading> positionHeadings(const LogFrame& frame, const GridGeometry& grid) {
    const QFont font = ui::uiFont(ui::FontSize::Small);
    std::vector<LogFrame::Heading> out;
    const auto [first, last] = grid.visibleColumns();
    for (std::size_t column = first; column < last; ++column) {
        const std::size_t offset = column - first;
        const auto hasEntry = [offset](const LogFrame::Row& row) {
            return row.cells[offset].state != CellState::Absent;
        };
        const auto row = std::ranges::find_if(frame.rows, hasEntry);
        if (row == frame.rows.end()) continue;

        const LogFrame::Cell& cell = row->cells[offset];
        const QString position = cell.heading + u' ';
        const int room = grid.cellRect({0, column}).width() - 2 * GridPainter::CellMargin -
                         QFontMetrics(font).horizontalAdvance(position + u' ');
        const QString label = position + shortenedContent(cell.content, font, room);
        out.push_back({column, column + 1, label.trimmed(), cell.heading});
    }
    return out;
}

bool showsSessionIcon(const LogFrame& frame, const GridGeometry& grid) {
    const bool hasIcons = grid.metrics.textSize > 0 && grid.metrics.narrowCellWidth < grid.metrics.cellWidth;
    if (!hasIcons) return false;

    // A column is empty if the cursor is before its session.
    const std::size_t first = grid.visibleColumns().first;
    for (const LogFrame::Row& row : frame.rows) {
        for (std::size_t offset = 0; offset < row.cells.size(); ++offset) {
            const bool hasEntry = row.cells[offset].state != CellState::Absent;
            if (hasEntry && std::ranges::binary_search(grid.narrowColumns, first + offset)) return true;
        }
    }
    return false;
}

/// Returns "Logs, epoch 1" for the title "Logs" and the label "Epoch 1".
QString withTitle(const QString& title, const QString& label) {
    return GridPainter::tr("%1, %2", "the title of the log and its first heading")
        .arg(title, label.left(1).toLower() + label.mid(1));
}

}  // namespace

LogHeader layOutHeader(const QString& title, const LogFrame& frame, const GridGeometry& grid) {
    const QFontMetrics metrics(ui::uiFont(ui::FontSize::Small));
    const int margin = GridPainter::CellMargin;
    const bool namesPositions = frame.arePositionsInCells && grid.metrics.textSize == 0 && hasLabeledCells(grid);

    LogHeader out;
    for (const LogFrame::Heading& heading : namesPositions ? positionHeadings(frame, grid) : frame.headings) {
        const int left = std::max(grid.cellRect({0, heading.begin}).x(), grid.bodyRect().x()) + margin;
        const int right = std::min(grid.cellRect({0, heading.end}).x(), grid.viewport.width()) - margin;

        QStringList choices{heading.label, heading.shortLabel};
        if (out.labels.empty()) choices.prepend(withTitle(title, heading.label));
        const auto fits = [&](const QString& text) { return metrics.horizontalAdvance(text) <= right - left; };
        if (const auto text = std::ranges::find_if(choices, fits); text != choices.end())
            out.labels.push_back({left, *text});
    }
    if (out.labels.empty()) out.labels.push_back({grid.bodyRect().x() + margin, title});

    for (const LogFrame::Row& row : frame.rows)
        for (const LogFrame::Cell& cell : row.cells)
            if (cell.state != CellState::Absent) out.legend.insert(cell.state);
    out.hasSessionIcons = showsSessionIcon(frame, grid);
    return out;
}

void paintLogHeader(QPainter& p, const LogHeader& header, const LogContent& content, const QRect& area,
                    const Theme& theme) {
    p.setFont(ui::uiFont(ui::FontSize::Small));
    const auto write = [&](qreal left, const QString& text) {
        p.setPen(theme.mutedText);
        return left + ui::drawTextLine(p, QRectF(left, area.y(), area.width(), area.height()), text, Qt::ElideNone);
    };

    qreal labelsEnd = 0;
    for (const LogHeader::Label& label : header.labels)
        labelsEnd = write(label.left, label.text);

    // The legend grows from the right, so the transient states are the first to be omitted.
    const int gap = ui::scaled(12);
    const QSize swatch(ui::scaled(20), ui::scaled(11));
    const int nameIndent = swatch.width() + ui::scaled(6);
    int left = area.width();

    // A narrow log needs its legend for the states.
    const QString session = GridPainter::tr("A client opens a session");
    const qreal iconSize = ui::scaled(12);
    const int iconIndent = ui::scaled(16);
    const int sessionWidth = iconIndent + p.fontMetrics().horizontalAdvance(session) + gap;
    if (header.hasSessionIcons && 3 * sessionWidth < left - labelsEnd - gap) {
        left -= sessionWidth;
        const QRectF icon(left, area.center().y() - iconSize / 2, iconSize, iconSize);
        ui::paintIcon(p, ui::Icon::Client, icon, theme.mutedText);
        write(left + iconIndent, session);
    }

    for (auto state = header.legend.rbegin(); state != header.legend.rend(); ++state) {
        const QString name = content.stateName(*state);
        left -= nameIndent + p.fontMetrics().horizontalAdvance(name) + gap;
        if (left < labelsEnd + gap) break;

        paintCellFrame(p, *state, QRect(QPoint(left, area.center().y() - swatch.height() / 2), swatch), theme);
        write(left + nameIndent, name);
    }
}

}  // namespace qs::views
