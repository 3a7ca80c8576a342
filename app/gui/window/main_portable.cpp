// The entry point of quorumscope-gui in a desktop build without local clusters. Its only argument is a file to open.
#include <QApplication>

#include "app/gui/window/main_window.h"
#include "app/gui/window/run_files.h"
#include "app/gui/window/session_switcher.h"
#include "app/gui/window/settings_file.h"

int main(int argc, char** argv) {
    using namespace qs;
    using namespace qs::window;
    const QApplication application(argc, argv);
    QApplication::setApplicationName(QStringLiteral("quorumscope"));
    QApplication::setOrganizationName(QStringLiteral("Quorumscope"));
    useJsonSettings();

    UiSettings ui;
    SessionSwitcher sessions(ui);

    backend::SimulatorBackendOptions simulator;
    simulator.hasExampleTree = true;
    sessions.start(simulator, LiveSession::StartMode::OnDemand);

    if (const QString file = QApplication::arguments().value(1); !file.isEmpty())
        sessions.session().window().runFiles().openScenarioFile(file);
    return QApplication::exec();
}
