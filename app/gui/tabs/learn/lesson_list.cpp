#include "app/gui/tabs/learn/lesson_list.h"

#include <QLineEdit>
#include <QShortcut>
#include <algorithm>

#include "app/common/strings/search_terms.h"
#include "app/gui/tabs/learn/lesson_progress.h"
#include "app/gui/tabs/learn/scenario_thumbnail.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/master_list.h"
#include "app/gui/ui/widgets/page_button.h"
#include "app/gui/ui/widgets/page_header.h"
#include "app/gui/ui/widgets/search_field.h"
#include "app/gui/ui/widgets/stable_scroll_area.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr int ThumbnailWidth = 224;  ///< In pixels at a font scale of 1.

/// The heading of a chapter in order.txt.
struct ChapterHeading {
    QString title;
    QString summary = {};
    QString scenario = {};  ///< The scenario of the thumbnail, if there is one.
    int timeMs = 0;         ///< The moment that the thumbnail shows.
};

ChapterHeading headingOf(const QString& chapter) {
    if (chapter == u"basics")
        return {LessonList::tr("ZooKeeper basics"), LessonList::tr("What ZooKeeper is for, and what it stores."),
                u"what_zookeeper_is_for"_s, 400};
    if (chapter == u"zab")
        return {LessonList::tr("Replication with ZAB"),
                LessonList::tr("How a few nodes agree on every write, and keep agreeing when one of them fails."),
                u"two_of_three"_s, 370};
    if (chapter == u"sessions")
        return {LessonList::tr("Sessions and watches"), LessonList::tr("How clients track changes and failures."),
                u"client_changes_server"_s, 1000};
    if (chapter == u"recipes")
        return {LessonList::tr("Names and locks"), LessonList::tr("How programs coordinate through znodes."),
                u"lock_held_twice"_s, 420};
    if (chapter == u"cap")
        return {LessonList::tr("CAP and consistency"), LessonList::tr("What a read can guarantee."),
                u"minority_partition"_s, 4000};
    if (chapter == u"recovery")
        return {LessonList::tr("Recovery in ZAB"), LessonList::tr("Why no committed write is lost, rule by rule."),
                u"acknowledged_too_early"_s, 1000};
    if (chapter == u"deployment")
        return {LessonList::tr("Deployment"), LessonList::tr("Where to put the nodes, and how to add more."),
                u"two_data_centers"_s, 2000};
    if (chapter == u"paxos")
        return {LessonList::tr("Paxos"), LessonList::tr("How nodes agree on one value."), u"paxos_two_phases"_s, 200};
    if (chapter == u"multipaxos")
        return {LessonList::tr("Multi-Paxos"), LessonList::tr("How Paxos replicates a whole log."),
                u"new_leader_fills_gaps"_s, 600};
    if (chapter == u"raft")
        return {u"Raft"_s, LessonList::tr("How a strong leader keeps logs identical."), u"raft_election"_s, 1500};
    if (chapter == u"bugs")
        return {LessonList::tr("Real bugs"), LessonList::tr("How real servers and clients went wrong."),
                u"zookeeper_4643"_s, 500};
    if (chapter == u"demos")
        return {LessonList::tr("Demos"), LessonList::tr("Runs that play without questions."), u"five_nodes_split"_s,
                2000};
    if (chapter == u"workshops")
        return {LessonList::tr("Workshops"), LessonList::tr("Timed agendas for trainers, with notes and answers.")};
    return {chapter};
}

QString summaryOfResults(const QString& question, const QList<EntrySearch::Result>& results) {
    if (results.value(0).isAboutQuestion) return LessonList::tr("The best match is first. Press Enter to open it.");
    if (!results.isEmpty()) return LessonList::tr("Nothing fits your question. These only have some of its words.");
    if (searchTermsOf(question).isEmpty()) return LessonList::tr("Add the subject of your question.");
    return LessonList::tr("Nothing fits your question. Try other words, or open a chapter.");
}

QString actionTextFor(const LessonEntry& next, qsizetype number) {
    if (number == 1 && completedPageCount(next.filePath) == 0) return LessonList::tr("Start the chapter");
    return (next.isExercise ? LessonList::tr("Continue with exercise %1") : LessonList::tr("Continue with lesson %1"))
        .arg(number);
}

}  // namespace

