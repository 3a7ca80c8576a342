// Tests the store's crash guarantee. After a process crash or power failure, recovery finds the state after some prefix
// of the submitted operations, including every operation reported as durable. Recovery's own repairs may also be
// interrupted.
#include <libdeflate.h>

#include <QTest>
#include <numeric>
#include <set>

#include "engine/server/storage/memory_files.h"
#include "engine/server/storage/recover.h"
#include "engine/zookeeper/codec/snapshot.h"
#include "engine/zookeeper/codec/txn_log.h"

namespace tst_store {

using namespace qs;

namespace {

using zab::DurableState;

tree::Tree replayed(const DurableState& state) {
    tree::Tree tree = state.history.baseSnapshot().tree;
    for (std::size_t i = 0; i < state.history.log().size(); ++i)
        tree.apply(*state.history.log()[i]);
    return tree;
}

/// Summarizes a state. States with the same summary are equivalent, although their histories may start from different
/// snapshots.
QString summary(const DurableState& state) {
    const tree::Tree tree = replayed(state);
    const tree::TxnPtr last = state.history.lastTxn();
    return QString("accepted %1 current %2 last %3 content %4 tree %5 sessions %6 znodes %7 id %8 %9 %10")
        .arg(state.acceptedEpoch.value)
        .arg(state.currentEpoch.value)
        .arg(QString::fromStdString(toString(state.history.lastZxid())))
        .arg(last ? tree::contentHash(*last) : 0)
        .arg(tree.digest())
        .arg(tree.sessions().size())
        .arg(tree.size())
        .arg(state.ensembleId.value)
        .arg(state.ensembleId.proposalEpoch.value)
        .arg(state.ensembleId.agreed);
}

void advance(DurableState& state, const zab::DurableOp& op) {
    if (const auto* a = std::get_if<zab::AppendTxn>(&op)) state.history.append(a->txn);
    if (const auto* t = std::get_if<zab::TruncateLog>(&op)) state.history.truncate(t->zxid);
    if (const auto* s = std::get_if<zab::SaveSnapshot>(&op)) state.history.reset(s->snapshot);
    if (const auto* e = std::get_if<zab::SaveAcceptedEpoch>(&op)) state.acceptedEpoch = e->epoch;
    if (const auto* e = std::get_if<zab::SaveCurrentEpoch>(&op)) state.currentEpoch = e->epoch;
    if (const auto* e = std::get_if<zab::SaveEnsembleId>(&op)) state.ensembleId = e->id;
}

std::string gzipped(const std::string& file) {
    libdeflate_compressor* const work = libdeflate_alloc_compressor(6);
    std::string out(libdeflate_gzip_compress_bound(work, file.size()), '\0');
    out.resize(libdeflate_gzip_compress(work, file.data(), file.size(), out.data(), out.size()));
    libdeflate_free_compressor(work);
    return out;
}

storage::FileContentMap afterRepairs(const storage::FileContentMap& files, const storage::FileSteps& repairs) {
    storage::MemoryFiles disk;
    for (const auto& [name, bytes] : files) {
        disk.execute(storage::Create{name});
        disk.execute(storage::Append{name, bytes});
    }
    for (const storage::FileStep& step : repairs)
        disk.execute(step.op);
    return disk.readAllFiles();
}

/// Generates random disk operations as a peer might, and records the state after each.
class Peer {
public:
    explicit Peer(std::uint64_t seed) : m_rng(seed) {}

    /// Starts over from the state that a restarted process has recovered.
    void restart(const DurableState& found) {
        states = {found};
        // The peer never truncates below m_floor, because the store guarantees truncations only down to the base
        // snapshot.
        m_floor = found.history.baseSnapshot().zxid();
    }
    zab::Persist next() {
        zab::Persist persist{states.size(), generate()};
        states.push_back(states.back());
        advance(states.back(), persist.op);
        return persist;
    }
    zab::Snapshot snapshotNow() {
        const DurableState& now = states.back();
        m_floor = now.history.lastZxid();
        return {replayed(now), now.history.lastTxn()};
    }
    Rng& rng() { return m_rng; }

