#include "app/workspaces/start/profiles.h"

#include <QDir>
#include <QSettings>
#include <QUrl>
#include <algorithm>

#include "app/backend/local/server_files.h"
#include "app/backend/net/port_block.h"
#include "engine/simulation/simulator/simulator_bounds.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

/// The settings group of a profile. The name is percent-encoded, because a "/" in it would separate groups.
QString groupOf(const QString& name) {
    return u"profiles/"_s + QString::fromLatin1(QUrl::toPercentEncoding(name));
}

void write(QSettings& to, const NewEnsemble& options) {
    to.setValue(u"backend"_s, u"sim"_s);
    rememberEnsemble(to, options);
    to.setValue(u"port"_s, options.clientPort);
}

void write(QSettings& to, const LocalEnsembleOptions& local) {
    to.setValue(u"keepRunning"_s, local.keepRunning);
    to.setValue(u"folder"_s, QDir(folderOf(local)).absolutePath());
    const auto* own = std::get_if<OwnServers>(&local.servers);
    to.setValue(u"backend"_s, own ? u"local"_s : u"configured"_s);
    if (!own) return;
    to.setValue(u"voters"_s, own->voters);
    to.setValue(u"observers"_s, own->observers);
    to.setValue(u"port"_s, own->clientPort);
    to.setValue(u"ownLines"_s, own->ownLines);
}

Result<BegunWith> readConfigured(const QSettings& from) {
    const auto set = openServerSet(from.value(u"folder"_s).toString());
    if (!set) return set.error();
    return BegunWith(LocalEnsembleOptions{*set, replicaProgram(), from.value(u"keepRunning"_s).toBool()});
}

Result<BegunWith> readOwn(const QSettings& from) {
    const OwnServers own{from.value(u"voters"_s).toInt(), from.value(u"observers"_s).toInt(),
                         static_cast<quint16>(from.value(u"port"_s).toUInt()), from.value(u"folder"_s).toString(),
                         from.value(u"ownLines"_s).toString()};
    if (!sim::bounds::Voters.contains(own.voters) || !sim::bounds::Observers.contains(own.observers))
        return Error{from.group().toStdString(), "the number of voters or observers is out of range"};
    return BegunWith(LocalEnsembleOptions{own, replicaProgram(), from.value(u"keepRunning"_s).toBool()});
}

Result<BegunWith> readSimulator(const QSettings& from) {
    NewEnsemble options = lastEnsemble(from);
    options.clientPort = static_cast<quint16>(from.value(u"port"_s).toUInt());
    return BegunWith(options);
}

ServerPlan planOf(const NewEnsemble& options) {
    ServerPlan out{options.simulator.membership(), {}, {}, options.simulator.snapCount, options.simulator.readOnly};
    out.limits.tick = std::max(options.simulator.tick, VirtualTime::ofMs(1));
    out.limits.initLimit = options.simulator.initLimit;
    out.limits.syncLimit = options.simulator.syncLimit;
    return out;
}

ServerPlan planOf(const LocalEnsembleOptions& local) {
    return {settingOf(local).membership, TimeLimits{}, {}, {}, false, std::get<OwnServers>(local.servers).ownLines};
}

int firstPort(const BegunWith& ensemble) {
    if (const auto* simulator = std::get_if<NewEnsemble>(&ensemble)) return simulator->clientPort;
    return std::get<OwnServers>(std::get<LocalEnsembleOptions>(ensemble).servers).clientPort;
}

}  // namespace

QStringList Profiles::names() const {
    QSettings settings;
    settings.beginGroup(u"profiles"_s);
    QStringList out;
    for (const QString& group : settings.childGroups())
        out << QUrl::fromPercentEncoding(group.toLatin1());
    out.sort(Qt::CaseInsensitive);
    return out;
}

QString Profiles::save(const QString& name, const BegunWith& ensemble) {
    QSettings settings;
    settings.remove(groupOf(name));
    settings.beginGroup(groupOf(name));
    std::visit([&](const auto& each) { write(settings, each); }, ensemble);
    settings.sync();
    return settings.status() == QSettings::AccessError ? settings.fileName() + u": cannot be written"_s : QString();
}

void Profiles::remove(const QString& name) {
    QSettings().remove(groupOf(name));
}

Result<BegunWith> Profiles::read(const QString& name) const {
    QSettings settings;
    settings.beginGroup(groupOf(name));
    const QString world = settings.value(u"backend"_s).toString();
    if (world == u"configured") return readConfigured(settings);
    if (world == u"local") return readOwn(settings);
    if (world == u"sim") return readSimulator(settings);
    return Error{name.toStdString(), "no such profile"};
}

Result<ServerEntries> exportServers(const QString& folder, const BegunWith& ensemble) {
    if (!QDir(folder).isEmpty() && QDir(folder).exists()) return Error{folder.toStdString(), "the folder is not empty"};
    if (const auto error = ServerFiles::checkFolder(folder)) return *error;
    ServerPlan plan = std::visit([](const auto& each) { return planOf(each); }, ensemble);
    const int count = plan.membership.all().size();
    int first = firstPort(ensemble);
    if (first == 0) first = NewEnsemble{}.clientPort;
    if (first + 3 * count - 1 > LastPort)
        return Error{folder.toStdString(), "not enough ports below 65536 (each server needs three)"};
    for (int i = 0; i < count; ++i) {
        const int quorum = first + count + 2 * i;
        plan.ports.push_back(
            {static_cast<quint16>(first + i), static_cast<quint16>(quorum), static_cast<quint16>(quorum + 1)});
    }
    return writeServers(folder, plan);
}

}  // namespace qs::app
