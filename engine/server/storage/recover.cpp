#include "engine/server/storage/recover.h"

#include <charconv>
#include <map>
#include <optional>
#include <set>

#include "engine/base/format.h"
#include "engine/base/mutant.h"
#include "engine/base/text_decoder.h"
#include "engine/protocols/registry/consensus_modules.h"
#include "engine/server/storage/gap_checker.h"
#include "engine/server/storage/names.h"
#include "engine/zookeeper/codec/file_window.h"
#include "engine/zookeeper/codec/gzip.h"
#include "engine/zookeeper/codec/snapshot.h"
#include "engine/zookeeper/codec/txn_log.h"
#include "engine/zookeeper/tree/placeholder_txn.h"

namespace qs::storage {

namespace {

constexpr Zxid NoLimit{~std::uint64_t{0}};

class Recovery {
public:
    Recovery(const DirectoryReader& folder, HistoryLimit keep, const tree::Tree& fresh, MissingSnapshotPolicy policy,
             bool extendedTypes)
        : m_folder(folder), m_keep(keep.txnCount), m_fresh(fresh), m_policy(policy), m_extendedTypes(extendedTypes) {
        const auto names = folder.fileNames();
        if (names) {
            m_names.insert(names->begin(), names->end());
        } else {
            m_error = names.error();
        }
    }

    Result<RecoveryResult> run() {
        classifyFiles();
        loadSnapshot();
        loadLogs();
        const auto accepted = epoch(AcceptedEpochName);
        const auto current = epoch(CurrentEpochName);
        m_standaloneEpoch = epoch(StandaloneEpochName);
        const zab::EnsembleId id = ensembleId();
        zab::DurableState state;
        if (good()) state = makeState(accepted, current);
        state.ensembleId = id;
        if (!good()) return *m_error;
        repair();
        // A member saves acceptedEpoch before it logs a transaction of that epoch.
        const Epoch logged = m_lastZxid.epoch();
        const bool hasStandaloneWrites =
            accepted.value_or(Epoch{}) < logged && logged <= m_standaloneEpoch.value_or(Epoch{});
        return RecoveryResult{std::move(state),
                              Store(std::move(m_segments), std::move(m_snapshots)),
                              std::move(m_repairs),
                              m_txnCount,
                              m_logsRead,
                              m_wasTorn,
                              std::move(m_damage),
                              m_install || m_limit != NoLimit,
                              m_standaloneEpoch.value_or(Epoch{}),
                              hasStandaloneWrites,
                              accepted.has_value()};
    }

private:
    bool good() const { return !m_error.has_value(); }
    void fail(const std::string& file, const Error& e) {
        if (good()) m_error = Error{e.location.empty() ? file : file + ", " + e.location.english, e.text};
    }

    void setError(const Result<void>& result) {
        const std::optional<Error> e = result.failure();
        if (good()) m_error = e;
    }

    /// Returns a reader that streams a file from its beginning. A read error fails the recovery.
    codec::ByteSource read(const std::string& name) {
        return [this, name, offset = std::uint64_t{0}](std::span<char> into) mutable {
            auto count = m_folder.read(name, offset, into);
            if (count) {
                offset += *count;
            } else if (good()) {
                m_error = count.error();
            }
            return count;
        };
    }

