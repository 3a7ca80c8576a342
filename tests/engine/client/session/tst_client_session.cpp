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
        Script script;
        script.bringUp();
        script.submit(get("/a"));
        STEP(script.replied(1, 0x200000007, Opcode::GetData, withData("d")), "response 1 ok 2:7 data d");
        script.at(1000ms);
        STEP(script.disconnected(), "timer 1100");
        STEP(script.timerAt(1100ms), "dial 2; timer 3100");
        STEP(script.connected(), "send connect 0x1234 seen 2:7 timeout 6000");
        STEP(script.granted(), "session 0x1234 resumed at 2 timeout 6000");
    }

    void sentRequestsFailWithConnectionLoss() {
        Script script;
        script.bringUp();
        script.submit(request(Verb::Create, "/a"));
        script.submit(get("/a"));
        STEP(script.disconnected(), "response 1 connection loss; response 2 connection loss; timer 100");
        QCOMPARE(script.machine().pendingCount(), 0);

        STEP(script.submit(get("/b")), "");
        script.timerAt(100ms);
        script.connected();
        STEP(script.granted(), "session 0x1234 resumed at 2 timeout 6000; send #3 get /b");
    }

    void discardsPartialFrameOnDisconnect() {
        Script script;
        script.bringUp();
        script.received(std::string("\0\0\0\x10\xff\xff", 6));
        script.disconnected();
        script.timerAt(100ms);
        script.connected();
        STEP(script.granted(), "session 0x1234 resumed at 2 timeout 6000");
    }

    // --- Send timeout

    void cancelsUnsentRequestsAfterSendTimeout() {
        Script script(withSendTimeout());
        script.start();
        script.submit(get("/a"));
        script.at(10ms);
        STEP(script.disconnected(), "timer 510");
        STEP(script.submit(get("/b")), "");
        STEP(script.timerAt(510ms), "dial 1; timer 1000");
        STEP(script.disconnected(), "");
        STEP(script.timerAt(1000ms), "response 1 withdrawn at 1; timer 1010");
        STEP(script.timerAt(1010ms), "response 2 withdrawn at 1; dial 1; timer 7010");
        script.connected();
        STEP(script.granted(), "session 0x1234 new at 1 timeout 6000; timer 3010");
    }

    void neverCancelsSentRequest() {
        Script script(withSendTimeout());
        script.bringUp();
        script.submit(get("/a"));
        STEP(script.timerAt(2000ms), "send #-2 ping; timer 4000");
        STEP(script.disconnected(), "response 1 connection loss; timer 2500");
    }

    void unsentRequestSurvivesSessionExpiry() {
        Script script(withSendTimeout());
        script.bringUp();
        script.disconnected();
        script.at(200ms);
        script.submit(get("/a"));
        script.timerAt(500ms);
        script.connected();
        STEP(script.expired(), "expired; close; timer 500");
        STEP(script.timerAt(500ms), "dial 1; timer 1200");
        script.connected();
        STEP(script.granted(), "session 0x1234 new at 1 timeout 6000; send #1 get /a; timer 2500");
    }

    void flagsConnectionLoss() {
        Script script;
        script.bringUp();
        script.submit(get("/a"));
        client::Client machine = script.machine();  // stepping the copy does not affect the original
        client::Effects out;
        machine.step(client::Disconnected{}, {}, out);
        const auto& response = std::get<client::Response>(out.at(0));
        QVERIFY(response.connectionLoss);
        QVERIFY(response.error == client::ConnectionLoss);
        QCOMPARE(script.machine().pendingCount(), 1);
    }

    void ignoresInvalidAndOlderZxids() {
        Script script;
        script.bringUp();
        script.submit(get("/a"));
        script.submit(get("/b"));
        script.submit(get("/c"));
        script.replied(1, 9, Opcode::GetData, {}, ErrorCode::NoNode);
        script.replied(2, UINT64_MAX, Opcode::GetData, {}, ErrorCode::Unimplemented);
        script.notified(WatchEventType::NodeCreated, "/x");
        script.replied(3, 4, Opcode::GetData, {}, ErrorCode::NoNode);
        script.disconnected();
        script.timerAt(100ms);
        STEP(script.connected(), "send connect 0x1234 seen 0:9 timeout 6000");
    }

    // --- Expiry

    void opensNewSessionAfterExpiry() {
        Script script;
        script.bringUp();
        script.submit(watching(Verb::Exists, "/w"));
        script.replied(1, 9, Opcode::Exists, {}, ErrorCode::NoNode);
        script.disconnected();
        script.submit(get("/a"));
        script.timerAt(100ms);
        script.connected();
        STEP(script.expired(), "expired; response 2 SessionExpired 0:0; close; timer 200");
        QVERIFY(!script.machine().session());

        STEP(script.submit(get("/b")), "");
        STEP(script.timerAt(200ms), "dial 3; timer 2200");
        STEP(script.connected(), "send connect 0x0 seen 0:0 timeout 6000");
        // The new session inherits no watches or requests from the old one.
        STEP(script.granted(SessionId{0x77}), "session 0x77 new at 3 timeout 6000; send #2 get /b");
    }

    void staysClosedAfterExpiryWithoutRenewal() {
        Script script(3, false);
        script.bringUp();
        script.disconnected();
        script.submit(get("/a"));
        script.timerAt(100ms);
        script.connected();
        STEP(script.expired(), "expired; response 1 SessionExpired 0:0; close");
        QVERIFY(script.machine().isClosed());

        STEP(script.submit(get("/b")), "response 2 SessionExpired 0:0");
        STEP(script.timerAt(5000ms), "");
        STEP(script.disconnected(), "");
    }

    // --- Closing

    void rejectsRequestsAfterClose() {
        Script script;
        script.bringUp();
        STEP(script.submit(CloseRequest), "send #1 closeSession");
        STEP(script.submit(get("/late")), "response 2 SessionExpired 0:0");
        STEP(script.replied(1, 9, Opcode::CloseSession), "response 1 ok 0:9; close");
        QVERIFY(script.machine().isClosed());
        QCOMPARE(script.machine().pendingCount(), 0);

        STEP(script.disconnected(), "");
        STEP(script.submit(get("/later")), "response 3 SessionExpired 0:0");
    }

    void doesNotRetryCloseAfterConnectionLoss() {
        Script script;
        script.bringUp();
        script.submit(get("/a"));
        script.submit(CloseRequest);
        STEP(script.disconnected(), "response 1 connection loss; response 2 connection loss");
        QVERIFY(script.machine().isClosed());
    }

    void sendsQueuedCloseAfterReconnect() {
        Script script;
        script.bringUp();
        script.disconnected();
        STEP(script.submit(CloseRequest), "");
        script.timerAt(100ms);
        script.connected();
        STEP(script.granted(), "session 0x1234 resumed at 2 timeout 6000; send #1 closeSession");
    }

    void closingExpiredSessionDoesNotRenewIt() {
        Script script;
        script.bringUp();
        script.disconnected();
        script.submit(CloseRequest);
        script.timerAt(100ms);
        script.connected();
        STEP(script.expired(), "expired; response 1 SessionExpired 0:0; close");
        QVERIFY(script.machine().isClosed());
    }

    // --- Watches

    void restoresWatchesAfterReconnect() {
        Script script;
        script.bringUp();
        script.submit(get("/data", true));
        script.submit(watching(Verb::Exists, "/there"));
        script.submit(watching(Verb::Exists, "/missing"));
        script.submit(watching(Verb::List, "/dir"));
        script.submit(get("/failed", true));
        script.submit(get("/unwatched"));
        script.replied(1, 5, Opcode::GetData, withData("d"));
        script.replied(2, 5, Opcode::Exists);
        script.replied(3, 5, Opcode::Exists, {}, ErrorCode::NoNode);
        script.replied(4, 5, Opcode::GetChildren);
        script.replied(5, 6, Opcode::GetData, {}, ErrorCode::NoNode);
        script.replied(6, 6, Opcode::GetData, withData("d"));
        script.disconnected();
        script.submit(get("/next"));
        script.timerAt(100ms);
        script.connected();
        STEP(script.granted(),
             "session 0x1234 resumed at 2 timeout 6000; "
             "send #-8 setWatches since 0:6 data /data,/there exist /missing child /dir; send #7 get /next");
        STEP(script.replied(codec::XidSetWatches, 6, Opcode::SetWatches), "");
        STEP(script.notified(WatchEventType::NodeCreated, "/missing"), "event NodeCreated /missing");
        STEP(script.replied(7, 6, Opcode::GetData, withData("n")), "response 7 ok 0:6 data n");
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
        Script script;
        script.bringUp();
        script.submit(get("/a", true));
        script.submit(watching(Verb::List, "/a"));
        script.replied(1, 5, Opcode::GetData, withData("d"));
        script.replied(2, 5, Opcode::GetChildren);
        script.notified(static_cast<WatchEventType>(event), "/a");
        script.disconnected();
        script.timerAt(100ms);
        script.connected();
        const QString again = left.isEmpty() ? QString() : "; send #-8 setWatches since 0:5 " + left;
        STEP(script.granted(), "session 0x1234 resumed at 2 timeout 6000" + again);
    }

    void creationConsumesExistsWatch() {
        Script script;
        script.bringUp();
        script.submit(watching(Verb::Exists, "/missing"));
        script.replied(1, 5, Opcode::Exists, {}, ErrorCode::NoNode);
        STEP(script.notified(WatchEventType::NodeCreated, "/missing"), "event NodeCreated /missing");
        script.disconnected();
        script.timerAt(100ms);
        script.connected();
        STEP(script.granted(), "session 0x1234 resumed at 2 timeout 6000");
    }

    void doesNotRestoreWatchOfLostRequest() {
        Script script;
        script.bringUp();
        script.submit(get("/a", true));
        script.disconnected();
        script.timerAt(100ms);
        script.connected();
        STEP(script.granted(), "session 0x1234 resumed at 2 timeout 6000");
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
        QCOMPARE(paths, 600UZ);
        QVERIFY(requests.size() >= 5);
    }
};

QTEST_APPLESS_MAIN(TestClientSession)

}  // namespace tst_client_session

#include "tst_client_session.moc"
