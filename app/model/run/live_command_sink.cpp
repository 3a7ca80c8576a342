#include "app/model/run/live_command_sink.h"

#include <QGuiApplication>
#include <QStyleHints>
#include <algorithm>

namespace qs::app {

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

bool LiveCommandSink::checkLive() {
    if (m_index.isLive()) return true;
    emit commandRejected(
        tr("You cannot make changes while viewing history. Return to the live view (Ctrl+End) first."));
    return false;
}

bool LiveCommandSink::isDoubleClick(std::span<const command::Command> commands) {
    const auto named = std::ranges::find_if(commands, selectsByRole);
    if (named == commands.end()) return false;
    // Buttons trigger on release, so allow extra time for the button to be held down.
    const int doubleClickMs = QGuiApplication::styleHints()->mouseDoubleClickInterval();
    const bool soon = m_sinceLast.isValid() && !m_sinceLast.hasExpired(qint64{2} * doubleClickMs);
    const bool again = soon && m_last == *named;
    m_last = *named;
    m_sinceLast.start();
    return again;
}

QString LiveCommandSink::disabledReason(const command::Command& command) const {
    return m_index.isLive() ? m_sink.disabledReason(command) : tr("Not available while viewing history.");
}

}  // namespace qs::app

#include "moc_live_command_sink.cpp"