    std::vector<DurableState> states{DurableState{}};  ///< element n is the state after the persist with ID n

private:
    zab::DurableOp generate() {
        const DurableState& now = states.back();
        const Zxid last = now.history.lastZxid();
        const std::uint64_t dice = m_rng.uniformBelow(20);
        if (now.acceptedEpoch.value == 0 || dice == 0)
            return zab::SaveAcceptedEpoch{Epoch{now.acceptedEpoch.value + 1}};
        if (dice == 1 && now.currentEpoch < now.acceptedEpoch) return zab::SaveCurrentEpoch{now.acceptedEpoch};
        if (dice <= 3 && last > m_floor) {
            const std::uint64_t back = m_rng.uniformBelow(4);
            return zab::TruncateLog{std::max(m_floor, Zxid{last.value > back ? last.value - back : 0})};
        }
        if (dice == 4) return zab::SaveSnapshot{installed(now)};
        if (dice == 5) {
            const std::uint64_t value = ~m_rng.uniformBelow(1000);
            return zab::SaveEnsembleId{{value, now.acceptedEpoch, value % 2 == 0}};
        }
        return zab::AppendTxn{txnAfter(last, now.acceptedEpoch, replayed(now))};
    }
    zab::SnapshotPtr installed(const DurableState& now) {
        zab::Snapshot snapshot{replayed(now), now.history.lastTxn()};
        for (std::uint64_t n = m_rng.uniformBelow(4); n > 0; --n) {
            const auto txn = txnAfter(snapshot.zxid(), now.acceptedEpoch, snapshot.tree);
            snapshot.tree.apply(*txn);
            snapshot.lastTxn = txn;
        }
        m_floor = snapshot.zxid();
        return std::make_shared<const zab::Snapshot>(std::move(snapshot));
    }
    tree::TxnPtr txnAfter(Zxid last, Epoch epoch, tree::Tree tree) {
        tree::Txn txn;
        txn.session = SessionId{7};
        txn.cxid = static_cast<std::int32_t>(m_rng.uniformBelow(1000));
        txn.zxid = last.epoch() == epoch ? Zxid{last.value + 1} : Zxid::of(epoch, 1);
        txn.timeMs = 1767225600000 + static_cast<std::int64_t>(m_rng.uniformBelow(100000));
        txn.body = generate(tree);
        tree.apply(txn);
        if (!std::holds_alternative<tree::ErrorTxn>(txn.body)) txn.treeDigest = tree.digest();
        return std::make_shared<const tree::Txn>(txn);
    }
    tree::TxnBody generate(const tree::Tree& tree) {
        const std::string path = "/n" + std::to_string(m_rng.uniformBelow(8));
        const tree::Data data = tree::Data(std::string(m_rng.uniformBelow(40), 'x'));
        const tree::Znode* znode = tree.find(path);
        switch (m_rng.uniformBelow(6)) {
            case 0:
                return tree::ErrorTxn{tree::ErrorCode::NoNode};
            case 1:
                return tree::CreateSessionTxn{static_cast<std::int32_t>(m_rng.uniformBetween(1000, 9000))};
            case 2:
                if (!znode) break;
                return tree::DeleteTxn{path};
            default:
                if (!znode) break;
                return tree::SetDataTxn{path, data, znode->version + 1};
        }
        if (znode) return tree::ErrorTxn{tree::ErrorCode::NodeExists};
        tree::CreateTxn create{path, data, tree::openAcl(), tree::ZnodeKind::Persistent, 0, 0};
        create.parentCversion = tree.find("/")->cversion + 1;
        if (m_rng.withProbability(1, 3)) create.kind = tree::ZnodeKind::Ephemeral;
        return create;
    }

    Rng m_rng;
    Zxid m_floor;
};

/// A machine with one directory that crashes after a given number of file operations.
class Machine {
public:
    explicit Machine(Rng rng) : m_rng(rng) {}

    /// Sets the number of file operations until the crash.
    void dieAfter(std::uint64_t operations) { m_left = operations; }
    bool dead() const { return m_left == 0; }
    /// Executes the steps until the machine crashes. Returns the highest ID reported as durable, or 0 if there is none.
    std::uint64_t execute(const storage::FileSteps& steps) {
        std::uint64_t durable = 0;
        for (const storage::FileStep& step : steps) {
            if (dead()) break;
            --m_left;
            m_files.execute(step.op);
            if (step.durablePersistId != 0) durable = step.durablePersistId;
        }
        return durable;
    }
    void losePower() { m_files.simulatePowerFailure(m_rng); }
    storage::FileContentMap read() const { return m_files.readAllFiles(); }

private:
    storage::MemoryFiles m_files;
    Rng m_rng;
    std::uint64_t m_left = 0;
};

constexpr std::uint64_t Never = ~std::uint64_t{0};
constexpr std::size_t Sector = 512;  ///< bytes that a disk writes atomically

/// An in-memory directory that records how its files are read.
class RecordingDirectory : public storage::DirectoryReader {
public:
    explicit RecordingDirectory(storage::FileContentMap files) : m_files(std::move(files)) {}
    Result<std::vector<std::string>> fileNames() const override {
        std::vector<std::string> out;
        for (const auto& [name, bytes] : m_files)
            out.push_back(name);
        return out;
    }
    Result<std::size_t> read(const std::string& name, std::uint64_t offset, std::span<char> into) const override {
        if (name == bad) return Error{name, "injected read error"};
        wasRead.insert(name);
        largest = std::max(largest, into.size());
        const std::string& bytes = m_files.at(name);
        return bytes.copy(into.data(), into.size(), std::min<std::uint64_t>(offset, bytes.size()));
    }

