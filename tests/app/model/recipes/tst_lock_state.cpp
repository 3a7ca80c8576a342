// Tests the lock state, which is derived only from znodes, sessions and watches. Covers built-in clients and the znode
// names used by kazoo, Curator and other libraries.
#include <QTest>

#include "app/model/recipes/lock_state.h"
#include "app/model/recipes/recipe_paths.h"
#include "engine/base/phrases.h"
#include "tests/support/fault_events.h"
#include "tests/support/small_ensemble.h"

namespace tst_lock_state {

using namespace qs;
using namespace qs::model;
using namespace Qt::StringLiterals;

namespace {

/// A lock whose znodes belong to external clients.
struct Fixture {
    test::SmallEnsemble ensemble;
    ClientInfo clients{ensemble.index};
    std::uint32_t connections = 900;

    Fixture() {
        ensemble.observer = [this](const trace::Batch&) { clients.finishBatch(); };
        ensemble.create("/lock");
    }
    /// Adds a client to the queue with the given znode. Names the client `who` unless that is empty.
    void join(const std::string& client, const std::string& znode, const std::string& who = {}) {
        const SessionId session = ensemble.sessionOf(client);
        if (!who.empty()) ensemble.run("name conn " + std::to_string(ensemble.connectionOf(client).value) + ' ' + who);
        ensemble.create("/lock/" + znode, "10.0.0.7", tree::ZnodeKind::Ephemeral, session);
    }
    void watch(const std::string& client, const std::string& path, tree::WatchKind kind = tree::WatchKind::DataWatch) {
        ensemble.record(
            test::SmallEnsemble::Leader,
            trace::WatchSet{ensemble.connectionOf(client), ensemble.sessionOf(client), kind, ensemble.text(path)});
    }
    void expire(SessionId session) {
        ensemble.record(test::SmallEnsemble::Leader, trace::SessionExpired{session});
        ensemble.apply(tree::CloseSessionTxn{}, session);
    }
    /// Connects an external program. As with a server process, the name is assigned after the session opens.
    SessionId connectProgram(const std::string& name) {
        const ConnectionId connection{++connections};
        const SessionId session{connections};
        ensemble.apply(tree::CreateSessionTxn{6000}, session);
        ensemble.record(test::SmallEnsemble::Leader, trace::ClientConnected{connection, true});
        ensemble.record(test::SmallEnsemble::Leader, trace::SessionOpened{connection, session, 6000, false});
        ensemble.flush();
        ensemble.run("name conn " + std::to_string(connections) + ' ' + name);
        return session;
    }
    SessionId joinAsProgram(const std::string& name, int number) {
        const SessionId session = connectProgram(name);
        ensemble.create("/lock/x__lock__000000000" + std::to_string(number), name, tree::ZnodeKind::Ephemeral, session);
        return session;
    }
    /// Simulates a server notifying a program that its session has expired.
    void notifyExpired(SessionId session) {
        const ConnectionId connection{++connections};
        ensemble.record(test::SmallEnsemble::Leader, trace::ClientConnected{connection, true});
        ensemble.record(
            test::SmallEnsemble::Leader,
            trace::ClientDisconnected{connection, session, ensemble.phraseText(makeText<Phrase::SessionExpired>())});
    }
    /// Closes the session's connection, as the operating system does when a process exits.
    void closeConnection(SessionId session) {
        const ConnectionId connection{static_cast<std::uint32_t>(session.value)};
        ensemble.record(
            test::SmallEnsemble::Leader,
            trace::ClientDisconnected{connection, session, ensemble.phraseText(makeText<Phrase::ClientClosed>())});
    }
    void sendRequest(SessionId session, std::int32_t opcode, const std::string& path) {
        const ConnectionId connection{static_cast<std::uint32_t>(session.value)};
        ensemble.record(test::SmallEnsemble::Leader,
                        trace::ClientCall{connection, session, 1, opcode, ensemble.text(path)});
    }
    QString lossSummary() { return describeLostLock(lockState().recentLosses.at(0)); }
    LockState lockState() {
        ensemble.flush();
        return lockStateOf("/lock", ensemble.index, clients);
    }
    static QStringList holders(const LockState& lock) {
        QStringList out;
        for (const LockEntry& entry : lock.queue)
            if (entry.isHolder) out << entry.clientLabel;
        return out;
    }
};

}  // namespace

class TstLockState : public QObject {
    Q_OBJECT

private slots:
    /// Kazoo's znode names start with a random prefix, so name order differs from queue order.
    void lowestSequenceNumberHoldsLock() {
        Fixture b;
        b.join("c", "0aa__lock__0000000002", "cem");
        b.join("a", "ffe__lock__0000000000", "ada");
        b.join("b", "7bd__lock__0000000001", "bob");
        b.watch("b", "/lock/ffe__lock__0000000000");
        b.watch("c", "/lock/7bd__lock__0000000001");
        const LockState lock = b.lockState();
        QVERIFY(lock.isLockQueue);
        QCOMPARE(Fixture::holders(lock), QStringList{u"ada"_s});
        QCOMPARE(lock.queue[1].clientLabel, u"bob"_s);
        QCOMPARE(lock.queue[1].watchedEntryIndex, std::optional<std::size_t>(0));
        QCOMPARE(lock.queue[2].watchedEntryIndex, std::optional<std::size_t>(1));
        QCOMPARE(lock.wakeupCount, 1);
        QCOMPARE(lock.queue[0].timeoutMs, 4000);
        QVERIFY(lock.queue[0].token == b.ensemble.tree().find("/lock/ffe__lock__0000000000")->czxid);
    }

