// Tests the time-sliced delivery of watch events.
#include <QTest>

#include "engine/base/rng.h"
#include "tests/engine/server/replica/single_server.h"
#include "tests/support/weighted_draw.h"

namespace tst_pending_watch_events {

using namespace qs;
using namespace qs::replica;

namespace {

/// The work in one time slice. One unit of work is the time needed to send one byte.
constexpr std::size_t Budget = 16 * 1024;
constexpr std::size_t TinyBudget = 1024;
constexpr std::size_t Unlimited = SIZE_MAX;

/// A server with the znodes /0 to /3.
struct Watched : Server {
    ConnectionId writer = client();

    explicit Watched(std::size_t budget = Budget)
        : Server([budget] {
              ReplicaConfig config = standalone();
              config.sliceBudget = budget;
              return config;
          }()) {
        for (int i = 0; i < 4; ++i)
            write(writer, openZnode("/" + std::to_string(i)));
    }

    /// Runs the client's time slices, but no deferred work.
    void serve(ConnectionId id) {
        do
            feed(ClientSlice{id});
        while (!replica().yieldedConnections().empty());
    }
    void read(ConnectionId id, const codec::Request& request) {
        sendRequest(id, 1, request);
        serve(id);
    }
    /// Returns right after the step that commits the write.
    void write(ConnectionId id, const codec::Request& request) {
        serve(id);
        const std::size_t before = logged().size();
        sendRequest(id, 1, request);
        while (logged().size() == before)
            feed(ClientSlice{});
    }
    ConnectionId watcher(const std::string& path) {
        const ConnectionId id = client();
        read(id, persistentWatch(path));
        return id;
    }
    std::size_t events() const { return traced<trace::WatchFired>().size(); }
};

/// Returns the size of the event for one change of /0.
std::size_t eventBytes() {
    return codec::encodeWatcherEvent({tree::WatchEventType::NodeDataChanged, "/0"}).size();
}

/// Returns a multi that changes /0 `count` times.
tree::MultiRequest changes(std::size_t count) {
    return {{count, tree::SetDataRequest{"/0", {}}}};
}

}  // namespace

class TestPendingWatchEvents : public QObject {
    Q_OBJECT

private slots:
    void boundsEventsPerStep_data() {
        QTest::addColumn<std::size_t>("count");
        QTest::addColumn<std::size_t>("watchers");
        QTest::newRow("large write") << 400UZ << 20UZ;
        QTest::newRow("small write, many watchers") << 40UZ << 200UZ;
    }
    void boundsEventsPerStep() {
        QFETCH(std::size_t, count);
        QFETCH(std::size_t, watchers);
        constexpr std::size_t SystemCallCost = 1024;  // What WatchManager charges for sending one batch.
        // All watchers of one change are notified in the same step, even if that exceeds the budget.
        const std::size_t maxEventsPerStep = Budget / eventBytes() + watchers;
        Watched server;
        ConnectionId last;
        for (std::size_t i = 0; i < watchers; ++i)
            last = server.watcher("/0");
        const std::size_t before = server.received(last).size();

        server.write(server.writer, changes(count));
        QVERIFY(server.events() <= maxEventsPerStep);
        QVERIFY(server.replica().isPreparingCommit());

        const std::size_t firstSends = server.sends();
        while (server.replica().hasDeferredWork()) {
            const std::size_t events = server.events();
            const std::size_t sends = server.sends();
            server.feed(ClientSlice{});
            QVERIFY(server.events() - events <= maxEventsPerStep);
            QVERIFY(server.sends() - sends <= Budget / SystemCallCost);
        }

        // Each watcher has received all of its events in one batch.
        QCOMPARE(server.sends() - firstSends, watchers);
        QCOMPARE(server.received(last).size() - before, count * eventBytes());
    }

