// The form fields shared by all simulated protocols: seed, delays, and whether to start paused.
#pragma once

#include "app/gui/tabs/start/ensemble_form_result.h"
#include "app/gui/tabs/start/form_page.h"

namespace qs::tabs {

class SimulatorFields {
    Q_DECLARE_TR_FUNCTIONS(SimulatorFields)
public:
    /// Appends the fields to the page.
    explicit SimulatorFields(FormPage& page);

    void setOptions(const EnsembleOptions& value);
    void readOptionsInto(EnsembleFormResult& out) const;

private:
    QLineEdit* m_seed;
    QCheckBox* m_paused;
    DurationSpinBox* m_latency;
    DurationSpinBox* m_fsync;
};

}  // namespace qs::tabs
