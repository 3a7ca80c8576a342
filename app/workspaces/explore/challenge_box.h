// The part of the inbox that leads through a challenge: its goal, how this try goes and why it failed, a hint, the way
// back by a move, and the way to the next try.
#pragma once

#include <QElapsedTimer>
#include <QFrame>
#include <QTimer>
#include <optional>

#include "app/model/run/context.h"
#include "app/workspaces/explore/challenge_evaluator.h"
#include "app/workspaces/explore/way_search.h"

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
    bool canGoBack() const;

signals:
    /// The user has kept a value from being chosen for more messages than ever before.
    void bestBeaten(int messages);
    /// canGoBack() may have changed.
    void backChanged(bool possible);
    /// The try is won, so that the shortest way has the room of the messages; or that was taken back.
    void wonChanged(bool isWon);

protected:
    void changeEvent(QEvent* event) override;

private:
    using Verdict = ChallengeEvaluator::Verdict;

    QComboBox* makeRules();
    void setUpLayout();
    void dress();
    void refresh();
    void refreshBreaking();
    void refreshStalling();
    /// The verdict, as far as it is known: a doubtful try is open until the search has found no way.
    Verdict verdict() const;
    void forgetWay();
    void searchWay();
    void lookForWay();
    void selectMove();
    /// A move by which no acceptor accepts anything; nullopt: there is none.
    std::optional<explorer::PaxosMove> stallingMove() const;
    /// Ends the hint if the user has selected another message than the one that it names.
    void followSelection();
    /// Tells the other views which step the hint proposes.
    void tellHint();
    QString hintText() const;
    QString solutionText() const;
    /// Asks for the next try, with other rules if they are given.
    void begin(std::optional<ProtocolVariant> rules, bool isShown);
    void hint();
    void playNextMove();

    const Context m_context;
    const Challenge m_challenge;
    int m_best;
    ChallengeEvaluator m_evaluator;
    QLabel* m_title;
    QLabel* m_try;
    WrappedLabel* m_goal;
    WrappedLabel* m_state;
    WrappedLabel* m_hint;
    WrappedLabel* m_schedule;  ///< the shortest way, once the try is won
    QComboBox* m_rules;
    QPushButton* m_back;
    QPushButton* m_again;
    QPushButton* m_help;
    QPushButton* m_play;
    QTimer m_soon;
    QTimer m_moves;  ///< while the program plays: the time between two moves
    WaySearch m_search;
    QTimer m_look;          ///< while m_search searches: the time between two looks at its result
    QElapsedTimer m_since;  ///< time since the begin of the search
    /// The shortest way from here or, once the try is won, from the start; nullopt: not known.
    std::optional<WaySearch::Way> m_way;
    bool m_wantsHint = false;
    int m_hints = 0;           ///< number of hints asked for in this try
    bool m_wasHelped = false;  ///< StallIt: a hint was asked for, so that the try cannot be the best
};

}  // namespace qs::app
