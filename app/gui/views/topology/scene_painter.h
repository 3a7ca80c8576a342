// Paints a Scene in scene coordinates: partition sides, links and their faults, nodes with their labels and clients,
// and the quorum tallies.
#pragma once

#include <QPainter>

#include "app/gui/ui/style/theme.h"
#include "app/gui/views/topology/topology_scene.h"

namespace qs::views {

// --- partition_painter.cpp -----------------------------------------------------------------------------------------

void paintPartitionSides(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme);
/// Returns the box of the note that is shown when links are cut but the network is not partitioned. Returns a null box
/// if there is no such note, or if no corner has space for it.
QRectF connectivityNoteBox(const TopologyScene& scene, const TopologyLayout& layout);
/// Returns the box of the scissors icon in the middle of the gap between two partition sides. The partition's duration
/// appears below the icon.
QRectF scissorsBox(const QRectF& gap, qreal scale);
/// Returns the box that shows how long the partition has lasted, within the gap between two sides.
QRectF partitionAgeBox(const QRectF& gap, qreal scale);
/// Paints the partition's duration in each gap between two sides.
void paintPartitionAge(QPainter& p, const QString& age, const TopologyLayout& layout, const Theme& theme);
QColor sideColor(model::SideStatus status, const Theme& theme);
QColor sideBackgroundColor(model::SideStatus status, const Theme& theme);
/// Returns the background color behind the node.
QColor nodeBackgroundColor(const TopologyScene& scene, NodeId node, const Theme& theme);

// --- site_painter.cpp ----------------------------------------------------------------------------------------------

void paintSites(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme);
/// Paints the names and states of the sites. They cover the links that cross them.
void paintSiteTitles(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme);
QColor siteBackgroundColor(const SiteItem& site, const Theme& theme);

// --- link_painter.cpp ----------------------------------------------------------------------------------------------

void paintLinks(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme);
/// Returns the point at which the link shows its scissors if it is cut.
QPointF cutMarkPosition(const TopologyScene& scene, const TopologyLayout& layout, DirectedLink link);
/// Paints the line that the user drags across links to cut them.
void paintCuttingStroke(QPainter& p, const QLineF& stroke, const Theme& theme);
/// Paints the link fault labels. `boxes` must be the result of linkFaultBoxes().
void paintLinkFaults(QPainter& p, const TopologyScene& scene, const std::vector<QRectF>& boxes, const Theme& theme);
/// Returns a box for each link fault label. The box is null if the label does not fit anywhere near its link.
std::vector<QRectF> linkFaultBoxes(const TopologyScene& scene, const TopologyLayout& layout);

/// Returns the size of the pill that labels a message with `text`.
QSizeF pillSize(const QString& text);
/// Paints a message label with an arrow that points in the direction `angle` (radians, clockwise from the right). The
/// pill of a blocked message is hollow and dashed.
void paintPill(QPainter& p, const QRectF& box, const QString& text, qreal angle, const QColor& color, bool isBlocked,
               const Theme& theme);

// --- node_painter.cpp ----------------------------------------------------------------------------------------------

/// Maximum number of client symbols per node. Additional clients are shown as a count.
constexpr std::size_t MaxClientSymbols = 6;

/// Paints the nodes whose box overlaps `within`, a region of the scene.
void paintNodes(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme,
                const QRegion& within);
/// Returns the bounding box of the node's disc, label and clients.
QRectF nodeBox(const NodeItem& node, const TopologyLayout& layout);
/// Returns the center of the symbol for the node's client `i`. Requires i < MaxClientSymbols.
QPointF clientSymbolCenter(const TopologyLayout& layout, const NodeItem& node, std::size_t i);
QColor roleColor(const NodeItem& node, const Theme& theme);
QColor roleTint(const NodeItem& node, const Theme& theme);
/// Fills `box` with the diagonal lines that mark a crashed node.
void paintHatching(QPainter& p, const QRectF& box, const Theme& theme);
/// Paints the leader's crown.
void paintCrown(QPainter& p, const QRectF& box, const QColor& color);
/// Returns the outline pen: thick for a leader, dashed for a LOOKING node, and dotted for a stopped node.
QPen nodeOutlinePen(const NodeItem& node, qreal radius, const Theme& theme);
/// Paints a badge at the top right of a crashed or frozen node.
void paintStatusBadge(QPainter& p, const NodeItem& node, QPointF center, qreal radius, const QColor& background,
                      const Theme& theme);
/// Paints the node and its name, without its label or clients.
void paintNodeCircle(QPainter& p, const NodeItem& node, const TopologyLayout& layout, const Theme& theme,
                     const QColor& background);

/// Returns the boxes of node labels, crowns, site labels, and the text that describes cuts.
std::vector<QRectF> labelBoxes(const TopologyScene& scene, const TopologyLayout& layout);
/// Returns labelBoxes() and the boxes of the client symbols and the quorum tallies.
std::vector<QRectF> occupiedBoxes(const TopologyScene& scene, const TopologyLayout& layout);

// --- node_card_painter.cpp -----------------------------------------------------------------------------------------

/// Paints a node as a card, without its clients.
void paintNodeCard(QPainter& p, const NodeItem& node, const TopologyLayout& layout, const Theme& theme);

// --- tally_painter.cpp ---------------------------------------------------------------------------------------------

/// Paints one mark for each voter, centered in `row`. The marks are as high as the row if they fit.
void paintTallyMarks(QPainter& p, const std::vector<model::TallyVoter>& voters, const TopologyScene& scene,
                     const QRectF& row, const QColor& color, const Theme& theme);
/// Paints the tally of each partition side that has a proposal or an election.
void paintQuorumTallies(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme);
/// Returns the box of the tally on the leader's partition side, or a null box if there is no space for it.
QRectF quorumTallyBox(const TopologyLayout& layout, NodeId leader);
/// Returns the boxes of the tallies, including those of sides that may soon have one.
std::vector<QRectF> quorumTallyAreas(const TopologyScene& scene, const TopologyLayout& layout);

}  // namespace qs::views
