// Member: the base class of recipe clients, a state machine without I/O on top of client::Client. A member awaits one
// request at a time, starts over on each new session, and creates the recipe's path if it is missing. After a
// connection loss, it syncs and then reads the state to find out what happened. If a request is denied, the member
// closes its session, because its znodes could block other clients.
// Source: ZooKeeper 3.8 documentation, "ZooKeeper Recipes and Solutions", Important Notes About Error Handling.
#pragma once

#include <string>
#include <variant>
#include <vector>

#include "engine/base/ids.h"
#include "engine/client/session/client.h"

namespace qs::recipes {

// --- Effects -------------------------------------------------------------------------------------------------------

/// Submits a request to the client. The response is passed back to the member.
struct SendRequest {
    client::Request request;
};
/// Writes to the shared resource. The result is passed to Lock::onWriteCompleted().
struct WriteSharedResource {
    Zxid token;
};
/// Schedules a call to Lock::doWork() after Lock::WriteInterval. The call is skipped if Lock::token() has changed by
/// then.
struct ScheduleWork {
    Zxid token;
};
/// The client believes that it holds the lock with this token. A token of 0 means that the client knows it no longer
/// holds the lock.
struct TokenChanged {
    Zxid token;
};
/// The client has observed a new value. See trace::ClientLearned.
struct ValueObserved {
    std::string value;
};
using Action = std::variant<SendRequest, WriteSharedResource, ScheduleWork, TokenChanged, ValueObserved>;
using Actions = std::vector<Action>;

class Member {
public:
    /// `client` is the client's name, which must be unique among all past and present clients of this recipe. `path` is
    /// the recipe's znode.
    Member(std::string client, std::string path) : m_client(std::move(client)), m_path(std::move(path)) {}
    virtual ~Member() = default;

    /// Handles a response, watch event or session change, and ignores other effects. All of the client's requests must
    /// come from this member.
    void step(const client::Effect& effect, Actions& out);
    /// Closes the session, which deletes the member's ephemeral znodes.
    void leave(Actions& out);

protected:
    Member(const Member&) = default;
    Member(Member&&) = default;
    Member& operator=(const Member&) = default;
    Member& operator=(Member&&) = default;

    /// Called on a new session and after createPath().
    virtual void begin(Actions& out) = 0;
    /// Called after the response to sendRequest() was lost and the subsequent sync has completed.
    virtual void resume(Actions& out) = 0;
    /// Handles the response to sendRequest(). Not called for a connection loss or a denied request.
    virtual void onResponse(const client::Response& response, Actions& out) = 0;
    /// Handles the response to sendAsync(), including any error.
    virtual void onAsyncResponse(const client::Response& /*answer*/, Actions& /*out*/) {}
    /// Handles a watch event that arrives while no response is awaited.
    virtual void onWatchEvent(const client::WatchEvent& /*event*/, Actions& /*out*/) {}
    /// Called when the session expires or the member leaves.
    virtual void onSessionEnded(Actions& /*out*/) {}

    /// Submits a request and awaits its response.
    void sendRequest(client::Request request, Actions& out);
    void sendRequest(client::Verb verb, std::string path, Actions& out, bool watch = false);
    /// Submits a request without awaiting its response. Returns the request number.
    std::uint64_t sendAsync(client::Request request, Actions& out);
    /// Creates the recipe's path, including its parents, and then calls begin().
    void createPath(Actions& out) { createZnode(m_path, out); }
    /// Syncs the server with the leader, and then calls resume().
    void sync(Actions& out);

    const std::string& clientName() const { return m_client; }
    const std::string& path() const { return m_path; }
    /// Returns the path of the child of path() with this name.
    std::string childPath(const std::string& name) const { return (m_path == "/" ? "" : m_path) + "/" + name; }
    SessionId session() const { return m_session; }
    /// Returns true if there is a session and no response is awaited.
    bool isIdle() const { return m_session && m_pendingOp == PendingOp::None; }

private:
    enum class PendingOp : std::uint8_t { None, Request, CreatePath, Sync };

    void onReply(const client::Response& response, Actions& out);
    void createZnode(std::string path, Actions& out);
    void submit(PendingOp pendingOp, client::Request request, Actions& out);

    std::string m_client;
    std::string m_path;
    SessionId m_session;  ///< null if there is no session or the member has left
    PendingOp m_pendingOp = PendingOp::None;
    std::uint64_t m_submitted = 0;  ///< number of requests so far
    std::uint64_t m_awaited = 0;    ///< request number of the request whose response is awaited, or 0
    std::string m_creatingPath;     ///< path of the znode being created while the pending operation is CreatePath
};

}  // namespace qs::recipes
