#include "engine/client/recipes/lock.h"

#include <algorithm>
#include <utility>

#include "engine/base/check.h"
#include "engine/client/recipes/contender.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::recipe {

using client::Verb;

namespace {

/// Part of the names of the znodes, between the name of the client and the sequence number.
constexpr std::string_view Mark = "__lock__";
/// Part of the names of all znodes that stand in the queue, those of kazoo's readers included.
constexpr std::string_view AnyMark = "lock__";

}  // namespace

Lock::Lock(std::string client, std::string path, Work work, bool wakesAll)
    : Member(std::move(client), std::move(path)), m_work(work), m_wakesAll(wakesAll) {}

// --- The queue -----------------------------------------------------------------------------------------------------

void Lock::begin(Actions& out) {
    m_own.clear();
    m_stage = Stage::Entering;
    sendRequest({.verb = Verb::Create,
                 .path = pathOf(client() + std::string(Mark)),
                 .data = client(),
                 .ephemeral = true,
                 .sequential = true},
                out);
}

/// After a lost answer the znode may exist or not. The list of the children tells, as it holds the client's name.
void Lock::resume(Actions& out) {
    m_stage == Stage::Leaving ? leaveQueue(out) : list(out);
}

void Lock::onEnd(Actions& out) {
    disbelieve(out);
    m_own.clear();
    m_stage = Stage::Away;
}

void Lock::onEvent(const client::WatchEvent& event, Actions& out) {
    if (m_stage == Stage::Waiting && event.path == m_watched) list(out);
}

void Lock::go(Stage stage, Verb verb, std::string path, Actions& out, bool watch) {
    m_stage = stage;
    sendRequest(verb, std::move(path), out, watch);
}

void Lock::leaveQueue(Actions& out) {
    disbelieve(out);
    go(Stage::Leaving, Verb::Delete, pathOf(m_own), out);
}

void Lock::disbelieve(Actions& out) {
    if (std::exchange(m_token, {}) != Zxid{}) out.emplace_back(Believe{});
}

void Lock::onResponse(const client::Response& response, Actions& out) {
    const bool gone = response.error == tree::ErrorCode::NoNode;
    switch (m_stage) {
        case Stage::Entering:
            if (gone) return makePath(out);
            m_own = tree::baseName(response.path);
            return list(out);
        case Stage::Leaving:
            return begin(out);
        case Stage::Listing:
            return onChildren(response.children, out);
        case Stage::Confirming:
            return gone ? begin(out) : hold(response.stat.czxid, out);
        case Stage::Watching:
            if (gone) return list(out);
            m_stage = Stage::Waiting;
            return setWakesAll(m_wakesAll, out);
        case Stage::Unwatching:
            return list(out);
        case Stage::Away:
        case Stage::Holding:
        case Stage::Refused:
        case Stage::Waiting:
            return;
    }
}

void Lock::onChildren(const std::vector<std::string>& names, Actions& out) {
    std::vector<std::pair<std::int64_t, std::string_view>> queue;
    for (const std::string& name : names) {
        const auto contender = contenderOf(name);
        if (contender && name.find(AnyMark) != std::string::npos) queue.emplace_back(contender->number, name);
    }
    std::ranges::sort(queue);
    const std::string own = client() + std::string(Mark);
    const auto position = std::ranges::find_if(
        queue, [&](const auto& each) { return m_own.empty() ? each.second.starts_with(own) : each.second == m_own; });
    if (position == queue.end()) return begin(out);
    m_own = position->second;
    if (position == queue.begin()) return go(Stage::Confirming, Verb::Exists, pathOf(m_own), out);
    m_watchesHolder = m_wakesAll;
    m_watched = pathOf(std::string((m_wakesAll ? queue.begin() : std::prev(position))->second));
    go(Stage::Watching, Verb::Get, m_watched, out, true);
}

void Lock::setWakesAll(bool wakesAll, Actions& out) {
    m_wakesAll = wakesAll;
    if (m_stage == Stage::Waiting && m_watchesHolder != wakesAll)
        go(Stage::Unwatching, Verb::RemoveWatches, m_watched, out);
}

// --- The holder ----------------------------------------------------------------------------------------------------

void Lock::hold(Zxid token, Actions& out) {
    m_stage = Stage::Holding;
    m_token = token;
    out.emplace_back(Believe{m_token});
    if (m_work == Work::Writes) work(true, out);
}

void Lock::work(bool connected, Actions& out) {
    if (m_stage == Stage::Refused) return leaveQueue(out);
    if (m_token == Zxid{}) return;
    out.emplace_back(Rest{m_token});
    if (connected) out.emplace_back(WriteFile{m_token});
}

void Lock::onWritten(bool refused, Actions& out) {
    if (!refused) return;
    disbelieve(out);
    m_stage = Stage::Refused;
    out.emplace_back(Rest{});
}

void Lock::release(Actions& out) {
    QS_CHECK(m_token != Zxid{});
    leaveQueue(out);
}

}  // namespace qs::recipe
