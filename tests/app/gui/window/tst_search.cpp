// Tests the search of the Learn tab and of the guide, with the built-in lessons and the questions in
// search_questions.txt.
#include <QFileInfo>
#include <QLabel>
#include <QLineEdit>
#include <QTest>
#include <QTextBlock>
#include <QTextBrowser>

#include "app/common/strings/language_manager.h"
#include "app/gui/tabs/learn/lesson_list.h"
#include "app/gui/window/guide_panel.h"
#include "app/gui/window/guide_sections.h"
#include "app/gui/window/start_controller.h"
#include "tests/support/file_menu.h"
#include "tests/support/windows.h"

namespace tst_search {

using namespace qs;
using namespace qs::tabs;
using namespace qs::window;
using namespace Qt::StringLiterals;

namespace {

struct Question {
    QString text;
    QStringList answers;  ///< Empty if the product does not cover the subject.

    bool isAnsweredBy(const QString& path) const {
        if (path.endsWith(u".scenario")) return answers.contains(QFileInfo(path).baseName());

        const QString link = QString(path).remove(u".md"_s);
        return answers.contains(link) || answers.contains(link.section(u'#', 0, 0));
    }
};

QList<Question> readQuestions(const QString& set, const QString& language) {
    QFile file(QString::fromUtf8(QS_SOURCE_DIR "/tests/app/gui/window/search_questions.txt"));
    if (!file.open(QIODevice::ReadOnly)) qFatal("cannot read the questions");

    QList<Question> out;
    bool isInSet = false;
    for (const QString& line : QString::fromUtf8(file.readAll()).split(u'\n')) {
        if (line.startsWith(u'[')) isInSet = line == u'[' + set + u']';

        const QStringList fields = line.split(u" | "_s);
        if (!isInSet || fields.first() != language) continue;

        out.append({.text = fields.at(1), .answers = fields.at(2).split(u' ')});
        out.last().answers.removeAll(u"-"_s);
    }
    if (out.isEmpty()) qFatal("no questions in the set %s", qPrintable(set));
    return out;
}

/// The list of lessons and the guide, as two separate windows.
struct Searcher : test::FileMenu {
    explicit Searcher(const QString& code) : language(code) {}

    /// Types into the search field of the Learn tab, and returns the rows.
    QList<LessonEntry> ask(const QString& question) {
        test::child<QLineEdit>(list).setText(question);
        QList<LessonEntry> out;
        for (const LessonRow* row : list.findChildren<LessonRow*>())
            out << row->lesson();
        return out;
    }
    QString summary() { return test::child<QLabel>(list, "pageSummary").text(); }
    bool claimsBestMatch() { return summary() == LessonList::tr("The best match is first. Press Enter to open it."); }

    /// Types into the search field of the guide, and returns the links of the results.
    QStringList askGuide(const QString& question) {
        test::child<QLineEdit>(guide).setText(question);
        QStringList out;
        for (const ui::MasterList::Entry& entry : guideList().entries().mid(1))
            out << entry.key;
        return out;
    }
    ui::MasterList& guideList() { return static_cast<ui::MasterList&>(test::child<QListWidget>(guide, "guideList")); }

    const LanguageManager language;
    const QList<LessonEntry> entries = makeLearnHooks(*files, {}).listLessons();
    LessonList list{entries};
    GuidePanel guide;
};

/// Returns the link of the section that has the text cursor, or an empty string if the cursor is out of view.
QString shownSectionOf(const QTextBrowser& page) {
    if (!page.viewport()->rect().contains(page.cursorRect().center())) return {};

    QTextBlock block = page.textCursor().block();
    while (block.isValid() && block.blockFormat().headingLevel() == 0)
        block = block.previous();
    return u'/' + page.source().fileName() + u'#' + anchorOf(block.text());
}

void addLanguages() {
    QTest::addColumn<QString>("language");
    QTest::newRow("en") << u"en"_s;
    QTest::newRow("zh_CN") << u"zh_CN"_s;
}

}  // namespace

class TestSearch : public QObject {
    Q_OBJECT
private slots:
    void answersMostQuestions_data() {
        QTest::addColumn<QString>("set");
        QTest::newRow("tuning") << u"tuning"_s;
        QTest::newRow("held out") << u"held out"_s;
    }
    /// The limits leave room for changes to the texts, which shift the rarity of words.
    void answersMostQuestions() {
        QFETCH(QString, set);
        int covered = 0;
        int rightFirst = 0;
        int rightInThree = 0;
        int uncovered = 0;
        int admitted = 0;
        for (const QString& language : {u"en"_s, u"zh_CN"_s}) {
            Searcher searcher(language);
            for (const Question& question : readQuestions(set, language)) {
                const QList<LessonEntry> found = searcher.ask(question.text).mid(0, 3);
                const auto isRight = [&](const LessonEntry& each) { return question.isAnsweredBy(each.filePath); };
                const bool claims = searcher.claimsBestMatch();
                const bool isBest = question.answers.isEmpty() ? !claims : claims && isRight(found.first());
                if (!isBest)
                    qInfo().noquote() << question.text << "->" << found.value(0).filePath << searcher.summary();

                if (question.answers.isEmpty()) {
                    ++uncovered;
                    admitted += isBest ? 1 : 0;
                } else {
                    ++covered;
                    rightFirst += isBest ? 1 : 0;
                    rightInThree += std::ranges::any_of(found, isRight) ? 1 : 0;
                }
            }
        }

        qInfo("Of %d covered questions, %d have a right best match, and %d a right answer among the first three.",
              covered, rightFirst, rightInThree);
        qInfo("Of %d other questions, nothing fits %d.", uncovered, admitted);
        QVERIFY(100 * rightFirst >= 70 * covered);
        QVERIFY(100 * rightInThree >= 80 * covered);
        QVERIFY(100 * admitted >= 80 * uncovered);
    }

