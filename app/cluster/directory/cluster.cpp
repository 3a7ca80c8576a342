#include "app/cluster/directory/cluster.h"

#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>
#include <csignal>

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QStandardPaths>
#include <cerrno>

#include "app/cluster/directory/cluster_ports.h"
#include "app/cluster/directory/cluster_progress.h"
#include "app/cluster/directory/server_files.h"
#include "app/common/save_file.h"
#include "app/common/strings/plain_error.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/io/output_file.h"
#include "engine/base/io/trusted_path.h"
#include "engine/base/phrases.h"
#include "engine/server/control/apache_installation.h"

namespace qs::cluster {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1String MarkerName("/cluster.json");
constexpr QLatin1String NewMarkerName("/cluster.new");
/// The version of the directory's layout and of its JSON files. A marker without the key has version 1.
constexpr int DirectoryFormat = 1;
constexpr QLatin1String FormatKey("format");
constexpr QLatin1String HistoryKey("historyMiB");
constexpr QLatin1String PendingChangeName("/config.pending");
constexpr QLatin1String OwnerName("/owner");
constexpr QLatin1String SecretName("/session.secret");
/// The marker's key for the ID of a server that is not in the cluster, but may have files.
constexpr QLatin1String IncompleteKey("incompleteServer");
/// Matches the file that an interrupted io::saveFile() leaves.
const QString TemporaryFiles = u".quorumscope-*"_s;

/// Fails for the directory of a newer release, whose files this one must neither interpret nor change.
Result<void> checkFormat(const QString& directory) {
    const auto text = backend::readConfigFile(directory + MarkerName);
    if (!text) return {};

    const int format = QJsonDocument::fromJson(QByteArray::fromStdString(*text)).object().value(FormatKey).toInt();
    if (format <= DirectoryFormat) return {};
    return fileError(directory + MarkerName,
                     QCoreApplication::translate("Cluster",
                                                 "the cluster is from a newer release; it has format version %1, and "
                                                 "this release reads version %2")
                         .arg(format)
                         .arg(DirectoryFormat));
}

Result<QJsonObject> readMarker(const QString& directory) {
    QS_TRY(checkFormat(directory));
    const auto text = backend::readConfigFile(directory + MarkerName);
    QS_TRY(text);

    const QJsonObject out = QJsonDocument::fromJson(QByteArray::fromStdString(*text)).object();
    if (out.contains(u"directory") && out.contains(u"workingDirectory")) return out;
    return fileError(directory + MarkerName, QCoreApplication::translate("Cluster", "the file is damaged"));
}

Result<void> saveJson(const QString& path, const QJsonObject& object) {
    return io::saveFile(nativePath(path), QJsonDocument(object).toJson().toStdString(), io::FileAccess::OwnerOnly);
}

QJsonObject markerFor(const QString& directory, const QString& workingDirectory, const QStringList& configPaths,
                      const ClusterPlan& plan) {
    return {{FormatKey, DirectoryFormat},
            {u"directory"_s, directory},
            {u"workingDirectory"_s, workingDirectory},
            {u"configs"_s, QJsonArray::fromStringList(configPaths)},
            {HistoryKey, plan.historyMiB.value_or(Cluster::DefaultHistoryMiB)}};
}

QStringList configPathsOf(const QJsonObject& marker) {
    return marker.value(u"configs").toVariant().toStringList();
}

/// Deletes the entries of `directory` that match, and stores the first error in `failure`. Symbolic links are never
/// followed, so nothing outside the directory is deleted.
void removeMatching(const QString& directory, const QStringList& patterns, std::optional<Error>& failure) {
    for (const QString& entry : QDir(directory).entryList(patterns, QDir::AllEntries | QDir::Hidden | QDir::System)) {
        std::error_code error;
        std::filesystem::remove_all(nativePath(directory + u'/' + entry), error);
        if (error && !failure) failure = fileError(directory + u'/' + entry, toQString(error.message()));
    }
}

/// Deletes the configuration and the data of the server in `directory`, and keeps its log.
void removeServerFiles(const QString& directory, std::optional<Error>& failure) {
    const QString data = directory + u"/data"_s;
    if (QFileInfo(directory).isSymLink()) return;

    if (!QFileInfo(data).isSymLink())
        removeMatching(data, {u"myid"_s, u"version-2"_s, TemporaryFiles, QLatin1String(control::ProxyDirectoryName)},
                       failure);
    QDir().rmdir(data);

    static const QRegularExpression writtenByServer(
        uR"(^zoo\.cfg(\.bak|\.dynamic\.(next|[0-9a-f]{9,16}))?(\.tmp)?$)"_s);
    const QStringList files = QDir(directory).entryList(QDir::Files | QDir::System).filter(writtenByServer);
    removeMatching(directory, files + QStringList{TemporaryFiles}, failure);
}

/// Without HOME, Qt would use the root directory, so a service would not find the clusters of its user's shell.
QString userDataDirectory() {
    const bool isDefined = !qEnvironmentVariableIsEmpty("HOME") || !qEnvironmentVariableIsEmpty("XDG_DATA_HOME");
    const passwd* user = isDefined ? nullptr : ::getpwuid(::geteuid());
    if (user) return QFile::decodeName(user->pw_dir) + u"/.local/share"_s;
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation);
}

