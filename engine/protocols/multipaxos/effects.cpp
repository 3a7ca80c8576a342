#include "engine/protocols/multipaxos/effects.h"

#include "engine/base/overload.h"

namespace qs::multipaxos {

void DurableState::apply(const DurableOp& op) {
    std::visit(overload{
                   [this](const SaveBootNumber& saved) { boot = saved.boot; },
                   [this](const SavePromise& saved) { promised = std::max(promised, saved.ballot); },
                   [this](const SaveVote& saved) {
                       promised = std::max(promised, saved.vote.ballot);
                       if (saved.slot >= snapshot.firstOpenSlot()) votes.insert_or_assign(saved.slot, saved.vote);
                   },
               },
               op);
}

void DurableState::compact(const ReplicatedState& later) {
    snapshot = later;
    votes.erase(votes.begin(), votes.lower_bound(snapshot.firstOpenSlot()));
}

}  // namespace qs::multipaxos
