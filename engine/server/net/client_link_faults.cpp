#include "engine/server/net/client_link_faults.h"

#include <algorithm>

#include "engine/base/containers.h"

namespace qs::server {

namespace {

void applyClientFault(const control::SetClientFault& command, Stream& stream) {
    stream.setReadDelay(std::chrono::microseconds(command.delay.us));
    stream.setWriteDelay(std::chrono::microseconds(command.delay.us));
    stream.setLinkCut(command.isCut);
}

}  // namespace

std::vector<StreamPtr> ClientLinkFaults::set(const control::SetClientFault& command, const StreamPtr& current) {
    Fault& fault = m_faults[command.session];
    fault.command = command;
    if (current) attach(command.session, current);
    std::erase_if(fault.streams, [](const auto& each) { return each.expired(); });

    std::vector<StreamPtr> affected;
    for (const auto& each : fault.streams) {
        const StreamPtr stream = each.lock();
        if (!stream) continue;

        applyClientFault(command, *stream);
        affected.push_back(stream);
    }

    const bool isCleared = !command.isCut && command.delay.us == 0;
    if (isCleared) m_faults.erase(command.session);
    return affected;
}

const control::SetClientFault* ClientLinkFaults::attach(SessionId session, const StreamPtr& stream) {
    auto* found = findValue(m_faults, session);
    if (!found) return nullptr;
    Fault& fault = *found;

    const bool isAttached = std::ranges::any_of(fault.streams, [&](const auto& each) { return each.lock() == stream; });
    if (!isAttached) {
        fault.streams.push_back(stream);
        applyClientFault(fault.command, *stream);
    }
    return &fault.command;
}

}  // namespace qs::server
