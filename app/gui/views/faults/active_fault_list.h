// Lists the active faults, each with a button that clears the fault. Two more buttons heal all faults and restart all
// crashed nodes. If a fault trigger is waiting to fire, it is listed first.
#pragma once

#include <QWidget>

#include "app/model/run/view_context.h"

class QLabel;
class QPushButton;
class QVBoxLayout;

namespace qs::views {

struct ActiveFault {
    QString label;                     ///< For example, "Node 2 is frozen".
    QString buttonLabel;               ///< For example, "Heal", "Restart" or "Thaw".
    command::Command recoveryCommand;  ///< The command that clears the fault.
    QString shortLabel = {};  ///< A short form, such as "Partition 2 | 2 | 1". Empty if `label` is short enough.
    bool operator==(const ActiveFault&) const = default;
};
/// Returns the active faults, with node faults first and link faults last. Cut links that together form a partition,
/// ring or chain are reported as one fault. All cut links between two groups of nodes are also reported as one fault.
QList<ActiveFault> activeFaults(const model::TraceIndex& index);
/// Returns a minimal list of commands that clears all of `faults`.
std::vector<command::Command> recoveryCommandsFor(const QList<ActiveFault>& faults);
/// Clears all active faults and disarms the fault trigger.
void clearAllFaults(const model::ViewContext& context);

class ActiveFaultList : public QWidget {
    Q_OBJECT
public:
    explicit ActiveFaultList(model::CommandSink& sink);

    void setFaults(const QList<ActiveFault>& faults);
    /// Shows `text` as the description of the armed fault trigger. An empty string hides the row.
    void setArmedTriggerText(const QString& text);

signals:
    void disarmRequested();

private:
    void updatePlaceholder();
    QWidget* makeRow(const ActiveFault& fault);

    model::CommandSink& m_sink;
    QList<ActiveFault> m_faults;
    QList<QLabel*> m_labels;  ///< One label per fault.
    QVBoxLayout* m_rows;
    QWidget* m_triggerRow;
    QLabel* m_triggerLabel;
    QLabel* m_placeholder;
    QPushButton* m_healAll;
    QPushButton* m_restartAll;
};

}  // namespace qs::views
