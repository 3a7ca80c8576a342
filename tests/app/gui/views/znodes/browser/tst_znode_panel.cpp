// Tests the whole Znodes panel with real events, on a scripted ensemble that serves the panel's requests.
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
#include <QToolButton>
#include <QTreeView>

#include "app/gui/views/znodes/actions/sign_in_dialog.h"
#include "app/gui/views/znodes/actions/znode_actions.h"
#include "app/gui/views/znodes/browser/history_model.h"
#include "app/gui/views/znodes/browser/znode_panel.h"
#include "app/gui/views/znodes/browser/znode_tree_model.h"
#include "app/model/znodes/client_text.h"
#include "tests/support/acl_driver.h"
#include "tests/support/scripted_run.h"
#include "tests/support/temporary_settings.h"
#include "tests/support/waiting.h"
#include "tests/support/widgets.h"

namespace tst_znode_panel {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;
using test::child;
using test::click;

namespace {

ZnodePanel panelOf(test::ViewedRun& viewed) {
    return ZnodePanel(viewed.index, viewed.viewState, viewed.run.clients, viewed);
}

/// Returns an action of the panel's More menu.
QAction& menuAction(const ZnodePanel& panel, const char* name) {
    for (QAction* action : child<QToolButton>(panel, "znodeMore").menu()->actions())
        if (action->objectName() == QLatin1String(name)) return *action;
    qFatal("the menu has no action %s", name);
}

QString labelText(const QWidget& parent, const char* name) {
    return child<QLabel>(parent, name).text();
}

/// Activates a button, even if it is hidden.
void press(const QWidget& parent, const char* name) {
    child<QAbstractButton>(parent, name).click();
}

/// Selects a node in the last submenu of the button that names the shown node.
void compareWith(const ZnodePanel& panel, const QString& node) {
    QMenu& menu = *child<QToolButton>(panel, "znodeReplica").menu();
    emit menu.aboutToShow();
    for (QAction* action : menu.actions().last()->menu()->actions())
        if (action->text() == node) action->trigger();
}

void type(const QWidget& parent, const char* name, const QString& keys) {
    QTest::keyClicks(&child(parent, name), keys);
}

void addUser(const QWidget& aclDialog, const QString& user, const QString& password) {
    const QDialog& dialog = test::openAclEntryDialog(aclDialog);
    child<QLineEdit>(dialog, "aclUser").setText(user);
    test::enter(child<QLineEdit>(dialog, "aclPassword"), password);
}

void signIn(const QWidget& aclDialog, const QString& user, const QString& password) {
    press(aclDialog, "aclSignIn");
    const QDialog& dialog = *aclDialog.findChildren<SignInDialog*>().last();
    child<QLineEdit>(dialog, "signInUser").setText(user);
    test::enter(child<QLineEdit>(dialog, "signInPassword"), password);
}

/// The panel with its editor open, on an ensemble that serves its requests.
struct ShownZnodePanel : test::ScriptedRun {
    ZnodePanel panel = panelOf(*this);
    QSignalSpy notices{&panel, &ZnodePanel::statusMessage};
    QTreeView& treeView = child<QTreeView>(panel, "znodeTree");
    QPlainTextEdit& dataEdit = child<QPlainTextEdit>(panel, "znodeData");

    ShownZnodePanel() {
        press(panel, "znodeEdit");
        test::showWindow(panel, {300, 760});
    }

    /// Also refreshes the panel.
    void settle() {
        ScriptedRun::settle();
        panel.refreshNow();
    }
    void select(const std::string& path) {
        panel.revealZnode(path);
        QCOMPARE(viewState.selectedZnode().toStdString(), path);
    }
    void createAndSelect(const std::string& path, const std::string& data = {}) {
        create(path, data);
        settle();
        select(path);
    }
    void showStat() const { child<QTabWidget>(panel, "znodeDetails").setCurrentIndex(1); }
    /// Opens the history of the selected znode, and selects its second row.
    void selectOlderOfTwoVersions() const {
        trigger("znodeHistoryAction");
        auto& history = child<QTreeView>(panel, "znodeHistory");
        EVENTUALLY_COMPARE(history.model()->rowCount(), 2);
        history.setCurrentIndex(history.model()->index(1, 0));
    }

    QAction& action(const char* name) const { return menuAction(panel, name); }
    void trigger(const char* name) const { action(name).trigger(); }
    /// Triggers the action, and calls `act` with the dialog that opens.
    void inDialog(const char* name, const std::function<void(QWidget&)>& act) const {
        trigger(name);
        QWidget* dialog = QApplication::activeModalWidget();
        QVERIFY(dialog);

        act(*dialog);
        if (QApplication::activeModalWidget() == dialog) dialog->close();
    }

    QString lastCommand() const { return submitted.value(submitted.size() - 1); }
    QString lastNotice() const { return notices.isEmpty() ? QString() : notices.last().first().toString(); }
};

}  // namespace

class TestZnodePanel : public QObject {
    Q_OBJECT

private slots:
    void showsEarlierStateWhenCreatedLate() {
        ShownZnodePanel znodes;
        znodes.execute("client ada: create /a x");
        znodes.execute("client ada: get -w /a");
        znodes.settle();
        const auto holders = [](ZnodePanel& panel) {
            panel.revealZnode("/a");
            panel.refreshNow();
            return child<QTableView>(panel, "watchList").model()->index(0, WatchModel::Client).data().toString();
        };
        ZnodePanel late = panelOf(znodes);
        QVERIFY(holders(late).contains(u"ada"_s));
        QCOMPARE(holders(late), holders(znodes.panel));
    }

    void createsChildAndSelectsIt() {
        ShownZnodePanel znodes;
        znodes.createAndSelect("/a", "x");

        znodes.inDialog("znodeCreate", [](QWidget& dialog) {
            type(dialog, "newZnodeName", u"kid"_s);
            type(dialog, "newZnodeData", u"00 ff"_s);
            click(child<QAbstractButton>(dialog, "newZnodeHex"), QPoint(5, 8));
            QTest::keyClick(&child<QLineEdit>(dialog, "newZnodeName"), Qt::Key_Return);
        });
        QCOMPARE(znodes.submitted.first(), u"client you at all"_s);
        QCOMPARE(znodes.lastCommand(), u"client you: create /a/kid \"\\x00\\xff\""_s);

        znodes.settle();
        QCOMPARE(znodes.viewState.selectedZnode(), u"/a/kid"_s);
    }

