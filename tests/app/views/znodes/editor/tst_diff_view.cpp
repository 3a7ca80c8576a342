// Tests navigation between differences in the compare dialog.
#include <QDialog>
#include <QLabel>
#include <QTest>
#include <QToolButton>

#include "app/ui/widgets/long_line_edit.h"
#include "app/views/znodes/editor/diff_view.h"

namespace tst_diff_view {

using namespace qs;
using namespace qs::ui;
using namespace qs::views;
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
    void navigatesBetweenChanges_data() {
        QTest::addColumn<int>("lines");
        QTest::newRow("short") << 500;
        QTest::newRow("long") << 26'000;
    }
    void navigatesBetweenChanges() {
        QFETCH(int, lines);
        const std::string base = numberedLines(lines);
        QWidget parent;
        const std::string changed = replaced(replaced(base, "line 200 ", "HERE\nmore\n"), "line 400 ", "NEXT");
        showDiffDialog(u"/a"_s, {{}, base}, {{}, changed}, &parent);
        QVERIFY(QTest::qWaitForWindowActive(parent.findChild<QDialog*>()));
        QTRY_COMPARE(shownIn(parent, "comparedNow"), u"HERE"_s);
        QCOMPARE(countIn(parent), u"Difference 1 of 2"_s);

        auto* now = parent.findChild<LongLineEdit*>(u"comparedNow"_s);
        QTest::keyClick(now, Qt::Key_F8);
        QCOMPARE(countIn(parent), u"Difference 2 of 2"_s);
        QCOMPARE(shownIn(parent, "comparedNow"), u"NEXT"_s);
        QCOMPARE(shownIn(parent, "comparedBefore"), u"line"_s);
        QCOMPARE(now->extraSelections().size(), 1);
        QVERIFY(now->extraSelections().front().cursor.selectedText().startsWith(u"NEXT"));

        QTest::keyClick(now, Qt::Key_F8, Qt::ShiftModifier);
        QCOMPARE(shownIn(parent, "comparedNow"), u"HERE"_s);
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
