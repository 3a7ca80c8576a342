// Tests the tree of a simulated ensemble: badges, highlights, long names, scrolling, the list of watches, and
// repainting.
#include <QAction>
#include <QDialog>
#include <QLabel>
#include <QMenu>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QScrollBar>
#include <QTabWidget>
#include <QTableView>
#include <QTest>
#include <QToolButton>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/views/znodes/browser/tree_page.h"
#include "app/gui/views/znodes/browser/znode_panel.h"
#include "tests/support/clipped_text.h"
#include "tests/support/painted_text.h"
#include "tests/support/runs.h"
#include "tests/support/widgets.h"

namespace tst_live_tree {

using namespace qs;
using namespace qs::model;
using namespace qs::ui;
using namespace qs::views;
using namespace Qt::StringLiterals;
using test::child;

constexpr QSize PanelSize{312, 518};  ///< The space in a window of 1280x720.

/// The panel on an ensemble in which the client "ada" has created /a and watches it.
struct LiveTree : test::SimulatedRun {
    ZnodePanel panel{index, viewState, run.clients, *this};
    QTreeView& view = child<QTreeView>(panel, "znodeTree");
    QTableView& watchList = child<QTableView>(panel, "watchList");
    bool isRealCluster = false;

    explicit LiveTree(Protocol protocol = Protocol::Zab) : SimulatedRun({.protocol = protocol}, 13s) {
        test::showWindow(panel, PanelSize);
        play({"client ada at leader", "client ada: create /a old", "client ada: get -w /a"});
    }
    bool isReplayingLiveCluster() const override { return isRealCluster && !index.isLive(); }

    /// Executes the commands, gives them time to take effect, and refreshes the panel.
    void play(std::initializer_list<std::string> commands) {
        for (const std::string& command : commands)
            execute(command);
        pass(300ms);
        panel.refreshNow();
    }

    QModelIndex indexOf(const std::string& path) const { return child<TreePage>(panel).model().indexOf(path); }
    ZnodeRow row(const std::string& path) const { return indexOf(path).data(ZnodeRow::Role).value<ZnodeRow>(); }
    QString badges(const std::string& path) const {
        return toStringList(row(path).badges, &ZnodeBadge::text).join(u'|');
    }
    bool isInView(const std::string& path) const {
        return view.viewport()->rect().intersects(view.visualRect(indexOf(path)));
    }
    int rowsInView() const { return view.viewport()->height() / view.visualRect(indexOf("/")).height(); }
    QString text(const char* button) const { return child<QToolButton>(panel, button).text(); }

    /// Returns the rows of the list of watches, such as "/a ada one time".
    QStringList watches() const {
        const QAbstractItemModel& model = *watchList.model();
        QStringList rows;
        for (int row = 0; row < model.rowCount(); ++row) {
            const auto cell = [&](int column) { return model.index(row, column).data().toString(); };
            rows << cell(WatchModel::Path) + u' ' + cell(WatchModel::Client) + u' ' + cell(WatchModel::Status);
        }
        return rows;
    }
    /// Returns the state of a watch that the last write to `path` has fired.
    QString firedBy(const std::string& path) const {
        return u"fired at "_s + toQString(index.node(index.leader()).tree.find(path)->mzxid);
    }
    /// Creates more children of the root than fit in the view, and `/z/deep/leaf` after them.
    void createLongTree() {
        std::string multi = "client ada: multi create /z x; create /z/deep x; create /z/deep/leaf x";
        for (int i = 0; i < 40; ++i)
            multi += "; create /n" + std::to_string(i) + " x";
        play({multi + "; set /n0 y"});
    }
};

void addProtocols() {
    QTest::addColumn<Protocol>("protocol");
    QTest::newRow("zxid") << Protocol::Zab;
    QTest::newRow("slot") << Protocol::MultiPaxos;
    QTest::newRow("entry") << Protocol::Raft;
}

class TestLiveTree : public QObject {
    Q_OBJECT

private slots:
    void showsAWriteAndFollowsTheCursor_data() { addProtocols(); }
    void showsAWriteAndFollowsTheCursor() {
        QFETCH(Protocol, protocol);
        LiveTree znodes(protocol);
        znodes.pass(2s);
        EVENTUALLY_VERIFY(!znodes.row("/a").isChanged);
        QCOMPARE(znodes.badges("/a"), u"1"_s);
        QVERIFY(znodes.indexOf("/a").data(Qt::ToolTipRole).toString().endsWith(u"Watched by ada."));
        const VirtualTime before = znodes.index.now();

        const int stale = znodes.index.leader() == NodeId{1} ? 2 : 1;
        znodes.play({"freeze " + std::to_string(stale), "client ada: set /a new"});
        QVERIFY(znodes.row("/a").isChanged);
        QVERIFY(!znodes.row("/zookeeper").isChanged);
        QCOMPARE(znodes.badges("/a"), u"1 behind"_s);
        QVERIFY(znodes.indexOf("/a").data(Qt::ToolTipRole).toString().endsWith(u"Node %1 has \"old\"."_s.arg(stale)));
        QCOMPARE(znodes.watches().size(), 1);
        QVERIFY(znodes.watches().first().startsWith(u"/a ada fired at "));

        znodes.index.seekToTime(before);
        QCOMPARE(znodes.row("/a").value, u"\"old\""_s);
        QCOMPARE(znodes.watches(), QStringList{u"/a ada one time"_s});
        znodes.index.seekToTime(before + VirtualTime::ofMs(200));
        EVENTUALLY_COMPARE(znodes.row("/a").value, u"\"new\""_s);
    }

