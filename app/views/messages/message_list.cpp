#include "app/views/messages/message_list.h"

#include <QContextMenuEvent>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QMenu>
#include <QStyledItemDelegate>
#include <QToolTip>
#include <algorithm>

#include "app/model/run/arrival.h"
#include "app/model/store/text.h"
#include "app/model/text/paxos_text.h"
#include "app/ui/style/icons.h"
#include "app/ui/style/type.h"
#include "app/ui/style/value_mark.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int LetterRow = 44;
constexpr int LowLetterRow = 28;
constexpr int LetterButton = 28;

Offer deliveryOf(const InboxItem& item, const Context& context) {
    return permitted(deliverOffer(item, context.run.index), context.run.index, context.sink);
}

Offer lossOf(const InboxItem& item, const Context& context) {
    return permitted(dropOffer(item, context.run.index, false), context.run.index, context.sink);
}

/// Paints a message with its way below it or, in a low row, beside it, and its two buttons.
class MessagePainter : public QStyledItemDelegate {
public:
    MessagePainter(const Context& context, MessageList& list)
        : QStyledItemDelegate(&list), m_context(context), m_list(list) {}

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override { return {0, m_list.rowHeight()}; }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const Theme theme = themeOf(option.palette);
        const bool isChosen = (option.state & QStyle::State_Selected) != 0;
        const InboxItem& item = *m_list.messages().itemAt(index);
        const MessageList::Buttons buttons = MessageList::buttonsIn(option.rect);
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        painter->fillRect(option.rect, isChosen ? theme.soft : theme.surface);
        painter->setPen(theme.border);
        painter->drawLine(option.rect.bottomLeft(), option.rect.bottomRight());
        const bool isLow = m_list.hasLowRows();
        const QPointF left(option.rect.left() + scaled(isLow ? 6 : 12), option.rect.top());
        ValueLine title = titleOf(item, theme);
        title.paint(*painter, left + QPointF(0, option.rect.height() * (isLow ? 0.5 : 0.32)));
        if (!isLow)
            ValueLine(theme)
                .add(inboxRoute(item, m_context.run.index), typeFont(Type::Small), theme.muted)
                .paint(*painter, left + QPointF(0, option.rect.height() * 0.7));
        paintDeliver(*painter, buttons.deliver, item, isChosen, theme);
        if (lossOf(item, m_context).command)
            paintIcon(*painter, Icon::Close, QRectF(buttons.drop).adjusted(7, 7, -7, -7), theme.text);
        painter->restore();
    }

private:
    /// Returns the first line of a row: the message type, its ballot and value, and in a low row its route.
    ValueLine titleOf(const InboxItem& item, const Theme& theme) const {
        const TraceIndex& index = m_context.run.index;
        const trace::Tables& tables = index.tables();
        const trace::SentBallot* ballot = item.isTimer() ? nullptr : item.message.ballot();
        const QString name = ballot && ballot->ballot
                                 ? latin(toString(item.message.kind)) + u' ' + spelt(ballot->ballot)
                                 : inboxItemText(item, index);
        ValueLine title(theme);
        title.add(name, typeFont(Type::Table, true), theme.text);
        if (ballot && ballot->value.index != 0) {
            const ValueItem value{spelt(tables.text(ballot->value)), index.shown().paxos().numberOf(ballot->value)};
            if (value) title.add(value, typeFont(Type::Table));
        }
        const QString sender = item.isTimer() ? QString() : nameOf(item.from, tables) + u'→';
        if (m_list.hasLowRows()) title.add(sender + nameOf(item.node, tables), typeFont(Type::Small), theme.muted);
        return title;
    }

    /// With manual delivery, the next message is highlighted unless a hint proposes another step.
    bool isHighlighted(const InboxItem& item, bool isChosen) const {
        if (!m_context.live.speedSetting().byHand || !m_context.live.hintedStep().isEmpty()) return isChosen;
        const FlightView* next = nextByHand(m_context.run.index.shown(), m_context.run.state.selectedRecord());
        return next && next->sent == item.sent;
    }

    void paintDeliver(QPainter& painter, const QRect& box, const InboxItem& item, bool isChosen,
                      const Theme& theme) const {
        const bool isPossible = deliveryOf(item, m_context).command.has_value();
        const bool isFilled = isPossible && isHighlighted(item, isChosen);
        painter.setPen(QPen(isFilled ? theme.accent : theme.edge, 1));
        painter.setBrush(isFilled ? theme.accent : theme.surface);
        painter.drawRoundedRect(QRectF(box).adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);
        painter.setFont(typeFont(Type::Table));
        painter.setPen(!isPossible ? theme.down : isFilled ? theme.onAccent : theme.text);
        painter.drawText(box, Qt::AlignCenter, item.isTimer() ? MessageList::tr("Fire") : MessageList::tr("Deliver"));
    }

    const Context m_context;
    const MessageList& m_list;
};

/// A click that follows another one so soon was meant for what stood there before.
constexpr int AgainMs = 1000;

}  // namespace

MessageList::MessageList(const Context& context, InboxModel& model, QWidget* parent)
    : QListView(parent), m_context(context), m_model(model) {
    setObjectName(u"inbox"_s);
    setAccessibleName(tr("Pending messages and timers"));
    setFrameShape(QFrame::NoFrame);
    viewport()->setBackgroundRole(QPalette::Window);  // no empty box where no message waits
    setModel(&model);
    setItemDelegate(new MessagePainter(context, *this));
    setUniformItemSizes(true);
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setMinimumHeight(scaled(LetterRow));
    connect(selectionModel(), &QItemSelectionModel::currentChanged, this, &MessageList::select);
    connect(&context.run.state, &ViewState::changed, this, &MessageList::followSelection);
    connect(&context.live, &LiveStatus::hintChanged, viewport(), qOverload<>(&QWidget::update));
}

