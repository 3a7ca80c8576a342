#include "app/shell/exported_run.h"

#include "app/model/store/text.h"
#include "app/shell/branch_controller.h"

namespace qs::shell {

ExportedRun::ExportedRun(const trace::EnsembleSettings& settings, const Theme& theme) : m_run(settings) {
    m_live.setAppearance({theme, false});
    QObject::connect(&m_run.viewState, &model::ViewState::cursorChanged, &m_run.index,
                     [this] { m_run.seekToCursor(); });
}

void ExportedRun::show(const scenario::Scenario& file, const scenario::SavedView& view, const trace::Batch& trace) {
    m_live.branches().setBranches(namedHeadersOf(backend::BranchTree(file, view.branch)), view.branch, false);
    m_run.viewState.setSequenceDiagramShown(view.showsSequenceDiagram);
    m_run.viewState.displayZnode(model::toQString(view.znode));
    m_run.append(trace);
    if (view.rival && !view.besideBranch) showRival(file.config, *view.rival, trace);
}

void ExportedRun::showRival(const simulator::SimulatorConfig& own, RivalProtocol protocol, const trace::Batch& trace) {
    const simulator::SimulatorConfig config = scenario::withProtocol(own, protocol);
    m_live.branches().setProtocols({{own.protocol, own.variant}});
    model::BranchComparison& rival =
        m_comparison.emplace(m_run, m_live, protocol, simulator::Simulator(config).ensembleSettings());
    rival.context().run.append(backend::repeatCommands(trace, m_run.index.tables(), config,
                                                       std::bind_front(&model::BranchComparison::noteRefusal, &rival)));
    m_live.branches().setComparison(&rival);
}

void ExportedRun::showBeside(std::size_t branch, const trace::Batch& trace) {
    m_comparison.emplace(m_run, m_live, branch).context().run.append(trace);
    m_live.branches().setComparison(&*m_comparison);
}

views::ExportJob& ExportedRun::exportTo(const QString& path, const views::ExportRequest& request,
                                        const Cursor& cursor) {
    const model::ViewContext context{m_run, m_sink, m_live};
    m_slide.emplace(context);
    m_run.viewState.setCursor(cursor);
    return m_job.emplace(context, *m_slide, request, path);
}

}  // namespace qs::shell
