// Work on a thread of the pool, for results that take longer than a key may take.
#pragma once

#include <QFuture>
#include <QPromise>
#include <QThreadPool>
#include <memory>

namespace qs::app {

/// Requires: `work` owns all that it reads.
template <class Work>
auto runAside(Work work) {
    const auto promise = std::make_shared<QPromise<decltype(work())>>();
    promise->start();
    QThreadPool::globalInstance()->start([promise, work = std::move(work)] {
        promise->addResult(work());
        promise->finish();
    });
    return promise->future();
}

/// Destroys a value that has very many parts.
template <class Value>
void freeAside(Value value) {
    QThreadPool::globalInstance()->start([kept = std::make_shared<Value>(std::move(value))] {});
}

}  // namespace qs::app
