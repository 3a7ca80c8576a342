// The line above the log grid: the title, the headings of the visible columns, and a legend of their symbols.
#pragma once

#include <QString>
#include <set>
#include <vector>

#include "app/gui/ui/style/theme.h"
#include "app/gui/views/txn_log/log_content.h"

class QPainter;

namespace qs::views {

struct LogHeader {
    struct Label {
        int left = 0;
        QString text;
        bool operator==(const Label&) const = default;
    };

    /// From left to right, such as "Logs, epoch 1" and "Epoch 2". There is at least one.
    std::vector<Label> labels;
    std::set<CellState> legend;
    bool hasSessionIcons = false;  ///< Whether the legend explains the icon of a column that opens a session.
    bool operator==(const LogHeader&) const = default;
};

/// `frame` has the visible columns of `grid`. A heading is shortened or dropped if it is wider than its columns. If the
/// rows are too thin for text, the headings name each position instead.
LogHeader layOutHeader(const QString& title, const LogFrame& frame, const GridGeometry& grid);

/// The legend gets the space that the labels leave, and omits the entries that do not fit.
void paintLogHeader(QPainter& p, const LogHeader& header, const LogContent& content, const QRect& area,
                    const Theme& theme);

}  // namespace qs::views
