#include "app/gui/views/messages/inbox_panel.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QPushButton>
#include <QTreeView>

#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/model/text/protocol_presenter.h"

namespace qs::views {

using namespace Qt::StringLiterals;

InboxPanel::InboxPanel(const model::TraceIndex& index, model::ViewState& view, model::CommandSink& sink,
                       model::LiveStatus& live, QWidget* parent)
    : QWidget(parent),
      m_index(index),
      m_view(view),
      m_sink(sink),
      m_live(live),
      m_model(new InboxModel(index, view, this)),
      m_manualDelivery(ui::named(new QCheckBox(tr("M&anual delivery: hold every message"), this), u"inboxByHand"_s)),
      m_outOfModel(
          ui::named(new QCheckBox(tr("Allow dr&ops and duplicates (outside model)"), this), u"inboxOutside"_s)),
      m_hint(ui::muted(ui::named(ui::wrappingLabel(this), u"inboxHint"_s))),
      m_list(ui::named(new QTreeView(this), u"inbox"_s)) {
    m_outOfModel->setToolTip(
        tr("ZAB assumes reliable FIFO connections. Dropping or duplicating a single message breaks this assumption, so "
           "later violations are marked as outside the fault model."));
    m_outOfModel->setVisible(model::presenterOf(index).hasOrderedLinks());
    setUpList();
    ui::vbox(this, {8, 8, 8, 8}, {m_manualDelivery, m_outOfModel, m_hint, {m_list, 1}, createButtons()});

    constexpr int RefreshIntervalMs = 100;
    connect(&index, &model::TraceIndex::updated, this, [this] {
        if (isVisible()) m_refreshTimer.startIfIdle(RefreshIntervalMs);
    });
    connect(&index, &model::TraceIndex::cursorChanged, this, &InboxPanel::refreshNow);
    connect(&view, &model::ViewState::messageFilterChanged, this, &InboxPanel::refreshNow);
    connect(&view, &model::ViewState::selectionChanged, this, &InboxPanel::followSelectedRecord);
    connect(&live, &model::LiveStatus::refreshRequested, this, &InboxPanel::refreshNow);
    connect(&live, &model::LiveStatus::playbackChanged, this, &InboxPanel::refreshNow);
    connect(m_manualDelivery, &QCheckBox::clicked, &live, &model::LiveStatus::manualDeliveryRequested);
    connect(m_outOfModel, &QCheckBox::toggled, this, &InboxPanel::refreshControls);
    ui::onEvent(this, QEvent::Show, [this] { refreshNow(); });
}

void InboxPanel::setUpList() {
    m_list->setAccessibleName(tr("Pending messages and timers"));
    m_list->setModel(m_model);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setAllColumnsShowFocus(true);
    m_list->setContextMenuPolicy(Qt::CustomContextMenu);
    m_list->setToolTip(tr("Press Enter to deliver or fire the selected item, or Delete to drop it."));
    m_list->installEventFilter(this);

    QHeaderView* header = m_list->header();
    header->setStretchLastSection(false);
    header->setSectionResizeMode(InboxModel::ItemColumn, QHeaderView::Stretch);
    ui::followFont(this, [this, header] {
        const int charWidth = fontMetrics().averageCharWidth();
        header->resizeSection(InboxModel::RouteColumn, 9 * charWidth);
        header->resizeSection(InboxModel::StateColumn, 13 * charWidth);
    });

    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this, &InboxPanel::onCurrentChanged);
    connect(m_list, &QTreeView::doubleClicked, this, [this] { submit(Deliver); });
    connect(m_list, &QTreeView::customContextMenuRequested, this, &InboxPanel::openMenu);
}

QLayout* InboxPanel::createButtons() {
    constexpr int Columns = 3;
    auto* grid = new QGridLayout;
    grid->setSpacing(8);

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
    return grid;
}

void InboxPanel::refreshNow() {
    if (!isVisible()) return;

    const int row = m_list->currentIndex().row();
    const bool wasOnMessage = row >= 0 && row < m_model->messageRowCount();
    m_model->refresh(m_live.speedSetting().manualDelivery);

    // Repeating an action handles the following messages. It never reaches a timer, which would fire by accident.
    if (wasOnMessage && !m_list->currentIndex().isValid())
        m_list->setCurrentIndex(m_model->index(std::min(row, m_model->messageRowCount() - 1), 0));
    refreshControls();
}

