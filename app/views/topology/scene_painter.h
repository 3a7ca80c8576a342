// Paints a Scene in scene coordinates: partition sides, links and their faults, nodes with their labels and clients,
// and the proposal pie charts.
#pragma once

#include <QPainter>

#include "app/ui/style/theme.h"
#include "app/views/topology/topology_scene.h"

namespace qs::app {

// --- partition_painter.cpp -----------------------------------------------------------------------------------------

void paintPartitionSides(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme);
/// Returns the box of the note that is shown when links are cut but the network is not partitioned. Returns a null box
/// if there is no such note.
QRectF connectivityNoteBox(const TopologyScene& scene, const TopologyLayout& layout);
/// Returns the box that shows how long the partition has lasted, within the gap between two sides.
QRectF partitionAgeBox(const QRectF& gap, qreal scale);
/// Paints the partition's duration in each gap between two sides.
void paintPartitionAge(QPainter& p, const QString& age, const TopologyLayout& layout, const Theme& theme);
/// Returns the background color behind the node.
QColor nodeBackgroundColor(const TopologyScene& scene, NodeId node, const Theme& theme);

// --- link_painter.cpp ----------------------------------------------------------------------------------------------

void paintLinks(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme);
/// Paints the link fault labels. Call this last, because the labels may overlap nodes.
void paintLinkFaults(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme);
/// Returns the boxes of the link fault labels. Labels of the same link never overlap.
std::vector<QRectF> linkFaultBoxes(const TopologyScene& scene, const TopologyLayout& layout);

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
/// Returns the outline pen: thick for a leader, dashed for a LOOKING node, and dotted for a crashed node.
QPen nodeOutlinePen(const NodeItem& node, qreal radius, const Theme& theme);
/// Paints a badge at the top right of a crashed or frozen node.
void paintStatusBadge(QPainter& p, const NodeItem& node, QPointF center, qreal radius, const QColor& background,
                      const Theme& theme);
/// Paints the node and its name, without its label or clients.
void paintNodeCircle(QPainter& p, const NodeItem& node, const TopologyLayout& layout, const Theme& theme,
                     const QColor& background);

/// Returns the boxes of node labels, proposals and their labels, crowns, and the text that describes cuts.
std::vector<QRectF> labelBoxes(const TopologyScene& scene, const TopologyLayout& layout);
/// Returns the boxes that message labels must not cover: labelBoxes(), client symbols, link fault labels and the
/// proposal areas.
std::vector<QRectF> occupiedBoxes(const TopologyScene& scene, const TopologyLayout& layout);

// --- pie_painter.cpp -----------------------------------------------------------------------------------------------

/// Paints one slice per voter. A slice is filled with `color` once the voter's ACK has been counted, and with `pale` if
/// the voter has only logged the proposal. `begin` is the start angle in radians, clockwise from the top.
void paintVoterSlices(QPainter& p, const std::vector<VoterPieSlice>& slices, const QRectF& box, const QColor& color,
                      const QColor& pale, const QColor& background, qreal begin = 0);
/// Sorts the slices by the direction of their voters from `center`, and returns the start angle that best aligns each
/// slice with its voter. Every slice must have a voter that is in the layout.
qreal alignSlicesToVoters(std::vector<VoterPieSlice>& slices, QPointF center, const TopologyLayout& layout);
void paintProposalPieCharts(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme);
/// Returns the center of the pie chart of proposal `i`. Proposals form a row on their leader's side.
QPointF proposalPieCenter(const TopologyLayout& layout, const std::vector<ProposalItem>& pies, std::size_t i);
qreal proposalPieRadius(const TopologyLayout& layout);
/// Returns the text below a proposal, elided to `width` pixels. `alone` is true if no other proposal is beside it.
QString proposalPieTitle(const ProposalItem& pie, bool alone, qreal width);
/// Returns the bounding boxes of the pie charts, including their labels.
std::vector<QRectF> proposalPieBoxes(const TopologyLayout& layout, const std::vector<ProposalItem>& pies);
/// Returns the area reserved for each leader's proposals, even if no proposal is shown. Scissors icons and labels avoid
/// these areas.
std::vector<QRectF> proposalAreas(const TopologyScene& scene, const TopologyLayout& layout);

}  // namespace qs::app
