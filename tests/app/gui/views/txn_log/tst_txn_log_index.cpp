#include <QTest>
#include <algorithm>

#include "app/gui/views/txn_log/txn_log_index.h"
#include "app/model/state/interval_index.h"
#include "tests/support/handwritten_trace.h"

namespace tst_txn_log_index {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using trace::PersistedKind;
using trace::TxnRef;

namespace {

/// A transaction log index over a trace of three replicas. Helpers such as propose() add one record 1 ms after the
/// previous one and return its seq.
/// The records are too incomplete for a TraceIndex, so they go to a bare store.
struct IndexedLog : test::HandwrittenTrace {
    RecordStore store;
    TxnLogIndex logIndex{store, Membership::ofSize(3, 0)};

    Zxid zxid(TxnRef txn) { return tables().zxid(txn); }
    TxnRef create(std::uint32_t epoch, std::uint32_t counter) {
        return createTxn(Zxid::of(Epoch{epoch}, counter), "/" + std::to_string(counter));
    }
    /// Adds a record, and indexes it.
    std::uint64_t add(int node, const trace::Event& event) {
        pass(1ms);
        const std::uint64_t seq = HandwrittenTrace::add(node, event);

        store.append(takeBatch());
        while (!logIndex.readNewRecords()) {
        }
        return seq;
    }
    std::uint64_t propose(int leader, TxnRef txn) { return add(leader, trace::Proposed{txn, zxid(txn)}); }
    std::uint64_t log(int node, TxnRef txn) { return add(node, trace::TxnLogged{txn, zxid(txn)}); }
    std::uint64_t persist(int node, TxnRef txn, PersistedKind what = PersistedKind::Txn) {
        return add(node, trace::Persisted{what, {}, txn, zxid(txn)});
    }
    std::uint64_t ack(int leader, int by, TxnRef txn) {
        return add(leader, trace::ProposalAcked{test::nodeId(by), zxid(txn)});
    }
    std::uint64_t commit(int leader, TxnRef txn) { return add(leader, trace::Committed{txn, zxid(txn), 0}); }
    std::uint64_t apply(int node, TxnRef txn) { return add(node, trace::Applied{txn, zxid(txn)}); }

    EntryStatus status(std::uint64_t seq, int node, TxnRef txn) {
        return logIndex.entryStatus(logIndex.stateAt(seq), static_cast<std::size_t>(node - 1), txn);
    }
    EntryStage stage(std::uint64_t seq, int node, TxnRef txn) { return status(seq, node, txn).stage; }
    EntryHistory history(std::uint64_t seq, int node, TxnRef txn) {
        return logIndex.entryHistory(seq, static_cast<std::size_t>(node - 1), txn);
    }
};

}  // namespace

class TestTxnLogIndex : public QObject {
    Q_OBJECT
private slots:
    void findsEveryStepAtItsRecord() {
        IndexedLog replicas;
        const TxnRef txn = replicas.create(1, 1);
        const auto proposed = replicas.propose(1, txn);
        const auto written = replicas.log(2, txn);
        const auto durable = replicas.persist(2, txn);
        const auto acked = replicas.ack(1, 2, txn);
        const auto committed = replicas.commit(1, txn);
        const auto applied = replicas.apply(2, txn);
        QCOMPARE(replicas.stage(proposed, 2, txn), EntryStage::Absent);
        QCOMPARE(replicas.stage(written, 2, txn), EntryStage::Logged);
        QCOMPARE(replicas.stage(durable, 2, txn), EntryStage::Durable);
        QCOMPARE(replicas.stage(committed, 2, txn), EntryStage::Durable);  // node 2 has not received the COMMIT yet
        QCOMPARE(replicas.stage(applied, 2, txn), EntryStage::Applied);
        QCOMPARE(replicas.stage(applied, 3, txn), EntryStage::Absent);

        const EntryHistory info = replicas.history(applied, 2, txn);
        QCOMPARE(info.loggedSeq, written);
        QCOMPARE(info.durableSeq, durable);
        QCOMPARE(info.ackedSeq, acked);
        QCOMPARE(info.committedSeq, committed);
        QCOMPARE(info.appliedSeq, applied);
        QCOMPARE(replicas.history(acked, 2, txn).appliedSeq, std::uint64_t{0});
    }

