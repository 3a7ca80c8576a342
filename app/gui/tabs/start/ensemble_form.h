// The form for a new simulated ensemble. It has a field for each setting in EnsembleOptions except
// SimulatorConfig::clockOriginMs, with the same limits as in scenario files. It starts with the protocol and the size.
// The other settings are folded, and only those of the selected protocol appear.
#pragma once

#include "app/gui/tabs/start/ap_store_fields.h"
#include "app/gui/tabs/start/paxos_fields.h"
#include "app/gui/tabs/start/protocol_choices.h"
#include "app/gui/tabs/start/simulator_fields.h"
#include "app/gui/ui/widgets/label.h"
#include "app/gui/ui/widgets/segmented_control.h"

namespace qs::tabs {

class EnsembleForm : public QWidget {
    Q_OBJECT
public:
    /// `footer` appears below the folded settings.
    EnsembleForm(QLayout* footer, QWidget* parent);

    /// Unfolds the settings if any of them differs from its default, so that none applies unseen.
    void setOptions(const EnsembleOptions& value);
    EnsembleFormResult readOptions() const;

signals:
    void changed();

private:
    using enum FormPage::Group;

    Protocol protocol() const { return m_choices.at(m_protocol->currentIndex()).protocol; }
    void showProtocol();
    void readLeaderOptionsInto(EnsembleFormResult& out) const;

    const QList<ProtocolChoice> m_choices = protocolChoices();
    ui::SegmentedControl* m_protocol;
    ui::Label* m_sizeLabel;
    QSpinBox* m_size;
    QCheckBox* m_more;
    FormPage* m_page;
    SimulatorFields m_simulator;
    QSpinBox* m_observers;
    FormPage::OptionalNumberField m_port;
    QCheckBox* m_readOnly;
    QCheckBox* m_preVote;
    QCheckBox* m_checkQuorum;
    DurationSpinBox* m_tick;
    QSpinBox* m_initLimit;
    QSpinBox* m_syncLimit;
    QSpinBox* m_snapCount;
    QSpinBox* m_commitLogCount;
    QLineEdit* m_startCounter;
    QSpinBox* m_firstSequence;
    DurationSpinBox* m_finalizeWait;
    QLineEdit* m_weights;
    QLineEdit* m_groups;
    PaxosFields m_paxos;
    ApStoreFields m_store;
};

}  // namespace qs::tabs
