// The task of a page: a box that gets its tick by itself, what is to be done, and one line below it.
#pragma once

#include <QWidget>

class QLabel;

namespace qs::app {

class TaskCard : public QWidget {
    Q_OBJECT
public:
    explicit TaskCard(QWidget* parent = nullptr);

    /// Later: the lesson wants a guess first.
    enum class State { Later, Now, Done };

    void setTask(const QString& words);
    void setState(State state);
    bool isDone() const { return m_done; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QLabel* m_title;
    QLabel* m_note;
    bool m_done = false;
};

}  // namespace qs::app
