#include "app/backend/cluster/server_files.h"

#include <QDir>

#include "app/backend/cluster/cluster_config.h"
#include "app/common/save_file.h"
#include "engine/base/io/output_file.h"
#include "engine/server/control/apache_installation.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr const char* CommonSettings =
    "4lw.commands.whitelist=*\n"
    "admin.enableServer=false\n"
    "autopurge.purgeInterval=1\n"
    "preAllocSize=1024\n"
    "extendedTypesEnabled=true\n";

/// Returns the group and weight lines of zoo.cfg. ZooKeeper ignores weights unless groups are defined, so weighted
/// voters without groups are written as a single group.
QString quorumLines(const Membership& members) {
    QString out;
    std::vector<NodeSet> groups = members.groups;
    if (groups.empty() && !members.weights.empty()) groups = {members.voters};
    int number = 0;
    for (const NodeSet& group : groups) {
        QStringList ids;
        for (const NodeId each : group.nodes())
            ids << QString::number(each.value);
        out += u"group.%1=%2\n"_s.arg(++number).arg(ids.join(u':'));
    }
    for (const auto& [server, weight] : members.weights)
        out += u"weight.%1=%2\n"_s.arg(server.value).arg(weight);
    return out;
}

QString serverLines(const ServerFilesConfig& plan) {
    QString out;
    for (const NodeId each : plan.membership.allMembers().nodes()) {
        const ServerPorts& at = plan.ports.at(each.value - 1U);
        const std::string host = plan.isApache ? control::ApacheHostPrefix + toString(each) : "127.0.0.1";
        out += u"server.%1=%2:%3:%4%5\n"_s.arg(each.value)
                   .arg(QString::fromStdString(host))
                   .arg(at.quorumPort)
                   .arg(at.electionPort)
                   .arg(plan.membership.observers.contains(each) ? u":observer"_s : QString());
    }
    return out;
}

}  // namespace

QString serverConfigPath(const QString& directory, NodeId server) {
    return directory + u'/' + QString::number(server.value) + u"/zoo.cfg"_s;
}

Result<QString> zooConfigText(NodeId server, const QString& dataDir, const ServerFilesConfig& plan) {
    const Membership& members = plan.membership;
    QString out = u"tickTime=%1\ninitLimit=%2\nsyncLimit=%3\n"_s.arg(plan.limits.tick.ms())
                      .arg(plan.limits.initLimit)
                      .arg(plan.limits.syncLimit);
    out += u"clientPortAddress=%1\n"_s.arg(plan.isApache ? u"localhost"_s : plan.clientAddress);
    out += QString::fromLatin1(CommonSettings);
    if (plan.protocol == Protocol::MultiPaxos) out += u"consensus=multipaxos\n"_s;
    out += u"dataDir=%1\nclientPort=%2\n"_s.arg(escapedProperty(dataDir),
                                                QString::number(plan.ports.at(server.value - 1U).clientPort));
    if (members.observers.contains(server)) out += u"peerType=observer\n"_s;
    if (members.allMembers().size() > 1) out += serverLines(plan) + quorumLines(members);
    return editedConfig(out, {plan.settings}, server.value - 1, plan.isApache);
}

std::optional<Error> writeServer(const QString& serverDirectory, NodeId server, const std::string& zooConfig) {
    const QString data = serverDirectory + u"/data"_s;
    if (std::error_code error; !std::filesystem::create_directories(nativePath(data), error) && error)
        return fileError(data, QString::fromStdString(error.message()));
    if (auto error = io::saveFile(nativePath(data + u"/myid"_s), toString(server) + '\n')) return error;
    return io::saveFile(nativePath(serverDirectory + u"/zoo.cfg"_s), zooConfig, io::FileAccess::OwnerOnly);
}

std::optional<Error> writeServerFiles(const QString& directory, const ServerFilesConfig& plan) {
    for (const NodeId server : plan.membership.allMembers().nodes()) {
        const QString own = QDir(directory).absoluteFilePath(QString::number(server.value));
        const auto text = zooConfigText(server, own + u"/data"_s, plan);
        if (auto error = text ? writeServer(own, server, text->toStdString()) : text.error()) return error;
    }
    return std::nullopt;
}

}  // namespace qs::app
