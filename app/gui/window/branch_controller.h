// Carries out the requests of BranchState. It keeps the branches that are not running, has the backend replace its run,
// and runs a second simulator for the branch or protocol that is shown side by side.
//
// A change of branch is asynchronous, and m_change holds it from step 2 to step 4:
// 1. request() asks the user for confirmation if external clients would be disconnected.
// 2. start() enters the Replaying mode, and asks the backend to replace its run.
// 3. storePrevious() receives the replaced run, and updates the tree. If the backend refuses, the change ends instead.
// 4. finishReplay() runs when the new run has caught up. It restores the Ready mode, the comparison and the cursor.
//
// A lesson in progress is the first branch. An unplanned move starts another one without a replay, because the backend
// only has to drop the lesson's remaining steps.
#pragma once

#include <QObject>
#include <functional>
#include <variant>

#include "app/backend/api/backend_handle.h"
#include "app/backend/recording_files/history_pager.h"
#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/model/run/live_status.h"
#include "app/model/run/run.h"

namespace qs::window {

/// Describes the branches for the views. An unnamed branch is called "original".
std::vector<BranchHeader> namedHeadersOf(const backend::BranchTree& tree);

class BranchController : public QObject {
    Q_OBJECT
public:
    /// `window` is the parent of dialogs. All references must outlive this object.
    BranchController(backend::BackendHandle& handle, model::Run& run, model::LiveStatus& live, QWidget& window,
                     backend::BranchTree tree, backend::HistoryPagerOptions pagerOptions);
    ~BranchController() override;

    /// Offers the protocols that can run the commands of this simulated ensemble.
    void offerRivalsOf(const simulator::SimulatorConfig& config);
    const backend::BranchTree& tree() const { return m_tree; }
    /// Call this when the backend has reached a goal and the run has all of its trace. Returns false unless that goal
    /// was the end of a branch's replay.
    bool finishReplay();
    /// Adds a caption at the displayed moment. In history, this replays the current branch with the caption.
    void addCaption(const QString& caption);

    static constexpr std::size_t LessonBranch = 0;
    struct LessonStart {
        scenario::Scenario lesson;
        std::size_t page = 1;
        AttemptStart attempt;
    };
    /// While this is on, LessonBranch cannot be removed, and a switch to it only emits lessonReturnRequested().
    void setLessonInProgress(bool on) { m_isLessonInProgress = on; }
    /// Replaces LessonBranch with a new run of the lesson, and switches to it. `onFinished` is called once the run has
    /// its trace, and is paused. It is not called if the change is refused or canceled.
    void restartLesson(LessonStart start, bool removesCurrent, std::function<void()> onFinished);
    /// Removes the user's last move from the current branch. `onFinished` is as in restartLesson().
    void undoLastMove(std::function<void()> onFinished);

signals:
    void lessonReturnRequested(bool removesCurrent);

private:
    class ComparedRun;
    class ComparedBranch;
    class ComparedRival;

    struct Fork {
        bool isActionPending;  ///< Whether an action of the user waits for the new branch.
    };
    struct Switch {
        std::size_t branch;
        bool removesPrevious = false;
        std::optional<LessonStart> lesson = {};  ///< Played instead of the branch's stored run.
    };
    struct UndoMove {};
    /// Replays the current branch with one more caption.
    struct InsertCaption {
        QString text;
    };
    /// A change for which the backend replaces its run.
    struct Change {
        std::variant<Fork, Switch, InsertCaption, UndoMove> kind;
        /// Where the new branch starts, what to show of the other branch, or where the caption goes.
        Cursor position;
        std::optional<std::size_t> previous = {};  ///< The branch that was current. Set once the run has been replaced.
        std::function<void()> onFinished = {};

        bool isFork() const { return std::holds_alternative<Fork>(kind); }
        const Switch* asSwitch() const { return std::get_if<Switch>(&kind); }
    };

    void fork(bool isActionPending);
    void forkFromLesson(const scenario::Scenario& previous);
    /// Starts the change. If external clients are connected, asks the user first.
    void request(const Change& change);
    void start(const Change& change);
    void storePrevious(const scenario::Scenario& previous);
    void remove(std::size_t index);
    void compareWith(std::optional<std::size_t> index);
    void compareWithRival(RivalProtocol rival);
    void show(std::unique_ptr<ComparedRun> next);
    void nameAfterCommand(const command::Command& command);
    void publish();
    void setPainting(bool on);

    backend::BackendHandle& m_handle;
    model::Run& m_run;
    model::LiveStatus& m_live;
    model::BranchState& m_state;
    QWidget& m_window;
    backend::BranchTree m_tree;
    simulator::SimulatorConfig m_config;
    backend::HistoryPagerOptions m_pagerOptions;
    std::optional<Change> m_change;  ///< The change that is in progress.
    bool m_isAwaitingName = false;   ///< The current branch is new, and will be named after its first command.
    bool m_isLessonInProgress = false;
    std::unique_ptr<ComparedRun> m_compared;
    ui::SingleShotTimer m_paintDelay{this, [this] { setPainting(true); }};  ///< Active while the window is not painted.
};

}  // namespace qs::window
