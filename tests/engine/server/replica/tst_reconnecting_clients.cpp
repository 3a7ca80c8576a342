// Tests for clients that lose their connection, reconnect, and restart their xids at 1, as kazoo does.
#include <QTest>

#include "tests/engine/server/replica/ensemble.h"

namespace tst_reconnecting_clients {

using namespace qs;
using namespace qs::replica;
using Responses = std::vector<std::string>;

constexpr NodeId First{1};
constexpr NodeId Second{2};
constexpr NodeId Leader{5};

class TestReconnectingClients : public QObject {
    Q_OBJECT
private slots:
    void eachWriteGetsItsOwnResponse_data() {
        QTest::addColumn<NodeId>("before");
        QTest::addColumn<NodeId>("after");
        QTest::newRow("at the same follower") << First << First;
        QTest::newRow("at another follower") << First << Second;
        QTest::newRow("from the leader to a follower") << Leader << First;
        QTest::newRow("from a follower to the leader") << First << Leader;
        QTest::newRow("at the leader") << Leader << Leader;
    }
    /// A write from the old connection commits while a write with the same xid is pending on the new connection.
    void eachWriteGetsItsOwnResponse() {
        QFETCH(NodeId, before);
        QFETCH(NodeId, after);
        for (const bool closesFirst : {true, false}) {
            Ensemble ensemble(5);
            ensemble.create(ensemble.client(First), 1, "/old");
            const ConnectionId first = ensemble.client(before);
            const SessionId session = ensemble.session(first);
            // Only the leader and one follower acknowledge, so nothing is committed.
            for (std::uint8_t n = 1; n < Leader.value; ++n)
                if (NodeId{n} != after) ensemble.hold(Leader, NodeId{n});
            ensemble.create(first, 1, "/new");
            if (closesFirst) ensemble.disconnect(first);
            const ConnectionId second = ensemble.client(after, session);
            QVERIFY(ensemble.session(second) == session);
            ensemble.create(second, 1, "/old");
            ensemble.create(second, 2, "/fresh");
            ensemble.release();
            QCOMPARE(ensemble.responses(second), (Responses{"1 -110", "2 0 /fresh"}));
            // A different server does not know that the first connection was abandoned, so it still responds on it.
            const bool open = !closesFirst && before != after;
            QCOMPARE(ensemble.responses(first), open ? Responses{"1 0 /new"} : Responses{});
            QVERIFY(ensemble.at(after).tree().find("/new"));
        }
    }

    /// A sync is waiting at the leader for a proposal when its server reconnects to the same leader. The response must
    /// not complete another client's sync on the new connection.
    void dropsSyncWithItsQuorumConnection() {
        Ensemble ensemble(5);
        const ConnectionId writer = ensemble.client(Leader);
        const ConnectionId first = ensemble.client(First);
        const SessionId reader = ensemble.session(ensemble.client(First));
        for (std::uint8_t n = 2; n < Leader.value; ++n)
            ensemble.hold(Leader, NodeId{n});
        ensemble.create(writer, 1, "/one");
        ensemble.sendRequest(first, 1, codec::SyncRequest{"/"});
        ensemble.breakLink(First);
        ensemble.create(writer, 2, "/two");
        const ConnectionId second = ensemble.client(First, reader);
        QVERIFY(ensemble.session(second) == reader);
        ensemble.sendRequest(second, 1, codec::SyncRequest{"/"});
        ensemble.sendRequest(second, 2, codec::GetDataRequest{"/two", false});
        ensemble.release();
        QCOMPARE(ensemble.responses(second), (Responses{"1 0 /", "2 0 x"}));
    }

    /// A session that reconnects twice before the leader responds keeps only its newest connection.
    void newestConnectionWins() {
        Ensemble ensemble(3);
        const NodeId leader{3};
        const ConnectionId first = ensemble.client(First);
        const SessionId session = ensemble.session(first);
        ensemble.disconnect(first);
        ensemble.hold(First, leader);
        const ConnectionId second = ensemble.client(First, session);
        const ConnectionId third = ensemble.client(First, session);
        ensemble.create(second, 1, "/second");
        ensemble.create(third, 1, "/third");
        ensemble.release();
        QVERIFY(ensemble.closed(second));
        QVERIFY(ensemble.session(third) == session);
        QCOMPARE(ensemble.responses(third), Responses{"1 0 /third"});
        QVERIFY(!ensemble.at(First).tree().find("/second"));
        QCOMPARE(ensemble.at(First).outstandingRequestCount(), 0UZ);
    }

