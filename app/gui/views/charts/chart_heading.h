// The title and the legend above a plot. The legend has an entry for each curve and each kind of band in the plot.
#pragma once

#include <QFont>
#include <QPen>
#include <variant>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/views/charts/chart_content.h"

class QPainter;

namespace qs::views {

// The plot and the legend share these functions, so that they look alike.
QPen linePenOf(const Curve& curve, const Theme& theme);
void paintDot(QPainter& painter, QPointF center, const Curve& curve, const Theme& theme);
QBrush brushOf(const BandStyle& style, const Theme& theme);

class ChartHeading {
public:
    ChartHeading() = default;
    /// Lays out the heading of a chart of the given size. Shortens the legend if it would take too much of the height.
    ChartHeading(const ChartContent& content, QSize chartSize);

    qreal height() const { return m_height; }
    /// Returns the text of each entry.
    QStringList texts() const;
    void paint(QPainter& painter, const Theme& theme) const;

private:
    enum class Detail { Full, ShortNames, NoValues };
    struct Entry {
        std::variant<std::monostate, Curve, BandStyle> symbol;
        QString text;
        QString widestText = {};  ///< The text that reserves the space, so that a changing value moves nothing.
        QFont font = ui::uiFont(ui::FontSize::Small);
        QRectF box = {};  ///< Of the text. The symbol is to its left.
    };

    void listEntries(const ChartContent& content, Detail detail);
    void placeEntries(int width);

    QList<Entry> m_entries;
    qreal m_height = 0;
};

}  // namespace qs::views
