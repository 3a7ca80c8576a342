// Generates the report for a comparison: the question, the results for each system, and how to reproduce them. The
// report is a single document in the UI language, saved as HTML or PDF.
#pragma once

#include "app/workspaces/compare/comparison_state.h"

namespace qs::app {

/// Returns the report as HTML with embedded images.
QString reportHtml(const ComparisonState& state);
/// Writes the report, as PDF if the file name ends in ".pdf". Returns an error message, or an empty string on success.
QString writeReport(const QString& file, const ComparisonState& state);
/// Runs a comparison file to the end and writes its report. Returns an error message, or an empty string on success.
QString runAndWriteReport(const QString& comparison, const QString& report);

}  // namespace qs::app