    void identifiesTransactionsInTheTermsOfTheProtocol_data() { addProtocols(); }
    void identifiesTransactionsInTheTermsOfTheProtocol() {
        QFETCH(Protocol, protocol);
        LiveTree znodes(protocol);
        znodes.play({"client ada: set /a new"});
        znodes.panel.revealZnode("/a");
        child<QToolButton>(znodes.panel, "znodeEdit").click();
        child<QTabWidget>(znodes.panel, "znodeDetails").setCurrentIndex(1);
        const QString word = QLatin1String(QTest::currentDataTag());
        QVERIFY(child<QLabel>(znodes.panel, "stat1").text().contains(word + u' '));
        QVERIFY(child(znodes.panel, "znodeReplica").toolTip().contains(word + u' '));
        QCOMPARE(
            child<QTreeView>(znodes.panel, "znodeHistory").model()->headerData(0, Qt::Horizontal).toString().toLower(),
            word);
        if (protocol == Protocol::Zab) return;

        const QAbstractItemModel& events = znodes.run.eventLog;
        QStringList cells;
        for (int row = 0; row < events.rowCount(); ++row)
            for (int column = 0; column < events.columnCount(); ++column)
                cells << events.index(row, column).data().toString();
        QVERIFY(!cells.isEmpty());
        const QStringList wrong = cells.filter(QRegularExpression(uR"(zxid|\b0:\d)"_s));
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    }

    void doesNotClaimThatARestartedNodeHasLostItsData() {
        LiveTree znodes;
        znodes.play({"kill 1", "cut 1<->2,3"});
        znodes.play({"restart 1"});
        QVERIFY(!znodes.index.node(NodeId{1}).tree.find("/a"));
        QCOMPARE(znodes.badges("/a"), u"1"_s);  // Only the watcher.
    }

    void longNameKeepsItsEndsAndItsOwner() {
        LiveTree znodes;
        const std::string name = "_c_0f8fad5b-d9cb-469f-a165-70867728950e-lock-0000000007";
        znodes.play({"client ada: create -e /a/" + name});
        QCOMPARE(znodes.badges("/a/" + name), u"owner: ada"_s);

        const auto paints = [&](const QString& pattern) {
            const QList<test::PaintedText> texts = test::TextRecorder(*znodes.view.viewport()).texts;
            return toStringList(texts, &test::PaintedText::text).join(QString()).contains(QRegularExpression(pattern));
        };
        for (const int width : {2 * PanelSize.width(), PanelSize.width()}) {
            znodes.panel.resize(width, PanelSize.height());
            EVENTUALLY_VERIFY(paints(width == PanelSize.width() ? u"_c_.*….*lock-.*07.*ada"_s : toQString(name)));
            EVENTUALLY_COMPARE(znodes.view.horizontalScrollBar()->maximum(), 0);
        }
    }

    void noTextWidensThePanel() {
        LiveTree znodes;
        const int width = znodes.panel.minimumSizeHint().width();
        child<QToolButton>(znodes.panel, "znodeReplica").setText(QString(100, u'x'));
        QCoreApplication::processEvents();
        QCOMPARE(znodes.panel.minimumSizeHint().width(), width);
    }

