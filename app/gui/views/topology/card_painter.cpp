// Positions and paints client cards.
#include <QFontMetricsF>
#include <QRegularExpression>
#include <algorithm>
#include <array>
#include <cmath>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/views/topology/card_layout.h"
#include "app/gui/views/topology/client_cards.h"
#include "app/gui/views/topology/geometry.h"
#include "app/gui/views/topology/scene_painter.h"

namespace qs::views {

namespace {

// The following lengths are in pixels at a font scale of 1.
constexpr qreal MaxCardWidth = 290;  ///< Width limit for a card that is widened to fit a long request.
/// Candidate card widths, in order of preference.
constexpr std::array<qreal, 4> CardWidths{210, 190, 170, 150};
/// A narrower card is preferred if its distance to the node is less than this fraction of the wider card's distance.
constexpr qreal NarrowerCardDistanceRatio = 0.8;
/// Usual distance from a card to nodes, labels, other cards and the frame of its partition side.
constexpr qreal CardGap = 8;
constexpr qreal TightCardGap = 2;  ///< Replaces CardGap if the only other positions are much worse.
constexpr qreal TightGapCost = 250;
constexpr qreal CardStep = 12;  ///< Distance between candidate positions.
/// Penalty for a card position that covers a link, in pixels of extra distance from the node.
constexpr qreal LinkCost = 2000;
constexpr qreal LabelCost = 120;         ///< Penalty for a card position whose line to the node crosses a label.
constexpr qreal LinkCrossingCost = 250;  ///< Penalty for a card position whose line to the node crosses a link.
constexpr qreal InsideRingCost = 300;
/// Penalty for a card position without space for a watch notification between card and node.
constexpr qreal CrowdingCost = 150;
/// Penalty for a card position that is closer to another node, whose own client may need it later.
constexpr qreal ForeignPlaceCost = 200;
/// Penalty for a card above a node at the side of a diamond. The tally leaves the top node only one corner.
constexpr qreal UpperCornerCost = 200;
constexpr QSizeF NotificationSpace(150, 34);
constexpr qreal MessageHalfWidth = 18;  ///< Half the width of a message, including its arrow.
constexpr qreal CardPadding = 8;
constexpr qreal PlugSize = 16;
constexpr qreal StatusIconSize = 13;

/// Returns the width needed to show the whole request.
qreal preferredWidth(const ClientCard& card, qreal scale) {
    const qreal textWidth = QFontMetricsF(ui::uiFont(ui::FontSize::Small)).horizontalAdvance(card.requestText) + 2;
    return std::clamp(textWidth + 2 * CardPadding * scale, CardWidths.front() * scale, MaxCardWidth * scale);
}

/// Returns coordinates from `first` to exactly `last` that are at most `step` apart, or none if `last` is smaller.
std::vector<qreal> gridCoordinates(qreal first, qreal last, qreal step) {
    std::vector<qreal> out;
    for (qreal at = first; at < last; at += step)
        out.push_back(at);
    if (first <= last) out.push_back(last);
    return out;
}

/// Searches for the best free position for one node's card.
class PositionSearch {
public:
    PositionSearch(NodeId node, const TopologyLayout& layout, const std::vector<QRectF>& occupied,
                   const ClientCardPositions& placed)
        : m_center(layout.nodeCenters.at(node)),
          m_nodeRect(nodeRect(layout, node)),
          m_ringCenter(layout.sideOf(node).center),
          m_layout(layout),
          m_occupied(occupied) {
        const std::vector<NodeId> members = layout.sideOf(node).nodes.nodes();
        for (const NodeId a : members)
            for (const NodeId b : members)
                if (a < b) m_links.emplace_back(layout.nodeCenters.at(a), layout.nodeCenters.at(b));
        for (const auto& [other, card] : placed)
            m_links.emplace_back(layout.nodeCenters.at(other), card.center());
    }