    /// Sorts the files by name into three groups: files to read, files that an unfinished snapshot replacement or
    /// truncation must remove (m_dead), and leftover files.
    void classifyFiles() {
        std::string marker;
        for (const std::string& name : m_names) {
            const request_log::Formats* other = registry::formatsOfFile(name);
            if (other && (name == other->logFile || name == other->snapshotFile))
                fail(name, {{},
                            fmt::format("this is {} data. Set consensus={} in zoo.cfg, or use an empty directory",
                                        traitsOf(other->protocol).name, other->protocol)});
            const auto install = zxidFromName(name, InstallSnapshotPrefix);
            const auto limit = zxidFromName(name, TruncatePrefix);
            if (!install && !limit) continue;
            // An install.snapshot.Z or truncate.Z file marks an unfinished operation. A store finishes one such
            // operation before starting the next, so a crash cannot leave two markers.
            if (!marker.empty())
                fail(name, {{}, fmt::format("conflicts with {}: only one such operation can be in progress", marker)});
            marker = name;
            if (install) m_install = install;
            if (limit) m_limit = *limit;
        }
        std::vector<Zxid> logs;
        for (const std::string& name : m_names) {
            if (const auto zxid = zxidFromName(name, SnapshotPrefix)) {
                (!m_install && *zxid <= m_limit ? m_snapshots.push_back(*zxid) : m_dead.push_back(name));
            } else if (const auto first = zxidFromName(name, LogPrefix)) {
                (isAlive(*first) ? logs.push_back(*first) : m_dead.push_back(name));
            } else if (const auto compressed = zxidOfCompressedSnapshot(name); compressed && !m_install) {
                m_compressed.emplace(*compressed, name);
            } else if (name.ends_with(TemporarySuffix) ||
                       (zxidFromName(name, InstallLogPrefix) && zxidFromName(name, InstallLogPrefix) != m_install)) {
                m_leftovers.push_back(name);
            }
        }
        if (m_install) {
            m_snapshots = {*m_install};
            if (hasPendingInstallLog()) logs = {*m_install};
        }
        std::ranges::sort(m_snapshots);
        std::ranges::sort(logs);
        for (const Zxid first : logs)
            m_segments.push_back({first, {}});
    }
    bool isAlive(Zxid log) const {
        if (!m_install) return log <= m_limit;
        // While a snapshot with zxid Z is being installed, the only valid log is log.Z, and only after install.log.Z
        // has been renamed to that name.
        return log == *m_install && log.value != 0 && !hasPendingInstallLog();
    }
    bool hasPendingInstallLog() const { return m_names.contains(makeFileName(InstallLogPrefix, *m_install)); }

    /// Records that the snapshot at `zxid` is unreadable, so the logs must cover everything it contained.
    void onBadSnapshot(Zxid zxid, Error reason) {
        if (m_damage) return;
        m_damage = std::move(reason);
        m_gaps.requireCompleteUpTo(zxid);
        m_mustReach = zxid;
    }

    void setBase(tree::Tree tree, Zxid zxid) {
        m_base.tree = std::move(tree);
        if (zxid.value != 0) m_base.lastTxn = tree::placeholderTxn(zxid);
    }

    /// Loads the newest compressed snapshot. Returns false if it cannot be read.
    bool loadCompressed() {
        const auto& [zxid, name] = *m_compressed.rbegin();
        if (!name.ends_with(".gz") || m_limit != NoLimit) {
            onBadSnapshot(zxid, {name, "unsupported snapshot compression"});
            return false;
        }
        codec::FileWindow file(read(name));
        file.readToEnd();
        auto content = codec::gunzip(file.bytes());
        auto tree = content ? codec::decodeSnapshot(*content, zxid, m_extendedTypes) : content.error();
        if (!tree) {
            onBadSnapshot(zxid, {name, tree.error().message()});
            return false;
        }
        setBase(std::move(tree).value(), zxid);
        m_snapshots.push_back(zxid);
        m_decompressed = std::move(content).value();
        return true;
    }

    void loadSnapshot() {
        const bool compressed =
            !m_compressed.empty() && (m_snapshots.empty() || m_compressed.rbegin()->first > m_snapshots.back());
        if (compressed && loadCompressed()) return;
        if (m_snapshots.empty() && !m_damage) {
            if (m_segments.empty() || m_policy == MissingSnapshotPolicy::Accept) {
                m_snapshots.push_back({});
                m_isNew = true;
                m_base.tree = m_fresh;
                m_gaps.requireCompleteUpTo(Zxid{1});
            } else {
                fail(makeFileName(LogPrefix, m_segments.front().firstZxid),
                     {{}, "found a transaction log but no snapshot"});
            }
            return;
        }
        while (!m_snapshots.empty() && good()) {
            const Zxid zxid = m_snapshots.back();
            const std::string name = makeFileName(m_install ? InstallSnapshotPrefix : SnapshotPrefix, zxid);
            auto tree = codec::readSnapshot(read(name), zxid, m_extendedTypes);
            if (tree) {
                setBase(std::move(tree).value(), zxid);
                return;
            }
            onBadSnapshot(zxid, {name + ", " + tree.error().location.english, tree.error().text});
            m_leftovers.push_back(name);
            m_snapshots.pop_back();
        }
        setError(m_damage);
    }

