// Runs a RemoteClient's socket on a separate thread, because decoding a long list of children would block the UI. A
// RemoteSession outlives its RemoteClient until the ZooKeeper session is closed. At exit, the application waits for the
// session to close.
#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <set>

#include "app/client/sasl.h"
#include "app/common/net/client_socket.h"
#include "engine/client/session/connect_string.h"

namespace qs::client {

/// The public functions are called from the GUI thread and do not block.
class RemoteSession : public QObject {
    Q_OBJECT
public:
    /// The effects of one client input, and the client's resulting state.
    struct StepResult {
        Effects effects;  ///< The children in each response are validated, sorted and deduplicated.
        SessionId session;
        bool isConnected = false;
        tree::ErrorCode refusal = tree::ErrorCode::Ok;  ///< Why the ensemble has permanently refused the client.
    };

    /// The object deletes itself after closeAndDelete().
    RemoteSession(const ConnectString& ensemble, const std::optional<net::TlsOptions>& tls);

    /// Closes the previous session and opens a new one. Signals identify the new session by `generation`.
    void open(int generation, const std::optional<SaslCredentials>& sasl);
    /// Submits a request to the current session. open() must have been called.
    void submit(const Request& request);
    /// Closes the session if a server is connected. This must be the last call, and open() must have been called.
    void closeAndDelete();

signals:
    void stepCompleted(int generation, const std::shared_ptr<qs::client::RemoteSession::StepResult>& step);
    /// A connection attempt failed or the connection was closed. `reason` is the system's error message.
    void connectionLost(int generation, qs::NodeId server, QAbstractSocket::SocketError error, const QString& reason);

private:
    /// Runs `task` on this object's thread.
    void post(std::function<void()> task);
    void runPosted();
    void openSocket(int generation, const std::optional<SaslCredentials>& sasl);
    void closeSession();
    Effects sanitized(const Effects& effects);

    const ConnectString m_ensemble;
    const std::optional<net::TlsOptions> m_tls;
    std::mutex m_mutex;
    std::vector<std::function<void()>> m_posted;  ///< Guarded by m_mutex.
    net::ClientSocket* m_socket = nullptr;
    std::uint64_t m_submitted = 0;            ///< The sequence number of the last request on m_socket.
    std::set<std::uint64_t> m_watchRequests;  ///< The sequence numbers of pending requests that set a watch.
    std::uint64_t m_watches = 0;              ///< An upper bound for the number of watches that can still fire.
};

}  // namespace qs::client
