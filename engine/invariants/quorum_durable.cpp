#include "engine/base/format.h"
#include "engine/base/phrases.h"
#include "engine/invariants/log_checker.h"
#include "engine/invariants/properties.h"
#include "engine/trace/record/membership_tracker.h"
#include "engine/zookeeper/config/server_list.h"

#include <fmt/ranges.h>

namespace qs::invariants {

namespace {

/// A leader starts its epoch with the configurations that it reports. From then on, the checker derives the quorum from
/// the reconfigurations that the leader commits. Each of them needs a quorum of both the old and the new voters.
class CommitIsQuorumDurable : public LogChecker {
public:
    explicit CommitIsQuorumDurable(const Membership& membership)
        : LogChecker("Z-11", "Quorum durability",
                     "A transaction is committed only after a quorum of voters has written it to disk.",
                     trace::EventTypeSet::of<trace::Committed, trace::EpochEstablished>() |
                         trace::MembershipTracker::eventTypes()),
          m_membership(membership) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (m_disks->observe(r, tables) || m_membership.apply(r)) return;
        const trace::ServerConfiguration& reported = m_membership.configurationOf(r.node);
        if (const auto* committed = trace::as<trace::Committed>(r)) {
            Membership& current = m_ofLeader.try_emplace(r.node, reported.active).first->second;
            verify(r, committed->txn, current, tables);
            if (const auto next = configurationIn(tables.txn(committed->txn)))
                verify(r, committed->txn, current = *next, tables);
        } else if (const auto* established = trace::as<trace::EpochEstablished>(r)) {
            verify(r, established->txn, reported.active, tables);
            if (reported.latest() != reported.active) verify(r, established->txn, reported.latest(), tables);
            m_ofLeader[r.node] = reported.latest();
        }
    }

private:
    static std::optional<Membership> configurationIn(const tree::TxnPtr& txn) {
        const auto* reconfig = txn ? std::get_if<tree::ReconfigTxn>(&txn->body) : nullptr;
        if (!reconfig || !reconfig->configText) return std::nullopt;
        const auto list = config::parseServerList(*reconfig->configText);
        return list ? std::optional(list->membership()) : std::nullopt;
    }

    void verify(const trace::Record& r, trace::TxnRef txn, const Membership& membership, const trace::Tables& tables) {
        recordEvaluation(static_cast<bool>(txn));
        if (!txn) return;  // An empty history is trivially durable.
        NodeSet durable;
        for (const NodeId n : membership.voters.nodes())
            if (m_disks->contains(n, txn, tables)) durable.insert(n);
        if (membership.isQuorum(durable)) return;
        const std::string where = fmt::format("{}", fmt::join(durable.nodes(), ","));
        const Zxid zxid = tables.zxid(txn);
        const std::string what = txnName(txn, tables);
        const int voters = membership.voters.size();
        const bool commits = trace::as<trace::Committed>(r) != nullptr;
        if (where.empty()) {
            reportViolation(r, commits ? makeText<Phrase::CommitNotDurable>(r.node, zxid, what, voters)
                                       : makeText<Phrase::EpochHistoryNotDurable>(r.node, zxid, what, voters));
        } else {
            reportViolation(r, commits ? makeText<Phrase::CommitNotOnQuorum>(r.node, zxid, what, voters, where)
                                       : makeText<Phrase::EpochHistoryNotOnQuorum>(r.node, zxid, what, voters, where));
        }
    }

    trace::MembershipTracker m_membership;
    std::map<NodeId, Membership> m_ofLeader;  ///< the configuration for each leader's next commit
};

}  // namespace

std::unique_ptr<Checker> makeQuorumDurabilityChecker(const Membership& membership) {
    return makeChecker<CommitIsQuorumDurable>(membership);
}

}  // namespace qs::invariants
