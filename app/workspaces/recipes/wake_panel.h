// The panel beside the picture of a lock or an election: it asks whom a release or the end of a leader wakes, says how
// many clients that are, and compares what has been sent with both answers.
#pragma once

#include <QWidget>

#include "app/model/recipes/lock_state.h"
#include "app/model/run/context.h"

class QToolButton;

namespace qs::app {

class WakeBars;
class WakeChoice;
class WrappedLabel;

class WakePanel : public QWidget {
    Q_OBJECT
public:
    static constexpr int Width = 340;  ///< in pixels, to be scaled
    static constexpr std::uint32_t Many = 50;
    static constexpr std::uint32_t Few = 4;

    explicit WakePanel(const Context& context, QWidget* parent = nullptr);

    /// `recipe`: Lock or Election.
    void showLock(const LockState& lock, command::Recipe recipe);

protected:
    void paintEvent(QPaintEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void choose(bool wakesAll);
    void runMany();
    /// How the program's own clients run the recipe; null: none do.
    const trace::RecipeChanged* group() const { return m_context.run.index.shown().recipes().group(m_recipe); }
    command::RunRecipe change() const;
    void count(const LockState& lock, bool herd);
    void speak();
    void dress();

    const Context m_context;
    command::Recipe m_recipe = command::Recipe::Lock;
    bool m_isHerd = false;  ///< the answer to the question when the lock was last shown
    int m_before = 0;       ///< notifications of a release before that answer was given; 0: they are over
    WrappedLabel* m_question;
    WakeChoice* m_next;
    WakeChoice* m_all;
    WrappedLabel* m_compared;
    WakeBars* m_bars;
    WrappedLabel* m_herd;
    QToolButton* m_many;
};

}  // namespace qs::app
