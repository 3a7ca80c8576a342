// Tests the execution of Multi-Paxos entries, and the file that stores them.
#include <QTest>

#include "engine/protocols/common/record_log.h"
#include "engine/protocols/multipaxos/log_file.h"

namespace tst_replicated_state {

using namespace qs;
using namespace qs::multipaxos;
using tree::ErrorCode;

constexpr NodeId One{1};
constexpr NodeId Two{2};
constexpr SessionId Session{7};
const Ballot First = Ballot::of(1, One);
const Ballot Second = Ballot::of(2, Two);

Entry entryOf(Entry::Command command, Ballot origin = First, std::int64_t timeMs = 1000) {
    return {std::move(command), origin, timeMs, {}};
}

/// All requests have the same xid, as those of a client that restarts its xids on every connection may.
Entry write(RequestId id, tree::WriteRequest request) {
    return entryOf(makeRequest({id, Session, 1, machine::ForwardedOp{std::move(request)}, {}}));
}

Entry resume(RequestId id) {
    return entryOf(makeRequest({id, Session, 0, ResumeSession{4000}, {}}));
}

tree::CreateRequest create(const char* path, tree::CreateMode mode = tree::CreateMode::Persistent) {
    return {path, tree::Data("x"), *tree::openAcl(), static_cast<std::int32_t>(mode)};
}

/// Returns a state in which the first request of server 1 has opened the session.
ReplicatedState withSession() {
    ReplicatedState out;
    execute(out, entryOf(Leads{}));
    execute(out, write({One, 1, 1}, tree::CreateSessionRequest{4000}));
    return out;
}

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
        QCOMPARE(state.tree.children("/").size(), std::size_t{4});  // including /zookeeper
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

    void logFileRoundTrips() {
        DurableState state{withSession(), 3, Second};
        Slot slot = 5;
        for (const Entry& entry : {entryOf(NoOp{}), entryOf(Leads{}), write({One, 1, 2}, create("/a")),
                                   resume({Two, 1, 1}), entryOf(ExpireSession{Session}), entryOf(CleanUp{"/c"})})
            state.apply(SaveVote{slot++, {First, std::make_shared<const Entry>(entry)}});
        const std::string file = encodeLog(state);
        DurableState read = decodeLog(file).value().state;
        QCOMPARE(encodeLog(read), file);
        QCOMPARE(read.votes.size(), std::size_t{6});
        QVERIFY(execute(read.snapshot, *read.votes.at(7).entry).outcome.path == "/a");
    }

    void discardsTornWriteButRefusesCorruption() {
        const std::string start = encodeLog({withSession(), 1, First});
        const std::string appended = machine::encodeRecordBatch(encodeRecord(SavePromise{Second}));
        QVERIFY(decodeLog(start + appended).value().state.promised == Second);
        for (std::size_t size = 0; size < appended.size(); ++size) {
            const DecodedLog torn = decodeLog(start + appended.substr(0, size)).value();
            QCOMPARE(torn.validBytes, start.size());
            QVERIFY(torn.state.promised == First);
        }
        for (std::size_t at = 0; at < start.size() + appended.size(); ++at) {
            std::string file = start + appended + appended;
            file[at] = static_cast<char>(file[at] ^ 1);
            QVERIFY2(!decodeLog(file), qPrintable(QString::number(at)));
        }
    }
};

QTEST_APPLESS_MAIN(TestReplicatedState)

}  // namespace tst_replicated_state

#include "tst_replicated_state.moc"
