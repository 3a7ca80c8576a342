// The interface for classes that fold trace records into state.
#pragma once

#include "engine/trace/record/checkpoint.h"

namespace qs::analysis {

/// A projection applies each trace record of a run once, in order. Dependencies, such as the trace tables or other
/// projections, are passed to its constructor. The owner of the projections defines the order in which they receive
/// each record. When the records in memory are replaced, the owner assigns a new value to each projection.
class Projection {
public:
    virtual ~Projection() = default;

    /// Applies the next record. Requires: the trace tables contain the entries that the record refers to.
    virtual void apply(const trace::Record& record) = 0;
    /// Called after the retained records of a checkpoint have been applied, to restore the rest of its state.
    virtual void restore(const trace::Checkpoint&) {}
};

}  // namespace qs::analysis
