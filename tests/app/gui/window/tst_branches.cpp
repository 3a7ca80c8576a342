// Tests branches and the export dialog in a live session with a real simulator.
#include <QApplication>
#include <QClipboard>
#include <QComboBox>
#include <QLabel>
#include <QMenu>
#include <QMessageBox>
#include <QPushButton>
#include <QRadioButton>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>

#include "app/common/web_site.h"
#include "app/gui/ui/frame/caption_bar.h"
#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/views/playback/caption_controller.h"
#include "app/gui/views/playback/history_player.h"
#include "app/gui/views/playback/playback_controller.h"
#include "app/gui/window/host_window.h"
#include "app/gui/window/live_session.h"
#include "app/gui/window/main_window.h"
#include "app/gui/window/run_files.h"
#include "app/gui/window/run_link.h"
#include "app/model/run/branch_comparison.h"
#include "tests/support/dialogs.h"
#include "tests/support/temporary_settings.h"

namespace tst_branches {

using namespace qs;
using namespace qs::backend;
using namespace qs::model;
using namespace qs::window;
using namespace qs::ui;
using namespace qs::views;
using namespace Qt::StringLiterals;

class TestBranches : public QObject {
    Q_OBJECT

    /// Opens a scenario as a saved run.
    void open(const std::string& text, quint16 port = 0) {
        const scenario::Scenario file = scenario::parse(text, {}).value();
        SimulatorBackendOptions options;
        options.clientPort = port;
        m_session.emplace(withScenario(options, {file, true, 1, file.view ? file.view->branch : 0}), m_host, m_theme,
                          m_language, LiveSession::ReopenCallback());
        QTRY_VERIFY_WITH_TIMEOUT(isReady(), TimeoutMs);
    }
    ViewContext context() { return m_session->window().context(); }
    BranchState& branches() { return context().live.branches(); }
    const TraceIndex& index() { return m_session->run().index; }
    bool isReady() { return branches().mode() == BranchState::Mode::Ready; }
    void seek(int ms) { context().run.viewState.setCursor(Cursor{VirtualTime::ofMs(ms)}); }
    template <class T>
    T* find(const QString& name = {}) {
        return m_host.findChild<T*>(name);
    }
    CaptionContent caption() { return find<CaptionBar>(u"sentenceBar"_s)->caption(); }
    /// Selects an item from the menus of a button.
    void choose(const QString& text, const QString& buttonName = u"timeBranch"_s) {
        const auto* button = find<QToolButton>(buttonName);
        emit button->menu()->aboutToShow();
        QList<QAction*> items;
        for (const QMenu* menu : button->findChildren<QMenu*>())
            items << menu->actions();
        const auto item = std::ranges::find(items, text, &QAction::text);
        QVERIFY(item != items.end());
        (*item)->trigger();
    }
    /// Returns the commands in the trace, each with its time in ms.
    QStringList commands() {
        QStringList out;
        for (std::uint64_t seq = 1; seq <= index().records().lastSeq(); ++seq) {
            const trace::Record& record = index().records().at(seq);
            if (const auto* issued = trace::as<trace::CommandIssued>(record))
                out << u"%1 %2"_s.arg(record.at.ms()).arg(QString::fromStdString(index().tables().text(issued->text)));
        }
        return out;
    }

private slots:
    void cleanup() { m_session.reset(); }

    void actionInHistoryStartsBranch_data() {
        QTest::addColumn<QString>("ensemble");
        for (const char* protocol : {"zab", "multipaxos", "raft", "paxos", "eventual"})
            QTest::newRow(protocol) << u"ensemble %1\n"_s.arg(QLatin1String(protocol));
    }
    void actionInHistoryStartsBranch() {
        QFETCH(QString, ensemble);
        open(ensemble.toStdString() + "at 2s kill 1\nat 3s\n");
        const QStringList original = commands();
        const std::uint64_t recordCount = index().records().lastSeq();
        seek(1500);
        context().sink.submit(command::Kill{command::selectNode(NodeId{2})});
        QTRY_COMPARE(branches().all().size(), std::size_t{2});
        QTRY_VERIFY2(branches().labelOf(1).endsWith(u"at 1.500 s"), qPrintable(branches().labelOf(1)));
        QTRY_VERIFY2(commands().size() == 1 && commands().first().startsWith(u"1500 kill"),
                     qPrintable(commands().join(u'\n')));
        QVERIFY(index().isLive() && index().node(NodeId{1}).isAlive && !index().node(NodeId{2}).isAlive);
        QCOMPARE(context().live.displayTime().ms(), 1500);

        choose(u"A: original"_s);
        QTRY_VERIFY(isReady());
        QCOMPARE(commands(), original);
        QCOMPARE(index().records().lastSeq(), recordCount);
        QCOMPARE(index().now().ms(), 3000);
    }

