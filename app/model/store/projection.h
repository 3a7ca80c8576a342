// The interface for classes that build view state from trace records.
#pragma once

#include "engine/trace/record/record.h"

namespace qs::app {

/// A projection receives each record of a run once, in order. Its constructor takes whatever else it reads, such as the
/// trace tables or another projection. TraceIndex defines the order in which projections receive a record.
class Projection {
public:
    virtual ~Projection() = default;

    /// Applies the next record. Requires: the trace tables contain the entries that the record refers to.
    virtual void apply(const trace::Record& record) = 0;
    /// Allows the projection to discard its history of the records before `seq`. By default, all history is kept.
    virtual void dropBefore(std::uint64_t /*seq*/) {}
};

}  // namespace qs::app
