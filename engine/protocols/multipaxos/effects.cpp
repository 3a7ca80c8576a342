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

std::vector<DurableOp> DurableState::operations() const {
    std::vector<SaveVote> sorted;
    sorted.reserve(votes.size());
    for (const auto& [slot, vote] : votes)
        sorted.push_back({slot, vote});
    std::ranges::stable_sort(sorted, {}, [](const SaveVote& saved) { return saved.vote.ballot; });
    std::vector<DurableOp> out(sorted.begin(), sorted.end());
    if (promised > (sorted.empty() ? Ballot{} : sorted.back().vote.ballot)) out.emplace_back(SavePromise{promised});
    out.emplace_back(SaveBootNumber{boot});
    return out;
}

std::optional<trace::EmittedEvent> describeDurable(const DurableOp& op) {
    if (const auto* promise = std::get_if<SavePromise>(&op)) return {{trace::BallotPromised{promise->ballot}}};
    const auto* saved = std::get_if<SaveVote>(&op);
    if (!saved) return std::nullopt;
    const auto& [ballot, entry] = saved->vote;
    return {{trace::SlotAccepted{ballot, saved->slot, entry->fingerprint(), {}}, nullptr, entry->label()}};
}

}  // namespace qs::multipaxos
