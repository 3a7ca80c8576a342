#include "app/workspaces/remote/subtree_reader.h"

#include <utility>

namespace qs::app {

tree::Znode znodeOf(const tree::Stat& stat) {
    tree::Znode out;
    out.acl = tree::openAcl();
    out.czxid = stat.czxid;
    out.mzxid = stat.mzxid;
    out.pzxid = stat.pzxid;
    out.ctimeMs = stat.ctimeMs;
    out.mtimeMs = stat.mtimeMs;
    out.owner = stat.ephemeralOwner;
    out.version = stat.version;
    out.cversion = (stat.cversion + stat.numChildren) / 2;  // the inverse of tree::statOf()
    out.aversion = stat.aversion;
    out.childCount = stat.numChildren;
    out.kind = stat.ephemeralOwner == SessionId{} ? tree::ZnodeKind::Persistent : tree::ZnodeKind::Ephemeral;
    return out;
}

SubtreeReader::SubtreeReader(RemoteClient& client, const std::string& path, QObject* parent)
    : SubtreeWalk(client, path, {}, parent) {
    for (std::string above = path; above != "/";) {
        above = tree::parentPath(above);
        m_tree.add(above, znodeOf(tree::Stat{}));
    }
    connect(this, &SubtreeWalk::visited, this, [this](const std::string& reached, const client::Answer& answer) {
        m_tree.add(reached, znodeOf(answer.stat));
        ++m_count;
    });
}

tree::Tree::Builder SubtreeReader::take() {
    return std::move(m_tree);
}

}  // namespace qs::app

#include "moc_subtree_reader.cpp"
