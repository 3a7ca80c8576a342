#include "app/workspaces/explore/paxos_row.h"

#include <QMenu>
#include <algorithm>

#include "app/model/run/arrival.h"
#include "app/model/store/text.h"
#include "app/model/text/paxos_text.h"
#include "app/ui/widgets/large_button.h"
#include "app/workspaces/explore/challenge_text.h"

namespace qs::app {

using namespace Qt::StringLiterals;

PaxosRow::PaxosRow(const Context& context, Proposing& proposing, const Challenge& challenge, QWidget* parent)
    : EnsembleRow(context, parent),
      m_proposing(proposing),
      m_deliver(challenge.kind == Challenge::Kind::None || challenge.isShown
                    ? nullptr
                    : add(Icon::StepMessage, u"largeDeliver"_s, tr("Deliver next"))),
      m_propose(add(Icon::Write, u"largePropose"_s, tr("Propose"))),
      m_crash(add(Icon::Fault, u"largeCrash"_s, tr("Crash"))) {
    (m_deliver ? m_deliver : m_propose)->setPrimary(!challenge.isShown);
    if (challenge.isShown) m_manualDeliveryText.clear();  // the program delivers
    if (m_deliver) m_deliver->keepRoomFor(tr("Follow hint"));
    for (LargeButton* button : {m_propose, m_crash}) {
        button->setMenu(new QMenu(this));
        button->menu()->setToolTipsVisible(true);
    }
    fillProposals();
    fillCrashes();
    connect(m_propose->menu(), &QMenu::aboutToShow, this, &PaxosRow::fillProposals);
    connect(m_crash->menu(), &QMenu::aboutToShow, this, &PaxosRow::fillCrashes);
    connect(m_propose, &LargeButton::clicked, &m_proposing, &Proposing::proposeNext);
    connect(m_crash, &LargeButton::clicked, this, [this] {
        if (const NodeId node = victim()) m_context.sink.submit(command::Kill{command::selectNode(node)});
    });
    connect(&context.run.state, &ViewState::changed, this, &PaxosRow::refresh);
    connect(&context.live, &LiveStatus::hintChanged, this, &PaxosRow::refresh);
    if (m_deliver) {
        connect(m_deliver, &LargeButton::clicked, this, [this] {
            if (const auto next = nextStep()) m_context.sink.submit(*next);
        });
    }
    LargeButton* challenges = add(Icon::Simulator, u"largeChallenge"_s, tr("Challenge"));
    challenges->setToolTip(tr("Play the role of the network and deliver each message yourself"));
    challenges->setMenu(makeChallenges());
    connect(challenges, &LargeButton::clicked, challenges, &LargeButton::openMenu);
    finish();
}

QMenu* PaxosRow::makeChallenges() {
    auto* menu = new QMenu(this);
    menu->setToolTipsVisible(true);
    const auto addOne = [&](Challenge::Kind kind, const QString& title) {
        QAction* action = menu->addAction(title, this, [this, kind] {
            Challenge wanted;
            wanted.kind = kind;
            wanted.acceptors = m_context.run.index.setting().paxos.acceptors.size() < 5 ? 3 : 5;
            emit m_context.live.challengeRequested(wanted);
        });
        action->setToolTip(ChallengeText::goal(kind));
    };
    addOne(Challenge::Kind::BreakIt, tr("&Break it: get two values chosen"));
    addOne(Challenge::Kind::StallIt, tr("&Stall it: prevent any value from being chosen"));
    return menu;
}

std::optional<command::Command> PaxosRow::nextStep() const {
    return app::nextStep(m_context.run.index.live(), m_context.run.state.selectedRecord(), m_context.live);
}

/// The words for the step of the first button. The Inbox has those of a hinted step.
QString PaxosRow::nextStepText() const {
    if (!m_context.live.hintedStep().isEmpty()) return tr("Perform the step suggested in the Messages panel");
    const ClusterState& cluster = m_context.run.index.live();
    const FlightView* next = nextByHand(cluster, m_context.run.state.selectedRecord());
    if (!next) return {};
    const trace::Tables& tables = m_context.run.index.tables();
    const trace::SentBallot* content = next->message.ballot();
    const QString ballot = content && content->ballot ? u' ' + spelt(content->ballot) : QString();
    return QStringLiteral("%1%2, %3 → %4")
        .arg(latin(toString(next->message.kind)), ballot, nameOf(next->from, tables), nameOf(next->message.to, tables));
}

NodeId PaxosRow::victim() const {
    const ClusterState& cluster = m_context.run.index.live();
    const NodeId selected = m_context.run.state.selectedNode();
    if (selected && cluster.node(selected).alive) return selected;
    const auto& ballots = cluster.paxos().ballots();
    for (auto it = ballots.rbegin(); it != ballots.rend(); ++it)
        if (cluster.node(it->first.proposer()).alive) return it->first.proposer();
    const auto running = std::ranges::find_if(cluster.nodes(), [](const auto& each) { return each.second.alive; });
    return running == cluster.nodes().end() ? NodeId() : running->first;
}

void PaxosRow::fillProposals() {
    QMenu& menu = *m_propose->menu();
    menu.clear();
    for (const NodeId node : m_context.run.index.live().paxos().rules().proposers.nodes()) {
        if (!menu.isEmpty()) menu.addSeparator();
        m_proposing.fillMenu(menu, node);
    }
}

void PaxosRow::fillCrashes() {
    const TraceIndex& index = m_context.run.index;
    QMenu& menu = *m_crash->menu();
    menu.clear();
    for (const auto& [id, node] : index.live().nodes()) {
        const command::Kill command{command::selectNode(id)};
        QAction* action =
            menu.addAction(nameOf(id, index.tables()), this, [this, command] { m_context.sink.submit(command); });
        action->setEnabled(node.alive && m_context.sink.whyNot(command).isEmpty());
    }
}

void PaxosRow::refreshButtons(const QString& past) {
    if (m_deliver) {
        m_deliver->setText(m_context.live.hintedStep().isEmpty() ? tr("Deliver next") : tr("Follow hint"));
        const auto next = nextStep();
        const QString none = next ? QString() : tr("No messages are in flight. Propose a value.");
        setPossible(*m_deliver, past.isEmpty() ? none : past, nextStepText());
    }
    const QString whyNot = m_proposing.whyNot();
    const trace::Tables& tables = m_context.run.index.tables();
    setPossible(*m_propose, past.isEmpty() ? whyNot : past, whyNot.isEmpty() ? m_proposing.nextLabel() : QString());
    const NodeId node = victim();
    const QString nobody = tr("No node is running.");
    const QString tip =
        node ? tr("Crash %1. Click the arrow to select a different node.").arg(spokenName(node, tables)) : QString();
    setPossible(*m_crash, !past.isEmpty() ? past : node ? QString() : nobody, tip);
}

}  // namespace qs::app

#include "moc_paxos_row.cpp"
