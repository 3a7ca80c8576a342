#include "app/gui/web/browser_window.h"

#include <emscripten/val.h>
#include <QAction>
#include <QDesktopServices>
#include <QDir>
#include <QMenu>
#include <QSettings>

#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/common/web_site.h"
#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/window/presenter_mode.h"
#include "app/gui/window/run_files.h"
#include "app/gui/window/run_link.h"

namespace qs::web {

using namespace Qt::StringLiterals;

using emscripten::val;

namespace {

constexpr int PageIntervalMs = 250;
constexpr int ResumeIntervalMs = 500;

bool isTabName(const QString& address) {
    return address.isEmpty() || u"learn explore compare recipes debug clusters"_s.split(u' ').contains(address);
}

/// Returns nullopt for a tab.
Result<std::optional<window::OpenRequest>> requestAt(const QString& address, const QString& resume) {
    using Request = std::optional<window::OpenRequest>;
    // A resume link can have been written by another version of the site, and then the address still applies.
    if (const auto resumed = window::decodeLink(resume, QDir::tempPath())) return Request(*resumed);
    if (isTabName(address)) return Request();

    const auto file = window::decodeLink(address, QDir::tempPath());
    QS_TRY(file);
    return Request(*file);
}

/// Removes the minimum size, Quit, and the shortcuts that page.js leaves to the browser. Adds a link to the licenses.
void adaptToPage(window::MainWindow& window) {
    window.frame().setMinimumSize(1, 1);

    const QList<QKeySequence> reserved = QKeySequence::listFromString(u"F5; Ctrl++; Ctrl+=; Ctrl+-"_s);
    for (QAction* action : window.findChildren<QAction*>()) {
        QList<QKeySequence> keys = action->shortcuts();
        if (keys.removeIf([&](const QKeySequence& each) { return reserved.contains(each); }) > 0)
            action->setShortcuts(keys);
    }

    window.findChild<QAction*>(u"quit"_s)->setVisible(false);
    QMenu* help = window.frame().mainMenu().actions().constLast()->menu();
    help->addAction(BrowserWindow::tr("&Source code and licenses"), [] { QDesktopServices::openUrl(aboutPageUrl()); });
}

}  // namespace

BrowserWindow::BrowserWindow(const QString& address, const QString& resume, const QString& language) : m_ui(language) {
    // The window fills the page, and must not cover the dialogs that are not modal.
    window().setWindowFlags(Qt::FramelessWindowHint | Qt::WindowStaysOnBottomHint);
    window().showFullScreen();
    connect(&window(), &window::MainWindow::runShown, this, [this] { adaptToPage(window()); });
    // A page has no Quit command, so the window closes only to restart.
    connect(&window(), &window::MainWindow::closed, this, [] {
        QSettings().sync();
        val::global("page").call<void>("restart");
    });

    const auto request = requestAt(address, resume);
    if (request) {
        open(address, *request);
    } else {
        open({}, {});
        ui::showWarning(&window(), tr("Cannot open link"), translated(request.error()));
    }

    connect(&m_sessions, &window::SessionSwitcher::sessionReplaced, this, &BrowserWindow::addHistoryEntry);
    connect(&m_pageTimer, &QTimer::timeout, this, &BrowserWindow::updatePage);
    connect(&m_resumeTimer, &QTimer::timeout, this, &BrowserWindow::requestLatestLink);
    m_pageTimer.start(PageIntervalMs);
    m_resumeTimer.start(ResumeIntervalMs);
}

void BrowserWindow::navigate(const QString& address, const QString& resume) {
    const auto request = requestAt(address, resume);
    if (!request) return ui::showWarning(&window(), tr("Cannot open link"), translated(request.error()));

    window().runFiles().confirmEndRun([this, address, request] {
        QTimer::singleShot(0, this, [this, address, request] { open(address, *request); });
    });
}

void BrowserWindow::open(const QString& address, const std::optional<window::OpenRequest>& request) {
    backend::SimulatorBackendOptions simulator;
    simulator.hasExampleTree = true;
    if (request) {
        m_sessions.start(window::backendOptionsFor(*request, simulator), window::LiveSession::StartMode::Immediately);
    } else {
        m_sessions.start(simulator, window::LiveSession::StartMode::OnDemand);
        if (!address.isEmpty()) window().openPage(address);
    }

    m_link = isTabName(address) ? QString() : address;
    m_isSavedRun = simulator.isReplay;
    m_latestLink = QString::fromEcmaString(val::global("page")["resumeLink"]);
    val::global("page").call<void>("useHistoryEntry", false);
}

void BrowserWindow::addHistoryEntry(const cluster::AnyBackendOptions& options) {
    const auto* simulator = std::get_if<backend::SimulatorBackendOptions>(&options);
    QString link;
    if (simulator && simulator->scenario) link = window::builtInNameOf(toQString(simulator->scenario->file));

    // Going back in a lesson replaces the session, but the user stays in the same place.
    val::global("page").call<void>("useHistoryEntry", link.isEmpty() || link != m_link);

    m_link = link;
    m_isSavedRun = simulator && simulator->isReplay;
    m_latestLink = QString();
}

void BrowserWindow::updatePage() {
    const ui::Tab& tab = window().frame().currentTab();
    QString address = tab.hasTimeBar && !m_link.isEmpty() ? m_link : window().currentPage();
    if (address == u"start") address.clear();

    const bool hasUnsavedRun = window().runFiles().hasUnsaved();
    // A demo starts again, because a saved run would end where the demo has got to.
    const bool isUntouchedDemo = !m_link.isEmpty() && !window().lesson() && !m_isSavedRun && !hasUnsavedRun;

    val state = val::object();
    state.set("address", address.toStdString());
    state.set("resumeLink", m_latestLink && tab.hasTimeBar && !isUntouchedDemo ? m_latestLink->toStdString() : "");
    state.set("title", window().windowTitle().toStdString());
    state.set("language", QLocale().bcp47Name().toStdString());
    state.set("isDark", m_ui.theme.theme().isDark());
    state.set("isPresenting", window().presenterMode().isPresenting());
    state.set("hasUnsavedWork", (hasUnsavedRun && !m_latestLink) || window().runFiles().hasUnsavedEdits());
    val::global("page").call<void>("update", state);
}

void BrowserWindow::requestLatestLink() {
    const model::ViewContext& context = window().context();
    const bool isRunning = context.run.newestSeq() > 0 && context.live.failureReason().isEmpty();
    // Branches are not ready in a recording or a lesson, and during a replay.
    const bool isSettled = context.live.branches().mode() == model::BranchState::Mode::Ready || window().lesson();
    if (isRunning && isSettled && m_latestLink)
        m_sessions.session().saver().requestLink([this](const Result<QString>& link) { m_latestLink = link; });
}

void BrowserWindow::keepRun() {
    if (!m_latestLink || !window().runFiles().hasUnsaved()) return;
    if (const auto file = window::decodeLink(*m_latestLink, QDir::tempPath()); file && file->shouldReplay)
        window().runFiles().keepRun(toQString(scenario::format(file->scenario)));
}

}  // namespace qs::web
