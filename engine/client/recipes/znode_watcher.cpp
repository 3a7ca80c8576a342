#include "engine/client/recipes/znode_watcher.h"

#include <fmt/ranges.h>

#include <algorithm>

#include "engine/base/format.h"

namespace qs::recipes {

namespace {

/// Returns the sorted names, separated by spaces.
std::string joined(std::vector<std::string> names) {
    std::ranges::sort(names);
    return fmt::format("{}", fmt::join(names, " "));
}

}  // namespace

void ZnodeWatcher::read(Actions& out) {
    sendRequest(m_target == Target::Data ? client::Verb::Get : client::Verb::List, path(), out, true);
}

void ZnodeWatcher::onResponse(const client::Response& response, Actions& out) {
    if (response.error == tree::ErrorCode::NoNode) return createPath(out);
    std::string found = m_target == Target::Data ? response.data : joined(response.children);
    if (m_known == found) return;
    m_known = std::move(found);
    out.emplace_back(ValueObserved{*m_known});
}

void ZnodeWatcher::onWatchEvent(const client::WatchEvent& event, Actions& out) {
    if (event.path == path()) read(out);
}

}  // namespace qs::recipes
