// Says that the user has left the lesson in a branch, and leads back to it. On other tabs, it also says why the lesson
// has stopped the clock.
#pragma once

#include <QWidget>

#include "app/common/lesson_state.h"

namespace qs::ui {
class PageButton;
class WrappedLabel;
}  // namespace qs::ui

namespace qs::tabs {

class WhatIfBox : public QWidget {
    Q_OBJECT
public:
    /// With Qt::Horizontal, the buttons are beside the text. `lesson` must outlive the box.
    WhatIfBox(LessonState& lesson, Qt::Orientation orientation, QWidget* parent = nullptr);

signals:
    /// Emitted for the main button, which has also requested the step if the lesson was left.
    void lessonRequested();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void refresh();

    LessonState& m_lesson;
    ui::WrappedLabel* m_text;
    ui::PageButton* m_return;
    ui::PageButton* m_undo;
};

}  // namespace qs::tabs
