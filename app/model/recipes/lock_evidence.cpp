#include "app/model/recipes/lock_evidence.h"

#include <algorithm>

#include "app/model/recipes/lock_text.h"
#include "app/model/recipes/watched_reads.h"

namespace qs::model {

LockEntry LockEvidence::entryOf(SessionId session) const {
    LockEntry out;
    out.session = session;
    out.clientLabel = clientNameOrSessionId(session, clients.requests);
    if (const tree::SessionInfo* info = tree.sessions().find(session)) out.timeoutMs = info->timeoutMs;
    out.lifetime = sessionLifetime(session, out.timeoutMs, index, clients);
    return out;
}

LockEntry LockEvidence::entryOf(std::string_view name, const tree::Znode& znode) const {
    LockEntry out = entryOf(znode.owner);
    out.znodeName = name;
    out.token = znode.czxid;
    out.data = lockDataText(znode.data, out.clientLabel);
    return out;
}

std::vector<analysis::WatchSpan> LockEvidence::watchesOf(SessionId session) const {
    constexpr std::ptrdiff_t MaxExaminedWatches = 32;  // A lock client normally has one.
    const analysis::ConnectionSpan* connection = index.clientIndex().connectionOf(session, index.now());
    if (!connection) return {};

    const auto& all = connection->watches;
    const auto end = std::ranges::upper_bound(all, index.shownState().seq(), {}, &analysis::WatchSpan::setSeq);
    const auto begin = end - std::min(MaxExaminedWatches, end - all.begin());

    std::vector<analysis::WatchSpan> out;
    for (auto watch = begin; watch != end; ++watch)
        if (watch->isSetAt(index.now())) out.push_back(*watch);
    return out;
}

bool LockEvidence::watches(SessionId session, std::string_view path) const {
    return std::ranges::any_of(watchesOf(session),
                               [&](const auto& watch) { return index.tables().text(watch.path) == path; });
}

bool LockEvidence::watchesChildren(SessionId session, std::string_view path) const {
    return std::ranges::any_of(watchesOf(session), [&](const auto& watch) {
        const bool isDataWatch = tree::selects(tree::WatcherType::DataWatches, watch.kind);
        return !isDataWatch && index.tables().text(watch.path) == path;
    });
}

}  // namespace qs::model
