// Counts a znode of an ensemble that others run and everything below it, before it is deleted. The data stay at the
// servers.
#pragma once

#include <string>

#include "app/workspaces/remote/subtree_walk.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::app {

class SubtreeReader : public SubtreeWalk {
    Q_OBJECT
public:
    /// Begins at once. `path`: the top of the subtree.
    SubtreeReader(RemoteClient& client, const std::string& path, QObject* parent = nullptr);

    /// Number of znodes read so far.
    int count() const { return m_count; }
    /// The subtree and the znodes above it, without data; an ACL is the open one. Requires: finished() told no problem.
    /// To be called once.
    tree::Tree::Builder take();

private:
    tree::Tree::Builder m_tree;
    int m_count = 0;
};

/// The znode of which `stat` tells, with the open ACL and without data.
tree::Znode znodeOf(const tree::Stat& stat);

}  // namespace qs::app