    void findsEveryHeadingOfChineseNotes() {
        Searcher searcher(u"zh_CN"_s);
        for (const Question& question : readQuestions(u"notes"_s, u"zh_CN"_s)) {
            const QString best = searcher.ask(question.text).value(0).filePath;
            QVERIFY2(question.isAnsweredBy(best) && searcher.claimsBestMatch(),
                     qPrintable(question.text + u' ' + best));

            const QStringList sections = searcher.askGuide(question.text).mid(0, 3);
            const auto isRight = [&question](const QString& link) { return question.isAnsweredBy(link); };
            QVERIFY2(std::ranges::any_of(sections, isRight), qPrintable(question.text + u' ' + sections.join(u' ')));
        }
    }

    void saysWhenNothingFits() {
        Searcher searcher(u"en"_s);
        QVERIFY(searcher.ask(u"two generals"_s).isEmpty());
        QVERIFY(searcher.summary().startsWith(u"Nothing fits"));
        QVERIFY(searcher.askGuide(u"two generals"_s).isEmpty());
        QVERIFY(searcher.guideList().entries().first().title.startsWith(u"No section fits"));

        // The guide has this word only in an example.
        QVERIFY(!searcher.ask(u"acme"_s).isEmpty());
        QVERIFY(searcher.summary().startsWith(u"Nothing fits"));
        QVERIFY(!searcher.askGuide(u"acme"_s).isEmpty());
        QVERIFY(searcher.guideList().entries().first().title.startsWith(u"No section fits"));
    }

    void everyTitleFindsItselfFirst_data() { addLanguages(); }
    /// Only an entry with the same title may precede it.
    void everyTitleFindsItselfFirst() {
        QFETCH(QString, language);
        Searcher searcher(language);
        for (const LessonEntry& entry : searcher.entries) {
            const auto hasTitle = [&](const LessonEntry& each) {
                return lettersOf(each.question) == lettersOf(entry.question);
            };
            const QList<LessonEntry> first =
                searcher.ask(entry.question).mid(0, std::ranges::count_if(searcher.entries, hasTitle));
            QVERIFY2(std::ranges::all_of(first, hasTitle), qPrintable(entry.question));
            QVERIFY2(std::ranges::contains(first, entry.filePath, &LessonEntry::filePath), qPrintable(entry.question));
        }

        const QList<LessonEntry> sections = GuidePanel::sections();
        QVERIFY(sections.size() > 100);
        for (const LessonEntry& section : sections) {
            const auto hasTitle = [&](const LessonEntry& each) {
                return lettersOf(each.question) == lettersOf(section.question);
            };
            const QStringList first =
                searcher.askGuide(section.question).mid(0, std::ranges::count_if(sections, hasTitle));
            QVERIFY2(first.contains(section.filePath), qPrintable(section.filePath));
        }
    }

    void guideOpensListedSection_data() { addLanguages(); }
    void guideOpensListedSection() {
        QFETCH(QString, language);
        Searcher searcher(language);
        test::showWindow(searcher.guide, {GuidePanel::PreferredWidth, 600});
        const auto& page = test::child<QTextBrowser>(searcher.guide);
        for (const Question& question : readQuestions(u"tuning"_s, language)) {
            for (const QString& link : searcher.askGuide(question.text).mid(0, 2)) {
                searcher.guideList().select(link);
                QTest::keyClick(&test::child<QLineEdit>(searcher.guide), Qt::Key_Return);
                EVENTUALLY_COMPARE(shownSectionOf(page), link);
            }
        }
    }

    /// A narrow guide shows a table as a list.
    void guideShowsMatchingRowOfTable() {
        Searcher searcher(u"en"_s);
        const auto& page = test::child<QTextBrowser>(searcher.guide);
        for (const int width : {GuidePanel::PreferredWidth, 400}) {
            test::showWindow(searcher.guide, {width, 400});
            searcher.guide.showSection(u"/glossary.md#quorumscope"_s, u"what is a seed"_s);
            EVENTUALLY_COMPARE(shownSectionOf(page), u"/glossary.md#quorumscope"_s);
            QVERIFY(page.textCursor().block().text().startsWith(u"seed"));
        }
    }

    /// The first word of the question also occurs in later sections.
    void learnTabOpensGuideAtListedSection() {
        test::LiveWindow app;
        app.start();
        app.openTab("learn");
        auto& list = app.child<LessonList>();
        test::child<QLineEdit>(list).setText(u"what is fault model"_s);

        int openedCount = 0;
        for (LessonRow* row : list.findChildren<LessonRow*>()) {
            if (!row->lesson().isInGuide()) continue;

            row->click();
            EVENTUALLY_COMPARE(shownSectionOf(app.child<QTextBrowser>("guidePage")), row->lesson().filePath);
            ++openedCount;
        }
        QVERIFY(openedCount >= 2);
    }
};

QTEST_MAIN(TestSearch)

}  // namespace tst_search

#include "tst_search.moc"