void MessageList::followSelection() {
    const QModelIndex row = m_model.indexOf(m_context.run.state.selectedRecord());
    const InboxItem* current = m_model.itemAt(currentIndex());
    if (row.isValid() || (current && !current->isTimer())) setCurrentIndex(row);
    viewport()->update();  // another message may come next
}

void MessageList::setLowRows(bool low) {
    if (std::exchange(m_isLow, low) != low) scheduleDelayedItemsLayout();
}

int MessageList::rowHeight() const {
    return scaled(m_isLow ? LowLetterRow : LetterRow);
}

MessageList::Buttons MessageList::buttonsIn(const QRect& row) {
    const int side = std::min(scaled(LetterButton), row.height() - 4);
    const int top = row.center().y() - side / 2;
    const QRect drop(row.right() - side, top, side, side);
    return {QRect(drop.left() - scaled(76), top, scaled(70), side), drop};
}

void MessageList::select(const QModelIndex& row) {
    const InboxItem* item = m_model.itemAt(row);
    if (item && !item->isTimer()) m_context.run.state.selectRecord(item->sent);
}

void MessageList::carryOut(const Offer& offer) {
    if (offer.command) m_context.sink.submit(*offer.command);
}

void MessageList::mouseReleaseEvent(QMouseEvent* event) {
    QListView::mouseReleaseEvent(event);
    const QModelIndex row = indexAt(event->position().toPoint());
    if (event->button() != Qt::LeftButton || !row.isValid()) return;
    const Buttons buttons = buttonsIn(visualRect(row));
    const QPoint at = event->position().toPoint();
    const InboxItem& item = *m_model.itemAt(row);
    if (buttons.deliver.contains(at)) {
        click(item, deliveryOf(item, m_context), at);
    } else if (buttons.drop.contains(at)) {
        click(item, lossOf(item, m_context), at);
    }
}

/// Once a message is gone, the next one stands in its place, so that clicks at one place take them in turn. After the
/// last one there is a timer or, in a scrolled list, an earlier message: a quick click was not meant for those.
void MessageList::click(const InboxItem& item, const Offer& offer, QPoint at) {
    const bool isSoon = m_clicked.isValid() && m_clicked.elapsed() < AgainMs;
    const bool isThere = (at - m_clickedAt).manhattanLength() < rowHeight() / 2;
    if (isSoon && (item.isTimer() || (isThere && item.sent < m_clickedSent))) return;
    if (!item.isTimer()) {
        m_clicked.start();
        m_clickedSent = item.sent;
        m_clickedAt = at;
    }
    carryOut(offer);
}

void MessageList::contextMenuEvent(QContextMenuEvent* event) {
    const QModelIndex row = event->reason() == QContextMenuEvent::Mouse ? indexAt(event->pos()) : currentIndex();
    if (!row.isValid()) return;
    const InboxItem& item = *m_model.itemAt(row);
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setToolTipsVisible(true);
    const auto add = [&](const QString& text, const Offer& offer) {
        QAction* action = menu->addAction(text, this, [this, offer] { carryOut(offer); });
        action->setEnabled(offer.command.has_value());
        action->setToolTip(offer.why);
    };
    if (item.isTimer()) {
        add(tr("Fire"), deliveryOf(item, m_context));
    } else {
        add(tr("Deliver"), deliveryOf(item, m_context));
        add(tr("Drop"), lossOf(item, m_context));
        const TraceIndex& index = m_context.run.index;
        add(tr("Duplicate"), permitted(duplicateOffer(item, index, false), index, m_context.sink));
    }
    menu->popup(event->reason() == QContextMenuEvent::Mouse ? event->globalPos()
                                                            : viewport()->mapToGlobal(visualRect(row).center()));
}

/// The selected message stays in view when the hint below the list takes some of its room.
void MessageList::resizeEvent(QResizeEvent* event) {
    QListView::resizeEvent(event);
    if (currentIndex().isValid()) scrollTo(currentIndex());
}

void MessageList::keyPressEvent(QKeyEvent* event) {
    const InboxItem* item = m_model.itemAt(currentIndex());
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (item && isEnter) return carryOut(deliveryOf(*item, m_context));
    if (item && event->key() == Qt::Key_Delete) return carryOut(lossOf(*item, m_context));
    QListView::keyPressEvent(event);
}

/// The tool tip of a button says what the button does, or the reason for which it does nothing.
bool MessageList::viewportEvent(QEvent* event) {
    if (event->type() != QEvent::ToolTip) return QListView::viewportEvent(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    const QModelIndex row = indexAt(help->pos());
    if (!row.isValid()) return true;
    const InboxItem& item = *m_model.itemAt(row);
    const bool isDrop = buttonsIn(visualRect(row)).drop.contains(help->pos());
    const Offer offer = isDrop ? lossOf(item, m_context) : deliveryOf(item, m_context);
    const QString description = isDrop           ? tr("Drop the message so that it never arrives.")
                                : item.isTimer() ? tr("Fire the timer now.")
                                                 : tr("Deliver only this message now.");
    QToolTip::showText(help->globalPos(),
                       m_model.data(row).toString() + u'\n' + (offer.command ? description : offer.why), this);
    return true;
}

}  // namespace qs::app

#include "moc_message_list.cpp"
