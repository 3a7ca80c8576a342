#include <map>

#include "engine/base/phrases.h"
#include "engine/invariants/log_checker.h"
#include "engine/invariants/properties.h"
#include "engine/trace/record/membership_tracker.h"

namespace qs::invariants {

namespace {

class ServeAfterQuorum : public LogChecker {
public:
    explicit ServeAfterQuorum(const Membership& membership)
        : LogChecker(
              "Z-19", "Quorum before serving",
              "No node serves clients in an epoch until a quorum of voters has acknowledged that epoch's leader.",
              trace::EventTypeSet::of<trace::MessageSent, trace::ServingStarted>() |
                  trace::MembershipTracker::eventTypes()),
          m_membership(membership) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (m_disks->observe(r, tables) || m_membership.apply(r)) return;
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
        // The leader is the first node to serve in an epoch, and its configuration determines the quorum.
        const auto [served, leader] = m_served.try_emplace(epoch, m_membership.configurationOf(r.node));
        if (leader && m_disks->logOf(r.node).currentEpoch == epoch) acks.insert(r.node);
        if (served->second.isQuorum(acks)) return;
        const NodeSet voters = served->second.voters();
        reportViolation(
            r, makeText<Phrase::ServesWithoutAcks>(r.node, epoch, acks.intersect(voters).size(), voters.size()));
    }

    trace::MembershipTracker m_membership;
    std::map<Epoch, NodeSet> m_acks;
    std::map<Epoch, trace::ServerConfiguration> m_served;
};

}  // namespace

std::unique_ptr<Checker> makeServeAfterQuorumChecker(const Membership& membership) {
    return makeChecker<ServeAfterQuorum>(membership);
}

}  // namespace qs::invariants
