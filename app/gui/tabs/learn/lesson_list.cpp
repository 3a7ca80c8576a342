#include "app/gui/tabs/learn/lesson_list.h"

#include <QGridLayout>
#include <QLineEdit>
#include <QPainter>
#include <QScrollArea>
#include <QShortcut>
#include <algorithm>

#include "app/common/strings/translation.h"
#include "app/gui/tabs/learn/lesson_progress.h"
#include "app/gui/tabs/learn/scenario_thumbnail.h"
#include "app/gui/tabs/learn/step_bar.h"
#include "app/gui/ui/style/flat_style.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/elided_label.h"
#include "app/gui/ui/widgets/page_button.h"
#include "app/gui/ui/widgets/search_field.h"
#include "app/gui/ui/widgets/stable_scroll_area.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

// The following lengths are in pixels at a font scale of 1.
constexpr int ThumbnailWidth = 224;
constexpr int ChapterProgressWidth = 160;
constexpr int LessonSearchWidth = 420;
constexpr int LessonGridGap = 12;
constexpr int LessonListMargin = 24;

/// The heading of a chapter in order.txt.
struct ChapterHeading {
    QString title;
    QString summary = {};
    QString scenario = {};  ///< The scenario of the thumbnail, if there is one.
    int timeMs = 0;         ///< The moment that the thumbnail shows.
};

ChapterHeading headingOf(const QString& chapter) {
    if (chapter == u"zab")
        return {LessonList::tr("ZAB: replication and recovery"), LessonList::tr("How a leader orders every write."),
                u"two_of_three"_s, 370};
    if (chapter == u"paxos")
        return {LessonList::tr("Paxos"), LessonList::tr("How nodes agree on one value."), u"paxos_two_phases"_s, 200};
    if (chapter == u"multipaxos")
        return {LessonList::tr("Multi-Paxos"), LessonList::tr("How Paxos replicates a whole log."),
                u"new_leader_fills_gaps"_s, 600};
    if (chapter == u"raft")
        return {u"Raft"_s, LessonList::tr("How a strong leader keeps logs identical."), u"raft_election"_s, 1500};
    if (chapter == u"cap")
        return {LessonList::tr("CAP and consistency"), LessonList::tr("What a read can guarantee."),
                u"minority_partition"_s, 4000};
    if (chapter == u"sessions")
        return {LessonList::tr("Sessions and watches"), LessonList::tr("How clients track changes and failures."),
                u"client_changes_server"_s, 1000};
    if (chapter == u"recipes")
        return {LessonList::tr("Recipes"), LessonList::tr("Coordination patterns built on znodes."),
                u"lock_held_twice"_s, 420};
    if (chapter == u"bugs")
        return {LessonList::tr("Real bugs"), LessonList::tr("How real servers and clients went wrong."),
                u"zookeeper_4643"_s, 500};
    if (chapter == u"break")
        return {LessonList::tr("Turn a rule off"), LessonList::tr("Break the protocol to see why it needs each rule."),
                u"acknowledged_too_early"_s, 1000};
    if (chapter == u"exercises")
        return {LessonList::tr("Exercises"), LessonList::tr("Reach a goal with the correct protocol."), u"stale_read"_s,
                1000};
    if (chapter == u"demos")
        return {LessonList::tr("Demos"), LessonList::tr("Runs that play without questions."), u"five_nodes_split"_s,
                2000};
    if (chapter == u"workshops")
        return {LessonList::tr("Workshops"), LessonList::tr("Timed agendas for trainers, with notes and answers.")};
    if (chapter == u"guide") return {LessonList::tr("Guide"), LessonList::tr("Sections that match the search.")};
    return {chapter};
}

template <class LabelType = ui::Label>
QLabel* listLabel(const QString& text, const QFont& font, QPalette::ColorRole color = QPalette::WindowText) {
    auto* label = new LabelType;
    label->setText(text);
    label->setFont(font);
    label->setForegroundRole(color);
    return label;
}

