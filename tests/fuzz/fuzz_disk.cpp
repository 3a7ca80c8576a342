// Fuzzes data directory recovery, inspection and the file decoders. The first byte selects the input type: a
// transaction, a snapshot, or a directory encoded as a list of pieces {u8 kind, u16 length, bytes}. The target computes
// log record checksums itself, because random checksums would almost never match. After repair, a recoverable directory
// must recover to the same state with nothing left to repair.
#include <libdeflate.h>

#include "engine/server/storage/directory_history.h"
#include "engine/server/storage/memory_files.h"
#include "engine/server/storage/names.h"
#include "engine/server/storage/recover.h"
#include "engine/zookeeper/codec/snapshot.h"
#include "engine/zookeeper/codec/txn_log.h"
#include "engine/zookeeper/codec/txn_record.h"
#include "tests/fuzz/target.h"

using namespace qs;

namespace {

void readTxn(std::string_view bytes) {
    const auto txn = codec::decodeTxn(bytes);
    if (!txn) return;
    const std::string written = codec::encodeTxn(*txn);
    const auto again = codec::decodeTxn(written);
    QS_CHECK(again.ok() && codec::encodeTxn(*again) == written);
}

void readSnapshot(std::string_view bytes) {
    const auto tree = codec::decodeSnapshot(bytes, Zxid::of(Epoch{1}, 1));
    if (!tree) return;
    const std::string written = codec::encodeSnapshot(*tree);
    const auto again = codec::decodeSnapshot(written, Zxid::of(Epoch{1}, 1));
    QS_CHECK(again.ok() && codec::encodeSnapshot(*again) == written);
}

void put(std::string& out, std::uint64_t value, int bytes) {
    while (bytes-- > 0)
        out += static_cast<char>(value >> (8 * bytes));
}

std::string sealedRecord(std::string_view entry) {
    std::string out;
    put(out, libdeflate_adler32(1, entry.data(), entry.size()), 8);
    put(out, entry.size(), 4);
    return out.append(entry) + 'B';
}

/// Adds a piece to the directory. The low 4 bits of `kind` select the file type, and the higher bits select the zxid in
/// the file name.
void addPiece(storage::FileContentMap& files, unsigned kind, std::string_view bytes) {
    const Zxid zxid = Zxid::of(Epoch{1 + ((kind >> 4) & 1U)}, 1 + (kind >> 5));
    const auto named = [&](std::string_view prefix) -> std::string& {
        return files[storage::makeFileName(prefix, zxid)];
    };
    const auto log = [&](std::string_view prefix) -> std::string& {
        std::string& file = named(prefix);
        if (file.empty()) file = codec::encodeLogHeader();
        return file;
    };
    switch (kind & 15U) {
        case 0:
            files[std::string(storage::AcceptedEpochName)] = bytes;
            break;
        case 1:
            files[std::string(storage::CurrentEpochName)] = bytes;
            break;
        case 2:
            named(storage::SnapshotPrefix) = bytes;
            break;
        case 3:
            named(storage::InstallSnapshotPrefix) = bytes;
            break;
        case 4:
            log(storage::InstallLogPrefix) += sealedRecord(bytes);
            break;
        case 5:
            named(storage::TruncatePrefix) = bytes;
            break;
        case 6:
            named(storage::LogPrefix) += bytes;  // raw bytes, so the log may be damaged in any way
            break;
        default:
            log(storage::LogPrefix) += sealedRecord(bytes);
    }
}

storage::FileContentMap directoryOf(std::string_view bytes) {
    storage::FileContentMap files;
    while (bytes.size() >= 3) {
        const auto kind = static_cast<unsigned char>(bytes[0]);
        const std::size_t length = static_cast<unsigned char>(bytes[1]) * 256U + static_cast<unsigned char>(bytes[2]);
        bytes.remove_prefix(3);
        addPiece(files, kind, bytes.substr(0, length));
        bytes.remove_prefix(std::min(length, bytes.size()));
    }
    return files;
}

void inspect(const storage::FileContentMap& files) {
    const auto history = storage::readHistory(storage::InMemoryReader(files), {2000});
    for (std::size_t i = 0; history && i < history->txns.size(); ++i) {
        QS_CHECK(history->indexOf(history->txns[i]->zxid) == i);
        (void)history->treeAfter(i);
    }
}

void recover(const storage::FileContentMap& files) {
    inspect(files);
    const auto found = storage::recover(files);
    if (!found) {
        QS_CHECK(!found.error().message().empty());
        return;
    }
    storage::MemoryFiles disk;
    for (const auto& [name, content] : files) {
        disk.execute(storage::Create{name});
        disk.execute(storage::Append{name, content});
    }
    for (const storage::FileStep& step : found->repairSteps)
        disk.execute(step.op);
    const auto again = storage::recover(disk.readAllFiles());
    QS_CHECK(again.ok() && !again->hadTornTail && !again->hadUnfinishedOperation);
    QS_CHECK(again->state.history.lastZxid() == found->state.history.lastZxid());
    QS_CHECK(again->state.acceptedEpoch == found->state.acceptedEpoch);
    QS_CHECK(again->state.currentEpoch == found->state.currentEpoch);
}

}  // namespace

void fuzz::run(std::string_view bytes) {
    if (bytes.empty()) return;
    const std::string_view rest = bytes.substr(1);
    switch (bytes.front() % 3) {
        case 0:
            return recover(directoryOf(rest));
        case 1:
            return readTxn(rest);
        default:
            return readSnapshot(rest);
    }
}
