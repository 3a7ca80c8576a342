// The configuration of a replica.
#pragma once

#include <algorithm>
#include <optional>
#include <set>
#include <string>

#include "engine/base/protocol.h"
#include "engine/protocols/zab/core.h"
#include "engine/server/replica/work_budget.h"
#include "engine/trace/record/level.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::replica {

/// A real server closes a client connection that still has no session after this time
/// (zookeeper.sessionlessCnxnTimeout). The simulator leaves the connection open.
inline constexpr VirtualTime SessionlessTimeout = VirtualTime::ofMs(10000);

struct ReplicaConfig {
    /// A request log uses only `self`, `membership`, `tickTime`, `initLimit`, `syncLimit` and `commitLogCount`.
    zab::Config peer;
    std::int64_t clockOriginMs = 0;  ///< wall clock at virtual time 0, in ms since 1970
    tree::ValidationOptions validationOptions;
    bool leaderServesClients = true;  ///< if false, the leader of an ensemble accepts no clients
    /// Enables read-only mode. A replica that has had no leader for 2 s or one tick, whichever is longer, serves reads
    /// to clients that accept a read-only server.
    bool readOnlyMode = false;
    VirtualTime containerCheckInterval = VirtualTime::ofMs(60000);
    std::size_t maxContainersPerCheck = 10000;
    std::optional<std::int32_t> minSessionTimeoutMs;          ///< defaults to 2 ticks
    std::optional<std::int32_t> maxSessionTimeoutMs;          ///< defaults to 20 ticks
    std::size_t maxFrameBytes = codec::MaxRequestFrameBytes;  ///< largest request in bytes; jute.maxbuffer
    /// The whitelist of four-letter words, or nullopt to allow all.
    std::optional<std::set<std::string, std::less<>>> fourLetterWordWhitelist;
    /// How much client activity to trace; with Off, only peer events are traced.
    trace::TraceLevel traceLevel = trace::TraceLevel::Full;
    int minVoters = 1;  ///< minimum number of voters after a reconfiguration
    /// If false, only a Reconfigure input changes the membership. A traced ensemble needs this, because its driver must
    /// know every server.
    bool acceptsClientReconfig = true;
    bool isStandalone = false;  ///< a server without an ensemble; four-letter words report it as such
    std::string superDigest;    ///< the superuser's digest identity, "super:hash"; empty if there is none
    std::string sessionSecret;  ///< secret from which session passwords are derived; see codec::sessionPassword()
    /// Hash algorithm for digest identities.
    PasswordHashAlgorithm passwordHashAlgorithm = PasswordHashAlgorithm::Sha1;
    bool acceptsHashedAuth = false;  ///< accept credentials that are already hashed; see tree::HashedAuthScheme
    std::uint64_t randomSeed = 0;    ///< see request_log::Config
    bool isProduction = true;        ///< see request_log::Config
    /// The size of a time slice in work units (see WorkBudget). The limits on data in flight are multiples of it.
    std::size_t sliceBudget = WorkBudget::DefaultSlice;

    bool operator==(const ReplicaConfig&) const = default;

    /// Returns the session timeout granted to a client that requests `wantedMs`.
    std::int32_t negotiateSessionTimeoutMs(std::int32_t wantedMs) const {
        // ZooKeeper's defaults (zookeeper-protocol.md 2.1).
        constexpr std::int64_t DefaultMinTicks = 2;
        constexpr std::int64_t DefaultMaxTicks = 20;
        const auto ticksToMs = [this](std::int64_t n) { return static_cast<std::int32_t>(peer.tickTime.ms() * n); };

        const std::int32_t minMs = minSessionTimeoutMs.value_or(ticksToMs(DefaultMinTicks));
        const std::int32_t maxMs = maxSessionTimeoutMs.value_or(ticksToMs(DefaultMaxTicks));
        return std::clamp(wantedMs, minMs, maxMs);
    }
    /// The maximum size of a transaction in bytes. ZooKeeper's learners reject larger ones.
    std::size_t maxTxnBytes() const { return 2 * maxFrameBytes; }
    /// The maximum size of the data and names in a reply, in bytes. A limit is needed because a znode can have any
    /// number of children, and a multiRead can name the same znode thousands of times.
    std::size_t maxResponseBytes() const { return 16 * maxFrameBytes; }
};

}  // namespace qs::replica
