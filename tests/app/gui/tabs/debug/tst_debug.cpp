// Tests the Programs page of the Debug tab on a simulator: its lists, its buttons, and that all views share the
// selection.
#include <QAbstractButton>
#include <QAbstractItemModelTester>
#include <QCheckBox>
#include <QHeaderView>
#include <QLabel>
#include <QRegularExpression>
#include <QTableView>
#include <QTest>
#include <QTreeView>
#include <map>

#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/debug/debug_page.h"
#include "app/gui/tabs/debug/request_model.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/page_button.h"
#include "app/gui/views/sessions/session_model.h"
#include "app/gui/views/topology/topology_canvas.h"
#include "engine/zookeeper/codec/client_protocol.h"
#include "tests/support/client_events.h"
#include "tests/support/painted_text.h"
#include "tests/support/runs.h"
#include "tests/support/sliced_work.h"
#include "tests/support/waiting.h"
#include "tests/support/widgets.h"

namespace tst_debug {

using namespace qs;
using namespace qs::model;
using namespace qs::ui;
using namespace qs::views;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

namespace {

struct ShownPrograms : test::SimulatedRun {
    QStringList openedZnodes;  ///< znodes that the page navigated to
    QStringList openedLocks;   ///< locks that the page asked to show
    DebugPage page{context,
                   {[] { return new QWidget; }, [this](const std::string& path) { openedZnodes << toQString(path); },
                    [this](const std::string& path) { openedLocks << toQString(path); }}};
    QTableView& requests = test::child<QTableView>(page, "requestTable");
    QTreeView& sessions = test::child<QTreeView>(page, "sessionTree");

    ShownPrograms() { test::showWindow(page, {1280, 500}); }
    void flush() override {
        SimulatedRun::flush();
        emit live.refreshRequested();
    }
    /// Appends records that the simulator has not produced. No time may pass afterward.
    void append(NodeId node, const std::vector<trace::Event>& events) {
        std::uint64_t seq = index.records().lastSeq();
        trace::Batch batch;
        batch.endTime = index.now();
        for (const trace::Event& event : events)
            batch.records.push_back({++seq, batch.endTime, 0, node, event});

        run.append(batch);
        emit live.refreshRequested();
    }
    /// Connects the client "billing" to the servers, and lets it create /a.
    void startBilling(const std::string& servers = "1") {
        execute("client billing at " + servers);
        execute("client billing: create /a");
        pass(1s);
    }

    int rowCount() const { return requests.model()->rowCount(); }
    QString cell(int row, int column) const { return requests.model()->index(row, column).data().toString(); }
    /// Returns the last row as "client | request | result".
    QString lastRow() const { return rowAt(rowCount() - 1); }
    QString rowAt(int row) const {
        QStringList out;
        for (const int column : {RequestModel::Client, RequestModel::Request, RequestModel::Result})
            out << cell(row, column);
        return out.join(u" | "_s);
    }
    QString lastLatency() const { return cell(rowCount() - 1, RequestModel::Latency); }
    QString session(const std::string& client, int column) const {
        const auto* model = static_cast<const SessionModel*>(sessions.model());
        return model->indexOf(client).siblingAtColumn(column).data().toString();
    }
    PageButton& button(const char* name) const { return test::child<PageButton>(page, name); }
    void press(const char* name) {
        QVERIFY2(button(name).isEnabled(), qPrintable(button(name).toolTip()));
        button(name).click();
        pass(10ms);
    }
    QString testedClient() const { return test::child<QLabel>(page, "testedClient").text(); }
};

}  // namespace

class TestDebug : public QObject {
    Q_OBJECT

private slots:
    void doesNotAskToConnectToStoppedCluster() {
        ShownPrograms programs;
        const auto& placeholder = test::child<QLabel>(programs.page, "sessionCount");
        QVERIFY(placeholder.text().contains(u"Connect your program"));

        programs.live.setCapabilities({.runsInBackground = true});
        programs.live.setFailureReason(u"the cluster was stopped"_s);
        QVERIFY(!placeholder.text().contains(u"Connect your program"));
    }

    void stoppedClusterHasNoFaultsAndRecordsNothing() {
        ShownPrograms programs;
        programs.execute("kill 1");
        programs.pass(1s);
        const auto& heal = test::child<PageButton>(programs.page, "faultHeal");
        QVERIFY(heal.note().startsWith(u"1 fault"));

        programs.live.setCapabilities({.runsInBackground = true});
        programs.live.setFailureReason(u"the cluster was stopped"_s);
        QVERIFY(heal.note().startsWith(u"0 fault"));
        QVERIFY(!test::child<QCheckBox>(programs.page, "traceReads").isEnabled());
    }

