// Tests for reads whose cost grows with the size of the tree.
#include <QTest>
#include <utility>

#include "engine/base/rng.h"
#include "tests/engine/server/replica/single_server.h"
#include "tests/support/weighted_draw.h"

namespace tst_long_reads {

using namespace qs;
using namespace qs::replica;

/// A row of test data. QMetaType would try to compare a bare request, whose alternatives have no operator==.
struct Read {
    codec::Request request;
};

namespace {

constexpr std::size_t Budget = 1024;
constexpr auto GetChildren = std::to_underlying(codec::Opcode::GetChildren);
constexpr int Children = 1000;
constexpr int MaxZnodesPerStep = 8 * Budget / ZnodeVisitCost;
const codec::GetChildrenRequest watchedList{"/p", true};

tree::CreateRequest create(const std::string& path, tree::CreateMode mode = tree::CreateMode::Persistent) {
    return {path, tree::Data(path), *tree::openAcl(), static_cast<std::int32_t>(mode)};
}

/// A server with the znodes /p/1000 to /p/1999, each with an ephemeral child owned by `reader`.
struct Listed : Server {
    ConnectionId reader = client();
    ConnectionId writer = client();

    explicit Listed(std::size_t budget = Budget, trace::TraceLevel traced = trace::TraceLevel::Off,
                    std::size_t maxFrame = codec::MaxRequestFrameBytes)
        : Server([=] {
              ReplicaConfig config = standalone();
              config.sliceBudget = budget;
              config.traceLevel = traced;
              config.maxFrameBytes = maxFrame;
              return config;
          }()) {
        write(create("/p"));
        for (int i = Children; i < 2 * Children; ++i) {
            write(create("/p/" + std::to_string(i)));
            write(create("/p/" + std::to_string(i) + "/e", tree::CreateMode::Ephemeral), reader);
        }
    }

    /// Returns right after the step that commits the write.
    void write(const codec::Request& request, ConnectionId id = {}) {
        const std::size_t before = logged().size();
        feed(ClientSlice{id ? id : writer});
        sendRequest(id ? id : writer, 1, request);
        while (logged().size() == before) {
            feed(ClientSlice{});
            feed(ClientSlice{id ? id : writer});
        }
    }
    /// Starts a read from `reader`, even if its frame uses up a whole time slice.
    void begin(const codec::Request& read) {
        sendRequest(reader, 2, read);
        feed(ClientSlice{reader});
    }
    /// Alternates between deferred work and the client until all requests are complete. Returns the number of rounds.
    int finish(ConnectionId id) {
        int rounds = 0;
        do {
            feed(ClientSlice{});
            feed(ClientSlice{id});
            ++rounds;
        } while (replica().hasDeferredWork() || !replica().yieldedConnections().empty());
        return rounds;
    }
    /// Returns the payload of the last frame that the client received.
    std::string last(ConnectionId id) {
        codec::FrameReader frames(codec::MaxReplyFrameBytes);
        frames.feed(received(id));
        std::string out;
        while (auto payload = frames.next())
            out = std::move(*payload);
        return out;
    }
};

}  // namespace

class TestLongReads : public QObject {
    Q_OBJECT

private slots:
    void longReadIsTimeSlicedAndSeesSnapshot_data() {
        QTest::addColumn<Read>("read");
        codec::MultiReadRequest lists{{codec::GetDataRequest{"/p"}, codec::GetChildrenRequest{"/p"},
                                       codec::GetChildrenRequest{"/none"}, codec::GetChildrenRequest{"/p"},
                                       codec::GetDataRequest{"/p/1999"}}};
        QTest::newRow("getChildren") << Read{watchedList};
        QTest::newRow("getChildren2") << Read{codec::GetChildrenRequest{"/p", false, true}};
        QTest::newRow("getAllChildrenNumber") << Read{codec::GetAllChildrenNumberRequest{"/p"}};
        QTest::newRow("getEphemerals") << Read{codec::GetEphemeralsRequest{"/p/1"}};
        QTest::newRow("multiRead of lists") << Read{lists};
        QTest::newRow("multiRead of data") << Read{codec::MultiReadRequest{{1000, codec::GetDataRequest{"/p/1999"}}}};
    }
    void longReadIsTimeSlicedAndSeesSnapshot() {
        QFETCH(Read, read);
        Listed sliced;
        Listed unsliced(SIZE_MAX);
        for (Listed* server : {&sliced, &unsliced}) {
            server->finish(server->reader);
            server->sendRequest(server->reader, 1, persistentWatch("/p/1999"));
            server->finish(server->reader);
            server->begin(read.request);
            server->write(tree::DeleteRequest{"/p/1999/e"});
            server->write(tree::DeleteRequest{"/p/1999"});
            server->sendRequest(server->reader, 3, codec::ExistsRequest{"/p/1999"});
        }
        QVERIFY(sliced.replica().awaitsDeferredWork(sliced.reader));
        QVERIFY(sliced.finish(sliced.reader) >= Children / MaxZnodesPerStep - 1);
        QVERIFY(sliced.received(sliced.reader) == unsliced.received(unsliced.reader));
        QCOMPARE(sliced.word("srvr"), unsliced.word("srvr"));
    }

