// Colors, dash patterns and fills for the charts. Quantiles and service states differ in pattern as well as color. The
// curves of nodes 1 to 7 differ only in color.
#pragma once

#include <QBrush>
#include <QPen>

#include "app/ui/style/theme.h"
#include "app/views/history/charts/chart_content.h"

namespace qs::views {

QPen penOf(const CurveStyle& style, const Theme& theme);
QPen penOf(FaultKind kind, const Theme& theme);
QColor colorOf(model::ServiceState service, const Theme& theme);
/// Paints a service state in the rectangle `where` of a lane: a line for NotServing and Down, and a fill otherwise.
void paintServiceState(QPainter& p, const QRectF& where, model::ServiceState service, const Theme& theme);
/// Returns a legend symbol that resembles the pen's dash pattern or the service state's fill.
QString legendSymbolOf(const QPen& pen);
QString legendSymbolOf(model::ServiceState service);

}  // namespace qs::views
