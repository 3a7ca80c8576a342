#include <QTest>

#include "engine/base/rng.h"
#include "engine/trace/command/command.h"

namespace tst_command {

using namespace qs;
using namespace qs::command;

class TestCommand : public QObject {
    Q_OBJECT
private slots:
    void zeroDelayHasNoDistribution() {
        const auto parsed = parse("delay 1->2 0ms pareto");
        QVERIFY(parsed.ok());
        QCOMPARE(format(*parsed), std::string("delay 1->2 ok"));
        QVERIFY(*parse(format(*parsed)) == *parsed);
    }

    void textIsCanonical_data() {
        QTest::addColumn<QString>("text");
        for (const char* text : {"kill leader",
                                 "restart all",
                                 "freeze 2",
                                 "thaw 1,3",
                                 "cut 1->2",
                                 "cut 1<->2,3",
                                 "cut minority<->all not minority",
                                 "heal 2->all",
                                 "heal all",
                                 "conn 3 open 2",
                                 "conn 3 send 00ff10",
                                 "conn 3 close",
                                 "client x at 1,2",
                                 "client x: create -e -s /a/n \"w\"",
                                 "client x: create /a",
                                 "client x: set /a \"two words\" 3",
                                 "client x: delete /a 4",
                                 "client x: get -w /a",
                                 "client x: exists /a",
                                 "client x: ls -w /",
                                 "client x: sync /",
                                 "client x: close",
                                 "client x at 1,2 chroot /app",
                                 "client x: create -c /a",
                                 "client x: create -t 500ms /a \"w\"",
                                 "client x: create /a \"w\" auth::cdrwa",
                                 "client x: create /a \"\" world:anyone:r",
                                 "client x: multi create -s /a \"1\"; set /b \"2\" 3; delete /c; check /d 4",
                                 "client x: multi create -e /a; check \"/b;\"",
                                 "client x: setacl /a world:anyone:r,digest:u:hash=:cdrwa 2",
                                 "client x: getacl /a",
                                 "client x: auth digest \"u:p\"",
                                 "client x: auth hashed \"u:h=\"",
                                 "client x: addwatch /a",
                                 "client x: addwatch -r /a",
                                 "client x: removewatches /a",
                                 "disk leader full",
                                 "disk 1,2 failing",
                                 "disk all ok",
                                 "disk 2 lying",
                                 "disk 2 slow 80ms",
                                 "disk 2 crash 0",
                                 "disk leader poweroff 12",
                                 "disk all hold",
                                 "disk 2 sync",
                                 "fire finalizeWait 1,2",
                                 "fire initLimit leader",
                                 "fire backoff P1",
                                 "propose P1 tea",
                                 "propose P1 \"not\"",
                                 "propose any proposers not P2 \"green tea\"",
                                 "hold PREPARE P2->acceptors",
                                 "kill A2,L1",
                                 "disk 3 wipe",
                                 "disk 3 rot",
                                 "disk 3 rot zxid=1:7",
                                 "disk 2 nofiles",
                                 "disk 2 short",
                                 "disk 3 garbage",
                                 "disk 3 misdirected",
                                 "disk 3 vanish",
                                 "disk 3 tail",
                                 "disk 2 swap 3",
                                 "client x at 1,2 readonly",
                                 "client x at 1,2 readonly misbehaving",
                                 "client x at 4 send-timeout 1s",
                                 "name conn 51 billing",
                                 "name conn 5 python3-2 process 8812 worker.py",
                                 "name conn 5 java process 1 \"order service.jar\"",
                                 "recipe lock /lock",
                                 "recipe lock /a/b clients=50 wake=all fence=off",
                                 "recipe lock /lock wake=next fence=on",
                                 "recipe election /election clients=3 wake=all",
                                 "recipe registry /services clients=6",
                                 "recipe config /config value=blue",
                                 "recipe config /config \"value=two words\"",
                                 "recipe names / clients=2 each=3",
                                 "release lock",
                                 "release client ada",
                                 "kill holder",
                                 "freeze holder",
                                 "kill client ada",
                                 "freeze client ada",
                                 "thaw client ada",
                                 "reset 1->2 after 3",
                                 "kill any follower",
                                 "kill any all",
                                 "kill any all not 2",
                                 "kill followers not 2,leader",
                                 "cut minority<->majority",
                                 "cut leader->observers",
                                 "poweroff leader",
                                 "slow 2 5ms",
                                 "slow all ok",
                                 "slow any all 200ms",
                                 "skew any all -3s",
                                 "drift any all 1100",
                                 "disk any all crash 3",
                                 "client x at any all readonly",
                                 "skew 1 -3s",
                                 "skew 1 250us",
                                 "drift 2 1100",
                                 "hold 1->2",
                                 "hold PROPOSAL leader->followers",
                                 "hold NOTIFICATION all<->all",
                                 "hold ACK 2->leader zxid=1:5",
                                 "hold PROPOSAL leader->2 \"path=/two words\"",
                                 "release PROPOSAL leader->followers",
                                 "release all",
                                 "deliver 1->2",
                                 "deliver ACK 1->2",
                                 "hold END all->all",
                                 "deliver END 1->2",
                                 "hold timers all",
                                 "hold timers any followers not 2",
                                 "release timers 1,2",
                                 "duplicate 1->2",
                                 "duplicate ACK 2->leader zxid=1:5",
                                 "deliver NOTIFICATION 1->2 sent=12",
                                 "drop PING 1->2 sent=345",
                                 "duplicate 1->2 sent=6",
                                 "drop COMMIT 1->2 zxid=1:5 path=/x",
                                 "delay 1->2 200ms",
                                 "delay all->all 30ms exp",
                                 "delay 1<->2 1s pareto",
                                 "delay 1->2 ok",
                                 "clog 1->2 2s",
                                 "reset 1<->2",
                                 "reset client x",
                                 "cut client x",
                                 "cut client x at 1,leader",
                                 "heal client x",
                                 "heal client x at any followers",
                                 "delay client x 200ms",
                                 "delay client x ok",
                                 "expire client x",
                                 "expire session 0x100001640c40000",
                                 "reset client x after 17"}) {
            QTest::newRow(text) << QString::fromLatin1(text);
        }
    }
    void textIsCanonical() {
        QFETCH(QString, text);
        const auto parsed = parse(text.toStdString());
        QVERIFY2(parsed.ok(), parsed.ok() ? "" : parsed.error().message().c_str());
        QCOMPARE(QString::fromStdString(format(*parsed)), text);
    }

