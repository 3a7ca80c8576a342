// The buttons for time: pause, step and pace, and the virtual time that the window shows. Nothing in it changes its
// width. While time runs, its text changes once a second. While a program outside waits for its answer because of a
// slow pace, a click on the pace chooses real time.
#pragma once

#include <QTimer>
#include <QWidget>

#include "app/views/playback/transport.h"

class QLabel;
class QMenu;
class QPushButton;
class QToolButton;

namespace qs::app {

class TimeControls : public QWidget {
    Q_OBJECT
public:
    TimeControls(const TraceIndex& index, const LiveFacts& live, const Transport& transport, QWidget* parent = nullptr);

protected:
    void changeEvent(QEvent* event) override;

private:
    QPushButton* makeButton(QAction* action);
    void dress();
    void refreshPace();
    void refreshTime();
    void refreshTimeSoon();
    void offerRealTime(bool offered);

    const TraceIndex& m_index;
    const LiveFacts& m_live;
    QPushButton* m_pause;
    QPushButton* m_step;
    QLabel* m_time;
    QToolButton* m_pace;
    QMenu* const m_paces;
    QTimer m_second;       ///< runs for a second after each change of the time shown
    bool m_isOld = false;  ///< the time has changed since it was shown
};

}  // namespace qs::app
