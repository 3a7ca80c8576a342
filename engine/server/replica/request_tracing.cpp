#include "engine/server/replica/request_tracing.h"

#include "engine/trace/record/multi_operations.h"

namespace qs::replica {

bool shouldTrace(trace::TraceLevel level, const codec::Request& request, bool forwarded) {
    if (level == trace::TraceLevel::Protocol) return forwarded || codec::changesClientState(request);
    return level == trace::TraceLevel::Full && !std::holds_alternative<codec::PingRequest>(request);
}

std::string tracedPathOf(const codec::Request& request) {
    std::string out(codec::pathOf(request));
    if (const auto* multi = std::get_if<tree::MultiRequest>(&request)) {
        for (const tree::MultiRequest::Part& part : multi->parts)
            std::visit([&](const auto& each) { trace::appendOperation(out, codec::opcodeOf(part), each.path); }, part);
    } else if (const auto* reads = std::get_if<codec::MultiReadRequest>(&request)) {
        for (const codec::MultiReadRequest::Part& part : reads->parts)
            std::visit(
                [&](const auto& each) {
                    trace::appendOperation(out, codec::opcodeOf(codec::Request(each)), each.path);
                },
                part);
    }
    return out;
}

}  // namespace qs::replica
