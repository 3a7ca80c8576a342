#include "engine/server/storage/directory_history.h"

#include <algorithm>

#include "engine/base/phrases.h"
#include "engine/server/storage/names.h"
#include "engine/zookeeper/codec/gzip.h"
#include "engine/zookeeper/codec/snapshot.h"
#include "engine/zookeeper/codec/txn_log.h"
#include "engine/zookeeper/tree/placeholder_txn.h"

namespace qs::storage {

namespace {

constexpr std::size_t MaxTxnsPerKeyframe = 4096;
constexpr std::size_t MinKeyframesInMemory = 16;
/// The memory of a transaction without its data, and of the znodes that it makes two keyframes stop sharing.
constexpr std::size_t BytesPerTxn = 512;
constexpr std::size_t BytesPerZnode = 200;

bool matchesDigest(const tree::Tree& tree, const tree::Txn& txn) {
    return txn.treeDigest == 0 || txn.treeDigest == tree.digest();
}

Zxid latestChangeIn(const tree::Tree& tree) {
    Zxid out;
    tree.forEach([&out](std::string_view path, const tree::Znode& znode) {
        // The mzxid of the configuration is its version, which need not be the zxid of a transaction.
        if (path != tree::ConfigZnodePath) out = std::max({out, znode.mzxid, znode.pzxid});
    });
    return out;
}

class HistoryReader {
public:
    HistoryReader(const DirectoryReader& directory, const HistoryReadOptions& options)
        : m_directory(directory), m_options(options) {}

    Result<DirectoryHistory> read(const std::vector<std::string>& names) {
        std::multimap<Zxid, std::string> logs;
        for (const std::string& name : names) {
            if (const auto zxid = zxidFromName(name, LogPrefix)) logs.emplace(firstZxidIn(name).value_or(*zxid), name);
            if (const auto zxid = zxidOfCompressedSnapshot(name)) m_snapshots.try_emplace(*zxid, name);
            if (const auto zxid = zxidFromName(name, SnapshotPrefix)) m_snapshots[*zxid] = name;
            if (zxidFromName(name, InstallSnapshotPrefix) || zxidFromName(name, TruncatePrefix))
                report({name, makeText<Phrase::HistoryUnfinishedOperation>()});
        }
        m_fileCount = logs.size() + m_snapshots.size();
        for (const auto& [zxid, name] : logs)
            if (!m_out.hasLaterTxns) readLog(name);
        while (!m_snapshots.empty() && !m_out.hasLaterTxns)
            takeNextSnapshot();
        if (!m_out.hasLaterTxns) switchToNewestSnapshot();
        if (!m_out.txns.empty()) return std::move(m_out);
        return m_out.problems.empty() ? Error{{}, makeText<Phrase::HistoryIsEmpty>()} : m_out.problems.front();
    }

private:
    void report(Error problem) {
        if (m_out.problems.size() < DirectoryHistory::MaxProblems) m_out.problems.push_back(std::move(problem));
    }
    void report(const std::string& file, const Error& problem) {
        report({problem.location.empty() ? file : file + ", " + problem.location.english, problem.text});
    }

    codec::ByteSource open(const std::string& name) {
        return [this, name, offset = std::uint64_t{0}](std::span<char> into) mutable -> Result<std::size_t> {
            if (!m_options.progress(static_cast<int>(100 * m_filesRead / m_fileCount))) m_out.hasLaterTxns = true;
            auto count = m_out.hasLaterTxns ? Result<std::size_t>(0) : m_directory.read(name, offset, into);
            if (count) offset += *count;
            return count;
        };
    }

    Zxid lastZxid() const { return m_out.txns.empty() ? Zxid{} : m_out.txns.back()->zxid; }

    // --- Logs ---

    /// A log's name can be wrong. If the log were read too early, all logs before its contents would be out of order.
    std::optional<Zxid> firstZxidIn(const std::string& name) {
        const auto record = codec::LogReader(open(name), true).next();
        return record ? std::optional(record->txn->zxid) : std::nullopt;
    }