/// Clusters never fall back to another directory. Their data must last, and every later command must find them.
Error withHomeAdvice(const Error& error) {
    return plainError(QCoreApplication::translate("Cluster",
                                                  "%1; to store clusters elsewhere, set QUORUMSCOPE_HOME to a "
                                                  "directory that only you can write to")
                          .arg(toQString(error.message())));
}

Result<void> prepareRoot(const QString& root) {
    QS_TRY(io::checkTrustedPath(nativePath(root)));
    QS_TRY(makePrivateDirectory(root));
    // Check again, because another user may have created part of the path since the first check.
    QS_TRY(io::checkTrustedPath(nativePath(root)));
    if (::access(nativePath(root).c_str(), W_OK) != 0) return fileError(root, qt_error_string(errno));
    return {};
}

/// Waits until no other process is choosing ports for a cluster in `root`, because both could choose the same ones.
Result<std::unique_ptr<FileLock>> lockPortChoice(const QString& root) {
    return FileLock::acquire(root + u"/.lock"_s, FileLock::IfHeld::Wait);
}

/// Returns true for the directory that an interrupted Cluster::create() or Cluster::remove() leaves. It has no marker.
bool isAbandoned(const QString& path) {
    const QFileInfo info(path);
    const QDir directory(path);
    if (!info.isDir() || info.isSymLink() || !directory.isReadable()) return false;

    QStringList entries = directory.entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot);
    entries.removeIf([](const QString& entry) { return QDir::match(TemporaryFiles, entry); });
    if (entries.contains(MarkerName.mid(1))) return false;
    return entries.isEmpty() || QFileInfo::exists(path + NewMarkerName);
}

}  // namespace

QString Cluster::rootDirectory() {
    QString home = qEnvironmentVariable("QUORUMSCOPE_HOME");
    if (home.isEmpty()) home = userDataDirectory() + u"/quorumscope"_s;
    return QDir::cleanPath(QDir(home).absoluteFilePath(u"clusters"_s));
}

QStringList Cluster::names() {
    const QDir root(rootDirectory());
    QStringList out = root.entryList(QDir::Dirs | QDir::NoDotAndDotDot | QDir::NoSymLinks, QDir::Name);
    out.removeIf([&](const QString& name) { return !nameError(name).isEmpty() || !root.exists(name + MarkerName); });
    return out;
}

QString Cluster::nameError(const QString& name) {
    static const QRegularExpression valid(uR"(^[A-Za-z0-9][A-Za-z0-9._-]{0,62}\z)"_s);
    if (name.contains(valid)) return {};
    return tr("'%1' is not a valid cluster name; use up to 63 letters, digits, dots, hyphens and underscores, starting "
              "with a letter or digit")
        .arg(name);
}

quint16 Cluster::suggestPort(int count, quint16 from, const std::set<quint16>& closing) {
    return findUnclaimedBlock(count, from, claimedPorts(), nullptr, closing);
}