void InboxPanel::followSelectedRecord() {
    if (!isVisible() || std::exchange(m_followedRecord, m_view.selectedRecord()) == m_view.selectedRecord()) return;

    m_model->refresh(m_live.speedSetting().manualDelivery);
    const QModelIndex row = m_model->indexOf(m_followedRecord);
    if (row.isValid()) m_list->setCurrentIndex(row);
    refreshControls();
}

void InboxPanel::onCurrentChanged(const QModelIndex& index) {
    const InboxItem* item = m_model->rowAt(index);
    if (item && item->isTimer()) {
        m_view.selectNode(item->node);
    } else if (item) {
        m_view.selectRecord(item->sentSeq);
    }
    refreshControls();
}

void InboxPanel::refreshControls() {
    const bool isManual = m_live.speedSetting().manualDelivery;
    m_manualDelivery->setChecked(isManual);
    m_manualDelivery->setEnabled(m_live.capabilities().hasTimeControl);
    m_hint->setText(m_model->messageRowCount() == 0 ? tr("No messages in flight.")
                                                    : tr("Double-click a message to deliver it."));

    const InboxItem* item = m_model->rowAt(m_list->currentIndex());
    m_buttons[Deliver]->setText(item && item->isTimer() ? tr("F&ire") : tr("&Deliver"));
    if (!item) {
        for (std::size_t action = 0; action < ActionCount; ++action)
            setButtonAction(action, InboxAction::disabled(tr("Select a message or timer above.")));
        return;
    }

    const bool outOfModel = m_outOfModel->isChecked();
    const bool showsWarning = outOfModel && !item->isTimer() && isLossOutsideFaultModel(*item);
    for (const Action action : {Drop, Duplicate})
        m_buttons[action]->setIcon(showsWarning ? ui::lineIcon(ui::Icon::Warning) : QIcon());
    setButtonAction(Deliver, deliverAction(*item, m_index));
    setButtonAction(Hold, holdAction(*item));
    setButtonAction(Release, releaseAction(*item, m_index));
    setButtonAction(Drop, dropAction(*item, m_index, outOfModel));
    setButtonAction(Duplicate, duplicateAction(*item, m_index, outOfModel));
}

void InboxPanel::setButtonAction(std::size_t action, const InboxAction& inboxAction) {
    const InboxAction& allowed = m_buttonActions[action] = disableIfNotPermitted(inboxAction, m_sink);
    m_buttons[action]->setEnabled(allowed.command.has_value());
    m_buttons[action]->setToolTip(allowed.command ? model::commandText(*allowed.command) : allowed.disabledReason);
}

void InboxPanel::submit(std::size_t action) {
    // The command is copied because submitting it can update the buttons.
    if (const auto wanted = m_buttonActions[action].command) m_sink.submit(*wanted);
}

void InboxPanel::openMenu(QPoint position) {
    if (!m_model->rowAt(m_list->indexAt(position))) return;
    QMenu& menu = *new QMenu(this);
    menu.setAttribute(Qt::WA_DeleteOnClose);
    menu.setToolTipsVisible(true);

    // The buttons apply to the current row, which changes when its message arrives.
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, &menu, &QMenu::close);
    for (QPushButton* button : m_buttons) {
        QAction* action = menu.addAction(button->text(), button, &QPushButton::click);
        action->setEnabled(button->isEnabled());
        action->setToolTip(button->toolTip());
    }
    menu.popup(m_list->viewport()->mapToGlobal(position));
}

bool InboxPanel::eventFilter(QObject*, QEvent* event) {
    if (event->type() != QEvent::KeyPress || !m_model->rowAt(m_list->currentIndex())) return false;

    const int key = static_cast<QKeyEvent*>(event)->key();
    if (key != Qt::Key_Return && key != Qt::Key_Enter && key != Qt::Key_Delete) return false;
    submit(key == Qt::Key_Delete ? Drop : Deliver);
    return true;
}

}  // namespace qs::views

#include "moc_inbox_panel.cpp"
