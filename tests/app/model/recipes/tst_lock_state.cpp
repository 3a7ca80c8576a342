// Tests the lock state, which is derived only from znodes, sessions and watches. Covers built-in clients and the znode
// names used by kazoo, Curator and other libraries.
#include <QTest>

#include "app/model/recipes/lock_state.h"
#include "app/model/recipes/lock_text.h"
#include "app/model/recipes/recipe_paths.h"
#include "app/model/recipes/watched_reads.h"
#include "engine/base/phrases.h"
#include "tests/support/fault_events.h"
#include "tests/support/scripted_run.h"

namespace tst_lock_state {

using namespace qs;
using namespace qs::model;
using namespace Qt::StringLiterals;

namespace {

/// A lock whose znodes belong to external clients.
struct ContendedLock : test::ScriptedRun {
    std::uint32_t connections = 900;

    ContendedLock() { create("/lock"); }

    /// Adds a client to the queue with the given znode. Names the client `who` unless that is empty.
    void join(const std::string& client, const std::string& znode, const std::string& who = {}) {
        const SessionId session = sessionOf(client);
        if (!who.empty()) execute("name conn " + std::to_string(connectionOf(client).value) + ' ' + who);
        create("/lock/" + znode, "10.0.0.7", tree::ZnodeKind::Ephemeral, session);
    }
    void watch(const std::string& client, const std::string& path, tree::WatchKind kind = tree::WatchKind::DataWatch) {
        add(Leader, trace::WatchSet{connectionOf(client), sessionOf(client), kind, text(path)});
    }
    void expire(SessionId session) {
        add(Leader, trace::SessionExpired{session});
        apply(tree::CloseSessionTxn{}, session);
    }
    /// Connects an external program. As with a server process, the name is assigned after the session opens.
    SessionId connectProgram(const std::string& name) {
        const ConnectionId connection{++connections};
        const SessionId session{connections};
        apply(tree::CreateSessionTxn{6000}, session);
        openSession(connection, session, {}, 6000);
        flush();
        execute("name conn " + std::to_string(connections) + ' ' + name);
        return session;
    }
    SessionId joinAsProgram(const std::string& name, int number) {
        const SessionId session = connectProgram(name);
        create("/lock/x__lock__000000000" + std::to_string(number), name, tree::ZnodeKind::Ephemeral, session);
        return session;
    }
    /// Simulates a server notifying a program that its session has expired.
    void notifyExpired(SessionId session) {
        const ConnectionId connection{++connections};
        add(Leader, trace::ClientConnected{connection, true});
        add(Leader, trace::ClientDisconnected{connection, session, text(makeText<Phrase::SessionExpired>())});
    }
    /// Closes the session's connection, as the operating system does when a process exits.
    void closeConnection(SessionId session) {
        const ConnectionId connection{static_cast<std::uint32_t>(session.value)};
        add(Leader, trace::ClientDisconnected{connection, session, text(makeText<Phrase::ClientClosed>())});
    }
    void sendRequest(SessionId session, std::int32_t opcode, const std::string& path) {
        const ConnectionId connection{static_cast<std::uint32_t>(session.value)};
        add(Leader, trace::ClientCall{connection, session, 1, opcode, text(path)});
    }
    QString lossSummary() { return describeLostLock(lockState().recentLosses.at(0)); }
    LockState lockState() {
        flush();
        return lockStateOf("/lock", index, run.clients);
    }
};

QStringList holdersOf(const LockState& lock) {
    QStringList out;
    for (const LockEntry& entry : lock.queue)
        if (entry.isHolder) out << entry.clientLabel;
    return out;
}

}  // namespace

class TestLockState : public QObject {
    Q_OBJECT

private slots:
    /// Kazoo's znode names start with a random prefix, so name order differs from queue order.
    void lowestSequenceNumberHoldsLock() {
        ContendedLock ensemble;
        ensemble.join("c", "0aa__lock__0000000002", "cem");
        ensemble.join("a", "ffe__lock__0000000000", "ada");
        ensemble.join("b", "7bd__lock__0000000001", "bob");
        ensemble.watch("b", "/lock/ffe__lock__0000000000");
        ensemble.watch("c", "/lock/7bd__lock__0000000001");
        const LockState lock = ensemble.lockState();
        QVERIFY(lock.isLockQueue);
        QCOMPARE(holdersOf(lock), QStringList{u"ada"_s});
        QCOMPARE(lock.queue[1].clientLabel, u"bob"_s);
        QCOMPARE(lock.queue[1].watchedEntryIndex, std::optional<std::size_t>(0));
        QCOMPARE(lock.queue[2].watchedEntryIndex, std::optional<std::size_t>(1));
        QCOMPARE(lock.wakeupCount, 1);
        QCOMPARE(lock.queue[0].timeoutMs, 4000);
        QVERIFY(lock.queue[0].token == ensemble.tree().find("/lock/ffe__lock__0000000000")->czxid);
    }

