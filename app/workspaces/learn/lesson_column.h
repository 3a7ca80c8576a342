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

class LessonColumn : public QWidget {
    Q_OBJECT
public:
    static constexpr int Width = 424;  ///< in pixels, to be scaled

    /// Requires: `lesson` outlives the column.
    explicit LessonColumn(LessonState& lesson, QWidget* parent = nullptr);

    const QList<ChoiceButton*>& choices() const { return m_choices; }
    /// The time that the window shows. The column says what leads on from a pause or the past.
    enum class Time { Running, Paused, Past };
    void setTime(Time time);

signals:
    /// The lesson is to be played again up to the begin of this page.
    void backRequested(int page);
    void listRequested();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void makeHead(QVBoxLayout& column);
    void makeBody(QVBoxLayout& column);
    void makeFoot(QVBoxLayout& column);
    void refresh();
    void fillPage();
    void refreshChoices();
    void refreshText();
    void refreshButtons();
    void makeRoom();
    void keepProgress();
    void keepKeyboard();
    /// The page that Back leads to; 0: there is none.
    int pageBehind() const;
    void goOn();

    LessonState& m_lesson;
    std::size_t m_filled = 0;  ///< the page whose choices are shown; 0: none yet
    Time m_time = Time::Running;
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