    void countsWatchersOfHolderAndParentAsHerd() {
        Fixture b;
        for (const char* client : {"a", "b", "c", "d"})
            b.join(client, std::string(client) + "-lock-000000000" + std::to_string(client[0] - 'a'));
        b.watch("b", "/lock/a-lock-0000000000");
        b.watch("c", "/lock/a-lock-0000000000");
        b.watch("d", "/lock", tree::WatchKind::ChildWatch);
        QCOMPARE(b.lockState().wakeupCount, 3);
        b.ensemble.record(
            test::SmallEnsemble::Leader,
            trace::WatchFired{b.ensemble.connectionOf("c"), b.ensemble.sessionOf("c"),
                              tree::WatchEventType::NodeDeleted, b.ensemble.text("/lock/a-lock-0000000000")});
        QCOMPARE(b.lockState().wakeupCount, 2);
    }

    void readersShareLockUpToFirstWriter() {
        Fixture b;
        b.join("a", "_c_1-__READ__0000000000", "ada");
        b.join("b", "_c_2-__READ__0000000001", "bob");
        b.join("c", "_c_3-__WRIT__0000000002", "cem");
        b.join("d", "_c_4-__READ__0000000003", "dan");
        const LockState lock = b.lockState();
        QCOMPARE(Fixture::holders(lock), (QStringList{u"ada"_s, u"bob"_s}));
        QVERIFY(lock.queue[0].isReader && !lock.queue[2].isReader);
    }

    /// All readers behind a writer watch that writer, and all of them can proceed when it releases the lock.
    void wokenReadersAreNotHerd() {
        Fixture b;
        b.join("a", "a__lock__0000000000");
        for (const char* client : {"b", "c"}) {
            b.join(client, std::string(client) + "__rlock__000000000" + std::to_string(client[0] - 'a'));
            b.watch(client, "/lock/a__lock__0000000000");
        }
        const LockState lock = b.lockState();
        QCOMPARE(lock.wakeupCount, 2);
        QVERIFY(!lock.hasHerdEffect);
    }

    /// Each library considers only znodes that follow its own naming scheme.
    void kazooAndCuratorDoNotExcludeEachOther() {
        Fixture b;
        b.join("a", "7bd__lock__0000000000", "ada");
        b.join("b", "_c_1-lock-0000000001", "bob");
        b.join("c", "0aa__lock__0000000002", "cem");
        const LockState lock = b.lockState();
        QVERIFY(lock.hasMixedLibraries);
        QCOMPARE(Fixture::holders(lock), (QStringList{u"ada"_s, u"bob"_s}));
        QStringList lockHolders;
        for (const LockHold& each : b.clients.locks.lockHolds())
            lockHolders << lockHolderName(each, b.clients.requests);
        QCOMPARE(lockHolders, Fixture::holders(lock));
    }

