// Paints the parts of a TopologyScene in scene coordinates.
#pragma once

#include <QPainter>

#include "app/gui/ui/style/theme.h"
#include "app/gui/views/topology/topology_scene.h"

namespace qs::views {

// --- node_card_painter.cpp -----------------------------------------------------------------------------------------

/// Returns the interface font in a size that does not depend on the desktop, because the layout scales the scene.
QFont stageFont(int size = StageTextSize, bool isBold = false);

void paintNodeCard(QPainter& p, const NodeItem& node, const TopologyLayout& layout, const Theme& theme);
/// Paints the leader's crown.
void paintCrown(QPainter& p, const QRectF& box, const QColor& color);

// --- chip_painter.cpp ----------------------------------------------------------------------------------------------

struct PlacedChip {
    const ClientChip* chip;  ///< Null for the count of the clients that do not fit.
    QString text;
    QRectF box;
};
/// Fits the chips into the node's slot, in the order of their names. The most notable ones get their space first.
std::vector<PlacedChip> placeChips(const NodeClients& clients, const NodePlace& place);
void paintChips(QPainter& p, const std::vector<PlacedChip>& chips, const Theme& theme);

// --- region_painter.cpp --------------------------------------------------------------------------------------------

/// Paints the frames of the sides or the sites, and what lies between them.
void paintRegions(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme);
/// Paints the titles of the regions, or the Paxos headline. They cover the links that cross them.
void paintTitles(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme);
/// Returns the line that shows the round trip between two sites.
QLineF roundTripLine(const TopologyLayout& layout, std::size_t first, std::size_t second);
/// Returns the box below the scissors in a gap, which shows how long the partition has lasted.
QRectF partitionAgeBox(const QRectF& gap);

// --- link_painter.cpp ----------------------------------------------------------------------------------------------

void paintLinks(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme);
/// Paints the line that the user drags across links to cut them.
void paintCuttingStroke(QPainter& p, const QLineF& stroke, const Theme& theme);

struct FaultLabel {
    LinkFault fault;
    QRectF box;
};
/// Returns the labels of the link faults, stacked at the anchor of each link. If a stack would cover a card or another
/// label, only its first icon remains. The link's color and tooltip still show the faults if not even that fits.
std::vector<FaultLabel> placeFaultLabels(const TopologyScene& scene, const TopologyLayout& layout);
void paintFaultLabels(QPainter& p, const std::vector<FaultLabel>& labels, const Theme& theme);

/// Returns the size of the pill that labels a message with `text`.
QSizeF pillSize(const QString& text);
/// Paints a message label with an arrow that points in the direction `angle` (radians, clockwise from the right). The
/// pill of a blocked message is hollow and dashed.
void paintPill(QPainter& p, const QRectF& box, const QString& text, qreal angle, const QColor& color, bool isBlocked,
               const Theme& theme);

}  // namespace qs::views
