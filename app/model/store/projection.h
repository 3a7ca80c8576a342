// The interface for classes that build view state from trace records.
#pragma once

#include "engine/trace/record/record.h"

namespace qs::app {

/// A projection builds view state by applying each trace record of a run once, in order. Dependencies, such as the
/// trace tables or other projections, are passed to its constructor. TraceIndex defines the order in which projections
/// receive each record.
class Projection {
public:
    virtual ~Projection() = default;

    /// Applies the next record. Requires: the trace tables contain the entries that the record refers to.
    virtual void apply(const trace::Record& record) = 0;
    /// Allows the projection to discard its history of the records before `seq`. By default, all history is kept.
    virtual void dropBefore(std::uint64_t /*seq*/) {}
};

}  // namespace qs::app
