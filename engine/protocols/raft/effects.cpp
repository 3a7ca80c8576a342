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

std::vector<DurableOp> DurableState::operationsSince(const DurableState& earlier) const {
    std::vector<DurableOp> out;
    for (Index i = log.baseIndex() + 1; i <= log.lastIndex(); ++i)
        if (!out.empty() || i <= earlier.log.baseIndex() || !earlier.log.contains(i, log.termAt(i)))
            out.emplace_back(SaveEntry{i, log.termAt(i - 1), 0, log.at(i)});
    if (vote != earlier.vote) out.emplace_back(vote);
    return out;
}

bool DurableState::hasLost(const DurableState& earlier) const {
    return vote < earlier.vote ||
           std::pair(log.lastTerm(), log.lastIndex()) < std::pair(earlier.log.lastTerm(), earlier.log.lastIndex());
}

const Entry* entryOf(const DurableOp& op) {
    const auto* saved = std::get_if<SaveEntry>(&op);
    return saved ? saved->entry.get() : nullptr;
}

std::optional<trace::EmittedEvent> describeDurable(const DurableOp& op) {
    using Out = std::optional<trace::EmittedEvent>;
    const overload toEvent{
        [](const SaveVote& saved) {
            return saved.currentTerm == 0
                       ? Out()
                       : Out(trace::EmittedEvent{trace::VoteSaved{saved.currentTerm, saved.votedFor}});
        },
        [](const SaveEntry& saved) {
            const Entry& entry = *saved.entry;
            return Out(
                {trace::SlotAccepted{entry.origin, saved.index, entry.fingerprint(), {}}, nullptr, labelOf(entry)});
        },
        [](const SaveSnapshot& saved) {
            return Out(trace::EmittedEvent{trace::SnapshotInstalled{saved.state->log.baseIndex()}});
        },
    };
    return std::visit(toEvent, op);
}

std::vector<DurableOp> DurableState::operations() const {
    return operationsSince({});
}

}  // namespace qs::raft
