// The report of a comparison: what was asked, what each system did, and how to repeat it. It is one page, the same for
// a browser and as PDF, in the language of the window.
#pragma once

#include "app/workspaces/compare/comparison_state.h"

namespace qs::app {

/// The page as HTML, with its pictures inside.
QString reportHtml(const ComparisonState& state);
/// Writes the report, as PDF if the name ends in ".pdf". Returns what went wrong; empty: nothing did.
QString writeReport(const QString& file, const ComparisonState& state);
/// Plays a comparison file to its end, and writes its report. Returns what went wrong; empty: nothing did.
QString runAndWriteReport(const QString& comparison, const QString& report);

}  // namespace qs::app