    void drawsPartOfLongClientName() {
        ShownPrograms programs;
        programs.execute("client inventoryreconciler at 1");
        programs.pass(1s);

        const auto isName = [](const test::PaintedText& each) { return each.text.startsWith(u"inv"); };
        QVERIFY(std::ranges::any_of(test::TextRecorder(*programs.requests.viewport()).texts, isName));
    }

    void listsRequestsWithResults() {
        ShownPrograms programs;
        const QAbstractItemModelTester tester(programs.requests.model(),
                                              QAbstractItemModelTester::FailureReportingMode::QtTest);
        QVERIFY(test::child<QLabel>(programs.page, "noRequests").isVisible());

        programs.execute("client billing at 1");
        programs.pass(1s);
        QCOMPARE(programs.lastRow(), u"billing | connect server 1 | new session"_s);

        const auto send = [&programs](const std::string& what) {
            programs.execute("client billing: " + what);
            programs.pass(1s);
            return programs.lastRow();
        };
        QCOMPARE(send("create /a x"), u"billing | create /a | created"_s);
        QCOMPARE(send("create -e -s /a/l- x"), u"billing | create /a/l- | l-0000000000"_s);
        QCOMPARE(send("set /a y"), u"billing | set /a | version 1"_s);
        QCOMPARE(send("get -w /a"), u"billing | get /a | version 1"_s);
        QCOMPARE(send("ls /a"), u"billing | ls /a | 1 child(ren)"_s);
        QCOMPARE(send("delete /b"), u"billing | delete /b | no such znode"_s);
        QCOMPARE(send("multi create /m; delete /b"),
                 u"billing | multi create /m; delete /b | delete /b: no such znode (operation 2 of 2)"_s);

        programs.execute("client you at 1");
        programs.execute("client you: set /a z");
        programs.pass(1s);
        QStringList lastRows;
        for (int row = programs.rowCount() - 3; row < programs.rowCount(); ++row)
            lastRows << programs.cell(row, RequestModel::Client) + u' ' + programs.cell(row, RequestModel::Request);
        QVERIFY2(lastRows.contains(u"you set /a"_s) && lastRows.contains(u"billing event /a"_s),
                 qPrintable(lastRows.join(u'\n')));

        QCOMPARE(programs.session("billing", SessionRow::EphemeralsColumn), u"/a/l-0000000000"_s);
        QCOMPARE(programs.session("billing", SessionRow::ServerColumn), u"server 1"_s);
        QCOMPARE(programs.session("you", SessionRow::NameColumn), u"you"_s);
    }

    void sizesFollowFont() {
        ShownPrograms programs;
        const PageButton button(u"A long label of a button"_s);
        const int width = button.sizeHint().width();
        const int header = programs.requests.horizontalHeader()->height();

        const ScopedFontScale large(2);
        QVERIFY(button.sizeHint().width() > 1.7 * width);
        EVENTUALLY_VERIFY(programs.requests.horizontalHeader()->height() > header);
        QVERIFY(programs.requests.columnWidth(RequestModel::Client) >=
                QFontMetrics(uiFont(FontSize::Table, true)).horizontalAdvance(u"program #2"_s) + 12);
    }

    void pendingRequestShowsElapsedTime() {
        ShownPrograms programs;
        programs.startBilling();

        programs.execute("cut all<->all");
        programs.execute("client billing: set /a y");
        programs.pass(300ms);
        QCOMPARE(programs.lastRow(), u"billing | set /a | pending"_s);
        QVERIFY2(programs.lastLatency().endsWith(u" ms"), qPrintable(programs.lastLatency()));

        const VirtualTime then = programs.index.now();
        programs.pass(60s);

        QStringList results;
        for (int row = 0; row < programs.rowCount(); ++row)
            results << programs.cell(row, RequestModel::Result);
        QVERIFY2(results.contains(u"connection lost; outcome unknown"_s), qPrintable(results.join(u'\n')));

        programs.index.seekToTime(then);  // in history, the request is pending again and later rows are hidden
        QCOMPARE(programs.lastRow(), u"billing | set /a | pending"_s);

        programs.index.seekToTime(VirtualTime::ofMs(1));
        QCOMPARE(programs.rowCount(), 0);

        programs.index.goLive();
        QCOMPARE(programs.rowCount(), results.size());
    }

