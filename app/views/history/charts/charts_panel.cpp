#include "app/views/history/charts/charts_panel.h"

#include <QPixmap>
#include <QSettings>
#include <algorithm>

#include "app/common/save_file.h"
#include "app/model/store/text.h"
#include "app/ui/style/event_watcher.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/file_dialog.h"
#include "app/views/history/charts/axis_scale.h"
#include "app/views/history/charts/charts_bar.h"
#include "app/views/history/charts/plot_view.h"
#include "app/views/history/charts/time_chart.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr int RefreshMs = 250;
/// Minimum chart width, in line heights.
constexpr int ChartWidth = 18;
const QString SelectedChartsKey = u"charts/chosen"_s;
const QString WholeRunKey = u"charts/wholeRun"_s;

QList<ChartKind> savedSelection(const QList<ChartKind>& available) {
    if (available.size() <= ChartsPanel::MaxVisibleCharts) return available;

    QList<ChartKind> out;
    for (const QString& id : QSettings().value(SelectedChartsKey).toStringList()) {
        for (const ChartKind kind : available) {
            if (ChartText::descriptor(kind).id == id && !out.contains(kind) &&
                out.size() < ChartsPanel::MaxVisibleCharts)
                out.append(kind);
        }
    }
    if (out.isEmpty()) out = {ChartKind::Throughput, ChartKind::Latency, ChartKind::Availability};
    return out;
}

}  // namespace

ChartsPanel::ChartsPanel(const model::TraceIndex& index, model::ViewState& state, QWidget* parent)
    : QWidget(parent),
      m_index(index),
      m_state(state),
      m_bar(new ChartsBar(chartKindsOf(index.settings().protocol), this)),
      m_area(new QWidget(this)),
      m_row(new QBoxLayout(QBoxLayout::LeftToRight, m_area)),
      m_selectedCharts(savedSelection(chartKindsOf(index.settings().protocol))) {
    ui::vbox(this, {16, 0, 16, 16}, {m_bar, {m_area, 1}})->setSpacing(8);
    m_row->setContentsMargins(0, 0, 0, 0);
    m_row->setSpacing(12);
    connect(&m_index, &model::TraceIndex::updated, this, &ChartsPanel::scheduleRefresh);
    connect(&m_index, &model::TraceIndex::cursorChanged, this, &ChartsPanel::scheduleRefresh);
    connectBar();
    if (QSettings().value(WholeRunKey).toBool()) m_window.showWholeRun();
    m_bar->setMode(m_window.mode());
    showSelectedCharts();
    // Defer the refresh, because the charts receive the new palette after the panel does.
    ui::onEvent(this, QEvent::PaletteChange, [this] { m_timer.start(0); });
    ui::onEvent(this, QEvent::Show, [this] { refreshNow(); });
}

void ChartsPanel::connectBar() {
    connect(m_bar, &ChartsBar::chartToggled, this, &ChartsPanel::setChartSelected);
    connect(m_bar, &ChartsBar::modeSelected, this, &ChartsPanel::setMode);
    connect(m_bar, &ChartsBar::freezeToggled, this, &ChartsPanel::setFrozen);
    connect(m_bar, &ChartsBar::zoomRequested, this, [this](double factor) {
        const TimeSpan shown = visibleSpan();
        m_window.zoom(factor, VirtualTime{(shown.from.us + shown.to.us) / 2}, latestTime());
        windowMoved();
    });
    connect(m_bar, &ChartsBar::zoomResetRequested, this, [this] {
        m_window.resetZoom();
        windowMoved();
    });
    connect(m_bar, &ChartsBar::exportPngRequested, this, [this] {
        ui::chooseFile(this,
                       {ui::FileRequest::Save, tr("Save charts as image"), tr("PNG images (*.png)"), u"charts.png"_s},
                       std::bind_front(&ChartsPanel::savePng, this));
    });
}

// --- Chart selection ---

QList<ChartKind> ChartsPanel::selectedCharts() const {
    QList<ChartKind> out;
    for (const ChartKind kind : ChartKinds) {
        if (m_selectedCharts.contains(kind)) out.append(kind);
    }
    return out;
}

