// A run that is played only to be exported, and the state of its views.
#pragma once

#include "app/backend/simulator/scenario_file.h"
#include "app/model/run/branch_comparison.h"
#include "app/views/run/export/export_job.h"

namespace qs::shell {

class ExportedRun : public std::enable_shared_from_this<ExportedRun> {
public:
    /// Requires: the object is owned by a std::shared_ptr.
    ExportedRun(const trace::EnsembleSettings& settings, const Theme& theme);

    model::Run& run() { return m_run; }
    /// Shows `trace`, which is that of the view's branch of `file`, and the protocol that the view compares it with.
    void show(const scenario::Scenario& file, const scenario::SavedView& view, const trace::Batch& trace);
    /// Shows what another protocol does with the commands in `trace`, which is the run of `own`.
    void showRival(const simulator::SimulatorConfig& own, RivalProtocol protocol, const trace::Batch& trace);
    void showBeside(std::size_t branch, const trace::Batch& trace);
    /// Shows the lock's clients instead of the topology if the run has a lock, as a lesson does in the window.
    void showLock();
    /// Starts the export. The result keeps this object alive. Requires: the run has the records of the span.
    std::shared_ptr<views::ExportJob> exportTo(const QString& path, const views::ExportRequest& request,
                                               const Cursor& cursor);

private:
    model::Run m_run;
    model::LiveStatus m_live;
    model::ReadOnlySink m_sink;
    std::optional<model::BranchComparison> m_comparison;
    std::unique_ptr<QWidget> m_lockView;  ///< Null if the slide shows the topology.
    std::optional<views::Slide> m_slide;
    std::optional<views::ExportJob> m_job;
};

/// Starts to export a whole lesson as a web page with its questions, feedback, explanations and recap. Fails if the
/// lesson does.
Result<std::shared_ptr<views::ExportJob>> exportLessonPage(const scenario::Scenario& lesson, const Theme& theme,
                                                           const QString& path);

}  // namespace qs::shell