    void delayedResponseIsShownInFlight() {
        ShownPrograms programs;
        programs.startBilling();
        programs.viewState.selectClient("billing");

        programs.press("faultDelay");
        QCOMPARE(programs.submitted.last(), u"delay client billing 500ms"_s);
        QCOMPARE(programs.button("faultDelay").plainText(), u"Remove delay"_s);

        programs.execute("client billing: set /a y");
        programs.pass(700ms);
        QCOMPARE(programs.lastRow(), u"billing | set /a | in flight, delayed"_s);

        programs.pass(500ms);
        QCOMPARE(programs.lastRow(), u"billing | set /a | version 1"_s);
        QCOMPARE(programs.lastLatency(), u"1.04 s"_s);

        programs.press("faultDelay");
        QCOMPARE(programs.submitted.last(), u"delay client billing ok"_s);
        QVERIFY(!programs.button("faultHeal").isEnabled());
    }

    /// A fault must never hit a client other than the selected one, even after the selected client has exited.
    void selectedClientIsSharedAndStable() {
        ShownPrograms programs;
        programs.execute("client billing at 1");
        programs.execute("client worker at 2");
        programs.execute("client billing: create -e /a");
        programs.pass(1s);
        QVERIFY(!programs.button("faultExpire").isEnabled());

        programs.requests.selectRow(programs.rowCount() - 1);
        QCOMPARE(programs.viewState.selectedClient(), "billing");
        QCOMPARE(programs.sessions.currentIndex().data().toString(), u"billing"_s);
        QCOMPARE(programs.testedClient(), u"Test billing"_s);

        const QModelIndex owned = programs.sessions.currentIndex().siblingAtColumn(SessionRow::EphemeralsColumn);
        emit programs.sessions.clicked(owned);
        QCOMPARE(programs.openedZnodes, QStringList{u"/a"_s});

        programs.press("faultExpire");
        QCOMPARE(programs.submitted.last(), u"expire client billing"_s);

        programs.execute("kill client billing");
        programs.pass(20s);
        QCOMPARE(programs.viewState.selectedClient(), "billing");
        QVERIFY(!programs.sessions.currentIndex().isValid());
        QVERIFY(!programs.button("faultBreak").isEnabled());

        programs.index.seekToTime(VirtualTime::ofMs(3100));
        QCOMPARE(programs.viewState.selectedClient(), "billing");
    }

    void cutOffClientFailsOverToAnotherNode() {
        ShownPrograms programs;
        programs.startBilling("1,2,3");
        programs.viewState.selectClient("billing");
        const QString before = programs.session("billing", SessionRow::ServerColumn);

        programs.press("faultCut");
        programs.pass(20s);
        QVERIFY(programs.session("billing", SessionRow::ServerColumn) != before);
        QCOMPARE(programs.button("faultCut").plainText(), u"Reconnect"_s);

        programs.press("faultCrash");
        QCOMPARE(programs.submitted.last(), u"kill leader"_s);

        programs.press("faultHeal");
        programs.pass(5s);
        QVERIFY2(!programs.button("faultHeal").isEnabled(), qPrintable(programs.button("faultHeal").note()));
    }

    void isolatedLockHolderLosesSessionAndLock() {
        ShownPrograms programs;
        programs.execute("client billing at 1,2,3");
        programs.execute("client billing: create -e -s /a-lock-");
        programs.pass(1s);
        const auto& status = test::child<QLabel>(programs.page, "lockWords");
        QCOMPARE(status.text(), u"billing holds lock /."_s);

        programs.viewState.selectClient("billing");
        programs.press("faultCutAll");
        QCOMPARE(programs.lastRow(), u"billing | network fault | isolated from all servers"_s);
        QVERIFY(!programs.button("faultCut").isEnabled());
        QVERIFY2(programs.session("billing", SessionRow::StateColumn).startsWith(u"isolated, "_s),
                 "the session should be expiring");

        programs.pass(30s);
        QVERIFY2(status.text().startsWith(u"Lock / is not held.\nbilling lost the lock earlier."_s),
                 qPrintable(status.text()));
        QVERIFY2(status.text().contains(u"has not been notified"_s), qPrintable(status.text()));
        QCOMPARE(programs.session("billing", SessionRow::StateColumn), u"isolated, expired"_s);
        QCOMPARE(programs.sessions.currentIndex().data().toString(), u"billing"_s);
        QCOMPARE(programs.button("faultCutAll").plainText(), u"Reconnect"_s);

        programs.press("faultCutAll");
        programs.pass(10s);
        QVERIFY2(status.text().contains(u"was notified at"_s), qPrintable(status.text()));
        QCOMPARE(programs.sessions.model()->rowCount(), 1);
        QCOMPARE(programs.session("billing", SessionRow::StateColumn), u"connected"_s);

        QStringList rows;
        for (int row = 0; row < programs.rowCount(); ++row)
            rows << programs.rowAt(row);
        const QRegularExpression expected(
            uR"(billing \| leader expires the session \| last ping over [\d.]+ s ago.*billing \| network restored.*)"
            uR"(billing \| connect server . \| refused: session expired)"_s);
        QVERIFY2(rows.join(u' ').contains(expected) && !rows.join(u' ').contains(u"resumed on another"_s),
                 qPrintable(rows.join(u'\n')));

        test::child<QAbstractButton>(programs.page, "showLock").click();
        QCOMPARE(programs.openedLocks, QStringList{u"/"_s});
    }

