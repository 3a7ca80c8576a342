// Indexes the intervals during which each node and link fault was active, and owns the histories of roles and of client
// faults. Queries take a sequence number, so views can look up the state at any record without replaying the trace.
#pragma once

#include <map>
#include <optional>
#include <tuple>
#include <vector>

#include "app/model/store/record_store.h"
#include "engine/analysis/client_fault_history.h"
#include "engine/analysis/projection.h"
#include "engine/analysis/role_history.h"
#include "engine/base/membership.h"
#include "engine/trace/command/command.h"
#include "engine/trace/record/active_faults.h"

namespace qs::model {

/// An interval during which a node or link fault was active.
struct FaultSpan {
    FaultKind kind;              ///< A fault that is not a part of a group.
    NodeId from;                 ///< The faulty node, or the sender of the faulty link.
    NodeId to;                   ///< The receiver of the faulty link, or null for a node fault.
    std::uint64_t beginSeq = 0;  ///< Sequence number of the record that started the fault.
    /// Sequence number of the record that ended the fault, or 0 if there is none. A link stall can end at `endAt`
    /// without a record.
    std::uint64_t endSeq = 0;
    VirtualTime beginAt;
    VirtualTime endAt = VirtualTime::never();
    /// Sequence number of the record from which the GUI shows this interval as a fault. It normally equals `beginSeq`.
    /// It is 0 while a scenario holds messages only to show them one at a time. It is set once a command from outside
    /// the scenario changes which messages are held on the link.
    std::uint64_t injectedSeq = 0;
};

class IntervalIndex final : public analysis::Projection {
public:
    IntervalIndex(const RecordStore& records, const Membership& membership);

    void apply(const trace::Record& r) override;

    /// Returns all node and link faults, ordered by `beginSeq`.
    const std::vector<FaultSpan>& faults() const { return m_faults; }
    /// Returns the faults whose `beginSeq`, `injectedSeq` or `endSeq` is `seq`, in the order in which that record
    /// changed them.
    std::vector<FaultSpan> faultsChangedBy(std::uint64_t seq) const;
    /// Returns the last fault of this kind and location that began at or before record `seq`, or nullptr. The fault may
    /// have ended.
    const FaultSpan* lastFault(FaultKind kind, NodeId from, NodeId to, std::uint64_t seq) const;
    bool isCut(NodeId from, NodeId to, std::uint64_t seq) const;

    const analysis::RoleHistory& roles() const { return m_roles; }
    const analysis::ClientFaultHistory& clientFaults() const { return m_clientFaults; }

private:
    void endFaultsOfRemovedNode(const trace::Record& r);
    void applyFault(const trace::Record& r, const trace::FaultChanged& e);
    /// Begins a fault unless it is active already. `until` is the end of a new fault, if it is known in advance.
    void beginFault(const trace::Record& r, FaultKind kind, NodeId from, NodeId to = {},
                    VirtualTime until = VirtualTime::never());
    /// Ends a fault if it is active.
    void endFault(const trace::Record& r, FaultKind kind, NodeId from, NodeId to = {});

    const RecordStore* m_records;
    trace::ActiveFaults m_active;
    std::vector<FaultSpan> m_faults;
    /// Ascending indices into m_faults, keyed by fault kind and location. Only the last fault in each list can be
    /// active.
    std::map<std::tuple<FaultKind, NodeId, NodeId>, std::vector<std::size_t>> m_byLocation;
    /// Indices into m_faults, keyed by the sequence number of the record that changed the fault.
    std::multimap<std::uint64_t, std::size_t> m_changedBy;
    analysis::RoleHistory m_roles;
    analysis::ClientFaultHistory m_clientFaults;
};

/// Returns whether the record was caused by a command that renames a client. Such a command transfers the client's
/// faults to the new name.
bool isCausedByRename(const trace::Record& r, const RecordStore& records);

/// Returns the ResetClient or CloseClientConnection command in the record. Returns null for any other record, or if
/// an external client closed its own connection.
const command::Command* connectionResetOf(const trace::Record& r, const trace::Tables& tables);

}  // namespace qs::model