LessonList::LessonList(const QList<LessonEntry>& lessons, const LessonState* current)
    : m_lessons(lessons),
      m_canReturn(current && current->position().stage != LessonPosition::Stage::Finished),
      m_lastFile(current ? current->lesson().file : lastOpenedLesson()),
      m_search(new ui::SearchField(tr("Ask a question"), this)),
      m_chapterList(ui::named(new ui::MasterList(tr("Chapters")), u"chapterList"_s)),
      m_header(new ui::PageHeader(u"page"_s)),
      m_action(m_header->addButton(u"pageAction"_s, ui::Icon::Resume)),
      m_rowArea(new ui::StableScrollArea) {
    setObjectName(u"lessonList"_s);

    auto* page = ui::onSurface(new QWidget);
    m_header->setContentsMargins(0, 0, 24, 0);
    m_rowArea->setVerticalScrollBarPolicy(Qt::ScrollBarAsNeeded);  // The height of a row is fixed.
    ui::vbox(page, {24, 20, 0, 0}, {m_header, {m_rowArea, 1}})->setSpacing(16);
    ui::hbox(this, ui::NoMargins, {createSidebar(), {page, 1}})->setSpacing(0);

    connect(m_action, &QPushButton::clicked, this, [this] {
        if (m_canReturn) return emit returnRequested();
        m_rows.at(m_nextRow)->click();
    });
    connect(m_chapterList, &QListWidget::currentRowChanged, this, &LessonList::showChapter);
    connect(&m_search->lineEdit(), &QLineEdit::textChanged, this, &LessonList::showResults);
    connect(&m_search->lineEdit(), &QLineEdit::returnPressed, this, &LessonList::openHighlightedLesson);
    // A presentation remote selects a row with these keys, and opens it with F5. An open lesson needs the keys itself.
    if (!current) {
        new QShortcut(Qt::Key_PageDown, this, [this] { moveHighlight(1); });
        new QShortcut(Qt::Key_PageUp, this, [this] { moveHighlight(-1); });
    }

    const auto last = std::ranges::find(m_lessons, m_lastFile, &LessonEntry::filePath);
    const bool hasLast = last != m_lessons.end() && last->isLesson();
    m_chapterList->setCurrentRow(hasLast ? static_cast<int>(m_chapters.indexOf(last->chapter)) : 0);
    setFocusProxy(m_action->isHidden() ? static_cast<QWidget*>(m_chapterList) : m_action);
}

QWidget* LessonList::createSidebar() {
    for (const LessonEntry& each : m_lessons)
        if (!each.isInGuide() && !m_chapters.contains(each.chapter)) m_chapters << each.chapter;

    QList<ui::MasterList::Entry> entries;
    for (const QString& chapter : std::as_const(m_chapters)) {
        const QList<LessonEntry> lessons = lessonsOf(chapter);
        ui::MasterList::Entry entry{headingOf(chapter).title};
        if (lessons.first().isLesson()) {
            entry.number = QString::number(entries.size() + 1);
            entry.note =
                tr("%1 of %2").arg(std::ranges::count_if(lessons, &LessonEntry::isCompleted)).arg(lessons.size());
        } else {
            entry.hasLineAbove = !entries.isEmpty() && !entries.last().number.isEmpty();
        }
        entries << entry;
    }
    m_chapterList->setEntries(entries);
    m_chapterList->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Expanding);

    auto* setUp = ui::named(new ui::PageButton(tr("Set up a state...")), u"learnSetUpState"_s);
    setUp->setToolTip(tr("Start from given logs, votes or ballots, as in a homework question"));
    setUp->setCompact(true);
    connect(setUp, &QPushButton::clicked, this, &LessonList::givenStateRequested);

    auto* sidebar = new QWidget;
    m_search->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    const QMargins inset(12, 0, 12, 0);
    ui::vbox(sidebar, {0, 12, 0, 12},
             {ui::hbox(nullptr, inset, {m_search}), {m_chapterList, 1}, ui::hbox(nullptr, inset, {setUp})});
    return sidebar;
}

QList<LessonEntry> LessonList::lessonsOf(const QString& chapter) const {
    QList<LessonEntry> out = m_lessons;
    out.removeIf([&chapter](const LessonEntry& each) { return each.chapter != chapter; });
    return out;
}

