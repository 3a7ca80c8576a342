// Tests the state in which a new simulation starts.
#include <QTableView>
#include <QTest>

#include "app/backend/simulator/example_tree.h"
#include "app/backend/simulator/scenario_file.h"
#include "app/gui/views/znodes/browser/watch_model.h"
#include "tests/support/windows.h"

namespace tst_example_tree {

using namespace qs;
using namespace qs::backend;
using namespace qs::model;
using namespace qs::window;
using namespace qs::tabs;

class TestExampleTree : public QObject {
    Q_OBJECT

private slots:
    void opensWithWatchesAndNoUnsavedWork_data() {
        QTest::addColumn<Protocol>("protocol");
        QTest::addColumn<int>("voters");
        QTest::newRow("zab") << Protocol::Zab << 3;
        QTest::newRow("one node") << Protocol::Zab << 1;
        QTest::newRow("multipaxos") << Protocol::MultiPaxos << 5;
        QTest::newRow("raft") << Protocol::Raft << 9;
    }
    void opensWithWatchesAndNoUnsavedWork() {
        QFETCH(Protocol, protocol);
        QFETCH(int, voters);
        EnsembleOptions wanted;
        wanted.simulatorConfig.protocol = protocol;
        wanted.simulatorConfig.voterCount = voters;
        wanted.clientPort = 0;
        SimulatorBackendOptions last;
        test::LiveWindow app;
        app.open(backendOptionsFor(wanted, last));

        const auto& watches = app.child<QTableView>("watchList");
        EVENTUALLY_COMPARE(watches.model()->rowCount(), 3);
        QVERIFY(watches.isVisible());
        const QModelIndex firstStatus = watches.model()->index(0, views::WatchModel::Status);
        QVERIFY(watches.model()->match(firstStatus, Qt::DisplayRole, QStringLiteral("fired")).isEmpty());
        QCOMPARE(app.index().clients().size(), 2U);
        QVERIFY(!app.run().hasUnsavedChanges());
    }

    void fiveNodesLeaveFirstNodeToWriter() {
        SimulatorRun run{simulator::SimulatorConfig{.voterCount = 5}};
        createExampleTree(run);
        TraceIndex index(run.simulator().ensembleSettings());
        index.append(run.takeBatch());

        NodeSet used;
        for (const auto& [id, client] : index.clients())
            used.insert(client.node);
        QCOMPARE(used.size(), 2);
        QVERIFY(!used.contains(NodeId{1}));
    }

    void everyProtocolRepeatsTheSavedCommands() {
        SimulatorRun original{simulator::SimulatorConfig()};
        createExampleTree(original);
        for (const Protocol protocol : {Protocol::Zab, Protocol::MultiPaxos, Protocol::Raft}) {
            scenario::Scenario saved = original.toScenario().value();
            saved.config.protocol = protocol;
            SimulatorRun copy(saved);
            copy.runUntil(VirtualTime::ofMs(20'000));
            TraceIndex index(copy.simulator().ensembleSettings());
            index.append(copy.takeBatch());
            const tree::Tree& tree = index.node(index.leader()).tree;
            QVERIFY(tree.find("/hello"));
            QVERIFY(tree.find("/workers/w-0000000000"));
        }
    }

    void apStoreRepeatsOnlyWhatItCanServe() {
        SimulatorRun original{simulator::SimulatorConfig()};
        createExampleTree(original);
        const simulator::SimulatorConfig store{.protocol = Protocol::Eventual};
        const trace::Batch repeated = repeatCommands(original.takeBatch(), original.simulator().tables(), store,
                                                     [](VirtualTime, const QString& text) { QFAIL(qPrintable(text)); });

        int responseCount = 0;
        for (const trace::Record& record : repeated.records) {
            const auto* response = trace::as<trace::ClientReturn>(record);
            if (!response) continue;
            QVERIFY(response->error == tree::ErrorCode::Ok);
            ++responseCount;
        }
        QCOMPARE(responseCount, 2);
    }
};

QTEST_MAIN(TestExampleTree)

}  // namespace tst_example_tree

#include "tst_example_tree.moc"