    void opensWithFewControlsAndRoomForElevenRows() {
        LiveTree znodes;
        QStringList buttons;
        for (const QAbstractButton* button : znodes.panel.findChildren<QAbstractButton*>())
            if (button->isVisible()) buttons << button->objectName();
        buttons.sort();
        QCOMPARE(buttons.join(u' '), u"addWatch watchHeading znodeNew znodeReplica znodeSearch"_s);
        QVERIFY(znodes.watchList.isVisible());
        QVERIFY(znodes.rowsInView() >= 11);

        test::click(*znodes.view.viewport(), znodes.view.visualRect(znodes.indexOf("/a")).center());
        QVERIFY(child(znodes.panel, "znodeMore").isVisible());
        QCoreApplication::processEvents();
        const int rowsWithWatches = znodes.rowsInView();
        QVERIFY(rowsWithWatches >= 11);
        QCOMPARE(znodes.panel.size(), PanelSize);

        test::click(child(znodes.panel, "watchHeading"));
        EVENTUALLY_VERIFY(znodes.rowsInView() > rowsWithWatches);
        QCOMPARE(znodes.text("watchHeading"), u"Watches (1)"_s);
    }

    void revealsAZnodeThatChanges() {
        LiveTree znodes;
        znodes.createLongTree();
        QVERIFY(!znodes.isInView("/z/deep/leaf"));

        znodes.play({"client ada: set /z/deep/leaf y"});
        QVERIFY(znodes.isInView("/z/deep/leaf"));
        QCOMPARE(znodes.viewState.selectedZnode(), u"/"_s);
    }

    void standsStillWhileTheUserIsBrowsing() {
        LiveTree znodes;
        znodes.createLongTree();
        QTest::keyClick(&znodes.view, Qt::Key_Down);

        znodes.play({"client ada: set /z/deep/leaf y"});
        QCOMPARE(znodes.view.verticalScrollBar()->value(), 0);
        QVERIFY(!znodes.view.isExpanded(znodes.indexOf("/z")));
    }

    void watchKeepsItsRowWhenItFiresAndIsSetAgain() {
        LiveTree znodes;
        znodes.play({"client ada: addwatch /a", "client ada: addwatch -r /", "client ada: ls -w /a"});
        const QStringList waiting{u"/ ada recursive"_s, u"/a ada one time, children"_s, u"/a ada one time"_s,
                                  u"/a ada persistent"_s};
        QCOMPARE(znodes.watches(), waiting);

        znodes.play({"client ada: set /a new"});
        const QString fired = u" ada "_s + znodes.firedBy("/a");
        QCOMPARE(znodes.watches(), (QStringList{u"/"_s + fired, waiting[1], u"/a"_s + fired, u"/a"_s + fired}));

        znodes.pass(2s);
        EVENTUALLY_COMPARE(znodes.watches(), (QStringList{waiting[0], waiting[1], u"/a"_s + fired, waiting[3]}));
        znodes.play({"client ada: get -w /a"});
        QCOMPARE(znodes.watches(), waiting);
    }

    void forgetsTheOldestFiredWatchesUntilTheCursorGoesBack() {
        LiveTree znodes;
        znodes.play({"client ada: set /a new"});
        const VirtualTime before = znodes.index.now();
        for (std::size_t i = 0; i < WatchModel::MaxEndedRows; ++i) {
            const std::string path = "/n" + std::to_string(i);
            znodes.play({"client ada: create " + path, "client ada: get -w " + path, "client ada: delete " + path});
        }
        QCOMPARE(znodes.text("watchHeading"), u"Watches (50+)"_s);
        QVERIFY(znodes.watches().first().startsWith(u"/n0 "));

        znodes.index.seekToTime(before);
        QCOMPARE(znodes.watches(), QStringList{u"/a ada "_s + znodes.firedBy("/a")});
        QCOMPARE(znodes.text("watchHeading"), u"Watches"_s);
    }

    void recursiveWatchCoversDescendants() {
        LiveTree znodes;
        znodes.play({"client ada: create /a/b x", "client ada: create /ab x", "client ada: addwatch -r /a"});
        QCOMPARE(znodes.badges("/a/b"), u"1"_s);
        QCOMPARE(znodes.badges("/ab"), QString());
    }

