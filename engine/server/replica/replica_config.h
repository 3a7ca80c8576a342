// The configuration of a replica.
#pragma once

#include <algorithm>
#include <limits>
#include <optional>
#include <set>
#include <string>

#include "engine/protocols/zab/core.h"
#include "engine/trace/record/level.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::node {

/// A server process closes a client connection that has no session after this time (zookeeper.sessionlessCnxnTimeout).
/// The simulator leaves the connection open.
inline constexpr VirtualTime SessionlessTimeout = VirtualTime::ofMs(10000);

struct ReplicaConfig {
    zab::Config zab;
    std::int64_t clockOriginMs = 0;  ///< wall clock at virtual time 0, in ms since 1970
    tree::ValidationOptions rules;
    bool leaderServes = true;  ///< if false, the leader of an ensemble accepts no clients
    /// Enables read-only mode. A replica that has found no leader for 2 s, or for a tick if that is longer, serves
    /// reads to clients that accept a read-only server.
    bool readOnlyMode = false;
    VirtualTime containerCheckInterval = VirtualTime::ofMs(60000);
    std::size_t containersPerCheck = 10000;
    std::optional<std::int32_t> minSessionTimeoutMs;  ///< defaults to 2 ticks
    std::optional<std::int32_t> maxSessionTimeoutMs;  ///< defaults to 20 ticks
    std::size_t maxFrame = codec::MaxFrame;           ///< largest request in bytes; jute.maxbuffer
    /// The whitelist of four-letter words, or nullopt to allow all.
    std::optional<std::set<std::string, std::less<>>> fourLetterWords;
    /// How much client activity to trace; with Off, only peer events are traced.
    trace::Level traceLevel = trace::Level::Full;
    int minVoters = 1;          ///< minimum number of voters after a reconfiguration
    bool standalone = false;    ///< a server without an ensemble; four-letter words report it as such
    std::string superDigest;    ///< the superuser's digest identity, "super:hash"; empty if there is none
    std::string sessionSecret;  ///< see codec::sessionPassword()
    PasswordHash passwordHash = PasswordHash::Sha1;  ///< hash algorithm for digest identities
    bool acceptsHashedAuth = false;                  ///< see tree::HashedScheme
    /// The size of a time slice in work units (see WorkBudget). The simulator does not need time slices.
    std::size_t sliceBudget = std::numeric_limits<std::size_t>::max();

    /// Returns the session timeout granted to a client that requests `wantedMs`.
    std::int32_t sessionTimeoutMs(std::int32_t wantedMs) const {
        const auto ticks = [this](std::int64_t n) { return static_cast<std::int32_t>(zab.tick.ms() * n); };
        return std::clamp(wantedMs, minSessionTimeoutMs.value_or(ticks(2)), maxSessionTimeoutMs.value_or(ticks(20)));
    }
    /// The maximum size of a transaction in bytes. ZooKeeper's learners reject larger ones.
    std::size_t maxTxnBytes() const { return 2 * maxFrame; }
    /// The maximum size of the data and names in a reply, in bytes. A znode can have any number of children, and a
    /// multiRead can name the same znode thousands of times.
    std::size_t maxResponseBytes() const { return 16 * maxFrame; }
};

}  // namespace qs::node
