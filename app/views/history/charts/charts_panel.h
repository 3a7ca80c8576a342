// The charts panel: up to three charts over the same span of the run. New records redraw them at most four times a
// second. A click in a chart shows that moment in all views.
#pragma once

#include <QTimer>
#include <QWidget>
#include <map>
#include <optional>

#include "app/model/history/trace_index.h"
#include "app/model/store/view_state.h"
#include "app/ui/style/theme.h"
#include "app/views/history/charts/chart_content.h"

class QBoxLayout;

namespace qs::app {

class ChartsBar;
class TimeChart;

class ChartsPanel : public QWidget {
    Q_OBJECT
public:
    static constexpr int MaxVisibleCharts = 3;

    ChartsPanel(const TraceIndex& index, ViewState& state, QWidget* parent = nullptr);

    void setTheme(const Theme& theme);
    void refreshNow();

    /// The shown charts, in the order in which they are arranged.
    QList<ChartKind> selectedCharts() const;
    TimeSpan span() const;
    /// Saves a picture of the charts; reports the result with statusMessage().
    void savePng(const QString& file);
    /// Saves the activity of the whole run (chart_csv.h); reports the result with statusMessage().
    void saveCsv(const QString& file);

signals:
    void statusMessage(const QString& line);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;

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
    void askForFile(const QString& title, const QString& filter, const QString& suggestedName,
                    void (ChartsPanel::*save)(const QString&));
    /// The newest moment that the charts show.
    VirtualTime latestTime() const { return m_frozenAt.value_or(m_index.live().now()); }

    const TraceIndex& m_index;
    ViewState& m_state;
    Theme m_theme = lightTheme();
    ChartsBar* m_bar;
    QWidget* m_area;
    QBoxLayout* m_row;
    std::map<ChartKind, TimeChart*> m_charts;  ///< every chart that was chosen so far, shown or hidden
    QList<ChartKind> m_selectedCharts;         ///< the shown charts, in the order in which they were chosen
    TimeWindow m_window;
    std::optional<VirtualTime> m_frozenAt;
    QTimer m_timer;
};

}  // namespace qs::app
