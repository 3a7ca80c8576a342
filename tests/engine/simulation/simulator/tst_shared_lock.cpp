// Tests the lock recipe in the simulator: which clients a release wakes, which writes fencing rejects, and that lost
// responses leave no orphaned znodes in the queue.
#include <QTest>
#include <algorithm>

#include "engine/base/phrases.h"
#include "tests/support/recipe_fixture.h"

namespace tst_shared_lock {

using namespace qs;
using namespace qs::simulator;

namespace {

struct Fixture : test::RecipeFixture {
    /// Returns the last client in `events` that acquired the lock.
    std::string lastHolder(const std::vector<trace::ClientLockChanged>& events) const {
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
        Fixture b;
        b.executeCommand("recipe lock /lock clients=50 wake=" + wake.toStdString());
        b.pass(5000);
        QCOMPARE(b.queue().size(), 50);
        QCOMPARE(b.lastHolder(b.events<trace::ClientLockChanged>()), std::string("ada"));
        for (int release = 0; release < 3; ++release) {
            b.executeCommand("release lock");
            b.pass(2000);
            QCOMPARE(static_cast<int>(b.events<trace::WatchFired>().size()), woken);
            QCOMPARE(b.queue().size(), 50);
        }
    }

    /// Clients that are already waiting move their watch to the new target and leave no stale watches.
    void herdEffectCanBeToggled() {
        Fixture b;
        b.executeCommand("recipe lock /lock clients=10");
        b.pass(2000);
        for (const auto& [wake, woken] : {std::pair("all", 9), std::pair("next", 1)}) {
            b.executeCommand(std::string("recipe lock /lock wake=") + wake);
            b.pass(1000);
            b.events<trace::WatchFired>();
            b.executeCommand("release lock");
            b.pass(1000);
            QCOMPARE(static_cast<int>(b.events<trace::WatchFired>().size()), woken);
        }
    }

