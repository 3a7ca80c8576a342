// Tests of the work and the memory that one client can cost in one step of a replica.
#include <QTest>

#include "tests/engine/node/lone_server.h"

namespace tst_turns {

using namespace qs;
using namespace qs::node;

namespace {

constexpr std::size_t Turn = 64 * 1024;
constexpr std::size_t Large = 80 * 1024;  ///< size of the znode /large, in bytes; more than a turn

/// A server with turns, the znode /large, and two clients.
struct Turns {
    Server server;
    ConnectionId greedy;
    ConnectionId other;

    explicit Turns(std::size_t maxFrame = codec::MaxFrame)
        : server([maxFrame] {
              ReplicaConfig config = standalone();
              config.turn = Turn;
              config.maxFrame = maxFrame;
              return config;
          }()),
          greedy(server.client(10000)),
          other(server.client(10000)) {
        server.ask(other, 1, tree::CreateRequest{"/large", tree::Data(std::string(Large, 'x')), *tree::openAcl()});
        goOn(other);
    }

    void goOn(ConnectionId client) { server.feed(ClientTurn{client}); }
    /// Sends `count` equal requests in one packet, with xids from 1.
    void ask(int count, const codec::Request& request) {
        std::string packet;
        for (int xid = 1; xid <= count; ++xid)
            packet += codec::encodeRequest(xid, request);
        server.send(greedy, packet);
    }
    /// Headers of all answers that the client has got.
    std::vector<codec::ReplyHeader> answers(ConnectionId client) {
        codec::FrameReader frames(codec::MaxAnswer);
        frames.feed(server.received(client));
        frames.next();  // the answer to the connect request
        std::vector<codec::ReplyHeader> out;
        while (const auto payload = frames.next())
            out.push_back(codec::decodeReplyHeader(*payload).value());
        return out;
    }
    std::size_t answered(ConnectionId client) { return answers(client).size(); }
};

}  // namespace

class TestTurns : public QObject {
    Q_OBJECT

private slots:
    void largeAnswersAreMadeOneByOne() {
        Turns t;
        t.ask(50, codec::GetDataRequest{"/large"});
        QCOMPARE(t.answered(t.greedy), std::size_t{1});
        QCOMPARE(t.server.replica().turnsOver(), std::vector<ConnectionId>{t.greedy});
        t.server.ask(t.other, 2, codec::ExistsRequest{"/large"});
        QCOMPARE(t.answered(t.other), std::size_t{2});
        for (std::size_t turn = 2; turn <= 50; ++turn) {
            t.goOn(t.greedy);
            QCOMPARE(t.answered(t.greedy), turn);
        }
        std::int32_t xid = 0;
        for (const codec::ReplyHeader& each : t.answers(t.greedy))
            QCOMPARE(each.xid, ++xid);
    }

    void smallRequestsAreWork() {
        Turns t;
        t.ask(1000, codec::ExistsRequest{"/"});
        const std::size_t first = t.answered(t.greedy);
        QVERIFY2(first > 10 && first <= Turn / 512, qPrintable(QString::number(first)));
    }

    void lookingAtZnodesIsWork() {
        Turns t;
        tree::MultiRequest many;
        for (int i = 0; i < 2000; ++i)
            many.parts.emplace_back(tree::CreateRequest{"/" + std::to_string(i), {}, *tree::openAcl()});
        t.server.ask(t.other, 2, many);
        t.ask(10, codec::GetAllChildrenNumberRequest{"/"});
        QCOMPARE(t.answered(t.greedy), std::size_t{1});
    }

