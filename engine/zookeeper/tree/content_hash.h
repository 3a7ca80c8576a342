// ContentHash: the content of a reply to a client as one number, small enough for a trace record. A check that knows
// the right reply computes the same number from its own state. The order of children's names does not matter.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "engine/zookeeper/tree/acl.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::tree {

class ContentHash {
public:
    explicit ContentHash(std::uint64_t seed = 0xc0137e47ULL) : m_hash(seed) {}

    void number(std::int64_t value);
    void text(std::string_view text);
    void data(const Data& data);
    void stat(const Stat& stat);
    void acl(const std::vector<Acl>& acl);
    /// Adds the names of children: the sum of their nameHash(), and how many there are.
    void names(std::uint64_t sum, std::size_t count);
    /// Adds the result of one part of a multi: `path` is set for creates, `stat` for setData.
    void part(ErrorCode error, bool failed, std::string_view path, const Stat* stat);
    std::uint64_t value() const { return m_hash; }

private:
    std::uint64_t m_hash;
};

std::uint64_t nameHash(std::string_view name);
/// Hash of one identity of a connection. Traces record this hash, because the identity itself may contain the hash of a
/// password.
std::uint64_t identityHash(std::string_view scheme, std::string_view id);
/// The identityHash() of the superuser, whom no ACL binds.
std::uint64_t superuserHash();

}  // namespace qs::tree
