#include "app/views/messages/inbox_panel.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QPushButton>
#include <QTreeView>
#include <QVBoxLayout>

#include "app/ui/widgets/label.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int InboxRefreshMs = 100;

/// The row of the message; an invalid index: it has none.
QModelIndex rowOfMessage(const InboxModel& model, quint64 sent, const QModelIndex& parent = {}) {
    for (int row = 0; row < model.rowCount(parent); ++row) {
        const QModelIndex at = model.index(row, 0, parent);
        const InboxItem* item = model.itemAt(at);
        if (item && !item->isTimer() && item->sent == sent) return at;
        if (const QModelIndex below = rowOfMessage(model, sent, at); below.isValid()) return below;
    }
    return {};
}

}  // namespace

InboxPanel::InboxPanel(const TraceIndex& index, ViewState& view, CommandSink& sink, LiveFacts& live, QWidget* parent)
    : QWidget(parent),
      m_index(index),
      m_view(view),
      m_sink(sink),
      m_live(live),
      m_model(index, view),
      m_byHand(new QCheckBox(tr("&By hand: each message waits for you"), this)),
      m_outside(new QCheckBox(tr("Allow l&ost and repeated messages"), this)),
      m_hint(new Label(this)),
      m_tree(new QTreeView(this)),
      m_deliver{makeButton(u"inboxDeliver"_s, tr("&Deliver")), {}},
      m_hold{makeButton(u"inboxHold"_s, tr("Ho&ld")), {}},
      m_release{makeButton(u"inboxRelease"_s, tr("&Release")), {}},
      m_drop{makeButton(u"inboxDrop"_s, tr("Dro&p")), {}},
      m_duplicate{makeButton(u"inboxDuplicate"_s, tr("D&uplicate")), {}} {
    m_byHand->setObjectName(u"inboxByHand"_s);
    m_outside->setObjectName(u"inboxOutside"_s);
    m_outside->setToolTip(
        tr("ZAB trusts its connections to be first in, first out. Losing or repeating a single message in one breaks "
           "what it builds on: what the lamps find after that says \"outside the model\"."));
    m_hint->setObjectName(u"inboxHint"_s);
    m_hint->setWordWrap(true);
    makeView();
    placeAll();
    m_soon.setSingleShot(true);
    m_soon.setInterval(InboxRefreshMs);
    connectAll();
    refreshNow();
}

QPushButton* InboxPanel::makeButton(const QString& name, const QString& text) {
    auto* button = new QPushButton(text, this);
    button->setObjectName(name);
    button->setFocusPolicy(Qt::TabFocus);
    return button;
}

void InboxPanel::makeView() {
    m_tree->setObjectName(u"inbox"_s);
    m_tree->setAccessibleName(tr("Messages and timers that wait, by node"));
    m_tree->setModel(&m_model);
    m_tree->setUniformRowHeights(true);
    m_tree->setAllColumnsShowFocus(true);
    m_tree->setContextMenuPolicy(Qt::CustomContextMenu);
    m_tree->setToolTip(tr("Enter delivers or fires what is chosen, Delete drops it."));
    m_tree->header()->setStretchLastSection(true);
    const int letter = fontMetrics().averageCharWidth();
    m_tree->header()->resizeSection(InboxModel::What, letter * 23);
    m_tree->header()->resizeSection(InboxModel::From, letter * 7);
    m_tree->setIndentation(letter * 2);  // leaves the words more room
    m_tree->expandToDepth(0);            // heartbeats stay folded
    for (int node = 0; node < m_model.rowCount(); ++node)
        m_tree->setFirstColumnSpanned(node, {}, true);
    m_tree->installEventFilter(this);
}

void InboxPanel::placeAll() {
    constexpr int ButtonsInARow = 3;
    auto* buttons = new QGridLayout;
    buttons->setSpacing(8);
    int place = 0;
    for (const Button& each : {m_deliver, m_hold, m_release, m_drop, m_duplicate}) {
        buttons->addWidget(each.button, place / ButtonsInARow, place % ButtonsInARow);
        ++place;
    }
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 0, 16, 16);
    column->addWidget(m_byHand);
    column->addWidget(m_outside);
    column->addWidget(m_hint);
    column->addWidget(m_tree, 1);
    column->addLayout(buttons);
    setTabOrder(m_tree, m_deliver.button);
}

