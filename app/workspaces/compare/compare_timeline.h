// The story of a comparison in one band: above the cuts, and below them for each system the servers that answered. The
// whole run is in view, and a click shows one of its moments.
#pragma once

#include "app/ui/style/theme.h"
#include "app/ui/widgets/time_strip.h"
#include "app/workspaces/compare/comparison_state.h"

namespace qs::app {

class CompareTimeline : public TimeStrip {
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
    /// A bar with its words.
    struct Bar {
        VirtualTime from;
        VirtualTime until;
        QString text;
        QString shortText;  ///< shorter words, for little room
        BarStyle style;
    };
    int rowHeight() const;
    /// Width of the column with the names of the systems.
    int nameColumnWidth() const;
    double timeToX(VirtualTime time) const;
    /// All bars of a line: 0 for the cuts, then one for each system.
    std::vector<Bar> barsForRow(int row, const Theme& theme) const;

    ComparisonStatePtr m_state;
};

}  // namespace qs::app
