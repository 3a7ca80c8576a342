// Tests navigation between differences in the merge and compare dialogs.
#include <QLabel>
#include <QTest>
#include <QToolButton>

#include "app/ui/widgets/long_line_edit.h"
#include "app/views/znodes/editor/diff_view.h"
#include "app/views/znodes/editor/merge_dialog.h"

namespace tst_diff_view {

using namespace qs::app;
using namespace Qt::StringLiterals;

namespace {

std::string numberedLines(int count) {
    std::string out;
    for (int i = 0; i < count; ++i)
        out += "line " + std::to_string(i) + " of the text\n";
    return out;
}

std::string replaced(std::string text, const std::string& part, const std::string& by) {
    return text.replace(text.find(part), part.size(), by);
}

QString countIn(const QWidget& dialog) {
    return dialog.findChild<QLabel*>(u"differenceCount"_s)->text();
}

/// Returns the four characters after the pane's cursor, or an empty string if the cursor is not visible.
QString shownIn(const QWidget& dialog, const char* pane) {
    const auto* edit = dialog.findChild<LongLineEdit*>(QLatin1String(pane));
    QTextCursor cursor = edit->textCursor();
    cursor.movePosition(QTextCursor::NextCharacter, QTextCursor::KeepAnchor, 4);
    return edit->viewport()->rect().contains(edit->cursorRect().center()) ? cursor.selectedText() : QString();
}

}  // namespace

class TstDiffView : public QObject {
    Q_OBJECT

private slots:
    void mergeNavigatesBetweenChanges_data() {
        QTest::addColumn<int>("lines");
        QTest::newRow("short") << 500;
        QTest::newRow("long") << 26'000;
    }
    void mergeNavigatesBetweenChanges() {
        QFETCH(int, lines);
        const std::string base = numberedLines(lines);
        MergeDialog dialog(
            u"/a"_s, {base, replaced(base, "line 200 ", "MINE\nmore\n"), replaced(base, "line 400 ", "THEM")}, {});
        dialog.show();
        QVERIFY(QTest::qWaitForWindowActive(&dialog));
        auto* mine = dialog.findChild<LongLineEdit*>(u"mergeMine"_s);
        // Runs one step at a time, so that the checks below see the first state in which the text can be edited.
        while (mine->isReadOnly())
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
        QCOMPARE(countIn(dialog), u"Difference 1 of 2"_s);
        QCOMPARE(shownIn(dialog, "mergeMine"), u"MINE"_s);
        QTest::keyClick(mine, Qt::Key_F8);
        QCOMPARE(countIn(dialog), u"Difference 2 of 2"_s);
        QCOMPARE(shownIn(dialog, "mergeMine"), u"THEM"_s);
        QCOMPARE(shownIn(dialog, "mergeTheirText"), u"THEM"_s);
        QCOMPARE(shownIn(dialog, "mergeBaseText"), u"line"_s);
        const auto marked = [mine] {
            const auto marks = mine->extraSelections();
            return marks.size() == 1 ? marks.front().cursor.selectedText().first(4) : QString();
        };
        QCOMPARE(marked(), u"THEM"_s);
        mine->moveCursorTo(201, 1);
        QTRY_COMPARE(marked(), u"MINE"_s);
        mine->moveCursorTo(1, 1);
        QTest::keyClick(mine, Qt::Key_X);
        QTRY_COMPARE(countIn(dialog), u"Difference 3 of 3"_s);
        QCOMPARE(mine->textCursor().position(), 1);
        QTest::keyClick(mine, Qt::Key_F8, Qt::ShiftModifier);
        QCOMPARE(shownIn(dialog, "mergeMine"), u"MINE"_s);
    }

    void comparisonOpensAtFirstDifference_data() {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("now");
        QTest::addColumn<QString>("shown");
        const QString lines = QString::fromStdString(numberedLines(300));
        QTest::newRow("lines are missing") << lines + u"gone\nnext"_s << lines + u"next"_s << u"next"_s;
        for (const int length : {500, 100'500}) {
            const QString line(length, u'x');
            QTest::addRow("one line of %d", length) << line + u"then"_s + line << line + u"HERE"_s + line << u"HERE"_s;
        }
    }
    void comparisonOpensAtFirstDifference() {
        QFETCH(QString, before);
        QFETCH(QString, now);
        QFETCH(QString, shown);
        QWidget parent;
        showDiffDialog(u"/a"_s, {{}, before.toStdString()}, {{}, now.toStdString()}, &parent);
        QTRY_COMPARE(shownIn(parent, "comparedNow"), shown);
        QCOMPARE(countIn(parent), u"Difference 1 of 1"_s);
    }

    void reportsEqualTexts() {
        QWidget parent;
        showDiffDialog(u"/a"_s, {{}, "a\r\nb"}, {{}, "a\nb"}, &parent);
        QCOMPARE(countIn(parent), u"No differences"_s);
        QVERIFY(!parent.findChild<QToolButton*>()->isEnabled());
    }
};

QTEST_MAIN(TstDiffView)

}  // namespace tst_diff_view

#include "tst_diff_view.moc"
