// Tests the limits on the work and memory that one client can consume in one step of a replica.
#include <QTest>
#include <array>

#include "engine/base/rng.h"
#include "tests/engine/server/replica/ensemble.h"
#include "tests/support/weighted_draw.h"

namespace tst_work_budget {

using namespace qs;
using namespace qs::replica;

namespace {

using Mode = tree::CreateMode;

/// The work in one time slice of a SlicedServer. One unit of work is the time needed to send one byte.
constexpr std::size_t Budget = 64 * 1024;
constexpr int ChangesPerSlice = Budget / WorkBudget::ChangeCost;
/// Once the large writes in flight exceed this size, further ones wait. See WorkBudget::exceedsBacklogLimit().
constexpr int MaxBacklogBytes = 128 * Budget;

constexpr std::size_t Large = 80 * 1024;  ///< The size of the znode /large in bytes, which exceeds the budget.
constexpr int Huge = 1'000'000;           ///< A size in bytes just below the default limit for a request.
constexpr int LongName = 16'000;          ///< A length just below tree::MaxPathBytes.

/// A limit for requests that just allows the creation of /large, and the limit for responses that follows from it. See
/// ReplicaConfig::maxResponseBytes().
constexpr std::size_t TightFrameBytes = Large + 512;
constexpr std::size_t TightResponseBytes = 16 * TightFrameBytes;

/// The ensembles have three voters, of which node 3 leads. Their time slices cover only four changes, so that a multi
/// of a few dozen operations is a long write.
constexpr int Voters = 3;
constexpr std::size_t TinyBudget = 4 * WorkBudget::ChangeCost;
constexpr NodeId Follower{1};
constexpr NodeId OtherFollower{2};
constexpr NodeId Leader{3};
constexpr NodeId Observer{4};

/// A time-sliced server with the znode /large and two clients. `other` has created the znode, so it starts with one
/// response.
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
          greedy(client()),
          other(client()) {
        sendRequest(other, 1, tree::CreateRequest{"/large", tree::Data(std::string(Large, 'x')), *tree::openAcl()});
        runSlice(other);
    }

    void runSlice(ConnectionId id) { feed(ClientSlice{id}); }
    void runSlices(ConnectionId id, int count) {
        for (int i = 0; i < count; ++i)
            runSlice(id);
    }
    /// Sends `count` identical requests in separate packets.
    void repeatRequest(ConnectionId id, std::int32_t xid, int count, const codec::Request& request) {
        for (int i = 0; i < count; ++i)
            sendRequest(id, xid, request);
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
    tree::ErrorCode lastError(ConnectionId id) { return responses(id).back().error; }
};

/// Returns a multi that creates the znodes /0, /1 and so on.
tree::MultiRequest creates(int count, Mode mode = Mode::Persistent) {
    tree::MultiRequest out;
    for (int i = 0; i < count; ++i)
        out.parts.emplace_back(openZnode("/" + std::to_string(i), mode));
    return out;
}

/// Returns a multi that creates sequential znodes with the prefix /n.
tree::MultiRequest sequentials(std::uint64_t count, Mode mode = Mode::PersistentSequential) {
    return {{count, openZnode("/n", mode)}};
}

/// Returns a request that restores watches on the missing znodes /0, /1 and so on.
codec::SetWatchesRequest existWatches(int count) {
    codec::SetWatchesRequest out;
    for (int i = 0; i < count; ++i)
        out.existWatches.push_back("/" + std::to_string(i));
    return out;
}

tree::SetDataRequest hugeWrite(const std::string& path) {
    return {path, tree::Data(std::string(Huge, 'x'))};
}

/// What arrives while a long write is in progress.
enum class Latecomer { Write, Sync, SessionExpiry, ContainerScan };

/// Performs one random action. A client that connects is added to `clients`.
void actRandomly(Ensemble& ensemble, std::vector<ConnectionId>& clients, std::int32_t xid, Rng& random) {
    enum Action { Connect, MoveSession, CloseSession, Sync, HoldAcks, Release, BreakLink, Write, RunSlice };
    const auto anyNode = [&] { return NodeId{static_cast<std::uint8_t>(1 + random.uniformBelow(Voters + 1))}; };
    const ConnectionId who = clients[random.uniformBelow(clients.size())];

    switch (test::draw<Action>(random, {{Connect, 1},
                                        {MoveSession, 1},
                                        {CloseSession, 1},
                                        {Sync, 1},
                                        {HoldAcks, 1},
                                        {Release, 2},
                                        {BreakLink, 1},
                                        {Write, 4},
                                        {RunSlice, 8}})) {
        case Connect:
            return clients.push_back(ensemble.client(anyNode()));
        case MoveSession:
            return clients.push_back(ensemble.client(anyNode(), ensemble.session(who)));
        case CloseSession:
            return ensemble.sendRequest(who, xid, tree::CloseSessionRequest{});
        case Sync:
            return ensemble.sendRequest(who, xid, codec::SyncRequest{"/"});
        case HoldAcks:
            ensemble.hold(Follower, Leader);
            return ensemble.hold(OtherFollower, Leader);
        case Release:
            return ensemble.release();
        case BreakLink:
            if (!random.withProbability(1, 3)) return;
            ensemble.release();
            return ensemble.breakLink(random.withProbability(1, 2) ? Follower : Observer);
        case Write: {
            const Mode mode = random.withProbability(1, 2) ? Mode::EphemeralSequential : Mode::PersistentSequential;
            return ensemble.sendRequest(who, xid, sequentials(random.uniformBelow(20), mode));
        }
        case RunSlice:
            ensemble.runDeferredWork(anyNode());
    }
}

}  // namespace

class TestWorkBudget : public QObject {
    Q_OBJECT

private slots:
    /// One response with /large uses up a time slice.
    void buildsLargeResponsesOneAtATime() {
        constexpr std::size_t Reads = 50;
        SlicedServer server;
        server.sendRequests(Reads, codec::GetDataRequest{"/large"});
        QCOMPARE(server.responseCount(server.greedy), 1U);
        QCOMPARE(server.replica().yieldedConnections(), std::vector<ConnectionId>{server.greedy});

        // The other client does not wait for the remaining reads.
        server.sendRequest(server.other, 2, codec::ExistsRequest{"/large"});
        QCOMPARE(server.responseCount(server.other), 2U);

        // Each further time slice yields one response, in the order of the requests.
        for (std::size_t slice = 2; slice <= Reads; ++slice) {
            server.runSlice(server.greedy);
            QCOMPARE(server.responseCount(server.greedy), slice);
        }
        std::int32_t xid = 0;
        for (const codec::ReplyHeader& each : server.responses(server.greedy))
            QCOMPARE(each.xid, ++xid);
    }

