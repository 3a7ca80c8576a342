// The lesson that a run plays: its pages, its place, and the pupil's guess. The session writes the place and views read
// it; views write the guess and ask to go on. Nothing is lost for a view that is made late.
#pragma once

#include <QObject>
#include <QString>
#include <utility>
#include <vector>

#include "engine/base/lesson.h"

namespace qs::app {

struct Lesson {
    QString file;
    BilingualText name;
    std::vector<LessonPage> pages;  ///< at least one
};

class LessonState : public QObject {
    Q_OBJECT
public:
    explicit LessonState(Lesson lesson) : m_lesson(std::move(lesson)) {}

    const Lesson& lesson() const { return m_lesson; }
    const LessonPosition& position() const { return m_position; }
    /// The page at the place; null before the first one.
    const LessonPage* page() const;
    /// Index of the choice that the pupil made on this page; -1: none yet.
    int guess() const { return m_guess; }

    void setPosition(const LessonPosition& position);
    /// Does nothing once the answer can be seen. A guess lets a lesson with a task go on to this task.
    void choose(int choice);
    /// Whether next() may be called: a guess is made where one is asked for, and the task is done.
    bool canContinue() const;
    void next();

signals:
    void changed();
    void continueRequested();
    void taskRequested();

private:
    void requestContinue();

    const Lesson m_lesson;
    LessonPosition m_position;
    int m_guess = -1;
    bool m_continuePending = false;  ///< continueRequested() was emitted, and the place is still the same
};

}  // namespace qs::app
