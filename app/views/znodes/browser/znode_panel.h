// Panel that shows the znode tree of one replica or compares two, with data, stat, history and watches. It reads from
// the trace; its writes are ordinary requests of the window's own client.
#pragma once

#include <QTimer>
#include <QWidget>

#include "app/model/clients/client_info.h"
#include "app/model/clients/gui_client.h"
#include "app/model/history/trace_index.h"
#include "app/model/store/view_state.h"
#include "app/ui/style/theme.h"
#include "app/views/znodes/actions/input_monitor.h"
#include "app/views/znodes/actions/write_batch.h"

class QAction;
class QHBoxLayout;
class QLabel;
class QSplitter;
class QTabWidget;

namespace qs::app {

class HistoryView;
class PathBar;
class ReplicaBar;
class StatView;
class TreePage;
class WatchView;
class UnsavedPathsLabel;
class ZnodeActions;
class ZnodeEditor;

class ZnodePanel : public QWidget {
    Q_OBJECT
public:
    ZnodePanel(const TraceIndex& index, ViewState& state, const ClientInfo& clients, CommandSink& sink,
               QWidget* parent = nullptr);

    /// Actions on the chosen znode, for menus and shortcuts.
    QList<QAction*> znodeActions() const;
    /// Shows the present state at once; by itself the panel updates a few times a second.
    void refreshNow();
    void expandTo(const std::string& path);
    void setTheme(const Theme& theme);
    /// Takes over the unsaved texts of a panel that is about to be deleted.
    void takeUnsavedEditsFrom(ZnodePanel& other);
    /// The znodes for which text was typed that is not known to be saved, and a series of writes that is under way, in
    /// words; empty: none.
    QString unsavedChangesText() const;
    /// `why`: reason that nothing can be written, as a sentence; empty: writing is possible.
    void setReadOnly(const QString& reason);
    /// Whether virtual time stands still.
    void setPaused(bool paused);
    /// Takes the answer of the ensemble to a command, which it has not executed unless `ok`. `text`: the reason then.
    void handleCommandResult(const QString& command, bool ok, const QString& text);

signals:
    /// The user wants to see the session that owns a znode.
    void sessionRequested(SessionId session);
    /// An entry of the menu needs the panel on the screen, and it is not.
    void showRequested();
    /// One sentence for the status line: the outcome of an action in this panel, or a watch of the window's client that
    /// fired.
    void statusMessage(const QString& message);

protected:
    bool event(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QWidget* makeTree();
    QTabWidget* makeDetails();
    void addDetailsPage(QWidget* page, const QString& title);
    QWidget* currentDetailsPage() const;
    void showHistory();
    QHBoxLayout* makeTools();
    void connectTree();
    void connectDetails();
    void connectNavigationActions();
    void focusPathBar();
    void compareData();

    /// Handles the panel's own keys; false: the key is none of them.
    bool handleKey(const QKeyEvent& event);

    void scheduleRefresh();
    void refreshTrees();
    void showPosition();
    void showDifferences();
    void syncSelection();
    void showSelectedZnode();
    void showDetails();
    void goTo(const std::string& path);
    void showUnsaved();
    void showDraftOfDeletedZnode(const std::string& path);
    void onResponse(const RequestOutcome& response);
    void reportFiredWatches(std::size_t firstNew);

    const TraceIndex& m_index;
    ViewState& m_state;
    const ClientInfo& m_clients;
    GuiClient m_client;
    WriteBatch m_batch;
    ReplicaBar* m_replicas;
    QLabel* m_position;
    TreePage* m_tree;
    PathBar* m_path;
    QSplitter* m_splitter = nullptr;
    QTabWidget* m_details = nullptr;
    UnsavedPathsLabel* m_unsaved;  ///< names the znodes out of sight that have unsaved text
    ZnodeEditor* m_editor;
    StatView* m_stat;
    HistoryView* m_history;
    WatchView* m_watches;
    ZnodeActions* m_actions;
    QTimer m_timer;
    QString m_readOnly;
    NodeId m_shown;               ///< replica whose tree is on the screen
    std::string m_pendingPath;    ///< path of a znode to select as soon as it appears
    InputMonitor m_input{*this};  ///< since m_pendingPath was set
};

}  // namespace qs::app
