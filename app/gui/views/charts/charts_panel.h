// The Charts panel shows up to three charts with a shared time range. The charts are redrawn at most four times per
// second as trace records arrive, and only while the panel is visible. Clicking a chart moves all views to that time.
#pragma once

#include <QWidget>

#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/gui/views/charts/activity_charts.h"
#include "app/model/run/live_status.h"
#include "app/model/store/view_state.h"

class QBoxLayout;
class QComboBox;

namespace qs::views {

class TimeChart;

class ChartsPanel : public QWidget {
    Q_OBJECT
public:
    static constexpr int MaxVisibleCharts = 3;

    ChartsPanel(const model::TraceIndex& index, model::ViewState& state, model::LiveStatus& live);

    void refreshNow();
    /// Saves the charts as an image, and reports the result in a notice.
    void savePng(const QString& file);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void restoreSelection();
    void toggleChart(ChartKind kind);
    QWidget* makeMenuButton();
    QWidget* makeEmptyState();
    void setUpRangeBox();
    void scheduleRefresh();
    /// Returns whether Keep writing is available, and would fill the time range.
    bool shouldOfferWriting() const;
    void seekTo(VirtualTime time);

    const model::TraceIndex& m_index;
    model::ViewState& m_state;
    model::LiveStatus& m_live;
    const QList<ChartKind> m_available = ActivityCharts::kindsOf(m_index.settings().protocol);
    QList<ChartKind> m_selected;  ///< In the order of selection.
    TimeWindow m_window;
    std::optional<VirtualTime> m_frozenAt;

    QComboBox* m_range;
    QWidget* m_emptyState;  ///< Replaces the empty charts while there are few writes.
    QWidget* m_area;
    QBoxLayout* m_row;
    std::array<TimeChart*, MaxVisibleCharts> m_charts{};
    ui::SingleShotTimer m_timer{this, &ChartsPanel::refreshNow};
};

}  // namespace qs::views
