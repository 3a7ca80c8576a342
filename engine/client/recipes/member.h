// Member: a client of a recipe, as a state machine without I/O on top of client::Client. It is what all recipes share:
// a member has one question at a time, begins anew on each new session, and makes the path of the recipe if it is
// missing. After a lost answer it waits until its server knows all that was done, and then looks. If a request is
// forbidden, the member leaves, because its znodes could block others. Source: ZooKeeper 3.8 documentation, "ZooKeeper
// Recipes and Solutions", Important Notes About Error Handling.
#pragma once

#include <string>
#include <variant>
#include <vector>

#include "engine/base/ids.h"
#include "engine/client/session/client.h"

namespace qs::recipe {

// --- Effects -------------------------------------------------------------------------------------------------------

/// Submits a request to the client. Its answer is an input of the member.
struct SendRequest {
    client::Request request;
};
/// Writes to the file that the lock protects. Lock::onWritten() takes the outcome.
struct WriteFile {
    Zxid token;
};
/// Asks for a call of Lock::work() after Lock::Pause, unless Lock::token() is another one by then.
struct ScheduleWork {
    Zxid token;
};
/// The client takes itself for the holder, by this token; 0: it knows that it is not the holder any more.
struct TokenChanged {
    Zxid token;
};
/// The client has learned something; trace::ClientLearned says what.
struct ValueObserved {
    std::string value;
};
using Action = std::variant<SendRequest, WriteFile, ScheduleWork, TokenChanged, ValueObserved>;
using Actions = std::vector<Action>;

class Member {
public:
    /// `client`: a name that no other client of this recipe has or had. `path`: the znode that the recipe is about.
    Member(std::string client, std::string path) : m_client(std::move(client)), m_path(std::move(path)) {}
    virtual ~Member() = default;

    /// Takes in an effect of the client: an answer, an event of a watch, or news of the session. Ignores all others.
    /// Requires: every request of the client comes from this member.
    void step(const client::Effect& effect, Actions& out);
    /// Ends the session, and with it whatever the member has in the ensemble for that time.
    void leave(Actions& out);

protected:
    Member(const Member&) = default;
    Member(Member&&) = default;
    Member& operator=(const Member&) = default;
    Member& operator=(Member&&) = default;

    /// Begins on a new session, or after createPath().
    virtual void begin(Actions& out) = 0;
    /// Goes on after the loss of the answer to sendRequest(), once the server knows all that was done.
    virtual void resume(Actions& out) = 0;
    /// Takes in the answer to sendRequest(), which is neither lost nor a prohibition.
    virtual void onResponse(const client::Response& response, Actions& out) = 0;
    /// Takes in the answer to the request with that number of sendAsync(), whatever it is.
    virtual void onAsyncResponse(const client::Response& /*answer*/, Actions& /*out*/) {}
    /// Takes in an event that comes while the member waits for no answer.
    virtual void onEvent(const client::WatchEvent& /*event*/, Actions& /*out*/) {}
    /// The session is over, by expiry or because the member leaves.
    virtual void onSessionEnded(Actions& /*out*/) {}

    /// Submits a request and waits for its answer.
    void sendRequest(client::Request request, Actions& out);
    void sendRequest(client::Verb verb, std::string path, Actions& out, bool watch = false);
    /// Submits a request without waiting for its answer. Returns its number.
    std::uint64_t sendAsync(client::Request request, Actions& out);
    /// Creates the path of the recipe, with its parents, and begins anew.
    void createPath(Actions& out) { createZnode(m_path, out); }
    /// Waits until the server knows all that was done, and resumes.
    void sync(Actions& out);

    const std::string& client() const { return m_client; }
    const std::string& path() const { return m_path; }
    /// Path of the znode below path() with that name.
    std::string pathOf(const std::string& name) const { return (m_path == "/" ? "" : m_path) + "/" + name; }
    SessionId session() const { return m_session; }
    /// Whether there is a session, and no answer is waited for.
    bool isIdle() const { return m_session && m_pendingOp == PendingOp::None; }

private:
    enum class PendingOp : std::uint8_t { None, Request, CreatePath, Sync };

    void onReply(const client::Response& response, Actions& out);
    void createZnode(std::string path, Actions& out);
    void submit(PendingOp pendingOp, client::Request request, Actions& out);

    std::string m_client;
    std::string m_path;
    SessionId m_session;  ///< none: there is no session, or the member has left
    PendingOp m_pendingOp = PendingOp::None;
    std::uint64_t m_submitted = 0;  ///< number of requests so far
    std::uint64_t m_awaited = 0;    ///< number of the request whose answer is waited for; 0: none
    std::string m_creatingPath;     ///< CreatePath: the path that is being created
};

}  // namespace qs::recipe