    void smallRequestsCountAsWork() {
        // What ClientConnections charges for a request, in addition to its size.
        constexpr std::size_t RequestCost = 512;
        SlicedServer server;
        server.sendRequests(1000, codec::ExistsRequest{"/"});

        const std::size_t inFirstSlice = server.responseCount(server.greedy);
        QCOMPARE_GT(inFirstSlice, 10U);
        QCOMPARE_LE(inFirstSlice, Budget / RequestCost);
    }

    /// The list of children is small in bytes, but visiting them (see ZnodeVisitCost) uses up a time slice.
    void visitingZnodesCountsAsWork() {
        SlicedServer server;
        server.sendRequest(server.other, 2, creates(2000));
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

        // The write and the first read complete.
        server.holdDisk(false);
        QCOMPARE(server.responseCount(server.greedy), 2U);

        // The commit of another client's write does not give the reads a time slice.
        server.sendRequest(server.other, 2, tree::SetDataRequest{"/", tree::Data("y")});
        QCOMPARE(server.responseCount(server.greedy), 2U);

        server.runSlice(server.greedy);
        QCOMPARE(server.responseCount(server.greedy), 3U);
    }

    void rejectsOversizedMultiRead_data() {
        constexpr std::size_t MaxReads = TightResponseBytes / Large;
        QTest::addColumn<std::size_t>("reads");
        QTest::addColumn<tree::ErrorCode>("error");
        QTest::newRow("at the limit") << MaxReads << tree::ErrorCode::Ok;
        QTest::newRow("over the limit") << MaxReads + 1 << tree::ErrorCode::MarshallingError;
    }
    void rejectsOversizedMultiRead() {
        QFETCH(std::size_t, reads);
        QFETCH(tree::ErrorCode, error);
        SlicedServer server(TightFrameBytes);
        server.sendRequests(1, codec::MultiReadRequest{{reads, codec::GetDataRequest{"/large"}}});
        QCOMPARE(server.responseCount(server.greedy), 1U);
        QVERIFY(server.lastError(server.greedy) == error);
    }

    void rejectsResponseWithTooManyLongNames_data() {
        constexpr int MaxNames = TightResponseBytes / LongName;
        QTest::addColumn<int>("children");
        QTest::addColumn<tree::ErrorCode>("error");
        QTest::newRow("at the limit") << MaxNames << tree::ErrorCode::Ok;
        QTest::newRow("over the limit") << MaxNames + 1 << tree::ErrorCode::MarshallingError;
    }
    /// The limit applies to each kind of request that lists names.
    void rejectsResponseWithTooManyLongNames() {
        QFETCH(int, children);
        QFETCH(tree::ErrorCode, error);
        SlicedServer server(TightFrameBytes);
        server.sendRequest(server.other, 2, tree::DeleteRequest{"/large"});
        for (int i = 0; i < children; ++i) {
            const std::string path = "/" + std::to_string(100 + i) + std::string(LongName, 'x');
            server.sendRequest(server.greedy, 100 + i, openZnode(path, Mode::Ephemeral));
            server.runSlice(server.greedy);
        }

        const std::vector<codec::Request> lists{codec::GetChildrenRequest{"/"}, codec::GetEphemeralsRequest{"/"},
                                                codec::MultiReadRequest{{codec::GetChildrenRequest{"/"}}}};
        for (const codec::Request& each : lists) {
            server.sendRequest(server.greedy, 1, each);
            server.runSlice(server.greedy);
            QVERIFY(server.lastError(server.greedy) == error);
        }
    }

