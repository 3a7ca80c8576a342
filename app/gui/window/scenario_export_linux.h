// Plays a scenario file, and exports its run as a picture or a sequence diagram, or its questions as a worksheet.
#pragma once

#include "app/cli/export_command.h"
#include "app/common/theme/theme_colors.h"
#include "engine/simulation/scenario/scenario.h"

namespace qs::window {

/// Both functions write the file, and return the exit code.
int exportScenario(const cli::ExportOptions& options, const scenario::Scenario& file, const Theme& theme);
int exportWorksheet(const scenario::Scenario& lesson, const QString& path);

}  // namespace qs::window
