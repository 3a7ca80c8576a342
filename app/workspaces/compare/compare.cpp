#include "app/workspaces/compare/compare.h"

#include <utility>

#include "app/workspaces/compare/compare_page.h"

namespace qs::workspaces {

ui::Workspace compareWorkspace(model::LiveStatus& live, std::shared_ptr<SharedComparison> comparison,
                               std::function<void(const scenario::Scenario&)> explore) {
    const auto createPage = [&live, comparison = std::move(comparison), explore = std::move(explore)] {
        auto* page = new ComparePage(comparison->session(), live);
        QObject::connect(page, &ComparePage::exploreRequested, page, explore);
        return page;
    };
    return {QStringLiteral("compare"), ComparePage::tr("Compare"), 4, createPage, {}, false, false};
}

}  // namespace qs::workspaces
