#include <QTest>
#include <algorithm>

#include "app/gui/views/txn_log/txn_log_index.h"
#include "tests/support/batches.h"
#include "tests/support/indexed_records.h"

namespace tst_txn_log_index {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using trace::PersistedKind;
using trace::TxnRef;

namespace {

VirtualTime ms(int t) {
    return VirtualTime::ofMs(t);
}

/// A transaction log index over a trace of three replicas. Helpers such as propose() add one record 1 ms after the
/// previous one and return its seq.
struct Run {
    test::IndexedRecords store;
    TxnLogIndex logIndex{store, store.intervals, Membership::ofSize(3, 0)};
    test::Batches batches;
    int clock = 0;

    Zxid zxid(TxnRef t) { return store.tables().zxid(t); }
    TxnRef create(std::uint32_t epoch, std::uint32_t counter) {
        const TxnRef txn = batches.create(Zxid::of(Epoch{epoch}, counter), "/" + std::to_string(counter));
        flush();
        return txn;
    }
    void flush() {
        store.append(batches.take());
        while (!logIndex.readNewRecords()) {
        }
    }
    std::uint64_t add(int node, const trace::Event& event) {
        const std::uint64_t seq = batches.add(ms(++clock), node, event);
        flush();
        return seq;
    }
    std::uint64_t propose(int leader, TxnRef t) { return add(leader, trace::Proposed{t, zxid(t)}); }
    std::uint64_t log(int node, TxnRef t) { return add(node, trace::TxnLogged{t, zxid(t)}); }
    std::uint64_t persist(int node, TxnRef t, PersistedKind what = PersistedKind::Txn) {
        return add(node, trace::Persisted{what, {}, t, zxid(t)});
    }
    std::uint64_t ack(int leader, int by, TxnRef t) {
        return add(leader, trace::ProposalAcked{NodeId{static_cast<std::uint8_t>(by)}, zxid(t)});
    }
    std::uint64_t commit(int leader, TxnRef t) { return add(leader, trace::Committed{t, zxid(t), 0}); }
    std::uint64_t apply(int node, TxnRef t) { return add(node, trace::Applied{t, zxid(t)}); }

    EntryStatus at(std::uint64_t seq, int node, TxnRef t) {
        return logIndex.entryStatus(logIndex.stateAt(seq), static_cast<std::size_t>(node - 1), t);
    }
    EntryStage step(std::uint64_t seq, int node, TxnRef t) { return at(seq, node, t).stage; }
    EntryHistory info(std::uint64_t seq, int node, TxnRef t) {
        return logIndex.entryHistory(seq, static_cast<std::size_t>(node - 1), t);
    }
};

}  // namespace

class TestTxnLogIndex : public QObject {
    Q_OBJECT
private slots:
    void findsEveryStepAtItsRecord() {
        Run run;
        const TxnRef t = run.create(1, 1);
        const auto proposed = run.propose(1, t);
        const auto written = run.log(2, t);
        const auto durable = run.persist(2, t);
        const auto acked = run.ack(1, 2, t);
        const auto committed = run.commit(1, t);
        const auto applied = run.apply(2, t);
        QCOMPARE(run.step(proposed, 2, t), EntryStage::Absent);
        QCOMPARE(run.step(written, 2, t), EntryStage::Logged);
        QCOMPARE(run.step(durable, 2, t), EntryStage::Durable);
        QCOMPARE(run.step(acked, 2, t), EntryStage::Acked);
        QCOMPARE(run.step(committed, 2, t), EntryStage::Acked);  // node 2 has not received the COMMIT yet
        QCOMPARE(run.step(applied, 2, t), EntryStage::Applied);
        QCOMPARE(run.step(applied, 3, t), EntryStage::Absent);
        const EntryHistory info = run.info(applied, 2, t);
        QCOMPARE(info.loggedSeq, written);
        QCOMPARE(info.durableSeq, durable);
        QCOMPARE(info.ackedSeq, acked);
        QCOMPARE(info.committedSeq, committed);
        QCOMPARE(info.appliedSeq, applied);
        QCOMPARE(run.info(acked, 2, t).appliedSeq, std::uint64_t{0});
    }

