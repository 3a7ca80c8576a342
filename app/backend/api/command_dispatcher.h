// Lets several callers share one ensemble: each answer goes to the caller that asked. Lives on the thread of the
// callers.
#pragma once

#include <QObject>
#include <QQueue>
#include <functional>

#include "app/backend/api/backend_handle.h"

namespace qs::app {

class CommandDispatcher : public QObject {
public:
    /// Requires: `ensemble` outlives this object, and gets all its commands and status requests from this object.
    explicit CommandDispatcher(BackendHandle& backend);

    using ResponseCallback = std::function<void(bool ok, const Text& text)>;
    void execute(const command::Command& command, trace::CommandSource source, ResponseCallback callback);
    void reportStatus(ResponseCallback callback);

private:
    void dispatchResponse(bool ok, const Text& text);

    BackendHandle& m_backend;
    QQueue<ResponseCallback> m_pending;  ///< callers without an answer yet, in the order of their questions
};

}  // namespace qs::app
