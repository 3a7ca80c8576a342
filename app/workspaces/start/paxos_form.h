// The form page for a new Paxos ensemble: the number of nodes in each role, the timing, and the protocol variant.
#pragma once

#include "app/workspaces/start/simulator_fields.h"

namespace qs::app {

class PaxosForm : public FormPage {
    Q_OBJECT
public:
    explicit PaxosForm(QWidget* parent = nullptr);

    void setOptions(const EnsembleOptions& value);
    EnsembleFormResult readOptions() const;

private:
    QSpinBox* m_proposers;
    QSpinBox* m_acceptors;
    QSpinBox* m_learners;
    QCheckBox* m_combinedRoles;
    QComboBox* m_rules;
    QComboBox* m_backoff;
    DurationSpinBox* m_retry;
    SimulatorFields m_simulator;
};

}  // namespace qs::app
