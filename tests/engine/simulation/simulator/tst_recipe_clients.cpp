// Tests the simulated clients of the service discovery, configuration management, naming and election recipes: what
// they observe, and that lost responses and expired sessions leave no orphaned znodes.
#include <QTest>
#include <algorithm>
#include <map>
#include <set>

#include "tests/support/simulated_ensemble.h"

namespace tst_recipe_clients {

using namespace qs;
using namespace Qt::StringLiterals;
using test::SimulatedEnsemble;

namespace {

/// An ensemble that keeps track of what its recipe clients have learned.
struct RecipeEnsemble : SimulatedEnsemble {
    std::map<std::string, std::vector<std::string>> learned;  ///< what each client has learned, in order

    void flush() override {
        for (const auto& each : takeEvents<trace::ClientLearned>())
            learned[simulator.tables().text(each.client)].push_back(simulator.tables().text(each.cachedValue));
    }
    /// Returns the client's current view, or "?" if the client has learned nothing yet.
    QString known(const std::string& client) {
        return learned[client].empty() ? u"?"_s : QString::fromStdString(learned[client].back());
    }
    const tree::Znode& znode(const char* path) const { return *leaderTree().find(path); }
};

/// Injects server, connection and process faults for about a minute, then clears them.
void injectFaults(RecipeEnsemble& ensemble, std::uint64_t seed) {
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
        (void)ensemble.tryExecute(faults[(state >> 33U) % std::size(faults)]);
        ensemble.pass(std::chrono::milliseconds((state >> 40U) % 3000));
    }
    for (const std::string line : {"restart all", "thaw all", "heal all", "thaw client dan"})
        (void)ensemble.tryExecute(line);
    ensemble.pass(30s);
}

}  // namespace

class TestRecipeClients : public QObject {
    Q_OBJECT

private slots:
    void registryDropsCrashedProviderAfterTimeout() {
        RecipeEnsemble ensemble;
        ensemble.execute("recipe registry /services");
        ensemble.pass(2s);
        QCOMPARE(ensemble.known("web-1"), "orders-1 orders-2 orders-3");
        QCOMPARE(ensemble.known("web-2"), "orders-1 orders-2 orders-3");

        ensemble.execute("kill client orders-2");
        ensemble.pass(2s);
        QCOMPARE(ensemble.known("web-1"), "orders-1 orders-2 orders-3");

        ensemble.pass(5s);
        QCOMPARE(ensemble.known("web-1"), "orders-1 orders-3");

        ensemble.execute("recipe registry /services clients=6");
        ensemble.pass(1s);
        QCOMPARE(ensemble.known("web-2"), "orders-1 orders-3 orders-4 orders-5");

        ensemble.execute("recipe registry /services clients=4");
        ensemble.pass(1s);
        QCOMPARE(ensemble.known("web-2"), "orders-1 orders-3");
    }

    void providerRecreatesDeletedEntry() {
        RecipeEnsemble ensemble;
        ensemble.execute("recipe registry /services");
        ensemble.pass(2s);
        ensemble.execute("client zoe at 1");
        ensemble.execute("client zoe: delete /services/orders-1");
        ensemble.pass(1s);
        QCOMPARE(ensemble.known("web-1"), "orders-1 orders-2 orders-3");
        QVERIFY(ensemble.learned["web-1"].size() > 1);
    }

    /// The entry belongs to a session that has not expired yet, which can happen after a leader change.
    void providerReplacesEntryOfOtherSession() {
        RecipeEnsemble ensemble;
        ensemble.execute("client zoe at 1");
        ensemble.execute("client zoe: create /services");
        ensemble.execute("client zoe: create -e /services/orders-1 old");
        ensemble.pass(500ms);
        ensemble.execute("recipe registry /services");
        ensemble.pass(2s);
        QCOMPARE(*ensemble.znode("/services/orders-1").data, std::string_view("10.0.0.1:8080"));
    }

    /// A watch fires only once, and reports that the znode changed but not its new value.
    void frozenReaderMissesIntermediateValues() {
        RecipeEnsemble ensemble;
        ensemble.execute("recipe config /config value=blue");
        ensemble.pass(2s);
        QCOMPARE(ensemble.known("bob"), "blue");

        ensemble.execute("freeze client bob");
        for (const char* value : {"red", "green", "white"})
            ensemble.execute(std::string("recipe config /config value=") + value);
        ensemble.pass(1s);
        QCOMPARE(ensemble.znode("/config").version, 4);

        ensemble.execute("thaw client bob");
        ensemble.pass(500ms);
        for (const char* reader : {"bob", "cem", "dan"})
            QCOMPARE(ensemble.known(reader), "white");
        QVERIFY(!std::ranges::contains(ensemble.learned["bob"], "green"));
        QVERIFY(!ensemble.tryExecute("recipe config /config value=white"));
    }

