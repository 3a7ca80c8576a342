// Shows why a recorded test run failed, and which faults it had injected.
#pragma once

#include "app/gui/ui/widgets/notice.h"
#include "app/model/run/view_context.h"

namespace qs::tabs {

class VerdictBar : public ui::Notice {
    Q_OBJECT
public:
    explicit VerdictBar(model::Run& run);

    /// Requires: the run has a verdict.
    void refresh();

signals:
    void exportRequested();
    /// Emitted after the user has moved the cursor to the failure.
    void failureShown();

private:
    model::Run& m_run;
};

}  // namespace qs::tabs
