// A bar with a part for each page of a lesson. The parts up to the present page are filled.
#pragma once

#include <QWidget>

namespace qs::app {

class StepBar : public QWidget {
public:
    StepBar(int parts, QWidget* parent);
    void setFilled(int parts);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const int m_parts;
    int m_filled = 0;
};

}  // namespace qs::app
