// The form fields for a new Paxos ensemble: the proposers and learners, the timing, and the protocol variant.
#pragma once

#include "app/gui/tabs/start/ensemble_form_result.h"
#include "app/gui/tabs/start/form_page.h"

namespace qs::tabs {

class PaxosFields {
    Q_DECLARE_TR_FUNCTIONS(PaxosFields)
public:
    explicit PaxosFields(FormPage& page);

    void setOptions(const EnsembleOptions& value);
    void readOptionsInto(EnsembleFormResult& out, int acceptors) const;

private:
    using enum FormPage::Group;

    QSpinBox* m_proposers;
    QSpinBox* m_learners;
    QCheckBox* m_combinedRoles;
    QComboBox* m_backoff;
    DurationSpinBox* m_retry;
};

}  // namespace qs::tabs
