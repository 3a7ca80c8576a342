#include <algorithm>
#include <map>

#include "engine/base/containers.h"
#include "engine/base/phrases.h"
#include "engine/invariants/log_checker.h"
#include "engine/invariants/properties.h"
#include "engine/trace/record/membership_tracker.h"

namespace qs::invariants {

namespace {

/// Compares the logs of synchronized voters. A leader counts as synchronized once it enters the synchronization phase,
/// and a follower once it acknowledges NEWLEADER. A node stops being synchronized when it crashes or returns to
/// LOOKING. Two prospective leaders can have the same epoch, so only nodes with the same epoch and leader are compared.
class HistoryConsistency : public LogChecker {
public:
    explicit HistoryConsistency(const Membership& membership)
        : LogChecker(
              "Z-10", "History consistency",
              "If two voters are synchronized with the same leader, the durable log of one is a prefix of the other's.",
              trace::EventTypeSet::of<trace::RoleChanged, trace::MessageSent, trace::NodeKilled>() |
                  trace::MembershipTracker::eventTypes()),
          m_membership(membership) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (m_membership.apply(r) || !r.node) return;
        if (m_membership.configurationOf(r.node).active.observers.contains(r.node)) {
            m_synced.erase(r.node);
            return;
        }
        if (m_disks->observe(r, tables)) {
            verify(r, tables);
        } else if (const auto* role = trace::as<trace::RoleChanged>(r)) {
            onRole(r, *role, tables);
        } else if (const auto* sent = trace::as<trace::MessageSent>(r)) {
            const bool isNewLeaderAck = sent->kind == trace::MessageKind::Ack && sent->zxid().counter() == 0;
            if (!isNewLeaderAck) return;
            m_synced.insert_or_assign(r.node, std::pair(sent->zxid().epoch(), sent->to));
            verify(r, tables);
        } else if (trace::as<trace::NodeKilled>(r)) {
            m_synced.erase(r.node);
        }
    }

private:
    void onRole(const trace::Record& r, const trace::RoleChanged& role, const trace::Tables& tables) {
        if (role.role == trace::Role::Looking) m_synced.erase(r.node);
        if (role.role != trace::Role::Leading || role.phase != trace::Phase::Synchronization) return;
        m_synced.insert_or_assign(r.node, std::pair(role.epoch, r.node));
        verify(r, tables);
    }

    void verify(const trace::Record& r, const trace::Tables& tables) {
        auto* mine = findValue(m_synced, r.node);
        if (!mine) return;
        for (const auto& [other, with] : m_synced) {
            if (other == r.node || with != *mine) continue;
            const DurableLogs::Log& a = m_disks->logOf(r.node);
            const DurableLogs::Log& b = m_disks->logOf(other);
            const std::size_t common = std::min(a.txns.size(), b.txns.size());
            recordEvaluation(common > 0);
            const bool related = common == 0 || (a.validLength >= common && b.validLength >= common &&
                                                 a.txns[common - 1] == b.txns[common - 1]);
            if (related) continue;
            reportViolation(
                r, makeText<Phrase::DisksDiffer>(r.node, other, with.second, with.first, common,
                                                 tables.zxid(a.txns[common - 1]), tables.zxid(b.txns[common - 1])));
            return;
        }
    }

    trace::MembershipTracker m_membership;
    std::map<NodeId, std::pair<Epoch, NodeId>> m_synced;  ///< epoch and leader of each synchronized node
};

}  // namespace

std::unique_ptr<Checker> makeHistoryConsistencyChecker(const Membership& membership) {
    return makeChecker<HistoryConsistency>(membership);
}

}  // namespace qs::invariants
