// List of the events in words, newest last, with a filter. It scrolls with new events until the user selects one or
// looks at an older one. Enter or a double click shows the moment of an event. A row in view is as high as its text
// needs.
#pragma once

#include <QSet>
#include <QTimer>
#include <QWidget>

#include "app/model/run/event_log_model.h"
#include "app/model/store/view_state.h"
#include "app/ui/widgets/searchable.h"

class QCheckBox;
class QLabel;
class QLineEdit;
class QTableView;

namespace qs::app {

class EventList : public QWidget, public Searchable {
    Q_OBJECT
public:
    /// `model` lists records of the store `records`.
    EventList(const RecordStore& records, EventLogModel& model, ViewState& state, QWidget* parent = nullptr);

    /// Selects the row of the record and scrolls to it. If the filter hides the record, all events are shown first.
    void showRecord(quint64 seq);
    void find() override;

protected:
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    void fitTable();
    void fitRows();
    void applyFilter();
    void syncSelection();
    void followLatest();
    void updatePlaceholder();

    const RecordStore& m_records;
    EventLogModel& m_model;
    ViewState& m_state;
    QLineEdit* m_filter;
    QCheckBox* m_all;
    QTableView* m_view;
    QLabel* m_empty;
    QSet<int> m_fitted;  ///< rows whose height was set for the present width
    QTimer m_fit;        ///< calls fitRows() once for many changes
    bool m_follow = true;
};

}  // namespace qs::app
