// Implements the File menu entries that start or save a run: new ensembles, clusters, scenarios, saved runs and recent
// files. A simulated run with unsaved changes is kept in the recent files when it ends.
#pragma once

#include <QList>
#include <QMenu>
#include <QObject>
#include <QPointer>
#include <functional>
#include <set>

#include "app/backend/api/backend.h"
#include "app/gui/ui/widgets/background_task.h"
#include "app/gui/window/confirmation.h"
#include "app/gui/window/open_request.h"
#include "app/gui/window/preferences.h"
#include "app/gui/window/recent_files.h"
#include "app/model/run/run.h"

class QAction;
class QWidget;

namespace qs::tabs {
class NewEnsembleDialog;
}

namespace qs::window {

class RunFiles : public QObject {
    Q_OBJECT
public:
    /// `window` becomes the Qt parent of this object and of its dialogs.
    RunFiles(Preferences& preferences, QWidget& window);

    /// Forgets the previous run and everything that was set for it. `run` must live until the next call.
    void setRun(model::Run& run);
    const model::Run& run() const { return *m_shown.run; }

    void addOpenActionsTo(QMenu& menu);
    /// Adds the entries that start a new ensemble, in this window or in a new one.
    void addNewActionsTo(QMenu& menu) { menu.addActions(m_newActions); }
    /// Adds the entries that save the run, and returns them.
    QList<QAction*> addSaveActionsTo(QMenu& menu);
    /// Sets the options of the running simulator. Exporting zoo.cfg files is disabled until this is called.
    void setInitialOptions(const tabs::EnsembleOptions& ensemble);
    const std::optional<tabs::EnsembleOptions>& initialOptions() const { return m_shown.initialOptions; }
    /// Sets the client port from the command line, which replaces the default port until the user selects another.
    void setClientPortOverride(std::optional<quint16> port) { m_port = port; }
    quint16 defaultPort() const { return m_port.value_or(m_preferences.clientPort()); }
    /// Sets the client ports of the running ensemble, which the next ensemble can reuse.
    void setEndpoints(const QList<ReplicaEndpoint>& endpoints) { m_shown.endpoints = endpoints; }
    /// Returns the ports that the current run releases when it ends. A named cluster keeps its ports.
    std::set<quint16> simulatorPorts() const;

    /// Opens a run from the Compare tab as the current run. It is shown at its `view`, or else at its last event.
    void continueRun(const scenario::Scenario& run);

    /// Sets the callback that lists the znodes with unsaved edits. The callback returns an empty string if there are
    /// none.
    void setUnsavedEditsProvider(std::function<QString()> provider) { m_shown.unsavedEdits = std::move(provider); }

    /// Returns whether the run would be kept if it ended now.
    bool hasUnsaved() const { return m_shown.run->hasUnsavedChanges() && !m_shown.savingDisabled && !m_shown.isLesson; }
    bool hasUnsavedEdits() const { return !m_shown.unsavedEdits().isEmpty(); }
    /// Prepares to end the current run, and then calls `onConfirmed`. A simulated run with unsaved changes is added to
    /// the recent files. The user is asked only before unsaved znode edits are discarded.
    void confirmEndRun(std::function<void()> onConfirmed);
    /// Emits openRequested() once the current run may end.
    void requestOpen(const OpenRequest& request);
    /// Saves the run's scenario text to a file that the user selects. If confirmEndRun() requested the text, saves it
    /// to the folder of recent runs instead.
    void save(const QString& steps);
    /// Saves scenario text to the folder of recent runs.
    void keepRun(const QString& text);
    /// Set by keepRun(), until the next run has said so.
    void setHasKeptRun(bool on) { m_hasKeptRun = on; }
    bool hasKeptRun() const { return m_hasKeptRun; }
    /// Returns the file from which the run was opened, or to which it was saved last. It is empty if there is none.
    const QString& shownFile() const { return m_shown.file; }
    /// Adds a file to the recent files. `replay` marks a saved run, and `seconds` is its virtual duration, or 0 if
    /// unknown.
    void addRecentFile(const QString& file, bool replay = false, qint64 seconds = 0);
    const QList<RecentFile>& recentFiles() const { return m_recentFiles.files(); }

