#include "app/gui/tabs/debug/programs/fault_menu.h"

#include <QInputDialog>
#include <QMenu>
#include <QToolButton>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/common/client_actions.h"
#include "app/gui/views/faults/active_fault_list.h"
#include "app/model/clients/gui_client.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype MaxTargetLength = 16;

}  // namespace

FaultMenu::FaultMenu(const model::ViewContext& context)
    : m_context(context),
      m_button(ui::makeToolButton(u"injectFault"_s, {}, {}, this)),
      m_heal(ui::makeToolButton(u"faultHeal"_s, tr("Heal"), {}, this)) {
    QMenu* menu = ui::addMenuTo(*m_button);
    const QStringList names =
        u"faultBreak faultDropResponse faultExpire faultDelay faultCut faultCutAll "
        "sessionRename sessionClose faultCrash"_s.split(u' ');
    for (int id = 0; id < ItemCount; ++id) {
        if (id == Rename || id == Crash) menu->addSeparator();
        QAction* action = menu->addAction(QString(), this, [this, id] { trigger(static_cast<ItemId>(id)); });
        m_actions.at(static_cast<std::size_t>(id)) = ui::named(action, names[id]);
    }
    renameAction()->setShortcut(Qt::Key_F2);
    renameAction()->setShortcutContext(Qt::WidgetShortcut);

    connect(m_heal, &QToolButton::clicked, this, [this] { views::clearAllFaults(m_context); });
    ui::hbox(this, ui::NoMargins, {m_button, m_heal})->setSpacing(8);

    // This fault has no visible effect until the client writes.
    connect(&context.live, &model::LiveStatus::commandFinished, this, [this](const command::Command& command, bool ok) {
        if (ok && m_commands[DropResponse] == command)
            emit m_context.live.noticePosted(
                tr("The client's next write will be committed, and its response will be "
                   "dropped. To cancel, break its connection."));
    });
}

void FaultMenu::trigger(ItemId id) {
    const command::Command command = m_commands[id];
    if (id == Rename) return askForName(std::get<command::NameClient>(command));

    const std::set<std::string> otherNames = command::clientFieldOf(command) ? m_otherNames : std::set<std::string>();
    m_context.sink.submit(command);
    for (const std::string& name : otherNames)
        m_context.sink.submit(command::withClient(command, name));
}

void FaultMenu::askForName(command::NameClient naming) {
    auto* dialog = ui::named(new QInputDialog(this), u"renameDialog"_s);
    dialog->setWindowTitle(tr("Rename"));
    dialog->setLabelText(tr("The name is used in commands, so it can contain only a-z, A-Z, 0-9, _ and -."));
    dialog->setTextValue(toQString(naming.name));
    ui::openDialog(dialog, [this, dialog, naming]() mutable {
        const std::string before = std::exchange(naming.name, dialog->textValue().trimmed().toStdString());
        if (!command::isValidClientName(naming.name))
            return ui::showWarning(this, dialog->windowTitle(), dialog->labelText());
        if (naming.name != before) m_context.sink.submit(naming);
    });
}

void FaultMenu::configure(ItemId id, const views::ClientMenuItem& item, const QString& obstacle) {
    QAction& action = *m_actions[id];
    action.setText(item.hint.isEmpty() ? item.text
                                       : tr("%1 (%2)", "an action and its effect").arg(item.text, item.hint));
    m_commands[id] = item.command;

    const QString refusal = m_context.sink.disabledReason(item.command);
    ui::setAvailability(action, refusal.isEmpty() ? obstacle : refusal, model::commandText(item.command));
}

