// Settings of the leaderless store (engine/protocols/eventual): read and write quorum sizes, and conflict resolution.
// Source: DeCandia et al., "Dynamo" (SOSP'07), section 4.5.
#pragma once

namespace qs {

struct StoreRules {
    /// Dynamo's R: the number of servers that a read consults, including the client's own server. The newest
    /// version is returned.
    int readQuorum = 1;
    /// Dynamo's W: the number of servers that must persist a write before it is acknowledged.
    int writeQuorum = 1;
    bool keepsSiblings = false;  ///< Keep concurrent writes as siblings instead of using last-writer-wins.
    /// Whether each server responds without contacting the others. Only in that case does the store remain available
    /// during every network partition.
    bool isAlwaysAvailable() const { return readQuorum == 1 && writeQuorum == 1; }
    bool operator==(const StoreRules&) const = default;
};

}  // namespace qs
