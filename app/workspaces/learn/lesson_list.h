// The list of lessons. Each entry shows the question that the lesson answers and the student's progress.
#pragma once

#include <QWidget>

#include "app/common/lesson_state.h"

namespace qs::app {

class EntryList;

class LessonList : public QWidget {
    Q_OBJECT
public:
    /// A list entry, in the UI language.
    struct Entry {
        QString question;
        QString filePath;
        int pageCount = 0;
    };

    explicit LessonList(const QList<Entry>& lessons, QWidget* parent = nullptr);

    /// Shows a button that returns to the current lesson.
    void showReturnButton();
    /// Opens the highlighted lesson, or the first lesson if none is highlighted.
    void openHighlightedLesson();

signals:
    /// Emitted when the user selects a lesson. `page` is the first unfinished page, or 1 if the lesson is complete.
    void lessonSelected(const QString& file, int page);
    void returnRequested();

private:
    QWidget* m_return;
    EntryList* m_list;
};

}  // namespace qs::app
