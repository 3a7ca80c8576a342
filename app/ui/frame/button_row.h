// A row of up to four large buttons, followed by a short status text.
#pragma once

#include <QWidget>

#include "app/ui/style/icons.h"

class QHBoxLayout;
class QLabel;

namespace qs::app {

class LargeButton;

class ButtonRow : public QWidget {
    Q_OBJECT
public:
    static constexpr int Height = 64;         ///< Unscaled pixels.
    static constexpr int CompactHeight = 52;  ///< Height in a short window.

    explicit ButtonRow(QWidget* parent = nullptr);

    /// Appends a large button and returns it. `name` becomes the button's object name.
    LargeButton* addLargeButton(Icon icon, const QString& name, const QString& text);
    void setStatusText(const QString& text);

protected:
    /// If `disabledReason` is empty, enables the button and uses `tip` as its tooltip. Otherwise, disables the button
    /// and uses the reason as its tooltip.
    static void setButtonState(LargeButton& button, const QString& disabledReason, const QString& tip);

    void paintEvent(QPaintEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    QHBoxLayout* m_row;
    QLabel* m_statusLabel;
};

}  // namespace qs::app
