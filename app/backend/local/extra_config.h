// Lines that the user adds to the zoo.cfg files which this program writes.
#pragma once

#include <QString>
#include <QStringList>

#include "engine/base/result.h"
#include "engine/base/time_limits.h"

namespace qs::app {

/// The environment variable that holds zoo.cfg lines in addition to those of --set. Unlike a command line, the
/// environment of a process is not visible to other users.
inline constexpr const char* ConfigLinesVariable = "QUORUMSCOPE_SET";

struct ExtraConfig {
    TimeLimits limits;     ///< time limits: the defaults of this program, overridden by the lines
    QStringList warnings;  ///< warnings about the lines, like "own lines:2: ..."
};

/// Parses the lines. Errors name the line: it cannot be read, its value is out of range, or it sets what this program
/// chooses, such as the servers, their ports and their data folders.
Result<ExtraConfig> parseExtraConfig(const QString& text);

/// The lines for times as in production: those of Apache's zoo_sample.cfg, with sessions of 4 to 40 s, and a pause
/// after the death of a leader as long as that of Apache's servers (zookeeper-protocol.md 4).
QStringList productionTimeouts();
/// Whether the text has all of these lines.
bool hasProductionTimeouts(const QString& text);
/// The text with these lines or without them. They stand first, so that the user's own lines override them.
QString withProductionTimeouts(const QString& text, bool enabled);

}  // namespace qs::app
