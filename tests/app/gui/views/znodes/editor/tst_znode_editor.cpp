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

#include "app/gui/views/znodes/editor/znode_editor.h"
#include "tests/support/timers.h"
#include "tests/support/widgets.h"

namespace tst_znode_editor {

using namespace qs;
using namespace qs::views;
using namespace Qt::StringLiterals;
using test::child;
using test::click;

namespace {

tree::Znode znode(const std::string& data, int version) {
    tree::Znode out;
    out.data = tree::Data(data);
    out.acl = tree::openAcl();
    out.version = version;
    out.mzxid = Zxid::of(Epoch{1}, static_cast<std::uint32_t>(version) + 1);
    return out;
}

/// The editor in its own window, with the saves that it has requested.
struct ShownEditor : ZnodeEditor {
    QSignalSpy saved{this, &ZnodeEditor::saveRequested};
    QPlainTextEdit& text = child<QPlainTextEdit>(*this, "znodeData");
    QComboBox& format = child<QComboBox>(*this, "znodeFormat");
    QLabel& notice = child<QLabel>(*this, "znodeNotice");
    QLabel& problem = child<QLabel>(*this, "znodeProblem");
    QWidget& saveButton = child(*this, "znodeSave");
    QWidget& overwrite = child(*this, "znodeOverwrite");
    QWidget& pretty = child(*this, "znodePretty");
    QWidget& theirs = child(*this, "znodeTheirs");

    ShownEditor() { test::showWindow(*this, {500, 400}); }

    /// Shows /a in this state, as the panel does after a selection or a write.
    void open(const std::string& bytes, int version = 0) {
        const tree::Znode shown = znode(bytes, version);
        setZnode("/a", &shown);
    }
    /// Shows /b.
    void openAnother(const std::string& bytes = "words") {
        const tree::Znode shown = znode(bytes, 0);
        setZnode("/b", &shown);
    }
    void type(const char* keys) { QTest::keyClicks(&text, QString::fromLatin1(keys)); }

    QString shownText() const { return text.toPlainText(); }
    std::string savedBytes() const { return saved.last().at(1).value<std::string>(); }
    int savedVersion() const { return saved.last().at(2).toInt(); }
};

}  // namespace

class TestZnodeEditor : public QObject {
    Q_OBJECT

private slots:
    void isDisabledWithoutSelection() {
        ShownEditor editor;
        QVERIFY(!editor.text.isEnabled());
        QVERIFY(!editor.saveButton.isEnabled());
    }

    void savesWithDisplayedVersion() {
        ShownEditor editor;
        editor.open("old", 3);
        QVERIFY(!editor.saveButton.isEnabled());

        editor.text.selectAll();
        editor.type("new");
        QVERIFY(editor.saveButton.isEnabled());

        click(editor.saveButton);
        QCOMPARE(editor.saved.size(), 1);
        QCOMPARE(editor.savedBytes(), std::string("new"));
        QCOMPARE(editor.savedVersion(), 3);
        QVERIFY(!editor.saveButton.isEnabled());

        editor.open("new", 4);
        QVERIFY(!editor.isDirty());
        QCOMPARE(editor.notice.text(), u"Saved as version 4."_s);
    }

    void remoteWriteReplacesUneditedText() {
        ShownEditor editor;
        editor.open("old");
        editor.open("theirs", 1);
        QCOMPARE(editor.shownText(), u"theirs"_s);
    }

    void remoteWriteKeepsEditedText() {
        ShownEditor editor;
        editor.open("old");
        editor.type("my ");
        editor.open("theirs", 1);
        QCOMPARE(editor.shownText(), u"my old"_s);
        QVERIFY(editor.notice.isVisible());
        click(editor.overwrite);
        QCOMPARE(editor.savedBytes(), std::string("my old"));
        QCOMPARE(editor.savedVersion(), 1);

        editor.open("newer", 2);
        QCOMPARE(editor.shownText(), u"my old"_s);
        QVERIFY(editor.overwrite.isVisible());
        QCOMPARE(editor.saved.size(), 1);
    }

