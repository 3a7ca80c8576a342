// Tests the time-sliced delivery of watch events.
#include <QTest>

#include "engine/base/rng.h"
#include "tests/engine/server/replica/single_server.h"

namespace tst_pending_watch_events {

using namespace qs;
using namespace qs::replica;

namespace {

constexpr std::size_t Budget = 16 * 1024;

/// A server with the znodes /0 to /3.
struct Watched : Server {
    ConnectionId writer = client(10000);

    explicit Watched(std::size_t budget = Budget)
        : Server([budget] {
              ReplicaConfig config = standalone();
              config.sliceBudget = budget;
              return config;
          }()) {
        for (int i = 0; i < 4; ++i)
            write(writer, tree::CreateRequest{"/" + std::to_string(i), {}, *tree::openAcl()});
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
    void drainDeferredWork() {
        while (replica().hasDeferredWork())
            feed(ClientSlice{});
    }
    ConnectionId watcher(const std::string& path) {
        const ConnectionId id = client(10000);
        read(id, codec::AddWatchRequest{path, 0});
        return id;
    }
    std::size_t events() const { return traced<trace::WatchFired>().size(); }
};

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
        QTest::newRow("large write") << std::size_t{400} << std::size_t{20};
        QTest::newRow("small write, many watchers") << std::size_t{40} << std::size_t{200};
    }
    void boundsEventsPerStep() {
        QFETCH(std::size_t, count);
        QFETCH(std::size_t, watchers);
        const std::size_t frame = codec::encodeWatcherEvent({tree::WatchEventType::NodeDataChanged, "/0"}).size();
        Watched server;
        ConnectionId last;
        for (std::size_t i = 0; i < watchers; ++i)
            last = server.watcher("/0");
        const std::size_t before = server.received(last).size();
        server.write(server.writer, changes(count));
        QVERIFY(server.events() <= Budget / frame + watchers);
        QVERIFY(server.replica().isPreparingCommit());
        const std::size_t firstSends = server.sends();
        while (server.replica().hasDeferredWork()) {
            const std::size_t events = server.events();
            const std::size_t sends = server.sends();
            server.feed(ClientSlice{});
            QVERIFY(server.events() - events <= Budget / frame + watchers);
            QVERIFY(server.sends() - sends <= Budget / 1024);
        }
        QCOMPARE(server.sends() - firstSends, watchers);
        QCOMPARE(server.received(last).size() - before, count * frame);
    }

    /// The changes trigger watches of closed connections and free them.
    void freeingWatchesCountsAsWork() {
        Watched server;
        tree::MultiRequest creates;
        codec::SetWatchesRequest all;
        for (int i = 0; i < 200; ++i) {
            all.existWatches.push_back("/n" + std::to_string(i));
            creates.parts.emplace_back(tree::CreateRequest{all.existWatches.back(), {}, *tree::openAcl()});
        }
        std::vector<ConnectionId> watchers;
        for (int i = 0; i < 20; ++i)
            server.read(watchers.emplace_back(server.client(10000)), all);
        server.write(server.writer, creates);
        for (const ConnectionId id : watchers)
            server.feed(ClientClosed{id});
        const auto watches = [&] {
            const std::string summary = server.word("wchs");
            return std::stoi(summary.substr(summary.rfind(':') + 1));
        };
        const int before = watches();
        server.feed(ClientSlice{});
        QVERIFY(before > 2000);
        QVERIFY(before - watches() < 300);
    }

    void readerWaitsOnlyForOwnEvents() {
        Watched server;
        for (int i = 0; i < 20; ++i)
            server.watcher("/0");
        const ConnectionId reader = server.watcher("/0");
        server.write(server.writer, changes(400));
        const std::size_t before = server.events();
        server.read(reader, codec::GetDataRequest{"/0"});
        QCOMPARE(server.replica().outstandingRequestCount(), std::size_t{0});
        QVERIFY(server.events() - before <= 400);
    }

    /// Clients write, read, watch and disconnect while events are pending.
    void timeSlicingDoesNotChangeClientOutput() {
        for (std::uint64_t seed = 1; seed <= 200; ++seed)
            QVERIFY2(play(seed, 1024) == play(seed, SIZE_MAX), qPrintable(QString::number(seed)));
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
        QVERIFY(bytes(Budget) == bytes(SIZE_MAX));
    }

