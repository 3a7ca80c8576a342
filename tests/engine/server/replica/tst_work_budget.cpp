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
struct Fixture {
    Server server;
    ConnectionId greedy;
    ConnectionId other;

    explicit Fixture(std::size_t maxFrame = codec::MaxRequestFrameBytes)
        : server([maxFrame] {
              ReplicaConfig config = standalone();
              config.sliceBudget = Budget;
              config.maxFrameBytes = maxFrame;
              return config;
          }()),
          greedy(server.client(10000)),
          other(server.client(10000)) {
        server.sendRequest(other, 1,
                           tree::CreateRequest{"/large", tree::Data(std::string(Large, 'x')), *tree::openAcl()});
        runSlice(other);
    }

    void runSlice(ConnectionId client) { server.feed(ClientSlice{client}); }
    /// Runs all deferred work and returns the number of time slices used.
    int drainDeferredWork() {
        int slices = 0;
        for (; server.replica().hasDeferredWork(); ++slices)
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
    void sendRequest(int count, const codec::Request& request) {
        std::string packet;
        for (int xid = 1; xid <= count; ++xid)
            packet += codec::encodeRequest(xid, request);
        server.send(greedy, packet);
    }
    /// Returns the headers of all responses that the client has received.
    std::vector<codec::ReplyHeader> responses(ConnectionId client) {
        codec::FrameReader frames(codec::MaxReplyFrameBytes);
        frames.feed(server.received(client));
        frames.next();  // the connect response
        std::vector<codec::ReplyHeader> out;
        while (const auto payload = frames.next())
            out.push_back(codec::decodeReplyHeader(*payload).value());
        return out;
    }
    std::size_t responseCount(ConnectionId client) { return responses(client).size(); }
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
        Fixture t;
        t.sendRequest(50, codec::GetDataRequest{"/large"});
        QCOMPARE(t.responseCount(t.greedy), std::size_t{1});
        QCOMPARE(t.server.replica().yieldedConnections(), std::vector<ConnectionId>{t.greedy});
        t.server.sendRequest(t.other, 2, codec::ExistsRequest{"/large"});
        QCOMPARE(t.responseCount(t.other), std::size_t{2});
        for (std::size_t slice = 2; slice <= 50; ++slice) {
            t.runSlice(t.greedy);
            QCOMPARE(t.responseCount(t.greedy), slice);
        }
        std::int32_t xid = 0;
        for (const codec::ReplyHeader& each : t.responses(t.greedy))
            QCOMPARE(each.xid, ++xid);
    }

    void smallRequestsCountAsWork() {
        Fixture t;
        t.sendRequest(1000, codec::ExistsRequest{"/"});
        const std::size_t first = t.responseCount(t.greedy);
        QVERIFY2(first > 10 && first <= Budget / 512, qPrintable(QString::number(first)));
    }

    void visitingZnodesCountsAsWork() {
        Fixture t;
        t.server.sendRequest(t.other, 2, Fixture::creates(2000));
        t.drainDeferredWork();
        t.sendRequest(10, codec::GetChildrenRequest{"/"});
        QCOMPARE(t.responseCount(t.greedy), std::size_t{1});
    }

