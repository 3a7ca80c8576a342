// Tests what survives a connection loss (the session, watches and unsent requests), and how a session ends.
#include <QTest>

#include "tests/engine/client/session/script.h"

namespace tst_client_session {

using namespace script;
using codec::Opcode;
using tree::ErrorCode;
using tree::WatchEventType;

namespace {

codec::ReplyBody withData(const std::string& data) {
    codec::ReplyBody body;
    body.data = tree::Data(data);
    return body;
}
client::Request watching(Verb verb, const std::string& path) {
    client::Request r = request(verb, path);
    r.watch = true;
    return r;
}
client::ClientConfig withSendTimeout() {
    client::ClientConfig out = Script::config(1, true);
    out.reconnectBackoff = VirtualTime::ofMs(500);
    out.sendTimeout = VirtualTime::ofMs(1000);
    return out;
}
const client::Request CloseRequest = request(Verb::Close, "");

}  // namespace

class TestClientSession : public QObject {
    Q_OBJECT

private slots:
    // --- Lost connections

    void resumesSessionOnNextServer() {
        Script s;
        s.bringUp();
        s.submit(get("/a"));
        STEP(s.replied(1, 0x200000007, Opcode::GetData, withData("d")), "response 1 ok 2:7 data d");
        s.at(1000);
        STEP(s.disconnected(), "timer 1100");
        STEP(s.timerAt(1100), "dial 2; timer 3100");
        STEP(s.connected(), "send connect 0x1234 seen 2:7 timeout 6000");
        STEP(s.granted(), "session 0x1234 resumed at 2 timeout 6000");
    }

    void sentRequestsFailWithConnectionLoss() {
        Script s;
        s.bringUp();
        s.submit(request(Verb::Create, "/a"));
        s.submit(get("/a"));
        STEP(s.disconnected(), "response 1 connection loss; response 2 connection loss; timer 100");
        QCOMPARE(s.machine().pendingCount(), 0);
        STEP(s.submit(get("/b")), "");
        s.timerAt(100);
        s.connected();
        STEP(s.granted(), "session 0x1234 resumed at 2 timeout 6000; send #3 get /b");
    }

    void discardsPartialFrameOnDisconnect() {
        Script s;
        s.bringUp();
        s.received(std::string("\0\0\0\x10\xff\xff", 6));
        s.disconnected();
        s.timerAt(100);
        s.connected();
        STEP(s.granted(), "session 0x1234 resumed at 2 timeout 6000");
    }

    // --- Send timeout

    void cancelsUnsentRequestsAfterSendTimeout() {
        Script s(withSendTimeout());
        s.start();
        s.submit(get("/a"));
        s.at(10);
        STEP(s.disconnected(), "timer 510");
        STEP(s.submit(get("/b")), "");
        STEP(s.timerAt(510), "dial 1; timer 1000");
        STEP(s.disconnected(), "");
        STEP(s.timerAt(1000), "response 1 withdrawn at 1; timer 1010");
        STEP(s.timerAt(1010), "response 2 withdrawn at 1; dial 1; timer 7010");
        s.connected();
        STEP(s.granted(), "session 0x1234 new at 1 timeout 6000; timer 3010");
    }

    void neverCancelsSentRequest() {
        Script s(withSendTimeout());
        s.bringUp();
        s.submit(get("/a"));
        STEP(s.timerAt(2000), "send #-2 ping; timer 4000");
        STEP(s.disconnected(), "response 1 connection loss; timer 2500");
    }

    void unsentRequestSurvivesSessionExpiry() {
        Script s(withSendTimeout());
        s.bringUp();
        s.disconnected();
        s.at(200);
        s.submit(get("/a"));
        s.timerAt(500);
        s.connected();
        STEP(s.expired(), "expired; close; timer 500");
        STEP(s.timerAt(500), "dial 1; timer 1200");
        s.connected();
        STEP(s.granted(), "session 0x1234 new at 1 timeout 6000; send #1 get /a; timer 2500");
    }

