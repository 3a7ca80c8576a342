// The pending messages of a Paxos ensemble. All messages in flight share one list, because any of them may arrive next.
// A footer widget, such as a challenge's controls, can be added below the list. A short panel with a footer uses
// compact rows.
#pragma once

#include "app/views/messages/inbox_panel.h"
#include "app/views/messages/paxos_message_list.h"

class QLabel;

namespace qs::views {

class PaxosInboxPanel : public InboxPanel {
    Q_OBJECT
public:
    explicit PaxosInboxPanel(const model::ViewContext& context, QWidget* parent = nullptr);

    void addFooter(QWidget* footer);
    /// Shows or hides the message list. The footer expands to fill the space of a hidden list.
    void setMessagesVisible(bool on);
    /// Hides the manual delivery switch. Used during automatic playback, when no message waits for the user.
    void hideManualDeliverySwitch();

protected:
    void refreshControls() override;
    void resizeEvent(QResizeEvent* event) override;

private:
    const model::LiveStatus& m_live;
    bool m_hasFooter = false;
    bool m_isAutoPlay = false;  ///< True during automatic playback, when the manual delivery switch is hidden.
    QLabel* m_count;
    PaxosMessageList* m_list;
};

}  // namespace qs::views