    /// The run is long enough to have checkpoints, so the branch reuses the recording of its parent.
    void branchInLongRunKeepsEarlierHistory() {
        const auto file =
            readScenario(QStringLiteral(QS_SOURCE_DIR "/resources/scenarios/wiped_disk_loses_a_write.scenario"));
        open(scenario::format(file.value()) + "at 400s kill 1\nat 401s\n");
        const std::size_t violationCount = index().violations().size();
        QVERIFY(violationCount > 0 && index().records().lastSeq() > 10'000);
        QStringList expected = commands();
        expected.last() = u"399000 kill 2"_s;
        seek(399'000);
        context().sink.submit(command::Kill{command::selectNode(NodeId{2})});
        QTRY_COMPARE_WITH_TIMEOUT(commands(), expected, TimeoutMs);
        QCOMPARE(index().violations().size(), violationCount);

        seek(1);
        emit branches().forkRequested(false);
        QTRY_VERIFY(isReady());
        QVERIFY(index().violations().empty());
    }

    /// The window is not painted during a short replay. An update that was pending must not block all later ones.
    void windowIsPaintedAfterReplay() {
        struct Probe : QWidget {
            using QWidget::QWidget;
            void paintEvent(QPaintEvent*) override { ++paintCount; }
            int paintCount = 0;
        };
        open("at 3s\n");
        Probe probe(&m_host);
        probe.show();
        QTRY_VERIFY(probe.paintCount > 0);
        seek(1500);
        m_host.update();
        emit branches().forkRequested(false);
        QTRY_VERIFY(isReady());
        for (int round = 0; round < 2; ++round) {
            probe.paintCount = 0;
            probe.update();
            QTRY_VERIFY(probe.paintCount > 0);
        }
    }

    void copiedLinkOpensSameBranchAndMoment() {
        open("at 1s\nbranch \"a\"\n  at 3s\nbranch \"b\"\n  kill 1\n  at 3s\n");
        choose(u"B: b"_s);
        QTRY_VERIFY_WITH_TIMEOUT(isReady(), TimeoutMs);
        seek(1500);
        QApplication::clipboard()->clear();
        find<QAction>(u"copyLink"_s)->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(QApplication::clipboard()->text().startsWith(webSiteUrl() + u"#run/"_s), TimeoutMs);
        open(scenario::format(decodeLink(QApplication::clipboard()->text().section(u'#', 1), {}).value().scenario));
        QCOMPARE(branches().current(), 1U);
        QCOMPARE(index().now().ms(), 1500);
        QCOMPARE(commands(), QStringList{u"1000 kill 1"_s});
    }

    void differenceNamesRequestOfNewClient() {
        open("at 1s\nbranch \"a\"\n  client you at all\n  client you: create /x\n  at 2s\nbranch \"b\"\n  at 2s\n");
        emit branches().comparisonRequested(1);
        QTRY_VERIFY_WITH_TIMEOUT(branches().comparison()->summary().contains(u"create /x"), TimeoutMs);
    }

    /// In the past, neither the GUI's client nor the znode exists yet.
    void writeInHistoryUsesStateAtCursor() {
        open("at 2s\n");
        find<QAbstractButton>(u"largeWrite"_s)->click();
        QTRY_COMPARE(commands().size(), 2);
        QStringList expected = commands();
        seek(1000);
        find<QAbstractButton>(u"largeWrite"_s)->click();
        QTRY_COMPARE(commands(), expected.replaceInStrings(u"2000"_s, u"1000"_s));
    }

    void savedTreeReopensAtSameMomentAndView() {
        open("at 2s kill 3\nat 3s\n");
        seek(1500);
        context().sink.submit(command::Kill{command::selectNode(NodeId{2})});
        QTRY_COMPARE(commands(), QStringList{u"1500 kill 2"_s});
        emit branches().renameRequested(1, u"early"_s);
        find<QAction>(u"sideBySide"_s)->trigger();
        context().run.viewState.setSequenceDiagramShown(true);
        seek(1200);
        bool isKept = false;
        RunFiles& files = m_session->window().runFiles();
        files.confirmEndRun([&isKept] { isKept = true; });
        QTRY_VERIFY(isKept);
        QFile saved(files.recentFiles().first().path);
        QVERIFY(saved.open(QIODevice::ReadOnly));

        open(saved.readAll().toStdString());
        QCOMPARE(branches().labelOf(branches().current()), u"B: early"_s);
        QCOMPARE(index().now().ms(), 1200);
        QVERIFY(context().run.viewState.isSequenceDiagramShown());
        QTRY_COMPARE(caption().explanation.section(u',', 0, 0), u"First difference at 1.500 s: B runs \"kill 2\""_s);
        const TraceIndex& other = branches().comparison()->context().run.index;
        QTRY_COMPARE(other.now().ms(), 1200);
        choose(u"&Go to the first difference"_s, u"sideBySideChooser"_s);
        QCOMPARE(other.now().ms(), 1500);
        QVERIFY(!index().node(NodeId{2}).isAlive && other.node(NodeId{2}).isAlive);
    }

    void savingDuringReplayWaitsForNewBranch() {
        open("at 2s kill 3\nat 3s\n");
        seek(1500);
        context().run.markModified();
        context().sink.submit(command::Kill{command::selectNode(NodeId{2})});
        bool isKept = false;
        RunFiles& files = m_session->window().runFiles();
        files.confirmEndRun([&isKept] { isKept = true; });
        QTRY_VERIFY(isKept);
        const scenario::Scenario saved = readScenario(files.recentFiles().first().path).value();
        QCOMPARE(saved.branches.size(), std::size_t{2});
        const std::string child = scenario::format(scenario::selectBranch(saved, 1));
        QVERIFY2(child.ends_with("kill 2\n") && child.find("kill 3") == std::string::npos, child.c_str());
    }

    void deletingCurrentBranchReturnsToParent() {
        open(
            "branch a\n  at 1s\nbranch b from a at 1s\n  at 2s\nbranch c from b at 2s\n  at 3s\n"
            "view branch b beside c\n");
        emit branches().removeRequested(1);
        QTRY_VERIFY(isReady());
        QCOMPARE(index().now().ms(), 1000);
        QCOMPARE(branches().all().size(), std::size_t{2});
        QCOMPARE(branches().labelOf(branches().comparison()->branch().value()), u"B: c"_s);
        QCOMPARE(branches().forksOfCurrent().front().time.ms(), 1000);
    }

    void externalClientsAreDisconnectedOnlyAfterConfirmation() {
        open("at 2s\n", 22910);
        QTRY_VERIFY(!context().live.endpoints().isEmpty());
        const quint16 port = context().live.endpoints().first().port;
        QTcpSocket client;
        client.connectToHost(QHostAddress::LocalHost, port);
        QTRY_COMPARE(context().live.externalClients().size(), 1);
        seek(1000);
        context().sink.submit(command::HealAll{});
        QVERIFY(isReady() && !index().isLive());
        find<QAction>(u"forkBranch"_s)->trigger();
        QVERIFY(isReady());
        const auto buttons = find<QMessageBox>(u"disconnectClients"_s)->buttons();
        (*std::ranges::find(buttons, u"&Disconnect and continue"_s, &QAbstractButton::text))->click();
        QTRY_VERIFY(isReady() && branches().current() == 1);
        QTRY_COMPARE(client.state(), QAbstractSocket::UnconnectedState);
        QCOMPARE(context().live.endpoints().first().port, port);
    }

    void lessonEndsWithBothOutcomes() {
        SimulatorBackendOptions options;
        options.clientPort = 0;
        options.speed.autoSlowMotion = false;
        const auto lesson = readScenario(u":/scenarios/uncommitted_writes.scenario"_s);
        m_session.emplace(withScenario(options, {*lesson, false, 3}), m_host, m_theme, m_language,
                          LiveSession::ReopenCallback());
        auto* state = m_session->window().lesson();
        QTRY_COMPARE(state->position().pageNumber, std::size_t{3});
        QVERIFY(!branches().comparison());
        state->selectChoice(1);
        state->advance();
        QTRY_VERIFY(branches().comparison());
        const auto valueIn = [](const TraceIndex& branch) {
            const tree::Znode* znode = branch.node(NodeId{2}).tree.find("/hello");
            return znode ? std::string(*znode->data) : std::string();
        };
        QTRY_COMPARE(valueIn(branches().comparison()->context().run.index), std::string("b"));
        QCOMPARE(valueIn(index()), std::string("a"));
    }

    void anotherProtocolGetsSameCommands() {
        open("at 2s kill leader\nat 4s\n");
        choose(u"Multi-Paxos"_s, u"sideBySideChooser"_s);
        QTRY_COMPARE(caption().explanation.count(u"has led since 2."_s), 2);
        const TraceIndex& other = branches().comparison()->context().run.index;
        QVERIFY(other.settings().protocol == Protocol::MultiPaxos);
        context().sink.submit(command::Restart{{command::NodeSelector::all()}});
        QTRY_COMPARE(other.liveState().runningVoters().size(), 3);
    }

    void secondRunDisplacesPanelUntilItIsClosed() {
        open("at 1s\n");
        PanelColumn& panels = m_session->window().frame().panelColumn();
        panels.setOpenPanels({u"faults"_s});
        auto* close = find<QToolButton>(u"closeSideBySide"_s);
        QVERIFY(close->isHidden());

        choose(u"Raft"_s, u"sideBySideChooser"_s);
        QVERIFY(close->isVisible() && panels.openPanels().isEmpty());

        close->click();
        QVERIFY(!branches().comparison());
        QCOMPARE(panels.openPanels(), QStringList{u"faults"_s});
    }

    void otherProtocolWaitsForCommandAtSameInstant() {
        open("at 1s say \"before\"\nkill 1\nat 2s\nview versus multipaxos\n");
        const TraceIndex& other = branches().comparison()->context().run.index;
        QTRY_VERIFY(other.liveState().now() > VirtualTime::ofMs(1000));
        std::uint64_t seq = index().records().lastSeq();
        while (!trace::as<trace::CommandIssued>(index().records().at(seq)))
            --seq;
        context().run.viewState.setCursor(Cursor{VirtualTime::ofMs(1000), seq - 1});
        QTRY_VERIFY(index().node(NodeId{1}).isAlive && other.node(NodeId{1}).isAlive);
    }

    void bannerIsShownWhileARuleIsOff() {
        open("at 1s\n");
        const auto* banner = find<QLabel>(u"ruleBanner"_s);
        QVERIFY(banner->isHidden());
        choose(u"ZAB without rule 12 (ZOOKEEPER-4643)"_s, u"sideBySideChooser"_s);
        QTRY_VERIFY(banner->isVisible() && banner->text().startsWith(u"(Right) Rule 12 is off: A follower"));
    }

    void captionSaysHowOutcomesDiffer() {
        open("at 1s client amy at 1\nat 2s cut 1<->all\nclient amy: create /hello b\nat 3s\nview versus eventual\n");
        QTRY_COMPARE(caption().description, u"/hello is \"b\" only in B."_s);
        QVERIFY(!scenario::parse("at 1s\nview versus paxos\n", {}).ok());
    }

    void deletionOnSomeNodesIsDifference() {
        open(
            "at 1s client amy at 1\nclient amy: create /x v\nat 2s cut 1<->all\nclient amy: delete /x\nat 3s\nview "
            "versus eventual\n");
        QTRY_COMPARE(caption().description, u"/x is \"v\" in A, but deleted or \"v\" in B."_s);
    }

    void runsAreComparedOnlyUpToFirstRefusal() {
        open("at 2s add-server\nat 3s\nview versus multipaxos\n");
        QTRY_VERIFY2(caption().description.contains(u"no longer comparable. B could not run \"add-server"),
                     qPrintable(caption().description));
        seek(1500);
        QVERIFY(!caption().description.contains(u"no longer"));
    }

    void stepReachesARaftElection() {
        open("ensemble raft tick=2s\nexpect converged\nwait 100ms\nkill leader\nview\n");
        const VirtualTime crash = index().now();
        m_session->window().playbackController().step();
        QTRY_VERIFY_WITH_TIMEOUT(index().now() > crash + VirtualTime::ofMs(2000), TimeoutMs);
    }

    void stepReachesHeartbeatsIfTheyAreShown() {
        open("ensemble raft basic=on\nexpect converged\nwait 100ms\nview\n");
        const VirtualTime before = index().now();
        m_session->window().playbackController().step();
        QTRY_VERIFY_WITH_TIMEOUT(index().now() > before && context().live.speedSetting().paused, TimeoutMs);
        QVERIFY(index().now() < before + VirtualTime::ofMs(300));
    }

    void nextCaptionStopsForBothProtocols() {
        open("at 2s kill leader\nview versus multipaxos\n");
        const auto* captions = m_session->window().findChild<CaptionController*>({}, Qt::FindDirectChildrenOnly);
        const auto* other = find<QWidget>(u"otherBranch"_s)->findChild<CaptionBar*>();
        const TraceIndex& rival = branches().comparison()->context().run.index;
        for (int presses = 0; !other->caption().title.contains(u"starts ballot 2"); ++presses) {
            QVERIFY(presses < 20);
            captions->forwardAction()->trigger();
            QTRY_VERIFY_WITH_TIMEOUT(context().live.speedSetting().paused && rival.liveState().now() >= index().now(),
                                     TimeoutMs);
        }
    }

    void presentationSkipsCommandsBeforeTheUsers() {
        open("at 1s client zoe at all\nat 5s\nby user\nkill 1\nat 9s\nview\n");
        m_host.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&m_host));

        QTest::keyClick(m_host.windowHandle(), Qt::Key_F5);
        QVERIFY(index().now().ms() > 4000 && index().node(NodeId{1}).isAlive);
        QTest::keyClick(m_host.windowHandle(), Qt::Key_Escape);
    }