/// Returns true if a word in `text` starts with `word`. A Chinese search term matches at any position, because Chinese
/// has no spaces between words.
bool containsWord(const QString& text, const QString& word) {
    constexpr char16_t FirstCjkCodePoint = 0x2E80;
    const auto isLatin = [](QChar c) { return c.isLetterOrNumber() && c.unicode() < FirstCjkCodePoint; };
    for (qsizetype at = text.indexOf(word, 0, Qt::CaseInsensitive); at >= 0;
         at = text.indexOf(word, at + 1, Qt::CaseInsensitive)) {
        const bool isInsideWord = at > 0 && isLatin(text.at(at - 1)) && isLatin(text.at(at));
        if (!isInsideWord) return true;
    }
    return false;
}

bool containsWords(const QString& text, const QStringList& words) {
    return std::ranges::all_of(words, [&text](const QString& word) { return containsWord(text, word); });
}

bool matchesSearch(const LessonEntry& lesson, const QStringList& words) {
    if (words.isEmpty()) return !lesson.isInGuide();
    if (lesson.isInGuide()) return containsWords(lesson.keywords, words);
    if (words.join(u' ').compare(headingOf(lesson.chapter).title, Qt::CaseInsensitive) == 0) return true;
    return containsWords(lesson.question + u' ' + lesson.terms.join(u' ') + u' ' + lesson.keywords, words);
}

class Banner : public QWidget {
protected:
    void paintEvent(QPaintEvent*) override {
        QPainter p(this);
        const Theme theme = ui::themeOf(palette());
        ui::paintRoundedBox(p, rect(), theme.selectionBackground, theme.accent);
    }
};

}  // namespace

LessonList::LessonList(const QList<LessonEntry>& lessons, const LessonState* current, QWidget* parent)
    : QWidget(parent),
      m_search(new ui::SearchField(tr("Search lessons, demos and the guide"), this)),
      m_noResults(
          listLabel(tr("No lesson, demo or guide section matches the search."), ui::uiFont(ui::FontSize::Body))) {
    setObjectName(u"lessonList"_s);

    const auto completed = std::ranges::count_if(lessons, [](const LessonEntry& each) {
        return each.isLesson() && completedPageCount(each.filePath) >= each.pageCount;
    });
    const auto total = std::ranges::count_if(lessons, &LessonEntry::isLesson);

    m_search->setFixedWidth(ui::scaled(LessonSearchWidth));
    auto* workshops = ui::named(new ui::PageButton(tr("Workshops")), u"showWorkshops"_s);
    workshops->setCompact(true);
    connect(workshops, &QPushButton::clicked, this, [this, workshops] {
        m_search->lineEdit().setText(workshops->plainText());
        focusSearchField();
    });

    QHBoxLayout* header = ui::hbox({listLabel(tr("Lessons"), ui::boldFont(ui::FontSize::Heading)),
                                    listLabel(tr("%1 of %2 completed").arg(completed).arg(total),
                                              ui::uiFont(ui::FontSize::Table), QPalette::PlaceholderText),
                                    ui::Stretch{1}, workshops, m_search});
    header->setSpacing(ui::scaled(LessonGridGap));
    QVBoxLayout* top = ui::vbox(nullptr, {0, 0, ui::scaled(LessonListMargin), 0}, {header});
    if (QWidget* banner = createBanner(lessons, current)) top->addWidget(banner);

    auto* inside = new QWidget;
    QVBoxLayout* chapters = ui::vbox(inside, {0, 0, ui::scaled(LessonGridGap), 0}, {m_noResults});
    chapters->setSpacing(0);
    for (auto first = lessons.begin(); first != lessons.end();) {
        const auto end = std::find_if(first, lessons.end(),
                                      [first](const LessonEntry& each) { return each.chapter != first->chapter; });
        chapters->addWidget(createChapter({first, end}));
        first = end;
    }
    chapters->addStretch(1);

    auto* area = new ui::StableScrollArea(this);
    area->setWidget(inside);
    ui::vbox(this, {ui::scaled(LessonListMargin), ui::scaled(LessonGridGap), 0, 0}, {top, {area, 1}})
        ->setSpacing(ui::scaled(LessonGridGap));

    connect(&m_search->lineEdit(), &QLineEdit::textChanged, this, &LessonList::arrangeCards);
    connect(&m_search->lineEdit(), &QLineEdit::returnPressed, this, &LessonList::openHighlightedLesson);
    // A presentation remote selects a card with these keys, and opens it with F5. An open lesson needs the keys itself.
    if (!current) {
        new QShortcut(Qt::Key_PageDown, this, [this] { moveHighlight(1); });
        new QShortcut(Qt::Key_PageUp, this, [this] { moveHighlight(-1); });
    }

    if (!focusProxy() && !m_chapters.empty()) setFocusProxy(m_chapters.front().cards.first());
    arrangeCards();
}

