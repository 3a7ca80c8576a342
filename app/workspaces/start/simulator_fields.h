// The settings that a simulated ensemble has whatever its protocol: seed, delays, and whether it begins in a pause.
#pragma once

#include "app/workspaces/start/form_page.h"
#include "app/workspaces/start/form_result.h"

namespace qs::app {

class SimulatorFields {
    Q_DECLARE_TR_FUNCTIONS(SimulatorFields)
public:
    /// Adds the fields to the page, below the rows that it has. Their object names begin with `prefix`.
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
