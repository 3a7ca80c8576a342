// The part of the inbox that leads through a challenge: its goal, how this try goes and why it failed, a hint, the way
// back by a move, and the way to the next try.
#pragma once

#include <QElapsedTimer>
#include <QFrame>
#include <QTimer>
#include <optional>

#include "app/model/run/context.h"
#include "app/workspaces/explore/challenge_evaluator.h"
#include "app/workspaces/explore/solver.h"

class QComboBox;
class QLabel;
class QPushButton;

namespace qs::app {

class WrappedLabel;

class ChallengeBox : public QFrame {
    Q_OBJECT
public:
    /// `best`: the greatest number of messages that a value could be kept from being chosen; 0: none yet.
    ChallengeBox(const Context& context, const Challenge& challenge, int best, QWidget* parent = nullptr);

    /// Whether there is a move that can be taken back.
    bool canUndo() const;

signals:
    /// The user has kept a value from being chosen for more messages than ever before.
    void bestScoreChanged(int messages);
    /// canUndo() may have changed.
    void canUndoChanged(bool possible);
    /// The try is won, so that the shortest way has the room of the messages; or that was taken back.
    void wonChanged(bool isWon);

protected:
    void changeEvent(QEvent* event) override;

private:
    using Verdict = ChallengeEvaluator::Verdict;

    QComboBox* createRulesBox();
    void setUpLayout();
    void applyStyle();
    void refresh();
    void refreshBreakIt();
    void refreshStallIt();
    /// The verdict, as far as it is known: a doubtful try is open until the search has found no way.
    Verdict verdict() const;
    void clearSolution();
    void startSolver();
    void pollSolver();
    void selectMove();
    /// A move by which no acceptor accepts anything; nullopt: there is none.
    std::optional<explorer::PaxosMove> stallingMove() const;
    /// Ends the hint if the user has selected another message than the one that it names.
    void onSelectionChanged();
    /// Tells the other views which step the hint proposes.
    void publishHint();
    QString hintText() const;
    QString solutionText() const;
    /// Asks for the next try, with other rules if they are given.
    void requestAttempt(std::optional<ProtocolVariant> rules, bool isDemo);
    void requestHint();
    void playNextMove();

    const Context m_context;
    const Challenge m_challenge;
    int m_best;
    ChallengeEvaluator m_evaluator;
    QLabel* m_title;
    QLabel* m_attempt;
    WrappedLabel* m_goal;
    WrappedLabel* m_state;
    WrappedLabel* m_hint;
    WrappedLabel* m_solutionLabel;  ///< the shortest way, once the try is won
    QComboBox* m_rules;
    QPushButton* m_undo;
    QPushButton* m_restart;
    QPushButton* m_hintButton;
    QPushButton* m_play;
    QTimer m_refreshTimer;
    QTimer m_demoTimer;  ///< while the program plays: the time between two moves
    Solver m_solver;
    QTimer m_pollTimer;          ///< while m_solver searches: the time between two looks at its result
    QElapsedTimer m_solverTime;  ///< time since the begin of the search
    /// The shortest way from here or, once the try is won, from the start; nullopt: not known.
    std::optional<Solver::Solution> m_solution;
    bool m_wantsHint = false;
    int m_hintCount = 0;      ///< number of hints asked for in this try
    bool m_usedHint = false;  ///< StallIt: a hint was asked for, so that the try cannot be the best
};

}  // namespace qs::app
