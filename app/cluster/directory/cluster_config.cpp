#include "app/cluster/directory/cluster_config.h"

#include <QCoreApplication>
#include <QDir>
#include <QRegularExpression>
#include <algorithm>
#include <list>
#include <set>

#include "app/common/net/port_block.h"
#include "app/common/save_file.h"
#include "app/common/strings/plain_error.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/io/output_file.h"
#include "engine/server/control/apache_installation.h"
#include "engine/zookeeper/config/properties.h"

namespace qs::cluster {

using namespace Qt::StringLiterals;

namespace {

struct ClusterConfig {
    Q_DECLARE_TR_FUNCTIONS(ClusterConfig)
};

constexpr std::string_view FixedKeys[] = {"dataDir",  "dataLogDir",        "clientPort", "clientPortAddress",
                                          "peerType", "dynamicConfigFile", "consensus",  "standaloneEnabled"};
constexpr QLatin1String AdminPortKey("admin.serverPort");
constexpr QLatin1String MetricsPortKey("metricsProvider.httpPort");
/// Prefixes of the keys that would let traffic bypass the proxies of an Apache cluster, or prevent them from decoding
/// it.
constexpr std::string_view UnsupportedApacheKeys[] = {
    "observerMasterPort", "secureClientPort", "multiAddress.",          "quorumListenOnAllIPs", "localSessions",
    "readonlymode.",      "metricsProvider.", "client.portUnification", "portUnification"};

QString bareKey(const std::string& key) {
    return toQString(config::stripZooKeeperPrefix(key));
}

/// Replaces the lines that set `key` with `line`, or appends `line` if there are none. An empty `line` removes the key.
QString withLine(const QString& text, const QString& key, QString line) {
    std::set<int> starts;
    for (const config::Property& each : config::readProperties(text.toStdString())) {
        if (bareKey(each.key) != key) continue;
        starts.insert(each.line);
        starts.insert(each.overriddenLines.begin(), each.overriddenLines.end());
    }

    QString out;
    int number = 0;
    bool isContinued = false;
    // The line is written only once, in place of the first old one or else at the end.
    const auto placeLine = [&] {
        if (!line.isEmpty()) out += std::exchange(line, {}) + u'\n';
    };
    for (const QString& old : text.chopped(text.endsWith(u'\n') ? 1 : 0).split(u'\n')) {
        ++number;
        const bool setsKey = isContinued || starts.contains(number);
        if (!setsKey) {
            out += old + u'\n';
            continue;
        }
        isContinued = config::continuesOnNextLine(old.trimmed().toStdString());
        placeLine();
    }
    placeLine();
    return out;
}

/// Returns an error if the server would reject the text or warn about something that `before` did not contain.
Result<void> checkEdit(const QString& before, const QString& after, bool isApache,
                       const config::ConfigFileReader& read) {
    const auto old = config::parseZooConfig(before.toStdString(), {}, read, isApache);
    const auto edited = config::parseZooConfig(after.toStdString(), {}, read, isApache);
    if (!edited) return Error{{}, edited.error().text};
    if (isApache) return {};  // The warnings describe quorumscope-replica.

    for (const config::ConfigWarning& warning : edited->warnings) {
        const bool isNew = !old || !std::ranges::contains(old->warnings, warning.text, &config::ConfigWarning::text);
        if (isNew) return plainError(ClusterConfig::tr("the setting was not saved: %1").arg(toQString(warning.text)));
    }
    return {};
}

/// Returns an error if the server could not restart with the edited configuration.
Result<void> checkRestart(const backend::ServerSet& set, const backend::ServerEntry& server, const QString& text,
                          const config::ConfigFileReader& read) {
    const auto edited = config::parseZooConfig(text.toStdString(), {}, read, set.isApache());
    QS_TRY(edited);

    if (!edited->reconfigEnabled && server.listVersion < set.newestList.version)
        return fileError(server.configPath, ClusterConfig::tr("this server has missed a membership change; start it "
                                                              "before you disable reconfiguration"));

    for (const auto& address : {edited->adminAddress, edited->metricsAddress}) {
        if (!address || address->port == 0 || server.usedPorts().contains(address->port)) continue;
        if (net::probePortBlock(address->port, 1).busyPort == 0) continue;
        const QLatin1String key = address == edited->adminAddress ? AdminPortKey : MetricsPortKey;
        return plainError(ClusterConfig::tr("port %1 is in use; set %2 to another port").arg(address->port).arg(key));
    }
    return {};
}

bool isUnsupportedApacheKey(const QString& key) {
    const auto startsKey = [&key](std::string_view start) { return key.toStdString().starts_with(start); };
    return std::ranges::any_of(UnsupportedApacheKeys, startsKey);
}

/// Returns the value to store for a setting of an Apache cluster.
Result<QString> checkedApacheValue(const QString& key, const QString& value) {
    if (isUnsupportedApacheKey(key))
        return plainError(ClusterConfig::tr("an Apache cluster does not support %1").arg(key));

    const bool isJaasFile = key == QLatin1String(control::JaasFileKey);
    if (!isJaasFile && key != QLatin1String(control::JvmFlagsKey)) return value;

    // The servers run in another directory. They rewrite zoo.cfg without escaping, and read it as Latin-1.
    const QFileInfo file(value);
    const QString out = isJaasFile ? file.absoluteFilePath() : value;
    static const QRegularExpression unsupported(uR"([^ -~]|\\)"_s);
    if (out.contains(unsupported))
        return plainError(ClusterConfig::tr("%1 must consist of ASCII characters without backslashes").arg(key));
    if (isJaasFile && !(file.isFile() && file.isReadable()))
        return plainError(ClusterConfig::tr("%1: '%2' is not a readable file").arg(key, out));
    return out;
}

/// Returns the Java properties in a jvmFlags setting that must pass checkedApacheValue(), or that the proxies must
/// know.
QStringList settingsInJvmFlags(const QStringList& settings) {
    static const QRegularExpression property(uR"([= ]-D(([\w.-]+)=\S*))"_s);
    QStringList out;
    for (const QString& setting : settings) {
        if (!setting.startsWith(QLatin1String(control::JvmFlagsKey) + u'=')) continue;
        for (const QRegularExpressionMatch& match : property.globalMatch(setting)) {
            const QString key = bareKey(match.captured(2).toStdString());
            if (isUnsupportedApacheKey(key) || key == u"jute.maxbuffer" || key == QLatin1String(control::JaasFileKey))
                out << match.captured(1);
        }
    }
    return out;
}

/// Returns `settings` and the further settings without which they would not work in the zoo.cfg file `text`.
QStringList withImpliedSettings(QStringList settings, const QString& text, bool isApache) {
    if (isApache) settings = settingsInJvmFlags(settings) + settings;
    const QString all = text + u'\n' + settings.join(u'\n');

    // Set the ports explicitly, because all servers would otherwise use the same default port.
    if (settings.contains(u"admin.enableServer=true") && !all.contains(u'\n' + AdminPortKey))
        settings << u"%1=%2"_s.arg(AdminPortKey).arg(config::DefaultAdminPort);
    if (settings.join(u'\n').contains(u"PrometheusMetricsProvider") && !all.contains(u'\n' + MetricsPortKey))
        settings << u"%1=%2"_s.arg(MetricsPortKey).arg(config::DefaultMetricsPort);

    // A port alone would have no effect, because the generated files disable the admin server.
    if (!settings.filter(AdminPortKey).isEmpty() && settings.filter(u"admin.enableServer").isEmpty())
        settings << u"admin.enableServer=true"_s;

    // Without this provider, Apache ZooKeeper can neither require SASL nor accept ACLs with the scheme "sasl".
    const bool setsJaasFile = isApache && !settings.filter(QLatin1String(control::JaasFileKey)).isEmpty();
    if (setsJaasFile && !all.contains(u"SASLAuthenticationProvider"))
        settings << u"authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider"_s;
    return settings;
}

}  // namespace

Result<QString> editedConfig(const QString& text, const ConfigChange& change, int serverIndex, bool isApache,
                             const config::ConfigFileReader& read) {
    static const QRegularExpression assignment(uR"(^([\w.-]+)=([^\n\r]*)\z)"_s);
    const auto fixedKeyError = [](const QString& key) {
        return plainError(
            ClusterConfig::tr("%1 cannot be set this way, because it defines the cluster's layout").arg(key));
    };

    QString out = text;
    for (const QString& key : change.removedKeys) {
        if (!isEditableKey(key)) return fixedKeyError(key);
        out = withLine(out, bareKey(key.toStdString()), {});
    }

    for (const QString& setting : withImpliedSettings(change.settings, text, isApache)) {
        const auto match = assignment.match(setting);
        if (!match.hasMatch() || config::continuesOnNextLine(setting.toStdString()))
            return plainError(ClusterConfig::tr("expected KEY=VALUE, found '%1'").arg(setting));

        const QString key = bareKey(match.captured(1).toStdString());
        if (!isEditableKey(key)) return fixedKeyError(key);
        const auto value = isApache ? checkedApacheValue(key, match.captured(2)) : match.captured(2);
        QS_TRY(value);

        // Apache ZooKeeper adds the prefix "zookeeper." itself.
        QString line = isApache ? key + u'=' + *value : setting;

        // Each server needs its own HTTP port. Port 0 and invalid values are passed on unchanged.
        const bool isHttpPort = key == AdminPortKey || key == MetricsPortKey;
        const int port = match.captured(2).toUShort();
        if (isHttpPort && port != 0) line = key + u'=' + QString::number(port + serverIndex);
        out = withLine(out, key, line);
    }

    QS_TRY(checkEdit(text, out, isApache, read));
    return out;
}

Result<bool> changeConfig(const backend::ServerSet& set, const ConfigChange& change) {
    const auto read = [&set](const std::string& path) {
        return backend::readConfigFile(QDir(set.directory).filePath(toQString(path)));
    };

    std::map<QString, std::string> texts;
    int index = 0;
    for (const auto& [id, server] : set.servers) {
        const auto before = backend::readConfigFile(server.configPath);
        QS_TRY(before);

        // Latin-1 preserves the bytes of a file in any encoding.
        const QString text = QString::fromLatin1(QByteArrayView(*before));
        ConfigChange latin1Change = change;
        for (QString& setting : latin1Change.settings)
            setting = QString::fromLatin1(setting.toUtf8());

        const auto after = editedConfig(text, latin1Change, index++, set.isApache(), read);
        if (!after) return server.problem ? Error{server.configPath.toStdString(), after.error().text} : after.error();
        if (*after == text) continue;

        QS_TRY(checkRestart(set, server, *after, read));
        texts[server.configPath] = after->toLatin1().toStdString();
    }

    const auto edited = backend::inspectServerSet(set.directory, set.configPaths(), set.apacheHome, texts);
    QS_TRY(edited ? edited->checkServers(set.startableServers()) : edited.error());

    // Write all files before replacing any.
    std::list<io::OutputFile> files;
    for (const auto& [path, text] : texts) {
        auto file = io::OutputFile::create(nativePath(path));
        QS_TRY(file);
        QS_TRY(files.emplace_back(std::move(file).value()).write(text));
    }
    for (io::OutputFile& file : files)
        QS_TRY(file.commit());
    return !files.empty();
}

Result<std::string> configForNewServer(const QString& templatePath, const NewServerConfig& server) {
    const auto bytes = backend::readConfigFile(templatePath);
    QS_TRY(bytes);

    // Latin-1 preserves the bytes of a file in any encoding.
    QString out = QString::fromLatin1(QByteArrayView(config::withoutServerList(*bytes)));
    for (const QString& key : {u"peerType"_s, u"dataLogDir"_s})
        out = withLine(out, key, {});

    const auto set = [&out](const QString& key, const QString& value) { out = withLine(out, key, key + u'=' + value); };
    set(u"dataDir"_s, QString::fromLatin1(config::escapedProperty(server.dataDir.toStdString()).c_str()));
    set(u"clientPort"_s, QString::number(server.clientPort));
    if (!server.clientHost.isEmpty()) set(u"clientPortAddress"_s, server.clientHost);
    if (server.adminPort != 0) set(AdminPortKey, QString::number(server.adminPort));
    if (server.metricsPort != 0) set(MetricsPortKey, QString::number(server.metricsPort));
    return out.toLatin1().toStdString() + server.members.lines();
}

Result<void> updateServerList(const backend::ServerSet& set, NodeId server) {
    const config::ServerList& list = set.newestList;
    if (!list.servers.contains(server) || set.servers.at(server).listVersion >= list.version) return {};

    const QString path = set.servers.at(server).configPath;
    const auto bytes = backend::readConfigFile(path);
    QS_TRY(bytes);

    const QString listPath = path + u".dynamic."_s + QString::number(list.version, 16);
    QS_TRY(saveFile(listPath, list.lines()));
    return saveFile(path, config::withoutServerList(*bytes) +
                              "dynamicConfigFile=" + config::escapedProperty(listPath.toStdString()) + '\n');
}

Result<QList<ConfigEntry>> readConfigEntries(const backend::ServerSet& set) {
    std::map<QString, QList<ConfigEntry>> byKey;
    for (const auto& [id, server] : set.servers) {
        const auto text = backend::readConfigFile(server.configPath);
        QS_TRY(text);
        for (const config::Property& each : config::readProperties(*text))
            byKey[bareKey(each.key)].append({bareKey(each.key), toQString(each.value), id});
    }

    QList<ConfigEntry> out;
    for (const auto& [key, entries] : byKey) {
        const bool isCommon =
            std::ranges::count(entries, entries.first().value, &ConfigEntry::value) == std::ssize(set.servers);
        if (isCommon)
            out.append(ConfigEntry{key, entries.first().value});
        else
            out += entries;
    }
    return out;
}

bool isEditableKey(const QString& key) {
    const std::string bare = bareKey(key.toStdString()).toStdString();
    return !config::ServerList::isServerListKey(bare) && !std::ranges::contains(FixedKeys, bare);
}

bool isSecretSetting(const QString& setting) {
    static const QRegularExpression secretKey(uR"(^\s*[\w.]*(?:secret|password|digest)\s*(?:[=:\s]|$))"_s,
                                              QRegularExpression::CaseInsensitiveOption);
    return setting.contains(secretKey);
}

QString inheritedJvmFlags() {
    const QString flags = qEnvironmentVariable("SERVER_JVMFLAGS").simplified();
    if (flags.isEmpty()) return {};
    return QLatin1String(control::JvmFlagsKey) + u'=' + flags;
}

QStringList productionTimeouts() {
    return {u"tickTime=2000"_s, u"initLimit=10"_s, u"syncLimit=5"_s, u"finalizeWait=500"_s};
}

}  // namespace qs::cluster