    void comparingAConflictChangesNothing() {
        ShownEditor editor;
        editor.open("old");
        editor.type("my ");
        editor.open("theirs", 1);
        child<QPushButton>(editor, "znodeCompareConflict").click();
        QCOMPARE(child<QPlainTextEdit>(editor, "comparedLeft").toPlainText(), u"theirs"_s);
        QCOMPARE(child<QPlainTextEdit>(editor, "comparedRight").toPlainText(), u"my old"_s);

        child<QDialog>(editor).close();
        QCOMPARE(editor.saved.size(), 0);
        QCOMPARE(editor.shownText(), u"my old"_s);
    }

    void validatesJsonWhileTyping() {
        ShownEditor editor;
        editor.open("{\"a\":1}");
        QCOMPARE(editor.format.currentText(), u"JSON"_s);
        QVERIFY(!editor.problem.isVisible());
        QCOMPARE(editor.shownText(), u"{\n  \"a\": 1\n}"_s);
        editor.text.moveCursor(QTextCursor::End);
        QTest::keyClick(&editor.text, Qt::Key_Backspace);
        QVERIFY(editor.problem.isVisible());
        QVERIFY2(editor.problem.text().contains(u"Line 3, column 1"_s), qPrintable(editor.problem.text()));
        QVERIFY(editor.saveButton.isEnabled());  // an error is shown, but does not prevent saving
        QVERIFY(!editor.pretty.isEnabled());

        editor.text.moveCursor(QTextCursor::Start);
        emit editor.problem.linkActivated({});
        QVERIFY(editor.text.textCursor().atEnd());
    }

    void editsFormattedJsonAndSavesOriginalLayout() {
        ShownEditor editor;
        editor.open("{\"a\":[1,2]}");
        QCOMPARE(editor.shownText().count(u'\n'), 5);
        QVERIFY(!editor.isDirty());

        editor.text.moveCursor(QTextCursor::End);
        for (int i = 0; i < 2; ++i)
            editor.text.moveCursor(QTextCursor::PreviousCharacter);
        editor.text.moveCursor(QTextCursor::EndOfLine);
        editor.type(",\"b\": 3");
        editor.save();
        QCOMPARE(editor.savedBytes(), std::string("{\"a\":[1,2],\"b\":3}"));
    }

    void prettyPrintSettingAppliesToNextZnode() {
        ShownEditor editor;
        editor.open("{\"a\":[1,2]}");
        click(editor.pretty);
        QCOMPARE(editor.shownText(), u"{\"a\":[1,2]}"_s);
        editor.openAnother("[3,4]");
        QCOMPARE(editor.shownText(), u"[3,4]"_s);
        click(editor.pretty);
        editor.open("{\"a\":[1,2]}");
        QCOMPARE(editor.shownText().count(u'\n'), 5);
    }

    void queuesSaveWhileAnotherIsInFlight() {
        ShownEditor editor;
        editor.open("old");
        editor.type("a");
        editor.save();
        editor.type("b");
        QVERIFY(editor.saveButton.isEnabled());

        editor.save();
        QCOMPARE(editor.saved.size(), 1);
        editor.open("aold", 1);
        QCOMPARE(editor.saved.size(), 2);
        QCOMPARE(editor.savedBytes(), std::string("abold"));
        QCOMPARE(editor.savedVersion(), 1);

        editor.open("abold", 2);
        QCOMPARE(editor.notice.text(), u"Saved as version 2."_s);
        editor.type("c");
        QVERIFY(!editor.notice.isVisible());
    }

    void sendsQueuedTextWhileAnotherZnodeIsShown() {
        ShownEditor editor;
        editor.open("old");
        editor.type("a");
        editor.save();
        editor.type("b");
        editor.save();
        editor.type("half");
        editor.openAnother();
        editor.handleResponse("/a", "aold", {});
        QCOMPARE(editor.saved.size(), 2);
        QCOMPARE(editor.savedBytes(), std::string("abold"));
        QCOMPARE(editor.savedVersion(), 1);

        editor.handleResponse("/a", "abold", {});
        editor.open("abold", 2);
        QCOMPARE(editor.shownText(), u"abhalfold"_s);
        QVERIFY(editor.saveButton.isEnabled());
    }

