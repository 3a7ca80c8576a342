#include "engine/protocols/multipaxos/effects.h"

#include "engine/base/containers.h"
#include "engine/base/overload.h"

namespace qs::multipaxos {

void DurableState::apply(const DurableOp& op) {
    const overload update{
        [this](const SaveBootNumber& saved) { boot = saved.boot; },
        [this](const SavePromise& saved) { promised = std::max(promised, saved.ballot); },
        [this](const SaveVote& saved) {
            promised = std::max(promised, saved.vote.ballot);
            const bool isInSnapshot = saved.slot < snapshot.firstOpenSlot();
            if (!isInSnapshot) votes.insert_or_assign(saved.slot, saved.vote);
        },
    };
    std::visit(update, op);
}

void DurableState::compact(const ReplicatedState& later) {
    snapshot = later;
    votes.erase(votes.begin(), votes.lower_bound(snapshot.firstOpenSlot()));
}

std::vector<DurableOp> DurableState::operations() const {
    // A vote also promises its ballot, so in any other order a vote would seem to break an earlier promise.
    std::vector<SaveVote> sorted;
    sorted.reserve(votes.size());
    for (const auto& [slot, vote] : votes)
        sorted.push_back({slot, vote});
    std::ranges::stable_sort(sorted, {}, [](const SaveVote& saved) { return saved.vote.ballot; });

    std::vector<DurableOp> out(sorted.begin(), sorted.end());
    const Ballot promisedByVotes = sorted.empty() ? Ballot{} : sorted.back().vote.ballot;
    if (promised > promisedByVotes) out.emplace_back(SavePromise{promised});
    out.emplace_back(SaveBootNumber{boot});
    return out;
}

std::vector<DurableOp> DurableState::operationsSince(const DurableState& earlier) const {
    const overload isKnown{
        [&](const SaveVote& saved) {
            const bool isInSnapshot = saved.slot < earlier.snapshot.firstOpenSlot();
            return isInSnapshot || saved.vote.ballot <= earlier.ballotIn(saved.slot);
        },
        [&](const SavePromise& saved) { return saved.ballot <= earlier.promised; },
        [](const SaveBootNumber&) { return true; },
    };

    std::vector<DurableOp> out = operations();
    std::erase_if(out, [&](const DurableOp& op) { return std::visit(isKnown, op); });
    return out;
}

bool DurableState::hasLost(const DurableState& earlier) const {
    if (promised < earlier.promised || boot < earlier.boot) return true;

    // A vote is not lost if the snapshot covers its slot, or if a later vote has replaced it.
    for (const auto& [slot, earlierVote] : earlier.votes) {
        const bool isInSnapshot = slot < snapshot.firstOpenSlot();
        if (!isInSnapshot && ballotIn(slot) < earlierVote.ballot) return true;
    }
    return false;
}

Ballot DurableState::ballotIn(Slot slot) const {
    auto* vote = findValue(votes, slot);
    return vote ? vote->ballot : Ballot{};
}

const Entry* entryOf(const DurableOp& op) {
    const auto* saved = std::get_if<SaveVote>(&op);
    return saved ? saved->vote.entry.get() : nullptr;
}

std::optional<trace::EmittedEvent> describeDurable(const DurableOp& op) {
    using OptionalEvent = std::optional<trace::EmittedEvent>;
    const overload toEvent{
        [](const SaveBootNumber&) -> OptionalEvent { return std::nullopt; },
        [](const SavePromise& saved) -> OptionalEvent {
            return trace::EmittedEvent{trace::BallotPromised{saved.ballot}};
        },
        [](const SaveVote& saved) -> OptionalEvent {
            const Entry& entry = *saved.vote.entry;
            const trace::SlotAccepted accepted{
                .ballot = saved.vote.ballot, .slot = saved.slot, .entry = entry.fingerprint(), .label = {}};
            return trace::EmittedEvent{.event = accepted, .text = entry.label()};
        },
    };
    return std::visit(toEvent, op);
}

}  // namespace qs::multipaxos
