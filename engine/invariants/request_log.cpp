// The invariants of a request log, whichever consensus module orders it.
// Source: verification.md 2.

#include <algorithm>
#include <map>

#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/invariants/properties.h"
#include "engine/invariants/tree_checker.h"

namespace qs::invariants {

namespace {

/// Checks the first execution of each slot. P-15 extends the result to the other replicas.
class ExactlyOnce : public Checker {
public:
    ExactlyOnce()
        : Checker("P-11", "Forwarded requests",
                  "The requests that a server forwards take effect at most once, in order and without gaps.",
                  trace::EventTypeSet::of<trace::RequestExecuted, trace::DiskRead>()) {}

    void observe(const trace::Record& r, const trace::Tables&) override {
        if (const auto* read = trace::as<trace::DiskRead>(r)) onDiskRead(r.node, read->snapshot.value);
        const auto* e = trace::as<trace::RequestExecuted>(r);
        if (!e || e->slot <= m_lastSlot) return;
        m_lastSlot = e->slot;
        const bool isLastKnown = !m_startsLate || m_lastRequests.contains(e->server);
        const trace::RequestExecuted last = std::exchange(m_lastRequests[e->server], *e);
        if (!isLastKnown) return;
        recordEvaluation(true);
        if (e->boot < last.boot || e->number != (e->boot == last.boot ? last.number + 1 : 1))
            reportViolation(
                r, makeText<Phrase::RequestOutOfOrder>(e->slot, e->number, e->server, e->boot, last.number, last.boot));
    }

private:
    /// The first snapshot of a node can hold requests that were executed before the trace began.
    void onDiskRead(NodeId node, std::uint64_t snapshotSlot) {
        const bool isFirst = !m_started.contains(node);
        m_started.insert(node);
        if (!isFirst || snapshotSlot <= m_lastSlot) return;
        m_lastSlot = snapshotSlot;
        m_lastRequests.clear();
        m_startsLate = true;
    }

    std::uint64_t m_lastSlot = 0;
    std::map<NodeId, trace::RequestExecuted> m_lastRequests;
    NodeSet m_started;
    bool m_startsLate = false;
};

class NoOldDecisions : public Checker {
public:
    NoOldDecisions()
        : Checker("P-14", "Decisions of old leaders",
                  "Once a leader has taken over, no earlier leader's decision to expire a session or to delete a "
                  "container or TTL znode takes effect.",
                  trace::EventTypeSet::of<trace::SlotExecuted>()) {}

    void observe(const trace::Record& r, const trace::Tables&) override {
        const auto* e = trace::as<trace::SlotExecuted>(r);
        if (!e || e->slot <= m_lastSlot) return;
        m_lastSlot = e->slot;
        if (e->kind == trace::EntryKind::Leadership) m_leader = std::max(m_leader, e->origin);
        if (e->kind != trace::EntryKind::Expiry && e->kind != trace::EntryKind::Cleanup) return;
        recordEvaluation(e->origin < m_leader);
        if (e->hasEffect && e->origin < m_leader)
            reportViolation(r, makeText<Phrase::OldDecisionExecuted>(e->slot, e->origin, m_leader));
    }

private:
    std::uint64_t m_lastSlot = 0;
    Ballot m_leader;
};

/// The S- invariants examine the transactions that the leader has computed. This one extends them to all replicas.
class SameResults : public TreeChecker {
public:
    SameResults()
        : TreeChecker(
              "P-15", "Same results everywhere",
              "Every replica computes the same transaction for an entry, and skips none while it serves clients.",
              trace::EventTypeSet::of<trace::Applied, trace::TreeReset, trace::ServingStarted, trace::ServingStopped,
                                      trace::NodeKilled>()) {}

    void check(const trace::Record& r, const trace::Tables&) override {
        if (trace::as<trace::ServingStarted>(r)) m_serving.insert(r.node);
        if (isOneOf<trace::ServingStopped, trace::NodeKilled>(r.event)) m_serving.erase(r.node);
        if (const auto* reset = trace::as<trace::TreeReset>(r); reset && m_serving.contains(r.node))
            reportViolation(r, makeText<Phrase::SlotsSkippedWhileServing>(r.node, reset->zxid.value));
        const auto* applied = trace::as<trace::Applied>(r);
        const CommittedTree::CommittedTxn* committed = applied ? m_tree->findTxn(applied->zxid) : nullptr;
        if (!committed) return;
        recordEvaluation(true);
        if (committed->txn != applied->txn)
            reportViolation(r, makeText<Phrase::SlotResultsDiffer>(applied->zxid.value, r.node));
    }

private:
    NodeSet m_serving;
};

}  // namespace

void addRequestLogCheckers(const trace::EnsembleSettings& settings, std::vector<std::unique_ptr<Checker>>& out) {
    out.push_back(makeChecker<ExactlyOnce>());
    out.push_back(makeLivenessChecker(settings.membership, settings.timeLimits.withSlack(), "P-13"));
    out.push_back(makeChecker<NoOldDecisions>());
    out.push_back(makeChecker<SameResults>());
}

}  // namespace qs::invariants