    void savedRunIsPresentedWithClicker() {
        open("at 1s say \"one\"\nat 100s kill 1\nat 200s say \"two\"\nat 300s say \"three\"\nat 301s\nview\n");
        m_host.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&m_host));
        const auto press = [this](Qt::Key key) { QTest::keyClick(m_host.windowHandle(), key); };
        press(Qt::Key_F5);
        QCOMPARE(caption().description, u"“one”"_s);
        press(Qt::Key_Period);
        QTRY_COMPARE_WITH_TIMEOUT(caption().description, u"“two”"_s, TimeoutMs);
        QVERIFY(!find<HistoryPlayer>()->isPlaying());
        press(Qt::Key_PageDown);
        QCOMPARE(caption().description, u"“three”"_s);
        press(Qt::Key_PageUp);
        press(Qt::Key_PageUp);
        QCOMPARE(index().now().ms(), 100000);
        press(Qt::Key_Escape);
    }

    void runWithoutCaptionsIsPresentedWhereItOpens() {
        open("at 1s kill 1\nat 5s kill 2\nat 9s\nview at 4s\n");
        m_host.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&m_host));
        QTest::keyClick(m_host.windowHandle(), Qt::Key_F5);
        QCOMPARE(index().now().ms(), 4000);
        QTest::keyClick(m_host.windowHandle(), Qt::Key_Escape);
    }

    /// The majority elects a leader while the old one still believes that it leads.
    void offersElectionThatOverlapsOldLeader() {
        open("at 2s cut 3<->all\nreset 3<->1,2\nat 8s\n");
        find<QAction>(u"exportView"_s)->trigger();
        const QString span = find<QComboBox>(u"exportSpan"_s)->currentText();
        QVERIFY2(span.startsWith(u"Election at 2.0") && span.endsWith(u"won by node 2"), qPrintable(span));
    }

    void copiesLastElection() {
        open("at 2s kill leader\nat 4s\n");
        find<QAction>(u"exportView"_s)->trigger();
        find<QRadioButton>(u"exportSequence"_s)->click();
        QCOMPARE(find<QComboBox>(u"exportSpan"_s)->currentText(), u"Election at 2.000 s, won by node 2"_s);
        find<QComboBox>(u"exportFormat"_s)->setCurrentText(u"Mermaid"_s);
        find<QPushButton>(u"exportCopy"_s)->click();
        QTRY_VERIFY(!find<QDialog>(u"exportDialog"_s));
        const QString text = QApplication::clipboard()->text();
        QVERIFY2(text.contains(u"Note over n3: crashed") && text.count(u"UPTODATE"_s) == 1, qPrintable(text));
        QVERIFY(index().isLive());
    }

    void canceledExportLeavesNoFile() {
        const QTemporaryDir folder;
        open("at 2s kill leader\nat 4s\n");
        seek(3000);
        find<QAction>(u"exportView"_s)->trigger();
        auto* dialog = find<QDialog>(u"exportDialog"_s);
        find<QPushButton>(u"exportSave"_s)->click();
        test::answerFileDialog(folder.filePath(u"election.png"_s));
        QCOMPARE(find<QLabel>(u"exportMessage"_s)->text(), u"Exporting..."_s);
        dialog->reject();
        QTRY_VERIFY(!find<QDialog>(u"exportDialog"_s));
        QVERIFY(QDir(folder.path()).isEmpty(QDir::Files | QDir::Hidden));
        QCOMPARE(index().now().ms(), 3000);
    }

private:
    static constexpr int TimeoutMs = 60'000;

    test::TemporarySettings m_settings;
    ThemeManager m_theme;
    LanguageManager m_language{u"en"_s};
    HostWindow m_host;
    std::optional<LiveSession> m_session;
};

QTEST_MAIN(TestBranches)

}  // namespace tst_branches

#include "tst_branches.moc"
