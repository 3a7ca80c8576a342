#include "app/gui/window/exported_run_linux.h"

#include <QEventLoop>
#include <QFileInfo>

#include "app/common/process/diagnostic.h"
#include "app/gui/tabs/explore/explore_bar.h"
#include "app/gui/tabs/explore/recipes/recipe_page.h"
#include "app/gui/ui/style/fonts.h"

namespace qs::window {

namespace {

std::unique_ptr<QWidget> recipesForSlide(const model::ViewContext& context,
                                         const std::optional<scenario::SavedRecipe>& saved) {
    const tabs::RecipeHooks noPlayer{.resume = [] {}, .fastForward = [](command::Recipe) {}};
    auto page = std::make_unique<tabs::RecipePage>(context, std::make_shared<tabs::RecipeSelection>(), noPlayer);
    if (saved) page->showPath(saved->recipe, saved->path);
    page->setFixedSize((views::SlideSize - QSize(0, ui::CaptionBar::Height)) * ui::fontScale());
    views::showOffScreen(*page);
    return page;
}

}  // namespace

ExportedRun::ExportedRun(const trace::EnsembleSettings& settings, const Theme& theme) : m_run(settings) {
    m_live.setAppearance({theme});
    QObject::connect(&m_run.viewState, &model::ViewState::cursorChanged, &m_run.index,
                     [this] { m_run.seekToCursor(); });
}

void ExportedRun::showScenario(const PlayedView& played) {
    m_run.append(played.run.batch);
    m_run.viewState.setRecipesShown(played.view.tab == "recipes" && tabs::hasRecipes(m_run.index));
    m_recipe = played.view.recipe;
    m_comparison = showPlayedView(played, m_run, m_live);
}

int ExportedRun::save(const QString& path, const views::ExportRequest& request, const Cursor& cursor) {
    const model::ViewContext context{m_run, m_sink, m_live};
    const std::unique_ptr<QWidget> recipes =
        m_run.viewState.areRecipesShown() ? recipesForSlide(context, m_recipe) : nullptr;
    views::Slide slide(context, recipes.get());
    m_run.viewState.setCursor(cursor.recordSeq != 0 ? cursor : views::fixedCursorAt(m_run.index, cursor.time));
    if (recipes) emit m_live.refreshRequested();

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
