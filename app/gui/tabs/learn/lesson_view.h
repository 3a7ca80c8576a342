// Displays either the lesson list or a lesson, with the topology view on the left and the questions on the right. Once
// the run's clients share a lock, the lock view replaces the topology view.
#pragma once

#include <QStackedWidget>

#include "app/gui/tabs/learn/learn.h"

namespace qs::tabs {

class LessonPanel;
class TaskHintOverlay;

class LessonView : public QStackedWidget {
    Q_OBJECT
public:
    LessonView(const model::ViewContext& context, LessonState& lesson, const LearnHooks& hooks);
    void showList();

private:
    void updatePanel();
    void onLessonChanged();
    void updatePlaybackState();
    void showHint();
    void showLock();

    const model::ViewContext m_context;
    LessonState& m_lesson;
    const LearnHooks m_hooks;
    QWidget* m_mainView;
    TaskHintOverlay* m_hint;
    QWidget* m_player;
    LessonPanel* m_panel = nullptr;
    qreal m_fontScale = 0;  ///< The fontScale() for which the panel was created.
    /// The lock view that replaces m_mainView, or null if the clients share no lock.
    QWidget* m_lock = nullptr;
    QWidget* m_list = nullptr;
    /// The lesson's stage at the last call to onLessonChanged().
    LessonPosition::Stage m_stage = LessonPosition::Stage::Playing;
    bool m_isAtExercise = false;  ///< LessonState::isAtExercise() at that call.
};

}  // namespace qs::tabs
