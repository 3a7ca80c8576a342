// ACLs in the text form of the ZooKeeper shell: "world:anyone:r,auth::cdrwa". GRAMMAR.md specifies it.
//
// The shell splits the text at every comma, so it cannot express the ID of a certificate. This form adds two kinds of
// entry, and reads every entry that a server accepts from the shell as the shell does:
//   x509:CN=kafka,OU=eng:r    An ID with commas but no colon, apart from the one in a digest's USER:HASH.
//   "sasl":"a:b,c":r          Any scheme and any ID. A backslash precedes a quote or a backslash.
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
/// Removes the first entry from `text`, up to the comma that follows it. If that entry is malformed, returns nullopt
/// and leaves `text` unchanged.
std::optional<Acl> takeAclEntry(std::string_view& text);
/// parseAcl() returns the same entries, except for permission bits that have no meaning. Another `separator` is only
/// for display.
std::string formatAcl(const std::vector<Acl>& acl, std::string_view separator = ",");

}  // namespace qs::tree
