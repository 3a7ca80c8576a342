// The five properties of Raft, and the durability on which they rest.
// Source: Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", figure 3; verification.md 2.

#include <algorithm>
#include <map>

#include "engine/base/persistent_map.h"
#include "engine/base/phrases.h"
#include "engine/invariants/properties.h"
#include "engine/trace/record/raft_disk.h"

namespace qs::invariants {

namespace {

/// Older entries are forgotten, so events that concern them are not checked.
constexpr std::uint64_t RetainedEntries = 65'536;

/// Returns the term in which the record's node was elected, or 0 for any other record.
std::uint32_t electedTerm(const trace::Record& r) {
    const auto* e = trace::as<trace::RoleChanged>(r);
    return e && e->phase == trace::Phase::Elected ? e->epoch.value : 0;
}

/// The base class for checkers that examine the disks. check() sees them without the record. A candidate wins only
/// after all its writes are durable, so its disk then has its whole log.
class RaftDiskChecker : public Checker {
public:
    void observe(const trace::Record& r, const trace::Tables&) final {
        check(r, m_disks[r.node]);
        m_disks[r.node].apply(r);
    }

protected:
    RaftDiskChecker(std::string_view id, std::string_view name, std::string_view description,
                    const trace::EventTypeSet& eventTypes = {})
        : Checker(id, name, description,
                  eventTypes | trace::EventTypeSet::of<trace::VoteSaved, trace::SlotAccepted, trace::SnapshotInstalled,
                                                       trace::DiskRead, trace::DiskLost>()) {}
    virtual void check(const trace::Record& r, const trace::RaftDisk& disk) = 0;

    std::map<NodeId, trace::RaftDisk> m_disks;
};

class ElectionSafety : public Checker {
public:
    ElectionSafety()
        : Checker("R-01", "Election Safety", "At most one leader is elected in each term.",
                  trace::EventTypeSet::of<trace::RoleChanged>()) {}

    void observe(const trace::Record& r, const trace::Tables&) override {
        const std::uint32_t term = electedTerm(r);
        if (term == 0) return;
        recordEvaluation(true);
        if (const auto [first, isNew] = m_leaders.emplace(term, r.node); !isNew)
            reportViolation(r, makeText<Phrase::TwoLeadersInTerm>(first->second, r.node, term));
    }

private:
    std::map<std::uint32_t, NodeId> m_leaders;
};

class LeaderAppendOnly : public RaftDiskChecker {
public:
    LeaderAppendOnly()
        : RaftDiskChecker("R-02", "Leader Append-Only", "A leader never overwrites or deletes entries in its log.",
                          trace::EventTypeSet::of<trace::RoleChanged, trace::NodeKilled>()) {}

    void check(const trace::Record& r, const trace::RaftDisk& disk) override {
        if (trace::as<trace::NodeKilled>(r)) m_leaders.erase(r.node);
        if (const auto* e = trace::as<trace::RoleChanged>(r))
            e->role == trace::Role::Leading ? m_leaders.insert(r.node) : m_leaders.erase(r.node);
        const auto* e = trace::as<trace::SlotAccepted>(r);
        if (!e || !m_leaders.contains(r.node)) return;
        recordEvaluation(true);
        if (e->slot <= disk.log.lastIndex())
            reportViolation(r, makeText<Phrase::LeaderOverwrote>(r.node, e->slot, disk.log.lastIndex()));
    }

private:
    NodeSet m_leaders;
};

/// Compares each entry and the term of its predecessor with the first copy. By induction, that covers the whole log.
class LogMatching : public RaftDiskChecker {
public:
    LogMatching()
        : RaftDiskChecker("R-03", "Log Matching",
                          "Two logs that have an entry with the same index and term are identical up to that entry.") {}

