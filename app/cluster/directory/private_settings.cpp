#include "app/cluster/directory/private_settings.h"

#include <QRegularExpression>

namespace qs::cluster {

using namespace Qt::StringLiterals;

bool isPrivateSetting(const QString& text) {
    static const QRegularExpression setting(uR"(^\s*[^-/=\s][^=]*=)"_s);
    static const QRegularExpression harmless(
        uR"(^\s*(?:zookeeper\.)?(?:)"_s
        uR"(tickTime|initLimit|syncLimit|connectToLearnerMasterLimit|finalizeWait|cnxTimeout|(?:min|max)SessionTimeout)"_s
        uR"(|fastleader\.(?:min|max)NotificationInterval|electionAlg|consensus|peerType|(?:server|group|weight)\.\d+)"_s
        uR"(|dataDir|dataLogDir|dynamicConfigFile|snapCount|snapSizeLimitInKb|preAllocSize|forceSync|syncEnabled)"_s
        uR"(|autopurge\.(?:snapRetainCount|purgeInterval)|fsync\.warningthresholdms|snapshot\.trust\.empty)"_s
        uR"(|clientPort|clientPortAddress|clientPortListenBacklog|maxClientCnxns|maxCnxns|globalOutstandingLimit)"_s
        uR"(|jute\.maxbuffer|4lw\.commands\.whitelist|quorumListenOnAllIPs|tcpKeepAlive|leaderServes)"_s
        uR"(|(?:standalone|reconfig|extendedTypes|localSessions|localSessionsUpgrading)Enabled)"_s
        uR"(|(?:readonlymode|digest)\.enabled|enforceQuota|skipACL|znode\.container\.checkIntervalMs)"_s
        uR"(|authProvider\.\w+|DigestAuthenticationProvider\.digestAlg|admin\.(?:enableServer|serverPort|serverAddress))"_s
        uR"(|metricsProvider\.(?:className|httpHost|httpPort|exportJvmInfo))\s*=)"_s);
    return text.contains(setting) && !text.contains(harmless);
}

}  // namespace qs::cluster
