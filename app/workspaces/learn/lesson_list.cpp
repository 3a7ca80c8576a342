#include "app/workspaces/learn/lesson_list.h"

#include <QStandardItemModel>

#include "app/ui/style/fonts.h"
#include "app/ui/style/icons.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/entry_list.h"
#include "app/ui/widgets/label.h"
#include "app/ui/widgets/page_button.h"
#include "app/workspaces/learn/lesson_progress.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int MaxListWidth = 760;
constexpr int FileRole = EntryList::FirstCustomRole;
constexpr int PageRole = FileRole + 1;

QStandardItem* itemFor(const LessonList::Entry& lesson) {
    const int done = completedPageCount(lesson.filePath);
    const bool isComplete = done >= lesson.pageCount;
    auto* item = new QStandardItem(lesson.question);
    item->setData(
        done > 0 ? progressText(done, lesson.pageCount) : LessonList::tr("%n step(s)", nullptr, lesson.pageCount),
        EntryList::NoteRole);
    item->setData(static_cast<int>(isComplete ? Icon::Checkmark
                                   : done > 0 ? Icon::InProgress
                                              : Icon::Question),
                  EntryList::IconRole);
    item->setData(lesson.filePath, FileRole);
    item->setData(pageToResume(lesson.filePath, lesson.pageCount), PageRole);
    return item;
}

}  // namespace

LessonList::LessonList(const QList<Entry>& lessons, QWidget* parent)
    : QWidget(parent), m_return(new PageButton(tr("Return to lesson"), this)), m_list(new EntryList(this)) {
    setObjectName(u"lessonList"_s);
    auto* title = new Label(tr("Learn"), this);
    title->setFont(uiFont(FontSize::Heading, true));
    auto* subtitle = new Label(
        tr("Select a question, predict the answer, then watch the simulation. Press F5 for presenter mode."), this);
    subtitle->setFont(uiFont(FontSize::Body));
    subtitle->setForegroundRole(QPalette::PlaceholderText);
    m_return->setObjectName(u"lessonReturn"_s);
    m_return->hide();
    m_list->setObjectName(u"lessons"_s);
    m_list->setAccessibleName(tr("Lessons"));
    auto* model = new QStandardItemModel(this);
    for (const Entry& each : lessons)
        model->appendRow(itemFor(each));
    m_list->setModel(model);
    connect(m_list, &EntryList::entryOpened, this, [this](const QModelIndex& entry) {
        emit lessonSelected(entry.data(FileRole).toString(), entry.data(PageRole).toInt());
    });
    connect(static_cast<PageButton*>(m_return), &QPushButton::clicked, this, &LessonList::returnRequested);

    auto* head = hbox({{title, 1}, m_return});
    auto* inner = new QWidget(this);
    inner->setMaximumWidth(scaled(MaxListWidth));
    auto* column = vbox(inner, NoMargins, {head, subtitle});
    column->setSpacing(scaled(8));
    column->addSpacing(scaled(8));
    column->addWidget(m_list, 1);
    hbox(this, {24, 24, 24, 16}, {Spacer{1}, {inner, MaxListWidth}, Spacer{1}});
    setFocusProxy(m_list);
}

void LessonList::showReturnButton() {
    m_return->show();
}

void LessonList::openHighlightedLesson() {
    m_list->moveSelection(0);
    m_list->openCurrent();
}

}  // namespace qs::app

#include "moc_lesson_list.cpp"
