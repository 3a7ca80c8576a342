// Owns a backend and its thread. The destructor stops the backend and joins the thread, so no thread or socket outlives
// the handle.
#pragma once

#include <QThread>
#include <memory>
#include <type_traits>

#include "app/backend/api/backend.h"

namespace qs::backend {

class BackendHandle {
public:
    /// Moves the backend to its own thread. Connect to its signals before calling start().
    explicit BackendHandle(std::unique_ptr<Backend> backend);
    ~BackendHandle();
    BackendHandle(const BackendHandle&) = delete;
    BackendHandle& operator=(const BackendHandle&) = delete;

    /// Use the backend directly only to connect signals and to call its thread-safe functions.
    Backend& backend() { return *m_backend; }
    const Backend& backend() const { return *m_backend; }

    /// Queues a call on the backend's thread, as in `call(&TimeControl::setSpeed, speed)`. Does nothing if the backend
    /// does not implement the interface.
    template <class Interface, class... Parameters>
    void call(void (Interface::*method)(Parameters...), const std::decay_t<Parameters>&... arguments) {
        if (auto* target = dynamic_cast<Interface*>(m_backend.get()))
            m_backend->post([target, method, arguments...] { (target->*method)(arguments...); });
    }

    void start() { call(&Backend::start); }
    /// Stops the backend and joins its thread. Signals that are still queued, including batches, are delivered later.
    void stop();
    void execute(const command::Command& command, trace::CommandSource source);

private:
    QThread m_thread;
    std::unique_ptr<Backend> m_backend;        ///< lives on m_thread while the thread runs
    std::unique_ptr<QObject> m_acquireFilter;  ///< calls handoff::acquireFence() on the main thread
};

}  // namespace qs::backend
