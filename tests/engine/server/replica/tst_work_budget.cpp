// Tests the limits on the work and memory that one client can consume in one step of a replica.
#include <QTest>

#include "engine/base/rng.h"
#include "tests/engine/server/replica/ensemble.h"

namespace tst_work_budget {

using namespace qs;
using namespace qs::replica;

namespace {

constexpr std::size_t Budget = 64 * 1024;
constexpr std::size_t Large = 80 * 1024;  ///< size of the znode /large in bytes, which exceeds the budget

/// A time-sliced server with the znode /large and two clients.
struct SlicedServer : Server {
    ConnectionId greedy;
    ConnectionId other;

    explicit SlicedServer(std::size_t maxFrame = codec::MaxRequestFrameBytes)
        : Server([maxFrame] {
              ReplicaConfig config = standalone();
              config.sliceBudget = Budget;
              config.maxFrameBytes = maxFrame;
              return config;
          }()),
          greedy(client(10000)),
          other(client(10000)) {
        sendRequest(other, 1, tree::CreateRequest{"/large", tree::Data(std::string(Large, 'x')), *tree::openAcl()});
        runSlice(other);
    }

    void runSlice(ConnectionId id) { feed(ClientSlice{id}); }
    /// Runs all deferred work and returns the number of time slices used.
    int drainDeferredWork() {
        int slices = 0;
        for (; replica().hasDeferredWork(); ++slices)
            runSlice({});
        return slices;
    }
    /// A multi that creates the znodes /0, /1 and so on.
    static tree::MultiRequest creates(int count, tree::CreateMode mode = tree::CreateMode::Persistent) {
        tree::MultiRequest out;
        for (int i = 0; i < count; ++i)
            out.parts.emplace_back(
                tree::CreateRequest{"/" + std::to_string(i), {}, *tree::openAcl(), static_cast<std::int32_t>(mode)});
        return out;
    }
    /// Sends `count` identical requests in one packet, with xids starting at 1.
    void sendRequests(int count, const codec::Request& request) {
        std::string packet;
        for (int xid = 1; xid <= count; ++xid)
            packet += codec::encodeRequest(xid, request);
        send(greedy, packet);
    }
    /// Returns the headers of all responses that the client has received.
    std::vector<codec::ReplyHeader> responses(ConnectionId id) {
        codec::FrameReader frames(codec::MaxReplyFrameBytes);
        frames.feed(received(id));
        frames.next();  // the connect response
        std::vector<codec::ReplyHeader> out;
        while (const auto payload = frames.next())
            out.push_back(codec::decodeReplyHeader(*payload).value());
        return out;
    }
    std::size_t responseCount(ConnectionId id) { return responses(id).size(); }
};

tree::MultiRequest sequentials(std::uint64_t count, bool ephemeral) {
    const auto mode = ephemeral ? tree::CreateMode::EphemeralSequential : tree::CreateMode::PersistentSequential;
    return {{count, tree::CreateRequest{"/n", {}, *tree::openAcl(), static_cast<std::int32_t>(mode)}}};
}

}  // namespace

class TestWorkBudget : public QObject {
    Q_OBJECT

private slots:
    void buildsLargeResponsesOneAtATime() {
        SlicedServer server;
        server.sendRequests(50, codec::GetDataRequest{"/large"});
        QCOMPARE(server.responseCount(server.greedy), 1U);
        QCOMPARE(server.replica().yieldedConnections(), std::vector<ConnectionId>{server.greedy});

        server.sendRequest(server.other, 2, codec::ExistsRequest{"/large"});
        QCOMPARE(server.responseCount(server.other), 2U);

        for (std::size_t slice = 2; slice <= 50; ++slice) {
            server.runSlice(server.greedy);
            QCOMPARE(server.responseCount(server.greedy), slice);
        }
        std::int32_t xid = 0;
        for (const codec::ReplyHeader& each : server.responses(server.greedy))
            QCOMPARE(each.xid, ++xid);
    }

    void smallRequestsCountAsWork() {
        SlicedServer server;
        server.sendRequests(1000, codec::ExistsRequest{"/"});
        const std::size_t first = server.responseCount(server.greedy);
        QVERIFY2(first > 10, qPrintable(QString::number(first)));
        QVERIFY2(first <= Budget / 512, qPrintable(QString::number(first)));
    }

    void visitingZnodesCountsAsWork() {
        SlicedServer server;
        server.sendRequest(server.other, 2, SlicedServer::creates(2000));
        server.drainDeferredWork();
        server.sendRequests(10, codec::GetChildrenRequest{"/"});
        QCOMPARE(server.responseCount(server.greedy), 1U);
    }

