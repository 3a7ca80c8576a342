#include "app/shell/exported_run.h"

#include "app/model/store/text.h"
#include "app/shell/branch_controller.h"
#include "app/ui/style/fonts.h"
#include "app/workspaces/learn/worksheet.h"
#include "app/workspaces/recipes/recipes.h"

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
    m_live.branches().setComparison(nullptr);
    m_live.branches().setProtocols({{own.protocol, own.variant}});
    model::BranchComparison& rival =
        m_comparison.emplace(m_run, m_live, protocol, simulator::Simulator(config).ensembleSettings());
    rival.context().run.append(backend::repeatCommands(trace, m_run.index.tables(), config,
                                                       std::bind_front(&model::BranchComparison::noteRefusal, &rival)));
    m_live.branches().setComparison(&rival);
}

void ExportedRun::showBeside(std::size_t branch, const trace::Batch& trace) {
    m_live.branches().setComparison(nullptr);
    m_comparison.emplace(m_run, m_live, branch).context().run.append(trace);
    m_live.branches().setComparison(&*m_comparison);
}

void ExportedRun::showLock() {
    if (!m_run.index.liveState().recipes().recipeConfig(command::Recipe::Lock)) return;

    m_lockView.reset(workspaces::recipesView({m_run, m_sink, m_live}, {}).createView());
    m_lockView->findChild<QWidget*>(QStringLiteral("recipeHead"))->hide();
    m_lockView->setFixedSize((views::SlideSize - QSize(0, ui::CaptionBar::Height)) * ui::fontScale());
    views::showOffScreen(*m_lockView);
}

std::shared_ptr<views::ExportJob> ExportedRun::exportTo(const QString& path, const views::ExportRequest& request,
                                                        const Cursor& cursor) {
    const model::ViewContext context{m_run, m_sink, m_live};
    m_slide.emplace(context, m_lockView.get());
    m_run.viewState.setCursor(cursor);
    return {shared_from_this(), &m_job.emplace(context, *m_slide, request, path)};
}

Result<std::shared_ptr<views::ExportJob>> exportLessonPage(const scenario::Scenario& lesson, const Theme& theme,
                                                           const QString& path) {
    const auto played = backend::playWholeLesson(scenario::selectBranch(lesson, 0));
    QS_TRY(played);
    const auto run = std::make_shared<ExportedRun>(played->settings, theme);
    run->show(lesson, {.rival = lesson.view ? lesson.view->rival : std::nullopt}, played->batch);
    run->showLock();
    views::ExportRequest request{
        .format = views::ExportFormat::Html, .to = played->batch.endTime, .title = model::translated(lesson.name)};
    auto stop = played->lessonStops.begin();
    for (const LessonPage& page : played->pages) {
        request.stops.push_back(
            {.cursor = *stop++, .html = workspaces::quizHtml(page), .isQuestion = !page.isExercise()});
        if (page.rival)
            request.stops.back().prepare =
                std::bind_front(&ExportedRun::showRival, run.get(), lesson.config, *page.rival, played->batch);
        request.stops.push_back({*stop++, workspaces::explanationHtml(page)});
    }
    // As in the window, the last explanation shows the first two branches side by side.
    if (lesson.branches.size() > 1) {
        const auto other = backend::playScenario(scenario::selectBranch(lesson, 1), request.to);
        QS_TRY(other);
        request.stops.back().prepare = std::bind_front(&ExportedRun::showBeside, run.get(), 1U, other->batch);
    }
    // The picture beside the first question must not answer it.
    for (std::size_t i = 0; i < std::min<std::size_t>(request.stops.size(), 2); ++i) {
        request.stops[i].prepare = [&state = run->run().viewState, prepare = request.stops[i].prepare, i] {
            if (prepare) prepare();
            state.setAwaitingPrediction(i == 0);
        };
    }
    if (const QString recap = workspaces::recapHtml(lesson.recap); !recap.isEmpty())
        request.stops.push_back({played->lessonStops.back(), recap});
    return run->exportTo(path, request, played->lessonStops.front());
}

}  // namespace qs::shell