    /// The following functions replace the current run. Those whose names start with "promptFor" show a dialog first.
    void promptForNewEnsemble();
    void promptForGivenState();
    void promptForFile();
    /// Opens a scenario file, or a recording. The file is read before the current run ends, so an invalid file leaves
    /// the run intact. Large files are read in the background, and a later call cancels the read. `page` is the page on
    /// which a lesson starts.
    void openScenarioFile(const QString& file, bool replay = false, std::size_t page = 1);
    /// Opens the logs of ZooKeeper's servers, or else a single file like openScenarioFile().
    void openFiles(const QStringList& files);
    void openRecentFile(const RecentFile& file);
    void startSimulator(const simulator::SimulatorConfig& config);

    /// Sets whether saving is disabled. If it is, the run is not kept when it ends. Saving is disabled for a local
    /// cluster, which cannot be replayed. It is also disabled after an internal error, when the commands have already
    /// been saved. Discarding unsaved znode edits still needs confirmation.
    void setSavingDisabled(bool savingDisabled);
    /// A lesson in progress is not kept, because it can always be replayed. Commands after the lesson are unsaved
    /// changes.
    void setLessonInProgress(bool on) {
        if (std::exchange(m_shown.isLesson, on) && !on) m_shown.run->markSaved();
    }

signals:
    void recentFilesChanged();
    void openRequested(const qs::window::OpenRequest& request);
    /// Emitted if the current run continues after all, because the user has canceled or the next run is unavailable.
    void openCanceled();
    /// Emitted to request the current run as scenario text. The receiver responds by calling save().
    void scenarioTextRequested();
    void linkRequested();
    void recordingSaveRequested(const QString& file);
    void noticePosted(const QString& line);

    // Requests for the features in desktop_features.h.
    void newWindowRequested();
    void connectDialogRequested();
    void connectionRequested(const QString& connectString);
    void faultTestRequested();
    void newClusterRequested();
    void defaultClusterRequested();
    /// Requests a new connection to a running cluster, which is then shown in `tab`.
    void clusterRequested(const QString& name, const QString& tab);
    void configExportRequested(const qs::tabs::EnsembleOptions& ensemble);

protected:
    /// Opens the files that are dropped on the window.
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct ShownRun {
        model::Run* run = nullptr;
        std::optional<tabs::EnsembleOptions> initialOptions = {};
        QList<ReplicaEndpoint> endpoints = {};
        std::function<void()> afterKeeping = {};  ///< Set while confirmEndRun() waits for the scenario text.
        std::function<QString()> unsavedEdits = {};
        QString file = {};
        bool savingDisabled = false;
        bool isLesson = false;
    };

    void createNewActions();
    void openRecording(const QString& file);
    void openServerLogs(const QStringList& files);
    void fillRecentMenu();
    bool hasRoles() const { return m_shown.run->index.traits().hasRoles; }
    QString defaultFileName() const;
    /// Calls `onConfirmed` after the user agrees to discard unsaved edits, or immediately if there are none.
    void confirmDiscardEdits(std::function<void()> onConfirmed);

    Preferences& m_preferences;
    QWidget& m_window;
    RecentFiles m_recentFiles;
    QList<QAction*> m_newActions;  ///< The "New ensemble", "New local cluster" and "New window" menu actions.
    QPointer<QMenu> m_recentMenu;
    QPointer<QAction> m_export;
    std::optional<quint16> m_port;
    QPointer<tabs::NewEnsembleDialog> m_dialog;
    ShownRun m_shown;
    bool m_hasKeptRun = false;
    QPointer<ui::BackgroundTask> m_loader;  ///< Set while a large file is loading.
    QPointer<QAction> m_save;
    Confirmation m_confirmLoseRun{m_window, QStringLiteral("loseRun")};
    Confirmation m_confirmDiscard{m_window, QStringLiteral("discardText")};
};

}  // namespace qs::window
