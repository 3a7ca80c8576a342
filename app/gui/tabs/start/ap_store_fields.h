// The form fields for a new AP store: how its nodes replicate data.
#pragma once

#include "app/gui/tabs/start/ensemble_form_result.h"
#include "app/gui/tabs/start/form_page.h"

namespace qs::tabs {

class ApStoreFields {
    Q_DECLARE_TR_FUNCTIONS(ApStoreFields)
public:
    explicit ApStoreFields(FormPage& page);

    void setOptions(const EnsembleOptions& value);
    /// Requires: `out` already has the number of nodes.
    void readOptionsInto(EnsembleFormResult& out) const;

private:
    using enum FormPage::Group;

    QSpinBox* m_reads;
    QSpinBox* m_writes;
    QCheckBox* m_handoff;
    QComboBox* m_conflicts;
    DurationSpinBox* m_antiEntropy;
    DurationSpinBox* m_grace;
};

}  // namespace qs::tabs