    void flagsConnectionLoss() {
        Script s;
        s.bringUp();
        s.submit(get("/a"));
        client::Client machine = s.machine();  // stepping the copy does not affect the original
        client::Effects out;
        machine.step(client::Disconnected{}, {}, out);
        const auto& response = std::get<client::Response>(out.at(0));
        QVERIFY(response.connectionLoss);
        QVERIFY(response.error == client::ConnectionLoss);
        QCOMPARE(s.machine().pendingCount(), 1);
    }

    void ignoresInvalidAndOlderZxids() {
        Script s;
        s.bringUp();
        s.submit(get("/a"));
        s.submit(get("/b"));
        s.submit(get("/c"));
        s.replied(1, 9, Opcode::GetData, {}, ErrorCode::NoNode);
        s.replied(2, UINT64_MAX, Opcode::GetData, {}, ErrorCode::Unimplemented);
        s.notified(WatchEventType::NodeCreated, "/x");
        s.replied(3, 4, Opcode::GetData, {}, ErrorCode::NoNode);
        s.disconnected();
        s.timerAt(100);
        STEP(s.connected(), "send connect 0x1234 seen 0:9 timeout 6000");
    }

    // --- Expiry

    void opensNewSessionAfterExpiry() {
        Script s;
        s.bringUp();
        s.submit(watching(Verb::Exists, "/w"));
        s.replied(1, 9, Opcode::Exists, {}, ErrorCode::NoNode);
        s.disconnected();
        s.submit(get("/a"));
        s.timerAt(100);
        s.connected();
        STEP(s.expired(), "expired; response 2 SessionExpired 0:0; close; timer 200");
        QVERIFY(!s.machine().session());
        STEP(s.submit(get("/b")), "");
        STEP(s.timerAt(200), "dial 3; timer 2200");
        STEP(s.connected(), "send connect 0x0 seen 0:0 timeout 6000");
        // The new session inherits no watches or requests from the old one.
        STEP(s.granted(SessionId{0x77}), "session 0x77 new at 3 timeout 6000; send #2 get /b");
    }

    void staysClosedAfterExpiryWithoutRenewal() {
        Script s(3, false);
        s.bringUp();
        s.disconnected();
        s.submit(get("/a"));
        s.timerAt(100);
        s.connected();
        STEP(s.expired(), "expired; response 1 SessionExpired 0:0; close");
        QVERIFY(s.machine().isClosed());
        STEP(s.submit(get("/b")), "response 2 SessionExpired 0:0");
        STEP(s.timerAt(5000), "");
        STEP(s.disconnected(), "");
    }

    // --- Closing

    void rejectsRequestsAfterClose() {
        Script s;
        s.bringUp();
        STEP(s.submit(CloseRequest), "send #1 closeSession");
        STEP(s.submit(get("/late")), "response 2 SessionExpired 0:0");
        STEP(s.replied(1, 9, Opcode::CloseSession), "response 1 ok 0:9; close");
        QVERIFY(s.machine().isClosed());
        QCOMPARE(s.machine().pendingCount(), 0);
        STEP(s.disconnected(), "");
        STEP(s.submit(get("/later")), "response 3 SessionExpired 0:0");
    }

    void doesNotRetryCloseAfterConnectionLoss() {
        Script s;
        s.bringUp();
        s.submit(get("/a"));
        s.submit(CloseRequest);
        STEP(s.disconnected(), "response 1 connection loss; response 2 connection loss");
        QVERIFY(s.machine().isClosed());
    }

    void sendsQueuedCloseAfterReconnect() {
        Script s;
        s.bringUp();
        s.disconnected();
        STEP(s.submit(CloseRequest), "");
        s.timerAt(100);
        s.connected();
        STEP(s.granted(), "session 0x1234 resumed at 2 timeout 6000; send #1 closeSession");
    }

    void closingExpiredSessionDoesNotRenewIt() {
        Script s;
        s.bringUp();
        s.disconnected();
        s.submit(CloseRequest);
        s.timerAt(100);
        s.connected();
        STEP(s.expired(), "expired; response 1 SessionExpired 0:0; close");
        QVERIFY(s.machine().isClosed());
    }

    // --- Watches

