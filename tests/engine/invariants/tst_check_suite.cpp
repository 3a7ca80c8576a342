// Tests check::Suite, which runs all checkers on one trace.
#include <QTest>
#include <algorithm>
#include <array>

#include "engine/zookeeper/tree/tree.h"
#include "history.h"

namespace tst_check_suite {

using namespace qs;
using namespace qs::check;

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

}  // namespace

class TestCheckSuite : public QObject {
    Q_OBJECT
    static trace::Batch batchOf(const History& h) {
        trace::Batch b;
        b.records = h.records();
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
    /// A trace that starts after its ensemble lacks part of the history and cannot be checked. The suite then reports
    /// no violations and marks no invariant as exercised.
    void partialTraceIsNotChecked() {
        History h;
        h.established(3, 1);
        CheckerSuite suite(trace::EnsembleSettings{Membership::ofSize(3, 0)});
        trace::Batch complete = batchOf(h);
        suite.observe(complete, h.tables());
        const auto exercised = [&] {
            const auto all = suite.statuses();
            return std::ranges::any_of(all,
                                       [](const auto& s) { return s.exercisedCount > 0 || s.evaluationCount > 0; });
        };
        QVERIFY(exercised() && !suite.isTracePartial());
        History later;
        later.established(2, 1);
        trace::Batch partial = batchOf(later);
        partial.txns.push_back({std::make_shared<const tree::Txn>(), {}, std::make_shared<const tree::Tree>()});
        CheckerSuite(suite).observe(partial, later.tables());
        QVERIFY(exercised());
        suite.observe(partial, later.tables());
        QVERIFY(!exercised() && suite.isTracePartial() && CheckerSuite(suite).isTracePartial());
        QVERIFY(partial.violations.empty());
        QCOMPARE(suite.violationCount(), 0U);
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
