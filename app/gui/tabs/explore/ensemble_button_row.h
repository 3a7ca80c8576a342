// Base class for the main button row of each protocol. It adds the Heal button and a status text. The status text
// describes the active or scheduled faults. While viewing history, it explains why the buttons are disabled.
#pragma once

#include "app/gui/ui/frame/button_row.h"
#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/gui/views/faults/active_fault_list.h"
#include "app/gui/views/faults/network_shapes.h"
#include "app/model/run/view_context.h"

class QMenu;

namespace qs::tabs {

/// Formats the commands, one per line.
QString formatCommands(const std::vector<command::Command>& commands);

class EnsembleButtonRow : public ui::ButtonRow {
    Q_OBJECT
protected:
    EnsembleButtonRow(const model::ViewContext& context, QWidget* parent);

    /// Adds the Partition button, and returns its menu of presets.
    QMenu& addPartitionButton();
    /// Adds the Heal button and starts automatic updates. Call this at the end of the subclass constructor.
    void finishSetup();
    void refresh();
    /// Returns the state that a command would apply to. While real processes are replayed, that is the live state.
    const model::ClusterState& targetState() const;
    /// Updates the protocol-specific buttons. While viewing history, `historyReason` explains why the buttons are
    /// disabled. Otherwise, it is empty.
    virtual void refreshButtons(const QString& historyReason) = 0;

    const model::ViewContext m_context;

private:
    /// Returns the status text shown while viewing history. The text states whether the live run is paused.
    QString historyStatusText() const;
    /// Returns the status text shown while the buttons can be used, such as the active fault.
    QString activityStatusText(const QList<views::ActiveFault>& faults) const;
    void partition(views::NetworkShape shape);
    void refreshPartitionButton();

    ui::LargeButton* m_partition = nullptr;  ///< Null if the row has no such button.
    std::map<views::NetworkShape, QAction*> m_shapes;
    ui::LargeButton* m_heal = nullptr;
    ui::SingleShotTimer m_refreshTimer{this, &EnsembleButtonRow::refresh};
};

}  // namespace qs::tabs
