#include "engine/protocols/raft/effects.h"

#include "engine/base/overload.h"

namespace qs::raft {

void DurableState::apply(const DurableOp& op) {
    const overload update{
        // A compacted log can be ahead of the writes that were waiting at the time.
        [this](const SaveVote& saved) { vote = std::max(vote, saved); },
        [this](const SaveEntry& saved) {
            log.truncateFrom(saved.index);
            // A crash can leave a new snapshot beside the old log, whose later entries need not continue it.
            if (log.contains(saved.index - 1, saved.prevTerm)) log.append(saved.entry);
        },
        [this](const SaveSnapshot& saved) { *this = *saved.state; },
    };
    std::visit(update, op);
}

void DurableState::compact(const ReplicatedState& later) {
    snapshot = later;
    log.compact(later);
}

std::vector<DurableOp> DurableState::operations() const {
    return operationsSince({});
}

std::vector<DurableOp> DurableState::operationsSince(const DurableState& earlier) const {
    const auto isInEarlierLog = [&](Index index) {
        return index > earlier.log.baseIndex() && earlier.log.contains(index, log.termAt(index));
    };
    Index firstNew = log.baseIndex() + 1;
    while (firstNew <= log.lastIndex() && isInEarlierLog(firstNew))
        ++firstNew;

    // Saving an entry removes those that follow it, so all of them are saved again.
    std::vector<DurableOp> out;
    for (Index index = firstNew; index <= log.lastIndex(); ++index)
        out.emplace_back(SaveEntry{.index = index, .prevTerm = log.termAt(index - 1), .entry = log.at(index)});
    if (vote != earlier.vote) out.emplace_back(vote);
    return out;
}

bool DurableState::hasLost(const DurableState& earlier) const {
    if (vote < earlier.vote) return true;

    // A log may become shorter, but never less up to date. (section 5.4.1)
    if (log.lastTerm() != earlier.log.lastTerm()) return log.lastTerm() < earlier.log.lastTerm();
    return log.lastIndex() < earlier.log.lastIndex();
}

const Entry* entryOf(const DurableOp& op) {
    const auto* saved = std::get_if<SaveEntry>(&op);
    return saved ? saved->entry.get() : nullptr;
}

std::optional<trace::EmittedEvent> describeDurable(const DurableOp& op) {
    using OptionalEvent = std::optional<trace::EmittedEvent>;
    const overload toEvent{
        [](const SaveVote& saved) -> OptionalEvent {
            if (saved.currentTerm == 0) return std::nullopt;  // Only the boot number has changed.
            return trace::EmittedEvent{trace::VoteSaved{.term = saved.currentTerm, .voteFor = saved.votedFor}};
        },
        [](const SaveEntry& saved) -> OptionalEvent {
            const Entry& entry = *saved.entry;
            const trace::SlotAccepted accepted{
                .ballot = entry.origin, .slot = saved.index, .entry = entry.fingerprint(), .label = {}};
            return trace::EmittedEvent{.event = accepted, .text = labelOf(entry)};
        },
        [](const SaveSnapshot& saved) -> OptionalEvent {
            return trace::EmittedEvent{trace::SnapshotInstalled{.lastIndex = saved.state->log.baseIndex()}};
        },
    };
    return std::visit(toEvent, op);
}

}  // namespace qs::raft
