// Tests the whole Znodes panel with real events, on a small ensemble that serves the panel's requests.
#include <QApplication>
#include <QClipboard>
#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QSplitter>
#include <QTabWidget>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>
#include <QToolButton>
#include <QTreeView>

#include "app/gui/views/znodes/actions/znode_actions.h"
#include "app/gui/views/znodes/browser/history_model.h"
#include "app/gui/views/znodes/browser/znode_panel.h"
#include "app/gui/views/znodes/browser/znode_tree_model.h"
#include "app/model/znodes/client_text.h"
#include "tests/support/run_fixture.h"
#include "tests/support/small_ensemble.h"
#include "tests/support/temporary_settings.h"

namespace tst_znode_panel {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

struct Fixture {
    test::SmallEnsemble e;
    ViewState state;
    ClientInfo clients{e.index};
    ZnodePanel panel{e.index, state, clients, e};
    QSignalSpy notices{&panel, &ZnodePanel::statusMessage};
    QTreeView* tree = find<QTreeView>("znodeTree");
    QTabWidget* details = find<QTabWidget>("znodeDetails");

    Fixture() {
        e.observer = [this](const trace::Batch&) { clients.finishBatch(); };
        find<QToolButton>("znodeEdit")->click();
        panel.resize(300, 760);
        panel.show();
        panel.activateWindow();
        if (!QTest::qWaitForWindowActive(&panel)) qFatal("the window never became active");
    }
    template <class T>
    T* find(const char* name) const {
        T* found = panel.findChild<T*>(QString::fromLatin1(name));
        if (!found) qFatal("no %s", name);
        return found;
    }
    void settle() {
        e.settle();
        panel.refreshNow();
    }
    void select(const std::string& path) {
        panel.revealZnode(path);
        QCOMPARE(state.selectedZnode().toStdString(), path);
    }
    QAction* action(const char* name) const {
        for (QAction* a : panel.findChild<QToolButton*>(u"znodeMore"_s)->menu()->actions()) {
            if (a->objectName() == QString::fromLatin1(name)) return a;
        }
        qFatal("no action %s", name);
    }
    /// Triggers the action, and calls `act` with the dialog that opens.
    void inDialog(const char* name, const std::function<void(QWidget&)>& act) {
        action(name)->trigger();
        QWidget* dialog = QApplication::activeModalWidget();
        QVERIFY(dialog);
        act(*dialog);
        if (QApplication::activeModalWidget() == dialog) dialog->close();
    }
    QString last() const { return e.commands.isEmpty() ? QString() : e.commands.last(); }
    QString lastNotice() const { return notices.isEmpty() ? QString() : notices.last().first().toString(); }
};

template <class T>
T* in(QWidget& dialog, const char* name) {
    T* found = dialog.findChild<T*>(QString::fromLatin1(name));
    if (!found) qFatal("no %s in the dialog", name);
    return found;
}

void typeAcl(QWidget& dialog, const QString& text) {
    in<QPlainTextEdit>(dialog, "aclText")->setPlainText(text);
}

}  // namespace

class TstZnodePanel : public QObject {
    Q_OBJECT

private slots:
    void showsEarlierStateWhenCreatedLate() {
        Fixture b;
        b.e.run("client ada: create /a x");
        b.e.run("client ada: get -w /a");
        b.settle();
        const auto holders = [](ZnodePanel& panel) {
            panel.revealZnode("/a");
            panel.refreshNow();
            return panel.findChild<QTableView*>(u"activeWatches"_s)
                ->model()
                ->index(0, ActiveWatchModel::Client)
                .data()
                .toString();
        };
        ZnodePanel late(b.e.index, b.state, b.clients, b.e);
        QVERIFY(holders(late).contains(u"ada"_s));
        QCOMPARE(holders(late), holders(b.panel));
    }

    void createsChildAndSelectsIt() {
        Fixture b;
        b.e.create("/a", "x");
        b.settle();
        b.select("/a");
        b.inDialog("znodeCreate", [](QWidget& d) {
            QTest::keyClicks(in<QLineEdit>(d, "newZnodeName"), u"kid"_s);
            QTest::keyClicks(in<QPlainTextEdit>(d, "newZnodeData"), u"00 ff"_s);
            QTest::mouseClick(in<QAbstractButton>(d, "newZnodeHex"), Qt::LeftButton, {}, QPoint(5, 8));
            QTest::keyClick(in<QLineEdit>(d, "newZnodeName"), Qt::Key_Return);
        });
        QCOMPARE(b.e.commands.first(), u"client you at all"_s);
        QCOMPARE(b.last(), u"client you: create /a/kid \"\\x00\\xff\""_s);
        b.settle();
        QCOMPARE(b.state.selectedZnode(), u"/a/kid"_s);
    }

    void rejectedCreateReopensDialogWithInput() {
        Fixture b;
        b.e.create("/a");
        b.settle();
        b.select("/a");
        b.inDialog("znodeCreate", [&b](QWidget& d) {
            QTest::keyClicks(in<QLineEdit>(d, "newZnodeName"), u"x"_s);
            QTest::keyClicks(in<QPlainTextEdit>(d, "newZnodeData"), u"long text"_s);
            b.e.create("/a/x");  // another client creates it first
            QTest::keyClick(in<QLineEdit>(d, "newZnodeName"), Qt::Key_Return);
        });
        b.settle();
        QTRY_VERIFY(QApplication::activeModalWidget());
        QWidget* again = QApplication::activeModalWidget();
        QVERIFY(again);
        QCOMPARE(in<QPlainTextEdit>(*again, "newZnodeData")->toPlainText(), u"long text"_s);
        QVERIFY(in<QLabel>(*again, "newZnodeHint")->text().contains(u"already"_s));
        again->close();
        auto* question = qobject_cast<QMessageBox*>(QApplication::activeModalWidget());
        QVERIFY(question && again->isVisible());  // a keystroke must not discard the input
        question->button(QMessageBox::Discard)->click();
        QVERIFY(!again->isVisible());
    }

