// The faults for the selected client: each is one click, says what follows from it, and is ended by the same button
// while it is active. Below them stand the two for the ensemble.
#pragma once

#include <QWidget>

#include "app/model/clients/placed_clients.h"
#include "app/model/run/context.h"

class QLabel;
class QVBoxLayout;

namespace qs::app {

class PageButton;
struct ClientAction;

class ClientFaults : public QWidget {
    Q_OBJECT
public:
    explicit ClientFaults(const Context& context, QWidget* parent = nullptr);

    void refresh();
    /// Gives the buttons their type and height. `low`: they are lower, for a low window.
    void updateButtonStyle(bool compact);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    enum ButtonId { Break, Expire, Delay, Cut, CutAll, Crash, Heal, ButtonCount };

    void configureButton(ButtonId id, const ClientAction& action, const QString& disabledReason);
    void updateClientButtons(const PlacedClient* client);
    void updateEnsembleButtons();
    void trigger(ButtonId id);

    const Context m_context;
    QLabel* m_title;
    QLabel* m_location;
    QVBoxLayout* m_column;
    QList<PageButton*> m_buttons;                             ///< by Place
    std::vector<std::optional<command::Command>> m_commands;  ///< by Place; none: the button is disabled, or is Heal
};

/// The client of that name, as it is placed now; none: no such client has a session.
std::optional<PlacedClient> clientNamed(const std::string& name, const Run& run);

}  // namespace qs::app