    /// The session reconnects twice to a server with a slow link and then moves on. The second REVALIDATE makes that
    /// server the owner again, so a write queued behind it would be applied after the client's later writes.
    void lateRevalidationCarriesNoWrite() {
        Ensemble ensemble(3);
        const NodeId leader = ensemble.leader();
        const SessionId session = ensemble.session(ensemble.client(Second));
        ensemble.hold(First, leader);
        ensemble.disconnect(ensemble.client(First, session));
        const ConnectionId slow = ensemble.client(First, session);
        ensemble.releaseOne(First, leader);
        if (ensemble.session(slow)) ensemble.sendRequest(slow, 1, tree::SetDataRequest{"/", tree::Data("earlier")});
        ensemble.disconnect(slow);
        const ConnectionId last = ensemble.client(Second, session);
        ensemble.sendRequest(last, 2, tree::SetDataRequest{"/", tree::Data("later")});
        QCOMPARE(ensemble.responses(last).size(), 1UZ);
        ensemble.release();
        QCOMPARE(std::string(*ensemble.at(leader).tree().find("/")->data), std::string("later"));
    }

    /// A late REVALIDATE takes the session away from the client's current server, as in ZooKeeper. The next write is
    /// rejected, the connection is closed, and the client reconnects.
    void lateRevalidationCostsOneConnection() {
        Ensemble ensemble(3);
        const SessionId session = ensemble.session(ensemble.client(Second));
        ensemble.hold(First, ensemble.leader());
        ensemble.disconnect(ensemble.client(First, session));
        const ConnectionId displaced = ensemble.client(Second, session);
        ensemble.release();
        ensemble.create(displaced, 1, "/refused");
        QVERIFY(ensemble.closed(displaced));
        QVERIFY(ensemble.responses(displaced).empty());
        const ConnectionId again = ensemble.client(Second, session);
        ensemble.create(again, 1, "/refused");
        QCOMPARE(ensemble.responses(again), Responses{"1 0 /refused"});
    }

    /// A write from the session's previous server reaches the leader late and is rejected. The newer write with the
    /// same xid gets its own response.
    void lateRejectionDoesNotAffectNewerWrite() {
        Ensemble ensemble(3);
        const ConnectionId first = ensemble.client(Second);
        const SessionId session = ensemble.session(first);
        ensemble.hold(Second, ensemble.leader());
        ensemble.create(first, 1, "/late");
        const ConnectionId second = ensemble.client(First, session);
        QVERIFY(ensemble.session(second) == session);
        ensemble.hold(First, ensemble.leader());
        ensemble.create(second, 1, "/mine");
        ensemble.release(Second, ensemble.leader());
        ensemble.release();
        QVERIFY(!ensemble.closed(second));
        QCOMPARE(ensemble.responses(second), Responses{"1 0 /mine"});
        QVERIFY(ensemble.closed(first));
        QVERIFY(!ensemble.at(First).tree().find("/late"));
    }

    /// A client without the password cannot close another client's connection.
    void wrongPasswordClosesOnlyOwnConnection() {
        Ensemble ensemble(3);
        const ConnectionId first = ensemble.client(First);
        codec::ConnectRequest request;
        request.session = ensemble.session(first);
        request.password = std::string(16, 'x');
        const ConnectionId impostor = ensemble.open(First);
        ensemble.send(impostor, codec::encodeConnectRequest(request));
        QVERIFY(ensemble.closed(impostor));
        ensemble.create(first, 1, "/mine");
        QCOMPARE(ensemble.responses(first), Responses{"1 0 /mine"});
    }
};

QTEST_APPLESS_MAIN(TestReconnectingClients)

}  // namespace tst_reconnecting_clients

#include "tst_reconnecting_clients.moc"
