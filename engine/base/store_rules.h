// Rules of a store without a leader (engine/protocols/eventual): how many servers take part in a request of a client,
// and what becomes of concurrent writes. Source: DeCandia et al., "Dynamo" (SOSP'07), section 4.5.
#pragma once

namespace qs {

struct StoreRules {
    int readQuorum = 1;          ///< a read shows the newest version of so many servers, that of the client included
    int writeQuorum = 1;         ///< a write is answered once so many servers have it on disk
    bool keepsSiblings = false;  ///< concurrent writes of a znode stand beside each other; else the newest wins
    /// Whether each server answers alone. Only then is it an AP store: available whatever is cut.
    bool isAlwaysAvailable() const { return readQuorum == 1 && writeQuorum == 1; }
    bool operator==(const StoreRules&) const = default;
};

}  // namespace qs
