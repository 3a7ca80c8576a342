// Keeps the runs on one cluster apart, and implements RunControl. A run cannot address the external clients of others,
// and its faults and built-in clients end with it.
#pragma once

#include "app/backend/api/controls.h"
#include "app/backend/local/local_fault_target.h"

namespace qs::backend {

struct ScopedCommand {
    qint64 run = 0;
    command::Command command;
};

class RunScopes {
public:
    /// The referenced objects must outlive this one.
    RunScopes(ServerSupervisor& servers, LocalClients& clients, LocalFaultTarget& target)
        : m_servers(servers), m_clients(clients), m_target(target) {}

    /// The following two functions return what they are waiting for, or an empty text once they are done.
    Result<Text> begin(const RunScope& scope);
    Text end(qint64 run);
    Result<Text> execute(const ScopedCommand& scoped);
    /// Continues to clean up after the runs that have ended. Call this periodically.
    void advance();
    bool isTestRunning() const;

private:
    struct Run {
        RunScope scope;
        std::set<std::string> earlierClients;
        NodeSet servingAtStart;
        std::vector<command::Command> recoveries = {};  ///< The commands that would clear the run's active faults.
        std::set<std::string> builtInClients = {};
        std::set<SessionId> sessionsToExpire = {};
        std::optional<QDeadlineTimer> cleanupDeadline = {};  ///< Set once the run has ended.
        QDeadlineTimer nextExpiry = {};
        std::optional<Sites> earlierSites = {};  ///< Set once the run has changed the sites.
        bool hasInjected = false;                ///< The run has used the FaultInjector.
    };

    Result<Text> executeByName(const ScopedCommand& scoped);
    NodeSet servingServers() const;
    /// Returns true if nothing is left to do.
    bool cleanUp(Run& run);

    ServerSupervisor& m_servers;
    LocalClients& m_clients;
    LocalFaultTarget& m_target;
    std::map<qint64, Run> m_runs;
};

}  // namespace qs::backend
