// The differences between two trees that go on changing. Large trees are compared on a thread of the pool, one pair at
// a time; the differences of the pair before stand meanwhile.
#pragma once

#include <QFutureWatcher>
#include <memory>
#include <optional>
#include <utility>

#include "app/znodes/tree_diff.h"

namespace qs::app {

class TreeComparison : public QObject {
    Q_OBJECT
public:
    /// Number of znodes in both trees together up to which compare() has its result at once.
    static constexpr std::size_t MostAtOnce = 10'000;

    explicit TreeComparison(QObject* parent = nullptr);

    /// Does nothing if the trees look the same as at the last call.
    void compare(const tree::Tree& left, const tree::Tree& right);
    /// Forgets the differences, also those that are being looked for.
    void clear();
    /// Whether any pair has been compared since clear().
    bool isKnown() const { return m_diff.has_value(); }
    /// Empty unless isKnown(). A path in it may be gone from the latest trees.
    const TreeDiff& diff() const;

signals:
    void changed();

private:
    using Trees = std::pair<tree::Tree, tree::Tree>;

    void begin();
    void finish();
    void replace(std::optional<TreeDiff> diff);

    std::optional<Trees> m_latest;
    std::optional<TreeDiff> m_diff;
    /// The result is moved out through the pointer. QFuture::takeResult() would reset the future, which its promise
    /// then finishes a second time.
    QFutureWatcher<std::shared_ptr<TreeDiff>> m_work;
    bool m_isWorking = false;
    bool m_isWanted = false;  ///< the result of m_work is newer than m_diff, and no clear() came after its beginning
    bool m_isDue = false;     ///< m_latest waits for the end of m_work
};

}  // namespace qs::app