    void countsWatchersOfHolderAndParentAsHerd() {
        ContendedLock ensemble;
        for (const char* client : {"a", "b", "c", "d"})
            ensemble.join(client, std::string(client) + "-lock-000000000" + std::to_string(client[0] - 'a'));
        ensemble.watch("b", "/lock/a-lock-0000000000");
        ensemble.watch("c", "/lock/a-lock-0000000000");
        ensemble.watch("d", "/lock", tree::WatchKind::ChildWatch);
        QCOMPARE(ensemble.lockState().wakeupCount, 3);

        ensemble.add(ensemble.Leader,
                     trace::WatchFired{ensemble.connectionOf("c"), ensemble.sessionOf("c"),
                                       tree::WatchEventType::NodeDeleted, ensemble.text("/lock/a-lock-0000000000")});
        QCOMPARE(ensemble.lockState().wakeupCount, 2);
    }

    void readersShareLockUpToFirstWriter() {
        ContendedLock ensemble;
        ensemble.join("a", "_c_1-__READ__0000000000", "ada");
        ensemble.join("b", "_c_2-__READ__0000000001", "bob");
        ensemble.join("c", "_c_3-__WRIT__0000000002", "cem");
        ensemble.join("d", "_c_4-__READ__0000000003", "dan");
        const LockState lock = ensemble.lockState();
        QCOMPARE(holdersOf(lock), (QStringList{u"ada"_s, u"bob"_s}));
        QVERIFY(lock.queue[0].isReader);
        QVERIFY(!lock.queue[2].isReader);
    }

    /// All readers behind a writer watch that writer, and all of them can proceed when it releases the lock.
    void wokenReadersAreNotHerd() {
        ContendedLock ensemble;
        ensemble.join("a", "a__lock__0000000000");
        for (const char* client : {"b", "c"}) {
            ensemble.join(client, std::string(client) + "__rlock__000000000" + std::to_string(client[0] - 'a'));
            ensemble.watch(client, "/lock/a__lock__0000000000");
        }
        const LockState lock = ensemble.lockState();
        QCOMPARE(lock.wakeupCount, 2);
        QVERIFY(!lock.hasHerdEffect);
    }

    /// Each library considers only znodes that follow its own naming scheme.
    void kazooAndCuratorDoNotExcludeEachOther() {
        ContendedLock ensemble;
        ensemble.join("a", "7bd__lock__0000000000", "ada");
        ensemble.join("b", "_c_1-lock-0000000001", "bob");
        ensemble.join("c", "0aa__lock__0000000002", "cem");
        const LockState lock = ensemble.lockState();
        QVERIFY(lock.hasMixedLibraries);
        QCOMPARE(holdersOf(lock), (QStringList{u"ada"_s, u"bob"_s}));

        QStringList lockHolders;
        for (const analysis::Claim* each : holdsOf("/lock", ensemble.run.clients))
            lockHolders << clientNameOrSessionId(each->session, ensemble.run.clients.requests);
        QCOMPARE(lockHolders, holdersOf(lock));
    }

