// A short status text, followed by up to four large buttons.
#pragma once

#include <QWidget>

#include "app/gui/ui/style/icons.h"

class QHBoxLayout;
class QLabel;

namespace qs::ui {

class LargeButton;

class ButtonRow : public QWidget {
    Q_OBJECT
public:
    static constexpr int Height = 42;  ///< Unscaled pixels.

    explicit ButtonRow(QWidget* parent = nullptr);

    /// Appends a large button and returns it. `name` becomes the button's object name.
    LargeButton* addLargeButton(Icon icon, const QString& name, const QString& text);
    /// Inserts a control before the buttons. Requires: the row has a button.
    void addOption(QWidget* control);
    void setStatusText(const QString& text);

protected:
    /// Returns the greatest width that the row can get. In a ControlBar, the row can move to its own line.
    int availableWidth() const;
    /// If `disabledReason` is empty, enables the button and uses `tip` as its tooltip. Otherwise, disables the button
    /// and uses the reason as its tooltip.
    static void setButtonState(LargeButton& button, const QString& disabledReason, const QString& tip);

private:
    QHBoxLayout* m_row;
    QLabel* m_statusLabel;
};

}  // namespace qs::ui
