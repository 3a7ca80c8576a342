#include "app/gui/tabs/compare/compare.h"

#include <utility>

#include "app/gui/tabs/compare/compare_page.h"
#include "app/gui/tabs/compare/compare_tab.h"

namespace qs::tabs {

ui::Tab compareTab(model::LiveStatus& live, SharedComparison& comparison,
                   std::function<void(const scenario::Scenario&)> explore) {
    constexpr int MinHeight = 550;
    const auto createTab = [&live, &comparison, explore = std::move(explore)] {
        auto* tab = new CompareTab(comparison, live);
        QObject::connect(tab, &CompareTab::exploreRequested, tab, explore);
        return tab;
    };
    return {.name = QStringLiteral("compare"),
            .title = ComparePage::tr("Compare"),
            .shortcutDigit = 4,
            .createView = createTab,
            .hasPanels = false,
            .hasTimeBar = false,
            .minViewSize = {0, MinHeight},
            .outlivesRun = true};
}

}  // namespace qs::tabs
