#include "app/gui/tabs/start/paxos_fields.h"

#include <QCheckBox>
#include <QComboBox>
#include <QSpinBox>
#include <algorithm>

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace bounds = simulator::bounds;

PaxosFields::PaxosFields(FormPage& page)
    : m_proposers(
          page.addNumberField(NodeGroup,
                              {tr("Pr&oposers"), u"newProposers"_s,
                               tr("Nodes that propose values on behalf of clients. Scenario option: proposers="),
                               &ProtocolTraits::hasRoles},
                              bounds::PaxosRoleCountRange)),
      m_learners(page.addNumberField(
          NodeGroup,
          {tr("Lear&ners"), u"newLearners"_s, tr("Nodes that learn the chosen value. Scenario option: learners="),
           &ProtocolTraits::hasRoles},
          bounds::LearnerCountRange)),
      m_combinedRoles(
          page.addCheckBox(NodeGroup, {tr("Each node plays all &roles"), u"newTogether"_s,
                                  tr("The number of nodes equals the number of acceptors. Scenario option: replicas="),
                                  &ProtocolTraits::hasRoles})),
      m_backoff(page.addComboBox(
          TimingGroup,
          {tr("Bac&koff after rejection"), u"newBackoff"_s,
           tr("Without backoff, two proposers can preempt each other forever (livelock). Scenario option: backoff="),
           &ProtocolTraits::hasRoles},
          {{tr("random"), static_cast<int>(BackoffPolicy::Random)},
           {tr("fixed"), static_cast<int>(BackoffPolicy::Fixed)},
           {tr("none"), static_cast<int>(BackoffPolicy::None)}})),
      m_retry(
          page.addDurationField(TimingGroup,
                                {tr("Retry &timeout"), u"newRetry"_s,
                                 tr("How long to wait for a reply before resending a message. Scenario option: retry="),
                                 &ProtocolTraits::hasRoles},
                                bounds::IntervalRange)) {
    QObject::connect(m_combinedRoles, &QCheckBox::toggled, &page, [this](bool on) {
        m_proposers->setDisabled(on);
        m_learners->setDisabled(on);
    });
}

void PaxosFields::setOptions(const EnsembleOptions& value) {
    const auto& settings = value.simulatorConfig.paxosSettings;
    const PaxosRules& rules = settings.rules;
    m_combinedRoles->setChecked(rules.proposers == rules.acceptors);
    m_proposers->setValue(rules.proposers.size());
    m_learners->setValue(rules.learners.size());
    m_backoff->setCurrentIndex(m_backoff->findData(static_cast<int>(settings.backoff)));
    m_retry->setValue(settings.retryInterval);
}

void PaxosFields::readOptionsInto(EnsembleFormResult& out, int acceptors) const {
    auto& settings = out.options.simulatorConfig.paxosSettings;
    settings.rules = m_combinedRoles->isChecked()
                         ? PaxosRules::withCombinedRoles(acceptors)
                         : PaxosRules::withSeparateRoles(m_proposers->value(), acceptors, m_learners->value());
    settings.backoff = static_cast<BackoffPolicy>(m_backoff->currentData().toInt());
    out.readDuration(*m_retry, settings.retryInterval);
}

}  // namespace qs::tabs