QStringList Cluster::namesUsingPorts(quint16 first, int count) {
    QStringList out;
    for (const auto& [port, name] : claimedPorts())
        if (port >= first && port < first + count && !out.contains(name)) out << name;
    return out;
}

Result<Cluster> Cluster::open(const QString& name) {
    if (const QString problem = nameError(name); !problem.isEmpty()) return plainError(problem);

    const Cluster out(rootDirectory() + u'/' + name);
    if (const auto error = io::checkTrustedPath(nativePath(out.directory())).failure()) return withHomeAdvice(*error);

    const QStringList known = names();
    if (known.contains(name)) {
        QS_TRY(checkFormat(out.directory()));
        return out;
    }
    if (known.isEmpty())
        return plainError(tr("no cluster is named '%1'; create it with 'quorumscope cluster create %1'").arg(name));
    return plainError(tr("no cluster is named '%1'; the clusters are: %2").arg(name, known.join(u", ")));
}

Result<Cluster> Cluster::create(const QString& name, const ClusterPlan& plan, const QString& root) {
    if (const QString problem = nameError(name); !problem.isEmpty()) return plainError(problem);
    if (const auto error = prepareRoot(root).failure()) return withHomeAdvice(*error);

    const auto lock = lockPortChoice(root);
    QS_TRY(lock);

    const QString directory = root + u'/' + name;
    const auto discard = [&directory] {
        std::error_code ignored;
        std::filesystem::remove_all(nativePath(directory), ignored);
    };
    if (isAbandoned(directory)) discard();

    if (::mkdir(nativePath(directory).c_str(), S_IRWXU) != 0) {
        if (errno != EEXIST) return fileError(directory, qt_error_string(errno));
        if (QFileInfo::exists(directory + MarkerName))
            return plainError(tr("a cluster named '%1' already exists").arg(name));
        return fileError(directory, tr("this path exists but is not a cluster; move it or use another name"));
    }

    Cluster out(directory);
    out.m_ports = std::make_shared<net::PortReservation>();
    out.m_isTemporary = plan.isTemporary;
    auto error = (plan.existingConfigs.isEmpty() ? out.writeFiles(plan) : out.adoptFiles(plan)).failure();

    // The cluster exists once its marker has the final name.
    QFile marker(directory + NewMarkerName);
    if (!error && !marker.rename(directory + MarkerName))
        error = fileError(directory + MarkerName, marker.errorString());
    if (!error) return out;

    discard();
    return *error;
}

Result<void> Cluster::adoptFiles(const ClusterPlan& plan) const {
    const QString& path = plan.existingConfigs;
    const QFileInfo given(QDir::cleanPath(QFileInfo(path).absoluteFilePath()));
    if (!given.exists()) return fileError(path, qt_error_string(ENOENT));

    const auto set = given.isDir()
                         ? backend::readServerSet(given.filePath(), backend::findConfigFiles(given.filePath()))
                         : backend::readServerSet(given.path(), {given.filePath()});
    QS_TRY(set);

    const QString root = QFileInfo(m_directory).canonicalPath() + u'/';
    for (const auto& [id, server] : set->servers)
        if (QFileInfo(server.dataDir).canonicalFilePath().startsWith(root))
            return fileError(server.dataDir, tr("this data directory belongs to another cluster"));

    QS_TRY(saveJson(m_directory + NewMarkerName, markerFor(m_directory, set->directory, set->configPaths(), plan)));
    for (const auto& [id, server] : set->servers)
        QS_TRY(makePrivateDirectory(QFileInfo(serverLogPath(id)).path()));
    return {};
}

Result<void> Cluster::checkApachePlan(const ClusterPlan& plan, const Membership& members) const {
    if (plan.voters < 2) return Error{{}, makeText<Phrase::ApacheNeedsTwoVoters>()};
    for (const NodeId voter : members.voters.nodes())
        if (members.isQuorum(NodeSet::of(voter)))
            return plainError(
                tr("server %1 is a quorum by itself, but every quorum of an Apache cluster needs at least 2 voters")
                    .arg(voter.value));

    // Apache ZooKeeper writes paths into zoo.cfg without escaping them, and reads that file as Latin-1.
    static const QRegularExpression unsupported(uR"([^ -~]|[:\\])"_s);
    if (QFileInfo(m_directory).canonicalFilePath().contains(unsupported))
        return fileError(m_directory, tr("Apache ZooKeeper needs a path of ASCII characters without colons and "
                                         "backslashes; set %1 to such a directory")
                                          .arg(plan.isTemporary ? u"TMPDIR"_s : u"QUORUMSCOPE_HOME"_s));
    return {};
}

