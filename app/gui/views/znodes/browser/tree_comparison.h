// Tracks the differences between two changing trees. Large trees are compared in the thread pool, one pair at a time,
// and the previous result remains available in the meantime.
#pragma once

#include <QObject>
#include <optional>
#include <utility>

#include "app/gui/views/znodes/browser/tree_diff.h"
#include "app/gui/views/znodes/editor/latest_async_result.h"

namespace qs::views {

class TreeComparison : public QObject {
    Q_OBJECT
public:
    /// compare() is synchronous if the two trees have at most this many znodes in total.
    static constexpr std::size_t MaxSynchronousZnodes = 10'000;

    /// Does nothing if the trees are unchanged since the last call.
    void compare(const tree::Tree& left, const tree::Tree& right);
    /// Discards the result and any comparison in progress.
    void clear();
    /// Returns true if a comparison has completed since clear().
    bool hasResult() const { return m_diff.result().has_value(); }
    /// Returns the latest differences, which are empty unless hasResult() is true. The result may contain paths that no
    /// longer exist in the latest trees.
    const TreeDiff& diff() const;

signals:
    void changed();

private:
    std::optional<std::pair<tree::Tree, tree::Tree>> m_latest;
    LatestAsyncResult<TreeDiff> m_diff{[this] { emit changed(); }};
};

}  // namespace qs::views
