// The column beside the picture of a lesson: question, choices, task and explanation, and the buttons that lead on.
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
    static constexpr int Width = 424;  ///< in pixels, to be scaled

    /// Requires: `lesson` outlives the column.
    explicit LessonPanel(LessonState& lesson, QWidget* parent = nullptr);

    const QList<ChoiceButton*>& choices() const { return m_choices; }
    /// The time that the window shows. The column says what leads on from a pause or the past.
    enum class PlaybackState { Running, Paused, ViewingHistory };
    void setPlaybackState(PlaybackState playbackState);

signals:
    /// The lesson is to be played again up to the begin of this page.
    void backRequested(int page);
    void listRequested();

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
    /// The page that Back leads to; 0: there is none.
    int backPage() const;
    void advance();

    LessonState& m_lesson;
    std::size_t m_loadedPage = 0;  ///< the page whose choices are shown; 0: none yet
    PlaybackState m_playbackState = PlaybackState::Running;
    QToolButton* m_name = nullptr;
    QLabel* m_step = nullptr;
    StepBar* m_bar = nullptr;
    QScrollArea* m_area = nullptr;
    WrappedLabel* m_situation = nullptr;  ///< the sentences before a long question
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
