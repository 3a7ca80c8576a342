// The label of a client's process, by which users and commands tell apart the processes of one program.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace qs::command {

/// Returns "A" for number 1, "Z" for 26, "AA" for 27, and so on. A process without a number is labeled by its ID, as in
/// "P8812". Returns an empty string if both are 0.
std::string processLabel(std::uint32_t number, std::int64_t processId = 0);
/// Returns the number of a label of one to six capital letters, or 0 for any other word.
std::uint32_t processNumberOf(std::string_view label);

}  // namespace qs::command