    void notesRequestsOmittedByLocalCluster() {
        ShownPrograms programs;
        const auto& omitted = test::child<QLabel>(programs.page, "omittedRequests");
        QVERIFY(!omitted.isVisible());

        programs.live.setCapabilities({});
        programs.flush();
        QVERIFY(omitted.isVisible());
    }

    void fiveNodesFormARing() {
        test::SimulatedRun ensemble({.voterCount = 5});
        TopologyCanvas sketch(ensemble.index, ensemble.viewState, ensemble);
        sketch.setOverview();
        sketch.setFixedSize(320, 160);
        test::showWindow(sketch);

        std::map<NodeId, int> lefts;
        for (int x = sketch.width(); x > 0; x -= 4)
            for (int y = 0; y < sketch.height(); y += 8) {
                test::click(sketch, {x, y + 1});
                lefts[ensemble.viewState.selectedNode()] = x;
            }
        QVERIFY(lefts.at(NodeId{2}) - lefts.at(NodeId{5}) > 90);
    }

    void buttonsFitWithLargeFont() {
        ShownPrograms programs;
        const ScopedFontScale large(1.25);
        programs.flush();
        test::finishLayout();
        for (const PageButton* button : programs.page.findChildren<PageButton*>()) {
            QVERIFY2(!button->isElided(), qPrintable(button->plainText()));
            QCOMPARE(button->labelFont().pixelSize(), uiFont(FontSize::Body).pixelSize());
            QVERIFY(button->height() >= button->minimumSizeHint().height());
        }
    }

    void droppedConnectionShowsCause() {
        ShownPrograms programs;
        programs.startBilling();
        programs.viewState.selectClient("billing");

        programs.press("faultBreak");
        programs.pass(1s);
        programs.execute("client billing: close");
        programs.pass(1s);

        QStringList ends;
        for (int row = 0; row < programs.rowCount(); ++row)
            if (programs.cell(row, RequestModel::Request) == u"disconnect server 1"_s)
                ends << programs.cell(row, RequestModel::Result);
        QVERIFY2(ends.size() == 2 && ends[0] == u"dropped by you"_s && ends[1] != ends[0],
                 qPrintable(ends.join(u'\n')));
    }

    /// If the list became empty, focus would move to the search field, and Space would type a character instead of
    /// pausing.
    void sessionsRemainWhenLeaderCrashes() {
        ShownPrograms programs;
        programs.startBilling("1,2,3");
        programs.press("faultCrash");
        QVERIFY(!programs.index.leader());
        QVERIFY(programs.sessions.isVisible());
        QVERIFY(!programs.session("billing", SessionRow::NameColumn).isEmpty());
    }

    /// Another user's process has no name that commands can refer to. The buttons must not act on the previously
    /// selected client.
    void faultsTargetSelectedUnnamedClient() {
        ShownPrograms programs;
        programs.startBilling();

        const ConnectionId connection{901};
        const SessionId session{0x77};
        programs.append(NodeId{1}, {trace::ClientConnected{connection, true},
                                    trace::SessionOpened{connection, session, 4000, false},
                                    test::requestEvent(codec::Opcode::GetData, connection, 1, session)});

        programs.viewState.selectClient("billing");
        QVERIFY(programs.button("faultDelay").isEnabled());

        programs.viewState.selectClient("client 1");
        QCOMPARE(programs.testedClient(), u"Test client 1"_s);
        for (const char* name : {"faultDelay", "faultCut"})
            QVERIFY2(!programs.button(name).isEnabled(), name);
        QCOMPARE(programs.button("faultExpire").toolTip(), u"expire session 0x77"_s);
        QCOMPARE(programs.button("faultBreak").toolTip(), u"conn 901 close"_s);
    }

