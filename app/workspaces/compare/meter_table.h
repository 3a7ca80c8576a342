// The meters of one system as rows: a name, a value with a gauge, and a few words on it. The tool tip of a row defines
// the meter.
#pragma once

#include <QWidget>
#include <optional>
#include <vector>

namespace qs::app {

struct MeterLine {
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
    bool operator==(const MeterLine&) const = default;
};

class MeterTable : public QWidget {
    Q_OBJECT
public:
    static constexpr int RowHeight = 34;  ///< in pixels, to be scaled
    static constexpr int LowRowHeight = 28;

    explicit MeterTable(QWidget* parent);

    void setLines(std::vector<MeterLine> lines);
    /// `on`: two meters share a row, without their gauges and their details.
    void setBrief(bool on);
    const std::vector<MeterLine>& lines() const { return m_lines; }
    /// The words that have too little room, and end in an ellipsis.
    QStringList shortened() const;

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

    std::vector<MeterLine> m_lines;
    bool m_isBrief = false;
};

}  // namespace qs::app
