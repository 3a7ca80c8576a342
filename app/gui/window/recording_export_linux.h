// Exports a span of a recording as a picture or a sequence diagram, or as a page for a bug report.
#pragma once

#include "app/cli/export_command.h"
#include "app/common/theme/theme_colors.h"

namespace qs::window {

/// Writes the file, and returns the exit code.
int exportRecording(const cli::ExportOptions& options, const Theme& theme);

}  // namespace qs::window
