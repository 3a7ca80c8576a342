#include "app/gui/views/topology/topology_layout.h"

#include <QPolygonF>
#include <QTransform>
#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>
#include <numeric>

namespace qs::views {

namespace {

/// Indexed by CardDetail.
constexpr std::array CardSizes{QSizeF(176, 62), QSizeF(100, 62), QSizeF(104, 30)};
/// The Paxos columns need the width for their messages. Only an acceptor has a ballot beside its value.
constexpr std::array<qreal, MaxRegions> ColumnCardWidths{136, 164, 136};
constexpr qreal ChipSlotHeight = 22;
/// How far a slot may extend beyond each side of its card.
constexpr qreal MaxChipOverhang = 70;
constexpr qreal FootnoteHeight = 18;
constexpr qreal StageMargin = 8;
constexpr qreal RegionPadding = 8;
constexpr qreal EmptyRegionWidth = 96;
/// The space above the third site, where the round trip between the other two is drawn.
constexpr qreal RoundTripRowHeight = 24;
/// The share of the height that the rings of three sites use, so that the outer links pass above the middle one.
constexpr qreal StaggeredHeightShare = 0.62;

/// The scale is a multiple of 1 / ScaleSteps, so that a small change of the view's size does not rescale the text.
constexpr int ScaleSteps = 60;
/// A larger view magnifies the whole scene.
constexpr QSizeF BaseViewSize(1100, 480);
/// How much more a stage with few nodes is magnified. Larger cards would dwarf the rest of the window.
constexpr qreal MaxGrowth = 1.5;
/// A scene that grows keeps this width for its footnote and its headline.
constexpr qreal MinGrownWidth = 640;

/// The minimum distances between two cards with their slots, and between two regions.
struct Spacing {
    QSizeF cards;
    qreal regions;
    /// Whether a ring of three or more may be upright. If it is only roomy that way, smaller cards look more familiar.
    bool allowsUprightRings;
};
constexpr Spacing TightSpacing{.cards = {12, 6}, .regions = 32, .allowsUprightRings = true};
/// Leaves room for the label of a message on every link.
constexpr Spacing RoomySpacing{.cards = {120, 16}, .regions = 124, .allowsUprightRings = false};
/// Leaves room for a label to travel along every link, and to pass the label that comes the other way.
constexpr Spacing AmpleSpacing{.cards = {150, 80}, .regions = 180, .allowsUprightRings = false};

/// The positions of a group's cards, from 0 to 1 in both directions.
using Shape = QPolygonF;

/// Returns the corners of a regular polygon in clockwise order. A ring normally has a flat bottom, which saves height.
/// An upright ring is turned by a quarter, which saves width.
Shape ringShape(int count, bool isUpright) {
    const qreal step = 2 * std::numbers::pi / count;
    qreal first = count % 2 == 0 ? -step / 2 : 0;
    if (isUpright) first += (count == 2 ? 1 : -1) * std::numbers::pi / 2;

    Shape out;
    for (int i = 0; i < count; ++i)
        out << QPointF(std::sin(first + step * i), -std::cos(first + step * i));

    const QRectF bounds = out.boundingRect();
    const auto fraction = [](qreal offset, qreal extent) { return extent < 0.01 ? 0.5 : offset / extent; };
    for (QPointF& point : out)
        point = {fraction(point.x() - bounds.left(), bounds.width()),
                 fraction(point.y() - bounds.top(), bounds.height())};
    return out;
}

Shape columnShape(int count) {
    Shape out;
    for (int i = 0; i < count; ++i)
        out << QPointF(0.5, count == 1 ? 0.5 : static_cast<qreal>(i) / (count - 1));
    return out;
}

/// One group of cards. A cell is a card together with its slot.
struct Figure {
    int count = 0;
    QSizeF cell;
    bool isColumn = false;

    /// Returns the shapes that the group can take, in order of preference.
    std::vector<Shape> shapes() const {
        if (isColumn) return {columnShape(count)};
        return {ringShape(count, false), ringShape(count, true)};
    }

    /// Returns the distances between the outermost cards. A few cards do not spread over a huge area.
    QSizeF spanIn(QSizeF area) const { return (area - cell).boundedTo(QSizeF(110 + 120 * count, 40 + 95 * count)); }

