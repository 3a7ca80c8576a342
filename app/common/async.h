// Helpers that move slow work to the thread pool, so that it does not block the UI.
#pragma once

#include <QFuture>
#include <QPromise>
#include <QThreadPool>
#include <functional>
#include <memory>

#include "app/common/handoff.h"

namespace qs {

/// Runs `task` on the global thread pool.
template <class Task>
void startTask(Task task) {
    std::function<void()> run = [task = std::move(task)] {
        handoff::acquireFence();
        task();
    };
    handoff::releaseFence();
    QThreadPool::globalInstance()->start(std::move(run));
}

/// Runs `work` in the thread pool and returns a future for its result. `work` must own all data that it reads.
template <class Work>
auto runAsync(Work work) {
    const auto promise = std::make_shared<QPromise<decltype(work())>>();
    promise->start();
    startTask([promise, work = std::move(work)] {
        promise->addResult(work());
        promise->finish();
    });
    return promise->future();
}

/// Destroys a large value in the thread pool.
template <class Value>
void destroyAsync(Value value) {
    startTask([owned = std::make_shared<Value>(std::move(value))] {});
}

}  // namespace qs