    /// Deferred work serves these connections before the next commit, so they need no time slices themselves.
    void timeSlicesConnectionsWithPendingRequests() {
        const std::size_t frame = codec::encodeWatcherEvent({tree::WatchEventType::NodeDataChanged, "/0"}).size();
        Watched server;
        std::vector<ConnectionId> watchers;
        for (int i = 0; i < 20; ++i)
            watchers.push_back(server.watcher("/0"));
        server.holdDisk(true);
        server.write(server.writer, changes(400));
        for (const ConnectionId id : watchers)
            for (int i = 0; i < 2; ++i)
                server.read(id, codec::SyncRequest{"/"});
        server.holdDisk(false);
        QVERIFY(server.events() <= Budget / frame + watchers.size());
        server.drainDeferredWork();
        QCOMPARE(server.events(), 400 * watchers.size());
        QCOMPARE(server.replica().outstandingRequestCount(), std::size_t{0});
    }

    void eventsDoNotCountAsReadsBeforeAWrite() {
        Watched server(1024);
        const ConnectionId id = server.watcher("/0");
        server.holdDisk(true);
        server.write(server.writer, changes(4000));
        server.read(id, codec::SyncRequest{"/"});
        server.read(id, codec::GetDataRequest{"/1"});
        server.write(id, tree::DeleteRequest{"/1"});
        server.holdDisk(false);
        server.serve(id);
        QVERIFY(!server.closed(id));
        QCOMPARE(server.replica().outstandingRequestCount(), std::size_t{0});
    }

    void limitsRecursiveWatchDepth() {
        Watched server;
        std::string deep;
        for (int depth = 0; depth < 257; ++depth)
            server.write(server.writer, tree::CreateRequest{deep += "/a", {}, *tree::openAcl()});
        codec::SetWatchesRequest restored;
        restored.persistentRecursiveWatches = {deep};
        restored.isSetWatches2 = true;
        server.read(server.client(10000), restored);
        server.read(server.client(10000), codec::AddWatchRequest{deep, 1});
        QVERIFY(server.traced<trace::ClientReturn>().back().error == tree::ErrorCode::BadArguments);
        server.read(server.client(10000), codec::AddWatchRequest{deep.substr(2), 1});
        server.write(server.writer, tree::SetDataRequest{deep, {}});
        QCOMPARE(server.events(), std::size_t{1});
    }

    void ancestorLookupCountsAsWork() {
        Watched server;
        std::string deep;
        for (int depth = 0; depth < 100; ++depth)
            server.write(server.writer, tree::CreateRequest{deep += "/a", {}, *tree::openAcl()});
        server.read(server.client(10000), codec::AddWatchRequest{deep + "x", 1});
        server.write(server.writer, tree::MultiRequest{{40, tree::SetDataRequest{deep, {}}}});
        QVERIFY(server.replica().isPreparingCommit());
    }

private:
    /// Returns the bytes that each client receives in a random run.
    static std::vector<std::string> play(std::uint64_t seed, std::size_t budget) {
        Rng random(seed);
        Watched server(budget);
        std::vector<ConnectionId> clients{server.watcher("/0"), server.watcher("/1"), server.watcher("/2")};
        const auto path = [&] { return "/" + std::to_string(random.uniformBelow(4)); };
        for (int i = 0; i < 100; ++i) {
            const ConnectionId who = clients[random.uniformBelow(clients.size())];
            const std::uint64_t what = random.uniformBelow(40);
            if (what == 0) clients.push_back(server.watcher(path()));
            if (server.closed(who)) continue;
            server.serve(who);
            if (what == 1) server.write(who, tree::CloseSessionRequest{});
            if (what == 2) server.read(who, codec::AddWatchRequest{"/", 1});
            if (what == 3) server.read(who, codec::AddWatchRequest{path(), 0});
            if (what == 4) server.read(who, codec::RemoveWatchesRequest{path(), 3});
            if (what >= 5 && what < 20) server.read(who, codec::GetDataRequest{path(), true});
            if (what >= 20 && what < 30) server.feed(ClientSlice{});
            if (what < 30) continue;
            const auto ephemeral = static_cast<std::int32_t>(tree::CreateMode::EphemeralSequential);
            tree::MultiRequest multi;
            for (std::uint64_t parts = random.uniformBelow(40); parts > 0; --parts) {
                multi.parts.emplace_back(tree::SetDataRequest{path(), {}});
                multi.parts.emplace_back(tree::CreateRequest{"/e", {}, *tree::openAcl(), ephemeral});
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
