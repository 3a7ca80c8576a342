// Shows the task of a lesson page: the instructions, a status line, and a check box that is checked automatically on
// completion.
#pragma once

#include <QWidget>

namespace qs::ui {
class WrappedLabel;
}

namespace qs::tabs {

class TaskCard : public QWidget {
    Q_OBJECT
public:
    explicit TaskCard(QWidget* parent = nullptr);

    /// The state is Upcoming until the student has answered the question.
    enum class State { Upcoming, Active, Done };

    void setTask(const QString& text);
    void setState(State state);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    ui::WrappedLabel* m_title;
    ui::WrappedLabel* m_note;
    bool m_done = false;
};

}  // namespace qs::tabs
