// Opens the pages of the Compare tab.
#pragma once

#include <QProgressBar>

#include "app/gui/tabs/compare/compare_page.h"
#include "app/gui/tabs/compare/compare_tab.h"
#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/window/main_window.h"
#include "tests/support/waiting.h"
#include "tests/support/widgets.h"

namespace qs::test {

inline tabs::CompareTab& openCompareTab(window::MainWindow& window, tabs::ComparisonPage page) {
    window.frame().open(QStringLiteral("compare"));
    auto& tab = static_cast<tabs::CompareTab&>(*window.frame().currentView());
    tab.showPage(page);
    return tab;
}

/// Opens "During a partition", and waits until it shows the systems.
inline tabs::ComparePage& openPartitionPage(window::MainWindow& window) {
    tabs::ComparePage& page = openCompareTab(window, tabs::ComparisonPage::Partition).partitionPage();
    if (!eventually([&page] { return page.displayedState() != nullptr; })) qFatal("no comparison");
    return page;
}

/// Opens "Data centers", and waits until its table is full.
inline void openDeploymentsPage(window::MainWindow& window) {
    const QWidget& tab = openCompareTab(window, tabs::ComparisonPage::Deployments);
    const auto& progress = child<QProgressBar>(tab, "deploymentsProgress");
    if (!eventually([&progress] { return progress.isHidden(); })) qFatal("no measurements");
}

}  // namespace qs::test
