#include "app/znodes/tree_comparison.h"

#include "app/znodes/aside.h"

namespace qs::app {

TreeComparison::TreeComparison(QObject* parent) : QObject(parent) {
    connect(&m_work, &QFutureWatcherBase::finished, this, &TreeComparison::finish);
}

void TreeComparison::compare(const tree::Tree& left, const tree::Tree& right) {
    if (m_latest && looksSame(m_latest->first, left) && looksSame(m_latest->second, right)) return;
    m_latest = Trees(left, right);
    m_isDue = left.size() + right.size() > MostAtOnce && !looksSame(left, right);
    if (m_isDue) return begin();
    m_isWanted = false;
    replace(TreeDiff(left, right));
}

void TreeComparison::clear() {
    m_latest.reset();
    m_isWanted = m_isDue = false;
    if (m_diff) replace(std::nullopt);
}

const TreeDiff& TreeComparison::diff() const {
    static const TreeDiff none;
    return m_diff ? *m_diff : none;
}

void TreeComparison::begin() {
    if (std::exchange(m_isWorking, true)) return;
    m_isDue = false;
    m_isWanted = true;
    m_work.setFuture(runAside([trees = *m_latest] { return std::make_shared<TreeDiff>(trees.first, trees.second); }));
}

void TreeComparison::finish() {
    m_isWorking = false;
    TreeDiff found = std::move(*m_work.result());
    const bool isWanted = m_isWanted;
    if (m_isDue) begin();
    isWanted ? replace(std::move(found)) : freeAside(std::move(found));
}

void TreeComparison::replace(std::optional<TreeDiff> diff) {
    freeAside(std::exchange(m_diff, std::move(diff)));
    emit changed();
}

}  // namespace qs::app

#include "moc_tree_comparison.cpp"
