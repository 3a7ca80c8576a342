#include "engine/trace/command/command.h"

namespace qs::command {

Command::Command() = default;
Command::Command(const Command& other) = default;
Command::Command(Command&& other) noexcept = default;
Command& Command::operator=(const Command& other) = default;
Command& Command::operator=(Command&& other) noexcept = default;
Command::~Command() = default;

bool Command::operator==(const Command& other) const {
    return static_cast<const CommandVariant&>(*this) == static_cast<const CommandVariant&>(other);
}

}  // namespace qs::command
