// Paints the in-flight messages that pass the MessageVisibilityFilter filter. Each message is a symbol that moves along
// its link, with a stationary label beside the link (label_placer.h). With reduced motion, badges with counts are drawn
// at the ends of the links instead. Paxos messages are drawn as cards (message_card_layer.h).
#pragma once

#include <array>
#include <map>
#include <optional>
#include <vector>

#include "app/model/history/trace_index.h"
#include "app/model/store/view_state.h"
#include "app/views/topology/geometry.h"
#include "app/views/topology/label_placer.h"
#include "app/views/topology/message_card_layer.h"
#include "app/views/topology/message_glyphs.h"
#include "app/views/topology/topology_scene.h"

namespace qs::app {

class MessageLayer {
public:
    MessageLayer(const TraceIndex& index, const ViewState& state)
        : m_index(index), m_state(state), m_cards(index, state) {}

    struct PaintContext {
        const TopologyScene& scene;
        const TopologyLayout& layout;
        Camera camera;
        VirtualTime time;
        const std::vector<QRectF>& occupiedBoxes;  ///< Boxes that labels must not cover, in scene coordinates.
        QRectF overlayRect;  ///< The area under an overlay widget, which labels must also avoid. May be empty.
        const std::vector<QLineF>& connectors;  ///< Lines to client cards, in scene coordinates.
        quint64 highlightedSeq = 0;             ///< The seq of the highlighted message's MessageSent record, or 0.
        bool isPaused = false;                  ///< While paused, messages show direction arrows and votes show labels.
        bool reducedMotion = false;             ///< If true, messages are drawn as stationary badges with counts.
    };
    /// Paints all messages in flight, in view coordinates.
    void paint(QPainter& p, const PaintContext& context);
    /// Returns the message nearest to `scene`, a point in scene coordinates. Returns null if no message is close or if
    /// reduced motion is enabled.
    const InFlightMessage* messageAt(QPointF scene, const PaintContext& context) const;
    /// Returns the view position of a message, or nullopt if the message is not in flight. `sent` is the sequence
    /// number of its MessageSent record.
    std::optional<QPointF> messagePosition(quint64 sent, const PaintContext& context) const;

    /// A summary of the visible messages.
    struct TrafficSummary {
        std::uint64_t messageHash = 0;  ///< Hash of the visible messages and whether each one is held.
        /// Arrival time of the last visible message, after which no animation is needed.
        VirtualTime lastArrivalTime;
        bool operator==(const TrafficSummary&) const = default;
    };
    TrafficSummary trafficSummary(const MessageVisibilityFilter& visibleLinks) const;

    /// Returns the labels from the last paint.
    const std::vector<LabelPlacer::PlacedLabel>& labels() const { return m_labelPlacer.labels(); }

    /// Discards the cached symbols and prepares for another theme, font, resolution or scale.
    void reset(const Theme& theme, const QFont& font, qreal devicePixelRatio, qreal scale);

private:
    /// The cached appearance of one message. The size is stored separately because querying thousands of pixmaps for
    /// their size on every frame would cost more than painting them.
    struct Sprite {
        quint64 sent;  ///< The seq of the message's MessageSent record.
        MessageCategory shape;
        QPixmap label;  ///< Null if the message has no label.
        QSizeF size;    ///< Size of `label`, in device-independent pixels.
    };
    /// Per-frame state of one directed link.
    struct Lane {
        bool used = false;                     ///< Whether the lane has been initialized for this frame.
        QLineF line;                           ///< In view coordinates.
        const Sprite* firstLabeled = nullptr;  ///< The first message that has a label, or null.
        /// Number of messages on the link whose label differs from that of `firstLabeled`.
        int otherMessageCount = 0;
    };
    /// Message counts on one link, by shape.
    struct Badge {
        std::array<int, MessageCategoryCount> moving{};
        std::array<int, MessageCategoryCount> held{};
    };
    /// Updates m_sprites to match the messages in flight, reusing existing sprites.
    void updateSprites();
    Sprite makeSprite(const InFlightMessage& flight);
    Lane& laneOf(DirectedLink link, const PaintContext& context);
    void assignLaneLabels(const PaintContext& context);
    void paintLabels(QPainter& p, const PaintContext& context);
    void paintLabel(QPainter& p, DirectedLink link, const Lane& lane, const PaintContext& context);
    void paintSymbol(QPainter& p, const InFlightMessage& flight, MessageCategory shape, const PaintContext& context);
    void paintBadges(QPainter& p, const PaintContext& context);
    void paintCards(QPainter& p, const PaintContext& context);
    void paintCount(QPainter& p, QPointF at, int count);

    const TraceIndex& m_index;
    const ViewState& m_state;
    MessageGlyphs m_glyphs;
    MessageCardLayer m_cards;  ///< The Paxos messages from the last paint.
    Theme m_theme = lightTheme();
    QFont m_font;
    /// One sprite per message in flight, in the order of TraceIndex::inFlightMessages(). A linear scan is fast enough
    /// for thousands of messages per frame.
    std::vector<Sprite> m_sprites;
    LabelPlacer m_labelPlacer;
    std::vector<DirectedLink> m_labeledLinks;  ///< Links that have a label, ordered by the age of their first message.
    struct PaintedLabel {
        NodeId from;
        qint64 label;  ///< The QPixmap::cacheKey() of the label.
        bool operator==(const PaintedLabel&) const = default;
    };
    std::vector<PaintedLabel> m_paintedLabels;  ///< The labels painted in this frame, with their senders.
    std::vector<Lane> m_lanes;                  ///< One lane per directed link, at index from * 64 + to.
};

}  // namespace qs::app
