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
#include "tests/support/runs.h"
#include "tests/support/temporary_settings.h"
#include "tests/support/widgets.h"

namespace tst_command_console {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

struct ShownConsole : test::ViewedRun {
    CommandConsole widget{index, *this, live};
    QPlainTextEdit& log = test::child<QPlainTextEdit>(widget, "consoleLog");
    QAbstractItemView& popup = *test::child<QCompleter>(widget).popup();
    QLineEdit& line = test::child<QLineEdit>(widget, "console");
    QLabel& response = test::child<QLabel>(widget, "consoleAnswer");

    ShownConsole() { test::showWindow(widget); }

    void enter(const QString& text) { test::enter(line, text); }
    void press(Qt::Key key) { QTest::keyClick(&line, key); }
};

}  // namespace

class TestCommandConsole : public QObject {
    Q_OBJECT

private slots:
    void init() { QSettings().clear(); }

    void submitsCommandAndClearsLine() {
        ShownConsole console;
        console.enter(u"  kill leader "_s);
        QCOMPARE(console.submitted, QStringList{u"kill leader"_s});
        QVERIFY(console.line.text().isEmpty());
        QVERIFY(!console.response.isVisible());
    }

    void keepsInvalidCommandAndReportsColumn() {
        ShownConsole console;
        console.enter(u"kill nobody"_s);
        QVERIFY(console.submitted.isEmpty());
        QCOMPARE(console.line.text(), u"kill nobody"_s);
        QVERIFY(console.response.isVisible());
        QVERIFY2(console.response.text().contains(u"column 6"_s), qPrintable(console.response.text()));
    }

    /// Narration is not sent to the ensemble as a command, but it is part of the run.
    void sayAddsNarration() {
        ShownConsole console;
        QSignalSpy narrations(&console.live, &LiveStatus::narrationRequested);
        console.enter(u"say \"Who leads now?\""_s);
        QCOMPARE(narrations.size(), 1);
        QCOMPARE(narrations.first().first().toString(), u"Who leads now?"_s);
        QVERIFY(console.submitted.isEmpty());
        QVERIFY(console.line.text().isEmpty());
    }

    void handlesHelpAndStatusLocally() {
        ShownConsole console;
        console.enter(u"help"_s);
        QVERIFY(console.response.isVisible());
        QVERIFY(console.line.text().isEmpty());
        QVERIFY2(console.response.text().contains(u"kill, stop, restart"_s), qPrintable(console.response.text()));
        console.enter(u"status"_s);
        QCOMPARE(console.response.text(), u"1 down\n2 down\n3 down"_s);
        QVERIFY(console.submitted.isEmpty());
    }

    void ignoresEmptyLine() {
        ShownConsole console;
        console.enter(u"   "_s);
        QVERIFY(console.submitted.isEmpty());
        QVERIFY(!console.response.isVisible());
    }

    void arrowKeysBrowseHistoryAndRestoreDraft() {
        ShownConsole console;
        console.enter(u"kill 1"_s);
        console.enter(u"restart 1"_s);
        QTest::keyClicks(&console.line, u"hea"_s);
        console.press(Qt::Key_Up);
        QCOMPARE(console.line.text(), u"restart 1"_s);

        console.press(Qt::Key_Up);
        console.press(Qt::Key_Up);
        QCOMPARE(console.line.text(), u"kill 1"_s);

        console.press(Qt::Key_Down);
        console.press(Qt::Key_Down);
        QCOMPARE(console.line.text(), u"hea"_s);
    }

    void logsEveryCommandWithItsResponse() {
        ShownConsole console;
        QVERIFY(!console.log.isVisible());

        console.live.reportCommandResult(*command::parse("cut 1<->2"), true, u"cut"_s);
        QVERIFY(!console.response.isVisible());

        console.live.reportCommandResult(*command::parse("kill 3"), false, u"3 is already down"_s);
        QVERIFY(console.response.text().contains(u"3 is already down"_s));

        console.live.appendConsoleLine(u"ann #1: connection loss, outcome unknown"_s);
        test::click(test::child<QToolButton>(console.widget, "consoleMore"));
        QVERIFY(console.log.isVisible());
        EVENTUALLY_VERIFY(console.log.toPlainText().contains(u"outcome unknown"_s));
        const QStringList lines = console.log.toPlainText().split(u'\n');
        QCOMPARE(lines.size(), 3);
        QVERIFY(lines.at(0).startsWith(u"cut 1<->2 "_s));
        QVERIFY(lines.at(1).contains(u"failed"_s));
        QCOMPARE(lines.at(2), u"ann #1: connection loss, outcome unknown"_s);
    }

