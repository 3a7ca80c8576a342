#include "engine/trace/command/sites_text.h"

#include "engine/trace/command/command.h"

namespace qs::command {

Sites sitesDefinedBy(std::string_view commandText) {
    const Result<Command> parsed = parse(commandText);
    const auto* changed = parsed ? std::get_if<SetSites>(&*parsed) : nullptr;
    return changed ? changed->sites : Sites();
}

}  // namespace qs::command
