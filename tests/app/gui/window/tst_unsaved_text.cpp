// Tests that unsaved znode edits are never discarded without confirmation, whether the window closes or the ensemble is
// replaced. This applies to every backend.
#include <QApplication>
#include <QDialog>
#include <QLineEdit>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>

#include "app/gui/tabs/clusters/remote/connect_dialog.h"
#include "app/gui/tabs/clusters/remote/remote_ensemble_page.h"
#include "app/gui/tabs/start/new_ensemble_dialog.h"
#include "app/gui/views/znodes/actions/create_znode_dialog.h"
#include "app/gui/views/znodes/editor/znode_editor.h"
#include "app/gui/window/run_files.h"
#include "tests/support/dialogs.h"
#include "tests/support/windows.h"

namespace tst_unsaved_text {

using namespace qs;
using namespace qs::backend;
using namespace qs::model;
using namespace qs::window;
using namespace qs::views;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

/// The window of a local cluster with a simulated tree. The user has typed into the data of /a.
struct EditingWindow : test::SimulatedWindow {
    EditingWindow() : SimulatedWindow({}, {{}, 0, u"dev"_s, capabilitiesOf(LocalBackendOptions{})}) {
        for (const char* line : {"client ada at all", "client ada: create /a x", "client ada: create /b x"}) {
            pass(3s);
            execute(line);
        }
        pass(3s);
        viewState.setCursor({});  // Ends the replay of the last write.

        panels().open(u"znodes"_s);
        edit(u"/a"_s);
        text()->setFocus();
        QTest::keyClicks(text(), u"typed "_s);
    }

    QPlainTextEdit* text() { return find<QPlainTextEdit>("znodeData"); }
    void edit(const QString& path) {
        child<QAbstractButton>("znodeEdit").setChecked(true);
        viewState.selectZnode(path);
        emit live.refreshRequested();
        EVENTUALLY_COMPARE(text()->toPlainText(), u"x"_s);
    }
    void eraseTypedText() {
        for (int i = 0; i < 6; ++i)
            QTest::keyClick(text(), Qt::Key_Backspace);
    }

    /// Returns the confirmation for discarding the text, or null if it is not open.
    QMessageBox* question() { return find<QMessageBox>("discardText"); }
    QAbstractButton& discardButton() {
        for (QAbstractButton* each : child<QMessageBox>("discardText").buttons())
            if (each->text() == u"Discard"_s) return *each;
        qFatal("no Discard button");
    }
    void discard() { test::click(discardButton()); }

    RemoteEnsemblePage* connectToRemoteEnsemble() {
        emit window().runFiles().connectDialogRequested();
        auto& dialog = child<ConnectDialog>();
        dialog.setConnection({u"127.0.0.1:1"_s});
        dialog.accept();
        return find<RemoteEnsemblePage>();
    }

    QSignalSpy closed{&window(), &MainWindow::closed};
};

class TestUnsavedText : public QObject {
    Q_OBJECT
private slots:
    void closingAsksFirst() {
        EditingWindow app;
        app.window().close();
        QCOMPARE(app.closed.count(), 0);
        QVERIFY(app.question());

        QTest::keyClick(app.question(), Qt::Key_Escape);
        EVENTUALLY_VERIFY(!app.question());
        QCOMPARE(app.closed.count(), 0);
        QCOMPARE(app.text()->toPlainText(), u"typed x"_s);

        app.window().close();
        app.discard();
        QCOMPARE(app.closed.count(), 1);
    }

    void zoomsFocusedEditor() {
        EditingWindow app;
        const int before = app.text()->fontInfo().pixelSize();
        QTest::keyClick(app.text(), Qt::Key_Plus, Qt::ControlModifier);
        QVERIFY(app.text()->fontInfo().pixelSize() > before);
        QTest::keyClick(app.text(), Qt::Key_Minus, Qt::ControlModifier);
        QCOMPARE(app.text()->fontInfo().pixelSize(), before);
    }

    void confirmsEditsOfUnselectedZnode() {
        EditingWindow app;
        app.edit(u"/b"_s);
        QCOMPARE(app.text()->toPlainText(), u"x"_s);
        app.window().close();
        QCOMPARE(app.closed.count(), 0);
        QVERIFY(app.question());
    }

    void revertedEditsNeedNoConfirmation() {
        EditingWindow app;
        app.eraseTypedText();
        app.window().close();
        QCOMPARE(app.closed.count(), 1);
    }

    void attachWindowCanCancelQuit() {
        EditingWindow app;
        app.eraseTypedText();
        const QPointer other = app.connectToRemoteEnsemble();
        tree::Znode znode;
        znode.data = tree::Data("x");
        auto& editor = test::child<ZnodeEditor>(*other);
        editor.setZnode("/a", &znode);
        editor.editBytes("typed");
        const auto closeAndAnswer = [&](QMessageBox::ButtonRole role) {
            app.window().close();
            test::answerMessageBox(role);
        };

        closeAndAnswer(QMessageBox::RejectRole);
        QCOMPARE(app.closed.count(), 0);
        QVERIFY(other->isVisible());

        closeAndAnswer(QMessageBox::DestructiveRole);
        QCOMPARE(app.closed.count(), 1);
        EVENTUALLY_VERIFY(!other);
    }

    void confirmsNewZnodeInAttachWindow() {
        EditingWindow app;
        const QPointer other = app.connectToRemoteEnsemble();
        auto* dialog = new CreateZnodeDialog("/", other);
        dialog->open();
        QTest::keyClicks(dialog->findChild<QLineEdit*>(), u"name"_s);
        app.window().close();
        app.discard();
        QCOMPARE(app.closed.count(), 0);
        QVERIFY(other->isVisible());
        QVERIFY(dialog->isVisible());
        QVERIFY(dialog->findChild<QMessageBox*>());
        delete other;
    }

    void confirmsAgainAfterAbortedQuit() {
        EditingWindow app;
        app.window().close();
        app.discard();
        EVENTUALLY_VERIFY(!app.question());
        QVERIFY(!app.window().close());
        QVERIFY(app.question());
    }

    void doubleClickDoesNotAnswerNextConfirmation() {
        EditingWindow app;
        app.window().close();
        const QAbstractButton& button = app.discardButton();
        QCursor::setPos(button.mapToGlobal(button.rect().center()));
        QTest::keyClick(app.question(), Qt::Key_Escape);
        QCoreApplication::sendPostedEvents(app.question(), QEvent::DeferredDelete);
        app.window().close();
        app.discard();
        QCOMPARE(app.closed.count(), 0);

        QCursor::setPos({});
        QVERIFY(test::eventually([&] {
            if (app.closed.isEmpty()) app.discard();
            return app.closed.count() == 1;
        }));
    }

    void replacingEnsembleAsksFirst() {
        EditingWindow app;
        QSignalSpy opened(&app.window().runFiles(), &RunFiles::openRequested);
        app.window().runFiles().startSimulator({});
        QCOMPARE(opened.count(), 0);

        app.discard();
        QCOMPARE(opened.count(), 1);
        EVENTUALLY_VERIFY(!app.question());

        app.window().runFiles().promptForNewEnsemble();
        QTest::keyClick(app.find<NewEnsembleDialog>(), Qt::Key_Return);
        QCOMPARE(opened.count(), 1);

        app.discard();
        QCOMPARE(opened.count(), 2);
    }
};

QTEST_MAIN(TestUnsavedText)

}  // namespace tst_unsaved_text

#include "tst_unsaved_text.moc"
