// Builds the snapshots and transaction logs of a server that creates /a, and then sets it to "2", "3" and so on.
#pragma once

#include "engine/server/storage/directory_history.h"
#include "engine/server/storage/names.h"
#include "engine/zookeeper/codec/snapshot.h"
#include "engine/zookeeper/codec/txn_log.h"

namespace qs::test {

class DataFiles {
public:
    static constexpr SessionId Session{0x100000000000abc};
    static Zxid zxid(std::uint32_t counter) { return Zxid::of(Epoch{1}, counter); }

    DataFiles() { takeSnapshot(); }

    /// Logs a transaction. The first one after a snapshot starts a new log.
    void add(tree::TxnBody body) {
        ++m_counter;
        tree::Txn txn{Session, 0, zxid(m_counter), 1'700'000'000'000 + m_counter, std::move(body)};
        tree.apply(txn);
        txn.treeDigest = tree.digest();
        if (m_log.empty())
            files[m_log = storage::makeFileName(storage::LogPrefix, txn.zxid)] = codec::encodeLogHeader();
        files[m_log] += codec::encodeLogRecord(txn);
    }
    /// Logs writes until the zxid counter is `last`.
    void writeUpTo(std::uint32_t last) {
        if (m_counter == 0) add(tree::CreateTxn{"/a", tree::Data("1"), tree::openAcl(), {}, 1});
        while (m_counter < last)
            add(tree::SetDataTxn{"/a", tree::Data(std::to_string(m_counter + 1)), static_cast<int>(m_counter)});
    }
    /// A fuzzy snapshot is named after the zxid at which it started, but also has the next `laterWrites` writes.
    void takeSnapshot(std::uint32_t laterWrites = 0) {
        const std::string name = storage::makeFileName(storage::SnapshotPrefix, tree.lastZxid());
        m_log.clear();
        if (laterWrites > 0) writeUpTo(m_counter + laterWrites);
        files[name] = codec::encodeSnapshot(tree);
    }

    storage::FileContentMap files;
    tree::Tree tree;

private:
    std::uint32_t m_counter = 0;
    std::string m_log;
};

}  // namespace qs::test
