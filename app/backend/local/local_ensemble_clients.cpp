// The clients of an ensemble of server processes: those that this program runs, and the programs that connect from
// outside.
#include "app/backend/local/local_ensemble.h"
#include "app/backend/net/listen_address.h"
#include "app/backend/net/peer_program.h"
#include "engine/base/phrases.h"

namespace qs::app {

namespace {

/// Session timeout of the clients that run here, in ticks; the same as in the Lab.
constexpr int SessionTicks = 8;

}  // namespace

void LocalEnsemble::startClients() {
    const auto timeout = SessionTicks * settingOf(m_options).limits.tick.ms();
    m_clients = std::make_unique<LocalClients>([this](NodeId server) { return m_entries.at(server).ports.client; },
                                               ownWayTo(m_options.listen), static_cast<std::int32_t>(timeout),
                                               m_membership.all().nodes());
    connect(m_clients.get(), &LocalClients::dialling, this,
            [this](const std::string& client, NodeId server, quint16 port) {
                m_collector.ownClient(client, server, port);
            });
    connect(m_clients.get(), &LocalClients::stepping, this, [this](const std::string& client) {
        if (m_cause != 0) m_collector.ownStep(client, m_cause);
    });
    connect(m_clients.get(), &LocalClients::answered, this,
            [this](const client::NamedAnswer& answer, SessionId session) {
                if (answer.zxid != Zxid{}) write({}, {trace::AnswerArrived{session, answer.error, answer.zxid}});
                if (m_clients->runsRecipe(answer.client)) return;
                if (answer.withdrawn || answer.connectionLoss) noteGivenUp(answer);
                emit logged(client::line(answer));
                emit clientAnswered(answer);
            });
    connect(m_clients.get(), &LocalClients::noted, this, &LocalEnsemble::noteOfClient);
}

void LocalEnsemble::noteGivenUp(const client::NamedAnswer& answer) {
    NodeSet running;
    for (const auto& [server, s] : m_servers)
        if (s.process->alive() && !s.process->frozen()) running.insert(server);
    const trace::GivenUp outcome = client::outcomeOf(answer, m_membership, running, m_cuts);
    write(answer.server, {trace::RequestGivenUp{{}, answer.request, outcome}, nullptr, answer.client});
}

LocalEnsemble::Answer LocalEnsemble::startClient(const command::ClientStart& command) {
    if (m_outside.has(command.name)) return Error{{}, qs::say<Phrase::AnotherClient>(command.name)};
    if (const auto refused = m_clients->refusal(command)) return *refused;
    auto servers = command::select(standing(), command.nodes);
    if (!servers) return servers.error();
    accept();
    const bool isNew = m_clients->start(command, *std::move(servers));
    return isNew ? qs::say<Phrase::ClientStarted>(command.name) : qs::say<Phrase::ClientRunsAlready>(command.name);
}

LocalEnsemble::Answer LocalEnsemble::ask(const command::ClientRequest& command) {
    if (m_outside.has(command.client)) return Error{{}, qs::say<Phrase::ClientIsOutside>(command.client)};
    if (const auto refused = m_clients->refusal(command)) return *refused;
    accept();
    m_collector.ownRequest(command.client, m_cause);
    m_clients->ask(command);
    return qs::say<Phrase::ClientAsked>();
}

LocalEnsemble::Answer LocalEnsemble::runRecipe(const command::RunRecipe& command) {
    if (const auto refused = m_clients->refusal(command)) return *refused;
    accept();
    return m_clients->run(command, [this](const std::string& name) { return knowsClient(name); });
}

LocalEnsemble::Answer LocalEnsemble::act(const command::ClientAct& command) {
    if (m_outside.has(command.client)) return Error{{}, qs::say<Phrase::ClientIsOutside>(command.client)};
    if (const auto refused = m_clients->refusal(command)) return *refused;
    accept();
    return m_clients->act(command);
}

// --- Names ---------------------------------------------------------------------------------------------------------

bool LocalEnsemble::knowsClient(const std::string& client) const {
    return m_clients->has(client) || m_outside.has(client);
}

SessionId LocalEnsemble::sessionOf(const std::string& client) const {
    return m_clients->has(client) ? m_clients->sessionOf(client) : m_outside.sessionOf(client);
}

/// Gives a name to each program that has opened a session, and orders the faults of clients that have a new one.
void LocalEnsemble::followClients(const trace::Batch& batch) {
    for (const ConnectionId nameless : m_outside.follow(batch, m_collector.tables())) {
        const auto from = m_collector.clientAt(nameless);
        PeerProgram program;
        if (from && m_outside.size() <= MostLookedUp)
            program = programBetween(from->second, m_entries.at(from->first).ports.client);
        const std::string name = m_outside.nameFor(nameless, program, [this](const std::string& each) {
            return command::NameUse{m_clients->has(each), m_outside.has(each), faultOf(each)};
        });
        const command::NameClient naming{nameless, name};
        write({}, {trace::CommandIssued{trace::CommandSource::OutsideClient, {}}, nullptr, command::format(naming)});
    }
    for (auto& [client, fault] : m_clientFaults) {
        const SessionId now = sessionOf(client);
        if (now && fault.sessions.insert(now).second) orderFault(now, fault);
    }
}

LocalEnsemble::Answer LocalEnsemble::nameClient(const command::NameClient& command) {
    if (!m_outside.isConnected(command.connection)) return Error{{}, qs::say<Phrase::NoSuchConnection>()};
    if (m_clients->has(command.name) || m_outside.keeps(command.name))
        return Error{{}, qs::say<Phrase::AnotherClient>(command.name)};
    accept();
    const std::string before = m_outside.rename(command.connection, command.name);
    if (auto fault = m_clientFaults.extract(before)) {
        note(command.name, fault.mapped());  // in this order, as in the Lab: the window tells a renaming by it
        note(before, {});
        for (const SessionId left : faultOf(command.name).sessions)  // of a client that has gone
            orderFault(left, {});
        m_clientFaults.insert_or_assign(command.name, fault.mapped());
    }
    return qs::say<Phrase::ClientNamed>(command.name);
}

// --- Faults between clients and servers ----------------------------------------------------------------------------

LocalEnsemble::Answer LocalEnsemble::expire(const command::ExpireSession& command) {
    const SessionId session = command.client.empty() ? command.session : sessionOf(command.client);
    if (!session) return command::noSessionOf(command.client, knowsClient(command.client));
    if (!leader()) return Error{{}, qs::say<Phrase::NoLeaderNow>()};
    if (!isOpen(session)) return Error{{}, qs::say<Phrase::NoSuchSession>(toString(session))};
    accept();
    m_collector.endingSession(session, m_cause);
    order(leader(), control::ExpireSession{session});
    return qs::say<Phrase::SessionEnds>();
}

LocalEnsemble::Answer LocalEnsemble::drop(const command::ResetClient& command) {
    if (!m_outside.has(command.client)) {
        if (const auto refused = m_clients->refusal(command)) return *refused;
        accept();
        m_clients->reset(command);
        return qs::say<Phrase::ConnectionReset>();
    }
    const NodeId server = m_outside.nodeOf(command.client);
    if (!server) return Error{{}, qs::say<Phrase::ClientNotConnected>(command.client)};
    accept();
    order(server, control::DropClient{m_outside.sessionOf(command.client)});
    return qs::say<Phrase::ConnectionReset>();
}

LocalEnsemble::ClientFault LocalEnsemble::faultOf(const std::string& client) const {
    const auto it = m_clientFaults.find(client);
    return it == m_clientFaults.end() ? ClientFault{} : it->second;
}

template <class C>
LocalEnsemble::Answer LocalEnsemble::changeFaultBy(const C& command) {
    const auto fault = command::faultAfter(command, faultOf(command.client), knowsClient(command.client), standing());
    if (!fault) return fault.error();
    accept();
    setFault(command.client, *fault);
    return command::answerTo(command);
}
LocalEnsemble::Answer LocalEnsemble::changeFault(const command::CutClient& command) {
    return changeFaultBy(command);
}
LocalEnsemble::Answer LocalEnsemble::changeFault(const command::HealClient& command) {
    return changeFaultBy(command);
}
LocalEnsemble::Answer LocalEnsemble::changeFault(const command::DelayClient& command) {
    return changeFaultBy(command);
}

void LocalEnsemble::note(const std::string& client, const command::ClientFault& fault) {
    write({}, {trace::ClientLinkChanged{{}, fault.cutFrom.bits(), fault.delay}, nullptr, client});
}

/// Replaces the fault of the client. A client may be trying to resume a session that has ended, so the orders for all
/// its sessions stay in force until the fault ends.
void LocalEnsemble::setFault(const std::string& client, const command::ClientFault& changed) {
    note(client, changed);
    ClientFault fault{changed, faultOf(client).sessions};
    if (const SessionId now = sessionOf(client)) fault.sessions.insert(now);
    for (const SessionId session : fault.sessions)
        orderFault(session, fault);
    if (fault.any()) {
        m_clientFaults.insert_or_assign(client, fault);
    } else {
        m_clientFaults.erase(client);
    }
}

void LocalEnsemble::orderFault(SessionId session, const command::ClientFault& fault) {
    for (const NodeId server : m_membership.all().nodes())
        order(server, control::ChangeClient{session, fault.cutFrom.contains(server), fault.delay});
}

}  // namespace qs::app
