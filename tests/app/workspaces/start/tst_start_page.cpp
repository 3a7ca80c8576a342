// Tests the Start tab with mouse and keyboard: the signals that its controls emit, search, and its size with long
// names.
#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QSignalSpy>
#include <QTest>
#include <QTranslator>

#include "app/ui/widgets/entry_list.h"
#include "app/ui/widgets/page_button.h"
#include "app/workspaces/start/start_entry_model.h"
#include "app/workspaces/start/start_page.h"

namespace tst_start_page {

using namespace qs::app;
using namespace Qt::StringLiterals;

namespace {

/// Translates everything into Chinese, whose lines are taller than English ones.
class Chinese : public QTranslator {
public:
    using QTranslator::QTranslator;
    bool isEmpty() const override { return false; }
    QString translate(const char*, const char*, const char*, int) const override { return u"三个节点"_s; }
};

}  // namespace

class TestStartPage : public QObject {
    Q_OBJECT
private slots:
    void init() {
        show({{{u"Who wins an election?"_s, u"The biggest number loses"_s, u"/s/wins"_s, {}, 3},
               {u"Who can still write?"_s, u"Minority partition"_s, u"/s/write"_s, {}, 4},
               {u"Can a write get lost?"_s, u"A wiped disk"_s, u"/s/lost"_s, u"quorum fsync"_s, 2},
               {u"What if a disk is full?"_s, u"The log of the leader"_s, u"/s/full"_s}},
              {{u"Friday workshop"_s, u"run, 2 min"_s, u"/r/friday"_s},
               {u"billing & orders"_s, u"scenario"_s, u"/r/billing"_s},
               {u"three"_s, u"run"_s, u"/r/three"_s},
               {u"Disk of ada"_s, u"run"_s, u"/r/disk"_s}}});
    }
    void cleanup() { m_page.reset(); }

    void clickingQuestionPlaysIt() {
        QSignalSpy chosen(m_page.get(), &StartPage::scenarioSelected);
        QTest::mouseClick(m_list->viewport(), Qt::LeftButton, {}, m_list->visualRect(row(1)).center());
        QCOMPARE(chosen.count(), 1);
        QCOMPARE(chosen.first().first().toString(), u"/s/write"_s);
    }

    /// Instructors want demos, and students want interactive lessons.
    void listsLessonsAndDemosSeparately() {
        const auto icon = [this](int at) { return static_cast<Icon>(row(at).data(EntryList::IconRole).toInt()); };
        QCOMPARE(shown().size(), 3);
        QCOMPARE(icon(0), Icon::Question);
        auto* demos = m_page->findChild<QPushButton*>(u"startDemos"_s);
        QTest::mouseClick(demos, Qt::LeftButton);
        QCOMPARE(shown(), QStringList{u"What if a disk is full?"_s});
        QCOMPARE(icon(0), Icon::Resume);
        auto* line = m_page->findChild<QLineEdit*>();
        line->setText(u"disk"_s);  // search covers lessons, demos and recent files
        QCOMPARE(shown(), QStringList({u"What if a disk is full?"_s, u"Disk of ada"_s, u"Can a write get lost?"_s}));
        QCOMPARE(row(0).data(EntryList::NoteRole).toString(), u"demo"_s);
        QVERIFY(!demos->isVisible());
        line->clear();
        QCOMPARE(shown().size(), 1);
        QTest::mouseClick(m_page->findChild<QPushButton*>(u"startLessons"_s), Qt::LeftButton);
        QCOMPARE(shown().size(), 3);
    }

    /// Matches in the question rank above matches in the less prominent scenario name.
    void searchRanksQuestionMatchesFirst() {
        m_page->findChild<QLineEdit*>()->setText(u"lo"_s);
        QCOMPARE(shown(),
                 QStringList({u"Can a write get lost?"_s, u"Who wins an election?"_s, u"What if a disk is full?"_s}));
    }

