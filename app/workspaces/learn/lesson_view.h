// A lesson on the screen: the picture at the left and the column of questions at the right, or the list of lessons in
// their place. The picture shows the nodes or, once clients of the run share a lock, that lock.
#pragma once

#include <QStackedWidget>

#include "app/workspaces/learn/learn.h"

namespace qs::app {

class LessonPanel;
class TaskHint;
class TopologyCanvas;

class LessonView : public QStackedWidget {
    Q_OBJECT
public:
    LessonView(const Context& context, LessonState& lesson, const LearnHooks& hooks);

protected:
    void changeEvent(QEvent* event) override;

private:
    void updatePanel();
    void onLessonChanged();
    void updatePlaybackState();
    void showHint();
    void showLock();
    void showList();

    const Context m_context;
    LessonState& m_lesson;
    const LearnHooks m_hooks;
    TopologyCanvas* m_topologyView;
    TaskHint* m_hint;
    QWidget* m_player;
    LessonPanel* m_panel = nullptr;
    qreal m_fontScale = 0;      ///< fontScale() for which the column was made
    QWidget* m_lock = nullptr;  ///< the lock, in the place of m_topologyView; null: the clients share none
    QWidget* m_list = nullptr;
    LessonPosition::Stage m_stage =
        LessonPosition::Stage::Playing;  ///< stage of the lesson at the last call of onLessonChanged()
};

}  // namespace qs::app
