// The invariants of Multi-Paxos. Those that single-decree Paxos also has keep their IDs and apply to each slot.
// Source: verification.md 2; the inductive invariant of Lamport's Paxos.tla.
#include <algorithm>
#include <map>

#include "engine/base/phrases.h"
#include "engine/invariants/properties.h"
#include "engine/invariants/slot_history.h"

namespace qs::invariants {

namespace {

using Proposal = SlotHistory::Proposal;

/// The base class for checkers that use the shared SlotHistory. check() sees the history with the record applied.
class SlotChecker : public Checker {
public:
    void setSharedState(const SharedGhostState& shared) override { m_history = shared.slotHistory; }
    void observe(const trace::Record& r, const trace::Tables&) final {
        m_history->advance(r);
        check(r, *m_history);
    }

protected:
    SlotChecker(std::string_view id, std::string_view name, std::string_view description,
                const trace::EventTypeSet& eventTypes = SlotHistory::eventTypes())
        : Checker(id, name, description, eventTypes | SlotHistory::eventTypes()) {}
    virtual void check(const trace::Record& r, const SlotHistory& history) = 0;

    /// Returns the content of a message of this kind, or null if the record is something else.
    static const trace::SentSlot* sentAs(const trace::Record& r, MessageKind kind) {
        const auto* sent = trace::as<trace::MessageSent>(r);
        return sent && sent->kind == kind ? sent->slot() : nullptr;
    }

private:
    std::shared_ptr<SlotHistory> m_history;
};

class OneEntryPerSlot : public SlotChecker {
public:
    OneEntryPerSlot() : SlotChecker("P-01", "Single value", "At most one entry is ever chosen in each slot.") {}

    void check(const trace::Record& r, const SlotHistory& history) override {
        const auto* accepted = trace::as<trace::SlotAccepted>(r);
        if (!accepted) return;
        const Proposal* first = nullptr;
        for (const Proposal& p : history.proposalsIn(accepted->slot)) {
            if (!history.isChosen(p)) continue;
            recordEvaluation(true);
            if (first && first->entry != p.entry)
                return reportViolation(r, makeText<Phrase::SlotChosenTwice>(accepted->slot, p.ballot, first->ballot));
            first = &p;
        }
    }
};

class DurableSlotPromises : public SlotChecker {
public:
    DurableSlotPromises()
        : SlotChecker("P-03", "Monotonic promises",
                      "An acceptor's promise never decreases. It is on disk before the acceptor sends a PROMISE, and "
                      "before a candidate sends its PREPARE.",
                      trace::EventTypeSet::of<trace::MessageSent>()) {}

    void check(const trace::Record& r, const SlotHistory& history) override {
        if (const auto* promised = trace::as<trace::BallotPromised>(r)) {
            recordEvaluation(true);
            if (const Ballot highest = history.promiseOf(r.node); promised->ballot < highest)
                reportViolation(r, makeText<Phrase::PromisedLowerBallot>(r.node, promised->ballot, highest));
        }
        for (const MessageKind kind : {MessageKind::Prepare, MessageKind::Promise})
            if (const auto* sent = sentAs(r, kind); sent && history.promiseOf(r.node) < sent->ballot)
                reportViolation(r, makeText<Phrase::BallotNotPersisted>(r.node, sent->ballot));
    }
};

class DurableSlotVotes : public SlotChecker {
public:
    DurableSlotVotes()
        : SlotChecker("P-04", "Promises are honored",
                      "An acceptor never votes below its promise, and a vote is on disk before it is reported.",
                      trace::EventTypeSet::of<trace::MessageSent>()) {}

    void check(const trace::Record& r, const SlotHistory& history) override {
        if (const auto* accepted = trace::as<trace::SlotAccepted>(r)) {
            recordEvaluation(true);
            if (const Ballot highest = history.promiseOf(r.node); accepted->ballot < highest)
                reportViolation(r, makeText<Phrase::AcceptedLowerBallot>(r.node, accepted->ballot, highest));
        } else if (const auto* sent = sentAs(r, MessageKind::Accepted); sent && history.isRetained(sent->slot)) {
            const auto isVote = [&](const Proposal& p) {
                return p.ballot == sent->ballot && p.acceptors.contains(r.node);
            };
            if (std::ranges::none_of(history.proposalsIn(sent->slot), isVote))
                reportViolation(r, makeText<Phrase::VoteNotPersisted>(r.node, sent->slot, sent->ballot));
        }
    }
};

class OneEntryPerBallot : public SlotChecker {
public:
    OneEntryPerBallot()
        : SlotChecker("P-05", "One value per ballot", "A ballot has at most one entry for each slot.") {}

