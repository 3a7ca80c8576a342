#include "engine/base/renamed_arguments.h"

#include <utility>

#include "engine/base/format.h"

namespace qs {

std::string renamedArgumentError(const std::vector<std::string>& arguments, std::string_view fallbackMessage) {
    static constexpr std::pair<std::string_view, std::string_view> Renamed[] = {{"--world", "--backend"},
                                                                                {"--inputs", "--record-inputs"},
                                                                                {"swarm", "fuzz"},
                                                                                {"explore", "model-check"},
                                                                                {"operators", "fuzz-ops"}};
    for (const std::string& argument : arguments)
        for (const auto& [before, now] : Renamed)
            if (argument.substr(0, argument.find('=')) == before)
                return fmt::format("{} has been renamed to {}", before, now);
    return std::string(fallbackMessage);
}

}  // namespace qs
