// Charts of the metrics that the servers have reported since the page was opened: latency, connections, outstanding
// requests and znode count.
#pragma once

#include <QElapsedTimer>
#include <QWidget>
#include <array>
#include <vector>

#include "app/client/server_report.h"
#include "app/gui/views/charts/chart_content.h"

namespace qs::views {
class TimeChart;
}

namespace qs::tabs {

class ServerCharts : public QWidget {
    Q_OBJECT
public:
    explicit ServerCharts(int serverCount, QWidget* parent = nullptr);

    /// Adds a sample at the current time. A `report` of nullopt means that the server did not respond, which leaves a
    /// gap in that server's curves.
    void addSample(int server, const std::optional<client::ServerReport>& report);
    /// Adds a sample at the given time since the page was opened. Times must be ascending.
    void addSample(int server, const std::optional<client::ServerReport>& report, VirtualTime at);

private:
    enum Metric { Latency, Connections, Outstanding, Znodes, MetricCount };

    static std::array<views::ChartContent, MetricCount> describeCharts();
    void draw();

    QList<std::vector<model::TimeSeries>> m_servers;  ///< Each has one series for each Metric.
    QElapsedTimer m_elapsed;
    VirtualTime m_now;  ///< The time of the latest sample.
    views::TimeWindow m_window;
    std::array<views::TimeChart*, MetricCount> m_charts{};
};

}  // namespace qs::tabs