/// Returns null if there is no lesson to continue.
QWidget* LessonList::createBanner(const QList<LessonEntry>& lessons, const LessonState* current) {
    const QString file = current ? current->lesson().file : lastOpenedLesson();
    const auto found = std::ranges::find(lessons, file, &LessonEntry::filePath);
    if (!current && (found == lessons.end() || completedPageCount(file) >= found->pageCount)) return nullptr;

    const int pages = current ? static_cast<int>(current->lesson().pages.size()) : found->pageCount;
    const int page = current ? static_cast<int>(current->position().pageNumber) : pageToResume(file, pages);
    const bool isFinished = current && current->position().stage == LessonPosition::Stage::Finished;

    auto* banner = ui::named(new Banner, u"lessonBanner"_s);
    auto* button = ui::named(new ui::PageButton(current ? tr("Return to lesson") : tr("Continue")), u"lessonReturn"_s);
    button->setPrimary(true);
    button->setCompact(true);

    setFocusProxy(button);
    if (current) {
        connect(button, &QPushButton::clicked, this, &LessonList::returnRequested);
    } else {
        connect(button, &QPushButton::clicked, this, [this, lesson = *found] { open(lesson); });
    }

    const QString title = found != lessons.end() ? found->question : translated(current->lesson().name);
    const QString step = isFinished ? LessonCard::tr("Done") : LessonCard::tr("Step %1 of %2").arg(page).arg(pages);
    ui::hbox(banner, {16, 8, 8, 8},
             {{listLabel<ui::ElidedLabel>(title, ui::boldFont(ui::FontSize::Body)), 1},
              listLabel(step, ui::uiFont(ui::FontSize::Table), QPalette::PlaceholderText),
              button})
        ->setSpacing(16);
    return banner;
}

QWidget* LessonList::createChapter(const QList<LessonEntry>& lessons) {
    Chapter& chapter = m_chapters.emplace_back(Chapter{new QWidget, new QGridLayout, {}});
    chapter.grid->setAlignment(Qt::AlignTop);
    chapter.grid->setSpacing(ui::scaled(LessonGridGap));

    for (const LessonEntry& lesson : lessons) {
        chapter.cards << new LessonCard(lesson, chapter.row);
        connect(chapter.cards.last(), &LessonCard::clicked, this, [this, lesson] { open(lesson); });
    }

    const auto completed = static_cast<int>(std::ranges::count_if(chapter.cards, &LessonCard::isCompleted));
    const auto [titleText, summaryText, scenario, timeMs] = headingOf(lessons.first().chapter);
    QLabel* title = listLabel(titleText, ui::boldFont(ui::FontSize::Button));
    QLabel* summary = listLabel(summaryText, ui::uiFont(ui::FontSize::Table), QPalette::PlaceholderText);
    QHBoxLayout* heading = ui::hbox({title, summary, ui::Stretch{1}});
    heading->setSpacing(ui::scaled(LessonGridGap));

    if (lessons.first().isLesson()) {
        auto* bar = new StepBar(static_cast<int>(lessons.size()), nullptr);
        bar->setFilled(completed);
        bar->setFixedWidth(ui::scaled(ChapterProgressWidth));
        heading->addWidget(
            listLabel(tr("%1 of %2").arg(completed).arg(lessons.size()), ui::uiFont(ui::FontSize::Table)));
        heading->addWidget(bar);
    }

    QHBoxLayout* body = ui::hbox({{chapter.grid, 1}});
    body->setSpacing(ui::scaled(LessonGridGap));
    if (!scenario.isEmpty())
        body->insertWidget(0, new ScenarioThumbnail(scenario, VirtualTime::ofMs(timeMs), ui::scaled(ThumbnailWidth)), 0,
                           Qt::AlignTop);

    ui::vbox(chapter.row, {0, 0, 0, ui::scaled(LessonListMargin)}, {heading, body})->setSpacing(ui::scaled(8));
    return chapter.row;
}

