// The messages under way in a Paxos ensemble, and below them the timers that run: a list in which each row has a button
// that delivers the message or fires the timer, and messages one that drops them. Enter, Delete and the menu of a row
// do the same.
#pragma once

#include <QElapsedTimer>
#include <QListView>

#include "app/model/run/context.h"
#include "app/views/messages/inbox_model.h"

namespace qs::app {

class MessageList : public QListView {
    Q_OBJECT
public:
    /// `model` must be ungrouped.
    MessageList(const Context& context, InboxModel& model, QWidget* parent = nullptr);

    const InboxModel& messages() const { return m_model; }
    /// Low rows hold a message in one line, so that more of them are in view.
    void setCompactRows(bool compact);
    bool hasCompactRows() const { return m_isCompact; }
    int rowHeight() const;

    /// The buttons of a row.
    struct Buttons {
        QRect deliver;
        QRect drop;
    };
    static Buttons buttonRects(const QRect& row);

    /// A low panel has room for what stands below the list.
    QSize sizeHint() const override { return minimumSize(); }

protected:
    void mouseReleaseEvent(QMouseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    bool viewportEvent(QEvent* event) override;

private:
    void submitAction(const InboxAction& action);
    void handleButtonClick(const InboxItem& item, const InboxAction& action, QPoint at);
    void select(const QModelIndex& row);
    void syncSelection();

    const Context m_context;
    const InboxModel& m_model;
    bool m_isCompact = false;
    QElapsedTimer m_clickTimer;       ///< since a click on a button of a message; not valid: there was none
    std::uint64_t m_clickedSent = 0;  ///< InboxItem::sent of that message
    QPoint m_clickPos;                ///< place of that click, in the viewport
};

}  // namespace qs::app
