// Paints the messages in flight as labels that move along their links and avoid each other, the nodes and other text.
//
// For ZAB and the AP store, each direction of a link has one colored pill. It shows the next message to arrive and the
// number of messages behind it. A pill that does not fit becomes a dot. In a busy election, votes are dots with the
// number of their candidate.
//
// For Paxos, each message has a card with its ballot and value marker. A card also shows the sender and receiver if its
// position does not identify the link. Duplicate messages share one card with a count. When viewing history, the
// messages that the caption describes keep their cards after they arrive.
#pragma once

#include <QCoreApplication>
#include <QPainter>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "app/gui/ui/style/theme.h"
#include "app/gui/views/topology/topology_scene.h"
#include "app/model/index/trace_index.h"
#include "app/model/store/view_state.h"

namespace qs::views {

class MessageCardLayer {
    Q_DECLARE_TR_FUNCTIONS(MessageCardLayer)
public:
    struct PlacedCard {
        std::uint64_t sentSeq;  ///< The sequence number of the MessageSent record of the first message on the card.
        QRectF box;             ///< In scene coordinates.
        int messageCount;       ///< Number of messages on the card.
        QString text;
        /// True if the text starts with the sender and receiver, as in "P2→A1 PREPARE 1.2".
        bool showsRoute;
        qreal directionAngle;      ///< Direction of the link in radians, clockwise from the right.
        QRectF preferredBox = {};  ///< Where the card would be if there were no other cards.
        bool isDot = false;        ///< True if the message has no label.
    };
    enum class MotionMode {
        Moving,  ///< Cards move along their links.
        Paused,  ///< Time is paused, so cards do not move.
        Static,  ///< Cards have fixed positions. The card of a held message is at its sender.
    };

    MessageCardLayer(const model::TraceIndex& index, const model::ViewState& state) : m_index(index), m_state(state) {}

    /// Positions a card for each message that `scene` shows. `highlighted` is the seq of the highlighted message's
    /// MessageSent record, or 0. Cards avoid the boxes in `occupied` (scene coordinates) where possible.
    void placeMessageCards(const TopologyScene& scene, const TopologyLayout& layout, VirtualTime time,
                           MotionMode motion, quint64 highlighted = 0, const std::vector<QRectF>& occupied = {});
    /// Shows the label of the dot at the point, until the pointer leaves that label.
    void hoverAt(QPointF scene);
    /// Paints the placed cards, in scene coordinates.
    void paint(QPainter& p, const Theme& theme) const;
    const std::vector<PlacedCard>& cards() const { return m_cards; }
    /// Returns the number of messages whose cards did not fit. The Events panel still lists them.
    int omittedMessageCount() const { return m_omittedMessageCount; }
    /// Returns true if the card belongs to the highlighted message. When the user is viewing history, the messages that
    /// the caption describes are also highlighted.
    bool isHighlighted(const PlacedCard& card) const;
    /// Returns the message whose card contains the point, or null.
    const model::InFlightMessage* messageAt(QPointF scene) const;

    /// A summary of the visible messages, which determines whether a frame must be repainted.
    struct TrafficSummary {
        std::uint64_t messageHash = 0;  ///< Hash of the visible messages and whether each one is held.
        /// Arrival time of the last visible message, after which no animation is needed.
        VirtualTime lastArrivalTime;
        bool operator==(const TrafficSummary&) const = default;
    };
    TrafficSummary trafficSummary(const TopologyScene& scene) const;

private:
    /// The messages that share a card.
    struct Stack {
        const model::InFlightMessage* first;
        int count;
        const model::InFlightMessage* last = nullptr;  ///< Set if there are several.
    };

    bool hasRoles() const { return traitsOf(m_index.settings().protocol).hasRoles; }
    std::vector<Stack> stackMessages(const TopologyScene& scene, VirtualTime time) const;
    void placeVoteDots(std::vector<Stack>& stacks, const TopologyLayout& layout, VirtualTime time, MotionMode motion);
    void positionPill(PlacedCard& card, const model::InFlightMessage& flight, const TopologyLayout& layout,
                      qreal progress) const;
    void paintPillOrDot(QPainter& p, const PlacedCard& card, const model::InFlightMessage& flight,
                        const Theme& theme) const;
    void updateCaptionMessages();
    /// Returns the message if it is in flight or still has a card after arriving. Otherwise returns null.
    const model::InFlightMessage* findMessage(std::uint64_t sent) const;
    bool keepPosition(PlacedCard& card, const std::vector<PlacedCard>& before) const;
    std::vector<PlacedCard>::const_iterator findOverlapping(const QRectF& box) const;
    bool isFree(const QRectF& box) const;
    using BoxPredicate = std::function<bool(const QRectF&)>;
    std::optional<QRectF> findFreeBox(const QLineF& line, QSizeF size, qreal progress,
                                      const BoxPredicate& accepts = {}) const;
    QRectF avoidText(QRectF box) const;
    std::optional<QRectF> shiftVertically(const QRectF& box, const TopologyLayout& layout) const;
    bool positionCard(PlacedCard& card, const model::InFlightMessage& flight, const TopologyScene& scene,
                      const TopologyLayout& layout, qreal progress, bool moves) const;

    const model::TraceIndex& m_index;
    const model::ViewState& m_state;
    std::vector<PlacedCard> m_cards;
    std::vector<std::uint64_t> m_captionMessages;  ///< The messages that the caption describes while viewing history.
    /// The messages that the current caption describes and that have already arrived, keyed by the sequence numbers of
    /// their MessageSent records.
    std::map<std::uint64_t, model::InFlightMessage> m_arrived;
    std::vector<QRectF> m_occupied;  ///< Boxes that cards avoid where possible.
    quint64 m_highlighted = 0;
    quint64 m_hovered = 0;
    QPointF m_hoveredAt;
    qreal m_pillScale = 0;  ///< The fontScale() at which the placed pills were measured.
    int m_omittedMessageCount = 0;
    QPointF m_corner;  ///< Right end of the text that reports how many messages have no card.
};

}  // namespace qs::views
