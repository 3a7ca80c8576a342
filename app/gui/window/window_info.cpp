#include "app/gui/window/window_info.h"

#include <QFileInfo>

#include "app/common/strings/to_qstring.h"
#include "app/gui/window/main_window.h"

#if QS_LOCAL_CLUSTERS
#include "app/common/net/listen_address.h"
#endif

namespace qs::window {

namespace {

/// Returns the window title for a scenario. This is the file name for a saved run or an unnamed scenario, and the
/// scenario's name otherwise.
BilingualText titleOf(const scenario::Scenario& scenario, bool isRun) {
    const bool prefersFileName = isRun && !scenario.file.empty();
    if (!prefersFileName && !scenario.name.text.empty()) return scenario.name;
    return {QFileInfo(toQString(scenario.file)).completeBaseName().toStdString()};
}

}  // namespace

QString WindowInfo::backendSummary() const {
    if (logs) return MainWindow::tr("Server logs");
    if (capabilities.isReadOnly) return MainWindow::tr("Recording - %1").arg(recordingFile);
    return capabilities.isInMemory ? MainWindow::tr("Simulator - seed %1").arg(seed)
                                   : MainWindow::tr("Local cluster - %1").arg(clusterName);
}

bool asksForZnodeTree(const std::optional<scenario::SavedView>& view) {
    return view && view->tab == "znodes";
}

WindowInfo windowInfoFor(const cluster::AnyBackendOptions& backendOptions) {
    WindowInfo out;
    out.capabilities = cluster::capabilitiesOf(backendOptions);
#if QS_LOCAL_CLUSTERS
    const QHostAddress address(cluster::listenAddressOf(backendOptions));
    out.clientHost = net::advertisedHost(address);
    out.exposureWarning = net::exposureWarning(address);
    if (const auto* local = std::get_if<cluster::DaemonBackendOptions>(&backendOptions)) {
        out.clusterName = local->cluster.name();
        out.isFreeRun = true;
        return out;
    }
#endif

    if (const auto* file = std::get_if<backend::FileBackendOptions>(&backendOptions)) {
        QString title = QFileInfo(file->path).fileName();
        if (file->otherPathCount > 0) title = MainWindow::tr("%1 and %2 more").arg(title).arg(file->otherPathCount);
        out.title = {title.toStdString()};
        out.logs = file->logs;
        if (file->otherPathCount == 0) out.recordingFile = file->path;
        return out;
    }

    const auto& simulator = std::get<backend::SimulatorBackendOptions>(backendOptions);
    out.seed = backend::configOf(simulator).seed;
    out.isFreeRun = !simulator.scenario;
    if (out.isFreeRun) return out;

    const scenario::Scenario& scenario = *simulator.scenario;
    out.title = titleOf(scenario, simulator.isReplay);
    out.question = scenario.question;
    if (simulator.lessonPage == 0) return out;

    out.showsZnodeTree = asksForZnodeTree(simulator.view);

    // The name of an exercise says which rule is off.
    if (!simulator.attempt.restoredRules.empty()) out.title = scenario.question;

    Lesson lesson{toQString(scenario.file), titleOf(scenario, false), scenario::lessonPages(scenario), scenario.recap,
                  scenario.question};
    out.lesson = std::make_shared<LessonState>(std::move(lesson), simulator.attempt);
    return out;
}

}  // namespace qs::window
