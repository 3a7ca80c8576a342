// The dialog that turns what the author has just done into an exercise, or changes one.
#pragma once

#include <map>

#include "app/workspaces/authoring/goal_starts.h"
#include "app/workspaces/authoring/page_dialog.h"

class QCheckBox;
class QComboBox;
class QLineEdit;
class QListWidget;

namespace qs::workspaces {

class GoalDialog : public PageDialog {
    Q_OBJECT
public:
    /// The form is locked until setStarts() is called. Requires: `initial` is a goal.
    GoalDialog(const DraftPage& initial, Protocol protocol, QWidget* parent);

    /// Selects the start of the initial goal, or else the one at index `suggested`.
    void setStarts(std::vector<GoalStart> starts, std::size_t suggested);

protected:
    Result<Content> content() const override;

private:
    void addMoveBoxes();
    /// Returns the selected start. Requires: the form has been unlocked.
    const GoalStart& start() const;
    void showStart();
    void showConditions(const GoalStart& start);
    void readConditions();

    const Protocol m_protocol;
    const Cursor m_initialStart;
    std::vector<GoalStart> m_starts;
    std::vector<scenario::GoalCondition> m_selected;
    std::set<MoveKind> m_chosenMoves;  ///< The kinds that the author has allowed, whichever start is selected.
    QString m_suggestedTask;           ///< The task follows the conditions for as long as it has this text.
    QComboBox* m_start;
    QListWidget* m_conditions;
    QLineEdit* m_task;
    QPlainTextEdit* m_hints;
    std::map<MoveKind, QCheckBox*> m_moves;
};

}  // namespace qs::workspaces
