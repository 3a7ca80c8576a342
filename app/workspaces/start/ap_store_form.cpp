#include "app/workspaces/start/ap_store_form.h"

#include <QCheckBox>
#include <QComboBox>
#include <QSpinBox>
#include <algorithm>

namespace qs::app {

using namespace Qt::StringLiterals;

namespace bounds = simulator::bounds;

ApStoreForm::ApStoreForm(QWidget* parent)
    : FormPage(parent),
      m_servers(addNumberField(Left,
                               {tr("&Nodes"), u"newServers"_s,
                                tr("Every node stores all data, and there is no leader. Scenario option: replicas=")},
                               bounds::VoterCountRange)),
      m_reads(addNumberField(
          Left,
          {tr("&Read quorum"), u"newReads"_s,
           tr("The number of nodes that a read queries. The read returns the newest value found. Scenario option: r=")},
          bounds::VoterCountRange)),
      m_writes(
          addNumberField(Left,
                         {tr("Wr&ite quorum"), u"newWrites"_s,
                          tr("A write is acknowledged once this many nodes have it on disk. If both quorums are 1, "
                             "each node responds independently. Scenario option: w=")},
                         bounds::VoterCountRange)),
      m_handoff(addCheckBox(Left, {tr("&Hinted handoff"), u"newHandoff"_s,
                                   tr("Stores writes for unreachable nodes and replays them when those nodes return. "
                                      "Scenario option: handoff=")})),
      m_conflicts(addComboBox(Right,
                              {tr("C&oncurrent writes"), u"newConflicts"_s,
                               tr("How conflicts between concurrent writes are resolved. Scenario option: conflicts=")},
                              {{tr("last writer wins"), 0}, {tr("keep siblings"), 1}})),
      m_antiEntropy(addDurationField(
          Right,
          {tr("&Anti-entropy interval"), u"newEntropy"_s,
           tr("How often nodes compare their data to repair missed writes. Scenario option: antiEntropy=")},
          bounds::IntervalRange)),
      m_grace(addDurationField(
          Right,
          {tr("Tombstone &grace period"), u"newGrace"_s,
           tr("How long tombstones are kept. A node that is unreachable for longer than this can resurrect deleted "
              "data. If set to 0ms, a tombstone is kept until every node has it. Scenario option: grace=")},
          bounds::TombstoneGracePeriodRange)),
      m_simulator(*this, u"newStore"_s) {
    setOptions({});
}

void ApStoreForm::setOptions(const EnsembleOptions& value) {
    const simulator::SimulatorConfig& simulator = value.simulatorConfig;
    m_servers->setValue(simulator.voterCount);
    m_reads->setValue(simulator.eventualSettings.rules.readQuorum);
    m_writes->setValue(simulator.eventualSettings.rules.writeQuorum);
    m_handoff->setChecked(simulator.eventualSettings.hintedHandoff);
    m_conflicts->setCurrentIndex(simulator.eventualSettings.rules.keepsSiblings ? 1 : 0);
    m_antiEntropy->setValue(simulator.eventualSettings.antiEntropyInterval);
    m_grace->setValue(simulator.eventualSettings.tombstoneGracePeriod);
    m_simulator.setOptions(value);
}

EnsembleFormResult ApStoreForm::readOptions() const {
    EnsembleFormResult out;
    simulator::SimulatorConfig& simulator = out.options.simulatorConfig;
    simulator.protocol = Protocol::Eventual;
    simulator.voterCount = m_servers->value();
    simulator.eventualSettings.rules = {m_reads->value(), m_writes->value(), m_conflicts->currentIndex() == 1};
    simulator.eventualSettings.hintedHandoff = m_handoff->isChecked();
    out.readDuration(*m_antiEntropy, simulator.eventualSettings.antiEntropyInterval);
    out.readDuration(*m_grace, simulator.eventualSettings.tombstoneGracePeriod);
    m_simulator.readOptionsInto(out);
    if (std::max(m_reads->value(), m_writes->value()) > simulator.voterCount)
        out.setError(tr("The read and write quorums cannot exceed the number of nodes."));
    return out;
}

}  // namespace qs::app

#include "moc_ap_store_form.cpp"
