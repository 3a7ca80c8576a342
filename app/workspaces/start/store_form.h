// The form page for a new AP store: the number of servers and how they replicate data.
#pragma once

#include "app/workspaces/start/simulator_fields.h"

namespace qs::app {

class StoreForm : public FormPage {
    Q_OBJECT
public:
    explicit StoreForm(QWidget* parent = nullptr);

    void setValue(const EnsembleOptions& value);
    FormResult read() const;

private:
    QSpinBox* m_servers;
    QSpinBox* m_reads;
    QSpinBox* m_writes;
    QCheckBox* m_handoff;
    QComboBox* m_conflicts;
    DurationBox* m_antiEntropy;
    DurationBox* m_grace;
    SimulatorFields m_simulator;
};

}  // namespace qs::app
