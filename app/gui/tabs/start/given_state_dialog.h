// Lets a student enter the disks of an ensemble, one row for each node, and tells who can win an election from there.
#pragma once

#include "app/gui/ui/widgets/form_dialog.h"
#include "engine/simulation/simulator/election_outlook.h"

class QCheckBox;
class QGridLayout;
class QLabel;
class QLineEdit;
class QSpinBox;

namespace qs::ui {
class SegmentedControl;
class WrappedLabel;
}  // namespace qs::ui

namespace qs::tabs {

class GivenStateDialog : public ui::FormDialog {
    Q_OBJECT
public:
    /// Shows the given state of `current` if it has one, and else empty disks for its protocol or for basic Raft.
    GivenStateDialog(const simulator::SimulatorConfig& current, QWidget* parent);

    /// The state is valid once the dialog has been accepted.
    const simulator::SimulatorConfig& config() const { return m_config; }

private:
    QLayout* createChoices();
    /// Also keeps what was typed for the protocol that was shown before.
    void showState(const simulator::SimulatorConfig& config);
    void resizeEnsemble();
    void createRows();
    QWidget* createInput(NodeId node, const std::string& field);
    /// Reads the fields, and shows their defaults, their problem or the answers.
    void refresh();
    void showVerdicts(const simulator::ElectionOutlook& outlook);

    simulator::SimulatorConfig m_config;
    std::map<Protocol, simulator::SimulatorConfig> m_drafts;
    /// By the name of the node. Includes the rows that a smaller ensemble has dropped.
    std::map<Protocol, std::map<std::string, simulator::GivenState::mapped_type>> m_typedRows;
    std::map<std::pair<NodeId, std::string>, QLineEdit*> m_fields;
    std::map<NodeId, QCheckBox*> m_down;
    std::map<NodeId, QLabel*> m_verdicts;  ///< Whether the node can win an election.

    ui::SegmentedControl* m_protocol;
    QLabel* m_countLabel;
    QSpinBox* m_count;
    QLabel* m_proposerCountLabel;
    QSpinBox* m_proposerCount;
    QCheckBox* m_fastBacktracking;
    QGridLayout* m_rows;
    ui::WrappedLabel* m_hint;
    ui::WrappedLabel* m_message;
    QPushButton* m_answers;
    QPushButton* m_start = nullptr;
};

}  // namespace qs::tabs
