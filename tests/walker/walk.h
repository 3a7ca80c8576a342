// One walk through a new window: a start and some steps, each of which is checked once it has settled.
#pragma once

#include <QSet>

#include "engine/base/rng.h"
#include "tests/walker/action_checker.h"
#include "tests/walker/lockstep.h"

namespace qs::walker {

/// One action. Its text is "click CONTROL" or "press CONTROL", after "quickly" if the next action does not wait.
struct Step {
    QString control;  ///< Control::name.
    Device device = Device::Pointer;
    bool isHurried = false;

    QString text() const;
    static Step parse(QString text);
};

/// What the walks so far have done. The names of the controls have no numbers.
struct Coverage {
    int actionCount = 0;
    QSet<QString> offered;
    QSet<QString> used;
    QSet<QString> excluded;
};

class Walk {
public:
    /// `start` is described in starts.h. Only one walk may exist at a time.
    Walk(const QString& start, Coverage& coverage);
    ~Walk();
    Q_DISABLE_COPY_MOVE(Walk)

    Step randomStep(Rng& rng);
    /// Returns whether the step's control is on offer. Menus and dialogs that hide it are closed.
    bool reach(const Step& step);
    /// Requires: the step is the result of the last randomStep(), or reach() has returned true for it.
    std::optional<Finding> take(const Step& step);
    /// Returns true if the run has grown so long that each further step would be slow.
    bool isExhausted();
    bool showsLesson() { return m_app->window().lesson() != nullptr; }
    /// Returns the time, the caption and the notice.
    QString describeWindow();
    QPixmap picture() { return m_app->window().window()->grab(); }

private:
    void findControls();
    void passFrame();
    /// Lets time pass until the window has shown nothing new for a while.
    void settle();
    void rest();

    const bool m_usesProcesses;
    Coverage& m_coverage;
    Lockstep m_lockstep;
    std::optional<test::LiveWindow> m_app;
    std::optional<ActionChecker> m_checker;
    std::vector<Control> m_controls;
};

}  // namespace qs::walker
