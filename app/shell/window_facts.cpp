#include "app/shell/window_facts.h"

#include <QFileInfo>

#include "app/shell/main_window.h"
#include "engine/base/overload.h"

namespace qs::app {

namespace {

/// A saved run is called after its file, if it has one, because the user named that. So is a scenario without a name.
BilingualText titleOf(const scenario::Scenario& scenario, bool isRun) {
    if ((!isRun || scenario.file.empty()) && !scenario.name.text.empty()) return scenario.name;
    return {QFileInfo(QString::fromStdString(scenario.file)).completeBaseName().toStdString()};
}

std::shared_ptr<LessonFacts> lessonOf(const LabEnsembleOptions& lab) {
    if (lab.page == 0) return {};
    const scenario::Scenario& scenario = *lab.scenario;
    return std::make_shared<LessonFacts>(
        Lesson{QString::fromStdString(scenario.file), titleOf(scenario, false), scenario::lessonPages(scenario)});
}

}  // namespace

QString WindowFacts::badge() const {
    if (capabilities.runsInBackground) return MainWindow::tr("Local, kept running - %1").arg(folder);
    return capabilities.inMemory ? MainWindow::tr("Lab - seed %1").arg(seed) : MainWindow::tr("Local - %1").arg(folder);
}

WindowFacts factsOf(const World& world) {
    WindowFacts out =
        std::visit(overload{
                       [](const LabEnsembleOptions& lab) {
                           const auto title = lab.scenario ? titleOf(*lab.scenario, lab.repeat) : BilingualText{};
                           const auto question = lab.scenario ? lab.scenario->question : BilingualText{};
                           return WindowFacts{title,    configOf(lab).seed, {},           {}, capabilitiesOf(lab),
                                              question, lab.challenge,      lessonOf(lab)};
                       },
                       [](const LocalEnsembleOptions& local) {
                           return WindowFacts{{}, 0, folderOf(local), logsOf(local), capabilitiesOf(local)};
                       },
                   },
                   world);
    out.listen = listenOf(world);
    return out;
}

}  // namespace qs::app
