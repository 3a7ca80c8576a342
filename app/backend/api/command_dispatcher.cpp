#include "app/backend/api/command_dispatcher.h"

#include <utility>

namespace qs::backend {

CommandDispatcher::CommandDispatcher(BackendHandle& backend) : m_backend(backend) {
    connect(&backend.backend(), &Backend::commandFinished, this,
            [this](const trace::CommandPtr&, bool ok, const Text& text) { dispatchResponse(ok, text); });
    connect(&backend.backend(), &Backend::statusReported, this,
            [this](const QString& text) { dispatchResponse(true, text.toStdString()); });
}

void CommandDispatcher::execute(const command::Command& command, trace::CommandSource source,
                                ResponseCallback callback) {
    m_pending.append(std::move(callback));
    m_backend.execute(command, source);
}

void CommandDispatcher::reportStatus(ResponseCallback callback) {
    m_pending.append(std::move(callback));
    m_backend.call(&Backend::reportStatus);
}

void CommandDispatcher::awaitServers(ResponseCallback callback) {
    m_pending.append(std::move(callback));
    m_backend.call(&RunControl::awaitServers);
}

void CommandDispatcher::dispatchResponse(bool ok, const Text& text) {
    if (m_pending.isEmpty()) return;
    if (const ResponseCallback callback = m_pending.dequeue()) callback(ok, text);
}

}  // namespace qs::backend
