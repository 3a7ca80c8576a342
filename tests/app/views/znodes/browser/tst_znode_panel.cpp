// Tests the whole znode panel with real events, over a small ensemble that answers the requests of the panel.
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
#include <QTableWidget>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>
#include <QToolButton>
#include <QTreeView>

#include "app/views/znodes/actions/znode_actions.h"
#include "app/views/znodes/browser/znode_panel.h"
#include "app/views/znodes/browser/znode_tree_model.h"
#include "tests/support/own_settings.h"
#include "tests/support/run_fixture.h"
#include "tests/support/small_ensemble.h"

namespace tst_znode_panel {

using namespace qs;
using namespace qs::app;
using namespace Qt::StringLiterals;

namespace {

struct Bench {
    test::SmallEnsemble e;
    ViewState state;
    ClientInfo clients{e.index};
    ZnodePanel panel{e.index, state, clients, e};
    QSignalSpy said{&panel, &ZnodePanel::statusMessage};
    QTreeView* tree = find<QTreeView>("znodeTree");
    QTabWidget* details = find<QTabWidget>("znodeDetails");

    Bench() {
        e.observer = [this](const trace::Batch&) { clients.finishBatch(); };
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
    void choose(const std::string& path) {
        panel.expandTo(path);
        QCOMPARE(state.znodePath().toStdString(), path);
    }
    QAction* action(const char* name) const {
        for (QAction* a : panel.znodeActions()) {
            if (a->objectName() == QString::fromLatin1(name)) return a;
        }
        qFatal("no action %s", name);
    }
    /// Triggers the action, and calls `act` with the dialog that opens.
    void inDialog(const char* name, const std::function<void(QWidget&)>& act) {
        bool seen = false;
        QTimer::singleShot(0, &panel, [&] {
            QWidget* dialog = QApplication::activeModalWidget();
            QVERIFY(dialog);
            seen = true;
            act(*dialog);
            if (QApplication::activeModalWidget() == dialog) dialog->close();
        });
        action(name)->trigger();
        QVERIFY(seen);
    }
    QString last() const { return e.commands.isEmpty() ? QString() : e.commands.last(); }
    QString lastSaid() const { return said.isEmpty() ? QString() : said.last().first().toString(); }
};

template <class T>
T* in(QWidget& dialog, const char* name) {
    T* found = dialog.findChild<T*>(QString::fromLatin1(name));
    if (!found) qFatal("no %s in the dialog", name);
    return found;
}

}  // namespace

class TstZnodePanel : public QObject {
    Q_OBJECT

private slots:
    /// A panel that is made late knows what happened before.
    void made_late_it_shows_the_past_of_the_run() {
        Bench b;
        b.e.run("client ada: create /a x");
        b.e.run("client ada: get -w /a");
        b.settle();
        const auto holders = [](ZnodePanel& panel) {
            panel.expandTo("/a");
            panel.findChild<QTabWidget*>(u"znodeDetails"_s)->setCurrentIndex(3);
            panel.refreshNow();
            return panel.findChild<QTreeView*>(u"watchHolders"_s)->model()->index(0, 0).data().toString();
        };
        ZnodePanel late(b.e.index, b.state, b.clients, b.e);
        QVERIFY(holders(late).contains(u"ada"_s));
        QCOMPARE(holders(late), holders(b.panel));
    }

    void a_new_child_is_written_by_the_window_and_then_chosen() {
        Bench b;
        b.e.create("/a", "x");
        b.settle();
        b.choose("/a");
        b.inDialog("znodeCreate", [](QWidget& d) {
            QTest::keyClicks(in<QLineEdit>(d, "newZnodeName"), u"kid"_s);
            QTest::keyClicks(in<QPlainTextEdit>(d, "newZnodeData"), u"00 ff"_s);
            QTest::mouseClick(in<QAbstractButton>(d, "newZnodeHex"), Qt::LeftButton, {}, QPoint(5, 8));
            QTest::keyClick(in<QLineEdit>(d, "newZnodeName"), Qt::Key_Return);
        });
        QCOMPARE(b.e.commands.first(), u"client you at all"_s);
        QCOMPARE(b.last(), u"client you: create /a/kid \"\\x00\\xff\""_s);
        b.settle();
        QCOMPARE(b.state.znodePath(), u"/a/kid"_s);
    }

