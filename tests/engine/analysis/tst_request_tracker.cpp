// Tests RequestTracker, which matches responses to the requests of built-in clients.
#include <QTest>

#include "tests/engine/analysis/analyzed_ensemble.h"

namespace tst_request_tracker {

using namespace qs;
using namespace qs::analysis;

class TestRequestTracker : public QObject {
    Q_OBJECT

private slots:
    void matchesErrorToRequest() {
        test::AnalyzedEnsemble ensemble;
        ensemble.execute("client ada: create /a x");
        ensemble.execute("client ada: create /a x");
        QCOMPARE(ensemble.responses.size(), 2UZ);
        QVERIFY(ensemble.responses[0].error == tree::ErrorCode::Ok);
        QVERIFY(ensemble.responses[1].error == tree::ErrorCode::NodeExists);
        QCOMPARE(ensemble.responses[1].client, std::string("ada"));
        QCOMPARE(ensemble.responses[1].request.path, std::string("/a"));
    }

    /// An idle client also has a name, so views never have to show its session ID instead.
    void namesSessionBeforeFirstRequest() {
        test::AnalyzedEnsemble ensemble;
        ensemble.issue("client carl at 1");
        ensemble.issue("client ben at 1");
        ensemble.openSession(ConnectionId{2}, SessionId{0x71}, "ben");
        ensemble.openSession(ConnectionId{4}, SessionId{0x72}, "carl");
        ensemble.openSession(ConnectionId{6}, SessionId{0x73});
        ensemble.flush();

        QCOMPARE(ensemble.requests.builtInClientNameOf(SessionId{0x71}), std::string("ben"));
        QCOMPARE(ensemble.requests.builtInClientNameOf(SessionId{0x72}), std::string("carl"));
        QCOMPARE(ensemble.requests.builtInClientNameOf(SessionId{0x73}), std::string());
    }

    void distinguishesIdenticalConcurrentRequests() {
        test::AnalyzedEnsemble ensemble;
        ensemble.responds = false;
        for (const char* text :
             {"client bob at 1", "client ada at 1", "client bob: create /a x", "client ada: create /a x"})
            ensemble.execute(text);
        QCOMPARE(ensemble.requests.builtInClientNameOf(ensemble.sessionOf("ada")), std::string("ada"));
        QCOMPARE(ensemble.requests.builtInClientNameOf(ensemble.sessionOf("bob")), std::string("bob"));
    }

    /// A leaderless store has no global history. A client reads what its node has on disk, including all siblings.
    void apStoreClientReadsLocalVersions() {
        test::AnalyzedEnsemble ensemble;
        std::vector<trace::TxnRef> writes;
        for (const char* data : {"1", "2", "3"})
            writes.push_back(ensemble.apply(tree::SetDataTxn{"/a", tree::Data(data), 0}));
        ensemble.add(ensemble.Leader, trace::VersionStored{writes[0], {}});
        ensemble.add(ensemble.Follower, trace::VersionStored{writes[2], {}});
        ensemble.execute("client ada: get /a");
        QCOMPARE(ensemble.responses.back().getResult->data, std::optional<std::string>("1"));

        ensemble.add(ensemble.Leader, trace::VersionStored{writes[1], {}});
        ensemble.execute("client ada: get /a");
        QCOMPARE(ensemble.responses.back().getResult->data, std::optional<std::string>("2\n1"));
    }

    void reportsErrorOfFailedMulti() {
        test::AnalyzedEnsemble ensemble;
        ensemble.execute("client ada: create /a x");
        ensemble.execute("client ada: multi set /a y 0; create /a z");
        QVERIFY(ensemble.responses.back().error == tree::ErrorCode::NodeExists);
        ensemble.execute("client ada: multi set /a y 0; create /b z");
        QVERIFY(ensemble.responses.back().error == tree::ErrorCode::Ok);
    }

    void connectionLossLeavesOutcomeUnknown() {
        test::AnalyzedEnsemble ensemble;
        ensemble.responds = false;
        ensemble.execute("client ada: set /a x");
        QVERIFY(ensemble.responses.empty());
        ensemble.disconnect("ada");
        ensemble.flush();
        QCOMPARE(ensemble.responses.size(), 1UZ);
        QVERIFY(!ensemble.responses[0].isOutcomeKnown);
    }

