// Tests the console with real keystrokes: submitting valid commands, reporting the column of a parse error, command
// history, and completion.
#include <QAbstractItemView>
#include <QApplication>
#include <QCompleter>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QSettings>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>

#include "app/gui/views/events/command_console.h"
#include "tests/support/recording_sink.h"
#include "tests/support/temporary_settings.h"

namespace tst_command_console {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

struct Fixture {
    RecordingSink sink;
    TraceIndex index{{Membership::ofSize(3, 0)}};
    LiveStatus live;
    CommandConsole console{index, sink, live};
    QPlainTextEdit* log = console.findChild<QPlainTextEdit*>(u"consoleLog"_s);
    QAbstractItemView* popup = console.findChild<QCompleter*>()->popup();
    QLineEdit* line = console.findChild<QLineEdit*>(u"console"_s);
    QLabel* response = console.findChild<QLabel*>(u"consoleAnswer"_s);

    Fixture() { console.show(); }
    void type(const QString& text) {
        line->clear();
        QTest::keyClicks(line, text);
        QTest::keyClick(line, Qt::Key_Return);
    }
};

}  // namespace

class TstCommandConsole : public QObject {
    Q_OBJECT

private slots:
    void init() { QSettings().clear(); }

    void submitsCommandAndClearsLine() {
        Fixture b;
        b.type(u"  kill leader "_s);
        QCOMPARE(b.sink.lines, QStringList{u"kill leader"_s});
        QVERIFY(b.line->text().isEmpty());
        QVERIFY(!b.response->isVisible());
    }

    void keepsInvalidCommandAndReportsColumn() {
        Fixture b;
        b.type(u"kill nobody"_s);
        QVERIFY(b.sink.lines.isEmpty());
        QCOMPARE(b.line->text(), u"kill nobody"_s);
        QVERIFY(b.response->isVisible());
        QVERIFY2(b.response->text().contains(u"column 6"_s), qPrintable(b.response->text()));
    }

    /// Narration is not sent to the ensemble as a command, but it is part of the run.
    void sayAddsNarration() {
        Fixture b;
        QSignalSpy narrations(&b.live, &LiveStatus::narrationRequested);
        b.type(u"say \"Who leads now?\""_s);
        QCOMPARE(narrations.size(), 1);
        QCOMPARE(narrations.first().first().toString(), u"Who leads now?"_s);
        QVERIFY(b.sink.lines.isEmpty() && b.line->text().isEmpty());
    }

    void handlesHelpAndStatusLocally() {
        Fixture b;
        b.type(u"help"_s);
        QVERIFY(b.response->isVisible() && b.line->text().isEmpty());
        QVERIFY2(b.response->text().contains(u"kill, stop, restart"_s), qPrintable(b.response->text()));
        b.type(u"status"_s);
        QCOMPARE(b.response->text(), u"1 down\n2 down\n3 down"_s);
        QVERIFY(b.sink.lines.isEmpty());
    }

    void ignoresEmptyLine() {
        Fixture b;
        b.type(u"   "_s);
        QVERIFY(b.sink.lines.isEmpty());
        QVERIFY(!b.response->isVisible());
    }

    void arrowKeysBrowseHistoryAndRestoreDraft() {
        Fixture b;
        b.type(u"kill 1"_s);
        b.type(u"restart 1"_s);
        QTest::keyClicks(b.line, u"hea"_s);
        QTest::keyClick(b.line, Qt::Key_Up);
        QCOMPARE(b.line->text(), u"restart 1"_s);
        QTest::keyClick(b.line, Qt::Key_Up);
        QTest::keyClick(b.line, Qt::Key_Up);
        QCOMPARE(b.line->text(), u"kill 1"_s);
        QTest::keyClick(b.line, Qt::Key_Down);
        QTest::keyClick(b.line, Qt::Key_Down);
        QCOMPARE(b.line->text(), u"hea"_s);
    }

    void logsEveryCommandWithItsResponse() {
        Fixture b;
        QVERIFY(!b.log->isVisible());
        b.live.reportCommandResult(u"cut 1<->2"_s, true, u"cut"_s);
        QVERIFY(!b.response->isVisible());
        b.live.reportCommandResult(u"kill 3"_s, false, u"3 is already down"_s);
        QVERIFY(b.response->text().contains(u"3 is already down"_s));
        b.live.appendConsoleLine(u"ann #1: connection loss, outcome unknown"_s);
        QTest::mouseClick(b.console.findChild<QToolButton*>(u"consoleMore"_s), Qt::LeftButton);
        QVERIFY(b.log->isVisible());
        QTRY_VERIFY(b.log->toPlainText().contains(u"outcome unknown"_s));
        const QStringList lines = b.log->toPlainText().split(u'\n');
        QCOMPARE(lines.size(), 3);
        QVERIFY(lines.at(0).startsWith(u"cut 1<->2 "_s));
        QVERIFY(lines.at(1).contains(u"failed"_s));
        QCOMPARE(lines.at(2), u"ann #1: connection loss, outcome unknown"_s);
    }

