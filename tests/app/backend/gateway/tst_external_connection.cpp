// Tests ExternalConnection, the state machine of one external connection: framing, session pings in wall time and
// virtual time, and every way a connection can end.
#include <QTest>

#include "app/backend/gateway/external_connection.h"
#include "engine/zookeeper/tree/acl.h"

namespace tst_external_connection {

using namespace qs;
using namespace qs::backend;

namespace {

constexpr ConnectionId Id{7};
constexpr NodeId Node{2};
constexpr WallMs Start = 1000;
constexpr std::int32_t TimeoutMs = 6000;

// The frames are encoded by hand, so that the test does not depend on the codec. See zookeeper-protocol.md.
enum : std::int32_t { NotificationXid = -1, PingXid = -2, AuthXid = -4 };
enum : std::int32_t { CreateOpcode = 1, ExistsOpcode = 3, PingOpcode = 11, AuthOpcode = 100, SaslOpcode = 102 };
constexpr std::int32_t NoError = 0;
constexpr std::size_t RequestHeaderBytes = 8;  ///< the xid and the opcode

/// The connection pings the replica three times per timeout.
constexpr std::int32_t PingIntervalMs = TimeoutMs / 3;

std::string bigEndian(std::uint64_t value, int bytes) {
    std::string out;
    for (int shift = 8 * (bytes - 1); shift >= 0; shift -= 8)
        out.push_back(static_cast<char>(value >> shift));
    return out;
}
std::string int32(std::int32_t value) {
    return bigEndian(static_cast<std::uint32_t>(value), 4);
}
std::string int64(std::int64_t value) {
    return bigEndian(static_cast<std::uint64_t>(value), 8);
}
std::string frame(const std::string& payload) {
    return int32(static_cast<std::int32_t>(payload.size())) + payload;
}

/// Has the protocol version, the last zxid seen, the timeout, the session, the password and the read-only flag.
const std::string ConnectRequest =
    frame(int32(0) + int64(0) + int32(10000) + int64(0) + frame(std::string(16, '\0')) + std::string(1, '\0'));
/// Has the same fields as the request, except for the zxid.
std::string connectResponse(std::int32_t timeout, std::int64_t session) {
    return frame(int32(0) + int32(timeout) + int64(session) + frame(std::string(16, 'p')) + std::string(1, '\0'));
}
const std::string Ping = frame(int32(PingXid) + int32(PingOpcode));
std::string pingReply(std::int64_t zxid) {
    return frame(int32(PingXid) + int64(zxid) + int32(NoError));
}
std::string request(std::int32_t xid) {
    return frame(int32(xid) + int32(ExistsOpcode) + frame("/a") + std::string(1, '\0'));
}
/// Returns the requests whose xids are 1 to `count`.
std::string requests(int count) {
    std::string out;
    for (int xid = 1; xid <= count; ++xid)
        out += request(xid);
    return out;
}
std::string reply(std::int32_t xid, std::int64_t zxid) {
    return frame(int32(xid) + int64(zxid) + int32(NoError));
}

/// Takes the connection's pending commands and returns them as text: "<open>", "<close>", "<ping>" for a keep-alive
/// ping, and the raw bytes for any other send.
std::string forwarded(ExternalConnection& connection) {
    std::string out;
    for (const ExternalCommand& each : connection.takeCommands()) {
        if (std::holds_alternative<command::OpenClientConnection>(each.command)) out += "<open>";
        if (std::holds_alternative<command::CloseClientConnection>(each.command)) out += "<close>";
        if (const auto* send = std::get_if<command::SendClientBytes>(&each.command)) {
            out += each.keepAlive ? std::string("<ping>") : send->bytes;
        }
    }
    return out;
}

/// Passes bytes from the replica, which keeps the connection open.
void sendFromReplica(ExternalConnection& connection, std::string_view bytes) {
    connection.onReplicaBytes(bytes, false, Start, {});
}

ExternalConnection established() {
    ExternalConnection connection(Id, Node, Start);
    connection.onClientBytes(ConnectRequest, Start);
    connection.takeCommands();
    sendFromReplica(connection, connectResponse(TimeoutMs, 0x1234));
    connection.takeOutput();
    return connection;
}

}  // namespace

class TestExternalConnection : public QObject {
    Q_OBJECT
private slots:
    void opensAfterFirstCompleteFrame() {
        ExternalConnection connection(Id, Node, Start);
        for (const char byte : ConnectRequest) {
            QVERIFY(!connection.hasCommands());
            connection.onClientBytes({&byte, 1}, Start);
        }

        const auto commands = connection.takeCommands();
        QCOMPARE(commands.size(), 2UZ);
        QVERIFY(std::get<command::OpenClientConnection>(commands[0].command) ==
                (command::OpenClientConnection{Id, Node}));
        QVERIFY(std::get<command::SendClientBytes>(commands[1].command) ==
                (command::SendClientBytes{Id, ConnectRequest}));
    }

