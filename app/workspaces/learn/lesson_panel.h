// The panel beside a lesson's topology view. It shows the question, choices, task, explanation and navigation buttons.
#pragma once

#include <QWidget>

#include "app/common/lesson_state.h"

class QLabel;
class QScrollArea;
class QToolButton;
class QVBoxLayout;

namespace qs::app {

class ChoiceButton;
class PageButton;
class StepBar;
class TaskCard;
class WrappedLabel;

class LessonPanel : public QWidget {
    Q_OBJECT
public:
    static constexpr int PanelWidth = 424;  ///< Width of the panel, in pixels at font scale 1.

    /// `lesson` must outlive the panel.
    explicit LessonPanel(LessonState& lesson, QWidget* parent = nullptr);

    const QList<ChoiceButton*>& choiceButtons() const { return m_choices; }
    /// The playback state. When paused or viewing history, the panel explains how to continue.
    enum class PlaybackState { Running, Paused, ViewingHistory };
    void setPlaybackState(PlaybackState playbackState);

signals:
    /// Requests that the lesson be replayed up to the start of the given page.
    void backRequested(int page);
    void lessonListRequested();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void createHeader(QVBoxLayout& column);
    void createBody(QVBoxLayout& column);
    void createFooter(QVBoxLayout& column);
    void refresh();
    void loadPage();
    void refreshChoices();
    void refreshText();
    void refreshButtons();
    void collapseToFit();
    void saveProgress();
    void restoreFocus();
    /// Returns the page that the Back button goes to, or 0 if there is none.
    int backPage() const;
    void advance();

    LessonState& m_lesson;
    std::size_t m_loadedPage = 0;  ///< The page whose choices are shown, or 0 before the first page.
    PlaybackState m_playbackState = PlaybackState::Running;
    QToolButton* m_name = nullptr;
    QLabel* m_step = nullptr;
    StepBar* m_bar = nullptr;
    QScrollArea* m_area = nullptr;
    WrappedLabel* m_situation = nullptr;  ///< The introductory sentences of a long question.
    WrappedLabel* m_question = nullptr;
    QVBoxLayout* m_answers = nullptr;
    QList<ChoiceButton*> m_choices;
    TaskCard* m_task = nullptr;
    WrappedLabel* m_verdict = nullptr;
    WrappedLabel* m_explanation = nullptr;
    PageButton* m_back = nullptr;
    PageButton* m_doIt = nullptr;
    PageButton* m_next = nullptr;
};

}  // namespace qs::app