    void firstQuestionHasInitialFocus() {
        QCOMPARE(QApplication::focusWidget(), m_list);
        QSignalSpy chosen(m_page.get(), &StartPage::scenarioSelected);
        QTest::keyClick(m_list, Qt::Key_Return);
        QTest::keyClick(m_list, Qt::Key_Down);
        QTest::keyClick(m_list, Qt::Key_Return);
        QCOMPARE(chosen.count(), 2);
        QCOMPARE(chosen.first().first().toString(), u"/s/wins"_s);
        QCOMPARE(chosen.last().first().toString(), u"/s/write"_s);
    }

    void searchWorksWithKeyboardOnly() {
        m_page->focusSearchField();
        auto* line = m_page->findChild<QLineEdit*>();
        QCOMPARE(QApplication::focusWidget(), line);
        QTest::keyClicks(line, u"WRITE"_s);
        QCOMPARE(shown(), QStringList({u"Who can still write?"_s, u"Can a write get lost?"_s}));
        QSignalSpy chosen(m_page.get(), &StartPage::scenarioSelected);
        QTest::keyClick(line, Qt::Key_Return);
        QTest::keyClick(line, Qt::Key_Down);
        QTest::keyClick(line, Qt::Key_Down);
        QTest::keyClick(line, Qt::Key_Return);
        QCOMPARE(chosen.count(), 2);
        QCOMPARE(chosen.first().first().toString(), u"/s/write"_s);
        QCOMPARE(chosen.last().first().toString(), u"/s/lost"_s);
        QTest::keyClick(line, Qt::Key_Escape);
        QCOMPARE(shown().size(), 3);
    }

    void searchFindsScenariosAndFiles() {
        auto* line = m_page->findChild<QLineEdit*>();
        line->setText(u"disk"_s);
        QCOMPARE(shown().last(), u"Can a write get lost?"_s);
        QCOMPARE(row(2).data(StartEntryModel::NoteRole).toString(), u"A wiped disk"_s);
        line->setText(u"fsy"_s);
        QCOMPARE(shown(), QStringList{u"Can a write get lost?"_s});
        line->setText(u"lost disk"_s);
        QCOMPARE(shown(), QStringList{u"Can a write get lost?"_s});
        line->setText(u"ada disk"_s);
        QSignalSpy chosen(m_page.get(), &StartPage::fileSelected);
        QTest::keyClick(line, Qt::Key_Return);
        QCOMPARE(chosen.count(), 1);
        QCOMPARE(chosen.first().first().toString(), u"/r/disk"_s);
        const auto* nothing = m_page->findChild<QLabel*>(u"startNothing"_s);
        QVERIFY(!nothing->isVisible());
        line->setText(u"paxos"_s);
        QVERIFY(nothing->isVisible() && !m_list->isVisible());
        QTest::keyClick(line, Qt::Key_Return);
        QCOMPARE(chosen.count(), 1);
    }

    void eachButtonEmitsItsRequest() {
        QStringList requests;
        const auto note = [&](const QString& what) { return [&requests, what] { requests << what; }; };
        connect(m_page.get(), &StartPage::ensembleRequested, this, [&](int voters, qs::Protocol protocol) {
            requests << (protocol == qs::Protocol::Zab ? QString::number(voters) : u"multipaxos"_s);
        });
        connect(m_page.get(), &StartPage::paxosEnsembleRequested, this, note(u"paxos"_s));
        connect(m_page.get(), &StartPage::customEnsembleRequested, this, note(u"ensemble"_s));
        connect(m_page.get(), &StartPage::comparisonRequested, this, note(u"compare"_s));
        connect(m_page.get(), &StartPage::localClusterRequested, this, note(u"servers"_s));
        connect(m_page.get(), &StartPage::customClusterRequested, this, note(u"other servers"_s));
        connect(m_page.get(), &StartPage::openFileRequested, this, note(u"open"_s));
        connect(m_page.get(), &StartPage::fileSelected, this, [&](const QString& path) { requests << path; });
        // Starting from the list, Tab reaches every button, and Enter activates it.
        QTest::keyClick(m_list, Qt::Key_Tab);
        for (auto* button = focusedButton(); button; button = focusedButton()) {
            QVERIFY(!button->plainText().isEmpty());
            QTest::keyClick(button, Qt::Key_Return);
            QTest::keyClick(button, Qt::Key_Tab);
        }
        QCOMPARE(requests,
                 QStringList({u"ensemble"_s, u"3"_s, u"5"_s, u"multipaxos"_s, u"paxos"_s, u"compare"_s, u"servers"_s,
                              u"other servers"_s, u"open"_s, u"/r/friday"_s, u"/r/billing"_s, u"/r/three"_s}));
    }

