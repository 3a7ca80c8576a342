// The panel beside the picture of a lock or an election: it asks whom a release or the end of a leader wakes, says how
// many clients that are, and compares what has been sent with both answers.
#pragma once

#include <QWidget>

#include "app/model/recipes/lock_state.h"
#include "app/model/run/context.h"

class QToolButton;

namespace qs::app {

class NotificationChart;
class WatchModeButton;
class WrappedLabel;

class HerdPanel : public QWidget {
    Q_OBJECT
public:
    static constexpr int Width = 340;  ///< in pixels, to be scaled
    static constexpr std::uint32_t ManyClients = 50;
    static constexpr std::uint32_t FewClients = 4;

    explicit HerdPanel(const Context& context, QWidget* parent = nullptr);

    /// `recipe`: Lock or Election.
    void showLock(const LockState& lock, command::Recipe recipe);

protected:
    void paintEvent(QPaintEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void setWatchMode(bool wakesAll);
    void toggleClientCount();
    /// How the program's own clients run the recipe; null: none do.
    const trace::RecipeChanged* group() const { return m_context.run.index.shown().recipes().group(m_recipe); }
    command::RunRecipe baseCommand() const;
    void recordNotifications(const LockState& lock, bool herd);
    void updateTexts();
    void applyStyle();

    const Context m_context;
    command::Recipe m_recipe = command::Recipe::Lock;
    bool m_isHerd = false;  ///< the answer to the question when the lock was last shown
    int m_staleCount = 0;   ///< notifications of a release before that answer was given; 0: they are over
    WrappedLabel* m_question;
    WatchModeButton* m_next;
    WatchModeButton* m_all;
    WrappedLabel* m_chartTitle;
    NotificationChart* m_bars;
    WrappedLabel* m_explanation;
    QToolButton* m_many;
};

}  // namespace qs::app
