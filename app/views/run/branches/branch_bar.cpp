#include "app/views/run/branches/branch_bar.h"

#include <QMenu>
#include <QTabBar>
#include <QToolButton>

#include "app/common/plain_text.h"
#include "app/model/store/text.h"
#include "app/ui/widgets/builders.h"

namespace qs::app {

using namespace Qt::StringLiterals;

BranchBar::BranchBar(BranchState& branches, BranchActions& branchActions, QWidget* parent)
    : QWidget(parent), m_branches(branches), m_tabs(named(new QTabBar, u"branchTabs"_s)) {
    m_tabs->setAccessibleName(tr("Branches"));
    m_tabs->setDrawBase(false);
    m_tabs->setExpanding(false);
    m_tabs->setContextMenuPolicy(Qt::CustomContextMenu);
    auto* sideBySide = new QToolButton;
    sideBySide->setDefaultAction(branchActions.sideBySideAction());
    sideBySide->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    sideBySide->setAutoRaise(true);
    sideBySide->setFocusPolicy(Qt::TabFocus);
    hbox(this, {0, 0, 12, 0}, {{m_tabs, 1}, sideBySide});
    connect(m_tabs, &QTabBar::currentChanged, this, [this](int tab) {
        emit m_branches.switchRequested(static_cast<std::size_t>(tab));
        refresh();  // The tab is selected only when the switch has happened.
    });
    // The end of a replay can remove a branch, which would invalidate the index that a menu or dialog holds.
    const auto isReady = [this] { return m_branches.mode() == BranchState::Mode::Ready; };
    connect(m_tabs, &QTabBar::tabBarDoubleClicked, this, [&branchActions, isReady](int tab) {
        if (tab >= 0 && isReady()) branchActions.promptForName(static_cast<std::size_t>(tab));
    });
    connect(m_tabs, &QWidget::customContextMenuRequested, this, [this, &branchActions, isReady](QPoint point) {
        if (!isReady()) return;
        const int tab = m_tabs->tabAt(point) >= 0 ? m_tabs->tabAt(point) : m_tabs->currentIndex();
        auto* menu = new QMenu(this);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        branchActions.addBranchActionsTo(*menu, static_cast<std::size_t>(tab));
        menu->popup(m_tabs->mapToGlobal(point));
    });
    connect(&branches, &BranchState::changed, this, &BranchBar::refresh);
    refresh();
}

void BranchBar::refresh() {
    const std::vector<BranchHeader>& all = m_branches.all();
    const QSignalBlocker blocker(m_tabs);
    while (m_tabs->count() > std::ssize(all))
        m_tabs->removeTab(m_tabs->count() - 1);
    for (std::size_t i = 0; i < all.size(); ++i) {
        const auto tab = static_cast<int>(i);
        if (tab == m_tabs->count()) m_tabs->addTab({});
        m_tabs->setTabText(tab, toButtonText(m_branches.labelOf(i)));
        const QString hint = tr("Right-click to rename, delete or compare this branch.");
        m_tabs->setTabToolTip(
            tab, all[i].parent ? tr("Forked from branch %1 at %2.\n%3")
                                     .arg(BranchState::letterOf(*all[i].parent), toQString(all[i].forkTime), hint)
                               : hint);
    }
    m_tabs->setCurrentIndex(static_cast<int>(m_branches.current()));
    setVisible(all.size() > 1 && m_branches.mode() != BranchState::Mode::Unavailable);
}

}  // namespace qs::app

#include "moc_branch_bar.cpp"
