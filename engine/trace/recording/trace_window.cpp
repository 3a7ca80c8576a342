#include "engine/trace/recording/trace_window.h"

#include <algorithm>
#include <bit>

#include "engine/base/containers.h"
#include "engine/trace/record/fields.h"

namespace qs::trace {

namespace {

// The memory that the application needs for each item, including the indexes of its views. bench_recording shows the
// total.
constexpr std::size_t BytesPerRecord = 160;
constexpr std::size_t BytesPerText = 200;
constexpr std::size_t BytesPerTxn = 800;
/// A write copies one path through each cached tree, so its cost grows with the height of the tree.
constexpr std::size_t BytesPerTreeLevel = 300;

}  // namespace

TraceWindow::TraceWindow(Recording& recording, std::size_t first)
    : m_recording(recording),
      m_firstSegment(first),
      m_number(first),
      m_firstSeq(recording.summary(first).firstSeq),
      m_lastSeq(m_firstSeq - 1),
      m_endTime(recording.summary(first).startTime) {}

bool TraceWindow::hasUnread() const {
    return m_read.records < m_segment->records.size() || m_read.narrations < m_segment->narrations.size() ||
           m_endTime < m_segment->summary.endTime;
}

bool TraceWindow::isAtEnd() const {
    return m_segment && m_number == m_recording.lastSegment() && !hasUnread();
}

bool TraceWindow::isOvertaken() const {
    return (m_segment ? m_number + 1 : m_number) < m_recording.firstSegment();
}

bool TraceWindow::load(std::size_t number) {
    if (m_error || number < m_recording.firstSegment()) return false;
    const auto segment = m_recording.segment(number);
    if (!segment) {
        m_error = segment.error();
        return false;
    }
    m_segment = *segment;
    m_number = number;
    m_read = {};
    return true;
}

WindowPart TraceWindow::read(std::size_t limit, std::size_t lastSegment) {
    WindowPart out;
    if (!m_segment) {
        if (!load(m_number)) return out;
        readTables(out.batch);
        out.checkpoint = renumbered(m_segment->checkpoint);
    }
    do {
        readTables(out.batch);
        readRecords(out.batch, limit);
    } while (!hasUnread() && m_number < std::min(lastSegment, m_recording.lastSegment()) && load(m_number + 1));
    out.batch.endTime = m_endTime;
    return out;
}

void TraceWindow::readTables(Batch& out) {
    const SegmentTables& tables = m_segment->tables;
    for (; m_read.texts < tables.texts().size(); ++m_read.texts) {
        const TextDefinition& text = tables.texts()[m_read.texts];
        const TextRef next{static_cast<std::uint32_t>(m_texts.size() + 1)};
        if (!m_texts.try_emplace(text.ref.index, next).second) continue;
        out.texts.push_back(text.entry.text);
        // The parsed form of a command is about as large as its text.
        m_estimatedBytes += (BytesPerText + text.entry.text.english.size()) * (text.entry.command ? 2 : 1);
    }
    for (; m_read.txns < tables.txns().size(); ++m_read.txns) {
        const TxnDefinition& txn = tables.txns()[m_read.txns];
        if (txn.entry.treeAfterTxn) m_znodeCount = txn.entry.treeAfterTxn->size();
        const TxnRef next{static_cast<std::uint32_t>(m_txns.size() + 1)};
        if (!m_txns.try_emplace(txn.ref.index, next).second) continue;
        auto* previous = findValue(m_txns, txn.entry.previous.index);
        out.txns.push_back(!previous ? TxnEntry{txn.entry.txn, {}, txn.entry.treeAfterTxn, txn.position - 1}
                                     : TxnEntry{txn.entry.txn, *previous});
        m_estimatedBytes += BytesPerTxn + contentSize(*txn.entry.txn) +
                            BytesPerTreeLevel * static_cast<std::size_t>(std::bit_width(m_znodeCount));
    }
}

void TraceWindow::readRecords(Batch& out, std::size_t limit) {
    const std::vector<Record>& records = m_segment->records;
    for (; m_read.records < records.size() && out.records.size() < limit; ++m_read.records) {
        const Record& record = out.records.emplace_back(renumbered(records[m_read.records]));
        m_isMessage.push_back(as<MessageSent>(record) != nullptr);
        m_lastSeq = record.seq;
        m_endTime = record.at;
        m_estimatedBytes += BytesPerRecord;
    }
    if (m_read.records == records.size()) m_endTime = m_segment->summary.endTime;
    const std::vector<Narration>& narrations = m_segment->narrations;
    for (; m_read.narrations < narrations.size() && narrations[m_read.narrations].precedingSeq <= m_lastSeq;
         ++m_read.narrations)
        out.narrations.push_back(narrations[m_read.narrations]);
}

Checkpoint TraceWindow::renumbered(const Checkpoint& checkpoint) {
    Checkpoint out = checkpoint;
    for (Record& record : out.retained) {
        record = renumbered(record);
        m_retained[record.seq] = as<MessageSent>(record) != nullptr;
    }
    for (auto& [node, log] : out.logs)
        for (TxnRef* txn : {&log.lastLoggedTxn, &log.lastDurableTxn, &log.lastAppliedTxn, &log.lastCommittedTxn})
            *txn = renumbered(*txn);
    return out;
}

bool TraceWindow::isMessage(std::uint64_t seq) const {
    if (seq >= m_firstSeq) return seq - m_firstSeq < m_isMessage.size() && m_isMessage[seq - m_firstSeq];
    auto* retained = findValue(m_retained, seq);
    return retained && *retained;
}

/// Also removes references to records that are not in the window. Only a corrupt trace refers to an unknown message.
Record TraceWindow::renumbered(Record record) {
    const auto renumberText = [this](TextRef& ref) {
        if (ref.index != 0) ref = m_texts.at(ref.index);
    };
    forEachReference(record.event, renumberText, [this](TxnRef& ref) { ref = renumbered(ref); });
    if (record.cause < m_firstSeq && !m_retained.contains(record.cause)) record.cause = 0;
    const auto hasItsMessage = [this](const auto& event) {
        if constexpr (requires { event.sent; }) return isMessage(event.sent);
        return true;
    };
    if (!std::visit(hasItsMessage, record.event)) record.event = Notice{};
    return record;
}

}  // namespace qs::trace
