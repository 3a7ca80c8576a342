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

std::string bigEndian(std::uint64_t value, int bytes) {
    std::string out;
    for (int shift = 8 * (bytes - 1); shift >= 0; shift -= 8)
        out.push_back(static_cast<char>(value >> shift));
    return out;
}
std::string int32(std::int32_t v) {
    return bigEndian(static_cast<std::uint32_t>(v), 4);
}
std::string int64(std::int64_t v) {
    return bigEndian(static_cast<std::uint64_t>(v), 8);
}
std::string frame(const std::string& payload) {
    return int32(static_cast<std::int32_t>(payload.size())) + payload;
}

const std::string ConnectRequest =
    frame(int32(0) + int64(0) + int32(10000) + int64(0) + int32(16) + std::string(16, '\0') + std::string(1, '\0'));
std::string connectResponse(std::int32_t timeout, std::int64_t session) {
    return frame(int32(0) + int32(timeout) + int64(session) + int32(16) + std::string(16, 'p') + std::string(1, '\0'));
}
const std::string Ping = frame(int32(-2) + int32(11));
std::string pingReply(std::int64_t zxid) {
    return frame(int32(-2) + int64(zxid) + int32(0));
}
std::string request(std::int32_t xid) {
    return frame(int32(xid) + int32(3) + int32(2) + "/a" + std::string(1, '\0'));
}
std::string reply(std::int32_t xid, std::int64_t zxid) {
    return frame(int32(xid) + int64(zxid) + int32(0));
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

ExternalConnection established() {
    ExternalConnection c(Id, Node, Start);
    c.onClientBytes(ConnectRequest, Start);
    c.takeCommands();
    c.onReplicaBytes(connectResponse(TimeoutMs, 0x1234), false, Start, {});
    c.takeOutput();
    return c;
}

}  // namespace

class ExternalConnectionTest : public QObject {
    Q_OBJECT
private slots:
    void opensAfterFirstCompleteFrame() {
        ExternalConnection c(Id, Node, Start);
        for (const char byte : ConnectRequest) {
            QVERIFY(!c.hasCommands());
            c.onClientBytes({&byte, 1}, Start);
        }
        const auto commands = c.takeCommands();
        QCOMPARE(commands.size(), std::size_t{2});
        QVERIFY(std::get<command::OpenClientConnection>(commands[0].command) ==
                (command::OpenClientConnection{Id, Node}));
        QVERIFY(std::get<command::SendClientBytes>(commands[1].command) ==
                (command::SendClientBytes{Id, ConnectRequest}));
    }

    void fourLetterWordPassesAsFourBytes() {
        ExternalConnection c(Id, Node, Start);
        c.onClientBytes("ruok\n", Start);
        QVERIFY(forwarded(c) == "<open>ruok");
        c.onReplicaBytes("imok", false, Start, {});
        c.onReplicaBytes("", true, Start, {});
        QVERIFY(c.takeOutput() == "imok");
        QVERIFY(c.isFinished());
        QVERIFY(!c.isAbortiveClose());
        QVERIFY(!c.hasCommands());  // no CloseClientConnection: the replica has closed the connection already
    }

    /// The simulator stores every byte in the run, so it gets a hash instead of the password.
    void replacesPasswordWithHash() {
        const auto auth = [](const std::string& scheme, const std::string& who) {
            const auto text = [](const std::string& t) { return int32(static_cast<std::int32_t>(t.size())) + t; };
            return frame(int32(-4) + int32(100) + int32(0) + text(scheme) + text(who));
        };
        ExternalConnection c = established();
        c.onClientBytes(auth("digest", "ada:secret") + request(1), Start);
        QVERIFY(forwarded(c) == auth("hashed", tree::digestIdentity("ada:secret")) + request(1));
        c.onClientBytes(auth("ip", "10.0.0.1"), Start);
        QVERIFY(forwarded(c) == auth("ip", "10.0.0.1"));
        c.onClientBytes(auth("ldap", "ada:secret"), Start);
        QVERIFY(forwarded(c) == auth("ldap", ""));
        c.onClientBytes(auth("hashed", tree::digestIdentity("ada:secret")), Start);
        QVERIFY(forwarded(c) == auth("unknown", ""));
        c.onClientBytes(frame(int32(2) + int32(102) + int32(6) + "secret"), Start);  // SASL
        QVERIFY(forwarded(c) == frame(int32(2) + int32(102) + int32(0)));
        c.onClientBytes(frame(int32(3) + int32(102) + int32(7) + "secret"), Start);
        QVERIFY(forwarded(c) == frame(int32(3) + int32(102)));
    }

