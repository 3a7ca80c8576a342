// The section of the Events panel that guides the user through a challenge. It shows the goal, the status of the
// attempt, the reason for a failure, and hints. Its buttons undo a move or start over.
#pragma once

#include <QElapsedTimer>
#include <QFrame>
#include <QTimer>
#include <optional>

#include "app/model/run/view_context.h"
#include "app/ui/widgets/single_shot_timer.h"
#include "app/workspaces/explore/challenge_evaluator.h"
#include "app/workspaces/explore/challenge_solver.h"

class QComboBox;
class QLabel;
class QPushButton;

namespace qs::ui {
class WrappedLabel;
}

namespace qs::workspaces {

class ChallengePanel : public QFrame {
    Q_OBJECT
public:
    /// `best` is the player's best score, or 0 if there is none. The score is the number of messages delivered before a
    /// value was chosen.
    ChallengePanel(const model::ViewContext& context, const Challenge& challenge, int best, QWidget* parent = nullptr);

    /// Returns true if there is a move to undo.
    bool canUndo() const;

signals:
    /// Emitted when the user sets a new record for the number of messages delivered before a value is chosen.
    void bestScoreChanged(int messages);
    /// Emitted when canUndo() may have changed.
    void canUndoChanged(bool possible);
    /// Emitted when the player wins the challenge or undoes the winning move. After a win, the shortest solution
    /// replaces the message list.
    void winStateChanged(bool isWon);

private:
    using Verdict = ChallengeEvaluator::Verdict;

    QComboBox* createRulesBox();
    void setUpLayout();
    void applyStyle();
    void refresh();
    QString breakItProgressText() const;
    void refreshBreakIt();
    void refreshStallIt();
    /// Returns the current verdict. An Undetermined attempt is reported as InProgress until the solver proves that no
    /// solution exists.
    Verdict verdict() const;
    void clearSolution();
    void startSolver();
    void pollSolver();
    void selectMove();
    /// Returns a move that causes no acceptor to accept a value, or nullopt if there is none.
    std::optional<model_check::PaxosMove> stallingMove() const;
    /// Dismisses the hint if the user selects a different message.
    void onSelectionChanged();
    /// Notifies the other views of the move that the current hint suggests.
    void publishHint();
    QString hintText() const;
    QString solutionText() const;
    /// Requests a new attempt, with different rules if `rules` is set.
    void requestAttempt(std::optional<ProtocolVariant> rules, bool isDemo);
    void requestHint();
    void playNextMove();

    const model::ViewContext m_context;
    const Challenge m_challenge;
    int m_best;
    ChallengeEvaluator m_evaluator;
    QLabel* m_title;
    QLabel* m_attempt;
    ui::WrappedLabel* m_goal;
    ui::WrappedLabel* m_state;
    ui::WrappedLabel* m_hint;
    ui::WrappedLabel* m_solutionLabel;  ///< Shows the shortest solution after a win.
    QComboBox* m_rules;
    QPushButton* m_undo;
    QPushButton* m_restart;
    QPushButton* m_hintButton;
    QPushButton* m_play;
    ui::SingleShotTimer m_refreshTimer{this, &ChallengePanel::refresh};
    QTimer m_demoTimer;  ///< Paces the moves of a demo.
    ChallengeSolver m_solver;
    QTimer m_pollTimer;          ///< Polls the solver while it is running.
    QElapsedTimer m_solverTime;  ///< Time since the solver started.
    /// The shortest solution from the current state, or from the start after a win. nullopt if unknown.
    std::optional<ChallengeSolver::Solution> m_solution;
    bool m_wantsHint = false;
    int m_hintCount = 0;  ///< Hints requested in this attempt. Any hint excludes the attempt from the best score.
};

}  // namespace qs::workspaces
