#include "app/workspaces/start/paxos_form.h"

#include <QCheckBox>
#include <QComboBox>
#include <QSpinBox>
#include <algorithm>

namespace qs::app {

using namespace Qt::StringLiterals;

namespace bounds = sim::bounds;

PaxosForm::PaxosForm(QWidget* parent)
    : FormPage(parent),
      m_proposers(addNumber(Left, {tr("Pr&oposers"), u"newProposers"_s, tr("They get values from clients: proposers=")},
                            bounds::Roles)),
      m_acceptors(addNumber(Left, {tr("&Acceptors"), u"newAcceptors"_s, tr("They vote: acceptors=")}, bounds::Roles)),
      m_learners(addNumber(Left, {tr("Lear&ners"), u"newLearners"_s, tr("They find out what is chosen: learners=")},
                           bounds::Learners)),
      m_together(addCheck(Left, {tr("Each node plays all &roles"), u"newTogether"_s,
                                 tr("There are as many nodes as acceptors: replicas=")})),
      m_rules(addChoice(Right, {tr("R&ules"), u"newRules"_s, tr("With a mistake, two values can be chosen: variant=")},
                        {{tr("as they should be"), static_cast<int>(ProtocolVariant::None)},
                         {tr("promises tell nothing"), static_cast<int>(ProtocolVariant::Notes)},
                         {tr("promises are forgotten"), static_cast<int>(ProtocolVariant::Forgetful)},
                         {tr("half is a quorum"), static_cast<int>(ProtocolVariant::Half)}})),
      m_backoff(addChoice(Right,
                          {tr("&Wait after a rejection"), u"newBackoff"_s,
                           tr("Two proposers that never wait may overtake each other for ever: backoff=")},
                          {{tr("a random time"), static_cast<int>(Backoff::Random)},
                           {tr("a fixed time"), static_cast<int>(Backoff::Fixed)},
                           {tr("not at all"), static_cast<int>(Backoff::None)}})),
      m_retry(addDuration(Right,
                          {tr("Ask again af&ter"), u"newRetry"_s,
                           tr("Time without an answer, after which a message is sent once more: retry=")},
                          bounds::Period)),
      m_lab(*this, u"newPaxos"_s) {
    connect(m_together, &QCheckBox::toggled, this, [this](bool on) {
        m_proposers->setDisabled(on);
        m_learners->setDisabled(on);
    });
    setValue({});
}

void PaxosForm::setValue(const NewEnsemble& value) {
    const sim::LabConfig& lab = value.lab;
    const PaxosRules& rules = lab.paxos.rules;
    m_together->setChecked(rules.proposers == rules.acceptors);
    m_proposers->setValue(rules.proposers.size());
    m_acceptors->setValue(rules.acceptors.size());
    m_learners->setValue(rules.learners.size());
    m_rules->setCurrentIndex(std::max(0, m_rules->findData(static_cast<int>(rules.variant))));
    m_backoff->setCurrentIndex(m_backoff->findData(static_cast<int>(lab.paxos.backoff)));
    m_retry->setValue(lab.paxos.retry);
    m_lab.setValue(value);
}

FilledForm PaxosForm::read() const {
    FilledForm out;
    sim::LabConfig& lab = out.value.lab;
    lab.protocol = Protocol::Paxos;
    lab.variant = static_cast<ProtocolVariant>(m_rules->currentData().toInt());
    lab.paxos.rules = m_together->isChecked()
                          ? PaxosRules::together(m_acceptors->value())
                          : PaxosRules::apart(m_proposers->value(), m_acceptors->value(), m_learners->value());
    lab.paxos.rules.variant = lab.variant;
    lab.paxos.backoff = static_cast<Backoff>(m_backoff->currentData().toInt());
    out.value.clientPort = 0;
    out.readDuration(*m_retry, lab.paxos.retry);
    m_lab.readInto(out);
    if (lab.variant == ProtocolVariant::Half && m_acceptors->value() % 2 != 0)
        out.refuse(tr("Half is a quorum: this takes an even number of acceptors."));
    return out;
}

}  // namespace qs::app

#include "moc_paxos_form.cpp"
