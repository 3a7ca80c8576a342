// Keyboard handling for buttons and combo boxes outside dialogs. Enter clicks the focused button or opens the focused
// combo box. These widgets ignore Space, which is the window's shortcut for pausing the run. A focused list or editor
// keeps Page Up and Page Down, which otherwise move through the run.
#pragma once

#include <QObject>

namespace qs::ui {

class EnterKeyFilter : public QObject {
    Q_OBJECT
public:
    /// Installs the filter for all windows of the application. Dialogs keep Qt's default behavior.
    explicit EnterKeyFilter(QObject* parent);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
};

}  // namespace qs::ui
