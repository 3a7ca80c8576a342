// Gives the znode actions a copy of the part of the tree that they work on. A replica's tree from the trace is
// available at once. The znodes of a remote ensemble must be fetched first.
#pragma once

#include <QObject>
#include <functional>
#include <memory>
#include <optional>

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

/// Reads the znodes at a destination while the user types it. A new lookup cancels the previous one.
class DestinationLookup {
public:
    /// `changed` is called when a lookup has finished.
    DestinationLookup(TreeReader reader, std::function<void()> changed)
        : m_reader(std::move(reader)), m_changed(std::move(changed)) {}

    void clear() {
        m_context.reset();
        m_result.reset();
    }
    void start(const std::string& path, std::function<bool(const std::string&)> isWanted) {
        clear();
        m_context = std::make_unique<QObject>();
        m_reader({path, std::move(isWanted)}, m_context.get(), [this](const Result<tree::Tree>& tree) {
            m_result = tree;
            m_changed();
        });
    }
    /// Returns null until a lookup has succeeded.
    const tree::Tree* tree() const { return m_result && *m_result ? &**m_result : nullptr; }
    /// Returns why the lookup has failed, or an empty string.
    QString error() const {
        return m_result && !*m_result ? QString::fromStdString(m_result->error().message()) : QString();
    }

private:
    const TreeReader m_reader;
    const std::function<void()> m_changed;
    std::unique_ptr<QObject> m_context;
    std::optional<Result<tree::Tree>> m_result;
};

}  // namespace qs::model
