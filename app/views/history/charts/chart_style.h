// Colours, dashes and fills of the charts. Quantiles and service states differ in dashes or fills as well as in colour.
// The curves of nodes 1 to 7 differ only in colour.
#pragma once

#include <QBrush>
#include <QPen>

#include "app/ui/style/theme.h"
#include "app/views/history/charts/chart_content.h"

namespace qs::app {

QPen penOf(const CurveStyle& style, const Theme& theme);
QPen penOf(FaultKind kind, const Theme& theme);
QColor colorOf(Service service, const Theme& theme);
/// Paints `service` within the rectangle `where` of a lane: a filling, or a line for NotServing and Down.
void paintService(QPainter& p, const QRectF& where, Service service, const Theme& theme);
/// Text that looks like the dashes of the pen, or like the fill of the service state; for legends.
QString glyphOf(const QPen& pen);
QString glyphOf(Service service);

}  // namespace qs::app
