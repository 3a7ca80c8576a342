// Base class of the checks that use the durable logs. The checks of one Suite share them.
#pragma once

#include "engine/invariants/checker.h"
#include "engine/invariants/durable_logs.h"

namespace qs::check {

class LogChecker : public Checker {
public:
    void setSharedState(const SharedState& shared) override { m_disks = shared.logs; }

protected:
    /// `kinds`: the event types that the check reads in addition to those of the durable logs.
    LogChecker(std::string_view id, std::string_view name, std::string_view description,
               const trace::EventTypeSet& kinds)
        : Checker(id, name, description, kinds | DurableLogs::kinds()) {}

    std::shared_ptr<DurableLogs> m_disks = std::make_shared<DurableLogs>();
};

}  // namespace qs::check
