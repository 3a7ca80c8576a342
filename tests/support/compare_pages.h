// Opens the pages of the Compare tab.
#pragma once

#include <QProgressBar>
#include <QTest>

#include "app/gui/tabs/compare/compare_page.h"
#include "app/gui/tabs/compare/compare_tab.h"
#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/window/main_window.h"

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
    if (!QTest::qWaitFor([&page] { return page.displayedState() != nullptr; }, 60'000)) qFatal("no comparison");
    return page;
}

/// Opens "Data centers", and waits until its table is full.
inline void openDeploymentsPage(window::MainWindow& window) {
    const QWidget& tab = openCompareTab(window, tabs::ComparisonPage::Deployments);
    const auto* progress = tab.findChild<QProgressBar*>(QStringLiteral("deploymentsProgress"));
    if (!QTest::qWaitFor([progress] { return progress->isHidden(); }, 60'000)) qFatal("no measurements");
}

}  // namespace qs::test
