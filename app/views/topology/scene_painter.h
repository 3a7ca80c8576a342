// Paints a Scene in scene coordinates: islands, links and their faults, nodes with their labels and clients, and the
// pie charts of the proposals.
#pragma once

#include <QPainter>

#include "app/ui/style/theme.h"
#include "app/views/topology/scene.h"

namespace qs::app {

// --- partition_painter.cpp
// --------------------------------------------------------------------------------------------

void paintSides(QPainter& p, const Scene& scene, const Layout& layout, const Theme& theme);
/// Box of the words for cuts that make no sides; null: there are none.
QRectF connectivityBox(const Scene& scene, const Layout& layout);
/// Place of the age of the cut in a gap between islands.
QRectF ageBox(const QRectF& gap, qreal scale);
/// Paints the age of the cut in each gap.
void paintAge(QPainter& p, const QString& age, const Layout& layout, const Theme& theme);
/// Colour of the ground on which the node stands.
QColor backgroundOf(const Scene& scene, NodeId node, const Theme& theme);

// --- link_painter.cpp ----------------------------------------------------------------------------------------------

void paintLinks(QPainter& p, const Scene& scene, const Layout& layout, const Theme& theme);
/// Paints the descriptions of link faults. Call it last, because they may lie over nodes.
void paintLinkFaults(QPainter& p, const Scene& scene, const Layout& layout, const Theme& theme);
/// The boxes of these descriptions. No two of one link overlap.
std::vector<QRectF> linkFaultBoxes(const Scene& scene, const Layout& layout);

// --- node_painter.cpp ----------------------------------------------------------------------------------------------

/// Greatest number of client symbols at a node; further clients are only counted.
constexpr std::size_t MaxSatellites = 6;

/// Paints the nodes whose box overlaps `within`, a region of the scene.
void paintNodes(QPainter& p, const Scene& scene, const Layout& layout, const Theme& theme, const QRegion& within);
/// Bounding box of everything that is painted for the node: disc, label and clients.
QRectF nodeBox(const NodeItem& node, const Layout& layout);
/// Centre of the symbol for client `i` of the node. Requires: i < MaxSatellites.
QPointF satellitePoint(const Layout& layout, const NodeItem& node, std::size_t i);
QColor roleColor(const NodeItem& node, const Theme& theme);
/// Leaders have a thick ring, looking nodes a dashed one, and crashed nodes a dotted one.
QPen ringOf(const NodeItem& node, qreal radius, const Theme& theme);
/// Paints a sign at the upper right of a node that has crashed or is frozen.
void paintBadge(QPainter& p, const NodeItem& node, QPointF center, qreal radius, const QColor& background,
                const Theme& theme);
/// Paints the node itself with its name in it, without label and clients.
void paintDisc(QPainter& p, const NodeItem& node, const Layout& layout, const Theme& theme, const QColor& background);

/// Boxes of the labels of all nodes and proposals, of the proposals themselves, of crowns, and of the words for cuts.
std::vector<QRectF> labelBoxes(const Scene& scene, const Layout& layout);
/// Boxes that no label of a message may cover: the labelBoxes(), and those of clients, of link faults and of the room
/// for proposals.
std::vector<QRectF> occupiedBoxes(const Scene& scene, const Layout& layout);

// --- pie_painter.cpp -----------------------------------------------------------------------------------------------

/// Paints a slice for each voter. Those that have the proposal on disk are filled with `colour`, and those that are
/// writing it with `pale`. `begin`: where the first slice begins, in radians clockwise from the top.
void paintSlices(QPainter& p, const std::vector<SliceItem>& slices, const QRectF& box, const QColor& color,
                 const QColor& pale, const QColor& background, qreal begin = 0);
/// Puts the slices into the order in which their voters stand around `centre`. Returns the `begin` with which they
/// point at their voters best. Requires: each slice has a voter with a place in the layout.
qreal alignSlicesToVoters(std::vector<SliceItem>& slices, QPointF center, const Layout& layout);
void paintPies(QPainter& p, const Scene& scene, const Layout& layout, const Theme& theme);
/// Centre of the pie chart of proposal `i`. Proposals stand in a row on the island of their leader.
QPointF piePoint(const Layout& layout, const std::vector<PieItem>& pies, std::size_t i);
qreal pieRadius(const Layout& layout);
/// The text below a proposal that has a label of this width, in pixels. `alone`: no other proposal stands beside it.
QString pieTitle(const PieItem& pie, bool alone, qreal width);
/// Bounding boxes of the pie charts, with their labels.
std::vector<QRectF> pieBoxes(const Layout& layout, const std::vector<PieItem>& pies);
/// The room for the proposals of the leaders, whether they propose or not. Neither scissors nor labels stand there.
std::vector<QRectF> proposalAreas(const Scene& scene, const Layout& layout);

}  // namespace qs::app