    void rejectedCreateReopensDialogWithInput() {
        ShownZnodePanel znodes;
        znodes.createAndSelect("/a");

        znodes.inDialog("znodeCreate", [&](QWidget& dialog) {
            type(dialog, "newZnodeName", u"x"_s);
            type(dialog, "newZnodeData", u"long text"_s);
            znodes.create("/a/x");  // another client creates it first
            QTest::keyClick(&child<QLineEdit>(dialog, "newZnodeName"), Qt::Key_Return);
        });
        znodes.settle();
        EVENTUALLY_VERIFY(QApplication::activeModalWidget());
        QWidget* again = QApplication::activeModalWidget();
        QCOMPARE(child<QPlainTextEdit>(*again, "newZnodeData").toPlainText(), u"long text"_s);
        QVERIFY(labelText(*again, "newZnodeHint").contains(u"already"_s));

        again->close();
        auto* question = qobject_cast<QMessageBox*>(QApplication::activeModalWidget());
        QVERIFY(question);
        QVERIFY(again->isVisible());  // a keystroke must not discard the input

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
        ShownZnodePanel znodes;
        znodes.createAndSelect("/a");
        znodes.inDialog("znodeCreate", [&](QWidget& dialog) {
            type(dialog, "newZnodeName", u"x"_s);
            if (isRefused) znodes.create("/a/x");
            QTest::keyClick(&child<QLineEdit>(dialog, "newZnodeName"), Qt::Key_Return);
        });
        QCOMPARE(znodes.panel.unsavedChangesText(), u"/a/x"_s);
        QTest::keyClicks(&znodes.dataEdit, u"the quick"_s);
        znodes.settle();
        QCoreApplication::processEvents();
        QCOMPARE(znodes.viewState.selectedZnode(), u"/a"_s);
        QVERIFY(!QApplication::activeModalWidget());
        QCOMPARE(znodes.panel.unsavedChangesText(), isRefused ? u"/a, /a/x"_s : u"/a"_s);
        if (!isRefused) return;

        emit child<QLabel>(znodes.panel, "znodeUnsaved").linkActivated(u"/a/x"_s);
        QWidget* again = QApplication::activeModalWidget();
        QVERIFY(again);
        child<QLineEdit>(*again, "newZnodeName").setFocus();
        type(*again, "newZnodeName", u"2\r"_s);
        znodes.settle();
        QVERIFY(znodes.tree().find("/a/x2"));
        QCOMPARE(znodes.panel.unsavedChangesText(), u"/a"_s);
    }

    void rejectedAclReopensDialogAndShowsCurrentAcl() {
        ShownZnodePanel znodes;
        znodes.createAndSelect("/a");

        znodes.inDialog("znodeAcl", [&](QWidget& dialog) {
            test::replaceAcl(dialog, u"world:anyone:cdra"_s);
            znodes.apply(tree::SetAclTxn{"/a", tree::makeAcl({{17, "world", "anyone"}}), 1});
            press(dialog, "aclSave");
        });
        znodes.settle();
        EVENTUALLY_VERIFY(QApplication::activeModalWidget());
        QWidget& again = *QApplication::activeModalWidget();
        QVERIFY(labelText(again, "dialogError").endsWith(u"world:anyone:ra"_s));

        QTest::keyClick(again.focusWidget(), Qt::Key_Return);  // a keystroke intended for the earlier dialog
        QVERIFY(again.isVisible());
        press(again, "aclSave");
        QCOMPARE(znodes.lastCommand(), u"client you: setacl /a world:anyone:cdra 1"_s);

        znodes.settle();
        QCOMPARE(znodes.panel.unsavedChangesText(), QString());
    }

    void pendingAclIsListedAsBeingSaved() {
        ShownZnodePanel znodes;
        znodes.createAndSelect("/a");

        znodes.inDialog("znodeAcl", [&](QWidget& dialog) {
            test::replaceAcl(dialog, u"world:anyone:cdra"_s);
            znodes.apply(tree::SetAclTxn{"/a", tree::openAcl(), 1});  // Another client is faster.
            press(dialog, "aclSave");
        });
        QVERIFY(labelText(znodes.panel, "znodeUnsaved").startsWith(u"Saving: "));

        znodes.settle();
        QVERIFY(labelText(znodes.panel, "znodeUnsaved").startsWith(u"Not saved: "));
    }

    void unansweredCreateIsNeverListedAsNotSaved() {
        ShownZnodePanel znodes;
        znodes.createAndSelect("/a");
        znodes.responds = false;

        znodes.inDialog("znodeCreate", [](QWidget& dialog) {
            type(dialog, "newZnodeName", u"b"_s);
            static_cast<QDialog&>(dialog).accept();
        });
        znodes.settle();
        QVERIFY(labelText(znodes.panel, "znodeUnsaved").startsWith(u"Saving: "));

        znodes.disconnect("you");
        znodes.settle();
        QVERIFY(labelText(znodes.panel, "znodeUnsaved").startsWith(u"Outcome unknown: "));
        QVERIFY(labelText(znodes.panel, "newZnodeHint").contains(u"May not have been created"));
    }

    void unansweredSaveIsNeverListedAsNotSaved() {
        ShownZnodePanel znodes;
        znodes.create("/b");
        znodes.createAndSelect("/a", "old");
        znodes.responds = false;

        type(znodes.panel, "znodeData", u"my "_s);
        press(znodes.panel, "znodeSave");
        znodes.select("/b");
        znodes.settle();
        QVERIFY(labelText(znodes.panel, "znodeUnsaved").startsWith(u"Saving: "));

        znodes.disconnect("you");
        znodes.settle();
        QVERIFY(labelText(znodes.panel, "znodeUnsaved").startsWith(u"Outcome unknown: "));

        znodes.select("/a");
        QVERIFY(labelText(znodes.panel, "znodeNotice").contains(u"may or may not"));

        // The write turns out to be applied, after the user has typed more. No other client was involved.
        type(znodes.panel, "znodeData", u"new "_s);
        znodes.set("/a", "my old");
        znodes.settle();
        QVERIFY(labelText(znodes.panel, "znodeNotice").startsWith(u"Saved as version 1."));
    }

    void editDataFocusesEditor() {
        ShownZnodePanel znodes;
        znodes.createAndSelect("/a", "x");
        press(znodes.panel, "znodeEdit");
        znodes.treeView.setFocus();

        znodes.trigger("znodeEditAction");
        QVERIFY(znodes.dataEdit.hasFocus());
    }

    void aclIsNotAppliedToRecreatedZnode() {
        ShownZnodePanel znodes;
        znodes.createAndSelect("/a");

        znodes.inDialog("znodeAcl", [&](QWidget& dialog) {
            test::replaceAcl(dialog, u"world:anyone:cdra"_s);
            znodes.remove("/a");
            znodes.create("/a");
            znodes.settle();
            press(dialog, "aclSave");
        });
        QVERIFY(znodes.submitted.filter(u"setacl"_s).isEmpty());
        QVERIFY(labelText(znodes.panel, "dialogError").contains(u"recreated"_s));
    }

    void recreatesZnodeWithLastAcl() {
        ShownZnodePanel znodes;
        znodes.createAndSelect("/a");
        QTest::keyClicks(&znodes.dataEdit, u"secret"_s);
        znodes.apply(tree::SetAclTxn{"/a", tree::makeAcl({{31, "ip", "127.0.0.1"}}), 1});
        znodes.settle();
        znodes.remove("/a");
        znodes.settle();
        press(znodes.panel, "znodeCreateAgain");
        QVERIFY2(znodes.lastCommand().contains(u"ip:127.0.0.1:cdrwa"_s), qPrintable(znodes.lastCommand()));
    }

    void recreateWarnsOfInvalidJsonAndDiscardHasNoShortcut() {
        ShownZnodePanel znodes;
        znodes.createAndSelect("/a", "{}");

        QTest::keyClicks(&znodes.dataEdit, u"oops"_s);
        znodes.remove("/a");
        znodes.settle();
        press(znodes.panel, "znodeCreateAgain");
        QVERIFY(znodes.submitted.filter(u"create"_s).isEmpty());
        QVERIFY(child<QPushButton>(znodes.panel, "znodeCreateAgain").isVisible());

        press(znodes.panel, "znodeDiscard");
        for (const QAbstractButton* button : child<QMessageBox>(znodes.panel).buttons())
            QVERIFY(button->shortcut().isEmpty());
    }

