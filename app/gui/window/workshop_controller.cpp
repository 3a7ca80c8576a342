#include "app/gui/window/workshop_controller.h"

#include <QAbstractButton>
#include <QFile>

#include "app/common/built_in_scenarios.h"
#include "app/gui/tabs/learn/workshop_bar.h"
#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/window/desktop_features.h"
#include "app/gui/window/guide_panel.h"
#include "app/gui/window/main_window.h"
#include "app/gui/window/run_files.h"
#include "engine/base/platform/platform.h"

namespace qs::window {

using namespace Qt::StringLiterals;

namespace {

/// The cluster that the labs of the workshops create.
const QString LabCluster = u"class"_s;
const QString CreateLabCluster = u"quorumscope cluster create class --listen 0.0.0.0 --start"_s;

/// Opens a tab, and selects one of its pages. Without local clusters, the Debug tab has no pages.
void openPageOfTab(MainWindow& window, const QString& tab, const QString& segment) {
    window.openPage(tab);
    if (auto* button = window.frame().currentView()->findChild<QAbstractButton*>(segment)) button->click();
}

void openLabCluster(MainWindow& window, const QString& tab) {
    if (!platform::HasLocalClusters) return window.openPage(u"debug"_s);
    if (!hasLocalCluster(LabCluster)) {
        const QString notice = tabs::WorkshopBar::tr("Create the lab's cluster first: %1").arg(CreateLabCluster);
        return emit window.runFiles().noticePosted(notice);
    }
    if (window.info().clusterName != LabCluster) return emit window.runFiles().clusterRequested(LabCluster, tab);

    openPageOfTab(window, tab, u"showIncidents"_s);
}

void openWorkshopTarget(MainWindow& window, const QString& target) {
    if (target == u"data-centers") return openPageOfTab(window, u"compare"_s, u"showDeployments"_s);
    if (target == u"partition") return openPageOfTab(window, u"compare"_s, u"showPartition"_s);
    if (target == u"fault-test") return openPageOfTab(window, u"debug"_s, u"showFaultTest"_s);
    if (target == u"cluster") return openLabCluster(window, u"explore"_s);
    if (target == u"incidents") return openLabCluster(window, u"debug"_s);

    window.runFiles().openScenarioFile(builtInScenarioFile(target));
}

}  // namespace

QList<tabs::Workshop> builtInWorkshops() {
    QFile page(GuidePanel::directory() + u"/workshops.md"_s);
    if (!page.open(QIODevice::ReadOnly | QIODevice::Text)) return {};
    return tabs::parseWorkshops(QString::fromUtf8(page.readAll()));
}

void addWorkshopBar(MainWindow& window) {
    auto* bar = new tabs::WorkshopBar(builtInWorkshops(), window.workshopPosition(), &window.frame());
    window.frame().addFooter(bar);
    QObject::connect(bar, &tabs::WorkshopBar::openRequested, &window,
                     [&window](const QString& target) { openWorkshopTarget(window, target); });
}

}  // namespace qs::window