    std::string bad;
    mutable std::set<std::string> wasRead;
    mutable std::size_t largest = 0;  ///< size of the largest read in bytes

private:
    storage::FileContentMap m_files;
};

}  // namespace

class TestStore : public QObject {
    Q_OBJECT

private slots:
    void emptyDirectoryYieldsInitialState() {
        const auto found = storage::recover({});
        QVERIFY(found.ok());
        QCOMPARE(summary(found->state), summary(DurableState{}));
    }

    void recoversDurablePrefixAfterAnyCrash() {
        int crashes = 0;
        for (std::uint64_t seed = 1; seed <= Seeds; ++seed) {
            Peer peer(seed);
            Machine machine(peer.rng().fork());
            std::uint64_t durable = 0;  // last durable ID, an index into peer.states
            for (int run = 0; run < 6; ++run) {
                auto found = start(peer, machine, durable, seed);
                if (!found) return;
                peer.restart(found->state);
                machine.dieAfter(1 + peer.rng().uniformBelow(60));
                durable = runUntilCrash(peer, machine, found->store);
                ++crashes;
                if (peer.rng().withProbability(1, 2)) machine.losePower();
            }
        }
        QCOMPARE(crashes, static_cast<int>(Seeds) * 6);
    }

    void rejectsGapInLog() {
        const auto found = storage::recover(directoryWithLog({1, 2, 4}));
        QVERIFY(!found.ok());
        QCOMPARE(found.error().message(),
                 std::string("log.100000001, byte 114: gap in the transaction log: 1:4 follows 1:2"));
    }

    void rejectsMissingLog_data() {
        QTest::addColumn<std::string>("missing");
        QTest::addColumn<std::string>("next");
        QTest::addColumn<bool>("apache");
        for (const bool apache : {false, true}) {
            const char* const from = apache ? "Apache's " : "";
            QTest::addRow("%sfirst", from) << std::string("log.100000001") << std::string("log.200000001") << apache;
            QTest::addRow("%ssecond", from) << std::string("log.200000001") << std::string("log.300000001") << apache;
        }
    }
    /// Each epoch has its own log, as after a restart, so the zxids alone do not reveal that one is missing.
    void rejectsMissingLog() {
        QFETCH(const std::string, missing);
        QFETCH(const std::string, next);
        QFETCH(const bool, apache);
        storage::FileContentMap files = directoryWithRuns({{{1, 1}, {1, 2}}, {{2, 1}, {2, 2}}, {{3, 1}, {3, 2}}});
        if (apache) files = asApache(std::move(files));
        QVERIFY(storage::recover(files).ok());
        files.erase(missing);
        const auto found = storage::recover(files);
        QVERIFY(!found.ok());
        QVERIFY2(found.error().message().starts_with(next + ", byte 16: "), found.error().message().c_str());
    }

    void fallsBackToOlderSnapshotAndLogs() {
        storage::FileContentMap files = directoryWithRuns({{{1, 1}, {1, 2}, {1, 3}}, {{2, 1}}});
        const auto all = storage::recover(files);
        QVERIFY(all.ok());
        const std::string snapshot = snapshotOf(all->state, 3);
        files["snapshot.100000003"] = snapshot;
        QVERIFY(!storage::recover(files)->snapshotError);
        for (const std::size_t size : {0UZ, 10UZ, snapshot.size() / 2, snapshot.size() - 1}) {
            files["snapshot.100000003"] = snapshot.substr(0, size);
            const auto found = storage::recover(files);
            QVERIFY2(found.ok(), found ? "" : found.error().message().c_str());
            QCOMPARE(summary(found->state), summary(all->state));
            QVERIFY(found->snapshotError);
            QVERIFY(found->snapshotError->message().starts_with("snapshot.100000003, byte "));
            QVERIFY(!afterRepairs(files, found->repairSteps).contains("snapshot.100000003"));
        }
    }

    /// Recovery fails if the logs may lack something that the corrupt snapshot contained.
    void rejectsCorruptSnapshotIfLogsAreIncomplete() {
        const auto isRejected = [](const storage::FileContentMap& files, const std::string& snapshot) {
            const auto found = storage::recover(files);
            return !found && found.error().message().starts_with(snapshot + ", byte ");
        };
        storage::FileContentMap files = asApache(directoryWithRuns({{{1, 1}, {1, 2}}, {{2, 1}, {2, 2}}, {{3, 1}}}));
        const auto all = storage::recover(files);
        QVERIFY(all.ok());
        files["snapshot.200000002"] = snapshotOf(all->state, 4).substr(0, 50);
        QVERIFY(storage::recover(files).ok());
        storage::FileContentMap gap = withoutDigests(files);
        gap.erase("log.200000001");
        QVERIFY(isRejected(gap, "snapshot.200000002"));
        gap.erase("snapshot.200000002");  // without it, the missing log is undetectable
        QVERIFY(storage::recover(gap).ok());
        storage::FileContentMap shorter = files;
        shorter.erase("log.300000001");
        QVERIFY(storage::recover(shorter).ok());
        shorter["snapshot.200000003"] = "ZKSN";
        QVERIFY(isRejected(shorter, "snapshot.200000003"));
        files.erase("snapshot.0");
        QVERIFY(isRejected(files, "snapshot.200000002"));
    }

