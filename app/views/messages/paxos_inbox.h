// The inbox of a Paxos ensemble: all messages under way in one list, because any of them may arrive next. A further
// part, such as that of a challenge, can stand below it. In a low panel, the list then has low rows.
#pragma once

#include <QTimer>
#include <QWidget>

#include "app/views/messages/message_list.h"

class QCheckBox;
class QLabel;
class QVBoxLayout;

namespace qs::app {

class PaxosInbox : public QWidget {
    Q_OBJECT
public:
    explicit PaxosInbox(const Context& context, QWidget* parent = nullptr);

    void refreshNow();
    void addBelow(QWidget* part);
    /// Without the messages, the part below has their room.
    void showMessages(bool on);
    /// The program plays, so that no message waits for the user.
    void hideByHand();

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void refreshByHand();

    const Context m_context;
    bool m_hasPart = false;
    bool m_isPlayed = false;  ///< see hideByHand()
    QCheckBox* m_byHand;
    QLabel* m_count;
    MessageList* m_list;
    QVBoxLayout* m_column;
    QTimer m_soon;
};

}  // namespace qs::app
