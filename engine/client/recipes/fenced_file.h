// FencedFile: the shared resource that a lock protects. It atomically checks the fencing token and writes, so a former
// holder that is unaware of losing the lock cannot overwrite its successor's work.
// Source: M. Kleppmann, "How to do distributed locking", 2016.
#pragma once

#include <algorithm>

#include "engine/base/ids.h"

namespace qs::recipes {

struct FencedFile {
    bool fencingEnabled = true;  ///< reject writes with a token below `highestToken`
    Zxid highestToken;           ///< highest token seen so far

    /// Returns false if the write is rejected because its token is stale.
    bool write(Zxid token) {
        if (fencingEnabled && token < highestToken) return false;
        highestToken = std::max(highestToken, token);
        return true;
    }
};

}  // namespace qs::recipes
