// Tests the Programs page of the Debug tab on a simulator: its lists, its buttons, and that all views share the
// selection.
#include <QAbstractButton>
#include <QAbstractItemModelTester>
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
#include "tests/support/painted_text.h"
#include "tests/support/run_fixture.h"
#include "tests/support/sliced_work.h"

namespace tst_debug {

using namespace qs;
using namespace qs::model;
using namespace qs::ui;
using namespace qs::views;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

namespace {

struct Fixture : RunFixture {
    QStringList chosen;  ///< znodes that the page navigated to
    QStringList locks;   ///< locks that the page asked to show
    DebugPage page{context,
                   {[] { return new QWidget; }, [this](const std::string& p) { chosen << toQString(p); },
                    [this](const std::string& p) { locks << toQString(p); }}};
    QTableView* requests = page.findChild<QTableView*>(u"requestTable"_s);
    QTreeView* sessions = page.findChild<QTreeView*>(u"sessionTree"_s);

    Fixture() {
        page.resize(1280, 500);
        page.show();
    }
    void advance(int millis) {
        pass(millis);
        emit live.refreshRequested();
    }
    /// Returns the last row as "client | request | result".
    QString last() const { return rowAt(requests->model()->rowCount() - 1); }
    QString rowAt(int row) const {
        QStringList out;
        for (const int column : {RequestModel::Client, RequestModel::Request, RequestModel::Result})
            out << requests->model()->index(row, column).data().toString();
        return out.join(u" | "_s);
    }
    QString latency() const {
        return requests->model()->index(requests->model()->rowCount() - 1, RequestModel::Latency).data().toString();
    }
    QString session(const std::string& client, int column) const {
        const auto* model = static_cast<const SessionModel*>(sessions->model());
        return model->indexOf(client).siblingAtColumn(column).data().toString();
    }
    PageButton& button(const char* name) const { return *page.findChild<PageButton*>(QLatin1String(name)); }
    void press(const char* name) {
        QVERIFY2(button(name).isEnabled(), qPrintable(button(name).toolTip()));
        button(name).click();
        advance(10);
    }
    QString tested() const { return page.findChild<QLabel*>(u"testedClient"_s)->text(); }
};

}  // namespace

class TstDebug : public QObject {
    Q_OBJECT

private slots:
    void doesNotAskToConnectToStoppedCluster() {
        Fixture b;
        const auto* placeholder = b.page.findChild<QLabel*>(u"sessionCount"_s);
        QVERIFY(placeholder->text().contains(u"Connect your program"));

        b.live.setCapabilities({.runsInBackground = true});
        b.live.setFailureReason(u"the cluster was stopped"_s);
        QVERIFY(!placeholder->text().contains(u"Connect your program"));
    }

    void drawsPartOfLongClientName() {
        Fixture b;
        b.executeCommand("client inventoryreconciler at 1");
        b.advance(1000);

        const auto isName = [](const test::PaintedText& each) { return each.text.startsWith(u"inv"); };
        QVERIFY(std::ranges::any_of(test::TextRecorder(*b.requests->viewport()).texts, isName));
    }

    void listsRequestsWithResults() {
        Fixture b;
        const QAbstractItemModelTester tester(b.requests->model(),
                                              QAbstractItemModelTester::FailureReportingMode::QtTest);
        QVERIFY(b.page.findChild<QLabel*>(u"noRequests"_s)->isVisible());
        b.executeCommand("client billing at 1");
        b.advance(1000);
        QCOMPARE(b.last(), u"billing | connect node 1 | new session"_s);
        const auto send = [&b](const std::string& what) {
            b.executeCommand("client billing: " + what);
            b.advance(1000);
            return b.last();
        };
        QCOMPARE(send("create /a x"), u"billing | create /a | created"_s);
        QCOMPARE(send("create -e -s /a/l- x"), u"billing | create /a/l- | l-0000000000"_s);
        QCOMPARE(send("set /a y"), u"billing | set /a | version 1"_s);
        QCOMPARE(send("get -w /a"), u"billing | get /a | version 1"_s);
        QCOMPARE(send("ls /a"), u"billing | ls /a | 1 child(ren)"_s);
        QCOMPARE(send("delete /b"), u"billing | delete /b | no such znode"_s);
        QCOMPARE(send("multi create /m; delete /b"),
                 u"billing | multi create /m; delete /b | delete /b: no such znode (operation 2 of 2)"_s);
        b.executeCommand("client you at 1");
        b.executeCommand("client you: set /a z");
        b.advance(1000);
        const auto* model = static_cast<const RequestModel*>(b.requests->model());
        QStringList who;
        for (int row = model->rowCount() - 3; row < model->rowCount(); ++row)
            who << model->index(row, RequestModel::Client).data().toString() + u' ' +
                       model->index(row, RequestModel::Request).data().toString();
        QVERIFY2(who.contains(u"you set /a"_s) && who.contains(u"billing event /a"_s), qPrintable(who.join(u'\n')));
        QCOMPARE(b.session("billing", SessionRow::EphemeralsColumn), u"/a/l-0000000000"_s);
        QCOMPARE(b.session("billing", SessionRow::ServerColumn), u"node 1"_s);
        QCOMPARE(b.session("you", SessionRow::NameColumn), u"you"_s);
    }

