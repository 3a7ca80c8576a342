// The main window's actions that change the ensemble: the Ensemble menu, undo and redo of faults, and the corresponding
// presenter mode shortcuts.
#pragma once

#include <QObject>
#include <functional>

#include "app/model/run/view_context.h"
#include "app/shell/window_info.h"

class QAction;
class QMenu;

namespace qs::app {

class FaultHistory;
class FaultTrigger;
class PresenterMode;
class PlaybackController;

class EnsembleActions : public QObject {
    Q_OBJECT
public:
    /// `writeNext` is a callback that writes the next sample value, or proposes it in a Paxos ensemble. `window` owns
    /// this object and its dialogs.
    EnsembleActions(const WindowInfo& info, const ViewContext& context, FaultHistory& history,
                    PlaybackController& playback, std::function<void()> writeNext, QWidget& window);

    /// Adds the Undo and Redo actions to `menu`. Undo normally reverts the last fault. During a challenge, it reverts
    /// the user's last move.
    void addUndoActionsTo(QMenu& menu);
    void addCommandsTo(QMenu& menu);
    void addShortcutsTo(PresenterMode& presenter);
    /// Enables or disables Undo in a challenge. Requires: addUndoActionsTo() has been called.
    void setCanUndoMove(bool enabled);

    FaultTrigger& faultTrigger() { return *m_faultTrigger; }

private:
    void connectFaultHistory();
    /// Undoes or redoes a fault by calling `step`. If this would kill a real server process (`kills`), the user must
    /// first confirm `question`.
    void stepHistory(void (FaultHistory::*step)(), bool kills, const QString& question);
    void confirmStopServers();
    void promptForNarration();

    const WindowInfo& m_info;
    const ViewContext& m_context;
    FaultHistory& m_history;
    PlaybackController& m_playback;
    const std::function<void()> m_writeNext;
    QWidget& m_window;
    FaultTrigger* m_faultTrigger;
    QAction* m_undo = nullptr;
    QAction* m_redo = nullptr;
};

}  // namespace qs::app
