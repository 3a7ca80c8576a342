// The interface for classes that build view state from trace records.
#pragma once

#include "engine/trace/record/checkpoint.h"

namespace qs::analysis {

/// A projection builds view state by applying each trace record of a run once, in order. Dependencies, such as the
/// trace tables or other projections, are passed to its constructor. TraceIndex defines the order in which projections
/// receive each record. When the records in memory are replaced, it assigns a new value to each projection.
class Projection {
public:
    virtual ~Projection() = default;

    /// Applies the next record. Requires: the trace tables contain the entries that the record refers to.
    virtual void apply(const trace::Record& record) = 0;
    /// Called after the retained records of a checkpoint have been applied, to restore the rest of its state.
    virtual void restore(const trace::Checkpoint&) {}
};

}  // namespace qs::analysis
