// The result of work whose input goes on changing. Long work is done on a thread of the pool, one piece at a time; of
// those that are asked for meanwhile, only the last one follows.
#pragma once

#include <QFutureWatcher>
#include <functional>
#include <optional>
#include <utility>

#include "app/views/znodes/editor/async.h"

namespace qs::app {

template <class Value>
class LatestAsyncResult {
public:
    /// `changed` is called when result() is new.
    explicit LatestAsyncResult(std::function<void()> changed) : m_changed(std::move(changed)) {
        QObject::connect(&m_work, &QFutureWatcherBase::finished, &m_work, [this] { finish(); });
    }
    ~LatestAsyncResult() { clear(); }
    Q_DISABLE_COPY_MOVE(LatestAsyncResult)

    /// Does the work at once unless it `isSlow`. Requires: `work` owns all that it reads.
    void submit(bool isSlow, std::function<Value()> work) {
        if (!isSlow) {
            clear();
            return replace(work());
        }
        m_pending = std::move(work);
        if (!m_isWorking) startPending();
    }
    /// Forgets the result, and the work that is under way.
    void clear() {
        m_pending = nullptr;
        m_isWanted = false;
        if (m_result) destroyAsync(std::exchange(m_result, std::nullopt));
    }
    /// Whether a newer result is to come.
    bool isBusy() const { return m_isWanted || m_pending; }
    const std::optional<Value>& result() const { return m_result; }
    /// Requires: there is a result().
    Value take() { return *std::exchange(m_result, std::nullopt); }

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
        isWanted ? replace(std::move(value)) : destroyAsync(std::move(value));
    }
    void replace(Value value) {
        if (m_result) destroyAsync(std::move(*m_result));
        m_result = std::move(value);
        m_changed();
    }

    std::function<void()> m_changed;
    std::optional<Value> m_result;
    std::function<Value()> m_pending;  ///< waits for the end of m_work; null: nothing does
    /// The result is moved out through the pointer. QFuture::takeResult() would reset the future, which its promise
    /// then finishes a second time. The pointer is untyped so that all values share one instantiation of QFuture.
    QFutureWatcher<std::shared_ptr<void>> m_work;
    bool m_isWorking = false;
    bool m_isWanted = false;  ///< m_work is under way, and no clear() came after its beginning
};

}  // namespace qs::app
