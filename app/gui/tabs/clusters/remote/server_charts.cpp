#include "app/gui/tabs/clusters/remote/server_charts.h"

#include <QGridLayout>

#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/views/charts/time_chart.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;
using model::TimeSeries;

namespace {

/// The servers are polled this often.
constexpr VirtualTime ReportResolution = VirtualTime::ofMs(5000);

}  // namespace

ServerCharts::ServerCharts(int serverCount, QWidget* parent)
    : QWidget(parent),
      m_servers(serverCount, std::vector(MetricCount, TimeSeries(TimeSeries::Kind::Level, ReportResolution))) {
    m_elapsed.start();
    m_window.follow(views::TimeWindow::Mode::WholeRun);

    auto* grid = new QGridLayout(this);
    grid->setSpacing(12);
    for (views::TimeChart*& chart : m_charts) {
        chart = new views::TimeChart;
        chart->control(m_window);
        connect(chart, &views::TimeChart::windowMoved, this, &ServerCharts::draw);
        grid->addWidget(chart, grid->count() / 2, grid->count() % 2);
    }

    ui::onEvent(this, QEvent::Show, [this] { draw(); });
}

std::array<views::ChartContent, ServerCharts::MetricCount> ServerCharts::describeCharts() {
    const QString empty = tr("Each server is polled every five seconds.");
    const QString latency =
        tr("The mean latency of all requests since the server started. Servers report no more recent figure.");
    const QString connections = tr("Number of clients connected to each server.");
    const QString waiting = tr("Requests that a server has received but not yet responded to.");

    return {{{u"serverLatency"_s, tr("Mean latency since start"), tr("ms"), latency, empty},
             {u"serverConnections"_s, tr("Connections"), {}, connections, empty},
             {u"serverWaiting"_s, tr("Outstanding requests"), {}, waiting, tr("No outstanding request was seen.")},
             {u"serverZnodes"_s, tr("Znodes"), {}, tr("Number of znodes on each server."), empty}}};
}

void ServerCharts::addSample(int server, const std::optional<client::ServerReport>& report) {
    addSample(server, report, VirtualTime::ofMs(m_elapsed.elapsed()));
}

void ServerCharts::addSample(int server, const std::optional<client::ServerReport>& report, VirtualTime at) {
    std::array<std::optional<double>, MetricCount> values;
    if (report) {
        values[Latency] = report->meanLatencyMs;
        values[Connections] = report->connectionCount;
        values[Outstanding] = report->outstandingRequests;
        values[Znodes] = static_cast<double>(report->znodeCount);
    }

    for (std::size_t metric = 0; metric < MetricCount; ++metric)
        m_servers[server][metric].add(at, values[metric].value_or(TimeSeries::Unknown));

    m_now = at;
    if (isVisible()) draw();
}

void ServerCharts::draw() {
    m_window.setTimes(m_now);
    std::array<views::ChartContent, MetricCount> contents = describeCharts();

    for (std::size_t metric = 0; metric < MetricCount; ++metric) {
        views::ChartContent& content = contents[metric];
        content.span = m_window.span();
        content.now = m_now;
        content.minLinePoints = 2;  // Ten polls take almost a minute.
        for (int i = 0; i < m_servers.size(); ++i)
            content.addCurve({tr("Server %1").arg(i + 1), QString::number(i + 1), i}, m_servers[i][metric]);
        m_charts[metric]->setContent(content);
    }
}

}  // namespace qs::tabs

#include "moc_server_charts.cpp"
