// The options --theme and --language, which may also precede any subcommand.
#pragma once

#include <QString>

#include "engine/base/cli/command_line.h"

namespace qs::cli {

/// An empty value selects the saved setting (except in files that are rendered), and then the system's.
struct DisplayOptions {
    QString theme;     ///< "light" or "dark".
    QString language;  ///< "en" or "zh_CN".
};

Option addThemeOption(Command command, DisplayOptions& out);
Option addLanguageOption(Command command, DisplayOptions& out);

}  // namespace qs::cli
