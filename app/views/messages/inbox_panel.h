// A page of the Events panel that lists pending messages and timers, and lets the user schedule them manually. This
// class keeps the model up to date and owns the manual delivery switch. NodeInboxPanel and PaxosInboxPanel add the
// protocol-specific view.
#pragma once

#include <QWidget>

#include "app/model/run/live_status.h"
#include "app/ui/widgets/single_shot_timer.h"
#include "app/views/messages/inbox_model.h"

class QCheckBox;
class QVBoxLayout;

namespace qs::views {

class InboxPanel : public QWidget {
    Q_OBJECT
public:
    void refreshNow();

protected:
    InboxPanel(const model::TraceIndex& index, const model::ViewState& view, model::LiveStatus& live,
               InboxModel::Grouping grouping, QWidget* parent);

    /// Called after the model or the playback state has changed.
    virtual void refreshControls() = 0;

    InboxModel m_model;
    QCheckBox* const m_manualDelivery;
    QVBoxLayout* const m_column;

private:
    ui::SingleShotTimer m_refreshTimer{this, &InboxPanel::refreshNow};
};

}  // namespace qs::views
