// A filterable table of events, newest last. The list scrolls to new events until the user selects an event
// or scrolls up. Pressing Enter or double-clicking moves the time cursor to the event. The tooltip shows a detail that
// does not fit.
#pragma once

#include <QWidget>

#include "app/gui/ui/widgets/searchable.h"
#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/model/run/event_log_model.h"
#include "app/model/store/view_state.h"

class QCheckBox;
class QLabel;
class QLineEdit;
class QTableView;

namespace qs::views {

class EventList : public QWidget, public ui::Searchable {
    Q_OBJECT
public:
    /// `model` must present the records in `records`.
    EventList(const model::RecordStore& records, model::EventLogModel& model, model::ViewState& state,
              QWidget* parent = nullptr);

    /// Selects the record's row and scrolls to it. If the filter hides the record, clears the filter first.
    void showRecord(quint64 seq);
    void focusSearchField() override;

private:
    void fitTable();
    void applyFilter();
    void syncSelection();
    void followLatest();
    void updatePlaceholder();

    const model::RecordStore& m_records;
    model::EventLogModel& m_model;
    model::ViewState& m_state;
    QLineEdit* m_filter;
    QCheckBox* m_showAll;
    QTableView* m_view;
    QLabel* m_empty;
    bool m_followsLatest = true;
    ui::SingleShotTimer m_filterTimer{this, &EventList::applyFilter};
};

}  // namespace qs::views
