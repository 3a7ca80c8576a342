#include "app/views/topology/message_layer.h"

#include <QFontMetricsF>
#include <QPainter>
#include <algorithm>
#include <array>
#include <cmath>

#include "app/ui/style/fonts.h"
#include "app/views/topology/scene_painter.h"

namespace qs::app {

namespace {

constexpr std::size_t LaneCount = std::size_t{64} * 64;
constexpr qreal HitDistance = 9;

std::size_t laneIndex(DirectedLink link) {
    return static_cast<std::size_t>(link.first.value) * 64 + link.second.value;
}

}  // namespace

void MessageLayer::reset(const Theme& theme, const QFont& font, qreal devicePixelRatio, qreal scale) {
    m_theme = theme;
    m_font = scaledFont(font, 0.85);
    m_font.setPixelSize(std::max(1, static_cast<int>(std::lround(m_font.pixelSize() * scale))));
    m_glyphs.reset(theme, font, devicePixelRatio, scale);
    m_sprites.clear();
}

MessageLayer::Sprite MessageLayer::makeSprite(const InFlightMessage& flight) {
    const MessageCategory shape = messageCategoryOf(flight.message.kind);
    const QPixmap label = m_glyphs.labelPixmap(messageLabel(flight));
    return {flight.sentSeq, shape, label, label.deviceIndependentSize()};
}

void MessageLayer::updateSprites() {
    const auto& flights = m_index.inFlightMessages();
    if (std::equal(flights.begin(), flights.end(), m_sprites.begin(), m_sprites.end(),
                   [](const auto& flight, const Sprite& sprite) { return flight.first == sprite.sent; }))
        return;
    std::vector<Sprite> sprites;
    sprites.reserve(flights.size());
    auto known = m_sprites.begin();
    for (const auto& [sent, flight] : flights) {
        known =
            std::find_if(known, m_sprites.end(), [sent = sent](const Sprite& sprite) { return sprite.sent >= sent; });
        const bool isCached = known != m_sprites.end() && known->sent == sent;
        sprites.push_back(isCached ? std::move(*known) : makeSprite(flight));
    }
    m_sprites = std::move(sprites);
}

MessageLayer::Lane& MessageLayer::laneOf(DirectedLink link, const PaintContext& context) {
    Lane& lane = m_lanes[laneIndex(link)];
    if (!lane.used) {
        const QLineF scene = linkLine(context.layout, link);
        lane = {true, {context.camera.toView(scene.p1()), context.camera.toView(scene.p2())}, nullptr, 0};
    }
    return lane;
}

/// Gives each link the label of its first message in flight. Nodes already show their own votes, so vote messages are
/// labeled only while paused.
void MessageLayer::assignLaneLabels(const PaintContext& context) {
    m_labeledLinks.clear();
    auto sprite = m_sprites.cbegin();
    for (const auto& [sent, flight] : m_index.inFlightMessages()) {
        const Sprite& current = *sprite++;
        if (current.label.isNull() || (current.shape == MessageCategory::Vote && !context.isPaused)) continue;
        if (!context.scene.visibleLinks.isMessageVisible(flight, m_state)) continue;
        const DirectedLink link{flight.from, flight.message.to};
        Lane& lane = laneOf(link, context);
        if (!lane.firstLabeled) {
            lane.firstLabeled = &current;
            m_labeledLinks.push_back(link);
        } else if (current.label.cacheKey() != lane.firstLabeled->label.cacheKey()) {
            ++lane.otherMessageCount;
        }
    }
}

void MessageLayer::paintLabels(QPainter& p, const PaintContext& context) {
    assignLaneLabels(context);
    m_paintedLabels.clear();
    m_labelPlacer.beginFrame(context.scene, context.layout, context.occupiedBoxes, context.overlayRect,
                             context.connectors);
    for (const DirectedLink& link : m_labeledLinks)
        paintLabel(p, link, m_lanes[laneIndex(link)], context);
}

/// Paints a link's label and the number of additional messages. Identical votes from one node are labeled only once.
void MessageLayer::paintLabel(QPainter& p, DirectedLink link, const Lane& lane, const PaintContext& context) {
    const PaintedLabel painted{link.first, lane.firstLabeled->label.cacheKey()};
    if (lane.firstLabeled->shape == MessageCategory::Vote && std::ranges::count(m_paintedLabels, painted) > 0) return;
    const bool isRepeated = std::ranges::count(m_paintedLabels, painted.label, &PaintedLabel::label) > 0;
    const QPixmap more = lane.otherMessageCount == 0 ? QPixmap() : m_glyphs.overflowCountPixmap(lane.otherMessageCount);
    const QSizeF size = lane.firstLabeled->size + QSizeF(more.deviceIndependentSize().width(), 0);
    const std::optional<QRectF> rect = m_labelPlacer.placeLabel(link, size / context.camera.scale, isRepeated);
    if (!rect) return;
    m_paintedLabels.push_back(painted);
    const QPoint corner = context.camera.toView(rect->topLeft()).toPoint();
    p.fillRect(QRectF(corner, size), nodeBackgroundColor(context.scene, link.first, m_theme));
    p.drawPixmap(corner, lane.firstLabeled->label);
    if (!more.isNull()) p.drawPixmap(corner + QPointF(lane.firstLabeled->size.width(), 0), more);
}

void MessageLayer::paintSymbol(QPainter& p, const InFlightMessage& flight, MessageCategory shape,
                               const PaintContext& context) {
    const QLineF& line = laneOf({flight.from, flight.message.to}, context).line;
    const QPointF at = line.pointAt(flight.progressAt(context.time));
    const qreal half = MessageGlyphs::SymbolHalfSize * context.camera.scale;
    const bool isHighlighted = flight.sentSeq == context.highlightedSeq;
    if (isHighlighted) {
        p.setPen(QPen(m_theme.accent, 2));
        p.setBrush(Qt::NoBrush);
        p.drawEllipse(at, half + 3, half + 3);
    }
    if (context.isPaused || isHighlighted) {
        constexpr qreal Ahead = 15;  // distance of the direction arrow ahead of the message symbol
        const QPointF direction = QPointF(line.dx(), line.dy()) / std::max(1.0, line.length());
        paintArrowhead(p, at + direction * Ahead * context.camera.scale, std::atan2(direction.y(), direction.x()),
                       8 * context.camera.scale, colorOf(shape, m_theme));
    }
    p.drawPixmap(at - QPointF(half, half), m_glyphs.shapePixmap(shape));
}

void MessageLayer::paintCount(QPainter& p, QPointF at, int count) {
    const QString text = QString::number(count);
    p.setFont(m_font);
    const QFontMetricsF metrics(m_font);
    const qreal width = std::max(metrics.height(), metrics.horizontalAdvance(text) + 8);
    const QRectF chip(at.x() - width / 2, at.y() - metrics.height() / 2, width, metrics.height());
    p.setPen(QPen(m_theme.heartbeat, 1.2));
    p.setBrush(m_theme.surface);
    p.drawRoundedRect(chip, chip.height() / 2, chip.height() / 2);
    p.setPen(m_theme.text);
    p.drawText(chip, Qt::AlignCenter, text);
}

MessageLayer::TrafficSummary MessageLayer::trafficSummary(const MessageVisibilityFilter& visibleLinks) const {
    TrafficSummary out;
    for (const auto& [sent, flight] : m_index.inFlightMessages()) {
        if (!visibleLinks.isMessageVisible(flight, m_state)) continue;
        // FNV-1a-style hash that mixes in one record number at a time.
        out.messageHash = (out.messageHash ^ (2 * sent + flight.isBlocked)) * 0x100000001b3U;
        if (!flight.isBlocked) out.lastArrivalTime = std::max(out.lastArrivalTime, flight.endAt);
    }
    return out;
}

/// Paints a badge for each link and message shape, with the number of messages if there are several. Held messages are
/// counted at the sender, all others at the receiver.
void MessageLayer::paintBadges(QPainter& p, const PaintContext& context) {
    std::map<DirectedLink, Badge> badges;
    for (const auto& [sent, flight] : m_index.inFlightMessages()) {
        if (!context.scene.visibleLinks.isMessageVisible(flight, m_state)) continue;
        Badge& badge = badges[{flight.from, flight.message.to}];
        ++(flight.isBlocked ? badge.held
                            : badge.moving)[static_cast<std::size_t>(messageCategoryOf(flight.message.kind))];
    }
    for (const auto& [link, badge] : badges) {
        const QLineF line = laneOf(link, context).line;
        const qreal step = 30 * context.camera.scale / std::max(1.0, line.length());
        const auto put = [&](const auto& numbers, qreal from, qreal by) {
            for (std::size_t shape = 0; shape < MessageCategoryCount; ++shape) {
                if (numbers[shape] == 0) continue;
                const QPointF at = line.pointAt(from);
                const QPointF half =
                    QPointF(MessageGlyphs::SymbolHalfSize, MessageGlyphs::SymbolHalfSize) * context.camera.scale;
                p.drawPixmap(at - half, m_glyphs.shapePixmap(static_cast<MessageCategory>(shape)));
                if (numbers[shape] > 1) paintCount(p, at + QPointF(11, -8) * context.camera.scale, numbers[shape]);
                from += by;
            }
        };
        put(badge.held, 0.12, step);
        put(badge.moving, 0.88, -step);
    }
}

void MessageLayer::paintCards(QPainter& p, const PaintContext& context) {
    const auto motion = context.reducedMotion ? MessageCardLayer::MotionMode::Static
                        : context.isPaused    ? MessageCardLayer::MotionMode::Paused
                                              : MessageCardLayer::MotionMode::Moving;
    m_cards.placeMessageCards(context.scene, context.layout, context.time, motion, context.highlightedSeq,
                              context.occupiedBoxes);
    p.save();
    p.translate(context.camera.offset);
    p.scale(context.camera.scale, context.camera.scale);
    p.setRenderHint(QPainter::Antialiasing);
    m_cards.paint(p, m_theme);
    p.restore();
}

void MessageLayer::paint(QPainter& p, const PaintContext& context) {
    if (context.scene.paxos) return paintCards(p, context);
    m_lanes.resize(LaneCount);
    for (Lane& lane : m_lanes)
        lane.used = false;
    p.setRenderHint(QPainter::Antialiasing);
    if (context.reducedMotion) {
        paintBadges(p, context);
        return;
    }
    updateSprites();
    paintLabels(p, context);
    auto sprite = m_sprites.cbegin();
    for (const auto& [sent, flight] : m_index.inFlightMessages()) {
        const MessageCategory shape = (sprite++)->shape;
        if (context.scene.visibleLinks.isMessageVisible(flight, m_state)) paintSymbol(p, flight, shape, context);
    }
}

std::optional<QPointF> MessageLayer::messagePosition(quint64 sent, const PaintContext& context) const {
    const auto it = m_index.inFlightMessages().find(sent);
    if (it == m_index.inFlightMessages().end() || !context.scene.visibleLinks.isMessageVisible(it->second, m_state))
        return std::nullopt;
    const auto card = std::ranges::find(m_cards.cards(), sent, &MessageCardLayer::PlacedCard::sentSeq);
    if (card != m_cards.cards().end()) return context.camera.toView(card->box.center());
    const InFlightMessage& flight = it->second;
    const QLineF line = linkLine(context.layout, {flight.from, flight.message.to});
    return context.camera.toView(line.pointAt(flight.progressAt(context.time)));
}

const InFlightMessage* MessageLayer::messageAt(QPointF scene, const PaintContext& context) const {
    if (context.scene.paxos) return m_cards.messageAt(scene);
    if (context.reducedMotion) return nullptr;
    const InFlightMessage* best = nullptr;
    qreal nearest = HitDistance / std::min(1.0, context.camera.scale);
    for (const auto& [sent, flight] : m_index.inFlightMessages()) {
        const DirectedLink link{flight.from, flight.message.to};
        if (!context.scene.visibleLinks.isMessageVisible(flight, m_state)) continue;
        const QPointF at = linkLine(context.layout, link).pointAt(flight.progressAt(context.time));
        const qreal distance = std::hypot(at.x() - scene.x(), at.y() - scene.y());
        if (distance > nearest) continue;
        nearest = distance;
        best = &flight;
    }
    return best;
}

}  // namespace qs::app