    void sizesFollowFont() {
        Fixture b;
        const PageButton button(u"A long label of a button"_s);
        const int width = button.sizeHint().width();
        const int header = b.requests->horizontalHeader()->height();
        const ScopedFontScale large(2);
        QVERIFY(button.sizeHint().width() > 1.7 * width);
        QTRY_VERIFY(b.requests->horizontalHeader()->height() > header);
        QVERIFY(b.requests->columnWidth(RequestModel::Client) >=
                QFontMetrics(uiFont(FontSize::Table, true)).horizontalAdvance(u"program #2"_s) + 12);
    }

    void pendingRequestShowsElapsedTime() {
        Fixture b;
        b.executeCommand("client billing at 1");
        b.executeCommand("client billing: create /a");
        b.advance(1000);
        b.executeCommand("cut all<->all");
        b.executeCommand("client billing: set /a y");
        b.advance(300);
        QCOMPARE(b.last(), u"billing | set /a | pending"_s);
        QVERIFY2(b.latency().endsWith(u" ms"), qPrintable(b.latency()));
        const VirtualTime then = b.run.index.now();
        b.advance(60'000);
        const auto* model = b.requests->model();
        QStringList results;
        for (int row = 0; row < model->rowCount(); ++row)
            results << model->index(row, RequestModel::Result).data().toString();
        QVERIFY2(results.contains(u"connection lost; outcome unknown"_s), qPrintable(results.join(u'\n')));
        b.run.index.seekToTime(then);  // in history, the request is pending again and later rows are hidden
        QCOMPARE(b.last(), u"billing | set /a | pending"_s);
        b.run.index.seekToTime(VirtualTime::ofMs(1));
        QCOMPARE(model->rowCount(), 0);
        b.run.index.goLive();
        QCOMPARE(model->rowCount(), results.size());
    }

    void delayedResponseIsShownInFlight() {
        Fixture b;
        b.executeCommand("client billing at 1");
        b.executeCommand("client billing: create /a");
        b.advance(1000);
        b.run.viewState.selectClient("billing");
        b.press("faultDelay");
        QCOMPARE(b.lines.last(), u"delay client billing 500ms"_s);
        QCOMPARE(b.button("faultDelay").plainText(), u"Remove delay"_s);
        b.executeCommand("client billing: set /a y");
        b.advance(700);
        QCOMPARE(b.last(), u"billing | set /a | in flight, delayed"_s);
        b.advance(500);
        QCOMPARE(b.last(), u"billing | set /a | version 1"_s);
        QCOMPARE(b.latency(), u"1.04 s"_s);
        b.press("faultDelay");
        QCOMPARE(b.lines.last(), u"delay client billing ok"_s);
        QVERIFY(!b.button("faultHeal").isEnabled());
    }

    /// A fault must never hit a client other than the selected one, even after the selected client has exited.
    void selectedClientIsSharedAndStable() {
        Fixture b;
        b.executeCommand("client billing at 1");
        b.executeCommand("client worker at 2");
        b.executeCommand("client billing: create -e /a");
        b.advance(1000);
        QVERIFY(!b.button("faultExpire").isEnabled());
        const auto* model = b.requests->model();
        b.requests->selectRow(model->rowCount() - 1);
        QCOMPARE(b.run.viewState.selectedClient(), std::string("billing"));
        QCOMPARE(b.sessions->currentIndex().data().toString(), u"billing"_s);
        QCOMPARE(b.tested(), u"Test billing"_s);
        const QModelIndex owned = b.sessions->currentIndex().siblingAtColumn(SessionRow::EphemeralsColumn);
        emit b.sessions->clicked(owned);
        QCOMPARE(b.chosen, QStringList{u"/a"_s});
        b.press("faultExpire");
        QCOMPARE(b.lines.last(), u"expire client billing"_s);
        b.executeCommand("kill client billing");
        b.advance(20'000);
        QCOMPARE(b.run.viewState.selectedClient(), std::string("billing"));
        QVERIFY(!b.sessions->currentIndex().isValid());
        QVERIFY(!b.button("faultBreak").isEnabled());
        b.run.index.seekToTime(VirtualTime::ofMs(3100));
        QCOMPARE(b.run.viewState.selectedClient(), std::string("billing"));
    }

    void cutOffClientFailsOverToAnotherNode() {
        Fixture b;
        b.executeCommand("client billing at 1,2,3");
        b.executeCommand("client billing: create /a");
        b.advance(1000);
        b.run.viewState.selectClient("billing");
        const QString before = b.session("billing", SessionRow::ServerColumn);
        b.press("faultCut");
        b.advance(20'000);
        QVERIFY(b.session("billing", SessionRow::ServerColumn) != before);
        QCOMPARE(b.button("faultCut").plainText(), u"Reconnect"_s);
        b.press("faultCrash");
        QCOMPARE(b.lines.last(), u"kill leader"_s);
        b.press("faultHeal");
        b.advance(5000);
        QVERIFY2(!b.button("faultHeal").isEnabled(), qPrintable(b.button("faultHeal").note()));
    }

    void isolatedLockHolderLosesSessionAndLock() {
        Fixture b;
        b.executeCommand("client billing at 1,2,3");
        b.executeCommand("client billing: create -e -s /a-lock-");
        b.advance(1000);
        const auto* status = b.page.findChild<QLabel*>(u"lockWords"_s);
        QCOMPARE(status->text(), u"billing holds lock /."_s);
        b.run.viewState.selectClient("billing");
        b.press("faultCutAll");
        QCOMPARE(b.last(), u"billing | network fault | isolated from all servers"_s);
        QVERIFY(!b.button("faultCut").isEnabled());
        QVERIFY2(b.session("billing", SessionRow::StateColumn).startsWith(u"isolated, "_s),
                 "the session should be expiring");
        b.advance(30'000);
        QVERIFY2(status->text().startsWith(u"Lock / is not held.\nbilling lost the lock earlier."_s),
                 qPrintable(status->text()));
        QVERIFY2(status->text().contains(u"has not been notified"_s), qPrintable(status->text()));
        QCOMPARE(b.session("billing", SessionRow::StateColumn), u"isolated, expired"_s);
        QCOMPARE(b.sessions->currentIndex().data().toString(), u"billing"_s);
        QCOMPARE(b.button("faultCutAll").plainText(), u"Reconnect"_s);
        b.press("faultCutAll");
        b.advance(10'000);
        QVERIFY2(status->text().contains(u"was notified at"_s), qPrintable(status->text()));
        QCOMPARE(b.sessions->model()->rowCount(), 1);
        QCOMPARE(b.session("billing", SessionRow::StateColumn), u"connected"_s);
        QStringList rows;
        for (int row = 0; row < b.requests->model()->rowCount(); ++row)
            rows << b.rowAt(row);
        const QRegularExpression expected(
            uR"(billing \| leader expires the session \| last ping over [\d.]+ s ago.*billing \| network restored.*)"
            uR"(billing \| connect node . \| refused: session expired)"_s);
        QVERIFY2(rows.join(u' ').contains(expected) && !rows.join(u' ').contains(u"resumed on another"_s),
                 qPrintable(rows.join(u'\n')));
        b.page.findChild<QAbstractButton*>(u"showLock"_s)->click();
        QCOMPARE(b.locks, QStringList{u"/"_s});
    }

    void notesRequestsOmittedByLocalCluster() {
        Fixture b;
        const auto* omitted = b.page.findChild<QLabel*>(u"omittedRequests"_s);
        QVERIFY(!omitted->isVisible());
        b.live.setCapabilities({});
        b.advance(0);
        QVERIFY(omitted->isVisible());
    }

    void fiveNodesFormARing() {
        RunFixture b(5);
        TopologyCanvas sketch(b.run.index, b.run.viewState, b.context.sink);
        sketch.setCompact(true);
        sketch.setFixedSize(320, 160);
        sketch.show();
        std::map<NodeId, int> lefts;
        for (int x = sketch.width(); x > 0; x -= 4)
            for (int y = 0; y < sketch.height(); y += 8) {
                QTest::mouseClick(&sketch, Qt::LeftButton, {}, {x, y + 1});
                lefts[b.run.viewState.selectedNode()] = x;
            }
        QVERIFY(lefts.at(NodeId{2}) - lefts.at(NodeId{5}) > 90);
    }

    void buttonsFitWithLargeFont() {
        Fixture b;
        const ScopedFontScale large(1.25);
        b.advance(0);
        test::finishLayout();
        for (const PageButton* button : b.page.findChildren<PageButton*>()) {
            QVERIFY2(!button->isElided(), qPrintable(button->plainText()));
            QCOMPARE(button->labelFont().pixelSize(), uiFont(FontSize::Body).pixelSize());
            QVERIFY(button->height() >= button->minimumSizeHint().height());
        }
    }

    void droppedConnectionShowsCause() {
        Fixture b;
        b.executeCommand("client billing at 1");
        b.executeCommand("client billing: create /a");
        b.advance(1000);
        b.run.viewState.selectClient("billing");
        b.press("faultBreak");
        b.advance(1000);
        b.executeCommand("client billing: close");
        b.advance(1000);
        QStringList ends;
        for (int row = 0; row < b.requests->model()->rowCount(); ++row)
            if (b.requests->model()->index(row, RequestModel::Request).data().toString() == u"disconnect node 1"_s)
                ends << b.requests->model()->index(row, RequestModel::Result).data().toString();
        QVERIFY2(ends.size() == 2 && ends[0] == u"dropped by you"_s && ends[1] != ends[0],
                 qPrintable(ends.join(u'\n')));
    }

    /// If the list became empty, focus would move to the search field, and Space would type a character instead of
    /// pausing.
    void sessionsRemainWhenLeaderCrashes() {
        Fixture b;
        b.executeCommand("client billing at 1,2,3");
        b.executeCommand("client billing: create /a");
        b.advance(1000);
        b.press("faultCrash");
        QVERIFY(!b.run.index.leader());
        QVERIFY(b.sessions->isVisible());
        QVERIFY(!b.session("billing", SessionRow::NameColumn).isEmpty());
    }

    /// Another user's process has no name that commands can refer to. The buttons must not act on the previously
    /// selected client.
    void faultsTargetSelectedUnnamedClient() {
        Fixture b;
        b.executeCommand("client billing at 1");
        b.executeCommand("client billing: create /a");
        b.advance(1000);
        const ConnectionId connection{901};
        const SessionId session{0x77};
        std::uint64_t seq = b.run.index.records().lastSeq();
        trace::Batch batch;
        batch.endTime = b.run.index.now();
        for (const trace::Event& event : {trace::Event{trace::ClientConnected{connection, true}},
                                          trace::Event{trace::SessionOpened{connection, session, 4000, false}},
                                          trace::Event{trace::ClientCall{connection, session, 1, 4, {}}}})
            batch.records.push_back({++seq, batch.endTime, 0, NodeId{1}, event});
        b.run.append(batch);
        emit b.live.refreshRequested();
        b.run.viewState.selectClient("billing");
        QVERIFY(b.button("faultDelay").isEnabled());
        b.run.viewState.selectClient("client 1");
        QCOMPARE(b.tested(), u"Test client 1"_s);
        for (const char* name : {"faultDelay", "faultCut"})
            QVERIFY2(!b.button(name).isEnabled(), name);
        QCOMPARE(b.button("faultExpire").toolTip(), u"expire session 0x77"_s);
        QCOMPARE(b.button("faultBreak").toolTip(), u"conn 901 close"_s);
    }

    void overviewRepaintsOnClientSelection() {
        struct Paints : QObject {
            int count = 0;
            bool eventFilter(QObject*, QEvent* event) override {
                count += event->type() == QEvent::Paint ? 1 : 0;
                return false;
            }
        } paints;
        Fixture b;
        b.executeCommand("client billing at 1");
        b.executeCommand("client worker at 2");
        b.advance(1000);
        b.run.viewState.selectClient("billing");
        QVERIFY(QTest::qWaitForWindowExposed(&b.page));
        test::finishPainting();
        b.page.findChild<QWidget*>(u"ensembleSketch"_s)->installEventFilter(&paints);
        b.run.viewState.selectClient("worker");
        QTRY_VERIFY(paints.count > 0);
    }

    /// Clearing the search shows the requests that preceded the one being inspected.
    void cursorRowStaysVisibleAfterClearingSearch() {
        Fixture b;
        b.executeCommand("client billing at 1");
        for (int i = 0; i < 60; ++i)
            b.executeCommand("client billing: create /a" + std::to_string(i));
        b.advance(3000);
        const auto find = [&b](const QString& text) {
            b.page.setFilter(text);
            test::finishSlicedWork();
        };
        find(u"/a50"_s);
        const QModelIndex found = b.requests->model()->index(0, 0);
        const quint64 seq = found.data(RequestModel::SeqRole).toULongLong();
        b.requests->setCurrentIndex(found);
        emit b.requests->activated(found);
        b.run.index.seekToRecord(seq);
        find({});
        const int last = b.requests->model()->rowCount() - 1;
        const QModelIndex cursorRow = b.requests->model()->index(last, 0);
        QCOMPARE(cursorRow.data(RequestModel::SeqRole).toULongLong(), seq);
        QVERIFY(b.requests->viewport()->rect().intersects(b.requests->visualRect(cursorRow)));
    }

    /// The model stores no text, and searching it does not block the GUI.
    void searchesLargeRequestListInBackground() {
        Fixture b;
        b.executeCommand("client billing at 1");
        b.executeCommand("client billing: create /a");
        b.advance(1000);
        const auto session = b.run.index.liveState().clients().begin()->second;
        std::uint64_t seq = b.run.index.records().lastSeq();
        trace::Batch batch;
        batch.endTime = b.run.index.now();
        constexpr int RequestCount = 100'000;
        for (int i = 0; i < RequestCount; ++i) {
            const trace::ClientCall call{
                session.connection, session.session, 1000 + i, i == RequestCount / 2 ? 2 : 4, {}};
            const trace::ClientReturn response{
                session.connection, session.session, 1000 + i, call.opcode, tree::ErrorCode::NoNode, {}, 0};
            batch.records.push_back({++seq, batch.endTime, 0, session.node, trace::Event{call}});
            batch.records.push_back({++seq, batch.endTime, 0, session.node, trace::Event{response}});
        }
        b.run.append(batch);
        emit b.live.refreshRequested();
        auto* model = static_cast<RequestModel*>(b.requests->model());
        QVERIFY(model->rowCount() > RequestCount);
        static_assert(sizeof(ClientCallEntry) <= 32);
        model->setFilter(u"DELETE"_s);
        QVERIFY2(model->rowCount() < 2, "the search blocked until it had scanned all rows");
        QTRY_COMPARE_WITH_TIMEOUT(model->rowCount(), 1, 60'000);
        QCOMPARE(model->index(0, RequestModel::Result).data().toString(), u"no such znode"_s);
        model->setFilter({});
        QVERIFY(model->rowCount() > RequestCount);
    }

    void groupsAndCountsSessionsByProcess() {
        Fixture b;
        codec::ConnectRequest request;
        request.timeoutMs = 10'000;
        for (std::uint32_t number = 0; const std::int64_t processId : {71, 72, 71, 71}) {
            const ConnectionId connection{++number};
            const auto execute = [&b](const command::Command& command) {
                QVERIFY(b.simulator.execute(command, trace::CommandSource::ExternalClient).ok());
            };
            execute(command::OpenClientConnection{connection, NodeId{1}});
            execute(command::NameClient{connection, "w" + std::to_string(number), processId, "worker.py"});
            execute(command::SendClientBytes{connection, codec::encodeConnectRequest(request)});
            b.advance(200);
        }

        QCOMPARE(b.page.findChild<QLabel*>(u"programCount"_s)->text(), u"2 program(s) connected"_s);
        QStringList processes;
        for (int row = 0; row < b.sessions->model()->rowCount(); ++row)
            processes << b.sessions->model()->index(row, SessionRow::ProcessColumn).data().toString();
        QCOMPARE(processes.join(u'|'), u"worker.py (PID 71) ×3|||worker.py (PID 72)"_s);

        b.page.setFilter(u"worker.py"_s);
        QTRY_COMPARE(b.requests->model()->rowCount(), 4);
        b.page.setFilter(u"PID 72"_s);
        QTRY_COMPARE(b.requests->model()->rowCount(), 1);
    }
};

QTEST_MAIN(TstDebug)

}  // namespace tst_debug

#include "tst_debug.moc"
