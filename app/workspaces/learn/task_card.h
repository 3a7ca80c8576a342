// The task of a page: a box that gets its tick by itself, what is to be done, and one line below it.
#pragma once

#include <QWidget>

namespace qs::app {

class WrappedLabel;

class TaskCard : public QWidget {
    Q_OBJECT
public:
    explicit TaskCard(QWidget* parent = nullptr);

    /// Later: the lesson wants a guess first.
    enum class State { Later, Now, Done };

    void setTask(const QString& text);
    void setState(State state);
    bool isDone() const { return m_done; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    WrappedLabel* m_title;
    WrappedLabel* m_note;
    bool m_done = false;
};

}  // namespace qs::app