    void queuesRequestsUntilSessionOpens() {
        ExternalConnection c(Id, Node, Start);
        c.onClientBytes(ConnectRequest + request(1) + request(2), Start);
        QVERIFY(forwarded(c) == "<open>" + ConnectRequest);
        c.onReplicaBytes(connectResponse(TimeoutMs, 5), false, Start, {});
        QVERIFY(forwarded(c) == request(1) + request(2));
        QVERIFY(c.session() == SessionId{5});
        QCOMPARE(c.timeoutMs(), TimeoutMs);
    }

    void forwardsSessionRejection() {
        ExternalConnection c(Id, Node, Start);
        c.onClientBytes(ConnectRequest, Start);
        c.takeCommands();
        c.onReplicaBytes(connectResponse(0, 0), true, Start, {});
        QVERIFY(c.takeOutput() == connectResponse(0, 0));
        QVERIFY(c.isFinished());
        QVERIFY(c.closeReason().empty());
    }

    void repliesToPingLocallyWithLastZxid() {
        ExternalConnection c = established();
        c.onClientBytes(request(1), Start);
        c.onReplicaBytes(reply(1, 0x100000007), false, Start, {});
        c.takeOutput();
        c.takeCommands();
        c.onClientBytes(Ping, Start);
        QVERIFY(c.takeOutput() == pingReply(0x100000007));
        QVERIFY(!c.hasCommands());
    }

    void notificationZxidIsNotRemembered() {
        ExternalConnection c = established();
        c.onReplicaBytes(reply(-1, -1), false, Start, {});
        QVERIFY(c.takeOutput() == reply(-1, -1));
        c.onClientBytes(Ping, Start);
        QVERIFY(c.takeOutput() == pingReply(0));
    }

    void defersPingRepliesWhileReplicaIsFrozen() {
        ExternalConnection c = established();
        c.setFrozen(true);
        c.onClientBytes(Ping + Ping, Start);
        QVERIFY(c.takeOutput().empty());
        c.setFrozen(false);
        QVERIFY(c.takeOutput() == pingReply(0) + pingReply(0));
    }

    void pingsInVirtualTimeEveryThirdOfTheTimeout() {
        ExternalConnection c = established();
        // immediately, because the reply contains the server's last zxid.
        QCOMPARE(c.nextPingAt().ms(), std::int64_t{0});
        c.tick(Start, {});
        QVERIFY(forwarded(c) == "<ping>");
        QCOMPARE(c.nextPingAt().ms(), std::int64_t{2000});
        c.tick(Start, VirtualTime::ofMs(1999));
        QVERIFY(!c.hasCommands());
        c.tick(Start, VirtualTime::ofMs(2000));
        QVERIFY(forwarded(c) == "<ping>");
        QCOMPARE(c.nextPingAt().ms(), std::int64_t{4000});
    }

    void requestsReplaceTheNextPing() {
        ExternalConnection c = established();
        c.onClientBytes(request(1), Start);
        c.takeCommands();
        c.tick(Start, VirtualTime::ofMs(2000));
        QVERIFY(!c.hasCommands());
        c.tick(Start, VirtualTime::ofMs(4000));
        QVERIFY(forwarded(c) == "<ping>");
    }

    void discardsRepliesToInjectedPings() {
        ExternalConnection c = established();
        c.onReplicaBytes(pingReply(9) + reply(3, 9), false, Start, {});
        QVERIFY(c.takeOutput() == reply(3, 9));
    }

