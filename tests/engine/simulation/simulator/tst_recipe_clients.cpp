// Tests the simulated clients of the service discovery, configuration management, naming and election recipes: what
// they observe, and that lost responses and expired sessions leave no orphaned znodes.
#include <QTest>
#include <algorithm>
#include <map>
#include <set>

#include "tests/support/recipe_fixture.h"

namespace tst_recipe_clients {

using namespace qs;
using namespace Qt::StringLiterals;

namespace {

struct Fixture : test::RecipeFixture {
    std::map<std::string, std::vector<std::string>> learned;  ///< what each client has learned, in order

    void listen() {
        for (const auto& each : events<trace::ClientLearned>())
            learned[simulator.tables().text(each.client)].push_back(simulator.tables().text(each.cachedValue));
    }
    /// Advances time by `afterMs` and returns the client's current view, or "?" if the client has learned nothing yet.
    QString known(const std::string& client, int afterMs = 0) {
        pass(afterMs);
        listen();
        return learned[client].empty() ? u"?"_s : QString::fromStdString(learned[client].back());
    }
    const tree::Znode& znode(const char* path) const { return *simulator.treeOf(simulator.leader())->find(path); }
};

/// Injects server, connection and process faults for about a minute, then clears them.
void injectFaults(Fixture& b, std::uint64_t seed) {
    const char* faults[] = {"kill leader",
                            "restart all",
                            "freeze leader",
                            "thaw all",
                            "heal all",
                            "cut leader<->all",
                            "cut 1<->2,3",
                            "reset client ada",
                            "freeze 1",
                            "reset client bob after 90",
                            "reset client cem after 40",
                            "freeze client dan",
                            "thaw client dan",
                            "restart all",
                            "thaw all",
                            "heal all"};
    std::uint64_t state = seed;
    for (int step = 0; step < 40; ++step) {
        state = state * 6364136223846793005ULL + 1442695040888963407ULL;
        (void)b.tryCommand(faults[(state >> 33U) % std::size(faults)]);
        b.pass(static_cast<int>((state >> 40U) % 3000));
        b.listen();
    }
    for (const std::string line : {"restart all", "thaw all", "heal all", "thaw client dan"})
        (void)b.tryCommand(line);
    b.pass(30'000);
    b.listen();
}

}  // namespace

class TestRecipeClients : public QObject {
    Q_OBJECT

private slots:
    void registryDropsCrashedProviderAfterTimeout() {
        Fixture b;
        b.executeCommand("recipe registry /services");
        QCOMPARE(b.known("web-1", 2000), u"orders-1 orders-2 orders-3"_s);
        QCOMPARE(b.known("web-2"), u"orders-1 orders-2 orders-3"_s);
        b.executeCommand("kill client orders-2");
        QCOMPARE(b.known("web-1", 2000), u"orders-1 orders-2 orders-3"_s);
        QCOMPARE(b.known("web-1", 5000), u"orders-1 orders-3"_s);
        b.executeCommand("recipe registry /services clients=6");
        QCOMPARE(b.known("web-2", 1000), u"orders-1 orders-3 orders-4 orders-5"_s);
        b.executeCommand("recipe registry /services clients=4");
        QCOMPARE(b.known("web-2", 1000), u"orders-1 orders-3"_s);
    }

    void providerRecreatesDeletedEntry() {
        Fixture b;
        b.executeCommand("recipe registry /services");
        b.pass(2000);
        b.executeCommand("client zoe at 1");
        b.executeCommand("client zoe: delete /services/orders-1");
        QCOMPARE(b.known("web-1", 1000), u"orders-1 orders-2 orders-3"_s);
        QVERIFY(b.learned["web-1"].size() > 1);
    }

    /// The entry belongs to a session that has not expired yet, which can happen after a leader change.
    void providerReplacesEntryOfOtherSession() {
        Fixture b;
        b.executeCommand("client zoe at 1");
        b.executeCommand("client zoe: create /services");
        b.executeCommand("client zoe: create -e /services/orders-1 old");
        b.pass(500);
        b.executeCommand("recipe registry /services");
        b.pass(2000);
        QCOMPARE(*b.znode("/services/orders-1").data, std::string_view("10.0.0.1:8080"));
    }

    /// A watch fires only once, and reports that the znode changed but not its new value.
    void frozenReaderMissesIntermediateValues() {
        Fixture b;
        b.executeCommand("recipe config /config value=blue");
        QCOMPARE(b.known("bob", 2000), u"blue"_s);
        b.executeCommand("freeze client bob");
        for (const char* value : {"red", "green", "white"})
            b.executeCommand(std::string("recipe config /config value=") + value);
        b.pass(1000);
        QCOMPARE(b.znode("/config").version, 4);
        b.executeCommand("thaw client bob");
        for (const char* reader : {"bob", "cem", "dan"})
            QCOMPARE(b.known(reader, 500), u"white"_s);
        QVERIFY(std::ranges::find(b.learned["bob"], "green") == b.learned["bob"].end());
        QVERIFY(!b.tryCommand("recipe config /config value=white").ok());
    }

