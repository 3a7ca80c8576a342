#include "app/backend/local/data_loss_monitor.h"

#include "engine/base/phrases.h"

namespace qs::backend {

DataLossMonitor::DataLossMonitor(const analysis::LastWrite& inherited)
    : m_state(inherited.zxid == Zxid{} ? State::Tracking : State::AwaitingLeader), m_lastWrite(inherited) {}

bool DataLossMonitor::reportsLoss(const trace::Record& record, const trace::Tables& tables) {
    const auto* notice = trace::as<trace::Notice>(record);
    return notice && tables.translatableText(notice->text).phrase == Phrase::EpochMissingAckedWrite;
}

std::optional<Text> DataLossMonitor::apply(const trace::Record& record, const trace::Tables& tables) {
    if (const auto* applied = trace::as<trace::Applied>(record)) {
        // A server that does not serve yet also applies transactions that may never be committed.
        if (!m_serving.contains(record.node) || m_state == State::AwaitingLeader) return std::nullopt;

        analysis::LastWrite& last = m_state == State::Tracking ? m_lastWrite : m_survivingWrite;
        const tree::Txn* txn = applied->zxid > last.zxid ? tables.txn(applied->txn).get() : nullptr;
        if (txn && analysis::countsAsWrite(*txn)) last = {.zxid = txn->zxid, .timeMs = txn->timeMs};
    } else if (const auto* role = trace::as<trace::RoleChanged>(record)) {
        m_leading.erase(record.node);
        if (role->role == trace::Role::Leading) m_leading.insert(record.node);
    } else if (const auto* serving = trace::as<trace::ServingStarted>(record)) {
        m_serving.insert(record.node);
        if (m_leading.contains(record.node)) return onLeaderServing(*serving, tables);
    } else if (isOneOf<trace::ServingStopped, trace::NodeKilled>(record.event)) {
        m_serving.erase(record.node);
    } else if (trace::as<trace::DiskLost>(record)) {
        m_hasLostDisk = true;
    } else if (trace::as<trace::TraceGap>(record)) {
        m_hasGap = true;
    } else if (m_state == State::AwaitingNotice && reportsLoss(record, tables)) {
        m_state = State::Tracking;
        m_lastWrite = m_survivingWrite;
    }
    return std::nullopt;
}

std::optional<Text> DataLossMonitor::onLeaderServing(const trace::ServingStarted& serving,
                                                     const trace::Tables& tables) {
    if (m_state == State::AwaitingNotice) return std::nullopt;

    // An Apache server can name a zxid for which the trace has no transaction.
    const bool isLost =
        serving.txn ? analysis::lacksWrite(serving.txn, m_lastWrite, tables) : serving.zxid < m_lastWrite.zxid;
    const bool mayHaveOtherData = m_state == State::AwaitingLeader || m_hasLostDisk;
    if (isLost && mayHaveOtherData) {
        m_state = State::AwaitingNotice;
        m_survivingWrite = analysis::lastWriteUpTo(serving.txn, tables);
        return makeText<Phrase::EpochMissingAckedWrite>(serving.epoch, toHex(m_lastWrite.zxid));
    }

    // The leader can have newer writes, such as those of a restored backup, or the last ones before a crash.
    m_state = State::Tracking;
    const analysis::LastWrite served = analysis::lastWriteUpTo(serving.txn, tables);
    if (served.zxid > m_lastWrite.zxid) m_lastWrite = served;
    return std::nullopt;
}

}  // namespace qs::backend
