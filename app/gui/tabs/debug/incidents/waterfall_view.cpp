#include "app/gui/tabs/debug/incidents/waterfall_view.h"

#include "app/common/strings/formatting.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;
using model::WaterfallRow;

namespace {

constexpr int WaterfallRowHeight = 28;
constexpr int WaterfallGap = 10;
constexpr qreal MinBarWidth = 3;
constexpr qreal BarHeightShare = 0.7;
constexpr int LeftCentered = Qt::AlignLeft | Qt::AlignVCenter;

/// Returns the smallest of 0.1, 0.2, 0.5, 1, 2, 5, 10 ms and so on that is at least `minUs`.
std::int64_t roundStepUs(qreal minUs) {
    for (std::int64_t decade = 100;; decade *= 10)
        for (const std::int64_t factor : {1, 2, 5})
            if (static_cast<qreal>(factor * decade) >= minUs) return factor * decade;
}

}  // namespace

WaterfallGeometry layoutWaterfall(const std::vector<WaterfallRow>& rows, const QRectF& plot, qreal minTickDistance) {
    std::int64_t lengthUs = 1;
    for (const WaterfallRow& row : rows)
        lengthUs = std::max(lengthUs, row.end.us);

    const qreal pixelsPerUs = std::max(plot.width() - MinBarWidth, 1.0) / static_cast<qreal>(lengthUs);
    const auto xOf = [&](VirtualTime time) {
        return plot.left() + static_cast<qreal>(std::max<std::int64_t>(time.us, 0)) * pixelsPerUs;
    };

    WaterfallGeometry out;
    for (const WaterfallRow& row : rows) {
        const qreal rowHeight = plot.height() / static_cast<qreal>(rows.size());
        const qreal top = plot.top() + rowHeight * (static_cast<qreal>(out.bars.size()) + (1 - BarHeightShare) / 2);
        const qreal width = std::max(xOf(row.end) - xOf(row.start), MinBarWidth);
        out.bars.emplace_back(xOf(row.start), top, width, rowHeight * BarHeightShare);
    }

    const std::int64_t stepUs = roundStepUs(minTickDistance / pixelsPerUs);
    for (VirtualTime time; time.us <= lengthUs; time.us += stepUs)
        out.ticks.push_back({time, xOf(time)});
    return out;
}

WaterfallView::WaterfallView() {
    setObjectName(u"waterfall"_s);
    setAccessibleName(tr("Steps of the request"));
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
}

void WaterfallView::setRows(const std::vector<WaterfallRow>& rows) {
    m_rows = rows;
    setAccessibleDescription(describe(rows).join(u'\n'));
    updateGeometry();
    update();
}

QStringList WaterfallView::describe(const std::vector<WaterfallRow>& rows) {
    QStringList out;
    for (const WaterfallRow& row : rows) {
        const QString pattern = row.isCritical ? tr("%1: %2 (%3), on the critical path") : tr("%1: %2 (%3)");
        out << pattern.arg(serverOf(row), row.label, row.note);
    }
    return out;
}

QSize WaterfallView::sizeHint() const {
    // The axis and the legend each take one row.
    return {ui::scaled(600), (static_cast<int>(m_rows.size()) + 2) * ui::scaled(WaterfallRowHeight)};
}

