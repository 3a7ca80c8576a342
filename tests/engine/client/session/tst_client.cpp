// Tests client::Client against a scripted server. Each STEP gives one input and the expected effects. With three
// servers, both the connect timeout and the delay before the first ping are a third of the session timeout. A client
// that connects at the instant it dials therefore does not reset its timer.
//
// "timer N" sets the timer to N ms after the start. The session timeout is 6000 ms, so the client pings after 2000 ms
// without sending, and disconnects after 4000 ms without receiving. It waits 100 ms before it dials again. The first
// arguments of replied() are the xid and the zxid.
#include <QTest>
#include <utility>

#include "tests/engine/client/session/script.h"

namespace tst_client {

using namespace script;
using codec::Opcode;
using tree::ErrorCode;

namespace {

codec::ReplyBody withPath(const std::string& path) {
    codec::ReplyBody body;
    body.path = path;
    return body;
}
codec::ReplyBody withData(const std::string& data) {
    codec::ReplyBody body;
    body.data = tree::Data(data);
    return body;
}

/// Returns the frame of a successful response to a getData with xid 1.
std::string getDataReply() {
    return codec::encodeReply({.xid = 1, .zxid = Zxid{5}, .error = ErrorCode::Ok}, std::to_underlying(Opcode::GetData),
                              withData("d"));
}

}  // namespace

class TestClient : public QObject {
    Q_OBJECT

private slots:
    // --- Connecting

    /// The server grants a shorter timeout than requested. The first ping is due a third of that timeout after the
    /// connect request.
    void connectsAndEstablishesSession() {
        Script script;
        STEP(script.start(), "dial 1; timer 2000");  // a third of the timeout, because there are three servers
        script.at(1ms);
        STEP(script.connected(), "send connect 0x0 seen 0:0 timeout 6000");
        script.at(2ms);
        STEP(script.granted(Session, 4500), "session 0x1234 new at 1 timeout 4500; timer 1501");
        QVERIFY(script.machine().session() == Session);
    }

    void triesNextServerAfterBackoff() {
        Script script;
        script.start();
        script.at(5ms);
        STEP(script.disconnected(), "timer 105");
        STEP(script.timerAt(105ms), "dial 2; timer 2105");
        STEP(script.disconnected(), "timer 205");
        STEP(script.timerAt(205ms), "dial 3; timer 2205");
        STEP(script.disconnected(), "timer 305");
        STEP(script.timerAt(305ms), "dial 1; timer 2305");
    }

    void timesOutHangingConnect() {
        Script script;
        script.start();
        STEP(script.timerAt(2000ms), "close; timer 2100");
        STEP(script.timerAt(2100ms), "dial 2; timer 4100");
    }

    void timesOutHangingHandshake() {
        Script script;
        script.start();
        script.at(500ms);
        STEP(script.connected(), "send connect 0x0 seen 0:0 timeout 6000");
        STEP(script.timerAt(2000ms), "close; timer 2100");
    }

    void triesNextServerIfClosedDuringHandshake() {
        Script script;
        script.start();
        script.connected();
        STEP(script.disconnected(), "timer 100");
        STEP(script.timerAt(100ms), "dial 2; timer 2100");
    }

    void redialsSingleServer() {
        Script script(1);
        STEP(script.start(), "dial 1; timer 6000");
        script.disconnected();
        STEP(script.timerAt(100ms), "dial 1; timer 6100");
    }

    // --- Time

    void pingsAfterOneThirdOfTimeout() {
        Script script;
        script.bringUp();
        STEP(script.timerAt(2000ms), "send #-2 ping; timer 4000");
        script.at(2001ms);
        STEP(script.replied(codec::XidPing, 7, Opcode::Ping), "");
        STEP(script.timerAt(4000ms), "send #-2 ping; timer 6000");
    }

    void requestPostponesPing() {
        Script script;
        script.bringUp();
        script.at(1500ms);
        STEP(script.submit(get("/a")), "send #1 get /a; timer 3500");
    }

    void earlyTimerIsRearmed() {
        Script script;
        script.bringUp();
        STEP(script.timerAt(10ms), "timer 2000");
    }