    /// The changes trigger watches of closed connections and free them.
    void freeingWatchesCountsAsWork() {
        Watched server;
        tree::MultiRequest creates;
        codec::SetWatchesRequest all;
        for (int i = 0; i < 200; ++i) {
            all.existWatches.push_back("/n" + std::to_string(i));
            creates.parts.emplace_back(openZnode(all.existWatches.back()));
        }

        std::vector<ConnectionId> watchers;
        for (int i = 0; i < 20; ++i)
            server.read(watchers.emplace_back(server.client()), all);
        server.write(server.writer, creates);
        for (const ConnectionId id : watchers)
            server.feed(ClientClosed{id});

        // Most of the 4,000 watches are left, and one time slice frees only a small part of them.
        const int before = server.watchCount();
        server.feed(ClientSlice{});
        QVERIFY(before > 2000);
        QVERIFY(before - server.watchCount() < 300);
    }

    void readerWaitsOnlyForOwnEvents() {
        constexpr std::size_t Changes = 400;
        Watched server;
        for (int i = 0; i < 20; ++i)
            server.watcher("/0");
        const ConnectionId reader = server.watcher("/0");
        server.write(server.writer, changes(Changes));

        // The read completes after the reader's own events. Those of the other watchers stay pending.
        const std::size_t before = server.events();
        server.read(reader, codec::GetDataRequest{"/0"});
        QCOMPARE(server.replica().outstandingRequestCount(), 0UZ);
        QVERIFY(server.events() - before <= Changes);
    }

    /// Clients write, read, watch and disconnect while events are pending.
    void timeSlicingDoesNotChangeClientOutput() {
        for (std::uint64_t seed = 1; seed <= 200; ++seed)
            QVERIFY2(play(seed, TinyBudget) == play(seed, Unlimited), qPrintable(QString::number(seed)));
    }

    /// A single disk completion commits both writes.
    void readBehindPendingEventsDoesNotSeeLaterWrite() {
        const auto bytes = [](std::size_t budget) {
            Watched server(budget);
            for (int i = 0; i < 50; ++i)
                server.watcher("/0");
            const ConnectionId id = server.watcher("/0");
            server.holdDisk(true);
            server.write(id, changes(50));
            server.read(id, codec::GetDataRequest{"/1"});
            server.write(id, tree::DeleteRequest{"/1"});
            server.holdDisk(false);
            server.serve(id);
            return server.received(id);
        };
        QVERIFY(bytes(Budget) == bytes(Unlimited));
    }

    /// Deferred work serves these connections before the next commit, so they need no time slices themselves.
    void timeSlicesConnectionsWithPendingRequests() {
        constexpr std::size_t Changes = 400;
        Watched server;
        std::vector<ConnectionId> watchers;
        for (int i = 0; i < 20; ++i)
            watchers.push_back(server.watcher("/0"));
        server.holdDisk(true);
        server.write(server.writer, changes(Changes));
        for (const ConnectionId id : watchers)
            for (int i = 0; i < 2; ++i)
                server.read(id, codec::SyncRequest{"/"});

        server.holdDisk(false);
        QVERIFY(server.events() <= Budget / eventBytes() + watchers.size());

        server.drainDeferredWork();
        QCOMPARE(server.events(), Changes * watchers.size());
        QCOMPARE(server.replica().outstandingRequestCount(), 0UZ);
    }

    void eventsDoNotCountAsReadsBeforeAWrite() {
        Watched server(TinyBudget);
        const ConnectionId id = server.watcher("/0");
        server.holdDisk(true);
        server.write(server.writer, changes(4000));
        server.read(id, codec::SyncRequest{"/"});
        server.read(id, codec::GetDataRequest{"/1"});
        server.write(id, tree::DeleteRequest{"/1"});
        server.holdDisk(false);
        server.serve(id);
        QVERIFY(!server.closed(id));
        QCOMPARE(server.replica().outstandingRequestCount(), 0UZ);
    }

