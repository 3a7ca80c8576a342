// Paints the messages in flight of a Paxos ensemble as cards on their links: kind, ballot, the mark of the value in the
// message, and an arrow in its direction. Cards make way for each other on their links, and for the words below nodes,
// so that all can be read. One that has no place there, or stands where other links are as near, names its sender and
// receiver. Messages that repeat each other share a card with their number.
// In the past, the messages of which the sentence tells have cards even after their arrival.
#pragma once

#include <QCoreApplication>
#include <QPainter>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "app/model/history/trace_index.h"
#include "app/model/store/view_state.h"
#include "app/ui/style/theme.h"
#include "app/views/topology/scene.h"

namespace qs::app {

class MessageCards {
    Q_DECLARE_TR_FUNCTIONS(MessageCards)
public:
    struct Card {
        std::uint64_t sent;  ///< seq of the MessageSent record of its first message
        QRectF box;          ///< in scene coordinates
        int count;           ///< number of messages
        QString text;
        bool showsRoute;  ///< the words begin with sender and receiver, "P2→A1 PREPARE 1.2", in place of the arrow
        qreal heading;    ///< direction of the link in radians, clockwise from the right, to the next right angle
        QRectF preferredBox = {};  ///< its place if there were no other card
    };
    enum class Motion {
        Moving,  ///< each card moves along its link
        Paused,  ///< time stands, and each card with it
        None,    ///< cards have fixed places on their links: that of a held message is at its sender
    };

    MessageCards(const TraceIndex& index, const ViewState& state) : m_index(index), m_state(state) {}

    /// Places a card for each message that `scene` shows. `marked`: seq of the MessageSent record of the message whose
    /// card stands out; 0: none. `taken`: boxes that cards leave free where they can, in scene coordinates.
    void placeAll(const Scene& scene, const Layout& layout, VirtualTime time, Motion motion, quint64 highlighted = 0,
                  const std::vector<QRectF>& occupied = {});
    /// Paints the placed cards, in scene coordinates.
    void paint(QPainter& p, const Theme& theme) const;
    const std::vector<Card>& cards() const { return m_cards; }
    /// Number of messages without a card, because there is no room for it. The panel Inbox lists them.
    int omittedCount() const { return m_omittedCount; }
    /// Whether the card is of the marked message, or of one of which the sentence on a past moment tells.
    bool isHighlighted(const Card& card) const;
    /// The message whose card contains the point; null: there is none.
    const InFlightMessage* at(QPointF scene) const;

private:
    void updateCaptionMessages();
    /// The message, whether it is under way or has a card after its arrival; null: neither.
    const InFlightMessage* find(std::uint64_t sent) const;
    bool keepPosition(Card& card, const std::vector<Card>& before) const;
    std::vector<Card>::const_iterator findOverlapping(const QRectF& box) const;
    bool isFree(const QRectF& box) const;
    using BoxPredicate = std::function<bool(const QRectF&)>;
    std::optional<QRectF> findFreeBox(const QLineF& line, QSizeF size, qreal progress,
                                      const BoxPredicate& accepts = {}) const;
    QRectF avoidText(QRectF box) const;
    std::optional<QRectF> shiftVertically(const QRectF& box, const Layout& layout) const;
    bool positionCard(Card& card, const InFlightMessage& flight, const Scene& scene, const Layout& layout,
                      qreal progress, bool moves) const;

    const TraceIndex& m_index;
    const ViewState& m_state;
    std::vector<Card> m_cards;
    std::vector<std::uint64_t> m_captionMessages;        ///< messages of which the sentence on a past moment tells
    std::map<std::uint64_t, InFlightMessage> m_arrived;  ///< those of them that have arrived, by their `sent`
    std::vector<QRectF> m_occupied;                      ///< boxes that the cards leave free where they can
    quint64 m_highlighted = 0;
    int m_omittedCount = 0;
    QPointF m_corner;  ///< right end of the line that tells of them
};

}  // namespace qs::app
