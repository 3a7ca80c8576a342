// Tests the tree of a simulated ensemble: badges, highlights, whole names, the lists of watches, and repainting.
#include <QAction>
#include <QDialog>
#include <QLabel>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QTabWidget>
#include <QTableView>
#include <QTest>
#include <QToolButton>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/views/znodes/browser/tree_page.h"
#include "app/gui/views/znodes/browser/znode_panel.h"
#include "tests/support/runs.h"
#include "tests/support/widgets.h"

namespace tst_live_tree {

using namespace qs;
using namespace qs::model;
using namespace qs::ui;
using namespace qs::views;
using namespace Qt::StringLiterals;
using test::child;

/// The panel on an ensemble in which the client "ada" has created /a and watches it.
struct LiveTree : test::SimulatedRun {
    ZnodePanel panel{index, viewState, run.clients, *this};
    QTreeView& view = child<QTreeView>(panel, "znodeTree");
    bool isRealCluster = false;

    explicit LiveTree(Protocol protocol = Protocol::Zab) : SimulatedRun({.protocol = protocol}, 13s) {
        test::showWindow(panel, {380, 440});  // The space in a window of 1280x720.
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
    int rowCount(const char* table) const { return child<QTableView>(panel, table).model()->rowCount(); }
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
        QCOMPARE(znodes.badges("/a"), u"ada"_s);
        const VirtualTime before = znodes.index.now();

        const int stale = znodes.index.leader() == NodeId{1} ? 2 : 1;
        znodes.play({"freeze " + std::to_string(stale), "client ada: set /a new"});
        QVERIFY(znodes.row("/a").isChanged);
        QVERIFY(!znodes.row("/zookeeper").isChanged);
        QCOMPARE(znodes.badges("/a"), u"node %1 has \"old\""_s.arg(stale));
        QCOMPARE(znodes.rowCount("activeWatches"), 0);
        QCOMPARE(znodes.rowCount("firedWatches"), 1);

        znodes.index.seekToTime(before);
        QCOMPARE(znodes.row("/a").value, u"old"_s);
        QCOMPARE(znodes.rowCount("activeWatches"), 1);
        QCOMPARE(znodes.rowCount("firedWatches"), 0);
        znodes.index.seekToTime(before + VirtualTime::ofMs(200));
        EVENTUALLY_COMPARE(znodes.row("/a").value, u"new"_s);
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
        for (const char* label : {"znodePosition", "stat1"})
            QVERIFY2(child<QLabel>(znodes.panel, label).text().contains(word + u' '), label);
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
        QCOMPARE(znodes.badges("/a"), u"ada"_s);
    }

    void showsWholeNamesAndOwners() {
        LiveTree znodes;
        const std::string path = "/a/_c_0f8fad5b-d9cb-469f-a165-70867728950e-lock-0000000000";
        znodes.play({"client ada: create -e " + path});
        QCOMPARE(znodes.badges(path), u"ephemeral: ada"_s);
        const int needed = znodes.view.sizeHintForIndex(znodes.indexOf(path)).width();
        QVERIFY(needed > znodes.view.width());
        EVENTUALLY_VERIFY(znodes.view.visualRect(znodes.indexOf(path)).width() >= needed);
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
        const auto& fired = child<QTableView>(znodes.panel, "firedWatches");
        znodes.play({"client ada: set /a new"});
        znodes.panel.revealZnode("/a");
        QVERIFY(!text.isVisible());
        QVERIFY(fired.viewport()->visibleRegion().boundingRect().height() >= 3 * fired.rowHeight(0));

        QTest::keyClick(&znodes.view, Qt::Key_Return);
        QVERIFY(text.isVisible());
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
        QCOMPARE(znodes.row("/a").value, u"old"_s);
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
        QCOMPARE(znodes.row("/a").value, u"new"_s);

        znodes.index.seekToTime(leaderless);
        QVERIFY(!znodes.index.leader());
        QCOMPARE(znodes.row("/a").value, u"old"_s);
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
