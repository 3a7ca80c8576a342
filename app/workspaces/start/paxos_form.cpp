#include "app/workspaces/start/paxos_form.h"

#include <QCheckBox>
#include <QComboBox>
#include <QSpinBox>
#include <algorithm>

namespace qs::app {

using namespace Qt::StringLiterals;

namespace bounds = simulator::bounds;

PaxosForm::PaxosForm(QWidget* parent)
    : FormPage(parent),
      m_proposers(addNumberField(Left,
                                 {tr("Pr&oposers"), u"newProposers"_s,
                                  tr("Nodes that propose values on behalf of clients. Scenario option: proposers=")},
                                 bounds::PaxosRoleCountRange)),
      m_acceptors(addNumberField(
          Left, {tr("&Acceptors"), u"newAcceptors"_s, tr("Nodes that vote on proposals. Scenario option: acceptors=")},
          bounds::PaxosRoleCountRange)),
      m_learners(addNumberField(
          Left,
          {tr("Lear&ners"), u"newLearners"_s, tr("Nodes that learn the chosen value. Scenario option: learners=")},
          bounds::LearnerCountRange)),
      m_combinedRoles(
          addCheckBox(Left, {tr("Each node plays all &roles"), u"newTogether"_s,
                             tr("The number of nodes equals the number of acceptors. Scenario option: replicas=")})),
      m_rules(addComboBox(Right,
                          {tr("R&ules"), u"newRules"_s,
                           tr("A buggy variant can choose two different values. Scenario option: variant=")},
                          {{tr("correct Paxos"), static_cast<int>(ProtocolVariant::None)},
                           {tr("ignore accepted values"), static_cast<int>(ProtocolVariant::IgnoreAccepted)},
                           {tr("lose promises in a crash"), static_cast<int>(ProtocolVariant::VolatilePromises)},
                           {tr("half is a quorum"), static_cast<int>(ProtocolVariant::HalfQuorum)}})),
      m_backoff(addComboBox(
          Right,
          {tr("Bac&koff after rejection"), u"newBackoff"_s,
           tr("Without backoff, two proposers can preempt each other forever (livelock). Scenario option: backoff=")},
          {{tr("random"), static_cast<int>(BackoffPolicy::Random)},
           {tr("fixed"), static_cast<int>(BackoffPolicy::Fixed)},
           {tr("none"), static_cast<int>(BackoffPolicy::None)}})),
      m_retry(addDurationField(Right,
                               {tr("Retry &timeout"), u"newRetry"_s,
                                tr("How long to wait for a reply before resending a message. Scenario option: retry=")},
                               bounds::IntervalRange)),
      m_simulator(*this, u"newPaxos"_s) {
    connect(m_combinedRoles, &QCheckBox::toggled, this, [this](bool on) {
        m_proposers->setDisabled(on);
        m_learners->setDisabled(on);
    });
    setOptions({});
}

void PaxosForm::setOptions(const EnsembleOptions& value) {
    const simulator::SimulatorConfig& simulator = value.simulatorConfig;
    const PaxosRules& rules = simulator.paxosSettings.rules;
    m_combinedRoles->setChecked(rules.proposers == rules.acceptors);
    m_proposers->setValue(rules.proposers.size());
    m_acceptors->setValue(rules.acceptors.size());
    m_learners->setValue(rules.learners.size());
    m_rules->setCurrentIndex(std::max(0, m_rules->findData(static_cast<int>(rules.variant))));
    m_backoff->setCurrentIndex(m_backoff->findData(static_cast<int>(simulator.paxosSettings.backoff)));
    m_retry->setValue(simulator.paxosSettings.retryInterval);
    m_simulator.setOptions(value);
}

EnsembleFormResult PaxosForm::readOptions() const {
    EnsembleFormResult out;
    simulator::SimulatorConfig& simulator = out.options.simulatorConfig;
    simulator.protocol = Protocol::Paxos;
    simulator.variant = static_cast<ProtocolVariant>(m_rules->currentData().toInt());
    simulator.paxosSettings.rules =
        m_combinedRoles->isChecked()
            ? PaxosRules::withCombinedRoles(m_acceptors->value())
            : PaxosRules::withSeparateRoles(m_proposers->value(), m_acceptors->value(), m_learners->value());
    simulator.paxosSettings.rules.variant = simulator.variant;
    simulator.paxosSettings.backoff = static_cast<BackoffPolicy>(m_backoff->currentData().toInt());
    out.options.clientPort = 0;
    out.readDuration(*m_retry, simulator.paxosSettings.retryInterval);
    m_simulator.readOptionsInto(out);
    if (simulator.variant == ProtocolVariant::HalfQuorum && m_acceptors->value() % 2 != 0)
        out.setError(tr("The \"half is a quorum\" variant requires an even number of acceptors."));
    return out;
}

}  // namespace qs::app

#include "moc_paxos_form.cpp"
