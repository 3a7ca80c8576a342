// The window's own client of the ensemble, named "window"; once its session was closed, another one named "window-2"
// takes its place, and so on. What the user does to znodes in the window becomes an ordinary request of this client,
// and is committed and traced like any other.
#pragma once

#include <QString>
#include <string>

#include "app/model/clients/request_tracker.h"
#include "app/model/store/command_sink.h"
#include "engine/zookeeper/tree/tree.h"
#include "engine/zookeeper/tree/watch_table.h"

namespace qs::app {

enum class CreateMode {
    Persistent,
    PersistentSequential,
    Ephemeral,
    EphemeralSequential,
    Container,
    Ttl,
    TtlSequential,
};

/// `ttlMs` counts for the TTL modes alone; `acl`: text as in tree/acl_text.h; empty: the open ACL.
command::ClientRequest createRequest(const std::string& path, const std::string& data, CreateMode mode,
                                     std::int64_t ttlMs = 0, const std::string& acl = {});
/// setRequest(), deleteRequest() and setAclRequest(): the server refuses the request unless `version` is the version of
/// the znode, or `aversion` that of its ACL; -1: any version.
command::ClientRequest setRequest(const std::string& path, const std::string& data, std::int32_t version);
command::ClientRequest deleteRequest(const std::string& path, std::int32_t version);
command::ClientRequest setAclRequest(const std::string& path, const std::string& acl, std::int32_t aversion);
/// Adds the identity "user:password" (scheme digest) to the client's session.
command::ClientRequest authRequest(const std::string& userAndPassword);
command::ClientRequest watchRequest(const std::string& path, tree::WatchKind kind);
command::ClientRequest unwatchRequest(const std::string& path);
/// Closes the session of the client, so that its ephemeral znodes go.
command::ClientRequest closeRequest(const std::string& client);
/// Breaks the connection of a client. `outside`: the connection, if a program outside has it. It is needed only if the
/// client has no name that commands know.
command::Command resetConnectionCommand(const std::string& client, ConnectionId external);

/// Whether the window writes, or has written, through the client of this name.
bool isGuiClient(const std::string& name);
/// The name of the client through which the window writes next.
std::string guiClientName(const RequestTracker& requests);

class GuiClient {
public:
    static constexpr const char* ClientName = "you";

    /// `requests`: ledger of the run, in which an earlier window may have started the client.
    GuiClient(CommandSink& sink, const RequestTracker& requests) : m_sink(sink), m_requests(requests) {}

    /// Submits the request as the window's client. The first request of the run also starts the client.
    void send(command::ClientRequest request);
    /// Whether this object has submitted a request. Answers that come before are those to somebody else.
    bool hasSentRequest() const { return !m_started.empty(); }
    /// Submits any other command unchanged.
    void submit(const command::Command& command) { m_sink.submit(command); }
    /// The command that send() would submit, as a briefCommand(): for tooltips and cards.
    static QString text(command::ClientRequest request);

private:
    CommandSink& m_sink;
    const RequestTracker& m_requests;
    std::string m_started;  ///< client whose start this object has submitted, which the ledger may not know yet
};

}  // namespace qs::app