    void savesInvalidJsonOnSecondClick() {
        const auto restoreInterval = test::extendDoubleClickInterval();
        ShownEditor editor;
        editor.open("[1]");
        editor.text.moveCursor(QTextCursor::End);
        QTest::keyClick(&editor.text, Qt::Key_Backspace);
        editor.save();
        QCOMPARE(editor.saved.size(), 0);
        QVERIFY(editor.notice.text().contains(u"syntax error"_s));

        editor.save();  // a double-click, before the user could have read the warning
        QCOMPARE(editor.saved.size(), 0);
        QApplication::setDoubleClickInterval(0);
        editor.save();
        QCOMPARE(editor.savedBytes(), std::string("[\n  1\n"));
    }

    void typingContinuesAfterZnodeIsDeleted() {
        ShownEditor editor;
        editor.open("old");
        editor.type("my ");
        editor.setZnode("/a", nullptr);
        editor.type("own ");
        QCOMPARE(editor.shownText(), u"my own old"_s);
    }

    void oversizedValueReportsLimit() {
        ShownEditor editor;
        editor.open("old");
        editor.editBytes(std::string(1'200'000, 'x'));
        QVERIFY2(editor.problem.text().contains(u"1,200,000"_s) && editor.problem.text().contains(u"1,048,553"_s),
                 qPrintable(editor.problem.text()));
        QVERIFY(!editor.saveButton.isEnabled());
    }

    void remembersFormatPerZnode() {
        ShownEditor editor;
        editor.open("text");
        editor.format.setCurrentIndex(2);
        editor.openAnother();
        QCOMPARE(editor.format.currentText(), u"Text"_s);
        editor.open("text");
        QCOMPARE(editor.format.currentText(), u"Hex"_s);
    }

    /// Undo must not show the old text in the format of the newer text.
    void undoRestoresTextWithItsFormat() {
        ShownEditor editor;
        editor.open("[1,2]");
        const QString json = editor.shownText();
        editor.editBytes(std::string("\x00\xff", 2));
        QCOMPARE(editor.format.currentText(), u"Hex"_s);

        editor.text.undo();
        QCOMPARE(editor.format.currentText(), u"JSON"_s);
        QCOMPARE(editor.shownText(), json);
        QVERIFY(!editor.isDirty());

        editor.text.redo();
        QCOMPARE(editor.format.currentText(), u"Hex"_s);
        editor.save();
        QCOMPARE(editor.savedBytes(), std::string("\x00\xff", 2));
    }

    void saveKeepsCursorPosition() {
        ShownEditor editor;
        editor.open("{\"a\":1}");
        editor.text.moveCursor(QTextCursor::Down);
        editor.text.moveCursor(QTextCursor::EndOfLine);
        editor.type(",\"b\":2");
        editor.save();
        editor.open(editor.savedBytes(), 1);
        QCOMPARE(editor.notice.text(), u"Saved as version 1."_s);

        editor.type("3");
        editor.save();
        QCOMPARE(editor.savedBytes(), std::string("{\"a\":1,\"b\":23}"));
    }

    /// The new znode has the same version as the old one, so the server would accept the write.
    void doesNotOverwriteRecreatedZnode() {
        ShownEditor editor;
        editor.open("old");
        editor.type("my ");
        editor.setZnode("/a", nullptr);
        tree::Znode again = znode("theirs", 0);
        again.czxid = again.mzxid = Zxid::of(Epoch{1}, 9);
        editor.setZnode("/a", &again);
        click(editor.saveButton);
        QCOMPARE(editor.saved.size(), 0);
        QVERIFY(editor.overwrite.isVisible());
        QCOMPARE(editor.shownText(), u"my old"_s);
    }

    void incompleteHexSurvivesSaveOfEmptyText() {
        ShownEditor editor;
        editor.open(std::string("\x01\x02", 2));
        editor.text.selectAll();
        QTest::keyClick(&editor.text, Qt::Key_Delete);
        editor.save();
        editor.type("abc");
        editor.openAnother();
        editor.handleResponse("/a", "", {});
        QCOMPARE(editor.unsavedPaths(), std::vector<std::string>{"/a"});
    }

    void historyShowsOldDataAndKeepsUnsavedText() {
        ShownEditor editor;
        editor.open("new", 1);
        editor.type("my ");
        const tree::Znode before = znode("old", 0);
        editor.setHistoricalZnode("/a", &before);
        QCOMPARE(editor.shownText(), u"old"_s);
        QVERIFY(editor.text.isReadOnly());
        QVERIFY(!editor.unsavedPaths().empty());

        editor.open("new", 1);
        QCOMPARE(editor.shownText(), u"my new"_s);
        QVERIFY(editor.saveButton.isEnabled());
    }

