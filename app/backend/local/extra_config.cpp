#include "app/backend/local/extra_config.h"

#include <algorithm>

#include "engine/zookeeper/config/properties.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr const char* SourceName = "extra config";

constexpr std::string_view ManagedKeys[] = {
    "dataDir", "dataLogDir", "clientPort", "clientPortAddress", "peerType", "dynamicConfigFile", "standaloneEnabled",
};

bool isManagedKey(std::string_view key) {
    return config::ServerList::isServerListKey(key) || std::ranges::count(ManagedKeys, key) != 0;
}

}  // namespace

Result<ExtraConfig> parseExtraConfig(const QString& text) {
    const std::string lines = text.toStdString();
    for (const config::Property& each : config::readProperties(lines)) {
        if (isManagedKey(config::stripZooKeeperPrefix(each.key)))
            return Error{SourceName + (":" + std::to_string(each.line)),
                         each.key + " is managed by Quorumscope and cannot be overridden"};
    }
    const auto read = config::parseZooConfig(lines + "\ndataDir=/d\nclientPort=2181\n", SourceName);
    if (!read) return read.error();
    ExtraConfig out;
    for (const config::ConfigWarning& each : read->warnings)
        out.warnings << QString::fromStdString(each.message());
    const bool setsTickTime = std::ranges::any_of(config::readProperties(lines), [](const config::Property& each) {
        return config::stripZooKeeperPrefix(each.key) == "tickTime";
    });
    if (setsTickTime) out.limits.tick = read->tickTime;
    if (read->initLimit != 0) out.limits.initLimit = read->initLimit;
    if (read->syncLimit != 0) out.limits.syncLimit = read->syncLimit;
    if (read->finalizeWait) out.limits.finalizeWait = *read->finalizeWait;
    return out;
}

Protocol protocolOf(const QString& text) {
    Protocol out = Protocol::Zab;
    for (const config::Property& each : config::readProperties(text.toStdString()))
        if (config::stripZooKeeperPrefix(each.key) == "consensus")
            out = parseProtocol(each.value) == Protocol::MultiPaxos ? Protocol::MultiPaxos : Protocol::Zab;
    return out;
}

QString withProtocol(const QString& text, Protocol protocol) {
    if (protocolOf(text) == protocol) return text;
    QStringList lines = text.isEmpty() ? QStringList() : text.split(u'\n');
    lines.removeIf([](const QString& line) { return protocolOf(line) != Protocol::Zab; });
    if (protocol == Protocol::MultiPaxos) lines << u"consensus=multipaxos"_s;
    return lines.join(u'\n');
}

QStringList productionTimeouts() {
    return {u"tickTime=2000"_s, u"initLimit=10"_s, u"syncLimit=5"_s, u"finalizeWait=500"_s};
}

bool hasProductionTimeouts(const QString& text) {
    const QStringList lines = text.split(u'\n');
    return std::ranges::all_of(productionTimeouts(), [&](const QString& line) { return lines.contains(line); });
}

QString withProductionTimeouts(const QString& text, bool enabled) {
    const QStringList times = productionTimeouts();
    QStringList lines = text.isEmpty() ? QStringList() : text.split(u'\n');
    lines.removeIf([&](const QString& line) { return times.contains(line); });
    return (enabled ? times + lines : lines).join(u'\n');
}

}  // namespace qs::app
