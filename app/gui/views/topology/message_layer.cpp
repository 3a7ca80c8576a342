#include "app/gui/views/topology/message_layer.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/value_mark.h"
#include "app/gui/views/common/message_style.h"
#include "app/gui/views/topology/label_placement.h"
#include "app/gui/views/topology/scene_painter.h"
#include "app/model/index/caption_causes.h"
#include "app/model/store/replay.h"
#include "engine/base/containers.h"

namespace qs::views {

namespace {

/// More labels per frame would be unreadable. The other messages are dots.
constexpr std::size_t MaxPills = 24;
constexpr std::size_t MaxPaxosLabels = 100;
/// The votes among three nodes all get labels.
constexpr std::ptrdiff_t MaxLabeledVotes = 6;
/// In a larger election, even dots would hide the votes that have labels.
constexpr std::size_t MaxNodesWithVoteDots = 5;
constexpr qreal MarkWidth = 18;

trace::TextRef valueIn(const model::InFlightMessage& flight) {
    const trace::SentBallot* ballot = flight.message.ballot();
    return ballot ? ballot->value : trace::TextRef{};
}

DirectedLink linkOf(const model::InFlightMessage& flight) {
    return {flight.from, flight.message.to};
}

/// Returns true if two messages on one link are duplicates at nearly the same position, so that their labels would
/// overlap.
bool isDuplicate(const model::InFlightMessage& a, const model::InFlightMessage& b, VirtualTime time) {
    constexpr qreal Tolerance = 0.02;
    const trace::SentBallot* one = a.message.ballot();
    const trace::SentBallot* other = b.message.ballot();
    if (!one || !other || a.message.kind != b.message.kind) return false;

    const bool haveSameContent =
        one->ballot == other->ballot && one->other == other->other && one->value == other->value;
    if (!haveSameContent || a.isBlocked != b.isBlocked) return false;
    return std::abs(a.progressAt(time) - b.progressAt(time)) < Tolerance;
}

/// Returns the places for a label that touch the acceptor's card, on the side of the other node. The last two are for
/// a label that is wider than the gap between the columns.
std::array<QRectF, 5> boxesBeside(const QRectF& acceptor, const QRectF& other, QSizeF size) {
    const QPointF toOther = other.center() - acceptor.center();
    const qreal distance = (acceptor.width() + size.width()) / 2 + 2 * PillGap;
    const QRectF middle = boxAround(acceptor.center() + QPointF(std::copysign(distance, toOther.x()), 0), size);
    const qreal step = std::copysign(size.height() + PillGap, toOther.y());

    const QRectF atCorner = middle.translated(-std::copysign(size.width() / 2, toOther.x()), 0);
    const qreal rise = std::copysign((acceptor.height() + size.height()) / 2 + 2 * PillGap, toOther.y());
    return {middle, middle.translated(0, step), middle.translated(0, -step), atCorner.translated(0, rise),
            atCorner.translated(0, -rise)};
}

/// Returns what follows the label of `first` on a pill that `count` messages share.
QString suffixOfStack(const trace::MessageSent& first, const trace::MessageSent& last, int count, bool areDuplicates) {
    if (areDuplicates || candidateOf(first)) return QStringLiteral(" ×%1").arg(count);
    // Any number after an empty DIFF would read as its content.
    const MessageType& type = typeOf(first.kind);
    const bool isSyncWithoutSubject = type.purpose == MessagePurpose::Sync && type.subject == MessageSubject::None;
    if (isSyncWithoutSubject && count == 2) return QStringLiteral(", ") + messageName(last);
    return moreMessagesSuffix(count - 1);
}

}  // namespace

/// When viewing history, collects the messages that the caption describes so that they are highlighted. Those that have
/// already arrived are drawn at their receivers.
void MessageLayer::updateCaptionMessages() {
    m_captionMessages.clear();
    m_arrived.clear();
    const model::Caption* caption =
        m_index.isLive() || !hasRoles() ? nullptr : m_index.captions().captionAt(m_index.shownState().seq());
    if (!caption) return;
    // If the cursor is on a command, the command has not caused any messages yet, so there is nothing to highlight.
    if (trace::as<trace::CommandIssued>(m_index.records().at(m_index.shownState().seq()))) return;
    m_captionMessages = model::paxosMessageSeqsOf(*caption, m_index.records(), m_index.shownState().seq());
    for (const std::uint64_t sent : m_captionMessages) {
        if (m_index.inFlightMessages().contains(sent)) continue;
        const trace::Record& r = m_index.records().at(sent);
        model::InFlightMessage& arrived = m_arrived[sent];
        arrived.sentSeq = sent;
        arrived.message = std::get<trace::MessageSent>(r.event);
        arrived.from = r.node;
        arrived.startFraction = 1;
    }
}

bool MessageLayer::isHighlighted(const Label& label) const {
    return label.sentSeq == m_frame.highlighted || std::ranges::contains(m_captionMessages, label.sentSeq);
}

bool MessageLayer::isMoving(const model::InFlightMessage& flight) const {
    return m_frame.motion == Motion::Moving && !flight.isBlocked;
}

const model::InFlightMessage* MessageLayer::findMessage(std::uint64_t sent) const {
    const model::InFlightMessage* flight = findValue(m_index.inFlightMessages(), sent);
    return flight ? flight : findValue(m_arrived, sent);
}

std::vector<MessageLayer::Stack> MessageLayer::stackMessages(const TopologyScene& scene) {
    const bool isPaxos = hasRoles();
    std::vector<Stack> stacks;
    for (const auto* all : {&m_index.inFlightMessages(), &std::as_const(m_arrived)}) {
        for (const auto& each : *all) {
            const model::InFlightMessage& flight = each.second;
            if (!scene.visibleLinks.isMessageVisible(flight, m_state)) continue;

            const auto same = std::ranges::find_if(stacks, [&](const Stack& stack) {
                const model::InFlightMessage& first = *stack.first;
                if (linkOf(first) != linkOf(flight)) return false;
                if (candidateOf(first.message) != candidateOf(flight.message)) return false;
                return isPaxos ? isDuplicate(first, flight, m_frame.time) : first.isBlocked == flight.isBlocked;
            });

            if (same != stacks.end()) {
                ++same->count;
                same->last = &flight;
                if (flight.sentSeq == m_frame.highlighted) std::swap(same->first, same->last);
            } else if (!isPaxos || stacks.size() < MaxPaxosLabels) {
                stacks.push_back({&flight});
            } else {
                ++m_omittedCount;
            }
        }
    }

    // The highlighted and the hovered message get their labels first.
    std::ranges::stable_partition(stacks, [this](const Stack& stack) {
        return stack.first->sentSeq == m_frame.highlighted || stack.first->sentSeq == m_hovered;
    });
    return stacks;
}

/// In a ZAB election, every node tells every other node its vote. If those are many, only the votes of one node have
/// labels until they have arrived. While time is paused, that is the node whose vote the next step delivers.
void MessageLayer::selectVotes(std::vector<Stack>& stacks) {
    const auto isVote = [](const Stack& stack) { return stack.first->message.vote() != nullptr; };
    const auto isSelected = [&](const Stack& stack) {
        const model::InFlightMessage& flight = *stack.first;
        const bool isSameVote = isVote(stack) && flight.from == m_voter && candidateOf(flight.message) == m_candidate;
        return isSameVote && flight.sentSeq <= m_lastVoteSeq;
    };
    if (std::ranges::count_if(stacks, isVote) <= MaxLabeledVotes) return;

    const bool isPaused = m_frame.motion != Motion::Moving && !m_state.replay();
    if (isPaused || std::ranges::none_of(stacks, isSelected)) {
        // A vote that has just departed can be followed for its whole way.
        const auto rank = [&](const Stack& stack) {
            const model::InFlightMessage& flight = *stack.first;
            const qreal order = isPaused ? static_cast<qreal>(flight.endAt.us) : progressOf(flight);
            return std::tuple(!isVote(stack), flight.isBlocked, order);
        };
        const model::InFlightMessage& vote = *std::ranges::min(stacks, {}, rank).first;
        m_voter = vote.from;
        m_candidate = candidateOf(vote.message);
        m_lastVoteSeq = m_index.shownState().seq();
    }

    for (Stack& stack : stacks) {
        const bool isPointedAt = stack.first->sentSeq == m_frame.highlighted || stack.first->sentSeq == m_hovered;
        stack.wantsPill = !isVote(stack) || isSelected(stack) || isPointedAt;
    }
    if (m_index.nodes().size() <= MaxNodesWithVoteDots) return;

    for (const Stack& stack : stacks)
        if (!stack.wantsPill) m_omittedCount += stack.count;
    std::erase_if(stacks, [](const Stack& stack) { return !stack.wantsPill; });
}

/// Returns the fraction of its link that the message has traveled. A replay sets its own pace.
qreal MessageLayer::progressOf(const model::InFlightMessage& flight) const {
    if (m_frame.motion == Motion::Static) return flight.isBlocked ? 0 : 0.5;

    const model::Replay* replay = m_state.replay();
    const bool isReplayed = replay && !flight.isBlocked && replay->flights.contains(flight.sentSeq);
    if (!isReplayed) return flight.progressAt(m_frame.time);
    return replay->flights.at(flight.sentSeq).progressAt(m_state.replayPosition());
}

/// Returns the label of the stack as a dot. `previous` is its label in the last frame, or null.
MessageLayer::Label MessageLayer::labelOf(const Stack& stack, const Label* previous,
                                          const TopologyLayout& layout) const {
    const model::InFlightMessage& flight = *stack.first;

    // Formatting and measuring are slow.
    Label out = previous ? *previous : Label{.sentSeq = flight.sentSeq, .messageCount = stack.count};
    if (!previous) {
        out.text = messageLabel(flight.message);
        if (stack.last) out.text += suffixOfStack(flight.message, stack.last->message, stack.count, hasRoles());
        out.pillSize = pillSize(out.text) + QSizeF(valueIn(flight).index == 0 ? 0 : MarkWidth, 0);
    }

    placeDot(out, linkOf(flight), progressOf(flight), layout);
    return out;
}

bool MessageLayer::isFree(const QRectF& box, const TopologyLayout& layout, bool isStill) const {
    return hasRoomForPill(box, m_labels, layout) && !(isStill && overlapsAny(box, m_frame.obstacles));
}

std::optional<QRectF> MessageLayer::findPillBox(const Label& label, const model::InFlightMessage& flight,
                                                const TopologyLayout& layout) const {
    if (label.sentSeq == m_hovered) return boxAround(m_hoveredAt, label.pillSize);

    const bool isStill = !isMoving(flight) && (flight.isBlocked || !m_state.replay());
    const auto besideAcceptor = [&]() -> std::optional<QRectF> {
        const NodeSet& acceptors = m_index.settings().paxosRules.acceptors;
        auto [acceptor, other] = linkOf(flight);
        if (acceptors.contains(other)) std::swap(acceptor, other);
        if (!layout.hasColumns || !acceptors.contains(acceptor)) return std::nullopt;

        for (const QRectF& box : boxesBeside(layout.card(acceptor), layout.card(other), label.pillSize))
            if (isFree(box, layout, isStill)) return box;
        return std::nullopt;
    };

    // The links between columns cross, so a label that stands still is unambiguous only beside its acceptor.
    if (isStill)
        if (const std::optional<QRectF> box = besideAcceptor()) return box;

    const auto isBoxFree = [&](const QRectF& box) { return isFree(box, layout, isStill); };
    const std::optional<QRectF> onLink = findPillBoxOnLink(label, linkOf(flight), isStill, layout, isBoxFree);
    return onLink ? onLink : besideAcceptor();
}

void MessageLayer::place(const TopologyScene& scene, const TopologyLayout& layout, Frame frame) {
    m_frame = std::move(frame);
    m_omittedCount = 0;
    updateCaptionMessages();
    std::vector<Stack> stacks = stackMessages(scene);
    selectVotes(stacks);

    // A message that has not moved keeps its pill, so that the delivery of one message does not move the others.
    const std::vector<Label> before = std::exchange(m_labels, {});
    m_labels.reserve(stacks.size());
    for (const Stack& stack : stacks) {
        const auto found = std::ranges::find(before, stack.first->sentSeq, &Label::sentSeq);
        const Label* previous = found != before.end() && found->messageCount == stack.count ? &*found : nullptr;
        const Label label = labelOf(stack, previous, layout);

        const bool hasStayed = previous && !previous->isDot && previous->position == label.position;
        const bool keepsPill = hasStayed && stack.wantsPill && isFree(previous->box, layout, !isMoving(*stack.first));
        m_labels.push_back(keepsPill ? *previous : label);
    }

    std::size_t attempts = 0;
    for (std::size_t i = 0; i < stacks.size() && attempts < MaxPills; ++i) {
        Label& label = m_labels[i];
        if (!stacks[i].wantsPill) continue;

        ++attempts;
        if (!label.isDot) continue;

        if (const std::optional<QRectF> box = findPillBox(label, *stacks[i].first, layout)) {
            label.box = *box;
            label.isDot = false;
        }
    }
}

void MessageLayer::paintLabel(QPainter& p, const Label& label, const model::InFlightMessage& flight,
                              const Theme& theme) const {
    if (isHighlighted(label))
        ui::drawRoundedRect(p, QPen(theme.accent, 2), Qt::NoBrush, inflated(label.box, 2), label.box.height() / 2 + 2);

    const QColor color = labelColor(flight.message, m_index.settings().protocol, theme);
    paintDotOrPill(p, label, color, flight.isBlocked, theme);
    if (label.isDot || valueIn(flight).index == 0) return;

    const int number = m_index.shownState().paxos().indexOf(valueIn(flight));
    const QPointF mark(label.box.right() - label.box.height() - MarkWidth / 2 + 3, label.box.center().y());
    ui::drawCircle(p, Qt::NoPen, theme.surface, mark, 7.5);
    ui::paintValueMarker(p, number, mark, 4.6, ui::valueColor(number, theme));
}

void MessageLayer::paint(QPainter& p, const TopologyLayout& layout, const Theme& theme) const {
    // Dots pass behind the cards and the pills.
    for (const bool paintsDots : {true, false}) {
        for (const Label& label : m_labels) {
            if (label.isDot != paintsDots || (label.isDot && overlapsAnyCard(layout, label.box))) continue;
            if (const model::InFlightMessage* flight = findMessage(label.sentSeq)) paintLabel(p, label, *flight, theme);
        }
    }
    if (m_omittedCount == 0) return;

    const QString note = tr("%n more message(s) in flight", nullptr, m_omittedCount);
    QRectF box = layout.footnote;
    box.setLeft(box.right() - QFontMetricsF(stageFont()).horizontalAdvance(note) - 12);
    p.fillRect(box, theme.surface);
    ui::drawText(p, stageFont(), theme.mutedText, box, Qt::AlignCenter, note);
}

void MessageLayer::hoverAt(QPointF scene) {
    const model::InFlightMessage* message = messageAt(scene);
    if (message && message->sentSeq == m_hovered) return;

    const bool isDot = message && std::ranges::find(m_labels, message->sentSeq, &Label::sentSeq)->isDot;
    m_hovered = isDot ? message->sentSeq : 0;
    m_hoveredAt = scene;
}

const model::InFlightMessage* MessageLayer::messageAt(QPointF scene) const {
    const Label* topmost = nullptr;
    for (const Label& label : m_labels)
        if (inflated(label.box, PillGap).contains(scene) && (!topmost || topmost->isDot)) topmost = &label;
    return topmost ? findMessage(topmost->sentSeq) : nullptr;
}

MessageLayer::TrafficSummary MessageLayer::trafficSummary(const TopologyScene& scene) const {
    TrafficSummary out;
    for (const auto& [sent, flight] : m_index.inFlightMessages()) {
        if (!scene.visibleLinks.isMessageVisible(flight, m_state)) continue;
        // FNV-1a-style hash that mixes in one record number at a time.
        out.messageHash = (out.messageHash ^ (2 * sent + flight.isBlocked)) * 0x100000001b3U;
        if (!flight.isBlocked) out.lastArrivalTime = std::max(out.lastArrivalTime, flight.endAt);
    }
    return out;
}

}  // namespace qs::views
