// Tests the state in which a new simulation starts.
#include <QTableView>
#include <QTest>

#include "app/backend/simulator/example_tree.h"
#include "app/backend/simulator/scenario_file.h"
#include "app/gui/views/topology/topology_canvas.h"
#include "app/gui/views/znodes/browser/watch_model.h"
#include "app/gui/window/snapshot_window.h"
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
        EVENTUALLY_COMPARE(watches.model()->rowCount(), 1);
        QVERIFY(watches.isVisible());
        const QModelIndex firstStatus = watches.model()->index(0, views::WatchModel::Status);
        QVERIFY(watches.model()->match(firstStatus, Qt::DisplayRole, QStringLiteral("fired")).isEmpty());
        QCOMPARE(app.index().clients().size(), 2U);
        QVERIFY(!app.run().hasUnsavedChanges());

        // The Write button needs no further client, and its first write fires the watch.
        app.click("largeWrite");
        EVENTUALLY_COMPARE(app.index().clientDirectory().watchEvents().size(), 1UZ);
        QCOMPARE(app.index().liveState().clients().size(), 2U);
    }

    void hasOnlyWriterAndWatcher() {
        SimulatorRun run{simulator::SimulatorConfig()};
        createExampleTree(run);
        TraceIndex index(run.simulator().ensembleSettings());
        index.append(run.takeBatch());

        NodeSet used;
        for (const auto& [id, client] : index.clients())
            used.insert(client.node);
        QCOMPARE(used.size(), 2);
        QCOMPARE(index.node(index.leader()).lastLoggedZxid.counter(), 3U);  // Two sessions, and /hello.
    }

    void protocolWithoutWatchesHasNoWatcher() {
        simulator::SimulatorConfig config{.protocol = Protocol::Raft};
        config.variant = ProtocolVariant::basic();
        SimulatorRun run(config);
        createExampleTree(run);

        const trace::Batch batch = run.takeBatch();
        const auto isCommand = [](const trace::Record& each) {
            return trace::as<trace::CommandIssued>(each) != nullptr;
        };
        QCOMPARE(std::ranges::count_if(batch.records, isCommand), 2);  // The writer starts, and creates /hello.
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
            QCOMPARE(tree.sessions().size(), 2UZ);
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
        QCOMPARE(responseCount, 1);
    }

    void apStoreSkipsSessionCommandsOfEarlierExample() {
        const simulator::SimulatorConfig store{.protocol = Protocol::Eventual};
        const auto isSkipped = [&store](const char* text) {
            return isUnsupportedExampleCommand(command::parse(text).value(), trace::CommandSource::Scenario, store);
        };
        QVERIFY(isSkipped("client max: create -e -s /workers/w-") && isSkipped("client zoe: exists -w /hello"));
        QVERIFY(!isSkipped("client max: create /workers") && !isSkipped("client max at all not 1"));
    }

    /// What "installer/bootstrap run" saves without a display.
    void firstPictureShowsWriteInFlightAndWatch() {
        const auto file = readScenario(QStringLiteral(QS_SOURCE_DIR "/installer/scripts/first_write.scenario")).value();
        const PlayedView played = playView(file, file.view.value(), VirtualTime::never()).value();
        QVERIFY(!played.run.failure);

        const auto scene = SnapshotWindow::openView(played, {}, QStringLiteral("en"), {1280, 720});
        (void)scene->window().grab();
        const auto& labels = test::child<views::TopologyCanvas>(scene->window(), "picture").messageLabels();
        const auto isProposal = [](const auto& label) { return !label.isDot && label.text.startsWith(u"PROPOSAL"); };
        QCOMPARE(std::ranges::count_if(labels, isProposal), 2);

        const auto& watches = test::child<QTableView>(scene->window(), "watchList");
        QVERIFY(watches.isVisible());
        QCOMPARE(watches.model()->rowCount(), 1);
    }
};

QTEST_MAIN(TestExampleTree)

}  // namespace tst_example_tree

#include "tst_example_tree.moc"
