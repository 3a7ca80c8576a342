#include "app/gui/tabs/compare/compare_tab.h"

#include <QApplication>
#include <QToolButton>

#include "app/gui/tabs/compare/compare_page.h"
#include "app/gui/tabs/compare/deployments_page.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/segmented_control.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

CompareTab::CompareTab(SharedComparison& shared, model::LiveStatus& live, QWidget* parent)
    : QWidget(parent),
      m_shared(shared),
      m_bar(new QWidget(this)),
      m_pageSwitch(new ui::SegmentedControl(m_bar)),
      m_export(
          ui::makeToolButton(u"exportDeployments"_s, tr("Export"), tr("Copy or save this page as a slide"), m_bar)),
      m_partitionPage(new ComparePage(shared.session(), live, this)),
      m_deploymentsPage(new DeploymentsPage(shared.deployments(), live, this)) {
    setObjectName(u"compareTab"_s);
    m_pageSwitch->addSegment(u"showPartition"_s, tr("During a partition"));
    m_pageSwitch->addSegment(u"showDeployments"_s, tr("Data centers"));

    m_export->setMenu(m_deploymentsPage->exportMenu());
    m_export->setAutoRaise(false);
    m_export->setFocusPolicy(Qt::TabFocus);
    ui::openMenuOnPress(*m_export);
    ui::keepSpaceWhenHidden(*m_export);

    ui::hbox(m_bar, {16, 4, 16, 4}, {m_pageSwitch, ui::Stretch{1}, m_export});
    ui::vbox(this, ui::NoMargins, {m_bar, {m_partitionPage, 1}, {m_deploymentsPage, 1}})->setSpacing(0);

    connect(m_pageSwitch, &ui::SegmentedControl::activated, this,
            [this](int index) { showPage(static_cast<ComparisonPage>(index)); });
    connect(m_partitionPage, &ComparePage::exploreRequested, this, &CompareTab::exploreRequested);
    connect(m_deploymentsPage, &DeploymentsPage::exploreRequested, this, &CompareTab::exploreRequested);
    showPage(shared.currentPage);
}

void CompareTab::showPage(ComparisonPage page) {
    m_shared.currentPage = page;
    m_pageSwitch->setCurrentIndex(static_cast<int>(page));
    m_export->setVisible(page == ComparisonPage::Deployments);

    QWidget* shown = m_partitionPage;
    QWidget* hidden = m_deploymentsPage;
    if (page == ComparisonPage::Deployments) std::swap(shown, hidden);

    // Hiding the focused widget would act like the Tab key, and draw a focus ring.
    const bool hadFocus = hidden->isAncestorOf(QApplication::focusWidget());
    if (hadFocus) QApplication::focusWidget()->clearFocus();

    hidden->hide();
    shown->show();
    setFocusProxy(shown);
    if (hadFocus) shown->setFocus();
}

void CompareTab::setPresenterMode(bool on) {
    m_bar->setHidden(on);
    m_partitionPage->setPresenterMode(on);
}

}  // namespace qs::tabs

#include "moc_compare_tab.cpp"