/// Shows or hides a chart and saves the selection. Selecting a fourth chart replaces the oldest one. The last visible
/// chart cannot be hidden.
void ChartsPanel::setChartSelected(ChartKind kind, bool on) {
    if (on && !m_selectedCharts.contains(kind)) {
        m_selectedCharts.append(kind);
        if (m_selectedCharts.size() > MaxVisibleCharts) m_selectedCharts.removeFirst();
    } else if (!on && m_selectedCharts.size() > 1) {
        m_selectedCharts.removeOne(kind);
    }
    QStringList ids;
    for (const ChartKind each : m_selectedCharts)
        ids << ChartText::descriptor(each).id;
    QSettings().setValue(SelectedChartsKey, ids);
    showSelectedCharts();
}

TimeChart* ChartsPanel::chartOf(ChartKind kind) {
    TimeChart*& chart = m_charts[kind];
    if (chart) return chart;
    chart = new TimeChart(kind, m_area);
    PlotView& plot = chart->plot();
    connect(&plot, &PlotView::timeClicked, this, &ChartsPanel::seekTo);
    plot.control(m_window, [this] { return latestTime(); });
    connect(&plot, &PlotView::windowMoved, this, &ChartsPanel::windowMoved);
    return chart;
}

void ChartsPanel::showSelectedCharts() {
    for (const auto& [kind, chart] : m_charts) {
        if (m_selectedCharts.contains(kind)) continue;
        m_row->removeWidget(chart);
        chart->hide();
    }
    for (const ChartKind kind : selectedCharts()) {
        TimeChart* chart = chartOf(kind);
        m_row->removeWidget(chart);
        m_row->addWidget(chart, 1);
        chart->show();
    }
    m_bar->setSelectedCharts(m_selectedCharts);
    refreshNow();
}

// --- Time range ---

TimeSpan ChartsPanel::visibleSpan() const {
    return m_window.span(latestTime());
}

void ChartsPanel::setMode(TimeWindow::Mode mode) {
    if (mode == TimeWindow::Mode::Zoomed) return;
    m_window.follow(mode);
    QSettings().setValue(WholeRunKey, mode == TimeWindow::Mode::WholeRun);
    windowMoved();
}

void ChartsPanel::setFrozen(bool frozen) {
    m_frozenAt.reset();
    if (frozen) m_frozenAt = m_index.liveState().now();
    windowMoved();
}

void ChartsPanel::windowMoved() {
    m_bar->setMode(m_window.mode());
    refreshNow();
}

void ChartsPanel::seekTo(double second) {
    const VirtualTime at = fromSeconds(second);
    if (at >= m_index.liveState().now()) {
        m_state.setCursor({});
    } else {
        m_state.setCursor(Cursor{at});
    }
}

// --- Drawing -------------------------------------------------------------------------------------------------------

void ChartsPanel::scheduleRefresh() {
    if (isVisible()) m_timer.startIfIdle(RefreshMs);
}

void ChartsPanel::refreshNow() {
    const TimeSpan shown = visibleSpan();
    const QList<FaultBand> faults = faultBandsIn(m_index, shown, latestTime());
    std::optional<double> cursorTime;
    if (!m_index.isLive()) cursorTime = inSeconds(m_index.now());
    for (const ChartKind kind : m_selectedCharts) {
        TimeChart* chart = chartOf(kind);
        chart->setContent(chartContentOf(kind, m_index, shown, latestTime()), faults, shown);
        chart->plot().setCursorTime(cursorTime);
    }
    alignHeadings();
}

void ChartsPanel::alignHeadings() {
    int highest = 0;
    if (m_row->direction() == QBoxLayout::LeftToRight) {
        for (const ChartKind kind : m_selectedCharts)
            highest = std::max(highest, chartOf(kind)->headingHeight());
    }
    for (const ChartKind kind : m_selectedCharts)
        chartOf(kind)->reserveHeadingHeight(highest);
}

/// Arranges the charts side by side, or stacks them if the panel is too narrow or is taller than it is wide.
void ChartsPanel::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    const int wanted = static_cast<int>(m_selectedCharts.size()) * fontMetrics().height() * ChartWidth;
    const bool below = height() > width() || width() < wanted;
    m_row->setDirection(below ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    scheduleRefresh();
}

// --- Saving --------------------------------------------------------------------------------------------------------

void ChartsPanel::savePng(const QString& file) {
    const Result<void> saved = saveFile(file, [this](QIODevice& out) { m_area->grab().save(&out, "PNG"); });
    emit statusMessage(saved.ok() ? tr("Saved the charts to %1").arg(file)
                                  : tr("Could not save %1").arg(model::translated(saved.error())));
}

}  // namespace qs::views

#include "moc_charts_panel.cpp"