    void dropClientIsAliasForReset() { QVERIFY(*parse("drop client x") == *parse("reset client x")); }

    void keepsPrintableUnicodeUnescaped() {
        const std::string text = R"(client x: set "/配置/für" "\xe9\x85 \xe2\x80\x8b")";
        QCOMPARE(format(*parse(text)), text);
    }

    void bareAnyMeansAnyAll() {
        QVERIFY(*parse("kill any") == *parse("kill any all"));
        QVERIFY(*parse("kill any not 2") == *parse("kill any all not 2"));
    }

    /// A malformed identity would end up in an ACL through `auth`, where no server accepts it.
    void hashedIdentityRequiresUserAndHash() {
        for (const char* bad : {"foo", "foo:", "a:b:c"}) {
            const auto parsed = parse(std::string("client x: auth hashed ") + bad);
            QVERIFY2(!parsed.ok(), bad);
            QCOMPARE(parsed.error().message(), "column 23: expected user:hash, found \"" + std::string(bad) + '"');
        }
    }

    void durationsNeedUnitAndRange() {
        const auto errorOf = [](const char* line) { return parse(line).error().message(); };
        QCOMPARE(errorOf("disk 1 slow 1000"), "column 13: expected a duration such as 200ms or 3s, found \"1000\"");
        QCOMPARE(errorOf("disk 1 slow 2h"), "column 13: expected a duration from 1us to 3600s, found \"2h\"");
        QCOMPARE(errorOf("disk 1 slow 0s"), "column 13: expected a duration from 1us to 3600s, found \"0s\"");
        QCOMPARE(errorOf("client x: create -t 500 /a"),
                 "column 21: expected a duration such as 200ms or 3s, found \"500\"");
        QVERIFY(parse("client x: create -t 1099511627775ms /a").ok());  // ZooKeeper's longest TTL
    }

