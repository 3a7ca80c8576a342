// Shortens the paths of a program, which mostly begin alike.
#pragma once

#include <set>
#include <string>
#include <string_view>

namespace qs::model {

/// Returns the deepest znode that has nine tenths of the paths below it. Its own ancestors and ZooKeeper's znodes do
/// not count. Returns an empty string if there is no such znode, or if omitting it would save little.
std::string commonParentOf(std::set<std::string_view> paths);
/// Returns the part of `path` below `parent`, which has no leading slash, or else `path`.
std::string_view withoutParent(std::string_view path, std::string_view parent);

}  // namespace qs::model
