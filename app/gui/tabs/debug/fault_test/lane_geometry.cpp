#include "app/gui/tabs/debug/fault_test/lane_geometry.h"

#include <QFontMetricsF>
#include <algorithm>
#include <cmath>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/views/charts/axis_scale.h"

namespace qs::tabs {

using testing::Lane;
using testing::Lanes;
using testing::LaneSpan;

namespace {

/// Returns the spans that end after the start of the drawing, in the order of time.
std::vector<LaneSpan> shownSpans(const Lane& lane, const Lanes& lanes) {
    std::vector<LaneSpan> out;
    for (const LaneSpan& span : lane.spans) {
        if (span.to >= lanes.start) out.push_back({span.kind, std::max(span.from, lanes.start), span.to});
    }
    std::ranges::stable_sort(out, {}, &LaneSpan::from);
    return out;
}

/// Returns the time in which two instances led at the violation. Other overlaps prove nothing, because the instances
/// are asked in intervals, and a paused one cannot answer.
std::optional<LaneSpan> findTwoLeaders(const Lanes& lanes) {
    if (!lanes.violationTime) return std::nullopt;

    std::vector<LaneSpan> leading;
    for (const Lane& lane : lanes.lanes) {
        const auto found = std::ranges::find_if(lane.spans, [&lanes](const LaneSpan& span) {
            return span.kind == LaneSpan::Kind::Leading && span.from <= lanes.violationTime &&
                   span.to >= lanes.violationTime;
        });
        if (found != lane.spans.end()) leading.push_back(*found);
    }
    if (leading.size() < 2) return std::nullopt;

    std::ranges::sort(leading, {}, &LaneSpan::from);
    const VirtualTime from = std::max(leading[1].from, lanes.start);
    std::ranges::sort(leading, std::greater(), &LaneSpan::to);
    return LaneSpan{LaneSpan::Kind::Leading, from, leading[1].to};
}

VirtualTime originOf(const Lanes& lanes) {
    return lanes.faultTime.value_or(lanes.start);
}

class LaneText {
    Q_DECLARE_TR_FUNCTIONS(LaneText)
public:
    static QString seconds(double value, int decimals) {
        return tr("%1 s").arg(value, 0, 'f', decimals).replace(u'-', u'−');
    }

    static QString of(VirtualTime time, const Lanes& lanes) {
        return seconds(views::inSeconds(time - originOf(lanes)), 1);
    }

    static QString of(const QString& title, const LaneSpan& span, const Lanes& lanes) {
        if (span.from == span.to) return tr("%1 at %2", "an event and its time").arg(title, of(span.from, lanes));
        return tr("%1 from %2 to %3", "a state and its times").arg(title, of(span.from, lanes), of(span.to, lanes));
    }

    static QString twoLeaders() { return tr("two leaders"); }
    static QString violation() { return Lanes::tr("violation"); }
};

class LaneLayout {
public:
    LaneLayout(const Lanes& lanes, qreal width) : m_lanes(lanes), m_width(width) {}

    LaneGeometry layOut();

private:
    void addLane(const Lane& lane);
    void addBars(const std::vector<LaneSpan>& spans, qreal height);
    void addTicks();
    void addMarkers();
    void addLegend();
    void addLegendEntry(std::optional<LaneSpan::Kind> kind, const QString& text);

    qreal xOf(VirtualTime time) const;
    /// Returns a box for a span that is wide enough to be seen.
    QRectF boxOf(const LaneSpan& span, qreal top, qreal height) const;
    /// Returns a mark whose label is centered on `x`, as far as the margins allow.
    LaneGeometry::Mark markAt(qreal x, qreal top, const QString& text, qreal padding) const;

