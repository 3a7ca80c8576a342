// The scene for a lock or leader election: cards for the holder and the queue, an arrow from each client to the client
// that it watches, and the shared resource that the lock protects.
#include <QCoreApplication>
#include <algorithm>
#include <numeric>
#include <set>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/explore/recipes/recipe_scene.h"
#include "app/model/recipes/lock_text.h"
#include "app/model/text/protocol_presenter.h"

namespace qs::tabs {

namespace {

/// A client counts as writing for this long after a write. The lock holder writes once per second.
constexpr VirtualTime WriteActivityWindow = VirtualTime::ofMs(1500);
constexpr VirtualTime LateWriteDisplayTime = VirtualTime::ofMs(15'000);

/// Layout dimensions in unscaled pixels.
struct Dimensions {
    explicit Dimensions(QSizeF available, qreal factor) : scale(factor), size(available / factor) {
        const bool isLow = size.height() < 480;
        const bool isVeryLow = size.height() < 360;

        if (isVeryLow) {
            holderCardSize = {212, 124};
            waiterCardSize = {168, 112};
        } else if (isLow) {
            holderCardSize = {212, 142};
            waiterCardSize = {168, 122};
        } else {
            holderCardSize = {224, 170};
            waiterCardSize = {176, 144};
        }

        holderTop = isVeryLow ? 60 : 72;
        resourceHeight = isLow ? 96 : 116;
        margin = size.width() < 900 ? 24 : 32;
        if (!isNarrow()) return;

        holderCardSize.setWidth(168);
        waiterCardSize.setWidth(140);
        gap = 39;
        staleHolderCardWidth = 232;
        margin = 12;
    }
    /// Returns true if the normal sizes leave no room for three clients, or for the labels of a late write.
    bool isNarrow() const { return size.width() < 800; }
    QRectF scaledRect(qreal x, qreal y, QSizeF of) const { return {QPointF(x, y) * scale, of * scale}; }
    QLineF scaledLine(qreal x1, qreal y1, qreal x2, qreal y2) const {
        return {QPointF(x1, y1) * scale, QPointF(x2, y2) * scale};
    }
    qreal right() const { return size.width() - margin; }
    /// Returns the top of the shared resource, leaving space below the cards for a labeled arrow.
    qreal resourceTop() const {
        return std::min(holderTop + holderCardSize.height() + 128, size.height() - resourceHeight - 16);
    }

    static constexpr qreal OverflowWidth = 52;  ///< Width of the "+N" marker for cards that do not fit.
    qreal scale;
    QSizeF size;
    qreal holderTop = 0;  ///< Top of the holder's card.
    QSizeF holderCardSize;
    QSizeF waiterCardSize;
    qreal gap = 64;  ///< Between two cards, wide enough for an arrow.
    qreal staleHolderCardWidth = 272;
    qreal resourceHeight = 0;
    qreal margin = 0;
};

class LockSceneBuilder {
    Q_DECLARE_TR_FUNCTIONS(LockScene)
public:
    LockSceneBuilder(const model::LockState& lock, command::Recipe recipe, const model::TraceIndex& index, QSizeF size,
                     qreal scale)
        : m_lock(lock),
          m_recipe(recipe),
          m_index(index),
          m_tracker(index.shownState().recipes()),
          m_group(m_tracker.recipeConfig(recipe)),
          m_isBuiltIn(m_group && index.tables().text(m_group->path) == lock.path),
          m_dimensions(size, scale) {}

    RecipeScene build() {
        m_out.path = toQString(m_lock.path);

        if (!m_lock.queue.empty()) {
            m_out.subtitle = subtitleText();
            m_out.isSubtitleWarning = m_lock.hasMixedLibraries || !model::describeDeadlock(m_lock).isEmpty();
            addCards();
            addWatches();
            if (hasResource() || m_lock.queue.front().isHolder) addResource();
            addStaleHolder();
        } else if (!m_lock.recentLosses.empty()) {
            m_out.subtitle = isElection() ? tr("there is no leader") : tr("the lock is free");
            addFormerHolders(m_dimensions.margin, m_dimensions.holderTop);
        } else {
            m_out.placeholderText = emptyQueueText();
        }
        return m_out;
    }

private:
    bool isElection() const { return m_recipe == command::Recipe::Election; }
    bool isSingleZnode() const { return m_lock.kind == model::LockState::Kind::SingleZnode; }

    /// Returns the most important remark: a problem, the latest change of holder, or else the rule of the recipe.
    QString subtitleText() const {
        if (m_lock.hasMixedLibraries)
            return tr("kazoo and Curator locks are not mutually exclusive: each ignores the other's znodes");
        if (const QString deadlock = model::describeDeadlock(m_lock); !deadlock.isEmpty()) return deadlock;
        if (!m_lock.handoverText.isEmpty()) return m_lock.handoverText;

        const auto lost =
            std::ranges::find(m_lock.recentLosses, m_lock.queue.front().token, &model::LostLock::nextToken);
        if (lost != m_lock.recentLosses.end()) {
            const QString pattern = isElection() ? tr("%1 became leader because %2's session expired")
                                                 : tr("%1 acquired the lock because %2's session expired");
            return pattern.arg(lost->nextHolderName, lost->clientLabel);
        }

        if (m_lock.notifiedClientCount > 0)
            return tr("%n client(s) notified that a znode was deleted", nullptr, m_lock.notifiedClientCount);
        return m_lock.hasHerdEffect ? tr("%1, and several clients watch that znode").arg(ruleText()) : ruleText();
    }

    QString ruleText() const {
        if (m_lock.kind == model::LockState::Kind::Semaphore) return tr("a semaphore, held by the lease owners");
        if (isSingleZnode())
            return isElection() ? tr("the owner of this ephemeral znode is assumed to be the leader")
                                : tr("the owner of this ephemeral znode is assumed to hold the lock");
        return isElection() ? tr("the lowest sequence number is the leader")
                            : tr("the lowest sequence number holds the lock");
    }

    // --- The queue -------------------------------------------------------------------------------------------------

    /// Returns the number of cards that fit in the queue row, including the lock holder's card.
    std::size_t visibleCardCount() const {
        const qreal available = m_dimensions.right() - m_dimensions.margin - m_dimensions.holderCardSize.width();
        const qreal each = m_dimensions.gap + m_dimensions.waiterCardSize.width();
        const auto all = static_cast<std::size_t>(std::max(0.0, available / each)) + 1;
        if (all >= m_lock.queueLength) return m_lock.queueLength;
        if (m_dimensions.isNarrow()) return all;
        return static_cast<std::size_t>(std::max(0.0, (available - Dimensions::OverflowWidth - 16) / each)) + 1;
    }

    /// Returns the positions in the lock queue that are shown as cards, normally those at the front. If these are all
    /// built-in clients, the last card shows the first external client instead, so that users can find their own
    /// program.
    std::vector<std::size_t> visiblePositions() const {
        std::vector<std::size_t> out(std::min(visibleCardCount(), m_lock.queue.size()));
        std::iota(out.begin(), out.end(), 0);

        const auto isExternal = [this](const model::LockEntry& entry) { return !m_tracker.clientOf(entry.session); };
        const auto external = std::ranges::find_if(m_lock.queue, isExternal);
        const auto at = static_cast<std::size_t>(external - m_lock.queue.begin());
        if (external != m_lock.queue.end() && at >= out.size() && out.size() > 1) out.back() = at;
        return out;
    }

    void addCards() {
        m_positions = visiblePositions();
        const std::size_t shown = m_positions.size();
        qreal x = m_dimensions.margin;
        for (std::size_t i = 0; i < shown; ++i) {
            const QSizeF size = i == 0 ? m_dimensions.holderCardSize : m_dimensions.waiterCardSize;
            const qreal y = m_dimensions.holderTop + (m_dimensions.holderCardSize.height() - size.height()) / 2;
            m_out.cards.push_back(cardOf(m_positions[i], m_dimensions.scaledRect(x, y, size)));
            x += size.width() + m_dimensions.gap;
        }

        if (shown == m_lock.queueLength) return;
        m_out.overflowMarkers.push_back({overflowBox(x - m_dimensions.gap), m_lock.queueLength - shown});
    }

    /// The marker follows the last card. In a narrow scene it is below that card, where it displaces no client.
    QRectF overflowBox(qreal endOfRow) const {
        constexpr qreal Width = Dimensions::OverflowWidth;
        const qreal rowHeight = m_dimensions.holderCardSize.height();
        if (m_dimensions.isNarrow())
            return m_dimensions.scaledRect(endOfRow - Width, m_dimensions.holderTop + rowHeight + 1, {Width, 22});
        return m_dimensions.scaledRect(endOfRow + 16, m_dimensions.holderTop, {Width, rowHeight});
    }

    RecipeCard cardOf(std::size_t i, const QRectF& box) const {
        const model::LockEntry& entry = m_lock.queue[i];
        const model::RecipeClient* builtIn = m_tracker.clientOf(entry.session);
        // The state of an external client is not observable, so assume that the client knows it holds the lock.
        const bool knowsItHolds = !builtIn || builtIn->token == entry.token;
        const bool wasNotified = knowsItHolds || builtIn->lastToken == entry.token;

        RecipeCard out;
        out.style = entry.isHolder && wasNotified ? RecipeCard::Style::Holder : RecipeCard::Style::Waiting;
        out.box = box;
        if (out.style == RecipeCard::Style::Holder) out.icon = isElection() ? ui::Icon::Checkmark : ui::Icon::Key;
        out.title = entry.clientLabel;
        out.znodeName = toQString(entry.znodeName);
        out.znodeData = entry.data;

        const bool waitsForTurn = !entry.isHolder && !entry.isUncertain && !entry.isDeadlocked;
        if (i > 0 && waitsForTurn && !isSingleZnode())
            out.badge = i == 1 && m_lock.queue.front().isHolder ? tr("next", "in the queue")
                                                                : tr("position %1", "in the queue").arg(i + 1);

        // Each of the following states overrides the previous ones.
        out.stateText = queueStateText(entry, wasNotified, knowsItHolds);
        if (entry.isUncertain && !builtIn) out.stateText = tr("unknown", "whether a client holds the lock");
        if (isSingleZnode()) out.stateText = singleZnodeStateText(entry);
        if (entry.isDeadlocked) {
            out.style = RecipeCard::Style::Error;
            out.stateText = tr("deadlocked");
        }
        if (entry.lifetime.isPartitioned) out.stateText = isolatedStateText(entry);
        if (builtIn && builtIn->state == trace::ClientProcessState::Frozen) out.stateText = tr("frozen");
        if (builtIn && builtIn->state == trace::ClientProcessState::Dead) out.stateText = tr("crashed");

        if (builtIn && entry.isHolder && knowsItHolds) out.holdDurationText = secondsSince(builtIn->heldSince);
        out.setSessionState(entry.lifetime, entry.timeoutMs);
        if (entry.znodeName.empty()) return out;

        out.toolTip = tr("%1\nsession %2, timeout %3\ntoken (czxid) %4")
                          .arg(out.znodeName, toQString(entry.session),
                               durationText(VirtualTime::ofMs(entry.timeoutMs)), tokenText(entry.token));
        if (!out.znodeData.isEmpty()) out.toolTip += u'\n' + out.znodeData;
        return out;
    }

    QString emptyQueueText() const {
        if (isSingleZnode()) return tr("No client owns this znode now. %1.").arg(m_lock.handoverText);
        if (m_isBuiltIn) return isElection() ? tr("The candidates are connecting.") : tr("The clients are connecting.");
        if (isElection()) return tr("No election has been detected. If your program holds one, enter its path above.");
        return tr("No lock has been detected. If your program uses one, enter its path above.");
    }

    QString queueStateText(const model::LockEntry& entry, bool wasNotified, bool knowsItHolds) const {
        if (!entry.isHolder) return tr("waiting");
        if (!wasNotified) return tr("first, not notified");
        if (!knowsItHolds) return isElection() ? tr("resigning") : tr("releasing the lock");
        if (entry.isReader) return tr("holds a read lock");
        return isElection() ? tr("leader") : tr("holds the lock");
    }

    QString isolatedStateText(const model::LockEntry& entry) const {
        if (!entry.isHolder) return tr("waiting, isolated");
        return isElection() ? tr("leader, isolated") : tr("holder, isolated");
    }

    QString singleZnodeStateText(const model::LockEntry& entry) const {
        if (entry.isHolder) return isElection() ? tr("assumed leader") : tr("assumed holder");
        if (!entry.isUncertain) return tr("waiting");
        return entry.watchedEntryIndex ? tr("watching") : tr("tried to create it");
    }

    QString secondsSince(VirtualTime then) const { return durationText(m_index.now() - then, SmallestUnit::Second); }

    /// Adds an arrow for each watch. A watch on the adjacent card gets a short arrow. Any other watch is routed above
    /// the cards.
    void addWatches() {
        std::set<std::size_t> cardsWithArrowhead;  // The watches that are routed to one card share an arrowhead.

        for (std::size_t i = 0; i < m_positions.size(); ++i) {
            const auto watched = m_lock.queue[m_positions[i]].watchedEntryIndex;
            const auto card = std::ranges::find(m_positions, watched.value_or(m_positions[i]));
            const auto watchedCard = static_cast<std::size_t>(card - m_positions.begin());
            if (watchedCard == i || card == m_positions.end()) continue;  // no watch, or the watched client has no card

            const QRectF from = m_out.cards[i].box;
            const QRectF to = m_out.cards[watchedCard].box;
            if (watchedCard > i) {
                addWatchOnLaterCard(from, to);
                continue;
            }

            if (watchedCard + 1 == i) {
                const qreal y = to.center().y();
                m_out.arrows.push_back({RecipeArrow::Style::Watch, {from.left(), y, to.right(), y}, {}, tr("watches")});
                continue;
            }

            const qreal x = from.center().x();
            const qreal end = to.right() - 28 * m_dimensions.scale;
            m_out.arrows.push_back({RecipeArrow::Style::Herd, {x, from.top(), x, watchLineY()}});
            m_out.arrows.push_back({RecipeArrow::Style::Herd, {x, watchLineY(), end, watchLineY()}});
            if (cardsWithArrowhead.insert(watchedCard).second)
                m_out.arrows.push_back({RecipeArrow::Style::Watch, {end, watchLineY(), end, to.top()}});
        }
    }

    /// The arrow is routed below the cards, so that it stays apart from the watch in the opposite direction.
    void addWatchOnLaterCard(const QRectF& from, const QRectF& to) {
        const qreal y = m_out.cards.front().box.bottom() + 16 * m_dimensions.scale;
        const qreal start = from.center().x();
        const qreal end = to.center().x();
        m_out.arrows.push_back({RecipeArrow::Style::Herd, {start, from.bottom(), start, y}});
        m_out.arrows.push_back({RecipeArrow::Style::Herd, {start, y, end, y}, {}, tr("watches")});
        m_out.arrows.push_back({RecipeArrow::Style::Watch, {end, y, end, to.bottom()}});
    }

    /// Returns the y coordinate of the horizontal line that carries watch arrows above the cards.
    qreal watchLineY() const { return m_out.cards.front().box.top() - 12 * m_dimensions.scale; }

    // --- The shared resource ---

    /// Returns true if the client has recently written to the shared resource. A lock holder stops writing when it is
    /// disconnected.
    bool isWriting(const model::RecipeClient& client) const {
        return client.state == trace::ClientProcessState::Running &&
               m_index.now() - client.lastWriteAt < WriteActivityWindow;
    }
    QString tokenText(Zxid zxid) const {
        return zxid == Zxid{} ? tr("none", "a token")
                              : model::txnIdText(zxid, model::presenterOf(m_index).txnNotation());
    }

    bool hasResource() const { return m_isBuiltIn && !isElection(); }
    qreal resourceWidth() const {
        const qreal available = m_dimensions.right() - m_dimensions.margin - m_dimensions.staleHolderCardWidth;
        if (hasResource()) return std::clamp(available - WriteArrowWidth, m_dimensions.staleHolderCardWidth, 472.0);
        return std::min(m_lock.recentLosses.empty() ? WideTokenNoteWidth : TokenNoteWidth, available - 24);
    }

    void addResource() {
        SharedResource resource;
        resource.box = m_dimensions.scaledRect(m_dimensions.margin, m_dimensions.resourceTop(),
                                               {resourceWidth(), m_dimensions.resourceHeight});
        const model::LockEntry& holder = m_lock.queue.front();

        if (!hasResource()) {
            resource.representsResource = false;
            resource.title = tr("Fencing token %1").arg(tokenText(holder.token));
            resource.tokenText = tr("czxid 0x%1").arg(holder.token.value, 0, 16);
            resource.note =
                isElection()
                    ? tr("The leader must send this token with each write. Your database must reject lower tokens.")
                    : tr("Send this token with each write. Your database must reject lower tokens.");
            m_out.resource = resource;
            return;
        }

        resource.title = tr("Shared resource");
        resource.tokenText = tr("Highest token seen: %1").arg(tokenText(m_tracker.highestToken()));
        resource.hasFencing = m_group->usesFencing;
        resource.fencingCheckBoxRect = m_dimensions.scaledRect(
            m_dimensions.margin + 16, m_dimensions.resourceTop() + m_dimensions.resourceHeight / 2 + 12,
            {resourceWidth() - 24, 24});
        m_out.resource = resource;

        // An arrow shows that the holder is writing.
        const model::RecipeClient* builtIn = m_tracker.clientOf(holder.session);
        if (!builtIn || builtIn->token != holder.token || !isWriting(*builtIn)) return;

        const QRectF card = m_out.cards.front().box;
        const qreal x = card.center().x();
        const bool labelFits = resource.box.top() - card.bottom() > ArrowLabelHeight * m_dimensions.scale;
        const QString label = labelFits ? tr("write, token %1").arg(tokenText(builtIn->token)) : QString();
        m_out.arrows.push_back({RecipeArrow::Style::AcceptedWrite, {x, card.bottom(), x, resource.box.top()}, label});
    }

    void addFormerHolderCard(const QRectF& box, const QString& who, Zxid token, const QString& state) {
        RecipeCard card;
        card.style = RecipeCard::Style::Stale;
        card.box = box;
        card.title = who;
        card.isTextOnly = true;
        card.badge = (isElection() ? tr("ex-leader, token %1") : tr("ex-holder, token %1")).arg(tokenText(token));
        card.toolTip = card.stateText = state;
        m_out.cards.push_back(card);
    }

    /// Adds a row of cards for the external clients that lost the lock, newest first. The row extends from `left` to
    /// the right edge of the scene.
    void addFormerHolders(qreal left, qreal top) {
        constexpr qreal Gap = 16;
        const std::size_t all = m_lock.recentLosses.size();
        const auto fit = [](qreal available) {
            return static_cast<std::size_t>(std::max(1.0, (available + Gap) / (FormerHolderCardWidth + Gap)));
        };

        qreal available = m_dimensions.right() - left;
        if (fit(available) < all) available -= Dimensions::OverflowWidth;
        const std::size_t shown = std::min(all, fit(available));

        for (std::size_t i = 0; i < shown; ++i) {
            const qreal width =
                std::min(FormerHolderCardWidth * 1.25, (available + Gap) / static_cast<qreal>(shown) - Gap);
            const model::LostLock& lost = m_lock.recentLosses[i];
            addFormerHolderCard(m_dimensions.scaledRect(left, top, {width, m_dimensions.resourceHeight}),
                                lost.clientLabel, lost.token, model::describeLostLock(lost));
            left += width + Gap;
        }

        if (shown < all)
            m_out.overflowMarkers.push_back(
                {m_dimensions.scaledRect(left - Gap + 1, top,
                                         {Dimensions::OverflowWidth - 1, m_dimensions.resourceHeight}),
                 all - shown});
    }

    /// Adds a card for a client that wrongly believes it holds the lock, or whose last write arrived after it lost the
    /// lock.
    void addStaleHolder() {
        const QRectF box = m_dimensions.scaledRect(m_dimensions.right() - m_dimensions.staleHolderCardWidth,
                                                   m_dimensions.resourceTop(),
                                                   {m_dimensions.staleHolderCardWidth, m_dimensions.resourceHeight});

        const Zxid currentToken = m_lock.queue.front().token;
        if (hasResource() && showsLateWrite()) {
            const model::ResourceWrite& late = *m_tracker.lastStaleWrite();
            addFormerHolderCard(box, toQString(late.client), late.token, lateWriteText(late));
            return addLateWrite(late, box);
        }

        const auto staleHolder = std::ranges::find_if(m_tracker.clients(), [&](const auto& client) {
            return client.second.recipe == m_recipe && client.second.token != Zxid{} &&
                   client.second.token < currentToken;
        });
        if (m_isBuiltIn && staleHolder != m_tracker.clients().end())
            return addFormerHolderCard(box, toQString(staleHolder->first), staleHolder->second.token,
                                       staleHolderText(staleHolder->second));
        addFormerHolders(m_dimensions.margin + resourceWidth() + 24, m_dimensions.resourceTop());
    }

    /// A late write is shown for a while, unless it would hide a newer loss or contradict the fencing check box.
    bool showsLateWrite() const {
        const auto& late = m_tracker.lastStaleWrite();
        const Zxid currentToken = m_lock.queue.front().token;
        if (!late || late->token >= currentToken) return false;
        if (m_index.now() - late->writtenAt >= LateWriteDisplayTime) return false;
        if (late->isRejected && !m_group->usesFencing) return false;
        if (!m_lock.recentLosses.empty() && m_lock.recentLosses.front().lostAt >= late->writtenAt) return false;

        return std::ranges::none_of(m_tracker.clients(), [&](const auto& each) {
            const model::RecipeClient& client = each.second;
            return client.recipe == m_recipe && late->token < client.token && client.token < currentToken;
        });
    }

    static QString lateWriteText(const model::ResourceWrite& late) {
        if (late.isRejected) return tr("This client was never notified that it had lost the lock.");
        if (late.token < late.highestToken) return tr("This client overwrote the new holder's data.");
        return tr("The new holder had not written yet, so the stale token went undetected.");
    }

    QString staleHolderText(const model::RecipeClient& client) const {
        if (client.state == trace::ClientProcessState::Frozen)
            return (isElection() ? tr("Frozen for %1. Still believes it is the leader.")
                                 : tr("Frozen for %1. Still believes it holds the lock."))
                .arg(secondsSince(client.stateSince));
        if (isElection()) return tr("Still believes it is the leader.");

        // A client that has just resumed from a freeze has not had time to write yet.
        const bool justResumed = m_index.now() - client.stateSince < WriteActivityWindow;
        return isWriting(client) || justResumed ? tr("Still believes it holds the lock.")
                                                : tr("Stopped writing when the connection was lost.");
    }

    QString lateWriteResultText(const model::ResourceWrite& late) const {
        if (late.isRejected) return tr("rejected: %1 < %2").arg(tokenText(late.token), tokenText(late.highestToken));
        return late.token < late.highestToken ? tr("accepted: no fencing") : tr("accepted: no newer token");
    }

    void addLateWrite(const model::ResourceWrite& late, const QRectF& card) {
        const qreal y = card.center().y();
        RecipeArrow arrow{.style = late.isRejected ? RecipeArrow::Style::RejectedWrite : RecipeArrow::Style::StaleWrite,
                          .line = {card.left(), y, m_out.resource->box.right(), y},
                          .boxedLabel = tr("write, token %1").arg(tokenText(late.token)),
                          .label = lateWriteResultText(late)};

        // A short arrow has no room for labels. The card has the token, and the result goes above it.
        if (m_dimensions.isNarrow()) {
            arrow.boxedLabel = std::exchange(arrow.label, {});
            arrow.boxedLabelCorner = QPointF(arrow.line.center().x(), card.top() - 4 * m_dimensions.scale);
        }
        m_out.arrows.push_back(arrow);
    }

    static constexpr qreal ArrowLabelHeight = 34;  ///< Space needed for the label on the arrow to the resource.
    static constexpr qreal TokenNoteWidth = 328;
    static constexpr qreal WideTokenNoteWidth = 420;
    static constexpr qreal FormerHolderCardWidth = 380;  ///< Normal width of a former holder's card.
    /// Space for the arrow from a former lock holder to the shared resource.
    static constexpr qreal WriteArrowWidth = 204;

    const model::LockState& m_lock;
    std::vector<std::size_t> m_positions;  ///< The index in m_lock.queue of each queue card.
    const command::Recipe m_recipe;
    const model::TraceIndex& m_index;
    const model::RecipeTracker& m_tracker;
    const trace::RecipeChanged* const m_group;  ///< Null if no built-in client runs the recipe.
    const bool m_isBuiltIn;                     ///< True if the lock is used by the built-in clients.
    const Dimensions m_dimensions;
    RecipeScene m_out;
};

}  // namespace

RecipeScene buildLockScene(const model::LockState& lock, command::Recipe recipe, const model::TraceIndex& index,
                           QSizeF size, qreal scale) {
    return LockSceneBuilder(lock, recipe, index, size, scale).build();
}

}  // namespace qs::tabs
