// The top-level window that hosts the main window. The main window is replaced whenever the user switches ensemble,
// file or language. This window preserves the geometry, the presenter mode state, the comparison on the Compare tab,
// the fault test and the connections to remote ensembles.
#pragma once

#include <QPointer>
#include <QWidget>

#include "app/workspaces/compare/shared_comparison.h"
#include "app/workspaces/fault_test/fault_test_session.h"
#include "app/workspaces/remote/remote_ensembles.h"

class QVBoxLayout;

namespace qs::app {

class HostWindow : public QWidget {
    Q_OBJECT
public:
    HostWindow();

    /// Replaces the hosted window with `content`. The first call shows this window with its saved geometry. Requires:
    /// the caller deletes `content` before this window.
    void setContent(QWidget& content);
    void saveGeometryToSettings() const;
    const std::shared_ptr<SharedComparison>& sharedComparison() const { return m_comparison; }
    const std::shared_ptr<RemoteEnsembles>& remoteEnsembles() const { return m_remotes; }
    const std::shared_ptr<FaultTestSession>& faultTest() const { return m_faultTest; }
    /// Returns whether the previous main window was in presenter mode, so that the next one can restore it.
    bool restoresPresenterMode() const { return m_wasPresenting; }
    void setRestoresPresenterMode(bool restores) { m_wasPresenting = restores; }
    /// Returns the name of the workspace that was open in the previous main window, or an empty string.
    const QString& previousWorkspace() const { return m_previousWorkspace; }
    void setPreviousWorkspace(const QString& name) { m_previousWorkspace = name; }
    /// Launches another instance of the application next to this window.
    void openNewWindow() const;

protected:
    void closeEvent(QCloseEvent* event) override;

private:
    QVBoxLayout* m_column;
    QPointer<QWidget> m_content;
    bool m_wasPresenting = false;
    QString m_previousWorkspace;
    const std::shared_ptr<SharedComparison> m_comparison = std::make_shared<SharedComparison>();
    const std::shared_ptr<RemoteEnsembles> m_remotes = std::make_shared<RemoteEnsembles>();
    const std::shared_ptr<FaultTestSession> m_faultTest = std::make_shared<FaultTestSession>();
};

}  // namespace qs::app
