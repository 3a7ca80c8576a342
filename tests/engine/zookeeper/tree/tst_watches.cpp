// Tests for persistent and recursive watches and for watch removal. Source: zookeeper-protocol.md 2.6 and 9.24.
#include <QTest>
#include <algorithm>

#include "engine/base/rng.h"
#include "engine/zookeeper/tree/watch_table.h"
#include "tests/support/cpu_clock.h"

namespace tst_watches {

using namespace qs;
using namespace qs::tree;

namespace {

constexpr ConnectionId A{1};
constexpr ConnectionId B{2};

/// The watches that a change fires, as a list such as "1:NodeCreated /x, 2:NodeCreated /x". The number is the
/// connection.
std::string fired(WatchTable& w, ChangeKind kind, const std::string& path) {
    std::string out;
    for (const TriggeredEvent& f : w.fire({kind, path, openAcl(), openAcl()})) {
        for (const ConnectionId each : f.connections)
            out += (out.empty() ? "" : ", ") + std::to_string(each.value) + ":" + std::string(toString(f.type)) + " " +
                   f.path;
    }
    return out;
}

}  // namespace

class TestWatches : public QObject {
    Q_OBJECT
private slots:
    void persistentWatchFiresRepeatedly() {
        WatchTable w;
        w.add(A, WatchKind::Persistent, "/p");
        for (int i = 0; i < 2; ++i) {
            QCOMPARE(fired(w, ChangeKind::Created, "/p"), std::string("1:NodeCreated /p"));
            QCOMPARE(fired(w, ChangeKind::DataChanged, "/p"), std::string("1:NodeDataChanged /p"));
            QCOMPARE(fired(w, ChangeKind::Created, "/p/c"), std::string("1:NodeChildrenChanged /p"));
            QCOMPARE(fired(w, ChangeKind::DataChanged, "/p/c"), std::string());
            QCOMPARE(fired(w, ChangeKind::Deleted, "/p"), std::string("1:NodeDeleted /p"));
        }
    }

    void recursiveWatchReportsDescendantsButNotChildrenChanged() {
        WatchTable w;
        w.add(A, WatchKind::PersistentRecursive, "/p");
        QCOMPARE(fired(w, ChangeKind::Created, "/p/a/b"), std::string("1:NodeCreated /p/a/b"));
        QCOMPARE(fired(w, ChangeKind::DataChanged, "/p/a/b"), std::string("1:NodeDataChanged /p/a/b"));
        QCOMPARE(fired(w, ChangeKind::Deleted, "/p/a/b"), std::string("1:NodeDeleted /p/a/b"));
        QCOMPARE(fired(w, ChangeKind::Created, "/pq"), std::string());
        w.add(B, WatchKind::PersistentRecursive, "/");
        QCOMPARE(fired(w, ChangeKind::Created, "/p/c"), std::string("1:NodeCreated /p/c, 2:NodeCreated /p/c"));
    }

    /// As in ZooKeeper 3.9 (ZOOKEEPER-4466 and ZOOKEEPER-4472).
    void watchesOnOnePathAreIndependent() {
        WatchTable w;
        for (const WatchKind kind : {WatchKind::PersistentRecursive, WatchKind::Persistent, WatchKind::DataWatch})
            w.add(A, kind, "/p");
        for (int i = 0; i < 2; ++i)
            QCOMPARE(fired(w, ChangeKind::DataChanged, "/p"), std::string("1:NodeDataChanged /p"));
        QVERIFY(!w.remove(A, "/p", WatcherType::DataWatches));
        QCOMPARE(fired(w, ChangeKind::Created, "/p/c"), std::string("1:NodeCreated /p/c, 1:NodeChildrenChanged /p"));
        QVERIFY(w.remove(A, "/p", WatcherType::PersistentWatches));
        QCOMPARE(fired(w, ChangeKind::Deleted, "/p/c"), std::string("1:NodeDeleted /p/c"));
        QVERIFY(w.remove(A, "/p", WatcherType::RecursiveWatches));
        QCOMPARE(w.size() + w.dataWatchCounts().paths, std::size_t{0});
    }

    void removalByKind() {
        WatchTable w;
        w.add(A, WatchKind::DataWatch, "/x");
        w.add(A, WatchKind::ChildWatch, "/x");
        w.add(B, WatchKind::DataWatch, "/x");
        QVERIFY(w.contains(A, "/x", WatcherType::ChildWatches));
        QVERIFY(w.remove(A, "/x", WatcherType::DataWatches));
        QVERIFY(!w.remove(A, "/x", WatcherType::DataWatches));
        QVERIFY(!w.contains(A, "/x", WatcherType::DataWatches));
        QVERIFY(w.contains(A, "/x", WatcherType::AnyWatches));
        QVERIFY(w.remove(A, "/x", WatcherType::AnyWatches));
        QVERIFY(!w.remove(A, "/y", WatcherType::AnyWatches));
        QCOMPARE(w.size(), std::size_t{1});
        w.removeConnection(B);
        w.sweepStaleWatches(SIZE_MAX);
        QCOMPARE(w.size(), std::size_t{0});
    }

