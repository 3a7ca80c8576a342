#include <QApplication>
#include <QClipboard>
#include <QScrollBar>
#include <QTest>
#include <algorithm>

#include "app/ui/widgets/long_line_edit.h"

namespace tst_long_line_edit {

using namespace qs;
using namespace qs::ui;
using namespace Qt::StringLiterals;

class TestLongLineEdit : public QObject {
    Q_OBJECT
private:
    static qsizetype longestBlock(const LongLineEdit& edit) {
        qsizetype out = 0;
        for (QTextBlock at = edit.document()->begin(); at.isValid(); at = at.next())
            out = std::max<qsizetype>(out, at.length());
        return out;
    }

    /// Returns a long text with the lines "0", "1" and so on.
    static QString numberedLines(int count = 50'000) {
        QStringList out;
        for (int i = 0; i < count; ++i)
            out << QString::number(i);
        return out.join(u'\n');
    }

private slots:
    void roundTripsText_data() {
        QTest::addColumn<QString>("text");
        QTest::newRow("empty") << QString();
        QTest::newRow("short lines") << u"one\ntwo\n"_s;
        QTest::newRow("a megabyte") << QString(1 << 20, u'x');
        QTest::newRow("long lines") << QString(2500, u'a') + u"\n\n"_s + QString(LongLineEdit::ChunkLength, u'b');
        QTest::newRow("many lines") << u"\n\n"_s + numberedLines() + u'\n' + QString(2500, u'a') + u"\n\nb\n"_s;
        QTest::newRow("surrogate pair at a chunk boundary") << QString(LongLineEdit::ChunkLength - 1, u'a') + u"😀b"_s;
    }
    void roundTripsText() {
        QFETCH(QString, text);
        LongLineEdit edit;
        edit.setText(text);
        QCOMPARE(edit.text(), text);
        QVERIFY(longestBlock(edit) <= LongLineEdit::ChunkLength + 2);
    }

    void pasteIsSeparateUndoStep() {
        LongLineEdit edit;
        QTest::keyClicks(&edit, u"ab"_s);
        QApplication::clipboard()->setText(u"pasted"_s);
        edit.paste();
        QTest::keyClicks(&edit, u"oops"_s);
        for (const QString& left : {u"abpasted"_s, u"ab"_s, QString()}) {
            edit.undo();
            QCOMPARE(edit.text(), left);
        }
    }