    void readLog(const std::string& name) {
        codec::LogReader log(open(name), true);
        bool hasOverlap = false;
        std::size_t end = codec::LogHeaderBytes;
        while (const auto record = log.next()) {
            const std::size_t offset = std::exchange(end, record->endOffset);
            const Zxid zxid = record->txn->zxid;
            while (!m_snapshots.empty() && m_snapshots.begin()->first < zxid)
                takeNextSnapshot();
            if (m_out.hasLaterTxns || m_bytesAfterTarget > m_options.maxBytes / 2) {
                m_out.hasLaterTxns = true;
                return;
            }
            // Only the header of one of our logs can reveal that the end of an epoch is missing.
            const Zxid previous = log.previousZxid().value_or(Zxid{});
            if (offset == codec::LogHeaderBytes && lastZxid() < previous && previous < zxid) reportGapUpTo(previous);
            if (zxid > lastZxid()) {
                addTxn(record->txn);
            } else if (!std::exchange(hasOverlap, true)) {
                const Text text = makeText<Phrase::HistoryOutOfOrder>(toString(zxid), toString(lastZxid()));
                report(name, {"byte " + std::to_string(offset), text});
            }
        }
        if (log.error()) {
            report(name, *log.error());
            m_state.isAfterGap = m_out.hasGaps = true;
        } else if (const auto& torn = log.tornTailError()) {
            report(name, {torn->location, makeText<Phrase::HistoryTornTail>()});
        }
        ++m_filesRead;
    }

    void addTxn(tree::TxnPtr txn) {
        const Zxid zxid = txn->zxid;
        // ZooKeeper before 3.6 does not log which ephemeral znodes a session's end deletes.
        if (const auto* closed = std::get_if<tree::CloseSessionTxn>(&txn->body);
            closed && closed->paths.empty() && m_state.tree) {
            tree::Txn completed = *txn;
            completed.body = tree::CloseSessionTxn{m_state.tree->ephemeralsOf(txn->session)};
            txn = std::make_shared<const tree::Txn>(std::move(completed));
        }
        // ZooKeeper before 3.5.3 writes no snapshot of the initial tree.
        if (m_out.txns.empty() && zxid.counter() == 1 && zxid.epoch() <= Epoch{1}) m_state.tree.emplace();
        if (zxid.value != lastZxid().value + 1 && zxid.counter() > 1) reportGapUpTo(Zxid{zxid.value - 1});
        m_out.txns.push_back(txn);
        countBytes(BytesPerTxn + tree::heapSize(txn->body));
        if (m_state.tree) m_state.tree->apply(*txn);
        if (m_newestSnapshot) m_newestSnapshot->apply(*txn);
        if (m_newestSnapshot && m_newestSnapshot->digest() == m_state.tree->digest()) switchToNewestSnapshot();
        const bool startsAfterGap =
            m_state.isAfterGap && !m_blocks.empty() && !m_out.keyframes.rbegin()->second.isAfterGap;
        if (m_blocks.empty() || startsAfterGap || ++m_txnsSinceKeyframe == MaxTxnsPerKeyframe ||
            m_blocks.back() > m_options.maxBytes / MinKeyframesInMemory)
            addKeyframe();
    }

    void reportGapUpTo(Zxid last) {
        if (m_out.txns.empty()) return;
        // A gap that continues after a snapshot is reported once.
        const bool continuesGap = m_gapProblem && (m_gapStart == lastZxid() || m_gapEnd == lastZxid());
        if (!continuesGap) m_gapStart = lastZxid();
        m_gapEnd = last;
        const Error problem{{}, makeText<Phrase::HistoryGap>(toString(m_gapStart), toString(last))};
        if (!continuesGap) m_gapProblem = m_out.problems.size();
        if (*m_gapProblem < m_out.problems.size()) {
            m_out.problems[*m_gapProblem] = problem;
        } else {
            report(problem);
        }
        m_state.isAfterGap = m_out.hasGaps = true;
    }

    // --- Snapshots ---

    Result<tree::Tree> readSnapshot(const std::string& name, Zxid zxid) {
        if (!zxidOfCompressedSnapshot(name)) return codec::readSnapshot(open(name), zxid);
        if (!name.ends_with(".gz")) return Error{{}, makeText<Phrase::HistoryUnsupportedCompression>()};
        codec::FileWindow file(open(name));
        file.readToEnd();
        if (file.error()) return *file.error();
        const auto content = codec::gunzip(file.bytes());
        return content ? codec::decodeSnapshot(*content, zxid) : content.error();
    }

    /// A snapshot is fuzzy, because the server keeps applying transactions while it writes one. The replayed tree is
    /// therefore preferred if a digest confirms it. The newest snapshot is always read, because the server would
    /// start from it, and because it has the server's own /zookeeper/config.
    void takeNextSnapshot() {
        const auto [zxid, name] = *m_snapshots.begin();
        m_snapshots.erase(m_snapshots.begin());
        ++m_filesRead;
        const bool isLogged = !m_out.txns.empty() && lastZxid() == zxid;
        const bool isReplayed = isLogged && m_state.tree && !m_state.isAfterGap && m_state.exactFrom <= zxid &&
                                m_out.txns.back()->treeDigest != 0 && matchesDigest(*m_state.tree, *m_out.txns.back());
        if (isReplayed && !m_snapshots.empty()) return;
        auto tree = readSnapshot(name, zxid);
        if (!tree) return report(name, tree.error());
        if (isReplayed) {
            m_newestSnapshot = std::move(tree).value();
            return;
        }
        if (m_state.tree && !m_snapshots.empty())
            countBytes(m_state.tree->size() * BytesPerZnode +
                       static_cast<std::size_t>(m_state.tree->approximateDataSize()));
        if (!isLogged && zxid.counter() != 0) reportGapUpTo(zxid);
        if (!isLogged) m_out.txns.push_back(tree::placeholderTxn(zxid));
        m_state = {*tree, latestChangeIn(*tree)};
        addKeyframe();
    }

