// The File menu and the RunFiles behind it, in an otherwise empty window with private settings.
#pragma once

#include <QMenu>

#include "app/gui/window/cluster_launcher_linux.h"
#include "app/gui/window/preferences.h"
#include "app/gui/window/run_files.h"
#include "engine/simulation/simulator/simulator.h"
#include "tests/support/temporary_settings.h"
#include "tests/support/widgets.h"

namespace qs::test {

struct FileMenu : private TemporarySettings {
    FileMenu() { restart(); }

    /// Replaces everything except the saved settings, as the next launch of the program does.
    void restart(const simulator::SimulatorConfig& config = {}) {
        window.reset();
        run.emplace(simulator::Simulator(config).ensembleSettings());
        preferences.emplace();
        window.emplace();

        files = new window::RunFiles(*preferences, *window);
        files->setRun(*run);
        new window::ClusterLauncher(*files, *window);
        QObject::connect(files, &window::RunFiles::openRequested,
                         [this](const window::OpenRequest& request) { requests << request; });

        items = new QMenu(&*window);
        files->addOpenActionsTo(*items);
        files->addSaveActionsTo(*items);
        showWindow(*window);
    }

    /// Removes and returns the request to open something. Aborts the test unless there is exactly one, of this type.
    template <class Request>
    Request takeRequest() {
        if (requests.size() != 1) qFatal("expected one request, found %lld", requests.size());
        return std::get<Request>(requests.takeFirst());
    }

    QList<window::OpenRequest> requests;
    std::optional<model::Run> run;
    std::optional<window::Preferences> preferences;
    std::optional<QWidget> window;
    window::RunFiles* files = nullptr;
    QMenu* items = nullptr;
};

}  // namespace qs::test
