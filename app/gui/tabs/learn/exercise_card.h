// Shows a task with a goal: the goal, the rules that are off, the moves so far, the hints and the outcome. Its buttons
// undo a move, start over, show the solution, and replay the moves with the rules on.
#pragma once

#include <QWidget>

#include "app/common/lesson_state.h"

class QBoxLayout;
class QLabel;
class QToolButton;

namespace qs::model {
class TraceIndex;
}

namespace qs::ui {
class WrappedLabel;
}

namespace qs::tabs {

class ExerciseCard : public QWidget {
    Q_OBJECT
public:
    enum class Placement {
        Header,       ///< Above the Explore tab. The card also shows the explanation, and leads to what follows.
        LessonPanel,  ///< In a narrow column, below the page's question.
    };

    /// `lesson` and `index`, the trace of its run, must outlive the card. The card is hidden while the lesson has no
    /// attempt.
    ExerciseCard(LessonState& lesson, const model::TraceIndex& index, Placement placement, QWidget* parent = nullptr);

    /// Offers the exercise with this title after the last page. If the title is empty, the lesson list is offered.
    void setNextLesson(const QString& title);

signals:
    /// Emitted when the student leaves a page whose goal has been reached.
    void nextRequested();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QBoxLayout* createButtons();
    void applyStyle();
    void refresh();
    void refreshRecap();
    void refreshRules();
    void refreshButtons();
    std::vector<Rule> disabledRules() const;
    bool showsExplanation() const;
    QString statusText() const;
    QString playbackText() const;
    QString outcomeText() const;
    QString missedReplayText() const;
    QString detailsText() const;

    LessonState& m_lesson;
    const model::TraceIndex& m_index;
    const Placement m_placement;
    QString m_nextLesson;
    ui::WrappedLabel* m_goal;
    QLabel* m_rules;
    ui::WrappedLabel* m_status;
    ui::WrappedLabel* m_details;  ///< The latest hint, the explanation, or the outcome of a replay.
    ui::WrappedLabel* m_summary;
    ui::WrappedLabel* m_terms;
    QToolButton* m_hint = nullptr;
    QToolButton* m_undo = nullptr;
    QToolButton* m_solution = nullptr;
    QToolButton* m_replay = nullptr;
    QToolButton* m_next = nullptr;
};

}  // namespace qs::tabs
