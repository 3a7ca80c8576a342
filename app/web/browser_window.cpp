#include "app/web/browser_window.h"

#include <emscripten/val.h>
#include <QAction>
#include <QDir>

#include "app/model/store/text.h"
#include "app/shell/presenter_mode.h"
#include "app/shell/run_files.h"
#include "app/shell/run_link.h"
#include "app/ui/frame/window_frame.h"
#include "app/ui/widgets/builders.h"

namespace qs::app {

using namespace Qt::StringLiterals;

using emscripten::val;

namespace {

constexpr int PageIntervalMs = 250;
constexpr int ResumeIntervalMs = 1000;

bool isTabName(const QString& address) {
    return address.isEmpty() || u"learn explore compare recipes debug clusters"_s.split(u' ').contains(address);
}

/// Returns nullopt for a tab.
Result<std::optional<ScenarioFile>> fileAt(const QString& address, const QString& resume) {
    // A resume link can have been written by an earlier version of the site, and then the address still applies.
    if (const auto resumed = decodeLink(resume, QDir::tempPath())) return std::optional(*resumed);
    if (isTabName(address)) return std::optional<ScenarioFile>();
    const auto file = decodeLink(address, QDir::tempPath());
    QS_TRY(file);
    return std::optional(*file);
}

/// Removes the minimum size, Quit, and the shortcuts that page.js leaves to the browser.
void adaptToPage(MainWindow& window) {
    window.setMinimumSize(1, 1);
    const QList<QKeySequence> reserved = QKeySequence::listFromString(u"F5; Ctrl++; Ctrl+=; Ctrl+-"_s);
    for (QAction* action : window.findChildren<QAction*>()) {
        QList<QKeySequence> keys = action->shortcuts();
        if (keys.removeIf([&](const QKeySequence& each) { return reserved.contains(each); }) > 0)
            action->setShortcuts(keys);
    }
    window.findChild<QAction*>(u"quit"_s)->setVisible(false);
}

}  // namespace

BrowserWindow::BrowserWindow(const QString& address, const QString& resume, const QString& language) : m_ui(language) {
    // The window fills the page, and must not cover the dialogs that are not modal.
    m_sessions.hostWindow().setWindowFlags(Qt::FramelessWindowHint | Qt::WindowStaysOnBottomHint);
    m_sessions.hostWindow().showFullScreen();
    const auto file = fileAt(address, resume);
    file ? open(address, *file) : open({}, {});
    if (!file) showWarning(&window(), tr("Cannot open link"), translated(file.error()));
    connect(&m_sessions, &SessionSwitcher::sessionReplaced, this, &BrowserWindow::addHistoryEntry);
    connect(&m_pageTimer, &QTimer::timeout, this, &BrowserWindow::updatePage);
    connect(&m_resumeTimer, &QTimer::timeout, this, &BrowserWindow::saveResumeLink);
    m_pageTimer.start(PageIntervalMs);
    m_resumeTimer.start(ResumeIntervalMs);
}

void BrowserWindow::navigate(const QString& address, const QString& resume) {
    const auto file = fileAt(address, resume);
    if (!file) return showWarning(&window(), tr("Cannot open link"), translated(file.error()));
    window().runFiles().confirmEndRun(
        [this, address, file] { QTimer::singleShot(0, this, [this, address, file] { open(address, *file); }); });
}

void BrowserWindow::open(const QString& address, const std::optional<ScenarioFile>& file) {
    m_link = isTabName(address) ? QString() : address;
    m_isSavedRun = file && file->shouldReplay;
    m_isTooLong = false;
    if (file) {
        m_sessions.start(withScenario({}, *file), LiveSession::StartMode::Immediately);
    } else {
        m_sessions.start(SimulatorBackendOptions(), LiveSession::StartMode::OnDemand);
        if (!address.isEmpty()) window().frame().open(address);
    }
}

void BrowserWindow::addHistoryEntry(const AnyBackendOptions& options) {
    const auto* simulator = std::get_if<SimulatorBackendOptions>(&options);
    const QString link =
        simulator && simulator->scenario ? builtInNameOf(toQString(simulator->scenario->file)) : QString();
    // Going back in a lesson or a challenge replaces the session, but the user stays in the same place.
    const bool isSamePlace = (!link.isEmpty() && link == m_link) ||
                             (window().info().challenge.kind != Challenge::Kind::None && simulator->isReplay);
    if (!isSamePlace) val::global("page").call<void>("addHistoryEntry");
    m_link = link;
    m_isSavedRun = simulator && simulator->isReplay;
    m_isTooLong = false;
}

void BrowserWindow::updatePage() {
    if (std::exchange(m_adaptedWindow, &window()) != &window()) adaptToPage(window());
    const Workspace& tab = window().frame().currentWorkspace();
    const QString address = tab.name == u"start" ? QString() : tab.hasTimeBar && !m_link.isEmpty() ? m_link : tab.name;
    const bool isRunAtRisk = m_isTooLong && window().context().run.hasUnsavedChanges();
    val state = val::object();
    state.set("address", address.toStdString());
    state.set("title", window().windowTitle().toStdString());
    state.set("language", QLocale().bcp47Name().toStdString());
    state.set("isDark", m_ui.theme.theme().isDark());
    state.set("isPresenting", window().presenterMode().isPresenting());
    state.set("hasUnsavedWork", isRunAtRisk || window().runFiles().hasUnsavedEdits());
    val::global("page").call<void>("update", state);
}

void BrowserWindow::saveResumeLink() {
    const auto save = [this](const Result<QString>& link) {
        m_isTooLong = !link;
        if (link) val::global("page").call<void>("setResumeLink", link->toStdString());
    };
    const ViewContext& context = window().context();
    const bool isDemo = !m_link.isEmpty() && !window().lesson();
    const bool hasUserWork = !window().lesson() && (m_isSavedRun || context.run.hasUnsavedChanges());
    if (!hasUserWork && (isDemo || !window().frame().currentWorkspace().hasTimeBar)) return save(QString());
    // Branches are not ready in a recording or a challenge, during a replay, and after a failure.
    const bool isSettled =
        context.live.branches().mode() == BranchState::Mode::Ready || (window().lesson() && window().lesson()->page());
    if (isSettled && !m_isTooLong && context.live.failureReason().isEmpty())
        m_sessions.session().saver().requestLink(save);
}

}  // namespace qs::app