    void lateResponseDoesNotInterruptEditing_data() {
        QTest::addColumn<bool>("isRefused");
        QTest::newRow("created") << false;
        QTest::newRow("refused") << true;
    }
    void lateResponseDoesNotInterruptEditing() {
        QFETCH(bool, isRefused);
        Fixture b;
        b.e.create("/a");
        b.settle();
        b.select("/a");
        b.inDialog("znodeCreate", [&](QWidget& d) {
            QTest::keyClicks(in<QLineEdit>(d, "newZnodeName"), u"x"_s);
            if (isRefused) b.e.create("/a/x");
            QTest::keyClick(in<QLineEdit>(d, "newZnodeName"), Qt::Key_Return);
        });
        QCOMPARE(b.panel.unsavedChangesText(), u"/a/x"_s);
        QTest::keyClicks(b.find<QPlainTextEdit>("znodeData"), u"the quick"_s);
        b.settle();
        QCoreApplication::processEvents();
        QCOMPARE(b.state.selectedZnode(), u"/a"_s);
        QVERIFY(!QApplication::activeModalWidget());
        QCOMPARE(b.panel.unsavedChangesText(), isRefused ? u"/a, /a/x"_s : u"/a"_s);
        if (!isRefused) return;

        ZnodePanel next(b.e.index, b.state, b.clients, b.e);  // as after a language change
        next.takeUnsavedEditsFrom(b.panel);
        emit in<QLabel>(next, "znodeUnsaved")->linkActivated(u"/a/x"_s);
        QWidget* again = QApplication::activeModalWidget();
        QVERIFY(again && again->parent() == &next);
        in<QLineEdit>(*again, "newZnodeName")->setFocus();
        QTest::keyClicks(in<QLineEdit>(*again, "newZnodeName"), u"2\r"_s);
        b.settle();
        QVERIFY(b.e.tree().find("/a/x2"));
        QCOMPARE(next.unsavedChangesText(), u"/a"_s);
    }

    void rejectedAclReopensDialogAndShowsCurrentAcl() {
        Fixture b;
        b.e.create("/a");
        b.settle();
        b.select("/a");
        b.inDialog("znodeAcl", [&b](QWidget& d) {
            typeAcl(d, u"world:anyone:cdra"_s);
            b.e.apply(tree::SetAclTxn{"/a", tree::makeAcl({{17, "world", "anyone"}}), 1});
            in<QPushButton>(d, "aclSave")->click();
        });
        b.settle();
        QTRY_VERIFY(QApplication::activeModalWidget());
        QWidget& again = *QApplication::activeModalWidget();
        QVERIFY(in<QLabel>(again, "aclRefusal")->text().endsWith(u"world:anyone:ra"_s));
        QTest::keyClick(again.focusWidget(), Qt::Key_Return);  // a keystroke intended for the earlier dialog
        QVERIFY(again.isVisible());
        in<QPushButton>(again, "aclSave")->click();
        QCOMPARE(b.last(), u"client you: setacl /a world:anyone:cdra 1"_s);
        b.settle();
        QCOMPARE(b.panel.unsavedChangesText(), QString());
    }

    void aclIsNotAppliedToRecreatedZnode() {
        Fixture b;
        b.e.create("/a");
        b.settle();
        b.select("/a");
        b.inDialog("znodeAcl", [&b](QWidget& d) {
            typeAcl(d, u"world:anyone:cdra"_s);
            b.e.remove("/a");
            b.e.create("/a");
            b.settle();
            in<QPushButton>(d, "aclSave")->click();
        });
        QVERIFY(b.e.commands.filter(u"setacl"_s).isEmpty());
        QVERIFY(b.find<QLabel>("aclRefusal")->text().contains(u"recreated"_s));
    }

    void recreatesZnodeWithLastAcl() {
        Fixture b;
        b.e.create("/a");
        b.settle();
        b.select("/a");
        QTest::keyClicks(b.find<QPlainTextEdit>("znodeData"), u"secret"_s);
        b.e.apply(tree::SetAclTxn{"/a", tree::makeAcl({{31, "ip", "127.0.0.1"}}), 1});
        b.settle();
        b.e.remove("/a");
        b.settle();
        b.find<QPushButton>("znodeCreateAgain")->click();
        QVERIFY2(b.last().contains(u"ip:127.0.0.1:cdrwa"_s), qPrintable(b.last()));
    }

    void recreateWarnsOfInvalidJsonAndDiscardHasNoShortcut() {
        Fixture b;
        b.e.create("/a", "{}");
        b.settle();
        b.select("/a");
        QTest::keyClicks(b.find<QPlainTextEdit>("znodeData"), u"oops"_s);
        b.e.remove("/a");
        b.settle();
        b.find<QPushButton>("znodeCreateAgain")->click();
        QVERIFY(b.e.commands.filter(u"create"_s).isEmpty());
        QVERIFY(b.find<QPushButton>("znodeCreateAgain")->isVisible());
        b.find<QPushButton>("znodeDiscard")->click();
        for (const QAbstractButton* button : b.panel.findChild<QMessageBox*>()->buttons())
            QVERIFY(button->shortcut().isEmpty());
    }