    void disconnectsAfterTwoThirdsOfTimeout() {
        Script script;
        script.bringUp();
        script.timerAt(2000ms);  // sends a ping that gets no reply
        STEP(script.timerAt(4000ms), "close; timer 4100");
        STEP(script.timerAt(4100ms), "dial 2; timer 6100");
    }

    void sendingDoesNotResetReadTimeout() {
        Script script;
        script.bringUp();
        script.at(1900ms);
        script.submit(get("/a"));
        script.at(3800ms);
        STEP(script.submit(get("/b")), "send #2 get /b; timer 4000");
        STEP(script.timerAt(4000ms), "close; response 1 connection loss; response 2 connection loss; timer 4100");
    }

    void tinyTimeoutDoesNotSpin() {
        Script script;
        script.start();
        script.connected();
        STEP(script.granted(Session, 1), "session 0x1234 new at 1 timeout 1; timer 1");
        STEP(script.timerAt(1ms), "close; timer 101");
    }

    // --- Requests

    void sendsEveryVerbAndParsesItsResponse() {
        Script script;
        script.bringUp();
        client::Request create = request(Verb::Create, "/a-", "x");
        create.ephemeral = create.sequential = true;
        STEP(script.submit(create), "send #1 create /a- flags 3 x");
        client::Request set = request(Verb::Set, "/b", "y");
        set.version = 4;
        STEP(script.submit(set), "send #2 set /b y version 4");
        STEP(script.submit(request(Verb::Delete, "/b")), "send #3 delete /b version -1");
        STEP(script.submit(get("/b")), "send #4 get /b");
        STEP(script.submit(request(Verb::Exists, "/b")), "send #5 exists /b");
        STEP(script.submit(request(Verb::List, "/b")), "send #6 ls /b");
        STEP(script.submit(request(Verb::Sync, "/b")), "send #7 sync /b");
        QCOMPARE(script.machine().pendingCount(), 7);

        STEP(script.replied(1, 11, Opcode::Create, withPath("/a-0000000003")), "response 1 ok 0:11 path /a-0000000003");
        STEP(script.replied(2, 12, Opcode::SetData), "response 2 ok 0:12");
        STEP(script.replied(3, 13, Opcode::Delete), "response 3 ok 0:13");
        STEP(script.replied(4, 13, Opcode::GetData, {}, ErrorCode::NoNode), "response 4 NoNode 0:13");
        STEP(script.replied(5, 13, Opcode::Exists), "response 5 ok 0:13");
        codec::ReplyBody list;
        list.children = {"p", "q"};
        STEP(script.replied(6, 13, Opcode::GetChildren, list), "response 6 ok 0:13 children p,q");
        STEP(script.replied(7, 13, Opcode::Sync, withPath("/b")), "response 7 ok 0:13 path /b");
        QCOMPARE(script.machine().pendingCount(), 0);
    }

    void plainCreateHasNoFlags() {
        Script script;
        script.bringUp();
        STEP(script.submit(request(Verb::Create, "/a")), "send #1 create /a flags 0 ");
        client::Request ephemeral = request(Verb::Create, "/e");
        ephemeral.ephemeral = true;
        STEP(script.submit(ephemeral), "send #2 create /e flags 1 ");
    }

    void queuesRequestsUntilSessionIsEstablished() {
        Script script;
        STEP(script.submit(get("/early")), "");
        script.start();
        STEP(script.submit(get("/a")), "");
        script.connected();
        STEP(script.submit(get("/b")), "");
        STEP(script.granted(),
             "session 0x1234 new at 1 timeout 6000; send #1 get /early; send #2 get /a; send #3 get /b");
    }

    void keepsUnsentRequestsAcrossFailedConnects() {
        Script script;
        script.start();
        script.submit(get("/a"));
        STEP(script.disconnected(), "timer 100");
        script.timerAt(100ms);
        script.connected();
        STEP(script.granted(), "session 0x1234 new at 2 timeout 6000; send #1 get /a");
    }