    /// ZooKeeper can be configured to compress its snapshots.
    void readsGzipSnapshot() {
        storage::FileContentMap files = directoryWithRuns({{{1, 1}, {1, 2}, {1, 3}}, {{2, 1}}});
        const auto all = storage::recover(files);
        QVERIFY(all.ok());
        const std::string snapshot = snapshotOf(all->state, 3);
        const std::string packed = files["snapshot.100000003.gz"] = gzipped(snapshot);
        files.erase("snapshot.0");
        const auto found = storage::recover(files);
        QVERIFY2(found.ok(), found ? "" : found.error().message().c_str());
        QCOMPARE(summary(found->state), summary(all->state));
        storage::FileContentMap later = afterRepairs(files, found->repairSteps);
        QVERIFY(later["snapshot.100000003"] == snapshot);
        QVERIFY(later["snapshot.100000003.gz"] == packed);
        for (const std::size_t size : {0UZ, 20UZ, packed.size() / 2, packed.size() - 1}) {
            files["snapshot.100000003.gz"] = packed.substr(0, size);
            QCOMPARE(storage::recover(files).error().message(),
                     std::string("snapshot.100000003.gz: corrupt or truncated gzip file"));
        }
    }

    void reportsUnsupportedCompression() {
        storage::FileContentMap files = directoryWithLog({1, 2, 3});
        files["snapshot.100000002.snappy"] = "";
        QVERIFY(storage::recover(files)->snapshotError);
        QVERIFY(afterRepairs(files, storage::recover(files)->repairSteps).contains("snapshot.100000002.snappy"));
        for (const char* missing : {"snapshot.0", "log.100000001"}) {
            files.erase(missing);
            const auto found = storage::recover(files);
            QVERIFY(!found.ok());
            QCOMPARE(found.error().message(),
                     std::string("snapshot.100000002.snappy: unsupported snapshot compression"));
        }
    }

    void recoversFromLogsWithoutSnapshot() {
        const auto read = [](const storage::FileContentMap& files) {
            return storage::recover(RecordingDirectory(files), storage::HistoryLimit{}, tree::Tree(),
                                    storage::MissingSnapshotPolicy::Accept);
        };
        storage::FileContentMap files = directoryWithRuns({{{1, 1}, {1, 2}}, {{2, 1}}});
        const auto all = storage::recover(files);
        files.erase("snapshot.0");
        QCOMPARE(storage::recover(files).error().message(),
                 std::string("log.100000001: found a transaction log but no snapshot"));
        for (const storage::FileContentMap& each : {files, withoutDigests(files)}) {
            const auto found = read(each);
            QVERIFY2(found.ok(), found ? "" : found.error().message().c_str());
            QCOMPARE(replayed(found->state).digest(), replayed(all->state).digest());
            QVERIFY(storage::recover(afterRepairs(each, found->repairSteps)).ok());
        }
        files.erase("log.100000001");
        QVERIFY(!read(files).ok());
        QCOMPARE(read(withoutDigests(files)).error().message(),
                 std::string("log.200000001, byte 16: a transaction log is missing: 2:1 follows 0:0"));
    }

    void skippedZxidIsNotAGap_data() {
        QTest::addColumn<std::vector<std::vector<Position>>>("lives");
        using Lives = std::vector<std::vector<Position>>;
        QTest::newRow("within a log") << Lives{{{1, 1}, {1, 2}, {1, 4}}};
        QTest::newRow("between two logs") << Lives{{{1, 1}, {1, 2}}, {{1, 4}, {1, 5}}};
        QTest::newRow("at the start of an epoch") << Lives{{{1, 1}, {1, 2}}, {{2, 3}, {2, 4}}};
    }
    /// An Apache ZooKeeper leader consumes a zxid for a multi that it cannot parse, and proposes nothing.
    void skippedZxidIsNotAGap() {
        QFETCH(const std::vector<std::vector<Position>>, lives);
        const storage::FileContentMap files = directoryWithRuns(lives);
        for (const storage::FileContentMap& each : {files, asApache(files)}) {
            const auto found = storage::recover(each);
            QVERIFY2(found.ok(), found ? "" : found.error().message().c_str());
            QCOMPARE(found->txnsSinceSnapshot, lives.front().size() + (lives.size() > 1 ? lives.back().size() : 0));
        }
    }

