// Tests the client's requests other than plain reads and writes, as well as chroots and connect strings.
#include <QTest>

#include "engine/client/session/connect_string.h"
#include "script.h"

namespace tst_client_verbs {

using namespace script;
using codec::Opcode;
using tree::ErrorCode;

namespace {

client::ClientConfig chrootConfig(const std::string& chroot) {
    client::ClientConfig out = Script::config(3, true);
    out.chroot = chroot;
    return out;
}

codec::ReplyBody::Part part(std::int32_t opcode, ErrorCode error, bool failed, const std::string& path = {}) {
    codec::ReplyBody::Part out;
    out.opcode = opcode;
    out.error = error;
    out.failed = failed;
    out.body.path = path;
    return out;
}

client::Request multi() {
    client::Request out;
    out.verb = Verb::Multi;
    out.operations = {request(Verb::Create, "/a"), request(Verb::Check, "/b")};
    return out;
}

}  // namespace

class TestClientVerbs : public QObject {
    Q_OBJECT
private slots:
    void multiSucceeds() {
        Script script;
        script.bringUp();
        STEP(script.submit(multi()), "send #1 multi of 2");
        codec::ReplyBody body;
        body.parts = {part(1, ErrorCode::Ok, false, "/a"), part(13, ErrorCode::Ok, false)};
        STEP(script.replied(1, 5, Opcode::Multi, body), "response 1 ok 0:5 children /a");
    }

    void multiFailsWithErrorOfFailingOperation() {
        Script script;
        script.bringUp();
        script.submit(multi());
        codec::ReplyBody body;
        body.parts = {part(-1, ErrorCode::Ok, true), part(-1, ErrorCode::BadVersion, true),
                      part(-1, ErrorCode::RuntimeInconsistency, true)};
        STEP(script.replied(1, 5, Opcode::Multi, body), "response 1 BadVersion 0:5");
    }

    void setAclAndGetAcl() {
        Script script;
        script.bringUp();
        client::Request set = request(Verb::SetAcl, "/a");
        set.acl = {{1, "world", "anyone"}};
        STEP(script.submit(set), "send #1 setACL /a world:anyone:r version -1");
        STEP(script.submit(request(Verb::GetAcl, "/a")), "send #2 getACL /a");
        STEP(script.replied(1, 5, Opcode::SetAcl), "response 1 ok 0:5");
        codec::ReplyBody body;
        body.acl = {{31, "digest", "u:x"}};
        STEP(script.replied(2, 5, Opcode::GetAcl, body), "response 2 ok 0:5 data digest:u:x:cdrwa");
    }

    void encodesContainerAndTtlCreates() {
        Script script;
        script.bringUp();
        client::Request container = request(Verb::Create, "/c");
        container.container = true;
        STEP(script.submit(container), "send #1 create /c flags 4 ");
        client::Request ttl = request(Verb::Create, "/t");
        ttl.ttlMs = 500;
        STEP(script.submit(ttl), "send #2 create /t flags 5 ");
        ttl.sequential = true;
        STEP(script.submit(ttl), "send #3 create /t flags 6 ");
    }

    void reauthenticatesOnEachConnection() {
        Script script;
        script.bringUp();
        STEP(script.submit(request(Verb::Auth, "", "u:p")), "send #-4 auth digest u:p");
        STEP(script.replied(codec::XidAuth, 0, Opcode::Auth), "response 1 ok 0:0");
        script.disconnected();
        script.timerAt(100ms);
        script.connected();
        STEP(script.granted(), "session 0x1234 resumed at 2 timeout 6000; send #-4 auth digest u:p");
        STEP(script.submit(get("/a")), "send #1 get /a");
        STEP(script.replied(codec::XidAuth, 0, Opcode::Auth), "");  // reply to the automatically resent auth request
        STEP(script.replied(1, 7, Opcode::GetData), "response 2 ok 0:7");
    }

