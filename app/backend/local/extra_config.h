// Extra lines that the user adds to the generated zoo.cfg files.
#pragma once

#include <QString>
#include <QStringList>

#include "engine/base/protocol.h"
#include "engine/base/result.h"
#include "engine/base/time_limits.h"

namespace qs::app {

/// The environment variable with extra zoo.cfg lines, which supplement --set. Unlike a command line, the
/// environment of a process is not visible to other users.
inline constexpr const char* ConfigLinesVariable = "QUORUMSCOPE_SET";

struct ExtraConfig {
    TimeLimits limits;     ///< Quorumscope's defaults, overridden by the extra zoo.cfg lines
    QStringList warnings;  ///< for example "extra config:2: ..."
};

/// Parses the lines. Returns an error with the line number if a line is malformed, has a value out of range, or sets a
/// key that Quorumscope manages, such as the server list, ports or data directories.
Result<ExtraConfig> parseExtraConfig(const QString& text);

/// Returns the protocol that the lines select.
Protocol protocolOf(const QString& text);
/// Replaces the line that selects the protocol. ZAB needs no line.
QString withProtocol(const QString& text, Protocol protocol);

/// Returns the production timeout settings as zoo.cfg lines. They match Apache's zoo_sample.cfg (sessions of 4 to 40 s)
/// and the failover time of Apache ZooKeeper after a leader crash (zookeeper-protocol.md, section 4).
QStringList productionTimeouts();
/// Returns true if the text contains all production timeout settings.
bool hasProductionTimeouts(const QString& text);
/// Adds or removes the production timeout settings. They are placed first so that the user's lines override them.
QString withProductionTimeouts(const QString& text, bool enabled);

}  // namespace qs::app
