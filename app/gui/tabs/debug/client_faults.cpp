#include "app/gui/tabs/debug/client_faults.h"

#include <algorithm>

#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/elided_label.h"
#include "app/gui/ui/widgets/label.h"
#include "app/gui/ui/widgets/page_button.h"
#include "app/gui/views/common/client_actions.h"
#include "app/gui/views/faults/active_fault_list.h"
#include "app/model/clients/gui_client.h"
#include "engine/base/containers.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

std::optional<model::PlacedClient> findClientByName(const std::string& name, const model::Run& run) {
    if (name.empty()) return std::nullopt;

    const std::vector<model::PlacedClient> clients = model::clientsAt(run.index.shownState(), run.clients.requests);
    const auto found = std::ranges::find(clients, name, &model::PlacedClient::name);
    return found == clients.end() ? std::nullopt : std::optional(*found);
}

ClientFaultPanel::ClientFaultPanel(const model::ViewContext& context)
    : m_context(context),
      m_title(ui::named(new ui::ElidedLabel(this), u"testedClient"_s)),
      m_location(ui::muted(new ui::Label(this))),
      m_column(new QVBoxLayout(this)),
      m_commands(ButtonCount) {
    auto* head = ui::hbox({{m_title, 1}, m_location});
    m_column->setContentsMargins(4, 8, 4, 8);
    head->setContentsMargins(16, 0, 16, 4);
    m_column->setSpacing(0);
    m_column->addLayout(head);

    for (const QString& name : {u"faultBreak"_s, u"faultDropResponse"_s, u"faultExpire"_s, u"faultDelay"_s,
                                u"faultCut"_s, u"faultCutAll"_s, u"faultCrash"_s, u"faultHeal"_s}) {
        auto* button = ui::named(new ui::PageButton({}, this), name);
        button->setFocusPolicy(Qt::TabFocus);  // clicking does not take focus
        button->setFlat(true);
        const auto id = static_cast<ButtonId>(m_buttons.size());
        connect(button, &QAbstractButton::clicked, this, [this, id] { trigger(id); });
        m_column->addWidget(button);
        m_buttons.append(button);
    }
    m_column->addStretch(1);

    // This fault has no visible effect until the client writes.
    connect(&context.live, &model::LiveStatus::commandFinished, this, [this](const command::Command& command, bool ok) {
        if (ok && m_commands[DropResponse] == command)
            emit m_context.live.noticePosted(
                tr("The client's next write will be committed, and its response will be "
                   "dropped. To cancel, break its connection."));
    });

    updateButtonStyle(false);
    ui::onEvent(this, QEvent::Resize, [this] { refresh(); });
}

void ClientFaultPanel::updateButtonStyle(bool compact) {
    m_title->setFont(ui::boldFont(ui::FontSize::Body));
    for (ui::PageButton* button : m_buttons)
        button->setCompact(compact);
    refresh();
}

void ClientFaultPanel::trigger(ButtonId id) {
    if (id == Heal) return views::clearAllFaults(m_context);
    if (m_commands[id]) m_context.sink.submit(*m_commands[id]);
}

void ClientFaultPanel::configureButton(ButtonId id, const views::ClientMenuItem& action, const QString& obstacle) {
    ui::PageButton& button = *m_buttons.at(id);
    button.setPlainText(action.text);
    button.setLineIcon(action.icon);

    // If the button's note does not fit, replace it with a space. A non-empty note keeps the label left-aligned like
    // those of the other buttons.
    constexpr int NonTextWidth = 66;  // padding, icon and gaps of a button
    const int needed = ui::scaled(NonTextWidth) +
                       QFontMetrics(ui::uiFont(ui::FontSize::Body)).horizontalAdvance(action.text) +
                       QFontMetrics(ui::uiFont(ui::FontSize::Small)).horizontalAdvance(action.hint);
    button.setNote(needed <= button.width() && !action.hint.isEmpty() ? action.hint : u" "_s);

    QString disabledReason = m_context.sink.disabledReason(action.command);
    if (disabledReason.isEmpty()) disabledReason = obstacle;
    ui::setAvailability(button, disabledReason, model::commandText(action.command));
    m_commands[id] = disabledReason.isEmpty() ? std::optional(action.command) : std::nullopt;
}

