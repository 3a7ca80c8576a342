// Finds an installation of Apache ZooKeeper, and a Java runtime that can run it behind quorumscope-proxy.
#pragma once

#include <string>

#include "engine/base/result.h"

namespace qs::control {

struct ApacheInstallation {
    std::string version;    ///< For example, "3.8.0".
    std::string classPath;  ///< The server's classes, its libraries and a logging backend.
    std::string javaPath;   ///< The `java` program.
};

/// Returns $ZOOKEEPER_HOME, or else the directory of Debian's package.
std::string defaultApacheHome();
/// `home` is an unpacked binary release, or the directory of Debian's package or of its JAR files. Java is taken from
/// $JAVA_HOME, or else from $PATH. Fails if either is missing or too old. Does not run any program.
Result<ApacheInstallation> findApacheInstallation(const std::string& home);
/// Returns whether a connection can have watches of several modes on one path, as it can since ZooKeeper 3.9.
bool hasIndependentWatches(const ApacheInstallation& installation);

/// The name of the directory inside dataDir that holds the files which the proxy generates for the Java runtime.
inline constexpr const char* ProxyDirectoryName = "proxy";
/// The zoo.cfg key whose value is added to the server's Java options, like $SERVER_JVMFLAGS in zkServer.sh.
inline constexpr const char* JvmFlagsKey = "jvmFlags";
/// The zoo.cfg key, and the Java property, that names the JAAS file for SASL.
inline constexpr const char* JaasFileKey = "java.security.auth.login.config";
/// The host name of server N in the zoo.cfg of an Apache cluster is this prefix followed by N.
inline constexpr const char* ApacheHostPrefix = "zk";

}  // namespace qs::control