    /// The expected frames come from the non-incremental reply encoder, which is tested against captured bytes.
    void responsesMatchCodec() {
        Listed server;
        const tree::Tree tree = server.replica().tree();
        const auto check = [&](const codec::Request& read, codec::Opcode opcode, const codec::ReplyBody& body) {
            server.finish(server.reader);
            server.sendRequest(server.reader, 7, read);
            server.finish(server.reader);
            const std::string frame = codec::encodeReply({7, tree.lastZxid()}, static_cast<std::int32_t>(opcode), body);
            return server.last(server.reader) == frame.substr(codec::LengthPrefixBytes);
        };
        codec::ReplyBody body;
        body.children = tree.children("/p");
        body.stat = tree::statOf(*tree.find("/p"));
        body.data = tree::Data("/p");
        body.descendantCount = 2 * Children;
        QVERIFY(check(watchedList, codec::Opcode::GetChildren, body));
        QVERIFY(check(codec::GetChildrenRequest{"/p", false, true}, codec::Opcode::GetChildren2, body));
        QVERIFY(check(codec::GetAllChildrenNumberRequest{"/p"}, codec::Opcode::GetAllChildrenNumber, body));
        codec::ReplyBody results;
        results.parts = {{8, tree::ErrorCode::Ok, false, body},
                         {4, tree::ErrorCode::NoNode, true, {}},
                         {4, tree::ErrorCode::Ok, false, body}};
        QVERIFY(
            check(codec::MultiReadRequest{{watchedList, codec::GetDataRequest{"/none"}, codec::GetDataRequest{"/p"}}},
                  codec::Opcode::MultiRead, results));
        body.children.clear();
        for (int i = 1200; i < 1300; ++i)
            body.children.push_back("/p/" + std::to_string(i) + "/e");
        QVERIFY(check(codec::GetEphemeralsRequest{"/p/12"}, codec::Opcode::GetEphemerals, body));
    }

