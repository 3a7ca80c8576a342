// The Charts panel shows up to three charts with a shared time range. The charts are redrawn at most four times per
// second as trace records arrive. Clicking a chart moves all views to the clicked time.
#pragma once

#include <QWidget>
#include <map>
#include <optional>

#include "app/model/history/trace_index.h"
#include "app/model/store/view_state.h"
#include "app/ui/widgets/single_shot_timer.h"
#include "app/views/history/charts/chart_content.h"

class QBoxLayout;

namespace qs::views {

class ChartsBar;
class TimeChart;

class ChartsPanel : public QWidget {
    Q_OBJECT
public:
    static constexpr int MaxVisibleCharts = 3;

    ChartsPanel(const model::TraceIndex& index, model::ViewState& state, QWidget* parent = nullptr);

    void refreshNow();

    /// Returns the visible charts in display order.
    QList<ChartKind> selectedCharts() const;
    TimeSpan visibleSpan() const;
    /// Saves the charts as an image and reports the result through statusMessage().
    void savePng(const QString& file);

signals:
    void statusMessage(const QString& line);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void connectBar();
    void setChartSelected(ChartKind kind, bool on);
    void showSelectedCharts();
    TimeChart* chartOf(ChartKind kind);
    void setMode(TimeWindow::Mode mode);
    void setFrozen(bool frozen);
    void windowMoved();
    void seekTo(double second);
    void scheduleRefresh();
    void alignHeadings();
    /// Returns the latest time that the charts show.
    VirtualTime latestTime() const { return m_frozenAt.value_or(m_index.liveState().now()); }

    const model::TraceIndex& m_index;
    model::ViewState& m_state;
    ChartsBar* m_bar;
    QWidget* m_area;
    QBoxLayout* m_row;
    std::map<ChartKind, TimeChart*> m_charts;  ///< All charts created so far, visible or not.
    QList<ChartKind> m_selectedCharts;         ///< The visible charts, in order of selection.
    TimeWindow m_window;
    std::optional<VirtualTime> m_frozenAt;
    ui::SingleShotTimer m_timer{this, &ChartsPanel::refreshNow};
};

}  // namespace qs::views
