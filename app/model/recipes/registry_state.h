// The picture of a service registry, from znodes, sessions and watches alone: who is listed by an ephemeral znode,
// since when nothing was heard from those that are silent, and in whom each consumer still believes.
#pragma once

#include <QStringList>
#include <string>
#include <vector>

#include "app/model/clients/client_info.h"

namespace qs::app {

struct RegisteredService {
    QString name;  ///< name of the znode
    SessionId session;
    std::int32_t timeoutMs = 0;  ///< timeout of the session
    SessionLifetime lifetime;    ///< the entry goes when the session ends
    /// State of the process, if it is one of this program; others count as running.
    trace::ClientProcessState state = trace::ClientProcessState::Running;
    VirtualTime unresponsiveFor;  ///< time since the newest sign of life; 0: the session is renewed
};

struct RegistryConsumer {
    QString clientLabel;
    std::size_t known = 0;  ///< number of services that the client takes for listed
    QStringList stale;      ///< those of them that are not listed any more
    QStringList missing;    ///< services that are listed, and that the client does not know yet
    bool isFrozen = false;
};

struct RegistryState {
    std::string path;
    std::vector<RegisteredService> services;  ///< by their names
    std::vector<RegistryConsumer> consumers;
};

RegistryState registryStateOf(const std::string& path, const TraceIndex& index, const ClientInfo& clients);

}  // namespace qs::app