    void multiCreateAcceptsOnlyTwoFlags() {
        const auto parsed = parse("client x: multi create -c /a");
        QVERIFY(!parsed.ok());
        QCOMPARE(parsed.error().message(), std::string("column 24: expected -e or -s, found \"-c\""));
    }

    void rejectsConflictingFlags_data() {
        QTest::addColumn<QString>("flags");
        QTest::addColumn<bool>("fit");
        for (const char* bad :
             {"-e -c", "-c -e", "-e -t 500ms", "-t 500ms -e", "-c -t 500ms", "-t 500ms -c", "-c -s", "-s -c"})
            QTest::newRow(bad) << QString(bad) << false;
        for (const char* good : {"-e -s", "-s -t 500ms", "-t 500ms -s"})
            QTest::newRow(good) << QString(good) << true;
    }
    void rejectsConflictingFlags() {
        QFETCH(QString, flags);
        QFETCH(bool, fit);
        QCOMPARE(parse("client x: create " + flags.toStdString() + " /a").ok(), fit);
    }

    void errorsNameTheColumn_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("place");
        QTest::addRow("unknown verb") << "frob 1"
                                      << "column 1";
        QTest::addRow("quoted verb") << "\"kill\" 1"
                                     << "column 1";
        QTest::addRow("quoted keyword") << "heal \"all\""
                                        << "column 6";
        QTest::addRow("quoted client verb") << "client x: \"get\" /a"
                                            << "column 11";
        QTest::addRow("missing node") << "kill"
                                      << "column 5";
        QTest::addRow("node out of range") << "kill 64"
                                           << "column 6";
        QTest::addRow("extra argument") << "kill 1 2"
                                        << "column 8";
        QTest::addRow("no link") << "cut 12"
                                 << "column 5";
        QTest::addRow("unterminated quote") << "client x: set /a \"b"
                                            << "column 18";
        QTest::addRow("missing exclusion") << "kill any not"
                                           << "column 13";
        QTest::addRow("unknown message type") << "hold PROPOSE 1->2"
                                              << "column 6";
        QTest::addRow("deliver has no zxid") << "deliver 1->2 zxid=1:5"
                                             << "column 14";
        QTest::addRow("hold applies only to future messages") << "hold PING 1->2 sent=12"
                                                              << "column 16";
        QTest::addRow("invalid record number") << "drop PING 1->2 sent=0"
                                               << "column 16";
        QTest::addRow("no such timer") << "fire nonsense 1"
                                       << "column 6";
        QTest::addRow("END cannot be dropped") << "drop END 1->2"
                                               << "column 6";
        QTest::addRow("END cannot be duplicated") << "duplicate END 1->2"
                                                  << "column 11";
        QTest::addRow("timers without a node") << "hold timers"
                                               << "column 12";
        QTest::addRow("bad zxid") << "drop 1->2 zxid=5"
                                  << "column 11";
        QTest::addRow("unknown distribution") << "delay 1->2 5ms normal"
                                              << "column 16";
        QTest::addRow("clock too fast") << "drift 1 2001"
                                        << "column 9";
        QTest::addRow("unknown multi operation") << "client x: multi create /a; frob /b"
                                                 << "column 28";
        QTest::addRow("check outside of a multi") << "client x: check /a"
                                                  << "column 11";
        QTest::addRow("no ACL") << "client x: setacl /a world"
                                << "column 21";
        QTest::addRow("unknown permission") << "client x: setacl /a world:anyone:x"
                                            << "column 21";
        QTest::addRow("invalid chroot path") << "client x at 1 chroot app"
                                             << "column 22";
        QTest::addRow("odd hex") << "conn 1 send abc"
                                 << "column 13";
    }
    void errorsNameTheColumn() {
        QFETCH(QString, text);
        QFETCH(QString, place);
        const auto parsed = parse(text.toStdString());
        QVERIFY(!parsed.ok());
        QCOMPARE(QString::fromStdString(parsed.error().location.english), place);
    }