    void librariesThatWatchEachOtherHaveOneHolder() {
        ContendedLock ensemble;
        const std::vector<std::string> znodes{"a__lock__0000000000", "b-lock-0000000001", "c__lock__0000000002"};
        for (std::size_t i = 0; i < znodes.size(); ++i) {
            const std::string client = znodes[i].substr(0, 1);
            ensemble.join(client, znodes[i], client);
            if (i > 0) ensemble.watch(client, "/lock/" + znodes[i - 1]);
        }
        for (std::size_t i = 0; i < znodes.size(); ++i) {
            const LockState lock = ensemble.lockState();
            QCOMPARE(holdersOf(lock), QStringList{QString::fromStdString(znodes[i].substr(0, 1))});
            QVERIFY(!lock.hasMixedLibraries);
            QCOMPARE(holdsOf("/lock", ensemble.run.clients).size(), i + 1);
            ensemble.remove("/lock/" + znodes[i]);
        }
    }

    void sessionCanHaveSeveralQueueEntries() {
        ContendedLock ensemble;
        ensemble.join("x", "0__lock__0000000000");
        ensemble.join("a", "1__lock__0000000001");
        ensemble.join("a", "2__lock__0000000002");
        ensemble.watch("a", "/lock/0__lock__0000000000");
        ensemble.watch("a", "/lock/1__lock__0000000001");
        const LockState lock = ensemble.lockState();
        QCOMPARE(lock.queue[1].watchedEntryIndex, std::optional<std::size_t>(0));
        QCOMPARE(lock.queue[2].watchedEntryIndex, std::optional<std::size_t>(1));
        QCOMPARE(lock.wakeupCount, 1);
    }

    /// Ephemeral sequential znodes with unknown names count as a lock once one client watches another's znode.
    void detectsUnknownLocksByStructure() {
        ContendedLock ensemble;
        ensemble.join("a", "member-0000000000");
        ensemble.join("b", "member-0000000001");
        QVERIFY(!ensemble.lockState().isLockQueue);
        ensemble.watch("b", "/lock/member-0000000000");
        QVERIFY(ensemble.lockState().isLockQueue);
    }

    void showsSessionIdForUnnamedHolder() {
        ContendedLock ensemble;
        const SessionId session{0x1001};
        ensemble.apply(tree::CreateSessionTxn{6000}, session);
        ensemble.openSession(ConnectionId{901}, session);
        ensemble.create("/lock/x__lock__0000000000", {}, tree::ZnodeKind::Ephemeral, session);
        QCOMPARE(ensemble.lockState().queue[0].clientLabel, u"0x1001"_s);
    }

    void showsZnodeTextAsData() {
        ContendedLock ensemble;
        ensemble.join("a", "x__lock__0000000000", "java");
        ensemble.joinAsProgram("ada", 1);
        ensemble.create("/lock/x__lock__0000000002", std::string("\0\1", 2), tree::ZnodeKind::Ephemeral,
                        ensemble.connectProgram("c"));
        const LockState lock = ensemble.lockState();
        QCOMPARE(lock.queue[0].clientLabel, u"java"_s);
        QCOMPARE(lock.queue[0].data, u"data \"10.0.0.7\""_s);
        QVERIFY(lock.queue[1].data.isEmpty());
        QVERIFY(lock.queue[2].data.isEmpty());
    }

    void countsFullLengthOfLongQueue() {
        ContendedLock ensemble;
        for (int i = 0; i < 250; ++i)
            ensemble.join("a", "x__lock__" + QString::number(i).rightJustified(10, u'0').toStdString());
        const LockState lock = ensemble.lockState();
        QCOMPARE(lock.queueLength, 250UZ);
        QCOMPARE(lock.queue.size(), analysis::LockQueue::MaxPositions);
    }

    /// A waiter whose session expires has not lost the lock.
    void remembersHolderWhoseSessionExpired() {
        ContendedLock ensemble;
        for (const char* client : {"a", "b", "c"})
            ensemble.join(client, std::string(client) + "__lock__000000000" + std::to_string(client[0] - 'a'), client);
        ensemble.expire(ensemble.sessionOf("b"));
        QVERIFY(ensemble.lockState().recentLosses.empty());

        ensemble.expire(ensemble.sessionOf("a"));
        const LockState lock = ensemble.lockState();
        QCOMPARE(lock.queue.size(), 1UZ);
        QCOMPARE(lock.recentLosses.at(0).clientLabel, u"a"_s);
        QVERIFY(lock.recentLosses.at(0).token < lock.queue.front().token);

        ensemble.join("d", "a__lock__0000000003", "a");  // the program reconnects, but the loss stays on record
        QCOMPARE(ensemble.lockState().recentLosses.size(), 1UZ);
    }

