// State shared by all parts of one AP store server: the configuration, the clocks, and the versions in memory and on
// disk. Durable state changes only through Core, and each change emits a Persist effect.
// store.h gives an overview of the protocol and explains the citations.
#pragma once

#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/store_rules.h"
#include "engine/protocols/eventual/effects.h"

namespace qs::eventual {

struct Config {
    NodeId self;
    NodeSet servers;                                            ///< all servers, this one included
    std::int64_t clockOriginMs = 0;                             ///< wall clock at virtual time 0, in ms since 1970
    VirtualTime antiEntropyInterval = VirtualTime::ofMs(1000);  ///< time between digest broadcasts
    VirtualTime retryInterval = VirtualTime::ofMs(200);         ///< time before an unacknowledged WRITE is resent
    /// Age, by the local clock, at which a tombstone is purged. If 0, each tombstone is purged once every server has
    /// received it.
    VirtualTime tombstoneGrace;
    bool hintedHandoff = true;                      ///< keep writes for unreachable servers
    VirtualTime tickTime = VirtualTime::ofMs(500);  ///< unit of session timeouts
    /// Quorum sizes and conflict resolution. The quorum sizes must not exceed the number of servers. Even with quorums,
    /// child lists and errors such as NodeExists reflect only the local server's state.
    StoreRules rules = {};
};

/// Maximum number of messages sent in response to one Digest or List message, or when a peer becomes reachable again.
/// Any remaining messages are sent later.
inline constexpr std::size_t MaxBatchSize = 64;

class Core {
public:
    Core(const Config& config, const Durable& disk, VirtualTime now);

    const Config& config() const { return m_config; }
    /// Returns the other servers in ascending order.
    const std::vector<NodeId>& peers() const { return m_peers; }

    VirtualTime now() const { return m_now; }
    void setNow(VirtualTime now) { m_now = now; }
    /// Returns the wall clock, in milliseconds since 1970.
    std::int64_t wallMs() const { return m_config.clockOriginMs + m_now.ms(); }
    void setClockOrigin(std::int64_t ms) { m_config.clockOriginMs = ms; }

    /// Returns the durable state. Clients read only this state, so a crash cannot take back what they have seen.
    const Durable& disk() const { return m_disk; }
    /// Returns the versions on disk plus those still being written.
    const Versions& accepted() const { return m_accepted; }

    /// Creates and persists a version for a client's write. `context` covers the versions that the write supersedes.
    /// Returns the znode's new versions, or nullopt if a deliberate bug made the write lose to an existing version.
    /// Without siblings, `context` is ignored.
    std::optional<VersionSet> acceptClientWrite(SessionId session, std::int32_t xid, tree::TxnBody body,
                                                const VersionVector& context, Effects& out);
    /// Merges a peer's versions of a znode, and persists them if they change anything.
    void acceptReplicatedWrite(const VersionSet& received, Effects& out);
    /// Returns true if the version was deleted and its tombstone has already been purged.
    bool isObsolete(const std::string& path, const Timestamp& stamp) const;
    /// Requests the disk write for a purge. The tombstones remain until onPersisted() reports that write as durable.
    void purgeTombstones(const PurgeTombstones& purge, Effects& out);
    /// Returns true while the last purge is being written.
    bool isPurging() const { return m_isPurging; }

    /// Returns the ID of the last disk write that was emitted, or 0 if there is none.
    std::uint64_t lastPersistId() const { return m_lastPersistId; }
    bool isDurable(std::uint64_t persistId) const { return persistId <= m_lastDurableId; }
    void onPersisted(std::uint64_t id);

    /// Starts the timer that resends writes and quorum reads and detects quorum timeouts, unless it is running.
    void scheduleRetry(Effects& out);
    void onRetryTimer() { m_isRetryScheduled = false; }

private:
    void persist(DurableOp op, Effects& out);
    /// Removes the versions that every replica has had, and that were since overwritten or purged.
    VersionSet withoutObsolete(const VersionSet& received) const;

    Config m_config;
    std::vector<NodeId> m_peers;
    VirtualTime m_now;
    HybridClock m_clock;
    Durable m_disk;
    Versions m_accepted;
    std::deque<Persist> m_pendingWrites;  ///< the disk writes that are not durable yet, oldest first
    std::uint64_t m_lastPersistId = 0;
    std::uint64_t m_lastDurableId = 0;
    bool m_isPurging = false;
    bool m_isRetryScheduled = false;
};

}  // namespace qs::eventual
