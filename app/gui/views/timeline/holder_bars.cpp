#include "app/gui/views/timeline/holder_bars.h"

#include <QCoreApplication>
#include <algorithm>
#include <array>

#include "app/model/recipes/lost_lock.h"
#include "app/model/recipes/watched_reads.h"
#include "app/model/text/protocol_presenter.h"

namespace qs::views {

namespace {

constexpr std::size_t MaxHolderBars = 512;

struct HolderBars {
    Q_DECLARE_TR_FUNCTIONS(HolderBars)
};

/// Returns until when the client may have acted as the holder. That is later than `deletedAt` only if it lost the lock.
VirtualTime endOfUnawareness(const analysis::Claim& hold, const model::TraceIndex& index,
                             const model::ClientInfo& clients) {
    const bool mayBeLost = hold.end == analysis::Claim::End::Expired || clients.locks.believedUntil(hold);
    if (hold.deletedAt.isNever() || !mayBeLost) return hold.deletedAt;
    return std::min(model::assumedHeldUntil(hold, index, clients), hold.deletedAt + model::LostLock::MaxUnawareTime);
}

/// Assigns each bar to a row. A bar uses the previous holder's row unless the two bars overlap. If both rows are
/// occupied, the bar uses the row of the older bar.
void assignLanes(std::vector<LockHolderBar>& bars) {
    std::array<const LockHolderBar*, 2> last{};
    const LockHolderBar* before = nullptr;
    for (LockHolderBar& bar : bars) {
        const auto isTaken = [&](int lane) {
            const LockHolderBar* other = last.at(static_cast<std::size_t>(lane));
            return other && other->fencingToken != bar.fencingToken && other->to > bar.from;
        };
        const int lane = before ? before->lane : 0;
        bar.lane = isTaken(lane) ? 1 - lane : lane;
        before = last.at(static_cast<std::size_t>(bar.lane)) = &bar;
    }
}

}  // namespace

std::vector<LockHolderBar> lockHolderBarsOf(const std::string& path, const model::TraceIndex& index,
                                            const model::ClientInfo& clients) {
    const VirtualTime end = index.liveState().now();
    const std::vector<const analysis::Claim*> holds = model::holdsOf(path, clients);

    std::vector<LockHolderBar> out;
    for (const analysis::Claim* each : std::span(holds).last(std::min(holds.size(), MaxHolderBars))) {
        const QString holder = model::clientNameOrSessionId(each->session, clients.requests);
        const QString held = HolderBars::tr("held by %1, token %2", "the argument is a lock client")
                                 .arg(holder, model::txnIdText(each->token, model::presenterOf(index).txnNotation()));
        out.push_back({holder, held, each->token, each->acquiredAt, std::min(each->deletedAt, end)});

        const VirtualTime unawareEnd = endOfUnawareness(*each, index, clients);
        if (unawareEnd <= each->deletedAt) continue;

        const QString unaware =
            HolderBars::tr("%1 may be unaware of loss", "the argument is a client that has lost the lock").arg(holder);
        out.push_back({holder, unaware, each->token, each->deletedAt, std::min(unawareEnd, end), true});
    }

    std::ranges::stable_sort(out, {}, &LockHolderBar::fencingToken);
    assignLanes(out);
    return out;
}

}  // namespace qs::views
