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

struct Fixture : test::AnalyzedEnsemble {
    SessionId start(const std::string& client) {
        run("client " + client + ": get /");
        return sessionOf(client);
    }
    void disconnect(ConnectionId connection, SessionId session, const Text& reason) {
        record(Leader, trace::ClientDisconnected{connection, session, phraseText(reason)});
        flush();
    }
    void expire(SessionId session) {
        record(Leader, trace::SessionExpired{session});
        flush();
    }
    /// A server rejects a connection because its session has expired. Old recordings do not name the session.
    void rejectReconnect(SessionId session) {
        const ConnectionId connection{100};
        record(Leader, trace::ClientConnected{connection, false});
        disconnect(connection, session, makeText<Phrase::SessionExpired>());
    }
    std::uint64_t cutOff(const std::string& client, NodeSet nodes) {
        return record({}, trace::FaultChanged{.kind = FaultKind::ClientLink,
                                              .on = !nodes.empty(),
                                              .amount = static_cast<std::int64_t>(nodes.bits()),
                                              .text = text(client)});
    }
};

}  // namespace

class TstExpiryTracker : public QObject {
    Q_OBJECT

private slots:
    void rejectionNotifiesOnlyExpiredClient() {
        Fixture f;
        const SessionId ada = f.start("ada");
        f.expire(ada);
        QVERIFY(f.expiries.noticeFor(ada, End).kind == Kind::None);

        const SessionId bob = f.start("bob");
        f.expire(bob);
        f.pass(1000);
        f.rejectReconnect(ada);
        QVERIFY(f.expiries.noticeFor(bob, End).kind == Kind::None);
        QVERIFY(f.expiries.noticeFor(ada, VirtualTime::ofMs(999)).kind == Kind::None);
        QVERIFY(f.expiries.noticeFor(ada, VirtualTime::ofMs(1000)).kind == Kind::Notified);
    }

    void rejectionWithoutSessionIsNotAttributed() {
        Fixture f;
        const SessionId ada = f.start("ada");
        const SessionId bob = f.start("bob");
        f.expire(ada);
        f.expire(bob);
        f.rejectReconnect({});
        QVERIFY(f.expiries.noticeFor(ada, End).kind == Kind::Unknown);
        QVERIFY(f.expiries.noticeFor(bob, End).kind == Kind::Unknown);
    }

    void clientThatDisconnectedWithoutFaultHasExited() {
        Fixture f;
        const SessionId ada = f.start("ada");
        const SessionId bob = f.start("bob");
        f.cutOff("bob", NodeSet::of(f.Leader));
        f.pass(500);
        f.disconnect(f.connectionOf("ada"), ada, makeText<Phrase::ClientClosed>());
        f.disconnect(f.connectionOf("bob"), bob, makeText<Phrase::ClientClosed>());
        f.pass(4000);
        f.expire(ada);
        f.expire(bob);
        QVERIFY(f.expiries.exitTime(ada) == VirtualTime::ofMs(500));
        QVERIFY(f.expiries.exitTime(bob).isNever());
    }

    void cutLastsFromItsFirstRecordUntilItIsHealed() {
        Fixture f;
        f.pass(100);
        const std::uint64_t cutSeq = f.cutOff("ada", NodeSet::of(f.Leader));
        f.pass(100);
        f.cutOff("ada", NodeSet::of(f.Leader).unite(NodeSet::of(f.Follower)));
        f.pass(100);
        f.cutOff("ada", {});
        f.flush();
        QVERIFY(!f.faults.faultAt("ada", cutSeq - 1).isActive());
        QVERIFY(f.faults.faultAt("ada", cutSeq).isActive());
        QVERIFY(f.faults.cutTime("ada", f.Leader, VirtualTime::ofMs(250)) == VirtualTime::ofMs(100));
        QVERIFY(f.faults.cutTime("ada", f.Follower, VirtualTime::ofMs(250)) == VirtualTime::ofMs(200));
        QVERIFY(f.faults.cutTime("ada", f.Leader, VirtualTime::ofMs(300)).isNever());
    }
};

QTEST_APPLESS_MAIN(TstExpiryTracker)

}  // namespace tst_expiry_tracker

#include "tst_expiry_tracker.moc"
