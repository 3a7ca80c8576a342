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
#include "tests/support/run_fixture.h"

namespace tst_live_tree {

using namespace qs;
using namespace qs::model;
using namespace qs::ui;
using namespace qs::views;
using namespace Qt::StringLiterals;

struct Fixture : RunFixture {
    ZnodePanel panel{run.index, run.viewState, run.clients, *this};
    QTreeView* view = find<QTreeView>("znodeTree");
    bool isRealCluster = false;

    explicit Fixture(Protocol protocol = Protocol::Zab) : RunFixture(3, protocol) {
        pass(10'000);
        panel.resize(380, 440);  // The space in a window of 1280x720.
        panel.show();
        execute({"client ada at leader", "client ada: create /a old", "client ada: get -w /a"});
    }
    bool isReplayingLiveCluster() const override { return isRealCluster && !run.index.isLive(); }
    void execute(std::initializer_list<std::string> commands) {
        for (const std::string& command : commands)
            executeCommand(command);
        pass(300);
        panel.refreshNow();
    }
    template <class T>
    T* find(const char* name) const {
        return panel.findChild<T*>(QLatin1String(name));
    }
    QModelIndex indexOf(const std::string& path) const { return panel.findChild<TreePage*>()->model().indexOf(path); }
    ZnodeRow row(const std::string& path) const { return indexOf(path).data(ZnodeRow::Role).value<ZnodeRow>(); }
    QString badges(const std::string& path) const {
        return toStringList(row(path).badges, &ZnodeBadge::text).join(u'|');
    }
    int rowCount(const char* table) const { return find<QTableView>(table)->model()->rowCount(); }
};

void addProtocols() {
    QTest::addColumn<Protocol>("protocol");
    QTest::newRow("zxid") << Protocol::Zab;
    QTest::newRow("slot") << Protocol::MultiPaxos;
    QTest::newRow("entry") << Protocol::Raft;
}

class TstLiveTree : public QObject {
    Q_OBJECT

private slots:
    void showsAWriteAndFollowsTheCursor_data() { addProtocols(); }
    void showsAWriteAndFollowsTheCursor() {
        QFETCH(Protocol, protocol);
        Fixture b(protocol);
        b.pass(2000);
        QTRY_VERIFY(!b.row("/a").isChanged);
        QCOMPARE(b.badges("/a"), u"ada"_s);
        const VirtualTime before = b.run.index.now();

        const int stale = b.run.index.leader() == NodeId{1} ? 2 : 1;
        b.execute({"freeze " + std::to_string(stale), "client ada: set /a new"});
        QVERIFY(b.row("/a").isChanged && !b.row("/zookeeper").isChanged);
        QCOMPARE(b.badges("/a"), u"node %1 has \"old\""_s.arg(stale));
        QCOMPARE(b.rowCount("activeWatches"), 0);
        QCOMPARE(b.rowCount("firedWatches"), 1);

        b.run.index.seekToTime(before);
        QCOMPARE(b.row("/a").value, u"old"_s);
        QCOMPARE(b.rowCount("activeWatches"), 1);
        QCOMPARE(b.rowCount("firedWatches"), 0);
        b.run.index.seekToTime(before + VirtualTime::ofMs(200));
        QTRY_COMPARE(b.row("/a").value, u"new"_s);
    }

    void identifiesTransactionsInTheTermsOfTheProtocol_data() { addProtocols(); }
    void identifiesTransactionsInTheTermsOfTheProtocol() {
        QFETCH(Protocol, protocol);
        Fixture b(protocol);
        b.execute({"client ada: set /a new"});
        b.panel.revealZnode("/a");
        b.find<QToolButton>("znodeEdit")->click();
        b.find<QTabWidget>("znodeDetails")->setCurrentIndex(1);
        const QString word = QLatin1String(QTest::currentDataTag());
        for (const char* label : {"znodePosition", "stat1"})
            QVERIFY2(b.find<QLabel>(label)->text().contains(word + u' '), label);
        QCOMPARE(b.find<QTreeView>("znodeHistory")->model()->headerData(0, Qt::Horizontal).toString().toLower(), word);
        if (protocol == Protocol::Zab) return;

        const QAbstractItemModel& events = b.run.eventLog;
        QStringList cells;
        for (int row = 0; row < events.rowCount(); ++row)
            for (int column = 0; column < events.columnCount(); ++column)
                cells << events.index(row, column).data().toString();
        QVERIFY(!cells.isEmpty());
        const QStringList wrong = cells.filter(QRegularExpression(uR"(zxid|\b0:\d)"_s));
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    }

    void doesNotClaimThatARestartedNodeHasLostItsData() {
        Fixture b;
        b.execute({"kill 1", "cut 1<->2,3"});
        b.execute({"restart 1"});
        QVERIFY(!b.run.index.node(NodeId{1}).tree.find("/a"));
        QCOMPARE(b.badges("/a"), u"ada"_s);
    }

