// Visits a znode of an ensemble that others run and everything below it. Each znode takes one request for its stat or
// its data and, if it has children, one for their names. No watch is set, and few requests are under way at a time, so
// that other clients are served meanwhile.
#pragma once

#include <deque>
#include <string>
#include <vector>

#include "app/workspaces/remote/remote_client.h"

namespace qs::app {

class SubtreeWalk : public QObject {
    Q_OBJECT
public:
    /// Greatest number of requests under way; half of it if they are for data.
    static constexpr int MostAsked = 16;
    /// The walk fails if the paths that it has found take more memory than this. A server can invent an endless tree.
    static constexpr std::size_t MaxPathBytes = std::size_t{256} << 20U;

    struct Options {
        bool withData = false;
        bool skipsProtected = false;  ///< a znode that the ACL keeps closed does not end the walk
    };

    /// Begins at once. `path`: the top of the subtree.
    SubtreeWalk(RemoteClient& client, const std::string& path, Options options, QObject* parent = nullptr);
    ~SubtreeWalk() override;

    /// Sends no further request, and emits no further signal.
    void stop() { m_isOver = true; }
    /// Number of znodes whose data or children were skipped, as their ACL keeps them closed.
    int skipped() const { return m_skipped; }

signals:
    /// A znode was reached; it comes after its parent. `answer` has neither stat nor data if the ACL keeps them closed.
    void visited(const std::string& path, const qs::client::Answer& answer);
    /// `problem`: the reason that a part could not be read, as a sentence; empty: the walk is complete. A znode that is
    /// deleted meanwhile is left out.
    void finished(const QString& problem);

private:
    struct Folder {
        std::string start;  ///< the beginning of the paths of its children
        std::vector<std::string> names;
        std::size_t next = 0;  ///< index of the first name that was not asked for. Invariant: there is one
    };

    void goOn();
    void ask(client::Verb verb, const std::string& path, RemoteClient::Done done);
    void readZnode(const std::string& path);
    void readNames(const std::string& path);

    RemoteClient& m_client;
    const Options m_options;
    std::deque<Folder> m_todo;
    int m_asked = 0;  ///< number of requests under way
    int m_skipped = 0;
    std::size_t m_pathBytes = 0;  ///< The estimated memory for all paths found so far.
    bool m_isOver = false;
};

}  // namespace qs::app