    void fourLetterWordPassesAsFourBytes() {
        ExternalConnection connection(Id, Node, Start);
        connection.onClientBytes("ruok\n", Start);
        QCOMPARE(forwarded(connection), "<open>ruok");

        sendFromReplica(connection, "imok");
        connection.onReplicaBytes("", true, Start, {});
        QCOMPARE(connection.takeOutput(), "imok");
        QVERIFY(connection.isFinished());
        QVERIFY(!connection.isAbortiveClose());
        QVERIFY(!connection.hasCommands());  // no CloseClientConnection: the replica has closed the connection already
    }

    /// The simulator stores every byte in the run, so it gets a hash instead of the password.
    void replacesPasswordWithHash() {
        const auto auth = [](const std::string& scheme, const std::string& who) {
            return frame(int32(AuthXid) + int32(AuthOpcode) + int32(0) + frame(scheme) + frame(who));
        };

        ExternalConnection connection = established();
        connection.onClientBytes(auth("digest", "ada:secret") + request(1), Start);
        QVERIFY(forwarded(connection) == auth("hashed", tree::digestIdentity("ada:secret")) + request(1));
        connection.onClientBytes(auth("ip", "10.0.0.1"), Start);
        QVERIFY(forwarded(connection) == auth("ip", "10.0.0.1"));
        connection.onClientBytes(auth("ldap", "ada:secret"), Start);
        QVERIFY(forwarded(connection) == auth("ldap", ""));
        connection.onClientBytes(auth("hashed", tree::digestIdentity("ada:secret")), Start);
        QVERIFY(forwarded(connection) == auth("unknown", ""));

        // A SASL token is emptied. If its length is wrong, only the header of the request remains.
        connection.onClientBytes(frame(int32(2) + int32(SaslOpcode) + frame("secret")), Start);
        QVERIFY(forwarded(connection) == frame(int32(2) + int32(SaslOpcode) + int32(0)));
        connection.onClientBytes(frame(int32(3) + int32(SaslOpcode) + int32(7) + "secret"), Start);
        QVERIFY(forwarded(connection) == frame(int32(3) + int32(SaslOpcode)));
    }

    void queuesRequestsUntilSessionOpens() {
        ExternalConnection connection(Id, Node, Start);
        connection.onClientBytes(ConnectRequest + request(1) + request(2), Start);
        QVERIFY(forwarded(connection) == "<open>" + ConnectRequest);

        sendFromReplica(connection, connectResponse(TimeoutMs, 5));
        QVERIFY(forwarded(connection) == request(1) + request(2));
        QVERIFY(connection.session() == SessionId{5});
        QCOMPARE(connection.timeoutMs(), TimeoutMs);
    }

    void forwardsSessionRejection() {
        ExternalConnection connection(Id, Node, Start);
        connection.onClientBytes(ConnectRequest, Start);
        connection.takeCommands();

        connection.onReplicaBytes(connectResponse(0, 0), true, Start, {});
        QVERIFY(connection.takeOutput() == connectResponse(0, 0));
        QVERIFY(connection.isFinished());
        QVERIFY(connection.closeReason().empty());
    }

    void repliesToPingLocallyWithLastZxid() {
        ExternalConnection connection = established();
        connection.onClientBytes(request(1), Start);
        sendFromReplica(connection, reply(1, 0x100000007));
        connection.takeOutput();
        connection.takeCommands();

        connection.onClientBytes(Ping, Start);
        QVERIFY(connection.takeOutput() == pingReply(0x100000007));
        QVERIFY(!connection.hasCommands());
    }

    void notificationZxidIsNotRemembered() {
        ExternalConnection connection = established();
        sendFromReplica(connection, reply(NotificationXid, -1));
        QVERIFY(connection.takeOutput() == reply(NotificationXid, -1));
        connection.onClientBytes(Ping, Start);
        QVERIFY(connection.takeOutput() == pingReply(0));
    }

    void defersPingRepliesWhileReplicaIsFrozen() {
        ExternalConnection connection = established();
        connection.setFrozen(true);
        connection.onClientBytes(Ping + Ping, Start);
        QVERIFY(connection.takeOutput().empty());

        connection.setFrozen(false);
        QVERIFY(connection.takeOutput() == pingReply(0) + pingReply(0));
    }

