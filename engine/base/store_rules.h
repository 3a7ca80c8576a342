// Settings of the leaderless store (engine/protocols/eventual): read and write quorum sizes, and conflict resolution.
// Source: DeCandia et al., "Dynamo" (SOSP'07), section 4.5.
#pragma once

namespace qs {

struct StoreRules {
    int readQuorum =
        1;  ///< R: a read returns the newest version from this many servers, including the client's server.
    int writeQuorum = 1;         ///< W: a write is acknowledged once this many servers have it on disk.
    bool keepsSiblings = false;  ///< Keep concurrent writes as siblings instead of using last-writer-wins.
    /// Whether each server responds without contacting the others. Only in that case does the store remain available
    /// during every network partition.
    bool isAlwaysAvailable() const { return readQuorum == 1 && writeQuorum == 1; }
    bool operator==(const StoreRules&) const = default;
};

}  // namespace qs
