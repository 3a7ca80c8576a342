#include "app/gui/views/znodes/browser/tree_diff.h"

#include <algorithm>

namespace qs::views {

namespace {

DifferenceKind compare(const tree::Znode& a, const tree::Znode& b) {
    if (a.data != b.data) return DifferenceKind::Data;
    if (a.acl != b.acl && *a.acl != *b.acl) return DifferenceKind::Acl;

    const bool hasSameStat = a.czxid == b.czxid && a.mzxid == b.mzxid && a.version == b.version &&
                             a.aversion == b.aversion && a.owner == b.owner;
    return hasSameStat ? DifferenceKind::None : DifferenceKind::Stat;
}

}  // namespace

bool pathLessInTreeOrder(std::string_view a, std::string_view b) {
    // A slash ends a name, so it sorts before every character of a name.
    const auto weight = [](char c) { return c == '/' ? 0 : 1 + static_cast<unsigned char>(c); };
    return std::ranges::lexicographical_compare(a, b, {}, weight, weight);
}

bool haveSameFingerprint(const tree::Tree& a, const tree::Tree& b) {
    return a.lastZxid() == b.lastZxid() && a.digest() == b.digest() && a.size() == b.size();
}

TreeDiff::TreeDiff(const tree::Tree& left, const tree::Tree& right) {
    if (haveSameFingerprint(left, right)) return;

    // A null znode means that the path is missing on that side.
    right.forEachDifference(left, [this](std::string_view path, const tree::Znode* inLeft, const tree::Znode* inRight) {
        const DifferenceKind onlyOneSide = inRight ? DifferenceKind::OnlyRight : DifferenceKind::OnlyLeft;
        const DifferenceKind kind = inLeft && inRight ? compare(*inLeft, *inRight) : onlyOneSide;
        if (kind != DifferenceKind::None) m_differences.push_back({std::string(path), kind});
        return true;
    });
    std::ranges::sort(m_differences, pathLessInTreeOrder, &ZnodeDifference::path);
}

TreeDiff::Iterator TreeDiff::lowerBound(std::string_view path) const {
    return std::ranges::lower_bound(m_differences, path, pathLessInTreeOrder, &ZnodeDifference::path);
}

TreeDiff::Iterator TreeDiff::upperBound(std::string_view path) const {
    return std::ranges::upper_bound(m_differences, path, pathLessInTreeOrder, &ZnodeDifference::path);
}

DifferenceKind TreeDiff::kindOf(std::string_view path) const {
    const auto at = lowerBound(path);
    return at != m_differences.end() && at->path == path ? at->kind : DifferenceKind::None;
}

/// Relies on the sort order, in which a znode's descendants immediately follow the znode.
int TreeDiff::differenceCountBelow(std::string_view path) const {
    const std::string prefix = path == "/" ? "/" : std::string(path) + "/";
    const auto first = upperBound(path);
    const auto isBelow = [&prefix](const ZnodeDifference& each) { return each.path.starts_with(prefix); };
    return static_cast<int>(std::partition_point(first, m_differences.end(), isBelow) - first);
}

int TreeDiff::nextDifferenceIndex(std::string_view path) const {
    if (m_differences.empty()) return -1;

    const auto next = upperBound(path);
    return next == m_differences.end() ? 0 : static_cast<int>(next - m_differences.begin());
}

int TreeDiff::previousDifferenceIndex(std::string_view path) const {
    auto successor = lowerBound(path);
    if (successor == m_differences.begin()) successor = m_differences.end();  // Wrap around.
    return static_cast<int>(successor - m_differences.begin()) - 1;
}

}  // namespace qs::views
