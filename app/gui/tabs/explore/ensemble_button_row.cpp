#include "app/gui/tabs/explore/ensemble_button_row.h"

#include <QMenu>
#include <utility>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/large_button.h"
#include "app/model/store/replay.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr int EnsembleRefreshMs = 100;

bool hasAnyFault(const model::ClusterState& state) {
    const auto isDown = [](const auto& each) { return !each.second.isAlive; };
    return !state.faults().all().empty() || !state.cutLinks().empty() || std::ranges::any_of(state.nodes(), isDown);
}

}  // namespace

QString formatCommands(const std::vector<command::Command>& commands) {
    return toStringList(commands, model::commandText).join(u'\n');
}

EnsembleButtonRow::EnsembleButtonRow(const model::ViewContext& context, QWidget* parent)
    : ui::ButtonRow(parent), m_context(context) {}

QMenu& EnsembleButtonRow::addPartitionButton() {
    m_partition = addLargeButton(ui::Icon::Partition, u"largeSplit"_s, tr("Partition"));
    QMenu* menu = m_partition->addMenu();
    for (const views::NetworkShape shape : views::NetworkShapes)
        m_shapes[shape] =
            menu->addAction(views::networkShapeText(shape).name, this, [this, shape] { partition(shape); });

    connect(m_partition, &ui::LargeButton::clicked, this, [this] { partition(views::NetworkShape::Partition); });
    return *menu;
}

const model::ClusterState& EnsembleButtonRow::targetState() const {
    return m_context.sink.isReplayingLiveCluster() ? m_context.run.index.liveState() : m_context.run.index.shownState();
}

void EnsembleButtonRow::partition(views::NetworkShape shape) {
    // A branch that starts at a command includes its effects, which the displayed state lacks.
    m_context.sink.whenLive([this, shape] {
        const views::NetworkShapePlan plan = views::planNetworkShape(shape, targetState(), m_context.sink);
        if (plan.commands.empty()) return emit m_context.live.noticePosted(plan.disabledReason);
        m_context.sink.submitAll(plan.commands);
    });
}

void EnsembleButtonRow::refreshPartitionButton() {
    for (const auto& [shape, action] : m_shapes) {
        const views::NetworkShapePlan plan = views::planNetworkShape(shape, targetState(), m_context.sink);
        const QString details = plan.commands.empty() ? plan.disabledReason : formatCommands(plan.commands);
        action->setEnabled(!plan.commands.empty());
        action->setToolTip(views::networkShapeText(shape).description + u'\n' + details);
        if (shape == views::NetworkShape::Partition) ui::setAvailability(*m_partition, plan.disabledReason, details);
    }
}

void EnsembleButtonRow::finishSetup() {
    m_heal = addLargeButton(ui::Icon::Heal, u"largeHeal"_s, tr("Heal"));
    connect(m_heal, &ui::LargeButton::clicked, this, [this] { views::clearAllFaults(m_context); });

    connect(&m_context.run.index, &model::TraceIndex::updated, this,
            [this] { m_refreshTimer.startIfIdle(EnsembleRefreshMs); });
    connect(&m_context.run.index, &model::TraceIndex::cursorChanged, this, &EnsembleButtonRow::refresh);
    connect(&m_context.live.branches(), &model::BranchState::changed, this, &EnsembleButtonRow::refresh);
    for (const auto signal : {&model::LiveStatus::refreshRequested, &model::LiveStatus::ensembleFailed,
                              &model::LiveStatus::armedTriggerChanged})
        connect(&m_context.live, signal, this, &EnsembleButtonRow::refresh);
    connect(&m_context.live, &model::LiveStatus::playbackChanged, this, [this, wasManual = false]() mutable {
        const bool manual = m_context.live.speedSetting().manualDelivery;
        if (std::exchange(wasManual, manual) != manual || !m_context.run.index.isLive()) refresh();
    });

    refresh();
}

QString EnsembleButtonRow::historyStatusText() const {
    if (m_context.live.capabilities().isReadOnly) return tr("This is a recording. It cannot be changed.");
    if (m_context.live.hasClusterStopped()) return m_context.sink.disabledReason(command::HealAll{});
    if (!m_context.live.capabilities().hasTimeControl) return tr("Viewing history. The servers keep running.");
    return m_context.live.speedSetting().paused ? tr("Viewing history. The simulation is paused.")
                                                : tr("Viewing history. The simulation is still running.");
}

void EnsembleButtonRow::refresh() {
    const model::TraceIndex& index = m_context.run.index;
    const bool canAct =
        index.isLive() && !m_context.live.capabilities().isReadOnly && !m_context.live.hasClusterStopped();
    const QString historyReason = canAct ? QString() : m_context.sink.disabledReason(command::HealAll{});

    refreshButtons(historyReason);
    refreshPartitionButton();

    const QList<views::ActiveFault> faults = views::activeFaults(index);
    const QString& trigger = m_context.live.armedTriggerText();
    const bool hasFaults = m_context.sink.isReplayingLiveCluster() ? hasAnyFault(targetState()) : !faults.isEmpty();
    const bool isHealthy = !hasFaults && trigger.isEmpty();
    QString healDisabledReason = historyReason;
    if (healDisabledReason.isEmpty() && isHealthy) healDisabledReason = tr("There are no active faults.");
    ui::setAvailability(*m_heal, healDisabledReason, formatCommands(views::recoveryCommandsFor(faults)));

    setStatusText(historyReason.isEmpty() ? activityStatusText(faults) : historyStatusText());
}

QString EnsembleButtonRow::activityStatusText(const QList<views::ActiveFault>& faults) const {
    const model::TraceIndex& index = m_context.run.index;
    if (m_context.sink.isReplayingLiveCluster()) {
        if (m_context.run.viewState.replay()->occasion == model::Replay::Occasion::Startup) return {};

        const double seconds = static_cast<double>((index.extent().endTime - index.now()).ms()) / 1000;
        return tr("%1 s behind").arg(seconds, 0, 'f', 1);
    }
    if (!index.isLive() && m_context.live.branches().mode() != model::BranchState::Mode::Unavailable)
        return tr("Any action starts a branch.");

    if (const QString& trigger = m_context.live.armedTriggerText(); !trigger.isEmpty())
        return tr("Armed: %1").arg(trigger);
    if (faults.isEmpty()) return m_context.live.speedSetting().manualDelivery ? tr("Manual delivery") : QString();

    // A single fault is named if it has a short label. The row has no room for a sentence.
    if (faults.size() == 1) {
        const views::ActiveFault& fault = faults.first();
        const bool isNodeDown = std::holds_alternative<command::Restart>(fault.recoveryCommand);
        if (isNodeDown) return fault.label;
        if (!fault.shortLabel.isEmpty()) return tr("Active: %1").arg(fault.shortLabel);
    }
    return tr("%n active fault(s)", nullptr, static_cast<int>(faults.size()));
}

}  // namespace qs::tabs

#include "moc_ensemble_button_row.cpp"
