// Tests the dialog in which a student enters logs, votes or ballots.
#include <QAction>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QSpinBox>
#include <QTest>

#include "app/common/strings/language_manager.h"
#include "app/gui/tabs/start/given_state_dialog.h"
#include "app/gui/ui/widgets/window_placement.h"
#include "tests/support/clipped_text.h"
#include "tests/support/widgets.h"

namespace tst_given_state_dialog {

using namespace qs;
using namespace Qt::StringLiterals;

namespace {

struct StateEditor {
    QLineEdit& field(const char* name) const { return test::child<QLineEdit>(dialog, name); }
    QString message() const { return test::child<QLabel>(dialog, "givenMessage").text(); }
    QString verdict(int node) const {
        return test::child<QLabel>(dialog, qPrintable(u"given-%1-verdict"_s.arg(node))).text();
    }
    void enterLogs(const QStringList& logs) const {
        test::child<QSpinBox>(dialog, "givenNodeCount").setValue(static_cast<int>(logs.size()));
        for (int node = 1; const QString& log : logs)
            field(qPrintable(u"given-%1-log"_s.arg(node++))).setText(log);
    }
    bool canStart() const { return test::child<QPushButton>(dialog, "givenStart").isEnabled(); }
    void click(const char* name) const { test::child<QAbstractButton>(dialog, name).click(); }

    tabs::GivenStateDialog dialog{{.protocol = Protocol::Raft}, nullptr};
};

}  // namespace

class TestGivenStateDialog : public QObject {
    Q_OBJECT
private slots:
    void impossibleStateKeepsWhatWasTyped() {
        const StateEditor editor;
        editor.field("given-2-log").setText(u"1 3 2"_s);
        QVERIFY(editor.message().startsWith(u"Node 2: entry 3 has a lower term than entry 2"));
        QVERIFY(!editor.canStart());

        editor.click("givenPaxos");
        QVERIFY(editor.canStart());
        editor.click("givenRaft");
        for (const int count : {1, 3})
            test::child<QSpinBox>(editor.dialog, "givenNodeCount").setValue(count);
        QCOMPARE(editor.field("given-2-log").text(), u"1 3 2"_s);

        editor.field("given-2-log").setText(u"1 3 3"_s);
        QVERIFY(editor.canStart());
        QCOMPARE(editor.field("given-1-term").placeholderText(), u"3"_s);
        QCOMPARE(editor.dialog.config().voterCount, 3);
    }

    void typingStartsInTheFirstLog() {
        StateEditor editor;
        test::showWindow(editor.dialog);
        QTest::keyClicks(editor.dialog.focusWidget(), u"1 2"_s);
        QCOMPARE(editor.field("given-1-log").text(), u"1 2"_s);
    }

    void answersOnlyOnRequest() {
        const StateEditor editor;
        test::child<QAction>(editor.dialog, "figure8").trigger();
        QCOMPARE(editor.verdict(5), QString());

        editor.click("givenAnswers");
        QCOMPARE(editor.verdict(4), u"Cannot win, with votes at most from 4"_s);
        QCOMPARE(editor.verdict(5), u"Can win, with votes from 2, 3, 4, 5, if its term is high enough"_s);
        QVERIFY(editor.message().contains(u"Every possible leader has the entries up to index 1."));
    }

    void raftAnswerRespectsTerms() {
        const StateEditor editor;
        editor.enterLogs({u"1，1，2"_s, u"1 1"_s, u"１"_s});
        for (const char* name : {"given-2-term", "given-3-term"})
            editor.field(name).setText(u"4"_s);
        editor.click("givenAnswers");
        QCOMPARE(editor.field("given-1-term").placeholderText(), u"4"_s);
        QCOMPARE(editor.verdict(1), u"Can win, with votes from 1, 2, 3, if its term is high enough"_s);
        QVERIFY(editor.message().contains(u"depends on the term of node 1, and on the vote of nodes 2 and 3."));

        editor.field("given-1-term").setText(u"2"_s);
        QCOMPARE(editor.verdict(1), u"Loses, because its term is too low. Can win later, with votes from 1, 2, 3"_s);
        QCOMPARE(editor.verdict(2), u"Can win, with votes from 2, 3"_s);
        QVERIFY(!editor.message().contains(u"depends"));
    }

    void zabAnswerRespectsEpochs() {
        const StateEditor editor;
        editor.click("givenZab");
        editor.click("givenAnswers");
        editor.enterLogs({u"1:1-5"_s, u"1:1-5 2:1-3"_s, u"1:1-7"_s});
        QCOMPARE(editor.field("given-1-currentEpoch").placeholderText(), u"2"_s);
        QCOMPARE(editor.verdict(1), u"Can win. With the gray values, its votes come from 1, 3"_s);
        QCOMPARE(editor.verdict(3), u"Cannot win, with votes at most from 3"_s);

        editor.enterLogs({u"1：5"_s, u"0x200000003"_s, u"7"_s});
        QCOMPARE(editor.verdict(3), u"Depends. With the gray values, can win, with votes from 1, 3"_s);
        QVERIFY(
            editor.message().startsWith(u"In the run, epoch 2 follows 1:7. The answers depend on the currentEpoch"));
    }

    void fitsASmallScreen_data() {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QString>("protocol");
        for (const char* language : {"en", "zh_CN"})
            for (const char* protocol : {"givenRaft", "givenZab", "givenPaxos"})
                QTest::addRow("%s-%s", language, protocol) << QString(language) << QString(protocol);
    }
    void fitsASmallScreen() {
        QFETCH(QString, language);
        QFETCH(QString, protocol);
        const LanguageManager translators(language);
        StateEditor editor;
        editor.click(qPrintable(protocol));
        for (const char* count : {"givenProposerCount", "givenNodeCount"})
            test::child<QSpinBox>(editor.dialog, count).setValue(9);
        editor.click("givenAnswers");
        test::showWindow(editor.dialog);

        constexpr QSize SmallScreen(800, 480);
        const QSize screen = ui::maxSizeOnScreen(editor.dialog);
        EVENTUALLY_COMPARE(test::clippedTexts(editor.dialog), QStringList());
        QCOMPARE(editor.dialog.size().boundedTo(screen), editor.dialog.size());
        QCOMPARE(editor.dialog.minimumSize().boundedTo(SmallScreen), editor.dialog.minimumSize());

        // The keyboard reaches the last row, and scrolls it into view.
        QWidget* last = editor.dialog.findChildren<QLineEdit*>(QRegularExpression(u"^given-"_s)).last();
        for (int presses = 0; presses < 200 && !last->hasFocus(); ++presses)
            QTest::keyClick(editor.dialog.focusWidget(), Qt::Key_Tab);
        QVERIFY(last->hasFocus());
        QVERIFY(!last->visibleRegion().isEmpty());

        const QWidget& start = test::child(editor.dialog, "givenStart");
        for (int presses = 0; presses < 200 && !start.hasFocus(); ++presses)
            QTest::keyClick(editor.dialog.focusWidget(), Qt::Key_Tab);
        QVERIFY(start.hasFocus());
    }
};

QTEST_MAIN(TestGivenStateDialog)

}  // namespace tst_given_state_dialog

#include "tst_given_state_dialog.moc"
