// Dialog that chooses where a run stops: at a moment, an event, a change of role, a commit, or a violation of a checked
// property.
#pragma once

#include <QDialog>
#include <optional>

#include "app/common/run_goal.h"
#include "engine/base/ids.h"

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QStackedWidget;

namespace qs::app {

/// A kind of event that a run can wait for.
struct GoalEvent {
    QString label;
    std::size_t event;  ///< index of the event in the variant trace::Event
};
QList<GoalEvent> goalEvents();

class RunUntilDialog : public QDialog {
    Q_OBJECT
public:
    RunUntilDialog(NodeSet nodes, VirtualTime now, QWidget* parent = nullptr);

    /// The goal as filled in; none: the input is missing or wrong, and the dialog says why.
    std::optional<RunGoal> goal() const;

private:
    QComboBox* makeNodeComboBox(NodeSet nodes);
    QWidget* makePage(std::initializer_list<std::pair<QString, QWidget*>> rows);
    void refresh();
    std::optional<RunGoal> parseGoal() const;

    QComboBox* m_goalKind;
    QStackedWidget* m_pages;
    QLineEdit* m_timeEdit;
    QComboBox* m_event;
    QComboBox* m_eventNode;
    QComboBox* m_roleNode;
    QLineEdit* m_zxid;
    QCheckBox* m_fullSpeed;
    QLabel* m_errorLabel;
    QPushButton* m_run;
    VirtualTime m_now;
};

}  // namespace qs::app
