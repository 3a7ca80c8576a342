// The view of the Compare tab, which switches between its two pages.
#pragma once

#include <QWidget>

#include "app/gui/tabs/compare/shared_comparison.h"
#include "app/model/run/live_status.h"

class QToolButton;

namespace qs::ui {
class SegmentedControl;
}

namespace qs::tabs {

class ComparePage;
class DeploymentsPage;

class CompareTab : public QWidget {
    Q_OBJECT
public:
    /// `shared` and `live` must outlive the tab.
    CompareTab(SharedComparison& shared, model::LiveStatus& live, QWidget* parent = nullptr);

    void showPage(ComparisonPage page);
    ComparisonPage currentPage() const { return m_shared.currentPage; }
    ComparePage& partitionPage() { return *m_partitionPage; }
    /// Presenter mode hides the bar above the pages. A key switches between them instead.
    void setPresenterMode(bool on);

signals:
    /// The user wants to open one of the compared runs on the Explore tab.
    void exploreRequested(const qs::scenario::Scenario& run);

private:
    SharedComparison& m_shared;
    QWidget* m_bar;
    ui::SegmentedControl* m_pageSwitch;
    QToolButton* m_export;
    ComparePage* m_partitionPage;
    DeploymentsPage* m_deploymentsPage;
};

}  // namespace qs::tabs