    /// The third record is removed cleanly. The digests of the later records reveal that it existed.
    void detectsRemovedRecord() {
        storage::FileContentMap files = directoryWithRuns({{{1, 1}, {1, 2}, {1, 3}, {1, 4}, {1, 5}}});
        std::string& log = files.at("log.100000001");
        const std::size_t record = (log.size() - codec::LogHeaderBytes) / 5;
        log.erase(codec::LogHeaderBytes + 2 * record, record);
        const auto found = storage::recover(files);
        QVERIFY(!found.ok());
        QVERIFY(found.error().message().ends_with("gap in the transaction log: 1:4 follows 1:2"));
    }

    void repairsTornRecordInOlderLog_data() {
        QTest::addColumn<Position>("next");
        QTest::newRow("its zxid is reused") << Position{1, 3};
        QTest::newRow("a new epoch") << Position{2, 1};
    }
    /// ZooKeeper leaves a torn record in place and continues in a new file. If the last complete record of that log is
    /// corrupt, it must not be mistaken for a torn one.
    void repairsTornRecordInOlderLog() {
        QFETCH(const Position, next);
        storage::FileContentMap files = asApache(directoryWithRuns({{{1, 1}, {1, 2}}, {next}}));
        std::string& log = files.at("log.100000001");
        const std::string whole = log;
        log += log.substr(codec::LogHeaderBytes, 40) + std::string(100, '\0');
        const auto found = storage::recover(files);
        QVERIFY2(found.ok(), found ? "" : found.error().message().c_str());
        QCOMPARE(found->txnsSinceSnapshot, 3UZ);
        const storage::FileContentMap repaired = afterRepairs(files, found->repairSteps);
        QVERIFY(repaired.at("log.100000001") == whole);
        log = whole;
        log[log.size() - 20] = 'x';
        const auto corrupt = storage::recover(files);
        QVERIFY(!corrupt.ok());
        QVERIFY2(corrupt.error().message().ends_with("checksum mismatch"), corrupt.error().message().c_str());
    }

    void toleratesLossOfAnySectorInLastWrite_data() {
        QTest::addColumn<std::vector<std::uint32_t>>("writes");
        QTest::newRow("first write in the log") << std::vector<std::uint32_t>{40};
        QTest::newRow("second write") << std::vector<std::uint32_t>{3, 40};
    }
    /// Power fails during a multi-sector write, so any subset of the sectors may be on disk.
    void toleratesLossOfAnySectorInLastWrite() {
        QFETCH(const std::vector<std::uint32_t>, writes);
        const Written all = directoryWithWrites(writes);
        const std::size_t begin = all.ends.size() > 1 ? all.ends.front() : 0;
        const std::uint32_t acknowledged = writes.size() > 1 ? writes.front() : 0;
        const std::uint32_t sectors = all.sectorsFrom(begin);
        QVERIFY(sectors > 5);
        for (std::uint32_t lost = 1; lost < 1U << sectors; ++lost) {
            const auto found = storage::recover(all.without(lost, begin, all.ends.back()));
            QVERIFY2(found.ok(), found ? "" : found.error().message().c_str());
            QVERIFY(found->state.history.log().size() >= acknowledged);
            QVERIFY(found->state.history.log().size() < acknowledged + writes.back());
        }
    }

    /// A later write proves that the previous one was synced, so missing sectors in it are corruption.
    void detectsLossOfSyncedSector() {
        const Written all = directoryWithWrites({3, 40, 5});
        const std::uint32_t sectors = all.sectorsFrom(all.ends[0]);
        for (std::uint32_t lost = 1; lost < 1U << (sectors - 1); ++lost)
            QVERIFY(!storage::recover(all.without(lost, all.ends[0], all.ends[1])).ok());
    }

    void rejectsBitRotInLastWrite() {
        const Written all = directoryWithWrites({3, 40});
        const std::size_t lastRecord = (all.ends[1] - all.ends[0]) / 40 + 1;
        for (std::size_t at = all.ends[0]; at < all.ends[1] - lastRecord; ++at) {
            storage::FileContentMap corrupt = all.files;
            char& byte = corrupt.at("log.100000001")[at];
            byte = static_cast<char>(byte ^ 4);
            QVERIFY2(!storage::recover(corrupt).ok(), qPrintable(QString("byte %1 changed").arg(at)));
        }
    }

    void foldsUnretainedTransactionsIntoTree() {
        const storage::FileContentMap files = directoryWithLog({1, 2, 3, 4, 5, 6, 7, 8, 9});
        const auto all = storage::recover(files);
        const auto some = storage::recover(RecordingDirectory(files), storage::HistoryLimit{2});
        QVERIFY(all.ok());
        QVERIFY(some.ok());
        const zab::History& history = some->state.history;
        QVERIFY(history.log().size() >= 2);
        QVERIFY(history.log().size() < 4);
        QVERIFY(history.lastZxid() == all->state.history.lastZxid());
        QVERIFY(history.log()[0]->zxid.counter() == history.baseSnapshot().zxid().counter() + 1);
        QVERIFY(history.baseSnapshot().tree.lastZxid() == history.baseSnapshot().zxid());
        QVERIFY(some->state.diskSnapshotZxid == Zxid{});
        QCOMPARE(some->txnsSinceSnapshot, 9UZ);
    }