    void watchEndsWhenItIsRemovedOrItsSessionCloses() {
        LiveTree znodes;
        znodes.play({"client bob at leader", "client bob: addwatch /a"});
        QCOMPARE(znodes.watches().size(), 2);
        znodes.play({"client ada: removewatches /a"});
        QCOMPARE(znodes.watches(), QStringList{u"/a bob persistent"_s});
        znodes.play({"client bob: close"});
        QCOMPARE(znodes.watches(), QStringList());
    }

    void treeAndWatchesStayDuringAnElection_data() { addProtocols(); }
    void treeAndWatchesStayDuringAnElection() {
        QFETCH(Protocol, protocol);
        LiveTree znodes(protocol);
        const QString leader = toQString(znodes.index.leader());
        const QPersistentModelIndex row = znodes.indexOf("/a");
        const QRect place = znodes.view.visualRect(row);
        QCOMPARE(znodes.text("znodeReplica"), u"On the leader"_s);

        znodes.execute("kill leader");
        znodes.pass(1ms);
        znodes.panel.refreshNow();
        QCoreApplication::processEvents();
        QCOMPARE(znodes.watches(), QStringList{u"/a ada disconnected"_s});
        QVERIFY(znodes.text("znodeReplica").endsWith(u"(no leader)"));
        QCOMPARE(znodes.view.visualRect(row), place);

        znodes.execute("restart " + leader.toStdString());
        znodes.pass(5s);
        EVENTUALLY_COMPARE(znodes.watches(), QStringList{u"/a ada one time"_s});
        QCOMPARE(znodes.view.visualRect(row), place);
    }

    void menuSelectsTheNodeToShow() {
        LiveTree znodes;
        const NodeId stale{znodes.index.leader() == NodeId{1} ? std::uint8_t{2} : std::uint8_t{1}};
        znodes.play({"freeze " + toString(stale), "client ada: set /a new"});

        auto& source = child<QToolButton>(znodes.panel, "znodeReplica");
        test::click(source);
        const QString label = u"Node %1 (follower)"_s.arg(toQString(stale));
        for (QAction* action : source.menu()->actions())
            if (action->text() == label) action->trigger();
        source.menu()->close();
        QCOMPARE(source.text(), label);
        QCOMPARE(znodes.row("/a").value, u"\"old\""_s);
        QCOMPARE(znodes.badges("/a"), u"2 different"_s);
    }

    void hugeInputFitsAShortPanelAndIsCounted() {
        constexpr QSize ShortPanel{312, 290};  // The space in a window of 800x500.
        LiveTree znodes;
        const std::string path = "/<b>" + std::string(5000, 'n');
        znodes.play({"client ada: create \"" + path + "\" " + std::string(1'000'000, 'v')});
        znodes.play({"client ada: addwatch \"" + path + '"'});
        for (int i = 0; i < 500; ++i) {
            znodes.execute("client c" + std::to_string(i) + " at all");
            znodes.execute("client c" + std::to_string(i) + ": get -w /a");
        }
        znodes.pass(1s);
        EVENTUALLY_COMPARE(znodes.text("watchHeading"), u"Watches (502)"_s);
        QCOMPARE(znodes.badges("/a"), u"501"_s);
        QVERIFY(znodes.row(path).value.endsWith(u"v…\""));

        znodes.play({"client ada: set /a new"});
        QCOMPARE(znodes.text("watchHeading"), u"Watches (51+)"_s);

        znodes.panel.revealZnode(path);
        znodes.panel.resize(ShortPanel);
        QCoreApplication::processEvents();
        QCOMPARE(znodes.panel.size(), ShortPanel);
        QVERIFY(znodes.rowsInView() >= 3);
        QCOMPARE(test::clippedTexts(znodes.panel), QStringList());
    }

    void shortensBadgesBeforeDroppingThem() {
        const QList<ZnodeBadge> badges{{.text = QString(40, u'x'), .shortText = u"x"_s}};
        QCOMPARE(fitBadges(badges, 1000).value(0).text, badges.first().text);
        QCOMPARE(fitBadges(badges, 50).value(0).text, u"x"_s);
        QVERIFY(fitBadges(badges, 5).isEmpty());
    }