    void reassemblesFragmentedReply() {
        Script script;
        script.bringUp();
        script.submit(get("/a"));
        const std::string frame = getDataReply();
        for (std::size_t i = 0; i + 1 < frame.size(); ++i)
            STEP(script.received(frame.substr(i, 1)), "");
        STEP(script.received(frame.substr(frame.size() - 1)), "response 1 ok 0:5 data d");
    }

    void acceptsResponsesLargerThanRequestLimit() {
        Script script;
        script.bringUp();
        script.submit(get("/a"));
        const std::string data(codec::MaxRequestFrameBytes, 'x');
        QCOMPARE(script.replied(1, 5, Opcode::GetData, withData(data)), "response 1 ok 0:5 data " + data);

        // The names take about 2 MB.
        script.submit(request(Verb::List, "/"));
        codec::ReplyBody many;
        for (int i = 0; i < 70000; ++i)
            many.children.push_back("a znode with the number " + std::to_string(i));
        QCOMPARE(script.replied(2, 5, Opcode::GetChildren, many),
                 "response 2 ok 0:5 children " + script::joined(many.children));
    }

    // --- Invalid messages from the server

    void disconnectsOnXidMismatch() {
        Script script;
        script.bringUp();
        script.submit(get("/a"));
        STEP(script.replied(2, 5, Opcode::GetData, withData("d")), "close; response 1 connection loss; timer 100");
    }

    void disconnectsOnUnsolicitedReply() {
        Script script;
        script.bringUp();
        STEP(script.replied(1, 5, Opcode::Delete), "close; timer 100");
    }

    /// The frame has a valid length of 20 (0x14) bytes, but ends before the data of the znode.
    void disconnectsOnMalformedReply() {
        Script script;
        script.bringUp();
        script.submit(get("/a"));
        const std::string frame = getDataReply();
        STEP(script.received(std::string("\0\0\0\x14", 4) + frame.substr(4, 20)),
             "close; response 1 connection loss; timer 100");
    }

    void malformedHandshakeDoesNotExpireSession() {
        Script script;
        script.bringUp();
        script.disconnected();
        script.timerAt(100ms);
        script.connected();
        STEP(script.received(std::string("\0\0\0\x02hi", 6)), "close; timer 200");
        QVERIFY(script.machine().session() == Session);
    }

    /// The length is one byte more than the 64 MiB that the client accepts (MaxReplyBytes in client.cpp).
    void disconnectsOnOversizedFrame() {
        Script script;
        script.bringUp();
        STEP(script.received(std::string("\x04\0\0\x01", 4)), "close; timer 100");
    }

    void disconnectsOnInvalidFrameLength() {
        Script script;
        script.bringUp();
        STEP(script.received("\xff\xff\xff\xff"), "close; timer 100");
    }

    void ignoresInputsInWrongState() {
        Script script;
        STEP(script.disconnected(), "");
        STEP(script.received("xxxx"), "");
        STEP(script.timerAt(0ms), "");
        script.start();
        STEP(script.received("xxxx"), "");
        script.connected();
        STEP(script.connected(), "");
        script.disconnected();
        STEP(script.disconnected(), "");
        STEP(script.received("xxxx"), "");
    }

    void survivesRandomBytes() {
        std::uint64_t state = 12345;
        const auto draw = [&](std::uint64_t below) {
            state = state * 6364136223846793005ULL + 1442695040888963407ULL;
            return (state >> 33) % below;
        };
        for (int round = 0; round < 500; ++round) {
            Script script;
            script.bringUp();
            script.submit(get("/a", true));
            for (int i = 0; i < 20; ++i) {
                std::string payload(draw(40), '\0');
                for (char& c : payload)
                    c = static_cast<char>(draw(3) == 0 ? draw(256) : 0);
                payload.insert(0, {'\0', '\0', '\0', static_cast<char>(payload.size())});
                script.received(payload);
                script.timerAt(i * 120ms);
                script.connected();
            }
            QVERIFY(script.machine().pendingCount() <= 1);
        }
    }
};

QTEST_APPLESS_MAIN(TestClient)

}  // namespace tst_client

#include "tst_client.moc"
