// Positions message labels in the topology view. A label stays fixed beside its link while the message moves, because
// moving text is unreadable. It never covers a node, other text or another label, and avoids other lines where
// possible.
#pragma once

#include <QRectF>
#include <optional>
#include <vector>

#include "app/views/topology/topology_scene.h"

namespace qs::app {

class LabelPlacer {
public:
    struct PlacedLabel {
        DirectedLink link;  ///< The link that the label describes.
        QRectF box;         ///< In scene coordinates.
    };
    static constexpr std::size_t MaxLabelsPerFrame = 100;  ///< More labels per frame would be unreadable.

    /// Starts a new frame and clears all labels. New labels avoid the nodes, `occupied` and `overlay`. `connectors` are
    /// the lines from nodes to client cards. The arguments must stay valid until the frame's last label has been
    /// placed.
    void beginFrame(const TopologyScene& scene, const TopologyLayout& layout, const std::vector<QRectF>& occupied,
                    const QRectF& overlay, const std::vector<QLineF>& connectors);
    /// Places a label of the given size (in scene coordinates) beside the link, as close to the midpoint as possible.
    /// Returns nullopt if the label does not fit. Set `isRepeated` if the same text already appears elsewhere. A
    /// repeated label is never placed over another line.
    std::optional<QRectF> placeLabel(DirectedLink link, QSizeF size, bool isRepeated);
    /// Returns the labels placed so far. They never overlap.
    const std::vector<PlacedLabel>& labels() const { return m_labels; }

private:
    bool isFree(const QRectF& box) const;
    bool isOnOtherLine(const QRectF& box, DirectedLink link) const;

    const TopologyScene* m_scene = nullptr;
    const TopologyLayout* m_layout = nullptr;
    const std::vector<QRectF>* m_occupied = nullptr;
    QRectF m_overlay;
    /// The lines that labels avoid: the scene's links in order, followed by the lines to client cards.
    std::vector<QLineF> m_lines;
    std::vector<PlacedLabel> m_labels;
    std::size_t m_attempts = 0;
};

}  // namespace qs::app
