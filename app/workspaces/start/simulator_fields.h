// The form fields shared by all simulated protocols: seed, delays, and whether to start paused.
#pragma once

#include "app/workspaces/start/form_page.h"
#include "app/workspaces/start/form_result.h"

namespace qs::app {

class SimulatorFields {
    Q_DECLARE_TR_FUNCTIONS(SimulatorFields)
public:
    /// Appends the fields to the page. Their object names start with `prefix`.
    SimulatorFields(FormPage& page, const QString& prefix);

    void setValue(const EnsembleOptions& value);
    void readInto(FormResult& out) const;

private:
    QLineEdit* m_seed;
    QCheckBox* m_paused;
    DurationBox* m_latency;
    DurationBox* m_fsync;
};

}  // namespace qs::app
