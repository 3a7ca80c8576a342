// Tests RequestTracker, which matches responses to the requests of built-in clients and maps sessions to clients.
#include <QTest>

#include "tests/engine/analysis/analyzed_ensemble.h"

namespace tst_request_tracker {

using namespace qs;
using namespace qs::analysis;

namespace {

struct Fixture {
    test::AnalyzedEnsemble ensemble;
    const RequestTracker& tracker = ensemble.requests;
    const std::vector<RequestOutcome>& responses = ensemble.responses;

    void run(const std::string& text) {
        ensemble.run(text);
        ensemble.flush();
    }
};

}  // namespace

class TstRequestTracker : public QObject {
    Q_OBJECT

private slots:
    void matchesErrorToRequest() {
        Fixture b;
        b.run("client ada: create /a x");
        b.run("client ada: create /a x");
        QCOMPARE(b.responses.size(), std::size_t{2});
        QVERIFY(b.responses[0].error == tree::ErrorCode::Ok);
        QVERIFY(b.responses[1].error == tree::ErrorCode::NodeExists);
        QCOMPARE(b.responses[1].client, std::string("ada"));
        QCOMPARE(b.responses[1].request.path, std::string("/a"));
    }

    void mapsSessionToOnlyPossibleClient() {
        Fixture b;
        b.ensemble.responds = false;
        b.ensemble.run("client ada: create /a x");
        b.run("client bob: create /b x");
        QCOMPARE(b.tracker.builtInClientNameOf(b.ensemble.sessionOf("ada")), std::string("ada"));
        QCOMPARE(b.tracker.builtInClientNameOf(b.ensemble.sessionOf("bob")), std::string("bob"));
        QCOMPARE(b.tracker.builtInClientNameOf(SessionId{99}), std::string());
    }

    /// An idle client also has a name, so views never have to show its session ID instead.
    void namesSessionBeforeFirstRequest() {
        Fixture b;
        const auto open = [&b](std::uint32_t connection, std::int64_t session) {
            b.ensemble.record(b.ensemble.Leader, trace::ClientConnected{ConnectionId{connection}, false});
            b.ensemble.record(b.ensemble.Leader,
                              trace::SessionOpened{ConnectionId{connection}, SessionId{session}, 4000, false});
            b.ensemble.flush();
        };
        const std::string here = toString(b.ensemble.Leader);
        for (const std::string& start : {"client carl at " + here, "client ben at " + here})
            b.ensemble.record({}, trace::CommandIssued{trace::CommandSource::User, b.ensemble.text(start)});
        open(2, 0x71);
        open(4, 0x72);
        open(6, 0x73);
        QCOMPARE(b.tracker.builtInClientNameOf(SessionId{0x71}), std::string("carl"));
        QCOMPARE(b.tracker.builtInClientNameOf(SessionId{0x72}), std::string("ben"));
        QCOMPARE(b.tracker.builtInClientNameOf(SessionId{0x73}), std::string());
    }

    void distinguishesIdenticalConcurrentRequests() {
        Fixture b;
        b.ensemble.responds = false;
        for (const char* text :
             {"client bob at 1", "client ada at 1", "client bob: create /a x", "client ada: create /a x"})
            b.ensemble.run(text);
        b.ensemble.flush();
        QCOMPARE(b.tracker.builtInClientNameOf(b.ensemble.sessionOf("ada")), std::string("ada"));
        QCOMPARE(b.tracker.builtInClientNameOf(b.ensemble.sessionOf("bob")), std::string("bob"));
    }

    /// Client ada opens a second session while a request of the first one is still pending.
    void assignsNewSessionToClientWithoutSession() {
        Fixture b;
        b.run("client ada: create /a x");
        b.ensemble.record(b.ensemble.Leader, trace::ClientDisconnected{b.ensemble.connectionOf("ada"), {}, {}});
        for (const char* command : {"client ada: get /a", "client ada-2 at 1", "client ada-2: get /a"})
            b.ensemble.record({}, trace::CommandIssued{trace::CommandSource::User, b.ensemble.text(command)});
        const ConnectionId connection{20};
        const SessionId session{0x99};
        b.ensemble.record(b.ensemble.Leader, trace::ClientConnected{connection, false});
        b.ensemble.record(b.ensemble.Leader, trace::SessionOpened{connection, session, 4000, false});
        b.ensemble.flush();
        QCOMPARE(b.tracker.builtInClientNameOf(session), std::string("ada-2"));
        b.ensemble.record(b.ensemble.Leader, trace::ClientCall{connection, session, 1, 4, b.ensemble.text("/a")});
        b.ensemble.flush();
        QCOMPARE(b.tracker.builtInClientNameOf(session), std::string("ada-2"));
    }

    /// A leaderless store has no global history. A client reads what its node has on disk, including all siblings.
    void apStoreClientReadsLocalVersions() {
        Fixture b;
        std::vector<trace::TxnRef> writes;
        for (const char* data : {"1", "2", "3"})
            writes.push_back(b.ensemble.apply(tree::SetDataTxn{"/a", tree::Data(data), 0}));
        b.ensemble.record(b.ensemble.Leader, trace::VersionStored{writes[0], {}});
        b.ensemble.record(b.ensemble.Follower, trace::VersionStored{writes[2], {}});
        b.run("client ada: get /a");
        QCOMPARE(b.responses.back().getResult->data, std::optional<std::string>("1"));
        b.ensemble.record(b.ensemble.Leader, trace::VersionStored{writes[1], {}});
        b.run("client ada: get /a");
        QCOMPARE(b.responses.back().getResult->data, std::optional<std::string>("2\n1"));
    }