    const Lanes& m_lanes;
    const qreal m_width;
    const QFontMetricsF m_metrics{ui::uiFont(ui::FontSize::Small)};
    const qreal m_margin = ui::scaled(8);
    const qreal m_gap = ui::scaled(3);
    const qreal m_lineHeight = ui::scaled(18);
    LaneGeometry m_out;
    qreal m_y = 0;  ///< The bottom of what has been laid out.
};

LaneGeometry LaneLayout::layOut() {
    qreal titleWidth = 0;
    for (const Lane& lane : m_lanes.lanes)
        titleWidth = std::max(titleWidth, m_metrics.horizontalAdvance(Lanes::titleOf(lane)));

    const bool hasMarkers = m_lanes.faultTime || m_lanes.violationTime;
    m_y = hasMarkers ? m_margin + m_lineHeight + m_gap : m_margin;
    const qreal left = std::ceil(titleWidth) + 2 * m_margin;
    m_out.plot = QRectF(left, m_y, std::max(m_width - left - 2 * m_margin, 1.0), 0);

    for (const Lane& lane : m_lanes.lanes)
        addLane(lane);
    m_out.plot.setBottom(m_y);

    // The expiry of a session is drawn over the ends of the other spans.
    std::ranges::stable_partition(m_out.bars, [](const auto& bar) { return bar.kind != LaneSpan::Kind::Expired; });
    if (const auto overlap = findTwoLeaders(m_lanes))
        m_out.twoLeaders = boxOf(*overlap, m_out.plot.top(), m_out.plot.height());

    addMarkers();
    addTicks();
    addLegend();
    m_out.height = m_y + m_margin;
    return m_out;
}

/// A lane has only the rows that it needs, so that nine instances still fit.
void LaneLayout::addLane(const Lane& lane) {
    using enum LaneSpan::Row;
    const qreal top = m_y;
    m_y += 2 * m_gap;
    for (const LaneSpan::Row row : {Leadership, Session, Fault}) {
        std::vector<LaneSpan> spans = shownSpans(lane, m_lanes);
        std::erase_if(spans, [row](const LaneSpan& span) { return span.row() != row; });
        if (row == Session || !spans.empty()) addBars(spans, row == Session ? ui::scaled(12) : m_lineHeight);
    }
    m_y += m_gap;

    const QRectF box(m_margin, top, m_width - 2 * m_margin, m_y - top);
    const QRectF title(box.topLeft(), QPointF(m_out.plot.left(), box.bottom()));
    m_out.rows.push_back({{Lanes::titleOf(lane), title}, box});
}

void LaneLayout::addBars(const std::vector<LaneSpan>& spans, qreal height) {
    for (std::size_t i = 0; i < spans.size(); ++i) {
        const LaneSpan& span = spans[i];
        QRectF box = boxOf(span, m_y, height);
        if (span.kind == LaneSpan::Kind::Expired) box = QRectF(xOf(span.from) - height / 2, m_y, height, height);
        m_out.bars.push_back({span.kind, box, LaneText::of(Lanes::titleOf(span.kind), span, m_lanes)});
        if (span.row() == LaneSpan::Row::Session) continue;

        // Two neighbors share the space between them.
        const qreal left = i == 0 ? m_out.plot.left() : (xOf(spans[i - 1].to) + box.left()) / 2;
        const qreal right = i + 1 == spans.size() ? m_out.plot.right() : (box.right() + xOf(spans[i + 1].from)) / 2;

        const qreal inset = 2 * m_gap;
        const qreal labelWidth = std::ceil(m_metrics.horizontalAdvance(Lanes::titleOf(span.kind))) + 1;
        const qreal before = std::min(labelWidth, box.left() - inset - left);
        m_out.bars.back().labelAreas = {box.adjusted(inset, 0, -m_gap, 0),
                                        {box.right() + inset, m_y, right - box.right() - inset, height},
                                        {box.left() - inset - before, m_y, before, height}};
    }
    m_y += height + m_gap;
}

void LaneLayout::addMarkers() {
    const qreal padding = 2 * m_gap;
    if (m_lanes.faultTime) m_out.fault = markAt(xOf(*m_lanes.faultTime), m_margin, Lanes::tr("fault"), padding);
    if (m_lanes.violationTime)
        m_out.violation = markAt(xOf(*m_lanes.violationTime), m_margin, LaneText::violation(), padding);
    if (!m_out.fault || !m_out.violation) return;

    QRectF* first = &m_out.fault->label.box;
    QRectF* second = &m_out.violation->label.box;
    if (m_out.violation->x < m_out.fault->x) std::swap(first, second);

    const qreal overlap = first->right() + m_gap - second->left();
    if (overlap <= 0) return;
    second->moveRight(std::min(second->right() + overlap / 2, m_width - m_gap));
    first->moveRight(second->left() - m_gap);
}

void LaneLayout::addTicks() {
    const VirtualTime origin = originOf(m_lanes);
    const double from = views::inSeconds(m_lanes.start - origin);
    const double to = views::inSeconds(m_lanes.end - origin);

    const int maxTicks = std::max(1, static_cast<int>(m_out.plot.width()) / ui::scaled(48));
    if (to > from) {
        const double step = views::timeTickInterval(to - from, maxTicks);
        for (auto i = static_cast<int>(std::ceil(from / step)); i * step <= to; ++i) {
            const QString text = LaneText::seconds(i * step, views::decimalPlacesFor(step));
            m_out.ticks.push_back(markAt(xOf(origin + views::fromSeconds(i * step)), m_y + m_gap, text, 0));
        }
    }
    m_y += m_gap + m_lineHeight;
}

/// The bars of faults and leadership have labels instead.
void LaneLayout::addLegend() {
    using enum LaneSpan::Kind;
    m_y += m_gap;
    for (const LaneSpan::Kind kind : {Connected, Disconnected, Expired}) {
        const bool isShown = std::ranges::contains(m_out.bars, kind, &LaneGeometry::Bar::kind);
        if (isShown) addLegendEntry(kind, Lanes::titleOf(kind));
    }
    if (m_out.twoLeaders) addLegendEntry(std::nullopt, LaneText::twoLeaders());
    m_y += m_lineHeight;
}

void LaneLayout::addLegendEntry(std::optional<LaneSpan::Kind> kind, const QString& text) {
    const qreal sampleHeight = ui::scaled(12);
    const qreal sampleWidth = kind == LaneSpan::Kind::Expired ? sampleHeight : ui::scaled(16);
    const qreal textWidth = std::ceil(m_metrics.horizontalAdvance(text));
    const qreal textOffset = sampleWidth + m_gap + 1;

    qreal x = m_out.legend.empty() ? m_margin : m_out.legend.back().label.box.right() + m_margin + m_gap;
    if (!m_out.legend.empty() && x + textOffset + textWidth > m_width - m_margin) {
        x = m_margin;
        m_y += m_lineHeight;
    }

    const QRectF sample(x, m_y + (m_lineHeight - sampleHeight) / 2, sampleWidth, sampleHeight);
    m_out.legend.push_back({kind, sample, {text, QRectF(x + textOffset, m_y, textWidth, m_lineHeight)}});
}

qreal LaneLayout::xOf(VirtualTime time) const {
    const double length = views::inSeconds(std::max(m_lanes.end - m_lanes.start, VirtualTime::ofMs(1)));
    const double fraction = std::clamp(views::inSeconds(time - m_lanes.start) / length, 0.0, 1.0);
    return m_out.plot.left() + std::round(fraction * m_out.plot.width());
}

QRectF LaneLayout::boxOf(const LaneSpan& span, qreal top, qreal height) const {
    const qreal minWidth = span.row() == LaneSpan::Row::Session ? m_gap : m_margin;
    const qreal left = xOf(span.from);
    return {left, top, std::max(xOf(span.to) - left, minWidth), height};
}

LaneGeometry::Mark LaneLayout::markAt(qreal x, qreal top, const QString& text, qreal padding) const {
    const qreal width = std::ceil(m_metrics.horizontalAdvance(text)) + 2 * padding;
    const qreal left = std::min(std::round(x - width / 2), m_width - m_gap - width);
    return {x, {text, QRectF(left, top, width, m_lineHeight)}};
}

}  // namespace

QString LaneGeometry::descriptionAt(QPointF point) const {
    const auto found =
        std::find_if(bars.rbegin(), bars.rend(), [point](const Bar& bar) { return bar.box.contains(point); });
    return found == bars.rend() ? QString() : found->description;
}

LaneGeometry layOutLanes(const Lanes& lanes, qreal width) {
    return LaneLayout(lanes, width).layOut();
}

QString describeLanes(const Lanes& lanes) {
    QStringList lines;
    if (lanes.faultTime) lines << LaneText::tr("Times are counted from the fault.");

    for (const Lane& lane : lanes.lanes) {
        QStringList parts;
        for (const LaneSpan& span : shownSpans(lane, lanes))
            parts << LaneText::of(Lanes::titleOf(span.kind), span, lanes);
        lines << LaneText::tr("%1: %2").arg(Lanes::titleOf(lane), parts.join(u"; "));
    }

    if (const auto overlap = findTwoLeaders(lanes)) lines << LaneText::of(LaneText::twoLeaders(), *overlap, lanes);
    if (const auto time = lanes.violationTime)
        lines << LaneText::of(LaneText::violation(), {.from = *time, .to = *time}, lanes);
    return lines.join(u'\n');
}

}  // namespace qs::tabs
