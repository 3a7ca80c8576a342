// A chart of one metric over clock time. Durations have a logarithmic axis, so that a normal fsync and one that takes
// a second are both legible.
#pragma once

#include <QWidget>

#include "app/workspaces/incidents/sample_curves.h"

class QCategoryAxis;
class QChart;

namespace qs::ui {
class Label;
class WrappedLabel;
}  // namespace qs::ui

namespace qs::workspaces {

class SampleChart : public QWidget {
    Q_DECLARE_TR_FUNCTIONS(SampleChart)
public:
    explicit SampleChart(QWidget* parent = nullptr);

    void setCurves(const SampleCurves& curves, const analysis::WallClock& clock);

protected:
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    class Plot;

    void redraw();
    void applyStyle();
    QPen penOf(const SampleCurve& curve) const;
    void addSeries(const SampleCurve& curve);
    /// Returns the height on the value axis.
    double positionOf(double value) const;
    void labelValueAxis();
    void labelTimeAxis();
    QString legend() const;

    std::optional<SampleCurves> m_content;
    analysis::WallClock m_clock;
    ui::Label* m_title;
    ui::WrappedLabel* m_legend;
    QChart* m_chart;
    QCategoryAxis* m_timeAxis;
    QCategoryAxis* m_valueAxis;
    Plot* m_plot;
};

}  // namespace qs::workspaces
