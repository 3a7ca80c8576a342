// Shows why a recorded test run failed, and which faults it had injected.
#pragma once

#include <QWidget>

#include "app/model/run/view_context.h"

namespace qs::ui {
class WrappedLabel;
}

namespace qs::tabs {

class VerdictBar : public QWidget {
    Q_OBJECT
public:
    explicit VerdictBar(model::Run& run, QWidget* parent = nullptr);

    /// Requires: the run has a verdict.
    void refresh();

signals:
    void exportRequested();
    /// Emitted after the user has moved the cursor to the failure.
    void failureShown();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    model::Run& m_run;
    ui::WrappedLabel* m_message;
    ui::WrappedLabel* m_faults;
};

}  // namespace qs::tabs
