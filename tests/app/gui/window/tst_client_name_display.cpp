// Tests that an external client has the same name throughout the GUI, whether the name was assigned automatically or by
// the user. The text that the client stores in its lock znode is shown only as data.
#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAction>
#include <QInputDialog>
#include <QLabel>
#include <QLineEdit>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>
#include <map>
#include <set>

#include "app/backend/simulator/scenario_file.h"
#include "app/backend/simulator/simulator_run.h"
#include "app/common/net/program_names.h"
#include "app/gui/tabs/explore/recipes/recipe_canvas.h"
#include "app/gui/ui/widgets/lanes.h"
#include "app/gui/views/timeline/time_band.h"
#include "app/gui/views/topology/topology_text.h"
#include "app/gui/views/znodes/browser/znode_panel.h"
#include "app/gui/window/snapshot_window.h"
#include "app/model/text/caption_text.h"
#include "engine/zookeeper/codec/client_protocol.h"
#include "tests/support/debug_pages.h"
#include "tests/support/sliced_work.h"
#include "tests/support/windows.h"

namespace tst_client_name_display {

using namespace qs;
using namespace qs::backend;
using namespace qs::model;
using namespace qs::net;
using namespace qs::window;
using namespace qs::ui;
using namespace qs::views;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

namespace {

/// The texts shown in a window, keyed by UI location.
using TextsByLocation = std::map<QString, QStringList>;

void addRows(const QAbstractItemModel& model, const QModelIndex& parent, QStringList& out) {
    for (int row = 0; row < model.rowCount(parent); ++row) {
        for (int column = 0; column < model.columnCount(parent); ++column)
            for (const int role : {Qt::DisplayRole, Qt::ToolTipRole})
                out << model.index(row, column, parent).data(role).toString();
    }
}

/// Returns the texts of the visible labels, buttons and lists in `widget`.
QStringList textsIn(const QWidget& widget) {
    QStringList out;
    for (const QWidget* each : widget.findChildren<QWidget*>()) {
        if (!each->isVisible()) continue;
        out << each->toolTip() << each->accessibleDescription();
        if (const auto* label = qobject_cast<const QLabel*>(each)) out << label->text();
        if (const auto* button = qobject_cast<const QAbstractButton*>(each)) out << button->text();
        const auto* view = qobject_cast<const QAbstractItemView*>(each);
        if (view && view->model() && !view->inherits("QHeaderView")) addRows(*view->model(), {}, out);
    }
    return out;
}

void addDebug(MainWindow& window, TextsByLocation& out) {
    addRows(*test::child<QAbstractItemView>(window, "requestTable").model(), {}, out[u"requests"_s]);
    out[u"lanes"_s] << test::child(window, "programLanes").accessibleDescription();
    out[u"fault menu"_s] << test::child<QAbstractButton>(window, "injectFault").text();
    out[u"fault"_s] << test::child<QAction>(window, "faultCutAll").toolTip();
    const auto& band = test::child<TimeBand>(window);
    for (const TimeBandEvent& stop : band.bandIndex().events())
        out[u"marks"_s] << band.labelOf(stop);
}

TextsByLocation collectTexts(MainWindow& window, Run& run, LiveStatus& live) {
    TextsByLocation out;
    const auto settle = [&live] {
        emit live.refreshRequested();
        test::finishLayout();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    };
    test::openDebugPage(window, "showPrograms");
    settle();
    addDebug(window, out);
    emit run.viewState.recipeRequested(command::Recipe::Lock, "/");
    settle();
    const RecipeScene& lock = test::child<RecipeCanvas>(window).scene();
    for (const RecipeCard& card : lock.cards)
        out[u"lock"_s] << lock.subtitle << card.title << card.stateText << card.znodeData << card.toolTip;
    for (const LockHolderBar& bar : test::child<TimeBand>(window).holderBars())
        out[u"bars"_s] << bar.label;
    window.frame().open(u"explore"_s);
    PanelColumn& panels = window.frame().panelColumn();
    for (const QString& name : {u"faults"_s, u"events"_s}) {
        panels.open(name);
        settle();
        out[name] = textsIn(*panels.panel(name));
    }
    out[u"topology"_s] << TopologyText::describeTopology(run.index, run.clients.requests);
    for (const Caption& caption : run.index.captions().captions())
        out[u"captions"_s] << captionText(caption, run.index, run.clients.requests).title;
    return out;
}

/// Checks that every location mentions `name` and that none matches `others`, except in znode data and past commands.
void checkNames(const TextsByLocation& locations, const QString& name, const QString& others) {
    const QRegularExpression quoted(u"(data \"|= )worker-.*|command.*: .*"_s);
    for (const auto& [location, texts] : locations) {
        const QString all = texts.join(u'\n').remove(quoted);
        QVERIFY2(all.contains(name), qPrintable(location + u" lacks the name: "_s + all));
        const QStringList problems = all.split(u'\n').filter(QRegularExpression(others));
        QVERIFY2(problems.isEmpty(), qPrintable(location + u": "_s + problems.join(u'\n')));
    }
}

/// A main window on a simulator, with external clients that behave like kazoo.
struct WindowWithClients : test::OfflineWindow {
    SimulatorRun simulation{simulator::SimulatorConfig{}};
    std::set<qint64> ended;  ///< processes that have exited
    ProgramNames programs{[this](qint64 process) { return !ended.contains(process); }};

