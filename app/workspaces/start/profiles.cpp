#include "app/workspaces/start/profiles.h"

#include <QDir>
#include <QSettings>
#include <QUrl>
#include <algorithm>

#include "app/backend/local/extra_config.h"
#include "app/backend/local/server_files.h"
#include "app/backend/net/port_block.h"
#include "engine/simulation/simulator/simulator_bounds.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

/// Returns the settings group of a profile. The name is percent-encoded, because QSettings treats "/" as a group
/// separator.
QString groupOf(const QString& name) {
    return u"profiles/"_s + QString::fromLatin1(QUrl::toPercentEncoding(name));
}

void write(QSettings& to, const EnsembleOptions& options) {
    to.setValue(u"backend"_s, u"sim"_s);
    saveEnsembleOptions(to, options);
    to.setValue(u"port"_s, options.clientPort);
}

void write(QSettings& to, const LocalBackendOptions& local) {
    to.setValue(u"keepRunning"_s, local.detach);
    to.setValue(u"folder"_s, QDir(directoryOf(local)).absolutePath());
    const auto* own = std::get_if<ManagedClusterOptions>(&local.servers);
    to.setValue(u"backend"_s, own ? u"local"_s : u"configured"_s);
    if (!own) return;
    to.setValue(u"voters"_s, own->voters);
    to.setValue(u"observers"_s, own->observers);
    to.setValue(u"port"_s, own->clientPort);
    to.setValue(u"ownLines"_s, own->extraConfig);
}

Result<LaunchOptions> readExternalConfig(const QSettings& from) {
    const auto set = openServerSet(from.value(u"folder"_s).toString());
    if (!set) return set.error();
    return LaunchOptions(LocalBackendOptions{*set, replicaProgramPath(), from.value(u"keepRunning"_s).toBool()});
}

Result<LaunchOptions> readLocalCluster(const QSettings& from) {
    const ManagedClusterOptions own{from.value(u"voters"_s).toInt(), from.value(u"observers"_s).toInt(),
                                    static_cast<quint16>(from.value(u"port"_s).toUInt()),
                                    from.value(u"folder"_s).toString(), from.value(u"ownLines"_s).toString()};
    if (!sim::bounds::VoterCountRange.contains(own.voters) || !sim::bounds::ObserverCountRange.contains(own.observers))
        return Error{from.group().toStdString(), "the number of voters or observers is out of range"};
    return LaunchOptions(LocalBackendOptions{own, replicaProgramPath(), from.value(u"keepRunning"_s).toBool()});
}

Result<LaunchOptions> readSimulator(const QSettings& from) {
    EnsembleOptions options = loadEnsembleOptions(from);
    options.clientPort = static_cast<quint16>(from.value(u"port"_s).toUInt());
    return LaunchOptions(options);
}

ServerFilesConfig planOf(const EnsembleOptions& options) {
    ServerFilesConfig out{options.simulatorConfig.membership(),
                          {},
                          {},
                          options.simulatorConfig.snapCount,
                          options.simulatorConfig.isReadOnlyModeEnabled};
    out.limits.tick = std::max(options.simulatorConfig.tickTime, VirtualTime::ofMs(1));
    out.limits.initLimit = options.simulatorConfig.initLimit;
    out.limits.syncLimit = options.simulatorConfig.syncLimit;
    out.extraConfig = withProtocol({}, options.simulatorConfig.protocol);
    return out;
}

ServerFilesConfig planOf(const LocalBackendOptions& local) {
    return {settingsOf(local).membership,
            TimeLimits{},
            {},
            {},
            false,
            std::get<ManagedClusterOptions>(local.servers).extraConfig};
}

int firstPort(const LaunchOptions& ensemble) {
    if (const auto* simulator = std::get_if<EnsembleOptions>(&ensemble)) return simulator->clientPort;
    return std::get<ManagedClusterOptions>(std::get<LocalBackendOptions>(ensemble).servers).clientPort;
}

}  // namespace

QStringList ProfileStore::names() const {
    QSettings settings;
    settings.beginGroup(u"profiles"_s);
    QStringList out;
    for (const QString& group : settings.childGroups())
        out << QUrl::fromPercentEncoding(group.toLatin1());
    out.sort(Qt::CaseInsensitive);
    return out;
}

QString ProfileStore::save(const QString& name, const LaunchOptions& ensemble) {
    QSettings settings;
    settings.remove(groupOf(name));
    settings.beginGroup(groupOf(name));
    std::visit([&](const auto& each) { write(settings, each); }, ensemble);
    settings.sync();
    return settings.status() == QSettings::AccessError ? settings.fileName() + u": cannot be written"_s : QString();
}

void ProfileStore::remove(const QString& name) {
    QSettings().remove(groupOf(name));
}

Result<LaunchOptions> ProfileStore::load(const QString& name) const {
    QSettings settings;
    settings.beginGroup(groupOf(name));
    const QString backend = settings.value(u"backend"_s).toString();
    if (backend == u"configured") return readExternalConfig(settings);
    if (backend == u"local") return readLocalCluster(settings);
    if (backend == u"sim") return readSimulator(settings);
    return Error{name.toStdString(), "no such profile"};
}

Result<ServerEntries> exportServerConfigs(const QString& folder, const LaunchOptions& ensemble) {
    if (!QDir(folder).isEmpty() && QDir(folder).exists()) return Error{folder.toStdString(), "the folder is not empty"};
    if (const auto error = ServerFiles::checkDirectory(folder)) return *error;
    ServerFilesConfig plan = std::visit([](const auto& each) { return planOf(each); }, ensemble);
    const int count = plan.membership.allMembers().size();
    int first = firstPort(ensemble);
    if (first == 0) first = EnsembleOptions{}.clientPort;
    if (first + 3 * count - 1 > MaxPort)
        return Error{folder.toStdString(), "not enough ports below 65536 (each server needs three)"};
    for (int i = 0; i < count; ++i) {
        const int quorum = first + count + 2 * i;
        plan.ports.push_back(
            {static_cast<quint16>(first + i), static_cast<quint16>(quorum), static_cast<quint16>(quorum + 1)});
    }
    return writeServerFiles(folder, plan);
}

}  // namespace qs::app
