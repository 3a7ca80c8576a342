// The main buttons for the selected recipe. They affect only the built-in clients.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "app/gui/tabs/explore/recipes/recipe_selection.h"
#include "app/gui/ui/frame/button_row.h"
#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/model/run/view_context.h"

namespace qs::tabs {

class RecipeButtonRow : public ui::ButtonRow {
    Q_OBJECT
public:
    RecipeButtonRow(const model::ViewContext& context, std::shared_ptr<const RecipeSelection> shown,
                    QWidget* parent = nullptr);

private:
    /// What a button does in the current state.
    struct ButtonState {
        std::vector<command::Command> commands = {};
        QString disabledReason = {};  ///< Empty if the button is enabled.
        QString text = {};            ///< Overrides the button's label if not empty.
    };
    struct RecipeAction {
        command::Recipe recipe;
        ui::LargeButton* button;
        QString text;
        std::function<ButtonState()> getButtonState;
    };

    void addButton(command::Recipe recipe, ui::Icon icon, const QString& name, const QString& text,
                   std::function<ButtonState()> getState);
    void addQueueButtons();
    void addRegistryButtons();
    void addConfigButtons();
    void addNamingButtons();
    void refresh();

    const model::RecipeTracker& tracker() const { return m_context.run.index.shownState().recipes(); }
    /// Returns the button state for adding a client to the selected recipe, or for starting the recipe if it is not
    /// running.
    ButtonState addClientState() const;
    /// Returns the state of the Freeze button. If one of this recipe's clients is frozen, the button resumes the most
    /// recently frozen one. Otherwise, it freezes `client`. If `client` is empty, the button is disabled with
    /// `disabledReason`.
    ButtonState freezeButtonState(const std::string& client, const QString& disabledReason) const;
    /// Returns the last running built-in client that provides a service, or an empty string if there is none.
    std::string lastProvider() const;
    /// Returns the last running built-in client that has this kind of watch on the selected path, or an empty string if
    /// there is none.
    std::string lastWatcher(tree::WatchKind kind) const;
    /// Returns the state of a button that applies `action` to the lock holder or elected leader. If a client
    /// is already frozen, the Freeze action resumes that client instead.
    ButtonState holderActionState(command::Recipe recipe, command::ClientAction::Kind action) const;
    ButtonState publishButtonState(int values) const;
    ButtonState deleteParentButtonState() const;

    const model::ViewContext m_context;
    const std::shared_ptr<const RecipeSelection> m_shown;
    std::vector<RecipeAction> m_actions;
    int m_lastValueNumber = 0;  ///< The number of the last configuration value that a button has submitted.
    ui::SingleShotTimer m_refreshTimer{this, &RecipeButtonRow::refresh};
};

}  // namespace qs::tabs
