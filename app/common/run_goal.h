// The goal at which a run pauses by itself, such as an event, a finding or a moment of virtual time. It is a value, so
// that threads can pass it on.
#pragma once

#include <QMetaType>

#include "engine/trace/record/record.h"

namespace qs::app {

struct RunGoal {
    enum class Kind {
        Time,         ///< virtual time has come to `moment`
        Event,        ///< a record has the kind `event`
        RoleChange,   ///< a replica changed its role, not only the phase within its role
        Committed,    ///< a leader committed `zxid`
        Violation,    ///< a check found a violation
        ScenarioEnd,  ///< the scenario has ended: no step is left, or one has failed
    };
    Kind kind = Kind::Time;
    VirtualTime time = {};
    std::size_t event = 0;  ///< Event: index of the event in the variant trace::Event
    NodeId node = {};       ///< Event, RoleChange: the replica concerned; none: any
    Zxid zxid = {};
    bool fullSpeed = true;  ///< the run goes as fast as the machine can, not at the speed that is set

    /// True: the record meets the goal. Always false for Moment, Finding and ScenarioEnd, which no single record meets.
    bool metBy(const trace::Record& record) const;
    bool operator==(const RunGoal&) const = default;
};

/// The goal of the next event of type E at `node`, or at any replica if `node` is none.
template <class E>
RunGoal next(NodeId node = {}) {
    RunGoal goal;
    goal.kind = RunGoal::Kind::Event;
    goal.event = trace::Event(E{}).index();
    goal.node = node;
    return goal;
}

}  // namespace qs::app

Q_DECLARE_METATYPE(qs::app::RunGoal)
