// Tests the lock recipe in the simulator: which clients a release wakes, which writes fencing rejects, and that lost
// responses leave no orphaned znodes in the queue.
#include <QTest>
#include <algorithm>

#include "engine/base/phrases.h"
#include "tests/support/simulated_ensemble.h"

namespace tst_shared_lock {

using namespace qs;
using test::SimulatedEnsemble;

namespace {

/// An ensemble whose clients compete for /lock.
struct LockEnsemble : SimulatedEnsemble {
    /// Takes the records, and returns the last client that acquired the lock in them.
    std::string takeLastHolder() {
        const auto events = takeEvents<trace::ClientLockChanged>();
        const auto last = std::find_if(events.rbegin(), events.rend(), [](const auto& e) { return e.token != Zxid{}; });
        return last == events.rend() ? std::string() : simulator.tables().text(last->client);
    }
    /// Returns the znode names, sorted by sequence number.
    QStringList queue() const {
        QStringList out = children("/lock");
        std::ranges::sort(out, {}, [](const QString& name) { return name.right(10); });
        return out;
    }
};

}  // namespace

class TestSharedLock : public QObject {
    Q_OBJECT

private slots:
    void releaseWakesNextWaiterOrHerd_data() {
        QTest::addColumn<QString>("wake");
        QTest::addColumn<int>("woken");
        QTest::newRow("next") << "next" << 1;
        QTest::newRow("all") << "all" << 49;
    }
    void releaseWakesNextWaiterOrHerd() {
        QFETCH(QString, wake);
        QFETCH(int, woken);
        LockEnsemble ensemble;
        ensemble.execute("recipe lock /lock clients=50 wake=" + wake.toStdString());
        ensemble.pass(5s);
        QCOMPARE(ensemble.queue().size(), 50);
        QCOMPARE(ensemble.takeLastHolder(), "ada");

        for (int release = 0; release < 3; ++release) {
            ensemble.execute("release lock");
            ensemble.pass(2s);
            QCOMPARE(std::ssize(ensemble.takeEvents<trace::WatchFired>()), woken);
            QCOMPARE(ensemble.queue().size(), 50);
        }
    }

    /// Clients that are already waiting move their watch to the new target and leave no stale watches.
    void herdEffectCanBeToggled() {
        LockEnsemble ensemble;
        ensemble.execute("recipe lock /lock clients=10");
        ensemble.pass(2s);
        for (const auto& [wake, woken] : {std::pair("all", 9), std::pair("next", 1)}) {
            ensemble.execute(std::string("recipe lock /lock wake=") + wake);
            ensemble.pass(1s);
            ensemble.takeRecords();
            ensemble.execute("release lock");
            ensemble.pass(1s);
            QCOMPARE(std::ssize(ensemble.takeEvents<trace::WatchFired>()), woken);
        }
    }

    void thawedHolderWritesWithStaleToken_data() {
        QTest::addColumn<bool>("hasFence");
        QTest::newRow("rejected with fencing") << true;
        QTest::newRow("overwrites its successor without fencing") << false;
    }
    void thawedHolderWritesWithStaleToken() {
        QFETCH(bool, hasFence);
        LockEnsemble ensemble;
        ensemble.execute(std::string("recipe lock /lock clients=3 fence=") + (hasFence ? "on" : "off"));
        ensemble.pass(2s);
        QCOMPARE(ensemble.takeLastHolder(), "ada");

        ensemble.execute("freeze holder");
        ensemble.pass(10s);
        QCOMPARE(ensemble.takeLastHolder(), "bob");

        ensemble.execute("thaw client ada");
        const auto written = ensemble.takeEvents<trace::ResourceWritten>();
        QCOMPARE(written.size(), 1U);
        QCOMPARE(ensemble.simulator.tables().text(written[0].client), "ada");
        QVERIFY(written[0].token < written[0].highest);
        QCOMPARE(written[0].refused, hasFence);

        ensemble.pass(5s);
        QCOMPARE(ensemble.queue().size(), 3);
        QVERIFY(ensemble.queue().last().startsWith("ada__lock__"));
    }

    void shortFreezeKeepsLock() {
        LockEnsemble ensemble;
        ensemble.execute("recipe lock /lock clients=2");
        ensemble.pass(2s);
        ensemble.execute("freeze holder");
        ensemble.pass(1500ms);
        ensemble.takeRecords();
        ensemble.execute("thaw client ada");
        ensemble.pass(3s);
        const auto written = ensemble.takeEvents<trace::ResourceWritten>();
        QCOMPARE(written.size(), 4U);
        QVERIFY(std::ranges::none_of(written, &trace::ResourceWritten::refused));
    }

    /// A crashed client's session holds the lock until the session expires.
    void lockPassesOnAfterHolderCrashes() {
        LockEnsemble ensemble;
        ensemble.execute("recipe lock /lock clients=3");
        ensemble.pass(2s);
        ensemble.execute("kill holder");
        ensemble.pass(3s);
        QCOMPARE(ensemble.queue().size(), 3);

        ensemble.takeRecords();
        ensemble.pass(4s);
        QCOMPARE(ensemble.queue().size(), 2);
        QCOMPARE(ensemble.takeLastHolder(), "bob");
        QVERIFY(!ensemble.tryExecute("thaw client ada"));

        ensemble.execute("recipe lock /lock clients=3");
        ensemble.pass(1s);
        QVERIFY(ensemble.queue().last().startsWith("dan__lock__"));
    }