void WaterfallView::paintEvent(QPaintEvent*) {
    const Theme theme = ui::themeOf(palette());
    const QFont font = ui::uiFont(ui::FontSize::Table);
    const QFont bold = ui::boldFont(ui::FontSize::Table);
    const QFont small = ui::uiFont(ui::FontSize::Small);
    const qreal rowHeight = ui::scaled(WaterfallRowHeight);
    const qreal gap = ui::scaled(WaterfallGap);

    qreal serverWidth = 0;
    qreal labelWidth = 0;
    for (const WaterfallRow& row : m_rows) {
        serverWidth = std::max(serverWidth, QFontMetricsF(bold).horizontalAdvance(serverOf(row)) + gap);
        labelWidth = std::max(labelWidth, QFontMetricsF(font).horizontalAdvance(row.label) + 1);
    }

    labelWidth = std::min(labelWidth, width() * 0.4);
    const qreal left = serverWidth + labelWidth + 2 * gap;
    const QRectF plot(left, rowHeight, width() - left, rowHeight * static_cast<qreal>(m_rows.size()));
    const WaterfallGeometry geometry = layoutWaterfall(m_rows, plot, ui::scaled(80));

    QPainter painter(this);
    for (const auto& [time, x] : geometry.ticks) {
        painter.fillRect(QRectF(x, plot.top(), 1, plot.height()), theme.gridLine);
        const QString label = durationText(time);
        const qreal textWidth = QFontMetricsF(small).horizontalAdvance(label) + 1;
        const QRectF box(std::min(x - textWidth / 2, width() - textWidth), 0, textWidth, rowHeight);
        ui::drawText(painter, small, theme.mutedText, box, Qt::AlignCenter, label);
    }

    painter.setRenderHint(QPainter::Antialiasing);
    for (std::size_t i = 0; i < m_rows.size(); ++i) {
        const WaterfallRow& row = m_rows[i];
        const qreal top = plot.top() + rowHeight * static_cast<qreal>(i);
        ui::drawText(painter, bold, theme.text, {0, top, serverWidth, rowHeight}, LeftCentered, serverOf(row));
        ui::drawText(painter, font, theme.text, {serverWidth, top, labelWidth, rowHeight}, LeftCentered,
                     ui::elideWords(row.label, font, labelWidth));
        paintBar(painter, row, geometry.bars[i], plot);
    }
    paintLegend(painter, {plot.left(), plot.bottom(), plot.width(), rowHeight});
}

/// The note is inside the bar if it fits, and otherwise on the side with the most space.
void WaterfallView::paintBar(QPainter& painter, const WaterfallRow& row, const QRectF& bar, const QRectF& plot) const {
    const Theme theme = ui::themeOf(palette());
    if (row.isCritical) {
        ui::drawRoundedRect(painter, Qt::NoPen, theme.accent, bar, 2);
    } else {
        ui::drawRoundedRect(painter, theme.controlBorder, theme.background, bar, 2);
    }

    const QFont font = ui::uiFont(ui::FontSize::Table);
    const qreal gap = ui::scaled(WaterfallGap) * 0.7;
    const QRectF inside = bar.adjusted(gap, 0, -gap, 0);
    const QRectF after(QPointF(bar.right() + gap, bar.top()), QPointF(plot.right(), bar.bottom()));
    const QRectF before(QPointF(plot.left(), bar.top()), QPointF(bar.left() - gap, bar.bottom()));
    const qreal textWidth = QFontMetricsF(font).horizontalAdvance(row.note);
    const auto draw = [&](const QRectF& box, int alignment, const QColor& color) {
        ui::drawText(painter, font, color, box, alignment, ui::elideWords(row.note, font, box.width()));
    };

    if (inside.width() >= std::min(textWidth, std::max(after.width(), before.width()))) {
        draw(inside, LeftCentered, row.isCritical ? theme.textOnAccent : theme.text);
    } else if (after.width() >= std::min(textWidth, before.width())) {
        draw(after, LeftCentered, theme.text);
    } else {
        draw(before, Qt::AlignRight | Qt::AlignVCenter, theme.text);
    }
}

void WaterfallView::paintLegend(QPainter& painter, QRectF box) const {
    const Theme theme = ui::themeOf(palette());
    const QFont font = ui::uiFont(ui::FontSize::Small);
    const qreal side = ui::scaled(12);
    const auto add = [&](const QPen& outline, const QColor& fill, const QString& text) {
        ui::drawRoundedRect(painter, outline, fill, {box.left(), box.center().y() - side / 2, side, side}, 2);
        box.setLeft(box.left() + 1.5 * side);
        ui::drawText(painter, font, theme.mutedText, box, LeftCentered, ui::elideWords(text, font, box.width()));
        box.setLeft(box.left() + QFontMetricsF(font).horizontalAdvance(text) + 1.5 * side);
    };

    add(Qt::NoPen, theme.accent, tr("Critical path"));
    if (!std::ranges::all_of(m_rows, &WaterfallRow::isCritical))
        add(theme.controlBorder, theme.background, tr("In parallel"));
}

}  // namespace qs::tabs