    void editorOpensOnDemandAndKeepsItsTextWhenClosed() {
        LiveTree znodes;
        auto& text = child<QPlainTextEdit>(znodes.panel, "znodeData");
        znodes.play({"client ada: set /a new"});
        znodes.panel.revealZnode("/a");
        QVERIFY(!text.isVisible());

        QTest::keyClick(&znodes.view, Qt::Key_Return);
        QVERIFY(text.hasFocus());
        EVENTUALLY_COMPARE(znodes.watchList.viewport()->visibleRegion().boundingRect().height(),
                           3 * znodes.watchList.rowHeight(0));
        QTest::keyClicks(&text, u"my "_s);
        child<QToolButton>(znodes.panel, "znodeEdit").click();
        QVERIFY(child<QLabel>(znodes.panel, "znodeUnsaved").isVisible());
        znodes.play({"client ada: set /a theirs"});
        emit child<QLabel>(znodes.panel, "znodeUnsaved").linkActivated(u"/a"_s);
        QVERIFY(text.isVisible());
        QCOMPARE(text.toPlainText(), u"my new"_s);
    }

    void focusedEditorIsInThePresentWhileARealClusterIsReplayed() {
        LiveTree znodes;
        znodes.isRealCluster = true;
        znodes.panel.revealZnode("/a");
        child<QToolButton>(znodes.panel, "znodeEdit").click();
        znodes.view.setFocus();
        const VirtualTime before = znodes.index.now();
        znodes.play({"client ada: set /a new"});
        znodes.index.seekToTime(before);

        auto& text = child<QPlainTextEdit>(znodes.panel, "znodeData");
        QCOMPARE(text.toPlainText(), u"old"_s);
        text.setFocus();
        znodes.panel.refreshNow();
        QTest::keyClicks(&text, u"my "_s);
        QCOMPARE(text.toPlainText(), u"my new"_s);
        QCOMPARE(znodes.row("/a").value, u"\"old\""_s);
    }

    void deletesTheLiveVersionWhileARealClusterIsReplayed() {
        LiveTree znodes;
        znodes.isRealCluster = true;
        znodes.panel.revealZnode("/a");
        const VirtualTime before = znodes.index.now();
        znodes.play({"client ada: set /a new"});
        znodes.index.seekToTime(before);

        child<QAction>(znodes.panel, "znodeDelete").trigger();
        EVENTUALLY_VERIFY(znodes.panel.findChild<QDialog*>());
        child<QDialog>(znodes.panel).accept();
        EVENTUALLY_VERIFY(!znodes.submitted.isEmpty());
        znodes.index.goLive();
        znodes.play({});
        QVERIFY(!znodes.index.node(znodes.index.leader()).tree.find("/a"));
    }

    void showsThePastAtAMomentWithoutALeader_data() { addProtocols(); }
    void showsThePastAtAMomentWithoutALeader() {
        QFETCH(Protocol, protocol);
        LiveTree znodes(protocol);
        const VirtualTime leaderless = znodes.index.now() + VirtualTime::ofMs(1);
        znodes.play({"kill leader"});
        znodes.pass(10s);
        znodes.play({"client bob at leader", "client bob: set /a new"});
        QCOMPARE(znodes.row("/a").value, u"\"new\""_s);

        znodes.index.seekToTime(leaderless);
        QVERIFY(!znodes.index.leader());
        QCOMPARE(znodes.row("/a").value, u"\"old\""_s);
        znodes.index.seekToTime(VirtualTime::ofMs(1));
        EVENTUALLY_VERIFY(!znodes.view.isVisible());
    }

    void repaintsOnlyOnChange() {
        int paints = 0;
        LiveTree znodes;
        for (QWidget* widget : znodes.panel.findChildren<QWidget*>())
            onEvent(widget, QEvent::Paint, [&paints] { ++paints; });
        const auto paintsWhileIdle = [&] {
            paints = 0;
            for (int i = 0; i < 10; ++i) {
                znodes.play({});
                QCoreApplication::processEvents();
            }
            return paints;
        };
        QVERIFY(paintsWhileIdle() > 0);  // The highlight ends.
        QCOMPARE(paintsWhileIdle(), 0);
    }
};

QTEST_MAIN(TestLiveTree)

}  // namespace tst_live_tree

#include "tst_live_tree.moc"