    void matchInLargeCollapsedParentStaysVisible() {
        ShownZnodePanel znodes;
        const auto path = [](int number) { return "/queue/item-" + std::to_string(100'000 + number); };
        znodes.create("/queue");
        for (int i = 0; i < 12'000; ++i)
            znodes.create(path(i));
        znodes.settle();
        znodes.trigger("znodeSearchAll");
        auto& query = child<QLineEdit>(znodes.panel, "znodeFind");
        QTest::keyClicks(&query, u"111000"_s);
        EVENTUALLY_VERIFY(labelText(znodes.panel, "znodeFindState").endsWith(u"searched."_s));

        QTest::keyClick(&query, Qt::Key_Return);
        press(znodes.panel, "znodeFindStop");
        EVENTUALLY_VERIFY(!static_cast<const ZnodeTreeModel*>(znodes.treeView.model())->isLoadingPages());

        QCoreApplication::processEvents();
        QCOMPARE(znodes.treeView.currentIndex().data().toString(), u"item-111000"_s);
        QVERIFY(
            znodes.treeView.viewport()->rect().intersects(znodes.treeView.visualRect(znodes.treeView.currentIndex())));
    }

    void appliesAclRecursivelyOnRequest() {
        ShownZnodePanel znodes;
        for (const char* path : {"/a", "/a/b", "/a/b/c", "/a-b"})
            znodes.create(path);
        znodes.settle();
        znodes.select("/a");

        znodes.inDialog("znodeAcl", [](QWidget& dialog) {
            test::replaceAcl(dialog, u"world:anyone:cdra"_s);
            press(dialog, "aclBelow");
            press(dialog, "aclSave");
            const auto* question = dialog.findChild<QMessageBox*>();
            QVERIFY(question);
            QVERIFY(question->text().contains(u"ACL of 2 descendant"_s));
            question->button(QMessageBox::Save)->click();
        });
        znodes.flush();
        QVERIFY(znodes.panel.unsavedChangesText().contains(u"the rest of"_s));

        znodes.settle();
        const auto set = [](const QString& path) { return u"client you: setacl %1 world:anyone:cdra 0"_s.arg(path); };
        QCOMPARE(znodes.submitted.filter(u"setacl"_s), (QStringList{set(u"/a"_s), set(u"/a/b/c"_s), set(u"/a/b"_s)}));
    }

    void visibleRowsStayWhenQueueHeadIsDeleted() {
        ShownZnodePanel znodes;
        const auto path = [](int number) { return "/item-" + std::to_string(1000 + number); };
        for (int i = 0; i < 300; ++i)
            znodes.create(path(i));
        znodes.settle();
        znodes.select(path(150));

        const QRect before = znodes.treeView.visualRect(znodes.treeView.currentIndex());
        for (int i = 0; i < 40; ++i)
            znodes.remove(path(i));
        znodes.settle();
        QCoreApplication::processEvents();
        QCOMPARE(znodes.treeView.visualRect(znodes.treeView.currentIndex()), before);
    }

    void selectAllIsLimited() {
        ShownZnodePanel znodes;
        for (const int count : {500, 1500}) {
            for (int i = count == 500 ? 0 : 500; i < count; ++i)
                znodes.create("/" + std::to_string(i));
            znodes.settle();
            znodes.treeView.clearSelection();
            znodes.treeView.selectAll();
            QCOMPARE(znodes.treeView.selectionModel()->selectedRows().size(), count == 500 ? 502 : 0);
            QCOMPARE(znodes.lastNotice().startsWith(u"You can select at most"_s), count > 500);
        }
    }

    void menuActionRevealsHiddenPanel() {
        ShownZnodePanel znodes;
        znodes.settle();
        znodes.panel.hide();
        connect(&znodes.panel, &ZnodePanel::showRequested, &znodes.panel, &QWidget::show);
        znodes.trigger("znodeSearchAll");
        QVERIFY(child<QLineEdit>(znodes.panel, "znodeFind").isVisible());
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
        ShownZnodePanel znodes;
        znodes.settle();
        znodes.select("/");

        znodes.inDialog("znodeCreate", [row](QWidget& dialog) {
            child<QComboBox>(dialog, "newZnodeMode").setCurrentIndex(row);
            test::enter(child<QLineEdit>(dialog, "newZnodeName"), u"n"_s);
        });
        QVERIFY2(znodes.lastCommand().startsWith(u"client you: create %1/n"_s.arg(flags)),
                 qPrintable(znodes.lastCommand()));
    }

    /// Servers that ran in the background replay their whole trace when the GUI reattaches.
    void replayedResponsesProduceNoNotices() {
        ShownZnodePanel znodes;
        znodes.create("/a", "old");
        znodes.execute("client you: get -w /a");
        znodes.execute("client you: set /a mine 7");
        znodes.execute("client you: set /a mine 0");
        znodes.settle();
        QCOMPARE(znodes.lastNotice(), QString());
    }

    void savesThroughEnsembleAndReportsRejection() {
        ShownZnodePanel znodes;
        znodes.createAndSelect("/a", "old");

        znodes.dataEdit.setFocus();
        QTest::keyClicks(&znodes.dataEdit, u"my "_s);
        znodes.set("/a", "theirs");  // the panel has not received this write yet
        click(child<QPushButton>(znodes.panel, "znodeSave"));
        QCOMPARE(znodes.lastCommand(), u"client you: set /a \"my old\" 0"_s);

        znodes.settle();
        QCOMPARE(znodes.lastNotice(), u"/a was not saved: another client has modified the znode."_s);
        QCOMPARE(znodes.dataEdit.toPlainText(), u"my old"_s);
        QVERIFY(child<QPushButton>(znodes.panel, "znodeOverwrite").isVisible());
    }

    void saveRejectedAfterNavigationKeepsText() {
        ShownZnodePanel znodes;
        znodes.create("/a", "old");
        znodes.create("/b", "words");
        znodes.settle();
        znodes.select("/a");

        QTest::keyClicks(&znodes.dataEdit, u"my "_s);
        znodes.set("/a", "theirs");  // the panel has not received this write yet
        click(child<QPushButton>(znodes.panel, "znodeSave"));
        znodes.select("/b");
        znodes.settle();
        znodes.select("/a");
        QCOMPARE(znodes.dataEdit.toPlainText(), u"my old"_s);
        QVERIFY(child<QPushButton>(znodes.panel, "znodeOverwrite").isVisible());
    }

    void treeOfNextLeaderDoesNotReplaceUnsavedText() {
        test::SimulatedRun ensemble;
        ensemble.execute("client ada at all");
        ensemble.execute("client ada: create /a \"old\"");
        ensemble.pass(3s);
        ZnodePanel panel = panelOf(ensemble);
        press(panel, "znodeEdit");
        panel.revealZnode("/a");
        type(panel, "znodeData", u"my "_s);
        ensemble.execute("kill all");
        ensemble.pass(100ms);
        panel.refreshNow();
        QCOMPARE(child(panel, "znodeReplica").toolTip(), u"No leader. Showing the last state of node 1."_s);

        auto& path = child<QLineEdit>(panel, "znodePath");
        path.setText(u"/a"_s);
        QTest::keyClick(&path, Qt::Key_Return);
        const auto& text = child<QPlainTextEdit>(panel, "znodeData");
        QCOMPARE(text.toPlainText(), u"my old"_s);

        ensemble.execute("restart all");
        ensemble.pass(5s);
        panel.refreshNow();
        QCOMPARE(text.toPlainText(), u"my old"_s);
        QVERIFY(child<QPushButton>(panel, "znodeSave").isEnabled());
    }

    void doesNotRestartRunningGuiClient() {
        ShownZnodePanel znodes;
        znodes.create("/a", "x");
        znodes.execute("client you at all");
        znodes.settle();
        znodes.select("/a");
        child<QToolButton>(znodes.panel, "addWatch").menu()->actions().at(1)->trigger();
        QCOMPARE(znodes.lastCommand(), u"client you: get -w /a"_s);
        QVERIFY(!znodes.submitted.contains(u"client you at all"_s));
    }

    void comparisonCountsAndNavigatesDifferences() {
        ShownZnodePanel znodes;
        znodes.create("/same");
        znodes.followed = false;
        znodes.create("/deep");
        znodes.create("/deep/er");
        znodes.settle();
        auto& count = child<QLabel>(znodes.panel, "znodeDifferences");
        QVERIFY(!count.isVisible());

        compareWith(znodes.panel, u"Node 2 (follower)"_s);
        QVERIFY(count.isVisible());
        QCOMPARE(count.text(), u"2 difference(s) from node 2"_s);

        znodes.treeView.setFocus();
        QTest::keyClick(&znodes.treeView, Qt::Key_F8);
        QCOMPARE(znodes.viewState.selectedZnode(), u"/deep"_s);

        click(child<QToolButton>(znodes.panel, "znodeNextDifference"));
        QCOMPARE(znodes.viewState.selectedZnode(), u"/deep/er"_s);
        QVERIFY2(count.text().contains(u"2 of 2"_s), qPrintable(count.text()));

        QTest::keyClick(&znodes.treeView, Qt::Key_F8, Qt::ShiftModifier);
        QCOMPARE(znodes.viewState.selectedZnode(), u"/deep"_s);

        press(znodes.panel, "znodeStopComparing");
        QVERIFY(!count.isVisible());
    }

    void comparesWithLastStateOfCrashedNode() {
        test::SimulatedRun ensemble;
        for (const char* line :
             {"client ada at 1", "client ada: create /before", "kill 2", "client ada: create /after"}) {
            ensemble.execute(line);
            ensemble.pass(3s);
        }

        ZnodePanel panel = panelOf(ensemble);
        panel.refreshNow();
        compareWith(panel, u"Node 2 (down)"_s);
        QCOMPARE(labelText(panel, "znodeDifferences"), u"1 difference(s) from node 2"_s);
    }

    void enterShowsDataOfTwoNodesSideBySide() {
        ShownZnodePanel znodes;
        znodes.create("/a", "old");
        znodes.followed = false;
        znodes.set("/a", "new");
        znodes.settle();
        compareWith(znodes.panel, u"Node 2 (follower)"_s);
        znodes.select("/a");

        QTest::keyClick(&znodes.treeView, Qt::Key_Return);
        QCOMPARE(child<QPlainTextEdit>(znodes.panel, "comparedLeft").toPlainText(), u"old"_s);
        QCOMPARE(child<QPlainTextEdit>(znodes.panel, "comparedRight").toPlainText(), u"new"_s);
    }

    void filterSearchAndPathHaveShortcuts() {
        ShownZnodePanel znodes;
        for (const char* path : {"/apple", "/apple/needle", "/banana"})
            znodes.create(path, "x");
        znodes.settle();
        znodes.select("/banana");

        znodes.treeView.setFocus();
        QTest::keyClick(&znodes.treeView, Qt::Key_F, Qt::ControlModifier);
        auto& find = child<QLineEdit>(znodes.panel, "znodeFind");
        QCOMPARE(QApplication::focusWidget(), &find);

        QTest::keyClicks(&find, u"app"_s);
        QCOMPARE(znodes.treeView.model()->rowCount(znodes.treeView.model()->index(0, 0)), 1);
        QTest::keyClick(&find, Qt::Key_Escape);
        QCOMPARE(znodes.treeView.model()->rowCount(znodes.treeView.model()->index(0, 0)), 3);

        znodes.select("/");
        QTest::keyClick(&znodes.treeView, Qt::Key_F, Qt::ControlModifier | Qt::ShiftModifier);
        QTest::keyClicks(&find, u"needle"_s);
        auto& results = child<QTreeView>(znodes.panel, "znodeResults");
        EVENTUALLY_COMPARE(results.model()->rowCount(), 1);

        const QRect row = results.visualRect(results.model()->index(0, 0));
        click(*results.viewport(), row.center());
        QCOMPARE(znodes.viewState.selectedZnode(), u"/apple/needle"_s);
        QVERIFY(results.isVisible());  // the list stays, and the znode is shown beside it

        QTest::keyClick(&find, Qt::Key_Return);
        QTest::keyClick(&results, Qt::Key_Return);
        QCOMPARE(znodes.viewState.selectedZnode(), u"/apple/needle"_s);

        QTest::keyClick(&znodes.treeView, Qt::Key_L, Qt::ControlModifier);
        auto& path = child<QLineEdit>(znodes.panel, "znodePath");
        QCOMPARE(QApplication::focusWidget(), &path);

        QTest::keyClicks(&path, u"/banana"_s);
        QTest::keyClick(&path, Qt::Key_Return);
        QCOMPARE(znodes.viewState.selectedZnode(), u"/banana"_s);
        QCOMPARE(QApplication::focusWidget(), &znodes.treeView);
    }

    void deleteInResultsTargetsSelectedMatch() {
        ShownZnodePanel znodes;
        for (const char* path : {"/needle1", "/needle2", "/other"})
            znodes.create(path);
        znodes.settle();
        znodes.select("/other");

        znodes.treeView.setFocus();
        QTest::keyClick(&znodes.treeView, Qt::Key_F, Qt::ControlModifier | Qt::ShiftModifier);
        type(znodes.panel, "znodeFind", u"needle"_s);
        auto& results = child<QTreeView>(znodes.panel, "znodeResults");
        EVENTUALLY_COMPARE(results.model()->rowCount(), 2);

        const QRect row = results.visualRect(results.model()->index(0, 0));
        click(*results.viewport(), row.center());
        QTest::keyClick(&results, Qt::Key_Down);
        znodes.inDialog("znodeDelete", [](QWidget& dialog) {
            QVERIFY(labelText(dialog, "deleteQuestion").contains(u"/needle2"_s));
            click(child<QPushButton>(dialog, "deleteConfirm"));
        });
        znodes.settle();
        QVERIFY(znodes.tree().find("/needle1"));
        QVERIFY(!znodes.tree().find("/needle2"));
        QVERIFY(znodes.tree().find("/other"));
    }

    void recursiveDeleteConfirmsCountAndUsesOneMulti() {
        ShownZnodePanel znodes;
        znodes.create("/a");
        for (int i = 0; i < 25; ++i)
            znodes.create("/a/n" + std::to_string(i));
        znodes.settle();
        znodes.select("/a");

        znodes.inDialog("znodeDelete", [](QWidget& dialog) {
            auto& yes = child<QPushButton>(dialog, "deleteConfirm");
            auto& count = child<QLineEdit>(dialog, "deleteCount");
            QVERIFY(!yes.isEnabled());
            QTest::keyClicks(&count, u"2"_s);
            QTest::keyClick(&count, Qt::Key_Return);
            QVERIFY(dialog.isVisible());
            QTest::keyClicks(&count, u"6"_s);
            QVERIFY(yes.isEnabled());
            QTest::keyClick(&count, Qt::Key_Return);
        });
        QVERIFY(znodes.lastCommand().startsWith(u"client you: multi delete /a/n"_s));

        znodes.settle();
        QVERIFY(!znodes.tree().find("/a"));
        QVERIFY2(znodes.lastNotice().contains(u"done"_s), qPrintable(znodes.lastNotice()));
    }

    void copiesAndDeletesMultipleSelectedZnodes() {
        ShownZnodePanel znodes;
        for (const char* path : {"/a", "/b", "/b/x", "/c"})
            znodes.create(path);
        znodes.settle();
        znodes.select("/a");

        znodes.treeView.setFocus();
        QTest::keyClick(&znodes.treeView, Qt::Key_Down, Qt::ShiftModifier);
        QTest::keyClick(&znodes.treeView, Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(QGuiApplication::clipboard()->text(), u"/a\n/b"_s);

        znodes.inDialog("znodeDelete", [](QWidget& dialog) {
            QCOMPARE(labelText(dialog, "deleteQuestion"), u"Delete /a, /b and 1 descendant(s)?"_s);
            click(child<QPushButton>(dialog, "deleteConfirm"));
        });
        znodes.settle();
        QVERIFY(!znodes.tree().find("/a"));
        QVERIFY(!znodes.tree().find("/b"));
        QVERIFY(znodes.tree().find("/c"));
    }

    /// If the znode has unsaved text, the text stays visible and the selection does not move.
    void remoteDeleteSelectsParentUnlessTextIsUnsaved() {
        ShownZnodePanel znodes;
        for (const char* path : {"/p", "/p/a", "/p/b", "/p/c"})
            znodes.create(path, "x");
        znodes.settle();
        znodes.select("/p/a");

        znodes.remove("/p/a");
        znodes.settle();
        QCOMPARE(znodes.viewState.selectedZnode(), u"/p"_s);

        znodes.select("/p/b");
        QTest::keyClicks(&znodes.dataEdit, u"mine "_s);
        znodes.remove("/p/b");
        znodes.settle();
        QCOMPARE(znodes.dataEdit.toPlainText(), u"mine x"_s);
        QCOMPARE(child<QLineEdit>(znodes.panel, "znodePath").text(), u"/p/b"_s);
        QVERIFY(child<QPushButton>(znodes.panel, "znodeCreateAgain").isVisibleTo(&znodes.panel));
    }

    void longBatchShowsProgressAndCanBeStopped() {
        ShownZnodePanel znodes;
        znodes.create("/a");
        for (int i = 0; i < 1100; ++i)
            znodes.create("/a/n" + std::to_string(i));
        znodes.settle();
        znodes.select("/a");

        znodes.responds = false;
        znodes.inDialog("znodeDelete", [](QWidget& dialog) {
            type(dialog, "deleteCount", u"1101"_s);
            click(child<QPushButton>(dialog, "deleteConfirm"));
        });
        auto& stop = child<QPushButton>(znodes.panel, "runStop");
        QVERIFY(stop.isVisible());
        QVERIFY(!znodes.action("znodeDelete").isEnabled());  // only one batch of writes can run at a time

        const qsizetype sent = znodes.submitted.size();
        click(stop);
        QVERIFY(!stop.isVisible());
        QCOMPARE(znodes.submitted.size(), sent);
        QVERIFY2(znodes.lastNotice().contains(u"stopped"_s), qPrintable(znodes.lastNotice()));
        QVERIFY(znodes.action("znodeDelete").isEnabled());
    }

    void exportsSubtreeToPrivateFile() {
        ShownZnodePanel znodes;
        znodes.create("/a");
        znodes.create("/a/b", "text");
        znodes.settle();
        znodes.select("/a");

        const QTemporaryDir folder;
        const QString file = folder.filePath(u"znodes.json"_s);
        child<ZnodeActions>(znodes.panel).exportTo(file);
        QVERIFY2(znodes.lastNotice().contains(u"2 znode"_s), qPrintable(znodes.lastNotice()));
        QVERIFY(!(QFile::permissions(file) & (QFile::ReadGroup | QFile::ReadOther)));
    }

    void subtreeSizesFollowTheTree() {
        ShownZnodePanel znodes;
        znodes.create("/a", "12345");
        znodes.create("/a/b", "text");
        znodes.settle();
        znodes.select("/a");
        const auto description = [&] {
            return child<QTreeView>(znodes.panel, "znodeTree").currentIndex().data(Qt::ToolTipRole).toString();
        };

        child<QAction>(znodes.panel, "znodeSizes").trigger();
        EVENTUALLY_VERIFY(description().contains(u"1 below, 15 bytes"));
        znodes.create("/a/c");
        znodes.settle();
        EVENTUALLY_VERIFY(description().contains(u"2 below, 19 bytes"));
        child<QAction>(znodes.panel, "znodeSizes").trigger();
        QVERIFY(!description().contains(u"below"));
    }

    void pastesCopiedSubtreeOnce() {
        ShownZnodePanel znodes;
        znodes.create("/a", std::string("\0\xff", 2));
        znodes.create("/a/b", "text");
        znodes.create("/copy");
        znodes.settle();
        znodes.select("/a");
        znodes.trigger("znodeCopyTree");
        znodes.select("/copy");
        znodes.trigger("znodePasteTree");
        znodes.settle();
        QCOMPARE(*znodes.tree().find("/copy/a")->data, std::string("\0\xff", 2));
        QCOMPARE(*znodes.tree().find("/copy/a/b")->data, std::string("text"));

        znodes.select("/copy");
        znodes.trigger("znodePasteTree");
        QVERIFY2(znodes.lastNotice().startsWith(u"Nothing was pasted"_s), qPrintable(znodes.lastNotice()));
    }

    void pasteKeepsExistingZnodesAndListsDifferences() {
        ShownZnodePanel znodes;
        for (const char* path : {"/a", "/a/kept", "/a/other"})
            znodes.create(path, "copied");
        znodes.settle();
        znodes.select("/a");
        znodes.trigger("znodeCopyTree");
        znodes.set("/a/kept", "changed");
        znodes.remove("/a/other");
        znodes.settle();

        znodes.select("/");
        znodes.trigger("znodePasteTree");
        znodes.settle();
        QCOMPARE(*znodes.tree().find("/a/kept")->data, std::string("changed"));
        QVERIFY(znodes.tree().find("/a/other"));
        QVERIFY(child<QMessageBox>(znodes.panel, "pasteResult").detailedText().startsWith(u"/a/kept "));
    }

    void dataRoundTripsThroughFile() {
        const test::TemporarySettings settings;
        ShownZnodePanel znodes;
        const std::string bytes("\0\xff\r", 3);
        znodes.create("/a", bytes);
        znodes.create("/b", "text");
        znodes.settle();
        const QTemporaryDir folder;
        const auto chooseFile = [&folder](QWidget& dialog) {
            child<QLineEdit>(dialog, "fileNameEdit").setText(folder.filePath(u"value.bin"_s));
            static_cast<QDialog&>(dialog).accept();
        };
        znodes.select("/a");

        znodes.inDialog("znodeToFile", chooseFile);
        znodes.select("/b");
        znodes.inDialog("znodeFromFile", chooseFile);
        znodes.trigger("znodeSaveAction");
        QCOMPARE(*znodes.tree().find("/b")->data, bytes);
    }

    void editsPermissionAndSavesAclWithVersion() {
        ShownZnodePanel znodes;
        znodes.createAndSelect("/a", "x");

        znodes.inDialog("znodeAcl", [&](QWidget& dialog) {
            auto& save = child<QPushButton>(dialog, "aclSave");
            QVERIFY(!save.isEnabled());
            auto& table = child<QTableView>(dialog, "aclEntries");
            table.setCurrentIndex(table.model()->index(0, AclModel::Remove - 1));
            QTest::keyClick(&table, Qt::Key_Space);
            QVERIFY(save.isEnabled());
            QCOMPARE(save.toolTip(), u"client you: setacl /a world:anyone:cdrw 0"_s);
            signIn(dialog, u"ada"_s, u"secret"_s);
            QCOMPARE(znodes.lastCommand(), u"client you: auth digest \"ada:secret\""_s);
            click(save);
        });
        QCOMPARE(znodes.lastCommand(), u"client you: setacl /a world:anyone:cdrw 0"_s);
    }

    void namesInvalidAclEntryAndKeepsText() {
        ShownZnodePanel znodes;
        znodes.settle();
        znodes.select("/");
        znodes.inDialog("znodeAcl", [](QWidget& dialog) {
            for (const QString& entry : {u"world:anyone"_s, u"world:anyone:rx"_s, u"world:all:r"_s, u"ip::r"_s,
                                         u"ip:10.0.0.0/99:r"_s, u"digest:bob:pw:r"_s}) {
                const QString text = u"world:anyone:a,%1,auth::r"_s.arg(entry);
                QDialog& refused = test::addAclText(dialog, text);
                QVERIFY2(labelText(refused, "dialogError").contains(u"\"%1\""_s.arg(entry)), qPrintable(entry));
                QCOMPARE(child<QLineEdit>(refused, "aclText").text(), text);
                refused.close();
            }

            test::removeAclEntry(dialog, 0);
            QVERIFY(!child<QPushButton>(dialog, "aclSave").isEnabled());
            dialog.close();
            QVERIFY(dialog.isVisible());
            child<QMessageBox>(dialog).button(QMessageBox::Cancel)->click();

            // A server can have a plug-in for this scheme.
            test::addAclText(dialog, u" world:anyone:ar ,,wrold:anyone:r"_s);
            QVERIFY(labelText(dialog, "aclHint").contains(u"\"wrold:anyone:r\""_s));
            press(dialog, "aclSave");
        });
        QCOMPARE(znodes.lastCommand(), u"client you: setacl / world:anyone:ra,wrold:anyone:r 0"_s);
    }

    void savesAclPasswordAsHash() {
        ShownZnodePanel znodes;
        znodes.createAndSelect("/a", "x");
        znodes.inDialog("znodeAcl", [](QWidget& dialog) {
            addUser(dialog, u"bob"_s, u"replaced"_s);
            press(dialog, "aclChangePassword");
            test::enter(*dialog.findChildren<QLineEdit*>(u"aclPassword"_s).last(), u"pw"_s);

            auto& hint = child<QLabel>(dialog, "aclHint");
            signIn(dialog, u"bob"_s, u"wrong"_s);
            QVERIFY2(hint.text().contains(u"The password for bob does not match"_s), qPrintable(hint.text()));
            signIn(dialog, u"bob"_s, u"pw"_s);
            QVERIFY2(hint.text().contains(u"matches the ACL"_s), qPrintable(hint.text()));
            press(dialog, "aclSave");
        });
        QCOMPARE(znodes.lastCommand(),
                 u"client you: setacl /a world:anyone:cdrwa,digest:bob:ikIaKsbtGweaHnb/jKn7OHqbunM=:cdrwa 0"_s);
    }

    void editsOnlyTheChosenAclEntry() {
        ShownZnodePanel znodes;
        znodes.createAndSelect("/a");
        znodes.inDialog("znodeAcl", [](QWidget& dialog) {
            addUser(dialog, u"bob"_s, u"removed"_s);
            addUser(dialog, u"bob"_s, u"replaced"_s);
            press(dialog, "aclChangePassword");
            test::enter(*dialog.findChildren<QLineEdit*>(u"aclPassword"_s).last(), u"pw"_s);

            // Anyone is listed already, and keeps all permissions.
            const QDialog& entry = test::openAclEntryDialog(dialog);
            child<QComboBox>(entry, "aclKind").setCurrentText(u"Anyone (world)"_s);
            press(entry, "aclAddEntry");

            auto& table = child<QTableView>(dialog, "aclEntries");
            const QPoint remove = table.visualRect(table.model()->index(1, AclModel::Remove)).center();
            QCursor::setPos(table.viewport()->mapToGlobal(remove));
            QTest::mouseDClick(dialog.windowHandle(), Qt::LeftButton, {}, table.viewport()->mapTo(&dialog, remove));
            QCursor::setPos({});
            const QPointer clickFilter = qApp->children().last();  // It would swallow the clicks of the next test.
            EVENTUALLY_VERIFY(!clickFilter);
            press(dialog, "aclSave");
        });
        QCOMPARE(znodes.lastCommand(),
                 u"client you: setacl /a world:anyone:cdrwa,digest:bob:ikIaKsbtGweaHnb/jKn7OHqbunM=:cdrwa 0"_s);
    }

    void warnsThatAuthSchemeIncludesMistypedPassword() {
        ShownZnodePanel znodes;
        znodes.createAndSelect("/a", "x");

        for (const QString& password : {u"wrong"_s, u"pw"_s}) {
            znodes.inDialog("znodeAcl", [&password](QWidget& dialog) { signIn(dialog, u"bob"_s, password); });
        }
        znodes.inDialog("znodeAcl", [](QWidget& dialog) {
            test::replaceAcl(dialog, u"auth::cdrwa"_s);
            QVERIFY(labelText(dialog, "aclHint").contains(u"several passwords"_s));
            press(dialog, "aclSave");
        });
    }

    void warnsOfOpenAclAndLockout() {
        ShownZnodePanel znodes;
        znodes.createAndSelect("/a", "x");
        znodes.inDialog("znodeAcl", [](QWidget& dialog) {
            addUser(dialog, u"bob"_s, u"pw"_s);
            QVERIFY(labelText(dialog, "aclHint").contains(u"\"User bob\" adds nothing"_s));
            test::removeAclEntry(dialog, 0);
            QVERIFY(labelText(dialog, "aclHint").contains(u"You may lose access"_s));

            test::addAclText(dialog, u"world:anyone:r"_s);
            QVERIFY(labelText(dialog, "aclHint").contains(u"unable to change this ACL"_s));
            test::removeAclEntry(dialog, 1);
            press(dialog, "aclSave");
            QVERIFY(dialog.isVisible());
            child<QMessageBox>(dialog).button(QMessageBox::Save)->click();
        });
        QVERIFY(znodes.lastCommand().startsWith(u"client you: setacl /a digest:bob:"_s));
        znodes.apply(tree::SetAclTxn{"/a", tree::makeAcl({{tree::AllPermissions, "digest", "bob:x"}}), 2});
        znodes.settle();
        QVERIFY(znodes.treeView.currentIndex().data(Qt::DecorationRole).isValid());
        QCOMPARE(znodes.treeView.currentIndex().data(Qt::ToolTipRole).toString(), u"/a  (protected)\n\"x\""_s);
    }

    void undoShortcutsDoNotReachWindow() {
        ShownZnodePanel znodes;
        znodes.settle();
        int reached = 0;
        for (const auto keys : {QKeySequence::Undo, QKeySequence::Redo})
            znodes.panel.addAction(QString(), keys, &znodes.panel, [&reached] { ++reached; });
        znodes.treeView.setFocus();
        QTest::keyClick(&znodes.treeView, Qt::Key_Z, Qt::ControlModifier);
        QTest::keyClick(&znodes.treeView, Qt::Key_Z, Qt::ControlModifier | Qt::ShiftModifier);
        QCOMPARE(reached, 0);
        QVERIFY(znodes.lastNotice().contains(u"History"_s));
    }

    void deletedZnodeKeepsFocusAndTextCanBeDiscarded() {
        ShownZnodePanel znodes;
        znodes.createAndSelect("/a", "x");

        znodes.dataEdit.setFocus();
        znodes.remove("/a");
        znodes.settle();
        QTest::keyClicks(QApplication::focusWidget(), u"my "_s);
        znodes.settle();
        QCOMPARE(znodes.dataEdit.toPlainText(), u"my x"_s);
        QVERIFY(znodes.dataEdit.hasFocus());
        QVERIFY(child<QPushButton>(znodes.panel, "znodeCreateAgain").isVisible());

        press(znodes.panel, "znodeDiscard");
        child<QMessageBox>(znodes.panel).button(QMessageBox::Discard)->click();
        QCOMPARE(znodes.panel.unsavedChangesText(), QString());
    }

    void errorNamesMissingParent() {
        QCOMPARE(rejectionReason(createRequest("/a/b", "", CreateMode::Persistent), tree::ErrorCode::NoNode),
                 u"the parent /a does not exist"_s);
    }

    /// The first match spans two segments of the long line.
    void showsMatchInLargeValueAndFindsNext() {
        ShownZnodePanel znodes;
        znodes.create("/a", std::string(49'997, 'x') + "needle" + std::string(5000, 'x') + "NEEDLE");
        znodes.settle();
        znodes.treeView.setFocus();
        QTest::keyClick(&znodes.treeView, Qt::Key_F, Qt::ControlModifier | Qt::ShiftModifier);
        press(znodes.panel, "znodeFindData");
        QTest::keyClicks(QApplication::focusWidget(), u"needle"_s);
        EVENTUALLY_COMPARE(child<QTreeView>(znodes.panel, "znodeResults").model()->rowCount(), 1);

        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Down);
        znodes.dataEdit.setFocus();
        QVERIFY(znodes.dataEdit.textCursor().selectedText().startsWith(u"nee"_s));
        QVERIFY(znodes.dataEdit.textCursor().selectedText().endsWith(u"dle"_s));

        QTest::keyClick(&znodes.dataEdit, Qt::Key_F, Qt::ControlModifier);
        QTest::keyClicks(QApplication::focusWidget(), u"needle"_s);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QCOMPARE(znodes.dataEdit.textCursor().selectedText(), u"NEEDLE"_s);

        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Escape);
        QVERIFY(znodes.dataEdit.hasFocus());
    }

    void shortPanelShowsHistoryButtonsAndWidePanelShowsNames() {
        ShownZnodePanel znodes;
        znodes.createAndSelect("/a", "x");
        znodes.panel.resize(360, 420);
        znodes.trigger("znodeHistoryAction");
        auto& restore = child<QPushButton>(znodes.panel, "historyTake");
        EVENTUALLY_COMPARE(restore.visibleRegion().boundingRect(), restore.rect());
        znodes.panel.resize(1000, 600);
        child<QSplitter>(znodes.panel, "znodeSplitter").setSizes({1, 1000});
        QVERIFY(znodes.treeView.width() >= 200);
    }

    void signedInUserLastsUntilSessionCloses() {
        ShownZnodePanel znodes;
        znodes.createAndSelect("/a", "x");

        znodes.inDialog("znodeAcl", [](QWidget& dialog) { signIn(dialog, u"ada"_s, u"pw"_s); });
        znodes.settle();
        const auto signedInUser = [](ZnodePanel& panel) {
            menuAction(panel, "znodeAcl").trigger();
            QWidget* dialog = QApplication::activeModalWidget();
            QString out = labelText(*dialog, "aclWho");
            dialog->close();
            return out;
        };
        QVERIFY2(signedInUser(znodes.panel).contains(u"ada"_s), qPrintable(signedInUser(znodes.panel)));

        znodes.execute("client you: close");
        znodes.settle();
        QVERIFY2(!signedInUser(znodes.panel).contains(u"ada"_s), qPrintable(signedInUser(znodes.panel)));
    }

    void watchesLastWrittenZnodeUnlessAnotherIsSelected() {
        ShownZnodePanel znodes;
        znodes.create("/a", "x");
        znodes.create("/hello", "x");
        znodes.settle();
        QAction& dataWatch = *child<QToolButton>(znodes.panel, "addWatch").menu()->actions().at(1);
        dataWatch.trigger();
        QCOMPARE(znodes.lastCommand(), u"client you: get -w /hello"_s);

        znodes.select("/a");
        dataWatch.trigger();
        QCOMPARE(znodes.lastCommand(), u"client you: get -w /a"_s);
    }

    void setsWatchAndShowsItFiring() {
        ShownZnodePanel znodes;
        znodes.createAndSelect("/a", "x");

        child<QToolButton>(znodes.panel, "addWatch").menu()->actions().at(1)->trigger();
        QCOMPARE(znodes.lastCommand(), u"client you: get -w /a"_s);
        znodes.settle();
        auto& holders = child<QTableView>(znodes.panel, "watchList");
        QVERIFY(holders.isVisible());
        QVERIFY(holders.model()->index(0, WatchModel::Client).data().toString().contains(u"you"_s));

        znodes.execute("client other: set /a y");
        znodes.settle();
        QVERIFY2(znodes.lastNotice().contains(u"NodeDataChanged"_s), qPrintable(znodes.lastNotice()));
        QCOMPARE(holders.model()->rowCount(), 1);
        QVERIFY(holders.model()->index(0, WatchModel::Status).data().toString().startsWith(u"fired"));

        holders.setCurrentIndex(holders.model()->index(0, 0));
        holders.setFocus();
        QTest::keyClick(&holders, Qt::Key_Return);
        QVERIFY(trace::as<trace::WatchFired>(znodes.index.records().at(znodes.viewState.selectedRecord())));
    }

    void historyEntryJumpsToProposal() {
        ShownZnodePanel znodes;
        znodes.create("/a", "one");
        znodes.set("/a", "two");
        znodes.settle();
        znodes.select("/a");
        znodes.selectOlderOfTwoVersions();
        click(child<QPushButton>(znodes.panel, "historyGo"));
        QCOMPARE(znodes.viewState.selectedRecord(), znodes.proposedAt(Zxid::of(Epoch{1}, 1)));
    }

    void historyRemainsWhileNodesAreDown() {
        test::SimulatedRun ensemble;
        for (const char* line : {"client ada at all", "client ada: create /a one", "client ada: set /a two"})
            ensemble.execute(line);
        ensemble.pass(3s);
        ensemble.execute("kill all");
        ensemble.pass(100ms);
        ZnodePanel panel = panelOf(ensemble);
        press(panel, "znodeEdit");
        panel.refreshNow();
        panel.revealZnode("/a");
        child<QAction>(panel, "znodeHistoryAction").trigger();
        const QAbstractItemModel* history = child<QTreeView>(panel, "znodeHistory").model();
        EVENTUALLY_COMPARE(history->rowCount(), 2);
        QCOMPARE(history->index(0, HistoryModel::Author).data().toString(), u"ada"_s);
    }

    void restoresEarlierVersionThroughEditor() {
        ShownZnodePanel znodes;
        znodes.create("/a", "one");
        znodes.set("/a", "two");
        znodes.settle();
        znodes.select("/a");

        znodes.selectOlderOfTwoVersions();
        click(child<QPushButton>(znodes.panel, "historyTake"));
        QVERIFY(znodes.dataEdit.isVisible());
        QCOMPARE(znodes.dataEdit.toPlainText(), u"one"_s);

        znodes.dataEdit.undo();
        QCOMPARE(znodes.dataEdit.toPlainText(), u"two"_s);
        znodes.dataEdit.redo();
        znodes.trigger("znodeSaveAction");
        QCOMPARE(znodes.lastCommand(), u"client you: set /a \"one\" 1"_s);
    }

    void comparesEarlierVersionWithCurrent() {
        ShownZnodePanel znodes;
        znodes.create("/a", "{\"host\":\"a\",\"port\":1}");
        znodes.set("/a", "{\"host\":\"b\",\"port\":1}");
        znodes.settle();
        znodes.select("/a");

        znodes.selectOlderOfTwoVersions();
        press(znodes.panel, "historyCompare");
        QVERIFY(
            child<QPlainTextEdit>(znodes.panel, "comparedLeft").toPlainText().contains(u"\n  \"host\": \"a\",\n"_s));
        QVERIFY(
            child<QPlainTextEdit>(znodes.panel, "comparedRight").toPlainText().contains(u"\n  \"host\": \"b\",\n"_s));
        QVERIFY(znodes.panel.unsavedChangesText().isEmpty());
    }

    void statLinksToHistoryAndSession() {
        ShownZnodePanel znodes;
        znodes.execute("client ada: create -e /e x");
        znodes.settle();
        znodes.select("/e");

        znodes.showStat();
        QVERIFY(labelText(znodes.panel, "stat5").endsWith(u" of client ada ends (ephemeral)"_s));
        auto& created = child<QLabel>(znodes.panel, "stat1");
        const Zxid czxid = znodes.tree().find("/e")->czxid;
        emit created.linkActivated(u"zxid:%1"_s.arg(QString::fromStdString(toString(czxid))));
        EVENTUALLY_COMPARE(znodes.viewState.selectedRecord(), znodes.proposedAt(czxid));

        QSignalSpy asked(&znodes.panel, &ZnodePanel::showSessionRequested);
        emit created.linkActivated(u"session:0x1001"_s);
        QCOMPARE(asked.size(), 1);
        QVERIFY(asked.first().first().value<SessionId>() == znodes.tree().find("/e")->owner);
    }

    void statUpdatesForZnodeFromSameTransaction() {
        ShownZnodePanel znodes;
        znodes.execute("client ada: multi create /a x; create /b longer");
        znodes.settle();
        znodes.select("/a");
        znodes.showStat();
        QVERIFY(labelText(znodes.panel, "stat0").startsWith(u"1 "_s));
        znodes.select("/b");
        QVERIFY2(labelText(znodes.panel, "stat0").startsWith(u"6 "_s), qPrintable(labelText(znodes.panel, "stat0")));
    }

    /// The history omits child changes by default. Following the pzxid link turns them on.
    void statLinksToLastChildChange() {
        ShownZnodePanel znodes;
        znodes.create("/a", "x");
        znodes.create("/a/b", "y");
        znodes.set("/a", "z");
        znodes.settle();
        znodes.select("/a");

        znodes.showStat();
        const Zxid pzxid = znodes.tree().find("/a")->pzxid;
        emit child<QLabel>(znodes.panel, "stat3")
            .linkActivated(u"zxid:%1"_s.arg(QString::fromStdString(toString(pzxid))));
        EVENTUALLY_COMPARE(znodes.viewState.selectedRecord(), znodes.proposedAt(pzxid));
    }

    void copiesPathAndDataToClipboard() {
        ShownZnodePanel znodes;
        znodes.createAndSelect("/a", "hello");
        znodes.trigger("znodeCopyPath");
        QCOMPARE(QApplication::clipboard()->text(), u"/a"_s);
        znodes.trigger("znodeCopyData");
        QCOMPARE(QApplication::clipboard()->text(), u"hello"_s);
    }

    void disablesWritesWithReasonWhenReadOnly() {
        ShownZnodePanel znodes;
        znodes.createAndSelect("/a", "x");

        znodes.panel.setReadOnly(u"You are viewing history."_s);
        for (const char* name :
             {"znodeCreate", "znodeSaveAction", "znodePasteTree", "znodeWatch", "znodeAcl", "znodeDelete"}) {
            QVERIFY2(!znodes.action(name).isEnabled(), name);
            QCOMPARE(znodes.action(name).toolTip(), u"You are viewing history."_s);
        }
        for (const char* name : {"znodeCopyPath", "znodeCopyData", "znodeExport", "znodeHistoryAction"})
            QVERIFY2(znodes.action(name).isEnabled(), name);
        QVERIFY(!child<QToolButton>(znodes.panel, "addWatch").isEnabled());

        znodes.panel.setReadOnly({});
        QVERIFY(znodes.action("znodeCreate").isEnabled());
    }

    void readOnlyNoteTakesNoRowsInHistory() {
        ShownZnodePanel znodes;
        znodes.create("/a", "x");
        znodes.settle();
        znodes.panel.setReadOnly(u"The cluster has stopped."_s);
        QVERIFY(child(znodes.panel, "znodeReadOnly").isVisible());

        znodes.index.seekToRecord(1);
        znodes.panel.setReadOnly(u"You are viewing history."_s);
        znodes.panel.refreshNow();
        QVERIFY(!child(znodes.panel, "znodeReadOnly").isVisible());
    }

    void layoutAdaptsToWidth() {
        ShownZnodePanel znodes;
        znodes.settle();
        auto& splitter = child<QSplitter>(znodes.panel, "znodeSplitter");
        QCOMPARE(splitter.orientation(), Qt::Vertical);
        QVERIFY2(znodes.panel.minimumSizeHint().width() <= 300,
                 qPrintable(QString::number(znodes.panel.minimumSizeHint().width())));
        znodes.panel.resize(1000, 600);
        EVENTUALLY_COMPARE(splitter.orientation(), Qt::Horizontal);
    }
};

QTEST_MAIN(TestZnodePanel)

}  // namespace tst_znode_panel

#include "tst_znode_panel.moc"
