// FencedFile: the resource that a lock protects. Its fence compares the token of a write and writes in one step, so
// that a former holder, who does not know that the lock is lost, cannot overwrite the work of its successor.
// Source: M. Kleppmann, "How to do distributed locking", 2016.
#pragma once

#include <algorithm>

#include "engine/base/ids.h"

namespace qs::recipe {

struct FencedFile {
    bool hasFence = true;  ///< writes with a token below `highest` are refused
    Zxid highest;          ///< highest token that a write has shown so far

    /// Returns false if the fence refuses the write.
    bool write(Zxid token) {
        if (hasFence && token < highest) return false;
        highest = std::max(highest, token);
        return true;
    }
};

}  // namespace qs::recipe