    /// Recovery must not load whole files, because together they may be much larger than a replica's memory.
    void readsFilesInChunks() {
        constexpr std::uint32_t Many = 5000;
        std::vector<std::uint32_t> counters(Many);
        std::iota(counters.begin(), counters.end(), 1);
        const storage::FileContentMap files = directoryWithLog(counters);
        const RecordingDirectory folder(files);
        const auto found = storage::recover(folder, storage::HistoryLimit{});
        QVERIFY(found.ok());
        QCOMPARE(found->state.history.log().size(), std::size_t{Many});
        QCOMPARE(folder.wasRead, (std::set<std::string>{"acceptedEpoch", "log.100000001", "snapshot.0"}));
        QVERIFY(folder.largest < files.at("log.100000001").size() / 3);
    }

    void errorNamesUnreadableFile() {
        RecordingDirectory folder(directoryWithLog({1, 2, 3}));
        for (const std::string bad : {"snapshot.0", "log.100000001", "acceptedEpoch"}) {
            folder.bad = bad;
            const auto found = storage::recover(folder, storage::HistoryLimit{});
            QVERIFY(!found.ok());
            QCOMPARE(found.error().message(), bad + ": injected read error");
        }
    }

    /// Inspecting a member's disk in standalone mode changes none of its files as long as the client writes nothing.
    void standaloneServerPreservesMemberFiles() {
        const storage::FileContentMap before = directoryWithRuns({{{1, 1}, {1, 2}}});
        storage::MemoryFiles disk;
        for (const auto& [name, bytes] : before) {
            disk.execute(storage::Create{name});
            disk.execute(storage::Append{name, bytes});
        }
        storage::RecoveryResult found = storage::recover(before).value();
        found.store.setStandalone(true);
        tree::Tree tree = replayed(found.state);
        std::uint64_t id = 0;
        const auto submit = [&](const zab::DurableOp& op) {
            const zab::Persist persist{++id, op};
            const storage::FileSteps steps = found.store.write({&persist, 1});
            for (const storage::FileStep& step : steps)
                disk.execute(step.op);
            QCOMPARE(steps.back().durablePersistId, id);
        };
        const auto append = [&](std::uint32_t counter, tree::TxnBody body) {
            tree::Txn txn;
            txn.session = SessionId{7};
            txn.zxid = Zxid::of(Epoch{2}, counter);
            txn.body = std::move(body);
            tree.apply(txn);
            submit(zab::AppendTxn{std::make_shared<const tree::Txn>(txn)});
        };
        submit(zab::SaveAcceptedEpoch{Epoch{2}});
        submit(zab::SaveCurrentEpoch{Epoch{2}});
        append(1, tree::CreateSessionTxn{4000});
        append(2, tree::ErrorTxn{tree::ErrorCode::NoNode});
        QVERIFY(found.store.snapshotAndRollLog({tree, nullptr}).empty());
        storage::FileContentMap after = disk.readAllFiles();
        QVERIFY(!storage::recover(after)->hasStandaloneWrites);
        QCOMPARE(after.extract("aloneEpoch").mapped(), std::string("2"));
        QVERIFY(after == before);
        append(3, tree::SetDataTxn{"/1:1", nullptr, 1});
        after = disk.readAllFiles();
        QCOMPARE(after.at("acceptedEpoch"), before.at("acceptedEpoch"));
        QVERIFY(!after.contains("currentEpoch"));
        const auto again = storage::recover(after);
        QVERIFY2(again.ok(), again ? "" : again.error().message().c_str());
        QVERIFY(again->state.history.lastZxid() == Zxid::of(Epoch{2}, 3));
        QCOMPARE(replayed(again->state).digest(), tree.digest());
        QCOMPARE(again->state.acceptedEpoch.value, 2U);
        QCOMPARE(again->standaloneEpoch.value, 2U);
        QVERIFY(again->hasStandaloneWrites);
        after["acceptedEpoch"] = "2";  // an ensemble has since started the same epoch
        QVERIFY(!storage::recover(after)->hasStandaloneWrites);
    }

    void rejectsTwoOperationsInProgress() {
        storage::FileContentMap files = directoryWithLog({1, 2, 3});
        files["truncate.100000002"] = "";
        QVERIFY(storage::recover(files).ok());
        files["truncate.100000001"] = "";
        const auto found = storage::recover(files);
        QVERIFY(!found.ok());
        QCOMPARE(
            found.error().message(),
            std::string(
                "truncate.100000002: conflicts with truncate.100000001: only one such operation can be in progress"));
    }

