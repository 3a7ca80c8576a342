// Hashes the content of a client response into one number that fits in a trace record. A checker computes the expected
// hash from its own state. The order of child names does not affect the hash.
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

    void addNumber(std::int64_t value);
    void addText(std::string_view text);
    void addData(const Data& data);
    void addStat(const Stat& stat);
    void addAcl(const std::vector<Acl>& acl);
    /// Adds a list of children, given as the sum of their nameHash() values and their count.
    void addChildNames(std::uint64_t sum, std::size_t count);
    /// Adds the result of one multi operation. `path` is set for a create, and `stat` for a setData.
    void addMultiResult(ErrorCode error, bool failed, std::string_view path, const Stat* stat);
    std::uint64_t value() const { return m_hash; }

private:
    std::uint64_t m_hash;
};

/// Like contentHash(), but several times faster for long data. Unlike that hash, it must never be stored in a file.
std::uint64_t fingerprint(const Txn& txn);
std::uint64_t nameHash(std::string_view name);
/// Hashes a connection identity. Traces record this hash because the identity itself may contain a password hash.
std::uint64_t identityHash(std::string_view scheme, std::string_view id);
/// Returns the identityHash() of the superuser.
std::uint64_t superuserHash();

}  // namespace qs::tree
