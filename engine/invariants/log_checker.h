// Base class for checkers that use the durable logs, which are shared within a CheckerSuite.
#pragma once

#include "engine/invariants/checker.h"
#include "engine/invariants/durable_logs.h"

namespace qs::invariants {

class LogChecker : public Checker {
public:
    void setSharedState(const SharedGhostState& shared) override { m_disks = shared.logs; }

protected:
    /// `eventTypes` lists the event types that the checker observes in addition to those of DurableLogs.
    LogChecker(std::string_view id, std::string_view name, std::string_view description,
               const trace::EventTypeSet& eventTypes)
        : Checker(id, name, description, eventTypes | DurableLogs::eventTypes()) {}

    std::shared_ptr<DurableLogs> m_disks = std::make_shared<DurableLogs>();
};

}  // namespace qs::invariants