    void matchInLargeCollapsedParentStaysVisible() {
        Fixture b;
        const auto path = [](int number) { return "/queue/item-" + std::to_string(100'000 + number); };
        b.e.create("/queue");
        for (int i = 0; i < 12'000; ++i)
            b.e.create(path(i));
        b.settle();
        b.action("znodeSearchAll")->trigger();
        auto* query = b.find<QLineEdit>("znodeFind");
        QTest::keyClicks(query, u"111000"_s);
        QTRY_VERIFY_WITH_TIMEOUT(b.find<QLabel>("znodeFindState")->text().endsWith(u"searched."_s), 60'000);
        QTest::keyClick(query, Qt::Key_Return);
        b.find<QToolButton>("znodeFindStop")->click();
        QTRY_VERIFY(!static_cast<const ZnodeTreeModel*>(b.tree->model())->isLoadingPages());
        QCoreApplication::processEvents();
        QCOMPARE(b.tree->currentIndex().data().toString(), u"item-111000"_s);
        QVERIFY(b.tree->viewport()->rect().intersects(b.tree->visualRect(b.tree->currentIndex())));
    }

    void appliesAclRecursivelyOnRequest() {
        Fixture b;
        for (const char* path : {"/a", "/a/b", "/a/b/c", "/a-b"})
            b.e.create(path);
        b.settle();
        b.select("/a");
        b.inDialog("znodeAcl", [](QWidget& d) {
            typeAcl(d, u"world:anyone:cdra"_s);
            in<QAbstractButton>(d, "aclBelow")->click();
            in<QPushButton>(d, "aclSave")->click();
            const auto* question = d.findChild<QMessageBox*>();
            QVERIFY(question && question->text().contains(u"ACL of 2 descendant"_s));
            question->button(QMessageBox::Save)->click();
        });
        b.e.flush();
        QVERIFY(b.panel.unsavedChangesText().contains(u"the rest of"_s));
        b.settle();
        const auto set = [](const QString& path) { return u"client you: setacl %1 world:anyone:cdra 0"_s.arg(path); };
        QCOMPARE(b.e.commands.filter(u"setacl"_s), (QStringList{set(u"/a"_s), set(u"/a/b/c"_s), set(u"/a/b"_s)}));
    }

    void visibleRowsStayWhenQueueHeadIsDeleted() {
        Fixture b;
        const auto path = [](int number) { return "/item-" + std::to_string(1000 + number); };
        for (int i = 0; i < 300; ++i)
            b.e.create(path(i));
        b.settle();
        b.select(path(150));
        const QRect before = b.tree->visualRect(b.tree->currentIndex());
        for (int i = 0; i < 40; ++i)
            b.e.remove(path(i));
        b.settle();
        QCoreApplication::processEvents();
        QCOMPARE(b.tree->visualRect(b.tree->currentIndex()), before);
    }

    void selectAllIsLimited() {
        Fixture b;
        for (const int count : {500, 1500}) {
            for (int i = count == 500 ? 0 : 500; i < count; ++i)
                b.e.create("/" + std::to_string(i));
            b.settle();
            b.tree->clearSelection();
            b.tree->selectAll();
            QCOMPARE(b.tree->selectionModel()->selectedRows().size(), count == 500 ? 502 : 0);
            QCOMPARE(b.lastNotice().startsWith(u"You can select at most"_s), count > 500);
        }
    }

    void menuActionRevealsHiddenPanel() {
        Fixture b;
        b.settle();
        b.panel.hide();
        connect(&b.panel, &ZnodePanel::showRequested, &b.panel, &QWidget::show);
        b.action("znodeSearchAll")->trigger();
        QVERIFY(b.find<QLineEdit>("znodeFind")->isVisible());
    }

    void everyCreateModeHasCommand_data() {
        QTest::addColumn<int>("row");
        QTest::addColumn<QString>("flags");
        QTest::newRow("persistent") << 0 << QString();
        QTest::newRow("persistent sequential") << 1 << u"-s "_s;
        QTest::newRow("ephemeral") << 2 << u"-e "_s;
        QTest::newRow("ephemeral sequential") << 3 << u"-e -s "_s;
        QTest::newRow("container") << 4 << u"-c "_s;
        QTest::newRow("ttl") << 5 << u"-t 5s "_s;
        QTest::newRow("ttl sequential") << 6 << u"-s -t 5s "_s;
    }
    void everyCreateModeHasCommand() {
        QFETCH(int, row);
        QFETCH(QString, flags);
        Fixture b;
        b.settle();
        b.select("/");
        b.inDialog("znodeCreate", [row](QWidget& d) {
            in<QComboBox>(d, "newZnodeMode")->setCurrentIndex(row);
            QTest::keyClicks(in<QLineEdit>(d, "newZnodeName"), u"n"_s);
            QTest::keyClick(in<QLineEdit>(d, "newZnodeName"), Qt::Key_Return);
        });
        QVERIFY2(b.last().startsWith(u"client you: create %1/n"_s.arg(flags)), qPrintable(b.last()));
    }

    /// Servers that ran in the background replay their whole trace when the GUI reattaches.
    void replayedResponsesProduceNoNotices() {
        Fixture b;
        b.e.create("/a", "old");
        b.e.run("client you: get -w /a");
        b.e.run("client you: set /a mine 7");
        b.e.run("client you: set /a mine 0");
        b.settle();
        QCOMPARE(b.lastNotice(), QString());
    }

    void savesThroughEnsembleAndReportsRejection() {
        Fixture b;
        b.e.create("/a", "old");
        b.settle();
        b.select("/a");
        auto* text = b.find<QPlainTextEdit>("znodeData");
        text->setFocus();
        QTest::keyClicks(text, u"my "_s);
        b.e.set("/a", "theirs");  // the panel has not received this write yet
        QTest::mouseClick(b.find<QPushButton>("znodeSave"), Qt::LeftButton);
        QCOMPARE(b.last(), u"client you: set /a \"my old\" 0"_s);
        b.settle();
        QCOMPARE(b.lastNotice(), u"/a was not saved: another client has modified the znode."_s);
        QCOMPARE(text->toPlainText(), u"my old"_s);
        QVERIFY(b.find<QPushButton>("znodeOverwrite")->isVisible());
    }

    void saveRejectedAfterNavigationKeepsText() {
        Fixture b;
        b.e.create("/a", "old");
        b.e.create("/b", "words");
        b.settle();
        b.select("/a");
        auto* text = b.find<QPlainTextEdit>("znodeData");
        QTest::keyClicks(text, u"my "_s);
        b.e.set("/a", "theirs");  // the panel has not received this write yet
        QTest::mouseClick(b.find<QPushButton>("znodeSave"), Qt::LeftButton);
        b.select("/b");
        b.settle();
        b.select("/a");
        QCOMPARE(text->toPlainText(), u"my old"_s);
        QVERIFY(b.find<QPushButton>("znodeOverwrite")->isVisible());
    }

    /// A language change recreates the window, including the panel.
    void unsavedTextSurvivesPanelReplacement() {
        Fixture b;
        b.e.create("/a", "old");
        b.e.create("/b", "words");
        b.settle();
        for (const char* path : {"/b", "/a"}) {
            b.select(path);
            QTest::keyClicks(b.find<QPlainTextEdit>("znodeData"), u"my "_s);
        }
        ZnodePanel next(b.e.index, b.state, b.clients, b.e);
        in<QToolButton>(next, "znodeEdit")->click();
        next.revealZnode("/a");
        const auto* text = next.findChild<QPlainTextEdit*>(u"znodeData"_s);
        QCOMPARE(text->toPlainText(), u"old"_s);
        next.takeUnsavedEditsFrom(b.panel);
        QCOMPARE(text->toPlainText(), u"my old"_s);
        next.revealZnode("/b");
        QCOMPARE(text->toPlainText(), u"my words"_s);
    }

    void treeOfNextLeaderDoesNotReplaceUnsavedText() {
        RunFixture simulator;
        simulator.submit(*command::parse("client ada at all"));
        simulator.submit(*command::parse("client ada: create /a \"old\""));
        simulator.pass(3000);
        ZnodePanel before(simulator.run.index, simulator.run.viewState, simulator.run.clients, simulator);
        in<QToolButton>(before, "znodeEdit")->click();
        before.revealZnode("/a");
        QTest::keyClicks(before.findChild<QWidget*>(u"znodeData"_s), u"my "_s);
        simulator.submit(*command::parse("kill all"));
        simulator.pass(100);
        ZnodePanel next(simulator.run.index, simulator.run.viewState, simulator.run.clients, simulator);
        next.takeUnsavedEditsFrom(before);
        next.refreshNow();
        QCOMPARE(next.findChild<QLabel*>(u"znodePosition"_s)->text(),
                 u"No leader. Showing the last state of node 1."_s);
        auto* path = next.findChild<QLineEdit*>(u"znodePath"_s);
        path->setText(u"/a"_s);
        QTest::keyClick(path, Qt::Key_Return);
        const auto* text = next.findChild<QPlainTextEdit*>(u"znodeData"_s);
        QCOMPARE(text->toPlainText(), u"my old"_s);
        simulator.submit(*command::parse("restart all"));
        simulator.pass(5000);
        next.refreshNow();
        QCOMPARE(text->toPlainText(), u"my old"_s);
        QVERIFY(next.findChild<QPushButton*>(u"znodeSave"_s)->isEnabled());
    }

    /// The GUI's client outlives the window, which is recreated after a language change, for example.
    void doesNotRestartRunningGuiClient() {
        Fixture b;
        b.e.create("/a", "x");
        b.e.run("client you at all");
        b.settle();
        b.select("/a");
        b.find<QToolButton>("addWatch")->menu()->actions().at(1)->trigger();
        QCOMPARE(b.last(), u"client you: get -w /a"_s);
        QCOMPARE(b.e.commands.count(u"client you at all"_s), 1);
    }

    void comparisonCountsAndNavigatesDifferences() {
        Fixture b;
        b.e.create("/same");
        b.e.followed = false;
        b.e.create("/deep");
        b.e.create("/deep/er");
        b.settle();
        auto* other = b.find<QComboBox>("znodeOther");
        auto* count = b.find<QLabel>("znodeDifferences");
        QVERIFY(!count->isVisible());
        other->setFocus();
        QTest::keyClick(other, Qt::Key_Down);
        QTest::keyClick(other, Qt::Key_Down);
        QVERIFY(count->isVisible());
        QVERIFY2(count->text().contains(u'2'), qPrintable(count->text()));
        b.tree->setFocus();
        QTest::keyClick(b.tree, Qt::Key_F8);
        QCOMPARE(b.state.selectedZnode(), u"/deep"_s);
        QTest::mouseClick(b.find<QToolButton>("znodeNextDifference"), Qt::LeftButton);
        QCOMPARE(b.state.selectedZnode(), u"/deep/er"_s);
        QVERIFY2(count->text().contains(u"2 of 2"_s), qPrintable(count->text()));
        QTest::keyClick(b.tree, Qt::Key_F8, Qt::ShiftModifier);
        QCOMPARE(b.state.selectedZnode(), u"/deep"_s);
    }

    void comparesWithLastStateOfCrashedNode() {
        RunFixture simulator;
        for (const char* line :
             {"client ada at 1", "client ada: create /before", "kill 2", "client ada: create /after"}) {
            simulator.executeCommand(line);
            simulator.pass(3000);
        }

        ZnodePanel panel(simulator.run.index, simulator.run.viewState, simulator.run.clients, simulator);
        panel.refreshNow();
        auto* other = in<QComboBox>(panel, "znodeOther");
        QTest::keyClick(other, Qt::Key_Down);
        QTest::keyClick(other, Qt::Key_Down);
        QCOMPARE(other->currentText(), u"Node 2 (down)"_s);
        panel.refreshNow();
        QCOMPARE(in<QLabel>(panel, "znodeDifferences")->text(), u"≠ 1"_s);
    }

    void enterShowsDataOfTwoNodesSideBySide() {
        Fixture b;
        b.e.create("/a", "old");
        b.e.followed = false;
        b.e.set("/a", "new");
        b.settle();
        QTest::keyClick(b.find<QComboBox>("znodeOther"), Qt::Key_Down);
        QTest::keyClick(b.find<QComboBox>("znodeOther"), Qt::Key_Down);
        b.select("/a");
        QTest::keyClick(b.tree, Qt::Key_Return);
        const auto* panes = b.panel.findChild<QDialog*>()->findChild<QSplitter*>();
        QCOMPARE(panes->widget(0)->findChild<QPlainTextEdit*>()->toPlainText(), u"old"_s);
        QCOMPARE(panes->widget(1)->findChild<QPlainTextEdit*>()->toPlainText(), u"new"_s);
    }

    void filterSearchAndPathHaveShortcuts() {
        Fixture b;
        for (const char* path : {"/apple", "/apple/needle", "/banana"})
            b.e.create(path, "x");
        b.settle();
        b.select("/banana");
        b.tree->setFocus();
        QTest::keyClick(b.tree, Qt::Key_F, Qt::ControlModifier);
        auto* find = b.find<QLineEdit>("znodeFind");
        QCOMPARE(QApplication::focusWidget(), find);
        QTest::keyClicks(find, u"app"_s);
        QCOMPARE(b.tree->model()->rowCount(b.tree->model()->index(0, 0)), 1);
        QTest::keyClick(find, Qt::Key_Escape);
        QCOMPARE(b.tree->model()->rowCount(b.tree->model()->index(0, 0)), 3);
        b.select("/");
        QTest::keyClick(b.tree, Qt::Key_F, Qt::ControlModifier | Qt::ShiftModifier);
        QTest::keyClicks(find, u"needle"_s);
        auto* results = b.find<QTreeView>("znodeResults");
        QTRY_COMPARE(results->model()->rowCount(), 1);
        const QRect row = results->visualRect(results->model()->index(0, 0));
        QTest::mouseClick(results->viewport(), Qt::LeftButton, {}, row.center());
        QCOMPARE(b.state.selectedZnode(), u"/apple/needle"_s);
        QVERIFY(results->isVisible());  // the list stays, and the znode is shown beside it
        QTest::keyClick(find, Qt::Key_Return);
        QTest::keyClick(results, Qt::Key_Return);
        QCOMPARE(b.state.selectedZnode(), u"/apple/needle"_s);
        QTest::keyClick(b.tree, Qt::Key_L, Qt::ControlModifier);
        auto* path = b.find<QLineEdit>("znodePath");
        QCOMPARE(QApplication::focusWidget(), path);
        QTest::keyClicks(path, u"/banana"_s);
        QTest::keyClick(path, Qt::Key_Return);
        QCOMPARE(b.state.selectedZnode(), u"/banana"_s);
        QCOMPARE(QApplication::focusWidget(), b.tree);
    }

    void deleteInResultsTargetsSelectedMatch() {
        Fixture b;
        for (const char* path : {"/needle1", "/needle2", "/other"})
            b.e.create(path);
        b.settle();
        b.select("/other");
        b.tree->setFocus();
        QTest::keyClick(b.tree, Qt::Key_F, Qt::ControlModifier | Qt::ShiftModifier);
        QTest::keyClicks(b.find<QLineEdit>("znodeFind"), u"needle"_s);
        auto* results = b.find<QTreeView>("znodeResults");
        QTRY_COMPARE(results->model()->rowCount(), 2);
        const QRect row = results->visualRect(results->model()->index(0, 0));
        QTest::mouseClick(results->viewport(), Qt::LeftButton, {}, row.center());
        QTest::keyClick(results, Qt::Key_Down);
        b.inDialog("znodeDelete", [](QWidget& d) {
            QVERIFY(in<QLabel>(d, "deleteQuestion")->text().contains(u"/needle2"_s));
            QTest::mouseClick(in<QPushButton>(d, "deleteConfirm"), Qt::LeftButton);
        });
        b.settle();
        QVERIFY(b.e.tree().find("/needle1") && !b.e.tree().find("/needle2") && b.e.tree().find("/other"));
    }

    void recursiveDeleteConfirmsCountAndUsesOneMulti() {
        Fixture b;
        b.e.create("/a");
        for (int i = 0; i < 25; ++i)
            b.e.create("/a/n" + std::to_string(i));
        b.settle();
        b.select("/a");
        b.inDialog("znodeDelete", [](QWidget& d) {
            auto* yes = in<QPushButton>(d, "deleteConfirm");
            auto* count = in<QLineEdit>(d, "deleteCount");
            QVERIFY(!yes->isEnabled());
            QTest::keyClicks(count, u"2"_s);
            QTest::keyClick(count, Qt::Key_Return);
            QVERIFY(d.isVisible());
            QTest::keyClicks(count, u"6"_s);
            QVERIFY(yes->isEnabled());
            QTest::keyClick(count, Qt::Key_Return);
        });
        QVERIFY(b.last().startsWith(u"client you: multi delete /a/n"_s));
        b.settle();
        QVERIFY(!b.e.tree().find("/a"));
        QVERIFY2(b.lastNotice().contains(u"done"_s), qPrintable(b.lastNotice()));
    }

    void copiesAndDeletesMultipleSelectedZnodes() {
        Fixture b;
        for (const char* path : {"/a", "/b", "/b/x", "/c"})
            b.e.create(path);
        b.settle();
        b.select("/a");
        b.tree->setFocus();
        QTest::keyClick(b.tree, Qt::Key_Down, Qt::ShiftModifier);
        QTest::keyClick(b.tree, Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(QGuiApplication::clipboard()->text(), u"/a\n/b"_s);
        b.inDialog("znodeDelete", [](QWidget& d) {
            QCOMPARE(in<QLabel>(d, "deleteQuestion")->text(), u"Delete /a, /b and 1 descendant(s)?"_s);
            QTest::mouseClick(in<QPushButton>(d, "deleteConfirm"), Qt::LeftButton);
        });
        b.settle();
        QVERIFY(!b.e.tree().find("/a") && !b.e.tree().find("/b") && b.e.tree().find("/c"));
    }

    /// If the znode has unsaved text, the text stays visible and the selection does not move.
    void remoteDeleteSelectsParentUnlessTextIsUnsaved() {
        Fixture b;
        for (const char* path : {"/p", "/p/a", "/p/b", "/p/c"})
            b.e.create(path, "x");
        b.settle();
        b.select("/p/a");
        b.e.remove("/p/a");
        b.settle();
        QCOMPARE(b.state.selectedZnode(), u"/p"_s);
        b.select("/p/b");
        auto* text = b.find<QPlainTextEdit>("znodeData");
        QTest::keyClicks(text, u"mine "_s);
        b.e.remove("/p/b");
        b.settle();
        QCOMPARE(text->toPlainText(), u"mine x"_s);
        QCOMPARE(b.find<QLineEdit>("znodePath")->text(), u"/p/b"_s);
        QVERIFY(b.find<QPushButton>("znodeCreateAgain")->isVisibleTo(&b.panel));
    }

    void longBatchShowsProgressAndCanBeStopped() {
        Fixture b;
        b.e.create("/a");
        for (int i = 0; i < 1100; ++i)
            b.e.create("/a/n" + std::to_string(i));
        b.settle();
        b.select("/a");
        b.e.responds = false;
        b.inDialog("znodeDelete", [](QWidget& d) {
            QTest::keyClicks(in<QLineEdit>(d, "deleteCount"), u"1101"_s);
            QTest::mouseClick(in<QPushButton>(d, "deleteConfirm"), Qt::LeftButton);
        });
        auto* stop = b.find<QPushButton>("runStop");
        QVERIFY(stop->isVisible());
        QVERIFY(!b.action("znodeDelete")->isEnabled());  // only one batch of writes can run at a time
        const qsizetype sent = b.e.commands.size();
        QTest::mouseClick(stop, Qt::LeftButton);
        QVERIFY(!stop->isVisible());
        QCOMPARE(b.e.commands.size(), sent);
        QVERIFY2(b.lastNotice().contains(u"stopped"_s), qPrintable(b.lastNotice()));
        QVERIFY(b.action("znodeDelete")->isEnabled());
    }

    void exportsSubtreeToPrivateFile() {
        Fixture b;
        b.e.create("/a");
        b.e.create("/a/b", "text");
        b.settle();
        b.select("/a");
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"znodes.json"_s);
        b.panel.findChild<ZnodeActions*>()->exportTo(file);
        QVERIFY2(b.lastNotice().contains(u"2 znode"_s), qPrintable(b.lastNotice()));
        QVERIFY(!(QFile::permissions(file) & (QFile::ReadGroup | QFile::ReadOther)));
    }

    void pastesCopiedSubtreeOnce() {
        Fixture b;
        b.e.create("/a", std::string("\0\xff", 2));
        b.e.create("/a/b", "text");
        b.e.create("/copy");
        b.settle();
        b.select("/a");
        b.action("znodeCopyTree")->trigger();
        b.select("/copy");
        b.action("znodePasteTree")->trigger();
        b.settle();
        QCOMPARE(*b.e.tree().find("/copy/a")->data, std::string("\0\xff", 2));
        QCOMPARE(*b.e.tree().find("/copy/a/b")->data, std::string("text"));

        b.select("/copy");
        b.action("znodePasteTree")->trigger();
        QVERIFY2(b.lastNotice().startsWith(u"Nothing was pasted"_s), qPrintable(b.lastNotice()));
    }

    void pasteKeepsExistingZnodesAndListsDifferences() {
        Fixture b;
        for (const char* path : {"/a", "/a/kept", "/a/other"})
            b.e.create(path, "copied");
        b.settle();
        b.select("/a");
        b.action("znodeCopyTree")->trigger();
        b.e.set("/a/kept", "changed");
        b.e.remove("/a/other");
        b.settle();

        b.select("/");
        b.action("znodePasteTree")->trigger();
        b.settle();
        QCOMPARE(*b.e.tree().find("/a/kept")->data, std::string("changed"));
        QVERIFY(b.e.tree().find("/a/other"));
        QVERIFY(b.find<QMessageBox>("pasteResult")->detailedText().startsWith(u"/a/kept "));
    }

    void dataRoundTripsThroughFile() {
        const test::TemporarySettings settings;
        Fixture b;
        const std::string bytes("\0\xff\r", 3);
        b.e.create("/a", bytes);
        b.e.create("/b", "text");
        b.settle();
        const QTemporaryDir folder;
        const auto name = [&folder](QWidget& d) {
            in<QLineEdit>(d, "fileNameEdit")->setText(folder.filePath(u"value.bin"_s));
            static_cast<QDialog&>(d).accept();
        };
        b.select("/a");
        b.inDialog("znodeToFile", name);
        b.select("/b");
        b.inDialog("znodeFromFile", name);
        b.action("znodeSaveAction")->trigger();
        QCOMPARE(*b.e.tree().find("/b")->data, bytes);
    }

    void editsAclAsTextAndSavesWithVersion() {
        Fixture b;
        b.e.create("/a", "x");
        b.settle();
        b.select("/a");
        b.inDialog("znodeAcl", [&b](QWidget& d) {
            auto* save = in<QPushButton>(d, "aclSave");
            QVERIFY(!save->isEnabled());
            QTest::keyClick(d.focusWidget(), Qt::Key_Backspace);
            QVERIFY(save->isEnabled());
            QCOMPARE(save->toolTip(), u"client you: setacl /a world:anyone:cdrw 0"_s);
            auto* password = in<QLineEdit>(d, "aclPassword");
            QTest::keyClicks(in<QLineEdit>(d, "aclUser"), u"ada"_s);
            QTest::keyClicks(password, u"secret"_s);
            QVERIFY(password->displayText() != u"secret"_s);
            QTest::keyClick(password, Qt::Key_Return);
            QCOMPARE(b.last(), u"client you: auth digest \"ada:secret\""_s);
            QVERIFY(password->text().isEmpty());
            QTest::mouseClick(save, Qt::LeftButton);
        });
        QCOMPARE(b.last(), u"client you: setacl /a world:anyone:cdrw 0"_s);
    }

    void namesInvalidAclEntryAndKeepsText() {
        Fixture b;
        b.settle();
        b.select("/");
        b.inDialog("znodeAcl", [](QWidget& d) {
            for (const QString& entry :
                 {u"world:anyone"_s, u"world:anyone:rx"_s, u"world:all:r"_s, u"ip::r"_s, u"digest:bob:pw:r"_s}) {
                const QString text = u"world:anyone:a,%1\nauth::r"_s.arg(entry);
                typeAcl(d, text);
                QVERIFY2(in<QLabel>(d, "aclHint")->text().contains(u"\"%1\""_s.arg(entry)), qPrintable(entry));
                QVERIFY(!in<QPushButton>(d, "aclSave")->isEnabled());
                QCOMPARE(in<QPlainTextEdit>(d, "aclText")->toPlainText(), text);
            }

            d.close();
            QVERIFY(d.isVisible());
            d.findChild<QMessageBox*>()->button(QMessageBox::Cancel)->click();

            // A server can have a plug-in for this scheme.
            typeAcl(d, u" world:anyone:ar ,\n\nwrold:anyone:r\n"_s);
            QVERIFY(in<QLabel>(d, "aclHint")->text().contains(u"\"wrold:anyone:r\""_s));
            in<QPushButton>(d, "aclSave")->click();
        });
        QCOMPARE(b.last(), u"client you: setacl / world:anyone:ra,wrold:anyone:r 0"_s);
    }

    void savesAclPasswordAsHash() {
        Fixture b;
        b.e.create("/a", "x");
        b.settle();
        b.select("/a");
        b.inDialog("znodeAcl", [](QWidget& d) {
            const auto submit = [&d](const char* button, const QString& password) {
                in<QLineEdit>(d, "aclUser")->setText(u"bob"_s);
                in<QLineEdit>(d, "aclPassword")->setText(password);
                in<QPushButton>(d, button)->click();
            };
            submit("aclAddUser", u"replaced"_s);
            submit("aclAddUser", u"pw"_s);
            submit("aclAddUser", {});

            auto* hint = in<QLabel>(d, "aclHint");
            submit("aclSignIn", u"wrong"_s);
            QVERIFY2(hint->text().contains(u"The password for bob does not match"_s), qPrintable(hint->text()));
            submit("aclSignIn", u"pw"_s);
            QVERIFY2(hint->text().contains(u"matches the ACL"_s), qPrintable(hint->text()));
            in<QPushButton>(d, "aclSave")->click();
        });
        QCOMPARE(b.last(),
                 u"client you: setacl /a world:anyone:cdrwa,digest:bob:ikIaKsbtGweaHnb/jKn7OHqbunM=:cdrwa 0"_s);
    }

    void warnsThatAuthSchemeIncludesMistypedPassword() {
        Fixture b;
        b.e.create("/a", "x");
        b.settle();
        b.select("/a");
        for (const QString& password : {u"wrong"_s, u"pw"_s}) {
            b.inDialog("znodeAcl", [&password](QWidget& d) {
                in<QLineEdit>(d, "aclUser")->setText(u"bob"_s);
                in<QLineEdit>(d, "aclPassword")->setText(password);
                in<QPushButton>(d, "aclSignIn")->click();
            });
        }
        b.inDialog("znodeAcl", [](QWidget& d) {
            typeAcl(d, u"auth::cdrwa"_s);
            QVERIFY(in<QLabel>(d, "aclHint")->text().contains(u"several passwords"_s));
            in<QPushButton>(d, "aclSave")->click();
        });
    }

    void warnsOfOpenAclAndLockout() {
        Fixture b;
        b.e.create("/a", "x");
        b.settle();
        b.select("/a");
        b.inDialog("znodeAcl", [](QWidget& d) {
            in<QLineEdit>(d, "aclUser")->setText(u"bob"_s);
            in<QLineEdit>(d, "aclPassword")->setText(u"pw"_s);
            in<QPushButton>(d, "aclAddUser")->click();
            QVERIFY(in<QLabel>(d, "aclHint")->text().contains(u"Anyone can still access"_s));
            typeAcl(d, in<QPlainTextEdit>(d, "aclText")->toPlainText().section(u'\n', 1));
            QVERIFY(in<QLabel>(d, "aclHint")->text().contains(u"You may lose access"_s));

            const QString onlyBob = in<QPlainTextEdit>(d, "aclText")->toPlainText();
            typeAcl(d, onlyBob + u",world:anyone:r"_s);
            QVERIFY(in<QLabel>(d, "aclHint")->text().contains(u"unable to change this ACL"_s));
            typeAcl(d, onlyBob);
            in<QPushButton>(d, "aclSave")->click();
            QVERIFY(d.isVisible());
            d.findChild<QMessageBox*>()->button(QMessageBox::Save)->click();
        });
        QVERIFY(b.last().startsWith(u"client you: setacl /a digest:bob:"_s));
        b.e.apply(tree::SetAclTxn{"/a", tree::makeAcl({{tree::AllPermissions, "digest", "bob:x"}}), 2});
        b.settle();
        QVERIFY(b.tree->currentIndex().data(Qt::DecorationRole).isValid());
        QCOMPARE(b.tree->currentIndex().data(Qt::ToolTipRole).toString(), u"/a  (protected)\nx"_s);
    }

    void undoShortcutsDoNotReachWindow() {
        Fixture b;
        b.settle();
        int reached = 0;
        for (const auto keys : {QKeySequence::Undo, QKeySequence::Redo})
            b.panel.addAction(QString(), keys, &b.panel, [&reached] { ++reached; });
        b.tree->setFocus();
        QTest::keyClick(b.tree, Qt::Key_Z, Qt::ControlModifier);
        QTest::keyClick(b.tree, Qt::Key_Z, Qt::ControlModifier | Qt::ShiftModifier);
        QCOMPARE(reached, 0);
        QVERIFY(b.lastNotice().contains(u"History"_s));
    }

    void deletedZnodeKeepsFocusAndTextCanBeDiscarded() {
        Fixture b;
        b.e.create("/a", "x");
        b.settle();
        b.select("/a");
        auto* text = b.find<QPlainTextEdit>("znodeData");
        text->setFocus();
        b.e.remove("/a");
        b.settle();
        QTest::keyClicks(QApplication::focusWidget(), u"my "_s);
        b.settle();
        QCOMPARE(text->toPlainText(), u"my x"_s);
        QVERIFY(text->hasFocus() && b.find<QPushButton>("znodeCreateAgain")->isVisible());
        b.find<QPushButton>("znodeDiscard")->click();
        b.panel.findChild<QMessageBox*>()->button(QMessageBox::Discard)->click();
        QCOMPARE(b.panel.unsavedChangesText(), QString());
    }

    void errorNamesMissingParent() {
        QCOMPARE(rejectionReason(createRequest("/a/b", "", CreateMode::Persistent), tree::ErrorCode::NoNode),
                 u"the parent /a does not exist"_s);
    }

    /// The first match spans two segments of the long line.
    void showsMatchInLargeValueAndFindsNext() {
        Fixture b;
        b.e.create("/a", std::string(49'997, 'x') + "needle" + std::string(5000, 'x') + "NEEDLE");
        b.settle();
        b.tree->setFocus();
        QTest::keyClick(b.tree, Qt::Key_F, Qt::ControlModifier | Qt::ShiftModifier);
        b.find<QAbstractButton>("znodeFindData")->click();
        QTest::keyClicks(QApplication::focusWidget(), u"needle"_s);
        QTRY_COMPARE(b.find<QTreeView>("znodeResults")->model()->rowCount(), 1);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Down);
        auto* text = b.find<QPlainTextEdit>("znodeData");
        text->setFocus();
        QVERIFY(text->textCursor().selectedText().startsWith(u"nee"_s));
        QVERIFY(text->textCursor().selectedText().endsWith(u"dle"_s));
        QTest::keyClick(text, Qt::Key_F, Qt::ControlModifier);
        QTest::keyClicks(QApplication::focusWidget(), u"needle"_s);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QCOMPARE(text->textCursor().selectedText(), u"NEEDLE"_s);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Escape);
        QVERIFY(text->hasFocus());
    }

    void shortPanelShowsHistoryButtonsAndWidePanelShowsNames() {
        Fixture b;
        b.e.create("/a", "x");
        b.settle();
        b.select("/a");
        b.panel.resize(360, 420);
        b.action("znodeHistoryAction")->trigger();
        auto* restore = b.find<QPushButton>("historyTake");
        QTRY_COMPARE(restore->visibleRegion().boundingRect(), restore->rect());
        b.panel.resize(1000, 600);
        b.find<QSplitter>("znodeSplitter")->setSizes({1, 1000});
        QVERIFY(b.tree->width() >= 200);
    }

    void signedInUserSurvivesNewPanelButNotSessionClose() {
        Fixture b;
        b.e.create("/a", "x");
        b.settle();
        b.select("/a");
        b.inDialog("znodeAcl", [](QWidget& d) {
            in<QLineEdit>(d, "aclUser")->setText(u"ada"_s);
            in<QLineEdit>(d, "aclPassword")->setText(u"pw"_s);
            in<QPushButton>(d, "aclSignIn")->click();
        });
        b.settle();
        const auto who = [](ZnodePanel& panel) {
            for (QAction* action : panel.findChild<QToolButton*>(u"znodeMore"_s)->menu()->actions())
                if (action->objectName() == u"znodeAcl"_s) action->trigger();
            QWidget* dialog = QApplication::activeModalWidget();
            QString out = in<QLabel>(*dialog, "aclWho")->text();
            dialog->close();
            return out;
        };
        ZnodePanel next(b.e.index, b.state, b.clients, b.e);
        next.takeUnsavedEditsFrom(b.panel);
        next.show();
        next.revealZnode("/a");
        QVERIFY2(who(next).contains(u"ada"_s), qPrintable(who(next)));
        b.e.run("client you: close");
        b.settle();
        QVERIFY2(!who(next).contains(u"ada"_s), qPrintable(who(next)));
    }

    void setsWatchAndShowsItFiring() {
        Fixture b;
        b.e.create("/a", "x");
        b.settle();
        b.select("/a");
        b.find<QToolButton>("addWatch")->menu()->actions().at(1)->trigger();
        QCOMPARE(b.last(), u"client you: get -w /a"_s);
        b.settle();
        auto* holders = b.find<QTableView>("activeWatches");
        QVERIFY(holders->isVisible());
        QVERIFY(holders->model()->index(0, ActiveWatchModel::Client).data().toString().contains(u"you"_s));
        b.e.run("client other: set /a y");
        b.settle();
        QVERIFY2(b.lastNotice().contains(u"NodeDataChanged"_s), qPrintable(b.lastNotice()));
        auto* fired = b.find<QTableView>("firedWatches");
        QCOMPARE(fired->model()->rowCount(), 1);
        fired->setCurrentIndex(fired->model()->index(0, 0));
        fired->setFocus();
        QTest::keyClick(fired, Qt::Key_Return);
        QVERIFY(b.state.selectedRecord() != 0);
    }

    void historyEntryJumpsToProposal() {
        Fixture b;
        b.e.create("/a", "one");
        b.e.set("/a", "two");
        b.settle();
        b.select("/a");
        b.action("znodeHistoryAction")->trigger();
        auto* history = b.find<QTreeView>("znodeHistory");
        QTRY_COMPARE(history->model()->rowCount(), 2);
        history->setCurrentIndex(history->model()->index(1, 0));
        QTest::mouseClick(b.find<QPushButton>("historyGo"), Qt::LeftButton);
        QCOMPARE(b.state.selectedRecord(), b.e.proposedAt(Zxid::of(Epoch{1}, 1)));
    }

    void historyRemainsWhileNodesAreDown() {
        RunFixture simulator;
        for (const char* line : {"client ada at all", "client ada: create /a one", "client ada: set /a two"})
            simulator.submit(*command::parse(line));
        simulator.pass(3000);
        simulator.submit(*command::parse("kill all"));
        simulator.pass(100);
        ZnodePanel panel(simulator.run.index, simulator.run.viewState, simulator.run.clients, simulator);
        in<QToolButton>(panel, "znodeEdit")->click();
        panel.refreshNow();
        panel.revealZnode("/a");
        panel.findChild<QAction*>(u"znodeHistoryAction"_s)->trigger();
        const QAbstractItemModel* history = in<QTreeView>(panel, "znodeHistory")->model();
        QTRY_COMPARE(history->rowCount(), 2);
        QCOMPARE(history->index(0, HistoryModel::Author).data().toString(), u"ada"_s);
    }

    void restoresEarlierVersionThroughEditor() {
        Fixture b;
        b.e.create("/a", "one");
        b.e.set("/a", "two");
        b.settle();
        b.select("/a");
        b.action("znodeHistoryAction")->trigger();
        auto* history = b.find<QTreeView>("znodeHistory");
        QTRY_COMPARE(history->model()->rowCount(), 2);
        history->setCurrentIndex(history->model()->index(1, 0));
        QTest::mouseClick(b.find<QPushButton>("historyTake"), Qt::LeftButton);
        auto* text = b.find<QPlainTextEdit>("znodeData");
        QVERIFY(text->isVisible());
        QCOMPARE(text->toPlainText(), u"one"_s);
        text->undo();
        QCOMPARE(text->toPlainText(), u"two"_s);
        text->redo();
        b.action("znodeSaveAction")->trigger();
        QCOMPARE(b.last(), u"client you: set /a \"one\" 1"_s);
    }

    void comparesEarlierVersionWithCurrent() {
        Fixture b;
        b.e.create("/a", "{\"host\":\"a\",\"port\":1}");
        b.e.set("/a", "{\"host\":\"b\",\"port\":1}");
        b.settle();
        b.select("/a");
        b.action("znodeHistoryAction")->trigger();
        auto* history = b.find<QTreeView>("znodeHistory");
        QTRY_COMPARE(history->model()->rowCount(), 2);
        history->setCurrentIndex(history->model()->index(1, 0));
        b.find<QPushButton>("historyCompare")->click();
        QVERIFY(b.find<QPlainTextEdit>("comparedLeft")->toPlainText().contains(u"\n  \"host\": \"a\",\n"_s));
        QVERIFY(b.find<QPlainTextEdit>("comparedRight")->toPlainText().contains(u"\n  \"host\": \"b\",\n"_s));
        QVERIFY(b.panel.unsavedChangesText().isEmpty());
    }

    void statLinksToHistoryAndSession() {
        Fixture b;
        b.e.run("client ada: create -e /e x");
        b.settle();
        b.select("/e");
        b.details->setCurrentIndex(1);
        QVERIFY(b.find<QLabel>("stat5")->text().endsWith(u" of client ada ends (ephemeral)"_s));
        auto* created = b.find<QLabel>("stat1");
        const Zxid czxid = b.e.tree().find("/e")->czxid;
        emit created->linkActivated(u"zxid:%1"_s.arg(QString::fromStdString(toString(czxid))));
        QTRY_COMPARE(b.state.selectedRecord(), b.e.proposedAt(czxid));
        QSignalSpy asked(&b.panel, &ZnodePanel::showSessionRequested);
        emit created->linkActivated(u"session:0x1001"_s);
        QCOMPARE(asked.size(), 1);
        QVERIFY(asked.first().first().value<SessionId>() == b.e.tree().find("/e")->owner);
    }

    void statUpdatesForZnodeFromSameTransaction() {
        Fixture b;
        b.e.run("client ada: multi create /a x; create /b longer");
        b.settle();
        b.select("/a");
        b.details->setCurrentIndex(1);
        QVERIFY(b.find<QLabel>("stat0")->text().startsWith(u"1 "_s));
        b.select("/b");
        QVERIFY2(b.find<QLabel>("stat0")->text().startsWith(u"6 "_s), qPrintable(b.find<QLabel>("stat0")->text()));
    }

    /// The history omits child changes by default. Following the pzxid link turns them on.
    void statLinksToLastChildChange() {
        Fixture b;
        b.e.create("/a", "x");
        b.e.create("/a/b", "y");
        b.e.set("/a", "z");
        b.settle();
        b.select("/a");
        b.details->setCurrentIndex(1);
        const Zxid pzxid = b.e.tree().find("/a")->pzxid;
        emit b.find<QLabel>("stat3")->linkActivated(u"zxid:%1"_s.arg(QString::fromStdString(toString(pzxid))));
        QTRY_COMPARE(b.state.selectedRecord(), b.e.proposedAt(pzxid));
    }

    void copiesPathAndDataToClipboard() {
        Fixture b;
        b.e.create("/a", "hello");
        b.settle();
        b.select("/a");
        b.action("znodeCopyPath")->trigger();
        QCOMPARE(QApplication::clipboard()->text(), u"/a"_s);
        b.action("znodeCopyData")->trigger();
        QCOMPARE(QApplication::clipboard()->text(), u"hello"_s);
    }

    void disablesWritesWithReasonWhenReadOnly() {
        Fixture b;
        b.e.create("/a", "x");
        b.settle();
        b.select("/a");
        b.panel.setReadOnly(u"You are viewing history."_s);
        for (const char* name :
             {"znodeCreate", "znodeSaveAction", "znodePasteTree", "znodeWatch", "znodeAcl", "znodeDelete"}) {
            QVERIFY2(!b.action(name)->isEnabled(), name);
            QCOMPARE(b.action(name)->toolTip(), u"You are viewing history."_s);
        }
        for (const char* name : {"znodeCopyPath", "znodeCopyData", "znodeExport", "znodeHistoryAction"})
            QVERIFY2(b.action(name)->isEnabled(), name);
        QVERIFY(!b.find<QToolButton>("addWatch")->isEnabled());
        b.panel.setReadOnly({});
        QVERIFY(b.action("znodeCreate")->isEnabled());
    }

    void noteStaysShortInHistory() {
        Fixture b;
        b.e.create("/a", "x");
        b.settle();
        b.e.index.seekToRecord(1);
        b.panel.setReadOnly(u"You are viewing history."_s);
        b.panel.refreshNow();
        QVERIFY(!b.find<QLabel>("znodePosition")->text().contains(u"history"_s));
    }

    void layoutAdaptsToWidth() {
        Fixture b;
        b.settle();
        auto* splitter = b.find<QSplitter>("znodeSplitter");
        QCOMPARE(splitter->orientation(), Qt::Vertical);
        QVERIFY2(b.panel.minimumSizeHint().width() <= 300,
                 qPrintable(QString::number(b.panel.minimumSizeHint().width())));
        b.panel.resize(1000, 600);
        QTRY_COMPARE(splitter->orientation(), Qt::Horizontal);
    }
};

QTEST_MAIN(TstZnodePanel)

}  // namespace tst_znode_panel

#include "tst_znode_panel.moc"