    /// The response was lost, but the znode shows that the save succeeded.
    void detectsSuccessAfterUnknownOutcome() {
        ShownEditor editor;
        editor.open("old");
        editor.type("my ");
        editor.save();
        editor.handleResponse("/a", "my old", u"unknown"_s);
        editor.open("my old", 1);
        QVERIFY(!editor.isDirty());
        QCOMPARE(editor.notice.text(), u"Saved as version 1."_s);
    }

    void reportsSaveWaitingWhilePaused() {
        ShownEditor editor;
        editor.open("old");
        editor.type("my ");
        editor.save();
        editor.setSaveDelayReason(u"Time is paused."_s);
        QVERIFY(editor.notice.text().contains(u"paused"_s));
        editor.setSaveDelayReason({});
        QVERIFY(!editor.notice.text().contains(u"paused"_s));
    }

    void textThatEditingWouldAlterIsEditedAsHex() {
        for (const std::string bytes : {"a\r\nb\n", "a\rb", "a\u00a0b", "\ufeffa", "[\"\u2028\"]"}) {
            ShownEditor editor;
            editor.open(bytes);
            editor.type("x");
            QVERIFY(editor.text.isReadOnly());
            QVERIFY(!editor.isDirty());
            QVERIFY(editor.problem.text().contains(u"Select Hex"_s));

            editor.format.setCurrentIndex(2);
            editor.type("78");
            editor.format.setCurrentIndex(0);
            editor.save();
            QCOMPARE(editor.savedBytes(), "x" + bytes);
        }
    }

    void highlightsJson() {
        const auto colorCount = [](const std::string& data) {
            ShownEditor editor;
            editor.open(data);
            std::set<QRgb> colors;
            for (QTextBlock block = editor.text.document()->begin(); block.isValid(); block = block.next())
                for (const QTextLayout::FormatRange& range : block.layout()->formats())
                    colors.insert(range.format.foreground().color().rgb());
            return editor.canSave() ? -1 : static_cast<int>(colors.size());
        };
        QCOMPARE(colorCount(R"({"key": ["text", 1]})"), 3);
        QCOMPARE(colorCount(R"(key "text" 1)"), 0);
    }