    /// The zxid in the log's name is lower than that of its first record. Truncating to the zxid in the name leaves no
    /// records, so recovery removes the file. Found by the fuzz target fuzz_disk.
    void truncationMayRemoveWholeLog() {
        storage::FileContentMap files = directoryWithLog({2, 3});
        auto log = files.extract("log.100000002");
        log.key() = "log.100000001";
        files.insert(std::move(log));
        files["truncate.100000001"] = "";
        const auto found = storage::recover(files);
        QVERIFY(found.ok());
        QVERIFY(found->state.history.lastZxid() == Zxid{});
        const storage::FileContentMap repaired = afterRepairs(files, found->repairSteps);
        QVERIFY(!repaired.contains("log.100000001"));
        const auto again = storage::recover(repaired);
        QVERIFY(again.ok());
        QVERIFY(!again->hadUnfinishedOperation);
        QVERIFY(again->state.history.lastZxid() == Zxid{});
    }

    void reportsCorruptionBeforeLastRecord() {
        const storage::FileContentMap files = directoryWithLog({1, 2, 3});
        const std::string& log = files.at("log.100000001");
        QCOMPARE(log.size(), codec::LogHeaderBytes + 3 * 49);
        for (std::size_t byte = 0; byte < log.size() - 49; ++byte) {
            storage::FileContentMap broken = files;
            broken["log.100000001"][byte] = static_cast<char>(log[byte] ^ 1);
            const auto found = storage::recover(broken);
            QVERIFY2(!found.ok(), qPrintable(QString("corruption at byte %1 was not detected").arg(byte)));
            QVERIFY(found.error().message().starts_with("log.100000001, byte "));
        }
    }

private:
    static constexpr std::uint64_t Seeds = 400;

    /// Returns the files of a store that has logged transactions of epoch 1 with these counters.
    static storage::FileContentMap directoryWithLog(const std::vector<std::uint32_t>& counters) {
        Machine machine(Rng(1));
        machine.dieAfter(Never);
        storage::RecoveryResult found = storage::recover({}).value();
        machine.execute(found.repairSteps);
        const auto submit = [&](const zab::DurableOp& op) {
            const zab::Persist persist{1, op};
            machine.execute(found.store.write({&persist, 1}));
        };
        submit(zab::SaveAcceptedEpoch{Epoch{1}});
        for (const std::uint32_t counter : counters) {
            tree::Txn txn;
            txn.zxid = Zxid::of(Epoch{1}, counter);
            txn.body = tree::ErrorTxn{tree::ErrorCode::NoNode};
            submit(zab::AppendTxn{std::make_shared<const tree::Txn>(txn)});
        }
        return machine.read();
    }

    struct Position {
        std::uint32_t epoch = 0;
        std::uint32_t counter = 0;
    };
    /// Returns the files of a server that has logged a create at each of these positions. The server restarts for each
    /// list, so each list gets its own log file.
    static storage::FileContentMap directoryWithRuns(const std::vector<std::vector<Position>>& lives) {
        Machine machine(Rng(1));
        machine.dieAfter(Never);
        tree::Tree tree;
        for (const std::vector<Position>& run : lives) {
            storage::RecoveryResult found = storage::recover(machine.read()).value();
            machine.execute(found.repairSteps);
            std::vector<zab::Persist> persists{{1, zab::SaveAcceptedEpoch{Epoch{run.front().epoch}}}};
            for (const Position& at : run)
                persists.push_back({1, zab::AppendTxn{created(tree, Zxid::of(Epoch{at.epoch}, at.counter))}});
            for (const zab::Persist& persist : persists)
                machine.execute(found.store.write({&persist, 1}));
        }
        return machine.read();
    }
    struct Written {
        storage::FileContentMap files;
        std::vector<std::size_t> ends;  ///< log offset after each write

        /// Returns the number of sectors from `begin` to the end of the log.
        std::uint32_t sectorsFrom(std::size_t begin) const {
            return static_cast<std::uint32_t>((ends.back() + Sector - 1) / Sector - begin / Sector);
        }
        /// Returns the files as if some log sectors between two offsets had never been written. Bit n of `lost` selects
        /// the nth sector from `begin`.
        storage::FileContentMap without(std::uint32_t lost, std::size_t begin, std::size_t end) const {
            storage::FileContentMap out = files;
            std::string& log = out.at("log.100000001");
            for (std::size_t at = begin; at < end; at = at / Sector * Sector + Sector, lost >>= 1) {
                const std::size_t next = std::min(at / Sector * Sector + Sector, end);
                if ((lost & 1U) != 0) log.replace(at, next - at, next - at, '\0');
            }
            return out;
        }
    };
    /// Logs creates in batches. `writes` gives the size of each batch.
    static Written directoryWithWrites(const std::vector<std::uint32_t>& writes) {
        Machine machine(Rng(1));
        machine.dieAfter(Never);
        storage::RecoveryResult found = storage::recover({}).value();
        machine.execute(found.repairSteps);
        const zab::Persist epoch{1, zab::SaveAcceptedEpoch{Epoch{1}}};
        machine.execute(found.store.write({&epoch, 1}));
        tree::Tree tree;
        Zxid last = Zxid::of(Epoch{1}, 0);
        Written out;
        for (const std::uint32_t count : writes) {
            std::vector<zab::Persist> persists;
            for (std::uint32_t i = 0; i < count; ++i)
                persists.push_back({1, zab::AppendTxn{created(tree, Zxid{++last.value})}});
            machine.execute(found.store.write(persists));
            out.files = machine.read();
            out.ends.push_back(out.files.at("log.100000001").size());
        }
        return out;
    }
    /// Creates a znode in `tree` and returns the transaction.
    static tree::TxnPtr created(tree::Tree& tree, Zxid zxid) {
        tree::Txn txn;
        txn.zxid = zxid;
        txn.body = tree::CreateTxn{"/" + toString(zxid), nullptr, tree::openAcl(), {}, tree.find("/")->cversion + 1, 0};
        tree.apply(txn);
        txn.treeDigest = tree.digest();
        return std::make_shared<const tree::Txn>(txn);
    }
    /// Converts the logs to Apache ZooKeeper's format, whose headers do not name the previous transaction.
    static storage::FileContentMap asApache(storage::FileContentMap files) {
        for (auto& [name, bytes] : files)
            if (name.starts_with("log.")) bytes.replace(0, codec::LogHeaderBytes, codec::encodeLogHeader());
        return files;
    }

