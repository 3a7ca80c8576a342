#include "app/gui/window/main_window.h"

#include <QCloseEvent>
#include <QScopedValueRollback>
#include <QSettings>
#include <QSplitter>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/translation.h"
#include "app/gui/tabs/compare/compare.h"
#include "app/gui/tabs/explore/explore_bar.h"
#include "app/gui/tabs/learn/lesson_view.h"
#include "app/gui/tabs/start/start_page.h"
#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/enter_key_filter.h"
#include "app/gui/ui/widgets/window_placement.h"
#include "app/gui/window/desktop_features.h"
#include "app/gui/window/ensemble_controls.h"
#include "app/gui/window/guide_panel.h"
#include "app/gui/window/presenter_mode.h"
#include "app/gui/window/run_files.h"
#include "app/gui/window/settings_dialog.h"
#include "app/gui/window/start_controller.h"
#include "app/gui/window/workshop_controller.h"

namespace qs::window {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView PanelWidthKey("window/panelWidth");

constexpr QSize DefaultSize{1440, 900};
constexpr QSize MinSize{800, 500};
constexpr int MinStartHeight = 550;
constexpr int ComfortableFrameWidth = 1100;

}  // namespace

MainWindow::MainWindow(ThemeManager& theme, const LanguageManager& language)
    : m_theme(theme),
      m_language(language),
      m_panes(new QSplitter(this)),
      m_frame(new ui::WindowFrame(m_panes)),
      m_files(new RunFiles(m_preferences, *this)),
      m_presenter(new PresenterMode(*this, *m_frame)),
      m_ensembleControls(new EnsembleControls(*m_files)) {
    setObjectName(u"mainWindow"_s);
    m_frame->setMinimumSize(MinSize.boundedTo(ui::maxSizeOnScreen(*this)));
    resize(DefaultSize.boundedTo(ui::maxSizeOnScreen(*this)));

    m_panes->setChildrenCollapsible(false);
    m_panes->setStretchFactor(0, 1);
    setCentralWidget(m_panes);
    m_frame->setCornerWidget(m_ensembleControls);
    new ui::EnterKeyFilter(this);

    connect(&m_status, &model::LiveStatus::noticePosted, m_files, &RunFiles::noticePosted);
    connect(&m_theme, &ThemeManager::themeChanged, this, &MainWindow::updateAppearance);
    connect(&m_preferences, &Preferences::changed, this, &MainWindow::updateAppearance);

    addOwnTabs();
    addWorkshopBar(*this);
    addDesktopFeatures(*this);
}

/// The tabs use members of the window, which Qt would destroy first.
MainWindow::~MainWindow() {
    closeRun();
    delete m_panes;
}

void MainWindow::addOwnTabs() {
    m_frame->addTab({.name = u"start"_s,
                     .title = tr("Start"),
                     .shortcutDigit = 1,
                     .createView = [this] { return makeStartTab(); },
                     .hasPanels = false,
                     .hasTimeBar = false,
                     .minViewSize = {0, MinStartHeight},
                     .outlivesRun = true});
    m_frame->addTab(tabs::compareTab(m_status, m_comparison, std::bind_front(&RunFiles::continueRun, m_files)));
}

QWidget* MainWindow::makeStartTab() {
    tabs::StartPage* page = makeStartPage(*m_files, [this](const QString& name) { openCluster(name, u"explore"_s); });
    connect(page, &tabs::StartPage::lessonListRequested, this, [this] {
        m_frame->open(u"learn"_s);
        if (auto* lesson = qobject_cast<tabs::LessonView*>(m_frame->currentView())) lesson->showList();
    });

    const auto updateMotion = [this, page] { page->setReducedMotion(m_preferences.reducedMotion()); };
    connect(&m_preferences, &Preferences::changed, page, updateMotion);
    updateMotion();
    return page;
}

