#include "app/gui/window/ensemble_controls.h"

#include <QMenu>
#include <QTimer>
#include <utility>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/start/protocol_choices.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/window/run_files.h"
#include "app/model/text/protocol_presenter.h"
#include "app/model/text/rule_text.h"
#include "engine/simulation/simulator/simulator_bounds.h"

namespace qs::window {

using namespace Qt::StringLiterals;

namespace {

/// How long a choice waits during a switch, so that it applies to the next run instead of starting a second switch.
constexpr int SwitchDelayMs = 600;
constexpr int MinProtocolWidth = 56;

enum NodeSegment { SimulatedSegment, ProcessesSegment, RecordingSegment };

/// Only Apache's servers yield an incomplete trace, because their state is inferred from network traffic.
bool isApache(const trace::EnsembleSettings& settings) {
    return !settings.coverage.isComplete();
}

/// Posts a notice that is not replaced by one from the starting backend, for example about its ports. Both are shown.
void postStartupNotice(model::LiveStatus& live, const QString& notice) {
    constexpr int StartupMs = 2000;
    emit live.noticePosted(notice);

    const auto combine = [&live, notice](const QString& next) {
        emit live.noticePosted(notice + u' ' + asSentence(next));
    };
    const auto connection =
        QObject::connect(&live, &model::LiveStatus::noticePosted, &live, combine, Qt::SingleShotConnection);
    QTimer::singleShot(StartupMs, &live, [connection] { QObject::disconnect(connection); });
}

}  // namespace

EnsembleControls::EnsembleControls(RunFiles& files)
    : m_files(files), m_protocol(ui::makeToolButton(u"protocolChooser"_s, {}, {}, this)) {
    m_protocol->setMinimumWidth(ui::scaled(MinProtocolWidth));  // The last resort in a narrow window.
    connect(ui::addMenuTo(*m_protocol), &QMenu::aboutToShow, this, &EnsembleControls::fillProtocolMenu);
    ui::onEvent(m_protocol, QEvent::ToolTip, [this] { m_protocol->setToolTip(summaryText()); });
    ui::hbox(this, ui::NoMargins, {m_protocol, createCountBox(), createNodeSwitch()})->setSpacing(8);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Preferred);  // In a narrow window, the tabs shrink instead.

    connect(&files, &RunFiles::openCanceled, this, &EnsembleControls::showRunningChoice);
}

void EnsembleControls::setRun(const WindowInfo& info, const model::ViewContext& context) {
    const std::optional<Switch> finished = std::exchange(m_switch, std::nullopt);
    const int chosenSize = m_choice.voterCount;
    m_info = &info;
    m_context = &context;
    m_resizeTarget.reset();
    m_fixedSizeReason.clear();
    m_running = runningChoice();

    m_recording->setText(info.logs ? tr("Logs") : tr("Recording"));
    m_nodeSwitch->setLastVisible(info.capabilities.isReadOnly);
    connect(&context.run.index, &model::TraceIndex::membershipChanged, this, &EnsembleControls::followMembership);
    connect(&context.run.index, &model::TraceIndex::updated, this, &EnsembleControls::followMembership);

    if (finished && hasPendingChoice()) {
        choose(m_choice);
    } else {
        showRunningChoice();
    }
    if (finished) finishSwitch(*finished, chosenSize);
}

QWidget* EnsembleControls::createCountBox() {
    m_count = ui::makeToolButton(u"nodeCount"_s, {}, {}, this);
    QMenu* menu = ui::addMenuTo(*m_count);

    connect(menu, &QMenu::aboutToShow, this, [this, menu] {
        menu->clear();
        for (int count = 1; count <= simulator::bounds::VoterCountRange.max; ++count) {
            const EnsembleChoice other = m_choice.withMoreVoters(count - m_choice.voterCount);
            const QString warning = otherClusterWarning(other);
            const QString text = warning.isEmpty() ? QString::number(count) : tr("%1 (another cluster)").arg(count);

            QAction* action = ui::addCheckableAction(*menu, text, other == m_choice, [this, other] { choose(other); });
            ui::setAvailability(*action, other.unavailableReason(), warning);
            action->setObjectName(u"nodes-%1"_s.arg(count));
        }
    });
    return m_count;
}

