// Draws the steps of a request as bars on a time axis, and emphasizes its critical path.
#pragma once

#include <QWidget>

#include "app/model/diagnostics/request_text.h"

namespace qs::tabs {

struct WaterfallGeometry {
    struct Tick {
        VirtualTime time;
        qreal x = 0;
    };

    std::vector<QRectF> bars;  ///< One for each row. Even the bar of an instant is visible.
    std::vector<Tick> ticks;
};

/// Divides `plot` evenly among the rows. The ticks are at round times, and at least `minTickDistance` apart.
WaterfallGeometry layoutWaterfall(const std::vector<model::WaterfallRow>& rows, const QRectF& plot,
                                  qreal minTickDistance);

class WaterfallView : public QWidget {
    Q_DECLARE_TR_FUNCTIONS(WaterfallView)
public:
    WaterfallView();

    void setRows(const std::vector<model::WaterfallRow>& rows);
    QSize sizeHint() const override;

    /// Returns one line of text for each row.
    static QStringList describe(const std::vector<model::WaterfallRow>& rows);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    static QString serverOf(const model::WaterfallRow& row) { return tr("Server %1").arg(row.server.value); }
    void paintBar(QPainter& painter, const model::WaterfallRow& row, const QRectF& bar, const QRectF& plot) const;
    void paintLegend(QPainter& painter, QRectF box) const;

    std::vector<model::WaterfallRow> m_rows;
};

}  // namespace qs::tabs
