#include "app/views/history/timeline/holder_bars.h"

#include <QCoreApplication>
#include <algorithm>
#include <array>

#include "app/model/recipes/lock_state.h"
#include "app/model/store/text.h"
#include "app/model/text/protocol_presenter.h"

namespace qs::views {

namespace {

constexpr std::size_t MaxExternalBars = 512;

struct HolderBars {
    Q_DECLARE_TR_FUNCTIONS(HolderBars)
};

QString holderLabel(const QString& holder, Zxid token, const model::TraceIndex& index) {
    return HolderBars::tr("held by %1, token %2", "the argument is a lock client")
        .arg(holder, model::txnIdText(token, model::presenterOf(index).txnNotation()));
}

/// Adds the bars of the simulator's built-in clients. If two clients believe that they hold the lock, the client with
/// the older fencing token is marked as stale.
void addBuiltInClientBars(std::vector<LockHolderBar>& out, const TimeBandIndex& band, const model::TraceIndex& index) {
    const VirtualTime end = index.liveState().now();
    const std::vector<LockHolderSpan>& holderSpans = band.holderSpans();
    for (auto each = holderSpans.begin(); each != holderSpans.end(); ++each) {
        const QString holder = model::toQString(index.tables().text(each->client));
        const auto next = std::next(each);
        out.push_back({holder, holderLabel(holder, each->fencingToken, index), each->fencingToken,
                       band.positionOf(each->startTime, end, each->startSeq),
                       each->endSeq == 0 ? band.totalWidth() : band.positionOf(each->endTime, end, each->endSeq),
                       next != holderSpans.end() && next->startTime < each->endTime});
    }
}

void addExternalClientBars(std::vector<LockHolderBar>& out, const std::string& path, const TimeBandIndex& band,
                           const model::TraceIndex& index, const model::ClientInfo& clients) {
    const VirtualTime end = index.liveState().now();
    const auto positionOf = [&](VirtualTime at) { return at >= end ? band.totalWidth() : band.positionOf(at, end); };
    const std::vector<model::LockHold>& holds = clients.locks.holdsIncluding(path);
    const std::size_t limit = out.size() + MaxExternalBars;
    for (auto each = holds.rbegin(); each != holds.rend() && out.size() < limit; ++each) {
        if (each->path != path || index.liveState().recipes().clientOf(each->session)) continue;
        const QString holder = model::lockHolderName(*each, clients.requests);
        out.push_back({holder, holderLabel(holder, each->token, index), each->token, positionOf(each->acquiredAt),
                       positionOf(each->deletedAt)});
        if (!each->endedBySessionExpiry) continue;
        const VirtualTime over = std::min(model::assumedHeldUntil(*each, clients),
                                          each->deletedAt + analysis::ExpiryTracker::ReconnectTimeout);
        if (over <= each->deletedAt) continue;
        const QString label =
            HolderBars::tr("%1 may be unaware of loss", "the argument is a client that has lost the lock").arg(holder);
        out.push_back({holder, label, each->token, positionOf(each->deletedAt), positionOf(over), true});
    }
}

/// Assigns each bar to a row. A bar uses the previous holder's row unless the two bars overlap. If both rows are
/// occupied, the bar uses the row of the older bar.
void assignLanes(std::vector<LockHolderBar>& bars) {
    std::array<const LockHolderBar*, 2> last{};
    const LockHolderBar* before = nullptr;
    for (LockHolderBar& bar : bars) {
        const auto isTaken = [&](int lane) {
            const LockHolderBar* other = last.at(static_cast<std::size_t>(lane));
            return other && other->fencingToken != bar.fencingToken && other->right > bar.left;
        };
        const int lane = before ? before->lane : 0;
        bar.lane = isTaken(lane) ? 1 - lane : lane;
        before = last.at(static_cast<std::size_t>(bar.lane)) = &bar;
    }
}

}  // namespace

std::vector<LockHolderBar> lockHolderBarsOf(const std::string& path, const TimeBandIndex& band,
                                            const model::TraceIndex& index, const model::ClientInfo& clients) {
    std::vector<LockHolderBar> out;
    const trace::RecipeChanged* own = index.liveState().recipes().recipeConfig(command::Recipe::Lock);
    if (own && index.tables().text(own->path) == path) addBuiltInClientBars(out, band, index);
    addExternalClientBars(out, path, band, index, clients);
    std::ranges::stable_sort(out, {}, &LockHolderBar::fencingToken);
    assignLanes(out);
    return out;
}

}  // namespace qs::views
