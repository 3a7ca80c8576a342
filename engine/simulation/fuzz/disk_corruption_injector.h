// Injects disk corruption during a fuzz run. A single fault outside the fault model (verification.md 3) can lose
// committed transactions. At most one replica per run therefore gets such a fault, and only while every other replica
// has persisted the same transactions and epochs.
//
// Corruption that is detected at startup is within the fault model, and the replica stays down permanently. Such
// corruption is injected only if a quorum still has intact disks and every record still has an intact copy.
#pragma once

#include <string>
#include <vector>

#include "engine/base/membership.h"
#include "engine/base/rng.h"
#include "engine/invariants/durable_logs.h"

namespace qs::fuzz {

class DiskCorruptionInjector {
public:
    explicit DiskCorruptionInjector(Membership membership) : m_membership(std::move(membership)) {}

    void observe(const trace::Record& record, const trace::Tables& tables);
    /// Returns the commands for a random disk fault, or an empty list if no fault is safe now. The caller must execute
    /// the commands immediately. They may include a `kill` of a node that is already down, which the simulator
    /// harmlessly rejects.
    ///
    /// The fault that ignores fsync takes two calls: the first call enables the fault, and a later call powers the
    /// machine off.
    std::vector<std::string> drawCommands(const trace::Tables& tables, Rng& rng);
    /// Returns true while a disk ignores fsync. During that time, only commands from drawCommands() may power off a
    /// machine.
    bool isIgnoringFsync() const { return static_cast<bool>(m_ignoringFsync); }
    /// Number of faults outside the fault model so far.
    std::uint64_t outOfModelFaultCount() const { return m_outOfModelCount; }

private:
    bool othersHaveAllDataOf(NodeId node, const trace::Tables& tables) const;
    bool hasQuorumWithout(NodeSet nodes) const;
    std::vector<std::string> loseDisk(NodeId node, Rng& rng);
    std::vector<std::string> corruptRecord(NodeId node, const trace::Tables& tables, Rng& rng);

    Membership m_membership;
    invariants::DurableLogs m_disks;
    trace::TxnRef m_committed;  ///< The last committed transaction.
    NodeSet m_damaged;          ///< The nodes whose disks were damaged.
    NodeId m_ignoringFsync;
    std::uint64_t m_outOfModelCount = 0;
};

}  // namespace qs::fuzz