Result<void> Cluster::writeFiles(const ClusterPlan& plan) const {
    Membership members = Membership::ofSize(plan.voters, plan.observers);
    members.weights = plan.weights;
    members.groups = plan.groups;

    const bool isApache = !plan.apacheHome.isEmpty();
    const QString apacheHome = isApache ? QDir::cleanPath(QFileInfo(plan.apacheHome).absoluteFilePath()) : QString();
    if (isApache) {
        QS_TRY(checkApachePlan(plan, members));
        QS_TRY(control::findApacheInstallation(apacheHome.toStdString()));
    }

    const auto ports = choosePorts(plan, *m_ports);
    QS_TRY(ports);

    QStringList paths;
    for (const NodeId server : members.allMembers().nodes())
        paths << serverConfigPath(m_directory, server);

    // The marker comes first, so that isAbandoned() recognizes the directory if this call is interrupted.
    QJsonObject marker = markerFor(m_directory, m_directory, paths, plan);
    if (isApache) marker.insert(u"apache"_s, apacheHome);
    QS_TRY(saveJson(m_directory + NewMarkerName, marker));

    // A later setting overrides an earlier one, so the plan's own Java options must repeat the inherited ones.
    QStringList settings = plan.settings;
    if (const QString inherited = inheritedJvmFlags(); isApache && !inherited.isEmpty()) {
        const QString prefix = QLatin1String(control::JvmFlagsKey) + u'=';
        for (QString& setting : settings)
            if (setting.startsWith(prefix)) setting = inherited + u' ' + setting.sliced(prefix.size());
        settings.prepend(inherited);
    }
    if (traitsOf(plan.protocol).hasReconfiguration && paths.size() > 1) settings.prepend(u"reconfigEnabled=true"_s);

    QS_TRY(writeServerFiles(m_directory, {.membership = members,
                                          .ports = *ports,
                                          .protocol = plan.protocol,
                                          .settings = settings,
                                          .clientAddress = plan.listenAddress.toString(),
                                          .isApache = isApache}));

    const auto written = backend::readServerSet(m_directory, paths, apacheHome);
    QS_TRY(written);
    for (const auto& [id, server] : written->servers)
        if (plan.restoredTree) QS_TRY(writeInitialSnapshot(server.dataDir, *plan.restoredTree));
    return {};
}

/// The new server gets the settings of the first one that can start.
Result<backend::ServerEntry> Cluster::createServer(NodeId server, const config::ServerList& members) const {
    const auto lock = lockPortChoice(QFileInfo(m_directory).path());
    QS_TRY(lock);
    const auto before = discardIncompleteServer();
    QS_TRY(before);
    const auto set = servers();
    QS_TRY(set);

    const QString configPath = serverConfigPath(m_directory, server);
    const QString directory = QFileInfo(configPath).path();
    if (QFileInfo::exists(configPath) || QFileInfo::exists(directory + u"/data"_s))
        return fileError(directory, tr("this directory contains the files of an earlier server; move it away"));

    const auto plan =
        planNewServer(*set, server, directory + u"/data"_s, members, m_isTemporary ? m_ports.get() : nullptr);
    QS_TRY(plan);
    const backend::ServerEntry& first = set->servers.at(set->startableServers().nodes().front());
    const auto text = configForNewServer(first.configPath, *plan);
    QS_TRY(text);

    // The marker lists the server as incomplete until all its files are written.
    QJsonObject marker = *before;
    marker.insert(IncompleteKey, server.value);
    Result<void> done = saveJson(m_directory + MarkerName, marker);
    if (done.ok()) done = writeServer(directory, server, *text);

    marker = *before;
    marker.insert(u"configs"_s, QJsonArray::fromStringList(configPathsOf(marker) << configPath));
    if (done.ok()) done = saveJson(m_directory + MarkerName, marker);

    // Keep the server only if it can start.
    const auto grown = done.ok() ? servers() : done.error();
    done = grown ? grown->checkServers(NodeSet::of(server)) : grown.error();
    if (done.ok()) return grown->servers.at(server);
    (void)removeServer(server);
    return done.error();
}

