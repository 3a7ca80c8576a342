// The panel beside a lesson or an exercise. It shows the question, choices, task, explanation and navigation buttons.
#pragma once

#include <QWidget>

#include "app/common/lesson_state.h"

class QLabel;
class QScrollArea;
class QToolButton;
class QVBoxLayout;

namespace qs::model {
class TraceIndex;
}

namespace qs::ui {
class PageButton;
class WrappedLabel;
}  // namespace qs::ui

namespace qs::tabs {

class ChoiceButton;
class QuorumDiagram;
class StepBar;
class TaskCard;

class LessonPanel : public QWidget {
    Q_OBJECT
public:
    static constexpr int PanelWidth = 424;  ///< Width of the panel, in pixels at font scale 1.

    /// `lesson` and `index`, the trace of its run, must outlive the panel.
    LessonPanel(LessonState& lesson, const model::TraceIndex& index);

    const QList<ChoiceButton*>& choiceButtons() const { return m_choices; }
    /// The playback state. When paused or viewing history, the panel explains how to continue.
    enum class PlaybackState { Running, Paused, ViewingHistory };
    void setPlaybackState(PlaybackState playbackState);

    /// Offers the lesson with this question after the recap. If the question is empty, the lesson list is offered.
    void setNextLesson(const QString& question);

signals:
    void lessonListRequested();
    void nextLessonRequested();
    void rulesRequested();
    /// Emitted for Page Down while the simulation is still showing the answer.
    void hurryRequested();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void createHeader(QVBoxLayout& column);
    void createBody(QVBoxLayout& column);
    QWidget* createAttemptButtons();
    QWidget* createRecap();
    void createFooter(QVBoxLayout& column);
    void refresh();
    void loadPage();
    void refreshChoices();
    void refreshTask();
    void refreshText();
    void refreshButtons();
    void refreshQuorums();
    void collapseToFit();
    void restoreFocus();
    bool showsTask() const;
    void advance();

    LessonState& m_lesson;
    const model::TraceIndex& m_index;
    QString m_nextLesson;
    std::size_t m_loadedPage = 0;  ///< The page whose choices are shown, or 0 before the first page.
    PlaybackState m_playbackState = PlaybackState::Running;
    QToolButton* m_name = nullptr;
    QLabel* m_step = nullptr;
    StepBar* m_bar = nullptr;
    QScrollArea* m_area = nullptr;
    ui::WrappedLabel* m_situation = nullptr;  ///< The introductory sentences of a long question.
    ui::WrappedLabel* m_question = nullptr;
    QVBoxLayout* m_answers = nullptr;
    QList<ChoiceButton*> m_choices;
    TaskCard* m_task = nullptr;
    QWidget* m_attemptButtons = nullptr;
    QToolButton* m_hint = nullptr;
    QToolButton* m_undo = nullptr;
    QToolButton* m_replay = nullptr;
    ui::WrappedLabel* m_verdict = nullptr;
    ui::WrappedLabel* m_explanation = nullptr;
    QuorumDiagram* m_quorums = nullptr;
    QWidget* m_recap = nullptr;
    QWidget* m_whatIf = nullptr;  ///< Replaces m_navigation in another branch.
    QWidget* m_navigation = nullptr;
    ui::PageButton* m_back = nullptr;
    ui::PageButton* m_doIt = nullptr;
    ui::PageButton* m_next = nullptr;
};

}  // namespace qs::tabs
