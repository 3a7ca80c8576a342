#include "app/workspaces/learn/lesson_list.h"

#include <QGridLayout>
#include <QLineEdit>
#include <QPainter>
#include <algorithm>

#include "app/model/store/text.h"
#include "app/ui/style/flat_style.h"
#include "app/ui/style/fonts.h"
#include "app/ui/style/theme.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/elided_label.h"
#include "app/ui/widgets/page_button.h"
#include "app/ui/widgets/search_field.h"
#include "app/ui/widgets/stable_scroll_area.h"
#include "app/workspaces/learn/lesson_progress.h"
#include "app/workspaces/learn/step_bar.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

// The following lengths are in pixels at a font scale of 1.
constexpr int ChapterHeadingWidth = 200;
constexpr int LessonSearchWidth = 360;
constexpr int LessonGridGap = 12;
constexpr int LessonListMargin = 24;

/// Returns the title and the summary of a chapter in order.txt.
std::pair<QString, QString> chapterText(const QString& chapter) {
    if (chapter == u"zab")
        return {LessonList::tr("ZAB: replication and recovery"), LessonList::tr("How a leader orders every write.")};
    if (chapter == u"paxos") return {LessonList::tr("Paxos"), LessonList::tr("How nodes agree on one value.")};
    if (chapter == u"multipaxos")
        return {LessonList::tr("Multi-Paxos"), LessonList::tr("How Paxos replicates a whole log.")};
    if (chapter == u"cap") return {LessonList::tr("CAP and consistency"), LessonList::tr("What a read can guarantee.")};
    if (chapter == u"sessions")
        return {LessonList::tr("Sessions and watches"), LessonList::tr("How clients track changes and failures.")};
    if (chapter == u"recipes")
        return {LessonList::tr("Recipes"), LessonList::tr("Coordination patterns built on znodes.")};
    return {chapter, {}};
}

template <class LabelType = Label>
QLabel* listLabel(const QString& text, const QFont& font, QPalette::ColorRole color = QPalette::WindowText) {
    auto* label = new LabelType;
    label->setText(text);
    label->setFont(font);
    label->setForegroundRole(color);
    return label;
}

bool matchesSearch(const LessonEntry& lesson, const QString& search) {
    const QString text = lesson.question + u' ' + lesson.terms.join(u' ') + u' ' + lesson.keywords;
    return std::ranges::all_of(search.split(u' ', Qt::SkipEmptyParts),
                               [&text](const QString& word) { return text.contains(word, Qt::CaseInsensitive); });
}

class Banner : public QWidget {
protected:
    void paintEvent(QPaintEvent*) override {
        QPainter p(this);
        const Theme theme = themeOf(palette());
        paintRoundedBox(p, rect(), theme.selectionBackground, theme.accent);
    }
};

}  // namespace

LessonList::LessonList(const QList<LessonEntry>& lessons, const LessonState* current, QWidget* parent)
    : QWidget(parent),
      m_search(new SearchField(tr("Search lessons and terms"), this)),
      m_noResults(listLabel(tr("No lessons match the search."), uiFont(FontSize::Body))) {
    setObjectName(u"lessonList"_s);
    const auto completed = std::ranges::count_if(
        lessons, [](const LessonEntry& each) { return completedPageCount(each.filePath) >= each.pageCount; });
    m_search->setFixedWidth(scaled(LessonSearchWidth));
    QHBoxLayout* header = hbox({listLabel(tr("Lessons"), uiFont(FontSize::Heading, true)),
                                listLabel(tr("%1 of %2 completed").arg(completed).arg(lessons.size()),
                                          uiFont(FontSize::Table), QPalette::PlaceholderText),
                                Spacer{1}, m_search});
    header->setSpacing(scaled(LessonGridGap));
    QVBoxLayout* top = vbox(nullptr, {0, 0, scaled(LessonListMargin), 0}, {header});
    if (QWidget* banner = createBanner(lessons, current)) top->addWidget(banner);

    auto* inside = new QWidget;
    QVBoxLayout* chapters = vbox(inside, {0, 0, scaled(LessonGridGap), 0}, {m_noResults});
    chapters->setSpacing(0);
    for (auto first = lessons.begin(); first != lessons.end();) {
        const auto end = std::find_if(first, lessons.end(),
                                      [first](const LessonEntry& each) { return each.chapter != first->chapter; });
        chapters->addWidget(createChapter({first, end}));
        first = end;
    }
    chapters->addStretch(1);
    auto* area = new StableScrollArea(this);
    area->setWidget(inside);
    vbox(this, {scaled(LessonListMargin), scaled(LessonGridGap), 0, 0}, {top, {area, 1}})
        ->setSpacing(scaled(LessonGridGap));

    connect(&m_search->lineEdit(), &QLineEdit::textChanged, this, &LessonList::arrangeCards);
    connect(&m_search->lineEdit(), &QLineEdit::returnPressed, this, &LessonList::openHighlightedLesson);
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

    auto* banner = named(new Banner, u"lessonBanner"_s);
    auto* button = named(new PageButton(current ? tr("Return to lesson") : tr("Continue")), u"lessonReturn"_s);
    button->setPrimary(true);
    button->setCompact(true);
    setFocusProxy(button);
    if (current) connect(button, &QPushButton::clicked, this, &LessonList::returnRequested);
    if (!current) connect(button, &QPushButton::clicked, this, [this, lesson = *found] { open(lesson); });
    const QString title = found != lessons.end() ? found->question : translated(current->lesson().name);
    const QString step = isFinished ? LessonCard::tr("Done") : LessonCard::tr("Step %1 of %2").arg(page).arg(pages);
    hbox(banner, {16, 8, 8, 8},
         {{listLabel<ElidedLabel>(title, uiFont(FontSize::Body, true)), 1},
          listLabel(step, uiFont(FontSize::Table), QPalette::PlaceholderText),
          button})
        ->setSpacing(16);
    return banner;
}

