// Lock: a client of a distributed lock, or a candidate in a leader election (a lock that is never released). It joins
// the queue by creating an ephemeral sequential znode, and holds the lock while that znode has the lowest number. Until
// then it watches its predecessor, or the holder if the herd effect is enabled.
// Source: ZooKeeper 3.8 documentation, "ZooKeeper Recipes and Solutions", Locks and Leader Election.
// Differences: like Curator, it sets the watch with getData, because an exists() watch on a znode that was just deleted
// would leak. It uses kazoo's znode names, so it interoperates with kazoo's locks.
#pragma once

#include <string>
#include <vector>

#include "engine/base/virtual_time.h"
#include "engine/client/recipes/member.h"

namespace qs::recipes {

class Lock final : public Member {
public:
    /// Interval between the holder's writes.
    static constexpr VirtualTime WriteInterval = VirtualTime::ofMs(1000);

    /// The holder's task: writing to the shared resource, or only acting as leader.
    enum class HolderTask : std::uint8_t { WriteToResource, ActAsLeader };

    /// `herdEffect` makes a waiting client watch the lock holder's znode instead of its predecessor's.
    Lock(std::string client, std::string path, HolderTask work, bool herdEffect);

    /// Makes the holder write to the shared resource again. Skips the write unless `connected`, because a disconnected
    /// client cannot know whether it still holds the lock. If the previous write was rejected, the client leaves the
    /// queue instead.
    void doWork(bool connected, Actions& out);
    /// Handles the result of the last WriteSharedResource. After a rejection, the client waits, leaves the queue and
    /// rejoins it.
    void onWriteCompleted(bool rejected, Actions& out);
    /// Releases the lock and rejoins the queue. token() must not be 0.
    void release(Actions& out);
    /// If `herdEffect` is true, the client watches the holder's znode and is woken by every release. Otherwise the
    /// client watches only its predecessor.
    void setHerdEffect(bool herdEffect, Actions& out);

    /// Returns the fencing token, which is the czxid of the client's znode, or 0 if the client does not believe it
    /// holds the lock.
    Zxid token() const { return m_token; }

private:
    enum class Stage : std::uint8_t {
        NoSession,
        Creating,    ///< creating its znode
        Listing,     ///< reading the queue
        Confirming,  ///< the client is first in the queue and is reading its znode's czxid
        Holding,
        /// A write was rejected for a stale fencing token, and the client will leave the queue after a delay.
        Rejected,
        Watching,    ///< setting the watch
        Waiting,     ///< the watch is set
        Unwatching,  ///< removing the watch in order to set a different one
        Deleting,    ///< deleting its znode
    };

    void begin(Actions& out) override;
    void resume(Actions& out) override;
    void onResponse(const client::Response& response, Actions& out) override;
    void onWatchEvent(const client::WatchEvent& event, Actions& out) override;
    void onSessionEnded(Actions& out) override;
    void onChildren(const std::vector<std::string>& names, Actions& out);
    void hold(Zxid token, Actions& out);
    void enterStage(Stage stage, client::Verb verb, std::string path, Actions& out, bool watch = false);
    void list(Actions& out) { enterStage(Stage::Listing, client::Verb::List, path(), out); }
    void leaveQueue(Actions& out);
    void clearToken(Actions& out);

    HolderTask m_work;
    bool m_herdEffect;
    Stage m_stage = Stage::NoSession;
    std::string m_ownZnode;        ///< name of the client's znode, or empty if none exists or it is not known yet
    std::string m_watched;         ///< path of the watched znode
    bool m_watchesHolder = false;  ///< value of m_herdEffect when m_watched was chosen
    Zxid m_token;
};

}  // namespace qs::recipes
