// Connects the lesson that the window shows to the backend that plays it. It adapts the playback to the lesson, saves
// the student's progress, and leads back from the branches in which the user has left the lesson.
#pragma once

#include <QPointer>

#include "app/common/lesson_state.h"
#include "app/gui/window/branch_controller.h"
#include "app/gui/window/open_request.h"

namespace qs::window {

class MainWindow;

class LessonController : public QObject {
    Q_OBJECT
public:
    /// `options` are those of the backend. All other references must outlive this object.
    LessonController(backend::BackendHandle& handle, BranchController& branches, model::LiveStatus& live,
                     LessonState& lesson, const backend::SimulatorBackendOptions& options);
    ~LessonController() override;

    /// Call this once the window shows the run, before control returns to the event loop.
    void setWindow(MainWindow& window);

private:
    /// What the user has done in another branch since it became current.
    struct Visit {
        std::size_t branch = BranchController::LessonBranch;
        bool isNewBranch = false;     ///< The branch has no other moves than those of this visit.
        bool startsWithMove = false;  ///< The first move of this visit has left the lesson's branch.
        std::size_t moveCount = 0;
        /// The client that the last move has started. A request of that client is a part of the same move.
        std::optional<std::string> newClient = {};
    };

    /// Shows m_reported, unless the run is being replaced.
    void follow();
    /// Adapts everything else to the lesson's new position. `before` is the previous one.
    void onPositionShown(const LessonPosition& before);
    void saveProgress();
    void noticeOtherWork();
    void followBranches();
    void countMove(const command::Command& command, bool ok);
    void continueLesson();
    void resume();
    void restart(std::size_t page, AttemptStart attempt);
    CommandsByPage ownCommandsFor(std::size_t page) const;
    /// Like LessonState::returnToStep(), but also deletes the current branch.
    void returnAndRemoveBranch();
    void undoInBranch();
    /// Restores the pause and the manual delivery of `speed`, after a replay has paused the run.
    void continueAt(const SpeedSettings& speed);
    void updateWindow();
    bool isReplaying() const { return m_live.branches().mode() == model::BranchState::Mode::Replaying; }
    bool isFinished() const { return m_lesson.position().stage == LessonPosition::Stage::Finished; }

    backend::BackendHandle& m_handle;
    BranchController& m_branches;
    model::LiveStatus& m_live;
    LessonState& m_lesson;
    const scenario::Scenario m_wholeLesson;   ///< The lesson with all of its branches and its own rules.
    const scenario::Scenario m_played;        ///< Its first branch, with the rules of this run.
    const std::vector<Rule> m_restoredRules;  ///< A run cannot change them.
    MainWindow* m_window = nullptr;
    QPointer<QWidget> m_bar;    ///< Stands in for the lesson panel on other tabs.
    LessonPosition m_reported;  ///< The backend's latest position.
    CommandsByPage m_ownCommands;
    Visit m_visit;
    std::size_t m_branchCount;
    bool m_leavesWithoutMove = false;  ///< The user has asked for the next branch, or has started the clock.
    /// Since the lesson last started, the user has done something that is no move, and that a branch must keep.
    bool m_hasOtherWork = false;
    bool m_removesBranch = false;  ///< Set during returnAndRemoveBranch().
};

}  // namespace qs::window