    void check(const trace::Record& r, const trace::RaftDisk& disk) override {
        const auto* e = trace::as<trace::SlotAccepted>(r);
        if (!e) return;
        const Copy copy{e->ballot, e->entry, disk.log.termAt(e->slot - 1), r.node};
        m_copies.erase(e->slot - RetainedEntries);
        m_lastIndex = std::max(m_lastIndex, e->slot);
        if (e->slot + RetainedEntries <= m_lastIndex) return;
        std::vector<Copy>* known = m_copies.findForWrite(e->slot);
        if (!known) known = &m_copies.insertNew(e->slot, {});
        const auto first = std::ranges::find(*known, copy.term, &Copy::term);
        recordEvaluation(first != known->end());
        if (first == known->end()) return known->push_back(copy);
        if (first->prevTerm == 0) first->prevTerm = copy.prevTerm;
        if (first->entry != copy.entry || (copy.prevTerm != 0 && copy.prevTerm != first->prevTerm))
            reportViolation(r, makeText<Phrase::LogsDoNotMatch>(first->node, r.node, e->slot, copy.term));
    }

private:
    struct Copy {
        Ballot term;
        std::uint64_t entry = 0;
        std::uint32_t prevTerm = 0;  ///< 0 if the previous entry is in a snapshot.
        NodeId node;
    };

    PersistentMap<std::uint64_t, std::vector<Copy>> m_copies;
    std::uint64_t m_lastIndex = 0;
};

class RaftLeaderCompleteness : public RaftDiskChecker {
public:
    RaftLeaderCompleteness()
        : RaftDiskChecker("R-04", "Leader Completeness",
                          "An entry that is committed in one term is in the logs of the leaders of all later terms.",
                          trace::EventTypeSet::of<trace::RoleChanged, trace::SlotExecuted>()) {}

    void check(const trace::Record& r, const trace::RaftDisk& disk) override {
        if (const auto* e = trace::as<trace::RoleChanged>(r)) m_terms[r.node] = e->epoch.value;
        // The first node to apply an entry is the leader that commits it.
        if (const auto* e = trace::as<trace::SlotExecuted>(r); e && e->slot > m_commitIndex) {
            m_commitIndex = e->slot;
            m_lastCommits[m_terms[r.node]] = *e;
            if (m_terms[r.node] < m_newest.term) checkLeader(r, m_newest);
        }
        const std::uint32_t term = electedTerm(r);
        if (term == 0) return;
        const Leader elected{r.node, term, disk.log};
        checkLeader(r, elected);
        if (term > m_newest.term) m_newest = elected;
    }

private:
    struct Leader {
        NodeId node;
        std::uint32_t term = 0;
        trace::LogTerms log;
    };

    void checkLeader(const trace::Record& r, const Leader& leader) {
        const auto end = m_lastCommits.lower_bound(leader.term);
        recordEvaluation(end != m_lastCommits.begin());
        if (end == m_lastCommits.begin()) return;
        if (const auto& [term, e] = *std::prev(end); !leader.log.covers(e.slot, e.origin.round()))
            reportViolation(r, makeText<Phrase::LeaderLacksEntry>(leader.node, leader.term, e.slot, term));
    }

    std::map<NodeId, std::uint32_t> m_terms;
    std::map<std::uint32_t, trace::SlotExecuted> m_lastCommits;  ///< By the term of the leader that committed them.
    std::uint64_t m_commitIndex = 0;
    Leader m_newest;  ///< A deposed leader can still commit after this one was elected.
};

class StateMachineSafety : public Checker {
public:
    StateMachineSafety()
        : Checker("R-05", "State Machine Safety", "No two servers apply different entries at the same index.",
                  trace::EventTypeSet::of<trace::SlotExecuted>()) {}

    void observe(const trace::Record& r, const trace::Tables&) override {
        const auto* e = trace::as<trace::SlotExecuted>(r);
        if (!e) return;
        const auto* known = m_applied.find(e->slot);
        recordEvaluation(known != nullptr);
        if (known && known->second.entry != e->entry)
            reportViolation(r, makeText<Phrase::AppliedDifferentEntry>(e->slot, r.node, e->origin, known->first,
                                                                       known->second.origin));
        m_lastIndex = std::max(m_lastIndex, e->slot);
        if (known || e->slot + RetainedEntries <= m_lastIndex) return;
        m_applied.insertNew(e->slot, {r.node, *e});
        m_applied.erase(e->slot - RetainedEntries);
    }

private:
    PersistentMap<std::uint64_t, std::pair<NodeId, trace::SlotExecuted>> m_applied;
    std::uint64_t m_lastIndex = 0;
};

class RaftDurability : public RaftDiskChecker {
public:
    explicit RaftDurability(const Membership& membership)
        : RaftDiskChecker(
              "R-06", "Permanent votes and commits",
              "Votes and entries are on disk before they are reported or counted. No server takes back a vote or a "
              "committed entry.",
              trace::EventTypeSet::of<trace::MessageSent, trace::SlotExecuted, trace::Committed, trace::RoleChanged>()),
          m_membership(membership) {}

