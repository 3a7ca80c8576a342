// Buttons that inject faults into the selected client. Each button is labeled with the effect of its fault. While a
// fault is active, its button clears the fault instead. Two more buttons inject ensemble-wide faults.
#pragma once

#include <QWidget>

#include "app/model/clients/placed_clients.h"
#include "app/model/run/view_context.h"

class QLabel;
class QVBoxLayout;

namespace qs::ui {
class PageButton;
}

namespace qs::views {
struct ClientMenuItem;
}

namespace qs::tabs {

class ClientFaultPanel : public QWidget {
    Q_OBJECT
public:
    explicit ClientFaultPanel(const model::ViewContext& context);

    void refresh();
    /// Sets the font and height of the buttons. `compact` makes them shorter for small windows.
    void updateButtonStyle(bool compact);

private:
    enum ButtonId { ResetConnection, DropResponse, Expire, Delay, Cut, Isolate, Crash, Heal, ButtonCount };

    /// Disables the button if the run refuses its command, or else if `obstacle` gives a reason.
    void configureButton(ButtonId id, const views::ClientMenuItem& action, const QString& obstacle);
    void updateClientButtons(const model::PlacedClient* client);
    void updateEnsembleButtons();
    void trigger(ButtonId id);

    const model::ViewContext m_context;
    QLabel* m_title;
    QLabel* m_location;
    QVBoxLayout* m_column;
    QList<ui::PageButton*> m_buttons;  ///< Indexed by ButtonId.
    /// The command that each button sends, indexed by ButtonId. nullopt for Heal and for disabled buttons.
    std::vector<std::optional<command::Command>> m_commands;
};

/// Returns the named client and its current connection, or nullopt if no such client has a session.
std::optional<model::PlacedClient> findClientByName(const std::string& name, const model::Run& run);

}  // namespace qs::tabs