QWidget* LessonList::createChapter(const QList<LessonEntry>& lessons) {
    Chapter& chapter = m_chapters.emplace_back(Chapter{new QWidget, new QGridLayout, {}});
    chapter.grid->setSpacing(scaled(LessonGridGap));
    for (const LessonEntry& lesson : lessons) {
        chapter.cards << new LessonCard(lesson, chapter.row);
        connect(chapter.cards.last(), &LessonCard::clicked, this, [this, lesson] { open(lesson); });
    }
    const auto completed = static_cast<int>(std::ranges::count_if(chapter.cards, &LessonCard::isCompleted));
    const auto [titleText, summaryText] = chapterText(lessons.first().chapter);
    QLabel* title = listLabel(titleText, uiFont(FontSize::Button, true));
    QLabel* summary = listLabel(summaryText, uiFont(FontSize::Table), QPalette::PlaceholderText);
    for (QLabel* label : {title, summary})
        label->setWordWrap(true);
    auto* bar = new StepBar(static_cast<int>(lessons.size()), nullptr);
    bar->setFilled(completed);
    auto* heading = new QWidget;
    heading->setFixedWidth(scaled(ChapterHeadingWidth));
    QLabel* count = listLabel(tr("%1 of %2").arg(completed).arg(lessons.size()), uiFont(FontSize::Table));
    vbox(heading, {0, 0, scaled(LessonGridGap), 0}, {title, summary, hbox({{bar, 1}, count}), Spacer{1}})
        ->setSpacing(scaled(6));
    hbox(chapter.row, {0, 0, 0, scaled(LessonListMargin)}, {heading, {chapter.grid, 1}})
        ->setSpacing(scaled(LessonGridGap));
    return chapter.row;
}

void LessonList::arrangeCards() {
    const int available = width() - scaled(ChapterHeadingWidth + 2 * LessonListMargin);
    const int columns = std::max(1, available / scaled(LessonCard::MinWidth + LessonGridGap));
    bool hasResults = false;
    for (const Chapter& chapter : m_chapters) {
        int shown = 0;
        for (LessonCard* card : chapter.cards) {
            chapter.grid->removeWidget(card);
            card->setVisible(matchesSearch(card->lesson(), m_search->lineEdit().text()));
            if (card->isHidden()) continue;
            chapter.grid->addWidget(card, shown / columns, shown % columns, Qt::AlignTop);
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
    emit lessonSelected(lesson.filePath, pageToResume(lesson.filePath, lesson.pageCount));
}

void LessonList::openHighlightedLesson() {
    if (auto* focused = qobject_cast<QAbstractButton*>(focusWidget())) return focused->click();
    for (const Chapter& chapter : m_chapters)
        for (const LessonCard* card : chapter.cards)
            if (!card->isHidden()) return open(card->lesson());
}

void LessonList::focusSearchField() {
    m_search->lineEdit().selectAll();
    m_search->setFocus(Qt::ShortcutFocusReason);
}

void LessonList::resizeEvent(QResizeEvent*) {
    arrangeCards();
}

}  // namespace qs::app

#include "moc_lesson_list.cpp"
