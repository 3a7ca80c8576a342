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
#include "app/model/text/paxos_words.h"
#include "app/ui/style/icons.h"
#include "app/ui/style/type.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int LetterRow = 44;
constexpr int LowLetterRow = 28;
constexpr int LetterButton = 28;

}  // namespace

// --- Model ---------------------------------------------------------------------------------------------------------

MessageListModel::MessageListModel(const Context& context, QObject* parent)
    : QAbstractListModel(parent), m_context(context), m_rows(itemsNow()) {}

std::vector<InboxItem> MessageListModel::itemsNow() const {
    const TraceIndex& index = m_context.run.index;
    std::vector<InboxItem> out;
    for (const auto& [id, node] : index.nodes())
        for (const InboxItem& item : inboxOf(index, id, m_context.run.state))
            out.push_back(item);
    std::ranges::stable_sort(out, {}, [](const InboxItem& item) { return std::pair(item.isTimer(), item.sent); });
    return out;
}

void MessageListModel::refresh() {
    const std::vector<InboxItem> now = itemsNow();
    for (int row = rowCount() - 1; row >= 0; --row) {
        if (std::ranges::any_of(now, [&](const InboxItem& item) { return item.sameAs(at(row)); })) continue;
        beginRemoveRows({}, row, row);
        m_rows.erase(m_rows.begin() + row);
        endRemoveRows();
    }
    for (int row = 0; row < static_cast<int>(now.size()); ++row) {
        const InboxItem& item = now[static_cast<std::size_t>(row)];
        if (row < rowCount() && at(row).sameAs(item)) {
            m_rows[static_cast<std::size_t>(row)] = item;
            continue;
        }
        beginInsertRows({}, row, row);
        m_rows.insert(m_rows.begin() + row, item);
        endInsertRows();
    }
    if (!m_rows.empty()) emit dataChanged(index(0), index(rowCount() - 1));
}

int MessageListModel::messages() const {
    return static_cast<int>(std::ranges::count(m_rows, false, &InboxItem::isTimer));
}

int MessageListModel::rowOf(std::uint64_t sent) const {
    const auto found = std::ranges::find(m_rows, sent, &InboxItem::sent);
    return sent == 0 || found == m_rows.end() ? -1 : static_cast<int>(found - m_rows.begin());
}

bool MessageListModel::isNext(int row) const {
    const FlightView* next = nextByHand(m_context.run.index.shown(), m_context.run.state.selectedRecord());
    return next && next->sent == at(row).sent;
}

Offer MessageListModel::deliver(int row) const {
    return permitted(deliverOffer(at(row), m_context.run.index), m_context.run.index, m_context.sink);
}

Offer MessageListModel::drop(int row) const {
    return permitted(dropOffer(at(row), m_context.run.index, false), m_context.run.index, m_context.sink);
}

Offer MessageListModel::duplicate(int row) const {
    return permitted(duplicateOffer(at(row), m_context.run.index, false), m_context.run.index, m_context.sink);
}

ValueItem MessageListModel::value(int row) const {
    const trace::SentBallot* ballot = at(row).isTimer() ? nullptr : at(row).message.ballot();
    if (!ballot || ballot->value.index == 0) return {};
    return {spelt(m_context.run.index.tables().text(ballot->value)),
            m_context.run.index.shown().paxos().numberOf(ballot->value)};
}

QString MessageListModel::title(int row) const {
    const InboxItem& item = at(row);
    const trace::SentBallot* ballot = item.isTimer() ? nullptr : item.message.ballot();
    if (!ballot || !ballot->ballot) return inboxWords(item, m_context.run.index);
    return latin(toString(item.message.kind)) + u' ' + spelt(ballot->ballot);
}

QString MessageListModel::way(int row) const {
    const trace::Tables& tables = m_context.run.index.tables();
    const QString node = spokenName(at(row).node, tables);
    return at(row).isTimer() ? node : tr("%1 to %2", "a message").arg(spokenName(at(row).from, tables), node);
}

QString MessageListModel::shortWay(int row) const {
    const trace::Tables& tables = m_context.run.index.tables();
    const QString node = nameOf(at(row).node, tables);
    return at(row).isTimer() ? node : nameOf(at(row).from, tables) + u'→' + node;
}

int MessageListModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

QVariant MessageListModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || role != Qt::DisplayRole) return {};
    return tr("%1, %2", "a message and its way")
        .arg(inboxWords(at(index.row()), m_context.run.index), way(index.row()));
}

// --- View ----------------------------------------------------------------------------------------------------------