QWidget* EnsembleControls::createNodeSwitch() {
    m_nodeSwitch = new ui::SegmentedControl;
    m_nodeSwitch->addSegment(u"simulated"_s, tr("Simulated"),
                             tr("The nodes are simulated in this process using virtual time. The same seed and "
                                "commands always produce the same run."));
    m_processes = m_nodeSwitch->addSegment(u"realProcesses"_s, tr("Real processes"));
    m_recording = m_nodeSwitch->addSegment(u"recorded"_s, {}, tr("The window shows a file. No node is running."));

    connect(m_nodeSwitch, &ui::SegmentedControl::activated, this, [this](int segment) {
        using enum EnsembleChoice::Nodes;
        if (segment == RecordingSegment) return showRunningChoice();
        if (segment == SimulatedSegment) return choose(m_choice.withNodes(Simulated));

        // Apache's servers are real processes too, so that choice stays.
        choose(m_choice.isSimulated() ? m_choice.withNodes(Processes) : m_choice);
    });
    return m_nodeSwitch;
}

void EnsembleControls::fillProtocolMenu() {
    QMenu& menu = *m_protocol->menu();
    const auto add = [&](RivalProtocol protocol, const QString& summary) {
        const EnsembleChoice other = m_choice.withProtocol(protocol);
        const QString reason = other.unavailableReason();
        QString text = model::BranchState::nameOf(protocol);
        if (!reason.isEmpty()) text = tr("%1 (simulated only)").arg(text);

        QAction* action = ui::addCheckableAction(menu, text, other == m_choice, [this, other] { choose(other); });
        action->setObjectName(u"protocol-"_s +
                              (protocol.variant.isBasic() ? u"basic"_s : toQString(protocol.protocol)));
        ui::setAvailability(*action, reason, summary);
    };

    menu.clear();
    if (showsCluster()) {
        menu.addAction(tr("Each has its own cluster, with its own data"))->setEnabled(false);
        menu.addSeparator();
    }

    for (const tabs::ProtocolChoice& each : tabs::protocolChoices())
        add({each.protocol}, each.summary);

    menu.addSeparator();
    add({Protocol::Raft, ProtocolVariant::basic()},
        tr("Raft as in its paper: one entry for each request, and no sessions, watches or extensions"));
    if (m_apacheReason) addApacheTo(menu);

    menu.addSeparator();
    m_files.addNewActionsTo(menu);
}

void EnsembleControls::addApacheTo(QMenu& menu) {
    const EnsembleChoice apache = m_choice.withProtocol({}).withNodes(EnsembleChoice::Nodes::ApacheProcesses);
    QString text = tr("Apache ZooKeeper");
    QString reason;
    if (m_choice.isSimulated()) {
        text = tr("%1 (real processes only)").arg(text);
        reason = tr("Apache's servers cannot be simulated. Select Real processes first.");
    } else if (!m_choice.usesApache()) {
        reason = m_apacheReason();
        if (!reason.isEmpty()) text = tr("%1 (not installed)").arg(text);
    }

    QAction* action = ui::addCheckableAction(menu, text, m_choice.usesApache(), [this, apache] { choose(apache); });
    ui::setAvailability(*ui::named(action, u"protocol-apache"_s), reason);
}

EnsembleChoice EnsembleControls::runningChoice() const {
    const model::TraceIndex& index = m_context->run.index;
    const trace::EnsembleSettings& settings = index.settings();

    // A change applies to a cluster as it is now, even while the views replay its past.
    const Membership& members = showsCluster() ? index.liveState().membershipTracker().committed() : index.membership();
    EnsembleChoice out{.protocol = {settings.protocol, settings.variant}, .voterCount = members.voters.size()};
    if (traitsOf(settings.protocol).hasLeader) out.observerCount = members.observers.size();
    if (!m_info->capabilities.isInMemory) out.nodes = EnsembleChoice::Nodes::Processes;
    if (isApache(settings)) out.nodes = EnsembleChoice::Nodes::ApacheProcesses;
    return out;
}

