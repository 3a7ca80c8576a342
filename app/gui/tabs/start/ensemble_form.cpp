#include "app/gui/tabs/start/ensemble_form.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>

#include "app/common/clients.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/ui/widgets/builders.h"
#include "engine/base/platform/platform.h"
#include "engine/simulation/scenario/ensemble_line.h"

namespace qs::tabs {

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

bool hasOptionalPreVote(const ProtocolTraits& traits) {
    return hasBasicVariant(parseProtocol(traits.keyword).value());
}

/// Returns true if a setting other than the protocol, the size and the port number differs from its default.
bool hasCustomSettings(const EnsembleOptions& options) {
    const simulator::SimulatorConfig& config = options.simulatorConfig;
    simulator::SimulatorConfig plain;
    plain.protocol = config.protocol;
    plain.voterCount = config.voterCount;
    PaxosRules& roles = plain.paxosSettings.rules;
    roles = PaxosRules::withSeparateRoles(roles.proposers.size(), config.paxosSettings.rules.acceptors.size(),
                                          roles.learners.size());

    return options.startsPaused || options.clientPort == 0 ||
           scenarioEnsembleLine(options) != scenarioEnsembleLine({plain});
}

QString ensembleSizeLabel(const ProtocolTraits& traits) {
    if (traits.hasRoles) return EnsembleForm::tr("&Acceptors");
    return traits.hasLeader ? EnsembleForm::tr("&Voters") : EnsembleForm::tr("&Nodes");
}

ProtocolVariant variantWith(bool hasPreVote, bool hasCheckQuorum) {
    ProtocolVariant out;
    out.setOff(Rule::RaftPreVote, !hasPreVote);
    out.setOff(Rule::RaftCheckQuorum, !hasCheckQuorum);
    return out;
}

}  // namespace