    void reportsLateExpiryNotification() {
        ContendedLock ensemble;
        const SessionId first = ensemble.joinAsProgram("a", 0);
        ensemble.joinAsProgram("b", 1);
        ensemble.pass(3s);
        ensemble.expire(first);
        const QString notNotified =
            u"The client's session expired at 3.000 s. It has not been notified and may still be "
            u"working. Meanwhile, b acquired the lock."_s;
        QCOMPARE(ensemble.lossSummary(), notNotified);

        ensemble.pass(12s);
        ensemble.notifyExpired(first);
        QCOMPARE(ensemble.lossSummary(),
                 u"The client's session expired at 3.000 s. It was notified at 15.000 s and must stop on "
                 u"its own. It may have kept working for 12 s after b acquired the lock."_s);

        ensemble.index.seekToTime(VirtualTime::ofMs(9000));
        QCOMPARE(ensemble.lossSummary(), notNotified);
    }

    void expiredHolderMayWorkUntilShownOtherwise_data() {
        QTest::addColumn<QString>("sign");
        QTest::addColumn<QString>("expected");

        QTest::newRow("is notified") << u"notified"_s << u"It was notified at 5.000 s and must stop on its own."_s;
        QTest::newRow("queues again") << u"queue"_s << u"It reconnected with a new session at 5.000 s."_s;
    }
    void expiredHolderMayWorkUntilShownOtherwise() {
        QFETCH(QString, sign);
        QFETCH(QString, expected);
        ContendedLock ensemble;
        const SessionId first = ensemble.joinAsProgram("a", 0);
        const SessionId next = ensemble.joinAsProgram("b", 1);
        ensemble.pass(1s);
        ensemble.expire(first);
        ensemble.sendRequest(next, 2, "/lock/another");
        ensemble.pass(4s);
        const QString open = u"may still be working. Meanwhile, b acquired the lock."_s;
        QVERIFY2(ensemble.lossSummary().endsWith(open), qPrintable(ensemble.lossSummary()));

        if (sign == u"notified") ensemble.notifyExpired(first);
        if (sign == u"queue") ensemble.joinAsProgram("a", 2);
        ensemble.pass(60s);
        QCOMPARE(ensemble.lossSummary(),
                 u"The client's session expired at 1.000 s. %1 It may have kept working for 4 s after b"
                 u" acquired the lock."_s.arg(expected));

        ensemble.index.seekToTime(VirtualTime::ofMs(3000));
        QVERIFY2(ensemble.lossSummary().endsWith(open), qPrintable(ensemble.lossSummary()));
    }

    void killedHolderIsNotReportedAsWorking() {
        ContendedLock ensemble;
        const SessionId killed = ensemble.joinAsProgram("a", 0);
        const SessionId next = ensemble.joinAsProgram("b", 1);
        ensemble.pass(1s);
        ensemble.closeConnection(killed);
        ensemble.pass(6s);
        ensemble.expire(killed);
        QCOMPARE(ensemble.lossSummary(),
                 u"The client's session expired at 7.000 s. It disconnected at 1.000 s and has probably "
                 u"exited. Meanwhile, b acquired the lock."_s);

        ensemble.pass(1s);
        ensemble.expire(next);
        ensemble.notifyExpired(next);
        ensemble.notifyExpired(next);  // b's second attempt
        const LockState lock = ensemble.lockState();
        QVERIFY(lock.recentLosses.at(0).notice == LostLock::Notice::Notified);
        QVERIFY(describeLostLock(lock.recentLosses.at(1)).contains(u"probably exited"_s));
    }

