// The path of numbered chapters, followed by the workshops and the demos. It opens at the lesson that the student
// opened last. A question in the search field is answered with lessons and with sections of the guide.
#pragma once

#include <QWidget>

#include "app/common/lesson_state.h"
#include "app/gui/tabs/learn/entry_search.h"
#include "app/gui/tabs/learn/lesson_row.h"
#include "app/gui/ui/widgets/searchable.h"

class QScrollArea;

namespace qs::ui {
class MasterList;
class PageButton;
class PageHeader;
class SearchField;
}  // namespace qs::ui

namespace qs::tabs {

class LessonList : public QWidget, public ui::Searchable {
    Q_OBJECT
public:
    /// `current` is the lesson being played, or null.
    explicit LessonList(const QList<LessonEntry>& lessons, const LessonState* current = nullptr);

    /// Opens the lesson that has focus, or else the next one of the chapter or the best result of the search.
    void openHighlightedLesson();
    void focusSearchField() override;

signals:
    /// Emitted when the user selects a lesson. `page` is the first unfinished page, or 1 if the lesson is complete.
    void lessonSelected(const QString& file, int page);
    /// Emitted to go back to the lesson being played.
    void returnRequested();
    void workshopSelected(qsizetype workshop);
    void guideRequested(const QString& link, const QString& search);
    void givenStateRequested();

private:
    QWidget* createSidebar();
    QList<LessonEntry> lessonsOf(const QString& chapter) const;
    void showChapter(int index);
    void showResults(const QString& question);
    /// `next` is the index of the row that the header's button opens, or -1.
    void showRows(const QList<LessonEntry>& lessons, bool isNumbered, qsizetype next);
    void open(const LessonEntry& lesson);
    void moveHighlight(int step);

    const QList<LessonEntry> m_lessons;
    const bool m_canReturn;  ///< A lesson is being played, and has not ended.
    QString m_lastFile;      ///< The lesson that was opened last.
    QStringList m_chapters;
    int m_chapter = 0;  ///< The one that is shown while the search field is empty.
    EntrySearch m_index;
    QList<LessonRow*> m_rows;
    qsizetype m_nextRow = -1;

    ui::SearchField* m_search;
    ui::MasterList* m_chapterList;
    ui::PageHeader* m_header;
    ui::PageButton* m_action;
    QScrollArea* m_rowArea;
};

}  // namespace qs::tabs
