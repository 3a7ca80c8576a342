// The interface for classes that fold trace records into state.
#pragma once

#include "engine/trace/record/checkpoint.h"
#include "engine/trace/record/tables.h"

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

/// Makes a projection of an account that gets the tables with each record. Both must outlive this object.
template <class Account>
class ProjectionOf final : public Projection {
public:
    ProjectionOf(Account& account, const trace::Tables& tables) : m_account(account), m_tables(tables) {}

    void apply(const trace::Record& record) override { m_account.apply(record, m_tables); }
    void restore(const trace::Checkpoint& checkpoint) override { m_account.finishRestore(checkpoint, m_tables); }

private:
    Account& m_account;
    const trace::Tables& m_tables;
};

}  // namespace qs::analysis
