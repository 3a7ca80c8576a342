// Tests the Programs page of the Debug tab on a simulator: its lanes, its tables, its faults, and that all views share
// the selection.
#include <QAbstractItemModelTester>
#include <QAction>
#include <QCheckBox>
#include <QHeaderView>
#include <QLabel>
#include <QRegularExpression>
#include <QTableView>
#include <QTest>
#include <QToolButton>

#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/debug/programs/fault_menu.h"
#include "app/gui/tabs/debug/programs/programs_page.h"
#include "app/gui/tabs/debug/programs/request_model.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/lanes.h"
#include "app/model/clients/common_parent.h"
#include "engine/zookeeper/codec/client_protocol.h"
#include "tests/support/client_events.h"
#include "tests/support/external_programs.h"
#include "tests/support/painted_text.h"
#include "tests/support/runs.h"
#include "tests/support/sliced_work.h"
#include "tests/support/waiting.h"
#include "tests/support/widgets.h"

namespace tst_programs_page {

using namespace qs;
using namespace qs::model;
using namespace qs::ui;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

namespace {

struct ShownPrograms : test::SimulatedRun {
    QStringList openedZnodes;  ///< znodes that the page navigated to
    FaultMenu faults{context};
    ProgramsPage page{
        context,
        {[] { return new QWidget; }, [this](const std::string& path) { openedZnodes << toQString(path); }},
        faults};
    QTableView& requests = test::child<QTableView>(page, "requestTable");
    Lanes& lanes = test::child<Lanes>(page, "programLanes");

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
    /// Returns the subtitle of the program's lane, followed by the labels of its bars.
    QString lane(const QString& key) const {
        QStringList out;
        for (const LaneContent::Lane& each : lanes.content().lanes) {
            if (each.key != key) continue;
            out << each.subtitle;
            for (const LaneContent::Bar& bar : each.bars)
                out << bar.label;
        }
        return out.join(u'|');
    }
    QAction& action(const char* name) const { return test::child<QAction>(faults, name); }
    QToolButton& heal() const { return test::child<QToolButton>(faults, "faultHeal"); }
    void press(const char* name) {
        QVERIFY2(action(name).isEnabled(), qPrintable(action(name).toolTip()));
        action(name).trigger();
        pass(10ms);
    }
    QString menuText() const { return test::child<QToolButton>(faults, "injectFault").text(); }
};

}  // namespace

class TestProgramsPage : public QObject {
    Q_OBJECT

private slots:
    void doesNotAskToConnectToStoppedCluster() {
        ShownPrograms programs;
        const auto& placeholder = test::child<QLabel>(programs.page, "laneNote");
        QVERIFY(placeholder.text().contains(u"Connect your program"));

        programs.live.setCapabilities({.runsInBackground = true});
        programs.live.setFailureReason(u"the cluster was stopped"_s);
        QVERIFY(!placeholder.text().contains(u"Connect your program"));
    }

    void stoppedClusterHasNoFaultsAndRecordsNothing() {
        ShownPrograms programs;
        programs.execute("kill 1");
        programs.pass(1s);

        QVERIFY(programs.heal().toolTip().contains(u"1 fault"));

        programs.live.setCapabilities({.runsInBackground = true});
        programs.live.setFailureReason(u"the cluster was stopped"_s);
        QVERIFY(!programs.heal().isEnabled());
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

        QCOMPARE(programs.lane(u"billing"_s), u"1 session(s)|on server 1|owns /a/l-0000000000"_s);
    }

