// The player, which is one row at the bottom of every tab that shows a run: pause, previous, next, Skip, the timeline,
// the clock and the speed. No state of the run changes the position or the size of a control.
#pragma once

#include <QAction>
#include <QWidget>
#include <optional>

class QLabel;
class QMenu;
class QToolButton;

namespace qs::ui {

/// The action that pauses and resumes virtual time. Its shortcut is Space.
class PauseAction : public QAction {
    Q_OBJECT
public:
    explicit PauseAction(QObject* parent) : QAction(parent) { setShortcut(Qt::Key_Space); }

    enum class State {
        Running,
        Waiting,  ///< Not paused by the user, but a lesson or a reading pause holds time.
        Paused,
        Stopped,  ///< Recorded history is ready to be played.
    };

    /// Updates the text, the icon and the tooltip. An empty `toolTip` selects the default for the state.
    void setState(State state, const QString& toolTip = {});

private:
    std::optional<State> m_state;
};

/// Creates the action that goes to the result of the current action. Its shortcut is Alt+End.
QAction* makeSkipAction(QObject* parent);

class PlaybackControls : public QWidget {
    Q_OBJECT
public:
    struct Actions {
        QAction* pause;
        QAction* previous;
        QAction* next;
        QAction* skip;
        QAction* goLive;  ///< Its button is visible only while it is enabled.
        QMenu* speed;     ///< Its button shows the icon text of its menu action.
    };

    /// `name` is the prefix of the object names of the buttons and the clock. Takes ownership of `timeline`.
    PlaybackControls(const QString& name, const Actions& actions, QWidget* timeline, QWidget* parent = nullptr);

    QLabel& clockLabel() { return *m_clock; }
    QToolButton& speedButton() { return *m_speed; }
    /// Shows the time in seconds, with milliseconds.
    void showTime(std::int64_t timeUs);

private:
    QLabel* m_clock;
    QToolButton* m_speed;
};

}  // namespace qs::ui
