// Lets a randomized test choose among named actions.
#pragma once

#include <vector>

#include "engine/base/rng.h"

namespace qs::test {

template <class Action>
struct Weighted {
    Action action;
    std::size_t weight;
};

/// Returns one of the actions, with a probability that is proportional to its weight.
template <class Action>
Action draw(Rng& random, std::initializer_list<Weighted<Action>> choices) {
    std::vector<Action> lots;
    for (const auto& [action, weight] : choices)
        lots.insert(lots.end(), weight, action);
    return lots[random.uniformBelow(lots.size())];
}

}  // namespace qs::test
