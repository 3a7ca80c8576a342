#include "app/gui/views/znodes/browser/tree_comparison.h"

namespace qs::views {

void TreeComparison::compare(const tree::Tree& left, const tree::Tree& right) {
    if (m_latest && haveSameFingerprint(m_latest->first, left) && haveSameFingerprint(m_latest->second, right)) return;

    m_latest.emplace(left, right);
    const bool isLong = left.size() + right.size() > MaxSynchronousZnodes && !haveSameFingerprint(left, right);
    m_diff.submit(isLong, [left, right] { return TreeDiff(left, right); });
}

void TreeComparison::clear() {
    const bool wasKnown = hasResult();
    m_latest.reset();
    m_diff.clear();
    if (wasKnown) emit changed();
}

const TreeDiff& TreeComparison::diff() const {
    static const TreeDiff none;
    return hasResult() ? *m_diff.result() : none;
}

}  // namespace qs::views

#include "moc_tree_comparison.cpp"
