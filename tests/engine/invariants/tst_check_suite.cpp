// Tests invariants::Suite, which runs all checkers on one trace.
#include <QTest>
#include <algorithm>
#include <array>

#include "engine/zookeeper/tree/tree.h"
#include "history.h"

namespace tst_check_suite {

using namespace qs;
using namespace qs::invariants;

namespace {

std::uint64_t violationsOf(std::string_view id, const CheckerSuite& suite) {
    const auto all = suite.statuses();
    return std::ranges::find(all, id, &trace::CheckerStatus::id)->violationCount;
}

/// Returns a batch that contains only the last record.
trace::Batch lastOf(const History& h) {
    trace::Batch b;
    b.records = {h.records().back()};
    return b;
}

/// Returns a tree in which transaction 1:`counter` has created /x.
tree::Tree snapshotAt(std::uint32_t counter) {
    History h;
    tree::Tree out;
    out.apply(*h.tables().txn(h.txn(1, counter, {})));
    return out;
}

}  // namespace

class TestCheckSuite : public QObject {
    Q_OBJECT
    static trace::Batch batchOf(const History& h) {
        trace::Batch b;
        b.records = h.records();
        for (trace::TxnRef ref{1}; ref.index < h.tables().txnCount(); ++ref.index)
            b.txns.push_back({h.tables().txn(ref), h.tables().previous(ref), h.tables().treeAfter(ref)});
        return b;
    }

private slots:
    void reportsViolationsAndStatuses() {
        History h;
        h.established(3, 1);
        h.established(2, 1);
        CheckerSuite suite(trace::EnsembleSettings{Membership::ofSize(3, 0)});
        trace::Batch b = batchOf(h);
        suite.observe(b, h.tables());
        QCOMPARE(b.violations.size(), 1U);
        QCOMPARE(b.checkerStatuses.size(), suite.statuses().size());
        QCOMPARE(suite.violationCount(), 1U);
    }
    /// The versions and digests that follow from the snapshot are checked.
    void startsFromASnapshot() {
        for (const int version : {1, 2}) {
            tree::Tree state = snapshotAt(5);
            History h;
            const trace::TxnRef base = h.recovered(state);
            tree::Txn set;
            set.zxid = Zxid::of(Epoch{2}, 1);
            set.body = tree::SetDataTxn{"/x", tree::Data(std::string(2000, 'y')), version};
            state.apply(set);
            const trace::TxnRef next = h.intern(set, base);
            h.established(1, 2, base);
            h.committed(1, next);
            h.add(1, trace::Applied{next, set.zxid, state.digest()});
            CheckerSuite suite(trace::EnsembleSettings{Membership::ofSize(3, 0)});
            trace::Batch batch = batchOf(h);
            suite.observe(batch, h.tables());
            QVERIFY(!suite.isTracePartial());
            QCOMPARE(violationsOf("S-06", suite), version == 1 ? 0U : 1U);
        }
    }
    /// Nothing tells whether the two servers agree. The suite then marks no invariant as exercised.
    void unrelatedSnapshotsAreNotChecked() {
        History h;
        const trace::TxnRef older = h.recovered(snapshotAt(5));
        const trace::TxnRef newer = h.recovered(snapshotAt(9));
        h.established(1, 2, newer);
        h.serving(2, older);
        CheckerSuite suite(trace::EnsembleSettings{Membership::ofSize(3, 0)});
        trace::Batch batch = batchOf(h);
        suite.observe(batch, h.tables());
        QVERIFY(suite.isTracePartial() && CheckerSuite(suite).isTracePartial());
        QVERIFY(std::ranges::none_of(batch.checkerStatuses, &trace::CheckerStatus::evaluationCount));
        QCOMPARE(violationsOf("Z-03", suite), 0U);
    }
    void reportsViolationOnce() {
        History h;
        h.established(3, 1);
        h.established(2, 1);
        CheckerSuite suite(trace::EnsembleSettings{Membership::ofSize(3, 0)});
        trace::Batch first = batchOf(h);
        suite.observe(first, h.tables());
        trace::Batch second;
        suite.observe(second, h.tables());
        QVERIFY(second.violations.empty());
        QCOMPARE(suite.violationCount(), 1U);
    }
    void copyIsIndependent() {
        History before;
        before.established(3, 1);
        CheckerSuite suite(trace::EnsembleSettings{Membership::ofSize(3, 0)});
        trace::Batch b = batchOf(before);
        suite.observe(b, before.tables());
        CheckerSuite copy(suite);

        History after;
        after.established(2, 1);
        trace::Batch more = batchOf(after);
        copy.observe(more, after.tables());
        QCOMPARE(copy.violationCount(), 1U);
        QCOMPARE(suite.violationCount(), 0U);
    }
    void copyHasItsOwnTree() {
        const auto create = [](std::uint32_t counter, const std::string& path, std::int32_t parentCversion) {
            tree::Txn t;
            t.zxid = Zxid::of(Epoch{1}, counter);
            t.body = tree::CreateTxn{path, nullptr, tree::openAcl(), tree::ZnodeKind::Persistent, parentCversion};
            return t;
        };
        History h;
        const trace::TxnRef first = h.intern(create(1, "/a", 1), {});
        h.committed(1, first);
        CheckerSuite suite(trace::EnsembleSettings{Membership::ofSize(3, 0)});
        trace::Batch b = lastOf(h);
        suite.observe(b, h.tables());
        CheckerSuite copy(suite);
        History other = h;
        h.committed(1, h.intern(create(2, "/b", 7), first));  // wrong cversion, only in the trace of `suite`
        b = lastOf(h);
        suite.observe(b, h.tables());
        other.committed(1, other.intern(create(2, "/c", 2), first));
        b = lastOf(other);
        copy.observe(b, other.tables());
        QCOMPARE(violationsOf("S-06", suite), std::uint64_t{1});
        QCOMPARE(violationsOf("S-06", copy), std::uint64_t{0});
    }
    void copyHasItsOwnLogs() {
        History h;
        const trace::TxnRef txn = h.txn(1, 1, {});
        h.durable(1, txn);
        CheckerSuite suite(trace::EnsembleSettings{Membership::ofSize(3, 0)});
        trace::Batch b = lastOf(h);
        suite.observe(b, h.tables());
        CheckerSuite copy(suite);
        History other = h;
        h.durable(2, txn);  // reaches a quorum only in the trace of `suite`
        b = lastOf(h);
        suite.observe(b, h.tables());
        h.committed(1, txn);
        b = lastOf(h);
        suite.observe(b, h.tables());
        other.committed(1, txn);
        b = lastOf(other);
        copy.observe(b, other.tables());
        QCOMPARE(violationsOf("Z-11", suite), std::uint64_t{0});
        QCOMPARE(violationsOf("Z-11", copy), std::uint64_t{1});
    }
    void channelDeterminesWhetherFaultIsOutOfModel_data() {
        QTest::addColumn<trace::Channel>("channel");
        QTest::addColumn<bool>("outside");
        QTest::newRow("connection") << trace::Channel::Quorum << true;
        QTest::newRow("votes") << trace::Channel::Election << false;
        QTest::newRow("datagrams") << trace::Channel::Datagram << false;
    }
    void channelDeterminesWhetherFaultIsOutOfModel() {
        QFETCH(const trace::Channel, channel);
        QFETCH(const bool, outside);
        const std::array<trace::Event, 2> faults{trace::MessageDropped{1, trace::DropReason::DroppedByCommand, channel},
                                                 trace::MessageDuplicated{1, 2, channel}};
        for (const trace::Event& fault : faults) {
            History h;
            h.established(3, 1);
            h.add(3, fault);
            h.established(2, 1);
            CheckerSuite suite(trace::EnsembleSettings{Membership::ofSize(3, 0)});
            trace::Batch b = batchOf(h);
            suite.observe(b, h.tables());
            QCOMPARE(b.violations.size(), 1U);
            QCOMPARE(b.violations[0].text.english.find("(outside the fault model") != std::string::npos, outside);
        }
    }
    void everyCheckerHasIdNameAndDescription() {
        for (const auto& c : CheckerSuite(trace::EnsembleSettings{Membership::ofSize(3, 0)}).statuses()) {
            QVERIFY(c.id.starts_with("Z-") || c.id.starts_with("S-"));
            QVERIFY(!c.name.empty());
            QVERIFY(c.description.ends_with('.'));
        }
    }
};

QTEST_APPLESS_MAIN(TestCheckSuite)

}  // namespace tst_check_suite

#include "tst_check_suite.moc"
