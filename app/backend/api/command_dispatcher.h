// Lets several callers share one backend by routing each response to the caller that sent the request. Lives on the
// callers' thread.
#pragma once

#include <QObject>
#include <QQueue>
#include <functional>

#include "app/backend/api/backend_handle.h"

namespace qs::backend {

class CommandDispatcher : public QObject {
public:
    /// `backend` must outlive the dispatcher. All commands and status requests must go through the dispatcher.
    explicit CommandDispatcher(BackendHandle& backend);

    /// An empty callback ignores the response.
    using ResponseCallback = std::function<void(bool ok, const Text& text)>;
    void execute(const command::Command& command, trace::CommandSource source, ResponseCallback callback = {});
    void reportStatus(ResponseCallback callback);
    /// See RunControl::awaitServers(). The backend must implement that interface.
    void awaitServers(ResponseCallback callback);
    /// Calls a method that emits one Backend::commandFinished(). The backend must implement the interface.
    template <class Interface, class Parameter>
    void call(void (Interface::*method)(Parameter), const std::decay_t<Parameter>& argument,
              const ResponseCallback& callback = {}) {
        m_pending.append(callback);
        m_backend.call(method, argument);
    }

private:
    void dispatchResponse(bool ok, const Text& text);

    BackendHandle& m_backend;
    QQueue<ResponseCallback> m_pending;  ///< callbacks of the pending requests, oldest first
};

}  // namespace qs::backend
