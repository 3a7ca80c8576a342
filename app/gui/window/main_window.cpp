#include "app/gui/window/main_window.h"

#include <QCloseEvent>
#include <QMenu>
#include <QScopedValueRollback>
#include <QSettings>

#include "app/common/built_in_scenarios.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/translation.h"
#include "app/gui/tabs/compare/compare.h"
#include "app/gui/tabs/explore/explore.h"
#include "app/gui/tabs/explore/recipes/recipe_page.h"
#include "app/gui/tabs/explore/recipes/recipes.h"
#include "app/gui/tabs/learn/lesson_panel.h"
#include "app/gui/tabs/learn/lesson_view.h"
#include "app/gui/tabs/start/start_page.h"
#include "app/gui/ui/frame/panel_column.h"
#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/enter_key_filter.h"
#include "app/gui/ui/widgets/window_placement.h"
#include "app/gui/views/branches/branch_actions.h"
#include "app/gui/views/common/connect_string_field.h"
#include "app/gui/views/export/export_dialog.h"
#include "app/gui/views/playback/caption_controller.h"
#include "app/gui/views/playback/fault_trigger.h"
#include "app/gui/views/playback/playback_controller.h"
#include "app/gui/views/playback/proposal_controller.h"
#include "app/gui/views/playback/quick_write_controller.h"
#include "app/gui/views/playback/time_controls.h"
#include "app/gui/views/run_pane/rule_banner.h"
#include "app/gui/views/tally/tally_view.h"
#include "app/gui/views/timeline/history_bar.h"
#include "app/gui/views/timeline/time_band.h"
#include "app/gui/views/znodes/browser/znode_panel.h"
#include "app/gui/window/ensemble_actions.h"
#include "app/gui/window/ensemble_controls.h"
#include "app/gui/window/presenter_mode.h"
#include "app/gui/window/rule_switch.h"
#include "app/gui/window/run_files.h"
#include "app/gui/window/settings_dialog.h"
#include "app/gui/window/start_controller.h"
#include "app/gui/window/window_menus.h"
#include "app/gui/window/window_panels.h"
#include "app/gui/window/workshop_controller.h"

