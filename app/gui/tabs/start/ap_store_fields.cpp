#include "app/gui/tabs/start/ap_store_fields.h"

#include <QCheckBox>
#include <QComboBox>
#include <QSpinBox>
#include <algorithm>

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace bounds = simulator::bounds;

ApStoreFields::ApStoreFields(FormPage& page)
    : m_reads(page.addNumberField(
          NodeGroup,
          {tr("&Read quorum"), u"newReads"_s,
           tr("The number of nodes that a read queries. The read returns the newest value found. Scenario option: r="),
           &ProtocolTraits::isLeaderless},
          bounds::VoterCountRange)),
      m_writes(page.addNumberField(
          NodeGroup,
          {tr("Wr&ite quorum"), u"newWrites"_s,
           tr("A write is acknowledged once this many nodes have it on disk. If both quorums are 1, "
              "each node responds independently. Scenario option: w="),
           &ProtocolTraits::isLeaderless},
          bounds::VoterCountRange)),
      m_handoff(
          page.addCheckBox(ProtocolGroup, {tr("&Hinted handoff"), u"newHandoff"_s,
                                  tr("Stores writes for unreachable nodes and replays them when those nodes return. "
                                     "Scenario option: handoff="),
                                  &ProtocolTraits::isLeaderless})),
      m_conflicts(
          page.addComboBox(ProtocolGroup,
                           {tr("C&oncurrent writes"), u"newConflicts"_s,
                            tr("How conflicts between concurrent writes are resolved. Scenario option: conflicts="),
                            &ProtocolTraits::isLeaderless},
                           {{tr("last writer wins"), 0}, {tr("keep siblings"), 1}})),
      m_antiEntropy(page.addDurationField(
          TimingGroup,
          {tr("&Anti-entropy interval"), u"newEntropy"_s,
           tr("How often nodes compare their data to repair missed writes. Scenario option: antiEntropy="),
           &ProtocolTraits::isLeaderless},
          bounds::IntervalRange)),
      m_grace(page.addDurationField(
          TimingGroup,
          {tr("Tombstone &grace period"), u"newGrace"_s,
           tr("How long tombstones are kept. A node that is unreachable for longer than this can resurrect deleted "
              "data. If set to 0ms, a tombstone is kept until every node has it. Scenario option: grace="),
           &ProtocolTraits::isLeaderless},
          bounds::TombstoneGracePeriodRange)) {}

void ApStoreFields::setOptions(const EnsembleOptions& value) {
    const auto& settings = value.simulatorConfig.eventualSettings;
    m_reads->setValue(settings.rules.readQuorum);
    m_writes->setValue(settings.rules.writeQuorum);
    m_handoff->setChecked(settings.hintedHandoff);
    m_conflicts->setCurrentIndex(settings.rules.keepsSiblings ? 1 : 0);
    m_antiEntropy->setValue(settings.antiEntropyInterval);
    m_grace->setValue(settings.tombstoneGracePeriod);
}

void ApStoreFields::readOptionsInto(EnsembleFormResult& out) const {
    auto& settings = out.options.simulatorConfig.eventualSettings;
    settings.rules = {m_reads->value(), m_writes->value(), m_conflicts->currentIndex() == 1};
    settings.hintedHandoff = m_handoff->isChecked();
    out.readDuration(*m_antiEntropy, settings.antiEntropyInterval);
    out.readDuration(*m_grace, settings.tombstoneGracePeriod);

    if (std::max(m_reads->value(), m_writes->value()) > out.options.simulatorConfig.voterCount)
        out.setError(tr("The read and write quorums cannot exceed the number of nodes."));
}

}  // namespace qs::tabs
