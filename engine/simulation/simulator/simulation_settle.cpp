// Lets everything in the simulation finish that needs neither a message nor a timer, while virtual time stands.
#include "engine/base/overload.h"
#include "engine/simulation/simulator/simulation.h"

namespace qs::sim {

/// Whether settle() handles the event: it is no timer, and a message between replicas only if it is routine
/// (Flight::routine).
bool Simulation::needsNoTime(const Planned& event) const {
    return std::visit(overload{
                          [&](const FlightArrives& e) { return network.isRoutine(e, journal.now()); },
                          [](const DialArrives&) { return true; },
                          [](const TimerDue&) { return false; },
                          [](const DiskDone&) { return true; },
                          [](const ClientReachesNode&) { return true; },
                          [](const NodeReachesClient&) { return true; },
                          [](const ClientTimerDue&) { return false; },
                          [](const WorkDue&) { return false; },
                          [](const NodeReady&) { return true; },
                      },
                      event);
}

bool Simulation::settle() {
    constexpr int Most = 10'000;  // a bound, in case events cause each other without end
    int done = 0;
    while (done < Most) {
        const auto next = schedule.popFirst([this](const Planned& event) { return needsNoTime(event); });
        if (!next) break;
        handle(*next);
        ++done;
    }
    return done > 0;
}

}  // namespace qs::sim
