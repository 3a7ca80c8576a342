// The operations of a multi or multiRead, as the text that ClientCall::path stores for it. Each operation is a line
// with its opcode name and its path, such as "create /a". The transaction of a failed multi contains no paths, so this
// text is the only record of what the client asked for.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "engine/base/request_fault.h"

namespace qs::trace {

/// Returns true for the opcodes of multi and multiRead.
bool hasOperations(std::int32_t opcode);
void appendOperation(std::string& operations, std::int32_t opcode, std::string_view path);
/// Returns the first few operations on one line, as in "create /a; setData /b; ...".
std::string summarizeOperations(std::string_view operations);
/// Describes the request of a ClientCall, whose path is `text`.
RequestPattern describeRequest(std::int32_t opcode, std::string_view text);

}  // namespace qs::trace
