// Tests each checker's event filter on the traces of complete runs. A checker must produce the same result whether it
// receives all records or only the event types that it subscribes to.
#include <QTest>

#include "engine/invariants/committed_tree.h"
#include "engine/simulation/fuzz/fuzz_campaign.h"
#include "engine/simulation/scenario/runner.h"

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
        const auto parsed = scenario::parse(campaign::runSeed({seed, replicas}).scenario, "seed");
        QVERIFY(parsed.ok());
        scenario::Runner runner(*parsed);
        runner.run();
        const trace::Batch batch = runner.takeBatch();
        QVERIFY(batch.records.size() > 1000);

        const trace::EnsembleSettings setting = runner.simulator().setting();
        for (const auto& check : check::makeCheckers(setting, check::SharedState(setting))) {
            const auto filtered = check->clone();
            check->setSharedState(check::SharedState(setting));
            filtered->setSharedState(check::SharedState(setting));
            for (const trace::Record& r : batch.records) {
                check->observe(r, runner.simulator().tables());
                if (check->kinds().contains(r.event.index())) filtered->observe(r, runner.simulator().tables());
            }
            const std::string id(check->status().id);
            QVERIFY2(check->status().evaluated == filtered->status().evaluated, id.c_str());
            QVERIFY2(check->status().premiseTrue == filtered->status().premiseTrue, id.c_str());
            QVERIFY2(check->status().violations == filtered->status().violations, id.c_str());
        }
    }
};

QTEST_APPLESS_MAIN(TestCheckKinds)

}  // namespace tst_check_kinds

#include "tst_check_kinds.moc"
