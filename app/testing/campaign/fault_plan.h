// Chooses the runs of a fault test.
// Source: the method is that of Rainmaker (NSDI 2023), Sieve (OSDI 2022) and Filibuster (SoCC 2021).
#pragma once

#include "app/testing/campaign/baseline.h"
#include "app/testing/campaign/fault_test_options.h"
#include "engine/trace/command/command.h"

namespace qs::testing {

/// A request at which faults are injected. It is not a position in a global order, because threads reorder requests.
struct InjectionPoint {
    std::string client;
    RequestPattern request = {};  ///< Has no operation for the moment at which a service is ready.
    std::uint32_t occurrence = 1;
    bool awaitsEvent = false;  ///< The request sets a watch that fires.
    bool isWrite = false;
};

/// The option that leaves a run out.
enum class Exclusion : std::uint8_t { None, Faults, MaxRuns, MaxTime, Only, Shard };
/// Returns the name of the option without dashes in front, such as "max-runs".
std::string_view toString(Exclusion exclusion);

struct PlannedRun {
    std::size_t point = 0;  ///< An index into the points.
    command::Inject inject;
    Exclusion exclusion = Exclusion::None;
    std::size_t priority = 0;  ///< The position in the order in which the runs are made, the most valuable one first.
    bool followsWorkload = false;  ///< The idle service has a session only after its workload.

    bool isSelected() const { return exclusion == Exclusion::None; }
};

/// Returns the points in the order of their requests. Of a loop, they are the first two requests and the last.
std::vector<InjectionPoint> findInjectionPoints(const Baseline& baseline, const FaultTestOptions& options);
/// Pairs each point with the faults that apply to it.
std::vector<PlannedRun> planRuns(const std::vector<InjectionPoint>& points, const FaultTestOptions& options);

}  // namespace qs::testing