EnsembleForm::EnsembleForm(QLayout* footer, QWidget* parent)
    : QWidget(parent),
      m_protocol(new ui::SegmentedControl(this)),
      m_sizeLabel(new ui::Label(this)),
      m_size(ui::named(new QSpinBox(this), u"newVoters"_s)),
      m_more(ui::named(new QCheckBox(tr("Show &more settings")), u"newMore"_s)),
      m_page(new FormPage(this)),
      m_simulator(*m_page),
      m_observers(
          m_page->addNumberField(NodeGroup,
                                 {tr("&Observers"), u"newObservers"_s,
                                  tr("Nodes that replicate the data but do not vote. Scenario option: observers="),
                                  &ProtocolTraits::hasLeader},
                                 bounds::ObserverCountRange)),
      m_port(m_page->addOptionalNumberField(
          RunGroup,
          {tr("External &clients, first port"), u"newExternal"_s, tr("Each node listens on a separate loopback port"),
           [](const ProtocolTraits& traits) { return traits.hasZnodes && platform::HasLocalClusters; }},
          {tr("First client port"), u"newPort"_s,
           tr("The client port of node 1. The other nodes use consecutive ports. You can also change this port in "
              "Settings.")},
          {1, MaxPort})),
      m_readOnly(m_page->addCheckBox(ProtocolGroup, {tr("&Read-only mode without a leader"), u"newReadOnly"_s,
                                            tr("A node without a leader serves reads to clients that allow "
                                               "read-only mode. Scenario option: readonly="),
                                            &ProtocolTraits::hasReadOnlyMode})),
      m_preVote(m_page->addCheckBox(
          ProtocolGroup, {tr("Pr&eVote"), u"newPreVote"_s,
                  tr("A node starts a term only if a majority would vote for it. Scenario option: without="),
                  hasOptionalPreVote})),
      m_checkQuorum(m_page->addCheckBox(ProtocolGroup, {tr("C&heckQuorum"), u"newCheckQuorum"_s,
                                                tr("A leader steps down without a quorum, and a node that hears its "
                                                   "leader does not vote. Scenario option: without="),
                                                hasOptionalPreVote})),
      m_tick(m_page->addDurationField(
          TimingGroup,
          {tr("&tickTime"), u"newTick"_s, tr("The time unit for initLimit and syncLimit. Scenario option: tick="),
           &ProtocolTraits::hasLeader},
          bounds::TickTimeRange)),
      m_initLimit(m_page->addNumberField(TimingGroup,
                                         {tr("&initLimit"), u"newInitLimit"_s,
                                          tr("Time allowed for a follower to connect and sync with the leader, and for "
                                             "the leader to establish a quorum. Scenario option: initLimit="),
                                          &ProtocolTraits::hasLeader},
                                         bounds::LimitTicksRange, tr(" ticks"))),
      m_syncLimit(m_page->addNumberField(
          TimingGroup,
          {tr("s&yncLimit"), u"newSyncLimit"_s,
           tr("Heartbeat timeout between the leader and a follower. Scenario option: syncLimit="),
           &ProtocolTraits::hasLeader},
          bounds::LimitTicksRange, tr(" ticks"))),
      m_snapCount(m_page->addNumberField(
          ProtocolGroup,
          {tr("Snapshot every &n transactions"), u"newSnapCount"_s,
           tr("Number of transactions between snapshots on each node. Scenario option: snapCount="),
           &ProtocolTraits::hasLeader},
          bounds::TxnCountRange)),
      m_commitLogCount(
          m_page->addNumberField(ProtocolGroup,
                                 {tr("Log entries &kept"), u"newWindow"_s,
                                  tr("Number of committed log entries that the leader keeps in memory. A follower "
                                     "that is further behind receives a snapshot. Scenario option: commitLogCount="),
                                  &ProtocolTraits::hasLeader},
                                 bounds::TxnCountRange)),
      m_startCounter(m_page->addLineEdit(
          ProtocolGroup,
          {tr("Initi&al zxid counter"), u"newStartCounter"_s,
           tr("Each epoch's counter starts after this value. Use a value near 4294967295 to test rollover, which "
              "forces a new epoch. Scenario option: startCounter="),
           &ProtocolTraits::hasZooKeeperFormats})),
      m_firstSequence(m_page->addNumberField(ProtocolGroup,
                                             {tr("First se&quence number under /"), u"newFirstSequence"_s,
                                              tr("Use a value near 2147483647 to make sequence numbers overflow and "
                                                 "become negative. Scenario option: firstSequence="),
                                              &ProtocolTraits::hasLeader},
                                             bounds::InitialSequenceNumberRange)),
      m_finalizeWait(m_page->addDurationField(
          TimingGroup,
          {tr("Finalize &wait"), u"newFinalizeWait"_s,
           tr("How long an election waits for a better vote after reaching a quorum. Scenario option: finalizeWait="),
           &ProtocolTraits::hasZooKeeperFormats},
          bounds::FinalizeWaitRange)),
      m_weights(m_page->addLineEdit(NodeGroup,
                                    {tr("Voter wei&ghts"), u"newWeights"_s,
                                     tr("For example, 1:2,3:0 gives node 1 two votes and node 3 none. Other "
                                        "voters have one vote. Scenario option: weights="),
                                     &ProtocolTraits::hasLeader},
                                    u"1:2,3:0"_s)),
      m_groups(m_page->addLineEdit(NodeGroup,
                                   {tr("Voter gro&ups"), u"newGroups"_s,
                                    tr("A hierarchical quorum needs more than half of the weight in a majority "
                                       "of the groups. Scenario option: groups="),
                                    &ProtocolTraits::hasLeader},
                                   u"1,2|3,4,5"_s)),
      m_paxos(*m_page),
      m_store(*m_page) {
    for (const ProtocolChoice& each : m_choices)
        m_protocol->addSegment(u"newProtocol-"_s + toQString(each.protocol), each.name, each.summary);

    m_sizeLabel->setBuddy(m_size);
    m_sizeLabel->setMinimumWidth(5 * fontMetrics().height());  // The fields must not move when the label changes.

    auto* basics = new QFormLayout;
    basics->addRow(tr("Protocol"), m_protocol);
    basics->addRow(m_sizeLabel, ui::hbox({m_size, ui::Stretch{1}, m_more}));

    auto* details = new QWidget(this);
    ui::vbox(details, ui::NoMargins, {m_page, footer});
    details->hide();
    ui::vbox(this, ui::NoMargins, {basics, details});

    connect(m_more, &QCheckBox::toggled, details, &QWidget::setVisible);
    connect(m_protocol, &ui::SegmentedControl::activated, this, &EnsembleForm::showProtocol);
    connect(m_size, &QSpinBox::valueChanged, this, &EnsembleForm::changed);
    connect(m_page, &FormPage::changed, this, &EnsembleForm::changed);

    setOptions({});
    setTabOrder(m_protocol->findChildren<QPushButton*>().last(), m_size);
    setTabOrder(m_size, m_more);
    setFocusProxy(m_size);
}

void EnsembleForm::showProtocol() {
    const ProtocolTraits& traits = traitsOf(protocol());
    m_sizeLabel->setText(ensembleSizeLabel(traits));
    m_size->setAccessibleName(m_sizeLabel->text().remove(u'&'));

    const auto range = traits.hasRoles ? bounds::PaxosRoleCountRange : bounds::VoterCountRange;
    m_size->setRange(range.min, range.max);

    m_page->showFieldsOf(traits);
    emit changed();
}

