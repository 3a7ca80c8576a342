#include "engine/trace/command/sites_text.h"

#include "engine/base/format.h"
#include "engine/trace/command/command.h"

namespace qs::command {

std::string formatSites(const Sites& sites) {
    if (sites.empty()) return "none";

    std::string out;
    for (const Site& site : sites.list) {
        const std::string nodes = fmt::format("{}", fmt::join(site.nodes.nodes(), ","));
        out += fmt::format("{}{}={}", out.empty() ? "" : " ", site.name, nodes.empty() ? "none" : nodes);
    }
    for (std::size_t first = 0; first < sites.list.size(); ++first) {
        for (std::size_t second = first + 1; second < sites.list.size(); ++second)
            out += fmt::format(" {}<->{}={}", sites.list[first].name, sites.list[second].name,
                               formatDuration(sites.roundTrip(first, second)));
    }
    return out;
}

Sites sitesDefinedBy(std::string_view commandText) {
    const Result<Command> parsed = parse(commandText);
    const auto* changed = parsed ? std::get_if<SetSites>(&*parsed) : nullptr;
    return changed ? changed->sites : Sites();
}

}  // namespace qs::command
