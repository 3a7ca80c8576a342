// Differences between the trees of two replicas, znode by znode. A znode differs by its own data, ACL or stat; a
// difference in a child counts for the child alone.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/zookeeper/tree/tree.h"

namespace qs::app {

enum class DifferenceKind {
    None,
    OnlyLeft,   ///< only the left tree has the znode
    OnlyRight,  ///< only the right tree has the znode
    Data,
    Acl,
    Stat,  ///< the data and the ACL are the same, but from other transactions
};

struct Difference {
    std::string path;
    DifferenceKind kind = DifferenceKind::None;
};

class TreeDiff {
public:
    TreeDiff() = default;
    TreeDiff(const tree::Tree& left, const tree::Tree& right);

    /// All differences in row order (rowLess).
    const std::vector<Difference>& all() const { return m_all; }
    DifferenceKind kindOf(std::string_view path) const;
    /// Number of differences below `path`, at any depth.
    int countBelow(std::string_view path) const;
    /// Index into all() of the first difference after `path` in row order. After the last difference comes the first
    /// one again. -1: there is none.
    int next(std::string_view path) const { return step(path, true); }
    int previous(std::string_view path) const { return step(path, false); }

private:
    /// The first difference that is not before `path`.
    std::vector<Difference>::const_iterator lowerBound(std::string_view path) const;
    int step(std::string_view path, bool forward) const;

    std::vector<Difference> m_all;
};

/// Whether the trees have the same last transaction, digest and size. Takes no walk.
bool haveSameFingerprint(const tree::Tree& a, const tree::Tree& b);

/// Order of paths as rows of a tree: a parent before its children, children by name.
bool rowLess(std::string_view a, std::string_view b);

}  // namespace qs::app
