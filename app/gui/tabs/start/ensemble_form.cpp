#include "app/gui/tabs/start/ensemble_form.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QPushButton>
#include <QRandomGenerator>
#include <QToolButton>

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

}  // namespace

EnsembleForm::EnsembleForm(QLayout* textRows, QWidget* parent)
    : QWidget(parent),
      m_protocol(new ui::SegmentedControl(this)),
      m_sizeLabel(new ui::Label(this)),
      m_size(ui::named(new QSpinBox(this), u"newVoters"_s)),
      m_more(ui::named(new QCheckBox(tr("Show &more settings")), u"newMore"_s)),
      m_page(new FormPage(this)) {
    addNodeFields(m_page->draft().simulatorConfig);
    addTimingFields(m_page->draft().simulatorConfig);
    addProtocolFields(m_page->draft().simulatorConfig);
    addRunFields(m_page->draft());

    for (const ProtocolChoice& each : m_choices)
        m_protocol->addSegment(u"newProtocol-"_s + toQString(each.protocol), each.name, each.summary);

    m_sizeLabel->setBuddy(m_size);
    m_sizeLabel->setMinimumWidth(5 * fontMetrics().height());  // The fields must not move when the label changes.

    auto* basics = new QFormLayout;
    basics->setSpacing(6);
    basics->addRow(tr("Protocol"), m_protocol);
    basics->addRow(m_sizeLabel, ui::hbox({m_size, ui::Stretch{1}, m_more}));

    auto* texts = new QWidget;
    ui::vbox(texts, {0, 10, 0, 0}, {textRows, ui::Stretch{1}});
    m_page->addTab(texts, tr("As text"));
    m_page->hide();
    ui::vbox(this, ui::NoMargins, {basics, m_page})->setSpacing(0);

    connect(m_more, &QCheckBox::toggled, m_page, &QWidget::setVisible);
    connect(m_protocol, &ui::SegmentedControl::activated, this, &EnsembleForm::showProtocol);
    connect(m_size, &QSpinBox::valueChanged, this, &EnsembleForm::changed);
    connect(m_page, &FormPage::changed, this, &EnsembleForm::changed);

    setOptions({});
    setTabOrder(m_protocol->findChildren<QPushButton*>().last(), m_size);
    setTabOrder(m_size, m_more);
    setFocusProxy(m_size);
}

void EnsembleForm::addNodeFields(simulator::SimulatorConfig& config) {
    m_page->addNumberField(
        NodeGroup,
        {tr("&Observers"), u"newObservers"_s,
         tr("Nodes that replicate the data but do not vote. Scenario option: observers="), &ProtocolTraits::hasLeader},
        bounds::ObserverCountRange, config.observerCount);
    m_page->addListField(NodeGroup,
                         {tr("Voter wei&ghts"), u"newWeights"_s,
                          tr("For example, 1:2,3:0 gives node 1 two votes and node 3 none. Other voters have one vote. "
                             "Scenario option: weights="),
                          &ProtocolTraits::hasLeader},
                         u"1:2,3:0"_s, scenario::parseWeights, scenario::formatWeights, config.weights);
    m_page->addListField(NodeGroup,
                         {tr("Voter gro&ups"), u"newGroups"_s,
                          tr("A hierarchical quorum needs more than half of the weight in a majority of the groups. "
                             "Scenario option: groups="),
                          &ProtocolTraits::hasLeader},
                         u"1,2|3,4,5"_s, scenario::parseGroups, scenario::formatGroups, config.groups);

    QSpinBox* proposers = m_page->addNumberField(
        NodeGroup,
        {tr("Pr&oposers"), u"newProposers"_s,
         tr("Nodes that propose values on behalf of clients. Scenario option: proposers="), &ProtocolTraits::hasRoles},
        bounds::PaxosRoleCountRange, m_proposerCount);
    QSpinBox* learners = m_page->addNumberField(
        NodeGroup,
        {tr("Lear&ners"), u"newLearners"_s, tr("Nodes that learn the chosen value. Scenario option: learners="),
         &ProtocolTraits::hasRoles},
        bounds::LearnerCountRange, m_learnerCount);
    const QCheckBox* together =
        m_page->addCheckBox(NodeGroup,
                            {tr("Each node plays all &roles"), u"newTogether"_s,
                             tr("The number of nodes equals the number of acceptors. Scenario option: replicas="),
                             &ProtocolTraits::hasRoles},
                            m_combinesRoles);
    for (QSpinBox* count : {proposers, learners})
        connect(together, &QCheckBox::toggled, count, &QWidget::setDisabled);

    m_page->addNumberField(
        NodeGroup,
        {tr("&Read quorum"), u"newReads"_s,
         tr("The number of nodes that a read queries. The read returns the newest value found. Scenario option: r="),
         &ProtocolTraits::isLeaderless},
        bounds::VoterCountRange, config.eventualSettings.rules.readQuorum);
    m_page->addNumberField(NodeGroup,
                           {tr("Wr&ite quorum"), u"newWrites"_s,
                            tr("A write is acknowledged once this many nodes have it on disk. If both quorums are 1, "
                               "each node responds independently. Scenario option: w="),
                            &ProtocolTraits::isLeaderless},
                           bounds::VoterCountRange, config.eventualSettings.rules.writeQuorum);
}

