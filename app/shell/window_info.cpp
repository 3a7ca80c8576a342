#include "app/shell/window_info.h"

#include <QFileInfo>

#include "app/shell/main_window.h"

namespace qs::app {

namespace {

/// A saved run is called after its file, if it has one, because the user named that. So is a scenario without a name.
BilingualText titleOf(const scenario::Scenario& scenario, bool isRun) {
    if ((!isRun || scenario.file.empty()) && !scenario.name.text.empty()) return scenario.name;
    return {QFileInfo(QString::fromStdString(scenario.file)).completeBaseName().toStdString()};
}

}  // namespace

QString WindowInfo::badge() const {
    if (capabilities.runsInBackground) return MainWindow::tr("Local cluster (background) - %1").arg(folder);
    return capabilities.inMemory ? MainWindow::tr("Simulator - seed %1").arg(seed)
                                 : MainWindow::tr("Local cluster - %1").arg(folder);
}

WindowInfo windowInfoFor(const World& world) {
    WindowInfo out;
    out.capabilities = capabilitiesOf(world);
    out.listen = listenOf(world);
    if (const auto* local = std::get_if<LocalEnsembleOptions>(&world)) {
        out.folder = folderOf(*local);
        out.logs = logsOf(*local);
        return out;
    }
    const auto& simulator = std::get<SimulatorBackendOptions>(world);
    out.seed = configOf(simulator).seed;
    out.challenge = simulator.challenge;
    if (!simulator.scenario) return out;
    const scenario::Scenario& scenario = *simulator.scenario;
    out.title = titleOf(scenario, simulator.repeat);
    out.question = scenario.question;
    if (simulator.page > 0)
        out.lesson = std::make_shared<LessonState>(
            Lesson{QString::fromStdString(scenario.file), titleOf(scenario, false), scenario::lessonPages(scenario)});
    return out;
}

}  // namespace qs::app
