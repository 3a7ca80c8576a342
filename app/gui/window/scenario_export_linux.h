// Plays a scenario file, and exports its run as a picture or a sequence diagram, or its questions as a worksheet.
#pragma once

#include "app/cli/export_command.h"
#include "app/common/theme/theme_colors.h"
#include "app/gui/window/played_view.h"

namespace qs::window {

/// Plays the saved view of `file`, with the branches and the times that the options ask for.
Result<PlayedView> playForExport(const cli::ExportOptions& options, const scenario::Scenario& file);

/// Both functions write the file, and return the exit code.
int exportScenario(const cli::ExportOptions& options, const scenario::Scenario& file, const Theme& theme);
int exportWorksheet(const scenario::Scenario& lesson, const QString& path);

}  // namespace qs::window