    void surplusClientsLeave() {
        LockEnsemble ensemble;
        ensemble.execute("recipe lock /lock clients=5");
        ensemble.pass(2s);
        ensemble.execute("recipe lock /lock clients=2");
        ensemble.pass(1s);
        QCOMPARE(ensemble.queue().size(), 2);
        QVERIFY(!ensemble.tryExecute("recipe lock /lock clients=2"));
        QVERIFY(!ensemble.tryExecute("recipe lock /other"));
        QVERIFY(!ensemble.tryExecute("client ada: get /lock"));
    }

    /// Resets the first client's connection after varying byte counts, to cover each step of the recipe. Each client
    /// must end up with one znode in the queue, and must acquire the lock.
    void lostResponseLeavesNoOrphan() {
        for (int bytes = 1; bytes < 900; bytes += 9) {
            LockEnsemble ensemble;
            ensemble.execute("recipe lock /lock clients=3");
            ensemble.execute("reset client ada after " + std::to_string(bytes));
            ensemble.pass(8s);
            QVERIFY2(ensemble.queue().size() == 3,
                     qPrintable(QString("%1: %2").arg(bytes).arg(ensemble.queue().join(u' '))));

            ensemble.takeRecords();
            std::set<std::string> holders;
            for (int release = 0; release < 3; ++release) {
                ensemble.execute("release lock");
                ensemble.pass(1s);
                holders.insert(ensemble.takeLastHolder());
            }
            QCOMPARE(holders.size(), 3U);
        }
    }

    /// A client that cannot read the queue leaves it, so that its znode does not block others.
    void clientWithoutPermissionLeavesQueue() {
        LockEnsemble ensemble;
        ensemble.execute("recipe lock /lock clients=3");
        ensemble.execute("client zoe at 1");
        ensemble.pass(2s);
        ensemble.execute("client zoe: setacl /lock world:anyone:cd");
        ensemble.pass(1s);
        ensemble.execute("release lock");
        ensemble.pass(1s);
        QCOMPARE(ensemble.queue(), QStringList());
    }

    /// As long as no client is frozen, no client writes after another has acquired the lock, even without fencing and
    /// under any server or connection faults. The recipe makes progress again afterward.
    void keepsMutualExclusionUnderFaults() {
        for (std::uint64_t seed = 1; seed <= 12; ++seed) {
            LockEnsemble ensemble;
            ensemble.execute("recipe lock /lock clients=5 fence=off");
            const char* faults[] = {"kill leader",
                                    "release lock",
                                    "restart all",
                                    "kill holder",
                                    "reset client cem",
                                    "freeze leader",
                                    "thaw all",
                                    "heal all",
                                    "cut leader<->all",
                                    "cut 1<->2,3",
                                    "freeze 1",
                                    "reset client dan after 90",
                                    "reset client bob after 40"};

            std::uint64_t state = seed;
            std::size_t held = 0;
            for (int step = 0; step < 40; ++step) {
                state = state * 6364136223846793005ULL + 1442695040888963407ULL;
                (void)ensemble.tryExecute(faults[(state >> 33U) % std::size(faults)]);
                ensemble.pass(std::chrono::milliseconds((state >> 40U) % 3000));
                for (const trace::Record& record : ensemble.takeRecords()) {
                    const auto* written = trace::as<trace::ResourceWritten>(record);
                    if (written && written->token > written->highest) ++held;
                    QVERIFY2(!written || written->token >= written->highest,
                             qPrintable(QString("seed %1, record %2").arg(seed).arg(record.seq)));
                }
            }
            QVERIFY(held > 1);

            for (const std::string line : {"restart all", "thaw all", "heal all", "recipe lock /lock clients=5"})
                (void)ensemble.tryExecute(line);
            ensemble.pass(30s);
            QCOMPARE(ensemble.queue().size(), 5);

            ensemble.takeRecords();
            ensemble.pass(2500ms);
            QVERIFY(!ensemble.takeEvents<trace::ResourceWritten>().empty());
        }
    }

    /// An ephemeral znode cannot have children, so no client can queue there and all of them give up.
    void abandonedRecipeCanRestartOnAnotherPath() {
        LockEnsemble ensemble;
        ensemble.execute("client x at 1");
        ensemble.execute("client x: create -e /l 1");
        ensemble.pass(500ms);
        ensemble.execute("recipe lock /l");
        ensemble.pass(2s);
        QCOMPARE(ensemble.takeEvents<trace::RecipeChanged>().back().clients, 0U);

        ensemble.execute("recipe lock /lock");
        ensemble.pass(2s);
        QCOMPARE(ensemble.queue().size(), 4);
    }
};

QTEST_GUILESS_MAIN(TestSharedLock)

}  // namespace tst_shared_lock

#include "tst_shared_lock.moc"