    /// The end of a write lets the reads behind it go on, but not beyond the turn of their client.
    void readsBehindAWriteWaitForTheirTurn() {
        Turns t;
        t.server.holdDisk(true);
        std::string packet = codec::encodeRequest(1, tree::SetDataRequest{"/", tree::Data("x")});
        for (int xid = 2; xid <= 40; ++xid)
            packet += codec::encodeRequest(xid, codec::GetDataRequest{"/large"});
        t.server.send(t.greedy, packet);
        QCOMPARE(t.answered(t.greedy), std::size_t{0});
        t.server.holdDisk(false);
        QCOMPARE(t.answered(t.greedy), std::size_t{2});
        t.server.ask(t.other, 2, tree::SetDataRequest{"/", tree::Data("y")});
        QCOMPARE(t.answered(t.greedy), std::size_t{2});
        t.goOn(t.greedy);
        QCOMPARE(t.answered(t.greedy), std::size_t{3});
    }

    void anAnswerThatNamesAZnodeTooOftenIsRefused_data() {
        QTest::addColumn<int>("times");
        QTest::addColumn<int>("error");
        QTest::newRow("the most") << 16 << 0;
        QTest::newRow("more") << 17 << static_cast<int>(tree::ErrorCode::MarshallingError);
    }
    void anAnswerThatNamesAZnodeTooOftenIsRefused() {
        QFETCH(int, times);
        QFETCH(int, error);
        Turns t(Large + 512);
        const std::vector<codec::MultiReadRequest::Part> parts(static_cast<std::size_t>(times),
                                                               codec::GetDataRequest{"/large"});
        t.ask(1, codec::MultiReadRequest{parts});
        QCOMPARE(t.answered(t.greedy), std::size_t{1});
        QCOMPARE(static_cast<int>(t.answers(t.greedy).front().error), error);
    }