    void check(const trace::Record& r, const trace::RaftDisk& disk) override {
        if (trace::as<trace::DiskRead>(r)) m_recovering.insert(r.node);
        if (trace::as<trace::RoleChanged>(r)) m_recovering.erase(r.node);
        if (const auto* e = trace::as<trace::MessageSent>(r); e && e->slot()) checkMessage(r, *e, disk);
        if (const auto* e = trace::as<trace::VoteSaved>(r)) {
            const auto [term, vote] = disk.vote;
            if (e->term < term || (e->term == term && vote && e->voteFor != vote))
                reportViolation(r, makeText<Phrase::VoteWasForgotten>(r.node, term));
        }
        if (const auto* e = trace::as<trace::SlotAccepted>(r); e && !m_recovering.contains(r.node)) {
            const std::uint32_t replaced = disk.log.termAt(e->slot);
            if (replaced != 0 && replaced == m_committed.termAt(e->slot) &&
                disk.vote.term >= m_committed.termAt(m_committed.lastIndex()))
                reportViolation(r, makeText<Phrase::RemovedCommittedEntry>(r.node, e->slot));
        }
        if (const auto* e = trace::as<trace::SlotExecuted>(r); e && e->slot > m_committed.lastIndex())
            m_committed.replaceFrom(e->slot, e->slot, e->origin.round());
        if (const auto* e = trace::as<trace::SlotExecuted>(r)) m_appliedTerms[r.node] = e->origin.round();
        if (const auto* e = trace::as<trace::Committed>(r)) checkCommit(r, e->zxid.value);
    }

private:
    void checkMessage(const trace::Record& r, const trace::MessageSent& e, const trace::RaftDisk& disk) {
        const std::uint32_t term = e.slot()->ballot.round();
        if (disk.vote.term > term) return;  // The same sync has also made the writes of a later term durable.

        NodeId vote = NodeId();
        if (e.kind == MessageKind::Voted) vote = e.to;
        if (e.kind == MessageKind::RequestVote) vote = r.node;
        if (vote && (disk.vote.term != term || disk.vote.voteFor != vote))
            reportViolation(r, makeText<Phrase::SentUnsavedVote>(r.node, term));
        if (e.kind == MessageKind::Appended && disk.log.lastIndex() < e.slot()->slot)
            reportViolation(r, makeText<Phrase::SentUnsavedEntry>(r.node, e.slot()->slot));
    }

    void checkCommit(const trace::Record& r, std::uint64_t index) {
        recordEvaluation(true);
        NodeSet holders;
        for (const auto& [node, disk] : m_disks)
            if (disk.log.covers(index, m_appliedTerms[r.node])) holders.insert(node);
        if (!m_membership.isQuorum(holders)) reportViolation(r, makeText<Phrase::CommittedUnsavedEntry>(r.node, index));
    }

    Membership m_membership;
    trace::LogTerms m_committed;
    std::map<NodeId, std::uint32_t> m_appliedTerms;  ///< The term of the entry that each node has applied last.
    NodeSet m_recovering;                            ///< A starting node may report entries that the trace already has.
};

}  // namespace

std::vector<std::unique_ptr<Checker>> makeRaftCheckers(const trace::EnsembleSettings& settings) {
    std::vector<std::unique_ptr<Checker>> out;
    out.push_back(makeChecker<ElectionSafety>());
    out.push_back(makeChecker<LeaderAppendOnly>());
    out.push_back(makeChecker<LogMatching>());
    out.push_back(makeChecker<RaftLeaderCompleteness>());
    out.push_back(makeChecker<StateMachineSafety>());
    out.push_back(makeChecker<RaftDurability>(settings.membership));
    addRequestLogCheckers(settings, out);
    return out;
}

}  // namespace qs::invariants
