// The entry point of quorumscope-gui in a desktop build without local clusters. Its only argument is a file to open.
#include <unistd.h>

#include <QApplication>
#include <array>

#include "app/gui/window/run_files.h"
#include "app/gui/window/session_switcher.h"
#include "app/gui/window/settings_file.h"

namespace {

using namespace qs;
using namespace qs::window;

/// Returns whether the user has closed the window in order to restart.
bool runWindow() {
    UiSettings ui;
    SessionSwitcher sessions(ui);

    bool restarts = false;
    QObject::connect(&sessions.window(), &MainWindow::closed, &sessions, [&restarts](bool wantsRestart) {
        restarts = wantsRestart;
        QApplication::quit();
    });

    backend::SimulatorBackendOptions simulator;
    simulator.hasExampleTree = true;
    sessions.start(simulator, LiveSession::StartMode::OnDemand);

    if (const QString file = QApplication::arguments().value(1); !file.isEmpty())
        sessions.window().runFiles().openScenarioFile(file);
    QApplication::exec();
    return restarts;
}

}  // namespace

int main(int argc, char** argv) {
    const QApplication application(argc, argv);
    QApplication::setApplicationName(QStringLiteral("quorumscope"));
    QApplication::setOrganizationName(QStringLiteral("Quorumscope"));
    useJsonSettings();
    if (!runWindow()) return 0;

    const std::array<char*, 2> arguments{argv[0], nullptr};
    return ::execvp(argv[0], arguments.data());
}
