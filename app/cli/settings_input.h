// Reads zoo.cfg settings from standard input. This keeps secrets off the command line, which every user can read.
#pragma once

#include <QStringList>

#include "engine/base/result.h"

namespace qs::cli {

/// Where the settings end. After EmptyLine, the rest of the input remains unread.
enum class SettingsEnd { EndOfInput, EmptyLine };

/// If `settings` contains "-", removes it and appends the lines of standard input, without comments.
Result<void> readSettingsFromInput(QStringList& settings, SettingsEnd end = SettingsEnd::EndOfInput);

}  // namespace qs::cli
