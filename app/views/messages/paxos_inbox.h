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

    void addBelow(QWidget* part);
    /// Without the messages, the part below has their room.
    void showMessages(bool on);
    /// The program plays, so that no message waits for the user.
    void hideByHand();

protected:
    void refreshControls() override;
    void resizeEvent(QResizeEvent* event) override;

private:
    const LiveStatus& m_live;
    bool m_hasPart = false;
    bool m_isPlayed = false;  ///< see hideByHand()
    QLabel* m_count;
    MessageList* m_list;
};

}  // namespace qs::app