    void tracksEntryLoggedAgainAfterTruncation() {
        IndexedLog replicas;
        const TxnRef base = replicas.create(1, 1);
        const TxnRef tail = replicas.create(1, 2);
        replicas.log(1, base);
        replicas.persist(1, base);
        replicas.log(1, tail);
        const auto first = replicas.persist(1, tail);
        const auto cut = replicas.persist(1, base, PersistedKind::Truncation);
        const auto again = replicas.log(1, tail);
        const auto second = replicas.persist(1, tail);
        QCOMPARE(replicas.stage(first, 1, tail), EntryStage::Durable);
        QCOMPARE(replicas.stage(cut, 1, tail), EntryStage::Removed);
        QCOMPARE(replicas.stage(cut, 1, base), EntryStage::Durable);
        QCOMPARE(replicas.stage(again, 1, tail), EntryStage::Logged);
        QCOMPARE(replicas.stage(second, 1, tail), EntryStage::Durable);
        QCOMPARE(replicas.history(first, 1, tail).durableSeq, first);
        QCOMPARE(replicas.history(second, 1, tail).durableSeq, second);
        QCOMPARE(replicas.history(cut, 1, tail).removedSeq, cut);
    }

    /// A truncation removes only durable transactions. A transaction that is logged but not yet durable was appended
    /// after the truncation was requested, so it remains.
    void keepsEntryLoggedAfterTruncationRequest() {
        IndexedLog replicas;
        const TxnRef old = replicas.create(1, 1);
        replicas.log(1, old);
        replicas.persist(1, old);
        const TxnRef fresh = replicas.create(2, 1);
        replicas.log(1, fresh);
        const auto cut = replicas.add(1, trace::Persisted{PersistedKind::Truncation, {}, {}, {}});
        QCOMPARE(replicas.stage(cut, 1, old), EntryStage::Removed);
        QCOMPARE(replicas.stage(cut, 1, fresh), EntryStage::Logged);
    }

    void unsyncedEntryIsRemovedAtRestart() {
        IndexedLog replicas;
        const TxnRef kept = replicas.create(1, 1);
        const TxnRef lost = replicas.create(1, 2);
        replicas.log(1, kept);
        replicas.log(1, lost);
        const auto killed = replicas.add(1, trace::NodeKilled{1});
        QCOMPARE(replicas.stage(killed, 1, lost), EntryStage::Logged);

        replicas.add(1, trace::DiskRead{});
        const auto found = replicas.persist(1, kept);
        QCOMPARE(replicas.stage(found, 1, lost), EntryStage::Logged);
        const auto started = replicas.add(1, trace::TreeReset{});
        QCOMPARE(replicas.stage(started, 1, kept), EntryStage::Durable);
        QCOMPARE(replicas.stage(started, 1, lost), EntryStage::Removed);
    }

    void crashDiscardsAppliedState() {
        IndexedLog replicas;
        const TxnRef txn = replicas.create(1, 1);
        replicas.log(1, txn);
        replicas.persist(1, txn);
        const auto first = replicas.apply(1, txn);
        const auto killed = replicas.add(1, trace::NodeKilled{1});
        QCOMPARE(replicas.stage(killed, 1, txn), EntryStage::Durable);

        replicas.add(1, trace::TreeReset{});
        const auto second = replicas.apply(1, txn);
        QCOMPARE(replicas.history(second, 1, txn).appliedSeq, second);
        QCOMPARE(replicas.history(first, 1, txn).appliedSeq, first);
    }

    void entryFromGapIsNotMissing() {
        IndexedLog replicas;
        const TxnRef missed = replicas.create(1, 1);
        replicas.log(1, missed);
        const auto begun = replicas.add(2, trace::TraceGap{true});

        tree::Txn txn = *replicas.tables().txn(missed);
        txn.zxid = Zxid::of(Epoch{1}, 9);
        const auto ended = replicas.add(2, trace::TreeReset{replicas.txn(txn, {}), txn.zxid});
        QCOMPARE(replicas.stage(begun, 2, missed), EntryStage::Absent);
        QCOMPARE(replicas.stage(ended, 2, missed), EntryStage::Applied);
        QCOMPARE(replicas.stage(ended, 3, missed), EntryStage::Absent);
    }