    void a_refused_new_znode_comes_back_with_all_that_was_typed() {
        Bench b;
        b.e.create("/a");
        b.settle();
        b.choose("/a");
        b.inDialog("znodeCreate", [&b](QWidget& d) {
            QTest::keyClicks(in<QLineEdit>(d, "newZnodeName"), u"x"_s);
            QTest::keyClicks(in<QPlainTextEdit>(d, "newZnodeData"), u"long text"_s);
            b.e.create("/a/x");  // somebody else is faster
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
        QVERIFY(question && again->isVisible());  // nothing typed is lost by a key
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
        Bench b;
        b.e.create("/a");
        b.settle();
        b.choose("/a");
        b.inDialog("znodeCreate", [&](QWidget& d) {
            QTest::keyClicks(in<QLineEdit>(d, "newZnodeName"), u"x"_s);
            if (isRefused) b.e.create("/a/x");
            QTest::keyClick(in<QLineEdit>(d, "newZnodeName"), Qt::Key_Return);
        });
        QCOMPARE(b.panel.unsavedChangesText(), u"/a/x"_s);
        QTest::keyClicks(b.find<QPlainTextEdit>("znodeData"), u"the quick"_s);
        b.settle();
        QCoreApplication::processEvents();
        QCOMPARE(b.state.znodePath(), u"/a"_s);
        QVERIFY(!QApplication::activeModalWidget());
        QCOMPARE(b.panel.unsavedChangesText(), isRefused ? u"/a, /a/x"_s : u"/a"_s);
        if (!isRefused) return;

        ZnodePanel next(b.e.index, b.state, b.clients, b.e);  // as after a change of the language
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

    void a_refused_acl_comes_back_and_names_the_one_that_it_would_replace() {
        Bench b;
        b.e.create("/a");
        b.settle();
        b.choose("/a");
        b.inDialog("znodeAcl", [&b](QWidget& d) {
            in<QTableWidget>(d, "aclTable")->item(0, 5)->setCheckState(Qt::Unchecked);
            b.e.apply(tree::SetAclTxn{"/a", tree::makeAcl({{17, "world", "anyone"}}), 1});
            in<QPushButton>(d, "aclSave")->click();
        });
        b.settle();
        QTRY_VERIFY(QApplication::activeModalWidget());
        QWidget& again = *QApplication::activeModalWidget();
        QVERIFY(in<QLabel>(again, "aclRefusal")->text().endsWith(u"world:anyone:ra"_s));
        QTest::keyClick(again.focusWidget(), Qt::Key_Return);  // meant for the dialog as it was before
        QVERIFY(again.isVisible());
        in<QPushButton>(again, "aclSave")->click();
        QCOMPARE(b.last(), u"client you: setacl /a world:anyone:cdra 1"_s);
        b.settle();
        QCOMPARE(b.panel.unsavedChangesText(), QString());
    }

    void an_acl_is_not_for_a_znode_that_was_created_again() {
        Bench b;
        b.e.create("/a");
        b.settle();
        b.choose("/a");
        b.inDialog("znodeAcl", [&b](QWidget& d) {
            in<QTableWidget>(d, "aclTable")->item(0, 5)->setCheckState(Qt::Unchecked);
            b.e.remove("/a");
            b.e.create("/a");
            b.settle();
            in<QPushButton>(d, "aclSave")->click();
        });
        QVERIFY(b.e.commands.filter(u"setacl"_s).isEmpty());
        QVERIFY(b.find<QLabel>("aclRefusal")->text().contains(u"recreated"_s));
    }

    void a_znode_is_created_again_with_its_last_acl() {
        Bench b;
        b.e.create("/a");
        b.settle();
        b.choose("/a");
        QTest::keyClicks(b.find<QPlainTextEdit>("znodeData"), u"secret"_s);
        b.e.apply(tree::SetAclTxn{"/a", tree::makeAcl({{31, "ip", "127.0.0.1"}}), 1});
        b.settle();
        b.e.remove("/a");
        b.settle();
        b.find<QPushButton>("znodeCreateAgain")->click();
        QVERIFY2(b.last().contains(u"ip:127.0.0.1:cdrwa"_s), qPrintable(b.last()));
    }

    void broken_json_is_not_created_again_unwarned_and_no_letter_discards_it() {
        Bench b;
        b.e.create("/a", "{}");
        b.settle();
        b.choose("/a");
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

    void a_hit_in_a_large_closed_folder_stays_in_sight() {
        Bench b;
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

    void an_acl_is_given_to_all_below_on_request() {
        Bench b;
        for (const char* path : {"/a", "/a/b", "/a/b/c", "/a-b"})
            b.e.create(path);
        b.settle();
        b.choose("/a");
        b.inDialog("znodeAcl", [](QWidget& d) {
            in<QTableWidget>(d, "aclTable")->item(0, 5)->setCheckState(Qt::Unchecked);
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

    void the_rows_in_sight_stay_while_the_head_of_a_queue_goes() {
        Bench b;
        const auto path = [](int number) { return "/item-" + std::to_string(1000 + number); };
        for (int i = 0; i < 300; ++i)
            b.e.create(path(i));
        b.settle();
        b.choose(path(150));
        const QRect before = b.tree->visualRect(b.tree->currentIndex());
        for (int i = 0; i < 40; ++i)
            b.e.remove(path(i));
        b.settle();
        QCoreApplication::processEvents();
        QCOMPARE(b.tree->visualRect(b.tree->currentIndex()), before);
    }

    void all_rows_are_highlighted_unless_they_are_very_many() {
        Bench b;
        for (const int count : {500, 1500}) {
            for (int i = count == 500 ? 0 : 500; i < count; ++i)
                b.e.create("/" + std::to_string(i));
            b.settle();
            b.tree->clearSelection();
            b.tree->selectAll();
            QCOMPARE(b.tree->selectionModel()->selectedRows().size(), count == 500 ? 502 : 0);
            QCOMPARE(b.lastSaid().startsWith(u"You can select at most"_s), count > 500);
        }
    }

    void the_menu_asks_for_a_hidden_panel() {
        Bench b;
        b.settle();
        b.panel.hide();
        connect(&b.panel, &ZnodePanel::showRequested, &b.panel, &QWidget::show);
        b.action("znodeSearchAll")->trigger();
        QVERIFY(b.find<QLineEdit>("znodeFind")->isVisible());
    }

    void every_mode_of_create_has_its_command_data() {
        QTest::addColumn<int>("row");
        QTest::addColumn<QString>("flags");
        QTest::newRow("persistent") << 0 << QString();
        QTest::newRow("persistent sequential") << 1 << u"-s "_s;
        QTest::newRow("ephemeral") << 2 << u"-e "_s;
        QTest::newRow("ephemeral sequential") << 3 << u"-e -s "_s;
        QTest::newRow("container") << 4 << u"-c "_s;
        QTest::newRow("ttl") << 5 << u"-t 5000 "_s;
        QTest::newRow("ttl sequential") << 6 << u"-s -t 5000 "_s;
    }
    void every_mode_of_create_has_its_command() {
        QFETCH(int, row);
        QFETCH(QString, flags);
        Bench b;
        b.settle();
        b.choose("/");
        b.inDialog("znodeCreate", [row](QWidget& d) {
            in<QComboBox>(d, "newZnodeMode")->setCurrentIndex(row);
            QTest::keyClicks(in<QLineEdit>(d, "newZnodeName"), u"n"_s);
            QTest::keyClick(in<QLineEdit>(d, "newZnodeName"), Qt::Key_Return);
        });
        QVERIFY2(b.last().startsWith(u"client you: create %1/n"_s.arg(flags)), qPrintable(b.last()));
    }

    /// Servers that were kept running tell a new window all that has happened.
    void what_an_earlier_window_was_told_is_no_news() {
        Bench b;
        b.e.create("/a", "old");
        b.e.run("client you: get -w /a");
        b.e.run("client you: set /a mine 7");
        b.e.run("client you: set /a mine 0");
        b.settle();
        QCOMPARE(b.lastSaid(), QString());
    }

    void saving_goes_through_the_ensemble_and_a_refusal_is_said() {
        Bench b;
        b.e.create("/a", "old");
        b.settle();
        b.choose("/a");
        auto* text = b.find<QPlainTextEdit>("znodeData");
        text->setFocus();
        QTest::keyClicks(text, u"my "_s);
        b.e.set("/a", "theirs");  // the panel has not received this write yet
        QTest::mouseClick(b.find<QPushButton>("znodeSave"), Qt::LeftButton);
        QCOMPARE(b.last(), u"client you: set /a \"my old\" 0"_s);
        b.settle();
        QCOMPARE(b.lastSaid(), u"/a was not saved: another client has modified the znode."_s);
        QCOMPARE(text->toPlainText(), u"my old"_s);
        QVERIFY(b.find<QPushButton>("znodeMerge")->isVisible());
    }

    void a_save_refused_after_the_user_moved_on_keeps_the_text() {
        Bench b;
        b.e.create("/a", "old");
        b.e.create("/b", "words");
        b.settle();
        b.choose("/a");
        auto* text = b.find<QPlainTextEdit>("znodeData");
        QTest::keyClicks(text, u"my "_s);
        b.e.set("/a", "theirs");  // the panel has not received this write yet
        QTest::mouseClick(b.find<QPushButton>("znodeSave"), Qt::LeftButton);
        b.choose("/b");
        b.settle();
        b.choose("/a");
        QCOMPARE(text->toPlainText(), u"my old"_s);
        QVERIFY(b.find<QPushButton>("znodeMerge")->isVisible());
    }

    /// A change of language replaces the window, and with it the panel.
    void typed_text_outlives_the_panel() {
        Bench b;
        b.e.create("/a", "old");
        b.e.create("/b", "words");
        b.settle();
        for (const char* path : {"/b", "/a"}) {
            b.choose(path);
            QTest::keyClicks(b.find<QPlainTextEdit>("znodeData"), u"my "_s);
        }
        ZnodePanel next(b.e.index, b.state, b.clients, b.e);
        next.expandTo("/a");
        const auto* text = next.findChild<QPlainTextEdit*>(u"znodeData"_s);
        QCOMPARE(text->toPlainText(), u"old"_s);
        next.takeUnsavedEditsFrom(b.panel);
        QCOMPARE(text->toPlainText(), u"my old"_s);
        next.expandTo("/b");
        QCOMPARE(text->toPlainText(), u"my words"_s);
    }

    void the_first_tree_does_not_take_the_text_from_under_the_hands() {
        RunFixture simulator;
        simulator.submit(*command::parse("client ada at all"));
        simulator.submit(*command::parse("client ada: create /a \"old\""));
        simulator.pass(3000);
        ZnodePanel before(simulator.run.index, simulator.run.state, simulator.run.clients, simulator);
        before.refreshNow();
        before.expandTo("/a");
        QTest::keyClicks(before.findChild<QWidget*>(u"znodeData"_s), u"my "_s);
        simulator.submit(*command::parse("kill all"));
        simulator.pass(100);
        ZnodePanel next(simulator.run.index, simulator.run.state, simulator.run.clients, simulator);
        next.takeUnsavedEditsFrom(before);
        next.refreshNow();
        QCOMPARE(next.findChild<QLabel*>(u"znodePosition"_s)->text(), QString());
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

    /// The client of the window outlives the window, for example when a change of language builds a new one.
    void a_client_that_runs_already_is_not_started_again() {
        Bench b;
        b.e.create("/a", "x");
        b.e.run("client you at all");
        b.settle();
        b.choose("/a");
        b.details->setCurrentIndex(3);
        QTest::mouseClick(b.find<QPushButton>("watchArm"), Qt::LeftButton);
        QCOMPARE(b.last(), u"client you: get -w /a"_s);
        QCOMPARE(b.e.commands.count(u"client you at all"_s), 1);
    }

    void comparing_counts_marks_and_walks_the_differences() {
        Bench b;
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
        QCOMPARE(b.state.znodePath(), u"/deep"_s);
        QTest::mouseClick(b.find<QToolButton>("znodeNextDifference"), Qt::LeftButton);
        QCOMPARE(b.state.znodePath(), u"/deep/er"_s);
        QVERIFY2(count->text().contains(u"2 of 2"_s), qPrintable(count->text()));
        QTest::keyClick(b.tree, Qt::Key_F8, Qt::ShiftModifier);
        QCOMPARE(b.state.znodePath(), u"/deep"_s);
    }

    void enter_shows_the_data_of_two_nodes_side_by_side() {
        Bench b;
        b.e.create("/a", "old");
        b.e.followed = false;
        b.e.set("/a", "new");
        b.settle();
        QTest::keyClick(b.find<QComboBox>("znodeOther"), Qt::Key_Down);
        QTest::keyClick(b.find<QComboBox>("znodeOther"), Qt::Key_Down);
        b.choose("/a");
        QTest::keyClick(b.tree, Qt::Key_Return);
        const auto* panes = b.panel.findChild<QDialog*>()->findChild<QSplitter*>();
        QCOMPARE(panes->widget(0)->findChild<QPlainTextEdit*>()->toPlainText(), u"old"_s);
        QCOMPARE(panes->widget(1)->findChild<QPlainTextEdit*>()->toPlainText(), u"new"_s);
    }

    void filter_search_and_path_have_their_keys() {
        Bench b;
        for (const char* path : {"/apple", "/apple/needle", "/banana"})
            b.e.create(path, "x");
        b.settle();
        b.choose("/banana");
        b.tree->setFocus();
        QTest::keyClick(b.tree, Qt::Key_F, Qt::ControlModifier);
        auto* find = b.find<QLineEdit>("znodeFind");
        QCOMPARE(QApplication::focusWidget(), find);
        QTest::keyClicks(find, u"app"_s);
        QCOMPARE(b.tree->model()->rowCount(b.tree->model()->index(0, 0)), 1);
        QTest::keyClick(find, Qt::Key_Escape);
        QCOMPARE(b.tree->model()->rowCount(b.tree->model()->index(0, 0)), 3);
        b.choose("/");
        QTest::keyClick(b.tree, Qt::Key_F, Qt::ControlModifier | Qt::ShiftModifier);
        QTest::keyClicks(find, u"needle"_s);
        auto* results = b.find<QTreeView>("znodeResults");
        QTRY_COMPARE(results->model()->rowCount(), 1);
        const QRect row = results->visualRect(results->model()->index(0, 0));
        QTest::mouseClick(results->viewport(), Qt::LeftButton, {}, row.center());
        QCOMPARE(b.state.znodePath(), u"/apple/needle"_s);
        QVERIFY(results->isVisible());  // the list stays, and the znode is shown beside it
        QTest::keyClick(find, Qt::Key_Return);
        QTest::keyClick(results, Qt::Key_Return);
        QCOMPARE(b.state.znodePath(), u"/apple/needle"_s);
        QTest::keyClick(b.tree, Qt::Key_L, Qt::ControlModifier);
        auto* path = b.find<QLineEdit>("znodePath");
        QCOMPARE(QApplication::focusWidget(), path);
        QTest::keyClicks(path, u"/banana"_s);
        QTest::keyClick(path, Qt::Key_Return);
        QCOMPARE(b.state.znodePath(), u"/banana"_s);
        QCOMPARE(QApplication::focusWidget(), b.tree);
    }

    void delete_among_the_hits_asks_about_the_highlighted_one() {
        Bench b;
        for (const char* path : {"/needle1", "/needle2", "/other"})
            b.e.create(path);
        b.settle();
        b.choose("/other");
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

    void a_recursive_delete_asks_for_the_count_and_takes_all_in_one() {
        Bench b;
        b.e.create("/a");
        for (int i = 0; i < 25; ++i)
            b.e.create("/a/n" + std::to_string(i));
        b.settle();
        b.choose("/a");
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
        QVERIFY2(b.lastSaid().contains(u"done"_s), qPrintable(b.lastSaid()));
    }

    void highlighted_znodes_are_named_and_deleted_together() {
        Bench b;
        for (const char* path : {"/a", "/b", "/b/x", "/c"})
            b.e.create(path);
        b.settle();
        b.choose("/a");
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

    /// The text that was typed stays in sight, and another znode is not chosen in its place.
    void a_znode_that_others_delete_gives_way_to_its_parent_unless_it_has_unsaved_text() {
        Bench b;
        for (const char* path : {"/p", "/p/a", "/p/b", "/p/c"})
            b.e.create(path, "x");
        b.settle();
        b.choose("/p/a");
        b.e.remove("/p/a");
        b.settle();
        QCOMPARE(b.state.znodePath(), u"/p"_s);
        b.choose("/p/b");
        auto* text = b.find<QPlainTextEdit>("znodeData");
        QTest::keyClicks(text, u"mine "_s);
        b.e.remove("/p/b");
        b.settle();
        QCOMPARE(text->toPlainText(), u"mine x"_s);
        QCOMPARE(b.find<QLineEdit>("znodePath")->text(), u"/p/b"_s);
        QVERIFY(b.find<QPushButton>("znodeCreateAgain")->isVisibleTo(&b.panel));
    }

    void a_long_run_shows_progress_and_can_be_stopped() {
        Bench b;
        b.e.create("/a");
        for (int i = 0; i < 1100; ++i)
            b.e.create("/a/n" + std::to_string(i));
        b.settle();
        b.choose("/a");
        b.e.responds = false;
        b.inDialog("znodeDelete", [](QWidget& d) {
            QTest::keyClicks(in<QLineEdit>(d, "deleteCount"), u"1101"_s);
            QTest::mouseClick(in<QPushButton>(d, "deleteConfirm"), Qt::LeftButton);
        });
        auto* stop = b.find<QPushButton>("runStop");
        QVERIFY(stop->isVisible());
        QVERIFY(!b.action("znodeDelete")->isEnabled());  // no second series of writes at the same time
        const qsizetype sent = b.e.commands.size();
        QTest::mouseClick(stop, Qt::LeftButton);
        QVERIFY(!stop->isVisible());
        QCOMPARE(b.e.commands.size(), sent);
        QVERIFY2(b.lastSaid().contains(u"stopped"_s), qPrintable(b.lastSaid()));
        QVERIFY(b.action("znodeDelete")->isEnabled());
    }

    void an_export_comes_back_by_an_import() {
        Bench b;
        b.e.create("/a", std::string("\0\xff", 2));
        b.e.create("/a/b", "text");
        b.settle();
        b.choose("/a");
        QTemporaryDir folder;
        const QString file = folder.filePath(u"znodes.json"_s);
        auto* actions = b.panel.findChild<ZnodeActions*>();
        actions->exportTo(file);
        QVERIFY2(b.lastSaid().contains(u"2 znode"_s), qPrintable(b.lastSaid()));
        bool asked = false;
        QTimer::singleShot(0, &b.panel, [&] {
            QWidget& d = *QApplication::activeModalWidget();
            asked = true;
            auto* target = in<QLineEdit>(d, "importTarget");
            QCOMPARE(target->text(), u"/a"_s);
            QVERIFY(!in<QPushButton>(d, "importConfirm")->isEnabled());  // all znodes of the file exist already
            target->setText(u"/copy"_s);
            QTest::mouseClick(in<QPushButton>(d, "importConfirm"), Qt::LeftButton);
        });
        actions->importFrom(file);
        QVERIFY(asked);
        b.settle();
        QCOMPARE(*b.e.tree().find("/copy")->data, std::string("\0\xff", 2));
        QCOMPARE(*b.e.tree().find("/copy/b")->data, std::string("text"));
    }

    void one_value_goes_into_a_file_and_comes_out_of_it() {
        const test::OwnSettings settings;
        Bench b;
        const std::string bytes("\0\xff\r", 3);
        b.e.create("/a", bytes);
        b.e.create("/b", "text");
        b.settle();
        const QTemporaryDir folder;
        const auto name = [&folder](QWidget& d) {
            in<QLineEdit>(d, "fileNameEdit")->setText(folder.filePath(u"value.bin"_s));
            static_cast<QDialog&>(d).accept();
        };
        b.choose("/a");
        b.inDialog("znodeToFile", name);
        b.choose("/b");
        b.inDialog("znodeFromFile", name);
        b.action("znodeSaveAction")->trigger();
        QCOMPARE(*b.e.tree().find("/b")->data, bytes);
    }

    void duplicate_and_move_go_to_a_typed_path() {
        Bench b;
        b.e.create("/a", "x");
        b.e.create("/a/b", "y");
        b.settle();
        b.choose("/a");
        b.inDialog("znodeDuplicate", [](QWidget& d) {
            QCOMPARE(in<QLineEdit>(d, "targetPath")->text(), u"/a-copy"_s);
            QTest::keyClick(in<QLineEdit>(d, "targetPath"), Qt::Key_Return);
        });
        b.settle();
        QVERIFY(b.e.tree().find("/a-copy/b"));
        QCOMPARE(b.state.znodePath(), u"/a-copy"_s);
        b.inDialog("znodeMove", [](QWidget& d) {
            in<QLineEdit>(d, "targetPath")->setText(u"/a/b/c/d"_s);
            QVERIFY(!in<QPushButton>(d, "targetConfirm")->isEnabled());
            in<QLineEdit>(d, "targetPath")->setText(u"/moved"_s);
            QTest::mouseClick(in<QPushButton>(d, "targetConfirm"), Qt::LeftButton);
        });
        b.settle();
        QVERIFY(!b.e.tree().find("/a-copy"));
        QVERIFY(b.e.tree().find("/moved/b"));
    }

    void the_acl_is_a_table_and_saved_against_its_version() {
        Bench b;
        b.e.create("/a", "x");
        b.settle();
        b.choose("/a");
        b.inDialog("znodeAcl", [&b](QWidget& d) {
            auto* save = in<QPushButton>(d, "aclSave");
            QVERIFY(!save->isEnabled());
            in<QTableWidget>(d, "aclTable")->item(0, 6)->setCheckState(Qt::Unchecked);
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

    void a_password_in_an_acl_is_saved_as_its_hash() {
        Bench b;
        b.e.create("/a", "x");
        b.settle();
        b.choose("/a");
        b.inDialog("znodeAcl", [&b](QWidget& d) {
            auto* table = in<QTableWidget>(d, "aclTable");
            auto* save = in<QPushButton>(d, "aclSave");
            auto* hint = in<QLabel>(d, "aclHint");
            QTest::mouseClick(in<QPushButton>(d, "aclAdd"), Qt::LeftButton);
            QVERIFY(!save->isEnabled());  // an identity is missing
            table->item(1, 0)->setText(u"digest"_s);
            table->item(1, 1)->setText(u"bob:pw"_s);
            const QString hashed = u"bob:ikIaKsbtGweaHnb/jKn7OHqbunM="_s;
            QCOMPARE(table->item(1, 1)->text(), hashed);
            QVERIFY(save->isEnabled());
            const auto prove = [&](const QString& password) {
                in<QLineEdit>(d, "aclUser")->setText(u"bob"_s);
                in<QLineEdit>(d, "aclPassword")->setText(password);
                QTest::mouseClick(in<QPushButton>(d, "aclSignIn"), Qt::LeftButton);
            };
            prove(u"wrong"_s);
            QVERIFY2(hint->text().contains(u"Wrong password for bob"_s), qPrintable(hint->text()));
            prove(u"pw"_s);
            QVERIFY2(hint->text().contains(u"matches the ACL"_s), qPrintable(hint->text()));
            QTest::mouseClick(save, Qt::LeftButton);
        });
        QCOMPARE(b.last(), u"client you: setacl /a world:anyone:cdrwa,digest:bob:ikIaKsbtGweaHnb/jKn7OHqbunM=:r 0"_s);
    }

    void only_me_leaves_out_a_mistyped_password() {
        Bench b;
        b.e.create("/a", "x");
        b.settle();
        b.choose("/a");
        for (const QString& password : {u"wrong"_s, u"pw"_s}) {
            b.inDialog("znodeAcl", [&password](QWidget& d) {
                in<QLineEdit>(d, "aclUser")->setText(u"bob"_s);
                in<QLineEdit>(d, "aclPassword")->setText(password);
                in<QPushButton>(d, "aclSignIn")->click();
            });
        }
        b.inDialog("znodeAcl", [](QWidget& d) {
            in<QPushButton>(d, "auth::cdrwa")->click();
            in<QPushButton>(d, "aclSave")->click();
        });
        QCOMPARE(b.last(), u"client you: setacl /a digest:bob:ikIaKsbtGweaHnb/jKn7OHqbunM=:cdrwa 0"_s);
    }

    void an_acl_that_protects_nothing_or_locks_out_says_so() {
        Bench b;
        b.e.create("/a", "x");
        b.settle();
        b.choose("/a");
        b.inDialog("znodeAcl", [](QWidget& d) {
            in<QLineEdit>(d, "aclUser")->setText(u"bob"_s);
            in<QLineEdit>(d, "aclPassword")->setText(u"pw"_s);
            in<QPushButton>(d, "aclAddUser")->click();
            QVERIFY(in<QLabel>(d, "aclHint")->text().contains(u"Anyone still has access"_s));
            in<QTableWidget>(d, "aclTable")->setCurrentCell(0, 0);
            in<QPushButton>(d, "aclRemove")->click();
            QVERIFY(in<QLabel>(d, "aclHint")->text().contains(u"You may lose access"_s));
            in<QPushButton>(d, "aclSave")->click();
            QVERIFY(d.isVisible());
            d.findChild<QMessageBox*>()->button(QMessageBox::Save)->click();
        });
        QVERIFY(b.last().startsWith(u"client you: setacl /a digest:bob:"_s));
        b.e.apply(tree::SetAclTxn{"/a", tree::makeAcl({{tree::AllPerms, "digest", "bob:x"}}), 2});
        b.settle();
        QVERIFY(b.tree->currentIndex().data(Qt::DecorationRole).isValid());
        QCOMPARE(b.tree->currentIndex().data(Qt::ToolTipRole).toString(), u"/a  (protected)"_s);
    }

    void the_undo_keys_do_not_reach_the_window() {
        Bench b;
        b.settle();
        int reached = 0;
        for (const auto keys : {QKeySequence::Undo, QKeySequence::Redo})
            b.panel.addAction(QString(), keys, &b.panel, [&reached] { ++reached; });
        b.tree->setFocus();
        QTest::keyClick(b.tree, Qt::Key_Z, Qt::ControlModifier);
        QTest::keyClick(b.tree, Qt::Key_Z, Qt::ControlModifier | Qt::ShiftModifier);
        QCOMPARE(reached, 0);
        QVERIFY(b.lastSaid().contains(u"History"_s));
    }

    void the_keyboard_stays_in_a_znode_that_is_deleted_and_its_text_can_be_discarded() {
        Bench b;
        b.e.create("/a", "x");
        b.settle();
        b.choose("/a");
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

    void a_missing_parent_is_named() {
        QCOMPARE(rejectionReason(createRequest("/a/b", "", CreateMode::Persistent), tree::ErrorCode::NoNode),
                 u"the parent /a does not exist"_s);
    }

    /// The first hit lies across the end of a piece of the long line.
    void a_hit_in_a_large_value_is_shown_and_the_next_one_found() {
        Bench b;
        b.e.create("/a", std::string(49'997, 'x') + "needle" + std::string(5000, 'x') + "NEEDLE");
        b.settle();
        b.tree->setFocus();
        QTest::keyClick(b.tree, Qt::Key_F, Qt::ControlModifier | Qt::ShiftModifier);
        b.find<QAbstractButton>("znodeFindData")->click();
        QTest::keyClicks(QApplication::focusWidget(), u"needle"_s);
        QTRY_COMPARE(b.find<QTreeView>("znodeResults")->model()->rowCount(), 1);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Down);
        auto* text = b.find<QPlainTextEdit>("znodeData");
        auto* beginning = b.find<QPlainTextEdit>("znodePrettyData");
        QVERIFY(beginning->isVisible() && text->toPlainText().isEmpty());
        beginning->setFocus();
        QVERIFY(text->hasFocus());
        QVERIFY(text->textCursor().selectedText().startsWith(u"nee"_s));
        QVERIFY(text->textCursor().selectedText().endsWith(u"dle"_s));
        QTest::keyClick(text, Qt::Key_F, Qt::ControlModifier);
        QTest::keyClicks(QApplication::focusWidget(), u"needle"_s);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QCOMPARE(text->textCursor().selectedText(), u"NEEDLE"_s);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Escape);
        QVERIFY(text->hasFocus());
    }

    void large_unsaved_text_is_saved_while_only_its_beginning_is_shown() {
        Bench b;
        b.e.create("/a", std::string(50'000, 'x'));
        b.settle();
        b.tree->setFocus();
        b.choose("/a");
        b.find<QPlainTextEdit>("znodePrettyData")->setFocus();
        QTest::keyClicks(b.find<QPlainTextEdit>("znodeData"), u"my "_s);
        b.tree->setFocus();
        b.choose("/");
        b.choose("/a");
        QVERIFY(b.find<QPlainTextEdit>("znodePrettyData")->toPlainText().startsWith(u"my x"_s));
        QCOMPARE(b.panel.unsavedChangesText(), u"/a"_s);
        b.action("znodeSaveAction")->trigger();
        QCOMPARE(std::string(*b.e.tree().find("/a")->data), "my " + std::string(50'000, 'x'));
    }

    void a_low_panel_shows_the_buttons_of_the_history_and_a_wide_one_the_names() {
        Bench b;
        b.e.create("/a", "x");
        b.settle();
        b.choose("/a");
        b.panel.resize(360, 420);
        b.action("znodeHistoryAction")->trigger();
        auto* restore = b.find<QPushButton>("historyTake");
        QTRY_COMPARE(restore->visibleRegion().boundingRect(), restore->rect());
        b.panel.resize(1000, 600);
        b.find<QSplitter>("znodeSplitter")->setSizes({1, 1000});
        QVERIFY(b.tree->width() >= 200);
    }

    void a_double_click_adds_a_user_once_and_never_without_a_password() {
        Bench b;
        b.e.create("/a", "x");
        b.settle();
        b.choose("/a");
        b.inDialog("znodeAcl", [](QWidget& d) {
            auto* table = in<QTableWidget>(d, "aclTable");
            auto* add = in<QPushButton>(d, "aclAddUser");
            in<QLineEdit>(d, "aclUser")->setText(u"bob"_s);
            QVERIFY(!add->isEnabled());
            in<QLineEdit>(d, "aclPassword")->setText(u"old"_s);
            add->click();
            add->click();
            QCOMPARE(table->rowCount(), 2);
            in<QLineEdit>(d, "aclPassword")->setText(u"pw"_s);
            add->click();
            QCOMPARE(table->rowCount(), 2);
            QCOMPARE(table->item(1, 1)->text(), u"bob:ikIaKsbtGweaHnb/jKn7OHqbunM="_s);
            table->item(1, 1)->setText(u"bob:"_s);
            QVERIFY(!in<QPushButton>(d, "aclSave")->isEnabled());
            table->item(1, 1)->setText(u"bob:pw"_s);
            in<QPushButton>(d, "aclSave")->click();
        });
    }

    void who_is_signed_in_is_known_after_a_new_panel_and_a_closed_session() {
        Bench b;
        b.e.create("/a", "x");
        b.settle();
        b.choose("/a");
        b.inDialog("znodeAcl", [](QWidget& d) {
            in<QLineEdit>(d, "aclUser")->setText(u"ada"_s);
            in<QLineEdit>(d, "aclPassword")->setText(u"pw"_s);
            in<QPushButton>(d, "aclSignIn")->click();
        });
        b.settle();
        const auto who = [&b](ZnodePanel& panel) {
            QString out;
            QTimer::singleShot(0, &panel, [&out] {
                QWidget* dialog = QApplication::activeModalWidget();
                out = in<QLabel>(*dialog, "aclWho")->text();
                dialog->close();
            });
            for (QAction* action : panel.znodeActions())
                if (action->objectName() == u"znodeAcl"_s) action->trigger();
            return out;
        };
        ZnodePanel next(b.e.index, b.state, b.clients, b.e);
        next.takeUnsavedEditsFrom(b.panel);
        next.show();
        next.expandTo("/a");
        QVERIFY2(who(next).contains(u"ada"_s), qPrintable(who(next)));
        b.e.run("client you: close");
        b.settle();
        QVERIFY2(!who(next).contains(u"ada"_s), qPrintable(who(next)));
    }

    void a_watch_is_armed_and_seen_firing() {
        Bench b;
        b.e.create("/a", "x");
        b.settle();
        b.choose("/a");
        b.details->setCurrentIndex(3);
        QVERIFY(b.find<QLabel>("watchNobody")->isVisible());
        QTest::mouseClick(b.find<QPushButton>("watchArm"), Qt::LeftButton);
        QCOMPARE(b.last(), u"client you: get -w /a"_s);
        b.settle();
        auto* holders = b.find<QTreeView>("watchHolders");
        QVERIFY(holders->isVisible());
        QVERIFY(holders->model()->index(0, 0).data().toString().contains(u"you"_s));
        b.e.run("client other: set /a y");
        b.settle();
        QVERIFY2(b.lastSaid().contains(u"NodeDataChanged"_s), qPrintable(b.lastSaid()));
        auto* fired = b.find<QTreeView>("watchFired");
        QCOMPARE(fired->model()->rowCount(), 1);
        fired->setCurrentIndex(fired->model()->index(0, 0));
        fired->setFocus();
        QTest::keyClick(fired, Qt::Key_Return);
        QVERIFY(b.state.selectedRecord() != 0);
    }

    void a_change_leads_to_its_proposal() {
        Bench b;
        b.e.create("/a", "one");
        b.e.set("/a", "two");
        b.settle();
        b.choose("/a");
        b.action("znodeHistoryAction")->trigger();
        auto* history = b.find<QTreeView>("znodeHistory");
        QTRY_COMPARE(history->model()->rowCount(), 2);
        history->setCurrentIndex(history->model()->index(1, 0));
        QTest::mouseClick(b.find<QPushButton>("historyGo"), Qt::LeftButton);
        QCOMPARE(b.state.selectedRecord(), b.e.proposedAt(Zxid::of(Epoch{1}, 1)));
    }

    void data_of_a_former_version_are_put_back_through_the_editor() {
        Bench b;
        b.e.create("/a", "one");
        b.e.set("/a", "two");
        b.settle();
        b.choose("/a");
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

    void data_of_a_former_version_are_compared_with_the_present_ones() {
        Bench b;
        b.e.create("/a", "{\"host\":\"a\",\"port\":1}");
        b.e.set("/a", "{\"host\":\"b\",\"port\":1}");
        b.settle();
        b.choose("/a");
        b.action("znodeHistoryAction")->trigger();
        auto* history = b.find<QTreeView>("znodeHistory");
        QTRY_COMPARE(history->model()->rowCount(), 2);
        history->setCurrentIndex(history->model()->index(1, 0));
        b.find<QPushButton>("historyCompare")->click();
        const auto marked = [&b](const char* pane) {
            const auto marks = b.find<QPlainTextEdit>(pane)->extraSelections();
            return marks.size() == 1 ? marks.front().cursor.selectedText().trimmed() : QString();
        };
        QCOMPARE(marked("comparedBefore"), u"\"host\": \"a\","_s);
        QCOMPARE(marked("comparedNow"), u"\"host\": \"b\","_s);
        QVERIFY(b.panel.unsavedChangesText().isEmpty());
    }

    void the_stat_links_to_history_and_session() {
        Bench b;
        b.e.run("client ada: create -e /e x");
        b.settle();
        b.choose("/e");
        b.details->setCurrentIndex(1);
        QVERIFY(b.find<QLabel>("stat5")->text().endsWith(u" of client ada ends (ephemeral)"_s));
        auto* created = b.find<QLabel>("stat1");
        const Zxid czxid = b.e.tree().find("/e")->czxid;
        emit created->linkActivated(u"zxid:%1"_s.arg(QString::fromStdString(toString(czxid))));
        QTRY_COMPARE(b.state.selectedRecord(), b.e.proposedAt(czxid));
        QSignalSpy asked(&b.panel, &ZnodePanel::sessionRequested);
        emit created->linkActivated(u"session:0x1001"_s);
        QCOMPARE(asked.size(), 1);
        QVERIFY(asked.first().first().value<SessionId>() == b.e.tree().find("/e")->owner);
    }

    void the_stat_follows_the_choice_to_a_znode_of_the_same_transaction() {
        Bench b;
        b.e.run("client ada: multi create /a x; create /b longer");
        b.settle();
        b.choose("/a");
        b.details->setCurrentIndex(1);
        QVERIFY(b.find<QLabel>("stat0")->text().startsWith(u"1 "_s));
        b.choose("/b");
        QVERIFY2(b.find<QLabel>("stat0")->text().startsWith(u"6 "_s), qPrintable(b.find<QLabel>("stat0")->text()));
    }

    /// The history lists changes of children only on request, which the link to one of them implies.
    void the_stat_links_to_the_last_change_of_the_children() {
        Bench b;
        b.e.create("/a", "x");
        b.e.create("/a/b", "y");
        b.e.set("/a", "z");
        b.settle();
        b.choose("/a");
        b.details->setCurrentIndex(1);
        const Zxid pzxid = b.e.tree().find("/a")->pzxid;
        emit b.find<QLabel>("stat3")->linkActivated(u"zxid:%1"_s.arg(QString::fromStdString(toString(pzxid))));
        QTRY_COMPARE(b.state.selectedRecord(), b.e.proposedAt(pzxid));
    }

    void the_clipboard_gets_path_and_bytes() {
        Bench b;
        b.e.create("/a", "hello");
        b.settle();
        b.choose("/a");
        b.action("znodeCopyPath")->trigger();
        QCOMPARE(QApplication::clipboard()->text(), u"/a"_s);
        b.action("znodeCopyData")->trigger();
        QCOMPARE(QApplication::clipboard()->text(), u"hello"_s);
    }

    void in_the_past_every_write_is_off_and_says_why() {
        Bench b;
        b.e.create("/a", "x");
        b.settle();
        b.choose("/a");
        b.panel.setReadOnly(u"You are viewing history."_s);
        for (const char* name : {"znodeCreate", "znodeSaveAction", "znodeDuplicate", "znodeMove", "znodeImport",
                                 "znodeWatch", "znodeAcl", "znodeDelete"}) {
            QVERIFY2(!b.action(name)->isEnabled(), name);
            QCOMPARE(b.action(name)->toolTip(), u"You are viewing history."_s);
        }
        for (const char* name : {"znodeCopyPath", "znodeCopyData", "znodeExport", "znodeHistoryAction"})
            QVERIFY2(b.action(name)->isEnabled(), name);
        b.details->setCurrentIndex(3);
        QVERIFY(!b.find<QPushButton>("watchArm")->isEnabled());
        b.panel.setReadOnly({});
        QVERIFY(b.action("znodeCreate")->isEnabled());
    }

    void wide_it_stands_side_by_side_and_narrow_it_fits() {
        Bench b;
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
