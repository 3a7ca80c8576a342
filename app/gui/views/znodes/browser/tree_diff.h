// The differences between the trees of two replicas. A znode differs if its own data, ACL or stat differs. A difference
// in a child is reported only for the child.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/zookeeper/tree/tree.h"

namespace qs::views {

enum class DifferenceKind {
    None,
    OnlyLeft,
    OnlyRight,
    Data,
    Acl,
    Stat,  ///< The data and ACL are equal but were written by different transactions.
};

struct ZnodeDifference {
    std::string path;
    DifferenceKind kind = DifferenceKind::None;
};

class TreeDiff {
public:
    TreeDiff() = default;
    TreeDiff(const tree::Tree& left, const tree::Tree& right);

    /// Returns all differences, sorted with pathLessInTreeOrder().
    const std::vector<ZnodeDifference>& differences() const { return m_differences; }
    DifferenceKind kindOf(std::string_view path) const;
    /// Number of differences below `path`, at any depth.
    int differenceCountBelow(std::string_view path) const;
    /// Returns the index in differences() of the first difference after `path` in row order, wrapping around at the
    /// end. Returns -1 if there are no differences.
    int nextDifferenceIndex(std::string_view path) const;
    int previousDifferenceIndex(std::string_view path) const;

private:
    using Iterator = std::vector<ZnodeDifference>::const_iterator;

    /// Returns the first difference at or after `path`.
    Iterator lowerBound(std::string_view path) const;
    /// Returns the first difference after `path`.
    Iterator upperBound(std::string_view path) const;

    std::vector<ZnodeDifference> m_differences;
};

/// Returns true if the trees have the same last zxid, digest and size. Does not traverse them.
bool haveSameFingerprint(const tree::Tree& a, const tree::Tree& b);

/// Orders paths like the rows of a tree view: parents before children, and siblings by name.
bool pathLessInTreeOrder(std::string_view a, std::string_view b);

}  // namespace qs::views
