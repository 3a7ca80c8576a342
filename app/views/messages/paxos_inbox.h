// The inbox of a Paxos ensemble: all messages under way in one list, because any of them may arrive next. A further
// part, such as that of a challenge, can stand below it. In a low panel, the list then has low rows.
#pragma once

#include "app/views/messages/inbox_panel.h"
#include "app/views/messages/message_list.h"

class QLabel;

namespace qs::app {

class PaxosInbox : public InboxPanel {
    Q_OBJECT
public:
    explicit PaxosInbox(const Context& context, QWidget* parent = nullptr);

    void addFooter(QWidget* footer);
    /// Without the messages, the part below has their room.
    void setMessagesVisible(bool on);
    /// The program plays, so that no message waits for the user.
    void hideManualDelivery();

protected:
    void refreshControls() override;
    void resizeEvent(QResizeEvent* event) override;

private:
    const LiveStatus& m_live;
    bool m_hasFooter = false;
    bool m_isAutoPlay = false;  ///< see hideManualDelivery()
    QLabel* m_count;
    MessageList* m_list;
};

}  // namespace qs::app