    void restoresWatchesAfterReconnect() {
        Script s;
        s.bringUp();
        s.submit(get("/data", true));
        s.submit(watching(Verb::Exists, "/there"));
        s.submit(watching(Verb::Exists, "/missing"));
        s.submit(watching(Verb::List, "/dir"));
        s.submit(get("/failed", true));
        s.submit(get("/unwatched"));
        s.replied(1, 5, Opcode::GetData, withData("d"));
        s.replied(2, 5, Opcode::Exists);
        s.replied(3, 5, Opcode::Exists, {}, ErrorCode::NoNode);
        s.replied(4, 5, Opcode::GetChildren);
        s.replied(5, 6, Opcode::GetData, {}, ErrorCode::NoNode);
        s.replied(6, 6, Opcode::GetData, withData("d"));
        s.disconnected();
        s.submit(get("/next"));
        s.timerAt(100);
        s.connected();
        STEP(s.granted(),
             "session 0x1234 resumed at 2 timeout 6000; "
             "send #-8 setWatches since 0:6 data /data,/there exist /missing child /dir; send #7 get /next");
        STEP(s.replied(codec::XidSetWatches, 6, Opcode::SetWatches), "");
        STEP(s.notified(WatchEventType::NodeCreated, "/missing"), "event NodeCreated /missing");
        STEP(s.replied(7, 6, Opcode::GetData, withData("n")), "response 7 ok 0:6 data n");
    }

    void doesNotRestoreFiredWatch_data() {
        QTest::addColumn<int>("event");
        QTest::addColumn<QString>("left");
        QTest::newRow("data changed") << 3 << "data  exist  child /a";
        QTest::newRow("children changed") << 4 << "data /a exist  child ";
        QTest::newRow("deleted") << 2 << "";
        QTest::newRow("created") << 1 << "data  exist  child /a";
    }
    void doesNotRestoreFiredWatch() {
        QFETCH(int, event);
        QFETCH(QString, left);
        Script s;
        s.bringUp();
        s.submit(get("/a", true));
        s.submit(watching(Verb::List, "/a"));
        s.replied(1, 5, Opcode::GetData, withData("d"));
        s.replied(2, 5, Opcode::GetChildren);
        s.notified(static_cast<WatchEventType>(event), "/a");
        s.disconnected();
        s.timerAt(100);
        s.connected();
        const QString again = left.isEmpty() ? QString() : "; send #-8 setWatches since 0:5 " + left;
        STEP(s.granted(), "session 0x1234 resumed at 2 timeout 6000" + again);
    }

    void creationConsumesExistsWatch() {
        Script s;
        s.bringUp();
        s.submit(watching(Verb::Exists, "/missing"));
        s.replied(1, 5, Opcode::Exists, {}, ErrorCode::NoNode);
        STEP(s.notified(WatchEventType::NodeCreated, "/missing"), "event NodeCreated /missing");
        s.disconnected();
        s.timerAt(100);
        s.connected();
        STEP(s.granted(), "session 0x1234 resumed at 2 timeout 6000");
    }

    void doesNotRestoreWatchOfLostRequest() {
        Script s;
        s.bringUp();
        s.submit(get("/a", true));
        s.disconnected();
        s.timerAt(100);
        s.connected();
        STEP(s.granted(), "session 0x1234 resumed at 2 timeout 6000");
    }

    void splitsManyWatchesAcrossFrames() {
        client::WatchRegistry watches;
        const std::string longName(1000, 'x');
        for (int i = 0; i < 300; ++i) {
            const std::string path = "/" + std::to_string(i) + longName;
            watches.add(tree::WatchKind::DataWatch, path);
            watches.add(tree::WatchKind::ChildWatch, path);
        }
        std::size_t paths = 0;
        const auto requests = watches.makeRestoreRequests(Zxid{5});
        for (const auto& r : requests) {
            QVERIFY(codec::encodeRequest(codec::XidSetWatches, r).size() < client::WatchRegistry::MaxPathBytes + 4096);
            QVERIFY(r.relativeZxid == Zxid{5});
            paths += r.dataWatches.size() + r.existWatches.size() + r.childWatches.size();
        }
        QCOMPARE(paths, std::size_t{600});
        QVERIFY(requests.size() >= 5);
    }
};

QTEST_APPLESS_MAIN(TestClientSession)

}  // namespace tst_client_session

#include "tst_client_session.moc"
