// The state of a service registry, derived only from znodes, sessions and watches: which instances are registered, how
// long each has been unresponsive, and which instances each consumer believes are up.
#pragma once

#include <QStringList>
#include <string>
#include <vector>

#include "app/model/clients/client_info.h"

namespace qs::model {

struct RegisteredService {
    QString name;  ///< The znode name.
    SessionId session;
    std::int32_t timeoutMs = 0;  ///< The session timeout.
    SessionLifetime lifetime;    ///< The time until the instance's session expires and its registration is removed.
    /// The process state of a built-in client. External clients are assumed to be running.
    trace::ClientProcessState processState = trace::ClientProcessState::Running;
    VirtualTime timeSinceHeartbeat;  ///< Time since the last heartbeat, or 0 if the session is being renewed.
};

struct RegistryConsumer {
    QString clientLabel;
    std::size_t cachedInstanceCount = 0;  ///< The number of instances in the consumer's cached list.
    QStringList staleInstances;           ///< Cached instances that are no longer registered.
    QStringList missingInstances;         ///< Registered instances that the consumer has not seen yet.
    bool isFrozen = false;
    bool isUncertain = false;  ///< The consumer may have read a newer list in a request that was not recorded.
};

struct RegistryState {
    std::string path;
    std::vector<RegisteredService> services;  ///< Sorted by name.
    std::vector<RegistryConsumer> consumers;
};

RegistryState registryStateOf(const std::string& path, bool tracesAllReads, const TraceIndex& index,
                              const ClientInfo& clients);
/// Returns whether `path` has ephemeral children that do not appear to belong to a lock or an election.
bool isRegistry(const std::string& path, const TraceIndex& index, const ClientInfo& clients);

}  // namespace qs::model
