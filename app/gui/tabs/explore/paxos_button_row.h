// The main buttons of the Explore tab for Paxos: Propose, Crash, Partition, Heal and a menu of exercises. During manual
// delivery, the first button delivers the next message.
#pragma once

#include "app/gui/tabs/explore/ensemble_button_row.h"
#include "app/gui/views/playback/proposal_controller.h"

class QMenu;

namespace qs::tabs {

class PaxosButtonRow : public EnsembleButtonRow {
    Q_OBJECT
public:
    PaxosButtonRow(const model::ViewContext& context, views::ProposalController& proposing, QWidget* parent = nullptr);

private:
    void refreshButtons(const QString& historyReason) override;
    void populateProposeMenu();
    void populateCrashMenu();
    void populateExerciseMenu(QMenu* menu);
    std::optional<command::Command> nextStep() const;
    QString nextStepText() const;
    /// Returns the node that the Crash button targets: the selected node, otherwise the proposer of the latest ballot,
    /// otherwise the first node. Returns a null ID if no node is running.
    NodeId crashTarget() const;

    views::ProposalController& m_proposing;
    ui::LargeButton* m_deliver;  ///< Visible only during manual delivery.
    ui::LargeButton* m_propose;
    ui::LargeButton* m_crash;
};

}  // namespace qs::tabs
