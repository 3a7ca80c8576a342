// The entries of the File menu that start or save a run: new ensembles, scenarios, saved runs, profiles and recent
// files. Also asks for confirmation before a run with unsaved changes ends.
#pragma once

#include <QList>
#include <QMenu>
#include <QObject>
#include <QPointer>
#include <functional>

#include "app/backend/api/backend.h"
#include "app/model/run/run.h"
#include "app/shell/open_request.h"
#include "app/shell/preferences.h"
#include "app/shell/recent_files.h"
#include "app/shell/scenario_loader.h"
#include "app/workspaces/start/local_cluster_dialog.h"
#include "app/workspaces/start/profiles.h"

class QAction;
class QDialog;
class QWidget;

namespace qs::app {

class NewEnsembleDialog;

class RunFiles : public QObject {
    Q_OBJECT
public:
    /// `window` becomes the parent of this object and of its dialogs.
    RunFiles(Run& run, Preferences& preferences, QWidget& window);

    void addOpenActionsTo(QMenu& menu);
    /// Adds the entries that begin another ensemble, in this window or in a new one.
    void addNewActionsTo(QMenu& menu) { menu.addActions(m_newActions); }
    /// Adds the entries that save the run, and returns them.
    QList<QAction*> addSaveActionsTo(QMenu& menu);
    /// Sets the options of the running ensemble. Before this call, the ensemble can neither be saved as a profile nor
    /// exported as zoo.cfg files.
    void setInitialOptions(const LaunchOptions& ensemble);
    /// Sets the client port from the command line. It is offered in place of the usual one.
    void setPort(std::optional<quint16> port) { m_port = port; }
    /// Sets the client ports of the running ensemble, which are free for the next one.
    void setEndpoints(const QList<Endpoint>& endpoints) { m_endpoints = endpoints; }

    /// Opens a run of the tab Compare, which is no file, and goes on where it ends.
    void continueRun(const scenario::Scenario& run);

    /// Sets the function that names the znodes for which text was typed and not saved; empty: none.
    void setUnsavedTextCheck(std::function<QString()> unsavedTexts) { m_unsavedTexts = std::move(unsavedTexts); }

    /// Calls `then` when the present run may end: at once if nothing is unsaved or Preferences::askBeforeEnding() is
    /// false, otherwise after the user has saved the run or agreed to lose it. Before unsaved text is lost, the user is
    /// asked in any case, and before server processes end to which programs are connected, too, if
    /// Preferences::askBeforeEnding() is true. A user who cancels prevents the call. `question`: names the run that
    /// would be lost, for a user who looks at something else; empty: it is the run in view.
    void confirmEnd(std::function<void()> onConfirmed, const QString& question = {});
    /// Saves `text`, the run as a scenario, to a file that the user chooses. A call of confirmEnd() that waits for this
    /// then goes on.
    void save(const QString& text);
    /// Adds a file that was opened or saved to the recent files. `repeat`: the file is a saved run. `seconds`: its
    /// length in virtual time; 0: unknown.
    void addRecent(const QString& file, bool replay, qint64 seconds = 0);
    const QList<RecentFile>& recentFiles() const { return m_files.files(); }
    /// Makes the folder of the running servers the usual one. Called once they serve, so that no folder becomes usual
    /// in which none can start.
    void saveClusterDefaults();