    WindowWithClients() : OfflineWindow(simulator::Simulator(simulator::SimulatorConfig{}).ensembleSettings()) {
        window().resize(1440, 900);
        pass(3s);
    }
    void pass(test::Time span) {
        simulation.runUntil(simulation.simulator().now() + span);
        window().runViews().appendBatch(simulation.takeBatch());
    }
    void execute(const std::string& text) {
        QVERIFY2(simulation.execute(command::parse(text).value(), trace::CommandSource::User, false), text.c_str());
        pass(500ms);
    }
    void executeExternal(const command::Command& command) {
        QVERIFY(simulation.execute(command, trace::CommandSource::ExternalClient, false));
    }
    /// Opens a session for the client `name` and requests the lock, with `identifier` as the znode data.
    void join(std::uint32_t number, const std::string& name, const std::string& identifier) {
        const ConnectionId connection{number};
        codec::ConnectRequest request;
        request.timeoutMs = 30'000;
        executeExternal(command::OpenClientConnection{connection, NodeId{1}});
        executeExternal(command::NameClient{connection, name});
        executeExternal(command::SendClientBytes{connection, codec::encodeConnectRequest(request)});
        pass(200ms);
        constexpr std::int32_t EphemeralSequential = 3;
        const tree::CreateRequest create{
            "/f00__lock__", tree::Data(identifier), {{tree::AllPermissions, "world", "anyone"}}, EphemeralSequential};
        executeExternal(command::SendClientBytes{connection, codec::encodeRequest(1, create)});
        pass(200ms);
    }
    /// Simulates starting `worker.py IDENTIFIER`. `number` is both its process ID and its connection ID.
    void startWorker(std::uint32_t number, const char* identifier) {
        const auto useOf = [this](const std::string& name) { return simulation.simulator().clientNameStatus(name); };
        join(number, programs.chooseName({"worker", number, identifier}, useOf), identifier);
    }
    void killWorker(std::uint32_t number) {
        executeExternal(command::CloseClientConnection{ConnectionId{number}});
        ended.insert(number);
    }
    void rename(std::uint32_t number, const std::string& before, const std::string& name) {
        execute("name conn " + std::to_string(number) + ' ' + name);
        programs.rename(before, name);
    }
    Lanes& lanes() {
        test::openDebugPage(window(), "showPrograms");
        emit live.refreshRequested();
        return child<Lanes>("programLanes");
    }
    QString rows() {
        QStringList out;
        for (const LaneContent::Lane& lane : lanes().content().lanes)
            out << lane.title;
        return out.join(u", "_s);
    }
    TextsByLocation texts() { return collectTexts(window(), run, live); }
};

}  // namespace

class TestClientNameDisplay : public QObject {
    Q_OBJECT
private slots:
    void nameIsConsistentAfterNewSessionRenameAndReplay() {
        WindowWithClients app;
        app.join(1, "python3", "worker-a");
        app.join(3, "java", "worker-b");
        app.execute("delay client python3 10ms");
        app.viewState.selectClient("python3");
        const TextsByLocation first = app.texts();
        checkNames(first, u"python3"_s, u"worker-"_s);
        QVERIFY(first.at(u"lock"_s).join(u'\n').contains(u"data \"worker-a\""_s));

        app.execute("expire client python3");
        app.join(5, "python3", "worker-a");
        checkNames(app.texts(), u"python3"_s, u"worker-|python3 #"_s);

        app.execute("name conn 5 billing");
        checkNames(app.texts(), u"billing"_s, u"worker-|python3"_s);
        auto& console = app.child<QLineEdit>("console");
        console.setText(u"expire client b"_s);
        QTest::keyClick(&console, Qt::Key_Tab);
        QCOMPARE(console.text().trimmed(), u"expire client billing"_s);

        const QTemporaryDir folder;
        const QString file = folder.filePath(u"saved.scenario"_s);
        const std::string text = app.simulation.commandLog().toScenarioText({}, app.simulation.currentPosition());
        QVERIFY(writeScenario(file, QString::fromStdString(text)).ok());
        const auto saved = SnapshotWindow::open({file, app.simulation.simulator().now(), {}, u"en"_s});
        QVERIFY(saved.ok());

        SnapshotWindow& again = **saved;
        again.run().viewState.selectClient("billing");
        checkNames(collectTexts(again.window(), again.run(), again.liveStatus()), u"billing"_s, u"worker-|python3"_s);
    }