void FaultMenu::updateClientItems(const Program* program) {
    const model::ClusterState& state = m_context.run.index.shownState();
    const auto open = program ? program->openAt(state.now()) : std::vector<const analysis::TracedSession*>();

    // An isolated client loses its session, but the user must still be able to restore its network.
    const analysis::TracedSession* session = program ? &program->newest() : nullptr;
    if (!open.empty()) session = open.back();
    const analysis::ConnectionSpan* connection = open.empty() ? nullptr : session->connectionAt(state.now());
    const bool isConnected = connection && connection->isOpenAt(state.now());
    const ConnectionId external = isConnected && connection->isExternal ? connection->id : ConnectionId();

    // The name of a process that has exited may address its successor.
    const bool hasName = session && command::isValidClientName(session->uniqueName) && !session->isReplacedByRestart;
    const std::string name = hasName ? session->uniqueName : "client";
    m_otherNames.clear();
    for (const analysis::TracedSession* each : open)
        if (hasName && each->uniqueName != name && command::isValidClientName(each->uniqueName))
            m_otherNames.insert(each->uniqueName);

    // Why an item may be disabled. Each reason is empty if it does not apply.
    QString noSession = open.empty() ? tr("This client has no session.") : QString();
    if (!program) noSession = tr("Select a program first.");
    const QString notConnected = isConnected || open.empty() ? noSession : tr("This client is not connected.");
    const auto unnamedOr = [&](const QString& other) {
        return hasName || open.empty() ? other : tr("Commands cannot refer to this client by a name. Rename it first.");
    };

    for (views::ClientMenuItem item : views::clientMenuItems(name, external, state)) {
        if (std::holds_alternative<command::ExpireSession>(item.command)) {
            if (session && !hasName) item.command = command::ExpireSession{{}, session->id};
            configure(Expire, item, noSession);
        }
        if (item.icon == ui::Icon::Slow) configure(Delay, item, unnamedOr(noSession));
    }
    configure(ResetConnection,
              {{},
               tr("Break connection"),
               model::resetConnectionCommand(hasName ? name : "", external),
               tr("will reconnect")},
              notConnected);
    configure(DropResponse, {{}, tr("Commit the next write, then drop the response"), command::DropResponse{name}},
              unnamedOr(notConnected));

    const NodeId node = connection ? connection->node : state.nodes().begin()->first;
    views::ClientMenuItem cut = views::cutClientMenuItem(name, node, state);
    const bool isCut = command::clears(cut.command, FaultKind::ClientCut);
    const bool isIsolated = views::isClientIsolated(name, state);
    if (!isCut) cut.text = tr("Cut off from server %1").arg(node.value);
    const QString cannotCut = isIsolated ? tr("This client is isolated from all servers.") : notConnected;
    configure(Cut, cut, unnamedOr(isCut ? QString() : cannotCut));
    configure(Isolate, views::isolateClientMenuItem(name, state), unnamedOr(isIsolated ? QString() : noSession));

    configure(Rename, {{}, tr("Rename..."), command::NameClient{external, name}},
              external ? QString() : tr("Only connected external clients can be renamed."));
    configure(Close, {{}, tr("Close session"), model::closeRequest(name)},
              session && !session->isBuiltIn ? tr("Only the client that opened the session can close it.") : noSession);
}

void FaultMenu::refresh(const Program* program) {
    const QString target = program ? abbreviated(model::clientListName(program->key), MaxTargetLength) : QString();
    m_button->setText(program ? tr("Inject a fault into %1").arg(target) : tr("Inject a fault"));
    updateClientItems(program);

    const model::TraceIndex& index = m_context.run.index;
    const NodeId leader = index.leader();
    configure(Crash,
              {{},
               tr("Crash leader"),
               command::Kill{{command::NodeSelector::leader()}},
               leader ? tr("server %1").arg(leader.value) : QString()},
              leader ? QString() : tr("There is no leader."));

    auto faults = static_cast<int>(views::activeFaults(index).size());
    if (!m_context.live.armedTriggerText().isEmpty()) ++faults;
    if (m_context.live.hasClusterStopped() && index.isLive()) faults = 0;  // The faults of a cluster end with it.
    const QString refusal =
        faults > 0 ? m_context.sink.disabledReason(command::HealAll{}) : tr("There are no active faults.");
    ui::setAvailability(*m_heal, refusal, tr("Clear %n fault(s)", nullptr, faults));
}

}  // namespace qs::tabs

#include "moc_fault_menu.cpp"
