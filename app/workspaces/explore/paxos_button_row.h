// The main buttons of the Explore tab for Paxos: Propose, Crash, Heal and the challenge menu. During a challenge, the
// first button delivers the next message or performs the move that the hint suggests.
#pragma once

#include "app/views/playback/proposal_controller.h"
#include "app/workspaces/explore/ensemble_button_row.h"

class QMenu;

namespace qs::app {

class PaxosButtonRow : public EnsembleButtonRow {
    Q_OBJECT
public:
    PaxosButtonRow(const ViewContext& context, ProposalController& proposing, const Challenge& challenge = {},
                   QWidget* parent = nullptr);

private:
    void refreshButtons(const QString& historyReason) override;
    void populateProposeMenu();
    void populateCrashMenu();
    QMenu* makeChallengeMenu();
    std::optional<command::Command> nextStep() const;
    QString nextStepText() const;
    /// Returns the node that the Crash button targets: the selected node, otherwise the proposer of the latest ballot,
    /// otherwise the first node. Returns a null ID if no node is running.
    NodeId crashTarget() const;

    ProposalController& m_proposing;
    LargeButton* m_deliver;  ///< Null unless a challenge is active.
    LargeButton* m_propose;
    LargeButton* m_crash;
};

}  // namespace qs::app