    void overviewRepaintsOnClientSelection() {
        struct Paints : QObject {
            int count = 0;
            bool eventFilter(QObject*, QEvent* event) override {
                count += event->type() == QEvent::Paint ? 1 : 0;
                return false;
            }
        } paints;
        ShownPrograms programs;
        programs.execute("client billing at 1");
        programs.execute("client worker at 2");
        programs.pass(1s);
        programs.viewState.selectClient("billing");
        test::finishPainting();

        test::child(programs.page, "ensembleSketch").installEventFilter(&paints);
        programs.viewState.selectClient("worker");
        EVENTUALLY_VERIFY(paints.count > 0);
    }

    /// Clearing the search shows the requests that preceded the one being inspected.
    void cursorRowStaysVisibleAfterClearingSearch() {
        ShownPrograms programs;
        programs.execute("client billing at 1");
        for (int i = 0; i < 60; ++i)
            programs.execute("client billing: create /a" + std::to_string(i));
        programs.pass(3s);

        const auto find = [&programs](const QString& text) {
            programs.page.setFilter(text);
            test::finishSlicedWork();
        };

        find(u"/a50"_s);
        const QModelIndex found = programs.requests.model()->index(0, 0);
        const quint64 seq = found.data(RequestModel::SeqRole).toULongLong();
        programs.requests.setCurrentIndex(found);
        emit programs.requests.activated(found);
        programs.index.seekToRecord(seq);

        find({});
        const int last = programs.rowCount() - 1;
        const QModelIndex cursorRow = programs.requests.model()->index(last, 0);
        QCOMPARE(cursorRow.data(RequestModel::SeqRole).toULongLong(), seq);
        QVERIFY(programs.requests.viewport()->rect().intersects(programs.requests.visualRect(cursorRow)));
    }

    /// The model stores no text, and searching it does not block the GUI.
    void searchesLargeRequestListInBackground() {
        ShownPrograms programs;
        programs.startBilling();

        const auto session = programs.index.liveState().clients().begin()->second;
        std::vector<trace::Event> events;
        constexpr int RequestCount = 100'000;
        for (int i = 0; i < RequestCount; ++i) {
            const trace::ClientCall call{
                session.connection, session.session, 1000 + i, i == RequestCount / 2 ? 2 : 4, {}};
            const trace::ClientReturn response{
                session.connection, session.session, 1000 + i, call.opcode, tree::ErrorCode::NoNode, {}, 0};
            events.push_back(call);
            events.push_back(response);
        }
        programs.append(session.node, events);

        auto* requestModel = static_cast<RequestModel*>(programs.requests.model());
        QVERIFY(programs.rowCount() > RequestCount);
        static_assert(sizeof(ClientCallEntry) <= 32);

        requestModel->setFilter(u"DELETE"_s);
        QVERIFY2(programs.rowCount() < 2, "the search blocked until it had scanned all rows");
        EVENTUALLY_COMPARE(programs.rowCount(), 1);
        QCOMPARE(programs.cell(0, RequestModel::Result), u"no such znode"_s);

        requestModel->setFilter({});
        QVERIFY(programs.rowCount() > RequestCount);
    }

    void groupsAndCountsSessionsByProcess() {
        ShownPrograms programs;
        codec::ConnectRequest request;
        request.timeoutMs = 10'000;
        for (std::uint32_t number = 0; const std::int64_t processId : {71, 72, 71, 71}) {
            const ConnectionId connection{++number};
            const auto external = trace::CommandSource::ExternalClient;
            programs.execute(command::OpenClientConnection{connection, NodeId{1}}, external);
            programs.execute(command::NameClient{connection, "w" + std::to_string(number), processId, "worker.py"},
                             external);
            programs.execute(command::SendClientBytes{connection, codec::encodeConnectRequest(request)}, external);
            programs.pass(200ms);
        }

        QCOMPARE(test::child<QLabel>(programs.page, "programCount").text(), u"2 program(s) connected"_s);
        QStringList processes;
        for (int row = 0; row < programs.sessions.model()->rowCount(); ++row)
            processes << programs.sessions.model()->index(row, SessionRow::ProcessColumn).data().toString();
        QCOMPARE(processes.join(u'|'), u"worker.py (PID 71) ×3|||worker.py (PID 72)"_s);

        programs.page.setFilter(u"worker.py"_s);
        EVENTUALLY_COMPARE(programs.rowCount(), 4);
        programs.page.setFilter(u"PID 72"_s);
        EVENTUALLY_COMPARE(programs.rowCount(), 1);
    }
};

QTEST_MAIN(TestDebug)

}  // namespace tst_debug

#include "tst_debug.moc"
