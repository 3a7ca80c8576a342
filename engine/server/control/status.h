// The status that a replica reports on its control channel whenever its role, phase or serving state changes.
#pragma once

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

}  // namespace qs::control
