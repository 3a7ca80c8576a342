// The large buttons of the recipe that is shown. They act on the program's own clients alone.
#pragma once

#include <QTimer>
#include <functional>
#include <memory>
#include <vector>

#include "app/model/run/context.h"
#include "app/ui/frame/button_row.h"
#include "app/workspaces/recipes/recipe_selection.h"

namespace qs::app {

class RecipeButtonRow : public ButtonRow {
    Q_OBJECT
public:
    RecipeButtonRow(const Context& context, std::shared_ptr<const RecipeSelection> shown, QWidget* parent = nullptr);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    /// The commands that a button gives now.
    struct ButtonState {
        std::vector<command::Command> commands = {};
        QString disabledReason = {};  ///< the reason for which it does nothing; empty: there is none
        QString text = {};            ///< another text of the button; empty: its usual one
    };
    struct RecipeAction {
        command::Recipe recipe;
        LargeButton* button;
        QString text;
        std::function<ButtonState()> buttonState;
    };

    void addButton(command::Recipe recipe, Icon icon, const QString& name, const QString& text,
                   std::function<ButtonState()> getState);
    void addQueueButtons();
    void addRegistryButtons();
    void addConfigButtons();
    void addNamingButtons();
    void refresh();

    const RecipeTracker& tracker() const { return m_context.run.index.shown().recipes(); }
    /// The command by which a further client joins the recipe that is shown, or the first ones.
    ButtonState addClient() const;
    /// Freezes the client, or wakes the one of this recipe that was frozen last. `client`: empty: there is none,
    /// because of `why`.
    ButtonState toggleFreeze(const std::string& client, const QString& disabledReason) const;
    /// The last running client of this program that offers a service; empty: there is none.
    std::string lastProvider() const;
    /// The last running client of this program that reads what is shown, with such a watch; empty: there is none.
    std::string lastWatcher(tree::WatchKind kind) const;
    /// Applies `what` to the lock holder or the elected leader. Freeze thaws a frozen client if there is one.
    ButtonState actOnHolder(command::Recipe recipe, command::ClientAction::Kind what) const;
    ButtonState publish(int values) const;
    ButtonState deleteParent() const;

    const Context m_context;
    const std::shared_ptr<const RecipeSelection> m_shown;
    std::vector<RecipeAction> m_actions;
    QTimer m_refreshTimer;
};

}  // namespace qs::app
