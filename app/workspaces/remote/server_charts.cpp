#include "app/workspaces/remote/server_charts.h"

#include <QGridLayout>
#include <algorithm>

#include "app/ui/style/event_watcher.h"
#include "app/views/history/charts/axis_scale.h"
#include "app/views/history/charts/plot_view.h"
#include "app/views/history/charts/time_chart.h"

namespace qs::workspaces {

using namespace Qt::StringLiterals;

ServerCharts::ServerCharts(const QStringList& names, QWidget* parent)
    : QWidget(parent), m_names(names), m_samples(static_cast<std::size_t>(names.size())) {
    m_elapsed.start();
    m_window.showWholeRun();
    auto* grid = new QGridLayout(this);
    grid->setSpacing(12);
    for (int i = 0; i < MetricCount; ++i) {
        auto* chart = new views::TimeChart(chartDescriptors()[static_cast<std::size_t>(i)], this);
        chart->plot().control(m_window, [this] { return views::fromSeconds(m_now); });
        connect(&chart->plot(), &views::PlotView::windowMoved, this, &ServerCharts::draw);
        grid->addWidget(chart, i / 2, i % 2);
        m_charts[static_cast<std::size_t>(i)] = chart;
    }
    ui::onEvent(this, QEvent::Show, [this] { draw(); });
}

std::array<views::ChartDescriptor, ServerCharts::MetricCount> ServerCharts::chartDescriptors() {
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

void ServerCharts::addSample(int server, const std::optional<client::ServerReport>& report) {
    addSample(server, report, static_cast<double>(m_elapsed.elapsed()) / 1000);
}

void ServerCharts::addSample(int server, const std::optional<client::ServerReport>& report, double second) {
    std::vector<Sample>& series = m_samples[static_cast<std::size_t>(server)];
    Sample now{second, report, {}};
    if (report && !series.empty() && series.back().report)
        now.latencyMs = client::meanLatencyMsBetween(*series.back().report, *report);
    series.push_back(now);
    std::erase_if(series, [second](const Sample& sample) { return sample.elapsedSeconds < second - RetentionSeconds; });
    m_now = second;
    if (isVisible()) draw();
}

std::optional<double> ServerCharts::valueOf(const Sample& sample, Metric metric) {
    if (metric == Latency || !sample.report) return sample.latencyMs;
    if (metric == Connections) return sample.report->connectionCount;
    if (metric == Outstanding) return sample.report->outstandingRequests;
    return static_cast<double>(sample.report->znodeCount);
}

views::ChartContent ServerCharts::contentOf(Metric metric) const {
    views::ChartContent out;
    for (std::size_t server = 0; server < m_samples.size(); ++server) {
        const QString& name = m_names[static_cast<qsizetype>(server)];
        const int number = static_cast<int>(server) + 1;
        views::Curve curve{name, QString::number(number), {views::CurveStyle::Kind::Node, number}, {}};
        bool isGap = false;
        for (const Sample& sample : m_samples[server]) {
            const std::optional<double> value = valueOf(sample, metric);
            if (value && isGap && !curve.points.isEmpty()) {
                curve.continuesInNextCurve = true;
                out.curves.append(curve);
                curve.continuesInNextCurve = false;
                curve.points.clear();
            }
            isGap = !value;
            if (!value) continue;
            curve.points.append({sample.elapsedSeconds, *value});
            if (*value > 0) out.isEmpty = false;
        }
        out.curves.append(curve);
    }
    return out;
}

// --- Drawing -------------------------------------------------------------------------------------------------------

void ServerCharts::draw() {
    views::TimeSpan span = m_window.span(views::fromSeconds(m_now));
    span.from = std::max(span.from, views::fromSeconds(m_now - RetentionSeconds));
    for (int i = 0; i < MetricCount; ++i)
        m_charts[static_cast<std::size_t>(i)]->setContent(contentOf(static_cast<Metric>(i)), {}, span);
    for (std::size_t i = 0; i < m_charts.size(); i += 2) {
        const int maxHeight = std::max(m_charts[i]->headingHeight(), m_charts[i + 1]->headingHeight());
        m_charts[i]->reserveHeadingHeight(maxHeight);
        m_charts[i + 1]->reserveHeadingHeight(maxHeight);
    }
}

}  // namespace qs::workspaces

#include "moc_server_charts.cpp"