    void switchToNewestSnapshot() {
        if (!m_newestSnapshot) return;
        m_state = {m_newestSnapshot, latestChangeIn(*m_newestSnapshot)};
        m_newestSnapshot.reset();
        addKeyframe();
    }

    // --- Memory ---

    void countBytes(std::size_t bytes) {
        if (!m_blocks.empty()) m_blocks.back() += bytes;
        if (!m_blocks.empty()) m_bytes += bytes;
        if (lastZxid() > m_options.around) m_bytesAfterTarget += bytes;
    }

    /// Stores the current state, and drops the oldest transactions if there are too many.
    void addKeyframe() {
        if (m_out.keyframes.insert_or_assign(lastZxid(), m_state).second) m_blocks.push_back(0);
        m_txnsSinceKeyframe = 0;
        while (m_bytes > m_options.maxBytes && m_blocks.size() > 1) {
            const Zxid second = std::next(m_out.keyframes.begin())->first;
            if (second > m_options.around) return;
            while (m_out.txns.front()->zxid < second)
                m_out.txns.pop_front();
            m_out.keyframes.erase(m_out.keyframes.begin());
            m_bytes -= m_blocks.front();
            m_blocks.pop_front();
            m_out.hasEarlierTxns = true;
        }
    }

    const DirectoryReader& m_directory;
    const HistoryReadOptions& m_options;
    DirectoryHistory m_out;
    std::map<Zxid, std::string> m_snapshots;  ///< The snapshots that the logs have not passed yet.
    DirectoryHistory::Keyframe m_state;       ///< The state after the last transaction.
    std::optional<std::size_t> m_gapProblem;  ///< The index of the latest gap in DirectoryHistory::problems.
    Zxid m_gapStart;
    Zxid m_gapEnd;
    /// The newest snapshot and the transactions after it, until it agrees with m_state.
    std::optional<tree::Tree> m_newestSnapshot;
    std::deque<std::size_t> m_blocks;  ///< For each keyframe, the bytes up to the next one.
    std::size_t m_bytes = 0;           ///< The sum of m_blocks.
    std::size_t m_bytesAfterTarget = 0;
    std::size_t m_txnsSinceKeyframe = 0;
    std::size_t m_fileCount = 1;  ///< Never 0 while a file is read.
    std::size_t m_filesRead = 0;
};

}  // namespace

std::size_t DirectoryHistory::indexOf(Zxid zxid) const {
    const auto after = std::ranges::upper_bound(txns, zxid, {}, [](const tree::TxnPtr& txn) { return txn->zxid; });
    return after == txns.begin() ? 0 : static_cast<std::size_t>(after - txns.begin()) - 1;
}

std::optional<HistoricalTree> DirectoryHistory::treeAfter(std::size_t index) const {
    const tree::Txn& last = *txns.at(index);
    const auto& [zxid, keyframe] = *std::prev(keyframes.upper_bound(last.zxid));
    if (!keyframe.tree) return std::nullopt;
    HistoricalTree out{*keyframe.tree};
    for (std::size_t i = indexOf(zxid) + 1; i <= index; ++i)
        out.tree.apply(*txns[i]);
    if (keyframe.isAfterGap && last.treeDigest == 0) out.accuracy = TreeAccuracy::AfterGap;
    if (!matchesDigest(out.tree, last)) out.accuracy = TreeAccuracy::DigestMismatch;
    if (last.zxid < keyframe.exactFrom) out.accuracy = TreeAccuracy::FuzzySnapshot;
    return out;
}

bool isSnapshotName(std::string_view name) {
    return zxidFromName(name, SnapshotPrefix) || zxidOfCompressedSnapshot(name);
}

bool isLogName(std::string_view name) {
    return zxidFromName(name, LogPrefix).has_value();
}

Result<DirectoryHistory> readHistory(const DirectoryReader& directory, const HistoryReadOptions& options) {
    const auto names = directory.fileNames();
    return names ? HistoryReader(directory, options).read(*names) : names.error();
}

}  // namespace qs::storage