    /// Completing a write unblocks the reads queued behind it, but only within their client's time slice.
    void readsBehindWriteWaitForTimeSlice() {
        SlicedServer server;
        server.holdDisk(true);
        std::string packet = codec::encodeRequest(1, tree::SetDataRequest{"/", tree::Data("x")});
        for (int xid = 2; xid <= 40; ++xid)
            packet += codec::encodeRequest(xid, codec::GetDataRequest{"/large"});
        server.send(server.greedy, packet);
        QCOMPARE(server.responseCount(server.greedy), 0U);

        server.holdDisk(false);
        QCOMPARE(server.responseCount(server.greedy), 2U);

        server.sendRequest(server.other, 2, tree::SetDataRequest{"/", tree::Data("y")});
        QCOMPARE(server.responseCount(server.greedy), 2U);

        server.runSlice(server.greedy);
        QCOMPARE(server.responseCount(server.greedy), 3U);
    }

    void rejectsOversizedMultiRead_data() {
        QTest::addColumn<int>("times");
        QTest::addColumn<int>("error");
        QTest::newRow("at the limit") << 16 << 0;
        QTest::newRow("over the limit") << 17 << static_cast<int>(tree::ErrorCode::MarshallingError);
    }
    void rejectsOversizedMultiRead() {
        QFETCH(int, times);
        QFETCH(int, error);
        SlicedServer server(Large + 512);
        const std::vector<codec::MultiReadRequest::Part> parts(static_cast<std::size_t>(times),
                                                               codec::GetDataRequest{"/large"});
        server.sendRequests(1, codec::MultiReadRequest{parts});
        QCOMPARE(server.responseCount(server.greedy), 1U);
        QCOMPARE(static_cast<int>(server.responses(server.greedy).front().error), error);
    }