void EnsembleForm::addTimingFields(simulator::SimulatorConfig& config) {
    m_page->addDurationField(
        TimingGroup,
        {tr("&Link delay"), u"newLatency"_s,
         tr("One-way message delay. Each message takes 80% to 120% of this value. Scenario option: latency=")},
        bounds::DurationRange, config.latency);
    m_page->addDurationField(
        TimingGroup,
        {tr("&fsync"), u"newFsync"_s,
         tr("Duration of a durable write. Each fsync takes 80% to 120% of this value. Scenario option: fsync=")},
        bounds::DurationRange, config.fsyncTime);

    m_page->addDurationField(
        TimingGroup,
        {tr("&tickTime"), u"newTick"_s, tr("The time unit for initLimit and syncLimit. Scenario option: tick="),
         &ProtocolTraits::hasLeader},
        bounds::TickTimeRange, config.tickTime);
    m_page
        ->addNumberField(TimingGroup,
                         {tr("&initLimit"), u"newInitLimit"_s,
                          tr("Time allowed for a follower to connect and sync with the leader, and for the leader to "
                             "establish a quorum. Scenario option: initLimit="),
                          &ProtocolTraits::hasLeader},
                         bounds::LimitTicksRange, config.initLimit)
        ->setSuffix(tr(" ticks"));
    m_page
        ->addNumberField(TimingGroup,
                         {tr("s&yncLimit"), u"newSyncLimit"_s,
                          tr("Heartbeat timeout between the leader and a follower. Scenario option: syncLimit="),
                          &ProtocolTraits::hasLeader},
                         bounds::LimitTicksRange, config.syncLimit)
        ->setSuffix(tr(" ticks"));
    m_page->addDurationField(
        TimingGroup,
        {tr("Finalize &wait"), u"newFinalizeWait"_s,
         tr("How long an election waits for a better vote after reaching a quorum. Scenario option: finalizeWait="),
         &ProtocolTraits::hasZooKeeperFormats},
        bounds::FinalizeWaitRange, config.finalizeWait);

    m_page->addComboBox(
        TimingGroup,
        {tr("Bac&koff after rejection"), u"newBackoff"_s,
         tr("Without backoff, two proposers can preempt each other forever (livelock). Scenario option: backoff="),
         &ProtocolTraits::hasRoles},
        {{tr("random"), BackoffPolicy::Random}, {tr("fixed"), BackoffPolicy::Fixed}, {tr("none"), BackoffPolicy::None}},
        config.paxosSettings.backoff);
    m_page->addDurationField(TimingGroup,
                             {tr("Retry &timeout"), u"newRetry"_s,
                              tr("How long to wait for a reply before resending a message. Scenario option: retry="),
                              &ProtocolTraits::hasRoles},
                             bounds::IntervalRange, config.paxosSettings.retryInterval);

    m_page->addDurationField(
        TimingGroup,
        {tr("&Anti-entropy interval"), u"newEntropy"_s,
         tr("How often nodes compare their data to repair missed writes. Scenario option: antiEntropy="),
         &ProtocolTraits::isLeaderless},
        bounds::IntervalRange, config.eventualSettings.antiEntropyInterval);
    m_page->addDurationField(
        TimingGroup,
        {tr("Tombstone &grace period"), u"newGrace"_s,
         tr("How long tombstones are kept. A node that is unreachable for longer than this can resurrect deleted data. "
            "If set to 0ms, a tombstone is kept until every node has it. Scenario option: grace="),
         &ProtocolTraits::isLeaderless},
        bounds::TombstoneGracePeriodRange, config.eventualSettings.tombstoneGracePeriod);
}

