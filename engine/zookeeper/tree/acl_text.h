// ACLs in the text form of the ZooKeeper shell: "world:anyone:r,auth::cdrwa".
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/zookeeper/tree/txn.h"

namespace qs::tree {

/// Parses SCHEME:ID:PERMS entries, separated by commas; PERMS consists of the letters c, d, r, w, a. nullopt for any
/// other form. Scheme and id are not checked; the server does that.
std::optional<std::vector<Acl>> parseAcl(std::string_view text);
std::string formatAcl(const std::vector<Acl>& acl);

}  // namespace qs::tree