    /// Returns the width that the shape needs in the given height, which is infinite if no width is enough.
    qreal minWidth(const Shape& shape, qreal height, QSizeF gap) const {
        if (height < cell.height()) return qInf();

        const qreal verticalSpan = spanIn({0, height}).height();
        // In a narrower ring, the link between the top and the bottom would pass behind a card.
        qreal span = count > 2 && !isColumn ? 0.6 * cell.width() : 0;
        for (auto a = shape.begin(); a != shape.end(); ++a) {
            for (auto b = shape.begin(); b != a; ++b) {
                const bool areStacked = std::abs(a->y() - b->y()) * verticalSpan >= cell.height() + gap.height();
                if (areStacked) continue;

                const qreal distance = std::abs(a->x() - b->x());
                if (distance < 0.001) return qInf();
                span = std::max(span, (cell.width() + gap.width()) / distance);
            }
        }
        return span + cell.width();
    }

    qreal minWidth(qreal height, const Spacing& spacing) const {
        if (count == 0) return EmptyRegionWidth;

        const std::vector<Shape> all = shapes();
        const qreal preferred = minWidth(all.front(), height, spacing.cards);
        if (count > 2 && !spacing.allowsUprightRings) return preferred;
        return std::min(preferred, minWidth(all.back(), height, spacing.cards));
    }

    /// Returns the centers of the cells. Requires: the figure fits into `area` with TightSpacing.
    QPolygonF centersIn(const QRectF& area) const {
        constexpr qreal RoundingError = 0.01;
        for (const QSizeF gap : {RoomySpacing.cards, TightSpacing.cards}) {
            for (const Shape& shape : shapes()) {
                const qreal width = minWidth(shape, area.height(), gap);
                if (width > area.width() + RoundingError) continue;

                const QSizeF span = spanIn(area.size()).expandedTo({width - cell.width(), 0});
                const QPointF corner = area.center() - QPointF(span.width(), span.height()) / 2;
                return QTransform(span.width(), 0, 0, span.height(), corner.x(), corner.y()).map(shape);
            }
        }
        return QPolygonF(count);  // The view has no area.
    }
};

/// Divides the scene into one region per group, from left to right, for one level of detail and one scale.
class Arrangement {
public:
    /// `counts` holds the number of nodes in each group.
    Arrangement(const LayoutRequest& request, const std::vector<int>& counts, CardDetail detail, qreal scale)
        : m_request(request),
          m_detail(detail),
          m_scale(scale),
          m_card(CardSizes.at(static_cast<std::size_t>(detail))),
          m_hasColumns(request.grouping == Grouping::Roles && counts.size() > 1),
          m_hasThreeSites(request.grouping == Grouping::Sites && counts.size() == MaxRegions),
          m_area(QRectF({}, request.size / scale).adjusted(StageMargin, StageMargin / 2, -StageMargin, 0)) {
        m_area.adjust(0, 0, 0, -(request.hasFootnote ? FootnoteHeight : StageMargin / 2));

        for (const int count : counts) {
            // Of the Paxos roles, only the proposers have clients.
            const bool hasChips = request.hasChips && (!m_hasColumns || m_figures.empty());
            QSizeF cell = m_card + QSizeF(0, hasChips ? ChipSlotHeight : 0);
            if (m_hasColumns) cell.setWidth(std::min(cell.width(), ColumnCardWidths.at(m_figures.size())));
            m_figures.push_back({count, cell, m_hasColumns});
        }
    }

    bool fits(const Spacing& spacing) const { return spareWidth(spacing) >= 0; }

    TopologyLayout layout() const {
        TopologyLayout out;
        out.scale = m_scale;
        out.size = m_request.size / m_scale;
        out.detail = m_detail;
        out.hasColumns = m_hasColumns;
        out.regions = regions();
        if (m_request.hasFootnote) out.footnote = {m_area.bottomLeft(), QSizeF(m_area.width(), FootnoteHeight)};

        for (std::size_t group = 0; group < m_figures.size(); ++group) {
            QRectF area = out.regions[group].marginsRemoved(frameMargins());
            if (m_hasThreeSites) stagger(group, area, out.regions[group]);
            placeCards(out, group, area);
        }
        return out;
    }

private:
    bool isMiddleSite(std::size_t group) const { return m_hasThreeSites && group == MaxRegions - 1; }
    qreal topOf(std::size_t group) const { return m_area.top() + (isMiddleSite(group) ? RoundTripRowHeight : 0); }

    /// Returns the space between a region's edges and its cards.
    QMarginsF frameMargins() const {
        if (m_request.grouping == Grouping::None) return {};
        return {RegionPadding, RegionTitleHeight, RegionPadding, RegionPadding / 2};
    }

