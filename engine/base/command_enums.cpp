#include "engine/base/command_enums.h"

namespace qs::command {

std::string_view toString(Spread spread) {
    switch (spread) {
        case Spread::None:
            return "exactly";
        case Spread::Exponential:
            return "exp";
        case Spread::Pareto:
            return "pareto";
    }
    return "?";
}

std::string_view toString(Recipe recipe) {
    switch (recipe) {
        case Recipe::Lock:
            return "lock";
        case Recipe::Election:
            return "election";
        case Recipe::Registry:
            return "registry";
        case Recipe::Config:
            return "config";
        case Recipe::Names:
            return "names";
    }
    return "?";
}

}  // namespace qs::command