    void rejectsResponseWithTooManyLongNames_data() {
        QTest::addColumn<int>("children");
        QTest::addColumn<int>("error");
        QTest::newRow("at the limit") << 82 << 0;
        QTest::newRow("over the limit") << 83 << static_cast<int>(tree::ErrorCode::MarshallingError);
    }
    void rejectsResponseWithTooManyLongNames() {
        QFETCH(int, children);
        QFETCH(int, error);
        SlicedServer server(Large + 512);
        const auto ephemeral = static_cast<std::int32_t>(tree::CreateMode::Ephemeral);
        server.sendRequest(server.other, 2, tree::DeleteRequest{"/large"});
        for (int i = 0; i < children; ++i) {
            const std::string path = "/" + std::to_string(100 + i) + std::string(16'000, 'x');
            server.sendRequest(server.greedy, 100 + i, tree::CreateRequest{path, {}, *tree::openAcl(), ephemeral});
            server.runSlice(server.greedy);
        }
        const std::vector<codec::Request> lists{codec::GetChildrenRequest{"/"}, codec::GetEphemeralsRequest{"/"},
                                                codec::MultiReadRequest{{codec::GetChildrenRequest{"/"}}}};
        for (const codec::Request& each : lists) {
            server.sendRequest(server.greedy, 1, each);
            server.runSlice(server.greedy);
            QCOMPARE(static_cast<int>(server.responses(server.greedy).back().error), error);
        }
    }

    void rejectsResponseWithTooManyShortNames() {
        SlicedServer server(Large + 512);
        server.sendRequest(server.other, 2, SlicedServer::creates(1000));
        server.drainDeferredWork();
        server.sendRequests(1, codec::MultiReadRequest{{100, codec::GetChildrenRequest{"/"}}});
        QVERIFY(server.responses(server.greedy).back().error == tree::ErrorCode::MarshallingError);
    }

    void doesNotVisitFilteredEphemerals() {
        SlicedServer server;
        const auto ephemeral = static_cast<std::int32_t>(tree::CreateMode::Ephemeral);
        for (char name = 'a'; name < 'f'; ++name)
            server.sendRequest(server.greedy, 1,
                               tree::CreateRequest{"/" + std::string(16'000, name), {}, *tree::openAcl(), ephemeral});
        server.sendRequests(10, codec::GetEphemeralsRequest{"/none"});
        QCOMPARE(server.responseCount(server.greedy), std::size_t{5 + 10});
    }

    void chargesWritesByExpandedSize() {
        const std::vector<tree::Acl> mine{{31, "auth", ""}};
        const tree::MultiRequest creates{{tree::CreateRequest{"/a", {}, mine}, tree::CreateRequest{"/b", {}, mine},
                                          tree::CreateRequest{"/c", {}, mine}}};
        for (const codec::Request& write :
             std::vector<codec::Request>{creates, tree::SetAclRequest{"/", {3, mine.front()}},
                                         tree::CreateRequest{tree::quotaStatsPath("/"), {}, *tree::openAcl()}}) {
            SlicedServer server;
            server.sendRequest(server.greedy, codec::XidAuth,
                               codec::AuthRequest{0, "digest", tree::Data(std::string(20'000, 'u') + ":secret")});
            server.holdDisk(true);
            server.sendRequests(10, write);
            const Replica& replica = server.replica();
            QCOMPARE(replica.outstandingRequestCount(), 1U);
            QVERIFY(replica.outstandingBytes() > Budget);

            server.drainDeferredWork();
            server.holdDisk(false);
            QCOMPARE(replica.outstandingBytes(), 0U);

            server.holdDisk(true);
            server.runSlice(server.greedy);
            server.feed(ClientClosed{server.greedy});
            QCOMPARE(replica.outstandingBytes(), 0U);
        }
    }

    /// Large writes in flight are limited to 8 MB in total.
    void largeWritesWaitForCapacityInOrder() {
        SlicedServer server;
        std::vector<ConnectionId> backlog;
        for (int i = 0; i < 30; ++i)
            backlog.push_back(server.client(10000));
        server.holdDisk(true);
        for (const ConnectionId id : backlog)
            server.sendRequest(id, static_cast<std::int32_t>(id.value),
                               tree::SetDataRequest{"/", tree::Data(std::string(1'000'000, 'x'))});
        server.sendRequest(server.other, 2, tree::SetDataRequest{"/", {}});
        server.sendRequests(1, codec::ExistsRequest{std::string(100'000, '/')});
        server.runSlice(server.greedy);
        QCOMPARE(server.responseCount(server.greedy), 1U);
        QCOMPARE(server.replica().outstandingRequestCount(), std::size_t{9 + 1});
        QVERIFY(!server.replica().hasDeferredWork());
        QVERIFY(server.replica().awaitsDeferredWork(backlog.back()));

        server.feed(ClientClosed{backlog[20]});
        const std::size_t first = server.logged().size();
        server.holdDisk(false);
        QCOMPARE(server.drainDeferredWork(), 20);
        QVERIFY(std::is_sorted(server.logged().begin() + static_cast<std::ptrdiff_t>(first), server.logged().end(),
                               [](const auto& a, const auto& b) { return a->cxid < b->cxid; }));
        QCOMPARE(server.responseCount(backlog.back()), 1U);
    }

    /// The write is validated, applied to the leader's speculative tree, and pre-applied before its commit.
    void longWriteIsTimeSlicedAndAtomic() {
        SlicedServer server;
        server.holdDisk(true);
        server.sendRequests(1, SlicedServer::creates(2560));
        QVERIFY(server.replica().areWritesDelayed());
        QVERIFY(!server.replica().isPreparingCommit());

        int slices = 0;
        for (; server.replica().hasDeferredWork(); ++slices) {
            server.sendRequest(server.other, 2, codec::ExistsRequest{"/0"});
            QVERIFY(server.responses(server.other).back().error == tree::ErrorCode::NoNode);
            server.runSlice({});
        }
        QCOMPARE(slices, 30);
        QCOMPARE(server.responseCount(server.greedy), 0U);

        server.holdDisk(false);
        QCOMPARE(server.responseCount(server.greedy), 1U);
        QVERIFY(server.replica().tree().find("/2559"));
    }

    void timeSlicesClosingSessionWithManyEphemerals() {
        SlicedServer server;
        const std::size_t before = server.replica().tree().size();
        server.sendRequests(1, SlicedServer::creates(2560, tree::CreateMode::Ephemeral));
        server.drainDeferredWork();
        server.runSlice(server.greedy);
        server.holdDisk(true);
        server.sendRequests(1, tree::CloseSessionRequest{});
        QVERIFY(server.drainDeferredWork() >= 20);
        QCOMPARE(server.replica().tree().size(), before + 2560);

        server.holdDisk(false);
        QCOMPARE(server.replica().tree().size(), before);
    }

    /// A time slice covers 256 changes, and a 16,000-byte path counts as 126.
    void longPathsCountAsMoreWork() {
        SlicedServer server;
        const std::size_t before = server.replica().tree().size();
        const auto ephemeral = static_cast<std::int32_t>(tree::CreateMode::EphemeralSequential);
        for (int i = 0; i < 5; ++i) {
            server.sendRequests(
                1, tree::MultiRequest{
                       {30, tree::CreateRequest{"/" + std::string(16'000, 'x'), {}, *tree::openAcl(), ephemeral}}});
            server.runSlice(server.greedy);
            QVERIFY(server.drainDeferredWork() >= 2 * 10);
            server.runSlice(server.greedy);
        }
        server.sendRequests(1, tree::CloseSessionRequest{});
        QVERIFY(server.drainDeferredWork() >= 50);
        QCOMPARE(server.replica().tree().size(), before);
    }

    void timeSlicesQuotaUsageCount() {
        SlicedServer server;
        server.sendRequest(server.other, 2, SlicedServer::creates(18'000));
        server.runSlice(server.other);
        server.drainDeferredWork();
        server.holdDisk(true);
        server.sendRequests(1, tree::CreateRequest{tree::quotaStatsPath("/"), {}, *tree::openAcl()});
        server.runSlice(server.greedy);
        QVERIFY(server.drainDeferredWork() >= 1 + 2 * 3);

        server.holdDisk(false);
        const tree::Tree& tree = server.replica().tree();
        QCOMPARE(tree.quotaUsage("/").znodeCount, static_cast<std::int64_t>(tree.size()));
    }

    void observerTimeSlicesLongTransaction() {
        Ensemble ensemble(3, 1024, 1);
        const NodeId observer{4};
        const ConnectionId greedy = ensemble.client(observer);
        const std::size_t before = ensemble.at(observer).tree().size();
        const auto verifyTimeSliced = [&](const codec::Request& write, std::size_t sizeUntilThen) {
            ensemble.sendRequest(greedy, 1, write);
            while (ensemble.runDeferredWork(ensemble.leader())) {
            }
            int slices = 0;
            for (; ensemble.at(observer).tree().size() == sizeUntilThen && ensemble.at(observer).isPreparingCommit();
                 ++slices)
                ensemble.runDeferredWork(observer);
            QVERIFY(slices >= 10);
            QCOMPARE(ensemble.at(observer).tree().digest(), ensemble.at(ensemble.leader()).tree().digest());
        };
        verifyTimeSliced(sequentials(40, true), before);
        verifyTimeSliced(tree::CloseSessionRequest{}, before + 40);
        QCOMPARE(ensemble.responses(greedy).size(), 2U);
    }

    void noPacketOvertakesALongTransactionAtAnObserver() {
        Ensemble ensemble(3, 1024, 1);
        const ConnectionId reader = ensemble.client(NodeId{4});
        ensemble.sendRequest(ensemble.client(ensemble.leader()), 1, sequentials(40, false));
        while (ensemble.runDeferredWork(ensemble.leader())) {
        }
        ensemble.sendRequest(reader, 1, codec::SyncRequest{"/"});
        QCOMPARE(ensemble.responses(reader).size(), 1U);
        QCOMPARE(ensemble.at(NodeId{4}).tree().digest(), ensemble.at(ensemble.leader()).tree().digest());
    }

    void nothingOvertakesALongWrite_data() {
        QTest::addColumn<int>("what");
        QTest::newRow("a write") << 0;
        QTest::newRow("a sync") << 1;
        QTest::newRow("its session expiry") << 2;
        QTest::newRow("a scan") << 3;
    }
    void nothingOvertakesALongWrite() {
        QFETCH(int, what);
        SlicedServer server;
        const std::size_t before = server.logged().size();
        server.sendRequests(1, SlicedServer::creates(2000));
        if (what == 0) server.sendRequest(server.other, 2, tree::CreateRequest{"/0", {}, *tree::openAcl()});
        if (what == 1) server.sendRequest(server.other, 2, codec::SyncRequest{"/"});
        if (what == 2) server.feed(ExpireSession{server.logged().front()->session});
        if (what == 3) server.feed(zab::Input{zab::TimerFired{TimerKind::ContainerTick}});
        QCOMPARE(server.responseCount(server.other), 1U);

        server.drainDeferredWork();
        QVERIFY(std::holds_alternative<tree::MultiTxn>(server.logged().at(before)->body));
        QVERIFY(what != 0 || server.responses(server.other).back().error == tree::ErrorCode::NodeExists);
        QCOMPARE(server.responseCount(server.other), std::size_t{what < 2 ? 2U : 1U});
    }

    /// A time slice covers four changes. Deferred work runs in random order, interleaved with commits and link
    /// failures.
    void timeSlicedEnsembleMatchesItsLog() {
        for (std::uint64_t seed = 1; seed <= 100; ++seed) {
            Rng random(seed);
            Ensemble ensemble(3, 1024, 1);
            const auto anyNode = [&] { return NodeId{static_cast<std::uint8_t>(1 + random.uniformBelow(4))}; };
            std::vector<ConnectionId> clients{ensemble.client(ensemble.leader())};
            for (std::int32_t xid = 1; xid <= 150; ++xid) {
                const ConnectionId who = clients[random.uniformBelow(clients.size())];
                const std::uint64_t what = random.uniformBelow(20);
                if (what < 2)
                    clients.push_back(ensemble.client(anyNode(), what == 0 ? SessionId{} : ensemble.session(who)));
                if (what == 2) ensemble.sendRequest(who, xid, tree::CloseSessionRequest{});
                if (what == 3) ensemble.sendRequest(who, xid, codec::SyncRequest{"/"});
                if (what == 4) {
                    ensemble.hold(NodeId{1}, ensemble.leader());
                    ensemble.hold(NodeId{2}, ensemble.leader());
                }
                if (what == 5 || what == 6) ensemble.release();
                if (what == 7 && random.withProbability(1, 3)) {
                    ensemble.release();
                    ensemble.breakLink(random.withProbability(1, 2) ? NodeId{1} : NodeId{4});
                }
                if (what >= 8 && what < 12)
                    ensemble.sendRequest(who, xid, sequentials(random.uniformBelow(20), random.withProbability(1, 2)));
                if (what >= 12) ensemble.runDeferredWork(anyNode());
            }
            ensemble.release();
            while (ensemble.runDeferredWork(NodeId{1}) || ensemble.runDeferredWork(NodeId{2}) ||
                   ensemble.runDeferredWork(NodeId{3}) || ensemble.runDeferredWork(NodeId{4})) {
            }
            const zab::History& history = ensemble.at(ensemble.leader()).peer().core().history();
            tree::Tree plain = history.baseSnapshot().tree;
            for (std::size_t i = 0; i < history.log().size(); ++i) {
                const tree::Txn& txn = *history.log()[i];
                for (const tree::ApplyOutcome& part : plain.apply(txn).partOutcomes)
                    QVERIFY(part.code == tree::ErrorCode::Ok);
                QVERIFY(txn.treeDigest == 0 || txn.treeDigest == plain.digest());
            }
            for (const NodeId node : {NodeId{1}, NodeId{2}, NodeId{3}, NodeId{4}}) {
                QCOMPARE(ensemble.at(node).tree().digest(), plain.digest());
                QCOMPARE(ensemble.at(node).outstandingRequestCount(), 0U);
            }
        }
    }

    void readDoesNotSeeLaterWriteOnSameConnection_data() {
        QTest::addColumn<int>("reads");
        QTest::newRow("more than one time slice") << 3;
        QTest::newRow("so many that the write waits") << 40;
    }
    void readDoesNotSeeLaterWriteOnSameConnection() {
        QFETCH(int, reads);
        SlicedServer server;
        server.holdDisk(true);
        server.sendRequest(server.greedy, 1, tree::SetDataRequest{"/", tree::Data("x")});
        for (int i = 0; i < reads; ++i)
            server.sendRequest(server.greedy, 2, codec::GetDataRequest{"/large"});
        server.sendRequest(server.greedy, 3, tree::DeleteRequest{"/large"});
        server.sendRequest(server.greedy, 4, codec::SyncRequest{"/"});
        server.holdDisk(false);
        QVERIFY(server.responseCount(server.greedy) < 10);

        for (int i = 0; i < reads; ++i)
            server.runSlice(server.greedy);
        QCOMPARE(server.responseCount(server.greedy), static_cast<std::size_t>(reads + 3));
        for (const codec::ReplyHeader& each : server.responses(server.greedy))
            QVERIFY(each.error == tree::ErrorCode::Ok);
    }

    void closesConnectionIfReadsBeforeWriteGrowTooLarge() {
        SlicedServer server;
        server.holdDisk(true);
        server.sendRequest(server.greedy, 1, tree::SetDataRequest{"/", tree::Data(std::string(1'000'000, 'x'))});
        server.runSlice(server.greedy);
        for (int i = 0; i < 500; ++i)
            server.sendRequest(server.greedy, 2, codec::GetDataRequest{"/"});
        server.sendRequest(server.greedy, 3, tree::DeleteRequest{"/large"});
        server.holdDisk(false);
        QVERIFY(server.closed(server.greedy));
        QVERIFY(server.responseCount(server.greedy) < 20);
    }

    /// The sync completes before the reads get their time slices.
    void timeSlicedReadsBeforeSyncKeepZxidsMonotonic() {
        SlicedServer server;
        server.holdDisk(true);
        server.sendRequest(server.greedy, 1, tree::SetDataRequest{"/", tree::Data("x")});
        for (int i = 0; i < 4; ++i)
            server.sendRequest(server.greedy, 2, codec::GetDataRequest{"/large"});
        server.sendRequest(server.greedy, 3, codec::SyncRequest{"/"});
        server.holdDisk(false);
        QCOMPARE(server.responseCount(server.greedy), 2U);

        server.sendRequest(server.other, 2, tree::SetDataRequest{"/", {}});
        for (int i = 0; i < 4; ++i)
            server.runSlice(server.greedy);
        const auto responses = server.responses(server.greedy);
        QCOMPARE(responses.back().xid, 3);
        QVERIFY(std::ranges::is_sorted(responses, {}, &codec::ReplyHeader::zxid));
    }

    void largeSyncsDoNotCountTowardWriteLimit() {
        SlicedServer server;
        for (int i = 0; i < 10; ++i) {
            const ConnectionId stalled = server.client(10000);
            server.holdDisk(true);
            server.sendRequest(stalled, 1, tree::SetDataRequest{"/", {}});
            for (int read = 0; read < 3; ++read)
                server.sendRequest(stalled, 2, codec::GetDataRequest{"/large"});
            server.sendRequest(stalled, 3, codec::SyncRequest{std::string(1'000'000, '/')});
            server.holdDisk(false);
        }
        server.sendRequest(server.other, 2, tree::SetDataRequest{"/", tree::Data(std::string(Large, 'x'))});
        QCOMPARE(server.responseCount(server.other), 2U);
    }

    void reestimatesReadsThatGrowWhileWriteIsHeld() {
        SlicedServer server;
        server.holdDisk(true);
        server.sendRequest(server.greedy, 1, tree::SetDataRequest{"/", {}});
        for (int i = 0; i < 8; ++i)
            server.sendRequest(server.greedy, 2, codec::GetDataRequest{"/large"});
        server.sendRequest(server.greedy, 3, tree::SetDataRequest{"/", {}});
        for (int i = 0; i < 20; ++i)
            server.sendRequest(server.greedy, 4, codec::GetDataRequest{"/zookeeper"});
        server.sendRequest(server.greedy, 5, tree::SetDataRequest{"/", {}});
        server.holdDisk(false);
        server.sendRequest(server.other, 2,
                           tree::SetDataRequest{"/zookeeper", tree::Data(std::string(1'000'000, 'x'))});
        for (int i = 0; i < 40; ++i)
            server.runSlice(server.greedy);
        QCOMPARE(server.responseCount(server.greedy), 31U);
    }

    /// A 1 KB budget allows 128 KB of such writes.
    void limitsWritesLeftByClosedConnections() {
        Ensemble ensemble(3, 1024);
        const NodeId follower{1};
        std::vector<ConnectionId> clients;
        for (int i = 0; i < 4; ++i)
            clients.push_back(ensemble.client(follower));
        ensemble.create(clients[3], 1, "/known");
        ensemble.hold(follower, ensemble.leader());
        for (const ConnectionId id : {clients[0], clients[1]}) {
            ensemble.sendRequest(id, 1, tree::SetDataRequest{"/", tree::Data(std::string(100'000, 'x'))});
            ensemble.disconnect(id);
        }
        ensemble.create(clients[2], 1, "/new");
        ensemble.create(clients[3], 2, "/small");
        QVERIFY(ensemble.at(follower).awaitsDeferredWork(clients[2]));
        QVERIFY(!ensemble.at(follower).awaitsDeferredWork(clients[3]));
        QVERIFY(!ensemble.at(follower).hasDeferredWork());

        ensemble.release();
        while (ensemble.runDeferredWork(follower) || ensemble.runDeferredWork(ensemble.leader())) {
        }
        QCOMPARE(ensemble.responses(clients[2]), std::vector<std::string>{"1 0 /new"});
    }

    void shortWriteWaitsForAtMostOneLongWrite() {
        Ensemble ensemble(3, 1024);
        const ConnectionId greedy = ensemble.client(ensemble.leader());
        const ConnectionId other = ensemble.client(NodeId{1});
        for (std::int32_t xid = 1; xid <= 5; ++xid)
            ensemble.sendRequest(greedy, xid, sequentials(20, false));
        ensemble.create(other, 1, "/short");
        ensemble.create(greedy, 6, "/own");
        while (ensemble.runDeferredWork(ensemble.leader())) {
        }
        const tree::Tree& tree = ensemble.at(ensemble.leader()).tree();
        QVERIFY(tree.find("/n0000000021")->czxid > tree.find("/short")->czxid);
        QVERIFY(tree.find("/n0000000100")->czxid < tree.find("/own")->czxid);
    }

    void dropsQueuedWritesOfDisconnectedClient() {
        Ensemble ensemble(3, 1024);
        const ConnectionId greedy = ensemble.client(ensemble.leader());
        const std::size_t before = ensemble.at(ensemble.leader()).tree().size();
        for (std::int32_t xid = 1; xid <= 5; ++xid)
            ensemble.sendRequest(greedy, xid, sequentials(20, false));
        ensemble.disconnect(greedy);
        while (ensemble.runDeferredWork(ensemble.leader())) {
        }
        QCOMPARE(ensemble.at(ensemble.leader()).tree().size(), before + 20);
    }

    /// The client first tried a follower, whose REVALIDATE is still queued.
    void sessionMovedToLeaderStaysThere() {
        Ensemble ensemble(3, 1024);
        const ConnectionId greedy = ensemble.client(ensemble.leader());
        const SessionId session = ensemble.session(ensemble.client(NodeId{2}));
        ensemble.sendRequest(greedy, 1, sequentials(20, false));
        ensemble.create(ensemble.client(NodeId{1}, session), 1, "/old");
        const ConnectionId last = ensemble.client(ensemble.leader(), session);
        ensemble.create(last, 1, "/new");
        while (ensemble.runDeferredWork(ensemble.leader())) {
        }
        QCOMPARE(ensemble.responses(last), std::vector<std::string>{"1 0 /new"});
    }

    /// The session moves while a write with the same xid is in flight on each of its two connections.
    void neverRespondsWithResultOfOtherConnection() {
        const auto create = [](const char* path) { return tree::CreateRequest{path, {}, *tree::openAcl()}; };
        const std::pair<codec::Request, codec::Request> writes[] = {
            {create("/a"), create("/b")},
            {create("/ab"), create("/a")},
            {create("/a"), tree::DeleteRequest{"/a"}},
            {tree::MultiRequest{{create("/a")}}, tree::MultiRequest{{create("/b")}}}};
        for (const auto& [currentWrite, staleWrite] : writes) {
            for (const NodeId old : {NodeId{2}, NodeId{3}}) {
                Ensemble ensemble(3);
                const ConnectionId stale = ensemble.client(old);
                const ConnectionId current = ensemble.client(NodeId{1}, ensemble.session(stale));
                ensemble.hold(NodeId{1}, ensemble.leader());
                ensemble.hold(NodeId{2}, ensemble.leader());
                ensemble.sendRequest(current, 1, currentWrite);
                ensemble.releaseOne(NodeId{1}, ensemble.leader());
                ensemble.sendRequest(stale, 1, staleWrite);
                ensemble.release();
                QCOMPARE(ensemble.responses(current).size(), 1U);
                QVERIFY(ensemble.responses(current).front().starts_with("1 0"));
                QVERIFY(ensemble.responses(stale).empty());
                QVERIFY(ensemble.closed(stale));
            }
        }
    }

    void dropsQueuedRequestWithItsConnection() {
        Ensemble ensemble(3, 1024);
        const ConnectionId atLeader = ensemble.client(ensemble.leader());
        const ConnectionId atFollower = ensemble.client(NodeId{1});
        ensemble.sendRequest(atLeader, 1, sequentials(20, false));
        ensemble.create(atFollower, 1, "/late");
        ensemble.breakLink(NodeId{1});
        while (ensemble.runDeferredWork(ensemble.leader())) {
        }
        QCOMPARE(ensemble.at(ensemble.leader()).outstandingRequestCount(), 0U);
        QVERIFY(!ensemble.at(ensemble.leader()).tree().find("/late"));
    }

    /// A znode that changes before its watch is restored still triggers the watch.
    void timeSlicesRestoringAndFreeingWatches() {
        SlicedServer server;
        codec::SetWatchesRequest all;
        for (int i = 0; i < 5000; ++i)
            all.existWatches.push_back("/" + std::to_string(i));
        server.sendRequests(1, all);
        server.sendRequest(server.other, 2, tree::CreateRequest{"/4999", {}, *tree::openAcl()});
        int slices = 0;
        for (; server.responseCount(server.greedy) < 2; ++slices)
            server.runSlice(server.greedy);
        QVERIFY(slices > 20);
        QCOMPARE(server.responses(server.greedy).front().xid, -1);
        QCOMPARE(server.word("wchs"), std::string("1 connections watching 4999 paths\nTotal watches:4999\n"));

        server.feed(ClientClosed{server.greedy});
        QVERIFY(server.drainDeferredWork() > 20);
        QCOMPARE(server.word("wchs"), std::string("0 connections watching 0 paths\nTotal watches:0\n"));
    }

    /// Deferred work never runs in this test.
    void watchesOfShortLivedClientsDoNotAccumulate() {
        SlicedServer server;
        codec::SetWatchesRequest all;
        for (int i = 0; i < 1000; ++i)
            all.existWatches.push_back("/" + std::to_string(i));
        for (int i = 0; i < 20; ++i) {
            const ConnectionId id = server.client(10000);
            server.sendRequest(id, 1, all);
            while (server.responseCount(id) == 0)
                server.runSlice(id);
            server.feed(ClientClosed{id});
        }
        const std::string summary = server.word("wchs");
        QVERIFY(std::stoi(summary.substr(summary.rfind(':') + 1)) <= 1000);
    }

    void limitsWatchMemory() {
        ReplicaConfig config = standalone();
        config.traceLevel = trace::TraceLevel::Off;
        Server server(config);
        const ConnectionId greedy = server.client(10000);
        const ConnectionId light = server.client(10000);
        int asked = 0;
        while (!server.closed(greedy) && ++asked < 200) {
            server.sendRequest(greedy, 1,
                               codec::ExistsRequest{"/" + std::to_string(asked) + std::string(1'000'000, 'x'), true});
            server.sendRequest(light, 1, codec::ExistsRequest{"/" + std::to_string(asked), true});
        }
        QVERIFY(asked > 100);
        QVERIFY(server.closed(greedy));
        QVERIFY(!server.closed(light));
    }

    void timeSlicesContainerScan() {
        SlicedServer server;
        server.sendRequest(server.other, 2, SlicedServer::creates(2000, tree::CreateMode::Container));
        server.drainDeferredWork();
        server.sendRequest(
            server.greedy, 1,
            tree::MultiRequest{{tree::CreateRequest{"/999/a", {}, *tree::openAcl()}, tree::DeleteRequest{"/999/a"}}});
        server.feed(zab::Input{zab::TimerFired{TimerKind::ContainerTick}});
        QVERIFY(server.replica().tree().find("/999"));
        QVERIFY(server.drainDeferredWork() > 10);
        QVERIFY(!server.replica().tree().find("/999"));
        QVERIFY(server.replica().tree().find("/998"));
    }

    void timeSlicesSessionExpiry() {
        SlicedServer server;
        for (int i = 0; i < 2000; ++i)
            server.client(10000);
        server.passTo(12s);
        QVERIFY(server.replica().tree().sessions().size() > 1000);
        QVERIFY(server.replica().hasDeferredWork());
        server.drainDeferredWork();
        QCOMPARE(server.replica().tree().sessions().size(), 0U);
    }

    void batchesEventsOfLongWriteBeforeResponse() {
        SlicedServer server;
        server.sendRequest(server.greedy, 1, codec::AddWatchRequest{"/", 1});
        const std::size_t before = server.sends();
        server.sendRequest(server.greedy, 2, SlicedServer::creates(2000));
        server.drainDeferredWork();
        server.runSlice(server.greedy);
        QCOMPARE(server.sends(), before + 2);
        QCOMPARE(server.responseCount(server.greedy), 2002U);
        QCOMPARE(server.responses(server.greedy).back().xid, 2);
    }

    void limitsEventsPerStep_data() {
        QTest::addColumn<int>("nameSize");
        QTest::addColumn<int>("watchers");
        QTest::addColumn<int>("changes");
        QTest::addColumn<bool>("closed");
        QTest::newRow("short names") << 1 << 100 << 5000 << true;
        QTest::newRow("long names") << 16'000 << 50 << 100 << true;
        QTest::newRow("many watchers with few events each") << 16'000 << 300 << 10 << false;
    }
    /// A single disk completion commits all changes. A client whose only event is among the last still receives it.
    void limitsEventsPerStep() {
        QFETCH(int, nameSize);
        QFETCH(int, watchers);
        QFETCH(int, changes);
        ReplicaConfig config = standalone();
        config.traceLevel = trace::TraceLevel::Off;
        Server server(config);
        const ConnectionId writer = server.client(10000);
        const std::string path = "/" + std::string(static_cast<std::size_t>(nameSize), 'x');
        server.sendRequest(writer, 1, tree::CreateRequest{path, {}, *tree::openAcl()});
        server.sendRequest(writer, 2, codec::AddWatchRequest{"/", 0});
        ConnectionId watcher;
        for (int i = 0; i < watchers; ++i)
            server.sendRequest(watcher = server.client(10000), 1, codec::AddWatchRequest{path, 0});
        server.holdDisk(true);
        for (int i = 0; i < changes; ++i)
            server.sendRequest(writer, 3 + i, tree::SetDataRequest{path, {}});
        server.sendRequest(writer, 3 + changes, tree::SetDataRequest{"/", {}});
        server.holdDisk(false);
        QTEST(server.closed(watcher), "closed");
        QVERIFY(!server.closed(writer));
    }

    /// A learner forwards all of a client's identities with each write, and the leader rejects oversized packets.
    void limitsIdentitiesPerClient() {
        SlicedServer server;
        const auto authenticate = [&server](std::size_t size, char name) {
            server.sendRequest(server.greedy, codec::XidAuth,
                               codec::AuthRequest{0, "digest", tree::Data(std::string(size, name) + ":secret")});
            server.runSlice(server.greedy);
        };
        authenticate(30'000, 'a');
        authenticate(30'000, 'b');
        QVERIFY(!server.closed(server.greedy));

        authenticate(30'000, 'c');
        QVERIFY(server.closed(server.greedy));
        QVERIFY(server.responses(server.greedy).back().error == tree::ErrorCode::AuthFailed);
    }
};

QTEST_APPLESS_MAIN(TestWorkBudget)

}  // namespace tst_work_budget

#include "tst_work_budget.moc"