    void restartedClientsKeepNamesRowsAndHistory() {
        WindowWithClients app;
        app.startWorker(1, "worker-a");
        app.startWorker(3, "worker-b");
        app.rename(1, "worker", "ann");
        QCOMPARE(app.rows(), u"ann, worker-2"_s);

        app.killWorker(1);
        app.killWorker(3);
        app.pass(5s);
        app.startWorker(5, "worker-b");
        app.startWorker(7, "worker-a");
        QCOMPARE(app.rows(), u"ann, worker-2"_s);

        app.pass(5500ms);  // the old sessions expire, because the simulator caps timeouts at 10 s
        app.rename(5, "worker-2", "bob");
        QCOMPARE(app.rows(), u"ann, bob"_s);
        const TextsByLocation locations = app.texts();
        QVERIFY(locations.at(u"lock"_s).contains(u"bob"_s));
        QVERIFY(locations.at(u"bars"_s).first().startsWith(u"held by ann #1"_s));
        QVERIFY(locations.at(u"events"_s).join(u'\n').contains(u"name conn 5 bob (worker-2 renamed to bob)"_s));
    }

    void shortExpiryMarkerShowsClientName() {
        WindowWithClients app;
        app.startWorker(1, "worker-a");
        app.execute("expire client worker");
        const auto& band = app.child<TimeBand>();
        const auto& stops = band.bandIndex().events();
        const auto lost = std::ranges::find(stops, TimeBandEvent::Kind::SessionExpired, &TimeBandEvent::kind);
        QVERIFY(lost != stops.end());
        QCOMPARE(band.labelOf(*lost, true), u"worker"_s);
    }

    void f2RenamesClient() {
        WindowWithClients app;
        app.startWorker(1, "worker-a");
        for (const QString& name : {u"worker"_s, u"ann"_s}) {  // an unchanged name submits no command
            QCOMPARE(app.lanes().actions().at(0)->shortcut(), QKeySequence(Qt::Key_F2));
            app.trigger("sessionRename");
            auto& dialog = app.child<QInputDialog>("renameDialog");
            dialog.setTextValue(name);
            dialog.accept();
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        }
        QCOMPARE(app.submitted, QStringList{u"name conn 1 ann"_s});
    }
};

QTEST_MAIN(TestClientNameDisplay)

}  // namespace tst_client_name_display

#include "tst_client_name_display.moc"