    /// The cost of a keystroke grows with the size of the block being edited.
    void splitsPastedTextIntoChunks() {
        LongLineEdit edit;
        edit.setText(u"[]"_s);
        edit.moveCursor(QTextCursor::Right);
        const QString line(300'000, u'7');
        QApplication::clipboard()->setText(line);
        edit.paste();
        QTest::keyClick(&edit, Qt::Key_8);
        QCOMPARE(edit.text(), u'[' + line + u"8]"_s);
        QVERIFY(longestBlock(edit) <= LongLineEdit::ChunkLength + 4);
        edit.selectAll();
        edit.copy();
        QCOMPARE(QApplication::clipboard()->text(), edit.text());
        edit.undo();
        edit.undo();
        QCOMPARE(edit.text(), u"[]"_s);
    }

    /// Editing keys work across a chunk boundary and never leave a line break in the text.
    void chunkBoundaryIsTransparent() {
        LongLineEdit edit;
        const QString line(LongLineEdit::ChunkLength * 2, u'x');
        edit.setText(line);
        edit.moveCursorTo(1, LongLineEdit::ChunkLength + 1);
        for (int i = 0; i < 6; ++i)
            QTest::keyClick(&edit, Qt::Key_Backspace);
        QCOMPARE(edit.text(), line.chopped(6));
        edit.setText(line);
        edit.moveCursorTo(1, LongLineEdit::ChunkLength - 1);
        for (int i = 0; i < 6; ++i)
            QTest::keyClick(&edit, Qt::Key_Delete);
        QCOMPARE(edit.text(), line.chopped(6));
    }

    void typingAtChunkEndAddsNoLineBreak() {
        LongLineEdit edit;
        const QString piece(LongLineEdit::ChunkLength, u'x');
        edit.setText(piece + piece);
        edit.moveCursor(QTextCursor::EndOfBlock);
        QTest::keyClick(&edit, Qt::Key_1);
        edit.moveCursor(QTextCursor::EndOfBlock);
        QApplication::clipboard()->setText(u"2"_s);
        edit.paste();
        edit.moveCursor(QTextCursor::EndOfBlock);
        QInputMethodEvent composed;
        composed.setCommitString(u"三"_s);
        QCoreApplication::sendEvent(&edit, &composed);
        QCOMPARE(edit.text(), piece + u"12三"_s + piece);
    }

    void deletingToChunkEndAddsNoLineBreak() {
        LongLineEdit edit;
        const QString piece(LongLineEdit::ChunkLength, u'x');
        edit.setText(piece + piece);
        edit.moveCursorTo(1, 3);
        edit.moveCursor(QTextCursor::EndOfBlock, QTextCursor::KeepAnchor);
        QTest::keyClick(&edit, Qt::Key_Delete);
        QCOMPARE(edit.text(), u"xx"_s + piece);
    }

    void enterOnEmptyLineAddsLineAndKeepsMark() {
        LongLineEdit edit;
        edit.replaceText({}, 7);
        QTest::keyClick(&edit, Qt::Key_Return);
        QCOMPARE(edit.text(), u"\n"_s);
        QCOMPARE(edit.tag(), 7);
    }

    /// The cost of filling, clearing or undoing a document grows with its block count.
    void linesOfLongTextShareBlocks() {
        LongLineEdit edit;
        edit.show();
        const QString text = numberedLines();
        edit.setText(text);
        QVERIFY(edit.blockCount() < 400);
        QVERIFY(edit.verticalScrollBar()->maximum() > 49'900);
        edit.selectAll();
        edit.copy();
        QCOMPARE(QApplication::clipboard()->text(), text);
        QApplication::clipboard()->setText(QString(text).replace(u'\n', u"\r\n"_s));
        edit.paste();
        QCOMPARE(edit.text(), text);
        QVERIFY(edit.blockCount() < 400);
        QVERIFY(edit.verticalScrollBar()->maximum() > 49'900);
    }

    void lineInSharedBlockBehavesLikeLine() {
        LongLineEdit edit;
        edit.show();
        edit.setText(numberedLines());
        edit.moveCursorTo(30'001, 3);
        const QPoint point = edit.cursorRect().center();
        QTest::mouseDClick(edit.viewport(), Qt::LeftButton, {}, point);
        QTest::mouseClick(edit.viewport(), Qt::LeftButton, {}, point);
        QCOMPARE(edit.textCursor().selectedText(), u"30000"_s);
        edit.moveCursorTo(30'001, 3);
        QTest::keyClick(&edit, Qt::Key_End);
        QTest::keyClick(&edit, Qt::Key_Exclam);
        QVERIFY(edit.text().contains(u"\n30000!\n30001\n"_s));
        const std::vector<int> starts = edit.lineStarts();
        const QString raw = edit.document()->toRawText();
        QCOMPARE(starts.size(), std::size_t{50'001});
        QCOMPARE(raw.sliced(starts[7], starts[9] - starts[7]), u"7\u20288\u2028"_s);
        QCOMPARE(raw.sliced(starts[49'999]), u"49999"_s);
        QCOMPARE(starts.back(), raw.size() + 1);
    }

    void goesToLineAndColumn() {
        LongLineEdit edit;
        edit.setText(u"one\n"_s + QString(1500, u'a') + u"B\nlast"_s);
        edit.moveCursorTo(2, 1501);
        QTest::keyClick(&edit, Qt::Key_Delete);
        QCOMPARE(edit.text(), u"one\n"_s + QString(1500, u'a') + u"\nlast"_s);
        edit.moveCursorTo(9, 9);
        QTest::keyClick(&edit, Qt::Key_Exclam);
        QVERIFY(edit.text().endsWith(u"last!"_s));
    }
};

QTEST_MAIN(TestLongLineEdit)

}  // namespace tst_long_line_edit

#include "tst_long_line_edit.moc"
