// Tests the znode editor with real keystrokes: versioned saves, and conflicts after another client has modified the
// znode.
#include <QApplication>
#include <QClipboard>
#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QTextBlock>
#include <QTimer>
#include <QToolButton>

#include "app/gui/views/znodes/editor/znode_editor.h"
#include "tests/support/timers.h"

namespace tst_znode_editor {

using namespace qs;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

tree::Znode znode(const std::string& data, int version) {
    tree::Znode z;
    z.data = tree::Data(data);
    z.acl = tree::openAcl();
    z.version = version;
    z.mzxid = Zxid::of(Epoch{1}, static_cast<std::uint32_t>(version) + 1);
    return z;
}

struct Fixture {
    ZnodeEditor editor;
    QSignalSpy saved{&editor, &ZnodeEditor::saveRequested};
    QPlainTextEdit* text = editor.findChild<QPlainTextEdit*>(u"znodeData"_s);
    QPushButton* save = editor.findChild<QPushButton*>(u"znodeSave"_s);
    QComboBox* format = editor.findChild<QComboBox*>(u"znodeFormat"_s);
    QLabel* notice = editor.findChild<QLabel*>(u"znodeNotice"_s);
    QPushButton* overwrite = editor.findChild<QPushButton*>(u"znodeOverwrite"_s);
    QLabel* problem = editor.findChild<QLabel*>(u"znodeProblem"_s);
    QToolButton* pretty = editor.findChild<QToolButton*>(u"znodePretty"_s);
    QPushButton* theirs = editor.findChild<QPushButton*>(u"znodeTheirs"_s);

    Fixture() {
        editor.resize(500, 400);
        editor.QWidget::show();
    }
    void open(const std::string& data, int version) {
        const tree::Znode z = znode(data, version);
        editor.setZnode("/a", &z);
    }
    std::string savedBytes() const { return saved.last().at(1).value<std::string>(); }
    int savedVersion() const { return saved.last().at(2).toInt(); }
};

}  // namespace

class TstZnodeEditor : public QObject {
    Q_OBJECT

private slots:
    void isDisabledWithoutSelection() {
        Fixture b;
        QVERIFY(!b.text->isEnabled());
        QVERIFY(!b.save->isEnabled());
    }

    void savesWithDisplayedVersion() {
        Fixture b;
        b.open("old", 3);
        QVERIFY(!b.save->isEnabled());
        b.text->selectAll();
        QTest::keyClicks(b.text, u"new"_s);
        QVERIFY(b.save->isEnabled());
        QTest::mouseClick(b.save, Qt::LeftButton);
        QCOMPARE(b.saved.size(), 1);
        QCOMPARE(b.savedBytes(), std::string("new"));
        QCOMPARE(b.savedVersion(), 3);
        QVERIFY(!b.save->isEnabled());
        b.open("new", 4);
        QVERIFY(!b.editor.isDirty());
        QCOMPARE(b.notice->text(), u"Saved as version 4."_s);
    }

    void remoteWriteReplacesUneditedText() {
        Fixture b;
        b.open("old", 0);
        b.open("theirs", 1);
        QCOMPARE(b.text->toPlainText(), u"theirs"_s);
    }

    void remoteWriteKeepsEditedText() {
        Fixture b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.open("theirs", 1);
        QCOMPARE(b.text->toPlainText(), u"my old"_s);
        QVERIFY(b.notice->isVisible());
        QTest::mouseClick(b.overwrite, Qt::LeftButton);
        QCOMPARE(b.savedBytes(), std::string("my old"));
        QCOMPARE(b.savedVersion(), 1);

        b.open("newer", 2);
        QCOMPARE(b.text->toPlainText(), u"my old"_s);
        QVERIFY(b.overwrite->isVisible());
        QCOMPARE(b.saved.size(), 1);
    }

    void comparingAConflictChangesNothing() {
        Fixture b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.open("theirs", 1);
        b.editor.findChild<QPushButton*>(u"znodeCompareConflict"_s)->click();
        QCOMPARE(b.editor.findChild<QPlainTextEdit*>(u"comparedLeft"_s)->toPlainText(), u"theirs"_s);
        QCOMPARE(b.editor.findChild<QPlainTextEdit*>(u"comparedRight"_s)->toPlainText(), u"my old"_s);

        b.editor.findChild<QDialog*>()->close();
        QCOMPARE(b.saved.size(), 0);
        QCOMPARE(b.text->toPlainText(), u"my old"_s);
    }

