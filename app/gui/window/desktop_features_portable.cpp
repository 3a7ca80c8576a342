#include "app/gui/window/desktop_features.h"

#include <QDesktopServices>

#include "app/common/web_site.h"
#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/ui/widgets/empty_state.h"
#include "app/gui/window/main_window.h"
#include "app/gui/window/run_files.h"

namespace qs::window {

using namespace Qt::StringLiterals;

void addDesktopFeatures(MainWindow& window) {
    const auto addTab = [&frame = window.frame()](int digit, const QString& name, const QString& title,
                                                  const QString& sentence) {
        const auto createPage = [sentence] {
            return ui::makeEmptyState({ui::Icon::Servers, MainWindow::tr("In the desktop application"), sentence,
                                       MainWindow::tr("Get the desktop application"), u"getDesktop"_s},
                                      [] { QDesktopServices::openUrl(aboutPageUrl()); });
        };
        frame.addTab({.name = name,
                      .title = title,
                      .shortcutDigit = digit,
                      .createView = createPage,
                      .hasPanels = false,
                      .hasTimeBar = false,
                      .outlivesRun = true});
    };

    constexpr int DebugTabNumber = 5;
    addTab(DebugTabNumber, u"debug"_s, MainWindow::tr("Debug"),
           MainWindow::tr("The desktop application for Linux shows how your own program uses ZooKeeper, and tests how "
                          "it handles faults."));
    addTab(DebugTabNumber + 1, u"clusters"_s, MainWindow::tr("Clusters"),
           MainWindow::tr("The desktop application for Linux runs real servers on your computer, and connects to "
                          "existing ZooKeeper ensembles."));
    QObject::connect(&window, &MainWindow::closeRequested, &window.runFiles(), &RunFiles::confirmEndRun);
}

bool hasLocalCluster(const QString&) {
    return false;
}

}  // namespace qs::window
