// Charts of what the servers of an ensemble tell about themselves, since the window was opened: latency, connections,
// waiting requests, znodes.
#pragma once

#include <QElapsedTimer>
#include <QStringList>
#include <QWidget>
#include <array>
#include <vector>

#include "app/backend/remote/server_report.h"
#include "app/views/history/charts/chart_content.h"
#include "app/views/history/charts/time_window.h"

namespace qs::app {

class TimeChart;

class ServerCharts : public QWidget {
    Q_OBJECT
public:
    /// Samples older than this are forgotten.
    static constexpr double RetentionSeconds = 3600;

    /// `names`: one for each server.
    explicit ServerCharts(const QStringList& names, QWidget* parent = nullptr);

    /// Takes what a server has told by now; nullopt: it has not answered, and its curves get a gap.
    void add(int server, const std::optional<ServerReport>& report);
    /// The same for a given time since the window was opened. Requires: times ascend.
    void add(int server, const std::optional<ServerReport>& report, double second);

protected:
    void showEvent(QShowEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    enum Metric { Latency, Connections, Outstanding, Znodes, MetricCount };
    struct Sample {
        double second = 0;
        std::optional<ServerReport> report;
        std::optional<double> latencyMs;  ///< mean since the sample before; nullopt: not known
    };

    static std::array<ChartDescriptor, MetricCount> topics();
    static std::optional<double> valueOf(const Sample& sample, Metric metric);
    ChartContent contentOf(Metric metric) const;
    void connectPlot(TimeChart& chart);
    void draw();

    const QStringList m_names;
    QElapsedTimer m_elapsed;
    double m_now = 0;                            ///< time of the newest sample
    std::vector<std::vector<Sample>> m_samples;  ///< of each server, oldest first
    TimeWindow m_window;
    std::array<TimeChart*, MetricCount> m_charts{};
};

}  // namespace qs::app
