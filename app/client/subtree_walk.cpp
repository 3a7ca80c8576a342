#include "app/client/subtree_walk.h"

#include <QCoreApplication>
#include <QTimer>
#include <utility>

#include "app/common/async.h"
#include "app/common/strings/plain_error.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/znodes/subtree.h"
#include "engine/zookeeper/tree/acl.h"

namespace qs::client {

namespace {

/// Collects the znodes of a walk into a tree.
class TreeCollector : public QObject {
    Q_DECLARE_TR_FUNCTIONS(TreeCollector)
public:
    using Done = std::function<void(const Result<tree::Tree>&)>;

    TreeCollector(RemoteClient& client, model::TreeQuery query, QObject* context, Done done)
        : QObject(context), m_client(client), m_query(std::move(query)), m_done(std::move(done)) {
        QTimer::singleShot(0, this, &TreeCollector::start);
    }

private:
    static constexpr std::size_t MaxDataBytes = 256UZ << 20U;

    bool readsEverything() const { return m_query.detail == model::TreeDetail::Everything; }

    void start() {
        // A follower could otherwise miss acknowledged writes. It responds to the following reads after the sync. If
        // the sync fails, then so do the reads, except on a read-only server.
        if (readsEverything()) m_client.sendRequest({Verb::Sync, "/"}, this, [](const Response&) {});
        if (m_query.root == "/") return walkSubtree();

        const Request request{Verb::Exists, std::string(tree::parentPath(m_query.root))};
        m_client.sendRequest(request, this, [this](const Response& response) {
            if (response.error == tree::ErrorCode::NoNode) return finish(tree::Tree());

            const QString problem = failureReason(response);
            if (problem.isEmpty() || response.error == tree::ErrorCode::NoAuth) return walkSubtree();
            finish(plainError(tr("Cannot read %1: %2.").arg(toQString(m_query.root), problem)));
        });
    }

    void walkSubtree() {
        const auto isWanted = [this](const std::string& path) {
            const bool isServerRoot = path == "/zookeeper" && !m_client.hasChroot();
            return !isServerRoot && (!m_query.isWanted || m_query.isWanted(path));
        };
        const SubtreeWalk::WalkOptions options{.fetchesData = readsEverything(),
                                               .skipsProtectedZnodes = readsEverything(),
                                               .fetchesAcl = m_query.detail != model::TreeDetail::Stats,
                                               .isWanted = isWanted};

        addAncestors(m_query.root);
        walk(m_query.root, options, &TreeCollector::walkQuotas);
    }

    void walkQuotas() {
        if (!readsEverything() || m_client.hasChroot() || model::isReservedPath(m_query.root)) return build();

        const std::string root = std::string(tree::QuotaRoot) + (m_query.root == "/" ? "" : m_query.root);
        addAncestors(root, "/");  // walkSubtree() has already added the root znode.
        walk(root, {.fetchesData = true, .skipsProtectedZnodes = true}, &TreeCollector::build);
    }

    /// Adds placeholders for the ancestors of `path`, except for the one named `known`.
    void addAncestors(std::string path, std::string_view known = {}) {
        while (path != "/") {
            path = std::string(tree::parentPath(path));
            if (path != known) m_znodes.add(path, znodeOf({}));
        }
    }

    void walk(const std::string& root, SubtreeWalk::WalkOptions options, void (TreeCollector::*next)()) {
        m_walk = new SubtreeWalk(m_client, root, std::move(options), this);
        connect(m_walk, &model::ZnodeWalk::znodeVisited, this, &TreeCollector::add);
        connect(m_walk, &model::ZnodeWalk::finished, this, [this, next](const QString& problem) {
            if (!problem.isEmpty()) return finish(plainError(problem));
            (this->*next)();
        });
    }

    void add(const std::string& path, const tree::Znode& znode) {
        m_znodes.add(path, znode);
        m_lastZxid = std::max(m_lastZxid, znode.mzxid);
        m_dataBytes += znode.data.size();
        if (m_dataBytes > MaxDataBytes)
            finish(plainError(tr("The subtree has more than %1 MiB of data.").arg(MaxDataBytes >> 20U)));
    }

    void build() { finish(std::move(m_znodes).build(m_lastZxid)); }

    void finish(const Result<tree::Tree>& result) {
        if (m_walk) m_walk->stop();
        deleteLater();
        m_done(result);
    }

