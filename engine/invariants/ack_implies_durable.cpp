#include "engine/base/phrases.h"
#include "engine/invariants/log_checker.h"
#include "engine/invariants/properties.h"

namespace qs::check {

namespace {

/// Requires this order of every voter: the initial history of an epoch becomes durable, then currentEpoch, and then the
/// voter acknowledges NEWLEADER. Each later proposal must be durable before the voter acknowledges it.
class AckImpliesDurable : public LogChecker {
public:
    explicit AckImpliesDurable(const Membership& membership)
        : LogChecker("Z-12", "ACK implies durable",
                     "A voter acknowledges a proposal or a new leader's history only after writing it to disk.",
                     trace::EventTypeSet::of<trace::MessageSent, trace::ProposalAcked>()),
          m_membership(membership) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (!r.node || !m_membership.voters.contains(r.node)) return;
        if (trace::as<trace::DiskLost>(r)) m_diskLost.insert(r.node);
        if (m_disks->observe(r, tables)) {
            if (const auto* persisted = trace::as<trace::Persisted>(r)) onPersisted(r, *persisted);
            return;
        }
        if (const auto* sent = trace::as<trace::MessageSent>(r)) {
            if (sent->kind == trace::MessageKind::Ack) onAck(r, sent->zxid(), tables);
        } else if (const auto* acked = trace::as<trace::ProposalAcked>(r)) {
            if (acked->by == r.node) onAck(r, acked->zxid, tables);
        }
    }

private:
    /// Reports a transaction of an earlier epoch that becomes durable after currentEpoch: until then the node could
    /// have won an election by currentEpoch without the whole history with which that epoch began (ZOOKEEPER-4643). Two
    /// cases are legal: acceptedEpoch is above currentEpoch, so a leader of a later epoch may send older transactions
    /// that the node lacks; or the node is in m_diskLost.
    void onPersisted(const trace::Record& r, const trace::Persisted& e) {
        if (e.what != trace::DurableKind::Txn) return;
        const DurableLogs::Log& disk = m_disks->of(r.node);
        const Epoch current = disk.currentEpoch;
        const bool joined = current > Epoch{} && current == disk.acceptedEpoch && !m_diskLost.contains(r.node);
        evaluated(joined);
        if (joined && e.zxid.epoch() < current) {
            violated(r, makeText<Phrase::HistoryPersistedAfterEpoch>(r.node, e.zxid, current));
        }
    }
    void onAck(const trace::Record& r, Zxid zxid, const trace::Tables& tables) {
        evaluated(true);
        if (zxid.counter() == 0) {
            m_diskLost.erase(r.node);
            const Epoch current = m_disks->of(r.node).currentEpoch;
            if (current < zxid.epoch()) {
                violated(r, makeText<Phrase::AcksEpochNotOnDisk>(r.node, zxid.epoch(), current));
            }
        } else if (!m_disks->find(r.node, zxid, tables)) {
            violated(r, makeText<Phrase::AcksNotOnDisk>(r.node, zxid));
        }
    }

    Membership m_membership;
    /// Nodes whose disk lost its history in a fault outside the model, until they have synchronised with a leader
    /// again.
    NodeSet m_diskLost;
};

}  // namespace

std::unique_ptr<Checker> ackImpliesDurable(const Membership& membership) {
    return makeChecker<AckImpliesDurable>(membership);
}

}  // namespace qs::check