    void validatesJsonWhileTyping() {
        Fixture b;
        b.open("{\"a\":1}", 0);
        QCOMPARE(b.format->currentText(), u"JSON"_s);
        QVERIFY(!b.problem->isVisible());
        QCOMPARE(b.text->toPlainText(), u"{\n  \"a\": 1\n}"_s);
        b.text->moveCursor(QTextCursor::End);
        QTest::keyClick(b.text, Qt::Key_Backspace);
        QVERIFY(b.problem->isVisible());
        QVERIFY2(b.problem->text().contains(u"Line 3, column 1"_s), qPrintable(b.problem->text()));
        QVERIFY(b.save->isEnabled());  // an error is shown, but does not prevent saving
        QVERIFY(!b.pretty->isEnabled());

        b.text->moveCursor(QTextCursor::Start);
        emit b.problem->linkActivated({});
        QVERIFY(b.text->textCursor().atEnd());
    }

    void editsFormattedJsonAndSavesOriginalLayout() {
        Fixture b;
        b.open("{\"a\":[1,2]}", 0);
        QCOMPARE(b.text->toPlainText().count(u'\n'), 5);
        QVERIFY(!b.editor.isDirty());
        b.text->moveCursor(QTextCursor::End);
        for (int i = 0; i < 2; ++i)
            b.text->moveCursor(QTextCursor::PreviousCharacter);
        b.text->moveCursor(QTextCursor::EndOfLine);
        QTest::keyClicks(b.text, u",\"b\": 3"_s);
        b.editor.save();
        QCOMPARE(b.savedBytes(), std::string("{\"a\":[1,2],\"b\":3}"));
    }

    void prettyPrintSettingAppliesToNextZnode() {
        Fixture b;
        b.open("{\"a\":[1,2]}", 0);
        QTest::mouseClick(b.pretty, Qt::LeftButton);
        QCOMPARE(b.text->toPlainText(), u"{\"a\":[1,2]}"_s);
        const tree::Znode other = znode("[3,4]", 0);
        b.editor.setZnode("/b", &other);
        QCOMPARE(b.text->toPlainText(), u"[3,4]"_s);
        QTest::mouseClick(b.pretty, Qt::LeftButton);
        b.open("{\"a\":[1,2]}", 0);
        QCOMPARE(b.text->toPlainText().count(u'\n'), 5);
    }

