// Applies commands to a local cluster. Stores the active faults so that they can be reapplied to restarted servers.
#pragma once

#include <QTimer>

#include "app/backend/local/client_admission.h"
#include "app/backend/local/local_client_faults.h"
#include "app/backend/local/local_clients.h"
#include "app/backend/local/program_states.h"
#include "app/backend/local/server_supervisor.h"
#include "engine/simulation/executor/fault_injector.h"

namespace qs::backend {

class LocalFaultTarget final : executor::FaultTarget {
public:
    LocalFaultTarget(ServerSupervisor& servers, LocalTraceSource& traceSource, LocalClients& clients);

    Result<Text> execute(const command::Command& command, trace::CommandSource source) override;
    /// Disarms the `inject` command, or ends its fault soon. Returns false if there was nothing to do.
    bool cancelInjection() { return m_injector.cancel(*this); }
    /// Returns the sites with the servers that exist.
    Sites sites() const { return m_sites.forMembers(m_servers.membership().allMembers()); }
    /// Returns the faults of links, disks and clients, each as the command that injects it.
    QStringList activeFaults() const;
    /// Returns the commands that would clear all faults and start all servers, in the order in which they must run.
    std::vector<command::Command> recoveryCommands();
    /// Clears the faults of the external programs that have exited, and detaches their names from their sessions.
    void forgetExitedPrograms();
    /// Begins or ends a test of a program.
    void setProgramUnderTest(const ProgramUnderTest& program);
    /// See net::ProgramNames::executeByLabel().
    Result<Text> executeByLabel(const command::Command& command,
                                const std::function<Result<Text>(const command::Command&)>& executeByName);
    ExternalClientNames& externalNames() { return m_external; }
    /// Takes the next step of the pending membership changes.
    void advanceMembership();
    ClientAdmission& admission() { return m_admission; }
    /// Names and admits external clients, and applies client faults to new sessions.
    void trackClients(const trace::Batch& batch);
    /// Records why a request of a built-in client ended without a response.
    void recordAbandonedRequest(const client::ResponseWithClientName& response);

private:
    using Link = executor::Link;

    /// Returns why this cluster refuses a command that the executor would accept, or an empty text.
    Text refusalOf(const command::Command& command) const;
    trace::ActiveFaults allFaults() const;
    void updateFrozenServers();
    /// Returns the delay of a link, which is the time between its sites plus that of its fault.
    control::DelayLink delayOf(NodeId from, NodeId to) const;
    /// Tells the other servers the delay of their link from `from`.
    void sendDelaysFrom(NodeId from);
    command::ClientNameStatus nameStatus(const std::string& name) const;

    std::uint64_t record(const std::string& command, trace::CommandSource source) override {
        return m_trace.write({}, {trace::CommandIssued{source, {}}, nullptr, command});
    }
    void setCause(std::uint64_t cause) override { m_trace.setCause(cause); }
    command::NodeRoles nodeRoles() const override;
    executor::NodeInfo node(NodeId id) const override;
    Result<void> start(NodeId id) override;
    void kill(NodeId id) override { m_servers.kill(id); }
    void stop(NodeId id) override { m_servers.stop(id); }
    const trace::ActiveFaults& faults(FaultScope) override;
    void setFault(const Fault& fault) override;
    void setSites(const Sites& sites) override;
    executor::MembershipManager& membership() override { return m_servers.membershipManager(); }
    Text fixedMembershipReason() const override { return m_servers.serverSet().fixedMembershipReason(); }
    Result<void> addServer(NodeId id, bool isObserver) override;
    Result<void> damageDisk(NodeId id, const command::DiskFault&) override;
    void resetLink(Link link, std::uint32_t) override { m_servers.send(link.first, control::ResetLink{link.second}); }
    bool healOtherFaults() override;
    executor::ClientInfo client(const std::string& name) const override;
    std::set<std::string> clientNames() const override;
    bool areTogether(const std::string& first, const std::string& second) const override {
        return first == second || m_programStates.areTogether(first, second);
    }
    bool controlsProcesses() const override { return m_external.programs().programUnderTest().root != 0; }
    const recipes::RecipeClients& recipes() const override { return m_clients.recipes(); }
    bool hasSession(SessionId session) override { return m_external.isSessionOpen(session); }
    bool isOpen(ConnectionId connection) const override { return m_external.isConnected(connection); }
    bool isNameTaken(const std::string& name, trace::CommandSource) const override {
        return client(name).startCommand || m_external.isReserved(name);
    }
    void startClient(const command::StartClient& start, std::vector<NodeId> servers) override {
        m_clients.startClient(start, std::move(servers));
    }
    void submit(const command::ClientRequest& request) override;
    Text runRecipe(const command::RunRecipe& recipe) override {
        return m_clients.runRecipe(recipe, [this](const std::string& name) { return client(name).exists(); });
    }
    void applyClientAction(const std::string& name, command::ClientAction::Kind action) override;
    void resetClient(const command::ResetClient& reset) override;
    void dropResponse(SessionId session) override { m_clientFaults.dropResponse(session); }
    void setClientFault(const std::string& name, const ClientFault& fault) override { m_clientFaults.set(name, fault); }
    void nameClient(ConnectionId connection, const std::string& name) override;
    void expire(SessionId session) override;
    executor::FaultInjector& injector() override { return m_injector; }
    void holdRequests(const RequestPattern& pattern) override {
        m_servers.applySetting(control::HoldRequests{pattern});
    }
    void disarmGate(NodeId server, ConnectionId connection) override { m_servers.admit(server, {connection}); }
    void setInjectorTimer(VirtualTime delay) override { m_injectorTimer.start(std::chrono::milliseconds(delay.ms())); }

    ServerSupervisor& m_servers;
    LocalTraceSource& m_trace;
    LocalClients& m_clients;
    ExternalClientNames m_external;
    ProgramStates m_programStates;
    executor::FaultInjector m_injector;
    QTimer m_injectorTimer;
    ClientAdmission m_admission;
    trace::ActiveFaults m_faults;  ///< The faults of nodes and links.
    LocalClientFaults m_clientFaults;
    Sites m_sites;
};

}  // namespace qs::backend
