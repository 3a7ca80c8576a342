// Tests what ExpiryTracker infers about the client of an expired session, and the client faults that it considers.
#include <QTest>

#include "engine/base/phrases.h"
#include "tests/engine/analysis/analyzed_ensemble.h"

namespace tst_expiry_tracker {

using namespace qs;
using namespace qs::analysis;

namespace {

using Kind = ExpiryNotice::Kind;

constexpr VirtualTime End = VirtualTime::ofMs(60'000);

/// An ensemble whose clients lose their connections and sessions.
struct ExpiringSessions : test::AnalyzedEnsemble {
    SessionId start(const std::string& client) {
        execute("client " + client + ": get /");
        return sessionOf(client);
    }
    void closeConnection(ConnectionId connection, SessionId session, const Text& reason) {
        add(Leader, trace::ClientDisconnected{connection, session, text(reason)});
        flush();
    }
    void expire(SessionId session) {
        add(Leader, trace::SessionExpired{session});
        flush();
    }
    /// A server rejects a connection because its session has expired. Old recordings do not name the session.
    void rejectReconnect(SessionId session) {
        const ConnectionId connection{100};
        add(Leader, trace::ClientConnected{connection, false});
        closeConnection(connection, session, makeText<Phrase::SessionExpired>());
    }
    std::uint64_t cutOff(const std::string& client, NodeSet nodes) {
        return add(0, trace::FaultChanged{.kind = FaultKind::ClientLink,
                                          .on = !nodes.empty(),
                                          .amount = static_cast<std::int64_t>(nodes.bits()),
                                          .text = text(client)});
    }
};

}  // namespace

class TestExpiryTracker : public QObject {
    Q_OBJECT

private slots:
    void rejectionNotifiesOnlyExpiredClient() {
        ExpiringSessions ensemble;
        const SessionId ada = ensemble.start("ada");
        ensemble.expire(ada);
        QVERIFY(ensemble.expiries.noticeFor(ada, End).kind == Kind::None);

        const SessionId bob = ensemble.start("bob");
        ensemble.expire(bob);
        ensemble.pass(1s);
        ensemble.rejectReconnect(ada);
        QVERIFY(ensemble.expiries.noticeFor(bob, End).kind == Kind::None);
        QVERIFY(ensemble.expiries.noticeFor(ada, VirtualTime::ofMs(999)).kind == Kind::None);
        QVERIFY(ensemble.expiries.noticeFor(ada, VirtualTime::ofMs(1000)).kind == Kind::Notified);
    }

    void clientThatDisconnectedWithoutFaultHasExited() {
        ExpiringSessions ensemble;
        const SessionId ada = ensemble.start("ada");
        const SessionId bob = ensemble.start("bob");
        ensemble.cutOff("bob", NodeSet::of(ensemble.Leader));
        ensemble.pass(500ms);
        ensemble.closeConnection(ensemble.connectionOf("ada"), ada, makeText<Phrase::ClientClosed>());
        ensemble.closeConnection(ensemble.connectionOf("bob"), bob, makeText<Phrase::ClientClosed>());
        ensemble.pass(4s);
        ensemble.expire(ada);
        ensemble.expire(bob);
        QVERIFY(ensemble.expiries.exitTime(ada) == VirtualTime::ofMs(500));
        QVERIFY(ensemble.expiries.exitTime(bob).isNever());
    }

    void cutLastsFromItsFirstRecordUntilItIsHealed() {
        ExpiringSessions ensemble;
        ensemble.pass(100ms);
        const std::uint64_t cutSeq = ensemble.cutOff("ada", NodeSet::of(ensemble.Leader));
        ensemble.pass(100ms);
        ensemble.cutOff("ada", NodeSet::of(ensemble.Leader).unite(NodeSet::of(ensemble.Follower)));
        ensemble.pass(100ms);
        ensemble.cutOff("ada", {});
        ensemble.flush();
        QVERIFY(!ensemble.faults.faultAt("ada", cutSeq - 1).isActive());
        QVERIFY(ensemble.faults.faultAt("ada", cutSeq).isActive());
        QVERIFY(ensemble.faults.cutTime("ada", ensemble.Leader, VirtualTime::ofMs(250)) == VirtualTime::ofMs(100));
        QVERIFY(ensemble.faults.cutTime("ada", ensemble.Follower, VirtualTime::ofMs(250)) == VirtualTime::ofMs(200));
        QVERIFY(ensemble.faults.cutTime("ada", ensemble.Leader, VirtualTime::ofMs(300)).isNever());
    }
};

QTEST_APPLESS_MAIN(TestExpiryTracker)

}  // namespace tst_expiry_tracker

#include "tst_expiry_tracker.moc"