    /// Reads the log file that may contain the snapshot's last transaction, and all newer log files.
    void loadLogs() {
        if (!good()) return;
        m_snapshotZxid = m_lastZxid = m_base.zxid();
        std::size_t begin = m_segments.size();
        while (begin > 0 && (begin == m_segments.size() || m_segments[begin].firstZxid > m_lastZxid))
            --begin;
        for (std::size_t i = begin; i < m_segments.size() && good(); ++i)
            loadLog(m_segments[i], i + 1 == m_segments.size());
        if (good()) dropEmptyLogs(begin);
        checkGaps();
        if (m_damage && (!good() || m_lastZxid < m_mustReach)) m_error = m_damage;
    }

    void loadLog(LogSegment& segment, bool lastFile) {
        const bool installing = m_install && hasPendingInstallLog();
        const std::string name = makeFileName(installing ? InstallLogPrefix : LogPrefix, segment.firstZxid);
        // If a truncation is in progress, the last remaining log must not end with a torn record. It may not be the
        // newest log, because the truncation may be removing a later one.
        ++m_logsRead;
        codec::LogReader log(read(name), !lastFile || m_limit == NoLimit);
        std::size_t begin = codec::LogHeaderBytes;
        while (const auto record = log.next()) {
            if (record->txn->zxid > m_limit) {
                m_cut = {name, begin};
                return;
            }
            addTxn(name, begin, record->txn, log.previousZxid());
            segment.recordIndex.add(record->txn->zxid, record->endOffset);
            begin = record->endOffset;
        }
        if (log.error()) {
            fail(name, *log.error());
            return;
        }
        // A log's header names the preceding transaction even if the log has no complete record. Ignore that zxid if
        // the header is torn. A torn header ends with a zero byte, so the decoded zxid ends with 0xff.
        const bool names = log.previousZxid() && (log.previousZxid()->value & 0xffU) != 0xffU;
        if (segment.recordIndex.empty() && names)
            setError(m_gaps.checkForGap(m_lastZxid, {name, segment.firstZxid, true, log.previousZxid()}));
        m_wasTorn = log.tornTailError().has_value();
        if (!m_wasTorn) return;
        m_torn.push_back({name, log.validBytes()});
        m_gaps.recordTornTail({name + ", " + log.tornTailError()->location.english, log.tornTailError()->text});
    }

    /// Adds a transaction read from a log. `before` is the zxid of the preceding transaction, as named in the log's
    /// header.
    void addTxn(const std::string& name, std::size_t offset, const tree::TxnPtr& txn, std::optional<Zxid> before) {
        const Zxid zxid = txn->zxid;
        if (zxid == m_snapshotZxid) {
            m_base.lastTxn = txn;
            m_gaps.compareDigest(*txn, m_base.tree.digest());
        }
        if (zxid <= m_snapshotZxid) return;
        const std::string position = "byte " + std::to_string(offset);
        if (zxid <= m_lastZxid)
            fail(name, {position, fmt::format("transaction {} is out of order after {}", zxid, m_lastZxid)});
        const bool first = offset == codec::LogHeaderBytes;
        setError(m_gaps.checkForGap(m_lastZxid, {name + ", " + position, zxid, first, first ? before : std::nullopt}));
        m_lastZxid = zxid;
        m_log.push_back(txn);
        ++m_txnCount;
        if (m_log.size() / 2 >= m_keep) advanceBase(m_log.size() - m_keep);
    }

    void advanceBase(std::size_t count) {
        for (std::size_t i = 0; i < count; ++i) {
            m_base.tree.apply(*m_log[i]);
            m_gaps.compareDigest(*m_log[i], m_base.tree.digest());
        }
        m_base.lastTxn = m_log[count - 1];
        m_log.dropFront(count);
    }