    void arbitraryDataRoundTrips() {
        Rng rng(11);
        for (int i = 0; i < 3000; ++i) {
            ClientRequest r;
            r.client = "c";
            r.verb = ClientVerb::Set;
            r.path = "/p";
            for (auto n = rng.uniformBelow(12); n > 0; --n)
                r.data += static_cast<char>(rng.uniformBelow(256));
            const Command command = r;
            const auto back = parse(format(command));
            QVERIFY(back.ok());
            QVERIFY(*back == command);
        }
    }

    void arbitraryMultiRoundTrips() {
        static constexpr ClientVerb Verbs[] = {ClientVerb::Create, ClientVerb::Set, ClientVerb::Delete,
                                               ClientVerb::Check};
        Rng rng(13);
        for (int i = 0; i < 3000; ++i) {
            ClientRequest r;
            r.client = "c";
            r.verb = ClientVerb::Multi;
            for (auto parts = rng.uniformBetween(1, 4); parts > 0; --parts) {
                MultiOperation p;
                p.verb = Verbs[rng.uniformBelow(4)];
                p.path = "/p";
                for (auto n = rng.uniformBelow(4); n > 0; --n)
                    p.path += static_cast<char>(rng.uniformBetween(33, 126));
                const bool hasData = p.verb == ClientVerb::Create || p.verb == ClientVerb::Set;
                for (auto n = hasData ? rng.uniformBelow(6) : 0; n > 0; --n)
                    p.data += static_cast<char>(rng.uniformBelow(256));
                if (p.verb != ClientVerb::Create) p.version = static_cast<std::int32_t>(rng.uniformBetween(-1, 3));
                p.sequential = p.verb == ClientVerb::Create && rng.withProbability(1, 2);
                r.parts.push_back(std::move(p));
            }
            const Command command = r;
            const auto back = parse(format(command));
            QVERIFY2(back.ok(), format(command).c_str());
            QVERIFY2(*back == command, format(command).c_str());
        }
    }

    void spaceBeforeSemicolonIsOptional() {
        for (const char* text : {"client x: multi delete /a; check /b", "client x: multi delete /a ; check /b",
                                 "client x: multi delete /a ;check /b"}) {
            const bool apart = std::string_view(text).find(";c") == std::string_view::npos;
            QCOMPARE(parse(text).ok(), apart);
        }
    }

    void rejectsGarbageWithoutCrashing() {
        Rng rng(12);
        for (int i = 0; i < 20000; ++i) {
            std::string text = i % 2 ? "client " : "cut ";
            for (auto n = rng.uniformBelow(20); n > 0; --n)
                text += static_cast<char>(rng.uniformBelow(256));
            const auto parsed = parse(text);
            if (!parsed) QVERIFY(!parsed.error().text.empty());
        }
    }

    void resolvesBoundNamesToNodes() {
        const auto parsed = parse("kill A", {{"A", NodeId{3}}});
        QVERIFY(parsed.ok());
        QCOMPARE(format(*parsed), std::string("kill 3"));
        QVERIFY(!parse("kill A").ok());
    }
};

QTEST_APPLESS_MAIN(TestCommand)

}  // namespace tst_command

#include "tst_command.moc"
