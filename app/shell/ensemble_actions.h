// The actions of the main window that change the ensemble: the Ensemble menu, undo and redo of faults, and the
// corresponding keys of presenter mode.
#pragma once

#include <QObject>
#include <functional>

#include "app/model/run/context.h"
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
    /// `writeNext` writes or proposes the next value. `window` owns this object and its dialogs.
    EnsembleActions(const WindowInfo& info, const Context& context, FaultHistory& history, PlaybackController& playback,
                    std::function<void()> writeNext, QWidget& window);

    /// Adds Undo and Redo. In a challenge, Undo takes back a move instead of a fault.
    void addUndoTo(QMenu& menu);
    void addCommandsTo(QMenu& menu);
    void addKeysTo(PresenterMode& presenter);
    /// Enables Undo in a challenge. Requires an earlier call of addUndoTo().
    void setCanUndoMove(bool enabled);

signals:
    /// The user has confirmed that the servers that run in the background should stop.
    void stopServersRequested();

private:
    void connectFaultHistory();
    /// Undoes or redoes a fault. Asks `question` first if the step `kills` a real process.
    void stepHistory(void (FaultHistory::*step)(), bool kills, const QString& question);
    void confirmStopServers();
    void promptForNarration();

    const WindowInfo& m_info;
    const Context& m_context;
    FaultHistory& m_history;
    PlaybackController& m_playback;
    const std::function<void()> m_writeNext;
    QWidget& m_window;
    FaultTrigger* m_faultTrigger;
    QAction* m_undo = nullptr;
    QAction* m_redo = nullptr;
};

}  // namespace qs::app
