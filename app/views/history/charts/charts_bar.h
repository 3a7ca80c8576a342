// The toolbar above the charts: chart selection, time range, the Freeze button and a menu of other commands. In a
// narrow toolbar, the chart selection collapses into a menu.
#pragma once

#include <QWidget>
#include <map>

#include "app/views/history/charts/chart_content.h"

class QAction;
class QComboBox;
class QToolButton;

namespace qs::views {

class ChartsBar : public QWidget {
    Q_OBJECT
public:
    explicit ChartsBar(const QList<ChartKind>& kinds, QWidget* parent = nullptr);

    void setSelectedCharts(const QList<ChartKind>& kinds);
    void setMode(TimeWindow::Mode mode);

    QSize minimumSizeHint() const override;

signals:
    void chartToggled(ChartKind kind, bool on);
    void modeSelected(TimeWindow::Mode mode);
    void freezeToggled(bool paused);
    void zoomRequested(double factor);
    void zoomResetRequested();
    void exportPngRequested();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeChips(const QList<ChartKind>& kinds);
    QToolButton* makeMenuButton(const QString& name, const QString& title);
    QToolButton* makeMoreButton();

    std::map<ChartKind, QAction*> m_chartActions;
    QWidget* m_chips;        ///< Holds a toggle button for each chart.
    QToolButton* m_chooser;  ///< The menu button that replaces m_chips in a narrow toolbar.
    QComboBox* m_mode;
    QToolButton* m_pause;
};

}  // namespace qs::views
