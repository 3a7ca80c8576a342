// The large buttons of Explore for Paxos: propose, crash, heal, and the challenges. While a challenge is played, its
// first button delivers the next message, or does what the hint says.
#pragma once

#include "app/views/playback/propose_controller.h"
#include "app/workspaces/explore/ensemble_button_row.h"

class QMenu;

namespace qs::app {

class PaxosButtonRow : public EnsembleButtonRow {
    Q_OBJECT
public:
    PaxosButtonRow(const Context& context, ProposeController& proposing, const Challenge& challenge = {},
                   QWidget* parent = nullptr);

private:
    void refreshButtons(const QString& historyReason) override;
    void populateProposeMenu();
    void populateCrashMenu();
    QMenu* makeChallengeMenu();
    std::optional<command::Command> nextStep() const;
    QString nextStepText() const;
    /// The node that the button crashes: the selected one, else the proposer of the newest ballot, else the first one.
    /// None: no node runs.
    NodeId crashTarget() const;

    ProposeController& m_proposing;
    LargeButton* m_deliver;  ///< null unless the user plays a challenge
    LargeButton* m_propose;
    LargeButton* m_crash;
};

}  // namespace qs::app