    void queuesSaveWhileAnotherIsInFlight() {
        Fixture b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"a"_s);
        b.editor.save();
        QTest::keyClicks(b.text, u"b"_s);
        QVERIFY(b.save->isEnabled());
        b.editor.save();
        QCOMPARE(b.saved.size(), 1);
        b.open("aold", 1);
        QCOMPARE(b.saved.size(), 2);
        QCOMPARE(b.savedBytes(), std::string("abold"));
        QCOMPARE(b.savedVersion(), 1);
        b.open("abold", 2);
        QCOMPARE(b.notice->text(), u"Saved as version 2."_s);
        QTest::keyClicks(b.text, u"c"_s);
        QVERIFY(!b.notice->isVisible());
    }

    void sendsQueuedTextWhileAnotherZnodeIsShown() {
        Fixture b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"a"_s);
        b.editor.save();
        QTest::keyClicks(b.text, u"b"_s);
        b.editor.save();
        QTest::keyClicks(b.text, u"half"_s);
        const tree::Znode other = znode("words", 0);
        b.editor.setZnode("/b", &other);
        b.editor.handleResponse("/a", "aold", {});
        QCOMPARE(b.saved.size(), 2);
        QCOMPARE(b.savedBytes(), std::string("abold"));
        QCOMPARE(b.savedVersion(), 1);
        b.editor.handleResponse("/a", "abold", {});
        b.open("abold", 2);
        QCOMPARE(b.text->toPlainText(), u"abhalfold"_s);
        QVERIFY(b.save->isEnabled());
    }

    void savesInvalidJsonOnSecondClick() {
        const auto restoreInterval = test::extendDoubleClickInterval();
        Fixture b;
        b.open("[1]", 0);
        b.text->moveCursor(QTextCursor::End);
        QTest::keyClick(b.text, Qt::Key_Backspace);
        b.editor.save();
        QCOMPARE(b.saved.size(), 0);
        QVERIFY(b.notice->text().contains(u"syntax error"_s));
        b.editor.save();  // a double-click, before the user could have read the warning
        QCOMPARE(b.saved.size(), 0);
        QApplication::setDoubleClickInterval(0);
        b.editor.save();
        QCOMPARE(b.savedBytes(), std::string("[1"));
    }

    void typingContinuesAfterZnodeIsDeleted() {
        Fixture b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.editor.setZnode("/a", nullptr);
        QTest::keyClicks(b.text, u"own "_s);
        QCOMPARE(b.text->toPlainText(), u"my own old"_s);
    }

    void oversizedValueReportsLimit() {
        Fixture b;
        b.open("old", 0);
        b.editor.editBytes(std::string(1'200'000, 'x'));
        QVERIFY2(b.problem->text().contains(u"1,200,000"_s) && b.problem->text().contains(u"1,048,553"_s),
                 qPrintable(b.problem->text()));
        QVERIFY(!b.save->isEnabled());
    }

    void remembersFormatPerZnode() {
        Fixture b;
        b.open("text", 0);
        b.format->setCurrentIndex(2);
        const tree::Znode other = znode("words", 0);
        b.editor.setZnode("/b", &other);
        QCOMPARE(b.format->currentText(), u"Text"_s);
        b.open("text", 0);
        QCOMPARE(b.format->currentText(), u"Hex"_s);
    }

    /// Undo must not show the old text in the format of the newer text.
    void undoRestoresTextWithItsFormat() {
        Fixture b;
        b.open("[1,2]", 0);
        const QString json = b.text->toPlainText();
        b.editor.editBytes(std::string("\x00\xff", 2));
        QCOMPARE(b.format->currentText(), u"Hex"_s);
        b.text->undo();
        QCOMPARE(b.format->currentText(), u"JSON"_s);
        QCOMPARE(b.text->toPlainText(), json);
        QVERIFY(!b.editor.isDirty());
        b.text->redo();
        QCOMPARE(b.format->currentText(), u"Hex"_s);
        b.editor.save();
        QCOMPARE(b.savedBytes(), std::string("\x00\xff", 2));
    }

    void saveKeepsCursorPosition() {
        Fixture b;
        b.open("{\"a\":1}", 0);
        b.text->moveCursor(QTextCursor::Down);
        b.text->moveCursor(QTextCursor::EndOfLine);
        QTest::keyClicks(b.text, u",\"b\":2"_s);
        b.editor.save();
        b.open(b.savedBytes(), 1);
        QCOMPARE(b.notice->text(), u"Saved as version 1."_s);
        QTest::keyClicks(b.text, u"3"_s);
        b.editor.save();
        QCOMPARE(b.savedBytes(), std::string("{\"a\":1,\"b\":23}"));
    }

    /// The new znode has the same version as the old one, so the server would accept the write.
    void doesNotOverwriteRecreatedZnode() {
        Fixture b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.editor.setZnode("/a", nullptr);
        tree::Znode again = znode("theirs", 0);
        again.czxid = again.mzxid = Zxid::of(Epoch{1}, 9);
        b.editor.setZnode("/a", &again);
        QTest::mouseClick(b.save, Qt::LeftButton);
        QCOMPARE(b.saved.size(), 0);
        QVERIFY(b.overwrite->isVisible());
        QCOMPARE(b.text->toPlainText(), u"my old"_s);
    }

    void incompleteHexSurvivesSaveOfEmptyText() {
        Fixture b;
        b.open(std::string("\x01\x02", 2), 0);
        b.text->selectAll();
        QTest::keyClick(b.text, Qt::Key_Delete);
        b.editor.save();
        QTest::keyClicks(b.text, u"abc"_s);
        const tree::Znode other = znode("words", 0);
        b.editor.setZnode("/b", &other);
        b.editor.handleResponse("/a", "", {});
        QCOMPARE(b.editor.unsavedPaths(), std::vector<std::string>{"/a"});
    }

    void historyShowsOldDataAndKeepsUnsavedText() {
        Fixture b;
        b.open("new", 1);
        QTest::keyClicks(b.text, u"my "_s);
        const tree::Znode before = znode("old", 0);
        b.editor.setHistoricalZnode("/a", &before);
        QCOMPARE(b.text->toPlainText(), u"old"_s);
        QVERIFY(b.text->isReadOnly() && !b.editor.unsavedPaths().empty());
        b.open("new", 1);
        QCOMPARE(b.text->toPlainText(), u"my new"_s);
        QVERIFY(b.save->isEnabled());
    }

    /// The response was lost, but the znode shows that the save succeeded.
    void detectsSuccessAfterUnknownOutcome() {
        Fixture b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.editor.save();
        b.editor.handleResponse("/a", "my old", u"unknown"_s);
        b.open("my old", 1);
        QVERIFY(!b.editor.isDirty());
        QCOMPARE(b.notice->text(), u"Saved as version 1."_s);
    }

    void reportsSaveWaitingWhilePaused() {
        Fixture b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.editor.save();
        b.editor.setSaveDelayReason(u"Time is paused."_s);
        QVERIFY(b.notice->text().contains(u"paused"_s));
        b.editor.setSaveDelayReason({});
        QVERIFY(!b.notice->text().contains(u"paused"_s));
    }

    void textThatEditingWouldAlterIsEditedAsHex() {
        for (const std::string bytes : {"a\r\nb\n", "a\rb", "a\u00a0b", "\ufeffa", "[\"\u2028\"]"}) {
            Fixture b;
            b.open(bytes, 0);
            QTest::keyClicks(b.text, u"x"_s);
            QVERIFY(b.text->isReadOnly() && !b.editor.isDirty());
            QVERIFY(b.problem->text().contains(u"Select Hex"_s));

            b.format->setCurrentIndex(2);
            QTest::keyClicks(b.text, u"78"_s);
            b.format->setCurrentIndex(0);
            b.editor.save();
            QCOMPARE(b.savedBytes(), "x" + bytes);
        }
    }

    void highlightsJson() {
        const auto colorCount = [](const std::string& data) {
            Fixture b;
            b.open(data, 0);
            std::set<QRgb> colors;
            for (QTextBlock block = b.text->document()->begin(); block.isValid(); block = block.next())
                for (const QTextLayout::FormatRange& range : block.layout()->formats())
                    colors.insert(range.format.foreground().color().rgb());
            return b.editor.canSave() ? -1 : static_cast<int>(colors.size());
        };
        QCOMPARE(colorCount(R"({"key": ["text", 1]})"), 3);
        QCOMPARE(colorCount(R"(key "text" 1)"), 0);
    }

    void veryLongValueOpensReadOnlyInFewShortBlocks() {
        for (const char filler : {'x', '\n', '\xff'}) {
            Fixture b;
            b.open(std::string(100'000, filler), 0);
            QTest::keyClicks(b.text, u"ab"_s);
            QVERIFY(b.text->isReadOnly() && !b.editor.isDirty());
            QVERIFY(b.problem->text().contains(u"too slow"_s));
            QVERIFY(b.text->blockCount() < 4000 && b.text->document()->firstBlock().length() < 2000);

            b.open("short", 1);
            QVERIFY(!b.text->isReadOnly() && !b.problem->isVisible());
        }
    }

    void veryLongPasteCanBeUndoneOrSaved() {
        Fixture b;
        b.open("old", 0);
        const std::string line(500'000, 'x');
        QGuiApplication::clipboard()->setText(QString::fromStdString(line));
        QTest::keyClicks(b.text, u"my "_s);
        b.text->paste();
        QVERIFY(b.text->isReadOnly());

        QTest::keyClick(b.text, Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(b.text->toPlainText(), u"my old"_s);
        QVERIFY(!b.text->isReadOnly());

        b.text->redo();
        const tree::Znode other = znode("words", 0);
        b.editor.setZnode("/b", &other);
        b.open("old", 0);
        b.editor.save();
        QVERIFY(b.savedBytes() == "my " + line + "old");
    }

    void pastedMinifiedJsonStaysEditable() {
        Fixture b;
        b.open("[1]", 0);
        const QString json = u"[%1 0]"_s.arg(u"\"value\","_s.repeated(2000));
        QGuiApplication::clipboard()->setText(json);
        b.text->selectAll();
        b.text->paste();
        QVERIFY(!b.text->isReadOnly());
        b.editor.save();
        QVERIFY(b.savedBytes() == QString(json).remove(u' ').toStdString());
    }

    void formatSurvivesPasteOverWholeText() {
        Fixture b;
        b.open("a", 0);
        b.format->setCurrentIndex(2);
        QGuiApplication::clipboard()->setText(u"68 69"_s);
        b.text->selectAll();
        b.text->paste();
        b.editor.save();
        QCOMPARE(b.savedBytes(), std::string("hi"));
    }

    void keepsPastedNoBreakSpace() {
        Fixture b;
        b.open("", 0);
        QGuiApplication::clipboard()->setText(u"a\u00a0b\nc"_s);
        b.text->paste();
        b.editor.save();
        QCOMPARE(b.savedBytes(), std::string("a\u00a0b\nc"));
    }

    void formatSurvivesNewLineInEmptiedText() {
        Fixture b;
        b.open("a", 0);
        b.format->setCurrentIndex(2);
        b.text->selectAll();
        QTest::keyClick(b.text, Qt::Key_Delete);
        QTest::keyClick(b.text, Qt::Key_Return);
        QTest::keyClicks(b.text, u"62"_s);
        b.editor.save();
        QCOMPARE(b.savedBytes(), std::string("b"));
    }

    void editPreservesCrlf() {
        Fixture b;
        b.open("a\r\nb\r\n", 0);
        QVERIFY(!b.editor.isDirty());
        QTest::keyClicks(b.text, u"x"_s);
        b.editor.save();
        QCOMPARE(b.savedBytes(), std::string("xa\r\nb\r\n"));
    }

    void disablesSaveWhenReadOnly() {
        Fixture b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"x"_s);
        b.editor.setReadOnly(u"You are viewing history."_s);
        QVERIFY(!b.save->isEnabled());
        QCOMPARE(b.save->toolTip(), u"You are viewing history."_s);
        QVERIFY(b.text->isReadOnly());
        b.editor.setReadOnly({});
        QVERIFY(b.save->isEnabled());
    }

    void discardAsksForConfirmationAndCannotBeUndone() {
        Fixture b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.open("theirs", 1);
        for (const auto answer : {QMessageBox::Cancel, QMessageBox::Discard}) {
            QCOMPARE(b.text->toPlainText(), u"my old"_s);
            QTest::mouseClick(b.theirs, Qt::LeftButton);
            qobject_cast<QMessageBox*>(QApplication::activeModalWidget())->button(answer)->click();
        }
        b.text->undo();
        QCOMPARE(b.text->toPlainText(), u"theirs"_s);
        QVERIFY(!b.editor.isDirty());
        QCOMPARE(b.saved.size(), 0);
    }

    void rejectedSaveKeepsTextAndShowsReason() {
        Fixture b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.editor.save();
        b.editor.handleResponse("/a", "my old", u"the version changed"_s);
        QCOMPARE(b.text->toPlainText(), u"my old"_s);
        QVERIFY(b.notice->text().contains(u"the version changed"_s));
        QVERIFY(b.save->isEnabled());
    }

    void saveRejectedWhileAnotherZnodeIsShownKeepsText() {
        Fixture b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.editor.save();
        const tree::Znode other = znode("words", 0);
        b.editor.setZnode("/b", &other);
        b.editor.handleResponse("/a", "my old", u"the version changed"_s);
        QCOMPARE(b.text->toPlainText(), u"words"_s);
        b.open("old", 0);
        QCOMPARE(b.text->toPlainText(), u"my old"_s);
        QVERIFY(b.save->isEnabled());
    }

    void inFlightSaveContinuesWhileAnotherZnodeIsShown() {
        Fixture b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.editor.save();
        const tree::Znode other = znode("words", 0);
        b.editor.setZnode("/b", &other);
        b.open("old", 0);
        QCOMPARE(b.text->toPlainText(), u"my old"_s);
        QVERIFY(!b.save->isEnabled());
        b.open("my old", 1);
        QVERIFY(!b.editor.isDirty());
        QCOMPARE(b.notice->text(), u"Saved as version 1."_s);
    }

    /// Once the save has succeeded, the text is no longer unsaved, regardless of later writes by other clients.
    void saveCompletedWhileAnotherZnodeIsShownLeavesNoUnsavedText() {
        Fixture b;
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        b.editor.save();
        const tree::Znode other = znode("words", 0);
        b.editor.setZnode("/b", &other);
        b.editor.handleResponse("/a", "my old", {});
        b.open("theirs", 2);
        QCOMPARE(b.text->toPlainText(), u"theirs"_s);
        QVERIFY(!b.notice->isVisible());
    }

    void newLineEndingsSurviveSwitchingZnodes() {
        Fixture b;
        b.open(std::string("\x00", 1), 0);
        b.text->selectAll();
        QTest::keyClicks(b.text, u"61 0d 0a"_s);
        b.format->setCurrentIndex(0);
        const tree::Znode other = znode("words", 0);
        b.editor.setZnode("/b", &other);
        b.open(std::string("\x00", 1), 0);
        b.editor.save();
        QCOMPARE(b.savedBytes(), std::string("a\r\n"));
    }

    void binaryDataOpensAsHexAndSurvivesSave() {
        Fixture b;
        const std::string binary("\x00\xff\x10", 3);
        b.open(binary, 0);
        QCOMPARE(b.format->currentText(), u"Hex"_s);
        QCOMPARE(b.text->toPlainText(), u"00 ff 10"_s);
        b.format->setCurrentIndex(0);
        QVERIFY(b.text->isReadOnly() && !b.editor.isDirty());
        b.format->setCurrentIndex(2);
        b.text->moveCursor(QTextCursor::End);
        QTest::keyClicks(b.text, u" 7f"_s);
        b.editor.save();
        QCOMPARE(b.savedBytes(), std::string("\x00\xff\x10\x7f", 4));
    }

    void oddNumberOfHexDigitsCannotBeSaved() {
        Fixture b;
        b.open("a", 0);
        b.format->setCurrentIndex(2);
        QCOMPARE(b.text->toPlainText(), u"61"_s);
        b.text->moveCursor(QTextCursor::End);
        QTest::keyClicks(b.text, u" 6"_s);
        QVERIFY(!b.save->isEnabled());
        QTest::keyClicks(b.text, u"2"_s);
        QVERIFY(b.save->isEnabled());
    }

    void keepsTextOfDeletedZnodeAndRecreatesIt() {
        Fixture b;
        QSignalSpy created(&b.editor, &ZnodeEditor::createRequested);
        b.open("old", 0);
        QTest::keyClicks(b.text, u"my "_s);
        const tree::Znode other = znode("words", 0);
        b.editor.setZnode("/b", &other);
        b.editor.setZnode("/a", nullptr);
        QCOMPARE(b.text->toPlainText(), u"my old"_s);
        QTest::mouseClick(b.editor.findChild<QPushButton*>(u"znodeCreateAgain"_s), Qt::LeftButton);
        QCOMPARE(created.size(), 1);
        QCOMPARE(created.first().at(1).value<std::string>(), std::string("my old"));
        tree::Znode again = znode("my old", 0);
        again.czxid = again.mzxid = Zxid::of(Epoch{2}, 1);
        b.editor.setZnode("/a", &again);
        QVERIFY(b.editor.unsavedPaths().empty());
    }

    void reportsDeletedZnodeAndDisablesEditing() {
        Fixture b;
        b.open("a", 0);
        b.editor.setZnode("/a", nullptr);
        QVERIFY(b.notice->text().contains(u"no longer exists"_s));
        QVERIFY(!b.text->isEnabled());
    }
};

QTEST_MAIN(TstZnodeEditor)

}  // namespace tst_znode_editor

#include "tst_znode_editor.moc"
