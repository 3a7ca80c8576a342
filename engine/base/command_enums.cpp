#include "engine/base/command_enums.h"

#include "engine/base/enum_names.h"

namespace qs::command {

std::string_view toString(LatencyDistribution distribution) {
    return enumName(distribution, {"exactly", "exp", "pareto"});
}

std::string_view toString(Recipe recipe) {
    return enumName(recipe, {"lock", "election", "registry", "config", "names"});
}

}  // namespace qs::command
