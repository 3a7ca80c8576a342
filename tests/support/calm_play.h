// Plays a Lab at the calm pace with a wall clock that ticks every 5 ms.
#pragma once

#include <algorithm>

#include "app/backend/simulator/lab_clock.h"

namespace qs::test {

struct CalmPlay {
    sim::Lab& lab;
    app::LabClock clock{lab.config()};
    qint64 wallUs = 0;  ///< wall time that has passed so far

    /// Plays until `done`, for at most 100 s. Returns the wall time in seconds that it took. `take` gets the trace
    /// after each event.
    template <class Done, class Take>
    double secondsUntil(Done done, Take take) {
        constexpr qint64 TickUs = 5000;
        constexpr qint64 MostUs = 100'000'000;
        clock.setPace(app::Pace{});
        const qint64 begin = wallUs;
        for (; !done() && wallUs - begin < MostUs; wallUs += TickUs) {
            clock.grant(TickUs);
            while (!done()) {
                const VirtualTime now = lab.now();
                clock.follow(lab.activity(), now);
                const VirtualTime until = clock.reach(now);
                if (until == now) break;
                lab.runUntil(std::max(now, std::min(until, lab.nextEventAt().value_or(until))));
                clock.spend(lab.now() - now);
                const trace::Batch news = lab.takeBatch();
                clock.see(news.records);
                take(news);
            }
        }
        return static_cast<double>(wallUs - begin) / 1e6;
    }
};

}  // namespace qs::test
