#include "app/workspaces/explore/explore_view.h"

#include <QButtonGroup>
#include <QCheckBox>
#include <QMenu>
#include <QToolButton>

#include "app/common/plain_text.h"
#include "app/model/run/branch_comparison.h"
#include "app/model/store/history_walk.h"
#include "app/model/store/text.h"
#include "app/model/store/txn_text.h"
#include "app/ui/style/fonts.h"
#include "app/ui/style/icons.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/elided_label.h"
#include "app/views/run/pane/branch_panes.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int ToolBarMargin = 4;
constexpr int ZnodeButtonWidth = 180;
constexpr std::size_t MaxZnodeMenuEntries = 12;

/// Returns the paths of the znodes that were written most recently, in alphabetical order. For an AP store, returns the
/// first paths of each node.
std::set<std::string> recentlyWrittenPaths(const TraceIndex& index) {
    std::set<std::string> out;
    const auto add = [&out](std::string_view path) {
        if (!path.empty() && out.size() < MaxZnodeMenuEntries) out.emplace(path);
        return out.size() < MaxZnodeMenuEntries;
    };
    add(index.shownState().lastWrittenPath());
    for (const auto& [id, node] : index.nodes()) {
        node.versions.forEachFrom(std::string(), [&add](const auto& path, const auto&) { return add(path); });
        const trace::TxnRef last =
            traitsOf(index.settings().protocol).hasRequestLog ? node.lastAppliedTxn : node.lastLoggedTxn;
        walkHistoryBackward(last, index.tables(), [&add](const tree::Txn&, const tree::TxnBody& change) {
            return add(tree::pathOf(change));
        });
    }
    return out;
}

}  // namespace

ExploreView::ExploreView(const ViewContext& context, QWidget* parent)
    : QWidget(parent),
      m_index(context.run.index),
      m_state(context.run.viewState),
      m_branches(context.live.branches()),
      m_panes(new BranchPanes(context, true)) {
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    vbox(this, NoMargins, {createToolBar(), {m_panes, 1}})->setSpacing(0);
    setFocusProxy(m_panes);
    connect(&m_state, &ViewState::mainViewChanged, this, &ExploreView::showMode);
    connect(&m_branches, &BranchState::comparisonChanged, this, &ExploreView::showMode);
    connect(&m_state, &ViewState::selectionChanged, this, &ExploreView::showZnode);
    showMode();
    showZnode();
}

TopologyCanvas& ExploreView::topology() const {
    return m_panes->currentPane().topology();
}

QLayout* ExploreView::createToolBar() {
    auto* modes = new QButtonGroup(this);
    const auto addButton = [this](const QString& name, Icon icon, const QString& text, const QString& tip) {
        QToolButton* button = makeToolButton(name, text, tip, this);
        button->setIcon(lineIcon(icon));
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        button->setAutoRaise(true);
        return button;
    };
    m_topologyButton = addButton(u"showTopology"_s, Icon::Topology, tr("Topology"),
                                 tr("Show the nodes and the messages in flight (Ctrl+T)"));
    m_sequenceButton = addButton(u"showSequence"_s, Icon::SequenceDiagram, tr("Sequence diagram"),
                                 tr("Show all messages in order (Ctrl+T)"));
    for (QToolButton* button : {m_topologyButton, m_sequenceButton}) {
        button->setCheckable(true);
        modes->addButton(button);
    }
    connect(m_sequenceButton, &QToolButton::toggled, &m_state, &ViewState::setSequenceDiagramShown);

    auto* pings = named(new QCheckBox(tr("Show pings"), this), u"showPings"_s);
    pings->setFocusPolicy(Qt::TabFocus);
    pings->setChecked(m_state.arePingsShown());
    m_pings = pings;
    connect(pings, &QCheckBox::toggled, &m_state, &ViewState::setPingsShown);
    connect(&m_state, &ViewState::messageFilterChanged, pings,
            [this, pings] { pings->setChecked(m_state.arePingsShown()); });

    m_znodeButton =
        addButton(u"displayedZnode"_s, Icon::Znodes, {}, tr("Select the znode whose value each node shows"));
    m_znodeButton->setPopupMode(QToolButton::InstantPopup);
    m_znodeButton->setMenu(new QMenu(m_znodeButton));
    connect(m_znodeButton->menu(), &QMenu::aboutToShow, this, &ExploreView::fillZnodeMenu);

    QHBoxLayout* row =
        hbox({m_topologyButton, m_sequenceButton, {createDifferenceBanner(), 1}, Spacer{}, pings, m_znodeButton});
    row->setContentsMargins(10, ToolBarMargin, 10, 0);
    row->setSpacing(6);
    return row;
}

QWidget* ExploreView::createDifferenceBanner() {
    auto* banner = new QWidget(this);
    auto* text = named(new ElidedLabel, u"firstDifference"_s);
    text->setForegroundRole(QPalette::Link);
    QToolButton* go = makeToolButton(u"goToDifference"_s, tr("Go to difference"),
                                     tr("Move the playhead to the first difference between the branches"), banner);
    hbox(banner, {10, 0, 0, 0}, {{text, 1}, go});
    connect(go, &QToolButton::clicked, this,
            [this] { m_state.setCursor(m_branches.comparison()->firstDifference()->position); });
    const auto showDifference = [this, text, go] {
        text->setText(m_branches.comparison()->summary());
        go->setEnabled(m_branches.comparison()->firstDifference().has_value());
    };
    const auto showComparison = [this, banner, showDifference] {
        banner->setVisible(m_branches.comparison());
        if (!m_branches.comparison()) return;
        connect(m_branches.comparison(), &BranchComparison::differenceChanged, banner, showDifference);
        showDifference();
    };
    connect(&m_branches, &BranchState::comparisonChanged, banner, showComparison);
    showComparison();
    return banner;
}

void ExploreView::fillZnodeMenu() {
    QMenu& menu = *m_znodeButton->menu();
    menu.clear();
    const auto add = [&](const QString& text, const QString& path) {
        QAction* action = menu.addAction(text, this, [this, path] { m_state.displayZnode(path); });
        action->setCheckable(true);
        action->setChecked(path == m_state.displayedZnode());
    };
    add(tr("Last written znode"), {});
    menu.addSeparator();
    for (const std::string& path : recentlyWrittenPaths(m_index))
        add(toButtonText(TxnText::elidedPath(path)), toQString(path));
}

void ExploreView::showMode() {
    const bool isSequence = m_state.isSequenceDiagramShown();
    const Protocol protocol = m_index.settings().protocol;
    (isSequence ? m_sequenceButton : m_topologyButton)->setChecked(true);
    m_pings->setVisible(traitsOf(protocol).hasZnodes && !m_branches.comparison());
    m_znodeButton->setVisible(!isSequence && traitsOf(protocol).hasZnodes && !m_branches.comparison());
}

void ExploreView::showZnode() {
    const std::string path = m_state.displayedZnode().toStdString();
    m_znodeButton->setText(path.empty() ? tr("Last written znode") : toButtonText(TxnText::elidedPath(path)));
}

void ExploreView::resizeEvent(QResizeEvent*) {
    m_znodeButton->setFixedWidth(scaled(ZnodeButtonWidth));
}

}  // namespace qs::app

#include "moc_explore_view.cpp"