namespace qs::window {

using namespace Qt::StringLiterals;

namespace {

/// A protocol without a tree has its own setting, so that a visit to it does not close the tree for the others.
QString openPanelKey(ui::WindowFrame& frame) {
    return frame.panelColumn().isAvailable(u"znodes"_s) ? u"window/panel"_s : u"window/panelWithoutTree"_s;
}

/// The banner must not answer the first question of a lesson. An exercise names the disabled rule itself.
views::RuleBanner::Detail bannerDetailOf(const LessonState& lesson) {
    using enum views::RuleBanner::Detail;
    const LessonPosition& position = lesson.position();
    if (position.stage == LessonPosition::Stage::Finished) return Full;

    const LessonPage& page = lesson.page() ? *lesson.page() : lesson.lesson().pages.front();
    if (page.isExercise()) return Hidden;

    const bool isAtFirstQuestion = position.pageNumber == 1 && position.stage == LessonPosition::Stage::Question;
    return position.pageNumber == 0 || isAtFirstQuestion ? NameOnly : Full;
}

constexpr QSize DefaultSize{1440, 900};
constexpr QSize MinSize{800, 500};
constexpr int MinStartHeight = 550;

/// Returns a stop condition that is met when a recipe client first acquires the lock, becomes the leader or reads a
/// result.
StopCondition firstResultOf(command::Recipe recipe) {
    const bool isQueue = recipe == command::Recipe::Lock || recipe == command::Recipe::Election;
    return isQueue ? stopAtNextEvent<trace::ClientLockChanged>() : stopAtNextEvent<trace::ClientLearned>();
}

}  // namespace

MainWindow::MainWindow(const WindowInfo& info, const model::ViewContext& context, ThemeManager& theme,
                       LanguageManager& language, QWidget* parent)
    : QMainWindow(parent),
      m_info(info),
      m_theme(theme),
      m_language(language),
      m_run(context.run),
      m_live(context.live),
      m_sink(context.sink, m_run.index, m_run.viewState, m_live),
      m_context{context.run, m_sink, context.live},
      m_playback(new views::PlaybackController(m_run.index, m_run.viewState, m_live, *this)),
      m_actions(new EnsembleActions(
          m_info, m_context, *m_playback, [this] { writeNext(); }, *this)),
      m_writer(new views::QuickWriteController(m_context, *this)),
      m_proposing(new views::ProposalController(m_context, this)),
      m_captions(new views::CaptionController(m_context, this)),
      m_files(new RunFiles(m_run, m_preferences, *this)),
      m_branchActions(new views::BranchActions(m_context, *this)),
      m_frame(makeFrame()),
      m_presenter(new PresenterMode(*this, *m_frame)) {
    setObjectName(u"mainWindow"_s);
    const QString title = info.clusterName.isEmpty() ? translated(info.title) : info.clusterName;
    setWindowTitle(title.isEmpty() ? tr("Quorumscope") : tr("%1 - Quorumscope").arg(abbreviated(title)));
    setMinimumSize(MinSize.boundedTo(ui::maxSizeOnScreen(*this)));
    resize(DefaultSize.boundedTo(ui::maxSizeOnScreen(*this)));

    m_live.setCapabilities(info.capabilities);
    m_files->setSavingDisabled(!info.capabilities.canSaveRuns);
    if (const LessonState* lesson = info.lesson.get()) {
        m_files->setLessonInProgress(true);
        connect(lesson, &LessonState::changed, this, [this, lesson] {
            m_files->setLessonInProgress(lesson->position().stage != LessonPosition::Stage::Finished);
        });
        connect(lesson, &LessonState::changed, this, &MainWindow::updateRuleBanners);
    }

    new ui::EnterKeyFilter(this);
    connectRequests();
    connect(&m_live, &model::LiveStatus::ensembleFailed, this, [this] { m_files->setSavingDisabled(true); });
    connect(&m_live, &model::LiveStatus::connectionsChanged, this,
            [this] { m_files->setEndpoints(m_live.endpoints()); });
    m_files->setEndpoints(m_live.endpoints());

    connect(&m_run.index, &model::TraceIndex::updated, this, &MainWindow::refreshBadges);
    connect(&m_run.index, &model::TraceIndex::cursorChanged, this, &MainWindow::refreshBadges);
    connect(&m_live, &model::LiveStatus::armedTriggerChanged, this, &MainWindow::refreshBadges);
    connect(&m_live, &model::LiveStatus::ensembleFailed, this, &MainWindow::refreshBadges);

    connect(&m_theme, &ThemeManager::themeChanged, this, &MainWindow::updateAppearance);
    connect(&m_preferences, &Preferences::changed, this, &MainWindow::updateAppearance);
    updateAppearance();

    connect(&m_run.viewState, &model::ViewState::cursorChanged, this, [this] { m_run.seekToCursor(); });
    if (m_run.viewState.isReplayingAction()) m_run.viewState.setCursor({});  // The previous window was playing it.
    m_run.seekToCursor();

    setCentralWidget(m_frame);
    m_panels = new WindowPanels(m_context, *m_frame);
    addTabs();

    const WindowMenus::Targets targets{*m_frame,         *m_panels,    *m_actions,
                                       *m_branchActions, *m_files,     *m_captions,
                                       m_run.viewState,  *m_presenter, m_live};
    const auto* menus = new WindowMenus(*this, targets, m_info, m_run.index.traits());
    connect(menus, &WindowMenus::settingsRequested, this, &MainWindow::showSettings);
    connect(menus, &WindowMenus::exportRequested, this, &MainWindow::showExportDialog);

    m_files->setUnsavedEditsProvider([this] { return m_panels->znodePanel().unsavedChangesText(); });
    m_frame->currentView()->setFocus();
}

/// Routes the requests and notices of the views and controllers, which do not connect to each other.
void MainWindow::connectRequests() {
    connect(m_presenter, &PresenterMode::toggled, &m_run.viewState, &model::ViewState::setPresenting);
    connect(&m_sink, &model::LiveCommandSink::commandRejected, &m_live, &model::LiveStatus::noticePosted);
    connect(m_files, &RunFiles::noticePosted, &m_live, &model::LiveStatus::noticePosted);

    connect(m_captions, &views::CaptionController::nextActionRequested, m_actions, &EnsembleActions::takeNextAction);
    connect(m_playback, &views::PlaybackController::manualStepRequested, this,
            [this](const command::Command& step) { m_sink.submit(step); });
    connect(&m_run.viewState, &model::ViewState::replayRequested, this, [this](quint64 callSeq) {
        openPage(u"explore"_s);
        m_playback->replayRequest(callSeq);
    });

    connect(&m_live, &model::LiveStatus::divergingWriteRequested, this, [this] {
        m_actions->faultTrigger().isolateLeaderDuringWrite(
            views::QuickWriteController::DefaultPath,
            [this](NodeId leader) { m_writer->writeNextValueToNode(leader); });
    });
    connect(&m_live, &model::LiveStatus::exerciseRequested, this,
            [this](const QString& name) { m_files->openScenarioFile(builtInScenarioFile(name)); });
    connect(&m_live, &model::LiveStatus::ruleSwitchRequested, this,
            [this](Rule rule, bool isOn) { switchRule(*this, rule, isOn); });
}

MainWindow::~MainWindow() {
    // An open item editor submits its text when it loses focus, and a page changes the selection when it is hidden.
    // Both must happen while m_sink still exists.
    if (QWidget* focused = focusWidget()) focused->clearFocus();
    centralWidget()->hide();
    delete findChild<views::ExportDialog*>();  // It restores the selection of the run.
}

ui::CaptionBar* MainWindow::makeCaptionBar() {
    auto* bar = new ui::CaptionBar(m_captions->goToCauseAction());
    const auto updateCaption = [this, bar] {
        const views::CaptionController::CaptionParts& text = m_captions->captionText();
        bar->setCaption({text.title, text.description, text.explanation});

        // Do not show the scenario's question during a lesson, which asks its own questions.
        const bool showsQuestion =
            !m_info.lesson && !m_run.index.captions().isLastCommandFromUser(m_run.index.shownState().seq());
        QString question = showsQuestion ? translated(m_info.question) : QString();

        // Presenter mode hides the bars that show an armed trigger and a notice.
        if (m_run.viewState.isPresenting()) {
            if (!m_live.armedTriggerText().isEmpty()) question = m_live.armedTriggerText();
            if (!m_captions->notice().isEmpty()) question = m_captions->notice();
        }
        bar->setRunQuestion(question);
    };

    connect(m_captions, &views::CaptionController::changed, bar, updateCaption);
    connect(&m_live, &model::LiveStatus::armedTriggerChanged, bar, updateCaption);
    connect(m_captions, &views::CaptionController::noticeChanged, bar, updateCaption);
    connect(&m_run.viewState, &model::ViewState::mainViewChanged, bar,
            [this, bar] { bar->setLinkVisible(!m_run.viewState.isPresenting()); });
    updateCaption();
    return bar;
}

ui::WindowFrame* MainWindow::makeFrame() {
    ui::CaptionBar* captionBar = makeCaptionBar();
    views::addTally(*captionBar, m_context);

    auto* band = new views::TimeBand(m_run.index, m_run.viewState);
    if (!m_info.isFreeRun) band->setRunKind(views::TimeBand::RunKind::Scenario);
    if (m_info.capabilities.isReadOnly) band->setRunKind(views::TimeBand::RunKind::Recording);
    band->setClients(m_run.clients);
    band->setBranches(m_live.branches());

    auto* player = new views::TimeControls(m_context, *m_playback, *m_captions, band);
    auto* frame = new ui::WindowFrame(captionBar, player, this);

    auto* wholeHistory = new QWidget;
    ui::hbox(wholeHistory, {16, 0, 0, 0}, {new views::HistoryBar(m_run.index, m_run.viewState, wholeHistory)});
    frame->addBarAbovePlayer(wholeHistory);

    connect(m_captions, &views::CaptionController::noticeChanged, frame,
            [this, frame] { frame->setNotice(m_captions->notice()); });
    connect(frame, &ui::WindowFrame::noticeCloseRequested, m_captions, &views::CaptionController::dismissNotice);
    return frame;
}

/// Adds the tabs from left to right.
void MainWindow::addTabs() {
    m_ensembleControls = new EnsembleControls(m_info, m_context, *m_files);
    m_frame->setCornerWidget(m_ensembleControls);
    m_frame->addTab({.name = u"start"_s,
                     .title = tr("Start"),
                     .shortcutDigit = 1,
                     .createView = [this] { return makeStartTab(); },
                     .hasPanels = false,
                     .hasTimeBar = false,
                     .minViewSize = {0, MinStartHeight}});

    const tabs::RecipeHooks recipeHooks{
        .resume = [this] { m_playback->setPaused(false); },
        .fastForward = [this](command::Recipe recipe) { m_playback->fastForwardTo(firstResultOf(recipe)); }};
    const auto createLessonView = [this] { return tabs::createLessonStage(m_context, *m_writer, *m_proposing); };
    tabs::LearnHooks learnHooks = makeLearnHooks(*m_files, createLessonView, tabs::recipesView(m_context, recipeHooks));
    learnHooks.toggleRules = [this] { m_panels->toggleRules(); };
    learnHooks.hurry = [this] { m_playback->hurry(); };
    learnHooks.showExercise = [this] { m_frame->open(u"explore"_s); };
    learnHooks.showLearnTab = [this] { m_frame->open(u"learn"_s); };
    addWorkshops(*this, learnHooks);
    m_frame->addTab(tabs::learnTab(m_context, m_info.lesson.get(), learnHooks));

    tabs::ExploreExtras extras{.recipes = tabs::recipesView(m_context, recipeHooks)};
    extras.bar.addOptions = [this](QMenu& menu) {
        if (m_info.capabilities.canSaveRuns) m_branchActions->addOptionsTo(menu);
        views::addCopyConnectStringAction(menu, m_live, m_info.clientHost);
        menu.addSeparator();
        menu.addActions({m_frame->panelColumn().showAction(), m_frame->panelColumn().detachAction()});
    };
    if (m_info.capabilities.canSaveRuns)
        extras.bar.createBranchControls = [this] { return m_branchActions->createControls(); };
    if (!m_info.clusterName.isEmpty())
        extras.bar.createConnectString = [this] {
            return new views::ConnectStringField(m_live, m_info.clientHost, u"exploreAddress"_s);
        };
    if (lesson() && lesson()->lesson().hasGoal())
        extras.createHeader = [this, learnHooks] {
            return tabs::createExerciseHeader(m_context, *lesson(), learnHooks);
        };
    m_frame->addTab(tabs::exploreTab(m_context, *m_writer, *m_proposing, extras));

    m_frame->addTab(tabs::compareTab(m_live, m_info.comparison,
                                     [this](const scenario::Scenario& run) { m_files->continueRun(run); }));
    addDesktopFeatures(*this, *m_panels);

    connect(&m_run.viewState, &model::ViewState::recipeRequested, this, &MainWindow::showAsRecipe);
    connect(&m_run.viewState, &model::ViewState::mainViewChanged, this, &MainWindow::followPage);
    connect(&m_live.branches(), &model::BranchState::comparisonChanged, this, &MainWindow::followPage);
    connect(m_frame, &ui::WindowFrame::tabOpened, this, &MainWindow::followPage);
    connect(m_frame, &ui::WindowFrame::tabOpened, m_captions, &views::CaptionController::dismissStaleNotice);
    m_frame->open(u"explore"_s);
}

void MainWindow::openPage(const QString& name) {
    if (name != u"explore" && name != u"recipes") return m_frame->open(name);

    m_run.viewState.setRecipesShown(name == u"recipes" && m_run.index.traits().hasLeader);
    m_frame->open(u"explore"_s);
}

QString MainWindow::currentPage() const {
    const QString tab = m_frame->currentTab().name;
    return tab == u"explore" && m_run.viewState.areRecipesShown() ? u"recipes"_s : tab;
}

void MainWindow::openLessonTab() {
    m_frame->open(lesson()->isAtExercise() ? u"explore"_s : u"learn"_s);
}

void MainWindow::followPage() {
    const QString page = currentPage();
    findChild<views::TimeBand*>()->setShowLockHolders(page == u"recipes" || page == u"debug" || page == u"learn");
    m_playback->autoReplay().setAnimationVisible(page == u"explore");
    m_playback->autoReplay().setShowsFirstElection(m_info.isFreeRun);
    m_playback->player().setFollowsLesson(lesson() && (page == u"learn" || lesson()->isAtExercise()));
    m_captions->setSuggestsFirstAction(page == u"explore" && m_info.isFreeRun);
    m_frame->setOverlaysAllowed(u"explore"_s, !m_run.viewState.areRecipesShown());

    const bool showsDiagram = page != u"recipes" && m_frame->currentView()->findChild<views::BranchPanes*>();
    m_frame->body().setDiagramCount(showsDiagram && m_live.branches().comparison() ? 2 : 1);
    m_frame->body().setViewColumnWidth(page == u"learn" && m_info.lesson ? tabs::LessonPanel::PanelWidth : 0);
    updateRuleBanners();
}

void MainWindow::updateRuleBanners() {
    if (!m_info.lesson) return;

    for (views::RuleBanner* banner : findChildren<views::RuleBanner*>())
        banner->setDetail(bannerDetailOf(*m_info.lesson));
}

void MainWindow::showAsRecipe(command::Recipe recipe, const std::string& path) {
    openPage(u"recipes"_s);
    if (auto* page = m_frame->currentView()->findChild<tabs::RecipePage*>()) page->showPath(recipe, path);
}

QWidget* MainWindow::makeStartTab() {
    tabs::StartPage* page = makeStartPage(*m_files, [this](const QString& name) { openCluster(name, u"explore"_s); });
    connect(page, &tabs::StartPage::lessonListRequested, this, [this] {
        m_frame->open(u"learn"_s);
        if (auto* lesson = qobject_cast<tabs::LessonView*>(m_frame->currentView())) lesson->showList();
    });

    const auto updateMotion = [this, page] { page->setReducedMotion(m_live.appearance().reducedMotion); };
    connect(&m_live, &model::LiveStatus::appearanceChanged, page, updateMotion);
    updateMotion();
    return page;
}

void MainWindow::openCluster(const QString& name, const QString& tab) {
    const bool isShown = name == m_info.clusterName && m_live.failureReason().isEmpty();
    if (!isShown) return emit m_files->clusterRequested(name, tab);

    m_frame->open(tab);
}

void MainWindow::showExportDialog() {
    QWidget* view = m_frame->currentView();
    const auto* panes = view->findChild<views::BranchPanes*>();
    const bool showsRun = panes && panes->isVisibleTo(view);
    const QString title = translated(m_info.title);
    auto* dialog = new views::ExportDialog(m_context, showsRun ? nullptr : view, title, this);
    dialog->open();
}

void MainWindow::writeNext() {
    if (!m_run.index.traits().hasZnodes) return m_proposing->proposeNextValue();
    m_writer->writeNextValue();
}

void MainWindow::updateAppearance() {
    m_live.setAppearance({m_theme.theme(), m_preferences.reducedMotion()});
}

void MainWindow::refreshBadges() {
    m_frame->panelColumn().refreshBadges();
}

void MainWindow::takeUnsavedTextFrom(MainWindow& previous) {
    m_panels->takeUnsavedTextFrom(*previous.m_panels);
}

void MainWindow::showSettings() {
    if (!m_settings) {
        m_settings = new SettingsDialog(m_preferences, m_theme, m_language, this);
        m_settings->setAttribute(Qt::WA_DeleteOnClose);
    }
    m_settings->show();
    m_settings->activateWindow();
}

void MainWindow::appendBatch(const trace::Batch& batch) {
    applyUpdate({{std::nullopt, batch}, m_run.index.extent()});
}

void MainWindow::applyUpdate(const HistoryUpdate& update) {
    if (update.isNewRun) {
        m_run.viewState.setCursor({});
        emit m_live.branches().runReplaced();
    }

    const std::uint64_t newestSeq = m_run.newestSeq();
    m_sink.forwardFollowUps([&] { m_run.apply(update); });
    for (const trace::Narration& narration : update.batch.narrations)
        if (narration.precedingSeq >= newestSeq) m_live.appendConsoleLine(translated(narration.message));
}

void MainWindow::restoreLayout() {
    const QSettings settings;
    m_frame->body().setPanelWidth(settings.value(u"window/panelWidth"_s, ui::FrameBody::DefaultPanelWidth).toInt());
    m_run.viewState.setLogCollapsed(settings.value(u"window/logCollapsed"_s).toBool());

    ui::PanelColumn& column = m_frame->panelColumn();
    const QString name = settings.value(openPanelKey(*m_frame), column.panels().first().name).toString();
    if (!name.isEmpty()) column.open(column.isAvailable(name) ? name : column.panels().first().name);
}

void MainWindow::saveLayout() {
    m_presenter->setPresenting(false);
    QSettings settings;
    settings.setValue(u"window/panelWidth"_s, m_frame->body().panelWidth());
    settings.setValue(u"window/logCollapsed"_s, m_run.viewState.isLogCollapsed());
    settings.setValue(openPanelKey(*m_frame), m_frame->body().saveOpenPanel());
}

void MainWindow::closeEvent(QCloseEvent* event) {
    // Accept the event only if the window is already closing. Emitting closed() quits the application, which sends this
    // window a second close event.
    event->setAccepted(m_isClosing);
    if (m_isClosing) return;

    emit closeRequested([this] {
        // Reset the flag afterward, because another window can still cancel the shutdown.
        const QScopedValueRollback guard(m_isClosing, true);
        emit closed();
    });
}

}  // namespace qs::window

#include "moc_main_window.cpp"
