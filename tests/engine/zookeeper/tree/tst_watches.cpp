// Tests for persistent and recursive watches and for watch removal. Source: zookeeper-protocol.md 2.6 and 9.24.
#include <QTest>
#include <algorithm>

#include "engine/base/rng.h"
#include "engine/zookeeper/tree/watch_table.h"
#include "tests/support/cpu_clock.h"
#include "tests/support/weighted_draw.h"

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
        WatchTable watches;
        watches.add(A, WatchKind::Persistent, "/p");
        for (int i = 0; i < 2; ++i) {
            QCOMPARE(fired(watches, ChangeKind::Created, "/p"), std::string("1:NodeCreated /p"));
            QCOMPARE(fired(watches, ChangeKind::DataChanged, "/p"), std::string("1:NodeDataChanged /p"));
            QCOMPARE(fired(watches, ChangeKind::Created, "/p/c"), std::string("1:NodeChildrenChanged /p"));
            QCOMPARE(fired(watches, ChangeKind::DataChanged, "/p/c"), std::string());
            QCOMPARE(fired(watches, ChangeKind::Deleted, "/p"), std::string("1:NodeDeleted /p"));
        }
    }

    void recursiveWatchReportsDescendantsButNotChildrenChanged() {
        WatchTable watches;
        watches.add(A, WatchKind::PersistentRecursive, "/p");
        QCOMPARE(fired(watches, ChangeKind::Created, "/p/a/b"), std::string("1:NodeCreated /p/a/b"));
        QCOMPARE(fired(watches, ChangeKind::DataChanged, "/p/a/b"), std::string("1:NodeDataChanged /p/a/b"));
        QCOMPARE(fired(watches, ChangeKind::Deleted, "/p/a/b"), std::string("1:NodeDeleted /p/a/b"));
        QCOMPARE(fired(watches, ChangeKind::Created, "/pq"), std::string());

        watches.add(B, WatchKind::PersistentRecursive, "/");
        QCOMPARE(fired(watches, ChangeKind::Created, "/p/c"), std::string("1:NodeCreated /p/c, 2:NodeCreated /p/c"));
    }

    /// As in ZooKeeper 3.9 (ZOOKEEPER-4466 and ZOOKEEPER-4472).
    void watchesOnOnePathAreIndependent() {
        WatchTable watches;
        for (const WatchKind kind : {WatchKind::PersistentRecursive, WatchKind::Persistent, WatchKind::DataWatch})
            watches.add(A, kind, "/p");
        for (int i = 0; i < 2; ++i)
            QCOMPARE(fired(watches, ChangeKind::DataChanged, "/p"), std::string("1:NodeDataChanged /p"));
        QVERIFY(!watches.remove(A, "/p", WatcherType::DataWatches));
        QCOMPARE(fired(watches, ChangeKind::Created, "/p/c"),
                 std::string("1:NodeCreated /p/c, 1:NodeChildrenChanged /p"));
        QVERIFY(watches.remove(A, "/p", WatcherType::PersistentWatches));
        QCOMPARE(fired(watches, ChangeKind::Deleted, "/p/c"), std::string("1:NodeDeleted /p/c"));
        QVERIFY(watches.remove(A, "/p", WatcherType::RecursiveWatches));
        QCOMPARE(watches.size() + watches.dataWatchCounts().paths, 0UZ);
    }

    void removalByKind() {
        WatchTable watches;
        watches.add(A, WatchKind::DataWatch, "/x");
        watches.add(A, WatchKind::ChildWatch, "/x");
        watches.add(B, WatchKind::DataWatch, "/x");
        QVERIFY(watches.contains(A, "/x", WatcherType::ChildWatches));
        QVERIFY(watches.remove(A, "/x", WatcherType::DataWatches));
        QVERIFY(!watches.remove(A, "/x", WatcherType::DataWatches));
        QVERIFY(!watches.contains(A, "/x", WatcherType::DataWatches));
        QVERIFY(watches.contains(A, "/x", WatcherType::AnyWatches));
        QVERIFY(watches.remove(A, "/x", WatcherType::AnyWatches));
        QVERIFY(!watches.remove(A, "/y", WatcherType::AnyWatches));
        QCOMPARE(watches.size(), 1UZ);

        watches.removeConnection(B);
        watches.sweepStaleWatches(SIZE_MAX);
        QCOMPARE(watches.size(), 0UZ);
    }

    void closedConnectionLeavesNoWatches() {
        enum Action { Add, Remove, Create, Delete, Close };
        constexpr int Paths = 4;
        constexpr int Kinds = 5;  // The number of values of WatchKind, and also of WatcherType.
        Rng random(7);
        const auto path = [&random] { return "/" + std::to_string(random.uniformBelow(Paths)); };
        WatchTable watches;
        for (int step = 0; step < 2000; ++step) {
            const ConnectionId who{static_cast<std::uint32_t>(random.uniformBelow(3) + 1)};
            const auto action =
                test::draw<Action>(random, {{Add, Kinds}, {Remove, 1}, {Create, 1}, {Delete, 1}, {Close, 1}});
            if (action == Add) watches.add(who, static_cast<WatchKind>(random.uniformBelow(Kinds)), path());
            if (action == Remove) watches.remove(who, path(), static_cast<WatcherType>(random.uniformBelow(Kinds) + 1));
            if (action == Create) watches.fire({ChangeKind::Created, path(), openAcl(), openAcl()});
            if (action == Delete) watches.fire({ChangeKind::Deleted, path(), openAcl(), openAcl()});
            if (action != Close) continue;

            watches.removeConnection(who);
            for (int i = 0; i < Paths; ++i)
                QVERIFY(!watches.contains(who, "/" + std::to_string(i), WatcherType::AnyWatches));
        }

        for (const std::uint32_t each : {1U, 2U, 3U})
            watches.removeConnection(ConnectionId{each});
        watches.sweepStaleWatches(SIZE_MAX);
        QCOMPARE(watches.size(), 0UZ);
        QCOMPARE(watches.memoryUsage(), 0UZ);
    }

    /// All connections close at once when the leader changes, and no client is served in the meantime.
    void disconnectCostIsIndependentOfOtherWatches() {
        constexpr std::uint32_t Leavers = 2000;
        WatchTable watches;
        const double atFirst = test::cpuMs();
        for (int i = 0; i < 100'000; ++i)
            watches.add(ConnectionId{Leavers + 1}, WatchKind::DataWatch, "/" + std::to_string(i));
        const double toWatch = test::cpuMs() - atFirst;
        for (std::uint32_t i = 1; i <= Leavers; ++i)
            watches.add(ConnectionId{i}, WatchKind::DataWatch, "/x");
        const double atTheEnd = test::cpuMs();
        for (std::uint32_t i = 1; i <= Leavers; ++i)
            watches.removeConnection(ConnectionId{i});
        watches.sweepStaleWatches(SIZE_MAX);
        QVERIFY(test::cpuMs() - atTheEnd < toWatch);
        QCOMPARE(watches.size(), 100'000UZ);
    }

    void removedWatchesDoNotFireBeforeSweep() {
        WatchTable watches;
        for (int i = 0; i < 10; ++i)
            watches.add(A, WatchKind::PersistentRecursive, "/" + std::to_string(i));
        watches.add(B, WatchKind::DataWatch, "/9");
        watches.removeConnection(A);
        QCOMPARE(watches.sweepStaleWatches(1), WatchTable::estimateBytesFor("/0"));
        QVERIFY(!watches.hasNoStaleWatches());
        QCOMPARE(watches.dataWatches().size(), 1UZ);
        QCOMPARE(fired(watches, ChangeKind::Deleted, "/9"), std::string("2:NodeDeleted /9"));

        watches.add(A, WatchKind::DataWatch, "/new");
        QVERIFY(watches.hasNoStaleWatches());
        QCOMPARE(watches.size(), 1UZ);
    }

    /// Compares with the same lookups among watches whose paths differ in their first bytes.
    void ancestorLookupDoesNotRescanCommonPrefix() {
        const auto timeWith = [](const std::string& root) {
            WatchTable watches;
            std::string deep;
            for (int depth = 0; depth < 2000; ++depth)
                watches.add(A, WatchKind::PersistentRecursive, root + (deep += "/ddddddd") + "x");
            const double before = test::cpuMs();
            for (int i = 0; i < 50; ++i)
                watches.fire({ChangeKind::DataChanged, "/a" + deep, openAcl(), nullptr});
            return test::cpuMs() - before;
        };
        const double fastest = std::min({timeWith("/a"), timeWith("/a"), timeWith("/a")});
        QVERIFY(fastest < 3 * timeWith("/b"));
    }

    void onlyTheRecursiveWatchesOfAncestorsAreVisited() {
        WatchTable watches;
        for (std::uint32_t i = 1; i <= 300; ++i)
            watches.add(ConnectionId{i}, i % 2 == 0 ? WatchKind::DataWatch : WatchKind::Persistent, "/a");
        watches.add(B, WatchKind::PersistentRecursive, "/a");
        QCOMPARE(fired(watches, ChangeKind::DataChanged, "/a/b"), std::string("2:NodeDataChanged /a/b"));
        QCOMPARE(watches.visitCount(), std::size_t{3 + 1});
    }

    void noAncestorIsLookedUpForAConnectionWithoutRecursiveWatches() {
        WatchTable watches;
        watches.add(A, WatchKind::PersistentRecursive, "/");
        watches.add(B, WatchKind::DataWatch, "/");
        const TreeChange change{ChangeKind::DataChanged, "/a/b", openAcl(), nullptr};
        QVERIFY(watches.fire(change, {B}).empty());
        QCOMPARE(watches.visitCount(), 1UZ);
        QCOMPARE(watches.fire(change, {A}).size(), 1UZ);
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