    /// A crashed leader forgets what it committed, and an isolated node never receives the COMMIT.
    void commitIsKnownOnlyWhereCommittedOrApplied() {
        Run run;
        const TxnRef t = run.create(1, 1);
        run.propose(1, t);
        for (const int node : {1, 2, 3}) {
            run.log(node, t);
            run.persist(node, t);
        }
        const auto committed = run.commit(1, t);
        QCOMPARE(run.step(committed, 1, t), EntryStage::Committed);
        const auto killed = run.add(1, trace::NodeKilled{1});
        const auto started = run.add(1, trace::NodeStarted{2});
        QCOMPARE(run.step(committed, 1, t), EntryStage::Committed);
        QCOMPARE(run.step(killed, 1, t), EntryStage::Durable);
        QCOMPARE(run.step(started, 1, t), EntryStage::Durable);
        QCOMPARE(run.step(started, 3, t), EntryStage::Durable);
    }

    void tracksEntryLoggedAgainAfterTruncation() {
        Run run;
        const TxnRef base = run.create(1, 1);
        const TxnRef tail = run.create(1, 2);
        run.log(1, base);
        run.persist(1, base);
        run.log(1, tail);
        const auto first = run.persist(1, tail);
        const auto cut = run.persist(1, base, PersistedKind::Truncation);
        const auto again = run.log(1, tail);
        const auto second = run.persist(1, tail);
        QCOMPARE(run.step(first, 1, tail), EntryStage::Durable);
        QCOMPARE(run.step(cut, 1, tail), EntryStage::Removed);
        QCOMPARE(run.step(cut, 1, base), EntryStage::Durable);
        QCOMPARE(run.step(again, 1, tail), EntryStage::Logged);
        QCOMPARE(run.step(second, 1, tail), EntryStage::Durable);
        QCOMPARE(run.info(first, 1, tail).durableSeq, first);
        QCOMPARE(run.info(second, 1, tail).durableSeq, second);
        QCOMPARE(run.info(cut, 1, tail).removedSeq, cut);
    }

    /// A truncation removes only durable transactions. A transaction that is logged but not yet durable was appended
    /// after the truncation was requested, so it remains.
    void keepsEntryLoggedAfterTruncationRequest() {
        Run run;
        const TxnRef old = run.create(1, 1);
        run.log(1, old);
        run.persist(1, old);
        const TxnRef fresh = run.create(2, 1);
        run.log(1, fresh);
        const auto cut = run.add(1, trace::Persisted{PersistedKind::Truncation, {}, {}, {}});
        QCOMPARE(run.step(cut, 1, old), EntryStage::Removed);
        QCOMPARE(run.step(cut, 1, fresh), EntryStage::Logged);
    }

    void unsyncedEntryIsRemovedAtRestart() {
        Run run;
        const TxnRef kept = run.create(1, 1);
        const TxnRef lost = run.create(1, 2);
        run.log(1, kept);
        run.log(1, lost);
        const auto killed = run.add(1, trace::NodeKilled{1});
        QCOMPARE(run.step(killed, 1, lost), EntryStage::Logged);
        run.add(1, trace::DiskRead{});
        const auto found = run.persist(1, kept);
        QCOMPARE(run.step(found, 1, lost), EntryStage::Logged);
        const auto started = run.add(1, trace::TreeReset{});
        QCOMPARE(run.step(started, 1, kept), EntryStage::Durable);
        QCOMPARE(run.step(started, 1, lost), EntryStage::Removed);
    }

    void crashDiscardsAppliedState() {
        Run run;
        const TxnRef t = run.create(1, 1);
        run.log(1, t);
        run.persist(1, t);
        const auto first = run.apply(1, t);
        const auto killed = run.add(1, trace::NodeKilled{1});
        QCOMPARE(run.step(killed, 1, t), EntryStage::Durable);
        run.add(1, trace::TreeReset{});
        const auto second = run.apply(1, t);
        QCOMPARE(run.info(second, 1, t).appliedSeq, second);
        QCOMPARE(run.info(first, 1, t).appliedSeq, first);
    }

