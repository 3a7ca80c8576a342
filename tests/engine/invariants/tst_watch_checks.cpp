// Tests the watch invariants S-10 to S-13 (verification.md 2) on handwritten traces of one connection to one server.
#include <QTest>
#include <ctime>

#include "engine/invariants/properties.h"
#include "tests/engine/invariants/checked_trace.h"

namespace tst_watch_checks {

using namespace qs;
using namespace qs::invariants;
using namespace qs::test;
using tree::WatchEventType;
using tree::WatchKind;

namespace {

constexpr ConnectionId Client{7};
constexpr SessionId Session{0x1};

/// The trace of one connection to node 1.
struct WatchTrace : CheckedTrace {
    WatchTrace& watch(WatchKind kind, const std::string& path) {
        add(1, trace::WatchSet{Client, Session, kind, text(path)});
        return *this;
    }
    WatchTrace& remove(tree::WatcherType type, const std::string& path) {
        add(1, trace::WatchRemoved{Client, Session, type, text(path)});
        return *this;
    }
    WatchTrace& apply(tree::TxnBody body) {
        applied(1, nextTxn(std::move(body)));
        return *this;
    }
    WatchTrace& create(const std::string& path) {
        return apply(tree::CreateTxn{path, nullptr, tree::openAcl(), tree::ZnodeKind::Persistent, 1});
    }
    WatchTrace& set(const std::string& path) { return apply(tree::SetDataTxn{path, nullptr, 1}); }
    WatchTrace& fire(WatchEventType type, const std::string& path) {
        add(1, trace::WatchFired{Client, Session, type, text(path)});
        return *this;
    }
    WatchTrace& respond(std::int32_t opcode = 4) {
        add(1, trace::ClientReturn{Client, Session, 1, opcode, tree::ErrorCode::Ok, {}});
        return *this;
    }
    WatchTrace& call(std::int32_t opcode) {
        add(1, trace::ClientCall{Client, Session, 1, opcode, {}});
        return *this;
    }
    /// Returns the violation counts of S-10, S-11 and S-13, in that order.
    std::vector<std::size_t> violationCounts() const {
        return {violationCount(makeWatchesFireOnceChecker()), violationCount(makeEventsBeforeResponsesChecker()),
                violationCount(makeSpuriousEventChecker())};
    }
};

using Counts = std::vector<std::size_t>;

}  // namespace

class TestWatchChecks : public QObject {
    Q_OBJECT
private slots:
    void acceptsCorrectTrace() {
        WatchTrace trace;
        trace.watch(WatchKind::DataWatch, "/x").set("/x").fire(WatchEventType::NodeDataChanged, "/x").respond();
        trace.watch(WatchKind::ChildWatch, "/").create("/y").fire(WatchEventType::NodeChildrenChanged, "/").respond();
        trace.set("/x").respond();
        QCOMPARE(trace.violationCounts(), (Counts{0, 0, 0}));
    }

    void flagsWatchThatFiresTwice() {
        WatchTrace trace;
        trace.watch(WatchKind::DataWatch, "/x").set("/x").fire(WatchEventType::NodeDataChanged, "/x");
        trace.set("/x").fire(WatchEventType::NodeDataChanged, "/x").respond();
        QCOMPARE(trace.violationCounts(), (Counts{1, 0, 0}));
    }

    void reregisteredWatchMayFireAgain() {
        WatchTrace trace;
        for (int i = 0; i < 2; ++i)
            trace.watch(WatchKind::DataWatch, "/x").set("/x").fire(WatchEventType::NodeDataChanged, "/x").respond();
        QCOMPARE(trace.violationCounts(), (Counts{0, 0, 0}));
    }

    void flagsResponseBeforeEvent() {
        WatchTrace trace;
        trace.watch(WatchKind::DataWatch, "/x").set("/x").respond().fire(WatchEventType::NodeDataChanged, "/x");
        QCOMPARE(trace.violationCounts(), (Counts{0, 1, 0}));
    }

    void flagsSpuriousEvent() {
        WatchTrace trace;
        trace.watch(WatchKind::DataWatch, "/x").fire(WatchEventType::NodeDataChanged, "/x");
        QCOMPARE(trace.violationCounts(), (Counts{0, 0, 1}));
    }