    /// Completing a write unblocks the reads queued behind it, but only within their client's time slice.
    void readsBehindWriteWaitForTimeSlice() {
        Fixture t;
        t.server.holdDisk(true);
        std::string packet = codec::encodeRequest(1, tree::SetDataRequest{"/", tree::Data("x")});
        for (int xid = 2; xid <= 40; ++xid)
            packet += codec::encodeRequest(xid, codec::GetDataRequest{"/large"});
        t.server.send(t.greedy, packet);
        QCOMPARE(t.responseCount(t.greedy), std::size_t{0});
        t.server.holdDisk(false);
        QCOMPARE(t.responseCount(t.greedy), std::size_t{2});
        t.server.sendRequest(t.other, 2, tree::SetDataRequest{"/", tree::Data("y")});
        QCOMPARE(t.responseCount(t.greedy), std::size_t{2});
        t.runSlice(t.greedy);
        QCOMPARE(t.responseCount(t.greedy), std::size_t{3});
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
        Fixture t(Large + 512);
        const std::vector<codec::MultiReadRequest::Part> parts(static_cast<std::size_t>(times),
                                                               codec::GetDataRequest{"/large"});
        t.sendRequest(1, codec::MultiReadRequest{parts});
        QCOMPARE(t.responseCount(t.greedy), std::size_t{1});
        QCOMPARE(static_cast<int>(t.responses(t.greedy).front().error), error);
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
        Fixture t(Large + 512);
        const auto ephemeral = static_cast<std::int32_t>(tree::CreateMode::Ephemeral);
        t.server.sendRequest(t.other, 2, tree::DeleteRequest{"/large"});
        for (int i = 0; i < children; ++i) {
            const std::string path = "/" + std::to_string(100 + i) + std::string(16'000, 'x');
            t.server.sendRequest(t.greedy, 100 + i, tree::CreateRequest{path, {}, *tree::openAcl(), ephemeral});
            t.runSlice(t.greedy);
        }
        const std::vector<codec::Request> lists{codec::GetChildrenRequest{"/"}, codec::GetEphemeralsRequest{"/"},
                                                codec::MultiReadRequest{{codec::GetChildrenRequest{"/"}}}};
        for (const codec::Request& each : lists) {
            t.server.sendRequest(t.greedy, 1, each);
            t.runSlice(t.greedy);
            QCOMPARE(static_cast<int>(t.responses(t.greedy).back().error), error);
        }
    }

    void rejectsResponseWithTooManyShortNames() {
        Fixture t(Large + 512);
        t.server.sendRequest(t.other, 2, Fixture::creates(1000));
        t.drainDeferredWork();
        t.sendRequest(1, codec::MultiReadRequest{{100, codec::GetChildrenRequest{"/"}}});
        QVERIFY(t.responses(t.greedy).back().error == tree::ErrorCode::MarshallingError);
    }

    void doesNotVisitFilteredEphemerals() {
        Fixture t;
        const auto ephemeral = static_cast<std::int32_t>(tree::CreateMode::Ephemeral);
        for (char name = 'a'; name < 'f'; ++name)
            t.server.sendRequest(t.greedy, 1,
                                 tree::CreateRequest{"/" + std::string(16'000, name), {}, *tree::openAcl(), ephemeral});
        t.sendRequest(10, codec::GetEphemeralsRequest{"/none"});
        QCOMPARE(t.responseCount(t.greedy), std::size_t{5 + 10});
    }

    void chargesWritesByExpandedSize() {
        const std::vector<tree::Acl> mine{{31, "auth", ""}};
        const tree::MultiRequest creates{{tree::CreateRequest{"/a", {}, mine}, tree::CreateRequest{"/b", {}, mine},
                                          tree::CreateRequest{"/c", {}, mine}}};
        for (const codec::Request& write :
             std::vector<codec::Request>{creates, tree::SetAclRequest{"/", {3, mine.front()}},
                                         tree::CreateRequest{tree::quotaStatsPath("/"), {}, *tree::openAcl()}}) {
            Fixture t;
            t.server.sendRequest(t.greedy, codec::XidAuth,
                                 codec::AuthRequest{0, "digest", tree::Data(std::string(20'000, 'u') + ":secret")});
            t.server.holdDisk(true);
            t.sendRequest(10, write);
            const Replica& replica = t.server.replica();
            QCOMPARE(replica.outstandingRequestCount(), std::size_t{1});
            QVERIFY(replica.outstandingBytes() > Budget);
            t.drainDeferredWork();
            t.server.holdDisk(false);
            QCOMPARE(replica.outstandingBytes(), std::size_t{0});
            t.server.holdDisk(true);
            t.runSlice(t.greedy);
            t.server.feed(ClientClosed{t.greedy});
            QCOMPARE(replica.outstandingBytes(), std::size_t{0});
        }
    }

    /// Large writes in flight are limited to 8 MB in total.
    void largeWritesWaitForCapacityInOrder() {
        Fixture t;
        std::vector<ConnectionId> backlog;
        for (int i = 0; i < 30; ++i)
            backlog.push_back(t.server.client(10000));
        t.server.holdDisk(true);
        for (const ConnectionId id : backlog)
            t.server.sendRequest(id, static_cast<std::int32_t>(id.value),
                                 tree::SetDataRequest{"/", tree::Data(std::string(1'000'000, 'x'))});
        t.server.sendRequest(t.other, 2, tree::SetDataRequest{"/", {}});
        t.sendRequest(1, codec::ExistsRequest{std::string(100'000, '/')});
        t.runSlice(t.greedy);
        QCOMPARE(t.responseCount(t.greedy), std::size_t{1});
        QCOMPARE(t.server.replica().outstandingRequestCount(), std::size_t{9 + 1});
        QVERIFY(!t.server.replica().hasDeferredWork() && t.server.replica().awaitsDeferredWork(backlog.back()));
        t.server.feed(ClientClosed{backlog[20]});
        const std::size_t first = t.server.logged().size();
        t.server.holdDisk(false);
        QCOMPARE(t.drainDeferredWork(), 20);
        QVERIFY(std::is_sorted(t.server.logged().begin() + static_cast<std::ptrdiff_t>(first), t.server.logged().end(),
                               [](const auto& a, const auto& b) { return a->cxid < b->cxid; }));
        QCOMPARE(t.responseCount(backlog.back()), std::size_t{1});
    }

    /// The write is validated, applied to the leader's speculative tree, and pre-applied before its commit.
    void longWriteIsTimeSlicedAndAtomic() {
        Fixture t;
        t.server.holdDisk(true);
        t.sendRequest(1, Fixture::creates(2560));
        QVERIFY(t.server.replica().areWritesDelayed() && !t.server.replica().isPreparingCommit());
        int slices = 0;
        for (; t.server.replica().hasDeferredWork(); ++slices) {
            t.server.sendRequest(t.other, 2, codec::ExistsRequest{"/0"});
            QVERIFY(t.responses(t.other).back().error == tree::ErrorCode::NoNode);
            t.runSlice({});
        }
        QCOMPARE(slices, 30);
        QCOMPARE(t.responseCount(t.greedy), std::size_t{0});
        t.server.holdDisk(false);
        QCOMPARE(t.responseCount(t.greedy), std::size_t{1});
        QVERIFY(t.server.replica().tree().find("/2559"));
    }

    void timeSlicesClosingSessionWithManyEphemerals() {
        Fixture t;
        const std::size_t before = t.server.replica().tree().size();
        t.sendRequest(1, Fixture::creates(2560, tree::CreateMode::Ephemeral));
        t.drainDeferredWork();
        t.runSlice(t.greedy);
        t.server.holdDisk(true);
        t.sendRequest(1, tree::CloseSessionRequest{});
        QVERIFY(t.drainDeferredWork() >= 20);
        QCOMPARE(t.server.replica().tree().size(), before + 2560);
        t.server.holdDisk(false);
        QCOMPARE(t.server.replica().tree().size(), before);
    }

    /// A time slice covers 256 changes, and a 16,000-byte path counts as 126.
    void longPathsCountAsMoreWork() {
        Fixture t;
        const std::size_t before = t.server.replica().tree().size();
        const auto ephemeral = static_cast<std::int32_t>(tree::CreateMode::EphemeralSequential);
        for (int i = 0; i < 5; ++i) {
            t.sendRequest(
                1, tree::MultiRequest{
                       {30, tree::CreateRequest{"/" + std::string(16'000, 'x'), {}, *tree::openAcl(), ephemeral}}});
            t.runSlice(t.greedy);
            QVERIFY(t.drainDeferredWork() >= 2 * 10);
            t.runSlice(t.greedy);
        }
        t.sendRequest(1, tree::CloseSessionRequest{});
        QVERIFY(t.drainDeferredWork() >= 50);
        QCOMPARE(t.server.replica().tree().size(), before);
    }

    void timeSlicesQuotaUsageCount() {
        Fixture t;
        t.server.sendRequest(t.other, 2, Fixture::creates(18'000));
        t.runSlice(t.other);
        t.drainDeferredWork();
        t.server.holdDisk(true);
        t.sendRequest(1, tree::CreateRequest{tree::quotaStatsPath("/"), {}, *tree::openAcl()});
        t.runSlice(t.greedy);
        QVERIFY(t.drainDeferredWork() >= 1 + 2 * 3);
        t.server.holdDisk(false);
        const tree::Tree& tree = t.server.replica().tree();
        QCOMPARE(tree.quotaUsage("/").znodeCount, static_cast<std::int64_t>(tree.size()));
    }

    void observerTimeSlicesLongTransaction() {
        Ensemble e(3, 1024, 1);
        const NodeId observer{4};
        const ConnectionId greedy = e.client(observer);
        const std::size_t before = e.at(observer).tree().size();
        const auto verifyTimeSliced = [&](const codec::Request& write, std::size_t sizeUntilThen) {
            e.sendRequest(greedy, 1, write);
            while (e.runDeferredWork(e.leader())) {
            }
            int slices = 0;
            for (; e.at(observer).tree().size() == sizeUntilThen && e.at(observer).isPreparingCommit(); ++slices)
                e.runDeferredWork(observer);
            QVERIFY(slices >= 10);
            QCOMPARE(e.at(observer).tree().digest(), e.at(e.leader()).tree().digest());
        };
        verifyTimeSliced(sequentials(40, true), before);
        verifyTimeSliced(tree::CloseSessionRequest{}, before + 40);
        QCOMPARE(e.responses(greedy).size(), std::size_t{2});
    }

    void noPacketOvertakesALongTransactionAtAnObserver() {
        Ensemble e(3, 1024, 1);
        const ConnectionId reader = e.client(NodeId{4});
        e.sendRequest(e.client(e.leader()), 1, sequentials(40, false));
        while (e.runDeferredWork(e.leader())) {
        }
        e.sendRequest(reader, 1, codec::SyncRequest{"/"});
        QCOMPARE(e.responses(reader).size(), std::size_t{1});
        QCOMPARE(e.at(NodeId{4}).tree().digest(), e.at(e.leader()).tree().digest());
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
        Fixture t;
        const std::size_t before = t.server.logged().size();
        t.sendRequest(1, Fixture::creates(2000));
        if (what == 0) t.server.sendRequest(t.other, 2, tree::CreateRequest{"/0", {}, *tree::openAcl()});
        if (what == 1) t.server.sendRequest(t.other, 2, codec::SyncRequest{"/"});
        if (what == 2) t.server.feed(ExpireSession{t.server.logged().front()->session});
        if (what == 3) t.server.feed(zab::Input{zab::TimerFired{TimerKind::ContainerTick}});
        QCOMPARE(t.responseCount(t.other), std::size_t{1});
        t.drainDeferredWork();
        QVERIFY(std::holds_alternative<tree::MultiTxn>(t.server.logged().at(before)->body));
        QVERIFY(what != 0 || t.responses(t.other).back().error == tree::ErrorCode::NodeExists);
        QCOMPARE(t.responseCount(t.other), std::size_t{what < 2 ? 2U : 1U});
    }

    /// A time slice covers four changes. Deferred work runs in random order, interleaved with commits and link
    /// failures.
    void timeSlicedEnsembleMatchesItsLog() {
        for (std::uint64_t seed = 1; seed <= 100; ++seed) {
            Rng random(seed);
            Ensemble e(3, 1024, 1);
            const auto anyNode = [&] { return NodeId{static_cast<std::uint8_t>(1 + random.uniformBelow(4))}; };
            std::vector<ConnectionId> clients{e.client(e.leader())};
            for (std::int32_t xid = 1; xid <= 150; ++xid) {
                const ConnectionId who = clients[random.uniformBelow(clients.size())];
                const std::uint64_t what = random.uniformBelow(20);
                if (what < 2) clients.push_back(e.client(anyNode(), what == 0 ? SessionId{} : e.session(who)));
                if (what == 2) e.sendRequest(who, xid, tree::CloseSessionRequest{});
                if (what == 3) e.sendRequest(who, xid, codec::SyncRequest{"/"});
                if (what == 4) e.hold(NodeId{1}, e.leader()), e.hold(NodeId{2}, e.leader());
                if (what == 5 || what == 6) e.release();
                if (what == 7 && random.withProbability(1, 3))
                    e.release(), e.breakLink(random.withProbability(1, 2) ? NodeId{1} : NodeId{4});
                if (what >= 8 && what < 12)
                    e.sendRequest(who, xid, sequentials(random.uniformBelow(20), random.withProbability(1, 2)));
                if (what >= 12) e.runDeferredWork(anyNode());
            }
            e.release();
            while (e.runDeferredWork(NodeId{1}) || e.runDeferredWork(NodeId{2}) || e.runDeferredWork(NodeId{3}) ||
                   e.runDeferredWork(NodeId{4})) {
            }
            const zab::History& history = e.at(e.leader()).peer().core().history();
            tree::Tree plain = history.baseSnapshot().tree;
            for (std::size_t i = 0; i < history.log().size(); ++i) {
                const tree::Txn& txn = *history.log()[i];
                for (const tree::ApplyOutcome& part : plain.apply(txn).partOutcomes)
                    QVERIFY(part.code == tree::ErrorCode::Ok);
                QVERIFY(txn.treeDigest == 0 || txn.treeDigest == plain.digest());
            }
            for (const NodeId node : {NodeId{1}, NodeId{2}, NodeId{3}, NodeId{4}}) {
                QCOMPARE(e.at(node).tree().digest(), plain.digest());
                QCOMPARE(e.at(node).outstandingRequestCount(), std::size_t{0});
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
        Fixture t;
        t.server.holdDisk(true);
        t.server.sendRequest(t.greedy, 1, tree::SetDataRequest{"/", tree::Data("x")});
        for (int i = 0; i < reads; ++i)
            t.server.sendRequest(t.greedy, 2, codec::GetDataRequest{"/large"});
        t.server.sendRequest(t.greedy, 3, tree::DeleteRequest{"/large"});
        t.server.sendRequest(t.greedy, 4, codec::SyncRequest{"/"});
        t.server.holdDisk(false);
        QVERIFY(t.responseCount(t.greedy) < 10);
        for (int i = 0; i < reads; ++i)
            t.runSlice(t.greedy);
        QCOMPARE(t.responseCount(t.greedy), static_cast<std::size_t>(reads + 3));
        for (const codec::ReplyHeader& each : t.responses(t.greedy))
            QVERIFY(each.error == tree::ErrorCode::Ok);
    }

    void closesConnectionIfReadsBeforeWriteGrowTooLarge() {
        Fixture t;
        t.server.holdDisk(true);
        t.server.sendRequest(t.greedy, 1, tree::SetDataRequest{"/", tree::Data(std::string(1'000'000, 'x'))});
        t.runSlice(t.greedy);
        for (int i = 0; i < 500; ++i)
            t.server.sendRequest(t.greedy, 2, codec::GetDataRequest{"/"});
        t.server.sendRequest(t.greedy, 3, tree::DeleteRequest{"/large"});
        t.server.holdDisk(false);
        QVERIFY(t.server.closed(t.greedy));
        QVERIFY(t.responseCount(t.greedy) < 20);
    }

    /// The sync completes before the reads get their time slices.
    void timeSlicedReadsBeforeSyncKeepZxidsMonotonic() {
        Fixture t;
        t.server.holdDisk(true);
        t.server.sendRequest(t.greedy, 1, tree::SetDataRequest{"/", tree::Data("x")});
        for (int i = 0; i < 4; ++i)
            t.server.sendRequest(t.greedy, 2, codec::GetDataRequest{"/large"});
        t.server.sendRequest(t.greedy, 3, codec::SyncRequest{"/"});
        t.server.holdDisk(false);
        QCOMPARE(t.responseCount(t.greedy), std::size_t{2});
        t.server.sendRequest(t.other, 2, tree::SetDataRequest{"/", {}});
        for (int i = 0; i < 4; ++i)
            t.runSlice(t.greedy);
        const auto responses = t.responses(t.greedy);
        QCOMPARE(responses.back().xid, 3);
        QVERIFY(std::ranges::is_sorted(responses, {}, &codec::ReplyHeader::zxid));
    }

    void largeSyncsDoNotCountTowardWriteLimit() {
        Fixture t;
        for (int i = 0; i < 10; ++i) {
            const ConnectionId stalled = t.server.client(10000);
            t.server.holdDisk(true);
            t.server.sendRequest(stalled, 1, tree::SetDataRequest{"/", {}});
            for (int read = 0; read < 3; ++read)
                t.server.sendRequest(stalled, 2, codec::GetDataRequest{"/large"});
            t.server.sendRequest(stalled, 3, codec::SyncRequest{std::string(1'000'000, '/')});
            t.server.holdDisk(false);
        }
        t.server.sendRequest(t.other, 2, tree::SetDataRequest{"/", tree::Data(std::string(Large, 'x'))});
        QCOMPARE(t.responseCount(t.other), std::size_t{2});
    }

    void reestimatesReadsThatGrowWhileWriteIsHeld() {
        Fixture t;
        t.server.holdDisk(true);
        t.server.sendRequest(t.greedy, 1, tree::SetDataRequest{"/", {}});
        for (int i = 0; i < 8; ++i)
            t.server.sendRequest(t.greedy, 2, codec::GetDataRequest{"/large"});
        t.server.sendRequest(t.greedy, 3, tree::SetDataRequest{"/", {}});
        for (int i = 0; i < 20; ++i)
            t.server.sendRequest(t.greedy, 4, codec::GetDataRequest{"/zookeeper"});
        t.server.sendRequest(t.greedy, 5, tree::SetDataRequest{"/", {}});
        t.server.holdDisk(false);
        t.server.sendRequest(t.other, 2, tree::SetDataRequest{"/zookeeper", tree::Data(std::string(1'000'000, 'x'))});
        for (int i = 0; i < 40; ++i)
            t.runSlice(t.greedy);
        QCOMPARE(t.responseCount(t.greedy), std::size_t{31});
    }

    /// A 1 KB budget allows 128 KB of such writes.
    void limitsWritesLeftByClosedConnections() {
        Ensemble e(3, 1024);
        const NodeId follower{1};
        std::vector<ConnectionId> clients;
        for (int i = 0; i < 4; ++i)
            clients.push_back(e.client(follower));
        e.create(clients[3], 1, "/known");
        e.hold(follower, e.leader());
        for (const ConnectionId id : {clients[0], clients[1]}) {
            e.sendRequest(id, 1, tree::SetDataRequest{"/", tree::Data(std::string(100'000, 'x'))});
            e.disconnect(id);
        }
        e.create(clients[2], 1, "/new");
        e.create(clients[3], 2, "/small");
        QVERIFY(e.at(follower).awaitsDeferredWork(clients[2]) && !e.at(follower).awaitsDeferredWork(clients[3]));
        QVERIFY(!e.at(follower).hasDeferredWork());
        e.release();
        while (e.runDeferredWork(follower) || e.runDeferredWork(e.leader())) {
        }
        QCOMPARE(e.responses(clients[2]), std::vector<std::string>{"1 0 /new"});
    }

    void shortWriteWaitsForAtMostOneLongWrite() {
        Ensemble e(3, 1024);
        const ConnectionId greedy = e.client(e.leader());
        const ConnectionId other = e.client(NodeId{1});
        for (std::int32_t xid = 1; xid <= 5; ++xid)
            e.sendRequest(greedy, xid, sequentials(20, false));
        e.create(other, 1, "/short");
        e.create(greedy, 6, "/own");
        while (e.runDeferredWork(e.leader())) {
        }
        const tree::Tree& tree = e.at(e.leader()).tree();
        QVERIFY(tree.find("/n0000000021")->czxid > tree.find("/short")->czxid);
        QVERIFY(tree.find("/n0000000100")->czxid < tree.find("/own")->czxid);
    }

    void dropsQueuedWritesOfDisconnectedClient() {
        Ensemble e(3, 1024);
        const ConnectionId greedy = e.client(e.leader());
        const std::size_t before = e.at(e.leader()).tree().size();
        for (std::int32_t xid = 1; xid <= 5; ++xid)
            e.sendRequest(greedy, xid, sequentials(20, false));
        e.disconnect(greedy);
        while (e.runDeferredWork(e.leader())) {
        }
        QCOMPARE(e.at(e.leader()).tree().size(), before + 20);
    }

    /// The client first tried a follower, whose REVALIDATE is still queued.
    void sessionMovedToLeaderStaysThere() {
        Ensemble e(3, 1024);
        const ConnectionId greedy = e.client(e.leader());
        const SessionId session = e.session(e.client(NodeId{2}));
        e.sendRequest(greedy, 1, sequentials(20, false));
        e.create(e.client(NodeId{1}, session), 1, "/old");
        const ConnectionId last = e.client(e.leader(), session);
        e.create(last, 1, "/new");
        while (e.runDeferredWork(e.leader())) {
        }
        QCOMPARE(e.responses(last), std::vector<std::string>{"1 0 /new"});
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
                Ensemble e(3);
                const ConnectionId stale = e.client(old);
                const ConnectionId current = e.client(NodeId{1}, e.session(stale));
                e.hold(NodeId{1}, e.leader());
                e.hold(NodeId{2}, e.leader());
                e.sendRequest(current, 1, currentWrite);
                e.releaseOne(NodeId{1}, e.leader());
                e.sendRequest(stale, 1, staleWrite);
                e.release();
                QCOMPARE(e.responses(current).size(), std::size_t{1});
                QVERIFY(e.responses(current).front().starts_with("1 0"));
                QVERIFY(e.responses(stale).empty() && e.closed(stale));
            }
        }
    }

    void dropsQueuedRequestWithItsConnection() {
        Ensemble e(3, 1024);
        const ConnectionId atLeader = e.client(e.leader());
        const ConnectionId atFollower = e.client(NodeId{1});
        e.sendRequest(atLeader, 1, sequentials(20, false));
        e.create(atFollower, 1, "/late");
        e.breakLink(NodeId{1});
        while (e.runDeferredWork(e.leader())) {
        }
        QCOMPARE(e.at(e.leader()).outstandingRequestCount(), std::size_t{0});
        QVERIFY(!e.at(e.leader()).tree().find("/late"));
    }

    /// A znode that changes before its watch is restored still triggers the watch.
    void timeSlicesRestoringAndFreeingWatches() {
        Fixture t;
        codec::SetWatchesRequest all;
        for (int i = 0; i < 5000; ++i)
            all.existWatches.push_back("/" + std::to_string(i));
        t.sendRequest(1, all);
        t.server.sendRequest(t.other, 2, tree::CreateRequest{"/4999", {}, *tree::openAcl()});
        int slices = 0;
        for (; t.responseCount(t.greedy) < 2; ++slices)
            t.runSlice(t.greedy);
        QVERIFY(slices > 20);
        QCOMPARE(t.responses(t.greedy).front().xid, -1);
        QCOMPARE(t.server.word("wchs"), std::string("1 connections watching 4999 paths\nTotal watches:4999\n"));
        t.server.feed(ClientClosed{t.greedy});
        QVERIFY(t.drainDeferredWork() > 20);
        QCOMPARE(t.server.word("wchs"), std::string("0 connections watching 0 paths\nTotal watches:0\n"));
    }

    /// Deferred work never runs in this test.
    void watchesOfShortLivedClientsDoNotAccumulate() {
        Fixture t;
        codec::SetWatchesRequest all;
        for (int i = 0; i < 1000; ++i)
            all.existWatches.push_back("/" + std::to_string(i));
        for (int i = 0; i < 20; ++i) {
            const ConnectionId id = t.server.client(10000);
            t.server.sendRequest(id, 1, all);
            while (t.responseCount(id) == 0)
                t.runSlice(id);
            t.server.feed(ClientClosed{id});
        }
        const std::string summary = t.server.word("wchs");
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
        QVERIFY(asked > 100 && server.closed(greedy) && !server.closed(light));
    }

    void timeSlicesContainerScan() {
        Fixture t;
        t.server.sendRequest(t.other, 2, Fixture::creates(2000, tree::CreateMode::Container));
        t.drainDeferredWork();
        t.server.sendRequest(
            t.greedy, 1,
            tree::MultiRequest{{tree::CreateRequest{"/999/a", {}, *tree::openAcl()}, tree::DeleteRequest{"/999/a"}}});
        t.server.feed(zab::Input{zab::TimerFired{TimerKind::ContainerTick}});
        QVERIFY(t.server.replica().tree().find("/999"));
        QVERIFY(t.drainDeferredWork() > 10);
        QVERIFY(!t.server.replica().tree().find("/999"));
        QVERIFY(t.server.replica().tree().find("/998"));
    }

    void timeSlicesSessionExpiry() {
        Fixture t;
        for (int i = 0; i < 2000; ++i)
            t.server.client(10000);
        t.server.advanceTo(12000);
        QVERIFY(t.server.replica().tree().sessions().size() > 1000 && t.server.replica().hasDeferredWork());
        t.drainDeferredWork();
        QCOMPARE(t.server.replica().tree().sessions().size(), std::size_t{0});
    }

    void batchesEventsOfLongWriteBeforeResponse() {
        Fixture t;
        t.server.sendRequest(t.greedy, 1, codec::AddWatchRequest{"/", 1});
        const std::size_t before = t.server.sends();
        t.server.sendRequest(t.greedy, 2, Fixture::creates(2000));
        t.drainDeferredWork();
        t.runSlice(t.greedy);
        QCOMPARE(t.server.sends(), before + 2);
        QCOMPARE(t.responseCount(t.greedy), std::size_t{2002});
        QCOMPARE(t.responses(t.greedy).back().xid, 2);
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
        Fixture t;
        const auto authenticate = [&t](std::size_t size, char name) {
            t.server.sendRequest(t.greedy, codec::XidAuth,
                                 codec::AuthRequest{0, "digest", tree::Data(std::string(size, name) + ":secret")});
            t.runSlice(t.greedy);
        };
        authenticate(30'000, 'a');
        authenticate(30'000, 'b');
        QVERIFY(!t.server.closed(t.greedy));
        authenticate(30'000, 'c');
        QVERIFY(t.server.closed(t.greedy));
        QVERIFY(t.responses(t.greedy).back().error == tree::ErrorCode::AuthFailed);
    }
};

QTEST_APPLESS_MAIN(TestWorkBudget)

}  // namespace tst_work_budget

#include "tst_work_budget.moc"