    void reassemblesFragmentedReplies() {
        ExternalConnection c = established();
        const std::string bytes = reply(1, 2);
        c.onReplicaBytes(bytes.substr(0, 3), false, Start, {});
        QVERIFY(c.takeOutput().empty());
        c.onReplicaBytes(bytes.substr(3), false, Start, {});
        QVERIFY(c.takeOutput() == bytes);
    }

    void closesAfterSessionTimeout() {
        ExternalConnection c = established();
        c.tick(Start + TimeoutMs, {});
        QVERIFY(!c.isFinished());
        c.takeCommands();
        c.tick(Start + TimeoutMs + 1, {});
        QVERIFY(c.isFinished());
        QVERIFY(c.isAbortiveClose());
        QVERIFY(forwarded(c) == "<close>");
        QVERIFY(c.closeReason().english.find("no data received") != std::string::npos);
    }

    void clientPingsKeepItAlive() {
        ExternalConnection c = established();
        for (WallMs now = Start; now < Start + 5 * TimeoutMs; now += 2000) {
            c.onClientBytes(Ping, now);
            c.tick(now, {});
        }
        QVERIFY(!c.isFinished());
    }

    void doesNotTimeOutWhileWaitingForSession() {
        ExternalConnection c(Id, Node, Start);
        c.onClientBytes(ConnectRequest, Start);
        c.takeCommands();
        const WallMs later = Start + 100 * TimeoutMs;
        c.tick(later, {});
        c.onReplicaBytes(connectResponse(TimeoutMs, 1), false, later, {});
        c.tick(later + 1, {});
        QVERIFY(!c.isFinished());
    }

    void gatewayStallDoesNotCountTowardTimeout() {
        ExternalConnection c = established();
        c.extendTimeout(10 * TimeoutMs);
        c.tick(Start + 10 * TimeoutMs, {});
        QVERIFY(!c.isFinished());
    }

    void disconnectSendsClose() {
        ExternalConnection c = established();
        c.onSocketClosed();
        QVERIFY(forwarded(c) == "<close>");
        QVERIFY(c.closeReason().empty());
    }

    void disconnectBeforeOpenSendsNoCommands() {
        ExternalConnection c(Id, Node, Start);
        c.onClientBytes(ConnectRequest, Start);  // the simulator is paused and takes no commands
        c.onSocketClosed();
        QVERIFY(!c.hasCommands());
    }

    void reportsDisconnectInMiddleOfFrame() {
        ExternalConnection c = established();
        c.onClientBytes(request(1).substr(0, 9), Start);
        c.onSocketClosed();
        QVERIFY(c.closeReason().english.find("middle of a frame") != std::string::npos);
        QVERIFY(forwarded(c) == "<close>");
    }

    void rejectsInvalidFirstBytes_data() {
        QTest::addColumn<QByteArray>("bytes");
        QTest::newRow("HTTP") << QByteArray("GET / HTTP/1.1\r\n\r\n");
        QTest::newRow("unknown four-letter word") << QByteArray("quit");
        QTest::newRow("zero length") << QByteArray(8, '\0');
        QTest::newRow("negative length") << QByteArray(8, '\xff');
        QTest::newRow("longer than a connect request") << QByteArray("\x00\x00\x04\x01", 4);
    }
    void rejectsInvalidFirstBytes() {
        QFETCH(QByteArray, bytes);
        ExternalConnection c(Id, Node, Start);
        c.onClientBytes({bytes.constData(), static_cast<std::size_t>(bytes.size())}, Start);
        QVERIFY(c.isFinished());
        QVERIFY(c.isAbortiveClose());
        QVERIFY(!c.hasCommands());
        QVERIFY(!c.closeReason().empty());
    }

    void rejectsInvalidFrameLengthInSession_data() {
        QTest::addColumn<int>("length");
        QTest::newRow("negative") << -1;
        QTest::newRow("shorter than a header") << 7;
        QTest::newRow("one byte too long") << 1048576;
    }
    void rejectsInvalidFrameLengthInSession() {
        QFETCH(int, length);
        ExternalConnection c = established();
        c.onClientBytes(request(1) + int32(length) + std::string(7, 'x'), Start);
        QVERIFY(c.isFinished());
        QVERIFY(forwarded(c) == request(1) + "<close>");
    }

