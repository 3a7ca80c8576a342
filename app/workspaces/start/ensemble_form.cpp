#include "app/workspaces/start/ensemble_form.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QSpinBox>

#include "app/backend/net/port_block.h"
#include "app/model/store/text.h"
#include "app/workspaces/start/ap_store_form.h"
#include "app/workspaces/start/paxos_form.h"
#include "engine/simulation/scenario/ensemble_line.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace bounds = simulator::bounds;

namespace {

template <class T>
void readList(const QLineEdit& field, std::optional<T> (*parse)(std::string_view), T& to, EnsembleFormResult& out) {
    const QString text = field.text().simplified().remove(u' ');
    if (text.isEmpty()) return;
    const auto value = parse(text.toStdString());
    to = value.value_or(T{});
    if (!value)
        out.setError(
            EnsembleForm::tr("%1: enter a value such as %2.").arg(field.accessibleName(), field.placeholderText()));
}

}  // namespace

EnsembleForm::EnsembleForm(QWidget* parent)
    : QTabWidget(parent),
      m_basicPage(new FormPage(this)),
      m_voters(m_basicPage->addNumberField(
          Left,
          {tr("&Voters"), u"newVoters"_s,
           tr("Nodes that vote in elections and acknowledge proposals. Scenario option: replicas=")},
          bounds::VoterCountRange)),
      m_observers(m_basicPage->addNumberField(
          Left,
          {tr("&Observers"), u"newObservers"_s,
           tr("Nodes that replicate the data but do not vote. Scenario option: observers=")},
          bounds::ObserverCountRange)),
      m_port(m_basicPage->addOptionalNumberField(
          Left,
          {tr("External &clients, first port"), u"newExternal"_s, tr("Each node listens on a separate loopback port")},
          {tr("First client port"), u"newPort"_s,
           tr("The client port of node 1. The other nodes use consecutive ports. You can also change this port in "
              "Settings.")},
          {1, MaxPort})),
      m_readOnly(m_basicPage->addCheckBox(Left, {tr("&Read-only mode without a leader"), u"newReadOnly"_s,
                                                 tr("A node without a leader serves reads to clients that allow "
                                                    "read-only mode. Scenario option: readonly=")})),
      m_simulator(*m_basicPage, u"new"_s),
      m_tick(m_basicPage->addDurationField(
          Right,
          {tr("&tickTime"), u"newTick"_s,
           tr("The time unit for initLimit and syncLimit. The leader pings twice per tick. Scenario option: tick=")},
          bounds::TickTimeRange)),
      m_initLimit(
          m_basicPage->addNumberField(Right,
                                      {tr("&initLimit"), u"newInitLimit"_s,
                                       tr("Time allowed for a follower to connect and sync with the leader, and for "
                                          "the leader to establish a quorum. Scenario option: initLimit=")},
                                      bounds::LimitTicksRange, tr(" ticks"))),
      m_syncLimit(m_basicPage->addNumberField(
          Right,
          {tr("s&yncLimit"), u"newSyncLimit"_s,
           tr("Heartbeat timeout between the leader and a follower. Scenario option: syncLimit=")},
          bounds::LimitTicksRange, tr(" ticks"))),
      m_multiPaxos(
          m_basicPage->addCheckBox(Right, {tr("&Multi-Paxos instead of ZAB"), u"newMultiPaxos"_s,
                                           tr("Replicate the same znode tree with one Paxos instance per log slot")})),
      m_advancedPage(new FormPage(this)),
      m_snapCount(m_advancedPage->addNumberField(
          Left,
          {tr("Snapshot every &n transactions"), u"newSnapCount"_s,
           tr("Number of transactions between snapshots on each node. Scenario option: snapCount=")},
          bounds::TxnCountRange)),
      m_commitLogCount(m_advancedPage->addNumberField(
          Left,
          {tr("Proposals &kept for DIFF"), u"newWindow"_s,
           tr("Number of committed proposals that the leader keeps in memory. A follower "
              "that is further behind receives a SNAP. Scenario option: commitLogCount=")},
          bounds::TxnCountRange)),
      m_startCounter(m_advancedPage->addLineEdit(
          Left, {tr("Initi&al zxid counter"), u"newStartCounter"_s,
                 tr("Each epoch's counter starts after this value. Use a value near 4294967295 to test rollover, which "
                    "forces a new epoch. Scenario option: startCounter=")})),
      m_firstSequence(
          m_advancedPage->addNumberField(Left,
                                         {tr("First se&quence number under /"), u"newFirstSequence"_s,
                                          tr("Use a value near 2147483647 to make sequence numbers overflow and "
                                             "become negative. Scenario option: firstSequence=")},
                                         bounds::InitialSequenceNumberRange)),
      m_finalizeWait(m_advancedPage->addDurationField(
          Right,
          {tr("Finalize &wait"), u"newFinalizeWait"_s,
           tr("How long an election waits for a better vote after reaching a quorum. Scenario option: finalizeWait=")},
          bounds::FinalizeWaitRange)),
      m_weights(m_advancedPage->addLineEdit(Right,
                                            {tr("Voter wei&ghts"), u"newWeights"_s,
                                             tr("For example, 1:2,3:0 gives node 1 two votes and node 3 none. Other "
                                                "voters have one vote. Scenario option: weights=")},
                                            u"1:2,3:0"_s)),
      m_groups(m_advancedPage->addLineEdit(Right,
                                           {tr("Voter gro&ups"), u"newGroups"_s,
                                            tr("A hierarchical quorum needs more than half of the weight in a majority "
                                               "of the groups. Scenario option: groups=")},
                                           u"1,2|3,4,5"_s)),
      m_paxos(new PaxosForm(this)),
      m_store(new ApStoreForm(this)) {
    setDocumentMode(false);
    addTab(m_basicPage, tr("ZAB, Multi-Paxos"));
    addTab(m_advancedPage, tr("Advanced"));
    addTab(m_paxos, tr("Paxos"));
    setTabToolTip(indexOf(m_paxos), tr("Single-decree Paxos, which chooses one value"));
    addTab(m_store, tr("AP store"));
    setTabToolTip(indexOf(m_store), tr("An eventually consistent store whose nodes respond independently"));
    for (const FormPage* page :
         {m_basicPage, m_advancedPage, static_cast<FormPage*>(m_paxos), static_cast<FormPage*>(m_store)})
        connect(page, &FormPage::changed, this, &EnsembleForm::changed);
    for (QWidget* zabOnly : std::initializer_list<QWidget*>{m_readOnly, m_startCounter, m_finalizeWait})
        connect(m_multiPaxos, &QCheckBox::toggled, zabOnly, &QWidget::setDisabled);
    connect(this, &QTabWidget::currentChanged, this, &EnsembleForm::changed);
    setOptions({});
    setFocusProxy(m_voters);  // the first field gets the initial focus; Shift+Tab reaches the tab bar
}

