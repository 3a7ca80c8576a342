#include "app/workspaces/remote/subtree_walk.h"

#include <QTimer>
#include <utility>

#include "app/views/znodes/actions/subtree.h"
#include "app/views/znodes/editor/async.h"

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

SubtreeWalk::SubtreeWalk(RemoteClient& client, const std::string& path, WalkOptions options, QObject* parent)
    : ZnodeWalk(parent), m_client(client), m_options(options) {
    constexpr int ProgressMs = 100;
    auto* timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this, &ZnodeWalk::progressChanged);
    timer->start(ProgressMs);
    readZnode(path);
}

/// Frees the pending names on another thread, because freeing a long list could block the UI.
SubtreeWalk::~SubtreeWalk() {
    destroyAsync(std::move(m_todo));
}

void SubtreeWalk::sendNextRequests() {
    const int limit = m_options.fetchesData ? MaxInFlight / 2 : MaxInFlight;
    while (!m_isStopped && !m_todo.empty() && m_inFlight < limit) {
        PendingChildren& folder = m_todo.front();
        const std::string name = std::move(folder.names[folder.nextIndex++]);  // frees a long list incrementally
        readZnode(folder.prefix + name);
        if (folder.nextIndex == folder.names.size()) m_todo.pop_front();
    }
    if (m_inFlight == 0 && !std::exchange(m_isStopped, true)) emit finished({});
}

/// Calls `done` unless the znode no longer exists or the walk has stopped.
void SubtreeWalk::issueRequest(client::Verb verb, const std::string& path, RemoteClient::Callback done) {
    client::Request request;
    request.verb = verb;
    request.path = path;
    ++m_inFlight;
    m_client.sendRequest(request, this, [this, path, done = std::move(done)](client::Response& response) {
        --m_inFlight;
        if (m_isStopped) return;
        const QString problem = failureReason(response);
        const bool isSkipped = m_options.skipsProtectedZnodes && response.error == tree::ErrorCode::NoAuth;
        if (isSkipped) ++m_skipped;
        if (problem.isEmpty() || isSkipped) {
            done(response);
        } else if (response.error != tree::ErrorCode::NoNode) {
            m_isStopped = true;
            return emit finished(tr("Cannot read %1: %2.").arg(QString::fromStdString(path), problem));
        }
        sendNextRequests();
    });
}

void SubtreeWalk::readZnode(const std::string& path) {
    issueRequest(m_options.fetchesData ? client::Verb::Get : client::Verb::Exists, path,
                 [this, path](client::Response& response) {
                     tree::Znode znode = znodeOf(response.stat);
                     znode.data = tree::Data(response.data);
                     emit znodeVisited(path, znode);
                     if (!m_isStopped && response.stat.numChildren > 0) listChildren(path);
                 });
}

void SubtreeWalk::listChildren(const std::string& path) {
    issueRequest(client::Verb::List, path, [this, path](client::Response& response) {
        constexpr std::size_t OverheadPerPath = 64;
        for (const std::string& name : response.children)
            m_pathBytes += path.size() + name.size() + OverheadPerPath;
        if (m_pathBytes > MaxPathBytes) {
            m_isStopped = true;
            return emit finished(
                tr("The subtree is too large. The total size of its paths exceeds the limit of %1 MiB.")
                    .arg(MaxPathBytes >> 20U));
        }
        if (!response.children.empty()) m_todo.push_back({childPath(path, {}), std::move(response.children)});
    });
}

}  // namespace qs::app

#include "moc_subtree_walk.cpp"
