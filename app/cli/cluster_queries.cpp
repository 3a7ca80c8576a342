#include "app/cli/cluster_queries.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QThread>
#include <algorithm>
#include <cstdio>

#include "app/cli/history_actions.h"
#include "app/cluster/daemon/daemon_connection.h"
#include "app/cluster/directory/cluster_config.h"
#include "app/cluster/directory/cluster_log.h"
#include "app/common/process/diagnostic.h"
#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/io/standard_streams.h"
#include "engine/base/phrases.h"
#include "engine/base/printable.h"
#include "engine/server/control/apache_installation.h"

namespace qs::cli {

using namespace Qt::StringLiterals;
using cluster::Cluster;
using cluster::ClusterStatus;
using process::failWith;

void printJson(const QJsonValue& json, QJsonDocument::JsonFormat format) {
    std::puts(printableJson(json, format).constData());
}

void printTable(const QList<QStringList>& rows) {
    QList<qsizetype> widths(rows.first().size());
    for (const QStringList& row : rows)
        for (qsizetype i = 0; i < row.size(); ++i)
            widths[i] = std::max(widths[i], row[i].size());

    for (const QStringList& row : rows) {
        QString line;
        for (qsizetype i = 0; i < row.size(); ++i)
            line += row[i].leftJustified(widths[i] + 2);
        while (line.endsWith(u' '))
            line.chop(1);
        printLine(line);
    }
}

namespace {

QString stateName(Cluster::State state) {
    if (state == Cluster::State::Running) return u"running"_s;
    return state == Cluster::State::Stopped ? u"stopped"_s : u"crashed"_s;
}

QString stateText(const ClusterStatus& status) {
    return status.lacksQuorum() ? u"no quorum"_s : stateName(status.state);
}

QString stateName(const ServerStatus& server, Cluster::State cluster) {
    // Only the daemon knew which servers had been stopped before it crashed.
    if (cluster == Cluster::State::Crashed) return u"down"_s;

    if (server.pid == 0) return server.hasCrashed ? u"crashed"_s : u"stopped"_s;
    if (server.isFrozen) return u"frozen"_s;
    return server.isServing ? u"serving"_s : u"waiting"_s;
}

QString roleName(const ServerStatus& server) {
    return toQString(server.role).toLower();
}

QString zxidText(const ServerStatus& server, Protocol protocol) {
    return toQString(formatPosition(protocol, Zxid{server.lastZxid}));
}

QJsonObject summaryJson(const ClusterStatus& status) {
    QJsonObject out{{u"name"_s, status.name}, {u"state"_s, stateName(status.state)}};
    if (status.error) out.insert(u"error"_s, toQString(status.error->message()));
    if (status.report.servers.isEmpty()) return out;

    out.insert(u"protocol"_s, toQString(status.report.protocol));
    out.insert(u"implementation"_s, status.isApache ? u"apache"_s : u"quorumscope"_s);
    out.insert(u"serverCount"_s, status.report.servers.size());
    out.insert(u"address"_s, status.report.address());
    if (status.state == Cluster::State::Running && !status.error) out.insert(u"hasQuorum"_s, !status.lacksQuorum());
    return out;
}

QJsonObject serverJson(const ServerStatus& server, Cluster::State cluster) {
    QJsonObject out{
        {u"id"_s, server.id.value}, {u"state"_s, stateName(server, cluster)}, {u"clientPort"_s, server.clientPort}};
    out.insert(u"member"_s, server.isMember);
    if (!server.problem.isEmpty()) out.insert(u"problem"_s, server.problem);
    if (server.pid == 0) return out;

    out.insert(u"role"_s, roleName(server));
    out.insert(u"pid"_s, server.pid);
    out.insert(u"lastZxid"_s, QString(u"0x"_s + QString::number(server.lastZxid, 16)));
    out.insert(u"connections"_s, server.connectionCount);
    out.insert(u"memoryBytes"_s, server.residentBytes);
    out.insert(u"uptimeMs"_s, server.uptimeMs);
    out.insert(u"needsRestart"_s, server.needsRestart);
    return out;
}

QString invariantsText(const ServersReport& report) {
    if (report.violationCount != 0) return u"violated"_s;
    return report.uncheckedReason.isEmpty() ? u"checked"_s : report.uncheckedReason;
}

void printStatusSummary(const Cluster& cluster, const ClusterStatus& status, const Result<backend::ServerSet>& set) {
    const ServersReport& report = status.report;
    QList<QStringList> summary{{u"Cluster:"_s, status.name},
                               {u"State:"_s, stateText(status)},
                               {u"Protocol:"_s, toQString(report.protocol)},
                               {u"Address:"_s, report.address()},
                               {u"Directory:"_s, cluster.directory()}};
    const auto add = [&summary](const QString& label, const QStringList& values) {
        if (!values.isEmpty()) summary << QStringList{label, values.join(u' ')};
    };
    const auto addLines = [&add](QString label, const QStringList& lines) {
        for (const QString& line : lines)
            add(std::exchange(label, {}), {line});
    };

    if (set) {
        if (set->isApache()) {
            const auto found = control::findApacheInstallation(set->apacheHome.toStdString());
            add(u"Servers:"_s,
                {found ? u"Apache ZooKeeper %1 in %2"_s.arg(QString::fromLatin1(found->version), set->apacheHome)
                       : toQString(found.error().message())});
        }
        add(u"Config:"_s, set->ownsData ? QStringList{cluster.directory() + u"/*/zoo.cfg"_s} : set->configPaths());
        add(u"Admin:"_s, set->urls(&backend::ServerEntry::adminUrl));
        add(u"Metrics:"_s, set->urls(&backend::ServerEntry::metricsUrl));
    }

    const bool isRunning = status.state == Cluster::State::Running;
    if (isRunning) add(u"Invariants:"_s, {invariantsText(report)});
    if (!report.historyProblem.isEmpty()) {
        add(u"History:"_s, {u"not stored: "_s + report.historyProblem});
    } else if (QFileInfo::exists(cluster.historyDirectory())) {
        add(u"History:"_s, {cluster.historyDirectory()});
    }
    if (isRunning)
        add(u"Reads:"_s, {report.tracesReads ? u"all recorded"_s : u"recorded only if they set a watch or fail"_s});

    if (!report.sites.isEmpty()) add(u"Sites:"_s, {report.sites});
    addLines(u"Faults:"_s, report.faults);

    QStringList incidents = readRecentIncidents(cluster);
    if (!incidents.isEmpty())
        incidents << u"For details, run 'quorumscope history incidents %1 --since 1h'."_s.arg(status.name);
    addLines(u"Incidents:"_s, incidents);

    printTable(summary);
}

void printServerTable(const ClusterStatus& status) {
    QList<QStringList> rows{u"ID STATE ROLE PORT PID ZXID CONNECTIONS MEMORY UPTIME"_s.split(u' ')};
    for (const ServerStatus& server : status.report.servers) {
        rows << QStringList{QString::number(server.id.value), stateName(server, status.state),
                            server.pid == 0 ? u"-"_s : roleName(server), QString::number(server.clientPort)};
        if (server.pid == 0) continue;

        rows.last() << QString::number(server.pid) << zxidText(server, status.report.protocol)
                    << QString::number(server.connectionCount) << u"%1MiB"_s.arg(server.residentBytes >> 20)
                    << durationText(VirtualTime::ofMs(server.uptimeMs), SmallestUnit::Second);
    }

    printLine({});
    printTable(rows);
}

/// Prints what needs the user's attention: servers that cannot start or are not members, and pending changes.
void printStatusAdvice(const ClusterStatus& status, const Result<backend::ServerSet>& set) {
    const ServersReport& report = status.report;
    for (const ServerStatus& server : report.servers) {
        if (server.isMember && server.problem.isEmpty()) continue;

        printLine({});
        if (!server.problem.isEmpty())
            printLine(u"Server %1 cannot start: %2"_s.arg(server.id.value).arg(server.problem));
        if (server.isMember) continue;

        const bool canRemove = set && set->fixedMembershipReason().empty();
        if (canRemove) {
            printLine(u"Server %1 is not a member. To delete it, run 'quorumscope cluster remove-server %2 %1'."_s
                          .arg(server.id.value)
                          .arg(status.name));
        } else {
            printLine(u"Server %1 is not a member."_s.arg(server.id.value));
        }
    }

    if (!report.needsClusterRestart && std::ranges::none_of(report.servers, &ServerStatus::needsRestart)) return;

    printLine({});
    const bool canRoll = set && backend::allowsRollingRestart(report, set->membership);
    printLine(u"The configuration has changed. To apply it, run 'quorumscope cluster restart %1%2'."_s.arg(
        status.name, canRoll ? u" --rolling"_s : QString()));
}

QJsonObject statusJson(const Cluster& cluster, const ClusterStatus& status) {
    const ServersReport& report = status.report;
    QJsonArray servers;
    for (const ServerStatus& server : report.servers)
        servers << serverJson(server, status.state);

    QJsonObject out = summaryJson(status);
    out.insert(u"servers"_s, servers);
    out.insert(u"directory"_s, cluster.directory());
    out.insert(u"needsClusterRestart"_s, report.needsClusterRestart);
    out.insert(u"faults"_s, QJsonArray::fromStringList(report.faults));
    if (!report.sites.isEmpty()) out.insert(u"sites"_s, report.sites);

    out.insert(u"violations"_s, static_cast<qint64>(report.violationCount));
    out.insert(u"invariantsChecked"_s, status.state == Cluster::State::Running && report.uncheckedReason.isEmpty());
    if (!report.historyProblem.isEmpty()) out.insert(u"historyProblem"_s, report.historyProblem);
    out.insert(u"recordsReads"_s, report.tracesReads);
    return out;
}

QString describeLoss(const Cluster& cluster, const DataLossReport& loss) {
    return u"%1 For details, run 'quorumscope history explain %2 %3'."_s.arg(loss.text, cluster.name(),
                                                                             loss.incidentId);
}

}  // namespace

void warnOfDataLoss(const Cluster& cluster) {
    const auto report = cluster::DaemonConnection::reportOf(cluster);
    if (!report || report->violationCount == 0) return;

    if (const auto loss = readDataLoss(cluster)) failWith("warning: " + describeLoss(cluster, *loss).toStdString());
}

void printLine(const QString& line) {
    std::puts(toPrintable(line.toStdString()).c_str());
}

int printClusterList(bool asJson) {
    QJsonArray json;
    QList<QStringList> rows{u"NAME STATE PROTOCOL SERVERS ADDRESS"_s.split(u' ')};
    for (const ClusterStatus& status : cluster::readAllClusters()) {
        json << summaryJson(status);
        rows << QStringList{status.name, stateText(status)};
        if (status.error) {
            rows.last() << u"-"_s << u"-"_s << toQString(status.error->message());
        } else {
            rows.last() << toQString(status.report.protocol) << QString::number(status.report.servers.size())
                        << status.report.address();
        }
    }

    if (asJson) {
        printJson(json);
    } else {
        printTable(rows);
    }
    return 0;
}

int printClusterStatus(const Cluster& cluster, bool asJson) {
    const ClusterStatus status = cluster::readClusterStatus(cluster, cluster::DaemonConnection::DefaultTimeoutMs);
    if (status.error) return failWith(*status.error, process::ExitRefused);

    const std::optional<DataLossReport> loss = status.report.violationCount == 0 ? std::nullopt : readDataLoss(cluster);
    if (asJson) {
        QJsonObject json = statusJson(cluster, status);
        if (loss) json.insert(u"dataLossIncident"_s, loss->incidentId);
        printJson(json);
    } else {
        const auto set = cluster.servers();
        printStatusSummary(cluster, status, set);
        printServerTable(status);
        printStatusAdvice(status, set);
    }

    if (status.state != Cluster::State::Running)
        return failWith(cluster::DaemonConnection::checkRunning(cluster).failure().value_or(Error{}),
                        process::ExitRefused);
    if (loss) return failWith(describeLoss(cluster, *loss).toStdString(), process::ExitViolation);
    if (status.report.violationCount != 0)
        return failWith("an invariant was violated; see 'quorumscope cluster logs " + status.name.toStdString() + "'",
                        process::ExitViolation);
    if (status.lacksQuorum())
        return failWith("the cluster has no quorum, or is electing a leader", process::ExitRefused);
    return 0;
}

int printClusterAddress(const Cluster& cluster, bool asJson) {
    const auto report = cluster::DaemonConnection::reportOf(cluster);
    if (!report) return failWith(report.error(), process::ExitRefused);

    if (asJson) {
        printJson(QJsonObject{{u"address"_s, report->address()}});
    } else {
        printLine(report->address());
    }
    return 0;
}

int printClusterConfig(const Cluster& cluster, const QStringList& keys, bool asJson) {
    const auto set = cluster.servers();
    const auto all = set ? cluster::readConfigEntries(*set) : set.error();
    if (!all) return failWith(all.error());

    for (const QString& key : keys)
        if (!std::ranges::contains(*all, key, &cluster::ConfigEntry::key))
            return failWith(key.toStdString() + " is not set", process::ExitRefused);

    QJsonArray json;
    for (const cluster::ConfigEntry& entry : *all) {
        if (!keys.isEmpty() && !keys.contains(entry.key)) continue;

        QJsonObject object{{u"key"_s, entry.key}, {u"value"_s, entry.value}};
        if (entry.server) object.insert(u"server"_s, entry.server.value);
        json << object;

        if (!asJson)
            printLine(entry.key + u'=' + entry.value +
                      (entry.server ? u"  # server %1"_s.arg(entry.server.value) : QString()));
    }

    if (asJson) printJson(json);
    return 0;
}

int printClusterLogs(const Cluster& cluster, NodeId server, bool follows, bool asJson) {
    constexpr int FollowIntervalMs = 100;
    for (cluster::ClusterLogReader reader(cluster);; QThread::msleep(FollowIntervalMs)) {
        for (const cluster::LogEntry& entry : reader.read()) {
            if (server && entry.server != server) continue;

            const QString source = entry.server ? u"server %1"_s.arg(entry.server.value) : u"cluster"_s;
            if (!asJson) {
                printLine(u"%1 %2 %3 %4"_s.arg(entry.time, source.leftJustified(9), entry.levelName().leftJustified(5),
                                               entry.message));
                continue;
            }

            const QString time = isoTime(QDateTime::fromString(entry.time, Qt::ISODateWithMs));
            QJsonObject json{{u"time"_s, time}, {u"level"_s, entry.levelName()}, {u"message"_s, entry.message}};
            if (entry.server) json.insert(u"server"_s, entry.server.value);
            printJson(json, QJsonDocument::Compact);
        }

        const bool isAbandoned = std::fflush(stdout) != 0 || io::isOutputClosed();
        if (!follows || isAbandoned || !QFileInfo::exists(cluster.directory())) return 0;
    }
}

}  // namespace qs::cli