    void restoresPersistentWatches() {
        Script script;
        script.bringUp();
        client::Request recursive = request(Verb::AddWatch, "/r");
        recursive.recursive = true;
        STEP(script.submit(request(Verb::AddWatch, "/p")), "send #1 addWatch /p mode 0");
        STEP(script.submit(recursive), "send #2 addWatch /r mode 1");
        script.replied(1, 5, Opcode::AddWatch);
        script.replied(2, 5, Opcode::AddWatch);
        script.notified(tree::WatchEventType::NodeDataChanged, "/p");  // does not consume the watch
        script.disconnected();
        script.timerAt(100ms);
        script.connected();
        STEP(
            script.granted(),
            "session 0x1234 resumed at 2 timeout 6000; send #-8 setWatches since 0:5 data  exist  child  persistent /p "
            "recursive /r");
        STEP(script.submit(request(Verb::RemoveWatches, "/p")), "send #3 removeWatches /p type 3");
        script.replied(codec::XidSetWatches, 6, Opcode::SetWatches2);
        script.replied(3, 6, Opcode::RemoveWatches);
        script.disconnected();
        script.timerAt(200ms);
        script.connected();
        STEP(script.granted(),
             "session 0x1234 resumed at 3 timeout 6000; send #-8 setWatches since 0:6 data  exist  child  persistent  "
             "recursive /r");
    }

    void prependsChrootToEveryPath() {
        Script script(chrootConfig("/app"));
        script.bringUp();
        STEP(script.submit(request(Verb::Create, "/a", "x")), "send #1 create /app/a flags 0 x");
        codec::ReplyBody created;
        created.path = "/app/a";
        STEP(script.replied(1, 5, Opcode::Create, created), "response 1 ok 0:5 path /a");
        STEP(script.submit(get("/", true)), "send #2 get /app watch");
        script.replied(2, 5, Opcode::GetData);
        STEP(script.notified(tree::WatchEventType::NodeDataChanged, "/app"), "event NodeDataChanged /");
        STEP(script.submit(get("/a", true)), "send #3 get /app/a watch");
        script.replied(3, 6, Opcode::GetData);
        script.disconnected();
        script.timerAt(100ms);
        script.connected();
        STEP(script.granted(),
             "session 0x1234 resumed at 2 timeout 6000; send #-8 setWatches since 0:6 data /app/a exist  child ");
    }

    void parsesConnectStrings() {
        const auto one = client::parseConnectString("localhost");
        QVERIFY(one.ok());
        QVERIFY(one->servers == (std::vector<client::ServerAddress>{{"localhost", 2181}}));
        const auto two = client::parseConnectString("a:1, [::1]:65535/app/b");
        QVERIFY(two.ok());
        QVERIFY(two->servers == (std::vector<client::ServerAddress>{{"a", 1}, {"::1", 65535}}));
        QCOMPARE(two->chroot, std::string("/app/b"));
        QVERIFY(client::parseConnectString("a/")->chroot.empty());
        for (const char* bad : {"", "/app", "a:0", "a:65536", "a:x", ":2181", "[::1:2181", "a/b/", "a/b//c", ","})
            QVERIFY2(!client::parseConnectString(bad).ok(), bad);
        const auto errorFor = [](const char* text) { return client::parseConnectString(text).error().message(); };
        QVERIFY(errorFor("a:1; b:2").contains("comma"));
        QVERIFY(errorFor("http://a:1").contains("http://"));
    }

    void addsAndRemovesChroot() {
        QCOMPARE(client::withChroot("", "/a"), std::string("/a"));
        QCOMPARE(client::withChroot("/app", "/"), std::string("/app"));
        for (const char* invalidPath : {"", "x", "x/y"})
            QCOMPARE(client::withChroot("/app", invalidPath), std::string(invalidPath));
        QCOMPARE(client::withoutChroot("/app", "/app"), std::string("/"));
        QCOMPARE(client::withoutChroot("/app", "/app/a"), std::string("/a"));
        QCOMPARE(client::withoutChroot("/app", "/apple"), std::string("/apple"));
    }
};

QTEST_APPLESS_MAIN(TestClientVerbs)

}  // namespace tst_client_verbs

#include "tst_client_verbs.moc"