void LessonList::arrangeCards() {
    const int available = width() - ui::scaled(ThumbnailWidth + 2 * LessonListMargin);
    const int columns = std::max(1, available / ui::scaled(LessonCard::MinWidth + LessonGridGap));
    const QStringList words = m_search->lineEdit().text().split(u' ', Qt::SkipEmptyParts);

    bool hasResults = false;
    for (const Chapter& chapter : m_chapters) {
        // The cards whose question matches come first.
        QList<LessonCard*> ranked = chapter.cards;
        std::stable_partition(ranked.begin(), ranked.end(), [&words](const LessonCard* card) {
            return containsWords(card->lesson().question, words);
        });

        int shown = 0;
        LessonCard* previous = nullptr;
        for (LessonCard* card : ranked) {
            chapter.grid->removeWidget(card);
            card->setVisible(matchesSearch(card->lesson(), words));
            if (card->isHidden()) continue;
            chapter.grid->addWidget(card, shown / columns, shown % columns, Qt::AlignTop);
            if (previous) setTabOrder(previous, card);
            previous = card;
            ++shown;
        }

        for (int column = 0; column < std::max(columns, chapter.grid->columnCount()); ++column)
            chapter.grid->setColumnStretch(column, column < columns ? 1 : 0);

        chapter.row->setVisible(shown > 0);
        hasResults = hasResults || shown > 0;
    }
    m_noResults->setVisible(!hasResults);
}

void LessonList::open(const LessonEntry& lesson) {
    if (lesson.isInGuide()) return emit guideRequested(lesson.filePath, m_search->lineEdit().text());
    if (lesson.isWorkshop()) return emit workshopSelected(lesson.workshop);
    emit lessonSelected(lesson.filePath, pageToResume(lesson.filePath, lesson.pageCount));
}

void LessonList::moveHighlight(int step) {
    QList<LessonCard*> cards = findChildren<LessonCard*>();
    cards.removeIf([](const LessonCard* card) { return !card->isVisible(); });
    if (cards.isEmpty()) return;

    LessonCard* card = cards.at(std::clamp<qsizetype>(cards.indexOf(focusWidget()) + step, 0, cards.size() - 1));
    card->setFocus(Qt::ShortcutFocusReason);
    findChild<QScrollArea*>()->ensureWidgetVisible(card);
}

void LessonList::openHighlightedLesson() {
    if (auto* focused = qobject_cast<QAbstractButton*>(focusWidget())) return focused->click();
    for (const Chapter& chapter : m_chapters)
        if (const QLayoutItem* first = chapter.grid->itemAt(0))
            return static_cast<LessonCard*>(first->widget())->click();
}

void LessonList::focusSearchField() {
    m_search->lineEdit().selectAll();
    m_search->setFocus(Qt::ShortcutFocusReason);
}

void LessonList::resizeEvent(QResizeEvent*) {
    arrangeCards();
}

}  // namespace qs::tabs

#include "moc_lesson_list.cpp"
