// Ghost state for Multi-Paxos: what every acceptor has on its disk, and therefore which entries are chosen.
#pragma once

#include <map>
#include <vector>

#include "engine/base/membership.h"
#include "engine/base/persistent_map.h"
#include "engine/trace/record/event_type_set.h"

namespace qs::invariants {

class SlotHistory {
public:
    /// One entry that was proposed in one ballot.
    struct Proposal {
        Ballot ballot;
        std::uint64_t entry = 0;
        NodeSet acceptors = {};  ///< The nodes that have persisted a vote for it.
        NodeSet holders = {};    ///< The acceptors that have not lost their disks since they voted.
    };
    using Proposals = std::vector<Proposal>;
    /// The history of older slots is discarded, so events in them are not checked.
    static constexpr std::uint64_t RetainedSlots = 65'536;

    static trace::EventTypeSet eventTypes() {
        return trace::EventTypeSet::of<trace::SlotProposed, trace::SlotAccepted, trace::BallotPromised, trace::DiskRead,
                                       trace::DiskLost>();
    }

    explicit SlotHistory(const Membership& membership) : m_membership(membership) {}
    /// Repeated calls with the same record do nothing, so several checkers can share one history.
    void advance(const trace::Record& record);

    const Membership& membership() const { return m_membership; }
    bool isRetained(std::uint64_t slot) const { return slot >= m_firstSlot; }
    const Proposals& proposalsIn(std::uint64_t slot) const;
    bool isChosen(const Proposal& proposal) const { return m_membership.isQuorum(proposal.acceptors); }
    /// Returns the highest ballot that the node has durably promised or voted in since it last lost its disk.
    Ballot promiseOf(NodeId node) const;
    /// Returns the voters whose promiseOf() has ever been at least `ballot`.
    NodeSet promisersOf(Ballot ballot) const;
    /// Returns the number of slots from `first` on in which the node's disk has a vote below `ballot`.
    std::size_t voteCountOf(NodeId node, std::uint64_t first, Ballot ballot) const;

private:
    void promise(NodeId node, Ballot ballot);
    void loseDisk(NodeId node);
    Proposal* findOrAdd(std::uint64_t slot, Ballot ballot, std::uint64_t entry);

    Membership m_membership;
    std::uint64_t m_seenSeq = 0;
    std::uint64_t m_firstSlot = 1;
    PersistentMap<std::uint64_t, Proposals> m_slots;
    struct Promise {
        Ballot highest;
        Ballot onDisk;  ///< Lower than `highest` only after the node has lost its disk.
    };
    std::map<NodeId, Promise> m_promises;
};

}  // namespace qs::invariants