Result<void> Cluster::removeServer(NodeId server) const {
    const auto before = discardIncompleteServer();
    QS_TRY(before);

    QJsonObject marker = *before;
    QStringList paths = configPathsOf(marker);
    if (paths.removeAll(serverConfigPath(marker.value(u"directory").toString(), server)) == 0) return {};
    marker.insert(u"configs"_s, QJsonArray::fromStringList(paths));
    marker.insert(IncompleteKey, server.value);

    QS_TRY(saveJson(m_directory + MarkerName, marker));
    QS_TRY(discardIncompleteServer());
    return {};
}

Result<QJsonObject> Cluster::discardIncompleteServer() const {
    auto before = readMarker(m_directory);
    if (!before || !before->contains(IncompleteKey)) return before;

    QJsonObject marker = *before;
    std::optional<Error> failure;
    removeServerFiles(m_directory + u'/' + QString::number(marker.take(IncompleteKey).toInt()), failure);
    if (failure) return *failure;
    QS_TRY(saveJson(m_directory + MarkerName, marker));
    return marker;
}

Result<bool> Cluster::configure(const ConfigChange& change) const {
    const auto set = servers();
    QS_TRY(set);

    const QJsonObject pending{{u"set"_s, QJsonArray::fromStringList(change.settings)},
                              {u"unset"_s, QJsonArray::fromStringList(change.removedKeys)}};
    QS_TRY(saveJson(m_directory + PendingChangeName, pending));
    auto changed = changeConfig(*set, change);
    QFile::remove(m_directory + PendingChangeName);
    return changed;
}

void Cluster::finishInterruptedChange() const {
    const auto text = backend::readConfigFile(m_directory + PendingChangeName);
    if (!text) return;
    const QJsonObject pending = QJsonDocument::fromJson(QByteArray::fromStdString(*text)).object();
    // If this fails and the files differ, inspectServerSet() reports the servers that are in the minority.
    (void)configure(
        {pending.value(u"set").toVariant().toStringList(), pending.value(u"unset").toVariant().toStringList()});
}

QString Cluster::serverLogPath(NodeId server) const {
    return m_directory + u'/' + QString::number(server.value) + u"/log"_s;
}

Result<backend::ServerSet> Cluster::servers() const {
    const auto marker = readMarker(m_directory);
    QS_TRY(marker);

    // A copy would use the data of the original.
    if (const QString original = marker->value(u"directory").toString(); QFileInfo(original) != QFileInfo(m_directory))
        return fileError(
            m_directory + MarkerName,
            tr("the cluster was created in %1; move it back, or correct the paths in this file and in each zoo.cfg")
                .arg(original));

    auto read = backend::inspectServerSet(marker->value(u"workingDirectory").toString(), configPathsOf(*marker),
                                          marker->value(u"apache").toString());
    QS_TRY(read);

    backend::ServerSet out = std::move(read).value();
    out.logPathOf = [cluster = *this](NodeId server) { return cluster.serverLogPath(server); };
    out.secretPath = m_directory + SecretName;
    out.ownsData = true;
    for (auto& [id, server] : out.servers) {
        server.logPath = serverLogPath(id);
        out.ownsData = out.ownsData && server.dataDir.startsWith(m_directory + u'/');
    }

    const auto prepare = [cluster = *this](NodeId server) -> Result<void> {
        const auto set = cluster.servers();
        return set ? updateServerList(*set, server) : set.error();
    };
    if (out.ownsData)
        out.provisioner = {std::bind_front(&Cluster::createServer, *this),
                           std::bind_front(&Cluster::removeServer, *this), prepare};
    return out;
}

QByteArray Cluster::daemonLockNote(const Membership& members) {
    return QByteArray::number(quint64{members.voters.bits()}) + ' ' +
           QByteArray::number(quint64{members.observers.bits()});
}

