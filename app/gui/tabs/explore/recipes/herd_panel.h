// The panel that demonstrates the herd effect for a lock or election. The user selects whether a release notifies only
// the next waiter or all waiters. The panel compares the number of notifications in the two modes.
#pragma once

#include <QWidget>

#include "app/model/recipes/lock_state.h"
#include "app/model/run/view_context.h"

class QToolButton;

namespace qs::ui {
class SegmentedControl;
class WrappedLabel;
}  // namespace qs::ui

namespace qs::tabs {

class NotificationChart;

class HerdPanel : public QWidget {
    Q_OBJECT
public:
    static constexpr int PanelWidth = 340;  ///< Width of the panel, in pixels at font scale 1.
    static constexpr std::uint32_t LargeClientCount = 50;
    static constexpr std::uint32_t SmallClientCount = 4;

    explicit HerdPanel(const model::ViewContext& context, QWidget* parent = nullptr);

    /// Shows the notification counts for `lock`. `recipe` must be Lock or Election.
    void showLock(const model::LockState& lock, command::Recipe recipe);

private:
    void setWatchMode(bool wakesAll);
    void toggleClientCount();
    /// Returns the built-in clients' recipe settings, or null if they are not running the recipe.
    const trace::RecipeChanged* group() const {
        return m_context.run.index.shownState().recipes().recipeConfig(m_recipe);
    }
    command::RunRecipe baseCommand() const;
    void recordNotifications(const model::LockState& lock, bool isHerd);
    void updateTexts();

    const model::ViewContext m_context;
    command::Recipe m_recipe = command::Recipe::Lock;
    bool m_isHerd = false;  ///< True if all waiters watched the holder when the lock was last shown.
    /// The notification count left over from the previous watch mode, which is ignored. Reset to 0 once a new count is
    /// available.
    int m_staleCount = 0;
    ui::WrappedLabel* m_question;
    ui::SegmentedControl* m_modes;
    ui::WrappedLabel* m_note;
    ui::WrappedLabel* m_chartTitle;
    NotificationChart* m_bars;
    ui::WrappedLabel* m_explanation;
    QToolButton* m_clientCountButton;
};

}  // namespace qs::tabs
