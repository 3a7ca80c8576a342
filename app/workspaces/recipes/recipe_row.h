// The large buttons of the recipe that is shown. They act on the program's own clients alone.
#pragma once

#include <QTimer>
#include <functional>
#include <memory>
#include <vector>

#include "app/model/run/context.h"
#include "app/ui/frame/button_row.h"
#include "app/workspaces/recipes/shown_recipe.h"

namespace qs::app {

class RecipeRow : public ButtonRow {
    Q_OBJECT
public:
    RecipeRow(const Context& context, std::shared_ptr<const ShownRecipe> shown, QWidget* parent = nullptr);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    /// The commands that a button gives now.
    struct Offer {
        std::vector<command::Command> commands = {};
        QString why = {};   ///< the reason for which it does nothing; empty: there is none
        QString text = {};  ///< another text of the button; empty: its usual one
    };
    struct Act {
        command::Recipe recipe;
        LargeButton* button;
        QString text;
        std::function<Offer()> offer;
    };

    void addAct(command::Recipe recipe, Icon icon, const QString& name, const QString& text,
                std::function<Offer()> offer);
    void addQueues();
    void addRegistry();
    void addConfig();
    void addNames();
    void refresh();

    const RecipeTracker& tracker() const { return m_context.run.index.shown().recipes(); }
    /// The command by which a further client joins the recipe that is shown, or the first ones.
    Offer oneMore() const;
    /// Freezes the client, or wakes the one of this recipe that was frozen last. `client`: empty: there is none,
    /// because of `why`.
    Offer freeze(const std::string& client, const QString& why) const;
    /// The last running client of this program that offers a service; empty: there is none.
    std::string service() const;
    /// The last running client of this program that reads what is shown, with such a watch; empty: there is none.
    std::string reader(tree::WatchKind kind) const;
    /// Applies `what` to the lock holder or the elected leader. Freeze thaws a frozen client if there is one.
    Offer actOnHolder(command::Recipe recipe, command::ClientAction::Kind what) const;
    Offer publish(int values) const;
    Offer deleteParent() const;

    const Context m_context;
    const std::shared_ptr<const ShownRecipe> m_shown;
    std::vector<Act> m_acts;
    QTimer m_soon;
};

}  // namespace qs::app
