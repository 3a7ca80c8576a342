#include "engine/server/replica/leader_request_queue.h"

namespace qs::replica {

namespace {

SessionId sessionOf(const LeaderRequestQueue::Entry& entry) {
    return std::visit([](const auto& each) { return each.session; }, entry.packet);
}

/// Returns the request's operation if it is an `Op`, otherwise null.
template <class Op>
const Op* operationAs(const LeaderRequestQueue::Entry& entry) {
    const auto* request = std::get_if<zab::Request>(&entry.packet);
    return request ? std::get_if<Op>(&request->op) : nullptr;
}

bool mustStayOrdered(const LeaderRequestQueue::Entry& a, const LeaderRequestQueue::Entry& b) {
    if (sessionOf(a) == sessionOf(b)) return true;
    return a.from == b.from && operationAs<zab::SyncRequest>(a) && operationAs<zab::SyncRequest>(b);
}

}  // namespace

void LeaderRequestQueue::push(Entry next) {
    constexpr std::size_t MaxOvertaken = 4096;
    auto position = m_entries.end();
    for (auto it = position; it != m_entries.begin() && !next.isLongWrite;) {
        --it;
        if (mustStayOrdered(*it, next)) break;
        if (!it->isLongWrite) continue;
        if (++it->overtakeCount > MaxOvertaken) break;
        position = it;
    }
    m_entries.insert(position, std::move(next));
}

LeaderRequestQueue::Entry LeaderRequestQueue::pop() {
    Entry out = std::move(m_entries.front());
    m_entries.pop_front();
    return out;
}

void LeaderRequestQueue::dropWrites(NodeId from, SessionId session) {
    std::erase_if(m_entries, [&](const Entry& each) {
        const auto* write = operationAs<tree::WriteRequest>(each);
        return each.from == from && sessionOf(each) == session && write &&
               !std::holds_alternative<tree::CloseSessionRequest>(*write);
    });
}

}  // namespace qs::replica