    /// The 100,000 names would fit into the response, but a multiRead counts 64 extra bytes for each.
    void rejectsResponseWithTooManyShortNames() {
        SlicedServer server(TightFrameBytes);
        server.sendRequest(server.other, 2, creates(1000));
        server.drainDeferredWork();

        server.sendRequests(1, codec::MultiReadRequest{{100, codec::GetChildrenRequest{"/"}}});
        QVERIFY(server.lastError(server.greedy) == tree::ErrorCode::MarshallingError);
    }

    /// Visiting the long names would use up a time slice. All reads complete in one, because no name has their prefix.
    void doesNotVisitFilteredEphemerals() {
        constexpr int Ephemerals = 5;
        constexpr int Reads = 10;
        static_assert(Ephemerals * LongName > Budget);
        SlicedServer server;
        for (char letter = 'a'; letter < 'a' + Ephemerals; ++letter)
            server.sendRequest(server.greedy, 1, openZnode("/" + std::string(LongName, letter), Mode::Ephemeral));

        server.sendRequests(Reads, codec::GetEphemeralsRequest{"/none"});
        QCOMPARE(server.responseCount(server.greedy), std::size_t{Ephemerals + Reads});
    }

    /// These writes are small on the wire. However, an `auth` entry expands to the client's long user name, and a new
    /// quota needs a scan of its subtree. See tree::estimateExtraCost().
    void chargesWritesByExpandedSize() {
        const std::vector<tree::Acl> mine{{tree::AllPermissions, "auth", ""}};
        const tree::MultiRequest multi{{tree::CreateRequest{"/a", {}, mine}, tree::CreateRequest{"/b", {}, mine},
                                        tree::CreateRequest{"/c", {}, mine}}};
        for (const codec::Request& write : std::vector<codec::Request>{
                 multi, tree::SetAclRequest{"/", {3, mine.front()}}, openZnode(tree::quotaStatsPath("/"))}) {
            SlicedServer server;
            server.sendRequest(server.greedy, codec::XidAuth,
                               codec::AuthRequest{0, "digest", tree::Data(std::string(20'000, 'u') + ":secret")});

            // The first write alone exceeds the budget, so the others wait.
            server.holdDisk(true);
            server.sendRequests(10, write);
            const Replica& replica = server.replica();
            QCOMPARE(replica.outstandingRequestCount(), 1U);
            QVERIFY(replica.outstandingBytes() > Budget);

            // The charge ends when the write completes.
            server.drainDeferredWork();
            server.holdDisk(false);
            QCOMPARE(replica.outstandingBytes(), 0U);

            // It also ends when the connection closes.
            server.holdDisk(true);
            server.runSlice(server.greedy);
            server.feed(ClientClosed{server.greedy});
            QCOMPARE(replica.outstandingBytes(), 0U);
        }
    }

    /// Each client uses the ID of its connection as the xid, so that the log shows the order of admission.
    void largeWritesWaitForCapacityInOrder() {
        constexpr int Writers = 30;
        constexpr int Admitted = MaxBacklogBytes / Huge + 1;  // The last one crosses the limit.
        SlicedServer server;
        std::vector<ConnectionId> backlog;
        for (int i = 0; i < Writers; ++i)
            backlog.push_back(server.client());
        server.holdDisk(true);
        for (const ConnectionId id : backlog)
            server.sendRequest(id, static_cast<std::int32_t>(id.value), hugeWrite("/"));

        // A large read is not delayed, and a small write joins the writes in flight.
        server.sendRequest(server.other, 2, tree::SetDataRequest{"/", {}});
        server.sendRequests(1, codec::ExistsRequest{std::string(100'000, '/')});
        server.runSlice(server.greedy);
        QCOMPARE(server.responseCount(server.greedy), 1U);
        QCOMPARE(server.replica().outstandingRequestCount(), std::size_t{Admitted + 1});
        QVERIFY(!server.replica().hasDeferredWork());
        QVERIFY(server.replica().awaitsDeferredWork(backlog.back()));

        // One waiting client disconnects. Each of the others is admitted in a time slice of its own.
        server.feed(ClientClosed{backlog[Writers - 10]});
        const std::size_t first = server.logged().size();
        server.holdDisk(false);
        QCOMPARE(server.drainDeferredWork(), Writers - Admitted - 1);
        QVERIFY(std::is_sorted(server.logged().begin() + static_cast<std::ptrdiff_t>(first), server.logged().end(),
                               [](const auto& a, const auto& b) { return a->cxid < b->cxid; }));
        QCOMPARE(server.responseCount(backlog.back()), 1U);
    }

    /// The write is validated, applied to the leader's speculative tree, and pre-applied before its commit.
    void longWriteIsTimeSlicedAndAtomic() {
        constexpr int Passes = 3;
        constexpr int SlicesPerPass = 10;
        constexpr int Znodes = SlicesPerPass * ChangesPerSlice;
        SlicedServer server;
        server.holdDisk(true);
        server.sendRequests(1, creates(Znodes));
        QVERIFY(server.replica().areWritesDelayed());
        QVERIFY(!server.replica().isPreparingCommit());

        // Between the time slices, the other client is served and sees no part of the write.
        int slices = 0;
        for (; server.replica().hasDeferredWork(); ++slices) {
            server.sendRequest(server.other, 2, codec::ExistsRequest{"/0"});
            QVERIFY(server.lastError(server.other) == tree::ErrorCode::NoNode);
            server.runSlice({});
        }
        QCOMPARE(slices, Passes * SlicesPerPass);
        QCOMPARE(server.responseCount(server.greedy), 0U);

        server.holdDisk(false);
        QCOMPARE(server.responseCount(server.greedy), 1U);
        QVERIFY(server.replica().tree().find("/" + std::to_string(Znodes - 1)));
    }

    /// The deletions are applied to the leader's speculative tree, and pre-applied before their commit.
    void timeSlicesClosingSessionWithManyEphemerals() {
        constexpr int Passes = 2;
        constexpr int SlicesPerPass = 10;
        constexpr int Ephemerals = SlicesPerPass * ChangesPerSlice;
        SlicedServer server;
        const std::size_t before = server.replica().tree().size();
        server.sendRequests(1, creates(Ephemerals, Mode::Ephemeral));
        server.drainDeferredWork();
        server.runSlice(server.greedy);

        // No znode disappears before the commit.
        server.holdDisk(true);
        server.sendRequests(1, tree::CloseSessionRequest{});
        QVERIFY(server.drainDeferredWork() >= Passes * SlicesPerPass);
        QCOMPARE(server.replica().tree().size(), before + Ephemerals);

        server.holdDisk(false);
        QCOMPARE(server.replica().tree().size(), before);
    }

    /// A long name counts as 126 changes (see tree::changeCost()), so the third one uses up a time slice.
    void longPathsCountAsMoreWork() {
        constexpr int NamesPerSlice = 3;
        constexpr int NamesPerMulti = 30;
        constexpr int Multis = 5;
        SlicedServer server;
        const std::size_t before = server.replica().tree().size();
        const tree::CreateRequest create = openZnode("/" + std::string(LongName, 'x'), Mode::EphemeralSequential);

        // Each multi takes at least two passes: it is validated, and then applied.
        for (int i = 0; i < Multis; ++i) {
            server.sendRequests(1, tree::MultiRequest{{NamesPerMulti, create}});
            server.runSlice(server.greedy);
            QVERIFY(server.drainDeferredWork() >= 2 * NamesPerMulti / NamesPerSlice);
            server.runSlice(server.greedy);
        }

        server.sendRequests(1, tree::CloseSessionRequest{});
        QVERIFY(server.drainDeferredWork() >= Multis * NamesPerMulti / NamesPerSlice);
        QCOMPARE(server.replica().tree().size(), before);
    }

    /// A time slice counts about 7,500 znodes with short paths (see Tree::countUsages()). The usage is counted twice:
    /// in the speculative tree, and before the commit.
    void timeSlicesQuotaUsageCount() {
        constexpr int Znodes = 18'000;
        constexpr int SlicesToValidate = 1;
        constexpr int SlicesToCount = 3;
        SlicedServer server;
        server.sendRequest(server.other, 2, creates(Znodes));
        server.runSlice(server.other);
        server.drainDeferredWork();

        server.holdDisk(true);
        server.sendRequests(1, openZnode(tree::quotaStatsPath("/")));
        server.runSlice(server.greedy);
        QVERIFY(server.drainDeferredWork() >= SlicesToValidate + 2 * SlicesToCount);

        server.holdDisk(false);
        const tree::Tree& tree = server.replica().tree();
        QCOMPARE(tree.quotaUsage("/").znodeCount, static_cast<std::int64_t>(tree.size()));
    }

    /// An observer receives a transaction that is already committed. Its tree still changes only after the last time
    /// slice.
    void observerTimeSlicesLongTransaction() {
        constexpr int SlicesPerWrite = 10;
        constexpr std::size_t Ephemerals = SlicesPerWrite * TinyBudget / WorkBudget::ChangeCost;
        Ensemble ensemble(Voters, TinyBudget, /*observers=*/1);
        const ConnectionId greedy = ensemble.client(Observer);
        const std::size_t before = ensemble.at(Observer).tree().size();

        const auto verifyTimeSliced = [&](const codec::Request& write, std::size_t sizeUntilThen) {
            ensemble.sendRequest(greedy, 1, write);
            ensemble.drainDeferredWork({Leader});

            int slices = 0;
            for (; ensemble.at(Observer).tree().size() == sizeUntilThen && ensemble.at(Observer).isPreparingCommit();
                 ++slices)
                ensemble.runDeferredWork(Observer);
            QVERIFY(slices >= SlicesPerWrite);
            QCOMPARE(ensemble.at(Observer).tree().digest(), ensemble.at(Leader).tree().digest());
        };

        verifyTimeSliced(sequentials(Ephemerals, Mode::EphemeralSequential), before);
        verifyTimeSliced(tree::CloseSessionRequest{}, before + Ephemerals);
        QCOMPARE(ensemble.responses(greedy).size(), 2U);
    }

    void noPacketOvertakesALongTransactionAtAnObserver() {
        Ensemble ensemble(Voters, TinyBudget, /*observers=*/1);
        const ConnectionId reader = ensemble.client(Observer);
        ensemble.sendRequest(ensemble.client(Leader), 1, sequentials(40));
        ensemble.drainDeferredWork({Leader});

        // The observer has had no time slice. The leader's answer to the sync makes it finish the transaction.
        ensemble.sendRequest(reader, 1, codec::SyncRequest{"/"});
        QCOMPARE(ensemble.responses(reader).size(), 1U);
        QCOMPARE(ensemble.at(Observer).tree().digest(), ensemble.at(Leader).tree().digest());
    }

    void nothingOvertakesALongWrite_data() {
        QTest::addColumn<Latecomer>("latecomer");
        QTest::addColumn<bool>("hasResponse");
        QTest::newRow("a write") << Latecomer::Write << true;
        QTest::newRow("a sync") << Latecomer::Sync << true;
        QTest::newRow("its session expiry") << Latecomer::SessionExpiry << false;
        QTest::newRow("a scan") << Latecomer::ContainerScan << false;
    }
    void nothingOvertakesALongWrite() {
        QFETCH(Latecomer, latecomer);
        QFETCH(bool, hasResponse);
        SlicedServer server;
        const std::size_t before = server.logged().size();
        server.sendRequests(1, creates(2000));

        switch (latecomer) {
            case Latecomer::Write:
                server.sendRequest(server.other, 2, openZnode("/0"));
                break;
            case Latecomer::Sync:
                server.sendRequest(server.other, 2, codec::SyncRequest{"/"});
                break;
            case Latecomer::SessionExpiry:
                server.feed(ExpireSession{server.logged().front()->session});
                break;
            case Latecomer::ContainerScan:
                server.feed(zab::Input{zab::TimerFired{TimerKind::ContainerTick}});
        }
        QCOMPARE(server.responseCount(server.other), 1U);

        // The long write is logged first, so the later create finds that /0 exists.
        server.drainDeferredWork();
        QVERIFY(std::holds_alternative<tree::MultiTxn>(server.logged().at(before)->body));
        if (latecomer == Latecomer::Write) QVERIFY(server.lastError(server.other) == tree::ErrorCode::NodeExists);
        QCOMPARE(server.responseCount(server.other), hasResponse ? 2U : 1U);
    }

    /// Deferred work runs in random order, interleaved with commits and link failures.
    void timeSlicedEnsembleMatchesItsLog() {
        const std::vector<NodeId> nodes{Follower, OtherFollower, Leader, Observer};
        for (std::uint64_t seed = 1; seed <= 100; ++seed) {
            Rng random(seed);
            Ensemble ensemble(Voters, TinyBudget, /*observers=*/1);
            std::vector<ConnectionId> clients{ensemble.client(Leader)};
            for (std::int32_t xid = 1; xid <= 150; ++xid)
                actRandomly(ensemble, clients, xid, random);
            ensemble.release();
            ensemble.drainDeferredWork(nodes);

            // Replay the leader's log without time slices. Every server must have the resulting tree.
            const zab::History& history = ensemble.at(Leader).peer().core().history();
            tree::Tree plain = history.baseSnapshot().tree;
            for (std::size_t i = 0; i < history.log().size(); ++i) {
                const tree::Txn& txn = *history.log()[i];
                for (const tree::ApplyOutcome& part : plain.apply(txn).partOutcomes)
                    QVERIFY(part.code == tree::ErrorCode::Ok);
                QVERIFY(txn.treeDigest == 0 || txn.treeDigest == plain.digest());
            }
            for (const NodeId node : nodes) {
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
    /// All reads of /large must succeed, although the request after them deletes it. If the reads exceed
    /// WorkBudget::maxReadWorkUnits(), the server holds that write back and time-slices them.
    void readDoesNotSeeLaterWriteOnSameConnection() {
        constexpr int OtherRequests = 3;  // Two writes and a sync.
        QFETCH(int, reads);
        SlicedServer server;
        server.holdDisk(true);
        server.sendRequest(server.greedy, 1, tree::SetDataRequest{"/", tree::Data("x")});
        server.repeatRequest(server.greedy, 2, reads, codec::GetDataRequest{"/large"});
        server.sendRequest(server.greedy, 3, tree::DeleteRequest{"/large"});
        server.sendRequest(server.greedy, 4, codec::SyncRequest{"/"});
        server.holdDisk(false);
        QVERIFY(server.responseCount(server.greedy) < 10);

        server.runSlices(server.greedy, reads);
        QCOMPARE(server.responseCount(server.greedy), static_cast<std::size_t>(reads + OtherRequests));
        for (const codec::ReplyHeader& each : server.responses(server.greedy))
            QVERIFY(each.error == tree::ErrorCode::Ok);
    }

    /// The reads look cheap when they arrive, so the delete is not held back and they cannot be time-sliced. The first
    /// write then makes each response huge. See ReadPath::wouldStallOtherClients().
    void closesConnectionIfReadsBeforeWriteGrowTooLarge() {
        SlicedServer server;
        server.holdDisk(true);
        server.sendRequest(server.greedy, 1, hugeWrite("/"));
        server.runSlice(server.greedy);
        server.repeatRequest(server.greedy, 2, /*count=*/500, codec::GetDataRequest{"/"});
        server.sendRequest(server.greedy, 3, tree::DeleteRequest{"/large"});

        // The server gives up after a few of the 500 reads.
        server.holdDisk(false);
        QVERIFY(server.closed(server.greedy));
        QVERIFY(server.responseCount(server.greedy) < 20);
    }

    /// The sync completes before the reads get their time slices.
    void timeSlicedReadsBeforeSyncKeepZxidsMonotonic() {
        constexpr int Reads = 4;
        SlicedServer server;
        server.holdDisk(true);
        server.sendRequest(server.greedy, 1, tree::SetDataRequest{"/", tree::Data("x")});
        server.repeatRequest(server.greedy, 2, Reads, codec::GetDataRequest{"/large"});
        server.sendRequest(server.greedy, 3, codec::SyncRequest{"/"});
        server.holdDisk(false);
        QCOMPARE(server.responseCount(server.greedy), 2U);

        // The remaining reads see a newer zxid than the sync did, but the response to the sync comes last.
        server.sendRequest(server.other, 2, tree::SetDataRequest{"/", {}});
        server.runSlices(server.greedy, Reads);
        const auto responses = server.responses(server.greedy);
        QCOMPARE(responses.back().xid, 3);
        QVERIFY(std::ranges::is_sorted(responses, {}, &codec::ReplyHeader::zxid));
    }

    /// Each sync stays queued behind reads that get no time slice. A large write still completes at once.
    void largeSyncsDoNotCountTowardWriteLimit() {
        constexpr int Syncs = 10;
        static_assert(Syncs * Huge > MaxBacklogBytes);
        SlicedServer server;
        for (int i = 0; i < Syncs; ++i) {
            const ConnectionId stalled = server.client();
            server.holdDisk(true);
            server.sendRequest(stalled, 1, tree::SetDataRequest{"/", {}});
            server.repeatRequest(stalled, 2, /*count=*/3, codec::GetDataRequest{"/large"});
            server.sendRequest(stalled, 3, codec::SyncRequest{std::string(Huge, '/')});
            server.holdDisk(false);
        }

        server.sendRequest(server.other, 2, tree::SetDataRequest{"/", tree::Data(std::string(Large, 'x'))});
        QCOMPARE(server.responseCount(server.other), 2U);
    }

    void reestimatesReadsThatGrowWhileWriteIsHeld() {
        constexpr int Writes = 3;
        // Enough to exceed WorkBudget::maxReadWorkUnits(), which holds back the next write.
        constexpr int LargeReads = 8;
        constexpr int GrowingReads = 20;
        SlicedServer server;
        server.holdDisk(true);
        server.sendRequest(server.greedy, 1, tree::SetDataRequest{"/", {}});
        server.repeatRequest(server.greedy, 2, LargeReads, codec::GetDataRequest{"/large"});
        server.sendRequest(server.greedy, 3, tree::SetDataRequest{"/", {}});
        server.repeatRequest(server.greedy, 4, GrowingReads, codec::GetDataRequest{"/zookeeper"});
        server.sendRequest(server.greedy, 5, tree::SetDataRequest{"/", {}});
        server.holdDisk(false);

        // The small reads become huge. If the last write did not stay held, the server would close the connection.
        server.sendRequest(server.other, 2, hugeWrite("/zookeeper"));
        server.runSlices(server.greedy, 40);
        QCOMPARE(server.responseCount(server.greedy), std::size_t{Writes + LargeReads + GrowingReads});
    }

    /// Without this limit, a client that keeps reconnecting could accumulate any number of writes in flight.
    void limitsWritesLeftByClosedConnections() {
        Ensemble ensemble(Voters, TinyBudget);
        const std::array leavers{ensemble.client(Follower), ensemble.client(Follower)};
        const ConnectionId newcomer = ensemble.client(Follower);
        const ConnectionId knownWriter = ensemble.client(Follower);
        ensemble.create(knownWriter, 1, "/known");

        // Together, the two abandoned writes exceed the backlog limit, which is 128 KiB with this budget.
        ensemble.hold(Follower, Leader);
        for (const ConnectionId id : leavers) {
            ensemble.sendRequest(id, 1, tree::SetDataRequest{"/", tree::Data(std::string(100'000, 'x'))});
            ensemble.disconnect(id);
        }

        // Only the first write of a connection has to wait.
        ensemble.create(newcomer, 1, "/new");
        ensemble.create(knownWriter, 2, "/small");
        QVERIFY(ensemble.at(Follower).awaitsDeferredWork(newcomer));
        QVERIFY(!ensemble.at(Follower).awaitsDeferredWork(knownWriter));
        QVERIFY(!ensemble.at(Follower).hasDeferredWork());

        ensemble.release();
        ensemble.drainDeferredWork({Follower, Leader});
        QCOMPARE(ensemble.responses(newcomer), std::vector<std::string>{"1 0 /new"});
    }

    void shortWriteWaitsForAtMostOneLongWrite() {
        Ensemble ensemble(Voters, TinyBudget);
        const ConnectionId greedy = ensemble.client(Leader);
        const ConnectionId other = ensemble.client(Follower);
        for (std::int32_t xid = 1; xid <= 5; ++xid)
            ensemble.sendRequest(greedy, xid, sequentials(20));
        ensemble.create(other, 1, "/short");
        ensemble.create(greedy, 6, "/own");
        ensemble.drainDeferredWork({Leader});

        // The first multi and /short use the sequence numbers 0 to 20, so the second multi starts at 21, and the fifth
        // ends at 100. A client's short write does not overtake its own long ones.
        const tree::Tree& tree = ensemble.at(Leader).tree();
        QVERIFY(tree.find("/n0000000021")->czxid > tree.find("/short")->czxid);
        QVERIFY(tree.find("/n0000000100")->czxid < tree.find("/own")->czxid);
    }

    /// Only the first multi, which the leader has already begun, takes effect.
    void dropsQueuedWritesOfDisconnectedClient() {
        constexpr std::size_t ZnodesPerMulti = 20;
        Ensemble ensemble(Voters, TinyBudget);
        const ConnectionId greedy = ensemble.client(Leader);
        const std::size_t before = ensemble.at(Leader).tree().size();
        for (std::int32_t xid = 1; xid <= 5; ++xid)
            ensemble.sendRequest(greedy, xid, sequentials(ZnodesPerMulti));

        ensemble.disconnect(greedy);
        ensemble.drainDeferredWork({Leader});
        QCOMPARE(ensemble.at(Leader).tree().size(), before + ZnodesPerMulti);
    }

    /// The client first tried a follower, whose REVALIDATE is still queued.
    void sessionMovedToLeaderStaysThere() {
        Ensemble ensemble(Voters, TinyBudget);
        const ConnectionId greedy = ensemble.client(Leader);
        const SessionId session = ensemble.session(ensemble.client(OtherFollower));
        ensemble.sendRequest(greedy, 1, sequentials(20));
        ensemble.create(ensemble.client(Follower, session), 1, "/old");
        const ConnectionId last = ensemble.client(Leader, session);
        ensemble.create(last, 1, "/new");
        ensemble.drainDeferredWork({Leader});
        QCOMPARE(ensemble.responses(last), std::vector<std::string>{"1 0 /new"});
    }

    /// The session moves while a write with the same xid is in flight on each of its two connections.
    void neverRespondsWithResultOfOtherConnection() {
        const std::pair<codec::Request, codec::Request> writes[] = {
            {openZnode("/a"), openZnode("/b")},
            {openZnode("/ab"), openZnode("/a")},
            {openZnode("/a"), tree::DeleteRequest{"/a"}},
            {tree::MultiRequest{{openZnode("/a")}}, tree::MultiRequest{{openZnode("/b")}}}};
        for (const auto& [currentWrite, staleWrite] : writes) {
            for (const NodeId old : {OtherFollower, Leader}) {
                Ensemble ensemble(Voters);
                const ConnectionId stale = ensemble.client(old);
                const ConnectionId current = ensemble.client(Follower, ensemble.session(stale));

                // The leader receives the current connection's write first, and cannot commit it yet.
                ensemble.hold(Follower, Leader);
                ensemble.hold(OtherFollower, Leader);
                ensemble.sendRequest(current, 1, currentWrite);
                ensemble.releaseOne(Follower, Leader);
                ensemble.sendRequest(stale, 1, staleWrite);

                // Only the current connection gets a response, which reports success.
                ensemble.release();
                QCOMPARE(ensemble.responses(current).size(), 1U);
                QVERIFY(ensemble.responses(current).front().starts_with("1 0"));
                QVERIFY(ensemble.responses(stale).empty());
                QVERIFY(ensemble.closed(stale));
            }
        }
    }

    /// The follower's request is queued behind the long write when its link to the leader breaks.
    void dropsQueuedRequestWithItsConnection() {
        Ensemble ensemble(Voters, TinyBudget);
        const ConnectionId atLeader = ensemble.client(Leader);
        const ConnectionId atFollower = ensemble.client(Follower);
        ensemble.sendRequest(atLeader, 1, sequentials(20));
        ensemble.create(atFollower, 1, "/late");
        ensemble.breakLink(Follower);
        ensemble.drainDeferredWork({Leader});
        QCOMPARE(ensemble.at(Leader).outstandingRequestCount(), 0U);
        QVERIFY(!ensemble.at(Leader).tree().find("/late"));
    }

    /// A znode that changes before its watch is restored still triggers the watch.
    void timeSlicesRestoringAndFreeingWatches() {
        SlicedServer server;
        server.sendRequests(1, existWatches(5000));
        server.sendRequest(server.other, 2, openZnode("/4999"));

        // The client receives the event for the last watch, which uses it up, and then the response.
        int slices = 0;
        for (; server.responseCount(server.greedy) < 2; ++slices)
            server.runSlice(server.greedy);
        QVERIFY(slices > 20);
        QCOMPARE(server.responses(server.greedy).front().xid, codec::XidNotification);
        QCOMPARE(server.word("wchs"), std::string("1 connections watching 4999 paths\nTotal watches:4999\n"));

        server.feed(ClientClosed{server.greedy});
        QVERIFY(server.drainDeferredWork() > 20);
        QCOMPARE(server.word("wchs"), std::string("0 connections watching 0 paths\nTotal watches:0\n"));
    }

    /// Deferred work, which normally frees the watches of closed connections, never runs in this test. Still, at most
    /// one client's watches remain.
    void watchesOfShortLivedClientsDoNotAccumulate() {
        constexpr int WatchesPerClient = 1000;
        SlicedServer server;
        for (int i = 0; i < 20; ++i) {
            const ConnectionId id = server.client();
            server.sendRequest(id, 1, existWatches(WatchesPerClient));
            while (server.responseCount(id) == 0)
                server.runSlice(id);
            server.feed(ClientClosed{id});
        }
        QVERIFY(server.watchCount() <= WatchesPerClient);
    }

    /// When the watches exceed the memory limit, the server closes only a connection that has a large share of them.
    /// See WatchManager::exceedsWatchMemoryLimit().
    void limitsWatchMemory() {
        ReplicaConfig config = standalone();
        config.traceLevel = trace::TraceLevel::Off;
        Server server(config);
        const ConnectionId greedy = server.client();
        const ConnectionId light = server.client();

        int asked = 0;
        while (!server.closed(greedy) && ++asked < 200) {
            server.sendRequest(
                greedy, 1,
                codec::ExistsRequest{.path = "/" + std::to_string(asked) + std::string(Huge, 'x'), .watch = true});
            server.sendRequest(light, 1, codec::ExistsRequest{.path = "/" + std::to_string(asked), .watch = true});
        }

        QVERIFY(asked > 100);
        QVERIFY(server.closed(greedy));
        QVERIFY(!server.closed(light));
    }

    /// A time slice examines ChangesPerSlice / 2 containers, in the order of their paths. /999 is the last of them, and
    /// the only one that has had a child, so the scan deletes only /999.
    void timeSlicesContainerScan() {
        SlicedServer server;
        server.sendRequest(server.other, 2, creates(2000, Mode::Container));
        server.drainDeferredWork();
        server.sendRequest(server.greedy, 1, tree::MultiRequest{{openZnode("/999/a"), tree::DeleteRequest{"/999/a"}}});

        server.feed(zab::Input{zab::TimerFired{TimerKind::ContainerTick}});
        QVERIFY(server.replica().tree().find("/999"));
        QVERIFY(server.drainDeferredWork() > 10);
        QVERIFY(!server.replica().tree().find("/999"));
        QVERIFY(server.replica().tree().find("/998"));
    }

    void timeSlicesSessionExpiry() {
        constexpr std::size_t Sessions = 2000;
        SlicedServer server;
        for (std::size_t i = 0; i < Sessions; ++i)
            server.client();

        // All sessions have exceeded their timeout of 10 s, but most of them are left to deferred work.
        server.passTo(12s);
        QVERIFY(server.replica().tree().sessions().size() > Sessions / 2);
        QVERIFY(server.replica().hasDeferredWork());

        server.drainDeferredWork();
        QCOMPARE(server.replica().tree().sessions().size(), 0U);
    }

    void batchesEventsOfLongWriteBeforeResponse() {
        constexpr std::size_t Events = 2000;
        constexpr std::size_t Requests = 2;
        SlicedServer server;
        server.sendRequest(server.greedy, 1, recursiveWatch("/"));
        const std::size_t before = server.sends();
        server.sendRequest(server.greedy, 2, creates(Events));
        server.drainDeferredWork();
        server.runSlice(server.greedy);

        // The server sends all events at once, and then the response.
        QCOMPARE(server.sends(), before + 2);
        QCOMPARE(server.responseCount(server.greedy), Events + Requests);
        QCOMPARE(server.responses(server.greedy).back().xid, 2);
    }

    void limitsEventsPerStep_data() {
        QTest::addColumn<int>("nameSize");
        QTest::addColumn<int>("watchers");
        QTest::addColumn<int>("changes");
        QTest::addColumn<bool>("closed");
        QTest::newRow("short names") << 1 << 100 << 5000 << true;
        QTest::newRow("long names") << LongName << 50 << 100 << true;
        QTest::newRow("many watchers with few events each") << LongName << 300 << 10 << false;
    }
    /// A single disk completion commits all changes. Once the events of a step exceed 32 MiB, as they do in every row,
    /// the server closes each connection that needs more than another 256 KiB (see WatchManager::reserve()). The
    /// writer, whose only event is the last, stays connected.
    void limitsEventsPerStep() {
        QFETCH(int, nameSize);
        QFETCH(int, watchers);
        QFETCH(int, changes);
        ReplicaConfig config = standalone();
        config.traceLevel = trace::TraceLevel::Off;
        Server server(config);
        const ConnectionId writer = server.client();
        const std::string path = "/" + std::string(static_cast<std::size_t>(nameSize), 'x');
        server.sendRequest(writer, 1, openZnode(path));
        server.sendRequest(writer, 2, persistentWatch("/"));
        ConnectionId watcher;
        for (int i = 0; i < watchers; ++i)
            server.sendRequest(watcher = server.client(), 1, persistentWatch(path));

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
        constexpr std::size_t NameBytes = 30'000;  // A connection's identities may take 64 KiB, so two such names fit.
        SlicedServer server;
        const auto authenticate = [&server](char letter) {
            server.sendRequest(server.greedy, codec::XidAuth,
                               codec::AuthRequest{0, "digest", tree::Data(std::string(NameBytes, letter) + ":secret")});
            server.runSlice(server.greedy);
        };

        authenticate('a');
        authenticate('b');
        QVERIFY(!server.closed(server.greedy));

        authenticate('c');
        QVERIFY(server.closed(server.greedy));
        QVERIFY(server.lastError(server.greedy) == tree::ErrorCode::AuthFailed);
    }
};

QTEST_APPLESS_MAIN(TestWorkBudget)

}  // namespace tst_work_budget

#include "tst_work_budget.moc"
