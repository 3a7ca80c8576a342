#include "app/gui/tabs/explore/paxos_button_row.h"

#include <QMenu>
#include <algorithm>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/large_button.h"
#include "app/model/run/manual_delivery.h"
#include "app/model/text/paxos_text.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

PaxosButtonRow::PaxosButtonRow(const model::ViewContext& context, views::ProposalController& proposing, QWidget* parent)
    : EnsembleButtonRow(context, parent),
      m_proposing(proposing),
      m_deliver(addLargeButton(ui::Icon::StepMessage, u"largeDeliver"_s, tr("Deliver next"))),
      m_propose(addLargeButton(ui::Icon::Write, u"largePropose"_s, tr("Propose"))),
      m_crash(addLargeButton(ui::Icon::Fault, u"largeCrash"_s, tr("Crash"))) {
    m_deliver->setPrimary(true);

    connect(m_propose->addMenu(), &QMenu::aboutToShow, this, &PaxosButtonRow::populateProposeMenu);
    connect(m_crash->addMenu(), &QMenu::aboutToShow, this, &PaxosButtonRow::populateCrashMenu);
    populateProposeMenu();
    populateCrashMenu();

    connect(m_propose, &ui::LargeButton::clicked, &m_proposing, &views::ProposalController::proposeNextValue);
    connect(m_crash, &ui::LargeButton::clicked, this, [this] {
        if (const NodeId node = crashTarget()) m_context.sink.submit(command::Kill{command::selectNode(node)});
    });
    connect(&context.run.viewState, &model::ViewState::selectionChanged, this, &PaxosButtonRow::refresh);
    connect(m_deliver, &ui::LargeButton::clicked, this, [this] {
        if (const auto next = nextStep()) m_context.sink.submit(*next);
    });

    addPartitionButton();

    ui::LargeButton* exercises = addLargeButton(ui::Icon::Book, u"largeExercises"_s, tr("Exercises"));
    exercises->setToolTip(tr("Play the role of the network and deliver each message yourself"));
    populateExerciseMenu(exercises->addMenu());
    connect(exercises, &ui::LargeButton::clicked, exercises, &ui::LargeButton::openMenu);
    finishSetup();
}

void PaxosButtonRow::populateExerciseMenu(QMenu* menu) {
    const auto add = [&](const QString& name, const QString& title) {
        menu->addAction(title, this, [this, name] { emit m_context.live.exerciseRequested(name); })
            ->setObjectName(name);
    };
    add(u"exercise_paxos_adopt_value"_s, tr("&Break it: get two values chosen"));
    add(u"exercise_paxos_stall"_s, tr("&Stall it: prevent any value from being chosen"));
}

std::optional<command::Command> PaxosButtonRow::nextStep() const {
    return model::nextManualStepCommand(m_context.run.index.shownState(), m_context.run.viewState.selectedRecord());
}

/// Describes the message that the Deliver button delivers next.
QString PaxosButtonRow::nextStepText() const {
    const model::ClusterState& cluster = m_context.run.index.shownState();
    const model::InFlightMessage* next = model::nextToDeliver(cluster, m_context.run.viewState.selectedRecord());
    if (!next) return {};

    const trace::Tables& tables = m_context.run.index.tables();
    const trace::SentBallot* content = next->message.ballot();
    const QString ballot = content && content->ballot ? u' ' + toQString(content->ballot) : QString();
    return QStringLiteral("%1%2, %3 → %4")
        .arg(toQString(next->message.kind), ballot, model::nodeDisplayName(next->from, tables),
             model::nodeDisplayName(next->message.to, tables));
}

NodeId PaxosButtonRow::crashTarget() const {
    const model::ClusterState& cluster = m_context.run.index.shownState();
    const NodeId selected = m_context.run.viewState.selectedNode();
    if (selected && cluster.node(selected).isAlive) return selected;

    const auto& ballots = cluster.paxos().ballots();
    for (auto it = ballots.rbegin(); it != ballots.rend(); ++it)
        if (cluster.node(it->first.proposer()).isAlive) return it->first.proposer();

    const auto running = std::ranges::find_if(cluster.nodes(), [](const auto& each) { return each.second.isAlive; });
    return running == cluster.nodes().end() ? NodeId() : running->first;
}

void PaxosButtonRow::populateProposeMenu() {
    QMenu& menu = *m_propose->menu();
    menu.clear();
    for (const NodeId node : m_context.run.index.shownState().paxos().rules().proposers.nodes()) {
        if (!menu.isEmpty()) menu.addSeparator();
        m_proposing.fillMenu(menu, node);
    }
}

void PaxosButtonRow::populateCrashMenu() {
    const model::TraceIndex& index = m_context.run.index;
    QMenu& menu = *m_crash->menu();
    menu.clear();

    for (const auto& [id, node] : index.shownState().nodes()) {
        const command::Kill command{command::selectNode(id)};
        QAction* action = menu.addAction(index.nameOf(id), this, [this, command] { m_context.sink.submit(command); });
        action->setEnabled(node.isAlive && m_context.sink.disabledReason(command).isEmpty());
    }
}

void PaxosButtonRow::refreshButtons(const QString& historyReason) {
    const bool isManual = m_context.live.speedSetting().manualDelivery;
    m_deliver->setVisible(isManual);
    m_propose->setPrimary(!isManual);
    const QString noMessageReason = nextStep() ? QString() : tr("No messages are in flight. Propose a value.");
    ui::setAvailability(*m_deliver, historyReason.isEmpty() ? noMessageReason : historyReason, nextStepText());

    const QString disabledReason = m_proposing.disabledReason();
    const trace::Tables& tables = m_context.run.index.tables();
    ui::setAvailability(*m_propose, historyReason.isEmpty() ? disabledReason : historyReason,
                        disabledReason.isEmpty() ? m_proposing.nextProposalLabel() : QString());

    const NodeId node = crashTarget();
    const QString noNodeReason = node ? QString() : tr("No node is running.");
    const QString tip =
        node ? tr("Crash %1. Click the arrow to select a different node.").arg(model::nodePhrase(node, tables))
             : QString();
    ui::setAvailability(*m_crash, historyReason.isEmpty() ? noNodeReason : historyReason, tip);
}

}  // namespace qs::tabs

#include "moc_paxos_button_row.cpp"