    void reportsErrorOfFailedMulti() {
        Fixture b;
        b.run("client ada: create /a x");
        b.run("client ada: multi set /a y 0; create /a z");
        QVERIFY(b.responses.back().error == tree::ErrorCode::NodeExists);
        b.run("client ada: multi set /a y 0; create /b z");
        QVERIFY(b.responses.back().error == tree::ErrorCode::Ok);
    }

    void connectionLossLeavesOutcomeUnknown() {
        Fixture b;
        b.ensemble.responds = false;
        b.run("client ada: set /a x");
        QVERIFY(b.responses.empty());
        b.ensemble.record(b.ensemble.Leader, trace::ClientDisconnected{b.ensemble.connectionOf("ada"), {}, {}});
        b.ensemble.flush();
        QCOMPARE(b.responses.size(), std::size_t{1});
        QVERIFY(!b.responses[0].isOutcomeKnown);
    }

    void serverCrashLeavesOutcomeUnknown() {
        Fixture b;
        b.ensemble.responds = false;
        b.run("client ada: set /a x");
        b.ensemble.record(b.ensemble.Leader, trace::NodeKilled{1});
        b.ensemble.flush();
        QCOMPARE(b.responses.size(), std::size_t{1});
        QVERIFY(!b.responses[0].isOutcomeKnown);
    }

    /// The session of a killed program outlives it for a while, and must not be mistaken for the new session.
    void restartedProgramTakesOverName() {
        Fixture b;
        const SessionId killed{0x77};
        const SessionId fresh{0x78};
        const auto open = [&b](std::uint32_t number, SessionId session, bool resumed) {
            const ConnectionId connection{number};
            b.ensemble.record(b.ensemble.Leader, trace::ClientConnected{connection, true});
            b.ensemble.flush();
            b.run("name conn " + std::to_string(number) + " python3");
            b.ensemble.record(b.ensemble.Leader, trace::SessionOpened{connection, session, 4000, resumed});
            b.ensemble.flush();
        };
        open(51, killed, false);
        b.ensemble.record(b.ensemble.Leader, trace::ClientDisconnected{ConnectionId{51}, killed, {}});
        open(53, fresh, false);
        QCOMPARE(b.tracker.externalName(fresh), std::string("python3"));
        QCOMPARE(b.tracker.externalName(killed), std::string("python3 #1"));
        open(55, killed, true);  // it was not killed after all; the newest connection gets the name
        QCOMPARE(b.tracker.externalName(killed), std::string("python3"));
        QCOMPARE(b.tracker.externalName(fresh), std::string("python3 #2"));
        b.ensemble.record(b.ensemble.Leader, trace::SessionExpired{killed});
        b.ensemble.apply(tree::CloseSessionTxn{}, killed);
        open(57, SessionId{0x79}, false);  // the same program with its next session
        QCOMPARE(b.tracker.externalName(killed), std::string("python3"));
        QCOMPARE(b.tracker.externalName(SessionId{0x79}), std::string("python3"));
    }

    void renamedExternalClientKeepsRequests() {
        Fixture b;
        const ConnectionId connection{51};
        const SessionId session{0x77};
        b.ensemble.record(b.ensemble.Leader, trace::ClientConnected{connection, true});
        b.ensemble.record(b.ensemble.Leader, trace::SessionOpened{connection, session, 4000, false});
        b.ensemble.record(b.ensemble.Leader, trace::ClientCall{connection, session, 1, 4, b.ensemble.text("/a")});
        b.ensemble.flush();
        QCOMPARE(b.tracker.externalName(session), std::string("client 1"));
        b.run("name conn 51 billing");
        QCOMPARE(b.tracker.externalName(session), std::string("billing"));
        const std::uint64_t response = b.ensemble.record(
            b.ensemble.Leader, trace::ClientReturn{connection, session, 1, 4, tree::ErrorCode::Ok, {}, 0});
        b.ensemble.flush();
        const auto last = b.tracker.history().lastRequest("billing", response);
        QCOMPARE(last->request.path, std::string("/a"));
        QVERIFY(!last->respondedAt.isNever());
        QVERIFY(b.responses.empty());
    }

    void historyOmitsLaterRecordsOfSameInstant() {
        Fixture b;
        b.ensemble.responds = false;
        b.run("client ada: set /a x");
        const std::uint64_t loss =
            b.ensemble.record(b.ensemble.Leader, trace::ClientDisconnected{b.ensemble.connectionOf("ada"), {}, {}});
        b.run("client ada: set /b y");

        const RequestHistory& history = b.tracker.history();
        QVERIFY(history.lastRequest("ada", loss - 1)->respondedAt.isNever());
        QVERIFY(!history.lastRequest("ada", loss)->isOutcomeKnown);
        QCOMPARE(history.lastRequest("ada", loss)->request.path, std::string("/a"));
        QVERIFY(!history.lastRequest("ada", 0));
        QVERIFY(!history.lastRequest("bob", loss));
    }
};

QTEST_APPLESS_MAIN(TstRequestTracker)

}  // namespace tst_request_tracker

#include "tst_request_tracker.moc"
