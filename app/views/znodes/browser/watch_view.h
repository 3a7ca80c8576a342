// Shows the watches on the selected znode and the watches that have fired. The user can also set or remove a watch with
// the GUI's client.
#pragma once

#include <QWidget>
#include <string>

#include "app/model/clients/gui_client.h"
#include "app/model/store/view_state.h"
#include "app/views/znodes/browser/watch_models.h"

class QCheckBox;
class QComboBox;
class QLabel;
class QPushButton;
class QTreeView;

namespace qs::app {

class WatchView : public QWidget {
    Q_OBJECT
public:
    WatchView(const TraceIndex& index, const ClientInfo& clients, ViewState& state, GuiClient& client,
              QWidget* parent = nullptr);

    /// Shows the watches on `path`, which is empty if no znode is selected.
    void refresh(const std::string& path);
    void setReadOnly(const QString& reason);
    /// Sets a watch on the selected znode using the GUI's client.
    void addWatch(tree::WatchKind kind);
    void removeWatches();

private:
    QWidget* makeWatchControls();
    QTreeView* makeTable(const QString& name, const QString& description, QAbstractItemModel* model);
    void refreshButtons();

    ViewState& m_state;
    GuiClient& m_client;
    ActiveWatchModel* m_holders;
    FiredWatchModel* m_fired;
    QLabel* m_placeholder;
    QTreeView* m_holdersView;
    QComboBox* m_kind;
    QPushButton* m_addButton;
    QPushButton* m_removeButton;
    QCheckBox* m_onlyThis;
    QTreeView* m_firedView;
    std::string m_path;
    QString m_readOnly;
};

}  // namespace qs::app
