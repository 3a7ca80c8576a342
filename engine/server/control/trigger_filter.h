// Decides whether a server's trace records match the armed trigger (SetTrigger).
#pragma once

#include "engine/server/control/control_command.h"
#include "engine/trace/record/tables.h"

namespace qs::control {

class TriggerFilter {
public:
    explicit TriggerFilter(SetTrigger trigger = {}) : m_trigger(std::move(trigger)) {}

    const SetTrigger& trigger() const { return m_trigger; }
    bool isArmed() const { return !m_trigger.events.empty(); }
    /// Returns true if the record may be the trigger's event. Call this for each record, in order.
    bool matches(const trace::Record& record, const trace::Tables& tables);

private:
    SetTrigger m_trigger;
    /// Whether a transaction with the trigger's path has been traced. Messages such as ACK do not carry a path, so they
    /// match from then on.
    bool m_hasSeenPath = false;
};

}  // namespace qs::control