    /// The functions below open something in place of the present run. Those whose names begin with choose show a
    /// dialog first.
    void chooseNew();
    /// `skipDialog`: starts what the dialog offers without showing it, unless something speaks against it.
    void chooseLocal(bool skipDialog = false);
    void chooseFile(bool replay);
    /// Reads the file before the present run ends, so that a file that cannot be played leaves the run alone. A long
    /// file is read while the window goes on; another call gives it up. `page`: page with which a lesson begins.
    void open(const QString& file, bool replay, std::size_t page = 1);
    void openRecent(const RecentFile& file);
    /// Begins an ensemble of the Lab with `voters` voters and the usual settings.
    void startSimulator(int voters);
    /// Begins an ensemble of Paxos with two proposers, three acceptors and a learner.
    void startPaxos();
    /// Begins a try of the challenge.
    void startChallenge(const Challenge& challenge);
    /// `over`: the run cannot be saved, and ends without confirmation. This holds for server processes, whose run no
    /// scenario can repeat. It also holds after a failed internal check has ended a simulation, because the simulation
    /// has then written its commands to a file by itself. Unsaved text needs its confirmation all the same.
    void setSavingDisabled(bool savingDisabled);
    /// The run is a lesson, which ends without confirmation: it can be played again at any time.
    void setIsLesson() { m_isLesson = true; }
    /// The run is a try of a challenge, after which another one begins without confirmation.
    void setIsAttempt() { m_isAttempt = true; }

signals:
    void recentChanged();
    void openRequested(const qs::app::OpenRequest& what);
    /// Asks for a further window, with a run of its own.
    void newWindowRequested();
    /// Asks for the run as scenario text; the receiver answers with save().
    void scenarioTextRequested();
    void noticePosted(const QString& line);

private:
    /// Confirms a destructive action. If the dialog is already open, its answer applies to the latest action.
    struct Confirmation {
        RunFiles& owner;
        QString objectName;
        QPointer<QDialog> dialog = {};
        std::function<void()> confirmed = {};
        void ask(const QString& title, const QString& text, const QString& button, std::function<void()> onConfirmed);
    };

    void createNewActions();
    void fillRecent();
    void fillProfiles();
    void askProfileName();
    void openProfile(const QString& name);
    void exportConfigs();
    quint16 defaultPort() const { return m_port.value_or(m_preferences.clientPort()); }
    /// The ports and the folder that the present run gives back when it ends.
    ClosingRun closingRun() const;
    bool isPaxos() const { return m_run.index.setting().protocol == Protocol::Paxos; }
    bool hasUnsaved() const { return m_run.hasUnsavedChanges() && !m_savingDisabled && !m_isLesson; }
    void askToEndRun(const QString& question);
    /// Names of the programs outside that are connected to server processes which end with the run.
    QStringList affectedClients() const;
    /// Calls `then` at once if no program loses its servers, otherwise after the user has agreed to that.
    void confirmDisconnectClients(std::function<void()> onConfirmed);
    /// Calls `then` at once if the window has no unsaved text, otherwise after the user has agreed to lose it.
    void confirmDiscardEdits(std::function<void()> onConfirmed);

    Run& m_run;
    Preferences& m_preferences;
    QWidget& m_window;
    RecentFiles m_files;
    QList<QAction*> m_newActions;  ///< New ensemble, New server processes, New window
    QMenu* m_recent = nullptr;
    QMenu* m_profiles = nullptr;
    QMenu* m_removeProfile = nullptr;
    QAction* m_export = nullptr;
    std::optional<LaunchOptions> m_initialOptions;
    std::optional<quint16> m_port;
    QList<Endpoint> m_endpoints;
    QPointer<NewEnsembleDialog> m_dialog;
    std::function<void()> m_onEndConfirmed;  ///< called if the user agrees to end the run
    std::function<void()> m_afterSave;       ///< called once the run is saved; may be empty
    std::function<QString()> m_unsavedTexts = [] { return QString(); };
    bool m_savingDisabled = false;
    bool m_isLesson = false;
    bool m_isAttempt = false;
    QPointer<ScenarioLoader> m_loader;  ///< a long file that is being read
    QAction* m_save = nullptr;
    QPointer<QDialog> m_local;
    QPointer<QDialog> m_endRunDialog;  ///< the dialog that asks whether the run may end
    Confirmation m_confirmStop{*this, QStringLiteral("endServers")};
    Confirmation m_confirmDiscard{*this, QStringLiteral("discardText")};
};

}  // namespace qs::app
