#include "app/gui/views/charts/charts_panel.h"

#include <QComboBox>
#include <QMenu>
#include <QSettings>
#include <QToolButton>

#include "app/common/save_file.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/file_dialog.h"
#include "app/gui/ui/widgets/page_button.h"
#include "app/gui/views/charts/time_chart.h"
#include "app/model/index/activity_history.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr int RefreshMs = 250;
/// Minimum chart width, in line heights.
constexpr int ChartWidth = 18;
const QString SelectedChartsKey = u"charts/chosen"_s;
const QString WholeRunKey = u"charts/wholeRun"_s;

}  // namespace

ChartsPanel::ChartsPanel(const model::TraceIndex& index, model::ViewState& state, model::LiveStatus& live)
    : m_index(index),
      m_state(state),
      m_live(live),
      m_range(ui::named(new QComboBox, u"chartsMode"_s)),
      m_emptyState(makeEmptyState()),
      m_area(new QWidget),
      m_row(ui::vbox(m_area, ui::NoMargins, {})) {
    QToolButton* freeze = ui::makeToolButton(u"chartsPause"_s, tr("Freeze"),
                                             tr("Stop updating the charts while the run continues"), this);
    freeze->setCheckable(true);
    connect(freeze, &QToolButton::toggled, this, [this](bool isFrozen) {
        m_frozenAt.reset();
        if (isFrozen) m_frozenAt = m_index.liveState().now();
        refreshNow();
    });

    QLayout* bar = ui::hbox({makeMenuButton(), ui::Stretch{}, m_range, freeze});
    ui::vbox(this, {16, 8, 16, 8}, {bar, m_emptyState, {m_area, 1}})->setSpacing(8);
    m_row->setSpacing(8);

    for (TimeChart*& chart : m_charts) {
        chart = new TimeChart;
        chart->control(m_window);
        connect(chart, &TimeChart::timeClicked, this, &ChartsPanel::seekTo);
        connect(chart, &TimeChart::windowMoved, this, &ChartsPanel::refreshNow);
        m_row->addWidget(chart, 1);
    }

    restoreSelection();
    setUpRangeBox();
    connect(&index, &model::TraceIndex::updated, this, &ChartsPanel::scheduleRefresh);
    connect(&index, &model::TraceIndex::cursorChanged, this, &ChartsPanel::scheduleRefresh);
    connect(&live, &model::LiveStatus::refreshRequested, this, &ChartsPanel::refreshNow);
    ui::onEvent(this, QEvent::Show, [this] { refreshNow(); });
    refreshNow();
}

// --- Controls --------------------------------------------------------------------------------------------------------

void ChartsPanel::restoreSelection() {
    m_selected = m_available;
    if (m_available.size() <= MaxVisibleCharts) return;

    const QStringList ids = QSettings().value(SelectedChartsKey).toStringList().mid(0, MaxVisibleCharts);
    m_selected.removeIf([&ids](ChartKind kind) { return !ids.contains(ActivityCharts::describe(kind).id); });
    if (m_selected.isEmpty()) m_selected = {ChartKind::Throughput, ChartKind::Latency, ChartKind::Availability};
}

/// Shows or hides a chart and saves the selection. Selecting a fourth chart replaces the oldest one. The last chart
/// cannot be hidden.
void ChartsPanel::toggleChart(ChartKind kind) {
    if (!m_selected.contains(kind)) {
        m_selected.append(kind);
        if (m_selected.size() > MaxVisibleCharts) m_selected.removeFirst();
    } else if (m_selected.size() > 1) {
        m_selected.removeOne(kind);
    }

    const auto idOf = [](ChartKind each) { return ActivityCharts::describe(each).id; };
    QSettings().setValue(SelectedChartsKey, toStringList(m_selected, idOf));
    refreshNow();
}

QWidget* ChartsPanel::makeMenuButton() {
    QToolButton* button = ui::makeToolButton(u"chartsChooser"_s, tr("Charts"), {}, this);
    QMenu* menu = ui::addMenuTo(*button);
    for (const ChartKind kind : m_available) {
        const ChartContent chart = ActivityCharts::describe(kind);
        QAction* action = ui::addCheckableAction(*menu, chart.title, false, [this, kind] { toggleChart(kind); });
        ui::named(action, u"show_"_s + chart.id)->setToolTip(chart.description);
        connect(menu, &QMenu::aboutToShow, this,
                [this, action, kind] { action->setChecked(m_selected.contains(kind)); });
    }

    menu->addSeparator();
    menu->addAction(tr("Save as &PNG..."), this, [this] {
        const ui::FileRequest request{ui::FileRequest::Save, tr("Save charts as image"), tr("PNG images (*.png)"),
                                      u"charts.png"_s};
        ui::chooseFile(this, request, std::bind_front(&ChartsPanel::savePng, this));
    });

    return button;
}

