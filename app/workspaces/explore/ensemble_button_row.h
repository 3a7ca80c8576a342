// The part of the row of large buttons that every protocol has: Heal at its end, and a few words on the faults that are
// active or armed, or the reason for which no button works in the past.
#pragma once

#include <QTimer>

#include "app/model/run/context.h"
#include "app/ui/frame/button_row.h"

namespace qs::app {

/// The texts of the commands, a line each.
QString formatCommands(const std::vector<command::Command>& commands);

class EnsembleButtonRow : public ButtonRow {
    Q_OBJECT
protected:
    EnsembleButtonRow(const Context& context, QWidget* parent);

    /// Adds Heal, and keeps the row up to date from here on. To be called at the end of the constructor.
    void finishSetup();
    void refresh();
    /// Brings the buttons of the protocol up to date. `past`: reason for which nothing can be done; empty: the present
    /// is shown.
    virtual void refreshButtons(const QString& historyReason) = 0;

    const Context m_context;
    QString m_manualDeliveryText;  ///< words while messages wait for the user

private:
    /// The words about the present while the past is shown: it waits, or runs on.
    QString historyStatusText() const;

    LargeButton* m_heal = nullptr;
    QTimer m_refreshTimer;
};

}  // namespace qs::app