    void anAnswerWithTooLongNamesIsRefused_data() {
        QTest::addColumn<int>("children");
        QTest::addColumn<int>("error");
        QTest::newRow("the most") << 82 << 0;
        QTest::newRow("more") << 83 << static_cast<int>(tree::ErrorCode::MarshallingError);
    }
    void anAnswerWithTooLongNamesIsRefused() {
        QFETCH(int, children);
        QFETCH(int, error);
        Turns t(Large + 512);
        const auto ephemeral = static_cast<std::int32_t>(tree::CreateMode::Ephemeral);
        t.server.ask(t.other, 2, tree::DeleteRequest{"/large"});
        for (int i = 0; i < children; ++i) {
            const std::string path = "/" + std::to_string(100 + i) + std::string(16'000, 'x');
            t.server.ask(t.greedy, 100 + i, tree::CreateRequest{path, {}, *tree::openAcl(), ephemeral});
            t.goOn(t.greedy);
        }
        const std::vector<codec::Request> lists{codec::GetChildrenRequest{"/"}, codec::GetEphemeralsRequest{"/"},
                                                codec::MultiReadRequest{{codec::GetChildrenRequest{"/"}}}};
        for (const codec::Request& each : lists) {
            t.server.ask(t.greedy, 1, each);
            t.goOn(t.greedy);
            QCOMPARE(static_cast<int>(t.answers(t.greedy).back().error), error);
        }
    }

    void anAnswerWithTooManyShortNamesIsRefused() {
        Turns t(Large + 512);
        tree::MultiRequest many;
        for (int i = 0; i < 1000; ++i)
            many.parts.emplace_back(tree::CreateRequest{"/" + std::to_string(i), {}, *tree::openAcl()});
        t.server.ask(t.other, 2, many);
        t.ask(1, codec::MultiReadRequest{{100, codec::GetChildrenRequest{"/"}}});
        QVERIFY(t.answers(t.greedy).back().error == tree::ErrorCode::MarshallingError);
    }

    void ephemeralsThatAreLeftOutAreWork() {
        Turns t;
        const auto ephemeral = static_cast<std::int32_t>(tree::CreateMode::Ephemeral);
        for (char name = 'a'; name < 'f'; ++name)
            t.server.ask(t.greedy, 1,
                         tree::CreateRequest{"/" + std::string(16'000, name), {}, *tree::openAcl(), ephemeral});
        t.ask(10, codec::GetEphemeralsRequest{"/none"});
        QCOMPARE(t.answered(t.greedy), std::size_t{5 + 1});
    }

    void shortWritesCountAsWhatTheyBecome() {
        const std::vector<tree::Acl> mine{{31, "auth", ""}};
        const tree::MultiRequest creates{{tree::CreateRequest{"/a", {}, mine}, tree::CreateRequest{"/b", {}, mine},
                                          tree::CreateRequest{"/c", {}, mine}}};
        for (const codec::Request& write :
             std::vector<codec::Request>{creates, tree::SetAclRequest{"/", {3, mine.front()}},
                                         tree::CreateRequest{tree::statsPath("/"), {}, *tree::openAcl()}}) {
            Turns t;
            t.server.ask(t.greedy, codec::XidAuth,
                         codec::AuthRequest{0, "digest", tree::Data(std::string(20'000, 'u') + ":secret")});
            t.server.holdDisk(true);
            t.ask(10, write);
            const Replica& replica = t.server.replica();
            QCOMPARE(replica.outstanding(), std::size_t{1});
            QVERIFY(replica.outstandingBytes() > Turn);
            t.server.holdDisk(false);
            QCOMPARE(replica.outstandingBytes(), std::size_t{0});
            t.server.holdDisk(true);
            t.goOn(t.greedy);
            t.server.feed(ClientClosed{t.greedy});
            QCOMPARE(replica.outstandingBytes(), std::size_t{0});
        }
    }

    void eventsOfOneStepAreLimited_data() {
        QTest::addColumn<int>("nameSize");
        QTest::addColumn<int>("watchers");
        QTest::addColumn<int>("changes");
        QTest::addColumn<bool>("closed");
        QTest::newRow("short names") << 1 << 100 << 5000 << true;
        QTest::newRow("long names") << 16'000 << 50 << 100 << true;
        QTest::newRow("a crowd with few events each") << 16'000 << 300 << 10 << false;
    }
    /// One answer of the disk commits all changes. A client with one event among the last of them gets it.
    void eventsOfOneStepAreLimited() {
        QFETCH(int, nameSize);
        QFETCH(int, watchers);
        QFETCH(int, changes);
        ReplicaConfig config = standalone();
        config.traced = trace::Level::Off;
        Server server(config);
        const ConnectionId writer = server.client(10000);
        const std::string path = "/" + std::string(static_cast<std::size_t>(nameSize), 'x');
        server.ask(writer, 1, tree::CreateRequest{path, {}, *tree::openAcl()});
        server.ask(writer, 2, codec::AddWatchRequest{"/", 0});
        ConnectionId watcher;
        for (int i = 0; i < watchers; ++i)
            server.ask(watcher = server.client(10000), 1, codec::AddWatchRequest{path, 0});
        server.holdDisk(true);
        for (int i = 0; i < changes; ++i)
            server.ask(writer, 3 + i, tree::SetDataRequest{path, {}});
        server.ask(writer, 3 + changes, tree::SetDataRequest{"/", {}});
        server.holdDisk(false);
        QTEST(server.closed(watcher), "closed");
        QVERIFY(!server.closed(writer));
    }

    /// A learner sends all identities of a client with each of its writes, and the leader refuses packets that are too
    /// long.
    void identitiesOfAClientAreLimited() {
        Turns t;
        const auto authenticate = [&t](std::size_t size, char name) {
            t.server.ask(t.greedy, codec::XidAuth,
                         codec::AuthRequest{0, "digest", tree::Data(std::string(size, name) + ":secret")});
            t.goOn(t.greedy);
        };
        authenticate(30'000, 'a');
        authenticate(30'000, 'b');
        QVERIFY(!t.server.closed(t.greedy));
        authenticate(30'000, 'c');
        QVERIFY(t.server.closed(t.greedy));
        QVERIFY(t.answers(t.greedy).back().error == tree::ErrorCode::AuthFailed);
    }
};

QTEST_APPLESS_MAIN(TestTurns)

}  // namespace tst_turns

#include "tst_turns.moc"