    void thawedHolderWritesWithStaleToken_data() {
        QTest::addColumn<bool>("hasFence");
        QTest::newRow("rejected with fencing") << true;
        QTest::newRow("overwrites its successor without fencing") << false;
    }
    void thawedHolderWritesWithStaleToken() {
        QFETCH(bool, hasFence);
        Fixture b;
        b.executeCommand(std::string("recipe lock /lock clients=3 fence=") + (hasFence ? "on" : "off"));
        b.pass(2000);
        QCOMPARE(b.lastHolder(b.events<trace::ClientLockChanged>()), std::string("ada"));
        b.executeCommand("freeze holder");
        b.pass(10'000);
        QCOMPARE(b.lastHolder(b.events<trace::ClientLockChanged>()), std::string("bob"));
        b.executeCommand("thaw client ada");
        const auto written = b.events<trace::ResourceWritten>();
        QCOMPARE(written.size(), std::size_t{1});
        QCOMPARE(b.simulator.tables().text(written[0].client), std::string("ada"));
        QVERIFY(written[0].token < written[0].highest);
        QCOMPARE(written[0].refused, hasFence);
        b.pass(5000);
        QCOMPARE(b.queue().size(), 3);
        QVERIFY(b.queue().last().startsWith("ada__lock__"));
    }

    void shortFreezeKeepsLock() {
        Fixture b;
        b.executeCommand("recipe lock /lock clients=2");
        b.pass(2000);
        b.executeCommand("freeze holder");
        b.pass(1500);
        b.events<trace::ResourceWritten>();
        b.executeCommand("thaw client ada");
        b.pass(3000);
        const auto written = b.events<trace::ResourceWritten>();
        QCOMPARE(written.size(), std::size_t{4});
        QVERIFY(std::ranges::none_of(written, &trace::ResourceWritten::refused));
    }

    /// A crashed client's session holds the lock until the session expires.
    void lockPassesOnAfterHolderCrashes() {
        Fixture b;
        b.executeCommand("recipe lock /lock clients=3");
        b.pass(2000);
        b.executeCommand("kill holder");
        b.pass(3000);
        QCOMPARE(b.queue().size(), 3);
        b.events<trace::ClientLockChanged>();
        b.pass(4000);
        QCOMPARE(b.queue().size(), 2);
        QCOMPARE(b.lastHolder(b.events<trace::ClientLockChanged>()), std::string("bob"));
        QVERIFY(!b.tryCommand("thaw client ada").ok());
        b.executeCommand("recipe lock /lock clients=3");
        b.pass(1000);
        QVERIFY(b.queue().last().startsWith("dan__lock__"));
    }

    void surplusClientsLeave() {
        Fixture b;
        b.executeCommand("recipe lock /lock clients=5");
        b.pass(2000);
        b.executeCommand("recipe lock /lock clients=2");
        b.pass(1000);
        QCOMPARE(b.queue().size(), 2);
        QVERIFY(!b.tryCommand("recipe lock /lock clients=2").ok());
        QVERIFY(!b.tryCommand("recipe lock /other").ok());
        QVERIFY(!b.tryCommand("client ada: get /lock").ok());
    }

    /// Resets the first client's connection after varying byte counts, to cover each step of the recipe. Each client
    /// must end up with one znode in the queue, and must acquire the lock.
    void lostResponseLeavesNoOrphan() {
        for (int bytes = 1; bytes < 900; bytes += 9) {
            Fixture b;
            b.executeCommand("recipe lock /lock clients=3");
            b.executeCommand("reset client ada after " + std::to_string(bytes));
            b.pass(8000);
            QVERIFY2(b.queue().size() == 3, qPrintable(QString("%1: %2").arg(bytes).arg(b.queue().join(u' '))));
            b.events<trace::ClientLockChanged>();
            std::set<std::string> holders;
            for (int release = 0; release < 3; ++release) {
                b.executeCommand("release lock");
                b.pass(1000);
                holders.insert(b.lastHolder(b.events<trace::ClientLockChanged>()));
            }
            QCOMPARE(holders.size(), std::size_t{3});
        }
    }

    /// A client that cannot read the queue leaves it, so that its znode does not block others.
    void clientWithoutPermissionLeavesQueue() {
        Fixture b;
        b.executeCommand("recipe lock /lock clients=3");
        b.executeCommand("client zoe at 1");
        b.pass(2000);
        b.executeCommand("client zoe: setacl /lock world:anyone:cd");
        b.pass(1000);
        b.executeCommand("release lock");
        b.pass(1000);
        QCOMPARE(b.queue(), QStringList());
    }

    /// As long as no client is frozen, no client writes after another has acquired the lock, even without fencing and
    /// under any server or connection faults. The recipe makes progress again afterward.
    void keepsMutualExclusionUnderFaults() {
        for (std::uint64_t seed = 1; seed <= 12; ++seed) {
            Fixture b;
            b.executeCommand("recipe lock /lock clients=5 fence=off");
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
                (void)b.tryCommand(faults[(state >> 33U) % std::size(faults)]);
                b.pass(static_cast<int>((state >> 40U) % 3000));
                for (const trace::Record& r : b.simulator.takeBatch().records) {
                    const auto* written = trace::as<trace::ResourceWritten>(r);
                    if (written && written->token > written->highest) ++held;
                    QVERIFY2(!written || written->token >= written->highest,
                             qPrintable(QString("seed %1, record %2").arg(seed).arg(r.seq)));
                }
            }
            QVERIFY(held > 1);
            for (const std::string line : {"restart all", "thaw all", "heal all", "recipe lock /lock clients=5"})
                (void)b.tryCommand(line);
            b.pass(30'000);
            QCOMPARE(b.queue().size(), 5);
            b.events<trace::ResourceWritten>();
            b.pass(2500);
            QVERIFY(!b.events<trace::ResourceWritten>().empty());
        }
    }

    /// An ephemeral znode cannot have children, so no client can queue there and all of them give up.
    void abandonedRecipeCanRestartOnAnotherPath() {
        Fixture b;
        b.executeCommand("client x at 1");
        b.executeCommand("client x: create -e /l 1");
        b.pass(500);
        b.executeCommand("recipe lock /l");
        b.pass(2000);
        QCOMPARE(b.events<trace::RecipeChanged>().back().clients, 0U);
        b.executeCommand("recipe lock /lock");
        b.pass(2000);
        QCOMPARE(b.queue().size(), 4);
    }
};

QTEST_GUILESS_MAIN(TestSharedLock)

}  // namespace tst_shared_lock

#include "tst_shared_lock.moc"
