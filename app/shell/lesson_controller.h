// Connects the lesson that the window shows to the backend that plays it.
#pragma once

#include "app/backend/api/backend_handle.h"
#include "app/common/lesson_state.h"
#include "app/model/run/live_status.h"

namespace qs::shell {

class LessonController : public QObject {
    Q_OBJECT
public:
    /// All references must outlive this object.
    LessonController(backend::BackendHandle& handle, model::LiveStatus& live, LessonState& lesson, bool hasBranches);

    bool isFinished() const { return m_lesson.position().stage == LessonPosition::Stage::Finished; }
    /// Tells the student what to do instead of an action that the lesson has refused.
    QString offTaskHint() const;

signals:
    void advanced();
    /// The lesson cannot continue while the run is paused.
    void resumeRequested();

private:
    const LessonState& m_lesson;
};

}  // namespace qs::shell
