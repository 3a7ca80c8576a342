// The meters of one system as rows: a name, a value with a gauge, and a few words on it. The tool tip of a row defines
// the meter.
#pragma once

#include <QWidget>
#include <optional>
#include <vector>

namespace qs::app {

struct MetricRow {
    /// Number of filled parts of a gauge.
    struct Gauge {
        int filled = 0;
        int parts = 0;  ///< up to five parts are drawn as boxes, more of them as a bar
        bool operator==(const Gauge&) const = default;
    };
    QString name;
    QString value;
    QString details;
    QString tip;
    std::optional<Gauge> gauge = {};
    bool isBad = false;  ///< something was given up here: the value has the colour of a fault
    bool operator==(const MetricRow&) const = default;
};

class MetricTable : public QWidget {
    Q_OBJECT
public:
    static constexpr int RowHeight = 34;  ///< in pixels, to be scaled
    static constexpr int CompactRowHeight = 28;

    explicit MetricTable(QWidget* parent);

    void setMetrics(std::vector<MetricRow> lines);
    /// `on`: two meters share a row, without their gauges and their details.
    void setBrief(bool on);
    const std::vector<MetricRow>& rows() const { return m_rows; }
    /// The words that have too little room, and end in an ellipsis.
    QStringList elidedTexts() const;

protected:
    void paintEvent(QPaintEvent* event) override;
    bool event(QEvent* event) override;

private:
    /// The columns of a meter, in pixels from its left edge.
    struct Columns {
        int value = 0;
        int details = 0;
    };
    Columns columns() const;
    QRect rowAt(std::size_t row) const;

    std::vector<MetricRow> m_rows;
    bool m_isBrief = false;
};

}  // namespace qs::app
