// The operations of a workload on a few registers, with their times and outcomes. Every write has a unique value, so
// each read identifies the write that it observed.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/ids.h"
#include "engine/base/virtual_time.h"

namespace qs::compare {

enum class OperationOutcome : std::uint8_t {
    Pending,    ///< No response yet.
    Ok,         ///< A write was acknowledged, or a read returned a value or NoNode.
    Failed,     ///< The server returned an error. The operation had no effect.
    Withdrawn,  ///< The client gave up before it could send the request. The operation had no effect.
    Unknown,    ///< The connection was lost after the request was sent. The operation may have taken effect.
};

struct Operation {
    NodeId node;  ///< The only server that the client connects to.
    bool isWrite = false;
    std::uint32_t key = 0;  ///< The register number.
    std::string value;      ///< The value written or read, or empty if there is none.
    /// Any additional values that the read returned, newest first.
    std::vector<std::string> siblings = {};
    VirtualTime invokedAt;
    VirtualTime completedAt = VirtualTime::never();  ///< When the response arrived or the client gave up.
    OperationOutcome outcome = OperationOutcome::Pending;
    /// The time at which the server crashed or froze while this operation was pending, or never(). Not earlier than
    /// `invokedAt`.
    VirtualTime serverStoppedAt = VirtualTime::never();
};
using OperationHistory = std::vector<Operation>;  ///< All client operations, in invocation order.

}  // namespace qs::compare
