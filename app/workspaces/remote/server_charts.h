// Charts of the metrics that the servers have reported since the window was opened: latency, connections, outstanding
// requests and znode count.
#pragma once

#include <QElapsedTimer>
#include <QStringList>
#include <QWidget>
#include <array>
#include <vector>

#include "app/client/server_report.h"
#include "app/views/history/charts/chart_content.h"
#include "app/views/history/charts/time_window.h"

namespace qs::views {
class TimeChart;
}

namespace qs::workspaces {

class ServerCharts : public QWidget {
    Q_OBJECT
public:
    /// How long samples are kept before they are discarded.
    static constexpr double RetentionSeconds = 3600;

    /// `names` has one entry per server.
    explicit ServerCharts(const QStringList& names, QWidget* parent = nullptr);

    /// Adds a sample at the current time. A `report` of nullopt means that the server did not respond, which leaves a
    /// gap in that server's curves.
    void addSample(int server, const std::optional<client::ServerReport>& report);
    /// Adds a sample at the given number of seconds since the window was opened. Times must be ascending.
    void addSample(int server, const std::optional<client::ServerReport>& report, double second);

private:
    enum Metric { Latency, Connections, Outstanding, Znodes, MetricCount };
    struct Sample {
        double elapsedSeconds = 0;
        std::optional<client::ServerReport> report;
        std::optional<double> latencyMs;  ///< Mean latency since the previous sample, or nullopt if unknown.
    };

    static std::array<views::ChartDescriptor, MetricCount> chartDescriptors();
    static std::optional<double> valueOf(const Sample& sample, Metric metric);
    views::ChartContent contentOf(Metric metric) const;
    void draw();

    const QStringList m_names;
    QElapsedTimer m_elapsed;
    double m_now = 0;                            ///< Time of the latest sample.
    std::vector<std::vector<Sample>> m_samples;  ///< Per server, oldest first.
    views::TimeWindow m_window;
    std::array<views::TimeChart*, MetricCount> m_charts{};
};

}  // namespace qs::workspaces
