// Reads and edits the zoo.cfg files of a cluster. The files belong to the user, so an edit changes only its own lines.
#pragma once

#include <QList>
#include <QStringList>

#include "app/backend/local/server_set.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::cluster {

struct ConfigChange {
    QStringList settings;  ///< KEY=VALUE lines to add or replace
    QStringList removedKeys = {};
};

/// Returns the text of a zoo.cfg file after the change. `serverIndex` is added to the HTTP ports, so that each server
/// gets its own. Fails if a setting is invalid or would be ignored, or if it concerns the members, client ports, data
/// directories or protocol. For Apache ZooKeeper, a key that quorumscope-replica does not know is valid. `read`
/// reads the dynamic configuration file.
Result<QString> editedConfig(const QString& text, const ConfigChange& change, int serverIndex, bool isApache = false,
                             const config::ConfigFileReader& read = {});
/// Applies the change to the files of all servers. No file is replaced unless all of them have been written, and every
/// server that could start before still can. Returns whether any file has changed.
Result<bool> changeConfig(const backend::ServerSet& set, const ConfigChange& change);

struct NewServerConfig {
    QString dataDir;
    config::ServerList members;
    int adminPort = 0;    ///< 0 if the admin server is disabled
    int metricsPort = 0;  ///< 0 if the Prometheus endpoint is disabled
    quint16 clientPort = 0;
    QString clientHost = {};  ///< empty to keep the address of the template
};
/// Returns the zoo.cfg of a new server, which has all other settings of the file at `templatePath`.
Result<std::string> configForNewServer(const QString& templatePath, const NewServerConfig& server);
/// If the server has missed a membership change, gives it the newest server list of the set. With its old list,
/// the server might know none of the current members, and could not find the leader.
Result<void> updateServerList(const backend::ServerSet& set, NodeId server);

struct ConfigEntry {
    QString key;
    QString value;
    NodeId server = {};  ///< The server that has this value, or null if all servers have it.
    bool operator==(const ConfigEntry&) const = default;
};
/// Returns the settings of all servers, ordered by key.
Result<QList<ConfigEntry>> readConfigEntries(const backend::ServerSet& set);
/// Returns false if editedConfig() refuses to change the key.
bool isEditableKey(const QString& key);
/// Returns true if the text starts with a key whose value must not appear in a command line or a log.
bool isSecretSetting(const QString& setting);

/// Returns the zoo.cfg line that preserves $SERVER_JVMFLAGS, or an empty string if that variable is empty.
QString inheritedJvmFlags();
/// Returns the production timeout settings as zoo.cfg lines. They match Apache's zoo_sample.cfg (sessions of 4 to 40 s)
/// and the failover time of Apache ZooKeeper after a leader crash (zookeeper-protocol.md, section 4).
QStringList productionTimeouts();

}  // namespace qs::cluster
