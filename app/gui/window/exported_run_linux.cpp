#include "app/gui/window/exported_run_linux.h"

#include <QEventLoop>
#include <QFileInfo>

#include "app/backend/api/branch_tree.h"
#include "app/backend/simulator/scenario_file.h"
#include "app/common/process/diagnostic.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/window/branch_controller.h"

namespace qs::window {

ExportedRun::ExportedRun(const trace::EnsembleSettings& settings, const Theme& theme) : m_run(settings) {
    m_live.setAppearance({theme});
    QObject::connect(&m_run.viewState, &model::ViewState::cursorChanged, &m_run.index,
                     [this] { m_run.seekToCursor(); });
}

void ExportedRun::showScenario(const scenario::Scenario& file, const scenario::SavedView& view,
                               const trace::Batch& trace) {
    constexpr bool IsFull = false;  // An export creates no branches.
    m_live.branches().setBranches(namedHeadersOf(backend::BranchTree(file, view.branch)), view.branch, IsFull);
    m_run.viewState.setSequenceDiagramShown(view.showsSequenceDiagram);
    m_run.viewState.displayZnode(toQString(view.znode));
    m_run.append(trace);
    if (!view.rival || view.besideBranch) return;

    // The rival protocol gets the same commands as the run.
    const simulator::SimulatorConfig config = scenario::withProtocol(file.config, *view.rival);
    m_live.branches().setProtocols({{file.config.protocol, file.config.variant}});
    auto& rival = m_comparison.emplace(m_run, m_live, *view.rival, simulator::Simulator(config).ensembleSettings());
    rival.context().run.append(backend::repeatCommands(trace, m_run.index.tables(), config,
                                                       std::bind_front(&model::BranchComparison::noteRefusal, &rival)));
    m_live.branches().setComparison(&rival);
}

void ExportedRun::showBeside(std::size_t branch, const trace::Batch& trace) {
    m_comparison.emplace(m_run, m_live, branch).context().run.append(trace);
    m_live.branches().setComparison(&*m_comparison);
}

int ExportedRun::save(const QString& path, const views::ExportRequest& request, const Cursor& cursor) {
    const model::ViewContext context{m_run, m_sink, m_live};
    views::Slide slide(context);
    m_run.viewState.setCursor(cursor.recordSeq != 0 ? cursor : views::fixedCursorAt(m_run.index, cursor.time));

    QEventLoop loop;
    views::ExportJob job(context, slide, request, path);
    QObject::connect(&job, &views::ExportJob::finished, &loop, [&loop](const QString& error) {
        loop.exit(error.isEmpty() ? 0 : process::failWith(error.toStdString()));
    });
    return loop.exec();
}

views::ExportRequest exportRequestFor(const cli::ExportOptions& options, VirtualTime from, VirtualTime to) {
    return {.format = views::exportFormatOf(options.outputPath).value(),
            .isSequenceDiagram = options.content == cli::ExportContent::SequenceDiagram,
            .from = from,
            .to = to,
            .title = QFileInfo(options.source).completeBaseName()};
}

}  // namespace qs::window
