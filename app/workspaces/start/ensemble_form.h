// The form for a new simulated ensemble. It has a field for each setting in EnsembleOptions except
// SimulatorConfig::clockOriginMs, with the same limits as in scenario files. The current tab selects the protocol: ZAB,
// Paxos or the AP store. ZAB has a second tab for advanced settings, and shares both tabs with Multi-Paxos.
#pragma once

#include <QTabWidget>

#include "app/workspaces/start/simulator_fields.h"

namespace qs::app {

class PaxosForm;
class ApStoreForm;

class EnsembleForm : public QTabWidget {
    Q_OBJECT
public:
    explicit EnsembleForm(QWidget* parent = nullptr);

    void setOptions(const EnsembleOptions& value);
    EnsembleFormResult readOptions() const;

signals:
    void changed();

private:
    using enum FormPage::Column;

    quint16 clientPort() const;  ///< 0 if external clients are disabled.

    FormPage* m_basicPage;
    QSpinBox* m_voters;
    QSpinBox* m_observers;
    FormPage::OptionalNumberField m_port;
    QCheckBox* m_readOnly;
    SimulatorFields m_simulator;
    DurationSpinBox* m_tick;
    QSpinBox* m_initLimit;
    QSpinBox* m_syncLimit;
    QCheckBox* m_multiPaxos;
    FormPage* m_advancedPage;
    QSpinBox* m_snapCount;
    QSpinBox* m_commitLogCount;
    QLineEdit* m_startCounter;
    QSpinBox* m_firstSequence;
    DurationSpinBox* m_finalizeWait;
    QLineEdit* m_weights;
    QLineEdit* m_groups;
    PaxosForm* m_paxos;
    ApStoreForm* m_store;
};

}  // namespace qs::app
