// Generates the report for a comparison. The report contains the question under study, each system's results, and the
// steps to reproduce them. It is a single HTML or PDF document in the UI language.
#pragma once

#include "app/workspaces/compare/comparison_state.h"

namespace qs::workspaces {

/// Returns the report as HTML with embedded images.
QString reportHtml(const ComparisonState& state);
/// Writes the report, as PDF if the file name ends in ".pdf".
Result<void> writeReport(const QString& file, const ComparisonState& state);
/// Runs a comparison file to the end and writes its report. Returns whether an invariant was violated.
Result<bool> runAndWriteReport(const QString& comparison, const QString& report);

}  // namespace qs::workspaces
