#include "engine/protocols/request_log/client_gateway.h"

namespace qs::request_log {

void ClientGateway::add(ClientRequest request) {
    ++m_lastRequest.number;
    request.id = m_lastRequest;
    m_forwarder.add(makeRequest(std::move(request)));
}

bool ClientGateway::dropExecuted(const ReplicatedState& state) {
    const RequestId executed = state.lastRequestOf(m_lastRequest.server);
    m_forwarder.onExecuted(executed);
    // If the disk was replaced, the log knows a boot number that this peer has forgotten.
    const bool isBootTaken = m_lastRequest.number == 0 && executed.boot >= m_lastRequest.boot;
    if (isBootTaken) m_lastRequest.boot = executed.boot + 1;
    return isBootTaken;
}

}  // namespace qs::request_log
