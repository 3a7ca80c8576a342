// The form for a new simulated ensemble. It has a field for each setting in EnsembleOptions except the clock's origin
// and the rules, which the Rules panel switches. The limits are those of scenario files. It starts with the protocol
// and the size. The other settings are folded, and only those of the selected protocol appear.
#pragma once

#include "app/gui/tabs/start/form_page.h"
#include "app/gui/tabs/start/protocol_choices.h"
#include "app/gui/ui/widgets/label.h"
#include "app/gui/ui/widgets/segmented_control.h"

namespace qs::tabs {

class EnsembleForm : public QWidget {
    Q_OBJECT
public:
    /// `textRows` fills the last tab of the folded settings.
    EnsembleForm(QLayout* textRows, QWidget* parent);

    /// Unfolds the settings if any of them differs from its default, so that none applies unseen.
    void setOptions(const EnsembleOptions& value);
    EnsembleFormResult readOptions() const;

signals:
    void changed();

private:
    using enum FormPage::Group;

    Protocol protocol() const { return m_choices.at(m_protocol->currentIndex()).protocol; }
    void showProtocol();
    void addNodeFields(simulator::SimulatorConfig& config);
    void addTimingFields(simulator::SimulatorConfig& config);
    void addProtocolFields(simulator::SimulatorConfig& config);
    void addRunFields(EnsembleOptions& options);

    const QList<ProtocolChoice> m_choices = protocolChoices();
    ui::SegmentedControl* m_protocol;
    ui::Label* m_sizeLabel;
    QSpinBox* m_size;
    QCheckBox* m_more;
    FormPage* m_page;

    // The values of the fields that do not correspond to a single setting.
    int m_proposerCount = 0;
    int m_learnerCount = 0;
    bool m_combinesRoles = false;
    bool m_acceptsClients = false;
    int m_port = 0;
};

}  // namespace qs::tabs
