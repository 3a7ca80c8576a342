#include "app/views/topology/flight_layer.h"

#include <QFontMetricsF>
#include <QPainter>
#include <algorithm>
#include <array>
#include <cmath>

#include "app/ui/style/type.h"
#include "app/views/topology/scene_painter.h"

namespace qs::app {

namespace {

constexpr std::size_t LaneCount = std::size_t{64} * 64;
constexpr qreal HitDistance = 9;

std::size_t laneIndex(DirectedLink link) {
    return static_cast<std::size_t>(link.first.value) * 64 + link.second.value;
}

}  // namespace

void FlightLayer::reset(const Theme& theme, const QFont& font, qreal devicePixelRatio, qreal scale) {
    m_theme = theme;
    m_font = resized(font, 0.85);
    m_font.setPixelSize(std::max(1, static_cast<int>(std::lround(m_font.pixelSize() * scale))));
    m_glyphs.reset(theme, font, devicePixelRatio, scale);
    m_faces.clear();
}

FlightLayer::Face FlightLayer::faceOf(const FlightView& flight) {
    const MessageShape shape = shapeOf(flight.message.kind);
    const QPixmap label = m_glyphs.label(labelOf(flight));
    return {flight.sent, shape, label, label.deviceIndependentSize()};
}

void FlightLayer::followFlights() {
    const auto& flights = m_index.flights();
    if (std::equal(flights.begin(), flights.end(), m_faces.begin(), m_faces.end(),
                   [](const auto& flight, const Face& face) { return flight.first == face.sent; }))
        return;
    std::vector<Face> faces;
    faces.reserve(flights.size());
    auto known = m_faces.begin();
    for (const auto& [sent, flight] : flights) {
        known = std::find_if(known, m_faces.end(), [sent = sent](const Face& face) { return face.sent >= sent; });
        const bool is = known != m_faces.end() && known->sent == sent;
        faces.push_back(is ? std::move(*known) : faceOf(flight));
    }
    m_faces = std::move(faces);
}

FlightLayer::Lane& FlightLayer::laneOf(DirectedLink link, const Look& look) {
    Lane& lane = m_lanes[laneIndex(link)];
    if (!lane.used) {
        const QLineF scene = linkLine(look.layout, link);
        lane = {true, {look.camera.toView(scene.p1()), look.camera.toView(scene.p2())}, nullptr, 0};
    }
    return lane;
}

/// Finds out which label each link gets: that of the first message on its way. Each node says itself for whom it votes,
/// so votes have labels only while time stands.
void FlightLayer::nameLanes(const Look& look) {
    m_named.clear();
    auto face = m_faces.cbegin();
    for (const auto& [sent, flight] : m_index.flights()) {
        const Face& its = *face++;
        if (its.label.isNull() || (its.shape == MessageShape::Vote && !look.arrows)) continue;
        if (!look.scene.passages.shows(flight, m_state)) continue;
        const DirectedLink link{flight.from, flight.message.to};
        Lane& lane = laneOf(link, look);
        if (!lane.named) {
            lane.named = &its;
            m_named.push_back(link);
        } else if (its.label.cacheKey() != lane.named->label.cacheKey()) {
            ++lane.others;
        }
    }
}

void FlightLayer::paintLabels(QPainter& p, const Look& look) {
    nameLanes(look);
    m_said.clear();
    m_labelPlacer.begin(look.scene, look.layout, look.taken, look.covered, look.ties);
    for (const DirectedLink& link : m_named)
        paintLabel(p, link, m_lanes[laneIndex(link)], look);
}

/// Paints the label of a link, and the number of further messages. Equal votes of a node have a label only once.
void FlightLayer::paintLabel(QPainter& p, DirectedLink link, const Lane& lane, const Look& look) {
    const Said said{link.first, lane.named->label.cacheKey()};
    if (lane.named->shape == MessageShape::Vote && std::ranges::count(m_said, said) > 0) return;
    const bool isRepeated = std::ranges::count(m_said, said.label, &Said::label) > 0;
    const QPixmap more = lane.others == 0 ? QPixmap() : m_glyphs.more(lane.others);
    const QSizeF size = lane.named->size + QSizeF(more.deviceIndependentSize().width(), 0);
    const std::optional<QRectF> rect = m_labelPlacer.add(link, size / look.camera.scale, isRepeated);
    if (!rect) return;
    m_said.push_back(said);
    const QPoint corner = look.camera.toView(rect->topLeft()).toPoint();
    p.fillRect(QRectF(corner, size), groundOf(look.scene, link.first, m_theme));
    p.drawPixmap(corner, lane.named->label);
    if (!more.isNull()) p.drawPixmap(corner + QPointF(lane.named->size.width(), 0), more);
}

void FlightLayer::paintSymbol(QPainter& p, const FlightView& flight, MessageShape shape, const Look& look) {
    const QLineF& line = laneOf({flight.from, flight.message.to}, look).line;
    const QPointF at = line.pointAt(flight.fraction(look.time));
    const qreal half = MessageGlyphs::Half * look.camera.scale;
    const bool marked = flight.sent == look.marked;
    if (marked) {
        p.setPen(QPen(m_theme.accent, 2));
        p.setBrush(Qt::NoBrush);
        p.drawEllipse(at, half + 3, half + 3);
    }
    if (look.arrows || marked) {
        constexpr qreal Ahead = 15;  // clear of the symbol
        const QPointF way = QPointF(line.dx(), line.dy()) / std::max(1.0, line.length());
        paintHeading(p, at + way * Ahead * look.camera.scale, std::atan2(way.y(), way.x()), 8 * look.camera.scale,
                     colorOf(shape, m_theme));
    }
    p.drawPixmap(at - QPointF(half, half), m_glyphs.shape(shape));
}

void FlightLayer::paintCount(QPainter& p, QPointF at, int count) {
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

FlightLayer::Traffic FlightLayer::traffic(const Passages& passages) const {
    Traffic out;
    for (const auto& [sent, flight] : m_index.flights()) {
        if (!passages.shows(flight, m_state)) continue;
        // Mixes like FNV-1a, a whole record number at a time.
        out.messages = (out.messages ^ (2 * sent + flight.held)) * 0x100000001b3U;
        if (!flight.held) out.until = std::max(out.until, flight.endAt);
    }
    return out;
}

/// Paints a badge for each link and message shape, with the number of messages if there are several. Held messages are
/// counted at the sender, all others at the receiver.
void FlightLayer::paintBadges(QPainter& p, const Look& look) {
    std::map<DirectedLink, Badge> badges;
    for (const auto& [sent, flight] : m_index.flights()) {
        if (!look.scene.passages.shows(flight, m_state)) continue;
        Badge& badge = badges[{flight.from, flight.message.to}];
        ++(flight.held ? badge.held : badge.moving)[static_cast<std::size_t>(shapeOf(flight.message.kind))];
    }
    for (const auto& [link, badge] : badges) {
        const QLineF line = laneOf(link, look).line;
        const qreal step = 30 * look.camera.scale / std::max(1.0, line.length());
        const auto put = [&](const auto& numbers, qreal from, qreal by) {
            for (std::size_t shape = 0; shape < MessageShapeCount; ++shape) {
                if (numbers[shape] == 0) continue;
                const QPointF at = line.pointAt(from);
                const QPointF half = QPointF(MessageGlyphs::Half, MessageGlyphs::Half) * look.camera.scale;
                p.drawPixmap(at - half, m_glyphs.shape(static_cast<MessageShape>(shape)));
                if (numbers[shape] > 1) paintCount(p, at + QPointF(11, -8) * look.camera.scale, numbers[shape]);
                from += by;
            }
        };
        put(badge.held, 0.12, step);
        put(badge.moving, 0.88, -step);
    }
}

void FlightLayer::paintCards(QPainter& p, const Look& look) {
    const auto motion = look.reducedMotion ? MessageCards::Motion::None
                        : look.arrows      ? MessageCards::Motion::Stands
                                           : MessageCards::Motion::Moves;
    m_cards.place(look.scene, look.layout, look.time, motion, look.marked, look.taken);
    p.save();
    p.translate(look.camera.shift);
    p.scale(look.camera.scale, look.camera.scale);
    p.setRenderHint(QPainter::Antialiasing);
    m_cards.paint(p, m_theme);
    p.restore();
}

void FlightLayer::paint(QPainter& p, const Look& look) {
    if (look.scene.paxos) return paintCards(p, look);
    m_lanes.resize(LaneCount);
    for (Lane& lane : m_lanes)
        lane.used = false;
    p.setRenderHint(QPainter::Antialiasing);
    if (look.reducedMotion) {
        paintBadges(p, look);
        return;
    }
    followFlights();
    paintLabels(p, look);
    auto face = m_faces.cbegin();
    for (const auto& [sent, flight] : m_index.flights()) {
        const MessageShape shape = (face++)->shape;
        if (look.scene.passages.shows(flight, m_state)) paintSymbol(p, flight, shape, look);
    }
}

std::optional<QPointF> FlightLayer::pointOf(quint64 sent, const Look& look) const {
    const auto it = m_index.flights().find(sent);
    if (it == m_index.flights().end() || !look.scene.passages.shows(it->second, m_state)) return std::nullopt;
    const auto card = std::ranges::find(m_cards.cards(), sent, &MessageCards::Card::sent);
    if (card != m_cards.cards().end()) return look.camera.toView(card->box.center());
    const FlightView& flight = it->second;
    const QLineF line = linkLine(look.layout, {flight.from, flight.message.to});
    return look.camera.toView(line.pointAt(flight.fraction(look.time)));
}

const FlightView* FlightLayer::at(QPointF scene, const Look& look) const {
    if (look.scene.paxos) return m_cards.at(scene);
    if (look.reducedMotion) return nullptr;
    const FlightView* best = nullptr;
    qreal nearest = HitDistance / std::min(1.0, look.camera.scale);
    for (const auto& [sent, flight] : m_index.flights()) {
        const DirectedLink link{flight.from, flight.message.to};
        if (!look.scene.passages.shows(flight, m_state)) continue;
        const QPointF at = linkLine(look.layout, link).pointAt(flight.fraction(look.time));
        const qreal distance = std::hypot(at.x() - scene.x(), at.y() - scene.y());
        if (distance > nearest) continue;
        nearest = distance;
        best = &flight;
    }
    return best;
}

}  // namespace qs::app
