// The operations of a workload on a few registers, with their times and outcomes. No two writes have the same value, so
// that each read tells the write that it saw.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/ids.h"
#include "engine/base/virtual_time.h"

namespace qs::compare {

enum class Outcome : std::uint8_t {
    Pending,    ///< there is no answer yet
    Ok,         ///< a read has a value, or found no register, or a write is done
    Failed,     ///< the server answered with an error, and did nothing
    Withdrawn,  ///< the client could not send the request, and gave it up: it is not done
    Unknown,    ///< the connection was lost behind the request: it may be done
};

struct Operation {
    NodeId node;  ///< the only server that the client knows
    bool isWrite = false;
    std::uint32_t key = 0;  ///< number of the register
    std::string value;      ///< value that is written, or was read; empty: there is none
    /// Further values that a read has shown beside the first, the newest first: siblings.
    std::vector<std::string> siblings = {};
    VirtualTime invokedAt;
    VirtualTime completedAt = VirtualTime::never();  ///< time of the answer, or at which the client gave up
    Outcome outcome = Outcome::Pending;
    /// Time since which the server is crashed or frozen, if that came before the answer; not before `asked`.
    VirtualTime serverStoppedAt = VirtualTime::never();
};
using History = std::vector<Operation>;  ///< in the order of `asked`

}  // namespace qs::compare