/// The next lesson is the first unfinished one, from the one that was opened last on.
void LessonList::showChapter(int index) {
    if (index < 0) return;

    m_chapter = index;
    m_chapterList->setFocusPolicy(Qt::StrongFocus);
    const QSignalBlocker blocker(m_search->lineEdit());
    m_search->lineEdit().clear();

    const QList<LessonEntry> lessons = lessonsOf(m_chapters.at(index));
    const bool isPath = lessons.first().isLesson();
    const auto isOpen = [](const LessonEntry& each) { return each.isLesson() && !each.isCompleted(); };
    auto next =
        std::ranges::find_if(std::ranges::find(lessons, m_lastFile, &LessonEntry::filePath), lessons.end(), isOpen);
    if (next == lessons.end()) next = std::ranges::find_if(lessons, isOpen);

    const qsizetype nextRow = next == lessons.end() ? -1 : next - lessons.begin();
    QString action = nextRow < 0 ? QString() : actionTextFor(*next, nextRow + 1);
    if (m_canReturn) action = tr("Return to lesson");

    const auto [title, summary, scenario, timeMs] = headingOf(m_chapters.at(index));
    m_header->setTexts(isPath ? u"%1  %2"_s.arg(index + 1).arg(title) : title, summary);
    m_action->setPlainText(action);
    m_action->setVisible(!action.isEmpty());
    m_header->setPicture(scenario.isEmpty()
                             ? nullptr
                             : new ScenarioThumbnail(scenario, VirtualTime::ofMs(timeMs), ui::scaled(ThumbnailWidth)));
    showRows(lessons, isPath, nextRow);
}

void LessonList::showResults(const QString& question) {
    m_chapterList->setCurrentRow(question.trimmed().isEmpty() ? m_chapter : -1);
    if (m_chapterList->currentRow() >= 0) return;

    m_chapterList->setFocusPolicy(Qt::NoFocus);  // With the focus, it would select a chapter, and so end the search.
    if (m_index.isEmpty()) {
        for (const LessonEntry& each : m_lessons)
            m_index.add(each, each.isInGuide() ? each.terms.value(0) : headingOf(each.chapter).title);
    }

    const QList<EntrySearch::Result> results = m_index.find(question);
    QList<LessonEntry> found;
    for (const EntrySearch::Result& result : results) {
        found << result.entry;
        // The title of a table's section does not say which of its rows matches.
        if (result.entry.isInGuide() && result.passage.contains(u'\t'))
            found.last().question = tr("%1: %2").arg(result.entry.question, result.passage.section(u'\t', 0, 0));
    }

    m_header->setTexts(tr("Search results"), summaryOfResults(question, results));
    m_header->setPicture(nullptr);
    m_action->hide();
    showRows(found, false, results.value(0).isAboutQuestion ? 0 : -1);
}

void LessonList::showRows(const QList<LessonEntry>& lessons, bool isNumbered, qsizetype next) {
    auto* inside = new QWidget;
    QVBoxLayout* column = ui::vbox(inside, {0, 0, 24, 12}, {});
    column->setSpacing(0);

    m_rows.clear();
    m_nextRow = next;
    for (const LessonEntry& lesson : lessons) {
        m_rows << new LessonRow(lesson, isNumbered ? static_cast<int>(m_rows.size()) + 1 : 0, m_rows.size() == next);
        connect(m_rows.last(), &LessonRow::clicked, this, [this, lesson] { open(lesson); });
        column->addWidget(m_rows.last());
    }
    column->addStretch(1);
    m_rowArea->setWidget(inside);
}

void LessonList::open(const LessonEntry& lesson) {
    if (lesson.isInGuide()) return emit guideRequested(lesson.filePath, m_search->lineEdit().text());
    if (lesson.isWorkshop()) return emit workshopSelected(lesson.workshop);
    emit lessonSelected(lesson.filePath, pageToResume(lesson.filePath, lesson.pageCount));
}

/// Continues in the neighboring chapter after the first or the last row.
void LessonList::moveHighlight(int step) {
    const qsizetype focused = m_rows.indexOf(focusWidget());
    qsizetype row = (focused < 0 ? m_nextRow : focused) + step;
    const int chapter = m_chapterList->currentRow();
    if ((row < 0 || row >= m_rows.size()) && chapter >= 0 && m_chapterList->item(chapter + step)) {
        m_chapterList->setCurrentRow(chapter + step);
        row = step > 0 ? 0 : m_rows.size() - 1;
    }
    if (LessonRow* target = m_rows.value(row)) {
        target->setFocus(Qt::ShortcutFocusReason);
        m_rowArea->ensureWidgetVisible(target);
    }
}

void LessonList::openHighlightedLesson() {
    if (auto* focused = qobject_cast<QAbstractButton*>(focusWidget())) return focused->click();
    if (LessonRow* next = m_rows.value(std::max<qsizetype>(m_nextRow, 0))) next->click();
}

void LessonList::focusSearchField() {
    m_search->lineEdit().selectAll();
    m_search->setFocus(Qt::ShortcutFocusReason);
}

}  // namespace qs::tabs

#include "moc_lesson_list.cpp"
