// The Znodes panel shows one replica's znode tree or compares two, with the watches below it. The path and the actions
// of a znode appear when the user first selects one, and its data, stat and history open on demand. The panel reads
// from the trace, and writes by sending ordinary requests from the GUI's client.
#pragma once

#include <QWidget>

#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/gui/views/znodes/actions/input_monitor.h"
#include "app/gui/views/znodes/actions/write_batch.h"
#include "app/gui/views/znodes/browser/znode_annotations.h"
#include "app/model/clients/client_info.h"
#include "app/model/clients/gui_client.h"
#include "app/model/index/trace_index.h"
#include "app/model/store/view_state.h"

class QAction;
class QLabel;
class QSplitter;
class QTabWidget;
class QToolButton;

namespace qs::views {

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
    ZnodePanel(const model::TraceIndex& index, model::ViewState& state, const model::ClientInfo& clients,
               model::CommandSink& sink, QWidget* parent = nullptr);

    /// Returns the action that creates a znode.
    QAction* createAction() const;
    /// Refreshes immediately. Otherwise, the panel refreshes shortly after a change.
    void refreshNow();
    void revealZnode(const std::string& path);
    /// Describes the edits that are not known to be saved and any write batch in progress. Empty if there are none.
    QString unsavedChangesText() const;
    /// Disables writes and uses `reason` as the explanation. An empty string enables writes.
    void setReadOnly(const QString& reason);
    /// Sets whether the ensemble runs in virtual time, and whether that time is paused.
    void setTimeControl(bool isSimulated, bool isPaused);
    /// Handles the ensemble's response to a command. If `ok` is false, the command was not executed and `text` is the
    /// reason.
    void handleCommandResult(const command::Command& command, bool ok, const QString& text);

signals:
    /// Requests that the owner session of an ephemeral znode be shown.
    void showSessionRequested(SessionId session);
    /// Emitted when a menu action needs the panel but the panel is hidden.
    void showRequested();
    /// A message for the status line: the result of an action in this panel, or a fired watch of the GUI's client.
    void statusMessage(const QString& message);

protected:
    bool event(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    QWidget* makeTree();
    QTabWidget* makeDetails();
    void openDetails(int tab);
    void editData();
    void updateLayout();
    void makeTools();
    void makeSelectionBar();
    void connectTree();
    void connectDetails();
    void connectNavigationActions();
    void focusPathBar();
    void activateZnode();

    /// Returns the tree that a write would change. While a real cluster is replayed, it is ahead of the displayed one.
    const tree::Tree& writableTree() const;

    void followCursor();
    void refreshIfStale();
    void refreshTrees();
    /// Scrolls to the znode that the newest of the transactions after `previous` has changed.
    void revealChangeSince(trace::TxnRef previous);
    void showPosition();
    void showDifferences();
    void showSelectedZnode();
    void showDetails();
    void goTo(const std::string& path);
    void showUnsaved();
    void showDraftOfDeletedZnode(const std::string& path);
    void onResponse(const analysis::RequestOutcome& response);
    void reportFiredWatches(std::size_t firstNew);

    const model::TraceIndex& m_index;
    model::ViewState& m_state;
    const model::ClientInfo& m_clients;
    QString m_readOnly;
    const model::CommandSink& m_sink;
    model::GuiClient m_client;
    WriteBatch m_batch;
    ZnodeAnnotations m_annotations{m_index, m_clients};
    ReplicaBar* m_replicas;
    TreePage* m_tree;
    QLabel* m_readOnlyNote;
    QWidget* m_selectionBar;
    PathBar* m_path;
    QSplitter* m_splitter = nullptr;
    QTabWidget* m_details = nullptr;
    UnsavedPathsLabel* m_unsaved;  ///< Lists the other znodes with unsaved edits.
    ZnodeEditor* m_editor;
    StatView* m_stat;
    HistoryView* m_history;
    ZnodeActions* m_actions;
    WatchView* m_watches;
    QToolButton* m_editButton;  ///< Checked while the details are open.
    ui::SingleShotTimer m_timer{this, &ZnodePanel::refreshIfStale};
    /// The last record that the panel reflects, or nullopt if the panel must refresh regardless.
    std::optional<std::uint64_t> m_shownSeq;
    bool m_wasLive = true;
    NodeId m_shown;               ///< The replica whose tree is displayed.
    trace::TxnRef m_shownTxn;     ///< The last transaction in that tree.
    std::string m_pendingPath;    ///< A znode to select as soon as it appears.
    InputMonitor m_input{*this};  ///< Monitors input since m_pendingPath was set.
};

}  // namespace qs::views
