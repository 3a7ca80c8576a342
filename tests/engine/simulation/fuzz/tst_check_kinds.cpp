// Tests each checker's event filter on the traces of complete runs. A checker must produce the same result whether it
// receives all records or only the event types that it subscribes to.
#include <QTest>

#include "engine/invariants/committed_tree.h"
#include "engine/simulation/fuzz/fuzz_campaign.h"
#include "engine/simulation/scenario/scenario_runner.h"

namespace tst_check_kinds {

using namespace qs;

class TestCheckKinds : public QObject {
    Q_OBJECT
private slots:
    void filteringRecordsDoesNotChangeResult_data() {
        QTest::addColumn<int>("replicas");
        QTest::addColumn<quint64>("seed");
        for (const int replicas : {3, 5})
            for (quint64 seed = 1; seed <= 4; ++seed)
                QTest::addRow("seed %llu of %d", seed, replicas) << replicas << seed;
    }
    void filteringRecordsDoesNotChangeResult() {
        QFETCH(int, replicas);
        QFETCH(quint64, seed);
        const auto parsed = scenario::parse(fuzz::fuzzWithSeed({seed, replicas}).reproducingScenario, "seed");
        QVERIFY(parsed.ok());
        scenario::ScenarioRunner runner(*parsed);
        runner.run();
        const trace::Batch batch = runner.takeBatch();
        QVERIFY(batch.records.size() > 1000);

        const trace::EnsembleSettings setting = runner.simulator().ensembleSettings();
        for (const auto& check : invariants::makeCheckers(setting, invariants::SharedGhostState(setting))) {
            const auto filtered = check->clone();
            check->setSharedState(invariants::SharedGhostState(setting));
            filtered->setSharedState(invariants::SharedGhostState(setting));
            for (const trace::Record& r : batch.records) {
                check->observe(r, runner.simulator().tables());
                if (check->eventTypes().contains(r.event.index())) filtered->observe(r, runner.simulator().tables());
            }
            const std::string id(check->status().id);
            QVERIFY2(check->status().evaluationCount == filtered->status().evaluationCount, id.c_str());
            QVERIFY2(check->status().exercisedCount == filtered->status().exercisedCount, id.c_str());
            QVERIFY2(check->status().violationCount == filtered->status().violationCount, id.c_str());
        }
    }
};

QTEST_APPLESS_MAIN(TestCheckKinds)

}  // namespace tst_check_kinds

#include "tst_check_kinds.moc"
