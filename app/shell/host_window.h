// The window of the program on the screen. The main window stands in it. When the user chooses another ensemble, file
// or language, a new main window takes the place of the old one. This window keeps its place and size, the presenter
// mode, and the comparison of the workspace Compare.
#pragma once

#include <QPointer>
#include <QWidget>

#include "app/workspaces/compare/shared_comparison.h"

class QVBoxLayout;

namespace qs::app {

class HostWindow : public QWidget {
    Q_OBJECT
public:
    HostWindow();

    /// Shows `inside` in place of the main window before it. The first one opens the window, where it stood at the end
    /// of the last start. Requires: the caller deletes `inside` before this window.
    void setContent(QWidget& content);
    void storeGeometry() const;
    const std::shared_ptr<SharedComparison>& comparison() const { return m_comparison; }
    /// Whether the main window was in presenter mode when it left. The next one goes on with it.
    bool wasPresenting() const { return m_wasPresenting; }
    void setWasPresenting(bool was) { m_wasPresenting = was; }
    /// Starts the program once more, in a window beside this one.
    void openNewWindow() const;

protected:
    void closeEvent(QCloseEvent* event) override;

private:
    QVBoxLayout* m_column;
    QPointer<QWidget> m_content;
    bool m_wasPresenting = false;
    const std::shared_ptr<SharedComparison> m_comparison = std::make_shared<SharedComparison>();
};

}  // namespace qs::app
