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

std::vector<DurableOp> DurableState::operationsSince(const DurableState& earlier) const {
    const overload isKnown{
        [&](const SaveVote& saved) {
            return saved.slot < earlier.snapshot.firstOpenSlot() || saved.vote.ballot <= earlier.ballotIn(saved.slot);
        },
        [&](const SavePromise& saved) { return saved.ballot <= earlier.promised; },
        [](const SaveBootNumber&) { return true; },
    };
    std::vector<DurableOp> out = operations();
    std::erase_if(out, [&](const DurableOp& op) { return std::visit(isKnown, op); });
    return out;
}

bool DurableState::hasLost(const DurableState& earlier) const {
    return promised < earlier.promised || boot < earlier.boot ||
           std::ranges::any_of(earlier.votes, [this](const auto& vote) {
               return vote.first >= snapshot.firstOpenSlot() && ballotIn(vote.first) < vote.second.ballot;
           });
}

Ballot DurableState::ballotIn(Slot slot) const {
    const auto vote = votes.find(slot);
    return vote == votes.end() ? Ballot{} : vote->second.ballot;
}

const Entry* entryOf(const DurableOp& op) {
    const auto* saved = std::get_if<SaveVote>(&op);
    return saved ? saved->vote.entry.get() : nullptr;
}

std::optional<trace::EmittedEvent> describeDurable(const DurableOp& op) {
    if (const auto* promise = std::get_if<SavePromise>(&op)) return {{trace::BallotPromised{promise->ballot}}};
    const auto* saved = std::get_if<SaveVote>(&op);
    if (!saved) return std::nullopt;
    const auto& [ballot, entry] = saved->vote;
    return {{trace::SlotAccepted{ballot, saved->slot, entry->fingerprint(), {}}, nullptr, entry->label()}};
}

}  // namespace qs::multipaxos
