// Paints the messages in flight on the topology canvas, as far as Passages shows them. Each message is a symbol that
// moves along its link, and its label stands beside the link (label_placer.h). With reduced motion nothing moves:
// badges with counts stand at the ends of the links. The messages of Paxos are cards (message_cards.h).
#pragma once

#include <array>
#include <map>
#include <optional>
#include <vector>

#include "app/model/history/trace_index.h"
#include "app/model/store/view_state.h"
#include "app/views/topology/geometry.h"
#include "app/views/topology/label_placer.h"
#include "app/views/topology/message_cards.h"
#include "app/views/topology/message_glyphs.h"
#include "app/views/topology/scene.h"

namespace qs::app {

class FlightLayer {
public:
    FlightLayer(const TraceIndex& index, const ViewState& state)
        : m_index(index), m_state(state), m_cards(index, state) {}

    struct PaintContext {
        const Scene& scene;
        const Layout& layout;
        Camera camera;
        VirtualTime time;
        const std::vector<QRectF>& occupied;    ///< boxes that no label may cover, in scene coordinates
        QRectF overlay;                         ///< a further one, empty: there is none
        const std::vector<QLineF>& connectors;  ///< lines to the cards of clients, in scene coordinates
        quint64 isHighlighted = 0;              ///< seq of the MessageSent record of a message that stands out; 0: none
        bool isPaused = false;       ///< time stands: each message shows its direction, and votes their labels
        bool reducedMotion = false;  ///< messages are counted badges that do not move
    };
    /// Paints all messages in flight, in view coordinates.
    void paint(QPainter& p, const PaintContext& context);
    /// The message nearest to `scene`, a point in scene coordinates. Null if no message is close, and always with
    /// reduced motion.
    const InFlightMessage* at(QPointF scene, const PaintContext& context) const;
    /// Position of the message that the record `sent` (MessageSent) began, in view coordinates; nullopt if it is not in
    /// flight.
    std::optional<QPointF> pointOf(quint64 sent, const PaintContext& context) const;

    /// The messages that are shown.
    struct Traffic {
        std::uint64_t messages = 0;  ///< hash of the messages, and of which of them wait
        VirtualTime until;           ///< time at which the last of them arrives; after it nothing moves
        bool operator==(const Traffic&) const = default;
    };
    Traffic traffic(const VisibleLinks& visibleLinks) const;

    /// The labels that were painted last.
    const std::vector<LabelPlacer::Label>& labels() const { return m_labelPlacer.labels(); }

    /// Discards the cached symbols and prepares for another theme, font, resolution or scale.
    void reset(const Theme& theme, const QFont& font, qreal devicePixelRatio, qreal scale);

private:
    /// The cached appearance of one message. The size is stored beside the pixmap, because asking thousands of pixmaps
    /// for their size in each frame would cost more than painting them.
    struct Sprite {
        quint64 sent;  ///< seq of the message's MessageSent record
        MessageShape shape;
        QPixmap label;  ///< null for a message without a label
        QSizeF size;    ///< size of `label`, in device-independent pixels
    };
    /// One directed link during a frame.
    struct Lane {
        bool used = false;                     ///< the lane is initialised for this frame
        QLineF line;                           ///< in view coordinates
        const Sprite* firstLabeled = nullptr;  ///< the first message with a label; null: there is none
        int others = 0;                        ///< number of messages with other labels
    };
    /// Number of messages on one link, by their shapes.
    struct Badge {
        std::array<int, MessageShapeCount> moving{};
        std::array<int, MessageShapeCount> held{};
    };
    /// Updates m_sprites to the messages in flight, and reuses the faces of those already known.
    void updateSprites();
    Sprite makeSprite(const InFlightMessage& flight);
    Lane& laneOf(DirectedLink link, const PaintContext& context);
    void assignLaneLabels(const PaintContext& context);
    void paintLabels(QPainter& p, const PaintContext& context);
    void paintLabel(QPainter& p, DirectedLink link, const Lane& lane, const PaintContext& context);
    void paintSymbol(QPainter& p, const InFlightMessage& flight, MessageShape shape, const PaintContext& context);
    void paintBadges(QPainter& p, const PaintContext& context);
    void paintCards(QPainter& p, const PaintContext& context);
    void paintCount(QPainter& p, QPointF at, int count);

    const TraceIndex& m_index;
    const ViewState& m_state;
    MessageGlyphs m_glyphs;
    MessageCards m_cards;  ///< the messages of Paxos, as painted last
    Theme m_theme = lightTheme();
    QFont m_font;
    /// One face for each message in flight, in the order of TraceIndex::flights(): a linear walk is fast enough for
    /// thousands per frame.
    std::vector<Sprite> m_sprites;
    LabelPlacer m_labelPlacer;
    std::vector<DirectedLink>
        m_labeledLinks;  ///< the links whose messages have labels, by the age of the first message
    struct PaintedLabel {
        NodeId from;
        qint64 label;  ///< QPixmap::cacheKey() of the label
        bool operator==(const PaintedLabel&) const = default;
    };
    std::vector<PaintedLabel> m_paintedLabels;  ///< the labels of this frame, with the senders of their messages
    std::vector<Lane> m_lanes;                  ///< one lane for each directed link, at index from * 64 + to
};

}  // namespace qs::app
