#include "app/views/history/timeline/holder_bars.h"

#include <QCoreApplication>
#include <algorithm>
#include <array>

#include "app/model/recipes/lock_state.h"
#include "app/model/store/text.h"

namespace qs::app {

namespace {

constexpr std::size_t MaxExternalBars = 512;

struct HolderBars {
    Q_DECLARE_TR_FUNCTIONS(HolderBars)
};

QString holderLabel(const QString& holder, Zxid token) {
    return HolderBars::tr("held by %1, token %2", "the argument is a lock client").arg(holder, toQString(token));
}

/// Adds the bars of the simulator's built-in clients. If two believe that they hold the lock, the one with the older
/// token is stale.
void addBuiltInClientBars(std::vector<HolderBar>& out, const BandIndex& band, const TraceIndex& index) {
    const VirtualTime end = index.live().now();
    const std::vector<HolderSpan>& holderSpans = band.holderSpans();
    for (auto each = holderSpans.begin(); each != holderSpans.end(); ++each) {
        const QString holder = toQString(index.tables().text(each->client));
        const auto next = std::next(each);
        out.push_back({holder, holderLabel(holder, each->token), each->token,
                       band.positionOf(each->from, end, each->first),
                       each->last == 0 ? band.length() : band.positionOf(each->until, end, each->last),
                       next != holderSpans.end() && next->from < each->until});
    }
}

void addExternalClientBars(std::vector<HolderBar>& out, const std::string& path, const BandIndex& band,
                           const TraceIndex& index, const ClientInfo& clients) {
    const VirtualTime end = index.live().now();
    const auto positionOf = [&](VirtualTime at) { return at >= end ? band.length() : band.positionOf(at, end); };
    const std::vector<LockHold>& holds = clients.locks.lockHolds();
    const std::size_t limit = out.size() + MaxExternalBars;
    for (auto each = holds.rbegin(); each != holds.rend() && out.size() < limit; ++each) {
        if (each->path != path || index.live().recipes().clientOf(each->session)) continue;
        const QString holder = holderOf(*each, clients.requests);
        out.push_back(
            {holder, holderLabel(holder, each->token), each->token, positionOf(each->from), positionOf(each->until)});
        if (!each->isLost) continue;
        const VirtualTime over =
            std::min(assumedHeldUntil(*each, clients), each->until + ExpiryTracker::ReconnectTimeout);
        if (over <= each->until) continue;
        const QString label =
            HolderBars::tr("%1 may be unaware", "the argument is a client that has lost the lock").arg(holder);
        out.push_back({holder, label, each->token, positionOf(each->until), positionOf(over), true});
    }
}

/// A new holder reuses the previous holder's row, unless the two bars overlap. If both rows are occupied, it gets the
/// row of the older bar.
void assignLanes(std::vector<HolderBar>& bars) {
    std::array<const HolderBar*, 2> last{};
    const HolderBar* before = nullptr;
    for (HolderBar& bar : bars) {
        const auto isTaken = [&](int lane) {
            const HolderBar* other = last.at(static_cast<std::size_t>(lane));
            return other && other->token != bar.token && other->right > bar.left;
        };
        const int lane = before ? before->lane : 0;
        bar.lane = isTaken(lane) ? 1 - lane : lane;
        before = last.at(static_cast<std::size_t>(bar.lane)) = &bar;
    }
}

}  // namespace

std::vector<HolderBar> holderBarsOf(const std::string& path, const BandIndex& band, const TraceIndex& index,
                                    const ClientInfo& clients) {
    std::vector<HolderBar> out;
    const trace::RecipeChanged* own = index.live().recipes().group(command::Recipe::Lock);
    if (own && index.tables().text(own->path) == path) addBuiltInClientBars(out, band, index);
    addExternalClientBars(out, path, band, index, clients);
    std::ranges::stable_sort(out, {}, &HolderBar::token);
    assignLanes(out);
    return out;
}

}  // namespace qs::app
