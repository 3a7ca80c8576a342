#include "app/model/store/record_store.h"

#include <algorithm>

#include "engine/base/check.h"
#include "engine/base/overload.h"

namespace qs::model {

RecordStore::RecordStore(const PaxosRules& roles, trace::Checkpoint checkpoint)
    : m_checkpoint(std::move(checkpoint)), m_missing{0, m_checkpoint.time, 0, {}, trace::Notice{}} {
    m_tables.setPaxosRoles(roles);
}

void RecordStore::append(const trace::Batch& batch) {
    const bool isFirst = m_txns.size() == 1;
    m_tables.append(batch);
    for (const trace::TxnEntry& entry : batch.txns)
        m_txns.push_back({0, positionOf(entry.previous) + static_cast<std::int64_t>(entry.omittedTxnCount) + 1});

    if (isFirst) {
        m_tables.parseCommands(m_checkpoint.retained);
        indexProposals(m_checkpoint.retained);
    }
    indexProposals(batch.records);
    for (const trace::Record& r : batch.records) {
        QS_CHECK(r.seq == lastSeq() + 1 && r.cause < r.seq);
        m_records.push_back(r);
    }
}

void RecordStore::indexProposals(const std::vector<trace::Record>& records) {
    for (const trace::Record& r : records) {
        const auto* proposed = trace::as<trace::Proposed>(r);
        if (proposed && proposalSeqOf(proposed->txn) == 0) m_txns.at(proposed->txn.index).proposalSeq = r.seq;
    }
}

const trace::Record& RecordStore::retainedAt(std::uint64_t seq) const {
    const auto found = std::ranges::lower_bound(m_checkpoint.retained, seq, {}, &trace::Record::seq);
    return found != m_checkpoint.retained.end() && found->seq == seq ? *found : m_missing;
}

const trace::Record* RecordStore::after(std::uint64_t seq) const {
    if (seq < m_checkpoint.lastSeq) {
        const auto retained = std::ranges::upper_bound(m_checkpoint.retained, seq, {}, &trace::Record::seq);
        if (retained != m_checkpoint.retained.end()) return &*retained;
        seq = m_checkpoint.lastSeq;
    }
    return seq < lastSeq() ? &at(seq + 1) : nullptr;
}

std::uint64_t RecordStore::lastSeqAt(VirtualTime time) const {
    const auto later = std::ranges::upper_bound(m_records, time, {}, &trace::Record::at);
    return m_checkpoint.lastSeq + static_cast<std::uint64_t>(later - m_records.begin());
}

std::uint64_t RecordStore::proposalSeqOf(trace::TxnRef txn) const {
    return txn.index < m_txns.size() ? m_txns[txn.index].proposalSeq : 0;
}

bool RecordStore::continuesStep(std::uint64_t seq) const {
    if (seq <= firstSeq() || seq > lastSeq()) return false;

    const trace::Record& record = at(seq);
    const trace::Record& previous = at(seq - 1);
    const bool isInput = isOneOf<trace::CommandIssued, trace::MessageReceived, trace::TimerFired>(record.event);
    if (isInput || record.at != previous.at) return false;
    return record.node == previous.node || record.cause == previous.cause || at(record.cause).at == record.at;
}

std::uint64_t RecordStore::startOfStep(std::uint64_t seq) const {
    while (continuesStep(seq))
        --seq;
    return seq;
}

std::uint64_t RecordStore::endOfStep(std::uint64_t seq) const {
    while (continuesStep(seq + 1))
        ++seq;
    return seq;
}

}  // namespace qs::model
