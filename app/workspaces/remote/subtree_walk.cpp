#include "app/workspaces/remote/subtree_walk.h"

#include <QThreadPool>
#include <utility>

namespace qs::app {

SubtreeWalk::SubtreeWalk(RemoteClient& client, const std::string& path, Options options, QObject* parent)
    : QObject(parent), m_client(client), m_options(options) {
    readZnode(path);
}

/// Freeing the names of a long list takes longer than a key may take.
SubtreeWalk::~SubtreeWalk() {
    QThreadPool::globalInstance()->start(
        [names = std::make_shared<std::deque<Folder>>(std::move(m_todo))] { names->clear(); });
}

void SubtreeWalk::goOn() {
    const int most = m_options.withData ? MostAsked / 2 : MostAsked;
    while (!m_isOver && !m_todo.empty() && m_asked < most) {
        Folder& folder = m_todo.front();
        const std::string name = std::move(folder.names[folder.next++]);  // frees a long list bit by bit
        readZnode(folder.start + name);
        if (folder.next == folder.names.size()) m_todo.pop_front();
    }
    if (m_asked == 0 && !std::exchange(m_isOver, true)) emit finished({});
}

/// Calls `done` unless the znode is gone or the walk is over.
void SubtreeWalk::ask(client::Verb verb, const std::string& path, RemoteClient::Done done) {
    client::Request request;
    request.verb = verb;
    request.path = path;
    ++m_asked;
    m_client.ask(request, this, [this, path, done = std::move(done)](client::Answer& answer) {
        --m_asked;
        if (m_isOver) return;
        const QString problem = problemOf(answer);
        const bool isSkipped = m_options.skipsProtected && answer.error == tree::ErrorCode::NoAuth;
        if (isSkipped) ++m_skipped;
        if (problem.isEmpty() || isSkipped) {
            done(answer);
        } else if (answer.error != tree::ErrorCode::NoNode) {
            m_isOver = true;
            return emit finished(tr("%1 cannot be read: %2.").arg(QString::fromStdString(path), problem));
        }
        goOn();
    });
}

void SubtreeWalk::readZnode(const std::string& path) {
    ask(m_options.withData ? client::Verb::Get : client::Verb::Exists, path, [this, path](client::Answer& answer) {
        emit visited(path, answer);
        if (!m_isOver && answer.stat.numChildren > 0) readNames(path);
    });
}

void SubtreeWalk::readNames(const std::string& path) {
    ask(client::Verb::List, path, [this, path](client::Answer& answer) {
        constexpr std::size_t OverheadPerPath = 64;
        for (const std::string& name : answer.children)
            m_pathBytes += path.size() + name.size() + OverheadPerPath;
        if (m_pathBytes > MaxPathBytes) {
            m_isOver = true;
            return emit finished(
                tr("The subtree is too large. Its paths exceed the limit of %1 MiB.").arg(MaxPathBytes >> 20U));
        }
        if (!answer.children.empty()) m_todo.push_back({path == "/" ? path : path + "/", std::move(answer.children)});
    });
}

}  // namespace qs::app

#include "moc_subtree_walk.cpp"
