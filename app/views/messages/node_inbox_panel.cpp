#include "app/views/messages/node_inbox_panel.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QPushButton>
#include <QTreeView>

#include "app/model/text/protocol_presenter.h"
#include "app/ui/style/event_watcher.h"
#include "app/ui/style/fonts.h"
#include "app/ui/style/icons.h"
#include "app/ui/widgets/builders.h"

namespace qs::views {

using namespace Qt::StringLiterals;

NodeInboxPanel::NodeInboxPanel(const model::TraceIndex& index, model::ViewState& view, model::CommandSink& sink,
                               model::LiveStatus& live, QWidget* parent)
    : InboxPanel(index, view, live, InboxModel::Grouping::ByNode, parent),
      m_index(index),
      m_view(view),
      m_sink(sink),
      m_live(live),
      m_outOfModel(
          ui::named(new QCheckBox(tr("Allow dr&ops and duplicates (outside model)"), this), u"inboxOutside"_s)),
      m_hint(ui::named(ui::wrappingLabel(this), u"inboxHint"_s)),
      m_tree(ui::named(new QTreeView(this), u"inbox"_s)) {
    m_outOfModel->setToolTip(
        tr("ZAB assumes reliable FIFO connections. Dropping or duplicating a single message breaks this assumption, so "
           "later violations are marked as outside the fault model."));
    m_column->addWidget(m_outOfModel);
    if (!model::presenterOf(index).hasOrderedLinks()) m_outOfModel->hide();
    m_column->addWidget(m_hint);
    m_column->addWidget(m_tree, 1);
    setUpTree();
    addButtons();
    connect(&m_view, &model::ViewState::selectionChanged, this, [this, known = quint64{0}]() mutable {
        if (known == m_view.selectedRecord() || !isVisible()) return;
        known = m_view.selectedRecord();
        const QModelIndex row = m_model.indexOf(known);
        if (row.isValid()) m_tree->setCurrentIndex(row);
    });
    connect(m_outOfModel, &QCheckBox::toggled, this, &NodeInboxPanel::refreshControls);
    refreshNow();
}

void NodeInboxPanel::setUpTree() {
    m_tree->setAccessibleName(tr("Pending messages and timers by node"));
    m_tree->setModel(&m_model);
    m_tree->setUniformRowHeights(true);
    m_tree->setAllColumnsShowFocus(true);
    m_tree->setContextMenuPolicy(Qt::CustomContextMenu);
    m_tree->setToolTip(tr("Press Enter to deliver or fire the selected item, or Delete to drop it."));
    m_tree->header()->setStretchLastSection(true);
    const int charWidth = fontMetrics().averageCharWidth();
    m_tree->setIndentation(charWidth * 2);
    const std::pair<InboxModel::Column, QString> samples[]{{InboxModel::TypeColumn, u"xxxxFOLLOWERINFO"_s},
                                                           {InboxModel::FromColumn, u"A9"_s},
                                                           {InboxModel::ZxidColumn, u"0:00"_s},
                                                           {InboxModel::StateColumn, u"in 000 ms"_s}};
    for (const auto& [column, sample] : samples)
        m_tree->header()->resizeSection(column, std::max(m_tree->header()->sectionSizeHint(column),
                                                         fontMetrics().horizontalAdvance(sample + u"xx"_s)));
    m_tree->expandToDepth(0);  // Expand only the nodes. Groups of heartbeats stay collapsed.
    for (int node = 0; node < m_model.rowCount(); ++node)
        m_tree->setFirstColumnSpanned(node, {}, true);
    m_tree->installEventFilter(this);
    ui::onEvent(this, QEvent::Resize, [this] {
        constexpr int MinWidthForDetails = 560;
        m_tree->setColumnHidden(InboxModel::DetailColumn, width() < ui::scaled(MinWidthForDetails));
    });
    connect(m_tree->selectionModel(), &QItemSelectionModel::currentChanged, this, &NodeInboxPanel::onCurrentChanged);
    connect(m_tree, &QTreeView::doubleClicked, this, [this](const QModelIndex& row) {
        if (m_model.itemAt(row)) submit(Deliver);
    });
    connect(m_tree, &QTreeView::customContextMenuRequested, this, &NodeInboxPanel::openMenu);
}

void NodeInboxPanel::addButtons() {
    constexpr int Columns = 3;
    auto* grid = new QGridLayout;
    grid->setSpacing(8);
    m_column->addLayout(grid);
    const auto add = [&](Action action, const QString& name, const QString& text) {
        QPushButton* button = m_buttons[action] = new QPushButton(text, this);
        button->setObjectName(name);
        button->setFocusPolicy(Qt::TabFocus);
        grid->addWidget(button, grid->count() / Columns, grid->count() % Columns);
        connect(button, &QPushButton::clicked, this, [this, action] { submit(action); });
    };
    add(Deliver, u"inboxDeliver"_s, tr("&Deliver"));
    add(Hold, u"inboxHold"_s, tr("Ho&ld"));
    add(Release, u"inboxRelease"_s, tr("&Release"));
    add(Drop, u"inboxDrop"_s, tr("Dro&p"));
    add(Duplicate, u"inboxDuplicate"_s, tr("D&uplicate"));
}

void NodeInboxPanel::onCurrentChanged(const QModelIndex& index) {
    const InboxItem* item = m_model.itemAt(index);
    const bool isMessage = item && !item->isTimer();
    // If the message is already selected, the selection came from another view. In that case, do not change the
    // selected node.
    if (isMessage && item->sentSeq == m_view.selectedRecord()) return refreshControls();
    if (isMessage) m_view.selectRecord(item->sentSeq);
    if (const NodeId node = m_model.nodeAt(index)) m_view.selectNode(node);
    refreshControls();
}

void NodeInboxPanel::refreshControls() {
    const bool isManual = m_live.speedSetting().manualDelivery;
    m_manualDelivery->setChecked(isManual);
    m_manualDelivery->setEnabled(m_live.capabilities().hasTimeControl);
    m_hint->setText(
        isManual ? tr("Time is paused and no timers fire. Select a message to deliver it manually.")
                 : tr("Messages and timers are processed automatically. You can also deliver, fire or hold them."));
    const InboxItem* item = m_model.itemAt(m_tree->currentIndex());
    m_buttons[Deliver]->setText(item && item->isTimer() ? tr("F&ire") : tr("&Deliver"));
    if (!item) {
        for (std::size_t action = 0; action < ActionCount; ++action)
            setButtonAction(action, {{}, tr("Select a message or timer above.")});
        return;
    }
    const bool outOfModel = m_outOfModel->isChecked();
    const bool badge = outOfModel && !item->isTimer() && isLossOutsideFaultModel(*item);
    for (const Action action : {Drop, Duplicate})
        m_buttons[action]->setIcon(badge ? ui::lineIcon(ui::Icon::Warning) : QIcon());
    setButtonAction(Deliver, deliverAction(*item, m_index));
    setButtonAction(Hold, holdAction(*item));
    setButtonAction(Release, releaseAction(*item, m_index));
    setButtonAction(Drop, dropAction(*item, m_index, outOfModel));
    setButtonAction(Duplicate, duplicateAction(*item, m_index, outOfModel));
}

void NodeInboxPanel::setButtonAction(std::size_t action, const InboxAction& inboxAction) {
    const InboxAction& allowed = m_buttonActions[action] = disableIfNotPermitted(inboxAction, m_sink);
    m_buttons[action]->setEnabled(allowed.command.has_value());
    m_buttons[action]->setToolTip(allowed.command ? model::commandText(*allowed.command) : allowed.disabledReason);
}

void NodeInboxPanel::submit(std::size_t action) {
    if (m_buttonActions[action].command) m_sink.submit(*m_buttonActions[action].command);
}

void NodeInboxPanel::openMenu(QPoint position) {
    if (!m_model.itemAt(m_tree->indexAt(position))) return;
    QMenu& menu = *new QMenu(this);
    menu.setAttribute(Qt::WA_DeleteOnClose);
    menu.setToolTipsVisible(true);
    for (QPushButton* button : m_buttons) {
        QAction* action = menu.addAction(button->text(), button, &QPushButton::click);
        action->setEnabled(button->isEnabled());
        action->setToolTip(button->toolTip());
    }
    menu.popup(m_tree->viewport()->mapToGlobal(position));
}

bool NodeInboxPanel::eventFilter(QObject*, QEvent* event) {
    if (event->type() != QEvent::KeyPress || !m_model.itemAt(m_tree->currentIndex())) return false;
    const int key = static_cast<QKeyEvent*>(event)->key();
    if (key != Qt::Key_Return && key != Qt::Key_Enter && key != Qt::Key_Delete) return false;
    submit(key == Qt::Key_Delete ? Drop : Deliver);
    return true;
}

}  // namespace qs::views

#include "moc_node_inbox_panel.cpp"
