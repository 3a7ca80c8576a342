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
#include <QTimer>

#include "app/gui/tabs/clusters/remote/connect_dialog.h"
#include "app/gui/tabs/clusters/remote/remote_ensemble_page.h"
#include "app/gui/tabs/start/new_ensemble_dialog.h"
#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/views/znodes/actions/create_znode_dialog.h"
#include "app/gui/views/znodes/editor/znode_editor.h"
#include "app/gui/window/main_window.h"
#include "app/gui/window/run_files.h"
#include "engine/simulation/simulator/simulator.h"
#include "tests/support/dialogs.h"
#include "tests/support/temporary_settings.h"

namespace tst_unsaved_text {

using namespace qs;
using namespace qs::backend;
using namespace qs::model;
using namespace qs::window;
using namespace qs::views;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

class TestUnsavedText : public QObject {
    Q_OBJECT
    RemoteEnsemblePage* connectToRemoteEnsemble() {
        emit m_window->runFiles().connectDialogRequested();
        auto* dialog = m_window->findChild<ConnectDialog*>();
        dialog->setConnection({u"127.0.0.1:1"_s});
        dialog->accept();
        return m_window->findChild<RemoteEnsemblePage*>();
    }

private slots:
    /// Opens a local cluster window with a simulated tree, and edits the data of /a.
    void init() {
        simulator::Simulator lab{simulator::SimulatorConfig{}};
        for (const char* line : {"client ada at all", "client ada: create /a \"x\"", "client ada: create /b \"x\""}) {
            lab.runUntil(lab.now() + VirtualTime::ofMs(3000));
            QVERIFY(lab.execute(*command::parse(line), trace::CommandSource::User).ok());
        }
        lab.runUntil(lab.now() + VirtualTime::ofMs(3000));
        m_run = std::make_unique<Run>(lab.ensembleSettings());
        WindowInfo info;
        info.clusterName = u"dev"_s;
        info.capabilities = capabilitiesOf(LocalBackendOptions{});
        m_window = std::make_unique<MainWindow>(info, ViewContext{*m_run, m_sink, m_live}, m_theme, m_language);
        m_window->show();
        m_window->appendBatch(lab.takeBatch());
        m_run->viewState.setCursor({});  // Ends the replay of the last write.
        m_window->frame().panelColumn().open(u"znodes"_s);
        choose(u"/a"_s);
        text()->setFocus();
        QTest::keyClicks(text(), u"typed "_s);
    }
    void cleanup() { m_window.reset(); }

    void closingAsksFirst() {
        QSignalSpy closed(m_window.get(), &MainWindow::closed);
        m_window->close();
        QCOMPARE(closed.count(), 0);
        QVERIFY(question());
        QTest::keyClick(question(), Qt::Key_Escape);
        QTRY_VERIFY(!question());
        QCOMPARE(closed.count(), 0);
        QCOMPARE(text()->toPlainText(), u"typed x"_s);
        m_window->close();
        discard();
        QCOMPARE(closed.count(), 1);
    }

    void zoomsFocusedEditor() {
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        const int before = text()->fontInfo().pixelSize();
        QTest::keyClick(text(), Qt::Key_Plus, Qt::ControlModifier);
        QVERIFY(text()->fontInfo().pixelSize() > before);
        QTest::keyClick(text(), Qt::Key_Minus, Qt::ControlModifier);
        QCOMPARE(text()->fontInfo().pixelSize(), before);
    }

    void confirmsEditsOfUnselectedZnode() {
        choose(u"/b"_s);
        QCOMPARE(text()->toPlainText(), u"x"_s);
        QSignalSpy closed(m_window.get(), &MainWindow::closed);
        m_window->close();
        QCOMPARE(closed.count(), 0);
        QVERIFY(question());
    }

    void revertedEditsNeedNoConfirmation() {
        for (int i = 0; i < 6; ++i)
            QTest::keyClick(text(), Qt::Key_Backspace);
        QSignalSpy closed(m_window.get(), &MainWindow::closed);
        m_window->close();
        QCOMPARE(closed.count(), 1);
    }

