#include "app/shell/program_window.h"

#include <QCloseEvent>
#include <QCoreApplication>
#include <QProcess>
#include <QSettings>
#include <QVBoxLayout>

#include "app/ui/widgets/screen_room.h"

namespace qs::app {

namespace {

const QString GeometryKey = QStringLiteral("window/geometry");
constexpr int Aside = 40;  ///< distance of a further window to the right and down, in pixels

}  // namespace

ProgramWindow::ProgramWindow() : m_column(new QVBoxLayout(this)) {
    m_column->setContentsMargins(0, 0, 0, 0);
}

void ProgramWindow::hold(QWidget& inside) {
    const bool isFirst = isHidden();
    if (isFirst) resize(inside.size());
    if (m_inside) {
        m_inside->hide();
        m_column->removeWidget(m_inside);
    }
    m_inside = &inside;
    QWidget* focused = inside.focusWidget();
    m_column->addWidget(&inside);
    setWindowTitle(inside.windowTitle());
    inside.show();
    if (isFirst) {
        restoreGeometry(QSettings().value(GeometryKey).toByteArray());
        putOnScreen(*this);  // the screen may be smaller than at the last start
        show();
    }
    if (focused) focused->setFocus();
}

void ProgramWindow::storeGeometry() const {
    QSettings().setValue(GeometryKey, saveGeometry());
}

/// The other window opens where the settings say, so they get a place beside this one.
void ProgramWindow::openAnother() const {
    QWidget other;
    other.setGeometry(normalGeometry().translated(Aside, Aside));
    QSettings settings;
    settings.setValue(GeometryKey, other.saveGeometry());
    settings.sync();
    QProcess::startDetached(QCoreApplication::applicationFilePath(), {});
}

/// The main window decides whether it may be closed.
void ProgramWindow::closeEvent(QCloseEvent* event) {
    event->setAccepted(!m_inside || m_inside->close());
}

}  // namespace qs::app

#include "moc_program_window.cpp"
