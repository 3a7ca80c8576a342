// Holds the latest result of a computation whose input keeps changing. Slow tasks run in the thread pool, one at a
// time. Of the tasks submitted in the meantime, only the last one runs.
#pragma once

#include <QFutureWatcher>
#include <functional>
#include <optional>
#include <utility>

#include "app/common/async.h"

namespace qs::views {

template <class Value>
class LatestAsyncResult {
public:
    /// `changed` is called whenever result() changes.
    explicit LatestAsyncResult(std::function<void()> changed) : m_changed(std::move(changed)) {
        QObject::connect(&m_work, &QFutureWatcherBase::finished, &m_work, [this] { finish(); });
    }
    ~LatestAsyncResult() { clear(); }
    Q_DISABLE_COPY_MOVE(LatestAsyncResult)

    /// Runs `work` synchronously unless `isSlow` is true. `work` must own all data that it reads.
    void submit(bool isSlow, std::function<Value()> work) {
        if (!isSlow) {
            clear();
            return replace(work());
        }
        m_pending = std::move(work);
        if (!m_isWorking) startPending();
    }
    /// Discards the result and any work in progress.
    void clear() {
        m_pending = nullptr;
        m_isWanted = false;
        if (m_result) destroyAsync(std::exchange(m_result, std::nullopt));
    }
    const std::optional<Value>& result() const { return m_result; }
    /// Moves the result out of this object. A result must be available.
    Value takeResult() { return *std::exchange(m_result, std::nullopt); }

private:
    void startPending() {
        m_isWorking = m_isWanted = true;
        m_work.setFuture(runAsync([work = std::exchange(m_pending, nullptr)]() -> std::shared_ptr<void> {
            return std::make_shared<Value>(work());
        }));
    }
    void finish() {
        m_isWorking = false;
        Value value = std::move(*std::static_pointer_cast<Value>(m_work.result()));
        const bool isWanted = std::exchange(m_isWanted, false);
        if (m_pending) startPending();
        if (isWanted) {
            replace(std::move(value));
        } else {
            destroyAsync(std::move(value));
        }
    }
    void replace(Value value) {
        if (m_result) destroyAsync(std::move(*m_result));
        m_result = std::move(value);
        m_changed();
    }

    std::function<void()> m_changed;
    std::optional<Value> m_result;
    std::function<Value()> m_pending;  ///< The task to run after m_work finishes, or null.
    /// Watches the running task, which returns a pointer through which its result is moved out. QFuture::takeResult()
    /// cannot be used, because it resets the future, and the promise would then finish the future a second time. The
    /// pointer is untyped so that all value types share one instantiation of QFuture.
    QFutureWatcher<std::shared_ptr<void>> m_work;
    bool m_isWorking = false;
    bool m_isWanted = false;  ///< True if m_work is running and clear() has not been called since it started.
};

}  // namespace qs::views
