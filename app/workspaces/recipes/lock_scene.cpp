// The picture of a lock or an election: cards for the holder and the queue, arrows from each client to the one that it
// watches, and the file that the lock protects.
#include <QCoreApplication>
#include <algorithm>
#include <numeric>
#include <set>

#include "app/model/store/text.h"
#include "app/model/store/znode_text.h"
#include "app/workspaces/recipes/recipe_scene.h"

namespace qs::app {

namespace {

constexpr VirtualTime WritesAgain = VirtualTime::ofMs(1500);  ///< a holder writes once a second
constexpr VirtualTime ShowsLateWrite =
    VirtualTime::ofMs(15'000);  ///< time for which a write that came too late is shown

/// Measures in pixels, to be scaled.
struct Measures {
    explicit Measures(QSizeF room, qreal factor) : scale(factor), size(room / factor) {
        const bool low = size.height() < 480;
        const bool lowest = size.height() < 360;
        top = lowest ? 60 : 72;
        holder = low ? QSizeF(212, lowest ? 124 : 142) : QSizeF(224, 170);
        card = low ? QSizeF(168, lowest ? 112 : 122) : QSizeF(176, 144);
        file = low ? 96 : 116;
        margin = size.width() < 900 ? 24 : 32;
    }
    QRectF box(qreal x, qreal y, QSizeF of) const { return {QPointF(x, y) * scale, of * scale}; }
    QLineF line(qreal x1, qreal y1, qreal x2, qreal y2) const {
        return {QPointF(x1, y1) * scale, QPointF(x2, y2) * scale};
    }
    qreal right() const { return size.width() - margin; }
    /// Upper edge of the file. Between it and the cards there is room for an arrow with a plate.
    qreal fileTop() const { return std::min(top + holder.height() + 128, size.height() - file - 16); }

    static constexpr qreal Gap = 64;   ///< between two cards, with room for an arrow
    static constexpr qreal Rest = 52;  ///< width of the number of clients without a card
    qreal scale;
    QSizeF size;
    qreal top = 0;  ///< upper edge of the holder's card
    QSizeF holder;
    QSizeF card;
    qreal file = 0;
    qreal margin = 0;
};

class SceneMaker {
    Q_DECLARE_TR_FUNCTIONS(LockScene)
public:
    SceneMaker(const LockState& lock, command::Recipe recipe, const TraceIndex& index, QSizeF size, qreal scale)
        : m_lock(lock),
          m_recipe(recipe),
          m_index(index),
          m_tracker(index.shown().recipes()),
          m_group(m_tracker.group(recipe)),
          m_isOwn(m_group && index.tables().text(m_group->path) == lock.path),
          m_at(size, scale) {}

    RecipeScene make() {
        m_out.path = spelt(m_lock.path);
        if (m_lock.queue.empty() && !m_lock.lost.empty()) {
            m_out.rule = isElection() ? tr("there is no leader") : tr("the lock is free");
            addLost(m_at.margin, m_at.top);
            return m_out;
        }
        if (m_lock.queue.empty()) {
            m_out.empty =
                m_isOwn ? (isElection() ? tr("The candidates are connecting.") : tr("The clients are connecting."))
                : isElection()
                    ? tr("There are no candidates yet. Any program's leader election appears here automatically.")
                    : tr("No client has requested a lock yet. Any program's lock appears here automatically.");
            return m_out;
        }
        m_out.rule = isElection() ? tr("the lowest sequence number is the leader")
                                  : tr("the lowest sequence number holds the lock");
        addCards();
        addWatches();
        addFile();
        addLate();
        if (m_lock.told > 0) m_out.rule = tr("%n client(s) notified that a znode was deleted", nullptr, m_lock.told);
        if (const auto lost = std::ranges::find(m_lock.lost, m_lock.queue.front().token, &LostLock::nextToken);
            lost != m_lock.lost.end())
            m_out.rule = (isElection() ? tr("%1 became leader because %2's session expired")
                                       : tr("%1 acquired the lock because %2's session expired"))
                             .arg(lost->next, lost->who);
        m_out.warns = m_lock.isSplit;
        if (m_out.warns)
            m_out.rule = tr("kazoo and Curator do not exclude each other: each ignores the other's znode names");
        return m_out;
    }

private:
    bool isElection() const { return m_recipe == command::Recipe::Election; }

    // --- The queue -------------------------------------------------------------------------------------------------

    /// Number of cards that fit into the row, the holder's included.
    std::size_t fitting() const {
        const qreal room = m_at.right() - m_at.margin - m_at.holder.width();
        const qreal each = Measures::Gap + m_at.card.width();
        const auto all = static_cast<std::size_t>(std::max(0.0, room / each)) + 1;
        if (all >= m_lock.length) return m_lock.length;
        return static_cast<std::size_t>(std::max(0.0, (room - Measures::Rest - 16) / each)) + 1;
    }

    /// Places in the queue that get a card: the first ones and, if only clients of this program do, in the last card
    /// the first client of another program, which the user looks for.
    std::vector<std::size_t> visiblePositions() const {
        std::vector<std::size_t> out(std::min(fitting(), m_lock.queue.size()));
        std::iota(out.begin(), out.end(), 0);
        const auto isOther = [this](const LockEntry& entry) { return !m_tracker.clientOf(entry.session); };
        const auto other = std::ranges::find_if(m_lock.queue, isOther);
        const auto at = static_cast<std::size_t>(other - m_lock.queue.begin());
        if (other != m_lock.queue.end() && at >= out.size() && out.size() > 1) out.back() = at;
        return out;
    }

    void addCards() {
        m_positions = visiblePositions();
        const std::size_t shown = m_positions.size();
        qreal x = m_at.margin;
        for (std::size_t i = 0; i < shown; ++i) {
            const QSizeF size = i == 0 ? m_at.holder : m_at.card;
            const qreal y = m_at.top + (m_at.holder.height() - size.height()) / 2;
            m_out.cards.push_back(cardOf(m_positions[i], m_at.box(x, y, size)));
            x += size.width() + Measures::Gap;
        }
        if (shown == m_lock.length) return;
        const qreal left = x - Measures::Gap + 16;
        const QRectF rest = m_at.box(left, m_at.top, {Measures::Rest, m_at.holder.height()});
        m_out.rests.push_back({rest, m_lock.length - shown});
    }

    RecipeCard cardOf(std::size_t i, const QRectF& box) const {
        const LockEntry& entry = m_lock.queue[i];
        const RecipeClient* own = m_tracker.clientOf(entry.session);
        RecipeCard out;
        const bool isTold = !own || own->token == entry.token;  // other programs tell nothing of what they know
        const bool wasTold = isTold || own->lastToken == entry.token;
        out.look = entry.holds && wasTold ? RecipeCard::Look::Holder : RecipeCard::Look::Waiting;
        out.box = box;
        if (out.look == RecipeCard::Look::Holder) out.icon = isElection() ? Icon::Tick : Icon::Key;
        out.who = entry.who;
        out.znode = spelt(entry.znode);
        out.data = entry.data;
        if (i == 1 && !entry.holds) out.badge = tr("next", "in the queue");
        if (i > 1 && !entry.holds) out.badge = tr("position %1", "in the queue").arg(i + 1);
        out.state = !entry.holds   ? tr("waiting")
                    : !wasTold     ? tr("first, not notified")
                    : !isTold      ? (isElection() ? tr("resigning") : tr("releasing the lock"))
                    : entry.reads  ? tr("holds a read lock")
                    : isElection() ? tr("leader")
                                   : tr("holds the lock");
        if (entry.life.isCutOff)
            out.state = !entry.holds   ? tr("waiting, isolated")
                        : isElection() ? tr("leader, isolated")
                                       : tr("holder, isolated");
        if (own && own->state == trace::ClientProcessState::Frozen) out.state = tr("frozen");
        if (own && own->state == trace::ClientProcessState::Dead) out.state = tr("crashed");
        if (own && entry.holds && isTold) out.since = secondsSince(own->heldSince);
        const qreal timeout = std::max(1, entry.timeoutMs);
        out.showLife(entry.life, entry.timeoutMs);
        out.tip = tr("%1\nsession %2, timeout %3 s\ntoken (czxid) %4")
                      .arg(out.znode, toText(entry.session), QString::number(timeout / 1000), toText(entry.token));
        if (!out.data.isEmpty()) out.tip += u'\n' + out.data;
        return out;
    }

    QString secondsSince(VirtualTime then) const { return tr("%1 s").arg((m_index.now() - then).ms() / 1000); }

    /// Draws a short arrow to a neighbour, and a line above the cards to any other place.
    void addWatches() {
        std::set<std::size_t> far;
        for (std::size_t i = 1; i < m_out.cards.size(); ++i) {
            const auto watched = m_lock.queue[m_positions[i]].watches;
            const auto card = std::ranges::find(m_positions, watched.value_or(m_positions[i]));
            const auto at = static_cast<std::size_t>(card - m_positions.begin());
            if (at >= i) continue;  // it watches nobody, or one without a card
            const QRectF from = m_out.cards[i].box;
            const QRectF to = m_out.cards[at].box;
            if (at + 1 == i) {
                const qreal y = to.center().y();
                m_out.arrows.push_back({RecipeArrow::Look::Watch, {from.left(), y, to.right(), y}, {}, tr("watches")});
                continue;
            }
            const qreal x = from.center().x();
            const qreal end = to.right() - 28 * m_at.scale;
            m_out.arrows.push_back({RecipeArrow::Look::Herd, {x, from.top(), x, above()}, {}, {}});
            m_out.arrows.push_back({RecipeArrow::Look::Herd, {x, above(), end, above()}, {}, {}});
            if (far.insert(at).second)
                m_out.arrows.push_back({RecipeArrow::Look::Watch, {end, above(), end, to.top()}, {}, {}});
        }
        if (m_lock.isHerd) m_out.rule = tr("%1, and several clients watch it").arg(m_out.rule);
    }
    /// Height of the line above the cards.
    qreal above() const { return m_out.cards.front().box.top() - 12 * m_at.scale; }

    // --- The file --------------------------------------------------------------------------------------------------

    /// Whether the client has written lately. A holder without a connection stops by itself.
    bool isWriting(const RecipeClient& client) const {
        return client.state == trace::ClientProcessState::Running && m_index.now() - client.wroteAt < WritesAgain;
    }
    QString token(Zxid zxid) const { return zxid == Zxid{} ? tr("none", "a token") : toText(zxid); }

    bool hasFile() const { return m_isOwn && !isElection(); }
    qreal fileWidth() const {
        const qreal room = m_at.right() - m_at.margin - LateWidth;
        return hasFile() ? std::min(472.0, room - WriteWidth) : std::min(TokenWidth, room - 24);
    }

    void addFile() {
        LockedFile file;
        file.box = m_at.box(m_at.margin, m_at.fileTop(), {fileWidth(), m_at.file});
        const LockEntry& holder = m_lock.queue.front();
        if (!hasFile()) {
            file.isFile = false;
            file.title = tr("Fencing token %1").arg(toText(holder.token));
            file.token = tr("czxid 0x%1").arg(holder.token.value, 0, 16);
            file.rule = isElection()
                            ? tr("The leader sends this with each write. Your database must reject lower tokens.")
                            : tr("Send this token with each write. Your database must reject lower tokens.");
            m_out.file = file;
            return;
        }
        file.title = tr("Shared resource");
        file.token = tr("Highest token seen: %1").arg(token(m_tracker.highest()));
        file.hasFence = m_group->usesFencing;
        file.fenceBox = m_at.box(m_at.margin + 16, m_at.fileTop() + m_at.file / 2 + 12, {fileWidth() - 24, 24});
        m_out.file = file;
        const RecipeClient* own = m_tracker.clientOf(holder.session);
        if (!own || own->token != holder.token || !isWriting(*own)) return;
        const QRectF card = m_out.cards.front().box;
        const qreal x = card.center().x();
        const bool hasRoom = file.box.top() - card.bottom() > PlateHeight * m_at.scale;
        const QString plate = hasRoom ? tr("write, token %1").arg(toText(own->token)) : QString();
        m_out.arrows.push_back({RecipeArrow::Look::Written, {x, card.bottom(), x, file.box.top()}, plate, {}});
    }

    void addLateCard(const QRectF& box, const QString& who, Zxid token, const QString& state) {
        RecipeCard card;
        card.look = RecipeCard::Look::Late;
        card.box = box;
        card.who = who;
        card.isText = true;
        card.badge = (isElection() ? tr("ex-leader, token %1") : tr("ex-holder, token %1")).arg(toText(token));
        card.tip = card.state = state;
        m_out.cards.push_back(card);
    }

    /// A row of the clients of other programs that lost the lock, from `left` to the right edge, the newest first.
    void addLost(qreal left, qreal top) {
        constexpr qreal Gap = 16;
        const std::size_t all = m_lock.lost.size();
        const auto fit = [](qreal room) {
            return static_cast<std::size_t>(std::max(1.0, (room + Gap) / (LostWidth + Gap)));
        };
        qreal room = m_at.right() - left;
        if (fit(room) < all) room -= Measures::Rest;
        const std::size_t shown = std::min(all, fit(room));
        for (std::size_t i = 0; i < shown; ++i) {
            const qreal width = std::min(LostWidth * 1.25, (room + Gap) / static_cast<qreal>(shown) - Gap);
            const LostLock& lost = m_lock.lost[i];
            addLateCard(m_at.box(left, top, {width, m_at.file}), lost.who, lost.token, describeLoss(lost));
            left += width + Gap;
        }
        if (shown < all)
            m_out.rests.push_back({m_at.box(left - Gap + 1, top, {Measures::Rest - 1, m_at.file}), all - shown});
    }

    /// A client that takes itself for the holder, and is not; or whose last write came too late.
    void addLate() {
        const QRectF box = m_at.box(m_at.right() - LateWidth, m_at.fileTop(), {LateWidth, m_at.file});
        const Zxid first = m_lock.queue.front().token;
        const auto& late = m_tracker.late();
        const bool isNewest = late && (m_lock.lost.empty() || late->at > m_lock.lost.front().at);
        const bool isLate = isNewest && late->token < first && m_index.now() - late->at < ShowsLateWrite;
        if (hasFile() && isLate) {
            addLateCard(box, spelt(late->client), late->token, lateWriteText(*late));
            return addLateWrite(*late, box);
        }
        const auto believer = std::ranges::find_if(m_tracker.clients(), [&](const auto& client) {
            return client.second.recipe == m_recipe && client.second.token != Zxid{} && client.second.token < first;
        });
        if (m_isOwn && believer != m_tracker.clients().end())
            return addLateCard(box, spelt(believer->first), believer->second.token, beliefOf(believer->second));
        addLost(m_at.margin + fileWidth() + 24, m_at.fileTop());
    }

    static QString lateWriteText(const FileWriteView& late) {
        if (late.refused) return tr("It was never notified that it had lost the lock.");
        if (late.token < late.highest) return tr("It overwrote the new holder's data.");
        return tr("The new holder had not written yet, so the stale token went undetected.");
    }

    QString beliefOf(const RecipeClient& client) const {
        if (client.state == trace::ClientProcessState::Frozen)
            return (isElection() ? tr("Frozen for %1. It still believes it is the leader.")
                                 : tr("Frozen for %1. It still believes it holds the lock."))
                .arg(secondsSince(client.since));
        if (isElection()) return tr("It still believes it is the leader.");
        // A client that has just been woken has not had time to write.
        const bool isBack = m_index.now() - client.since < WritesAgain;
        return isWriting(client) || isBack ? tr("It still believes it holds the lock.")
                                           : tr("It stopped writing when it lost its connection.");
    }

    void addLateWrite(const FileWriteView& late, const QRectF& card) {
        const qreal y = card.center().y();
        const QString text = late.refused ? tr("rejected: %1 < %2").arg(toText(late.token), toText(late.highest))
                             : late.token < late.highest ? tr("accepted: no fencing")
                                                         : tr("accepted: no newer token");
        m_out.arrows.push_back({late.refused ? RecipeArrow::Look::Refused : RecipeArrow::Look::Over,
                                {card.left(), y, m_out.file->box.right(), y},
                                tr("write, token %1").arg(toText(late.token)),
                                text});
    }

    static constexpr qreal PlateHeight = 34;  ///< room that the text beside the arrow to the file needs
    static constexpr qreal LateWidth = 272;
    static constexpr qreal TokenWidth = 328;
    static constexpr qreal LostWidth = 380;   ///< usual width of the card of a client that lost the lock
    static constexpr qreal WriteWidth = 204;  ///< room between the file and the client that writes too late

    const LockState& m_lock;
    std::vector<std::size_t> m_positions;  ///< for each card of the queue, its index in m_lock.queue
    const command::Recipe m_recipe;
    const TraceIndex& m_index;
    const RecipeTracker& m_tracker;
    const trace::RecipeChanged* const m_group;  ///< null: no client of this program runs the recipe
    const bool m_isOwn;                         ///< the lock is that of the program's own clients
    const Measures m_at;
    RecipeScene m_out;
};

}  // namespace

RecipeScene lockSceneOf(const LockState& lock, command::Recipe recipe, const TraceIndex& index, QSizeF size,
                        qreal scale) {
    return SceneMaker(lock, recipe, index, size, scale).make();
}

}  // namespace qs::app