    void limitsRecursiveWatchDepth() {
        constexpr int MaxDepth = 256;  // See tree::isWatchTooDeep().
        Watched server;
        std::string deep;
        for (int depth = 0; depth <= MaxDepth; ++depth)
            server.write(server.writer, openZnode(deep += "/a"));

        // A watch that is one level too deep can be neither restored nor added.
        codec::SetWatchesRequest restored;
        restored.persistentRecursiveWatches = {deep};
        restored.isSetWatches2 = true;
        server.read(server.client(), restored);
        server.read(server.client(), recursiveWatch(deep));
        QVERIFY(server.traced<trace::ClientReturn>().back().error == tree::ErrorCode::BadArguments);

        // Only the watch on the parent fires.
        server.read(server.client(), recursiveWatch(deep.substr(2)));
        server.write(server.writer, tree::SetDataRequest{deep, {}});
        QCOMPARE(server.events(), 1UZ);
    }

    /// No watch fires, but the search for recursive watches on the ancestors uses up the time slice.
    void ancestorLookupCountsAsWork() {
        Watched server;
        std::string deep;
        for (int depth = 0; depth < 100; ++depth)
            server.write(server.writer, openZnode(deep += "/a"));
        server.read(server.client(), recursiveWatch(deep + "x"));
        server.write(server.writer, tree::MultiRequest{{40, tree::SetDataRequest{deep, {}}}});
        QVERIFY(server.replica().isPreparingCommit());
    }

private:
    /// Returns the bytes that each client receives in a random run.
    static std::vector<std::string> play(std::uint64_t seed, std::size_t budget) {
        enum Action { Connect, CloseSession, WatchTree, WatchZnode, RemoveWatches, ReadAndWatch, RunSlice, Write };
        constexpr auto AnyWatches = static_cast<std::int32_t>(tree::WatcherType::AnyWatches);
        Rng random(seed);
        Watched server(budget);
        std::vector<ConnectionId> clients{server.watcher("/0"), server.watcher("/1"), server.watcher("/2")};
        const auto path = [&] { return "/" + std::to_string(random.uniformBelow(4)); };
        for (int i = 0; i < 100; ++i) {
            const ConnectionId who = clients[random.uniformBelow(clients.size())];
            const auto action = test::draw<Action>(random, {{Connect, 1},
                                                            {CloseSession, 1},
                                                            {WatchTree, 1},
                                                            {WatchZnode, 1},
                                                            {RemoveWatches, 1},
                                                            {ReadAndWatch, 15},
                                                            {RunSlice, 10},
                                                            {Write, 10}});
            if (action == Connect) clients.push_back(server.watcher(path()));
            if (server.closed(who)) continue;

            server.serve(who);
            if (action == CloseSession) server.write(who, tree::CloseSessionRequest{});
            if (action == WatchTree) server.read(who, recursiveWatch("/"));
            if (action == WatchZnode) server.read(who, persistentWatch(path()));
            if (action == RemoveWatches) server.read(who, codec::RemoveWatchesRequest{path(), AnyWatches});
            if (action == ReadAndWatch) server.read(who, codec::GetDataRequest{.path = path(), .watch = true});
            if (action == RunSlice) server.feed(ClientSlice{});
            if (action != Write) continue;

            tree::MultiRequest multi;
            for (std::uint64_t parts = random.uniformBelow(40); parts > 0; --parts) {
                multi.parts.emplace_back(tree::SetDataRequest{path(), {}});
                multi.parts.emplace_back(openZnode("/e", tree::CreateMode::EphemeralSequential));
            }
            server.write(who, multi);
            server.serve(who);
        }

        server.drainDeferredWork();
        std::vector<std::string> out;
        for (const ConnectionId id : clients)
            out.push_back(server.received(id));
        return out;
    }
};

QTEST_APPLESS_MAIN(TestPendingWatchEvents)

}  // namespace tst_pending_watch_events

#include "tst_pending_watch_events.moc"
