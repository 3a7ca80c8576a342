// Paints the messages in flight as labels that move along their links.
//
// Each direction of a link has one label, which shows the next message to arrive and the number of messages behind it.
// In Paxos, each message has its own label, except for duplicates. A label that would cover a card or another label
// becomes a dot. A label that stands still first looks for another place on its link.
//
// A large election labels the votes of one node at a time. When viewing the history of Paxos, the messages that the
// caption describes keep their labels after they arrive.
#pragma once

#include <QCoreApplication>
#include <QPainter>
#include <map>
#include <optional>
#include <vector>

#include "app/gui/ui/style/theme.h"
#include "app/gui/views/topology/topology_scene.h"
#include "app/model/index/trace_index.h"
#include "app/model/store/view_state.h"

namespace qs::views {

class MessageLayer {
    Q_DECLARE_TR_FUNCTIONS(MessageLayer)
public:
    struct Label {
        std::uint64_t sentSeq = 0;  ///< The sequence number of the MessageSent record of the first message.
        int messageCount = 0;
        QString text = {};
        QSizeF pillSize = {};
        qreal progress = 0;        ///< The fraction of its link that the message has traveled.
        QPointF position = {};     ///< The point of the link at `progress`.
        qreal directionAngle = 0;  ///< Direction of the link in radians, clockwise from the right.
        QRectF box = {};           ///< The pill or the dot, in scene coordinates.
        bool isDot = false;
    };
    enum class Motion {
        Moving,  ///< Labels move along their links.
        Paused,  ///< Time is paused, so labels do not move.
        Static,  ///< Labels are in the middle of their links. The label of a held message is at its sender.
    };
    struct Frame {
        VirtualTime time;
        Motion motion = Motion::Paused;
        quint64 highlighted = 0;  ///< The seq of the highlighted message's MessageSent record, or 0.
        /// The chips, fault labels and widgets that a label avoids while it stands still.
        std::vector<QRectF> obstacles = {};
    };

    MessageLayer(const model::TraceIndex& index, const model::ViewState& state) : m_index(index), m_state(state) {}

    /// Positions a label for each message that `scene` shows.
    void place(const TopologyScene& scene, const TopologyLayout& layout, Frame frame);
    /// Shows the label of the dot at the point, until the pointer leaves that label.
    void hoverAt(QPointF scene);
    /// Paints the placed labels, in scene coordinates.
    void paint(QPainter& p, const TopologyLayout& layout, const Theme& theme) const;

    const std::vector<Label>& labels() const { return m_labels; }
    /// Returns the number of messages that are not drawn. The stage says how many these are.
    int omittedCount() const { return m_omittedCount; }
    /// Returns true if the label belongs to the highlighted message. When the user is viewing history, the messages
    /// that the caption describes are also highlighted.
    bool isHighlighted(const Label& label) const;
    /// Returns the message whose label contains the point, or null.
    const model::InFlightMessage* messageAt(QPointF scene) const;
    /// Returns whether the message was moving in the last frame.
    bool isMoving(const model::InFlightMessage& flight) const;

    /// A summary of the visible messages, which determines whether a frame must be repainted.
    struct TrafficSummary {
        std::uint64_t messageHash = 0;  ///< Hash of the visible messages and whether each one is held.
        /// Arrival time of the last visible message, after which no animation is needed.
        VirtualTime lastArrivalTime;
        bool operator==(const TrafficSummary&) const = default;
    };
    TrafficSummary trafficSummary(const TopologyScene& scene) const;

private:
    /// The messages that share a label.
    struct Stack {
        const model::InFlightMessage* first;
        int count = 1;
        const model::InFlightMessage* last = nullptr;  ///< Set if there are several.
        bool wantsPill = true;
    };

    bool hasRoles() const { return m_index.traits().hasRoles; }
    void updateCaptionMessages();
    /// Returns the message if it is in flight or still has a label after arriving. Otherwise returns null.
    const model::InFlightMessage* findMessage(std::uint64_t sent) const;
    std::vector<Stack> stackMessages(const TopologyScene& scene);
    void selectVotes(std::vector<Stack>& stacks);
    qreal progressOf(const model::InFlightMessage& flight) const;
    Label labelOf(const Stack& stack, const Label* previous, const TopologyLayout& layout) const;
    bool isFree(const QRectF& box, const TopologyLayout& layout, bool isStill) const;
    std::optional<QRectF> findPillBox(const Label& label, const model::InFlightMessage& flight,
                                      const TopologyLayout& layout) const;
    void paintLabel(QPainter& p, const Label& label, const model::InFlightMessage& flight, const Theme& theme) const;

    const model::TraceIndex& m_index;
    const model::ViewState& m_state;
    Frame m_frame;
    std::vector<Label> m_labels;
    int m_omittedCount = 0;
    /// The votes that have labels in a large election: those for m_candidate that m_voter has sent up to the record
    /// m_lastVoteSeq.
    NodeId m_voter;
    NodeId m_candidate;
    std::uint64_t m_lastVoteSeq = 0;
    std::vector<std::uint64_t> m_captionMessages;  ///< The messages that the caption describes while viewing history.
    /// The messages that the current caption describes and that have already arrived, keyed by the sequence numbers of
    /// their MessageSent records.
    std::map<std::uint64_t, model::InFlightMessage> m_arrived;
    quint64 m_hovered = 0;
    QPointF m_hoveredAt;
};

}  // namespace qs::views
