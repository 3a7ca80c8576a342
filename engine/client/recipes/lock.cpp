#include "engine/client/recipes/lock.h"

#include <algorithm>
#include <utility>

#include "engine/base/check.h"
#include "engine/client/recipes/lock_contender.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::recipes {

using client::Verb;

namespace {

/// The part of a znode name between the client name and the sequence number.
constexpr std::string_view KazooLockMarker = "__lock__";
/// Appears in the name of every znode in the queue, including kazoo's readers.
constexpr std::string_view CommonMarker = "lock__";

}  // namespace

Lock::Lock(std::string client, std::string path, HolderTask work, bool herdEffect)
    : Member(std::move(client), std::move(path)), m_work(work), m_herdEffect(herdEffect) {}

// --- The queue -----------------------------------------------------------------------------------------------------

void Lock::begin(Actions& out) {
    m_ownZnode.clear();
    m_stage = Stage::Creating;
    sendRequest({.verb = Verb::Create,
                 .path = childPath(clientName() + std::string(KazooLockMarker)),
                 .data = clientName(),
                 .ephemeral = true,
                 .sequential = true},
                out);
}

/// After a connection loss, the client's znode may or may not exist. The znode name contains the client name, so the
/// client can find it by listing the children.
void Lock::resume(Actions& out) {
    m_stage == Stage::Deleting ? leaveQueue(out) : list(out);
}

void Lock::onSessionEnded(Actions& out) {
    clearToken(out);
    m_ownZnode.clear();
    m_stage = Stage::NoSession;
}

void Lock::onWatchEvent(const client::WatchEvent& event, Actions& out) {
    if (m_stage == Stage::Waiting && event.path == m_watched) list(out);
}

void Lock::enterStage(Stage stage, Verb verb, std::string path, Actions& out, bool watch) {
    m_stage = stage;
    sendRequest(verb, std::move(path), out, watch);
}

void Lock::leaveQueue(Actions& out) {
    clearToken(out);
    enterStage(Stage::Deleting, Verb::Delete, childPath(m_ownZnode), out);
}

void Lock::clearToken(Actions& out) {
    if (std::exchange(m_token, {}) != Zxid{}) out.emplace_back(TokenChanged{});
}

void Lock::onResponse(const client::Response& response, Actions& out) {
    const bool gone = response.error == tree::ErrorCode::NoNode;
    switch (m_stage) {
        case Stage::Creating:
            if (gone) return createPath(out);
            m_ownZnode = tree::baseName(response.path);
            return list(out);
        case Stage::Deleting:
            return begin(out);
        case Stage::Listing:
            return onChildren(response.children, out);
        case Stage::Confirming:
            return gone ? begin(out) : hold(response.stat.czxid, out);
        case Stage::Watching:
            if (gone) return list(out);
            m_stage = Stage::Waiting;
            return setHerdEffect(m_herdEffect, out);
        case Stage::Unwatching:
            return list(out);
        case Stage::NoSession:
        case Stage::Holding:
        case Stage::Rejected:
        case Stage::Waiting:
            return;
    }
}

void Lock::onChildren(const std::vector<std::string>& names, Actions& out) {
    std::vector<std::pair<std::int64_t, std::string_view>> queue;
    for (const std::string& name : names) {
        const auto contender = parseContender(name);
        if (contender && name.contains(CommonMarker)) queue.emplace_back(contender->sequenceNumber, name);
    }
    std::ranges::sort(queue);
    const std::string own = clientName() + std::string(KazooLockMarker);
    const auto position = std::ranges::find_if(queue, [&](const auto& each) {
        return m_ownZnode.empty() ? each.second.starts_with(own) : each.second == m_ownZnode;
    });
    if (position == queue.end()) return begin(out);
    m_ownZnode = position->second;
    if (position == queue.begin()) return enterStage(Stage::Confirming, Verb::Exists, childPath(m_ownZnode), out);
    m_watchesHolder = m_herdEffect;
    m_watched = childPath(std::string((m_herdEffect ? queue.begin() : std::prev(position))->second));
    enterStage(Stage::Watching, Verb::Get, m_watched, out, true);
}

void Lock::setHerdEffect(bool herdEffect, Actions& out) {
    m_herdEffect = herdEffect;
    if (m_stage == Stage::Waiting && m_watchesHolder != herdEffect)
        enterStage(Stage::Unwatching, Verb::RemoveWatches, m_watched, out);
}

// --- The holder ----------------------------------------------------------------------------------------------------

void Lock::hold(Zxid token, Actions& out) {
    m_stage = Stage::Holding;
    m_token = token;
    out.emplace_back(TokenChanged{m_token});
    if (m_work == HolderTask::WriteToResource) doWork(true, out);
}

void Lock::doWork(bool connected, Actions& out) {
    if (m_stage == Stage::Rejected) return leaveQueue(out);
    if (m_token == Zxid{}) return;
    out.emplace_back(ScheduleWork{m_token});
    if (connected) out.emplace_back(WriteSharedResource{m_token});
}

void Lock::onWriteCompleted(bool rejected, Actions& out) {
    if (!rejected) return;
    clearToken(out);
    m_stage = Stage::Rejected;
    out.emplace_back(ScheduleWork{});
}

void Lock::release(Actions& out) {
    QS_CHECK(m_token != Zxid{});
    leaveQueue(out);
}

}  // namespace qs::recipes