    /// Converts the logs to the format before ZooKeeper 3.6, whose transactions also have no digests.
    static storage::FileContentMap withoutDigests(storage::FileContentMap files) {
        for (auto& [name, bytes] : files) {
            if (!name.starts_with("log.")) continue;
            const codec::LogContent content = codec::readLog(bytes, false).value();
            bytes = codec::encodeLogHeader();
            for (const codec::LogRecord& record : content.records) {
                tree::Txn txn = *record.txn;
                txn.treeDigest = 0;
                bytes += codec::encodeLogRecord(txn);
            }
        }
        return files;
    }
    /// The snapshot file of the tree after the first `count` transactions of the log.
    static std::string snapshotOf(const DurableState& state, std::size_t count) {
        tree::Tree tree = state.history.baseSnapshot().tree;
        for (std::size_t i = 0; i < count; ++i)
            tree.apply(*state.history.log()[i]);
        return codec::encodeSnapshot(tree);
    }

    /// Recovers the store, interrupting the repairs up to three times. The recovered state must be one of the peer's
    /// states at or after index `durable`, and the repairs must not change it. Returns nullopt on failure.
    static std::optional<storage::RecoveryResult> start(const Peer& peer, Machine& machine, std::uint64_t durable,
                                                        std::uint64_t seed) {
        Rng rng(seed * 77 + durable);
        for (int attempt = 0;; ++attempt) {
            auto found = storage::recover(machine.read());
            const QString where = QString("seed %1").arg(seed);
            if (!found.ok()) {
                QTest::qFail(qPrintable(where + ": " + QString::fromStdString(found.error().message())), __FILE__,
                             __LINE__);
                return std::nullopt;
            }
            if (!isOneOf(peer, durable, found->state)) {
                QTest::qFail(qPrintable(where + ": found " + summary(found->state) + ", durable was " +
                                        summary(peer.states[durable])),
                             __FILE__, __LINE__);
                return std::nullopt;
            }
            const bool cutShort = attempt < 3 && rng.withProbability(1, 2);
            machine.dieAfter(cutShort ? 1 + rng.uniformBelow(found->repairSteps.size()) : Never);
            machine.execute(found->repairSteps);
            if (rng.withProbability(1, 2)) machine.losePower();
            if (cutShort) continue;
            const auto again = storage::recover(machine.read());
            if (!again.ok() || summary(again->state) != summary(found->state)) {
                QTest::qFail(qPrintable(where + ": the state changed after the repairs"), __FILE__, __LINE__);
                return std::nullopt;
            }
            return std::move(found).value();
        }
    }
    static bool isOneOf(const Peer& peer, std::uint64_t durable, const DurableState& state) {
        for (std::size_t i = durable; i < peer.states.size(); ++i)
            if (summary(peer.states[i]) == summary(state)) return true;
        return false;
    }
    /// Submits operations until the machine crashes. Returns the last ID reported as durable.
    static std::uint64_t runUntilCrash(Peer& peer, Machine& machine, storage::Store& store) {
        std::uint64_t durable = 0;
        while (!machine.dead()) {
            std::vector<zab::Persist> batch;
            for (std::uint64_t n = 1 + peer.rng().uniformBelow(5); n > 0; --n)
                batch.push_back(peer.next());
            durable = std::max(durable, machine.execute(store.write(batch)));
            if (!machine.dead() && peer.rng().withProbability(1, 4))
                machine.execute(store.snapshotAndRollLog(peer.snapshotNow()));
        }
        return durable;
    }
};

QTEST_APPLESS_MAIN(TestStore)

}  // namespace tst_store

#include "tst_store.moc"