void EnsembleForm::addProtocolFields(simulator::SimulatorConfig& config) {
    m_page->addCheckBox(
        ProtocolGroup,
        {tr("&Read-only mode without a leader"), u"newReadOnly"_s,
         tr("A node without a leader serves reads to clients that allow read-only mode. Scenario option: readonly="),
         &ProtocolTraits::hasReadOnlyMode},
        config.isReadOnlyModeEnabled);
    m_page->addNumberField(ProtocolGroup,
                           {tr("Snapshot every &n transactions"), u"newSnapCount"_s,
                            tr("Number of transactions between snapshots on each node. Scenario option: snapCount="),
                            &ProtocolTraits::hasLeader},
                           bounds::TxnCountRange, config.snapCount);
    m_page->addNumberField(ProtocolGroup,
                           {tr("Log entries &kept"), u"newWindow"_s,
                            tr("Number of committed log entries that the leader keeps in memory. A follower that is "
                               "further behind receives a snapshot. Scenario option: commitLogCount="),
                            &ProtocolTraits::hasLeader},
                           bounds::TxnCountRange, config.commitLogCount);
    m_page->addLargeNumberField(ProtocolGroup,
                                {tr("Initi&al zxid counter"), u"newStartCounter"_s,
                                 tr("Each epoch's counter starts after this value. Use a value near 4294967295 to test "
                                    "rollover, which forces a new epoch. Scenario option: startCounter="),
                                 &ProtocolTraits::hasZooKeeperFormats},
                                bounds::InitialZxidCounterRange, config.zxidCounterAtEpochStart);
    m_page->addNumberField(ProtocolGroup,
                           {tr("First se&quence number under /"), u"newFirstSequence"_s,
                            tr("Use a value near 2147483647 to make sequence numbers overflow and become negative. "
                               "Scenario option: firstSequence="),
                            &ProtocolTraits::hasLeader},
                           bounds::InitialSequenceNumberRange, config.initialSequenceNumber);

    m_page->addCheckBox(
        ProtocolGroup,
        {tr("&Hinted handoff"), u"newHandoff"_s,
         tr("Stores writes for unreachable nodes and replays them when those nodes return. Scenario option: handoff="),
         &ProtocolTraits::isLeaderless},
        config.eventualSettings.hintedHandoff);
    m_page->addComboBox(ProtocolGroup,
                        {tr("C&oncurrent writes"), u"newConflicts"_s,
                         tr("How conflicts between concurrent writes are resolved. Scenario option: conflicts="),
                         &ProtocolTraits::isLeaderless},
                        {{tr("last writer wins"), false}, {tr("keep siblings"), true}},
                        config.eventualSettings.rules.keepsSiblings);
}

void EnsembleForm::addRunFields(EnsembleOptions& options) {
    auto* dice = ui::makeToolButton(u"newSeedDice"_s, u"\u2684"_s, tr("Generate a random seed"), m_page);
    dice->setAccessibleName(dice->toolTip());
    dice->setFocusPolicy(Qt::StrongFocus);

    QLineEdit* seed = m_page->addLargeNumberField(
        RunGroup,
        {tr("S&eed"), u"newSeed"_s,
         tr("Controls all randomness. The same seed and commands reproduce the same run. Scenario option: seed=")},
        {0, UINT64_MAX}, options.simulatorConfig.seed, dice);
    connect(dice, &QToolButton::clicked, seed, [seed] {
        constexpr quint32 MaxRandomSeed = 1'000'000;  // Keeps random seeds short enough to read aloud.
        seed->setText(QString::number(QRandomGenerator::global()->bounded(1U, MaxRandomSeed)));
    });

    m_page->addCheckBox(RunGroup, {tr("Start &paused"), u"newPaused"_s}, options.startsPaused);
    m_page->addOptionalNumberField(
        RunGroup,
        {tr("External &clients, first port"), u"newExternal"_s, tr("Each node listens on a separate loopback port"),
         [](const ProtocolTraits& traits) { return traits.hasZnodes && platform::HasLocalClusters; }},
        {tr("First client port"), u"newPort"_s,
         tr("The client port of node 1. The other nodes use consecutive ports. You can also change this port in "
            "Settings.")},
        {1, MaxPort}, m_acceptsClients, m_port);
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

    const PaxosRules& roles = simulator.paxosSettings.rules;
    m_size->setValue(traitsOf(protocol()).hasRoles ? roles.acceptors.size() : simulator.voterCount);
    if (hasCustomSettings(value)) m_more->setChecked(true);

    m_proposerCount = roles.proposers.size();
    m_learnerCount = roles.learners.size();
    m_combinesRoles = roles.proposers == roles.acceptors;
    m_acceptsClients = value.clientPort != 0;
    if (m_acceptsClients) m_port = value.clientPort;
    m_page->load(value);
}

EnsembleFormResult EnsembleForm::readOptions() const {
    const ProtocolTraits& traits = traitsOf(protocol());
    EnsembleFormResult out = m_page->read(traits);
    simulator::SimulatorConfig& simulator = out.options.simulatorConfig;
    simulator.protocol = protocol();

    const int count = m_size->value();
    if (traits.hasRoles) {
        simulator.paxosSettings.rules = m_combinesRoles
                                            ? PaxosRules::withCombinedRoles(count)
                                            : PaxosRules::withSeparateRoles(m_proposerCount, count, m_learnerCount);
    } else {
        simulator.voterCount = count;
    }

    const Text membershipError = simulator.membership().validate();
    if (traits.hasLeader && !membershipError.empty())
        out.setError(tr("Weights and groups: %1.").arg(translated(membershipError)));

    const auto& quorums = simulator.eventualSettings.rules;
    if (traits.isLeaderless() && std::max(quorums.readQuorum, quorums.writeQuorum) > count)
        out.setError(tr("The read and write quorums cannot exceed the number of nodes."));

    const int replicas = simulator.voterCount + simulator.observerCount;
    out.options.clientPort = traits.hasZnodes && m_acceptsClients ? static_cast<quint16>(m_port) : 0;
    if (out.options.clientPort + replicas - 1 > MaxPort)
        out.setError(
            tr("%1: not enough ports below 65536 for %n node(s).", nullptr, replicas).arg(tr("First client port")));
    return out;
}

}  // namespace qs::tabs

#include "moc_ensemble_form.cpp"
