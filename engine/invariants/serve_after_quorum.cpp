#include <map>
#include <set>

#include "engine/base/phrases.h"
#include "engine/invariants/log_checker.h"
#include "engine/invariants/properties.h"

namespace qs::check {

namespace {

class ServeAfterQuorum : public LogChecker {
public:
    explicit ServeAfterQuorum(const Membership& membership)
        : LogChecker(
              "Z-19", "Quorum before serving",
              "No node serves clients in an epoch until a quorum of voters has acknowledged that epoch's leader.",
              trace::EventTypeSet::of<trace::MessageSent, trace::ServingStarted>()),
          m_membership(membership) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (m_disks->observe(r, tables)) return;
        if (const auto* sent = trace::as<trace::MessageSent>(r)) {
            const bool isNewLeaderAck = sent->kind == trace::MessageKind::Ack && sent->zxid().counter() == 0;
            if (isNewLeaderAck) m_acks[sent->zxid().epoch()].insert(r.node);
        } else if (const auto* serving = trace::as<trace::ServingStarted>(r)) {
            onServing(r, serving->epoch);
        }
    }

private:
    /// Checks that a quorum has acknowledged the epoch. The leader sends no ACK to itself, so its durable currentEpoch
    /// counts as its ACK.
    void onServing(const trace::Record& r, Epoch epoch) {
        recordEvaluation(true);
        NodeSet& acks = m_acks[epoch];
        const bool leader = !m_served.contains(epoch);  // The leader is the first node to serve in an epoch.
        if (leader && m_disks->logOf(r.node).currentEpoch == epoch) acks.insert(r.node);
        m_served.insert(epoch);
        if (m_membership.isQuorum(acks)) return;
        reportViolation(r, makeText<Phrase::ServesWithoutAcks>(
                               r.node, epoch, acks.intersect(m_membership.voters).size(), m_membership.voters.size()));
    }

    Membership m_membership;
    std::map<Epoch, NodeSet> m_acks;
    std::set<Epoch> m_served;
};

}  // namespace

std::unique_ptr<Checker> makeServeAfterQuorumChecker(const Membership& membership) {
    return makeChecker<ServeAfterQuorum>(membership);
}

}  // namespace qs::check
