// The form page for a new AP store: the number of servers and how they replicate data.
#pragma once

#include "app/workspaces/start/simulator_fields.h"

namespace qs::app {

class ApStoreForm : public FormPage {
    Q_OBJECT
public:
    explicit ApStoreForm(QWidget* parent = nullptr);

    void setOptions(const EnsembleOptions& value);
    EnsembleFormResult readOptions() const;

private:
    QSpinBox* m_servers;
    QSpinBox* m_reads;
    QSpinBox* m_writes;
    QCheckBox* m_handoff;
    QComboBox* m_conflicts;
    DurationSpinBox* m_antiEntropy;
    DurationSpinBox* m_grace;
    SimulatorFields m_simulator;
};

}  // namespace qs::app
