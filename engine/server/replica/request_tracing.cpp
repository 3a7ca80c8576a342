#include "engine/server/replica/request_tracing.h"

#include "engine/trace/record/multi_operations.h"

namespace qs::replica {

bool shouldTrace(trace::TraceLevel level, const codec::Request& request, bool forwarded) {
    if (level == trace::TraceLevel::Protocol) return forwarded || codec::changesClientState(request);
    if (level == trace::TraceLevel::Full) return !std::holds_alternative<codec::PingRequest>(request);
    return false;
}

/// A multi or multiRead has no single path, so its text lists the opcode and path of each operation.
std::string tracedPathOf(const codec::Request& request) {
    std::string out(codec::pathOf(request));

    if (const auto* multi = std::get_if<tree::MultiRequest>(&request)) {
        for (const tree::MultiRequest::Part& part : multi->parts) {
            const auto append = [&](const auto& write) {
                trace::appendOperation(out, codec::opcodeOf(part), write.path);
            };
            std::visit(append, part);
        }
    } else if (const auto* multiRead = std::get_if<codec::MultiReadRequest>(&request)) {
        const auto append = [&](const auto& read) {
            trace::appendOperation(out, codec::opcodeOf(codec::Request(read)), read.path);
        };
        for (const codec::MultiReadRequest::Part& part : multiRead->parts)
            std::visit(append, part);
    }
    return out;
}

}  // namespace qs::replica