    /// If the logs have unresolved gaps, applies the transactions to a copy of the tree and compares digests to check
    /// whether any change is missing.
    void checkGaps() {
        if (!good()) return;
        if (m_gaps.hasUnresolvedGaps()) {
            tree::Tree tree = m_base.tree;
            for (std::size_t i = 0; i < m_log.size(); ++i) {
                tree.apply(*m_log[i]);
                m_gaps.compareDigest(*m_log[i], tree.digest());
            }
        }
        setError(m_gaps.firstError());
    }

    /// Removes the log files from index `begin` onward that have no complete record, or only records that a truncation
    /// removes.
    void dropEmptyLogs(std::size_t begin) {
        for (std::size_t i = m_segments.size(); i-- > begin;) {
            if (!m_segments[i].recordIndex.empty()) continue;
            const std::string name = makeFileName(LogPrefix, m_segments[i].firstZxid);
            m_leftovers.push_back(name);
            std::erase_if(m_torn, [&name](const Truncate& torn) { return torn.name == name; });
            if (m_cut.name == name) m_cut = {};
            m_segments.erase(m_segments.begin() + static_cast<std::ptrdiff_t>(i));
        }
    }

    /// Reads a file of space-separated decimal numbers with an optional trailing newline. Returns false if the file
    /// does not exist. Fails with `errorText` if it is malformed.
    bool readNumbers(std::string_view name, const char* errorText, auto&... each) {
        const std::string file(name);
        if (!m_names.contains(file)) return false;
        codec::FileWindow content(read(file));
        content.readToEnd();
        if (!good()) return false;
        const Result<std::string> decoded = decodeText(content.bytes(), {});
        if (!decoded) {
            fail(file, decoded.error());
            return false;
        }
        std::string_view text = *decoded;
        while (text.ends_with('\n'))
            text.remove_suffix(1);
        const char* at = text.data();
        const char* const end = at + text.size();
        const auto take = [&](auto& number) {
            if (at != text.data() && (at == end || *at++ != ' ')) return false;
            const auto [rest, problem] = std::from_chars(at, end, number);
            at = rest;
            return problem == std::errc();
        };
        if (!(take(each) && ...) || at != end) fail(file, {"byte " + std::to_string(at - text.data()), errorText});
        return true;
    }

    std::optional<Epoch> epoch(std::string_view name) {
        Epoch out;
        const char* const errorText = "expected a decimal epoch number, without spaces or a comment";
        return readNumbers(name, errorText, out.value) ? std::optional(out) : std::nullopt;
    }

    zab::EnsembleId ensembleId() {
        zab::EnsembleId out;
        unsigned agreed = 0;
        readNumbers(EnsembleIdName, "invalid ensemble ID", out.value, out.proposalEpoch.value, agreed);
        out.agreed = agreed != 0;
        return out;
    }

    zab::DurableState makeState(std::optional<Epoch> accepted, std::optional<Epoch> current) {
        zab::DurableState state;
        const Epoch logged = m_lastZxid.epoch();
        state.acceptedEpoch = accepted.value_or(std::max(logged, current.value_or(Epoch{})));
        // A standalone server leaves acceptedEpoch unchanged but logs transactions in later epochs.
        if (m_standaloneEpoch) state.acceptedEpoch = std::max(state.acceptedEpoch, logged);
        state.currentEpoch = current.value_or(accepted ? Epoch{} : logged);
        if (state.acceptedEpoch < state.currentEpoch)
            fail(std::string(AcceptedEpochName),
                 {{}, "the epoch is less than currentEpoch " + toString(state.currentEpoch)});
        if (QS_MUTANT(RefusesUnhealedEpoch) && state.currentEpoch < logged)
            fail(std::string(CurrentEpochName),
                 {{}, "the epoch is less than that of the last transaction, " + toString(m_lastZxid)});
        if (state.acceptedEpoch < logged)
            fail(std::string(AcceptedEpochName),
                 {{}, "the epoch is less than that of the last transaction, " + toString(m_lastZxid)});
        state.diskSnapshotZxid = m_snapshotZxid;
        state.history = zab::History(std::make_shared<const zab::Snapshot>(std::move(m_base)), std::move(m_log));
        return state;
    }