    void showsEarlierResponsesWhenCreatedLate() {
        RecordingSink sink;
        const TraceIndex index{{Membership::ofSize(3, 0)}};
        LiveStatus live;
        for (std::size_t i = 0; i <= LiveStatus::MaxConsoleLines; ++i)
            live.appendConsoleLine(QString::number(i));
        const CommandConsole console(index, sink, live);
        const QStringList lines = console.findChild<QPlainTextEdit*>(u"consoleLog"_s)->toPlainText().split(u'\n');
        QCOMPARE(lines.size(), static_cast<qsizetype>(LiveStatus::MaxConsoleLines));
        QCOMPARE(lines.first(), u"1"_s);
        QCOMPARE(lines.last(), QString::number(LiveStatus::MaxConsoleLines));
    }

    void historyPersistsAcrossInstances() {
        {
            Fixture b;
            b.type(u"kill 2"_s);
        }
        Fixture b;
        QTest::keyClick(b.line, Qt::Key_Up);
        QCOMPARE(b.line->text(), u"kill 2"_s);
    }

    void historyOmitsPasswords() {
        Fixture b;
        b.type(u"client ada: auth ada:secret"_s);  // invalid because "digest" is missing
        QCOMPARE(b.line->text(), u"client ada: auth ada:secret"_s);
        b.type(u"client ada: auth digest ada:secret"_s);
        const QStringList stored = QSettings().value(u"console/history"_s).toStringList();
        QCOMPARE(stored.size(), 2);
        QVERIFY2(!stored.join(u' ').contains(u"secret"_s), qPrintable(stored.join(u'\n')));
        QTest::keyClick(b.line, Qt::Key_Up);
        QVERIFY(b.line->text().startsWith(u"client ada: auth hashed \"ada:"_s));
    }

    void tabCompletesUniqueMatch() {
        Fixture b;
        QTest::keyClicks(b.line, u"fre"_s);
        QTest::keyClick(b.line, Qt::Key_Tab);
        QCOMPARE(b.line->text(), u"freeze "_s);
        QTest::keyClicks(b.line, u"lea"_s);
        QTest::keyClick(b.line, Qt::Key_Tab);
        QTest::keyClick(b.line, Qt::Key_Return);
        QCOMPARE(b.sink.lines, QStringList{u"freeze leader"_s});
    }

    void offersMultipleMatchesInPopup() {
        Fixture b;
        QTest::keyClicks(b.line, u"kill follower"_s);
        QTest::keyClick(b.line, Qt::Key_Backspace);
        QTest::keyClick(b.line, Qt::Key_Tab);
        QVERIFY(b.popup->isVisible());
        QTest::keyClick(b.popup, Qt::Key_Down);
        QTest::keyClick(b.popup, Qt::Key_Return);
        QVERIFY(!b.popup->isVisible());
        QCOMPARE(b.line->text(), u"kill followers "_s);
    }

    /// Ctrl+Z undoes typing if the line has text. If the line is empty, the key goes to the main window, which undoes
    /// the last move of an exercise.
    void emptyLineDoesNotConsumeUndoShortcut() {
        Fixture b;
        const auto consumesUndo = [&b] {
            QKeyEvent undo(QEvent::ShortcutOverride, Qt::Key_Z, Qt::ControlModifier);
            undo.ignore();
            QApplication::sendEvent(b.line, &undo);
            return undo.isAccepted();
        };
        b.type(u"kill 1"_s);
        QVERIFY(!consumesUndo());
        QTest::keyClicks(b.line, u"ki"_s);
        QVERIFY(consumesUndo());
    }

    void escapeRestoresPreviousFocus() {
        QWidget window;
        QLineEdit before(&window);
        RecordingSink sink;
        TraceIndex index{{Membership::ofSize(3, 0)}};
        LiveStatus live;
        CommandConsole console(index, sink, live, &window);
        window.show();
        window.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&window));
        before.setFocus();
        console.focusInput();
        console.focusInput();
        auto* line = console.findChild<QLineEdit*>(u"console"_s);
        QCOMPARE(QApplication::focusWidget(), line);
        QTest::keyClicks(line, u"ki"_s);
        QTest::keyClick(line, Qt::Key_Escape);
        QCOMPARE(QApplication::focusWidget(), &before);
        QCOMPARE(line->text(), u"ki"_s);
    }

    void tabOnEmptyLineDoesNotComplete() {
        Fixture b;
        b.line->setFocus();
        QTest::keyClick(b.line, Qt::Key_Tab);
        QVERIFY(!b.popup->isVisible());
        QVERIFY(b.line->text().isEmpty());
    }

private:
    test::TemporarySettings m_settings;
};

QTEST_MAIN(TstCommandConsole)

}  // namespace tst_command_console

#include "tst_command_console.moc"
