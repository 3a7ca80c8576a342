#include "app/backend/api/backend_handle.h"

#include <QCoreApplication>
#include <QEvent>

#include "app/common/handoff.h"

namespace qs::app {

namespace {

/// Calls takeOver() before each queued call that the application's thread receives.
class TakesOver : public QObject {
public:
    bool eventFilter(QObject*, QEvent* event) override {
        if (event->type() == QEvent::MetaCall) handoff::takeOver();
        return false;
    }
};

/// Calls handOver() whenever one of the signals is emitted. Requires: nothing else is connected to them yet, because
/// slots run in the order of connection.
template <typename... Signals>
void handOverWith(Backend& backend, Signals... each) {
    (QObject::connect(
         &backend, each, &backend, [] { handoff::handOver(); }, Qt::DirectConnection),
     ...);
}

}  // namespace

BackendHandle::BackendHandle(std::unique_ptr<Backend> backend)
    : m_backend(std::move(backend)), m_takesOver(std::make_unique<TakesOver>()) {
    // The signal batchReady is left out, because Backend::sendUp() calls handOver() for each batch.
    handOverWith(*m_backend, &Backend::commandFinished, &Backend::statusReported, &Backend::endpointsChanged,
                 &Backend::clientsChanged, &Backend::leaderChanged, &Backend::speedChanged, &Backend::rateMeasured,
                 &Backend::usageMeasured, &Backend::goalReached, &Backend::runReported, &Backend::portsBusy,
                 &Backend::failed, &Backend::logged, &Backend::takenOver, &Backend::lessonMoved);
    QCoreApplication::instance()->installEventFilter(m_takesOver.get());
    m_thread.setObjectName(QStringLiteral("ensemble"));
    m_backend->moveToThread(&m_thread);
    m_thread.start();
}

BackendHandle::~BackendHandle() {
    stop();
}

void BackendHandle::stop() {
    if (!m_thread.isRunning()) return;
    m_thread.requestInterruption();  // Cancels a scenario that is in the middle of a long step.
    m_backend->post([backend = m_backend.get()] {
        backend->stop();
        QThread::currentThread()->quit();
        handoff::handOver();
    });
    m_thread.wait();
    handoff::takeOver();
}

void BackendHandle::execute(const command::Command& command, trace::CommandSource source) {
    call(&Backend::execute, command, source);
}

}  // namespace qs::app

#include "moc_backend.cpp"