void MainWindow::showRun(const WindowInfo& info, const model::ViewContext& context, const QString& page) {
    closeRun();
    const QString title = info.clusterName.isEmpty() ? translated(info.title) : info.clusterName;
    setWindowTitle(title.isEmpty() ? tr("Quorumscope") : tr("%1 - Quorumscope").arg(abbreviated(title)));

    m_files->setRun(context.run);
    m_views = std::make_unique<RunViews>(info, context, *this);
    updateAppearance();
    m_ensembleControls->setRun(m_views->info(), m_views->context());
    emit runAdded();

    m_frame->view(u"explore"_s);  // Other tabs send requests to its controls.
    openPage(page);
    m_views->addMenus();
    if (!m_ensembleControls->isAncestorOf(focusWidget())) m_frame->currentView()->setFocus();
    emit runShown();
}

void MainWindow::closeRun() {
    if (!m_views) return;

    // The views can still refer to their run while the frame deletes them.
    m_views->removeFromWindow();
    m_views.reset();
}

void MainWindow::openPage(const QString& name) {
    if (name != u"explore" && name != u"recipes") return m_frame->open(name);

    model::Run& run = context().run;
    run.viewState.setRecipesShown(name == u"recipes" && tabs::hasRecipes(run.index));
    m_frame->open(u"explore"_s);
}

QString MainWindow::currentPage() const {
    const QString tab = m_frame->currentTab().name;
    return tab == u"explore" && context().run.viewState.areRecipesShown() ? u"recipes"_s : tab;
}

void MainWindow::openCluster(const QString& name, const QString& tab) {
    const bool isShown = name == info().clusterName && context().live.failureReason().isEmpty();
    if (!isShown) return emit m_files->clusterRequested(name, tab);

    m_frame->open(tab);
}

void MainWindow::updateAppearance() {
    m_status.setAppearance({m_theme.theme(), m_preferences.reducedMotion()});
    if (m_views) context().live.setAppearance(m_status.appearance());
}

void MainWindow::showSettings() {
    if (!m_settings) {
        m_settings = new SettingsDialog(m_preferences, m_theme, m_language, this);
        connect(m_settings, &SettingsDialog::restartRequested, this, [this] { requestClose(/*restarts=*/true); });
    }

    m_settings->show();
    m_settings->activateWindow();
}

GuidePanel& MainWindow::showGuide() {
    if (!m_guide) {
        m_guide = new GuidePanel;
        m_panes->addWidget(m_guide);
        m_guide->show();

        const int spare = width() - ui::scaled(ComfortableFrameWidth);
        const int guideWidth = std::min(std::max(width() / 3, spare), ui::scaled(GuidePanel::PreferredWidth));
        m_panes->setSizes({width() - m_panes->handleWidth() - guideWidth, guideWidth});
    }

    m_guide->show();
    m_guide->setFocus();
    return *m_guide;
}

void MainWindow::showAsSaved() {
    const QSettings settings;
    m_frame->body().setPanelWidth(settings.value(PanelWidthKey, ui::FrameBody::DefaultPanelWidth).toInt());
    if (isVisible()) return;  // In a browser, the window fills the page.

    restoreGeometry(settings.value(WindowGeometryKey).toByteArray());
    ui::ensureOnScreen(*this);  // The screen may be smaller than at the last launch.
    show();
}

void MainWindow::saveLayout() {
    QSettings settings;
    settings.setValue(PanelWidthKey, m_frame->body().panelWidth());
    if (!m_presenter->isPresenting()) settings.setValue(WindowGeometryKey, saveGeometry());
    m_views->savePanels();
}

void MainWindow::requestClose(bool restarts) {
    emit closeRequested([this, restarts] {
        // Reset the flag afterward, because another window can still cancel the shutdown.
        const QScopedValueRollback guard(m_isClosing, true);
        m_presenter->setPresenting(false);
        emit closed(restarts);
    });
}

void MainWindow::closeEvent(QCloseEvent* event) {
    // Accept the event only if the window is already closing. Emitting closed() quits the application, which sends this
    // window a second close event.
    event->setAccepted(m_isClosing);
    if (!m_isClosing) requestClose(/*restarts=*/false);
}

}  // namespace qs::window

#include "moc_main_window.cpp"