    void allowsEventsDuringSetWatches() {
        WatchTrace trace;
        trace.call(101).fire(WatchEventType::NodeDeleted, "/x").respond(101).fire(WatchEventType::NodeDeleted, "/x");
        QCOMPARE(trace.violationCounts(), (Counts{0, 0, 1}));  // the second event follows the SetWatches response
    }

    void eventsMustFollowTransactionOrder() {
        WatchTrace trace;
        trace.watch(WatchKind::Persistent, "/x").watch(WatchKind::DataWatch, "/y").set("/x").set("/y");
        WatchTrace valid = trace;
        valid.fire(WatchEventType::NodeDataChanged, "/x").fire(WatchEventType::NodeDataChanged, "/y").respond();
        QCOMPARE(valid.violationCount(makeEventOrderChecker()), 0U);

        trace.fire(WatchEventType::NodeDataChanged, "/y").fire(WatchEventType::NodeDataChanged, "/x").respond();
        QCOMPARE(trace.violationCount(makeEventOrderChecker()), 1U);
        QCOMPARE(trace.violationCounts(), (Counts{0, 0, 0}));
    }

    /// A linear scan of the pending events would make the ratio several hundred.
    void costPerEventDoesNotGrowWithPendingEvents() {
        const auto cpuTime = [](int pending) {
            WatchTrace trace;
            trace.watch(WatchKind::Persistent, "/x");
            for (int done = 0; done < 20'000; done += pending) {
                for (int i = 0; i < pending; ++i)
                    trace.set("/x");
                for (int i = 0; i < pending; ++i)
                    trace.fire(WatchEventType::NodeDataChanged, "/x");
            }
            const std::clock_t start = std::clock();
            trace.violationCount(makeEventOrderChecker());
            return std::clock() - start;
        };
        QVERIFY(cpuTime(20'000) < 20 * cpuTime(1));
    }

    void recursiveWatchCoversEveryDescendant() {
        WatchTrace trace;
        trace.watch(WatchKind::PersistentRecursive, "/p").create("/p/a/b").respond();
        QCOMPARE(trace.violationCounts(), (Counts{0, 1, 0}));
        WatchTrace sibling;
        sibling.watch(WatchKind::PersistentRecursive, "/p").create("/pq").respond();
        QCOMPARE(sibling.violationCounts(), (Counts{0, 0, 0}));
    }

    void persistentWatchOutlivesStandardWatch() {  // as in ZooKeeper 3.9 (ZOOKEEPER-4466)
        WatchTrace trace;
        trace.watch(WatchKind::Persistent, "/x").watch(WatchKind::DataWatch, "/x");
        trace.set("/x").fire(WatchEventType::NodeDataChanged, "/x").respond();
        QCOMPARE(trace.violationCounts(), (Counts{0, 0, 0}));
        trace.set("/x").respond();
        QCOMPARE(trace.violationCounts(), (Counts{0, 1, 0}));
    }

    void removedWatchExpectsNoEvent() {
        WatchTrace trace;
        trace.watch(WatchKind::DataWatch, "/x").watch(WatchKind::ChildWatch, "/x");
        trace.remove(tree::WatcherType::DataWatches, "/x").set("/x").respond();
        QCOMPARE(trace.violationCounts(), (Counts{0, 0, 0}));
        trace.create("/x/child").respond();
        QCOMPARE(trace.violationCounts(), (Counts{0, 1, 0}));
    }

    void deleteFiresOneEventForBothWatches() {
        WatchTrace trace;
        trace.create("/x").watch(WatchKind::DataWatch, "/x").watch(WatchKind::ChildWatch, "/x");
        trace.apply(tree::DeleteTxn{"/x"}).fire(WatchEventType::NodeDeleted, "/x").respond();
        QCOMPARE(trace.violationCounts(), (Counts{0, 0, 0}));
    }

    void unreadableZnodeExpectsNoEvent() {
        WatchTrace trace;
        const auto mine = tree::makeAcl({{31, "digest", "a:b"}});
        trace.apply(tree::CreateTxn{"/x", nullptr, mine, tree::ZnodeKind::Persistent, 1});
        trace.watch(WatchKind::DataWatch, "/x").set("/x").respond();
        QCOMPARE(trace.violationCounts(), (Counts{0, 0, 0}));
    }
};

QTEST_APPLESS_MAIN(TestWatchChecks)

}  // namespace tst_watch_checks

#include "tst_watch_checks.moc"
