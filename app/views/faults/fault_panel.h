// List of the active faults, each with a button that ends it. Two more buttons submit `heal all` and `restart all`. A
// fault that is armed for a later moment stands above the others.
#pragma once

#include <QWidget>

#include "app/model/run/context.h"

class QLabel;
class QPushButton;
class QVBoxLayout;

namespace qs::app {

struct ActiveFault {
    QString label;                     ///< the fault as text, like "Replica 2 is frozen"
    QString buttonLabel;               ///< text of the button: "Heal", "Restart", "Thaw"
    command::Command recoveryCommand;  ///< the command that ends the fault
    QString summary = {};  ///< the fault in a few words, like "Split 2 | 2 | 1"; empty: `words` are brief enough
    bool operator==(const ActiveFault&) const = default;
};
/// The active faults, in this order: dead nodes, frozen nodes, disk faults, held timers with slow nodes and wrong
/// clocks, manual mode, then the cuts, holds, delays and clogs of links. Cuts that divide the ensemble into sides, or
/// make a ring or a chain, are one fault. So are the cuts between two groups of nodes.
QList<ActiveFault> activeFaults(const TraceIndex& index);
/// The commands that end all these faults, as few as possible.
std::vector<command::Command> recoveryCommandsFor(const QList<ActiveFault>& faults);
/// Ends everything that is broken, and takes back what is armed.
void healEverything(const Context& context);

class FaultPanel : public QWidget {
    Q_OBJECT
public:
    explicit FaultPanel(CommandSink& sink, QWidget* parent = nullptr);

    void setFaults(const QList<ActiveFault>& faults);
    /// `words`: the fault that is armed for a later moment; empty: there is none.
    void setArmedTrigger(const QString& text);

signals:
    void disarmRequested();

private:
    void updatePlaceholder();
    QWidget* makeRow(const ActiveFault& fault);

    CommandSink& m_sink;
    QList<ActiveFault> m_faults;
    QList<QLabel*> m_labels;  ///< label of each fault
    QVBoxLayout* m_rows;
    QWidget* m_triggerRow;
    QLabel* m_triggerLabel;
    QLabel* m_placeholder;
    QPushButton* m_healAll;
    QPushButton* m_restartAll;
};

}  // namespace qs::app