    void entryFromGapIsNotMissing() {
        Run run;
        const TxnRef missed = run.create(1, 1);
        run.log(1, missed);
        const auto begun = run.add(2, trace::TraceGap{true});

        trace::Batch resumed;
        tree::Txn txn = *run.store.tables().txn(missed);
        txn.zxid = Zxid::of(Epoch{1}, 9);
        resumed.txns.push_back({std::make_shared<const tree::Txn>(txn), {}});
        run.store.append(resumed);
        const auto ended = run.add(2, trace::TreeReset{TxnRef{missed.index + 1}, txn.zxid});
        QCOMPARE(run.step(begun, 2, missed), EntryStage::Absent);
        QCOMPARE(run.step(ended, 2, missed), EntryStage::Applied);
        QCOMPARE(run.step(ended, 3, missed), EntryStage::Absent);
    }

    void snapshotReplacesDivergentHistory() {
        Run run;
        const TxnRef one = run.create(1, 1);
        const TxnRef two = run.create(1, 2);
        // `other` has the same zxid as `two` but belongs to a different history. Both follow `one`.
        trace::Batch fork;
        tree::Txn txn = *run.store.tables().txn(two);
        txn.body = tree::CreateTxn{"/other", tree::Data("y"), tree::openAcl(), tree::ZnodeKind::Persistent, 1};
        fork.txns.push_back({std::make_shared<const tree::Txn>(txn), one});
        run.store.append(fork);
        const TxnRef other{two.index + 1};
        run.log(3, one);
        run.persist(3, one);
        run.log(3, other);
        run.persist(3, other);
        const auto installed = run.persist(3, two, PersistedKind::Snapshot);
        QCOMPARE(run.step(installed, 3, one), EntryStage::Durable);
        QCOMPARE(run.step(installed, 3, two), EntryStage::Durable);
        QCOMPARE(run.step(installed, 3, other), EntryStage::Removed);
        // `two` and `other` have the same zxid but separate columns.
        QCOMPARE(run.logIndex.columns().size(), std::size_t{3});
        QVERIFY(*run.logIndex.columnOf(two) != *run.logIndex.columnOf(other));
        const auto applied = run.apply(3, other);
        QCOMPARE(run.step(applied, 3, two), EntryStage::Durable);
        QCOMPARE(run.step(applied, 3, other), EntryStage::Applied);
    }

    void distinguishesAppliedBeforeSync() {
        Run run;
        const TxnRef t = run.create(1, 1);
        run.log(2, t);
        const auto applied = run.apply(2, t);
        QCOMPARE(run.at(applied, 2, t), (EntryStatus{EntryStage::Applied, false}));
    }

    void diskLossRemovesAllEntries() {
        Run run;
        const TxnRef t = run.create(1, 1);
        run.log(2, t);
        run.persist(2, t);
        const auto lost = run.add(2, trace::DiskLost{});
        QCOMPARE(run.step(lost, 2, t), EntryStage::Removed);
    }

    void newEpochCommitsItsHistory() {
        Run run;
        const TxnRef one = run.create(1, 1);
        const TxnRef two = run.create(1, 2);
        run.log(1, one);
        run.log(1, two);
        const auto before = run.persist(1, two);
        const auto established = run.add(1, trace::EpochEstablished{Epoch{2}, two, 0});
        QCOMPARE(run.logIndex.commitRecordSeqOf(one, before), std::uint64_t{0});
        QCOMPARE(run.logIndex.commitRecordSeqOf(one, established), established);
        QCOMPARE(run.step(established, 1, two), EntryStage::Committed);
    }

    void matchesAcksToProposingLeader() {
        Run run;
        const TxnRef t = run.create(1, 1);
        run.propose(1, t);
        run.log(2, t);
        run.persist(2, t);
        const auto foreign = run.ack(3, 2, t);
        QCOMPARE(run.step(foreign, 2, t), EntryStage::Durable);
        const auto own = run.ack(1, 2, t);
        QCOMPARE(run.step(own, 2, t), EntryStage::Acked);
    }

    void insertsLateTransactionsInZxidOrder() {
        Run run;
        const TxnRef early = run.create(1, 1);
        const TxnRef late = run.create(2, 1);
        const TxnRef between = run.create(1, 2);
        run.log(1, early);
        const auto second = run.log(1, late);
        run.log(3, between);
        QCOMPARE(run.logIndex.columns(), (std::vector<TxnRef>{early, between, late}));
        QVERIFY(!run.logIndex.isKnownAt(between, second));
    }
};

QTEST_APPLESS_MAIN(TestTxnLogIndex)

}  // namespace tst_txn_log_index

#include "tst_txn_log_index.moc"
