#include "engine/trace/record/multi_operations.h"

#include "engine/trace/record/record.h"

namespace qs::trace {

bool hasOperations(std::int32_t opcode) {
    constexpr std::int32_t Multi = 14;
    constexpr std::int32_t MultiRead = 22;
    return opcode == Multi || opcode == MultiRead;
}

void appendOperation(std::string& operations, std::int32_t opcode, std::string_view path) {
    if (!operations.empty()) operations += '\n';
    operations += opcodeName(opcode) + ' ';
    for (const char c : path)
        operations += c == '\n' ? '?' : c;  // Only an invalid path contains a line break.
}

std::string summarizeOperations(std::string_view operations) {
    constexpr int MaxListed = 8;
    std::string out;
    for (int i = 0; i < MaxListed; ++i) {
        const std::size_t end = operations.find('\n');
        out += operations.substr(0, end);
        if (end == std::string_view::npos) return out;
        out += "; ";
        operations.remove_prefix(end + 1);
    }
    return out + "...";
}

RequestPattern describeRequest(std::int32_t opcode, std::string_view text) {
    std::string operation = opcodeName(opcode);
    for (const char* basic : {"create", "getChildren"})
        if (operation.starts_with(basic)) operation = basic;
    if (hasOperations(opcode)) text = text.substr(0, text.find('\n')).substr(text.find(' ') + 1);
    return {operation, text.empty() ? "/" : std::string(text)};
}

}  // namespace qs::trace
