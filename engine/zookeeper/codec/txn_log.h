// The transaction log format: a file header, records in zxid order, and optional zero padding.
// Source: ZooKeeper 3.8 FileTxnLog; zookeeper-protocol.md 6.2. Unlike ZooKeeper, which can silently lose records, we
// treat a corrupt record as a torn tail only if nothing was synced after it (verification.md R25).
//
//   header   i32 "ZKLG", i32 version 2, i64 previous                                   16 bytes
//   record   i64 Adler-32 of the entry, i32 length, entry (txn_record.h), 'B'          13 bytes + entry
//
// Our logs store extra information in places that ZooKeeper ignores:
// - `previous` is the bitwise complement of the zxid that precedes the file's first transaction. ZooKeeper stores a
//   dbid of 0 there.
// - Several records can be written as a batch with one sync. Each entry after the first ends with an i32 that gives the
//   record's offset within the batch. A batch starts only after the previous one is synced, so the records after a
//   corrupt one reveal whether it was ever synced.
#pragma once

#include <optional>
#include <vector>

#include "engine/zookeeper/codec/file_window.h"
#include "engine/zookeeper/codec/txn_record.h"

namespace qs::codec {

inline constexpr std::size_t LogHeaderBytes = 16;
inline constexpr std::size_t SectorBytes = 512;  ///< a disk writes each sector completely or not at all

/// `before`: zxid of the transaction before the first of the file, zero if there is none; nullopt: unknown.
std::string logHeader(std::optional<Zxid> previousZxid = {});
/// `behind`: number of bytes that the same write has before this record.
std::string logRecord(const tree::Txn& txn, std::size_t batchOffset = 0);

struct LogRecord {
    tree::TxnPtr txn;
    std::size_t end = 0;  ///< offset after the record in its file
};
struct LogContent {
    std::vector<LogRecord> records;
    /// The file ends in an incomplete write: the bytes after the last record are neither a record nor padding.
    bool torn = false;
    std::size_t validBytes = 0;  ///< offset after the last whole record, else after the header; 0: no whole header
};
/// Reads one file record by record.
class LogReader {
public:
    /// `mayBeTorn`: the file may end in a write that was cut short. If not, that is an error.
    LogReader(ByteSource file, bool mayBeTorn);
    /// The next record; nullopt at the end of the file and after an error.
    std::optional<LogRecord> next();
    /// A read error, or damage that is not a torn end, with the offset of the damaged record; nullopt: none so far.
    const std::optional<Error>& error() const { return m_file.error() ? m_file.error() : m_error; }
    /// The transaction before the first of the file, as logHeader() got it.
    std::optional<Zxid> previousZxid() const { return m_previousZxid; }
    /// The values that LogContent describes; `torn` with the damage at which the incomplete write shows. Valid once
    /// next() has returned nullopt without an error.
    const std::optional<Error>& torn() const { return m_torn; }
    std::size_t validBytes() const { return m_valid; }

private:
    bool atEnd();
    void end(bool torn, const std::string& what);

    FileWindow m_file;
    bool m_mayBeTorn;
    std::optional<Zxid> m_previousZxid;
    std::size_t m_valid = 0;
    std::optional<Error> m_torn;
    std::optional<Error> m_error;
};

/// Reads a whole log file. Errors: as LogReader::error().
Result<LogContent> readLog(ByteSource file, bool mayBeTorn);
Result<LogContent> readLog(std::string_view file, bool mayBeTorn);

}  // namespace qs::codec