    void pingsInVirtualTimeEveryThirdOfTheTimeout() {
        ExternalConnection connection = established();
        // The first ping is due at once, because the reply contains the server's last zxid.
        QCOMPARE(connection.nextPingAt().ms(), 0);

        connection.tick(Start, {});
        QCOMPARE(forwarded(connection), "<ping>");
        QCOMPARE(connection.nextPingAt().ms(), PingIntervalMs);
        connection.tick(Start, VirtualTime::ofMs(PingIntervalMs - 1));
        QVERIFY(!connection.hasCommands());

        connection.tick(Start, VirtualTime::ofMs(PingIntervalMs));
        QCOMPARE(forwarded(connection), "<ping>");
        QCOMPARE(connection.nextPingAt().ms(), 2 * PingIntervalMs);
    }

    void requestsReplaceTheNextPing() {
        ExternalConnection connection = established();
        connection.onClientBytes(request(1), Start);
        connection.takeCommands();
        connection.tick(Start, VirtualTime::ofMs(PingIntervalMs));
        QVERIFY(!connection.hasCommands());

        connection.tick(Start, VirtualTime::ofMs(2 * PingIntervalMs));
        QCOMPARE(forwarded(connection), "<ping>");
    }

    void discardsRepliesToInjectedPings() {
        ExternalConnection connection = established();
        sendFromReplica(connection, pingReply(9) + reply(3, 9));
        QVERIFY(connection.takeOutput() == reply(3, 9));
    }

    void reassemblesFragmentedReplies() {
        ExternalConnection connection = established();
        const std::string bytes = reply(1, 2);
        sendFromReplica(connection, bytes.substr(0, 3));
        QVERIFY(connection.takeOutput().empty());
        sendFromReplica(connection, bytes.substr(3));
        QVERIFY(connection.takeOutput() == bytes);
    }

    void closesAfterSessionTimeout() {
        ExternalConnection connection = established();
        connection.tick(Start + TimeoutMs, {});
        QVERIFY(!connection.isFinished());
        connection.takeCommands();

        connection.tick(Start + TimeoutMs + 1, {});
        QVERIFY(connection.isFinished());
        QVERIFY(connection.isAbortiveClose());
        QCOMPARE(forwarded(connection), "<close>");
        QVERIFY(connection.closeReason().english.contains("no data received"));
    }

    void clientPingsKeepItAlive() {
        ExternalConnection connection = established();
        for (WallMs now = Start; now < Start + 5 * TimeoutMs; now += PingIntervalMs) {
            connection.onClientBytes(Ping, now);
            connection.tick(now, {});
        }
        QVERIFY(!connection.isFinished());
    }

    void doesNotTimeOutWhileWaitingForSession() {
        ExternalConnection connection(Id, Node, Start);
        connection.onClientBytes(ConnectRequest, Start);
        connection.takeCommands();
        const WallMs later = Start + 100 * TimeoutMs;
        connection.tick(later, {});
        connection.onReplicaBytes(connectResponse(TimeoutMs, 1), false, later, {});
        connection.tick(later + 1, {});
        QVERIFY(!connection.isFinished());
    }

    void gatewayStallDoesNotCountTowardTimeout() {
        ExternalConnection connection = established();
        connection.extendTimeout(10 * TimeoutMs);
        connection.tick(Start + 10 * TimeoutMs, {});
        QVERIFY(!connection.isFinished());
    }

    void disconnectSendsClose() {
        ExternalConnection connection = established();
        connection.onSocketClosed();
        QCOMPARE(forwarded(connection), "<close>");
        QVERIFY(connection.closeReason().empty());
    }

    void disconnectBeforeOpenSendsNoCommands() {
        ExternalConnection connection(Id, Node, Start);
        connection.onClientBytes(ConnectRequest, Start);  // the simulator is paused and takes no commands
        connection.onSocketClosed();
        QVERIFY(!connection.hasCommands());
    }

    void reportsDisconnectInMiddleOfFrame() {
        ExternalConnection connection = established();
        connection.onClientBytes(request(1).substr(0, 9), Start);
        connection.onSocketClosed();
        QVERIFY(connection.closeReason().english.contains("middle of a frame"));
        QCOMPARE(forwarded(connection), "<close>");
    }

    void rejectsInvalidFirstBytes_data() {
        QTest::addColumn<QByteArray>("bytes");
        QTest::newRow("HTTP") << QByteArray("GET / HTTP/1.1\r\n\r\n");
        QTest::newRow("unknown four-letter word") << QByteArray("quit");
        QTest::newRow("zero length") << QByteArray(8, '\0');
        QTest::newRow("negative length") << QByteArray(8, '\xff');
        QTest::newRow("longer than a connect request") << QByteArray("\x00\x00\x04\x01", 4);  // 1025
    }
    void rejectsInvalidFirstBytes() {
        QFETCH(QByteArray, bytes);
        ExternalConnection connection(Id, Node, Start);
        connection.onClientBytes({bytes.constData(), static_cast<std::size_t>(bytes.size())}, Start);
        QVERIFY(connection.isFinished());
        QVERIFY(connection.isAbortiveClose());
        QVERIFY(!connection.hasCommands());
        QVERIFY(!connection.closeReason().empty());
    }

