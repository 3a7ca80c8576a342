#include "app/backend/local/local_fault_target.h"

#include "app/backend/local/unsupported_commands.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/phrases.h"
#include "engine/simulation/executor/executor.h"

namespace qs::backend {

namespace {

/// Returns the control commands that put a cut or a fault of a disk into effect, each with its server.
std::vector<std::pair<NodeId, control::ControlCommand>> controlCommandsFor(const Fault& fault) {
    // While a direction is cut, neither server connects to the other, and the receiver does not read from the sender.
    if (fault.kind == FaultKind::Cut)
        return {{fault.to, control::CutLink{.peer = fault.from, .isIncoming = true, .isCut = fault.on}},
                {fault.from, control::CutLink{.peer = fault.to, .isIncoming = false, .isCut = fault.on}}};
    if (fault.type().group() == FaultKind::Disk)
        return {{fault.from, control::SetDiskFault{fault.kind, fault.asTime()}}};
    return {};
}

}  // namespace

LocalFaultTarget::LocalFaultTarget(ServerSupervisor& servers, LocalTraceSource& traceSource, LocalClients& clients)
    : m_servers(servers),
      m_trace(traceSource),
      m_clients(clients),
      m_programStates(m_external.programs(), traceSource),
      m_admission(servers, traceSource, m_external, *this, std::bind_front(&LocalFaultTarget::nameStatus, this)),
      m_clientFaults(servers, traceSource, [this](const std::string& name) { return client(name).session; }) {
    m_injectorTimer.setSingleShot(true);
    m_injectorTimer.setTimerType(Qt::PreciseTimer);
    m_injectorTimer.callOnTimeout([this] {
        // A stale read must see which servers the clients use now, and the published trace lags.
        const command::Inject* armed = m_injector.armedCommand();
        if (armed && armed->fault == RequestFault::StaleRead) m_servers.catchUp();
        m_injector.onTimerFired(*this);
    });
}

Result<Text> LocalFaultTarget::execute(const command::Command& command, trace::CommandSource source) {
    if (const Text reason = refusalOf(command); !reason.empty()) return Error{{}, reason};

    // A client knows of its session before the published trace does.
    const bool needsSessions = isOneOf<command::ExpireSession>(command) || !command::faultedClientOf(command).empty();
    if (needsSessions) {
        m_servers.catchUp();
    } else {
        m_servers.readReports();
    }
    m_servers.detectStopSignals();

    Result<Text> response = executor::CommandExecutor(*this, command, source).execute();
    m_trace.setCause(0);
    return response;
}

Result<Text> LocalFaultTarget::executeByLabel(
    const command::Command& command, const std::function<Result<Text>(const command::Command&)>& executeByName) {
    if (!command::faultedClientOf(command).empty()) m_servers.catchUp();
    return m_external.programs().executeByLabel(command, std::bind_front(&LocalFaultTarget::nameStatus, this),
                                                executeByName);
}

Text LocalFaultTarget::refusalOf(const command::Command& command) const {
    if (Text reason = localUnsupportedReason(command, m_servers.serverSet().coverage()); !reason.empty()) return reason;

    const auto* disk = std::get_if<command::DiskFault>(&command);
    const bool isWipe = disk && disk->kind == command::DiskFault::Kind::Wipe;
    if (isWipe && !m_servers.serverSet().ownsData) return makeText<Phrase::CannotWipeExternalData>();

    const auto* request = std::get_if<command::ClientRequest>(&command);
    const bool hasHashedPassword = request && request->isPasswordHashed;
    if (hasHashedPassword && client(request->client).startCommand && !recipes().contains(request->client))
        return makeText<Phrase::PasswordIsHashed>(request->data.substr(0, request->data.find(':')));

    const auto* inject = std::get_if<command::Inject>(&command);
    if (inject && client(inject->client).startCommand) return makeText<Phrase::InjectNeedsExternalClient>();
    return {};
}

trace::ActiveFaults LocalFaultTarget::allFaults() const {
    trace::ActiveFaults out = m_faults;
    for (const Fault& fault : m_clientFaults.all())
        out.apply(fault);
    return out;
}

std::vector<command::Command> LocalFaultTarget::recoveryCommands() {
    updateFrozenServers();
    const trace::ActiveFaults active = allFaults();
    std::vector<command::Command> out;

    for (const Fault& fault : active.all())
        out.push_back(command::recoveryFrom(fault));

    for (const std::string& name : clientNames()) {
        const executor::ClientInfo info = client(name);
        if (info.startCommand && info.process.state == trace::ClientProcessState::Frozen)
            out.push_back(command::ClientAction{command::ClientAction::Kind::Thaw, name});
        if (m_clientFaults.dropsResponse(info.session)) out.push_back(command::ResetClient{name});
    }

    // A server with a faulty disk can exit at any time.
    for (const NodeId id : m_servers.serverIds())
        if (!node(id).alive || node(id).diskFaulty) out.push_back(command::Restart{command::selectNode(id)});
    return out;
}

void LocalFaultTarget::forgetExitedPrograms() {
    for (const std::string& name : m_external.programs().exitedPrograms()) {
        if (m_clientFaults.faultOf(name).isActive()) m_clientFaults.set(name, {});
        m_external.releaseName(name);
    }
}

QStringList LocalFaultTarget::activeFaults() const {
    const trace::ActiveFaults faults = allFaults();
    QStringList out;
    for (const FaultScope scope : {FaultScope::Link, FaultScope::Node, FaultScope::Client})
        for (const Fault& fault : faults.all())
            if (fault.type().scope == scope && fault.kind != FaultKind::Frozen)
                out << toQString(command::format(command::injectionOf(fault)));

    if (const command::Inject* armed = m_injector.armedCommand()) out << toQString(command::format(*armed));
    return out;
}

const trace::ActiveFaults& LocalFaultTarget::faults(FaultScope) {
    updateFrozenServers();
    return m_faults;
}

void LocalFaultTarget::updateFrozenServers() {
    // A server can also be stopped by another program, and a crash ends its freeze.
    for (const NodeId id : m_servers.serverIds())
        m_faults.apply({FaultKind::Frozen, node(id).frozen, id});
}

void LocalFaultTarget::setFault(const Fault& fault) {
    if (fault.kind == FaultKind::Frozen) {
        if (fault.on) return m_servers.freeze(fault.from);
        return m_servers.thaw(fault.from);
    }

    m_faults.apply(fault);
    m_trace.write(fault.to ? NodeId() : fault.from, trace::toEvent(fault));

    if (fault.kind == FaultKind::Delay) m_servers.send(fault.to, delayOf(fault.from, fault.to));
    for (const auto& [server, command] : controlCommandsFor(fault))
        m_servers.send(server, command);
}

// --- Servers and disks ---------------------------------------------------------------------------------------------

Result<void> LocalFaultTarget::addServer(NodeId id, bool isObserver) {
    QS_TRY(m_servers.add(id, isObserver));
    m_clients.setServers(m_servers.serverIds());
    if (!m_sites.empty()) sendDelaysFrom(id);

    const Result<void> started = start(id);
    if (!started.ok()) membership().remove(id);
    return started;
}

void LocalFaultTarget::advanceMembership() {
    for (const NodeId removed : m_servers.advanceMembership()) {
        m_faults.removeNode(removed);
        m_clients.setServers(m_servers.serverIds());
    }
}

command::NodeRoles LocalFaultTarget::nodeRoles() const {
    command::NodeRoles out{
        .membership = m_servers.membership(), .leader = m_servers.leader(), .followers = {}, .sites = m_sites};
    for (const NodeId id : out.membership.allMembers().nodes()) {
        const ServerProcess& process = m_servers.process(id);
        if (process.status().role == trace::Role::Following) out.followers.insert(id);
        if (!process.isAlive() || process.isFrozen()) out.stopped.insert(id);
    }
    return out;
}

executor::NodeInfo LocalFaultTarget::node(NodeId id) const {
    const ServerProcess& process = m_servers.process(id);
    return {process.isAlive(), process.isFrozen(), m_faults.has(FaultKind::Disk, id)};
}

Result<void> LocalFaultTarget::start(NodeId id) {
    std::vector<control::ControlCommand> faults;
    for (const Fault& fault : m_faults.all())
        for (const auto& [server, command] : controlCommandsFor(fault))
            if (server == id) faults.push_back(command);

    for (const NodeId peer : m_servers.serverIds())
        if (const control::DelayLink link = delayOf(peer, id); link.delay != VirtualTime()) faults.push_back(link);
    faults.append_range(m_clientFaults.startupCommands(id));

    return m_servers.start(id, faults);
}

/// Wipes the disk. localUnsupportedReason() rejects all other kinds of disk damage.
Result<void> LocalFaultTarget::damageDisk(NodeId id, const command::DiskFault&) {
    QS_TRY(m_servers.wipe(id));
    m_trace.write(id, {trace::DiskDamaged{.what = {}, .readable = true}, nullptr, makeText<Phrase::DiskWiped>()});
    return {};
}

// --- Links ---------------------------------------------------------------------------------------------------------

control::DelayLink LocalFaultTarget::delayOf(NodeId from, NodeId to) const {
    const Fault* fault = m_faults.find(FaultKind::Delay, from, to);
    const VirtualTime total = m_sites.oneWayTime(from, to) + (fault ? fault->asTime() : VirtualTime());
    return {from, std::min(total, control::MaxDelay)};
}

void LocalFaultTarget::sendDelaysFrom(NodeId from) {
    for (const NodeId to : m_servers.serverIds())
        if (to != from) m_servers.send(to, delayOf(from, to));
}

void LocalFaultTarget::setSites(const Sites& sites) {
    m_sites = sites;
    m_trace.write({}, {trace::SitesChanged{}, nullptr, command::format(command::SetSites{sites})});
    for (const NodeId from : m_servers.serverIds())
        sendDelaysFrom(from);
}

bool LocalFaultTarget::healOtherFaults() {
    bool hadLinkFaults = false;
    for (const Fault& fault : std::vector(m_faults.all())) {  // A copy, because setFault() changes the list.
        if (!fault.to) continue;                              // Only the fault of a link has a receiver.
        setFault({.kind = fault.kind, .on = false, .from = fault.from, .to = fault.to});
        hadLinkFaults = true;
    }

    const bool hadClientFaults = m_clientFaults.healAll();
    return hadLinkFaults || hadClientFaults;
}

// --- Clients -------------------------------------------------------------------------------------------------------

executor::ClientInfo LocalFaultTarget::client(const std::string& name) const {
    executor::ClientInfo info = m_clients.clientInfo(name);
    info.isExternal = m_external.contains(name);
    if (info.isExternal) {
        info.server = m_external.nodeOf(name);
        info.connected = static_cast<bool>(info.server);
        if (info.connected) info.sessionTimeout = m_external.sessionTimeoutOf(name);
    }
    if (!info.startCommand) info.session = m_external.sessionOf(name);

    info.fault = m_clientFaults.faultOf(name);
    info.control = m_programStates.controlOf(name);
    if (info.control != executor::ProcessControl::None) info.process = m_programStates.processOf(name);
    return info;
}

void LocalFaultTarget::applyClientAction(const std::string& name, command::ClientAction::Kind action) {
    if (m_clients.clientInfo(name).startCommand) return m_clients.applyAction(name, action);
    m_programStates.apply(name, action);
}

void LocalFaultTarget::setProgramUnderTest(const ProgramUnderTest& program) {
    m_programStates.clear();
    m_external.programs().setProgramUnderTest(program);
}

command::ClientNameStatus LocalFaultTarget::nameStatus(const std::string& name) const {
    // This runs for every name of a process that opens a session, so it avoids the linear search in client().
    const bool isBuiltIn = m_clients.clientInfo(name).startCommand != nullptr;
    const bool isExternal = m_external.contains(name) || m_external.isPending(name) || m_programStates.isFrozen(name);
    return {isBuiltIn, isExternal, m_clientFaults.faultOf(name)};
}

std::set<std::string> LocalFaultTarget::clientNames() const {
    std::set<std::string> out = m_clients.names();
    out.merge(m_external.names());
    return out;
}

void LocalFaultTarget::submit(const command::ClientRequest& request) {
    m_trace.collector().expectClientRequest(request.client, m_trace.cause());
    m_clients.sendRequest(request);
}

void LocalFaultTarget::recordAbandonedRequest(const client::ResponseWithClientName& response) {
    const NodeSet running = m_servers.membership().allMembers().without(nodeRoles().stopped);
    const trace::AbandonReason outcome =
        client::abandonReasonOf(response, m_servers.membership(), running, m_faults.cutLinks());
    m_trace.write(response.server,
                  {trace::RequestAbandoned{{}, response.requestNumber, outcome}, nullptr, response.client});
}

void LocalFaultTarget::resetClient(const command::ResetClient& reset) {
    if (!m_external.contains(reset.client)) return m_clients.resetConnection(reset);
    m_servers.send(m_external.nodeOf(reset.client), control::DropClient{m_external.sessionOf(reset.client)});
}

void LocalFaultTarget::expire(SessionId session) {
    m_trace.collector().expectSessionExpiry(session, m_trace.cause());
    m_servers.send(m_servers.leader(), control::ExpireSession{session});
}

void LocalFaultTarget::trackClients(const trace::Batch& batch) {
    m_admission.update(batch);
    m_clientFaults.update(batch);
}

void LocalFaultTarget::nameClient(ConnectionId connection, const std::string& name) {
    const std::string before = m_external.rename(connection, name);
    m_clientFaults.rename(before, name);
}

}  // namespace qs::backend