    struct Candidate {
        QRectF rect;
        bool isOnLink = false;     ///< True if the card would cover a link and hide the messages on it.
        bool crossesLink = false;  ///< True if the line to the node would cross a link or another card's line.
    };
    /// Returns the best position within `bounds`, or nullopt if the card does not fit.
    std::optional<Candidate> search(const QRectF& bounds, QSizeF size) {
        const qreal step = CardStep * m_layout.scale;
        const std::vector<qreal> columns = gridCoordinates(bounds.left(), bounds.right() - size.width(), step);
        for (const qreal y : gridCoordinates(bounds.top(), bounds.bottom() - size.height(), step))
            for (const qreal x : columns)
                tryPosition({{x, y}, size});
        return m_best;
    }

private:
    void tryPosition(const QRectF& rect) {
        const qreal gap = CardGap * m_layout.scale;
        const QPointF offset = rect.center() - m_center;
        qreal cost = std::hypot(offset.x(), offset.y());
        if (m_best && cost >= m_cost) return;
        if (overlapsAny(rect + (QMarginsF() + TightCardGap * m_layout.scale), m_occupied)) return;
        if (overlapsAny(rect + (QMarginsF() + gap), m_occupied)) cost += TightGapCost * m_layout.scale;
        // Reject the position if the line from the card to its node crosses another node. The card would appear to
        // belong to the wrong node.
        const QLineF connector(m_center, rect.center());
        for (const auto& [id, center] : m_layout.nodeCenters)
            if (center != m_center &&
                (m_layout.hasCards() ? lineIntersectsBox(connector, nodeRect(m_layout, id))
                                     : distanceToSegment(center, connector) < m_layout.nodeRadius + gap / 2))
                return;
        const QSizeF space = NotificationSpace * m_layout.scale;
        if (rect.adjusted(-space.width(), -space.height(), space.width(), space.height()).intersects(m_nodeRect))
            cost += CrowdingCost * m_layout.scale;
        // Penalize positions that cover a link, because the card would hide messages. Also penalize positions whose
        // line to the node crosses a label.
        const qreal half = MessageHalfWidth * m_layout.scale;
        const QRectF near = rect.adjusted(-half, -half, half, half);
        const bool isOnLink =
            std::ranges::any_of(m_links, [&](const QLineF& link) { return lineIntersectsBox(link, near); });
        // Prefer the outside of the ring, which leaves the inside to messages.
        if (QLineF(m_ringCenter, rect.center()).length() < QLineF(m_ringCenter, m_center).length())
            cost += InsideRingCost * m_layout.scale;
        const auto isCloser = [&](const auto& other) {
            return QLineF(other.second, rect.center()).length() < connector.length();
        };
        if (std::ranges::any_of(m_layout.nodeCenters, isCloser)) cost += ForeignPlaceCost * m_layout.scale;
        const bool isLevelWithCenter = m_layout.sides.size() == 1 && std::abs(m_center.y() - m_ringCenter.y()) < 1;
        if (isLevelWithCenter && offset.y() < 0) cost += UpperCornerCost * m_layout.scale;
        if (isOnLink) cost += LinkCost * m_layout.scale;
        const auto isCrossed = [&](const QLineF& link) {
            const bool isOwn = link.p1() == m_center || link.p2() == m_center;
            return !isOwn && link.intersects(connector) == QLineF::BoundedIntersection;
        };
        const bool crossesLink = std::ranges::any_of(m_links, isCrossed);
        if (crossesLink) cost += LinkCrossingCost * m_layout.scale;
        for (const QRectF& box : m_occupied)
            if (!box.contains(m_center) && lineIntersectsBox(connector, box)) cost += LabelCost * m_layout.scale;
        if (m_best && cost >= m_cost) return;
        m_best = {rect, isOnLink, crossesLink};
        m_cost = cost;
    }