    void longParentPathCountsAsWorkPerChild() {
        Listed server;
        const std::string parent = "/" + std::string(16'000, 'x');
        server.write(create(parent));
        for (char name = 'a'; name <= 'z'; ++name)
            server.write(create(parent + "/" + name));
        server.finish(server.reader);
        server.begin(codec::GetChildrenRequest{parent});
        QVERIFY(server.finish(server.reader) >= 5);
    }

    void sendsLargeResponseInChunks() {
        Listed server;
        server.write(tree::SetDataRequest{"/p", tree::Data(std::string(4 * Budget, 'x'))});
        server.finish(server.reader);
        const std::size_t before = server.received(server.reader).size();
        server.begin(codec::MultiReadRequest{{100, codec::GetDataRequest{"/p"}}});
        while (server.replica().hasDeferredWork()) {
            const std::size_t size = server.received(server.reader).size();
            server.feed(ClientSlice{});
            QVERIFY(server.received(server.reader).size() - size < 20 * Budget);
        }
        QVERIFY(server.received(server.reader).size() - before > 400 * Budget);
    }

    void rejectsOversizedChildList() {
        Listed server(Budget, trace::TraceLevel::Off, 200);
        server.finish(server.reader);
        server.sendRequest(server.reader, 2, watchedList);
        QVERIFY(server.finish(server.reader) > 1);
        const codec::ReplyHeader header{2, server.replica().tree().lastZxid(), tree::ErrorCode::MarshallingError};
        QCOMPARE(server.last(server.reader), codec::encodeReply(header, 8, {}).substr(codec::LengthPrefixBytes));
    }

    /// The second read starts after the write, so it sees the new child and its watch has not fired.
    void buildsOneResponseAtATime() {
        Listed server;
        const ConnectionId second = server.client();
        server.finish(server.reader);
        server.sendRequest(server.reader, 2, watchedList);
        server.sendRequest(second, 2, watchedList);
        server.write(create("/p/new"));
        server.finish(second);
        QCOMPARE(codec::decodeReplyHeader(server.last(server.reader))->xid, -1);
        QCOMPARE(codec::decodeReplyBody(server.last(second), 8)->children.back(), std::string("new"));
        server.write(create("/p/newer"));
        QCOMPARE(codec::decodeReplyHeader(server.last(second))->xid, -1);
    }

    void dropsReadsOfDisconnectedClients() {
        Listed server;
        const ConnectionId second = server.client();
        server.finish(server.reader);
        for (const ConnectionId id : {server.reader, second})
            server.sendRequest(id, 2, codec::GetChildrenRequest{"/p"});
        for (const ConnectionId id : {second, server.reader})
            server.feed(ClientClosed{id});
        QVERIFY(!server.replica().hasDeferredWork());
        QCOMPARE(server.replica().outstandingRequestCount(), 0UZ);
    }

    void manyEventsBehindALongReadHoldBackCommits() {
        Listed server;
        const std::string path = "/" + std::string(10'000, 'x');
        server.write(create(path));
        server.finish(server.reader);
        server.sendRequest(server.reader, 1, persistentWatch(path));
        server.finish(server.reader);
        server.begin(codec::MultiReadRequest{{100, watchedList}});

        // Events of about 10 KB each queue behind the read, until they exceed ReadPath::MaxBufferedBytes (4 MiB).
        const std::size_t before = server.received(server.reader).size();
        std::size_t writes = 0;
        for (; !server.replica().isPreparingCommit() && writes < 1000; ++writes)
            server.write(tree::SetDataRequest{path, {}});
        QVERIFY(writes > 400);
        QVERIFY(writes < 450);

        server.finish(server.reader);
        QVERIFY(server.received(server.reader).size() - before > writes * path.size());
        QVERIFY(!server.closed(server.reader));
    }

    void servesLargeListsBetweenTwoWrites_data() {
        QTest::addColumn<bool>("grows");
        QTest::newRow("the second write waits") << false;
        QTest::newRow("the names are created while it is in flight") << true;
    }
    void servesLargeListsBetweenTwoWrites() {
        QFETCH(bool, grows);
        Listed server(16 * Budget);
        server.write(create("/long"));
        server.finish(server.reader);
        server.holdDisk(grows);
        for (char name = 'a'; name <= 'z'; ++name)
            server.write(create("/long/" + std::string(10'000, name)));
        server.holdDisk(true);
        server.sendRequest(server.reader, 1, tree::SetDataRequest{"/", {}});
        for (int i = 0; i < 7; ++i)
            server.sendRequest(server.reader, 2, codec::GetChildrenRequest{"/long"});
        server.sendRequest(server.reader, 3, tree::SetDataRequest{"/", {}});
        server.feed(ClientSlice{server.reader});
        server.holdDisk(false);
        QCOMPARE(server.replica().outstandingRequestCount() == 0, grows);
        server.finish(server.reader);
        QCOMPARE(codec::decodeReplyHeader(server.last(server.reader))->xid, 3);
    }

    void shortReadOvertakesQueuedLongReads() {
        Listed server;
        server.finish(server.reader);
        std::vector<ConnectionId> backlog;
        const codec::MultiReadRequest lists{{10, watchedList}};
        for (int i = 0; i < 20; ++i) {
            server.sendRequest(backlog.emplace_back(server.client()), 1, lists);
            server.finish(backlog.back());
        }
        for (const ConnectionId id : backlog)
            server.sendRequest(id, 2, lists);
        server.sendRequest(server.reader, 2, watchedList);
        while (server.replica().awaitsDeferredWork(server.reader))
            server.feed(ClientSlice{});
        QVERIFY(server.replica().outstandingRequestCount() >= 18);
    }

    void tracedReadIsNotTimeSliced() {
        Listed server(Budget, trace::TraceLevel::Protocol);
        server.finish(server.reader);
        server.sendRequest(server.reader, 2, watchedList);
        codec::ReplyBody body;
        body.children = server.replica().tree().children("/p");
        QCOMPARE(server.traced<trace::ClientReturn>().back().content, codec::contentHash(GetChildren, body));
    }

    /// Each client tracks the number of children through lists and watch events. A list must reflect every event before
    /// it and no event after it.
    void listsAndEventsFollowLogOrder() {
        enum Action { List, Create, CreateMany, RunClientSlice, RunDeferredWork };
        for (std::uint64_t seed = 1; seed <= 30; ++seed) {
            Rng random(seed);
            Listed server;
            std::vector<ConnectionId> clients;
            for (int i = 0; i < 5; ++i)
                server.sendRequest(clients.emplace_back(server.client()), 0, recursiveWatch("/p"));
            const auto child = create("/p/n", tree::CreateMode::PersistentSequential);

            int lists = 0;
            for (int i = 0; i < 300; ++i) {
                const ConnectionId who = clients[random.uniformBelow(clients.size())];
                const auto action = test::draw<Action>(
                    random, {{List, 1}, {Create, 1}, {CreateMany, 1}, {RunClientSlice, 7}, {RunDeferredWork, 10}});
                if (action == List) {
                    server.sendRequest(who, 2, codec::GetChildrenRequest{"/p"});
                    ++lists;
                }
                if (action == Create) server.sendRequest(who, 1, child);
                if (action == CreateMany) server.write(tree::MultiRequest{{random.uniformBelow(30), child}});
                if (action == RunClientSlice) server.feed(ClientSlice{who});
                if (action == RunDeferredWork) server.feed(ClientSlice{});
            }

            for (std::size_t i = 0; i < 100; ++i)  // a commit hides the yieldedConnections() of the previous step
                server.finish(clients[i % clients.size()]);
            for (const ConnectionId id : clients)
                lists -= countConsistentLists(server.received(id));
            QVERIFY2(lists == 0, qPrintable(QString::number(seed)));
        }
    }

private:
    /// Counts the responses with xid 2 that list the initial children plus one child per preceding event.
    static int countConsistentLists(const std::string& received) {
        codec::FrameReader frames(codec::MaxReplyFrameBytes);
        frames.feed(received);
        frames.next();  // the connect response
        std::size_t children = Children;
        int out = 0;
        while (const auto payload = frames.next()) {
            const std::int32_t xid = codec::decodeReplyHeader(*payload)->xid;
            if (xid == codec::XidNotification) ++children;
            if (xid == 2 && codec::decodeReplyBody(*payload, GetChildren)->children.size() == children) ++out;
        }
        return out;
    }
};

QTEST_APPLESS_MAIN(TestLongReads)

}  // namespace tst_long_reads

#include "tst_long_reads.moc"
