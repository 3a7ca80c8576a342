// Lock: a client of a distributed lock, or a candidate of a leader election, which is a lock that nobody gives back. It
// joins the queue with an ephemeral sequential znode, and holds the lock while its znode has the lowest number. Until
// then it watches the znode before its own or, as a lock with the herd effect does, that of the holder. Source:
// ZooKeeper 3.8 documentation, "ZooKeeper Recipes and Solutions", Locks and Leader Election. Departs: it watches with
// getData, as Curator does, because a watch of exists() on a znode that has just gone would stay for ever. Its znodes
// have the names that kazoo gives, so it and kazoo wait for each other.
#pragma once

#include <string>
#include <vector>

#include "engine/base/virtual_time.h"
#include "engine/client/recipes/member.h"

namespace qs::recipe {

class Lock final : public Member {
public:
    /// Time between two writes of the holder.
    static constexpr VirtualTime WriteInterval = VirtualTime::ofMs(1000);

    /// Occupation of the holder: it writes to the file that the lock protects, or only leads.
    enum class Work : std::uint8_t { Writes, Leads };

    /// `wakesAll`: see setWakesAll().
    Lock(std::string client, std::string path, Work work, bool wakesAll);

    /// The holder writes to the file again, if it is `connected`: without a connection it cannot know whether it still
    /// holds the lock. A client that was refused gives up its place.
    void work(bool connected, Actions& out);
    /// Takes in the outcome of the last WriteFile. After a refusal the client rests, gives up its place and joins the
    /// queue anew.
    void onWritten(bool rejected, Actions& out);
    /// Gives the lock back, and joins the queue anew. Requires: token() is not 0.
    void release(Actions& out);
    /// Sets whether the client watches the znode of the holder, so that each release wakes it, or the znode before its
    /// own.
    void setWakesAll(bool wakesAll, Actions& out);

    /// Czxid of the znode by which the client takes itself for the holder; 0: it does not.
    Zxid token() const { return m_token; }

private:
    enum class Stage : std::uint8_t {
        NoSession,   ///< there is no session
        Creating,    ///< creates its znode
        Listing,     ///< reads the queue
        Confirming,  ///< is the first, and reads the czxid of its znode
        Holding,
        Rejected,    ///< the fence has kept out the client, which rests before it gives up its place
        Watching,    ///< sets the watch
        Waiting,     ///< the watch is set
        Unwatching,  ///< removes the watch, to set another one
        Deleting,    ///< deletes its znode
    };

    void begin(Actions& out) override;
    void resume(Actions& out) override;
    void onResponse(const client::Response& response, Actions& out) override;
    void onEvent(const client::WatchEvent& event, Actions& out) override;
    void onSessionEnded(Actions& out) override;
    void onChildren(const std::vector<std::string>& names, Actions& out);
    void hold(Zxid token, Actions& out);
    void enterStage(Stage stage, client::Verb verb, std::string path, Actions& out, bool watch = false);
    void list(Actions& out) { enterStage(Stage::Listing, client::Verb::List, path(), out); }
    void leaveQueue(Actions& out);
    void clearToken(Actions& out);

    Work m_work;
    bool m_wakesAll;
    Stage m_stage = Stage::NoSession;
    std::string m_ownZnode;        ///< name of the client's znode; empty: it has none, or does not know it yet
    std::string m_watched;         ///< path of the znode that the client watches
    bool m_watchesHolder = false;  ///< value of m_wakesAll by which m_watched was chosen
    Zxid m_token;
};

}  // namespace qs::recipe
