// The GUI's own client, named "you". If its session is closed, it is replaced by "you-2", and so on. Every znode
// operation in the GUI is an ordinary request from this client and is committed and traced like any other.
#pragma once

#include <QString>
#include <string>

#include "app/model/store/command_sink.h"
#include "engine/analysis/request_tracker.h"
#include "engine/zookeeper/tree/tree.h"
#include "engine/zookeeper/tree/watch_table.h"

namespace qs::model {

enum class CreateMode {
    Persistent,
    PersistentSequential,
    Ephemeral,
    EphemeralSequential,
    Container,
    Ttl,
    TtlSequential,
};

/// Builds a create request. `ttlMs` applies only to the TTL modes. `acl` uses the format in tree/acl_text.h and
/// defaults to the open ACL.
command::ClientRequest createRequest(const std::string& path, const std::string& data, CreateMode mode,
                                     std::int64_t ttlMs = 0, const std::string& acl = {});
/// These functions build setData, delete and setACL requests. The server rejects a request unless `version` matches the
/// znode's data version (`aversion` and the ACL version for setACL). Pass -1 to match any version.
command::ClientRequest setRequest(const std::string& path, const std::string& data, std::int32_t version);
command::ClientRequest deleteRequest(const std::string& path, std::int32_t version);
command::ClientRequest setAclRequest(const std::string& path, const std::string& acl, std::int32_t aversion);
/// Builds a request that adds the digest identity "user:password" to the client's session.
command::ClientRequest authRequest(const std::string& userAndPassword);
command::ClientRequest watchRequest(const std::string& path, tree::WatchKind kind);
command::ClientRequest unwatchRequest(const std::string& path);
/// Builds a request that closes the client's session, which deletes its ephemeral znodes.
command::ClientRequest closeRequest(const std::string& client);
/// Returns a command that resets a client's connection. The connection ID is needed only for an external client that
/// has no name usable in commands.
command::Command resetConnectionCommand(const std::string& client, ConnectionId externalConnection);

/// Returns whether `name` is the GUI's current client or one of its earlier clients.
bool isGuiClient(const std::string& name);
/// Returns the name of the client that the GUI will use for its next request.
std::string guiClientName(const analysis::RequestTracker& requests);

class GuiClient {
public:
    static constexpr const char* ClientName = "you";

    /// `requests` is used to check whether the GUI's client has already been started in this run.
    GuiClient(CommandSink& sink, const analysis::RequestTracker& requests) : m_sink(sink), m_requests(requests) {}

    /// Sends the request from the GUI's client, starting the client first if necessary.
    void send(command::ClientRequest request);
    /// Returns whether send() has been called on this object. Responses that arrive before the first call belong to
    /// other senders.
    bool hasSentRequest() const { return !m_startedClient.first.empty(); }
    /// Forwards a command to the command sink unchanged. Use send() for client requests.
    void submit(const command::Command& command) { m_sink.submit(command); }
    /// Returns the command that send() would submit, shortened by elidedCommandText() for tooltips and cards.
    static QString requestPreviewText(command::ClientRequest request);

private:
    CommandSink& m_sink;
    const analysis::RequestTracker& m_requests;
    /// The name of the client that this object started, and CommandSink::runNumber() at that time. The RequestTracker
    /// may not have seen the start command yet.
    std::pair<std::string, int> m_startedClient;
};

}  // namespace qs::model
