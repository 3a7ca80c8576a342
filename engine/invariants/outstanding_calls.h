// Matches responses to calls. A client may reuse an xid, because a server responds to its calls in order.
#pragma once

#include <map>
#include <optional>

namespace qs::invariants {

/// Removes and returns the first value that was inserted with `key`, or returns nullopt if there is none.
template <class Key, class Call>
std::optional<Call> takeOldest(std::multimap<Key, Call>& calls, const Key& key) {
    const auto oldest = calls.lower_bound(key);
    if (oldest == calls.end() || oldest->first != key) return std::nullopt;
    return std::move(calls.extract(oldest).mapped());
}

}  // namespace qs::invariants
