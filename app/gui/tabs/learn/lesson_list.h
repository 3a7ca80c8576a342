// The lessons, demos and workshops, grouped in chapters. A search also lists sections of the guide. A banner above them
// continues the lesson that the student opened last.
#pragma once

#include <QWidget>

#include "app/common/lesson_state.h"
#include "app/gui/tabs/learn/lesson_card.h"
#include "app/gui/ui/widgets/searchable.h"

class QGridLayout;

namespace qs::ui {
class SearchField;
}

namespace qs::tabs {

class LessonList : public QWidget, public ui::Searchable {
    Q_OBJECT
public:
    /// The lessons of a chapter must be adjacent in `lessons`. `current` is the lesson being played, or null.
    explicit LessonList(const QList<LessonEntry>& lessons, const LessonState* current = nullptr,
                        QWidget* parent = nullptr);

    /// Opens the lesson that has focus, or else the first lesson that matches the search.
    void openHighlightedLesson();
    void focusSearchField() override;

signals:
    /// Emitted when the user selects a lesson. `page` is the first unfinished page, or 1 if the lesson is complete.
    void lessonSelected(const QString& file, int page);
    /// Emitted to go back to the lesson being played.
    void returnRequested();
    void workshopSelected(qsizetype workshop);
    void guideRequested(const QString& link, const QString& search);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Chapter {
        QWidget* row;
        QGridLayout* grid;
        QList<LessonCard*> cards;
    };

    QWidget* createBanner(const QList<LessonEntry>& lessons, const LessonState* current);
    QWidget* createChapter(const QList<LessonEntry>& lessons);
    void open(const LessonEntry& lesson);
    void moveHighlight(int step);
    /// Shows the cards that match the search, in as many columns as fit.
    void arrangeCards();

    ui::SearchField* m_search;
    QWidget* m_noResults;
    std::vector<Chapter> m_chapters;
};

}  // namespace qs::tabs