    /// Another client sets the value. The publisher has not seen that version, so its next write fails at first.
    void publisherRetriesAfterVersionConflict() {
        RecipeEnsemble ensemble;
        ensemble.execute("recipe config /config value=blue");
        ensemble.execute("client zoe at 1");
        ensemble.pass(2s);
        ensemble.execute("client zoe: set /config other");
        ensemble.pass(500ms);
        QCOMPARE(ensemble.known("bob"), "other");

        ensemble.execute("recipe config /config value=red");
        ensemble.pass(500ms);
        QCOMPARE(ensemble.known("bob"), "red");
        QCOMPARE(ensemble.znode("/config").version, 3);
    }

    void nextCandidateWinsElection() {
        SimulatedEnsemble ensemble;
        ensemble.execute("recipe election /election clients=3");
        ensemble.execute("recipe lock /lock clients=2");
        const auto leaders = [&] {
            QStringList out;
            for (const auto& each : ensemble.takeEvents<trace::ClientLockChanged>())
                if (each.recipe == command::Recipe::Election && each.token != Zxid{})
                    out << QString::fromStdString(ensemble.simulator.tables().text(each.client));
            return out;
        };
        ensemble.pass(2s);
        QCOMPARE(leaders(), QStringList("ada"));
        QCOMPARE(ensemble.simulator.lockHolder(), std::string("dan"));
        QVERIFY(!ensemble.tryExecute("release client bob"));

        ensemble.execute("release client ada");
        ensemble.pass(1s);
        QCOMPARE(leaders(), QStringList("bob"));

        ensemble.execute("kill client bob");
        ensemble.pass(7s);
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
            RecipeEnsemble ensemble;
            ensemble.execute("recipe " + recipe.toStdString());
            ensemble.execute("reset client " + client.toStdString() + " after " + std::to_string(bytes));
            ensemble.pass(8s);
            const QByteArray at = QByteArray::number(bytes);
            if (recipe.startsWith("registry"))
                QVERIFY2(ensemble.known("web-1") == "orders-1 orders-2 orders-3", at.constData());
            if (recipe.startsWith("config")) {
                QVERIFY2(ensemble.known("bob") == "blue", at.constData());
                QVERIFY2(ensemble.znode("/config").version == 1, at.constData());
            }
            if (!recipe.startsWith("names")) continue;
            QVERIFY2(ensemble.children("/names").size() == 12, at.constData());
            for (const char* each : {"ada", "bob", "cem", "dan"})
                QVERIFY2(ensemble.learned[each].size() == 3, at.constData());
        }
    }

    void namesStayUniqueUnderFaults() {
        for (std::uint64_t seed = 1; seed <= 8; ++seed) {
            RecipeEnsemble ensemble;
            ensemble.execute("recipe names /names each=20");
            injectFaults(ensemble, seed);
            std::set<std::string> numbers;
            for (const auto& [client, names] : ensemble.learned) {
                QCOMPARE(names.size(), 20U);
                for (const std::string& name : names)
                    QVERIFY2(numbers.insert(name.substr(name.size() - 10)).second, name.c_str());
            }
            QCOMPARE(numbers.size(), 80U);
        }
    }

    void clientsConvergeAfterFaults() {
        for (std::uint64_t seed = 1; seed <= 8; ++seed) {
            RecipeEnsemble ensemble;
            ensemble.execute("recipe config /config value=blue");  // ada to dan
            ensemble.execute("recipe registry /services");         // web-1, web-2 and orders-1 to orders-3
            ensemble.pass(seed * 30ms);
            ensemble.execute("recipe config /config value=red");
            injectFaults(ensemble, seed);
            for (const char* reader : {"bob", "cem", "dan"})
                QCOMPARE(ensemble.known(reader), "red");
            for (const char* consumer : {"web-1", "web-2"})
                QCOMPARE(ensemble.known(consumer), "orders-1 orders-2 orders-3");
            QVERIFY(ensemble.znode("/config").version <= 2);
        }
    }
};

QTEST_GUILESS_MAIN(TestRecipeClients)

}  // namespace tst_recipe_clients

#include "tst_recipe_clients.moc"
