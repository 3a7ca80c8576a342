#include "engine/trace/stream/stream_reader.h"

#include <algorithm>

#include "engine/base/check.h"
#include "engine/base/format.h"
#include "engine/base/phrases.h"
#include "engine/trace/stream/encoding.h"
#include "engine/trace/stream/stream_writer.h"

namespace qs::trace {

namespace {

constexpr int MaxPhraseDepth = 4;  ///< limit for nested phrases

TxnEntry readTxn(Decoder& c, std::uint32_t txns) {
    TxnEntry entry;
    entry.previous.index = c.integer<std::uint32_t>();
    if (entry.previous.index >= txns) c.fail("transaction refers to an undefined predecessor");
    entry.txn = c.txn();
    return entry;
}

/// Reads one record and validates its sequence number and time against `before`, the previous record.
Record readRecord(Decoder& c, FieldLimits& limits, const Record& before) {
    Record r;
    r.seq = c.integer<std::uint64_t>();
    if (r.seq != before.seq + 1) c.fail("record numbers are not consecutive");
    r.at = c.timestamp();
    if (r.at < before.at) c.fail("timestamp is earlier than that of the previous record");
    r.cause = c.integer<std::uint64_t>();
    if (r.cause >= r.seq) c.fail("cause does not precede its effect");
    c.event(r, limits);
    return r;
}

}  // namespace

Result<StreamReader> StreamReader::open(std::string_view bytes) {
    if (!bytes.starts_with(StreamMagic)) return Error{"byte 0", "not a trace file: missing QSTRACE signature"};
    const std::string_view version = bytes.substr(StreamMagic.size(), 1);
    if (version != "8" && version != "9")
        return Error{fmt::format("byte {}", StreamMagic.size()),
                     "unsupported trace version; this build reads versions 8 and 9"};
    Decoder c(bytes, StreamMagic.size() + 1);
    EnsembleSettings settings = c.settings(version == "9");
    c.verifyChecksum(0);
    if (!c.ok()) return c.error();
    return StreamReader(bytes, std::move(settings), c.at());
}

void StreamReader::continueWith(std::string_view bytes) {
    QS_CHECK(m_at == m_bytes.size());
    m_bytes = bytes;
    m_at = 0;
}

Result<Batch> StreamReader::next(std::size_t limit) {
    constexpr std::size_t TypicalRecordBytes = 64;
    Batch batch;
    batch.records.reserve(std::min(limit, (m_bytes.size() - m_at) / TypicalRecordBytes));
    while (m_at < m_bytes.size() && batch.records.size() < limit) {
        Decoder c(m_bytes, m_at);
        const auto kind = c.integer<std::uint8_t>();
        if (kind == 'T' || kind == 'P') {
            Text text = c.text(kind, MaxPhraseDepth);
            c.verifyChecksum(m_at);
            if (c.ok()) batch.texts.push_back(std::move(text));
            m_texts += c.ok() ? 1 : 0;
        } else if (kind == 'X') {
            TxnEntry entry = readTxn(c, m_txns);
            c.verifyChecksum(m_at);
            if (c.ok()) batch.txns.push_back(std::move(entry));
            m_txns += c.ok() ? 1 : 0;
        } else if (kind == 'S') {
            const bool fits = !batch.txns.empty() && !batch.txns.back().previous && !batch.txns.back().treeAfterTxn;
            if (!fits) c.fail("state section does not follow an initial transaction");
            TreePtr state = c.snapshot(fits ? batch.txns.back().txn->zxid : Zxid{});
            c.verifyChecksum(m_at);
            if (c.ok()) batch.txns.back().treeAfterTxn = std::move(state);
        } else if (kind == 'R') {
            FieldLimits limits{m_nodes, m_settings.protocol, m_texts, m_txns};
            const Record r = readRecord(c, limits, m_last);
            m_nodes = limits.members;
            c.verifyChecksum(m_at);
            if (c.ok()) batch.records.push_back(m_last = r);
        } else {
            c.fail("expected a text (T or P), a transaction (X), a state (S) or a record (R)");
        }
        if (!c.ok()) {
            // Return the valid records first. The next call reaches the corruption again and reports it.
            if (batch.records.empty()) return c.error();
            break;
        }
        m_at = c.at();
    }
    batch.endTime = m_last.at;
    return batch;
}

}  // namespace qs::trace