    void showsEarlierResponsesWhenCreatedLate() {
        test::ViewedRun viewed;
        for (std::size_t i = 0; i <= LiveStatus::MaxConsoleLines; ++i)
            viewed.live.appendConsoleLine(QString::number(i));
        const CommandConsole console(viewed.index, viewed, viewed.live);
        const QStringList lines = test::child<QPlainTextEdit>(console, "consoleLog").toPlainText().split(u'\n');
        QCOMPARE(lines.size(), static_cast<qsizetype>(LiveStatus::MaxConsoleLines));
        QCOMPARE(lines.first(), u"1"_s);
        QCOMPARE(lines.last(), QString::number(LiveStatus::MaxConsoleLines));
    }

    void historyPersistsAcrossInstances() {
        {
            ShownConsole console;
            console.enter(u"kill 2"_s);
        }
        ShownConsole console;
        console.press(Qt::Key_Up);
        QCOMPARE(console.line.text(), u"kill 2"_s);
    }

    void historyOmitsPasswords() {
        ShownConsole console;
        console.enter(u"client ada: auth ada:secret"_s);  // invalid because "digest" is missing
        QCOMPARE(console.line.text(), u"client ada: auth ada:secret"_s);
        console.enter(u"client ada: auth digest ada:secret"_s);
        const QStringList stored = QSettings().value(u"console/history"_s).toStringList();
        QCOMPARE(stored.size(), 2);
        QVERIFY2(!stored.join(u' ').contains(u"secret"_s), qPrintable(stored.join(u'\n')));
        console.press(Qt::Key_Up);
        QVERIFY(console.line.text().startsWith(u"client ada: auth hashed \"ada:"_s));
    }

    void tabCompletesUniqueMatch() {
        ShownConsole console;
        QTest::keyClicks(&console.line, u"fre"_s);
        console.press(Qt::Key_Tab);
        QCOMPARE(console.line.text(), u"freeze "_s);
        QTest::keyClicks(&console.line, u"lea"_s);
        console.press(Qt::Key_Tab);
        console.press(Qt::Key_Return);
        QCOMPARE(console.submitted, QStringList{u"freeze leader"_s});
    }

    void offersMultipleMatchesInPopup() {
        ShownConsole console;
        QTest::keyClicks(&console.line, u"kill follower"_s);
        console.press(Qt::Key_Backspace);
        console.press(Qt::Key_Tab);
        QVERIFY(console.popup.isVisible());
        QTest::keyClick(&console.popup, Qt::Key_Down);
        QTest::keyClick(&console.popup, Qt::Key_Return);
        QVERIFY(!console.popup.isVisible());
        QCOMPARE(console.line.text(), u"kill followers "_s);
    }

    /// Ctrl+Z undoes typing if the line has text. If the line is empty, the key goes to the main window, which undoes
    /// the last move of an exercise.
    void emptyLineDoesNotConsumeUndoShortcut() {
        ShownConsole console;
        const auto consumesUndo = [&console] {
            QKeyEvent undo(QEvent::ShortcutOverride, Qt::Key_Z, Qt::ControlModifier);
            undo.ignore();
            QApplication::sendEvent(&console.line, &undo);
            return undo.isAccepted();
        };

        console.enter(u"kill 1"_s);
        QVERIFY(!consumesUndo());

        QTest::keyClicks(&console.line, u"ki"_s);
        QVERIFY(consumesUndo());
    }

    void escapeRestoresPreviousFocus() {
        QWidget window;
        QLineEdit before(&window);
        test::ViewedRun viewed;
        CommandConsole console(viewed.index, viewed, viewed.live, &window);
        test::showWindow(window);
        before.setFocus();
        console.focusInput();
        console.focusInput();
        auto& line = test::child<QLineEdit>(console, "console");
        QCOMPARE(QApplication::focusWidget(), &line);

        QTest::keyClicks(&line, u"ki"_s);
        QTest::keyClick(&line, Qt::Key_Escape);
        QCOMPARE(QApplication::focusWidget(), &before);
        QCOMPARE(line.text(), u"ki"_s);
    }

    void tabOnEmptyLineDoesNotComplete() {
        ShownConsole console;
        console.line.setFocus();
        console.press(Qt::Key_Tab);
        QVERIFY(!console.popup.isVisible());
        QVERIFY(console.line.text().isEmpty());
    }

private:
    test::TemporarySettings m_settings;
};

QTEST_MAIN(TestCommandConsole)

}  // namespace tst_command_console

#include "tst_command_console.moc"