    void closedConnectionLeavesNoWatches() {
        Rng random(7);
        const auto path = [&random] { return "/" + std::to_string(random.uniformBelow(4)); };
        WatchTable w;
        for (int step = 0; step < 2000; ++step) {
            const ConnectionId who{static_cast<std::uint32_t>(random.uniformBelow(3) + 1)};
            const std::uint64_t what = random.uniformBelow(9);
            if (what < 5) w.add(who, static_cast<WatchKind>(what), path());
            if (what == 5) w.remove(who, path(), static_cast<WatcherType>(random.uniformBelow(5) + 1));
            if (what == 6) w.fire({ChangeKind::Created, path(), openAcl(), openAcl()});
            if (what == 7) w.fire({ChangeKind::Deleted, path(), openAcl(), openAcl()});
            if (what < 8) continue;
            w.removeConnection(who);
            for (int i = 0; i < 4; ++i)
                QVERIFY(!w.contains(who, "/" + std::to_string(i), WatcherType::AnyWatches));
        }
        for (const std::uint32_t each : {1U, 2U, 3U})
            w.removeConnection(ConnectionId{each});
        w.sweepStaleWatches(SIZE_MAX);
        QCOMPARE(w.size(), std::size_t{0});
        QCOMPARE(w.memoryUsage(), std::size_t{0});
    }

    /// All connections close at once when the leader changes, and no client is served in the meantime.
    void disconnectCostIsIndependentOfOtherWatches() {
        constexpr std::uint32_t Leavers = 2000;
        WatchTable w;
        const double atFirst = test::cpuMs();
        for (int i = 0; i < 100'000; ++i)
            w.add(ConnectionId{Leavers + 1}, WatchKind::DataWatch, "/" + std::to_string(i));
        const double toWatch = test::cpuMs() - atFirst;
        for (std::uint32_t i = 1; i <= Leavers; ++i)
            w.add(ConnectionId{i}, WatchKind::DataWatch, "/x");
        const double atTheEnd = test::cpuMs();
        for (std::uint32_t i = 1; i <= Leavers; ++i)
            w.removeConnection(ConnectionId{i});
        w.sweepStaleWatches(SIZE_MAX);
        QVERIFY(test::cpuMs() - atTheEnd < toWatch);
        QCOMPARE(w.size(), std::size_t{100'000});
    }

    void removedWatchesDoNotFireBeforeSweep() {
        WatchTable w;
        for (int i = 0; i < 10; ++i)
            w.add(A, WatchKind::PersistentRecursive, "/" + std::to_string(i));
        w.add(B, WatchKind::DataWatch, "/9");
        w.removeConnection(A);
        QCOMPARE(w.sweepStaleWatches(1), WatchTable::estimateBytesFor("/0"));
        QVERIFY(!w.hasNoStaleWatches());
        QCOMPARE(w.dataWatches().size(), std::size_t{1});
        QCOMPARE(fired(w, ChangeKind::Deleted, "/9"), std::string("2:NodeDeleted /9"));
        w.add(A, WatchKind::DataWatch, "/new");
        QVERIFY(w.hasNoStaleWatches());
        QCOMPARE(w.size(), std::size_t{1});
    }

    /// Compares with the same lookups among watches whose paths differ in their first bytes.
    void ancestorLookupDoesNotRescanCommonPrefix() {
        const auto timeWith = [](const std::string& root) {
            WatchTable w;
            std::string deep;
            for (int depth = 0; depth < 2000; ++depth)
                w.add(A, WatchKind::PersistentRecursive, root + (deep += "/ddddddd") + "x");
            const double before = test::cpuMs();
            for (int i = 0; i < 50; ++i)
                w.fire({ChangeKind::DataChanged, "/a" + deep, openAcl(), nullptr});
            return test::cpuMs() - before;
        };
        const double fastest = std::min({timeWith("/a"), timeWith("/a"), timeWith("/a")});
        QVERIFY(fastest < 3 * timeWith("/b"));
    }

    void onlyTheRecursiveWatchesOfAncestorsAreVisited() {
        WatchTable w;
        for (std::uint32_t i = 1; i <= 300; ++i)
            w.add(ConnectionId{i}, i % 2 == 0 ? WatchKind::DataWatch : WatchKind::Persistent, "/a");
        w.add(B, WatchKind::PersistentRecursive, "/a");
        QCOMPARE(fired(w, ChangeKind::DataChanged, "/a/b"), std::string("2:NodeDataChanged /a/b"));
        QCOMPARE(w.visitCount(), std::size_t{3 + 1});
    }

    void noAncestorIsLookedUpForAConnectionWithoutRecursiveWatches() {
        WatchTable w;
        w.add(A, WatchKind::PersistentRecursive, "/");
        w.add(B, WatchKind::DataWatch, "/");
        const TreeChange change{ChangeKind::DataChanged, "/a/b", openAcl(), nullptr};
        QVERIFY(w.fire(change, {B}).empty());
        QCOMPARE(w.visitCount(), std::size_t{1});
        QCOMPARE(w.fire(change, {A}).size(), std::size_t{1});
    }

    void persistentWatchesAreNeverReplayed() {
        Tree tree;
        QVERIFY(!missedEvent(tree, WatchKind::Persistent, "/gone", Zxid{}));
        QVERIFY(!missedEvent(tree, WatchKind::PersistentRecursive, "/", Zxid{}));
    }
};

QTEST_APPLESS_MAIN(TestWatches)

}  // namespace tst_watches

#include "tst_watches.moc"
