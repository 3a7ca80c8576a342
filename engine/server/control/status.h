// The status that a replica reports on its control channel: a line whenever role, phase or service has changed.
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
    NodeId leader;  ///< leader that the replica follows, or itself if it leads; no node: it is looking for one
    Epoch epoch;
    Zxid lastZxid;  ///< zxid of the last logged transaction
    bool serving = false;
    bool operator==(const Status&) const = default;
};

/// The line of a status, without its line end.
std::string toLine(const Status& status);
/// Parses the line of a status. Errors say which word is wrong.
Result<Status> parseStatus(std::string_view line);

}  // namespace qs::control
