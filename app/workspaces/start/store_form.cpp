#include "app/workspaces/start/store_form.h"

#include <QCheckBox>
#include <QComboBox>
#include <QSpinBox>
#include <algorithm>

namespace qs::app {

using namespace Qt::StringLiterals;

namespace bounds = sim::bounds;

StoreForm::StoreForm(QWidget* parent)
    : FormPage(parent),
      m_servers(addNumber(Left, {tr("&Nodes"), u"newServers"_s, tr("Each holds all data, and nobody leads: replicas=")},
                          bounds::Voters)),
      m_reads(addNumber(Left, {tr("Nodes for a &read"), u"newReads"_s, tr("It shows the newest that so many have: r=")},
                        bounds::Voters)),
      m_writes(addNumber(Left,
                         {tr("Nodes for a wr&ite"), u"newWrites"_s,
                          tr("It is answered once so many have it on disk. With 1 and 1, each node answers alone: w=")},
                         bounds::Voters)),
      m_handoff(addCheck(Left, {tr("&Keep writes for nodes that are away"), u"newHandoff"_s,
                                tr("They get them when they are back: handoff=")})),
      m_conflicts(addChoice(Right,
                            {tr("C&oncurrent writes"), u"newConflicts"_s,
                             tr("What becomes of two writes that did not know of each other: conflicts=")},
                            {{tr("the newest stays"), 0}, {tr("all stay"), 1}})),
      m_entropy(addDuration(Right,
                            {tr("&Compare data every"), u"newEntropy"_s,
                             tr("So the nodes find out what one of them has missed: entropy=")},
                            bounds::Period)),
      m_grace(addDuration(Right,
                          {tr("For&get deletions after"), u"newGrace"_s,
                           tr("What a node that was away for longer still has comes back. 0ms: only once every node "
                              "has the deletion: grace=")},
                          bounds::Grace)),
      m_lab(*this, u"newStore"_s) {
    setValue({});
}

void StoreForm::setValue(const NewEnsemble& value) {
    const sim::LabConfig& lab = value.lab;
    m_servers->setValue(lab.voters);
    m_reads->setValue(lab.eventual.rules.reads);
    m_writes->setValue(lab.eventual.rules.writes);
    m_handoff->setChecked(lab.eventual.handoff);
    m_conflicts->setCurrentIndex(lab.eventual.rules.keepsSiblings ? 1 : 0);
    m_entropy->setValue(lab.eventual.entropy);
    m_grace->setValue(lab.eventual.grace);
    m_lab.setValue(value);
}

FilledForm StoreForm::read() const {
    FilledForm out;
    sim::LabConfig& lab = out.value.lab;
    lab.protocol = Protocol::Eventual;
    lab.voters = m_servers->value();
    lab.eventual.rules = {m_reads->value(), m_writes->value(), m_conflicts->currentIndex() == 1};
    lab.eventual.handoff = m_handoff->isChecked();
    out.readDuration(*m_entropy, lab.eventual.entropy);
    out.readDuration(*m_grace, lab.eventual.grace);
    m_lab.readInto(out);
    if (std::max(m_reads->value(), m_writes->value()) > lab.voters)
        out.refuse(tr("A read or a write cannot take more nodes than there are."));
    return out;
}

}  // namespace qs::app

#include "moc_store_form.cpp"
