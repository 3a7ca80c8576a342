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
    // ZooKeeper guarantees that the requests of one client are executed in the order in which it sent them (Hunt 2.3).
    if (sessionOf(a) == sessionOf(b)) return true;

    // A server matches the responses to its syncs by their order.
    const bool areSyncs = operationAs<zab::SyncRequest>(a) && operationAs<zab::SyncRequest>(b);
    return areSyncs && a.from == b.from;
}

}  // namespace

/// Inserts the entry before the earliest long write that it may overtake, or else at the end.
void LeaderRequestQueue::push(Entry next) {
    if (next.isLongWrite) return m_entries.push_back(std::move(next));

    // Without a limit, a steady stream of short requests would starve a long write.
    constexpr std::size_t MaxOvertakeCount = 4096;

    auto position = m_entries.end();
    for (auto earlier = m_entries.end(); earlier != m_entries.begin();) {
        --earlier;
        if (mustStayOrdered(*earlier, next)) break;
        if (!earlier->isLongWrite) continue;

        ++earlier->overtakeCount;
        if (earlier->overtakeCount > MaxOvertakeCount) break;
        position = earlier;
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
        if (each.from != from || sessionOf(each) != session) return false;

        // A client need not wait for the response to closeSession. Dropping it would keep the session until it expires.
        const auto* write = operationAs<tree::WriteRequest>(each);
        return write && !std::holds_alternative<tree::CloseSessionRequest>(*write);
    });
}

}  // namespace qs::replica