    void veryLongValueOpensReadOnlyInFewShortBlocks() {
        for (const char filler : {'x', '\n', '\xff'}) {
            ShownEditor editor;
            editor.open(std::string(100'000, filler));
            editor.type("ab");
            QVERIFY(editor.text.isReadOnly());
            QVERIFY(!editor.isDirty());
            QVERIFY(editor.problem.text().contains(u"too slow"_s));
            QVERIFY(editor.text.blockCount() < 4000);
            QVERIFY(editor.text.document()->firstBlock().length() < 2000);

            editor.open("short", 1);
            QVERIFY(!editor.text.isReadOnly());
            QVERIFY(!editor.problem.isVisible());
        }
    }

    void veryLongPasteCanBeUndoneOrSaved() {
        ShownEditor editor;
        editor.open("old");
        const std::string line(500'000, 'x');
        QGuiApplication::clipboard()->setText(QString::fromStdString(line));
        editor.type("my ");
        editor.text.paste();
        QVERIFY(editor.text.isReadOnly());

        QTest::keyClick(&editor.text, Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(editor.shownText(), u"my old"_s);
        QVERIFY(!editor.text.isReadOnly());

        editor.text.redo();
        editor.openAnother();
        editor.open("old");
        editor.save();
        QVERIFY(editor.savedBytes() == "my " + line + "old");
    }

    void pastedMinifiedJsonStaysEditable() {
        ShownEditor editor;
        editor.open("[1]");
        const QString json = u"[%1 0]"_s.arg(u"\"value\","_s.repeated(2000));
        QGuiApplication::clipboard()->setText(json);
        editor.text.selectAll();
        editor.text.paste();
        QVERIFY(!editor.text.isReadOnly());
        editor.save();
        QVERIFY(editor.savedBytes() == QString(json).remove(u' ').toStdString());
    }

    void formatSurvivesPasteOverWholeText() {
        ShownEditor editor;
        editor.open("a");
        editor.format.setCurrentIndex(2);
        QGuiApplication::clipboard()->setText(u"68 69"_s);
        editor.text.selectAll();
        editor.text.paste();
        editor.save();
        QCOMPARE(editor.savedBytes(), std::string("hi"));
    }

    void keepsPastedNoBreakSpace() {
        ShownEditor editor;
        editor.open("");
        QGuiApplication::clipboard()->setText(u"a\u00a0b\nc"_s);
        editor.text.paste();
        editor.save();
        QCOMPARE(editor.savedBytes(), std::string("a\u00a0b\nc"));
    }

    void formatSurvivesNewLineInEmptiedText() {
        ShownEditor editor;
        editor.open("a");
        editor.format.setCurrentIndex(2);
        editor.text.selectAll();
        QTest::keyClick(&editor.text, Qt::Key_Delete);
        QTest::keyClick(&editor.text, Qt::Key_Return);
        editor.type("62");
        editor.save();
        QCOMPARE(editor.savedBytes(), std::string("b"));
    }

    void editPreservesCrlf() {
        ShownEditor editor;
        editor.open("a\r\nb\r\n");
        QVERIFY(!editor.isDirty());
        editor.type("x");
        editor.save();
        QCOMPARE(editor.savedBytes(), std::string("xa\r\nb\r\n"));
    }

    void disablesSaveWhenReadOnly() {
        ShownEditor editor;
        editor.open("old");
        editor.type("x");
        editor.setReadOnly(u"You are viewing history."_s);
        QVERIFY(!editor.saveButton.isEnabled());
        QCOMPARE(editor.saveButton.toolTip(), u"You are viewing history."_s);
        QVERIFY(editor.text.isReadOnly());
        editor.setReadOnly({});
        QVERIFY(editor.saveButton.isEnabled());
    }

    void discardAsksForConfirmationAndCannotBeUndone() {
        ShownEditor editor;
        editor.open("old");
        editor.type("my ");
        editor.open("theirs", 1);
        for (const auto answer : {QMessageBox::Cancel, QMessageBox::Discard}) {
            QCOMPARE(editor.shownText(), u"my old"_s);
            click(editor.theirs);
            qobject_cast<QMessageBox*>(QApplication::activeModalWidget())->button(answer)->click();
        }

        editor.text.undo();
        QCOMPARE(editor.shownText(), u"theirs"_s);
        QVERIFY(!editor.isDirty());
        QCOMPARE(editor.saved.size(), 0);
    }

    void rejectedSaveKeepsTextAndShowsReason() {
        ShownEditor editor;
        editor.open("old");
        editor.type("my ");
        editor.save();
        editor.handleResponse("/a", "my old", u"the version changed"_s);
        QCOMPARE(editor.shownText(), u"my old"_s);
        QVERIFY(editor.notice.text().contains(u"the version changed"_s));
        QVERIFY(editor.saveButton.isEnabled());
    }

    void saveRejectedWhileAnotherZnodeIsShownKeepsText() {
        ShownEditor editor;
        editor.open("old");
        editor.type("my ");
        editor.save();
        editor.openAnother();
        editor.handleResponse("/a", "my old", u"the version changed"_s);
        QCOMPARE(editor.shownText(), u"words"_s);

        editor.open("old");
        QCOMPARE(editor.shownText(), u"my old"_s);
        QVERIFY(editor.saveButton.isEnabled());
    }

    void inFlightSaveContinuesWhileAnotherZnodeIsShown() {
        ShownEditor editor;
        editor.open("old");
        editor.type("my ");
        editor.save();
        editor.openAnother();
        editor.open("old");
        QCOMPARE(editor.shownText(), u"my old"_s);
        QVERIFY(!editor.saveButton.isEnabled());

        editor.open("my old", 1);
        QVERIFY(!editor.isDirty());
        QCOMPARE(editor.notice.text(), u"Saved as version 1."_s);
    }

    /// Once the save has succeeded, the text is no longer unsaved, regardless of later writes by other clients.
    void saveCompletedWhileAnotherZnodeIsShownLeavesNoUnsavedText() {
        ShownEditor editor;
        editor.open("old");
        editor.type("my ");
        editor.save();
        editor.openAnother();
        editor.handleResponse("/a", "my old", {});
        editor.open("theirs", 2);
        QCOMPARE(editor.shownText(), u"theirs"_s);
        QVERIFY(!editor.notice.isVisible());
    }

    void newLineEndingsSurviveSwitchingZnodes() {
        ShownEditor editor;
        editor.open(std::string("\x00", 1));
        editor.text.selectAll();
        editor.type("61 0d 0a");
        editor.format.setCurrentIndex(0);
        editor.openAnother();
        editor.open(std::string("\x00", 1));
        editor.save();
        QCOMPARE(editor.savedBytes(), std::string("a\r\n"));
    }

    void gzippedDataIsReadableUnlessItIsDamaged() {
        ShownEditor editor;
        const std::string compressed =
            QByteArray::fromHex("1f8b0800000000000203cb48cdc9c9070086a6103605000000").toStdString();
        editor.open(compressed);
        QCOMPARE(editor.format.currentText(), u"Gzip"_s);
        QCOMPARE(editor.shownText(), u"hello"_s);
        QVERIFY(editor.text.isReadOnly());

        ShownEditor other;
        other.open(compressed.substr(0, compressed.size() - 1));
        QCOMPARE(other.format.currentText(), u"Hex"_s);
    }

    void binaryDataOpensAsHexAndSurvivesSave() {
        ShownEditor editor;
        const std::string binary("\x00\xff\x10", 3);
        editor.open(binary);
        QCOMPARE(editor.format.currentText(), u"Hex"_s);
        QCOMPARE(editor.shownText(), u"00 ff 10"_s);

        editor.format.setCurrentIndex(0);
        QVERIFY(editor.text.isReadOnly());
        QVERIFY(!editor.isDirty());
        editor.format.setCurrentIndex(2);
        editor.text.moveCursor(QTextCursor::End);
        editor.type(" 7f");
        editor.save();
        QCOMPARE(editor.savedBytes(), std::string("\x00\xff\x10\x7f", 4));
    }

    void oddNumberOfHexDigitsCannotBeSaved() {
        ShownEditor editor;
        editor.open("a");
        editor.format.setCurrentIndex(2);
        QCOMPARE(editor.shownText(), u"61"_s);
        editor.text.moveCursor(QTextCursor::End);
        editor.type(" 6");
        QVERIFY(!editor.saveButton.isEnabled());
        editor.type("2");
        QVERIFY(editor.saveButton.isEnabled());
    }

    void keepsTextOfDeletedZnodeAndRecreatesIt() {
        ShownEditor editor;
        QSignalSpy created(&editor, &ZnodeEditor::createRequested);
        editor.open("old");
        editor.type("my ");
        editor.openAnother();
        editor.setZnode("/a", nullptr);
        QCOMPARE(editor.shownText(), u"my old"_s);

        click(child<QPushButton>(editor, "znodeCreateAgain"));
        QCOMPARE(created.size(), 1);
        QCOMPARE(created.first().at(1).value<std::string>(), std::string("my old"));

        tree::Znode again = znode("my old", 0);
        again.czxid = again.mzxid = Zxid::of(Epoch{2}, 1);
        editor.setZnode("/a", &again);
        QVERIFY(editor.unsavedPaths().empty());
    }

    void doesNotRecreateZnodeWithUnknownAcl() {
        ShownEditor editor;
        tree::Znode withoutAcl = znode("old", 0);
        withoutAcl.acl = {};
        editor.setZnode("/a", &withoutAcl);
        editor.type("my ");
        editor.setZnode("/a", nullptr);
        QVERIFY(!child<QPushButton>(editor, "znodeCreateAgain").isVisible());
        QCOMPARE(editor.shownText(), u"my old"_s);
    }

    void reportsDeletedZnodeAndDisablesEditing() {
        ShownEditor editor;
        editor.open("a");
        editor.setZnode("/a", nullptr);
        QVERIFY(editor.notice.text().contains(u"no longer exists"_s));
        QVERIFY(!editor.text.isEnabled());
    }
};

QTEST_MAIN(TestZnodeEditor)

}  // namespace tst_znode_editor

#include "tst_znode_editor.moc"
