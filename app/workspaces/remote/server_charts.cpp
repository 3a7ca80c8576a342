#include "app/workspaces/remote/server_charts.h"

#include <QEvent>
#include <QGridLayout>
#include <algorithm>
#include <cmath>

#include "app/views/history/charts/plot_view.h"
#include "app/views/history/charts/time_chart.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

VirtualTime instant(double seconds) {
    return VirtualTime{std::llround(seconds * 1e6)};
}

}  // namespace

ServerCharts::ServerCharts(const QStringList& names, QWidget* parent)
    : QWidget(parent), m_names(names), m_samples(static_cast<std::size_t>(names.size())) {
    m_since.start();
    m_window.showWholeRun();
    auto* grid = new QGridLayout(this);
    grid->setSpacing(12);
    for (int i = 0; i < MeasureCount; ++i) {
        auto* chart = new TimeChart(topics()[static_cast<std::size_t>(i)], this);
        connectPlot(*chart);
        grid->addWidget(chart, i / 2, i % 2);
        m_charts[static_cast<std::size_t>(i)] = chart;
    }
}

std::array<ChartTopic, ServerCharts::MeasureCount> ServerCharts::topics() {
    const QString empty = tr("Each server is polled every five seconds.");
    const QString latency =
        tr("Mean server-side request latency between two polls. The curve has a gap where the server handled too few "
           "requests.");
    const QString connections = tr("Number of clients connected to each server.");
    const QString waiting = tr("Requests that a server has received but not yet responded to.");
    return {{{u"serverLatency"_s, tr("Latency"), tr("ms"), latency, empty},
             {u"serverConnections"_s, tr("Connections"), {}, connections, empty, true},
             {u"serverWaiting"_s, tr("Outstanding requests"), {}, waiting, tr("No outstanding requests."), true},
             {u"serverZnodes"_s, tr("Znodes"), {}, tr("Number of znodes on each server."), empty, true}}};
}

void ServerCharts::add(int server, const std::optional<ServerReport>& report) {
    add(server, report, static_cast<double>(m_since.elapsed()) / 1000);
}

void ServerCharts::add(int server, const std::optional<ServerReport>& report, double second) {
    std::vector<Sample>& its = m_samples[static_cast<std::size_t>(server)];
    Sample now{second, report, {}};
    if (report && !its.empty() && its.back().report) now.latencyMs = latencyBetween(*its.back().report, *report);
    its.push_back(now);
    std::erase_if(its, [second](const Sample& sample) { return sample.second < second - RetentionSeconds; });
    m_now = second;
    if (isVisible()) draw();
}

std::optional<double> ServerCharts::valueOf(const Sample& sample, Measure measure) {
    if (measure == Latency || !sample.report) return sample.latencyMs;
    if (measure == Connections) return sample.report->connections;
    if (measure == Waiting) return sample.report->outstanding;
    return static_cast<double>(sample.report->znodes);
}

ChartContent ServerCharts::contentOf(Measure measure) const {
    ChartContent out;
    for (std::size_t server = 0; server < m_samples.size(); ++server) {
        const QString& name = m_names[static_cast<qsizetype>(server)];
        const int number = static_cast<int>(server) + 1;
        Curve curve{name, QString::number(number), {CurveLook::Of::Node, number}, {}};
        bool isGap = false;
        for (const Sample& sample : m_samples[server]) {
            const std::optional<double> value = valueOf(sample, measure);
            if (value && isGap && !curve.points.isEmpty()) {
                curve.goesOn = true;
                out.curves.append(curve);
                curve.goesOn = false;
                curve.points.clear();
            }
            isGap = !value;
            if (!value) continue;
            curve.points.append({sample.second, *value});
            if (*value > 0) out.empty = false;
        }
        out.curves.append(curve);
    }
    return out;
}

// --- Drawing -------------------------------------------------------------------------------------------------------

void ServerCharts::connectPlot(TimeChart& chart) {
    const PlotView& plot = chart.plot();
    connect(&plot, &PlotView::selected, this, [this](double from, double to) {
        m_window.select(instant(from), instant(to), instant(m_now));
        draw();
    });
    connect(&plot, &PlotView::zoomed, this, [this](double factor, double about) {
        m_window.zoom(factor, instant(about), instant(m_now));
        draw();
    });
    connect(&plot, &PlotView::panned, this, [this](double fraction) {
        m_window.pan(fraction, instant(m_now));
        draw();
    });
    connect(&plot, &PlotView::resetRequested, this, [this] {
        m_window.reset();
        draw();
    });
}

void ServerCharts::draw() {
    TimeSpan span = m_window.span(instant(m_now));
    span.from = std::max(span.from, instant(m_now - RetentionSeconds));
    for (int i = 0; i < MeasureCount; ++i)
        m_charts[static_cast<std::size_t>(i)]->setContent(contentOf(static_cast<Measure>(i)), {}, span);
    for (std::size_t i = 0; i < m_charts.size(); i += 2) {
        const int room = std::max(m_charts[i]->headingHeight(), m_charts[i + 1]->headingHeight());
        m_charts[i]->setHeadingRoom(room);
        m_charts[i + 1]->setHeadingRoom(room);
    }
}

void ServerCharts::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    for (TimeChart* chart : m_charts)
        chart->setTheme(themeOf(palette()));
    draw();
}

void ServerCharts::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() != QEvent::PaletteChange) return;
    for (TimeChart* chart : m_charts)
        if (chart) chart->setTheme(themeOf(palette()));
}

}  // namespace qs::app

#include "moc_server_charts.cpp"
