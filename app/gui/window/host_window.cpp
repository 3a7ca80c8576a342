#include "app/gui/window/host_window.h"

#include <QCloseEvent>
#include <QCoreApplication>
#include <QSettings>
#include <QVBoxLayout>

#include "app/gui/ui/widgets/window_placement.h"

#if QS_LOCAL_CLUSTERS
#include <QProcess>
#endif

namespace qs::window {

namespace {

const QString GeometryKey = QStringLiteral("window/geometry");
constexpr int CascadeOffset = 40;  ///< The offset of a new window, in pixels.

}  // namespace

HostWindow::HostWindow() : m_column(new QVBoxLayout(this)) {
    m_column->setContentsMargins(0, 0, 0, 0);
}

void HostWindow::setContent(QWidget& content) {
    const bool isFirst = isHidden();
    if (isFirst) resize(content.size());

    if (m_content) {
        m_content->hide();
        m_column->removeWidget(m_content);
    }

    m_content = &content;
    QWidget* focused = content.focusWidget();
    m_column->addWidget(&content);
    setWindowTitle(content.windowTitle());
    content.show();

    if (isFirst) {
        restoreGeometry(QSettings().value(GeometryKey).toByteArray());
        ui::ensureOnScreen(*this);  // The screen may be smaller than at the last launch.
        show();
    }
    if (focused) focused->setFocus();
}

void HostWindow::saveGeometryToSettings() const {
    QSettings().setValue(GeometryKey, saveGeometry());
}

/// The new instance reads its geometry from the settings, so store an offset position there first.
void HostWindow::openNewWindow() const {
    QWidget other;
    other.setGeometry(normalGeometry().translated(CascadeOffset, CascadeOffset));
    QSettings settings;
    settings.setValue(GeometryKey, other.saveGeometry());
    settings.sync();
#if QS_LOCAL_CLUSTERS
    QProcess::startDetached(QCoreApplication::applicationFilePath(), {});
#endif
}

/// Forwards the close event to the hosted main window, which decides whether to accept it.
void HostWindow::closeEvent(QCloseEvent* event) {
    event->setAccepted(!m_content || m_content->close());
}

}  // namespace qs::window

#include "moc_host_window.cpp"