    void attachWindowCanCancelQuit() {
        for (int i = 0; i < 6; ++i)
            QTest::keyClick(text(), Qt::Key_Backspace);
        const QPointer other = connectToRemoteEnsemble();
        tree::Znode znode;
        znode.data = tree::Data("x");
        auto* editor = other->findChild<ZnodeEditor*>();
        editor->setZnode("/a", &znode);
        editor->editBytes("typed");
        const auto closeAndAnswer = [this](QMessageBox::ButtonRole role) {
            m_window->close();
            test::answerMessageBox(role);
        };
        QSignalSpy closed(m_window.get(), &MainWindow::closed);
        closeAndAnswer(QMessageBox::RejectRole);
        QCOMPARE(closed.count(), 0);
        QVERIFY(other->isVisible());
        closeAndAnswer(QMessageBox::DestructiveRole);
        QCOMPARE(closed.count(), 1);
        QTRY_VERIFY(!other);
    }

    void confirmsNewZnodeInAttachWindow() {
        const QPointer other = connectToRemoteEnsemble();
        auto* dialog = new CreateZnodeDialog("/", other);
        dialog->open();
        QTest::keyClicks(dialog->findChild<QLineEdit*>(), u"name"_s);
        QSignalSpy closed(m_window.get(), &MainWindow::closed);
        m_window->close();
        discard();
        QCOMPARE(closed.count(), 0);
        QVERIFY(other->isVisible() && dialog->isVisible() && dialog->findChild<QMessageBox*>());
        delete other;
    }

    void confirmsAgainAfterAbortedQuit() {
        m_window->close();
        discard();
        QTRY_VERIFY(!question());
        QVERIFY(!m_window->close());
        QVERIFY(question());
    }

    void doubleClickDoesNotAnswerNextConfirmation() {
        QSignalSpy closed(m_window.get(), &MainWindow::closed);
        m_window->close();
        const QAbstractButton* button = discardButton();
        QCursor::setPos(button->mapToGlobal(button->rect().center()));
        QTest::keyClick(question(), Qt::Key_Escape);
        QCoreApplication::sendPostedEvents(question(), QEvent::DeferredDelete);
        m_window->close();
        discard();
        QCOMPARE(closed.count(), 0);
        QCursor::setPos({});
        QTRY_VERIFY(closed.count() == 1 || (discard(), closed.count() == 1));
    }

    void replacingEnsembleAsksFirst() {
        QSignalSpy opened(&m_window->runFiles(), &RunFiles::openRequested);
        m_window->runFiles().startSimulator({});
        QCOMPARE(opened.count(), 0);
        discard();
        QCOMPARE(opened.count(), 1);
        QTRY_VERIFY(!question());
        m_window->runFiles().promptForNewEnsemble();
        QTest::keyClick(m_window->findChild<NewEnsembleDialog*>(), Qt::Key_Return);
        QCOMPARE(opened.count(), 1);
        discard();
        QCOMPARE(opened.count(), 2);
    }

private:
    struct Sink : CommandSink {
        void submit(const command::Command&) override {}
    };

    QPlainTextEdit* text() const { return m_window->findChild<QPlainTextEdit*>(u"znodeData"_s); }
    QMessageBox* question() const { return m_window->findChild<QMessageBox*>(u"discardText"_s); }
    void choose(const QString& path) {
        m_window->findChild<QAbstractButton*>(u"znodeEdit"_s)->setChecked(true);
        m_run->viewState.selectZnode(path);
        emit m_live.refreshRequested();
        QTRY_COMPARE(text()->toPlainText(), u"x"_s);
    }
    QAbstractButton* discardButton() const {
        for (QAbstractButton* each : question()->buttons())
            if (each->text() == u"Discard"_s) return each;
        qFatal("no Discard button");
    }
    void discard() {
        QVERIFY(question());
        QTest::mouseClick(discardButton(), Qt::LeftButton);
    }

    test::TemporarySettings m_settings;
    Sink m_sink;
    LiveStatus m_live;
    ThemeManager m_theme;
    LanguageManager m_language{u"en"_s};
    std::unique_ptr<Run> m_run;
    std::unique_ptr<MainWindow> m_window;
};

QTEST_MAIN(TestUnsavedText)

}  // namespace tst_unsaved_text

#include "tst_unsaved_text.moc"
