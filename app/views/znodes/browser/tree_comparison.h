// The differences between two trees that go on changing. Large trees are compared on a thread of the pool, one pair at
// a time; the differences of the pair before stand meanwhile.
#pragma once

#include <QObject>
#include <optional>
#include <utility>

#include "app/views/znodes/browser/tree_diff.h"
#include "app/views/znodes/editor/latest_async_result.h"

namespace qs::app {

class TreeComparison : public QObject {
    Q_OBJECT
public:
    /// Number of znodes in both trees together up to which compare() has its result at once.
    static constexpr std::size_t MaxSynchronousZnodes = 10'000;

    /// Does nothing if the trees look the same as at the last call.
    void compare(const tree::Tree& left, const tree::Tree& right);
    /// Forgets the differences, also those that are being looked for.
    void clear();
    /// Whether any pair has been compared since clear().
    bool hasResult() const { return m_diff.result().has_value(); }
    /// Empty unless hasResult(). A path in it may be gone from the latest trees.
    const TreeDiff& diff() const;

signals:
    void changed();

private:
    std::optional<std::pair<tree::Tree, tree::Tree>> m_latest;
    LatestAsyncResult<TreeDiff> m_diff{[this] { emit changed(); }};
};

}  // namespace qs::app
