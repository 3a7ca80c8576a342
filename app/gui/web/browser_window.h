// Shows the application in a browser tab. It opens the tab's address, and keeps the address, the title and the
// history entry up to date, so that reloading and the Back button work. page.js is the other half.
#pragma once

#include <QCoreApplication>
#include <QTimer>

#include "app/gui/window/main_window.h"
#include "app/gui/window/session_switcher.h"

namespace qs::web {

class BrowserWindow : public QObject {
    Q_DECLARE_TR_FUNCTIONS(BrowserWindow)
public:
    /// `address` is the fragment that the user sees: a link (run_link.h), the name of a tab, or empty
    /// for the Start tab. `resume` is a link to where the user has got since then, or empty. `language` may be empty.
    BrowserWindow(const QString& address, const QString& resume, const QString& language);

    /// Opens another history entry. An invalid link leaves the current run intact.
    void navigate(const QString& address, const QString& resume);
    /// Adds an unsaved run to the recent files. It does not wait for the simulator, because the page is about to close.
    void keepRun();
    window::MainWindow& window() { return m_sessions.window(); }

private:
    void open(const QString& address, const std::optional<window::OpenRequest>& request);
    void addHistoryEntry(const cluster::AnyBackendOptions& options);
    void updatePage();
    void requestLatestLink();

    window::UiSettings m_ui;
    window::SessionSwitcher m_sessions{m_ui};
    QString m_link;  ///< The link that opens the current session from its start, or empty if there is none.
    /// A link to the current run as it was a moment ago. It is empty at first, and an error once the run is too long.
    Result<QString> m_latestLink = QString();
    bool m_isSavedRun = false;  ///< Whether the session began with a saved run, which a reload must not lose.
    QTimer m_pageTimer;
    QTimer m_resumeTimer;
};

}  // namespace qs::web
