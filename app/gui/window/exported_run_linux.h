// A run that the `export` subcommand plays only to export it, and the state of its views.
#pragma once

#include "app/cli/export_command.h"
#include "app/gui/views/export/export_job.h"
#include "app/model/run/branch_comparison.h"
#include "engine/simulation/scenario/scenario.h"

namespace qs::window {

class ExportedRun {
public:
    ExportedRun(const trace::EnsembleSettings& settings, const Theme& theme);

    void showRecording(const HistoryUpdate& records) { m_run.apply(records); }
    /// Shows `trace`, which is that of the view's branch of `file`, and the protocol that the view compares it with.
    void showScenario(const scenario::Scenario& file, const scenario::SavedView& view, const trace::Batch& trace);
    void showBeside(std::size_t branch, const trace::Batch& trace);

    /// Writes the file, and returns the exit code. Requires: the run has the records of the span.
    int save(const QString& path, const views::ExportRequest& request, const Cursor& cursor);

private:
    model::Run m_run;
    model::LiveStatus m_live;
    model::ReadOnlySink m_sink;
    std::optional<model::BranchComparison> m_comparison;
};

views::ExportRequest exportRequestFor(const cli::ExportOptions& options, VirtualTime from, VirtualTime to);

}  // namespace qs::window
