// A progress bar with one segment for each step of a lesson, or for each lesson of a chapter.
#pragma once

#include <QWidget>

namespace qs::tabs {

class StepBar : public QWidget {
public:
    StepBar(int steps, QWidget* parent);

    void setFilled(int steps);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const int m_steps;
    int m_filled = 0;
};

}  // namespace qs::tabs
