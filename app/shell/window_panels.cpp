// The panels of the main window, in the order of the rail.
#include <QSettings>
#include <algorithm>
#include <map>

#include "app/backend/net/listen_address.h"
#include "app/shell/dressed.h"
#include "app/shell/main_window.h"
#include "app/ui/frame/window_frame.h"
#include "app/views/clients/clients_panel.h"
#include "app/views/faults/fault_panel.h"
#include "app/views/faults/faults_panel.h"
#include "app/views/history/charts/charts_panel.h"
#include "app/views/history/events/event_list.h"
#include "app/views/history/events/events_panel.h"
#include "app/views/history/events/server_log_panel.h"
#include "app/views/history/txn_log/ballot_grid.h"
#include "app/views/history/txn_log/log_grid.h"
#include "app/views/invariants/lamps_panel.h"
#include "app/views/messages/node_inbox.h"
#include "app/views/messages/paxos_inbox.h"
#include "app/views/znodes/browser/znode_panel.h"
#include "app/workspaces/explore/challenge_box.h"

namespace qs::app {

using namespace Qt::StringLiterals;

ZnodePanel& MainWindow::znodes() {
    return *static_cast<ZnodePanel*>(m_frame->panels().panel(u"znodes"_s));
}

EventsPanel& MainWindow::events() {
    return *static_cast<EventsPanel*>(m_frame->panels().panel(u"events"_s));
}

ChallengeBox* MainWindow::makeChallengeBox() {
    const QString key = u"challenge/mostMessages"_s;
    auto* box = new ChallengeBox(m_context, m_facts.challenge, QSettings().value(key).toInt());
    connect(box, &ChallengeBox::bestBeaten, this, [key](int messages) { QSettings().setValue(key, messages); });
    if (auto* back = findChild<QAction*>(u"undoFault"_s)) {
        back->setEnabled(box->canGoBack());
        connect(box, &ChallengeBox::backChanged, back, &QAction::setEnabled);
    }
    return box;
}

QList<Panel> MainWindow::makePanels() {
    TraceIndex& index = m_run.index;
    ViewState& state = m_run.state;
    PanelColumn& column = m_frame->panels();
    const auto makeZnodes = [this, &index, &state, &column] {
        auto* panel = dressed(new ZnodePanel(index, state, m_run.clients, m_sink), m_live);
        connect(panel, &ZnodePanel::said, &m_live, &LiveFacts::noticed);
        connect(&m_live, &LiveFacts::refreshAsked, panel, &ZnodePanel::refreshNow);
        connect(&m_live, &LiveFacts::answered, panel, &ZnodePanel::takeVerdict);
        const auto followPace = [this, panel] {
            panel->setPaused(m_live.pace().paused && m_live.capabilities().timeControl);
        };
        connect(&m_live, &LiveFacts::timeChanged, panel, followPace);
        followPace();
        connect(panel, &ZnodePanel::wanted, this, [this, &column] {
            if (!m_frame->workspaces().at(m_frame->current()).hasRail) m_frame->open(u"explore"_s);
            column.open(u"znodes"_s);
        });
        connect(panel, &ZnodePanel::sessionAsked, this, [this, &column](SessionId session) {
            m_run.state.selectClient(m_run.clients.requests.nameOf(session));
            if (!m_frame->workspaces().at(m_frame->current()).hasRail) return;  // its picture shows the sessions
            column.open(u"clients"_s);
            static_cast<ClientsPanel*>(column.panel(u"clients"_s))->showSession(session);
        });
        return panel;
    };
    const auto makeClients = [this, &column] {
        auto* panel = new ClientsPanel(m_context, hostFor(m_facts.listen));
        connect(panel, &ClientsPanel::znodeChosen, this, [this, &column](const std::string& path) {
            column.open(u"znodes"_s);
            znodes().expandTo(path);
        });
        return panel;
    };
    const auto makePromises = [this, &index, &column] {
        auto* panel = dressed(new LampsPanel, m_live);
        panel->follow(index);
        connect(panel, &LampsPanel::jumpRequested, this, [this, &column](std::uint64_t record) {
            column.open(u"events"_s);
            events().list().showRecord(record);
        });
        return panel;
    };
    const auto makeInbox = [this, &index, &state]() -> QWidget* {
        if (isPaxos()) {
            auto* inbox = new PaxosInbox(m_context);
            if (m_facts.challenge.kind != Challenge::Kind::None) {
                ChallengeBox* box = makeChallengeBox();
                inbox->addBelow(box);
                connect(box, &ChallengeBox::wonChanged, inbox, [inbox](bool isWon) { inbox->showMessages(!isWon); });
            }
            if (m_facts.challenge.isShown) inbox->hideByHand();
            return inbox;
        }
        return new NodeInbox(index, state, m_sink, m_live);
    };
    const auto makeCharts = [this, &index, &state] {
        auto* panel = dressed(new ChartsPanel(index, state), m_live);
        connect(panel, &ChartsPanel::said, &m_live, &LiveFacts::noticed);
        connect(&m_live, &LiveFacts::refreshAsked, panel, &ChartsPanel::refreshNow);
        return panel;
    };
    const auto faults = [this, &index] {
        return static_cast<int>(activeFaults(index).size()) + (m_live.trap().isEmpty() ? 0 : 1);
    };
    const auto broken = [&index] {
        const auto& checks = index.checks();
        return static_cast<int>(std::ranges::count_if(checks, [](const auto& each) { return each.violations > 0; }));
    };
    QList<Panel> panels{
        {u"znodes"_s, tr("Znodes"), Icon::Znodes, tr("Which data does the ensemble hold?"), makeZnodes},
        {u"clients"_s, tr("Clients"), Icon::Client, tr("Who is connected, and how do I connect?"), makeClients},
        {u"faults"_s, tr("Faults"), Icon::Fault, tr("What can I break, and what is broken now?"),
         [this] { return new FaultsPanel(m_context); }, faults},
        {u"inbox"_s, tr("Inbox"), Icon::Inbox, tr("Which messages and timers wait?"), makeInbox},
        {u"logs"_s, tr("Logs"), Icon::Logs, tr("Which node has which write?"),
         [this, &index, &state] { return dressed(new LogGrid(index, state), m_live); }},
        {u"events"_s, tr("Events"), Icon::Events, tr("What happened, line by line? With the command line"),
         [this] { return new EventsPanel(m_context); }},
        {u"charts"_s, tr("Charts"), Icon::Charts, tr("How fast, how often, how long?"), makeCharts},
        {u"promises"_s, tr("Promises"), Icon::Promises, tr("Does the ensemble keep what it promises?"), makePromises,
         broken}};
    if (isPaxos()) {
        const std::map<QString, QString> why{
            {u"znodes"_s, tr("Paxos chooses one value. It keeps no znodes.")},
            {u"clients"_s, tr("No client connects here: Propose hands a value to a proposer.")}};
        for (Panel& panel : panels) {
            if (const auto found = why.find(panel.name); found != why.end()) panel.whyNot = found->second;
            if (panel.name == u"logs"_s) {
                panel.tip = tr("Which acceptor has promised and accepted what?");
                panel.make = [this, &index, &state] { return dressed(new BallotGrid(index, state), m_live); };
            }
            if (panel.name == u"promises"_s) panel.title = tr("Checks");  // a promise is something else here
        }
    }
    if (index.live().isLeaderless()) {
        for (Panel& panel : panels)
            if (panel.name == u"znodes"_s || panel.name == u"logs"_s)
                panel.whyNot = tr("Each node of an AP store has data of its own. A client can read them.");
    }
    if (m_facts.capabilities.serverLogs) {
        panels.append({u"serverLogs"_s, tr("Server logs"), Icon::ServerLogs,
                       tr("What did a server write into its log?"),
                       [this, &state] { return dressed(new ServerLogPanel(m_facts.logs, state), m_live); }});
    }
    return panels;
}

}  // namespace qs::app
