// A page of the Events panel that lists the pending messages and timers of any protocol. Its buttons deliver, hold,
// release, drop or duplicate the current item. It also has the manual delivery switch.
#pragma once

#include <QWidget>
#include <array>

#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/gui/views/messages/inbox_actions.h"
#include "app/gui/views/messages/inbox_model.h"
#include "app/model/run/live_status.h"

class QCheckBox;
class QLabel;
class QPushButton;
class QTreeView;

namespace qs::views {

class InboxPanel : public QWidget {
    Q_OBJECT
public:
    InboxPanel(const model::TraceIndex& index, model::ViewState& view, model::CommandSink& sink,
               model::LiveStatus& live, QWidget* parent = nullptr);

    void refreshNow();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    enum Action : std::size_t { Deliver, Hold, Release, Drop, Duplicate, ActionCount };

    void setUpList();
    QLayout* createButtons();
    void followSelectedRecord();
    void onCurrentChanged(const QModelIndex& index);
    void refreshControls();
    void setButtonAction(std::size_t action, const InboxAction& inboxAction);
    void submit(std::size_t action);
    void openMenu(QPoint position);

    const model::TraceIndex& m_index;
    model::ViewState& m_view;
    model::CommandSink& m_sink;
    const model::LiveStatus& m_live;
    InboxModel* m_model;
    QCheckBox* m_manualDelivery;
    QCheckBox* m_outOfModel;
    QLabel* m_hint;
    QTreeView* m_list;
    std::array<QPushButton*, ActionCount> m_buttons{};
    std::array<InboxAction, ActionCount> m_buttonActions;  ///< What each button does with the current item.
    std::uint64_t m_followedRecord = 0;                    ///< The selected record that the list has last followed.
    ui::SingleShotTimer m_refreshTimer{this, &InboxPanel::refreshNow};
};

}  // namespace qs::views
