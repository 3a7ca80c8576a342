#include "app/gui/window/session_switcher.h"

#include <QApplication>
#include <QSettings>

#include "app/gui/window/run_files.h"

namespace qs::window {

using namespace Qt::StringLiterals;

UiSettings::UiSettings(const QString& languageName, const QString& themeName)
    : language(languageName.isEmpty() ? Preferences::language() : languageName) {
    QApplication::setWindowIcon(QIcon(u":/quorumscope.svg"_s));
    theme.setTheme(themeName.isEmpty() ? QSettings().value(u"window/theme"_s).toString() : themeName);

    QObject::connect(&theme, &ThemeManager::themeChanged, &theme,
                     [this] { QSettings().setValue(u"window/theme"_s, theme.themeName()); });
}

SessionSwitcher::SessionSwitcher(UiSettings& ui, backend::SimulatorBackendOptions simulator,
                                 std::optional<quint16> port)
    : m_simulator(std::move(simulator)), m_window(ui.theme, ui.language) {
    m_window.runFiles().setClientPortOverride(port);

    // Queued, because the request often comes from a view of the run that it ends.
    connect(&m_window.runFiles(), &RunFiles::openRequested, this, &SessionSwitcher::open, Qt::QueuedConnection);
    connect(&m_window, &MainWindow::closed, &m_window, &MainWindow::saveLayout);
}

void SessionSwitcher::start(const cluster::AnyBackendOptions& options, LiveSession::StartMode mode) {
    const bool isFirst = !m_session;
    const QString previousPage = isFirst ? QString() : m_window.currentPage();
    if (!isFirst) m_window.saveLayout();

    m_session.reset();  // This frees its ports for the next session.
    m_session = std::make_unique<LiveSession>(options, m_window, mode, previousPage);
    if (isFirst) m_window.showAsSaved();
}

void SessionSwitcher::open(const OpenRequest& request) {
    const cluster::AnyBackendOptions options = backendOptionsFor(request, m_simulator);
    const SpeedSettings speed = m_session->speedSetting();
    start(options, LiveSession::StartMode::Immediately);
    m_session->continueAt(speed);

    const auto* cluster = std::get_if<ClusterRequest>(&request);
    if (cluster && !cluster->tab.isEmpty()) m_window.openPage(cluster->tab);
    emit sessionReplaced(options);
}

}  // namespace qs::window

#include "moc_session_switcher.cpp"