void EnsembleControls::showRunningChoice() {
    m_applyTimer.stop();
    m_switch.reset();
    m_choice = runningChoice();
    m_choice.voterCount = m_resizeTarget.value_or(m_choice.voterCount);
    refresh();
}

/// A reconfiguration changes the node count, but must not undo the user's choice.
void EnsembleControls::followMembership() {
    const EnsembleChoice running = runningChoice();
    if (std::exchange(m_running, running) == running) return;

    if (isSwitching() || hasPendingChoice()) return refresh();
    showRunningChoice();
}

void EnsembleControls::choose(const EnsembleChoice& choice) {
    m_choice = choice;
    m_applyTimer.start(isSwitching() ? SwitchDelayMs : 0);
    refresh();
}

void EnsembleControls::apply() {
    // A recording or a failed ensemble is replaced even if the choice is the same.
    const bool isRunning = !m_info->capabilities.isReadOnly && m_context->live.failureReason().isEmpty();
    if (isRunning && !m_resizeTarget && m_choice == runningChoice()) return showRunningChoice();

    // A recording or an adopted cluster can have a size that the controls do not offer.
    if (const QString reason = m_choice.unavailableReason(); !reason.isEmpty()) {
        emit m_context->live.noticePosted(reason);
        return showRunningChoice();
    }

    const QString warning = otherClusterWarning(m_choice);
    const bool staysInCluster = isRunning && showsCluster() && !m_choice.isSimulated() && warning.isEmpty();
    if (staysInCluster) {
        if (m_resizeTarget || isClusterSizeChanging()) return beginResize(m_choice.voterCount);
        return showRunningChoice();
    }

    m_switch = Switch{.reason = otherClusterReason(m_choice), .changesSize = isClusterSizeChanging()};
    if (!warning.isEmpty()) emit m_context->live.noticePosted(warning);

    // If both notices apply, the one about the cluster wins.
    if (m_files.hasUnsaved())
        m_switch->notice =
            tr("Your previous run was saved. To return to it, select File > Open recent in the main menu.");
    if (isRunning && showsCluster())
        m_switch->notice =
            tr("\"%1\" keeps its data, and runs until you stop it on the Clusters tab.").arg(m_info->clusterName);

    if (!m_choice.isSimulated()) return emit processesRequested(m_choice);

    // The settings of a lesson suit only its script.
    simulator::SimulatorConfig previous;
    if (m_files.initialOptions() && !m_info->lesson) previous = m_files.initialOptions()->simulatorConfig;
    m_files.startSimulator(m_choice.simulatorConfig(previous));
}

void EnsembleControls::beginResize(int voterCount) {
    m_resizeTarget = voterCount;
    showRunningChoice();
    emit resizeRequested();
}

void EnsembleControls::endResize() {
    m_resizeTarget.reset();
    if (isSwitching() || hasPendingChoice()) return;

    showRunningChoice();
}

void EnsembleControls::setFixedSizeReason(const QString& reason) {
    m_fixedSizeReason = reason;
    refresh();
}

QString EnsembleControls::otherClusterReason(const EnsembleChoice& choice) const {
    if (!showsCluster() || choice.isSimulated()) return {};

    const EnsembleChoice running = runningChoice();
    if (choice.protocol != running.protocol || choice.nodes != running.nodes) {
        const QString name = choice.usesApache() ? tr("Apache ZooKeeper") : model::BranchState::nameOf(choice.protocol);
        return tr("%1 needs another cluster.").arg(name);
    }

    if (choice.voterCount == running.voterCount) return {};

    const bool isStandalone = running.voterCount + running.observerCount == 1;
    if (isStandalone || choice.voterCount == 1)
        return tr("This size needs another cluster: a single server cannot be reconfigured.");
    if (m_fixedSizeReason.isEmpty()) return {};
    return tr("This size needs another cluster: %1.").arg(m_fixedSizeReason);
}

QString EnsembleControls::otherClusterWarning(const EnsembleChoice& choice) const {
    const QString reason = otherClusterReason(choice);
    if (reason.isEmpty()) return {};
    return reason + u' ' + tr("\"%1\" keeps its data.").arg(m_info->clusterName);
}

