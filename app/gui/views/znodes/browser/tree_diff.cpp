#include "app/gui/views/znodes/browser/tree_diff.h"

#include <algorithm>

namespace qs::views {

namespace {

DifferenceKind compare(const tree::Znode& a, const tree::Znode& b) {
    if (a.data != b.data) return DifferenceKind::Data;
    if (a.acl != b.acl && *a.acl != *b.acl) return DifferenceKind::Acl;
    const bool same = a.czxid == b.czxid && a.mzxid == b.mzxid && a.version == b.version && a.aversion == b.aversion &&
                      a.owner == b.owner;
    return same ? DifferenceKind::None : DifferenceKind::Stat;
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

    right.forEachDifference(left, [this](std::string_view path, const tree::Znode* here, const tree::Znode* there) {
        const DifferenceKind onlyOneSide = there ? DifferenceKind::OnlyRight : DifferenceKind::OnlyLeft;
        const DifferenceKind kind = here && there ? compare(*here, *there) : onlyOneSide;
        if (kind != DifferenceKind::None) m_all.push_back({std::string(path), kind});
        return true;
    });
    std::ranges::sort(m_all, pathLessInTreeOrder, &ZnodeDifference::path);
}

std::vector<ZnodeDifference>::const_iterator TreeDiff::lowerBound(std::string_view path) const {
    return std::ranges::lower_bound(m_all, path, pathLessInTreeOrder, &ZnodeDifference::path);
}

DifferenceKind TreeDiff::kindOf(std::string_view path) const {
    const auto at = lowerBound(path);
    return at != m_all.end() && at->path == path ? at->kind : DifferenceKind::None;
}

/// Relies on the sort order, in which a znode's descendants immediately follow the znode.
int TreeDiff::differenceCountBelow(std::string_view path) const {
    const std::string start = path == "/" ? "/" : std::string(path) + "/";
    const auto first = lowerBound(path) + (kindOf(path) == DifferenceKind::None ? 0 : 1);
    const auto isBelow = [&start](const ZnodeDifference& each) { return each.path.starts_with(start); };
    return static_cast<int>(std::partition_point(first, m_all.end(), isBelow) - first);
}

int TreeDiff::step(std::string_view path, bool forward) const {
    const int count = static_cast<int>(m_all.size());
    if (count == 0) return -1;

    const auto at = lowerBound(path);
    int index = static_cast<int>(at - m_all.begin());
    const bool isAtDifference = at != m_all.end() && at->path == path;
    if (forward && isAtDifference) ++index;
    if (!forward) --index;
    return (index + count) % count;
}

}  // namespace qs::views
