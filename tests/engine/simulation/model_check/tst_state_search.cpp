// Tests the state search, using the Paxos model as an example.
#include <QTest>

#include "engine/simulation/model_check/paxos_model.h"

namespace tst_state_search {

using namespace qs;
using namespace qs::model_check;

class TestStateSearch : public QObject {
    Q_OBJECT
private slots:
    void stopsAtDepthAndStateLimits() {
        PaxosModel model(PaxosRules::withSeparateRoles(2, 3, 0), 1);
        const auto shallow = Search<PaxosModel>(model, {3, 1'000'000}).run();
        QCOMPARE(shallow.maxDepthReached, 3U);
        QVERIFY(!shallow.isComplete);
        const auto few = Search<PaxosModel>(model, {100, 50}).run();
        QVERIFY(few.stateCount > 50);
        QVERIFY(few.stateCount < 100);
        QVERIFY(!few.isComplete);
        const auto all = Search<PaxosModel>(model, {16, 1'000'000}).run();
        QCOMPARE(all.stateCount, 1681U);
    }

    void pathLeadsToViolation() {
        PaxosRules rules = PaxosRules::withSeparateRoles(2, 3, 0);
        rules.variant = ProtocolVariant::without({Rule::PaxosReportVote});
        PaxosModel model(rules, 2);
        const auto result = Search<PaxosModel>(model, {}).run();
        QVERIFY(result.violation);
        PaxosModel::State state = model.initial();
        for (const auto& event : result.path) {
            QVERIFY(!model.violated(state));
            state = model.apply(state, event);
        }
        QVERIFY(model.violated(state));
    }
};

QTEST_APPLESS_MAIN(TestStateSearch)

}  // namespace tst_state_search

#include "tst_state_search.moc"
