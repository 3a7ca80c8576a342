#include "engine/invariants/slot_history.h"

#include <algorithm>

#include "engine/base/containers.h"

namespace qs::invariants {

void SlotHistory::advance(const trace::Record& record) {
    if (record.seq <= m_seenSeq) return;
    m_seenSeq = record.seq;
    if (const auto* proposed = trace::as<trace::SlotProposed>(record)) {
        findOrAdd(proposed->slot, proposed->ballot, proposed->entry);
        if (m_slots.size() > RetainedSlots) m_slots.erase(m_firstSlot++);
    } else if (const auto* accepted = trace::as<trace::SlotAccepted>(record)) {
        if (Proposal* proposal = findOrAdd(accepted->slot, accepted->ballot, accepted->entry)) {
            proposal->acceptors.insert(record.node);
            proposal->holders.insert(record.node);
        }
        promise(record.node, accepted->ballot);
    } else if (const auto* promised = trace::as<trace::BallotPromised>(record)) {
        promise(record.node, promised->ballot);
    } else if (trace::as<trace::DiskLost>(record)) {
        loseDisk(record.node);
    } else if (const auto* read = trace::as<trace::DiskRead>(record)) {
        // The trace of a real cluster can begin with snapshots, whose slots were chosen by votes that it never saw.
        const std::uint64_t last = read->snapshot.value;
        if (!isRetained(last) || std::ranges::any_of(proposalsIn(last), [&](const Proposal& p) { return isChosen(p); }))
            return;
        m_firstSlot = last + 1;
        const PersistentMap<std::uint64_t, Proposals> before = m_slots;
        before.forEach([&](std::uint64_t slot, const Proposals&) {
            if (slot <= last) m_slots.erase(slot);
        });
    }
}

void SlotHistory::promise(NodeId node, Ballot ballot) {
    Promise& known = m_promises[node];
    known.highest = std::max(known.highest, ballot);
    known.onDisk = std::max(known.onDisk, ballot);
}

/// What the node helped to choose stays chosen, so that P-01 and P-06 still detect a write that is really lost.
void SlotHistory::loseDisk(NodeId node) {
    m_promises[node].onDisk = {};
    const PersistentMap<std::uint64_t, Proposals> before = m_slots;
    before.forEach([&](std::uint64_t slot, const Proposals&) {
        for (Proposal& proposal : *m_slots.findForWrite(slot))
            proposal.holders.erase(node);
    });
}

/// Returns null if the slot is no longer retained.
SlotHistory::Proposal* SlotHistory::findOrAdd(std::uint64_t slot, Ballot ballot, std::uint64_t entry) {
    if (!isRetained(slot)) return nullptr;
    Proposals* proposals = m_slots.findForWrite(slot);
    if (!proposals) proposals = &m_slots.insertNew(slot, {});
    const auto known =
        std::ranges::find_if(*proposals, [&](const Proposal& p) { return p.ballot == ballot && p.entry == entry; });
    return known != proposals->end() ? &*known : &proposals->emplace_back(Proposal{ballot, entry});
}

const SlotHistory::Proposals& SlotHistory::proposalsIn(std::uint64_t slot) const {
    static const Proposals none;
    const Proposals* found = m_slots.find(slot);
    return found ? *found : none;
}

Ballot SlotHistory::promiseOf(NodeId node) const {
    auto* found = findValue(m_promises, node);
    return found ? found->onDisk : Ballot{};
}

NodeSet SlotHistory::promisersOf(Ballot ballot) const {
    NodeSet out;
    for (const auto& [node, promised] : m_promises)
        if (promised.highest >= ballot) out.insert(node);
    return out;
}

std::size_t SlotHistory::voteCountOf(NodeId node, std::uint64_t first, Ballot ballot) const {
    std::size_t out = 0;
    m_slots.forEachFrom(first, [&](std::uint64_t, const Proposals& proposals) {
        const auto isVote = [&](const Proposal& p) { return p.ballot < ballot && p.holders.contains(node); };
        if (std::ranges::any_of(proposals, isVote)) ++out;
        return true;
    });
    return out;
}

}  // namespace qs::invariants