    void librariesThatWatchEachOtherHaveOneHolder() {
        Fixture b;
        const std::vector<std::string> znodes{"a__lock__0000000000", "b-lock-0000000001", "c__lock__0000000002"};
        for (std::size_t i = 0; i < znodes.size(); ++i) {
            const std::string client = znodes[i].substr(0, 1);
            b.join(client, znodes[i], client);
            if (i > 0) b.watch(client, "/lock/" + znodes[i - 1]);
        }
        for (std::size_t i = 0; i < znodes.size(); ++i) {
            const LockState lock = b.lockState();
            QCOMPARE(Fixture::holders(lock), QStringList{QString::fromStdString(znodes[i].substr(0, 1))});
            QVERIFY(!lock.hasMixedLibraries);
            QCOMPARE(b.clients.locks.lockHolds().size(), i + 1);
            b.ensemble.remove("/lock/" + znodes[i]);
        }
    }

    void sessionCanHaveSeveralQueueEntries() {
        Fixture b;
        b.join("x", "0__lock__0000000000");
        b.join("a", "1__lock__0000000001");
        b.join("a", "2__lock__0000000002");
        b.watch("a", "/lock/0__lock__0000000000");
        b.watch("a", "/lock/1__lock__0000000001");
        const LockState lock = b.lockState();
        QCOMPARE(lock.queue[1].watchedEntryIndex, std::optional<std::size_t>(0));
        QCOMPARE(lock.queue[2].watchedEntryIndex, std::optional<std::size_t>(1));
        QCOMPARE(lock.wakeupCount, 1);
    }

    /// Ephemeral sequential znodes with unknown names count as a lock once one client watches another's znode.
    void detectsUnknownLocksByStructure() {
        Fixture b;
        b.join("a", "member-0000000000");
        b.join("b", "member-0000000001");
        QVERIFY(!b.lockState().isLockQueue);
        b.watch("b", "/lock/member-0000000000");
        QVERIFY(b.lockState().isLockQueue);
    }

    void showsSessionIdForUnnamedHolder() {
        Fixture b;
        b.join("a", "x__lock__0000000000");
        QCOMPARE(b.lockState().queue[0].clientLabel, u"0x1001"_s);
    }

    void showsZnodeTextAsData() {
        Fixture b;
        b.join("a", "x__lock__0000000000", "java");
        b.joinAsProgram("ada", 1);
        b.ensemble.create("/lock/x__lock__0000000002", std::string("\0\1", 2), tree::ZnodeKind::Ephemeral,
                          b.connectProgram("c"));
        const LockState lock = b.lockState();
        QCOMPARE(lock.queue[0].clientLabel, u"java"_s);
        QCOMPARE(lock.queue[0].data, u"data \"10.0.0.7\""_s);
        QVERIFY(lock.queue[1].data.isEmpty() && lock.queue[2].data.isEmpty());
    }

    void countsFullLengthOfLongQueue() {
        Fixture b;
        for (int i = 0; i < 250; ++i)
            b.join("a", "x__lock__" + QString::number(i).rightJustified(10, u'0').toStdString());
        const LockState lock = b.lockState();
        QCOMPARE(lock.queueLength, std::size_t{250});
        QCOMPARE(lock.queue.size(), LockState::MaxQueueEntries);
    }

    /// A waiter whose session expires has not lost the lock.
    void remembersHolderWhoseSessionExpired() {
        Fixture b;
        for (const char* client : {"a", "b", "c"})
            b.join(client, std::string(client) + "__lock__000000000" + std::to_string(client[0] - 'a'), client);
        b.expire(b.ensemble.sessionOf("b"));
        QVERIFY(b.lockState().recentLosses.empty());
        b.expire(b.ensemble.sessionOf("a"));
        const LockState lock = b.lockState();
        QCOMPARE(lock.queue.size(), std::size_t{1});
        QCOMPARE(lock.recentLosses.at(0).clientLabel, u"a"_s);
        QVERIFY(lock.recentLosses.at(0).token < lock.queue.front().token);
        b.join("d", "a__lock__0000000003", "a");  // the program reconnects, but the loss stays on record
        QCOMPARE(b.lockState().recentLosses.size(), std::size_t{1});
    }