    qreal minRegionWidth(std::size_t group, const Spacing& spacing) const {
        const QMarginsF margins = frameMargins();
        const qreal height = m_area.bottom() - topOf(group) - margins.top() - margins.bottom();
        return m_figures[group].minWidth(height, spacing) + margins.left() + margins.right();
    }

    /// Returns the width that the regions do not need. It is negative if they do not fit.
    qreal spareWidth(const Spacing& spacing) const {
        // No message crosses a partition.
        const qreal gap = m_request.grouping == Grouping::Partition ? TightSpacing.regions : spacing.regions;
        qreal out = m_area.width() + gap;
        for (std::size_t group = 0; group < m_figures.size(); ++group)
            out -= minRegionWidth(group, spacing) + gap;
        return out;
    }

    /// Returns the share of the spare width that goes to the gaps between the regions, for the messages there.
    qreal gapShare() const {
        if (m_hasColumns) return 1;
        return m_request.grouping == Grouping::Sites && m_figures.size() > 1 ? 0.4 : 0;
    }

    std::vector<QRectF> regions() const {
        const qreal spare = std::max(0.0, spareWidth(TightSpacing));
        const qreal gapCount = std::max(1.0, static_cast<qreal>(m_figures.size()) - 1);
        const qreal gap = TightSpacing.regions + spare * gapShare() / gapCount;

        // The number of links grows with the square of the number of nodes.
        const auto weightOf = [](const Figure& figure) { return 1 + figure.count * figure.count; };
        const int totalWeight = std::transform_reduce(m_figures.begin(), m_figures.end(), 0, std::plus(), weightOf);

        std::vector<std::size_t> leftToRight(m_figures.size());
        std::iota(leftToRight.begin(), leftToRight.end(), 0);
        if (m_hasThreeSites) std::swap(leftToRight[1], leftToRight[2]);

        std::vector<QRectF> out(m_figures.size());
        qreal left = m_area.left();
        for (const std::size_t group : leftToRight) {
            const qreal extra = spare * (1 - gapShare()) * weightOf(m_figures[group]) / totalWeight;
            const qreal width = std::min(minRegionWidth(group, TightSpacing) + extra, m_area.width());
            out[group] = QRectF(QPointF(left, topOf(group)), QPointF(left + width, m_area.bottom()));
            left += width + gap;
        }
        return out;
    }

    /// Moves the ring of an outer site up, and the middle site down, if the ring fits into the lower height.
    void stagger(std::size_t group, QRectF& area, QRectF& region) const {
        const qreal height = area.height() * StaggeredHeightShare;
        if (m_figures[group].minWidth(height, TightSpacing) > area.width()) return;
        if (!isMiddleSite(group)) return area.setHeight(height);

        const qreal drop = area.height() - height;
        area.adjust(0, drop, 0, 0);
        region.adjust(0, drop, 0, 0);
    }

    void placeCards(TopologyLayout& out, std::size_t group, const QRectF& area) const {
        const Figure& figure = m_figures[group];
        if (figure.count == 0) return;

        std::vector<QRectF> cells;
        for (const QPointF center : figure.centersIn(area))
            cells.emplace_back(center - QPointF(figure.cell.width(), figure.cell.height()) / 2, figure.cell);

        const qreal slotHeight = figure.cell.height() - m_card.height();
        auto cell = cells.begin();
        for (const NodeId node : m_request.groups[group].nodes()) {
            const bool isSlotBelow = !figure.isColumn && cell->center().y() > area.center().y() + 1;
            const QRectF card =
                isSlotBelow ? cell->adjusted(0, 0, 0, -slotHeight) : cell->adjusted(0, slotHeight, 0, 0);

            QRectF slot = widened(*cell, cells, area);
            slot.setTop(isSlotBelow ? card.bottom() : cell->top());
            slot.setHeight(slotHeight);
            out.nodes[node] = {card, slot};
            ++cell;
        }
    }

    /// Widens a cell within `area`, at most halfway to the other cells at its height.
    static QRectF widened(const QRectF& cell, const std::vector<QRectF>& cells, const QRectF& area) {
        QRectF out = cell.adjusted(-MaxChipOverhang, 0, MaxChipOverhang, 0) & area;
        for (const QRectF& other : cells) {
            const bool isLevel = other.top() < cell.bottom() && cell.top() < other.bottom();
            if (!isLevel || &other == &cell) continue;

            const qreal middle = (cell.center().x() + other.center().x()) / 2;
            if (other.left() < cell.left()) out.setLeft(std::max(out.left(), middle + 1));
            if (other.left() > cell.left()) out.setRight(std::min(out.right(), middle - 1));
        }
        return out;
    }