    void snapshotReplacesDivergentHistory() {
        IndexedLog replicas;
        const TxnRef one = replicas.create(1, 1);
        const TxnRef two = replicas.create(1, 2);
        // `other` has the same zxid as `two` but belongs to a different history. Both follow `one`.
        tree::Txn txn = *replicas.tables().txn(two);
        txn.body = tree::CreateTxn{"/other", tree::Data("y"), tree::openAcl(), tree::ZnodeKind::Persistent, 1};
        const TxnRef other = replicas.txn(txn, one);

        replicas.log(3, one);
        replicas.persist(3, one);
        replicas.log(3, other);
        replicas.persist(3, other);
        const auto installed = replicas.persist(3, two, PersistedKind::Snapshot);
        QCOMPARE(replicas.stage(installed, 3, one), EntryStage::Durable);
        QCOMPARE(replicas.stage(installed, 3, two), EntryStage::Durable);
        QCOMPARE(replicas.stage(installed, 3, other), EntryStage::Removed);
        // `two` and `other` have the same zxid but separate columns.
        QCOMPARE(replicas.logIndex.columns().size(), 3UZ);
        QVERIFY(*replicas.logIndex.columnOf(two) != *replicas.logIndex.columnOf(other));
        const auto applied = replicas.apply(3, other);
        QCOMPARE(replicas.stage(applied, 3, two), EntryStage::Durable);
        QCOMPARE(replicas.stage(applied, 3, other), EntryStage::Applied);
    }

    void distinguishesAppliedBeforeSync() {
        IndexedLog replicas;
        const TxnRef txn = replicas.create(1, 1);
        replicas.log(2, txn);
        const auto applied = replicas.apply(2, txn);
        QCOMPARE(replicas.status(applied, 2, txn), (EntryStatus{EntryStage::Applied, false}));
    }

    void diskLossRemovesAllEntries() {
        IndexedLog replicas;
        const TxnRef txn = replicas.create(1, 1);
        replicas.log(2, txn);
        replicas.persist(2, txn);
        const auto lost = replicas.add(2, trace::DiskLost{});
        QCOMPARE(replicas.stage(lost, 2, txn), EntryStage::Removed);
    }

    void newEpochCommitsItsHistory() {
        IndexedLog replicas;
        const TxnRef one = replicas.create(1, 1);
        const TxnRef two = replicas.create(1, 2);
        replicas.log(1, one);
        replicas.log(1, two);
        const auto before = replicas.persist(1, two);
        const auto established = replicas.add(1, trace::EpochEstablished{Epoch{2}, two, 0});
        QCOMPARE(replicas.logIndex.commitRecordSeqOf(one, before), std::uint64_t{0});
        QCOMPARE(replicas.logIndex.commitRecordSeqOf(one, established), established);
    }

    void matchesAcksToProposingLeader() {
        IndexedLog replicas;
        const TxnRef txn = replicas.create(1, 1);
        replicas.propose(1, txn);
        replicas.log(2, txn);
        replicas.persist(2, txn);
        const auto foreign = replicas.ack(3, 2, txn);
        QCOMPARE(replicas.history(foreign, 2, txn).ackedSeq, std::uint64_t{0});
        const auto own = replicas.ack(1, 2, txn);
        QCOMPARE(replicas.history(own, 2, txn).ackedSeq, own);
    }

    void insertsLateTransactionsInZxidOrder() {
        IndexedLog replicas;
        const TxnRef early = replicas.create(1, 1);
        const TxnRef late = replicas.create(2, 1);
        const TxnRef between = replicas.create(1, 2);
        replicas.log(1, early);
        const auto second = replicas.log(1, late);
        replicas.log(3, between);
        QCOMPARE(replicas.logIndex.columns(), (std::vector<TxnRef>{early, between, late}));
        QVERIFY(!replicas.logIndex.isKnownAt(between, second));
    }
};

QTEST_APPLESS_MAIN(TestTxnLogIndex)

}  // namespace tst_txn_log_index

#include "tst_txn_log_index.moc"
