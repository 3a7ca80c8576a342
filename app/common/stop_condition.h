// A condition at which a run pauses automatically, such as an event, a violation or a point in virtual time. It is a
// value type, so it can be passed between threads.
#pragma once

#include <QMetaType>

#include "engine/trace/record/record.h"

namespace qs {

struct StopCondition {
    enum class Kind {
        Time,             ///< virtual time has reached `time`
        Event,            ///< a record with type index `eventTypeIndex`, or its Multi-Paxos counterpart, occurred
        RoleChange,       ///< a replica changed its role (phase changes do not count)
        Committed,        ///< a leader committed `zxid`
        BlockedProposal,  ///< `node` sent the proposal of a write, and a fault blocks that message
        Violation,        ///< an invariant was violated
        ScenarioEnd,      ///< the scenario has completed or a step has failed
    };
    Kind kind = Kind::Time;
    VirtualTime time = {};           ///< for Time
    std::size_t eventTypeIndex = 0;  ///< for Event, the index in the trace::Event variant
    NodeId node = {};            ///< for Event, RoleChange and BlockedProposal, the replica to match, or null for any
    Zxid zxid = {};              ///< for Committed
    bool runAtFullSpeed = true;  ///< run as fast as possible, ignoring the speed setting

    /// Returns true if the record meets the condition. Always false for Time, Violation and ScenarioEnd, which do not
    /// depend on a single record.
    bool isMetBy(const trace::Record& record) const;
    bool operator==(const StopCondition&) const = default;
};

/// Returns a condition that is met by the next event of type E at `node`, or at any replica if `node` is null.
template <class E>
StopCondition stopAtNextEvent(NodeId node = {}) {
    StopCondition goal;
    goal.kind = StopCondition::Kind::Event;
    goal.eventTypeIndex = trace::Event(E{}).index();
    goal.node = node;
    return goal;
}

}  // namespace qs

Q_DECLARE_METATYPE(qs::StopCondition)