void ChartsPanel::setUpRangeBox() {
    m_range->addItems({tr("Last minute"), tr("Whole run")});  // In the order of TimeWindow::Mode.
    m_range->setPlaceholderText(tr("Zoomed"));
    m_range->setAccessibleName(tr("Time range"));
    m_range->setToolTip(tr("The range of virtual time to show. To zoom in, drag or scroll in a chart, or press +."));

    if (QSettings().value(WholeRunKey).toBool()) m_window.follow(TimeWindow::Mode::WholeRun);
    connect(m_range, &QComboBox::activated, this, [this](int index) {
        m_window.follow(static_cast<TimeWindow::Mode>(index));
        QSettings().setValue(WholeRunKey, m_window.mode() == TimeWindow::Mode::WholeRun);
        refreshNow();
    });
}

QWidget* ChartsPanel::makeEmptyState() {
    auto* button = ui::named(new ui::PageButton(tr("Keep writing")), u"chartsKeepWriting"_s);
    button->setCompact(true);
    connect(button, &QPushButton::clicked, this, [this] {
        if (m_state.cursor()) m_state.setCursor({});  // Nothing is written while the view shows history.
        emit m_live.keepWritingRequested();
        refreshNow();
    });

    auto* row = new QWidget;
    ui::Label* text = ui::muted(ui::wrappingLabel(tr("The charts need a steady stream of writes."), row));
    ui::hbox(row, ui::NoMargins, {{text, 1}, button});
    return row;
}

void ChartsPanel::seekTo(VirtualTime time) {
    if (time >= m_index.liveState().now()) return m_state.setCursor({});
    m_state.setCursor(Cursor{time});
}

void ChartsPanel::savePng(const QString& file) {
    const Result<void> saved = saveFile(file, [this](QIODevice& out) { m_area->grab().save(&out, "PNG"); });
    if (!saved.ok()) return emit m_live.noticePosted(tr("Could not save %1").arg(translated(saved.error())));
    emit m_live.noticePosted(tr("Saved the charts to %1").arg(file));
}

// --- Drawing ---------------------------------------------------------------------------------------------------------

void ChartsPanel::scheduleRefresh() {
    if (isVisible()) m_timer.startIfIdle(RefreshMs);
}

bool ChartsPanel::shouldOfferWriting() const {
    const bool canWrite =
        m_index.traits().hasZnodes && !m_live.capabilities().isReadOnly && m_live.failureReason().isEmpty();
    const bool followsRun = !m_window.isZoomed() && !m_frozenAt;

    // A few writes, such as those that create the example znodes, do not fill a chart.
    qsizetype pointCount = 0;
    for (const QList<QPointF>& stretch : m_index.activity().writeLatency().quantiles.front().stretches(m_window.span()))
        pointCount += stretch.size();
    return canWrite && followsRun && pointCount < ChartContent::MinLinePoints && !m_state.keepsWriting();
}

void ChartsPanel::refreshNow() {
    const VirtualTime now = m_frozenAt.value_or(m_index.liveState().now());
    std::optional<VirtualTime> cursor;
    if (!m_index.isLive()) cursor = m_index.now();

    m_window.setTimes(now, cursor);
    m_range->setCurrentIndex(m_window.isZoomed() ? -1 : static_cast<int>(m_window.mode()));

    const bool offersWriting = shouldOfferWriting();
    m_emptyState->setVisible(offersWriting);

    std::size_t shownCount = 0;
    for (const ChartKind kind : m_available) {
        if (!m_selected.contains(kind)) continue;

        const ChartContent content = ActivityCharts::contentOf(kind, m_index, m_window.span(), now);
        if (!offersWriting || !content.isEmpty()) m_charts[shownCount++]->setContent(content);
    }

    for (std::size_t i = 0; i < m_charts.size(); ++i)
        m_charts[i]->setVisible(i < shownCount);
}

/// Arranges the charts side by side, or stacks them if the panel is too narrow or is taller than it is wide.
void ChartsPanel::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);

    const int wanted = static_cast<int>(m_selected.size()) * fontMetrics().height() * ChartWidth;
    const bool isStacked = height() > width() || width() < wanted;
    m_row->setDirection(isStacked ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
}

}  // namespace qs::views

#include "moc_charts_panel.cpp"
