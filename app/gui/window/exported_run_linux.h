// A run that the `export` subcommand plays only to export it, and the state of its views.
#pragma once

#include "app/cli/export_command.h"
#include "app/gui/views/export/export_job.h"
#include "app/gui/window/played_view.h"

namespace qs::window {

class ExportedRun {
public:
    ExportedRun(const trace::EnsembleSettings& settings, const Theme& theme);

    void showRecording(const HistoryUpdate& records) { m_run.apply(records); }
    void showScenario(const PlayedView& played);

    /// Writes the file, and returns the exit code. Requires: the run has the records of the span.
    int save(const QString& path, const views::ExportRequest& request, const Cursor& cursor);

private:
    model::Run m_run;
    model::LiveStatus m_live;
    model::ReadOnlySink m_sink;
    std::unique_ptr<model::BranchComparison> m_comparison;
    std::optional<scenario::SavedRecipe> m_recipe;
};

views::ExportRequest exportRequestFor(const cli::ExportOptions& options, VirtualTime from, VirtualTime to);

}  // namespace qs::window
