#include "app/cluster/directory/server_files.h"

#include <sys/stat.h>

#include <QDir>
#include <cerrno>

#include "app/cluster/directory/cluster_config.h"
#include "app/common/save_file.h"
#include "app/common/strings/plain_error.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/io/output_file.h"
#include "engine/server/control/apache_installation.h"
#include "engine/server/storage/names.h"
#include "engine/zookeeper/codec/snapshot.h"
#include "engine/zookeeper/config/properties.h"

namespace qs::cluster {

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
    for (const NodeSet& group : groups)
        out += u"group.%1=%2\n"_s.arg(++number).arg(toStringList(group.nodes()).join(u':'));

    for (const auto& [server, weight] : members.weights)
        out += u"weight.%1=%2\n"_s.arg(server.value).arg(weight);
    return out;
}

QString clientHostOf(const ServerFilesConfig& plan) {
    return plan.isApache ? u"localhost"_s : plan.clientAddress;
}

/// Curator follows a membership change by reading the client addresses from /zookeeper/config. It would replace 0.0.0.0
/// with the loopback address of the quorum port, which is wrong on another computer, so that address is left out.
QString serverLines(const ServerFilesConfig& plan) {
    QString out;
    for (const NodeId each : plan.membership.allMembers().nodes()) {
        const backend::ServerPorts& ports = plan.ports.at(each.value - 1U);
        const std::string host = plan.isApache ? control::ApacheHostPrefix + toString(each) : "127.0.0.1";
        out += u"server.%1=%2:%3:%4%5"_s.arg(each.value)
                   .arg(toQString(host))
                   .arg(ports.quorumPort)
                   .arg(ports.electionPort)
                   .arg(plan.membership.observers.contains(each) ? u":observer"_s : QString());
        if (plan.clientAddress != u"0.0.0.0") out += u";%1:%2"_s.arg(clientHostOf(plan)).arg(ports.clientPort);
        out += u'\n';
    }
    return out;
}

}  // namespace

Result<void> makePrivateDirectory(const QString& directory) {
    if (QFileInfo(directory).isDir()) return {};
    QS_TRY(makePrivateDirectory(QFileInfo(directory).absolutePath()));
    const int reason = ::mkdir(nativePath(directory).c_str(), S_IRWXU) == 0 ? 0 : errno;
    if (QFileInfo(directory).isDir()) return {};
    return fileError(directory, qt_error_string(reason));
}

QString serverConfigPath(const QString& directory, NodeId server) {
    return directory + u'/' + QString::number(server.value) + u"/zoo.cfg"_s;
}

Result<QString> zooConfigText(NodeId server, const QString& dataDir, const ServerFilesConfig& plan) {
    const Membership& members = plan.membership;
    QString out = u"tickTime=%1\ninitLimit=%2\nsyncLimit=%3\n"_s.arg(plan.limits.tick.ms())
                      .arg(plan.limits.initLimit)
                      .arg(plan.limits.syncLimit);

    out += u"clientPortAddress=%1\n"_s.arg(clientHostOf(plan));
    out += QString::fromLatin1(CommonSettings);
    if (plan.protocol != DefaultProtocol) out += u"consensus=%1\n"_s.arg(toQString(plan.protocol));
    out += u"dataDir=%1\nclientPort=%2\n"_s.arg(toQString(config::escapedProperty(dataDir.toStdString())),
                                                QString::number(plan.ports.at(server.value - 1U).clientPort));

    if (members.observers.contains(server)) out += u"peerType=observer\n"_s;
    if (members.allMembers().size() > 1) out += serverLines(plan) + quorumLines(members);
    return editedConfig(out, {plan.settings}, server.value - 1, plan.isApache);
}

Result<void> writeServer(const QString& serverDirectory, NodeId server, const std::string& zooConfig) {
    const QString data = serverDirectory + u"/data"_s;
    QS_TRY(makePrivateDirectory(data));
    QS_TRY(io::saveFile(nativePath(data + u"/myid"_s), toString(server) + '\n'));
    return io::saveFile(nativePath(serverDirectory + u"/zoo.cfg"_s), zooConfig, io::FileAccess::OwnerOnly);
}

Result<void> writeInitialSnapshot(const QString& dataDir, const tree::Tree& tree) {
    const QString directory = dataDir + u"/version-2"_s;
    QS_TRY(makePrivateDirectory(directory));

    const std::string name = storage::makeFileName(storage::SnapshotPrefix, tree.lastZxid());
    auto created = io::OutputFile::create(nativePath(directory) / name, io::FileAccess::OwnerOnly);
    QS_TRY(created);
    io::OutputFile file = std::move(created).value();

    Result<void> written;
    codec::writeSnapshot(tree, [&](std::string_view chunk) { return (written = file.write(chunk)).ok(); });
    return written.ok() ? file.commit() : written;
}

Result<void> writeServerFiles(const QString& directory, const ServerFilesConfig& plan) {
    for (const NodeId server : plan.membership.allMembers().nodes()) {
        const QString own = QDir(directory).absoluteFilePath(QString::number(server.value));
        const auto text = zooConfigText(server, own + u"/data"_s, plan);
        QS_TRY(text);
        QS_TRY(writeServer(own, server, text->toStdString()));
    }
    return {};
}

}  // namespace qs::cluster