void EnsembleForm::setOptions(const EnsembleOptions& value) {
    const simulator::SimulatorConfig& simulator = value.simulatorConfig;
    const auto choice = std::ranges::find(m_choices, simulator.protocol, &ProtocolChoice::protocol);
    m_protocol->setCurrentIndex(static_cast<int>(choice - m_choices.begin()));
    showProtocol();

    m_size->setValue(traitsOf(protocol()).hasRoles ? simulator.paxosSettings.rules.acceptors.size()
                                                   : simulator.voterCount);
    if (hasCustomSettings(value)) m_more->setChecked(true);

    m_paxos.setOptions(value);
    m_store.setOptions(value);

    m_observers->setValue(simulator.observerCount);
    m_port.checkBox->setChecked(value.clientPort != 0);
    if (value.clientPort != 0) m_port.spinBox->setValue(value.clientPort);
    m_readOnly->setChecked(simulator.isReadOnlyModeEnabled);
    m_preVote->setChecked(!simulator.variant.isOff(Rule::RaftPreVote));
    m_checkQuorum->setChecked(!simulator.variant.isOff(Rule::RaftCheckQuorum));

    m_simulator.setOptions(value);
    m_tick->setValue(simulator.tickTime);
    m_initLimit->setValue(simulator.initLimit);
    m_syncLimit->setValue(simulator.syncLimit);
    m_finalizeWait->setValue(simulator.finalizeWait);

    m_snapCount->setValue(static_cast<int>(simulator.snapCount));
    m_commitLogCount->setValue(static_cast<int>(simulator.commitLogCount));
    m_startCounter->setText(QString::number(simulator.zxidCounterAtEpochStart));
    m_firstSequence->setValue(simulator.initialSequenceNumber);

    m_weights->setText(toQString(scenario::formatWeights(simulator.weights)));
    m_groups->setText(toQString(scenario::formatGroups(simulator.groups)));
}

EnsembleFormResult EnsembleForm::readOptions() const {
    EnsembleFormResult out;
    simulator::SimulatorConfig& simulator = out.options.simulatorConfig;
    simulator.protocol = protocol();
    const ProtocolTraits& traits = traitsOf(protocol());

    m_simulator.readOptionsInto(out);
    if (traits.hasRoles) {
        m_paxos.readOptionsInto(out, m_size->value());
    } else {
        simulator.voterCount = m_size->value();
    }
    if (traits.hasLeader) readLeaderOptionsInto(out);
    if (traits.isLeaderless()) m_store.readOptionsInto(out);

    const int replicas = simulator.voterCount + simulator.observerCount;
    const bool acceptsClients = traits.hasZnodes && m_port.checkBox->isChecked();
    out.options.clientPort = acceptsClients ? static_cast<quint16>(m_port.spinBox->value()) : 0;
    if (out.options.clientPort + replicas - 1 > MaxPort)
        out.setError(tr("%1: not enough ports below 65536 for %n node(s).", nullptr, replicas)
                         .arg(m_port.spinBox->accessibleName()));
    return out;
}

void EnsembleForm::readLeaderOptionsInto(EnsembleFormResult& out) const {
    simulator::SimulatorConfig& simulator = out.options.simulatorConfig;
    const ProtocolTraits& traits = traitsOf(protocol());
    if (hasOptionalPreVote(traits)) simulator.variant = variantWith(m_preVote->isChecked(), m_checkQuorum->isChecked());

    simulator.observerCount = m_observers->value();
    out.readDuration(*m_tick, simulator.tickTime);
    simulator.initLimit = m_initLimit->value();
    simulator.syncLimit = m_syncLimit->value();
    simulator.snapCount = static_cast<std::size_t>(m_snapCount->value());
    simulator.commitLogCount = static_cast<std::size_t>(m_commitLogCount->value());

    simulator.isReadOnlyModeEnabled = traits.hasReadOnlyMode && m_readOnly->isChecked();
    if (traits.hasZooKeeperFormats) {
        out.readDuration(*m_finalizeWait, simulator.finalizeWait);
        out.readNumber(*m_startCounter, bounds::InitialZxidCounterRange, simulator.zxidCounterAtEpochStart);
    }
    simulator.initialSequenceNumber = m_firstSequence->value();

    readList(*m_weights, scenario::parseWeights, simulator.weights, out);
    readList(*m_groups, scenario::parseGroups, simulator.groups, out);

    const Text membershipError = simulator.membership().validate();
    if (!membershipError.empty()) out.setError(tr("Weights and groups: %1.").arg(translated(membershipError)));
}

}  // namespace qs::tabs

#include "moc_ensemble_form.cpp"