void EnsembleForm::setOptions(const EnsembleOptions& value) {
    if (value.simulatorConfig.protocol == Protocol::Paxos) {
        m_paxos->setOptions(value);
        return setCurrentWidget(m_paxos);
    }
    if (value.simulatorConfig.protocol == Protocol::Eventual) {
        m_store->setOptions(value);
        return setCurrentWidget(m_store);
    }
    if (currentWidget() == m_paxos || currentWidget() == m_store) setCurrentIndex(0);
    const simulator::SimulatorConfig& simulator = value.simulatorConfig;
    m_multiPaxos->setChecked(simulator.protocol == Protocol::MultiPaxos);
    m_voters->setValue(simulator.voterCount);
    m_observers->setValue(simulator.observerCount);
    m_port.checkBox->setChecked(value.clientPort != 0);
    if (value.clientPort != 0) m_port.spinBox->setValue(value.clientPort);
    m_readOnly->setChecked(simulator.isReadOnlyModeEnabled);
    m_simulator.setOptions(value);
    m_tick->setValue(simulator.tickTime);
    m_initLimit->setValue(simulator.initLimit);
    m_syncLimit->setValue(simulator.syncLimit);
    m_finalizeWait->setValue(simulator.finalizeWait);
    m_snapCount->setValue(static_cast<int>(simulator.snapCount));
    m_commitLogCount->setValue(static_cast<int>(simulator.commitLogCount));
    m_startCounter->setText(QString::number(simulator.zxidCounterAtEpochStart));
    m_firstSequence->setValue(simulator.initialSequenceNumber);
    m_weights->setText(QString::fromStdString(scenario::formatWeights(simulator.weights)));
    m_groups->setText(QString::fromStdString(scenario::formatGroups(simulator.groups)));
}

quint16 EnsembleForm::clientPort() const {
    return m_port.checkBox->isChecked() ? static_cast<quint16>(m_port.spinBox->value()) : 0;
}

EnsembleFormResult EnsembleForm::readOptions() const {
    if (currentWidget() == m_paxos) return m_paxos->readOptions();
    if (currentWidget() == m_store) {
        EnsembleFormResult out = m_store->readOptions();
        out.options.clientPort = clientPort();
        return out;
    }
    EnsembleFormResult out;
    simulator::SimulatorConfig& simulator = out.options.simulatorConfig;
    simulator.voterCount = m_voters->value();
    simulator.observerCount = m_observers->value();
    m_simulator.readOptionsInto(out);
    const int replicas = simulator.voterCount + simulator.observerCount;
    out.options.clientPort = clientPort();
    if (m_port.checkBox->isChecked() && m_port.spinBox->value() + replicas - 1 > MaxPort)
        out.setError(tr("%1: not enough ports below 65536 for %n node(s).", nullptr, replicas)
                         .arg(m_port.spinBox->accessibleName()));
    out.readDuration(*m_tick, simulator.tickTime);
    simulator.initLimit = m_initLimit->value();
    simulator.syncLimit = m_syncLimit->value();
    simulator.snapCount = static_cast<std::size_t>(m_snapCount->value());
    simulator.commitLogCount = static_cast<std::size_t>(m_commitLogCount->value());
    if (m_multiPaxos->isChecked()) {
        simulator.protocol = Protocol::MultiPaxos;
    } else {
        simulator.isReadOnlyModeEnabled = m_readOnly->isChecked();
        out.readDuration(*m_finalizeWait, simulator.finalizeWait);
        out.readNumber(*m_startCounter, bounds::InitialZxidCounterRange, simulator.zxidCounterAtEpochStart);
    }
    simulator.initialSequenceNumber = m_firstSequence->value();
    readList(*m_weights, scenario::parseWeights, simulator.weights, out);
    readList(*m_groups, scenario::parseGroups, simulator.groups, out);
    const Text membershipError = simulator.membership().validate();
    if (!membershipError.empty()) out.setError(tr("Weights and groups: %1.").arg(translated(membershipError)));
    return out;
}

}  // namespace qs::app

#include "moc_ensemble_form.cpp"
