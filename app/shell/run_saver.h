// Saves the run of a window as a scenario or as a recording, and restores the view of a saved run.
#pragma once

#include "app/shell/branch_controller.h"
#include "app/shell/history_feed.h"

namespace qs::app {

class MainWindow;

class RunSaver : public QObject {
    Q_OBJECT
public:
    /// `title` names the saved run. All references must outlive this object.
    RunSaver(BackendHandle& handle, HistoryFeed& feed, const BranchController& branches, Run& run, LiveStatus& live,
             BilingualText title);

    /// Handles the save commands of `window`, which replaces the previous one.
    void setWindow(MainWindow& window);
    void restoreView(const scenario::SavedView& view);

private:
    /// Asks the backend for the scenario text of all branches, as soon as no branch is being replayed.
    void requestSavedRun();
    void saveRecordingAs(const QString& file);
    scenario::SavedView currentView() const;

    BackendHandle& m_handle;
    HistoryFeed& m_feed;
    const BranchController& m_branches;
    Run& m_run;
    LiveStatus& m_live;
    const BilingualText m_title;
    MainWindow* m_window = nullptr;
    int m_pendingSaves = 0;  ///< The number of scenario texts that the backend has yet to return.
};

}  // namespace qs::app
