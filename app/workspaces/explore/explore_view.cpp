#include "app/workspaces/explore/explore_view.h"

#include <QBoxLayout>
#include <QButtonGroup>
#include <QCheckBox>
#include <QMenu>
#include <QToolButton>

#include "app/common/plain_text.h"
#include "app/model/store/history_walk.h"
#include "app/model/store/text.h"
#include "app/model/store/txn_text.h"
#include "app/ui/style/fonts.h"
#include "app/ui/style/icons.h"
#include "app/ui/widgets/builders.h"
#include "app/views/history/sequence/sequence_diagram.h"
#include "app/views/history/txn_log/log_pane.h"
#include "app/views/topology/topology_canvas.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr qreal MaxLogHeightRatio = 0.41;
constexpr int MinLogHeight = 88;  ///< The title, the epoch headings and two rows.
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
        const trace::TxnRef last = index.shownState().slotLog() ? node.lastAppliedTxn : node.lastLoggedTxn;
        walkHistoryBackward(last, index.tables(), [&add](const tree::Txn&, const tree::TxnBody& change) {
            return add(tree::pathOf(change));
        });
    }
    return out;
}

}  // namespace

ExploreView::ExploreView(const ViewContext& context, TopologyCanvas* topology, QWidget* parent)
    : QWidget(parent),
      m_index(context.run.index),
      m_state(context.run.viewState),
      m_topology(topology),
      m_sequence(new SequenceDiagram(m_index, context.run.clients, m_state, this)) {
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    QVBoxLayout* column = vbox(this, NoMargins, {createToolBar(), {m_topology, 1}, {m_sequence, 1}});
    column->setSpacing(0);
    m_topology->setSizePolicy(QSizePolicy::Preferred,
                              QSizePolicy::Ignored);  // The log gets its preferred height first.
    if (m_index.settings().protocol != Protocol::Paxos) {
        m_log = new LogPane(m_index, m_state, this);
        column->addWidget(m_log);
    }
    const auto applyTheme = [this, &live = context.live] {
        m_sequence->setTheme(live.appearance().theme);
        if (m_log) m_log->setTheme(live.appearance().theme);
    };
    connect(&context.live, &LiveStatus::appearanceChanged, this, applyTheme);
    connect(&m_state, &ViewState::mainViewChanged, this, &ExploreView::showMode);
    connect(&m_state, &ViewState::selectionChanged, this, &ExploreView::showZnode);
    applyTheme();
    showMode();
    showZnode();
}

QLayout* ExploreView::createToolBar() {
    auto* modes = new QButtonGroup(this);
    const auto addButton = [this](const QString& name, Icon icon, const QString& text, const QString& tip) {
        QToolButton* button = makeToolButton(name, text, tip, this);
        button->setIcon(lineIcon(icon));
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        button->setAutoRaise(true);
        button->setFocusPolicy(Qt::TabFocus);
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
    pings->setVisible(m_index.settings().protocol != Protocol::Paxos);
    connect(pings, &QCheckBox::toggled, &m_state, &ViewState::setPingsShown);
    connect(&m_state, &ViewState::messageFilterChanged, pings,
            [this, pings] { pings->setChecked(m_state.arePingsShown()); });

    m_znodeButton =
        addButton(u"displayedZnode"_s, Icon::Znodes, {}, tr("Select the znode whose value each node shows"));
    m_znodeButton->setPopupMode(QToolButton::InstantPopup);
    m_znodeButton->setMenu(new QMenu(m_znodeButton));
    connect(m_znodeButton->menu(), &QMenu::aboutToShow, this, &ExploreView::fillZnodeMenu);

    QHBoxLayout* row = hbox({m_topologyButton, m_sequenceButton, Spacer{1}, pings, m_znodeButton});
    row->setContentsMargins(10, ToolBarMargin, 10, 0);
    row->setSpacing(6);
    return row;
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
    QWidget* shown = isSequence ? static_cast<QWidget*>(m_sequence) : m_topology;
    QWidget* hidden = isSequence ? static_cast<QWidget*>(m_topology) : m_sequence;
    const bool hadFocus = hidden->hasFocus();
    (isSequence ? m_sequenceButton : m_topologyButton)->setChecked(true);
    m_znodeButton->setVisible(!isSequence && traitsOf(m_index.settings().protocol).hasZnodes);
    if (m_log) m_log->setVisible(!isSequence);
    hidden->hide();
    shown->show();
    setFocusProxy(shown);
    if (hadFocus) shown->setFocus();
}

void ExploreView::showZnode() {
    const std::string path = m_state.displayedZnode().toStdString();
    m_znodeButton->setText(path.empty() ? tr("Last written znode") : toButtonText(TxnText::elidedPath(path)));
}

/// The log scrolls rather than take the space that the topology needs.
void ExploreView::resizeEvent(QResizeEvent*) {
    m_znodeButton->setFixedWidth(scaled(ZnodeButtonWidth));
    if (!m_log) return;
    const int spare =
        height() - m_topologyButton->sizeHint().height() - ToolBarMargin - m_topology->minimumSceneHeight();
    const int limit = std::min(spare, static_cast<int>(height() * MaxLogHeightRatio));
    m_log->setMaximumHeight(std::max(scaled(MinLogHeight), limit));
}

}  // namespace qs::app

#include "moc_explore_view.cpp"