    RemoteClient& m_client;
    const model::TreeQuery m_query;
    const Done m_done;
    SubtreeWalk* m_walk = nullptr;
    tree::Tree::Builder m_znodes;
    Zxid m_lastZxid;
    std::size_t m_dataBytes = 0;
};

}  // namespace

model::TreeReader remoteTreeReader(RemoteClient& client) {
    return [&client](const model::TreeQuery& query, QObject* context, TreeCollector::Done done) {
        new TreeCollector(client, query, context, std::move(done));
    };
}

std::optional<tree::Znode> znodeWithAcl(const Response& response) {
    if (!failureReason(response).isEmpty()) return std::nullopt;

    tree::Znode out = znodeOf(response.stat);
    out.acl = tree::makeAcl(response.acl);
    return out;
}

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

    // The inverse of tree::statOf(). The stat's cversion overflows when the stored one is half as large.
    const auto doubled = static_cast<std::uint32_t>(stat.cversion) + static_cast<std::uint32_t>(stat.numChildren);
    out.cversion = static_cast<std::int32_t>(doubled / 2);

    out.aversion = stat.aversion;
    out.childCount = stat.numChildren;
    out.kind = stat.ephemeralOwner == SessionId{} ? tree::ZnodeKind::Persistent : tree::ZnodeKind::Ephemeral;
    return out;
}

SubtreeWalk::SubtreeWalk(RemoteClient& client, const std::string& path, WalkOptions options, QObject* parent)
    : model::ZnodeWalk(parent), m_client(client), m_options(std::move(options)) {
    constexpr int ProgressMs = 100;
    auto* timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this, &model::ZnodeWalk::progressChanged);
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
        PendingChildren& children = m_todo.front();
        const std::string name = std::move(children.names[children.nextIndex++]);  // frees a long list incrementally
        readZnode(children.prefix + name);
        if (children.nextIndex == children.names.size()) m_todo.pop_front();
    }
    if (m_inFlight == 0 && !std::exchange(m_isStopped, true)) emit finished({});
}

/// Calls `done` unless the znode no longer exists or the walk has stopped.
void SubtreeWalk::issueRequest(Verb verb, const std::string& path, RemoteClient::Callback done) {
    ++m_inFlight;
    m_client.sendRequest({verb, path}, this, [this, verb, path, done = std::move(done)](Response& response) {
        --m_inFlight;
        if (m_isStopped) return;

        const QString problem = failureReason(response);
        // A denial after the data has been read means that the ACL has just changed. A copy must not ignore that.
        const bool maySkip = m_options.skipsProtectedZnodes && (!m_options.fetchesAcl || verb == Verb::Get);
        const bool isSkipped = maySkip && response.error == tree::ErrorCode::NoAuth;
        if (isSkipped) ++m_skipped;

        if (problem.isEmpty() || isSkipped) {
            done(response);
        } else if (response.error != tree::ErrorCode::NoNode) {
            m_isStopped = true;
            return emit finished(tr("Cannot read %1: %2.").arg(toQString(path), problem));
        }
        sendNextRequests();
    });
}

void SubtreeWalk::readZnode(const std::string& path) {
    const Verb verb = m_options.fetchesData ? Verb::Get : Verb::Exists;
    issueRequest(verb, path, [this, path](Response& response) {
        tree::Znode znode = znodeOf(response.stat);
        if (response.error == tree::ErrorCode::NoAuth) {
            znode.acl = tree::unknownAcl();
            return visit(path, znode, response.stat.dataLength);
        }

        if (!response.isDataNull) znode.data = tree::Data(response.data);
        if (!m_options.fetchesAcl) return visit(path, znode, response.stat.dataLength);
        issueRequest(Verb::GetAcl, path, [this, path, znode](Response& withAcl) mutable {
            znode.acl = tree::makeAcl(std::move(withAcl.acl));
            znode.aversion = withAcl.stat.aversion;
            visit(path, znode, withAcl.stat.dataLength);
        });
    });
}

void SubtreeWalk::visit(const std::string& path, const tree::Znode& znode, qint64 dataLength) {
    emit znodeVisited(path, znode, dataLength);
    if (!m_isStopped && znode.childCount > 0) listChildren(path);
}

void SubtreeWalk::listChildren(const std::string& path) {
    issueRequest(Verb::List, path, [this, path](Response& response) {
        if (m_options.isWanted)
            std::erase_if(response.children,
                          [&](const std::string& name) { return !m_options.isWanted(model::childPath(path, name)); });

        constexpr std::size_t OverheadPerPath = 64;
        for (const std::string& name : response.children)
            m_pathBytes += path.size() + name.size() + OverheadPerPath;
        if (m_pathBytes > MaxPathBytes) {
            m_isStopped = true;
            return emit finished(
                tr("The subtree is too large. The total size of its paths exceeds the limit of %1 MiB.")
                    .arg(MaxPathBytes >> 20U));
        }

        if (!response.children.empty()) m_todo.push_back({model::childPath(path, {}), std::move(response.children)});
    });
}

}  // namespace qs::client

#include "moc_subtree_walk.cpp"
