// Damage to disks in a campaign. A single fault outside the fault model (verification.md 3) can lose committed
// transactions. So at most one replica of a run gets such a fault, and only while every other replica durably holds the
// same transactions and epochs. Rot that the next start detects is inside the model: the replica stays away for good.
// Rot is spread so that a quorum keeps undamaged disks and each record keeps an undamaged copy.
#pragma once

#include <string>
#include <vector>

#include "engine/base/membership.h"
#include "engine/base/rng.h"
#include "engine/invariants/durable_logs.h"

namespace qs::campaign {

class OutOfModelFaults {
public:
    explicit OutOfModelFaults(Membership membership) : m_membership(std::move(membership)) {}

    void observe(const trace::Record& record, const trace::Tables& tables);
    /// Commands of a randomly drawn disk fault, to execute at this very moment; empty: it is not possible now. A disk
    /// that skips syncs takes two calls: the first makes it skip them, and a later one switches its computer off. A
    /// `kill` of a dead node is refused, which does no harm.
    std::vector<std::string> draw(const trace::Tables& tables, Rng& rng);
    /// Whether a disk skips syncs. Then only commands from draw() may switch a computer off.
    bool isIgnoringFsync() const { return static_cast<bool>(m_ignoringFsync); }
    /// Number of faults outside the fault model so far.
    std::uint64_t outOfModelCount() const { return m_outOfModelCount; }

private:
    bool othersHaveAllDataOf(NodeId node, const trace::Tables& tables) const;
    bool hasQuorumWithout(NodeSet nodes) const;
    std::vector<std::string> loseDisk(NodeId node, Rng& rng);
    std::vector<std::string> corruptRecord(NodeId node, const trace::Tables& tables, Rng& rng);

    Membership m_membership;
    check::DurableLogs m_disks;
    trace::TxnRef m_committed;  ///< the last committed transaction
    NodeSet m_damaged;          ///< nodes whose disks were damaged
    NodeId m_ignoringFsync;
    std::uint64_t m_outOfModelCount = 0;
};

}  // namespace qs::campaign
