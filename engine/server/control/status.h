// The status that a replica reports on its control channel whenever its role, phase or serving state changes.
//   line = ROLE PHASE LEADER EPOCH ZXID ("serving" | "waiting")        "LEADING broadcast 3 2 2:17 serving"
#pragma once

#include <string>
#include <string_view>

#include "engine/base/result.h"
#include "engine/trace/record/record.h"

namespace qs::control {

struct Status {
    trace::Role role = trace::Role::Down;
    trace::Phase phase = trace::Phase::None;
    NodeId leader;  ///< the current leader, which may be this replica; unset while LOOKING
    Epoch epoch;
    Zxid lastZxid;  ///< zxid of the last logged transaction
    bool serving = false;
    bool operator==(const Status&) const = default;
};

/// Formats a status as a line without a trailing newline.
std::string toLine(const Status& status);
/// Parses a status line. The error identifies the invalid field.
Result<Status> parseStatus(std::string_view line);

}  // namespace qs::control