    void waiterThatExitedHasNotLostLock() {
        ContendedLock ensemble;
        const SessionId holder = ensemble.joinAsProgram("a", 0);
        const SessionId waiter = ensemble.joinAsProgram("b", 1);
        ensemble.pass(1s);
        ensemble.closeConnection(holder);
        ensemble.closeConnection(waiter);
        ensemble.pass(6s);
        ensemble.expire(holder);
        ensemble.pass(500ms);
        ensemble.expire(waiter);
        const LockState lock = ensemble.lockState();
        QCOMPARE(lock.recentLosses.size(), 1UZ);
        QCOMPARE(lock.recentLosses[0].clientLabel, u"a"_s);
        QVERIFY(lock.recentLosses[0].nextHolderName.isEmpty());
    }

    /// Client libraries close a connection on which they receive nothing.
    void disconnectIsNotExitDuringFaultOrAfterReconnect() {
        for (const bool isCut : {true, false}) {
            ContendedLock ensemble;
            const SessionId session = ensemble.joinAsProgram("a", 0);
            if (isCut) ensemble.add(0, test::clientLinkEvent(ensemble.text("a"), 0b1110, {}));
            ensemble.closeConnection(session);
            ensemble.pass(6s);
            ensemble.expire(session);
            if (!isCut) ensemble.notifyExpired(session);
            QVERIFY2(ensemble.lossSummary().endsWith(isCut ? u"may still be working."_s : u"must stop on its own."_s),
                     qPrintable(ensemble.lossSummary()));
        }
    }

    void attributesNotificationToProgramThatReconnects() {
        using enum LostLock::Notice;
        ContendedLock ensemble;
        const SessionId first = ensemble.joinAsProgram("a", 0);
        const SessionId second = ensemble.joinAsProgram("b", 1);
        for (const SessionId session : {first, second}) {
            ensemble.pass(1s);
            ensemble.expire(session);
        }
        const auto notices = [&] {
            const LockState lock = ensemble.lockState();
            return std::pair(lock.recentLosses.at(1).notice, lock.recentLosses.at(0).notice);
        };
        QVERIFY(ensemble.lockState().isLockQueue);
        QVERIFY(ensemble.lockState().queue.empty());
        QVERIFY(notices() == std::pair(None, None));

        ensemble.notifyExpired(first);
        ensemble.connectProgram("a");
        QVERIFY(notices() == std::pair(Notified, None));

        ensemble.connectProgram("b");
        QVERIFY(notices() == std::pair(Notified, NewSession));
    }

    void externalSessionCountsDownFromIsolation() {
        ContendedLock ensemble;
        ensemble.joinAsProgram("a", 0);
        QVERIFY(ensemble.lockState().queue.at(0).lifetime.isExternal);
        ensemble.pass(10s);
        ensemble.add(0, test::clientLinkEvent(ensemble.text("a"), 0b1110, {}));
        ensemble.pass(2s);
        QCOMPARE(lifetimeText(ensemble.lockState().queue.at(0).lifetime), u"isolated, ~4 s left"_s);
    }

    void listsMostRecentPathFirst() {
        ContendedLock ensemble;
        ensemble.create("/other");
        ensemble.join("a", "x__lock__0000000000");
        ensemble.create("/other/y__lock__0000000000", {}, tree::ZnodeKind::Ephemeral, ensemble.sessionOf("a"));
        ensemble.create("/plain-0000000000");
        ensemble.flush();
        RecipePaths paths;
        paths.scanNewTxns(ensemble.index.tables(), ensemble.run.clients.locks);
        QCOMPARE(paths.pathsFor(command::Recipe::Lock), (std::deque<std::string>{"/other", "/lock"}));

        ensemble.join("b", "z__lock__0000000001");
        ensemble.flush();
        paths.scanNewTxns(ensemble.index.tables(), ensemble.run.clients.locks);
        QCOMPARE(paths.pathsFor(command::Recipe::Lock), (std::deque<std::string>{"/lock", "/other"}));
    }
};

QTEST_GUILESS_MAIN(TestLockState)

}  // namespace tst_lock_state

#include "tst_lock_state.moc"
