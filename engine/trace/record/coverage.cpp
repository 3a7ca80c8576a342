#include "engine/trace/record/coverage.h"

namespace qs::trace {

Evidence Coverage::evidenceFor(const Event& event) const {
    using DiskFamily = EventFamily<TxnLogged, Persisted, SnapshotStarted>;
    using StateFamily = decltype(LogEvents() + ZabEvents() +
                                 EventFamily<SessionExpired, WatchSet, WatchRemoved, ConfigurationChanged>());
    const auto ofFamily = [this]<class E>(const E&) {
        if (DiskFamily::Contains<E>) return disk;
        if (StateFamily::Contains<E>) return state;
        return EventFamily<TimerSet, TimerFired>::Contains<E> ? timers : Evidence::Recorded;
    };
    return std::visit(ofFamily, event);
}

}  // namespace qs::trace
