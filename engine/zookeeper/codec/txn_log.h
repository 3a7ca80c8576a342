// The transaction log: one file header, then records in zxid order, then zeros or nothing.
// Source: ZooKeeper 3.8 FileTxnLog; zookeeper-protocol.md 6.2. Departs where ZooKeeper silently loses records: a
// damaged record counts as the torn end of a log only if nothing was synced behind it (verification.md R25).
//
//   header   i32 "ZKLG", i32 version 2, i64 before                                     16 bytes
//   record   i64 Adler-32 of the entry, i32 length, entry (txn_record.h), 'B'          13 bytes + entry
//
// Ours tell more than ZooKeeper's, in places that ZooKeeper does not read:
// - `before` is the complement of the zxid of the transaction before the first of the file. ZooKeeper has a dbid there,
//   which is 0.
// - Several records may be written at once and share one sync. All but the first of them have an i32 at the end of the
//   entry: the number of bytes from the beginning of that write to the record. A write begins only once the one before
//   it is synced. So the records behind a damage tell whether the damaged one was ever synced.
#pragma once

#include <optional>
#include <vector>

#include "engine/zookeeper/codec/file_window.h"
#include "engine/zookeeper/codec/txn_record.h"

namespace qs::codec {

inline constexpr std::size_t LogHeaderBytes = 16;
inline constexpr std::size_t SectorBytes = 512;  ///< a disk writes each sector completely or not at all

/// `before`: zxid of the transaction before the first of the file, zero if there is none; nullopt: unknown.
std::string logHeader(std::optional<Zxid> before = {});
/// `behind`: number of bytes that the same write has before this record.
std::string logRecord(const tree::Txn& txn, std::size_t behind = 0);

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
    LogReader(NextBytes file, bool mayBeTorn);
    /// The next record; nullopt at the end of the file and after an error.
    std::optional<LogRecord> next();
    /// A read error, or damage that is not a torn end, with the offset of the damaged record; nullopt: none so far.
    const std::optional<Error>& error() const { return m_file.error() ? m_file.error() : m_error; }
    /// The transaction before the first of the file, as logHeader() got it.
    std::optional<Zxid> before() const { return m_before; }
    /// The values that LogContent describes; `torn` with the damage at which the incomplete write shows. Valid once
    /// next() has returned nullopt without an error.
    const std::optional<Error>& torn() const { return m_torn; }
    std::size_t validBytes() const { return m_valid; }

private:
    bool atEnd();
    void end(bool torn, const std::string& what);

    FileWindow m_file;
    bool m_mayBeTorn;
    std::optional<Zxid> m_before;
    std::size_t m_valid = 0;
    std::optional<Error> m_torn;
    std::optional<Error> m_error;
};

/// Reads a whole log file. Errors: as LogReader::error().
Result<LogContent> readLog(NextBytes file, bool mayBeTorn);
Result<LogContent> readLog(std::string_view file, bool mayBeTorn);

}  // namespace qs::codec
