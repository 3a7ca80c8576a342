// A command can select one message by the number of its trace record. That number is valid only in the same run.
#pragma once

#include <utility>
#include <variant>

#include "engine/trace/command/command.h"

namespace qs::scenario {

/// Makes a command for one message apply to the first such message on its link. Returns false if it is not for one.
inline bool forgetRecordNumber(command::Command& command) {
    return std::visit(
        [](auto& each) {
            if constexpr (requires { each.messages.sentSeq; }) return std::exchange(each.messages.sentSeq, 0) != 0;
            return false;
        },
        static_cast<command::CommandVariant&>(command));
}

}  // namespace qs::scenario
