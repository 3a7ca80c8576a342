#include "engine/base/command_enums.h"

#include "engine/base/enum_names.h"

namespace qs::command {

std::string_view toString(LatencyDistribution distribution) {
    static constexpr std::string_view Names[] = {"exactly", "exp", "pareto"};
    return enumName(distribution, Names);
}

std::string_view toString(Recipe recipe) {
    static constexpr std::string_view Names[] = {"lock", "election", "registry", "config", "names"};
    return enumName(recipe, Names);
}

}  // namespace qs::command
