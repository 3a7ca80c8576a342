// Keys of buttons and boxes outside dialogs. Enter presses the focused button, and opens the focused box. Neither takes
// the space key, which belongs to the window: it pauses the run.
#pragma once

#include <QObject>

class QKeyEvent;
class QWidget;

namespace qs::app {

class EnterKeyFilter : public QObject {
    Q_OBJECT
public:
    /// Works for all windows of the application from construction on. Dialogs keep the keys of Qt.
    explicit EnterKeyFilter(QObject* parent);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
};

}  // namespace qs::app