    /// Another client sets the value. The publisher has not seen that version, so its next write fails at first.
    void publisherRetriesAfterVersionConflict() {
        Fixture b;
        b.executeCommand("recipe config /config value=blue");
        b.executeCommand("client zoe at 1");
        b.pass(2000);
        b.executeCommand("client zoe: set /config other");
        QCOMPARE(b.known("bob", 500), u"other"_s);
        b.executeCommand("recipe config /config value=red");
        QCOMPARE(b.known("bob", 500), u"red"_s);
        QCOMPARE(b.znode("/config").version, 3);
    }

    void nextCandidateWinsElection() {
        Fixture b;
        b.executeCommand("recipe election /election clients=3");
        b.executeCommand("recipe lock /lock clients=2");
        const auto leaders = [&] {
            QStringList out;
            for (const auto& each : b.events<trace::ClientLockChanged>())
                if (each.recipe == command::Recipe::Election && each.token != Zxid{})
                    out << QString::fromStdString(b.simulator.tables().text(each.client));
            return out;
        };
        b.pass(2000);
        QCOMPARE(leaders(), QStringList("ada"));
        QCOMPARE(b.simulator.lockHolder(), std::string("dan"));
        QVERIFY(!b.tryCommand("release client bob").ok());
        b.executeCommand("release client ada");
        b.pass(1000);
        QCOMPARE(leaders(), QStringList("bob"));
        b.executeCommand("kill client bob");
        b.pass(7000);
        QCOMPARE(leaders(), QStringList("cem"));
    }

    /// Resets a client's connection after varying byte counts, to cover each step of its recipe.
    void lostResponseLeavesNoOrphan_data() {
        QTest::addColumn<QString>("recipe");
        QTest::addColumn<QString>("client");
        QTest::newRow("registry") << "registry /services"
                                  << "orders-1";
        QTest::newRow("config") << "config /config value=blue"
                                << "ada";
        QTest::newRow("names") << "names /names each=3"
                               << "ada";
    }
    void lostResponseLeavesNoOrphan() {
        QFETCH(QString, recipe);
        QFETCH(QString, client);
        for (int bytes = 1; bytes < 900; bytes += 9) {
            Fixture b;
            b.executeCommand("recipe " + recipe.toStdString());
            b.executeCommand("reset client " + client.toStdString() + " after " + std::to_string(bytes));
            b.pass(8000);
            b.listen();
            const QByteArray at = QByteArray::number(bytes);
            if (recipe.startsWith("registry"))
                QVERIFY2(b.known("web-1") == u"orders-1 orders-2 orders-3"_s, at.constData());
            if (recipe.startsWith("config")) {
                QVERIFY2(b.known("bob") == u"blue"_s, at.constData());
                QVERIFY2(b.znode("/config").version == 1, at.constData());
            }
            if (!recipe.startsWith("names")) continue;
            QVERIFY2(b.children("/names").size() == 12, at.constData());
            for (const char* each : {"ada", "bob", "cem", "dan"})
                QVERIFY2(b.learned[each].size() == 3, at.constData());
        }
    }

    void namesStayUniqueUnderFaults() {
        for (std::uint64_t seed = 1; seed <= 8; ++seed) {
            Fixture b;
            b.executeCommand("recipe names /names each=20");
            injectFaults(b, seed);
            std::set<std::string> numbers;
            for (const auto& [client, names] : b.learned) {
                QCOMPARE(names.size(), std::size_t{20});
                for (const std::string& name : names)
                    QVERIFY2(numbers.insert(name.substr(name.size() - 10)).second, name.c_str());
            }
            QCOMPARE(numbers.size(), std::size_t{80});
        }
    }

    void clientsConvergeAfterFaults() {
        for (std::uint64_t seed = 1; seed <= 8; ++seed) {
            Fixture b;
            b.executeCommand("recipe config /config value=blue");  // ada to dan
            b.executeCommand("recipe registry /services");         // web-1, web-2 and orders-1 to orders-3
            b.pass(static_cast<int>(seed) * 30);
            b.executeCommand("recipe config /config value=red");
            injectFaults(b, seed);
            for (const char* reader : {"bob", "cem", "dan"})
                QCOMPARE(b.known(reader), u"red"_s);
            for (const char* consumer : {"web-1", "web-2"})
                QCOMPARE(b.known(consumer), u"orders-1 orders-2 orders-3"_s);
            QVERIFY(b.znode("/config").version <= 2);
        }
    }
};

QTEST_GUILESS_MAIN(TestRecipeClients)

}  // namespace tst_recipe_clients

#include "tst_recipe_clients.moc"
