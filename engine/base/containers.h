// Lookups that the standard library offers only through iterators.
#pragma once

namespace qs {

/// Returns the value of `key` in `map`, or null if it has none. The pointer is valid as long as an iterator would be.
template <class Map, class Key = typename Map::key_type>
auto* findValue(Map& map, const Key& key) {
    const auto found = map.find(key);
    return found == map.end() ? nullptr : &found->second;
}

/// Returns a copy of the value of `key` in `map`, or `fallback` if it has none.
template <class Map, class Key = typename Map::key_type>
typename Map::mapped_type valueOr(const Map& map, const Key& key, const typename Map::mapped_type& fallback = {}) {
    const auto* value = findValue(map, key);
    return value ? *value : fallback;
}

}  // namespace qs
