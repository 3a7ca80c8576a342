#include "app/gui/tabs/explore/explore_view.h"

#include <QMenu>
#include <QToolButton>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/run_pane/branch_panes.h"
#include "app/model/store/txn_text.h"
#include "app/model/text/protocol_presenter.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr int ToolBarMargin = 4;
constexpr std::size_t MaxZnodeMenuEntries = 12;

enum ViewSegment { TopologySegment, SequenceSegment, RecipesSegment };

}  // namespace

ExploreView::ExploreView(const model::ViewContext& context, ExploreExtras extras)
    : m_index(context.run.index),
      m_state(context.run.viewState),
      m_extras(std::move(extras)),
      m_panes(new views::BranchPanes(context)) {
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    QVBoxLayout* column = ui::vbox(this, ui::NoMargins, {createToolBar(), {m_panes, 1}});
    column->setSpacing(0);
    if (m_extras.createHeader) column->insertWidget(0, m_extras.createHeader());

    connect(&m_state, &model::ViewState::mainViewChanged, this, &ExploreView::showMode);
    showMode();
}

views::TopologyCanvas& ExploreView::topology() const {
    return m_panes->currentPane().topology();
}

void ExploreView::createViewSwitch() {
    m_modes = new ui::SegmentedControl;
    m_modes->addSegment(u"showTopology"_s, tr("Topology"), tr("Show the nodes and the messages in flight (Ctrl+D)"));
    m_modes->addSegment(u"showSequence"_s, tr("Sequence diagram"), tr("Show all messages in order (Ctrl+D)"));

    connect(m_modes, &ui::SegmentedControl::activated, this, [this](int segment) {
        m_state.setSequenceDiagramShown(segment == SequenceSegment);
        m_state.setRecipesShown(segment == RecipesSegment);
    });

    if (!m_extras.recipes.createView) return;

    const bool hasLeader = traitsOf(m_index.settings().protocol).hasLeader;
    const QString tip = hasLeader ? tr("Show locks, service discovery and other uses of ZooKeeper (Ctrl+Shift+D)")
                                  : tr("Recipes need sessions and ordered writes. Select a protocol with a leader.");
    m_modes->addSegment(u"showRecipes"_s, tr("Recipes"), tip)->setEnabled(hasLeader);
}

QWidget* ExploreView::createToolBar() {
    createViewSwitch();

    m_diagramControls = new QWidget;
    QHBoxLayout* controls = ui::hbox(m_diagramControls, ui::NoMargins, {});
    if (traitsOf(m_index.settings().protocol).hasZnodes) {
        QToolButton* button = ui::makeToolButton(u"showOptions"_s, tr("Show"),
                                                 tr("Show heartbeats, or select the znode on the node cards"), this);
        ui::openMenuOnPress(*button);
        button->setMenu(new QMenu(button));
        connect(button->menu(), &QMenu::aboutToShow, this, [this, button] { fillShowMenu(*button->menu()); });
        controls->addWidget(button);
    }

    if (m_extras.createSideBySideControl) controls->addWidget(m_extras.createSideBySideControl());

    auto* bar = new QWidget;
    QHBoxLayout* row = ui::hbox(bar, {12, ToolBarMargin, 10, 0}, {m_modes, m_diagramControls, ui::Stretch{}});
    if (m_extras.createConnectString) row->addWidget(m_extras.createConnectString(), 1);
    return bar;
}

void ExploreView::fillShowMenu(QMenu& menu) {
    menu.clear();
    ui::addCheckableAction(menu, tr("Heartbeats"), m_state.arePingsShown(),
                           [this] { m_state.setPingsShown(!m_state.arePingsShown()); });
    if (m_state.isSequenceDiagramShown()) return;

    const auto addZnode = [&](const QString& text, const QString& path) {
        ui::addCheckableAction(menu, text, path == m_state.displayedZnode(),
                               [this, path] { m_state.displayZnode(path); });
    };
    menu.addSeparator();
    addZnode(tr("Last written znode"), {});
    for (const std::string& path : recentlyWrittenPaths(m_index, MaxZnodeMenuEntries))
        addZnode(toButtonText(model::TxnText::elidedPath(path)), toQString(path));
}

void ExploreView::showMode() {
    const bool showsRecipes = m_state.areRecipesShown() && m_extras.recipes.createView;
    const ViewSegment diagram = m_state.isSequenceDiagramShown() ? SequenceSegment : TopologySegment;
    m_modes->setCurrentIndex(showsRecipes ? RecipesSegment : diagram);
    m_modes->parentWidget()->setVisible(!m_state.isPresenting());
    m_diagramControls->setVisible(!showsRecipes);

    if (showsRecipes && !m_recipes) {
        m_recipes = m_extras.recipes.createView();
        static_cast<QBoxLayout*>(layout())->addWidget(m_recipes, 1);
    }

    const bool hadFocus = hasFocus();
    if (m_recipes) m_recipes->setVisible(showsRecipes);
    m_panes->setVisible(!showsRecipes);
    setFocusProxy(showsRecipes ? m_recipes : m_panes);
    if (hadFocus) setFocus();
}

}  // namespace qs::tabs

#include "moc_explore_view.cpp"
