// Gives the znode actions a copy of the part of the tree that they work on. A replica's tree from the trace is
// available at once. The znodes of a remote ensemble must be fetched first.
#pragma once

#include <QObject>
#include <functional>

#include "engine/base/result.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::model {

enum class TreeDetail {
    Stats,
    Acls,  ///< The stats and ACLs.
    /// What a copy needs: the stats, ACLs, data and quotas. A znode that cannot be read has tree::unknownAcl() and no
    /// children. With less detail, such a znode fails the query.
    Everything,
};

struct TreeQuery {
    std::string root;
    /// Selects the descendants to read. If it is null, all of them are read.
    std::function<bool(const std::string& path)> isWanted = {};
    TreeDetail detail = TreeDetail::Everything;
};

/// Calls `done` once, possibly before it returns, unless `context` is destroyed first. The tree contains the root of
/// the query and its parent if they exist, and the wanted descendants. Nothing may be concluded about other znodes.
using TreeReader =
    std::function<void(const TreeQuery& query, QObject* context, std::function<void(const Result<tree::Tree>&)> done)>;

/// Returns a reader that responds to every query with the whole of `tree()`.
inline TreeReader localTreeReader(std::function<tree::Tree()> tree) {
    return [tree = std::move(tree)](const TreeQuery&, QObject*, const auto& done) { done(tree()); };
}

}  // namespace qs::model
