#include "app/gui/views/topology/message_card_layer.h"

#include <QFontMetricsF>
#include <algorithm>
#include <cmath>
#include <utility>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/paint_cache.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/value_mark.h"
#include "app/gui/views/common/message_style.h"
#include "app/gui/views/topology/geometry.h"
#include "app/gui/views/topology/scene_painter.h"
#include "app/model/index/caption_causes.h"
#include "app/model/store/replay.h"
#include "app/model/text/paxos_text.h"

namespace qs::views {

namespace {

constexpr std::size_t MaxCards = 60;  ///< More cards per frame would be unreadable.
constexpr qreal FlightCardGap = 3;
constexpr int MaxFailedSearches = 6;
constexpr qreal MessageDotSize = 9;
constexpr qreal VoteDotSize = 18;
constexpr qreal MarkWidth = 18;

trace::TextRef valueIn(const model::InFlightMessage& flight) {
    const trace::SentBallot* ballot = flight.message.ballot();
    return ballot ? ballot->value : trace::TextRef{};
}

QSizeF sizeOf(const QString& text, const model::InFlightMessage& flight) {
    return pillSize(text) + QSizeF(valueIn(flight).index == 0 ? 0 : MarkWidth, 0);
}

/// Returns the fraction of its link that the message has traveled. A replay sets its own pace.
qreal shownProgress(const model::InFlightMessage& flight, const model::ViewState& state, VirtualTime time) {
    const model::Replay* replay = state.replay();
    if (!replay || flight.isBlocked || !replay->flights.contains(flight.sentSeq)) return flight.progressAt(time);
    return replay->flights.at(flight.sentSeq).progressAt(state.replayPosition());
}

/// Returns true if two messages on one link are duplicates at nearly the same position, so that their cards would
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

/// Returns the card's center when the message has traveled the fraction `progress` of the link. The card covers neither
/// end of the line.
QPointF cardCenter(const QLineF& line, QSizeF size, qreal progress) {
    const qreal wide = std::abs(line.dx()) > 1 ? (size.width() / 2 + FlightCardGap) / std::abs(line.dx()) : 1;
    const qreal high = std::abs(line.dy()) > 1 ? (size.height() / 2 + FlightCardGap) / std::abs(line.dy()) : 1;
    // A steep link has no horizontal space for the card, so use the card's height as the margin.
    const qreal rim = wide <= 0.5 ? wide : std::min(high, 0.5);
    // start 20% along the link so that a new card does not cover the text below the sender.
    constexpr qreal First = 0.2;
    return line.pointAt(rim + (1 - 2 * rim) * (First + (1 - First) * progress));
}

QRectF boxAt(const QLineF& line, QSizeF size, qreal progress) {
    return {cardCenter(line, size, progress) - QPointF(size.width(), size.height()) / 2, size};
}

/// Returns the box of a pill that has traveled the fraction `progress` of its link.
QRectF pillAt(const TopologyLayout& layout, const model::InFlightMessage& flight, QSizeF size, qreal progress) {
    const QSizeF padded = size + QSizeF(2, 2) * FlightCardGap;
    QRectF box({}, size);
    box.moveCenter(
        pathBetween(nodeRect(layout, flight.from), nodeRect(layout, flight.message.to), padded).pointAt(progress));
    return box;
}

/// Returns true if another link passes so close to the card's center that the card could appear to belong to it.
bool isOnOtherLine(const QRectF& box, const model::InFlightMessage& flight, const TopologyScene& scene,
                   const TopologyLayout& layout) {
    return std::ranges::any_of(scene.links, [&](const LinkItem& link) {
        const auto isEnd = [&](NodeId node) { return node == link.from || node == link.to; };
        if (isEnd(flight.from) && isEnd(flight.message.to)) return false;
        return distanceToSegment(box.center(), lineBetweenNodes(layout, link.from, link.to)) < 0.75 * box.height();
    });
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

/// Returns an already placed card that overlaps the box, or end().
std::vector<MessageCardLayer::PlacedCard>::const_iterator MessageCardLayer::findOverlapping(const QRectF& box) const {
    const QRectF rect = box.adjusted(-FlightCardGap, -FlightCardGap + 0.1, FlightCardGap, FlightCardGap - 0.1);
    return std::ranges::find_if(m_cards, [&](const PlacedCard& card) { return card.box.intersects(rect); });
}

bool MessageCardLayer::isFree(const QRectF& box) const {
    return findOverlapping(box) == m_cards.end() && !overlapsAny(box, m_occupied);
}

/// Returns the free box on the line that is nearest to `progress` and satisfies the optional predicate `accepts`.
std::optional<QRectF> MessageCardLayer::findFreeBox(const QLineF& line, QSizeF size, qreal progress,
                                                    const BoxPredicate& accepts) const {
    constexpr qreal Step = 0.1;
    for (qreal offset = 0; offset <= 1; offset += Step) {
        for (const qreal part : {progress + offset, progress - offset}) {
            if (part < 0 || part > 1) continue;
            const QRectF box = boxAt(line, size, part);
            if (isFree(box) && (!accepts || accepts(box))) return box;
        }
    }
    return {};
}

/// Moves the box left or right so that it covers no text.
QRectF MessageCardLayer::avoidText(QRectF box) const {
    for (const QRectF& text : m_occupied) {
        if (!text.intersects(box)) continue;
        const bool isRight = box.center().x() > text.center().x();
        box.moveLeft(isRight ? text.right() + FlightCardGap : text.left() - FlightCardGap - box.width());
    }
    return box;
}

/// Returns the nearest position above or below the box that overlaps no placed card, preferring one that covers no
/// text. Returns nullopt if there is none between the headline and the tallies.
std::optional<QRectF> MessageCardLayer::shiftVertically(const QRectF& box, const TopologyLayout& layout) const {
    const auto moved = [&](bool down) {
        QRectF out = avoidText(box);
        for (auto other = findOverlapping(out); other != m_cards.end(); other = findOverlapping(out)) {
            const qreal top =
                down ? other->box.bottom() + FlightCardGap : other->box.top() - FlightCardGap - out.height();
            out = avoidText(QRectF(QPointF(box.left(), top), box.size()));
        }
        return out;
    };
    const QRectF up = moved(false);
    const QRectF down = moved(true);
    const bool fitsAbove = up.top() > layout.headlineArea.bottom();
    const bool fitsBelow = down.bottom() < layout.tallyArea.top();
    if (!fitsAbove && !fitsBelow) return {};
    if (fitsAbove != fitsBelow) return fitsAbove ? up : down;
    // Prefer the direction in which the shifted card is unobstructed. If both or neither are, use the nearer position.
    if (isFree(up) != isFree(down)) return isFree(up) ? up : down;
    return box.top() - up.top() < down.top() - box.top() ? up : down;
}

/// Positions a card at `progress` along its link. Returns false if the card does not fit. A stationary card also avoids
/// other links, so it tends to end up near the acceptors, where the links are farthest apart.
bool MessageCardLayer::positionCard(PlacedCard& card, const model::InFlightMessage& flight, const TopologyScene& scene,
                                    const TopologyLayout& layout, qreal progress, bool moves) const {
    const QLineF line = linkLine(layout, {flight.from, flight.message.to});
    card.directionAngle = std::atan2(line.dy(), line.dx());
    const auto isClear = [&](const QRectF& box) { return moves || !isOnOtherLine(box, flight, scene, layout); };
    const std::optional<QRectF> own = findFreeBox(line, sizeOf(card.text, flight), progress, isClear);
    if (own) {
        card.box = *own;
        return true;
    }
    const auto nameOf = [this](NodeId node) { return model::nodeDisplayName(node, m_index.tables()); };
    const QString routeText = QStringLiteral("%1→%2 %3").arg(nameOf(flight.from), nameOf(flight.message.to), card.text);
    const QSizeF size = sizeOf(routeText, flight);
    // Place a stationary card at the acceptor's end of the link, where the links are farthest apart.
    const bool isToAcceptor = scene.paxos->rules.acceptors.contains(flight.message.to);
    const qreal acceptorEnd = isToAcceptor ? 1 : 0;
    const qreal part = moves ? progress : acceptorEnd;
    std::optional<QRectF> wider = findFreeBox(line, size, part);
    if (!wider) wider = shiftVertically(boxAt(line, size, part), layout);
    if (!wider) return false;
    card.box = *wider;
    // In a narrow view, only the short label or a dot may fit.
    card.showsRoute = QRectF({}, layout.size).contains(card.box) && !overlapsAny(card.box, m_occupied);
    if (card.showsRoute) {
        card.text = routeText;
    } else {
        positionPill(card, flight, layout, std::clamp(progress, 0.35, 0.65));
    }
    return true;
}

/// Positions a pill as close to `progress` as possible. The pill may step aside to pass another one.
void MessageCardLayer::positionPill(PlacedCard& card, const model::InFlightMessage& flight,
                                    const TopologyLayout& layout, qreal progress) const {
    const QLineF line = linkLine(layout, {flight.from, flight.message.to});
    card.directionAngle = std::atan2(line.dy(), line.dx());
    const QSizeF size = card.preferredBox.size();
    card.box = card.preferredBox;
    // The label of the hovered message must stay under the pointer.
    if (card.sentSeq == m_hovered) return card.box.moveCenter(m_hoveredAt);
    // A failed search is slow. After a few failures, the view is too crowded for more pills.
    const bool isCrowded = std::ranges::count_if(m_cards, [](const PlacedCard& each) {
                               return each.isDot && !each.preferredBox.isNull();
                           }) >= MaxFailedSearches;
    for (int step = 0; step <= 10 && !isCrowded; ++step) {
        for (const qreal part : {progress + 0.1 * step, progress - 0.1 * step}) {
            if (part < 0 || part > 1) continue;
            const QRectF onLink = pillAt(layout, flight, size, part);
            for (const qreal aside : {0.0, 0.6, -0.6, 1.2, -1.2}) {
                card.box = onLink.translated(0, aside * size.height() * (line.dx() < 0 ? -1 : 1));
                if (isFree(card.box) && !overlapsAnyNode(layout, card.box)) return;
            }
        }
    }
    card.isDot = true;
    card.box = {line.pointAt(progress) - QPointF(MessageDotSize, MessageDotSize) / 2,
                QSizeF(MessageDotSize, MessageDotSize)};
}

/// Keeps the card's position from `before` if its message has not moved and the position is still free, so that
/// delivering one message does not move the other cards. Returns true if the position was kept.
bool MessageCardLayer::keepPosition(PlacedCard& card, const std::vector<PlacedCard>& before) const {
    const auto was = std::ranges::find(before, card.sentSeq, &PlacedCard::sentSeq);
    if (was == before.end() || was->isDot || was->messageCount != card.messageCount) return false;
    if (was->preferredBox.size() != card.preferredBox.size()) return false;
    if (QLineF(was->preferredBox.center(), card.preferredBox.center()).length() > 1 || !isFree(was->box)) return false;
    card = *was;
    return true;
}

/// When viewing history, collects the messages that the caption describes so that they are highlighted. Those that have
/// already arrived are drawn at their receivers.
void MessageCardLayer::updateCaptionMessages() {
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

bool MessageCardLayer::isHighlighted(const PlacedCard& card) const {
    return card.sentSeq == m_highlighted || std::ranges::count(m_captionMessages, card.sentSeq) > 0;
}

const model::InFlightMessage* MessageCardLayer::findMessage(std::uint64_t sent) const {
    for (const auto* all : {&m_index.inFlightMessages(), &m_arrived})
        if (const auto found = all->find(sent); found != all->end()) return &found->second;
    return nullptr;
}

std::vector<MessageCardLayer::Stack> MessageCardLayer::stackMessages(const TopologyScene& scene,
                                                                     VirtualTime time) const {
    std::vector<Stack> stacks;
    for (const auto* all : {&m_index.inFlightMessages(), &m_arrived}) {
        for (const auto& each : *all) {
            const model::InFlightMessage& flight = each.second;
            if (!scene.visibleLinks.isMessageVisible(flight, m_state)) continue;
            const auto same = std::ranges::find_if(stacks, [&](const Stack& stack) {
                const model::InFlightMessage& first = *stack.first;
                if (first.from != flight.from || first.message.to != flight.message.to) return false;
                if (candidateOf(first.message) != candidateOf(flight.message)) return false;
                return hasRoles() ? isDuplicate(first, flight, time) : first.isBlocked == flight.isBlocked;
            });
            if (same != stacks.end()) {
                ++same->count;
                same->last = &flight;
                if (flight.sentSeq == m_highlighted) std::swap(same->first, same->last);
            } else if (!hasRoles() || stacks.size() < MaxCards) {
                stacks.push_back({&flight, 1});
            }
        }
    }
    // The highlighted message always gets a card.
    std::stable_partition(stacks.begin(), stacks.end(),
                          [this](const Stack& stack) { return stack.first->sentSeq == m_highlighted; });
    return stacks;
}

/// If there are too many messages for labels, places the votes as dots and removes them from `stacks`. While time is
/// paused, the message that the next step delivers keeps its label.
void MessageCardLayer::placeVoteDots(std::vector<Stack>& stacks, const TopologyLayout& layout, VirtualTime time,
                                     MotionMode motion) {
    constexpr std::size_t MaxLabeledMessages = 6;
    if (stacks.size() <= MaxLabeledMessages) return;
    const model::InFlightMessage* next = std::ranges::min(stacks, {}, [](const Stack& each) {
                                             return std::pair(each.first->isBlocked, each.first->endAt);
                                         }).first;
    std::erase_if(stacks, [&](const Stack& stack) {
        const model::InFlightMessage& flight = *stack.first;
        const NodeId candidate = candidateOf(flight.message);
        const bool isPreVote = typeOf(flight.message.kind).isRepeatedVote && flight.message.slot();
        if (!candidate && !isPreVote) return false;

        const bool isPointedAt = flight.sentSeq == m_highlighted || flight.sentSeq == m_hovered;
        const bool isNextStep = motion == MotionMode::Paused && &flight == next;
        if (isPointedAt || isNextStep) return false;

        const QLineF line = linkLine(layout, {flight.from, flight.message.to});
        const QSizeF size = QSizeF(VoteDotSize, VoteDotSize) * layout.scale;
        const qreal progress = motion == MotionMode::Static ? 0.2 : shownProgress(flight, m_state, time);
        const auto box =
            findFreeBox(line, size, progress, [&layout](const QRectF& each) { return !overlapsAnyNode(layout, each); });
        const QRectF plain = boxAt(line, {MessageDotSize, MessageDotSize}, progress);
        m_cards.push_back(
            {flight.sentSeq, box && candidate ? *box : plain, stack.count, toQString(candidate), false, 0, {}, true});
        return true;
    });
}

void MessageCardLayer::placeMessageCards(const TopologyScene& scene, const TopologyLayout& layout, VirtualTime time,
                                         MotionMode motion, quint64 highlighted, const std::vector<QRectF>& occupied) {
    m_highlighted = highlighted;
    const bool keepsPositions = std::exchange(m_occupied, occupied) == occupied || hasRoles();
    updateCaptionMessages();
    std::vector<Stack> stacks = stackMessages(scene, time);
    const std::vector<PlacedCard> before = std::exchange(m_cards, {});
    placeVoteDots(stacks, layout, time, motion);
    m_omittedMessageCount = 0;
    m_corner = layout.tallyArea.topRight() - QPointF(12, 12) * layout.scale;
    const auto progressOf = [&](const model::InFlightMessage& flight) {
        if (motion != MotionMode::Static) return shownProgress(flight, m_state, time);
        return flight.isBlocked ? 0.0 : 0.5;
    };
    const auto moves = [motion](const model::InFlightMessage& flight) {
        return motion == MotionMode::Moving && !flight.isBlocked;
    };
    std::vector<std::pair<const model::InFlightMessage*, PlacedCard>> others;
    for (const auto& [flight, count, last] : stacks) {
        // Formatting and measuring are slow, so reuse the pill of the previous frame.
        const auto was = std::ranges::find(before, flight->sentSeq, &PlacedCard::sentSeq);
        const bool isKnown =
            !hasRoles() && was != before.end() && was->messageCount == count && !was->preferredBox.isNull();
        PlacedCard card{flight->sentSeq, {}, count, isKnown ? was->text : messageLabel(flight->message), false, 0};
        if (!isKnown && count > 1) card.text += suffixOfStack(flight->message, last->message, count, hasRoles());

        if (hasRoles()) {
            const QSizeF size = sizeOf(card.text, *flight);
            card.preferredBox = boxAt(linkLine(layout, {flight->from, flight->message.to}), size, progressOf(*flight));
        } else {
            const bool keepsSize = isKnown && m_pillScale == ui::fontScale();
            const QSizeF size = keepsSize ? was->preferredBox.size() : pillSize(card.text);
            card.preferredBox = pillAt(layout, *flight, size, progressOf(*flight));
        }

        if (keepsPositions && !moves(*flight) && keepPosition(card, before)) {
            m_cards.push_back(std::move(card));
        } else {
            others.emplace_back(flight, std::move(card));
        }
    }
    m_pillScale = ui::fontScale();
    for (auto& [flight, card] : others) {
        if (!hasRoles()) positionPill(card, *flight, layout, progressOf(*flight));
        if (!hasRoles() || positionCard(card, *flight, scene, layout, progressOf(*flight), moves(*flight))) {
            m_cards.push_back(std::move(card));
        } else if (card.sentSeq == highlighted && !m_cards.empty()) {
            // The highlighted message did not fit among the cards that kept their positions, so place all cards again.
            m_cards.clear();
            return placeMessageCards(scene, layout, time, motion, highlighted, occupied);
        } else {
            m_omittedMessageCount += card.messageCount;
        }
    }
}

void MessageCardLayer::paintPillOrDot(QPainter& p, const PlacedCard& card, const model::InFlightMessage& flight,
                                      const Theme& theme) const {
    const NodeId candidate = candidateOf(flight.message);
    QColor color = flight.message.vote() ? theme.ack : colorOf(typeOf(flight.message.kind).purpose, theme);
    if (candidate) color = candidateColor(candidate, theme);
    if (color == theme.proposal && !traitsOf(m_index.settings().protocol).hasLeader) color = theme.accent;
    if (isHighlighted(card)) {
        const qreal radius = card.box.height() / 2 + 2;
        ui::drawRoundedRect(p, QPen(theme.accent, 2), Qt::NoBrush, card.box.adjusted(-2, -2, 2, 2), radius);
    }
    if (card.isDot && overlapsAny(card.box, m_occupied)) return;  // The dot passes behind the text.
    if (card.isDot)
        return paintNodeBadge(p, card.box, card.box.width() > MessageDotSize ? card.text : QString(), color, theme);
    paintPill(p, card.box, card.text, card.directionAngle, color, flight.isBlocked, theme);
    if (valueIn(flight).index == 0) return;
    const int number = m_index.shownState().paxos().indexOf(valueIn(flight));
    const QPointF mark(card.box.right() - card.box.height() - MarkWidth / 2 + 3, card.box.center().y());
    ui::drawCircle(p, Qt::NoPen, theme.surface, mark, 7.5);
    ui::paintValueMarker(p, number, mark, 4.6, ui::valueColor(number, theme));
}

void MessageCardLayer::paint(QPainter& p, const Theme& theme) const {
    if (m_omittedMessageCount > 0) {
        ui::PaxosValueLabel line(theme);
        line.add(tr("%n more in the Events panel", nullptr, m_omittedMessageCount), ui::uiFont(ui::FontSize::Small),
                 theme.mutedText);
        line.paint(p, m_corner - QPointF(line.width(), 0));
    }
    // Labels cover dots.
    std::vector<PlacedCard> cards = m_cards;
    std::ranges::stable_sort(cards, {}, [](const PlacedCard& card) { return card.box.width(); });
    for (const PlacedCard& card : cards)
        if (const model::InFlightMessage* flight = findMessage(card.sentSeq)) paintPillOrDot(p, card, *flight, theme);
}

void MessageCardLayer::hoverAt(QPointF scene) {
    const model::InFlightMessage* message = messageAt(scene);
    if (message && message->sentSeq == m_hovered) return;
    m_hovered =
        message && std::ranges::find(m_cards, message->sentSeq, &PlacedCard::sentSeq)->isDot ? message->sentSeq : 0;
    m_hoveredAt = scene;
}

const model::InFlightMessage* MessageCardLayer::messageAt(QPointF scene) const {
    const auto card = std::find_if(m_cards.rbegin(), m_cards.rend(),
                                   [scene](const PlacedCard& each) { return each.box.contains(scene); });
    return card == m_cards.rend() ? nullptr : findMessage(card->sentSeq);
}

MessageCardLayer::TrafficSummary MessageCardLayer::trafficSummary(const TopologyScene& scene) const {
    TrafficSummary out;
    for (const auto& [sent, flight] : m_index.inFlightMessages()) {
        if (!scene.visibleLinks.isMessageVisible(flight, m_state)) continue;
        // FNV-1a-style hash that mixes in one record number at a time.
        out.messageHash = (out.messageHash ^ (2 * sent + flight.isBlocked)) * 0x100000001b3U;
        if (!flight.isBlocked) out.lastArrivalTime = std::max(out.lastArrivalTime, flight.endAt);
    }
    for (const ClientCard& card : scene.cards)
        if (card.message) out.lastArrivalTime = std::max(out.lastArrivalTime, card.message->arrivesAt());
    return out;
}

}  // namespace qs::views
