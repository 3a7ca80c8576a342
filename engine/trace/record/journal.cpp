#include "engine/trace/record/journal.h"

#include "engine/trace/record/fields.h"

namespace qs::trace {

std::uint64_t Journal::write(NodeId node, const Event& event) {
    m_records.push_back({++m_seq, m_now, m_cause, node, event});
    if (isOneOf<CommandIssued, SitesChanged>(event)) m_tables.parseCommands(std::span(m_records).last(1));
    return m_seq;
}

std::uint64_t Journal::write(NodeId node, const EmittedEvent& emitted, TxnRef previous) {
    return write(node, internEvent(emitted, m_tables, previous));
}

Batch Journal::takeBatch() {
    Batch batch;
    batch.endTime = m_now;
    batch.records = std::exchange(m_records, {});
    m_records.reserve(batch.records.size() * 2);  // Growing would copy the records.
    for (; m_textsTaken < m_tables.textCount(); ++m_textsTaken) {
        batch.texts.push_back(m_tables.translatableText({static_cast<std::uint32_t>(m_textsTaken)}));
    }
    for (; m_txnsTaken < m_tables.txnCount(); ++m_txnsTaken) {
        const TxnRef ref{static_cast<std::uint32_t>(m_txnsTaken)};
        batch.txns.push_back({m_tables.txn(ref), m_tables.previous(ref), m_tables.treeAfter(ref)});
    }
    return batch;
}

}  // namespace qs::trace
