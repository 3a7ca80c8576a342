#include "app/gui/views/charts/chart_heading.h"

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/painting.h"

namespace qs::views {

namespace {

constexpr int LegendSymbolWidth = 22;
constexpr int LegendEntrySpacing = 8;
constexpr int LegendRowHeight = 18;
constexpr qreal MaxHeadingShare = 0.34;
constexpr int ChartDotSize = 7;
/// The legend reserves the width of this value for each curve.
constexpr double WidestValue = 888;

}  // namespace

/// The curves of healthy nodes cover each other, so neighboring styles differ in more than their color.
QPen linePenOf(const Curve& curve, const Theme& theme) {
    static constexpr std::array Dashes{Qt::SolidLine, Qt::DashLine, Qt::DotLine};
    const std::array colors{theme.accent,       theme.statusWarning, theme.commit,    theme.request,
                            theme.observerNode, theme.followerNode,  theme.frozenNode};

    const auto style = static_cast<std::size_t>(curve.style);
    return {colors[style % colors.size()], 1.6, Dashes[style % Dashes.size()]};
}

void paintDot(QPainter& painter, QPointF center, const Curve& curve, const Theme& theme) {
    enum Shape { Square, Circle, Triangle, ShapeCount };
    const QColor color = linePenOf(curve, theme).color();
    QRectF box(0, 0, ui::scaled(ChartDotSize), ui::scaled(ChartDotSize));
    box.moveCenter(center);

    if (curve.style % ShapeCount == Square) return painter.fillRect(box, color);
    if (curve.style % ShapeCount == Circle) return ui::drawEllipse(painter, Qt::NoPen, color, box);
    ui::drawPolygon(painter, Qt::NoPen, color,
                    QPolygonF({box.bottomLeft(), box.bottomRight(), {center.x(), box.top()}}));
}

QBrush brushOf(const BandStyle& style, const Theme& theme) {
    return {theme.*style.color, style.pattern};
}

ChartHeading::ChartHeading(const ChartContent& content, QSize chartSize) {
    for (const Detail detail : {Detail::Full, Detail::ShortNames, Detail::NoValues}) {
        listEntries(content, detail);
        placeEntries(chartSize.width());
        if (m_height <= MaxHeadingShare * chartSize.height()) return;
    }
}

void ChartHeading::listEntries(const ChartContent& content, Detail detail) {
    m_entries = {{.symbol = {}, .text = content.title, .font = ui::boldFont(ui::FontSize::Body)}};
    if (!content.unit.isEmpty()) m_entries.append({{}, content.unit});

    for (const Curve& curve : content.curves) {
        const QString& name = detail == Detail::Full ? curve.name : curve.shortName;
        const auto withValue = [&](double value) {
            if (name.isEmpty()) return content.formatValue(value);
            return ChartContent::tr("%1: %2").arg(name, content.formatValue(value));
        };

        if (content.now && detail != Detail::NoValues) {
            const QString text = curve.currentValue ? withValue(*curve.currentValue) : name;
            m_entries.append({curve, text, withValue(WidestValue)});
        } else if (!name.isEmpty()) {
            m_entries.append({curve, name});
        }
    }

    for (const ChartBand& band : content.bands)
        if (!texts().contains(band.style.name)) m_entries.append({band.style, band.style.name});
}

void ChartHeading::placeEntries(int width) {
    const int rowHeight = ui::scaled(LegendRowHeight);
    QPointF next;
    for (Entry& entry : m_entries) {
        const QFontMetricsF metrics(entry.font);
        const qreal textWidth =
            std::max(metrics.horizontalAdvance(entry.text), metrics.horizontalAdvance(entry.widestText));
        const int symbolWidth =
            std::holds_alternative<std::monostate>(entry.symbol) ? 0 : ui::scaled(LegendSymbolWidth);
        if (next.x() > 0 && next.x() + symbolWidth + textWidth > width) next = {0, next.y() + rowHeight};

        entry.box = QRectF(next.x() + symbolWidth, next.y(), std::ceil(textWidth), rowHeight);
        next.setX(entry.box.right() + ui::scaled(LegendEntrySpacing));
    }
    m_height = next.y() + rowHeight;
}

QStringList ChartHeading::texts() const {
    return toStringList(m_entries, &Entry::text);
}

void ChartHeading::paint(QPainter& painter, const Theme& theme) const {
    for (const Entry& entry : m_entries) {
        ui::drawText(painter, entry.font, theme.text, entry.box, Qt::AlignVCenter | Qt::TextDontClip, entry.text);

        const QRectF box = entry.box.adjusted(-ui::scaled(LegendSymbolWidth), 4, -entry.box.width() - 4, -4);
        if (const auto* style = std::get_if<BandStyle>(&entry.symbol))
            ui::drawRoundedRect(painter, theme.border, brushOf(*style, theme), box, 0);

        const auto* curve = std::get_if<Curve>(&entry.symbol);
        if (!curve) continue;

        painter.setPen(linePenOf(*curve, theme));
        if (!curve->lines.isEmpty())
            painter.drawLine(QLineF(box.left(), box.center().y(), box.right(), box.center().y()));
        if (!curve->dots.isEmpty()) paintDot(painter, box.center(), *curve, theme);
    }
}

}  // namespace qs::views
