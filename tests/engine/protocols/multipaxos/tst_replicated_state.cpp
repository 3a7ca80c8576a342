// Tests the execution of Multi-Paxos entries.
#include <QTest>

#include "tests/engine/protocols/multipaxos/samples.h"

namespace tst_replicated_state {

using namespace qs;
using namespace qs::multipaxos;
using namespace qs::multipaxos::samples;
using tree::ErrorCode;

class TestReplicatedState : public QObject {
    Q_OBJECT

private slots:
    void executesOnlyTheNextRequestOfEachServer() {
        ReplicatedState state = withSession();
        const auto takesEffect = [&](RequestId id) {
            return execute(state, write(id, create("/n", tree::CreateMode::PersistentSequential))).hasEffect;
        };
        QVERIFY(!takesEffect({One, 1, 3}));
        QVERIFY(takesEffect({One, 1, 2}));
        QVERIFY(!takesEffect({One, 1, 2}));
        QVERIFY(takesEffect({One, 1, 3}));
        QVERIFY(!takesEffect({One, 2, 2}));
        QVERIFY(takesEffect({One, 2, 1}));
        QVERIFY(!takesEffect({One, 1, 4}));
        QCOMPARE(state.tree.children("/").size(), 4UZ);  // including /zookeeper
        QCOMPARE(state.firstOpenSlot(), Slot{10});
    }

    void sessionBelongsToTheServerThatLastResumedIt() {
        ReplicatedState state = withSession();
        QVERIFY(execute(state, write({Two, 1, 1}, create("/a"))).outcome.code == ErrorCode::SessionMoved);
        execute(state, resume({Two, 1, 2}));
        QVERIFY(execute(state, write({One, 1, 2}, create("/a"))).outcome.code == ErrorCode::SessionMoved);
        QVERIFY(execute(state, write({Two, 1, 3}, create("/a"))).outcome.code == ErrorCode::Ok);
        execute(state, write({Two, 1, 4}, tree::CloseSessionRequest{}));
        execute(state, resume({Two, 1, 5}));
        QVERIFY(execute(state, write({Two, 1, 6}, create("/b"))).outcome.code == ErrorCode::SessionExpired);
    }

    void resumptionThatMissedAnotherLeavesTheSession() {
        ReplicatedState state = withSession();
        const auto isOutdated = [&state](RequestId id, Slot knownSlot) {
            const RequestPtr resumption = makeRequest({id, Session, 0, ResumeSession{4000, knownSlot}, {}});
            return execute(state, entryOf(resumption)).isResumptionOutdated;
        };

        QVERIFY(!isOutdated({Two, 1, 1}, 0));  // Opening a session is not a resumption.
        QVERIFY(!isOutdated({Two, 1, 2}, 0));  // The server already owns the session.
        QVERIFY(isOutdated({One, 1, 2}, 3));
        QVERIFY(execute(state, write({Two, 1, 3}, create("/a"))).outcome.code == ErrorCode::Ok);
        QVERIFY(!isOutdated({One, 1, 3}, 4));
    }

    void ignoresExpiryOfReplacedLeader() {
        ReplicatedState state = withSession();
        execute(state, write({One, 1, 2}, create("/lock", tree::CreateMode::Ephemeral)));
        execute(state, entryOf(Leads{}, Second));
        execute(state, entryOf(Leads{}, First));
        QVERIFY(!execute(state, entryOf(ExpireSession{Session}, First)).hasEffect);
        QVERIFY(state.tree.find("/lock"));
        QVERIFY(execute(state, entryOf(ExpireSession{Session}, Second)).hasEffect);
        QVERIFY(!state.tree.find("/lock"));
    }

    void checksTtlAgainWithTheTimeOfTheEntry() {
        ReplicatedState state = withSession();
        tree::CreateRequest ttl = create("/t", tree::CreateMode::PersistentTtl);
        ttl.createOpcode = tree::CreateOpcode::CreateTtl;
        ttl.ttlMs = 500;
        execute(state, write({One, 1, 2}, ttl));
        QVERIFY(!execute(state, entryOf(CleanUp{"/t"}, First, 1500)).hasEffect);
        QVERIFY(!execute(state, entryOf(CleanUp{"/s"}, First, 1501)).hasEffect);
        QVERIFY(execute(state, entryOf(CleanUp{"/t"}, First, 1501)).hasEffect);
        QVERIFY(!state.tree.find("/t"));
    }

    void usesTheRulesOfTheEntry() {
        ReplicatedState state = withSession();
        const tree::DeleteRequest denied{"/a/b"};
        execute(state, write({One, 1, 2}, create("/a")));
        execute(state, write({One, 1, 3}, create("/a/b")));
        execute(state, write({One, 1, 4}, tree::SetAclRequest{"/a", *tree::readOnlyAcl()}));
        QVERIFY(execute(state, write({One, 1, 5}, denied)).outcome.code == ErrorCode::NoAuth);
        Entry lenient = write({One, 1, 6}, denied);
        lenient.rules.skipAcl = true;
        QVERIFY(execute(state, lenient).outcome.code == ErrorCode::Ok);
    }

    void refusesReconfiguration() {
        ReplicatedState state = withSession();
        QVERIFY(execute(state, write({One, 1, 2}, tree::ReconfigRequest{})).outcome.code ==
                ErrorCode::ReconfigDisabled);
    }
};

QTEST_APPLESS_MAIN(TestReplicatedState)

}  // namespace tst_replicated_state

#include "tst_replicated_state.moc"
