#include "engine/protocols/request_log/client_gateway.h"

#include <utility>

namespace qs::request_log {

void ClientGateway::add(ClientRequest request) {
    ++m_lastRequest.number;
    request.id = m_lastRequest;
    m_forwarder.add(makeRequest(std::move(request)));
}

bool ClientGateway::dropExecuted(const ReplicatedState& state) {
    const RequestId executed = state.lastRequestOf(m_lastRequest.server);
    m_forwarder.onExecuted(executed);

    // If the disk was replaced, the log knows a boot number that this peer has forgotten. Requests with that number
    // would be skipped as duplicates. (P-11)
    const bool hasUsedBoot = m_lastRequest.number > 0;
    const bool isBootTaken = !hasUsedBoot && executed.boot >= m_lastRequest.boot;
    if (isBootTaken) m_lastRequest.boot = executed.boot + 1;
    return isBootTaken;
}

}  // namespace qs::request_log
