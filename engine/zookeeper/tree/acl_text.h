// ACLs in the text form of the ZooKeeper shell: "world:anyone:r,auth::cdrwa".
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/zookeeper/tree/acl.h"

namespace qs::tree {

/// In the order in which the shell prints them.
inline constexpr std::pair<char, AclPermission> PermissionLetters[] = {{'c', AclPermission::Create},
                                                                       {'d', AclPermission::Delete},
                                                                       {'r', AclPermission::Read},
                                                                       {'w', AclPermission::Write},
                                                                       {'a', AclPermission::Admin}};

/// Parses a comma-separated list of SCHEME:ID:PERMS entries, where PERMS consists of the letters c, d, r, w and a.
/// Returns nullopt if the text is malformed. Validating the scheme and ID is left to the server.
std::optional<std::vector<Acl>> parseAcl(std::string_view text);
std::string formatAcl(const std::vector<Acl>& acl);

}  // namespace qs::tree
