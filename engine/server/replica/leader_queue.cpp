#include "engine/server/replica/leader_queue.h"

namespace qs::node {

namespace {

SessionId sessionOf(const LeaderQueue::Entry& entry) {
    return std::visit([](const auto& each) { return each.session; }, entry.packet);
}

/// Returns the request's operation if it is an `Op`, otherwise null.
template <class Op>
const Op* operationAs(const LeaderQueue::Entry& entry) {
    const auto* request = std::get_if<zab::Request>(&entry.packet);
    return request ? std::get_if<Op>(&request->op) : nullptr;
}

bool mustStayOrdered(const LeaderQueue::Entry& a, const LeaderQueue::Entry& b) {
    if (sessionOf(a) == sessionOf(b)) return true;
    return a.from == b.from && operationAs<zab::SyncRequest>(a) && operationAs<zab::SyncRequest>(b);
}

}  // namespace

void LeaderQueue::push(Entry next) {
    constexpr std::size_t MaxOvertaken = 4096;
    auto position = m_entries.end();
    for (auto it = position; it != m_entries.begin() && !next.isLongWrite;) {
        --it;
        if (mustStayOrdered(*it, next)) break;
        if (!it->isLongWrite) continue;
        if (++it->timesOvertaken > MaxOvertaken) break;
        position = it;
    }
    m_entries.insert(position, std::move(next));
}

LeaderQueue::Entry LeaderQueue::pop() {
    Entry out = std::move(m_entries.front());
    m_entries.pop_front();
    return out;
}

void LeaderQueue::dropWrites(NodeId from, SessionId session) {
    std::erase_if(m_entries, [&](const Entry& each) {
        const auto* write = operationAs<tree::WriteRequest>(each);
        return each.from == from && sessionOf(each) == session && write &&
               !std::holds_alternative<tree::CloseSessionRequest>(*write);
    });
}

}  // namespace qs::node
