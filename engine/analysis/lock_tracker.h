// Follows all ephemeral znodes, and applies the inference of lock_queue.h whenever a lock changes. It needs only
// transactions and watches, so it also finds the locks of external clients.
#pragma once

#include "engine/analysis/client_directory.h"
#include "engine/analysis/lock_queue.h"
#include "engine/analysis/semaphore_paths.h"

namespace qs::analysis {

class LockTracker {
public:
    /// Requires: `clients` applies each record first.
    LockTracker(const ClientDirectory& clients, Retention retention) : m_clients(&clients), m_retention(retention) {}
    LockTracker(LockTracker&&) = default;
    LockTracker& operator=(LockTracker&&) = default;

    void apply(const trace::Record& record, TableView tables);
    /// Replaces the state with that of the checkpoint. Its claims count as created at that time.
    void restore(const trace::Checkpoint& checkpoint, TableView tables);

    // --- What the last record has changed ---

    const std::vector<const Claim*>& justAcquired() const { return m_justAcquired; }
    const std::vector<Claim>& justEnded() const { return m_justEnded; }

    // --- Queries. Those for an earlier time need Retention::History. ---

    /// Returns the claims on the lock, semaphore or single znode at `path`, oldest first.
    const std::list<Claim>& claimsOn(const std::string& path) const { return lockAt(path).claims; }
    /// Returns the claims that the session has now.
    std::vector<const Claim*> claimsOf(SessionId session) const;
    /// Returns all claims, in the order of their creation. Empty with Retention::Present.
    const std::vector<const Claim*>& allClaims() const { return m_history; }
    /// Returns the queue of the ephemeral sequential znodes under `path`.
    LockQueue queueAt(const std::string& path, VirtualTime t) const;
    LockQueue semaphoreAt(const SemaphorePaths& semaphore, VirtualTime t) const;
    /// Returns the sessions that have recently failed to create the ephemeral znode at `path` because it existed, each
    /// with the time of its latest attempt.
    const std::map<SessionId, VirtualTime>& rivalsFor(const std::string& path) const { return lockAt(path).rivals; }

    /// Returns until when a built-in client has believed that it held the lock, or nullopt if it has not recorded that.
    std::optional<VirtualTime> believedUntil(const Claim& claim) const;
    /// Parses the name of the znode that transaction `czxid` created, if the znode is sequential. The client's request
    /// shows whether it is. If the request was not recorded, the name decides.
    std::optional<recipes::LockContender> contenderOf(const std::string& path, Zxid czxid) const;

private:
    using ClaimRef = std::list<Claim>::iterator;

    /// The claims with one Claim::path.
    struct Lock {
        std::list<Claim> claims;
        /// Those that exist, by sequence number or else by token.
        std::map<std::pair<std::int64_t, std::string_view>, Claim*> queue;
        std::optional<SemaphorePaths> semaphore;  ///< Set for a semaphore and for its gate.
        std::map<SessionId, VirtualTime> rivals;
    };

    const Lock& lockAt(const std::string& path) const;
    std::vector<const Claim*> claimsAt(const std::string& path, Claim::Kind kind, VirtualTime t) const;
    void load(const tree::Tree& tree);
    void applyTxn(const tree::Txn& txn, TableView tables);
    void noteCreationMode(const tree::CreateTxn& create, const tree::Txn& txn, TableView tables);
    void add(const std::string& znode, SessionId session, Zxid token, const tree::Data& data);
    void linkSemaphore(const SemaphorePaths& semaphore);
    void remove(const std::string& znode, Claim::End end, SessionId deletedBy);
    void onWatchSet(const trace::WatchSet& watch, const std::string& path);
    void endWatch(SessionId session, const std::string& path);
    void onCreateRefused(SessionId session, const std::string& path);
    void setClientView(const std::string& client, Zxid token);
    /// Finds the holders of the locks that have changed, and forgets those without claims.
    void updateHolders();

    const ClientDirectory* m_clients;
    Retention m_retention;
    VirtualTime m_now;
    std::map<std::string, Lock> m_locks;
    std::map<std::string, ClaimRef> m_existing;  ///< By the path of the znode.
    std::map<SessionId, std::set<std::string>> m_znodesBySession;
    std::vector<const Claim*> m_history;
    std::set<std::string> m_changed;  ///< The keys of m_locks that updateHolders() must examine.
    /// The czxids of the latest znodes whose names suggest the wrong creation mode. A multi is never listed.
    std::set<Zxid> m_misleadingNames;
    std::map<std::string, Zxid> m_believedTokens;  ///< The lock that each built-in client believes it holds.
    std::map<Zxid, VirtualTime> m_believedUntil;

    std::vector<const Claim*> m_justAcquired;
    std::vector<Claim> m_justEnded;
};

}  // namespace qs::analysis
