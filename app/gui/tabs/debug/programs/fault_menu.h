// The menu of the faults for the selected program, and the button that clears all faults. While a fault is active, its
// item clears the fault instead. A fault hits all sessions of the program.
#pragma once

#include <QWidget>

#include "app/gui/tabs/debug/programs/program.h"
#include "app/model/run/view_context.h"

class QToolButton;

namespace qs::views {
struct ClientMenuItem;
}

namespace qs::tabs {

class FaultMenu : public QWidget {
    Q_OBJECT
public:
    explicit FaultMenu(const model::ViewContext& context);

    /// `program` is the selected one, or null.
    void refresh(const Program* program);
    QAction* renameAction() const { return m_actions[Rename]; }

private:
    enum ItemId { ResetConnection, DropResponse, Expire, Delay, Cut, Isolate, Rename, Close, Crash, ItemCount };

    /// Disables the item if the run refuses its command, or else if `obstacle` gives a reason.
    void configure(ItemId id, const views::ClientMenuItem& item, const QString& obstacle);
    void updateClientItems(const Program* program);
    void trigger(ItemId id);
    void askForName(command::NameClient naming);

    const model::ViewContext m_context;
    QToolButton* m_button;
    QToolButton* m_heal;
    std::array<QAction*, ItemCount> m_actions{};
    std::array<command::Command, ItemCount> m_commands;  ///< For the program's newest session.
    std::set<std::string> m_otherNames;                  ///< Those of its other open sessions.
};

}  // namespace qs::tabs