void EnsembleControls::finishSwitch(const Switch& finished, int chosenSize) {
    QStringList sentences{finished.reason, finished.notice};

    // A cluster is resized only if the user has asked for a size while looking at real processes.
    const bool hasOtherSize = !hasPendingChoice() && finished.nextClusterSize.value_or(chosenSize) != chosenSize;
    if (hasOtherSize && !finished.changesSize)
        sentences << tr("This cluster has kept its size of %n voter(s).", nullptr, *finished.nextClusterSize);

    if (const QString notice = sentences.join(u' ').simplified(); !notice.isEmpty())
        postStartupNotice(m_context->live, notice);
    if (hasOtherSize && finished.changesSize) beginResize(chosenSize);
}

void EnsembleControls::refresh() {
    const bool isRecording = m_info->capabilities.isReadOnly;
    const QString recordingReason =
        isRecording ? tr("A recording cannot be changed. Select Simulated or Real processes first.") : QString();
    m_protocol->setText(protocolText());
    m_protocol->setEnabled(!isRecording);
    m_count->setText(nodeCountText());
    ui::setAvailability(*m_count, recordingReason, tr("Select the number of voters"));

    const NodeSegment segment = m_choice.isSimulated() ? SimulatedSegment : ProcessesSegment;
    const bool staysRecording = isRecording && !hasPendingChoice();
    m_nodeSwitch->setCurrentIndex(staysRecording ? RecordingSegment : segment);
    ui::setAvailability(*m_processes, m_choice.withNodes(EnsembleChoice::Nodes::Processes).unavailableReason(),
                        tr("The nodes are server processes on this computer and run in real time."));
}

QString EnsembleControls::protocolText() const {
    const trace::EnsembleSettings& settings = m_context->run.index.settings();
    const auto [protocol, variant] = m_choice.protocol;
    if (m_choice.usesApache()) return tr("Apache (state inferred)");

    // The full name can be too long for the corner of the window. The banner has the details.
    if (variant.isUnsafe()) {
        const std::vector<Rule> rules = variant.disabledRules();
        const QString name = model::BranchState::nameOf({protocol});
        if (rules.size() > 1) return tr("%1 without %2 rules").arg(name).arg(rules.size());
        return tr("%1 without %2").arg(name, model::disabledRulesPhrase(variant));
    }

    // With read or write quorums, the store is no longer an AP store.
    if (traitsOf(protocol).isLeaderless() && !settings.storeRules.isAlwaysAvailable()) return tr("Leaderless store");
    return model::BranchState::nameOf(m_choice.protocol);
}

bool EnsembleControls::isClusterSizeChanging() const {
    return showsCluster() && m_choice.voterCount != runningChoice().voterCount;
}

QString EnsembleControls::nodeCountText() const {
    if (isClusterSizeChanging()) return u"%1 → %2"_s.arg(runningChoice().voterCount).arg(m_choice.voterCount);

    // If Paxos has separate proposers and learners, the box changes only the acceptors. Other protocols have no
    // roles.
    const PaxosRules& roles = m_context->run.index.settings().paxosRules;
    const bool hasSeparateRoles = roles.proposers != roles.acceptors;
    if (hasSeparateRoles) return tr("%n acceptor(s)", nullptr, m_choice.voterCount);
    if (m_choice.observerCount > 0) return tr("%1 + %2 nodes").arg(m_choice.voterCount).arg(m_choice.observerCount);
    return tr("%n node(s)", nullptr, m_choice.voterCount);
}

QString EnsembleControls::summaryText() const {
    const model::TraceIndex& index = m_context->run.index;
    QStringList paragraphs{model::presenterOf(index).statusText(index), m_info->backendSummary()};
    if (isApache(index.settings()))
        paragraphs << tr(
            "Roles, logs and data are inferred from the servers' network traffic. Inferred "
            "events are italic in the Events panel and have a dashed border in the sequence "
            "diagram. Disk syncs and timers are not observable.");
    return paragraphs.join(u"\n\n"_s);
}

}  // namespace qs::window

#include "moc_ensemble_controls.cpp"
