// Carries out the requests of BranchState. It keeps the branches that are not running, has the backend replace its run,
// and runs a second simulator for the branch or protocol that is shown side by side.
#pragma once

#include <QObject>
#include <QTimer>

#include "app/backend/api/backend_handle.h"
#include "app/backend/recording_files/history_pager.h"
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
    /// Offers the protocols that can run the commands of this simulated ensemble.
    void offerRivalsOf(const simulator::SimulatorConfig& config);
    ~BranchController() override;

    const backend::BranchTree& tree() const { return m_tree; }
    /// Call this when the backend has reached a goal and the run has all of its trace. Returns false unless that goal
    /// was the end of a branch's replay.
    bool finishReplay();
    /// Adds a caption at the displayed moment. In history, this replays the current branch with the caption.
    void addCaption(const QString& caption);

private:
    class ComparedRun;
    /// A change of branch that is in progress.
    struct Change {
        std::optional<std::size_t> target;  ///< The branch to switch to, or nullopt for a new one.
        Cursor position = {};               ///< Where the new branch starts, or what to show of the other one.
        bool isActionPending = false;
        bool removesPrevious = false;
        std::optional<std::size_t> previous = {};  ///< Set once the backend has replaced its run.
        QString caption = {};  ///< If not empty, `target` is the current branch, which gets it at `position`.
    };

    void fork(bool isActionPending);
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
    std::optional<Change> m_change;
    bool m_isAwaitingName = false;  ///< The current branch is new, and will be named after its first command.
    std::unique_ptr<ComparedRun> m_compared;
    QTimer m_paintDelay;  ///< Active while the window is not painted.
};

}  // namespace qs::window
