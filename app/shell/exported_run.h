// A run that is played only to be exported, and the state of its views.
#pragma once

#include "app/backend/simulator/scenario_file.h"
#include "app/model/run/branch_comparison.h"
#include "app/views/run/export/export_job.h"

namespace qs::shell {

class ExportedRun {
public:
    ExportedRun(const trace::EnsembleSettings& settings, const Theme& theme);

    model::Run& run() { return m_run; }
    /// Shows `trace`, which is that of the view's branch of `file`, and the protocol that the view compares it with.
    void show(const scenario::Scenario& file, const scenario::SavedView& view, const trace::Batch& trace);
    void showBeside(std::size_t branch, const trace::Batch& trace);
    /// Starts the export. Requires: the run has the records of the span.
    views::ExportJob& exportTo(const QString& path, const views::ExportRequest& request, const Cursor& cursor);

private:
    /// Shows what another protocol does with the commands in `trace`, which is the run of `own`.
    void showRival(const simulator::SimulatorConfig& own, RivalProtocol protocol, const trace::Batch& trace);

    model::Run m_run;
    model::LiveStatus m_live;
    model::ReadOnlySink m_sink;
    std::optional<model::BranchComparison> m_comparison;
    std::optional<views::Slide> m_slide;
    std::optional<views::ExportJob> m_job;
};

}  // namespace qs::shell
