// Tests for session expiry at the leader, and for the client identities recorded in the trace.
#include <QTest>

#include "engine/zookeeper/codec/snapshot.h"
#include "engine/zookeeper/tree/content_hash.h"
#include "tests/engine/server/replica/single_server.h"

namespace tst_sessions {

using namespace qs;
using namespace qs::replica;

class TestSessions : public QObject {
    Q_OBJECT
private slots:
    /// As in ZooKeeper, an idle session expires on the first tick boundary after its timeout (zookeeper-protocol.md
    /// 7.2). The tick is 500 ms.
    void idleSessionExpiresWithinOneTick() {
        for (const std::int64_t start : {0, 1, 100, 499, 500}) {
            Server server(memberOf(1), VirtualTime::ofMs(start));
            server.passTo(5001ms);
            server.client(4000);
            server.passTo(9499ms);
            QCOMPARE(server.traced<trace::SessionExpired>().size(), 0UZ);

            server.passTo(9500ms);
            QCOMPARE(server.traced<trace::SessionExpired>().size(), 1UZ);
        }
    }

    /// The process was frozen for 3 s, during which clients sent their pings to other servers.
    void leaderPauseDoesNotExpireSessions() {
        Server server;
        server.passTo(5001ms);
        server.client(1000);
        const auto expired = [&server] { return server.traced<trace::SessionExpired>().size(); };
        server.at(8300ms);
        server.feed(zab::Input{zab::TimerFired{TimerKind::SessionTick}});
        QCOMPARE(expired(), 0UZ);

        server.passTo(8800ms);  // the other servers get one tick to report them
        QCOMPARE(expired(), 0UZ);

        server.passTo(10500ms);
        QCOMPARE(expired(), 1UZ);
    }

    /// With TTL znodes disabled, server 255 issues session IDs that would otherwise encode a TTL.
    void ephemeralsOfServer255EndWithTheirSession() {
        ReplicaConfig config = standalone();
        config.validationOptions.extendedTypes = false;
        config.peer.self = NodeId{NodeId::Max};
        config.peer.membership = {};
        config.peer.membership.voters.insert(config.peer.self);
        Server server(config);
        const ConnectionId client = server.client(4000);
        server.sendRequest(client, 1, tree::CreateRequest{"/e", tree::Data("x"), *tree::openAcl(), 1});
        const tree::Tree& tree = server.replica().tree();
        QVERIFY(tree.find("/e"));
        const SessionId session = tree.find("/e")->owner;
        QVERIFY(tree::statOf(*tree.find("/e")).ephemeralOwner == session);
        const auto restored = codec::decodeSnapshot(codec::encodeSnapshot(tree), tree.lastZxid(), false);
        QCOMPARE(restored->ephemeralsOf(session), std::vector<std::string>{"/e"});

        server.passTo(9s);
        QVERIFY(!server.replica().tree().find("/e"));
    }

    /// The write is acknowledged to the client, so the znode must live for another full TTL.
    void inFlightWriteKeepsTtlZnodeAlive() {
        Server server;
        const ConnectionId client = server.client(40000);
        server.sendRequest(
            client, 1,
            tree::CreateRequest{"/t", tree::Data("x"), *tree::openAcl(), 5, tree::CreateOpcode::CreateTtl, 1000});
        QVERIFY(server.replica().tree().find("/t"));

        server.at(5s);
        server.holdDisk(true);
        server.sendRequest(client, 2, tree::SetDataRequest{"/t", tree::Data("y")});
        server.feed(zab::Input{zab::TimerFired{TimerKind::ContainerTick}});
        server.holdDisk(false);
        QVERIFY(server.replica().tree().find("/t"));
    }

    /// The new leader's clock is an hour ahead of the previous leader's.
    void newLeaderGrantsFullTtl() {
        auto txn = std::make_shared<tree::Txn>();
        txn->zxid = Zxid::of(Epoch{1}, 1);
        txn->timeMs = Midnight - 3'600'000;
        txn->body = tree::CreateTxn{"/t", tree::Data("x"), tree::openAcl(), tree::ZnodeKind::Ttl, 1, 5000};
        zab::DurableState disk;
        disk.acceptedEpoch = disk.currentEpoch = Epoch{1};
        disk.history.append(txn);
        Server server(standalone(), {}, disk);
        for (const auto now : {1ms, 5000ms, 5001ms}) {
            server.at(now);
            server.feed(zab::Input{zab::TimerFired{TimerKind::ContainerTick}});
            QCOMPARE(server.replica().tree().find("/t") != nullptr, now <= 5s);
        }
    }

    void traceRecordsSuperuser() {
        ReplicaConfig config = standalone();
        config.superDigest = tree::digestIdentity("super:secret");
        Server server(config);
        const ConnectionId client = server.client(4000);
        for (const char* who : {"ann:secret", "super:secret"})
            server.sendRequest(client, codec::XidAuth, codec::AuthRequest{0, "digest", tree::Data(who)});
        const auto authenticated = server.traced<trace::Authenticated>();
        QCOMPARE(authenticated.size(), 2UZ);
        QCOMPARE(authenticated[0].identity, tree::identityHash("digest", tree::digestIdentity("ann:secret")));
        QCOMPARE(authenticated[1].identity, tree::identityHash(tree::SuperuserScheme, ""));
    }

    void skipAclMakesEveryClientSuperuser() {
        ReplicaConfig config = standalone();
        config.validationOptions.skipAcl = true;
        Server server(config);
        const ConnectionId client = server.open();
        const auto authenticated = server.traced<trace::Authenticated>();
        QCOMPARE(authenticated.size(), 1UZ);
        QVERIFY(authenticated[0].connection == client);
        QCOMPARE(authenticated[0].identity, tree::identityHash(tree::SuperuserScheme, ""));
    }
};

QTEST_APPLESS_MAIN(TestSessions)

}  // namespace tst_sessions

#include "tst_sessions.moc"