    QPointF m_center;
    QRectF m_nodeRect;
    QPointF m_ringCenter;
    const TopologyLayout& m_layout;
    const std::vector<QRectF>& m_occupied;
    std::vector<QLineF> m_links;
    std::optional<Candidate> m_best;
    qreal m_cost = 0;
};

QColor statusColor(CardResponseStatus sign, const Theme& theme) {
    switch (sign) {
        case CardResponseStatus::Success:
            return theme.statusOk;
        case CardResponseStatus::Failure:
            return theme.statusError;
        case CardResponseStatus::Unknown:
        case CardResponseStatus::StaleRead:
            return theme.statusWarning;
        case CardResponseStatus::Pending:
        case CardResponseStatus::Outdated:
        case CardResponseStatus::EarlierRead:
            break;
    }
    return theme.mutedText;
}

ui::Icon iconOf(const ClientCard& card) {
    const bool awaitsConnection = card.status == CardResponseStatus::Pending && !card.symbol.connection;
    if (awaitsConnection) return ui::Icon::Clock;

    // The eye disappears when a one-time watch fires.
    if (card.showsWatch) return card.symbol.isWatching ? ui::Icon::Watch : ui::Icon::Messages;

    const CardResponseStatus sign = card.status;
    if (sign == CardResponseStatus::Success) return ui::Icon::Checkmark;
    return sign == CardResponseStatus::Failure || sign == CardResponseStatus::Outdated ? ui::Icon::Close
                                                                                       : ui::Icon::Clock;
}

/// Draws one line of a card.
void drawCardLine(QPainter& p, const QRectF& line, const QString& text, const QFont& font, const QColor& color,
                  Qt::TextElideMode elision = Qt::ElideMiddle) {
    p.setFont(font);
    p.setPen(color);
    ui::drawTextLine(p, line, text, elision);
}

/// Wraps the response from `line` onto the line below it.
void drawWrappedResponse(QPainter& p, const QRectF& line, const ClientCard& card, const QFont& font,
                         const QColor& color) {
    // The only words that can exceed a line are event types such as NodeChildrenChanged, which break at a capital.
    static const QRegularExpression lastBreak(QStringLiteral(R"(^.+(?= |\p{Han})|^.+(?=\p{Lu}))"));
    const QFontMetricsF metrics(font);
    QString head = card.responseText;
    while (!head.isEmpty() && metrics.horizontalAdvance(head) > line.width() + 1)
        head = lastBreak.match(head).captured();

    const QString tail = card.responseText.mid(head.size()).trimmed();
    if (metrics.horizontalAdvance(tail) > line.width() + 1 && !card.showsWatch && !card.shortResponseText.isEmpty())
        return drawCardLine(p, line, card.shortResponseText, font, color);

    drawCardLine(p, line, head, font, color);
    drawCardLine(p, line.translated(0, line.height()), tail, font, color, Qt::ElideRight);
}

/// Paints the request and the response in the two rows of `body`. A response that needs both rows replaces the request.
void paintCardBody(QPainter& p, const ClientCard& card, const QRectF& body, qreal scale, const Theme& theme) {
    const QFont plain = ui::uiFont(ui::FontSize::Small);
    const QFont bold = ui::uiFont(ui::FontSize::Small, true);
    const qreal iconSize = StatusIconSize * scale;
    const qreal indent = iconSize + 4 * scale;
    const qreal responseWidth = QFontMetricsF(bold).horizontalAdvance(card.responseText);
    const bool wraps = indent + responseWidth > body.width() + 1;

    QRectF row = body.adjusted(0, 0, 0, -body.height() / 2);
    if (!wraps) {
        drawCardLine(p, row, card.requestText, plain, theme.text);
        row.translate(0, row.height());
    }
    if (card.responseText.isEmpty()) return;

    const QColor color = card.showsWatch ? theme.request : statusColor(card.status, theme);
    ui::paintIcon(p, iconOf(card), {row.left(), row.center().y() - iconSize / 2, iconSize, iconSize}, color);
    row.setLeft(row.left() + indent);
    if (wraps) return drawWrappedResponse(p, row, card, bold, color);
    drawCardLine(p, row, card.responseText, bold, color);

    const qreal latencyStart = row.width() - QFontMetricsF(plain).horizontalAdvance(card.latencyText) - 1;
    if (!card.showsWatch && latencyStart >= responseWidth + 5 * scale)
        drawCardLine(p, row.adjusted(latencyStart, 0, 0, 0), card.latencyText, plain, theme.mutedText);
}

/// Returns the longest title that fits, or else the client's name.
QString fittingTitle(const ClientCard& card, const QFont& font, qreal width) {
    for (const QString& title : {card.title, card.shortTitle})
        if (QFontMetricsF(font).horizontalAdvance(title) <= width) return title;
    return toQString(card.clientName);
}

void paintCard(QPainter& p, const ClientCard& card, const QRectF& rect, qreal scale, const Theme& theme) {
    ui::drawRoundedRect(p, QPen(theme.request, 1.6), theme.surface, rect, 6);
    const QRectF inside =
        rect.adjusted(CardPadding * scale, CardPadding * scale * 0.7, -CardPadding * scale, -CardPadding * scale * 0.7);
    const qreal height = inside.height() / 3;
    const auto line = [&](int row, qreal indent) {
        return QRectF(inside.left() + indent, inside.top() + height * row, inside.width() - indent, height);
    };
    const qreal plug = PlugSize * scale;
    const QRectF box(inside.left(), line(0, 0).center().y() - plug / 2, plug, plug);
    ui::drawRoundedRect(p, QPen(theme.request, 1.2), theme.clientTint, box, 4);
    ui::paintIcon(p, card.symbol.isWatching ? ui::Icon::Watch : ui::Icon::Client, box.adjusted(2, 2, -2, -2),
                  theme.request);
    const QString more = card.otherClientCount == 0 ? QString() : QStringLiteral("+%1").arg(card.otherClientCount);
    const QFont small = ui::uiFont(ui::FontSize::Small);
    const qreal moreWidth = more.isEmpty() ? 0 : QFontMetricsF(small).horizontalAdvance(more) + 6;
    const QRectF titleLine = line(0, plug + 7 * scale).adjusted(0, 0, -moreWidth, 0);
    drawCardLine(p, titleLine, fittingTitle(card, small, titleLine.width()), small, theme.mutedText, Qt::ElideRight);
    drawCardLine(p, line(0, inside.width() - moreWidth + 6), more, small, theme.mutedText);
    paintCardBody(p, card, line(1, 0) | line(2, 0), scale, theme);
}

/// Returns the area for the card of a client of `node`. A client is in the site of its server.
QRectF clientAreaOf(NodeId node, const TopologyLayout& layout, QSizeF canvas) {
    constexpr qreal FrameGap = 4;
    for (const SiteRegion& site : layout.sites) {
        if (!site.nodes.contains(node)) continue;

        // The region of the third site is too low for a card, so the card may lie just above it.
        const qreal above = ClientCardHeight * layout.scale + 4 * FrameGap;
        return (site.box.adjusted(0, -above, 0, 0) & QRectF({}, canvas)) - (QMarginsF() + FrameGap);
    }
    return usableArea(layout.sideOf(node), canvas, layout.scale);
}

/// Returns the widest card rectangle that covers no link, unless a narrower one is much closer to the node.
/// Returns nullopt if the card does not fit.
std::optional<QRectF> findPosition(const ClientCard& card, const TopologyLayout& layout, const QRectF& bounds,
                                   const std::vector<QRectF>& occupied, const ClientCardPositions& placed) {
    const QPointF node = layout.nodeCenters.at(card.node);
    const auto distance = [&node](const QRectF& rect) { return QLineF(node, rect.center()).length(); };
    std::vector<qreal> widths{preferredWidth(card, layout.scale)};
    for (const qreal width : CardWidths)
        if (width * layout.scale < widths.front()) widths.push_back(width * layout.scale);
    std::optional<PositionSearch::Candidate> best;
    for (const qreal width : widths) {
        const QSizeF size(std::min(width, bounds.width()), ClientCardHeight * layout.scale);
        const auto found = PositionSearch(card.node, layout, occupied, placed).search(bounds, size);
        if (!found || (best && found->isOnLink && !best->isOnLink)) continue;
        const bool avoidsLink = best && best->isOnLink && !found->isOnLink;
        if (!best || avoidsLink || distance(found->rect) < NarrowerCardDistanceRatio * distance(best->rect))
            best = found;
    }
    if (!best) return std::nullopt;
    if (layout.sides.size() > 1) return best->rect;

    // Side by side and in a large ring, the messages matter more than the card.
    constexpr qreal NarrowCanvasWidth = 660;
    constexpr std::size_t MinLargeRing = 7;
    const bool isCrowded =
        bounds.width() < NarrowCanvasWidth * layout.scale || layout.nodeCenters.size() >= MinLargeRing;
    if (best->isOnLink && isCrowded) return std::nullopt;

    // A watcher's card never collapses. Far from its node, it would keep the place of another node's client.
    if (best->crossesLink && card.showsWatch && isCrowded) return std::nullopt;
    return best->rect;
}

}  // namespace

void placeCards(ClientCardPositions& positions, const std::vector<ClientCard>& cards, const TopologyLayout& layout,
                QSizeF canvas, const std::vector<QRectF>& occupied) {
    std::erase_if(positions,
                  [&](const auto& rect) { return std::ranges::count(cards, rect.first, &ClientCard::node) == 0; });
    std::vector<QRectF> boxes = occupied;
    for (const auto& [node, rect] : positions)
        boxes.push_back(rect);
    for (const ClientCard& card : cards) {
        if (positions.contains(card.node)) continue;
        const std::optional<QRectF> found =
            findPosition(card, layout, clientAreaOf(card.node, layout, canvas), boxes, positions);
        if (!found) continue;
        positions[card.node] = *found;
        boxes.push_back(*found);
    }
}

QRectF cardBoundingBox(const QRectF& rect, QPointF node) {
    return (rect | QRectF(node, QSizeF(1, 1))).adjusted(-2, -2, 2, 2);
}

void paintCardConnectors(QPainter& p, const std::vector<ClientCard>& cards, const ClientCardPositions& positions,
                         const TopologyLayout& layout, const Theme& theme) {
    p.setRenderHint(QPainter::Antialiasing);
    for (const ClientCard& card : cards) {
        const auto rect = positions.find(card.node);
        if (rect == positions.end()) continue;
        p.setPen(QPen(theme.request, 1.8, card.symbol.connection ? Qt::SolidLine : Qt::DotLine));
        p.drawLine(layout.nodeCenters.at(card.node), rect->second.center());
    }
}

QRectF clientMessageBox(const ClientMessage& message, qreal progress, NodeId node, const ClientCardPositions& positions,
                        const TopologyLayout& layout) {
    const QRectF card = positions.at(node);
    const QRectF server = nodeRect(layout, node);
    QRectF pill({}, pillSize(message.label));
    const QLineF path = pathBetween(server, card, pill.size() + QSizeF(6, 6));
    pill.moveCenter(path.pointAt(message.kind == ClientMessage::Kind::Request ? 1 - progress : progress));
    if (!pill.intersects(server) && !pill.intersects(card)) return pill;

    const PartitionSideRegion& side = layout.sideOf(node);
    std::vector<QRectF> obstacles = nodeObstacles(layout, side.nodes);
    obstacles.push_back(side.tallyBox);
    for (const auto& [owner, box] : positions)
        obstacles.push_back(box);

    const QRectF frame = side.box.isNull() ? QRectF({}, layout.size) : side.box;
    std::vector<QRectF> places = boxesAround(card, pill.size(), 3);
    std::erase_if(places, [&](const QRectF& box) { return overlapsAny(box, obstacles) || !frame.contains(box); });
    if (places.empty()) return {};
    return std::ranges::min(places, {},
                            [&](const QRectF& box) { return QLineF(box.center(), path.center()).length(); });
}

void paintClientMessages(QPainter& p, const std::vector<ClientCard>& cards, const ClientCardPositions& positions,
                         const TopologyLayout& layout, VirtualTime now, const Theme& theme) {
    for (const ClientCard& card : cards) {
        const auto rect = positions.find(card.node);
        if (!card.message || rect == positions.end()) continue;
        const ClientMessage& message = *card.message;
        QRectF from = nodeRect(layout, card.node);
        QRectF to = rect->second;
        if (message.kind == ClientMessage::Kind::Request) std::swap(from, to);
        const qreal progress = std::clamp(
            static_cast<qreal>((now - message.sentAt).us) / static_cast<qreal>(message.duration.us), 0.0, 1.0);

        // A label beside the card could hide other messages, so it does not stay after the arrival.
        const QRectF pill = clientMessageBox(message, progress, card.node, positions, layout);
        const QLineF line(from.center(), to.center());
        const bool isOnLine = !pill.isNull() && distanceToSegment(pill.center(), line) < 1;
        if (!isOnLine && progress >= 1) continue;

        if (!isOnLine)
            ui::drawCircle(p, Qt::NoPen, theme.request, pathBetween(from, to, {0, 0}).pointAt(progress), 4.5);
        if (!pill.isNull())
            paintPill(p, pill, message.label, std::atan2(line.dy(), line.dx()), theme.request, false, theme);
    }
}

void paintClientCards(QPainter& p, const std::vector<ClientCard>& cards, const ClientCardPositions& positions,
                      const TopologyLayout& layout, const Theme& theme) {
    p.setRenderHint(QPainter::Antialiasing);
    for (const ClientCard& card : cards) {
        const auto rect = positions.find(card.node);
        if (rect != positions.end()) paintCard(p, card, rect->second, layout.scale, theme);
    }
}

}  // namespace qs::views