std::optional<Membership> Cluster::initialMembers() const {
    const QByteArrayList sets = FileLock::holderOf(daemonLockPath()).value_or(FileLock::Holder{}).note.split(' ');
    const NodeSet voters{sets.value(0).toULongLong()};
    if (sets.size() != 2 || voters.empty()) return std::nullopt;
    return Membership{.voters = voters, .observers = NodeSet{sets[1].toULongLong()}, .weights = {}, .groups = {}};
}

Cluster::State Cluster::state() const {
    if (FileLock::holderOf(daemonLockPath())) return State::Running;
    if (!QFileInfo::exists(m_directory + u'/' + SocketName)) return State::Stopped;
    return FileLock::holderOf(daemonLockPath()) ? State::Running : State::Crashed;  // A daemon may have just started.
}

void Cluster::interruptCommand() const {
    const auto command = FileLock::holderOf(commandLockPath());
    if (command && command->pid > 0) ::kill(static_cast<pid_t>(command->pid), SIGTERM);
}

qint64 Cluster::owner() const {
    const auto text = backend::readConfigFile(m_directory + OwnerName);
    return text ? QByteArray::fromStdString(*text).toLongLong() : 0;
}

Result<void> Cluster::setOwner(qint64 pid) const {
    const QString path = m_directory + OwnerName;
    if (pid != 0) return io::saveFile(nativePath(path), std::to_string(pid));
    if (QFile file(path); file.exists() && !file.remove()) return fileError(path, file.errorString());
    return {};
}

std::uint64_t Cluster::maxHistoryBytes() const {
    const auto marker = readMarker(m_directory);
    const int mebibytes = marker ? marker->value(HistoryKey).toInt(DefaultHistoryMiB) : DefaultHistoryMiB;
    return static_cast<std::uint64_t>(mebibytes < 0 ? DefaultHistoryMiB : mebibytes) << 20U;
}

Result<void> Cluster::checkEntries() const {
    std::error_code error;
    const std::filesystem::path canonical = std::filesystem::canonical(nativePath(m_directory), error);
    return error ? fileError(m_directory, toQString(error.message())) : io::checkDirectoryTreeOwnership(canonical);
}

Result<void> Cluster::remove() const {
    QS_TRY(checkFormat(m_directory));

    std::optional<Error> failure;
    const auto marker = readMarker(m_directory);
    const auto isOwnServer = [&marker](const QString& name) {
        return name == QString::number(marker->value(IncompleteKey).toInt(-1)) ||
               configPathsOf(*marker).contains(marker->value(u"directory").toString() + u'/' + name + u"/zoo.cfg"_s);
    };

    const QDir here(m_directory);
    for (const QString& name : here.entryList(QDir::Dirs | QDir::NoDotAndDotDot | QDir::NoSymLinks)) {
        const QString path = here.filePath(name);
        if (path == recordingsDirectory() || path == historyDirectory()) {
            removeMatching(path, {u"*.qsrec"_s}, failure);
        } else if (marker && isOwnServer(name)) {
            removeServerFiles(path, failure);
            removeMatching(path, {u"log"_s, u"log.1"_s}, failure);
        } else if (name.toUShort() != 0 && !QFileInfo::exists(path + u"/zoo.cfg"_s)) {
            // The server has been removed, or it uses the user's own files.
            removeMatching(path, {u"log"_s, u"log.1"_s}, failure);
        } else {
            continue;
        }
        here.rmdir(name);
    }
    if (failure) return failure;

    removeMatching(m_directory, {ProgressFileName}, failure);
    removeMatching(m_directory,
                   {u"cluster.log"_s, u"cluster.log.1"_s, u"daemon.lock"_s, u"command.lock"_s, SocketName,
                    OwnerName.mid(1), SecretName.mid(1), PendingChangeName.mid(1), TemporaryFiles},
                   failure);
    // The marker is deleted last, so that an interrupted call can be repeated.
    if (!failure) removeMatching(m_directory, {MarkerName.mid(1)}, failure);
    QDir().rmdir(m_directory);
    return failure;
}

}  // namespace qs::cluster