    void serverCrashLeavesOutcomeUnknown() {
        test::AnalyzedEnsemble ensemble;
        ensemble.responds = false;
        ensemble.execute("client ada: set /a x");
        ensemble.add(ensemble.Leader, trace::NodeKilled{1});
        ensemble.flush();
        QCOMPARE(ensemble.responses.size(), 1UZ);
        QVERIFY(!ensemble.responses[0].isOutcomeKnown);
    }

    /// The session of a killed program outlives it for a while, and must not be mistaken for the new session.
    void restartedProgramTakesOverName() {
        test::AnalyzedEnsemble ensemble;
        const SessionId killed{0x77};
        const SessionId fresh{0x78};
        const auto open = [&](std::uint32_t number, SessionId session, bool resumed) {
            const ConnectionId connection{number};
            ensemble.add(ensemble.Leader, trace::ClientConnected{connection, true});
            ensemble.flush();
            ensemble.execute("name conn " + std::to_string(number) + " python3");
            ensemble.add(ensemble.Leader, trace::SessionOpened{connection, session, 4000, resumed});
            ensemble.flush();
        };
        open(51, killed, false);
        ensemble.add(ensemble.Leader, trace::ClientDisconnected{ConnectionId{51}, killed, {}});
        open(53, fresh, false);
        QCOMPARE(ensemble.requests.externalName(fresh), std::string("python3"));
        QCOMPARE(ensemble.requests.externalName(killed), std::string("python3 #1"));

        open(55, killed, true);  // it was not killed after all; the newest connection gets the name
        QCOMPARE(ensemble.requests.externalName(killed), std::string("python3"));
        QCOMPARE(ensemble.requests.externalName(fresh), std::string("python3 #2"));

        ensemble.add(ensemble.Leader, trace::SessionExpired{killed});
        ensemble.apply(tree::CloseSessionTxn{}, killed);
        open(57, SessionId{0x79}, false);  // the same program with its next session
        QCOMPARE(ensemble.requests.externalName(killed), std::string("python3"));
        QCOMPARE(ensemble.requests.externalName(SessionId{0x79}), std::string("python3"));
    }

    void renamedExternalClientKeepsRequests() {
        test::AnalyzedEnsemble ensemble;
        const ConnectionId connection{51};
        const SessionId session{0x77};
        ensemble.openSession(connection, session);
        ensemble.add(ensemble.Leader, trace::ClientCall{connection, session, 1, 4, ensemble.text("/a")});
        ensemble.flush();
        QCOMPARE(ensemble.requests.externalName(session), std::string("client 1"));

        ensemble.execute("name conn 51 billing");
        QCOMPARE(ensemble.requests.externalName(session), std::string("billing"));
        const std::uint64_t response =
            ensemble.add(ensemble.Leader, trace::ClientReturn{connection, session, 1, 4, tree::ErrorCode::Ok, {}, 0});
        ensemble.flush();
        const auto last = ensemble.requests.history().lastRequest(RequestHistory::keyOf(session), response);
        QCOMPARE(last->request.path, std::string("/a"));
        QVERIFY(!last->respondedAt.isNever());
        QVERIFY(ensemble.responses.empty());
    }

    void historyOmitsLaterRecordsOfSameInstant() {
        test::AnalyzedEnsemble ensemble;
        ensemble.responds = false;
        ensemble.execute("client ada: set /a x");
        const std::uint64_t loss = ensemble.disconnect("ada");
        ensemble.execute("client ada: set /b y");

        const RequestHistory& history = ensemble.requests.history();
        QVERIFY(history.lastRequest("ada", loss - 1)->respondedAt.isNever());
        QVERIFY(!history.lastRequest("ada", loss)->isOutcomeKnown);
        QCOMPARE(history.lastRequest("ada", loss)->request.path, std::string("/a"));
        QVERIFY(!history.lastRequest("ada", 0));
        QVERIFY(!history.lastRequest("bob", loss));
    }
};

QTEST_APPLESS_MAIN(TestRequestTracker)

}  // namespace tst_request_tracker

#include "tst_request_tracker.moc"