    const LayoutRequest& m_request;
    const CardDetail m_detail;
    const qreal m_scale;
    const QSizeF m_card;
    const bool m_hasColumns;
    const bool m_hasThreeSites;
    QRectF m_area;  ///< The part of the scene that the regions share.
    std::vector<Figure> m_figures;
};

/// Returns every way to divide `total` nodes among `groupCount` groups, each of at least `minCount` nodes.
std::vector<std::vector<int>> splitsOf(int total, std::size_t groupCount, int minCount) {
    if (total < minCount) return {};
    if (groupCount == 1) return {{total}};

    std::vector<std::vector<int>> out;
    for (int last = minCount; last <= total; ++last) {
        for (std::vector<int>& split : splitsOf(total - last, groupCount - 1, minCount)) {
            split.push_back(last);
            out.push_back(std::move(split));
        }
    }
    return out;
}

/// Returns true if such cards stay legible however the nodes are partitioned, or moved between the sites.
bool isAlwaysLegible(CardDetail detail, LayoutRequest request, const std::vector<int>& counts) {
    const auto areAllLegible = [&](Grouping grouping, const std::vector<std::vector<int>>& splits) {
        request.grouping = grouping;
        return std::ranges::all_of(splits, [&](const std::vector<int>& split) {
            return Arrangement(request, split, detail, MinLegibleScale).fits(TightSpacing);
        });
    };

    const int total = std::reduce(counts.begin(), counts.end());
    if (request.grouping == Grouping::Roles) return areAllLegible(Grouping::Roles, {counts});
    if (request.grouping == Grouping::Sites) return areAllLegible(Grouping::Sites, splitsOf(total, counts.size(), 0));

    return areAllLegible(Grouping::None, {{total}}) && areAllLegible(Grouping::Partition, splitsOf(total, 2, 1)) &&
           areAllLegible(Grouping::Partition, splitsOf(total, MaxRegions, 1));
}

CardDetail detailFor(const LayoutRequest& request, const std::vector<int>& counts) {
    for (const CardDetail detail : {CardDetail::Full, CardDetail::Narrow})
        if (isAlwaysLegible(detail, request, counts)) return detail;
    return CardDetail::Compact;
}

}  // namespace

TopologyLayout computeLayout(const LayoutRequest& request) {
    std::vector<int> counts;
    std::ranges::transform(request.groups, std::back_inserter(counts), &NodeSet::size);
    const CardDetail detail = detailFor(request, counts);

    const qreal viewScale =
        std::min(request.size.width() / BaseViewSize.width(), request.size.height() / BaseViewSize.height());
    const qreal usualScale = std::max(request.baseScale, viewScale);
    const qreal grownScale = std::min(MaxGrowth * std::max(1.0, viewScale), request.size.width() / MinGrownWidth);
    const qreal minRoomyScale = request.baseScale > 1 ? std::max(1.0, 0.8 * request.baseScale) : 11.0 / StageTextSize;

    // The cards grow into the space that the messages do not need. They shrink a little to make room for messages, and
    // further only if they would overlap.
    const auto spacingAt = [&](qreal scale) {
        if (scale > usualScale) return AmpleSpacing;
        return scale > minRoomyScale ? RoomySpacing : TightSpacing;
    };

    for (int steps = static_cast<int>(std::max(usualScale, grownScale) * ScaleSteps);; --steps) {
        const qreal scale = static_cast<qreal>(steps) / ScaleSteps;
        const Arrangement arrangement(request, counts, detail, scale);
        if (steps <= 1 || arrangement.fits(spacingAt(scale))) return arrangement.layout();
    }
}

TopologyLayout interpolateLayouts(const TopologyLayout& from, const TopologyLayout& to, qreal progress) {
    TopologyLayout out = to;
    out.scale = std::lerp(from.scale, to.scale, progress);

    // The regions and the footnote are at their final pixels from the start.
    const QTransform rescale = QTransform::fromScale(to.scale / out.scale, to.scale / out.scale);
    out.footnote = rescale.mapRect(to.footnote);
    for (QRectF& region : out.regions)
        region = rescale.mapRect(region);

    for (auto& [node, place] : out.nodes) {
        const QPointF end = place.card.center() * to.scale;
        const QPointF start = from.nodes.contains(node) ? from.card(node).center() * from.scale : end;
        const QPointF shift = (start + (end - start) * progress) / out.scale - place.card.center();
        place.card.translate(shift);
        place.chips.translate(shift);
    }
    return out;
}

}  // namespace qs::views
