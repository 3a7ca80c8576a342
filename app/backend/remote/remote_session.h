// The socket of a RemoteClient on a thread of its own, since decoding a long list of names takes longer than a key may
// take. It outlives its client by the time in which the session ends. The end of the program waits for that.
#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <set>

#include "app/backend/net/client_socket.h"
#include "engine/client/session/connect_string.h"

namespace qs::app {

/// The public functions are for the GUI thread, and return at once.
class RemoteSession : public QObject {
    Q_OBJECT
public:
    /// The effects of one input of the client, and its state after them.
    struct Step {
        client::Effects effects;  ///< The children in an answer are sorted, unique and valid names.
        SessionId session;
        bool isConnected = false;
    };

    /// The object deletes itself after closeAndDelete().
    RemoteSession(const client::ConnectString& ensemble, const std::optional<Tls>& tls);

    /// Begins a session, and ends the one before. `opening`: the number with which the signals name the new one.
    void open(int generation);
    /// Requires: open() was called.
    void submit(const client::Request& request);
    /// Ends the session if a server can be told so. To be called last. Requires: open() was called.
    void closeAndDelete();

signals:
    void stepped(int generation, const std::shared_ptr<qs::app::RemoteSession::Step>& step);
    /// See ClientSocket::connectionLost().
    void connectionLost(int generation, qs::NodeId server, QAbstractSocket::SocketError error, const QString& reason);

private:
    /// Runs `task` on this object's thread.
    void post(std::function<void()> task);
    void runPosted();
    void openSocket(int generation);
    void closeSession();
    client::Effects sanitized(const client::Effects& effects);

    const client::ConnectString m_ensemble;
    const std::optional<Tls> m_tls;
    std::mutex m_mutex;
    std::vector<std::function<void()>> m_posted;  ///< Guarded by m_mutex.
    ClientSocket* m_socket = nullptr;
    std::uint64_t m_submitted = 0;            ///< The number of the last request on m_socket.
    std::set<std::uint64_t> m_watchRequests;  ///< The numbers of pending requests that set a watch.
    std::uint64_t m_watches = 0;              ///< An upper bound for the number of watches that can still fire.
};

}  // namespace qs::app
