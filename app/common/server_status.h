// Value types for the state of a local cluster's server processes.
#pragma once

#include <QList>
#include <QStringList>

#include "engine/base/protocol.h"
#include "engine/trace/record/record.h"

namespace qs {

struct ServerStatus {
    NodeId id;
    quint16 clientPort = 0;
    bool isMember = true;     ///< false while the server joins or leaves the ensemble
    QString problem = {};     ///< Why the server could not start with its current files, or empty.
    bool hasCrashed = false;  ///< The last process of the server ended without a graceful stop.
    qint64 pid = 0;           ///< 0 if the server is not running, in which case all later fields have their defaults
    trace::Role role = trace::Role::Down;
    bool isServing = false;
    bool isFrozen = false;
    bool needsRestart = false;  ///< The configuration file has changed since the server started.
    quint64 lastZxid = 0;
    int connectionCount = 0;
    qint64 residentBytes = 0;
    qint64 uptimeMs = 0;

    bool isHealthy() const { return isServing && !isFrozen; }
    bool operator==(const ServerStatus&) const = default;
};

struct ServersReport {
    Protocol protocol = DefaultProtocol;
    QString host;                 ///< The address to which clients connect.
    QList<ServerStatus> servers;  ///< Ordered by ID.
    /// The configuration has changed in a way that all servers must adopt at once, so a rolling restart cannot apply
    /// it.
    bool needsClusterRestart = false;
    quint64 violationCount = 0;    ///< The number of invariant violations since the cluster started.
    QString uncheckedReason = {};  ///< Why the invariants are no longer checked, or empty.
    QString historyProblem = {};   ///< Why the history is not being stored although it is turned on, or empty.
    bool hasQuorum = false;        ///< A leader and a quorum of voters are serving.
    NodeId leader = {};            ///< The serving leader with the highest epoch, even if it is frozen, or null.
    QStringList faults = {};       ///< The commands that would inject the active faults of links, disks and clients.
    bool tracesReads = false;      ///< The reads that set no watch are being recorded.
    QString sites = {};  ///< The arguments of the `sites` command that is in effect, or empty if there are no sites.

    /// Returns the connect string, which includes the members that are down.
    QString address() const {
        QStringList out;
        for (const ServerStatus& server : servers)
            if (server.isMember) out << host + u':' + QString::number(server.clientPort);
        return out.join(u',');
    }
    bool operator==(const ServersReport&) const = default;
};

}  // namespace qs
