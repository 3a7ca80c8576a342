// Saves the run of a window as a scenario, a link or a recording, and restores the view of a saved run.
#pragma once

#include <deque>
#include <functional>

#include "app/gui/window/branch_controller.h"
#include "app/gui/window/history_feed.h"

namespace qs::window {

class MainWindow;

class RunSaver : public QObject {
    Q_OBJECT
public:
    /// Handles the save commands of `window`. `title` names the saved run. All references must outlive this object.
    RunSaver(backend::BackendHandle& handle, HistoryFeed& feed, const BranchController& branches, model::Run& run,
             model::LiveStatus& live, MainWindow& window, BilingualText title);

    void restoreView(const scenario::SavedView& view);
    /// Passes the fragment of a link to the displayed moment (run_link.h) to `onReady`. Requires: a simulator is
    /// running.
    void requestLink(const std::function<void(const Result<QString>&)>& onReady);

private:
    using TextCallback = std::function<void(const QString&)>;

    /// Asks the backend for the scenario text of all branches, as soon as no branch is being replayed.
    void requestSavedRun(const TextCallback& onReady);
    void saveRun();
    void copyLink();
    /// Returns the page that a link should open, or 0 if the window shows the user's own run instead of a lesson.
    std::size_t shownLessonPage() const;
    void saveRecordingAs(const QString& file);
    scenario::SavedView currentView() const;

    backend::BackendHandle& m_handle;
    HistoryFeed& m_feed;
    const BranchController& m_branches;
    model::Run& m_run;
    model::LiveStatus& m_live;
    MainWindow& m_window;
    const BilingualText m_title;
    std::deque<TextCallback> m_pending;  ///< One for each scenario text that the backend has yet to return.
};

}  // namespace qs::window