namespace {

/// Paints a message with its way below it or, in a low row, beside it, and its two buttons.
class MessagePainter : public QStyledItemDelegate {
public:
    MessagePainter(const MessageListModel& model, MessageList& list)
        : QStyledItemDelegate(&list), m_model(model), m_list(list) {}

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override { return {0, m_list.rowHeight()}; }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const Theme theme = themeOf(option.palette);
        const bool isChosen = (option.state & QStyle::State_Selected) != 0;
        const int row = index.row();
        const MessageList::Buttons buttons = MessageList::buttonsIn(option.rect);
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        painter->fillRect(option.rect, isChosen ? theme.soft : theme.surface);
        painter->setPen(theme.border);
        painter->drawLine(option.rect.bottomLeft(), option.rect.bottomRight());
        const bool isLow = m_list.hasLowRows();
        const QPointF left(option.rect.left() + scaled(isLow ? 6 : 12), option.rect.top());
        ValueLine title(theme);
        title.add(m_model.title(row), typeFont(Type::Table, true), theme.text);
        if (const ValueItem value = m_model.value(row)) title.add(value, typeFont(Type::Table));
        if (isLow) title.add(m_model.shortWay(row), typeFont(Type::Small), theme.muted);
        title.paint(*painter, left + QPointF(0, option.rect.height() * (isLow ? 0.5 : 0.32)));
        if (!isLow)
            ValueLine(theme)
                .add(m_model.way(row), typeFont(Type::Small), theme.muted)
                .paint(*painter, left + QPointF(0, option.rect.height() * 0.7));
        paintDeliver(*painter, buttons.deliver, row, isChosen, theme);
        if (m_model.drop(row).command)
            paintIcon(*painter, Icon::Close, QRectF(buttons.drop).adjusted(7, 7, -7, -7), theme.text);
        painter->restore();
    }

private:
    void paintDeliver(QPainter& painter, const QRect& box, int row, bool isChosen, const Theme& theme) const {
        const bool isPossible = m_model.deliver(row).command.has_value();
        const bool isFilled = isPossible && (m_model.hasNext() ? m_model.isNext(row) : isChosen);
        painter.setPen(QPen(isFilled ? theme.accent : theme.edge, 1));
        painter.setBrush(isFilled ? theme.accent : theme.surface);
        painter.drawRoundedRect(QRectF(box).adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);
        painter.setFont(typeFont(Type::Table));
        painter.setPen(!isPossible ? theme.down : isFilled ? theme.onAccent : theme.text);
        painter.drawText(box, Qt::AlignCenter,
                         m_model.at(row).isTimer() ? MessageList::tr("Fire") : MessageList::tr("Deliver"));
    }

    const MessageListModel& m_model;
    const MessageList& m_list;
};

/// A click that follows another one so soon was meant for what stood there before.
constexpr int AgainMs = 1000;

}  // namespace

MessageList::MessageList(const Context& context, QWidget* parent)
    : QListView(parent), m_context(context), m_model(context) {
    setObjectName(u"inbox"_s);
    setAccessibleName(tr("Messages and timers that wait"));
    setFrameShape(QFrame::NoFrame);
    viewport()->setBackgroundRole(QPalette::Window);  // no empty box where no message waits
    setModel(&m_model);
    setItemDelegate(new MessagePainter(m_model, *this));
    setUniformItemSizes(true);
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setMinimumHeight(scaled(LetterRow));
    connect(selectionModel(), &QItemSelectionModel::currentChanged, this, &MessageList::select);
    connect(&context.run.state, &ViewState::changed, this, &MessageList::followSelection);
    connect(&context.live, &LiveFacts::hintChanged, viewport(), qOverload<>(&QWidget::update));
}

void MessageList::followSelection() {
    const int row = m_model.rowOf(m_context.run.state.selectedRecord());
    const bool isOnMessage = currentIndex().isValid() && !m_model.at(currentIndex().row()).isTimer();
    if (row >= 0 || isOnMessage) setCurrentIndex(m_model.index(row));
    viewport()->update();  // another message may come next
}

void MessageList::refresh() {
    m_model.refresh();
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
    if (!row.isValid() || m_model.at(row.row()).isTimer()) return;
    m_context.run.state.selectRecord(m_model.at(row.row()).sent);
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
    if (buttons.deliver.contains(at)) {
        click(row.row(), m_model.deliver(row.row()), at);
    } else if (buttons.drop.contains(at)) {
        click(row.row(), m_model.drop(row.row()), at);
    }
}

/// Once a message is gone, the next one stands in its place, so that clicks at one place take them in turn. After the
/// last one there is a timer or, in a scrolled list, an earlier message: a quick click was not meant for those.
void MessageList::click(int row, const Offer& offer, QPoint at) {
    const InboxItem& item = m_model.at(row);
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
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setToolTipsVisible(true);
    const auto add = [&](const QString& text, const Offer& offer) {
        QAction* action = menu->addAction(text, this, [this, offer] { carryOut(offer); });
        action->setEnabled(offer.command.has_value());
        action->setToolTip(offer.why);
    };
    if (m_model.at(row.row()).isTimer()) {
        add(tr("Let it run out"), m_model.deliver(row.row()));
    } else {
        add(tr("Deliver it"), m_model.deliver(row.row()));
        add(tr("Lose it"), m_model.drop(row.row()));
        add(tr("Let it come twice"), m_model.duplicate(row.row()));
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
    const QModelIndex row = currentIndex();
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (row.isValid() && isEnter) return carryOut(m_model.deliver(row.row()));
    if (row.isValid() && event->key() == Qt::Key_Delete) return carryOut(m_model.drop(row.row()));
    QListView::keyPressEvent(event);
}

/// The tool tip of a button says what the button does, or the reason for which it does nothing.
bool MessageList::viewportEvent(QEvent* event) {
    if (event->type() != QEvent::ToolTip) return QListView::viewportEvent(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    const QModelIndex row = indexAt(help->pos());
    if (!row.isValid()) return true;
    const bool isDrop = buttonsIn(visualRect(row)).drop.contains(help->pos());
    const Offer offer = isDrop ? m_model.drop(row.row()) : m_model.deliver(row.row());
    const QString deed = isDrop                            ? tr("It is lost, and never arrives.")
                         : m_model.at(row.row()).isTimer() ? tr("It runs out now.")
                                                           : tr("It arrives now. All others wait.");
    QToolTip::showText(help->globalPos(), m_model.data(row).toString() + u'\n' + (offer.command ? deed : offer.why),
                       this);
    return true;
}

}  // namespace qs::app

#include "moc_message_list.cpp"