    void check(const trace::Record& r, const SlotHistory& history) override {
        const auto* proposed = trace::as<trace::SlotProposed>(r);
        if (!proposed) return;
        recordEvaluation(true);
        if (std::ranges::count(history.proposalsIn(proposed->slot), proposed->ballot, &Proposal::ballot) > 1)
            reportViolation(r, makeText<Phrase::SlotHasTwoEntries>(proposed->ballot, proposed->slot));
    }
};

/// Looks at the disks instead of the promises that the leader has received.
class SafeSlotProposals : public SlotChecker {
public:
    SafeSlotProposals()
        : SlotChecker("P-06", "Proposals are safe",
                      "A leader proposes an entry only if no lower ballot has chosen, or can still choose, a different "
                      "one in that slot.") {}

    void check(const trace::Record& r, const SlotHistory& history) override {
        const auto* e = trace::as<trace::SlotProposed>(r);
        if (!e) return;
        const Membership& membership = history.membership();
        recordEvaluation(history.proposalsIn(e->slot).size() > 1);
        if (!membership.isQuorum(history.promisersOf(e->ballot)))
            return reportViolation(r, makeText<Phrase::SlotProposedWithoutQuorum>(r.node, e->slot, e->ballot));
        for (const Proposal& p : history.proposalsIn(e->slot)) {
            if (p.ballot >= e->ballot || p.entry == e->entry) continue;
            const NodeSet undecided = membership.voters.without(history.promisersOf(Ballot{p.ballot.value + 1}));
            if (membership.isQuorum(p.acceptors.unite(undecided)))
                return reportViolation(r, makeText<Phrase::SlotProposalUnsafe>(r.node, e->slot, e->ballot, p.ballot));
        }
    }
};

/// The trace has only the number of votes in a promise. P-06 detects a wrong vote once it matters.
class CompleteSlotPromises : public SlotChecker {
public:
    CompleteSlotPromises()
        : SlotChecker("P-07", "Accurate promises",
                      "A promise reports a vote in every slot in which the acceptor has ever voted, except for the "
                      "slots that it reports as chosen.",
                      trace::EventTypeSet::of<trace::MessageSent>()) {}

    void check(const trace::Record& r, const SlotHistory& history) override {
        const auto* sent = sentAs(r, MessageKind::Promise);
        if (!sent) return;
        const std::size_t votes = history.voteCountOf(r.node, sent->slot, sent->ballot);
        recordEvaluation(votes > 0);
        if (sent->count < votes)
            reportViolation(r, makeText<Phrase::PromiseOmitsVotes>(r.node, sent->count, sent->slot, votes));
        const auto isChosen = [&](const Proposal& p) { return history.isChosen(p); };
        if (history.isRetained(sent->slot - 1) && std::ranges::none_of(history.proposalsIn(sent->slot - 1), isChosen))
            reportViolation(r, makeText<Phrase::PromiseSkipsOpenSlot>(r.node, sent->slot));
    }
};

class ChosenEntriesOnly : public SlotChecker {
public:
    ChosenEntriesOnly()
        : SlotChecker("P-08", "Learner safety",
                      "A replica executes only chosen entries, in slot order and without gaps.",
                      trace::EventTypeSet::of<trace::SlotExecuted, trace::TreeReset>()) {}

    void check(const trace::Record& r, const SlotHistory& history) override {
        if (const auto* reset = trace::as<trace::TreeReset>(r)) m_lastSlots[r.node] = reset->zxid.value;
        const auto* e = trace::as<trace::SlotExecuted>(r);
        if (!e) return;
        recordEvaluation(true);
        if (const std::uint64_t last = std::exchange(m_lastSlots[r.node], e->slot); e->slot != last + 1)
            reportViolation(r, makeText<Phrase::ExecutedOutOfOrder>(r.node, e->slot, last));
        const auto isChosen = [&](const Proposal& p) { return p.entry == e->entry && history.isChosen(p); };
        if (history.isRetained(e->slot) && std::ranges::none_of(history.proposalsIn(e->slot), isChosen))
            reportViolation(r, makeText<Phrase::ExecutedUnchosenEntry>(r.node, e->slot));
    }

private:
    std::map<NodeId, std::uint64_t> m_lastSlots;
};

}  // namespace

std::vector<std::unique_ptr<Checker>> makeMultiPaxosCheckers(const trace::EnsembleSettings& settings) {
    std::vector<std::unique_ptr<Checker>> out;
    out.push_back(makeChecker<OneEntryPerSlot>());
    out.push_back(makeChecker<DurableSlotPromises>());
    out.push_back(makeChecker<DurableSlotVotes>());
    out.push_back(makeChecker<OneEntryPerBallot>());
    out.push_back(makeChecker<SafeSlotProposals>());
    out.push_back(makeChecker<CompleteSlotPromises>());
    out.push_back(makeChecker<ChosenEntriesOnly>());
    addRequestLogCheckers(settings, out);
    return out;
}

}  // namespace qs::invariants
