// Shows why a recorded test run failed, and which faults it had injected. It is hidden for any other run.
#pragma once

#include <QWidget>

#include "app/model/run/view_context.h"

namespace qs::app {

class WrappedLabel;

class VerdictBar : public QWidget {
    Q_OBJECT
public:
    explicit VerdictBar(Run& run, QWidget* parent = nullptr);

    void refresh();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    Run& m_run;
    WrappedLabel* m_message;
    WrappedLabel* m_faults;
};

}  // namespace qs::app