    void sizesFollowFont() {
        ShownPrograms programs;

        const int header = programs.requests.horizontalHeader()->height();

        const ScopedFontScale large(2);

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
        QVERIFY(programs.action("faultDelay").text().startsWith(u"Remove delay"));

        programs.execute("client billing: set /a y");
        programs.pass(700ms);
        QCOMPARE(programs.lastRow(), u"billing | set /a | in flight, delayed"_s);

        programs.pass(500ms);
        QCOMPARE(programs.lastRow(), u"billing | set /a | version 1"_s);
        QCOMPARE(programs.lastLatency(), u"1.04 s"_s);

        programs.press("faultDelay");
        QCOMPARE(programs.submitted.last(), u"delay client billing ok"_s);
        QVERIFY(!programs.heal().isEnabled());
    }

    /// A fault must never hit a client other than the selected one, even after the selected client has exited.
    void selectedClientIsSharedAndStable() {
        ShownPrograms programs;
        programs.execute("client billing at 1");
        programs.execute("client worker at 2");
        programs.execute("client billing: create -e /a");
        programs.pass(1s);
        QVERIFY(!programs.action("faultExpire").isEnabled());

        programs.requests.selectRow(programs.rowCount() - 1);
        QCOMPARE(programs.viewState.selectedClient(), "billing");
        QCOMPARE(programs.lanes.content().selectedKey, u"billing"_s);
        QCOMPARE(programs.menuText(), u"Inject a fault into billing"_s);

        programs.press("faultExpire");
        QCOMPARE(programs.submitted.last(), u"expire client billing"_s);

        programs.execute("kill client billing");
        programs.pass(20s);
        QCOMPARE(programs.viewState.selectedClient(), "billing");

        QVERIFY(!programs.action("faultBreak").isEnabled());

        programs.index.seekToTime(VirtualTime::ofMs(3100));
        QCOMPARE(programs.viewState.selectedClient(), "billing");
    }

    void cutOffClientFailsOverToAnotherNode() {
        ShownPrograms programs;
        programs.startBilling("1,2,3");
        programs.viewState.selectClient("billing");

        programs.press("faultCut");
        programs.pass(20s);
        QCOMPARE(programs.lane(u"billing"_s), u"1 session(s)|on server 1|cut off|on server 2"_s);
        QVERIFY(programs.action("faultCut").text().startsWith(u"Reconnect"));

        programs.press("faultCrash");
        QCOMPARE(programs.submitted.last(), u"kill leader"_s);

        programs.heal().click();
        programs.pass(5s);
        QVERIFY2(!programs.heal().isEnabled(), qPrintable(programs.heal().toolTip()));
    }

    void isolatedLockHolderLosesSessionAndLock() {
        ShownPrograms programs;
        programs.execute("client billing at 1,2,3");
        programs.execute("client billing: create -e -s /a-lock-");
        programs.pass(1s);
        QCOMPARE(programs.lane(u"billing"_s), u"1 session(s)|on server 1|holds /"_s);

        programs.viewState.selectClient("billing");
        programs.press("faultCutAll");
        QCOMPARE(programs.lastRow(), u"billing | network fault | isolated from all servers"_s);
        QVERIFY(!programs.action("faultCut").isEnabled());
        QVERIFY2(programs.lane(u"billing"_s).startsWith(u"isolated, "), "the session should be expiring");

        programs.pass(30s);
        QCOMPARE(programs.lane(u"billing"_s),
                 u"isolated, expired|on server 1|cut off|session expired|holds /|may still act as the holder"_s);
        QVERIFY(programs.action("faultCutAll").text().startsWith(u"Reconnect"));

        programs.press("faultCutAll");
        programs.pass(10s);
        QCOMPARE(programs.lanes.content().lanes.size(), 1);
        QVERIFY2(programs.lane(u"billing"_s).contains(u"|session expired|new session, on server "),
                 qPrintable(programs.lane(u"billing"_s)));

        QStringList rows;
        for (int row = 0; row < programs.rowCount(); ++row)
            rows << programs.rowAt(row);
        const QRegularExpression expected(
            uR"(billing \| leader expires the session \| last ping over [\d.]+ s ago.*billing \| network restored.*)"
            uR"(billing \| connect server . \| refused: session expired)"_s);
        QVERIFY2(rows.join(u' ').contains(expected) && !rows.join(u' ').contains(u"resumed on another"_s),
                 qPrintable(rows.join(u'\n')));
    }