    void showsLessonProgressNextToQuestion() {
        show({{{u"Who wins?"_s, u"Election"_s, u"/s/wins"_s, {}, 4, u"2 of 4 steps"_s},
               {u"Who can write?"_s, u"Partition"_s, u"/s/write"_s, {}, 4, u"done"_s, true}},
              {}});
        QCOMPARE(row(0).data(EntryList::NoteRole).toString(), u"2 of 4 steps"_s);
        QCOMPARE(row(0).data(EntryList::IconRole).toInt(), static_cast<int>(Icon::InProgress));
        QCOMPARE(row(1).data(EntryList::IconRole).toInt(), static_cast<int>(Icon::Checkmark));
    }

    /// The ensemble buttons keep enough space for their illustrations in windows that are at least 720 pixels high.
    void ensembleButtonsFitIllustrationsInChinese() {
        Chinese chinese;
        QCoreApplication::installTranslator(&chinese);
        show({{{u"a"_s, u"b"_s, u"/s"_s, {}, 2}}, {{u"friday"_s, u"run"_s, u"/a"_s}}});
        constexpr int MinButtonHeight = 44 + 48;
        const auto* button = m_page->findChild<PageButton*>(u"startEnsemble3"_s);
        QStringList tooShort;
        for (int height = 620; height <= 900; height += 4) {
            m_page->resize(1280, height);
            QCoreApplication::processEvents();
            if (button->height() < MinButtonHeight) tooShort << u"%1: %2"_s.arg(height).arg(button->height());
        }
        QVERIFY2(tooShort.isEmpty(), qPrintable(tooShort.join(u", "_s)));
    }

    void longNamesDoNotWidenPage() {
        const int minimum = m_page->minimumSizeHint().width();
        const QString name(255, u'W');
        show({{{name, name, u"/s"_s, {}, 2}}, {{name, u"run"_s, u"/a"_s}, {name, u"run"_s, u"/b"_s}}});
        QCOMPARE(m_page->minimumSizeHint().width(), minimum);
        QCOMPARE(m_page->widget()->width(), m_page->viewport()->width());
        const auto* file = m_page->findChild<PageButton*>(u"startFile1"_s);
        QVERIFY(file->isElided());
        const int other = m_page->findChild<PageButton*>(u"startFile2"_s)->width();
        QVERIFY(std::abs(file->width() - other) <= 1);  // the total width may be odd
    }

private:
    void show(const StartPageContent& content) {
        m_page = std::make_unique<StartPage>(content);
        m_page->resize(1024, 568);
        m_page->show();
        QVERIFY(QTest::qWaitForWindowActive(m_page.get()));
        m_list = m_page->findChild<EntryList*>();
        m_page->setFocus(Qt::TabFocusReason);
    }
    QModelIndex row(int row) const { return m_list->model()->index(row, 0); }
    QStringList shown() const {
        QStringList out;
        for (int i = 0; i < m_list->model()->rowCount(); ++i)
            out << row(i).data().toString();
        return out;
    }
    static PageButton* focusedButton() { return qobject_cast<PageButton*>(QApplication::focusWidget()); }

    std::unique_ptr<StartPage> m_page;
    EntryList* m_list = nullptr;
};

QTEST_MAIN(TestStartPage)

}  // namespace tst_start_page

#include "tst_start_page.moc"