void ClientFaultPanel::updateClientButtons(const model::PlacedClient* client) {
    const model::ClusterState& now = m_context.run.index.shownState();
    const bool isUnnamed = client && !command::isValidClientName(client->name);

    // Use the selected name even if the client has no session. An isolated client loses its session, but the user must
    // still be able to restore its network.
    const std::string& selected = m_context.run.viewState.selectedClient();
    const std::string name = command::isValidClientName(selected) ? selected : std::string("client");
    const ConnectionId externalConnection = client && client->isExternal ? client->connection : ConnectionId();

    // Why a button may be disabled. Each reason is empty if it does not apply.
    const QString noSessionText =
        selected.empty() ? tr("Select a client in the Sessions list first.") : tr("This client has no session.");
    const QString noClientReason = client ? QString() : noSessionText;
    const QString noSessionReason = client && !client->sessionLostAt ? QString() : noSessionText;
    const QString disconnectedReason =
        client && !client->connection ? tr("This client is not connected.") : noClientReason;
    const auto unnamedOr = [isUnnamed](const QString& otherReason) {
        return isUnnamed ? tr("This client needs a name before commands can refer to it. "
                              "Double-click it in the Sessions list to name it.")
                         : otherReason;
    };

    // Three buttons mirror the client's menu. Two of them also work without a name, by session or by connection.
    for (views::ClientMenuItem action : views::clientMenuItems(name, externalConnection, now)) {
        if (std::holds_alternative<command::ExpireSession>(action.command)) {
            auto* entry = findValue(now.clients(), client ? client->connection : ConnectionId());
            if (isUnnamed && entry) action.command = command::ExpireSession{{}, entry->session};
            configureButton(Expire, action, noSessionReason);
        }

        if (action.icon == ui::Icon::Slow) configureButton(Delay, action, unnamedOr(noClientReason));

        const bool resetsConnection =
            action.icon == ui::Icon::Partition && !command::injects(action.command, FaultKind::ClientCut);
        if (resetsConnection) {
            if (isUnnamed) action.command = model::resetConnectionCommand(client->name, externalConnection);
            configureButton(ResetConnection, action, disconnectedReason);
        }
    }

    const command::DropResponse drop{name};
    configureButton(DropResponse, {ui::Icon::Write, tr("Commit the next write, then drop the response"), drop, {}},
                    unnamedOr(disconnectedReason));
    if (m_buttons[DropResponse]->isElided()) m_buttons[DropResponse]->setPlainText(tr("Drop next write response"));

    const NodeId node = client ? client->node : now.nodes().begin()->first;
    views::ClientMenuItem cut = views::cutClientMenuItem(name, node, now);
    const bool isCut = command::clears(cut.command, FaultKind::ClientCut);
    if (!isCut) cut.text = tr("Cut off from server %1").arg(node.value);
    const QString isolatedReason =
        views::isClientIsolated(name, now) ? tr("This client is isolated from all servers.") : disconnectedReason;
    configureButton(Cut, cut, unnamedOr(isCut ? noClientReason : isolatedReason));

    const views::ClientMenuItem isolate = views::isolateClientMenuItem(name, now);
    const bool isIsolated = command::clears(isolate.command, FaultKind::ClientCut);
    configureButton(Isolate, isolate, unnamedOr(isIsolated ? QString() : noClientReason));
}

void ClientFaultPanel::updateEnsembleButtons() {
    const model::TraceIndex& index = m_context.run.index;
    const command::Command crash = command::Kill{{command::NodeSelector::leader()}};
    const NodeId leader = index.leader();
    const QString leaderText = leader ? tr("server %1").arg(leader.value) : tr("none", "a leader");
    configureButton(Crash, {ui::Icon::Fault, tr("Crash leader"), crash, leaderText},
                    leader ? QString() : tr("There is no leader."));

    auto faults = static_cast<int>(views::activeFaults(index).size());
    if (!m_context.live.armedTriggerText().isEmpty()) ++faults;
    if (m_context.live.hasClusterStopped() && index.isLive()) faults = 0;  // The faults of a cluster end with it.
    configureButton(Heal, {ui::Icon::Heal, tr("Heal all"), command::HealAll{}, tr("%n fault(s)", nullptr, faults)},
                    faults > 0 ? QString() : tr("There are no active faults."));
}

void ClientFaultPanel::refresh() {
    const std::string& name = m_context.run.viewState.selectedClient();
    const std::optional<model::PlacedClient> client = findClientByName(name, m_context.run);
    m_title->setText(name.empty() ? tr("Test a program") : tr("Test %1").arg(model::clientListName(name)));

    QString location;
    if (client) location = client->connection ? tr("on server %1").arg(client->node.value) : tr("not connected");
    m_location->setText(location);

    updateClientButtons(client ? &*client : nullptr);
    updateEnsembleButtons();
}

}  // namespace qs::tabs

#include "moc_client_faults.cpp"
