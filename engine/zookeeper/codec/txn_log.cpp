#include "engine/zookeeper/codec/txn_log.h"

#include <libdeflate.h>

#include <algorithm>
#include <utility>

#include "engine/base/mutant.h"
#include "engine/zookeeper/codec/jute.h"

namespace qs::codec {

namespace {

constexpr std::size_t RecordHeadBytes = 12;
constexpr std::size_t MinimumEntryBytes = 32;
constexpr char EndOfRecord = 'B';

std::uint64_t adler32Of(std::string_view bytes) {
    return libdeflate_adler32(1, bytes.data(), bytes.size());
}

bool allZero(std::string_view bytes) {
    return std::ranges::all_of(bytes, [](char c) { return c == 0; });
}

/// The result of parsing a record at one offset.
struct ParsedRecord {
    std::uint64_t checksum = 0;
    std::int64_t length = 0;
    std::string_view entry;       ///< Empty unless the entire record is in the file.
    std::size_t end = 0;          ///< The record's total length, or 0 if it is truncated or its length is invalid.
    bool incomplete = false;      ///< Reading more of the file may complete the record.
    const char* error = nullptr;  ///< Describes the corruption, or null if the record is valid.
};

ParsedRecord parseRecord(std::string_view rest) {
    ParsedRecord s;
    if (rest.size() < RecordHeadBytes) {
        s.error = "truncated record header";
        s.incomplete = true;
        return s;
    }
    JuteReader r(rest);
    s.checksum = r.readUint64();
    s.length = r.readInt32();
    if (s.length <= 0) {
        s.error = s.length == 0 ? "zero-length record" : "negative record length";
        return s;
    }
    const auto length = static_cast<std::size_t>(s.length);
    if (rest.size() - RecordHeadBytes < length + 1) {
        s.error = "record extends past the end of the file";
        s.incomplete = true;
        return s;
    }
    s.entry = rest.substr(RecordHeadBytes, length);
    s.end = RecordHeadBytes + length + 1;
    if (adler32Of(s.entry) != s.checksum) {
        s.error = "checksum mismatch";
    } else if (rest[s.end - 1] != EndOfRecord) {
        s.error = "missing end-of-record marker 'B'";
    }
    return s;
}

/// Decodes a ZooKeeper 3.3 create, which lacks the last field. Fails for any other entry.
Result<tree::Txn> decodeOldCreate(std::string_view entry) {
    JuteWriter missing;
    missing.writeInt32(tree::CreateTxn::IncrementCversion);
    auto txn = decodeTxn(std::string(entry) + missing.bytes());
    const auto* create = txn ? std::get_if<tree::CreateTxn>(&txn->body) : nullptr;
    if (txn && (!create || create->parentCversion != tree::CreateTxn::IncrementCversion || txn->treeDigest != 0))
        return Error{{}, "not a ZooKeeper 3.3 create transaction"};
    return txn;
}

/// Decodes a log entry and sets `batchOffset` to the value that was passed to encodeLogRecord().
Result<tree::Txn> decodeEntry(std::string_view entry, std::size_t& batchOffset) {
    std::string_view rest;
    auto txn = decodeTxn(entry, &rest);
    if (!txn) {
        if (auto old = decodeOldCreate(entry)) return old;
    }
    JuteReader r(rest);
    batchOffset = rest.empty() ? 0 : r.readUint32();
    if (r.remaining() > 0) r.setError("trailing data after the transaction");
    if (txn && !r.ok()) return r.error("end of the entry");
    return txn;
}

enum class Write : std::uint8_t {
    Any,
    Later,  ///< A write that started after the corrupt record had been synced.
};

/// Whether `file` contains a complete record. `file` starts `distance` bytes after the start of a corrupt record. Tries
/// every offset, because the corrupt record's length cannot be trusted.
bool containsRecord(std::string_view file, std::size_t distance, Write fromWrite) {
    for (std::size_t at = 0; at + RecordHeadBytes + MinimumEntryBytes < file.size(); ++at) {
        // Adler-32 fills only the low half of the 64-bit checksum field, so every record starts with four zero bytes.
        if (file.substr(at, 4) != std::string_view("\0\0\0\0", 4)) continue;
        const ParsedRecord s = parseRecord(file.substr(at));
        if (s.error || s.entry.size() < MinimumEntryBytes) continue;
        std::size_t batchOffset = 0;
        if (fromWrite == Write::Any || QS_MUTANT(LostSectorIsDamage) || !decodeEntry(s.entry, batchOffset) ||
            batchOffset < distance + at)
            return true;
        at += s.end - 1;
    }
    return false;
}

/// Returns the end of the sector that contains `offset`.
std::size_t sectorEnd(std::size_t offset) {
    return (offset / SectorBytes + 1) * SectorBytes;
}

/// Whether the corrupt record at the start of `file` contains a sector that was never written. Such a sector reads as
/// zeros up to the sector boundary. `offset` is the record's position in the log.
bool hasUnwrittenSector(std::string_view file, const ParsedRecord& s, std::size_t offset) {
    // Every record starts with four zero bytes, the unused high half of its checksum field.
    constexpr std::size_t LeadingZeros = 4;
    const std::size_t length = std::min(std::max(s.end, RecordHeadBytes), file.size());
    for (std::size_t begin = 0; begin < length;) {
        const std::size_t end = std::min(sectorEnd(offset + begin) - offset, file.size());
        if (end - begin > LeadingZeros && allZero(file.substr(begin, end - begin))) return true;
        begin = end;
    }
    return false;
}

/// Whether the corruption at the start of `file` can be a torn write, meaning that nothing was synced after it.
bool isTornTail(std::string_view file, const ParsedRecord& s, std::size_t offset) {
    if (hasUnwrittenSector(file, s, offset)) return !containsRecord(file.substr(1), 1, Write::Later);
    if (s.end != 0) return allZero(file.substr(s.end));
    if (file.size() >= RecordHeadBytes && s.length == 0) return allZero(file.substr(RecordHeadBytes));
    return !containsRecord(file.substr(1), 1, Write::Any);
}

constexpr std::size_t MagicBytes = 8;  ///< the constant prefix of the header

/// Whether the header write was torn: `file` contains only a prefix of the header followed by zeros, or its first
/// sector was never written.
bool isTornHeader(std::string_view file, std::string_view header) {
    if (file.size() > SectorBytes && allZero(file.substr(0, SectorBytes)))
        return !containsRecord(file.substr(SectorBytes), SectorBytes - LogHeaderBytes, Write::Later);
    while (file.ends_with('\0'))
        file.remove_suffix(1);
    return file.size() <= LogHeaderBytes && header.starts_with(file.substr(0, MagicBytes));
}

}  // namespace

std::string encodeLogHeader(std::optional<Zxid> previousZxid) {
    JuteWriter w;
    w.writeInt32(0x5a4b4c47);
    w.writeInt32(2);
    w.writeInt64(previousZxid ? static_cast<std::int64_t>(~previousZxid->value) : 0);
    return w.take();
}

std::string encodeLogRecord(const tree::Txn& txn, std::size_t batchOffset, std::string prefix) {
    const std::size_t start = prefix.size();
    JuteWriter w(std::move(prefix));
    w.write(std::int64_t{}, std::int32_t{});  // The checksum and the length are not known yet.
    writeTxn(w, txn);
    if (batchOffset > 0) w.writeInt32(static_cast<std::int32_t>(batchOffset));
    const std::string_view entry = std::string_view(w.bytes()).substr(start + RecordHeadBytes);
    JuteWriter head;
    head.write(static_cast<std::int64_t>(adler32Of(entry)), static_cast<std::int32_t>(entry.size()));
    w.overwrite(start, head);
    w.writeRaw({&EndOfRecord, 1});
    return w.take();
}

LogReader::LogReader(ByteSource file, bool mayBeTorn) : m_file(std::move(file)), m_mayBeTorn(mayBeTorn) {
    const std::string header = encodeLogHeader();
    if (m_file.ensureAvailable(header.size()) && m_file.bytes().starts_with(header.substr(0, MagicBytes))) {
        JuteReader r(m_file.bytes().substr(MagicBytes));
        if (const Zxid previousZxid = r.readZxid(); previousZxid.value != 0) m_previousZxid = Zxid{~previousZxid.value};
        m_file.consume(header.size());
        m_valid = header.size();
        return;
    }
    if (mayBeTorn) m_file.readToEnd();
    end(mayBeTorn && isTornHeader(m_file.bytes(), header), "not a version 2 transaction log header");
}

std::optional<LogRecord> LogReader::next() {
    if (m_torn || error() || atEnd()) return std::nullopt;
    ParsedRecord s = parseRecord(m_file.bytes());
    while (s.incomplete && m_file.readMore())
        s = parseRecord(m_file.bytes());
    if (error()) return std::nullopt;
    if (s.error) {
        if (QS_MUTANT(RotIsEndOfFile)) return std::nullopt;
        if (m_mayBeTorn) m_file.readToEnd();
        end(m_mayBeTorn && isTornTail(m_file.bytes(), s, m_valid), s.error);
        return std::nullopt;
    }
    std::size_t batchOffset = 0;
    auto txn = decodeEntry(s.entry, batchOffset);
    if (!txn) {
        end(false, txn.error().message());
        return std::nullopt;
    }
    m_file.consume(s.end);
    m_valid = m_file.offset();
    return LogRecord{std::make_shared<const tree::Txn>(std::move(txn).value()), m_valid};
}

/// Whether no records remain, because the rest of the file is empty or starts with an all-zero record header. Nonzero
/// bytes after an all-zero header indicate either a torn write or corruption.
bool LogReader::atEnd() {
    m_file.ensureAvailable(RecordHeadBytes);
    if (!allZero(m_file.bytes().substr(0, RecordHeadBytes))) return false;
    while (allZero(m_file.bytes())) {
        // Keep the trailing zeros, because they may be the start of a record.
        if (m_file.bytes().size() > RecordHeadBytes) m_file.consume(m_file.bytes().size() - RecordHeadBytes);
        if (!m_file.readMore()) return true;
    }
    if (QS_MUTANT(RotIsEndOfFile)) return true;
    const std::size_t content = m_file.offset() + m_file.bytes().find_first_not_of('\0');
    const bool hasUnwrittenSector = sectorEnd(m_valid + RecordHeadBytes - 1) <= content;
    if (m_mayBeTorn && hasUnwrittenSector) m_file.readToEnd();
    end(m_mayBeTorn && hasUnwrittenSector && !containsRecord(m_file.bytes(), m_file.offset() - m_valid, Write::Later),
        "zero-length record");
    return true;
}

/// Stops reading at the corruption that follows the last complete record.
void LogReader::end(bool torn, const std::string& what) {
    (torn ? m_torn : m_error) = errorAtByte(m_valid, what);
}

Result<LogContent> readLog(ByteSource file, bool mayBeTorn) {
    LogReader reader(std::move(file), mayBeTorn);
    LogContent out;
    while (auto record = reader.next())
        out.records.push_back(std::move(*record));
    if (reader.error()) return *reader.error();
    out.hasTornTail = reader.tornTailError().has_value();
    out.validBytes = reader.validBytes();
    return out;
}

Result<LogContent> readLog(std::string_view file, bool mayBeTorn) {
    return readLog(memorySource(file), mayBeTorn);
}

}  // namespace qs::codec
