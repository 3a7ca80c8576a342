// Timeline of a comparison. The top row shows the faults, and one row per system shows which servers were available.
// The whole run is always visible. Clicking seeks to that time.
#pragma once

#include "app/gui/tabs/compare/comparison_state.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/time_strip.h"
#include "app/gui/views/timeline/time_axis.h"

namespace qs::tabs {

class CompareTimeline : public ui::TimeStrip {
    Q_OBJECT
public:
    explicit CompareTimeline(QWidget* parent = nullptr);

    void showComparison(const ComparisonStatePtr& state);

signals:
    void seekRequested(qs::VirtualTime time);

protected:
    void seek(double x) override;
    QString toolTipAt(QPointF point) const override;
    void paintEvent(QPaintEvent* event) override;

private:
    /// A labeled bar.
    struct Bar {
        VirtualTime startTime;
        VirtualTime endTime;
        QString text;
        QString shortText;  ///< Replaces the full label when the bar is too narrow.
        ui::BarStyle style;
    };
    int rowHeight() const;
    int nameColumnWidth() const;
    views::TimeAxis axis() const;
    /// Returns the bars of a row. Row 0 shows the faults, and each following row shows one system.
    std::vector<Bar> barsForRow(int row, const Theme& theme) const;

    ComparisonStatePtr m_state;
};

}  // namespace qs::tabs
