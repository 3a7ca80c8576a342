// The list of lessons, by the question that each answers, with how far the pupil has come.
#pragma once

#include <QWidget>

#include "app/common/lesson_state.h"

namespace qs::app {

class EntryList;

class LessonList : public QWidget {
    Q_OBJECT
public:
    /// A lesson that the list offers, in the language of the window.
    struct Entry {
        QString question;
        QString file;
        int pages = 0;
    };

    explicit LessonList(const QList<Entry>& lessons, QWidget* parent = nullptr);

    /// Shows a button that leads back to the lesson that is played.
    void showReturnButton();
    /// Opens the lesson that is highlighted; without one, the first.
    void openHighlighted();

signals:
    /// `page`: the first page that is not done yet, or 1.
    void lessonSelected(const QString& file, int page);
    void returnRequested();

private:
    QWidget* m_return;
    EntryList* m_list;
};

}  // namespace qs::app