    void repair() {
        for (const std::string& name : m_leftovers)
            m_repairs.push_back({Remove{name}});
        if (!m_decompressed.empty())
            replaceFile(makeFileName(SnapshotPrefix, m_snapshots.back()), std::move(m_decompressed), 0, m_repairs);
        if (m_isNew) replaceFile(makeFileName(SnapshotPrefix, {}), codec::encodeSnapshot(m_fresh), 0, m_repairs);
        for (const Truncate& torn : m_torn) {
            m_repairs.push_back({torn});
            if (torn.name != makeFileName(LogPrefix, m_segments.back().firstZxid))
                m_repairs.push_back({Fsync{torn.name}});
        }
        // The log may hold records that are only in the page cache and were never reported durable. The peer counts
        // them as durable from here on, so they are synced first.
        if (!m_install && !m_segments.empty())
            m_repairs.push_back({Fsync{makeFileName(LogPrefix, m_segments.back().firstZxid)}});
        m_repairs.push_back({SyncDirectory{}});
        if (m_install) {
            finishInstall(*m_install, m_dead, hasPendingInstallLog(), m_repairs);
        } else if (m_limit != NoLimit) {
            finishTruncation(m_limit, m_dead, m_cut, m_repairs);
        }
    }

    const DirectoryReader& m_folder;
    const std::size_t m_keep;
    const tree::Tree& m_fresh;
    const MissingSnapshotPolicy m_policy;
    const bool m_extendedTypes;
    std::set<std::string> m_names;
    std::optional<Error> m_error;
    std::optional<Error> m_damage;  ///< set if the newest snapshot is corrupt and an older one is used
    Zxid m_mustReach;               ///< zxid of the corrupt snapshot, which the logs must reach
    std::optional<Zxid> m_install;
    Zxid m_limit = NoLimit;
    bool m_isNew = false;
    std::vector<Zxid> m_snapshots;
    std::map<Zxid, std::string> m_compressed;  ///< names of compressed snapshots (snapshot.compression.method)
    std::string m_decompressed;  ///< content of the newest compressed snapshot, to be saved uncompressed; may be empty
    std::vector<LogSegment> m_segments;
    std::vector<std::string> m_dead;       ///< logs and snapshots that a replacement or truncation removes
    std::vector<std::string> m_leftovers;  ///< files to remove: interrupted writes and empty logs
    std::vector<Truncate> m_torn;          ///< truncations that remove torn log tails
    Truncate m_cut;
    std::optional<Epoch> m_standaloneEpoch;
    zab::Snapshot m_base;
    PersistentVector<tree::TxnPtr> m_log;
    Zxid m_snapshotZxid;
    Zxid m_lastZxid;
    GapChecker m_gaps;
    std::size_t m_txnCount = 0;
    std::uint32_t m_logsRead = 0;
    bool m_wasTorn = false;
    FileSteps m_repairs;
};

}  // namespace

Result<std::vector<std::string>> InMemoryReader::fileNames() const {
    std::vector<std::string> out;
    for (const auto& [name, bytes] : m_files)
        out.push_back(name);
    return out;
}

Result<std::size_t> InMemoryReader::read(const std::string& name, std::uint64_t offset, std::span<char> into) const {
    const std::string& bytes = m_files.at(name);
    return bytes.copy(into.data(), into.size(), std::min<std::uint64_t>(offset, bytes.size()));
}

Result<RecoveryResult> recover(const DirectoryReader& folder, HistoryLimit keep, const tree::Tree& fresh,
                               MissingSnapshotPolicy policy, bool extendedTypes) {
    return Recovery(folder, keep, fresh, policy, extendedTypes).run();
}

Result<RecoveryResult> recover(const FileContentMap& files, const tree::Tree& fresh) {
    return recover(InMemoryReader(files), HistoryLimit{}, fresh);
}

}  // namespace qs::storage
