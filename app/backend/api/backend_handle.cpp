#include "app/backend/api/backend_handle.h"

#include <QCoreApplication>
#include <QEvent>
#include <mutex>

#include "app/common/handoff.h"

namespace qs::backend {

namespace {

/// Calls handoff::acquireFence() before each queued call that the main thread receives.
class AcquireFilter : public QObject {
public:
    bool eventFilter(QObject*, QEvent* event) override {
        if (event->type() == QEvent::MetaCall) handoff::acquireFence();
        return false;
    }
};

/// Calls handoff::releaseFence() whenever one of the signals is emitted. Must be called before anything else is
/// connected to the signals, because slots run in connection order.
template <typename... Signals>
void releaseOnEmit(auto& sender, Signals... each) {
    (QObject::connect(
         &sender, each, &sender, [] { handoff::releaseFence(); }, Qt::DirectConnection),
     ...);
}

}  // namespace

BackendHandle::BackendHandle(std::unique_ptr<Backend> backend)
    : m_backend(std::move(backend)), m_acquireFilter(std::make_unique<AcquireFilter>()) {
    // batchReady is not listed here, because Backend::emitBatch() already calls handoff::releaseFence() for each batch.
    releaseOnEmit(*m_backend, &Backend::commandFinished, &Backend::statusReported, &Backend::endpointsChanged,
                  &Backend::clientsChanged, &Backend::leaderChanged, &Backend::rateMeasured, &Backend::startFailed,
                  &Backend::failed, &Backend::messageLogged, &Backend::recordingOpened);
    releaseOnEmit(m_backend->timeSignals, &TimeSignals::speedChanged, &TimeSignals::goalReached);
    releaseOnEmit(m_backend->scenarioSignals, &ScenarioSignals::scenarioInterrupted, &ScenarioSignals::lessonAdvanced,
                  &ScenarioSignals::lessonLeft);
    releaseOnEmit(m_backend->runSignals, &RunSignals::runScenarioReady, &RunSignals::runReplaced,
                  &RunSignals::runNotReplaced);
    releaseOnEmit(m_backend->serverSignals, &ServerSignals::usageMeasured);

    QCoreApplication::instance()->installEventFilter(m_acquireFilter.get());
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

    // post() wakes the thread's event dispatcher last. The thread destroys that dispatcher when it exits, so it must
    // not exit before post() has returned.
    std::mutex postMutex;
    std::unique_lock posting(postMutex);
    m_backend->post([backend = m_backend.get(), &postMutex] {
        backend->stop();
        { const std::lock_guard waitForPost(postMutex); }
        QThread::currentThread()->quit();
        handoff::releaseFence();
    });

    posting.unlock();
    m_thread.wait();
    handoff::acquireFence();
}

void BackendHandle::execute(const command::Command& command, trace::CommandSource source) {
    call(&Backend::execute, command, source);
}

}  // namespace qs::backend

#include "moc_backend.cpp"
