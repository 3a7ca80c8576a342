#include "app/model/run/live_command_sink.h"

#include <QGuiApplication>
#include <QScopedValueRollback>
#include <QStyleHints>
#include <algorithm>

namespace qs::model {

namespace {

/// Returns whether the selection can resolve to different nodes over time.
bool isDynamic(const command::NodeSelection& nodes) {
    using Kind = command::NodeSelector::Kind;
    const auto isRole = [](const auto& each) { return each.kind != Kind::Node && each.kind != Kind::All; };
    return nodes.firstEligibleOnly || std::ranges::any_of(nodes.set, isRole) ||
           std::ranges::any_of(nodes.excluded, isRole);
}

bool selectsByRole(const command::Command& command) {
    if (const auto* act = std::get_if<command::ClientAction>(&command)) return act->client.empty();
    return std::visit(
        [](const auto& each) {
            if constexpr (requires { each.nodes; }) {
                return isDynamic(each.nodes);
            } else if constexpr (requires { each.from, each.to; }) {
                return isDynamic(each.from) || isDynamic(each.to);
            } else {
                return false;
            }
        },
        command);
}

}  // namespace

LiveCommandSink::LiveCommandSink(CommandSink& sink, const TraceIndex& index, ViewState& state, LiveStatus& live)
    : m_sink(sink), m_index(index), m_state(state), m_live(live) {
    connect(&live.branches(), &BranchState::runReplaced, this, [this] { ++m_runNumber; });
    connect(&live.branches(), &BranchState::replayFinished, this, [this](bool isActionPending) {
        for (const std::function<void()>& action : std::exchange(m_pending, {}))
            if (isActionPending) action();
    });
}

void LiveCommandSink::submit(const command::Command& command) {
    if (!isDoubleClick({&command, 1})) whenLive([this, command] { m_sink.submit(command); });
}

void LiveCommandSink::submitAll(const std::vector<command::Command>& commands) {
    if (!isDoubleClick(commands)) whenLive([this, commands] { m_sink.submitAll(commands); });
}

void LiveCommandSink::whenLive(const std::function<void()>& action) {
    if (m_live.branches().mode() == BranchState::Mode::Replaying) {
        if (m_isFollowUp) return;  // It belongs to the branch that is being left.
        if (m_pending.empty()) return emit commandRejected(tr("Wait until the branch has been replayed."));
        return m_pending.push_back(action);
    }

    if (isReplayingLiveCluster() && !m_isFollowUp) m_state.setCursor({});
    if (m_index.isLive() || m_isFollowUp) return action();

    if (const QString reason = historyReason(); !reason.isEmpty()) {
        m_last.reset();
        return emit commandRejected(reason);
    }

    // The action is performed when the new branch is live.
    m_pending.push_back(action);
    emit m_live.branches().forkRequested(true);
}

void LiveCommandSink::forwardFollowUps(const std::function<void()>& work) {
    const QScopedValueRollback guard(m_isFollowUp, true);
    work();
}

bool LiveCommandSink::isReplayingLiveCluster() const {
    const bool isRunningCluster = !m_live.capabilities().hasTimeControl && !m_live.capabilities().isReadOnly;
    return isRunningCluster ? m_state.isReplayingAction() : m_state.isReplayingAutomatically();
}

QString LiveCommandSink::historyReason() const {
    if (m_index.isLive() || isReplayingLiveCluster()) return {};
    if (m_live.capabilities().isReadOnly) return m_sink.disabledReason(command::HealAll{});

    if (m_live.branches().mode() == BranchState::Mode::Unavailable)
        return tr("You cannot make changes while viewing history. Return to the live view (Ctrl+End) first.");
    if (m_live.branches().isFull()) return tr("This run has too many branches. Delete one to start another.");
    if (!m_live.externalClients().isEmpty())
        return tr("A new branch would disconnect the external clients. Use \"Branch from here\" (Ctrl+B) first.");
    return {};
}

bool LiveCommandSink::isDoubleClick(std::span<const command::Command> commands) {
    const auto byRole = std::ranges::find_if(commands, selectsByRole);
    if (byRole == commands.end()) return false;

    // Buttons trigger on release, so allow extra time for the button to be held down.
    const int doubleClickMs = QGuiApplication::styleHints()->mouseDoubleClickInterval();
    const bool isSoonAfter = m_sinceLast.isValid() && !m_sinceLast.hasExpired(qint64{2} * doubleClickMs);
    const bool isRepeated = isSoonAfter && m_last == *byRole;

    m_last = *byRole;
    m_sinceLast.start();
    return isRepeated;
}

QString LiveCommandSink::disabledReason(const command::Command& command) const {
    if (m_live.hasClusterStopped())
        return tr("This run of the cluster has ended. Start or open a cluster on the Clusters tab.");
    const QString reason = historyReason();
    return reason.isEmpty() ? m_sink.disabledReason(command) : reason;
}

}  // namespace qs::model

#include "moc_live_command_sink.cpp"