    void showsWholeNamesAndOwners() {
        Fixture b;
        const std::string path = "/a/_c_0f8fad5b-d9cb-469f-a165-70867728950e-lock-0000000000";
        b.execute({"client ada: create -e " + path});
        QCOMPARE(b.badges(path), u"ephemeral: ada"_s);
        const int needed = b.view->sizeHintForIndex(b.indexOf(path)).width();
        QVERIFY(needed > b.view->width());
        QTRY_VERIFY(b.view->visualRect(b.indexOf(path)).width() >= needed);
    }

    void shortensBadgesBeforeDroppingThem() {
        const QList<ZnodeBadge> badges{{.text = QString(40, u'x'), .shortText = u"x"_s}};
        QCOMPARE(fitBadges(badges, 1000).value(0).text, badges.first().text);
        QCOMPARE(fitBadges(badges, 50).value(0).text, u"x"_s);
        QVERIFY(fitBadges(badges, 5).isEmpty());
    }

    void editorOpensOnDemandAndKeepsItsTextWhenClosed() {
        Fixture b;
        auto* text = b.find<QPlainTextEdit>("znodeData");
        const auto* fired = b.find<QTableView>("firedWatches");
        b.execute({"client ada: set /a new"});
        b.panel.revealZnode("/a");
        QVERIFY(!text->isVisible());
        QVERIFY(fired->viewport()->visibleRegion().boundingRect().height() >= 3 * fired->rowHeight(0));

        QTest::keyClick(b.view, Qt::Key_Return);
        QVERIFY(text->isVisible());
        QTest::keyClicks(text, u"my "_s);
        b.find<QToolButton>("znodeEdit")->click();
        QVERIFY(b.find<QLabel>("znodeUnsaved")->isVisible());
        b.execute({"client ada: set /a theirs"});
        emit b.find<QLabel>("znodeUnsaved")->linkActivated(u"/a"_s);
        QVERIFY(text->isVisible());
        QCOMPARE(text->toPlainText(), u"my new"_s);
    }

    void focusedEditorIsInThePresentWhileARealClusterIsReplayed() {
        Fixture b;
        b.isRealCluster = true;
        b.panel.revealZnode("/a");
        b.find<QToolButton>("znodeEdit")->click();
        b.panel.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&b.panel));
        b.view->setFocus();
        const VirtualTime before = b.run.index.now();
        b.execute({"client ada: set /a new"});
        b.run.index.seekToTime(before);

        auto* text = b.find<QPlainTextEdit>("znodeData");
        QCOMPARE(text->toPlainText(), u"old"_s);
        text->setFocus();
        b.panel.refreshNow();
        QTest::keyClicks(text, u"my "_s);
        QCOMPARE(text->toPlainText(), u"my new"_s);
        QCOMPARE(b.row("/a").value, u"old"_s);
    }

    void deletesTheLiveVersionWhileARealClusterIsReplayed() {
        Fixture b;
        b.isRealCluster = true;
        b.panel.revealZnode("/a");
        const VirtualTime before = b.run.index.now();
        b.execute({"client ada: set /a new"});
        b.run.index.seekToTime(before);

        b.find<QAction>("znodeDelete")->trigger();
        QTRY_VERIFY(b.panel.findChild<QDialog*>());
        b.panel.findChild<QDialog*>()->accept();
        QTRY_VERIFY(!b.lines.isEmpty());
        b.run.index.goLive();
        b.execute({});
        QVERIFY(!b.run.index.node(b.run.index.leader()).tree.find("/a"));
    }

    void showsThePastAtAMomentWithoutALeader_data() { addProtocols(); }
    void showsThePastAtAMomentWithoutALeader() {
        QFETCH(Protocol, protocol);
        Fixture b(protocol);
        const VirtualTime leaderless = b.run.index.now() + VirtualTime::ofMs(1);
        b.execute({"kill leader"});
        b.pass(10'000);
        b.execute({"client bob at leader", "client bob: set /a new"});
        QCOMPARE(b.row("/a").value, u"new"_s);

        b.run.index.seekToTime(leaderless);
        QVERIFY(!b.run.index.leader());
        QCOMPARE(b.row("/a").value, u"old"_s);
        b.run.index.seekToTime(VirtualTime::ofMs(1));
        QTRY_VERIFY(!b.view->isVisible());
    }

    void repaintsOnlyOnChange() {
        int paints = 0;
        Fixture b;
        QVERIFY(QTest::qWaitForWindowActive(&b.panel));
        for (QWidget* widget : b.panel.findChildren<QWidget*>())
            onEvent(widget, QEvent::Paint, [&paints] { ++paints; });
        const auto paintsWhileIdle = [&] {
            paints = 0;
            for (int i = 0; i < 10; ++i) {
                b.execute({});
                QCoreApplication::processEvents();
            }
            return paints;
        };
        QVERIFY(paintsWhileIdle() > 0);  // The highlight ends.
        QCOMPARE(paintsWhileIdle(), 0);
    }
};

QTEST_MAIN(TstLiveTree)

}  // namespace tst_live_tree

#include "tst_live_tree.moc"
