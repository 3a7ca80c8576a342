// The playback controls that every tab shows above its time strip: a pause button and a clock.
#pragma once

#include <QAction>
#include <QWidget>
#include <optional>

class QHBoxLayout;
class QLabel;
class QPushButton;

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

class PlaybackControls : public QWidget {
    Q_OBJECT
public:
    /// `name` is the prefix of the object names of the button and the clock.
    PlaybackControls(const QString& name, QAction* pause, QWidget* parent = nullptr);

    QLabel& clockLabel() { return *m_clock; }
    /// Shows the time in seconds, with milliseconds.
    void showTime(std::int64_t timeUs);

protected:
    /// Adds a button for `action` at position `column`. The button mirrors the action's text, icon and state.
    QPushButton* addButton(const QString& name, QAction* action, int column);
    /// Sets the fixed widths, which depend on the font size.
    virtual void updateSizes();

    QHBoxLayout* const m_row;

private:
    QPushButton* m_pause;
    QLabel* m_clock;
};

}  // namespace qs::ui