void InboxPanel::connectAll() {
    connect(&m_soon, &QTimer::timeout, this, &InboxPanel::refreshNow);
    connect(&m_index, &TraceIndex::updated, this, &InboxPanel::refreshSoon);
    connect(&m_index, &TraceIndex::momentChanged, this, &InboxPanel::refreshNow);
    connect(&m_view, &ViewState::filterChanged, this, &InboxPanel::refreshNow);
    connect(&m_view, &ViewState::changed, this, [this, known = quint64{0}]() mutable {
        if (known == m_view.selectedRecord() || !isVisible()) return;
        known = m_view.selectedRecord();
        const QModelIndex row = rowOfMessage(m_model, known);
        if (row.isValid()) m_tree->setCurrentIndex(row);
    });
    connect(&m_live, &LiveFacts::timeChanged, this, &InboxPanel::refreshByHand);
    connect(m_byHand, &QCheckBox::clicked, &m_live, &LiveFacts::byHandAsked);
    connect(m_outside, &QCheckBox::toggled, this, &InboxPanel::refreshButtons);
    connect(m_tree->selectionModel(), &QItemSelectionModel::currentChanged, this, &InboxPanel::chosen);
    connect(m_tree, &QTreeView::doubleClicked, this, [this](const QModelIndex& at) {
        if (m_model.itemAt(at)) carryOut(m_deliver);
    });
    connect(m_tree, &QTreeView::customContextMenuRequested, this, &InboxPanel::openMenu);
    for (Button* each : {&m_deliver, &m_hold, &m_release, &m_drop, &m_duplicate})
        connect(each->button, &QPushButton::clicked, this, [this, each] { carryOut(*each); });
}

void InboxPanel::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refreshNow();
}

/// Schedules an update, unless the panel is hidden.
void InboxPanel::refreshSoon() {
    if (isVisible() && !m_soon.isActive()) m_soon.start();
}

void InboxPanel::refreshNow() {
    m_model.refresh();
    refreshByHand();
    refreshButtons();
}

void InboxPanel::refreshByHand() {
    const bool byHand = m_live.pace().byHand;
    m_byHand->setChecked(byHand);
    m_byHand->setEnabled(!m_live.isRealTime());
    m_hint->setText(
        byHand ? tr("Time stands: no timer runs out. Choose a message and deliver it: it arrives, and only it.")
               : tr("Messages and timers take their course. Deliver one at once, or hold it."));
}

void InboxPanel::chosen(const QModelIndex& index) {
    const InboxItem* item = m_model.itemAt(index);
    // A message that another view has selected leaves the selected node as it is.
    if (item && !item->isTimer() && item->sent == m_view.selectedRecord()) return refreshButtons();
    if (item && !item->isTimer()) m_view.selectRecord(item->sent);
    if (const NodeId node = m_model.nodeAt(index)) m_view.selectNode(node);
    refreshButtons();
}

void InboxPanel::refreshButtons() {
    const InboxItem* item = m_model.itemAt(m_tree->currentIndex());
    m_deliver.button->setText(item && item->isTimer() ? tr("&Fire") : tr("&Deliver"));
    if (!item) {
        for (Button* each : {&m_deliver, &m_hold, &m_release, &m_drop, &m_duplicate})
            put({{}, tr("Choose a message or a timer above.")}, *each);
        return;
    }
    const bool outside = m_outside->isChecked();
    const bool badge = outside && !item->isTimer() && isOutsideModel(*item);
    m_drop.button->setText(badge ? tr("Dro&p: outside the model") : tr("Dro&p"));
    m_duplicate.button->setText(badge ? tr("D&uplicate: outside the model") : tr("D&uplicate"));
    put(deliverOffer(*item, m_index), m_deliver);
    put(holdOffer(*item), m_hold);
    put(releaseOffer(*item, m_index), m_release);
    put(dropOffer(*item, m_index, outside), m_drop);
    put(duplicateOffer(*item, m_index, outside), m_duplicate);
}

void InboxPanel::put(const Offer& offer, Button& button) {
    button.offer = permitted(offer, m_index, m_sink);
    button.button->setEnabled(button.offer.command.has_value());
    button.button->setToolTip(button.offer.command ? commandText(*button.offer.command) : button.offer.why);
}

void InboxPanel::carryOut(const Button& button) {
    if (button.offer.command) m_sink.submit(*button.offer.command);
}

void InboxPanel::openMenu(QPoint where) {
    if (!m_model.itemAt(m_tree->indexAt(where))) return;
    QMenu menu(this);
    menu.setToolTipsVisible(true);
    for (const Button* each : {&m_deliver, &m_hold, &m_release, &m_drop, &m_duplicate}) {
        QAction* action = menu.addAction(each->button->text(), this, [this, each] { carryOut(*each); });
        action->setEnabled(each->button->isEnabled());
        action->setToolTip(each->button->toolTip());
    }
    menu.exec(m_tree->viewport()->mapToGlobal(where));
}

bool InboxPanel::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::KeyPress && m_model.itemAt(m_tree->currentIndex())) {
        const int key = static_cast<QKeyEvent*>(event)->key();
        if (key == Qt::Key_Return || key == Qt::Key_Enter) {
            carryOut(m_deliver);
            return true;
        }
        if (key == Qt::Key_Delete) {
            carryOut(m_drop);
            return true;
        }
    }
    return QWidget::eventFilter(watched, event);
}

}  // namespace qs::app

#include "moc_inbox_panel.cpp"
