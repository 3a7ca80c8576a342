// The row of up to four large buttons. It ends with a few words on the present state.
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
    static constexpr int Height = 64;         ///< in pixels, to be scaled
    static constexpr int CompactHeight = 52;  ///< height in a low window

    explicit ButtonRow(QWidget* parent = nullptr);

    /// Adds a button at the end of the row. `name`: its object name.
    LargeButton* add(Icon icon, const QString& name, const QString& text);
    void setStatusText(const QString& text);

protected:
    /// `why`: the reason for which the button is disabled; empty: it is enabled, with `tip`.
    static void setButtonState(LargeButton& button, const QString& disabledReason, const QString& tip);

    void paintEvent(QPaintEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    QHBoxLayout* m_row;
    QLabel* m_statusLabel;
};

}  // namespace qs::app
