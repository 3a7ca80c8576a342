// The messages under way in a Paxos ensemble, and below them the timers that run: a list in which each row has a button
// that delivers the message or fires the timer, and messages one that drops them. Enter, Delete and the menu of a row
// do the same.
#pragma once

#include <QAbstractListModel>
#include <QElapsedTimer>
#include <QListView>
#include <array>

#include "app/model/run/context.h"
#include "app/ui/style/value_mark.h"
#include "app/views/messages/inbox.h"

namespace qs::app {

class MessageListModel : public QAbstractListModel {
    Q_OBJECT
public:
    explicit MessageListModel(const Context& context, QObject* parent = nullptr);

    /// Takes over the moment that the window shows. Rows that remain keep their selection.
    void refresh();
    const InboxItem& at(int row) const { return m_rows[static_cast<std::size_t>(row)]; }
    int messages() const;
    /// Row of the message with that MessageSent record; -1: there is none.
    int rowOf(std::uint64_t sent) const;
    /// Whether one of the messages comes next: messages wait for the user, and no hint proposes another step.
    bool hasNext() const { return m_context.live.pace().byHand && m_context.live.hintedStep().isEmpty(); }
    /// Whether the row is that message.
    bool isNext(int row) const;

    Offer deliver(int row) const;
    Offer drop(int row) const;
    Offer duplicate(int row) const;
    /// The value in the message.
    ValueItem value(int row) const;
    /// "P2 to A2", or the node of a timer.
    QString way(int row) const;
    /// The same in little room: "P2→A2".
    QString shortWay(int row) const;
    QString title(int row) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;

private:
    std::vector<InboxItem> itemsNow() const;

    const Context m_context;
    std::vector<InboxItem> m_rows;  ///< messages in the order of sending, then timers
};

class MessageList : public QListView {
    Q_OBJECT
public:
    explicit MessageList(const Context& context, QWidget* parent = nullptr);

    MessageListModel& messages() { return m_model; }
    void refresh();
    /// Low rows hold a message in one line, so that more of them are in view.
    void setLowRows(bool low);
    bool hasLowRows() const { return m_isLow; }
    int rowHeight() const;

    /// The buttons of a row.
    struct Buttons {
        QRect deliver;
        QRect drop;
    };
    static Buttons buttonsIn(const QRect& row);

    /// A low panel has room for what stands below the list.
    QSize sizeHint() const override { return minimumSize(); }

protected:
    void mouseReleaseEvent(QMouseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    bool viewportEvent(QEvent* event) override;

private:
    void carryOut(const Offer& offer);
    void click(int row, const Offer& offer, QPoint at);
    void select(const QModelIndex& row);
    void followSelection();

    const Context m_context;
    MessageListModel m_model;
    bool m_isLow = false;
    QElapsedTimer m_clicked;          ///< since a click on a button of a message; not valid: there was none
    std::uint64_t m_clickedSent = 0;  ///< InboxItem::sent of that message
    QPoint m_clickedAt;               ///< place of that click, in the viewport
};

}  // namespace qs::app
