// The state of the current lesson: its pages, the position and the student's guess. The session sets the position.
// Views read the state, set the guess and request the next stage. A view that is created late still sees the complete
// state.
#pragma once

#include <QObject>
#include <QString>
#include <utility>
#include <vector>

#include "engine/base/lesson.h"

namespace qs {

struct Lesson {
    QString file;
    BilingualText name;
    std::vector<LessonPage> pages;  ///< at least one
    LessonRecap recap = {};
};

class LessonState : public QObject {
    Q_OBJECT
public:
    explicit LessonState(Lesson lesson) : m_lesson(std::move(lesson)) {}

    const Lesson& lesson() const { return m_lesson; }
    const LessonPosition& position() const { return m_position; }
    /// Returns the current page, or null before the first page.
    const LessonPage* page() const;
    /// Returns the index of the student's choice on this page, or -1 if there is none yet.
    int selectedChoiceIndex() const { return m_guess; }

    void setPosition(const LessonPosition& position);
    /// Does nothing once the answer has been revealed. If the page has a task, choosing advances to the task.
    void selectChoice(int choice);
    /// Returns true if any required guess has been made and the task is done.
    bool canContinue() const;
    /// Leaves an explanation or a question, even an unanswered one.
    void advance();

signals:
    void changed();
    void continueRequested();
    void taskRequested();

private:
    void requestContinue();

    const Lesson m_lesson;
    LessonPosition m_position;
    int m_guess = -1;
    bool m_continuePending = false;  ///< continueRequested() was emitted, but the position has not changed yet
};

}  // namespace qs
