#include "app/model/store/replay.h"

#include <algorithm>

namespace qs::model {

double Replay::Flight::progressAt(VirtualTime position) const {
    if (arrival.isNever()) return 0;

    const auto elapsed = static_cast<double>((position - departure).us);
    return std::clamp(elapsed / static_cast<double>((arrival - departure).us), 0.0, 1.0);
}

const Replay::Stop& Replay::stopAt(VirtualTime position) const {
    return *std::prev(std::ranges::upper_bound(stops, position, {}, &Stop::position));
}

const Replay::Stop* Replay::stopAfter(VirtualTime position) const {
    const auto next = std::ranges::upper_bound(stops, position, {}, &Stop::position);
    return next == stops.end() ? nullptr : &*next;
}

bool Replay::hasMotion() const {
    const auto arrives = [](const auto& each) { return !each.second.arrival.isNever(); };
    return !clientFlights.empty() || std::ranges::any_of(flights, arrives);
}

}  // namespace qs::model