    void notesRequestsThatRecordingMayLack() {
        ShownPrograms programs;
        const auto& omitted = test::child<QLabel>(programs.page, "omittedRequests");
        QVERIFY(!omitted.isVisible());

        programs.live.setCapabilities({.isReadOnly = true});
        programs.flush();
        QVERIFY(omitted.isVisible());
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

    void sessionsRemainWhenLeaderCrashes() {
        ShownPrograms programs;
        programs.startBilling("1,2,3");
        programs.press("faultCrash");
        QVERIFY(!programs.index.leader());
        QCOMPARE(programs.lanes.content().lanes.size(), 1);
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
        QVERIFY(programs.action("faultDelay").isEnabled());

        programs.viewState.selectClient("client 1");
        QCOMPARE(programs.menuText(), u"Inject a fault into client 1"_s);
        for (const char* name : {"faultDelay", "faultCut"})
            QVERIFY2(!programs.action(name).isEnabled(), name);
        QCOMPARE(programs.action("faultExpire").toolTip(), u"expire session 0x77"_s);
        QCOMPARE(programs.action("faultBreak").toolTip(), u"conn 901 close"_s);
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
            programs.execute(command::NameClient{connection, "w" + std::to_string(number), processId, "worker.py",
                                                 static_cast<std::uint32_t>(processId - 70)},
                             external);
            programs.execute(command::SendClientBytes{connection, codec::encodeConnectRequest(request)}, external);
            programs.pass(200ms);
        }

        QCOMPARE(programs.lanes.content().lanes.size(), 2);
        QVERIFY(programs.lane(u"A"_s).startsWith(u"PID 71 · 3 session(s)|"));
        QVERIFY(programs.lane(u"B"_s).startsWith(u"PID 72 · 1 session(s)|"));

        programs.viewState.selectClient("A");
        programs.press("faultDelay");
        QCOMPARE(programs.submitted.size(), 3);
        programs.heal().click();

        for (const QString& text : {u"B"_s, u"PID 72"_s}) {
            programs.page.setFilter(text);
            test::finishSlicedWork();
            QCOMPARE(programs.rowCount(), 1);
        }
    }

    void showsSomeOfManyProcessesAndSaysSo() {
        ShownPrograms programs;
        test::ExternalPrograms external(programs);
        for (int i = 0; i < 60; ++i)
            external.start(std::string(300, 'w') + std::to_string(i));
        external.create(60, "/lock/x__lock__", test::ExternalPrograms::EphemeralSequential);
        external.pass(1s);

        QCOMPARE(programs.page.width(), 1280);
        QCOMPARE(programs.lanes.content().lanes.size(), 30);
        QVERIFY(programs.lane(u"BH"_s).endsWith(u"holds /lock"));
        QVERIFY(test::child<QLabel>(programs.page, "laneNote").text().startsWith(u"30 more process"));

        programs.page.setFilter(u"AZ"_s);
        QCOMPARE(programs.lanes.content().lanes.size(), 1);
        QVERIFY(programs.lane(u"AZ"_s).startsWith(u"PID 8052"));
    }

    void commonParentIgnoresItsAncestors() {
        QCOMPARE(commonParentOf({"/flink", "/flink/default", "/flink/default/jobs/1", "/flink/default/leader",
                                 "/zookeeper/config"}),
                 "/flink/default");
        QCOMPARE(commonParentOf({"/brokers/ids/1", "/brokers/ids/2", "/controller"}), "");
        QCOMPARE(withoutParent("/flink/default2/a", "/flink/default"), "/flink/default2/a");
    }
};

QTEST_MAIN(TestProgramsPage)

}  // namespace tst_programs_page

#include "tst_programs_page.moc"