    void acceptsMaxSizeFrame() {
        ExternalConnection c = established();
        const std::string longest = frame(int32(1) + int32(1) + std::string(codec::MaxRequestFrameBytes - 8, 'x'));
        c.onClientBytes(longest, Start);
        QVERIFY(!c.isFinished());
        QVERIFY(forwarded(c) == longest);
    }

    void handshakeTimesOut() {
        ExternalConnection c(Id, Node, Start);
        c.onClientBytes(ConnectRequest.substr(0, 20), Start + 9000);
        c.tick(Start + ExternalConnection::HandshakeTimeoutMs, {});
        QVERIFY(!c.isFinished());
        c.tick(Start + ExternalConnection::HandshakeTimeoutMs + 1, {});
        QVERIFY(c.isFinished());
        QVERIFY(!c.hasCommands());
    }

    void limitsOutstandingRequests() {
        ExternalConnection c = established();
        for (int i = 1; i <= 100;
             ++i) {  // with short replies, only MaxOutstandingRequests limits the requests in flight
            c.onClientBytes(request(i), Start);
            forwarded(c);
            c.onReplicaBytes(reply(i, 1), false, Start, {});
        }
        constexpr int Limit = ExternalConnection::MaxOutstandingRequests;
        std::string sent;
        std::string expected;
        for (int i = 0; i < Limit + 2; ++i) {
            sent += request(i + 1);
            if (i < Limit) expected += request(i + 1);
        }
        c.onClientBytes(sent, Start);
        QVERIFY(forwarded(c) == expected);
        c.tick(Start + 10 * TimeoutMs, {});
        QVERIFY(!c.isFinished());  // the client is throttled, so it does not time out
        c.onReplicaBytes(reply(1, 1), false, Start, {});
        QVERIFY(forwarded(c) == request(Limit + 1));
    }

    void throttlesRequestsAfterLargeReplies() {
        ExternalConnection c = established();
        std::string sent;
        for (int i = 1; i <= 20; ++i)
            sent += request(i);
        c.onClientBytes(sent, Start);
        std::string first;
        for (int i = 1; i <= 16; ++i)
            first += request(i);
        // Until the first reply arrives, each is assumed to use 1/16 of ResponseBudgetBytes.
        QVERIFY(forwarded(c) == first);
        const std::string longReply =
            frame(int32(1) + int64(1) + int32(0) + std::string(ExternalConnection::ResponseBudgetBytes - 100, 'x'));
        for (int i = 1; i < 16; ++i) {
            c.onReplicaBytes(longReply, false, Start, {});
            QVERIFY(!c.hasCommands());
        }
        for (int i = 17; i <= 20; ++i) {
            c.onReplicaBytes(longReply, false, Start, {});
            QVERIFY(forwarded(c) == request(i));
        }
    }

    void throttlesClientThatDoesNotRead() {
        ExternalConnection c = established();
        c.setOutputFull(true);
        c.onClientBytes(request(1), Start);
        QVERIFY(!c.hasCommands());
        c.setOutputFull(false);
        QVERIFY(forwarded(c) == request(1));
    }

    void readingStopsAtTheByteLimit() {
        ExternalConnection c = established();
        const std::string large = frame(int32(1) + int32(1) + std::string(1000000, 'x'));
        for (int i = 0; i < 3; ++i)
            c.onClientBytes(large, Start);
        QVERIFY(!c.wantsInput());
        c.takeCommands();
        QVERIFY(c.wantsInput());
    }

    void replicaCrashAbortsConnection() {
        ExternalConnection c = established();
        c.onClientBytes(request(1), Start);
        c.abort({});
        QVERIFY(c.isFinished());
        QVERIFY(c.isAbortiveClose());
        QVERIFY(!c.hasCommands());
        QVERIFY(c.nextPingAt().isNever());
    }
};

QTEST_APPLESS_MAIN(ExternalConnectionTest)

}  // namespace tst_external_connection

#include "tst_external_connection.moc"
