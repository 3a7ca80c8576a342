// The consumer's copy of a backend's trace. A simulator that starts a branch truncates it, so that the shared history
// does not have to be simulated and recorded again. All functions are called on the backend's thread.
#pragma once

#include "engine/trace/recording/recorder.h"

namespace qs::backend {

class TraceStore {
public:
    virtual ~TraceStore() = default;

    /// Returns the end of the batches that the backend has emitted so far.
    virtual trace::Recorder::Mark mark() const = 0;
    /// Begins a new run that shares the trace up to `shared`. Returns false and discards the whole trace if `shared` is
    /// null or that part is no longer stored.
    virtual bool beginRun(const trace::Recorder::Mark* shared) = 0;
};

}  // namespace qs::backend