    void rejectsInvalidFrameLengthInSession_data() {
        QTest::addColumn<int>("length");
        QTest::newRow("negative") << -1;
        QTest::newRow("shorter than a header") << int{RequestHeaderBytes - 1};
        QTest::newRow("one byte too long") << 1'048'576;  // ZooKeeper's jute.maxbuffer is 1 MiB - 1.
    }
    void rejectsInvalidFrameLengthInSession() {
        QFETCH(int, length);
        ExternalConnection connection = established();
        connection.onClientBytes(request(1) + int32(length) + std::string(7, 'x'), Start);
        QVERIFY(connection.isFinished());
        QVERIFY(forwarded(connection) == request(1) + "<close>");
    }

    void acceptsMaxSizeFrame() {
        ExternalConnection connection = established();
        const std::string longest =
            frame(int32(1) + int32(CreateOpcode) + std::string(codec::MaxRequestFrameBytes - RequestHeaderBytes, 'x'));
        connection.onClientBytes(longest, Start);
        QVERIFY(!connection.isFinished());
        QVERIFY(forwarded(connection) == longest);
    }

    /// Part of a connect request does not extend the time limit.
    void handshakeTimesOut() {
        ExternalConnection connection(Id, Node, Start);
        connection.onClientBytes(ConnectRequest.substr(0, 20), Start + ExternalConnection::HandshakeTimeoutMs - 1000);
        connection.tick(Start + ExternalConnection::HandshakeTimeoutMs, {});
        QVERIFY(!connection.isFinished());
        connection.tick(Start + ExternalConnection::HandshakeTimeoutMs + 1, {});
        QVERIFY(connection.isFinished());
        QVERIFY(!connection.hasCommands());
    }

    void limitsOutstandingRequests() {
        ExternalConnection connection = established();
        // With short replies, only MaxOutstandingRequests limits the requests in flight.
        for (int i = 1; i <= 100; ++i) {
            connection.onClientBytes(request(i), Start);
            forwarded(connection);
            sendFromReplica(connection, reply(i, 1));
        }

        constexpr int Limit = ExternalConnection::MaxOutstandingRequests;
        connection.onClientBytes(requests(Limit + 2), Start);
        QVERIFY(forwarded(connection) == requests(Limit));

        connection.tick(Start + 10 * TimeoutMs, {});
        QVERIFY(!connection.isFinished());  // the client is throttled, so it does not time out

        sendFromReplica(connection, reply(1, 1));
        QVERIFY(forwarded(connection) == request(Limit + 1));
    }

    void throttlesRequestsAfterLargeReplies() {
        ExternalConnection connection = established();
        connection.onClientBytes(requests(20), Start);
        // Until the first reply arrives, each is assumed to use 1/16 of ResponseBudgetBytes.
        QVERIFY(forwarded(connection) == requests(16));

        const std::string longReply =
            frame(int32(1) + int64(1) + int32(0) + std::string(ExternalConnection::ResponseBudgetBytes - 100, 'x'));

        // A single reply of this size almost fills the budget, so the other four requests are sent one at a time.
        for (int i = 1; i < 16; ++i) {
            sendFromReplica(connection, longReply);
            QVERIFY(!connection.hasCommands());
        }

        for (int i = 17; i <= 20; ++i) {
            sendFromReplica(connection, longReply);
            QVERIFY(forwarded(connection) == request(i));
        }
    }

    void throttlesClientThatDoesNotRead() {
        ExternalConnection connection = established();
        connection.setOutputFull(true);
        connection.onClientBytes(request(1), Start);
        QVERIFY(!connection.hasCommands());
        connection.setOutputFull(false);
        QVERIFY(forwarded(connection) == request(1));
    }

    void readingStopsAtTheByteLimit() {
        ExternalConnection connection = established();
        const std::string large = frame(int32(1) + int32(CreateOpcode) + std::string(1'000'000, 'x'));
        for (int i = 0; i < 3; ++i)  // MaxQueuedBytes is 2 MiB.
            connection.onClientBytes(large, Start);
        QVERIFY(!connection.wantsInput());
        connection.takeCommands();
        QVERIFY(connection.wantsInput());
    }

    void replicaCrashAbortsConnection() {
        ExternalConnection connection = established();
        connection.onClientBytes(request(1), Start);
        connection.abort({});
        QVERIFY(connection.isFinished());
        QVERIFY(connection.isAbortiveClose());
        QVERIFY(!connection.hasCommands());
        QVERIFY(connection.nextPingAt().isNever());
    }
};

QTEST_APPLESS_MAIN(TestExternalConnection)

}  // namespace tst_external_connection

#include "tst_external_connection.moc"