    void reportsLateExpiryNotification() {
        Fixture b;
        const SessionId first = b.joinAsProgram("a", 0);
        b.joinAsProgram("b", 1);
        b.ensemble.pass(3000);
        b.expire(first);
        const QString notNotified =
            u"The client's session expired at 3.000 s. It has not been notified and may still be "
            u"working. Meanwhile, b acquired the lock."_s;
        QCOMPARE(describeLostLock(b.lockState().recentLosses.at(0)), notNotified);
        b.ensemble.pass(12'000);
        b.notifyExpired(first);
        QCOMPARE(describeLostLock(b.lockState().recentLosses.at(0)),
                 u"The client's session expired at 3.000 s. It was notified at 15.000 s and must stop on "
                 u"its own. It may have kept working for 12 s after b acquired the lock."_s);
        b.ensemble.index.seekToTime(VirtualTime::ofMs(9000));
        QCOMPARE(describeLostLock(b.lockState().recentLosses.at(0)), notNotified);
    }

    void expiredHolderMayWorkUntilShownOtherwise_data() {
        QTest::addColumn<QString>("sign");
        QTest::addColumn<QString>("expected");
        QTest::newRow("releases the lock") << u"delete"_s << u"It may have kept working until 5.000 s."_s;
        QTest::newRow("is notified") << u"notified"_s << u"It was notified at 5.000 s and must stop on its own."_s;
        QTest::newRow("queues again") << u"queue"_s << u"It reconnected with a new session at 5.000 s."_s;
    }
    void expiredHolderMayWorkUntilShownOtherwise() {
        QFETCH(QString, sign);
        QFETCH(QString, expected);
        Fixture b;
        const SessionId first = b.joinAsProgram("a", 0);
        const SessionId next = b.joinAsProgram("b", 1);
        b.ensemble.pass(1000);
        b.expire(first);
        b.sendRequest(next, 2, "/lock/another");
        b.ensemble.pass(4000);
        const QString open = u"may still be working. Meanwhile, b acquired the lock."_s;
        QVERIFY2(b.lossSummary().endsWith(open), qPrintable(b.lossSummary()));
        if (sign == u"delete") b.sendRequest(first, 2, "/lock/x__lock__0000000000");
        if (sign == u"notified") b.notifyExpired(first);
        if (sign == u"queue") b.joinAsProgram("a", 2);
        b.ensemble.pass(60'000);
        QCOMPARE(b.lossSummary(),
                 u"The client's session expired at 1.000 s. %1 It may have kept working for 4 s after b"
                 u" acquired the lock."_s.arg(expected));
        b.ensemble.index.seekToTime(VirtualTime::ofMs(3000));
        QVERIFY2(b.lossSummary().endsWith(open), qPrintable(b.lossSummary()));
    }

    void killedHolderIsNotReportedAsWorking() {
        Fixture b;
        const SessionId killed = b.joinAsProgram("a", 0);
        const SessionId next = b.joinAsProgram("b", 1);
        b.ensemble.pass(1000);
        b.closeConnection(killed);
        b.ensemble.pass(6000);
        b.expire(killed);
        QCOMPARE(b.lossSummary(),
                 u"The client's session expired at 7.000 s. It disconnected at 1.000 s and has probably "
                 u"exited. Meanwhile, b acquired the lock."_s);
        b.ensemble.pass(1000);
        b.expire(next);
        b.notifyExpired(next);
        b.notifyExpired(next);  // b's second attempt
        const LockState lock = b.lockState();
        QVERIFY(lock.recentLosses.at(0).expiryNotice.kind == analysis::ExpiryNotice::Kind::Notified);
        QVERIFY(describeLostLock(lock.recentLosses.at(1)).contains(u"probably exited"_s));
    }

    void waiterThatExitedHasNotLostLock() {
        Fixture b;
        const SessionId holder = b.joinAsProgram("a", 0);
        const SessionId waiter = b.joinAsProgram("b", 1);
        b.ensemble.pass(1000);
        b.closeConnection(holder);
        b.closeConnection(waiter);
        b.ensemble.pass(6000);
        b.expire(holder);
        b.ensemble.pass(500);
        b.expire(waiter);
        const LockState lock = b.lockState();
        QCOMPARE(lock.recentLosses.size(), std::size_t{1});
        QCOMPARE(lock.recentLosses[0].clientLabel, u"a"_s);
        QVERIFY(lock.recentLosses[0].nextHolderName.isEmpty());
    }

    /// Client libraries close a connection on which they receive nothing.
    void disconnectIsNotExitDuringFaultOrAfterReconnect() {
        for (const bool isCut : {true, false}) {
            Fixture b;
            const SessionId session = b.joinAsProgram("a", 0);
            if (isCut) b.ensemble.record({}, test::clientLinkEvent(b.ensemble.text("a"), 0b1110, {}));
            b.closeConnection(session);
            b.ensemble.pass(6000);
            b.expire(session);
            if (!isCut) b.notifyExpired(session);
            QVERIFY2(b.lossSummary().endsWith(isCut ? u"may still be working."_s : u"must stop on its own."_s),
                     qPrintable(b.lossSummary()));
        }
    }

    void attributesNotificationToProgramThatReconnects() {
        using enum analysis::ExpiryNotice::Kind;
        Fixture b;
        const SessionId first = b.joinAsProgram("a", 0);
        const SessionId second = b.joinAsProgram("b", 1);
        for (const SessionId session : {first, second}) {
            b.ensemble.pass(1000);
            b.expire(session);
        }
        const auto notices = [&b] {
            const LockState lock = b.lockState();
            return std::pair(lock.recentLosses.at(1).expiryNotice.kind, lock.recentLosses.at(0).expiryNotice.kind);
        };
        QVERIFY(b.lockState().isLockQueue && b.lockState().queue.empty());
        QVERIFY(notices() == std::pair(None, None));
        b.notifyExpired(first);
        b.connectProgram("a");
        QVERIFY(notices() == std::pair(Notified, None));
        b.connectProgram("b");
        QVERIFY(notices() == std::pair(Notified, NewSession));
    }

    void externalSessionCountsDownFromIsolation() {
        Fixture b;
        b.joinAsProgram("a", 0);
        QVERIFY(b.lockState().queue.at(0).lifetime.isExternal);
        b.ensemble.pass(10'000);
        b.ensemble.record({}, test::clientLinkEvent(b.ensemble.text("a"), 0b1110, {}));
        b.ensemble.pass(2000);
        QCOMPARE(lifetimeText(b.lockState().queue.at(0).lifetime), u"isolated, ~4 s left"_s);
    }

    void boundsHolderHistoryOfBusyLock() {
        Fixture b;
        for (int i = 0; i < 10'000; ++i) {
            const std::string name = "x__lock__" + QString::number(i).rightJustified(10, u'0').toStdString();
            b.join("a", name);
            b.ensemble.remove("/lock/" + name);
        }
        b.ensemble.flush();
        QVERIFY(b.clients.locks.lockHolds().size() <= LockTracker::MaxLockHolds);
    }

    void listsMostRecentPathFirst() {
        Fixture b;
        b.ensemble.create("/other");
        b.join("a", "x__lock__0000000000");
        b.ensemble.create("/other/y__lock__0000000000", {}, tree::ZnodeKind::Ephemeral, b.ensemble.sessionOf("a"));
        b.ensemble.create("/plain-0000000000");
        b.ensemble.flush();
        RecipePaths paths;
        paths.scanNewTxns(b.ensemble.index.tables(), b.clients.locks);
        QCOMPARE(paths.pathsFor(command::Recipe::Lock), (std::deque<std::string>{"/other", "/lock"}));
        b.join("b", "z__lock__0000000001");
        b.ensemble.flush();
        paths.scanNewTxns(b.ensemble.index.tables(), b.clients.locks);
        QCOMPARE(paths.pathsFor(command::Recipe::Lock), (std::deque<std::string>{"/lock", "/other"}));
    }
};

QTEST_GUILESS_MAIN(TstLockState)

}  // namespace tst_lock_state

#include "tst_lock_state.moc"
