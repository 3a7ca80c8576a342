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

    void setTask(const QString& title, const QString& status, bool isDone);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    ui::WrappedLabel* m_title;
    ui::WrappedLabel* m_note;
    bool m_done = false;
};

}  // namespace qs::tabs
