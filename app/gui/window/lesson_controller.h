// Connects the lesson that the window shows to the backend that plays it, and adapts the playback to the lesson.
#pragma once

#include "app/backend/api/backend_handle.h"
#include "app/common/lesson_state.h"
#include "app/gui/window/open_request.h"
#include "app/model/run/live_status.h"

namespace qs::window {

class LessonController : public QObject {
    Q_OBJECT
public:
    /// `options` are those of the backend. All other references must outlive this object.
    LessonController(backend::BackendHandle& handle, model::LiveStatus& live, LessonState& lesson,
                     const backend::SimulatorBackendOptions& options);

    bool isFinished() const { return m_lesson.position().stage == LessonPosition::Stage::Finished; }
    /// Tells the student what to do instead of an action that the lesson has refused.
    QString offTaskHint() const;

signals:
    void advanced();
    /// Emitted when the lesson turns to another page, to its recap, or fails before its first page.
    void pageTurned();
    /// The lesson cannot continue while the run is paused, and an exercise pauses the run at its goal.
    void pauseRequested(bool isPaused);
    /// Requests the run of another attempt.
    void restartRequested(const qs::window::ScenarioFile& file);

private:
    /// Shows the position that the backend has reached.
    void follow(const LessonPosition& position);
    /// Adapts the playback and the saved progress to the attempt at a goal. `before` is the previous position.
    void followAttempt(const LessonPosition& before);
    void continueLesson();
    void restart(std::size_t page, const AttemptStart& attempt);
    /// Ends an exercise when the student resumes the run after its goal, so that the simulation can continue.
    void finishIfResumed();

    backend::BackendHandle& m_handle;
    model::LiveStatus& m_live;
    LessonState& m_lesson;
    const scenario::Scenario m_scenario;  ///< The lesson with all of its branches and its own rules.
    bool m_isPausedAtGoal = false;        ///< The run is paused because the last exercise has reached its goal.
};

}  // namespace qs::window
